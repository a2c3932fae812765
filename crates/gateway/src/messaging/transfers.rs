//! Writes the texts to on-call staff, regulators and ambulance crews, and passes them to the SMS
//! providers. [`workers::transfers`] decides when. Quiet hours and patients' opt-outs do not apply.

use super::transfer_links::{ALERT_PAGE, CREW_PAGE, alert_token, crew_token};
use super::transport::send_excluding;
use crate::state::GatewayState;
use api::free_text::Decryptor;
use calendar::Zone;
use i18n::Language;
use ledger::model::{
    Facility, Medium, Provider, ReceiptStatus, Referral, ReferralId, TextKind, TextRoute,
    TextStatus, TransferText,
};
use ledger::{Operation, View};
use notifications::timing::parse_zone_or_default;
use notifications::wording::{Patient, TransferNews, Wording};
use notifications::{Messenger, OutgoingMessage};
use std::cmp::Reverse;
use std::sync::Arc;
use workers::transfers::{TextTransport, record_status};

/// The start of these messages' IDs.
pub(super) const ID_PREFIX: &str = "transfer-";

/// This node's keys and SMS providers.
pub(super) struct Texts<'a> {
    pub gateway: &'a GatewayState,
    pub messenger: &'a Arc<Messenger>,
}

impl TextTransport for Texts<'_> {
    type Message = OutgoingMessage;

    fn compose(
        &self,
        view: &View,
        id: ReferralId,
        text: &TransferText,
    ) -> Result<OutgoingMessage, String> {
        let topic = &text.topic;
        let mut patients = match topic.kind {
            TextKind::OnCall => view.unacknowledged_patients(id, text),
            _ => view.texts_of_sms(id, text),
        };
        // A reply names the newest patient, whose first text also had all the others.
        patients.sort_by_cached_key(|(id, referral, text)| {
            Reverse((first_alert(referral, text).sms, *id))
        });
        let numbers: Vec<_> = patients.iter().map(|(id, ..)| id.0).collect();
        let most_urgent = patients.iter().filter_map(|(_, referral, _)| referral.urgency()).min();
        let (Some((number, others)), Some(triage), Some(referral)) =
            (numbers.split_first(), most_urgent, view.referral(id))
        else {
            return Err("a transfer changed before its text was sent".to_owned());
        };

        let (to, page) = self
            .address(id, referral, text)
            .ok_or("this node lacks the identity key for a transfer's text")?;
        let hospital = topic.bed.and_then(|bed| view.facility(view.service(bed.ward)?.facility));
        let is_for_hospital = matches!(topic.kind, TextKind::OnCall | TextKind::StandDown);
        let language = Language::default();
        let news = TransferNews {
            kind: topic.kind,
            time: zone(view, referral, hospital, is_for_hospital).to_local(text.started).time,
            number: *number,
            others,
            triage,
            has_bed: topic.bed.is_some(),
            hospital: hospital
                .filter(|_| is_for_hospital || others.is_empty())
                .map(|it| &*it.profile.name),
            link: &self.messenger.page_link(&page, language),
        };
        // A restored cluster may reuse a text's number, so the ID also covers its topic.
        let id = format!(
            "{ID_PREFIX}{}-{}-{:08x}",
            id.0,
            text.number,
            ledger::record_hash(0, topic) as u32
        );
        let Wording { text, template } =
            self.messenger.writer(language, Medium::Phone, Patient::Reader).transfer(news);
        Ok(OutgoingMessage { id, to, kind: OutgoingMessage::TRANSFER, language, text, template })
    }

    async fn send(
        &self,
        message: OutgoingMessage,
        after: Option<Provider>,
    ) -> Result<TextRoute, String> {
        let providers = &self.messenger.providers;
        let excluded = after.map_or(0, |provider| providers.sms_providers_through(provider));

        match send_excluding(self.messenger, Medium::Phone, message, excluded).await {
            Ok(provider) => Ok(providers.text_route(provider)),
            Err(error) => Err(error.detail().to_owned()),
        }
    }
}

impl Texts<'_> {
    /// Returns a text's phone number and page; `None` if this node lacks the key for either.
    fn address(
        &self,
        id: ReferralId,
        referral: &Referral,
        text: &TransferText,
    ) -> Option<(String, String)> {
        let keys = self.gateway.settings.identity_keys.get()?;
        let Some(phone) = text.phone_number() else {
            let crew = referral.crew()?;
            let (_, phone) = self.gateway.decrypt_text(crew.phone.ciphertext()?)?;
            return Some((phone, format!("{CREW_PAGE}/{}", crew_token(&keys, id, crew))));
        };

        let page = match text.topic.kind {
            TextKind::Regulator => format!("desk/regulation?id={}", id.0),
            TextKind::Sender => format!("desk/referral?id={}", id.0),
            _ => format!("{ALERT_PAGE}/{}", alert_token(&keys, id, text.number)),
        };
        Some((phone.to_owned(), page))
    }
}

/// Returns the first text that gave a phone the same news as this one.
pub(super) fn first_alert<'a>(referral: &'a Referral, text: &'a TransferText) -> &'a TransferText {
    referral.texts().iter().find(|earlier| earlier.topic == text.topic).unwrap_or(text)
}

/// Returns the time zone of a text's reader. A crew keeps the sender's, so that the times of their
/// texts stay in order across a redirect.
fn zone(
    view: &View,
    referral: &Referral,
    hospital: Option<&Facility>,
    is_for_hospital: bool,
) -> Zone {
    let sender = referral.managing_facility().and_then(|id| view.facility(id));
    let facility = if is_for_hospital { hospital } else { sender.or(hospital) };
    parse_zone_or_default(facility.map_or("", |facility| &facility.profile.zone))
}

/// Returns the operation that records a provider's receipt for a referral's text.
pub(super) fn receipt(
    view: &View,
    (referral, number): (u64, u32),
    status: ReceiptStatus,
    route: TextRoute,
) -> Operation {
    let status = match status {
        ReceiptStatus::Accepted => TextStatus::Accepted,
        ReceiptStatus::Delivered => TextStatus::Delivered,
        ReceiptStatus::Undelivered | ReceiptStatus::ProviderFault => TextStatus::Failed,
    };
    record_status(view, (ReferralId(referral), number), status, Some(route))
}
