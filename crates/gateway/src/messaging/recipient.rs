//! Decides who receives the messages about a patient.

use super::opt_outs;
use crate::details::encryption::{details_for_messages, stored_details};
use crate::details::registration::facility_copy;
use crate::state::GatewayState;
use api::v1;
use i18n::Language;
use ledger::View;
use ledger::model::{FacilityId, Medium, Moment, PersonId};
use notifications::wording::first_name;
use workers::messages::visit::Visit;

/// A person whom the cluster can send messages to.
pub(crate) struct Recipient {
    details: v1::PersonDetails,
    /// The bit set of configured media (phone, e-mail) for which the recipient has an address;
    /// never empty.
    pub media: u8,
    source: Source,
}

/// Whose details a recipient's address is in.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Patient,
    Representative,
    Copy,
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
        Self::own(gateway, view, patient, &|phone| opt_outs::contains(gateway, view, phone), now)
    }

    /// Returns who gets the messages about a visit, as if `phone` had not opted out. If neither the
    /// patient nor a representative has an address, that is the phone that the visit's facility
    /// entered. It may be a clerk's own, so it learns only what that facility knows.
    pub fn for_visit(
        gateway: &GatewayState,
        view: &View,
        visit: &Visit<'_>,
        phone: Option<&str>,
        now: Moment,
    ) -> Option<Self> {
        let has_opted_out = |it: &str| phone != Some(it) && opt_outs::contains(gateway, view, it);
        Self::own(gateway, view, visit.person, &has_opted_out, now).or_else(|| {
            let copy = Self::in_copy(gateway, view, visit.person, visit.facility, now)?;
            (!has_opted_out(&copy.details.phone)).then_some(copy)
        })
    }

    /// Returns the phone in a facility's copy, if it is the one for that facility's visits. It does
    /// not replace a patient's own phone that has opted out.
    pub fn in_copy(
        gateway: &GatewayState,
        view: &View,
        patient: PersonId,
        facility: FacilityId,
        now: Moment,
    ) -> Option<Self> {
        let details = facility_copy(gateway, view, patient, facility)?;
        let messenger = gateway.settings.messenger.borrow().clone()?;

        let is_usable = messenger.supports(Medium::Phone)
            && !details.phone.is_empty()
            && view.person(patient).is_ok_and(|(_, person)| !person.has_died())
            && Self::own(gateway, view, patient, &|_| false, now).is_none();
        is_usable.then_some(Self { details, media: Medium::Phone as u8, source: Source::Copy })
    }

    /// Returns the patient or their first representative who has an address.
    fn own(
        gateway: &GatewayState,
        view: &View,
        patient: PersonId,
        has_opted_out: &dyn Fn(&str) -> bool,
        now: Moment,
    ) -> Option<Self> {
        let messenger = gateway.settings.messenger.borrow().clone()?;
        let alive = |id| Some(view.person(id).ok().filter(|(_, person)| !person.has_died())?.0);
        let reachable = |person, source| {
            let details = details_for_messages(gateway, view, person, now)?;
            let is_usable = |medium: &Medium| {
                messenger.supports(*medium)
                    && !address(&details, *medium).is_empty()
                    && (*medium == Medium::Mail || !has_opted_out(&details.phone))
            };
            let media = Medium::ALL.into_iter().filter(is_usable).map(|medium| medium as u8).sum();
            (media != 0).then_some(Self { details, media, source })
        };

        let patient = alive(patient)?;
        reachable(patient, Source::Patient).or_else(|| {
            let mut all = view.representatives(patient, now).into_iter();
            all.find_map(|record| reachable(alive(record.representative)?, Source::Representative))
        })
    }

    /// Whether the recipient is the patient's representative rather than the patient.
    pub fn is_representative(&self) -> bool {
        self.source == Source::Representative
    }

    /// Returns the phone, if it comes from a facility's copy. Its links are valid only while it is
    /// the recipient, which can end without any change to the patient's own contacts.
    pub fn link_phone(&self) -> Option<&str> {
        (self.source == Source::Copy).then_some(&self.details.phone)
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
        if self.is_representative() {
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
