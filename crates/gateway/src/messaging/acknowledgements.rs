//! Acknowledges the patients of an on-call text, through its link or by a reply.

use super::callbacks::commit;
use super::transfers::first_alert;
use crate::state::GatewayState;
use i18n::{Language, t};
use ledger::model::{
    Author, CallerContext, Medium, Referral, ReferralId, Role, TextKind, TransferText, Triage,
};
use ledger::operations::AcknowledgeReferral;
use ledger::{Command, Operation, View};
use notifications::Messenger;
use notifications::channels::InboundText;
use notifications::reply::Reply;
use notifications::wording::{Patient, Writer};
use std::cmp::Reverse;

/// The author that the journal records for an acknowledgement from an on-call phone.
const ON_CALL_AUTHOR: Author = Author { principal: 0, role: Role::Facility };

/// How far a provider's clock may be behind the cluster's.
const CLOCK_SKEW_SECONDS: u64 = 60;

/// Returns the command that acknowledges a patient for the ward that a text announced. It is
/// idempotent, so it needs no request ID.
pub(crate) fn command(
    view: &View,
    referral: ReferralId,
    text: &TransferText,
    urgency: Option<Triage>,
) -> Option<Command> {
    let ward = text.topic.bed?.ward;
    let facility = Some(view.service(ward)?.facility);
    let operation = AcknowledgeReferral { referral, ward, urgency, by_telephone: false };

    Some(Command {
        author: Some(ON_CALL_AUTHOR),
        caller: CallerContext { facility, ..CallerContext::NONE },
        ..Command::without_request_id(Operation::AcknowledgeReferral(operation))
    })
}

/// Applies a text from an on-call phone, and returns the answer; `None` if it is a patient's text.
pub(super) async fn answer(
    gateway: &GatewayState,
    messenger: &Messenger,
    view: &View,
    inbound: &InboundText,
    reply: Option<Reply>,
) -> Option<String> {
    let named = match reply {
        Some(Reply::Confirm(number)) => Some(ReferralId(number)),
        Some(Reply::Acknowledge(number)) => number.map(ReferralId),
        Some(Reply::Cancel(_) | Reply::OptOut | Reply::OptIn) => return None,
        None => None,
    };
    let was_alerted = |referral: &Referral| {
        referral.texts().iter().any(|text| text.phone_number() == Some(&inbound.from))
    };
    // A doctor on call may also confirm an appointment of their own.
    let is_staff = match (reply, named) {
        (Some(Reply::Confirm(_)), Some(id)) => view.referral(id).is_some_and(was_alerted),
        _ => view.texted_referrals().any(|(_, referral)| was_alerted(referral)),
    };
    if !is_staff {
        return None;
    }

    let language = Language::default();
    let writer = messenger.writer(language, Medium::Phone, Patient::Reader);
    let mut pending: Vec<_> = view
        .texted_referrals()
        .filter_map(|(id, referral)| Some((id, answerable_text(view, referral, inbound)?)))
        .collect();
    pending.sort_by_key(|(id, text)| Reverse((text.sms, *id)));
    let Some(&(newest, newest_text)) = pending.first() else {
        return Some(t!(language, "regulation-reply-nothing-pending").to_owned());
    };

    // Without a number, a reply could be to an earlier text that had fewer patients.
    let is_one_text = view.unacknowledged_patients(newest, newest_text).len() == pending.len()
        && pending.iter().all(|(_, text)| text.sms == newest_text.sms);
    let answered = match named {
        Some(named) => pending.iter().find(|(id, _)| *id == named),
        None => pending.first().filter(|_| reply.is_some() && is_one_text),
    };
    if let Some(&(id, text)) = answered {
        return Some(acknowledge(gateway, writer, view, id, text).await);
    }

    let others: Vec<_> = pending[1..].iter().map(|(id, _)| id.0).collect();
    let referrals = writer.referrals(newest.0, &others);
    Some(t!(language, "regulation-reply-pending", referrals, number = newest.0))
}

/// Returns the text that first told a phone of a patient's present state, if a reply from that
/// phone can acknowledge them.
fn answerable_text<'a>(
    view: &View,
    referral: &'a Referral,
    inbound: &InboundText,
) -> Option<&'a TransferText> {
    let latest = referral.current_texts().rfind(|text| {
        text.topic.kind == TextKind::OnCall && text.phone_number() == Some(&inbound.from)
    })?;
    let text = first_alert(referral, latest);
    let was_sent_before =
        inbound.written.is_none_or(|at| text.started <= at.plus_seconds(CLOCK_SKEW_SECONDS));

    (referral.awaits_acknowledgement() && was_sent_before && view.is_still_on_call(text))
        .then_some(text)
}

async fn acknowledge(
    gateway: &GatewayState,
    writer: Writer<'_>,
    view: &View,
    id: ReferralId,
    text: &TransferText,
) -> String {
    let commits = view.unacknowledged_patients(id, text).into_iter().filter_map(|(id, _, text)| {
        let command = command(view, id, text, text.topic.urgency)?;
        Some(async move { commit(gateway, command).await.then_some(id.0) })
    });
    let acknowledged: Vec<_> =
        futures::future::join_all(commits).await.into_iter().flatten().collect();

    match acknowledged.split_first() {
        Some((first, others)) => {
            let referrals = writer.referrals(*first, others);
            t!(writer.language, "regulation-reply-acknowledged", referrals)
        }
        None => t!(writer.language, "regulation-reply-failed").to_owned(),
    }
}
