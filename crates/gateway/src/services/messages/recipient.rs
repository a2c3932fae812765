//! Who receives the messages about a patient.

use super::opt_outs;
use crate::services::details::{details_for_messages, facility_copy, stored_details};
use crate::state::GatewayState;
use api::v1;
use i18n::Language;
use ledger::View;
use ledger::model::{Medium, Moment, PersonId};
use notifications::wording::first_name;
use workers::messages::visit::Visit;

/// A person whom the cluster can send messages to.
pub(super) struct Recipient {
    details: v1::PersonDetails,
    /// The bit set of configured media (phone, e-mail) for which the recipient has an address;
    /// never empty.
    pub media: u8,
    /// Whether the recipient is the patient's representative rather than the patient.
    pub is_representative: bool,
}

impl Recipient {
    /// Returns the patient or, if the patient has no usable address, their first representative who
    /// has one. Nobody gets messages about a patient who has died.
    pub fn for_patient(
        gateway: &GatewayState,
        view: &View,
        patient: PersonId,
        now: Moment,
    ) -> Option<Self> {
        Self::ignoring_opt_out(gateway, view, patient, None, now)
    }

    /// Returns who gets the messages about a visit, as if `phone` had not opted out. The last
    /// resort is the phone that the visit's facility entered. It may be a clerk's own, so it learns
    /// only what that facility knows.
    pub fn for_visit(
        gateway: &GatewayState,
        view: &View,
        visit: &Visit<'_>,
        phone: Option<&str>,
        now: Moment,
    ) -> Option<Self> {
        if let Some(own) = Self::ignoring_opt_out(gateway, view, visit.person, phone, now) {
            return Some(own);
        }

        let details = facility_copy(gateway, view, visit.person, visit.facility)?;
        let messenger = gateway.settings.messenger.borrow().clone()?;
        let is_usable = messenger.supports(Medium::Phone)
            && !details.phone.is_empty()
            && view.person(visit.person).is_ok_and(|(_, person)| !person.has_died())
            && (phone == Some(details.phone.as_str())
                || !opt_outs::contains(gateway, view, &details.phone));
        is_usable.then_some(Self { details, media: Medium::Phone as u8, is_representative: false })
    }

    /// As [`Self::for_patient`], but as if `phone` had not opted out.
    fn ignoring_opt_out(
        gateway: &GatewayState,
        view: &View,
        patient: PersonId,
        phone: Option<&str>,
        now: Moment,
    ) -> Option<Self> {
        let messenger = gateway.settings.messenger.borrow().clone()?;
        let alive = |id| Some(view.person(id).ok().filter(|(_, person)| !person.has_died())?.0);
        let reachable = |person, is_representative| {
            let details = details_for_messages(gateway, view, person, now)?;
            let is_usable = |medium: &Medium| {
                messenger.supports(*medium)
                    && !address(&details, *medium).is_empty()
                    && (*medium == Medium::Mail
                        || phone == Some(details.phone.as_str())
                        || !opt_outs::contains(gateway, view, &details.phone))
            };
            let media = Medium::ALL.into_iter().filter(is_usable).map(|medium| medium as u8).sum();
            (media != 0).then_some(Self { details, media, is_representative })
        };
        let patient = alive(patient)?;
        reachable(patient, false).or_else(|| {
            let mut all = view.representatives(patient, now).into_iter();
            all.find_map(|record| reachable(alive(record.representative)?, true))
        })
    }

    /// Returns the bit set of media that reach a patient or their representative.
    pub fn media_for(gateway: &GatewayState, view: &View, patient: PersonId, now: Moment) -> u8 {
        Self::for_patient(gateway, view, patient, now).map_or(0, |recipient| recipient.media)
    }

    /// Returns the recipient's phone number or e-mail address, depending on `medium`, if it is
    /// known.
    pub fn address(&self, medium: Medium) -> Option<&str> {
        (self.media & medium as u8 != 0).then(|| address(&self.details, medium))
    }

    /// Returns the name by which a message refers to the patient. Any phone may be shared, so
    /// adults are named too. An unknown name is empty for a representative, and otherwise `None`.
    pub fn patient_name(
        &self,
        gateway: &GatewayState,
        view: &View,
        patient: PersonId,
    ) -> Option<String> {
        let (patient, _) = view.person(patient).ok()?;
        if self.is_representative {
            return Some(stored_details(gateway, view, patient).unwrap_or_default().full_name);
        }
        first_name(&self.details.full_name).map(str::to_owned)
    }

    /// Returns the recipient's preferred language.
    pub fn language(&self) -> Language {
        preferred_language(&self.details)
    }
}

/// Returns a person's preferred language; Spanish by default.
pub(super) fn preferred_language(details: &v1::PersonDetails) -> Language {
    Language::from_tag(&details.language).unwrap_or_default()
}

fn address(details: &v1::PersonDetails, medium: Medium) -> &str {
    match medium {
        Medium::Mail => &details.email,
        Medium::Phone => &details.phone,
    }
}
