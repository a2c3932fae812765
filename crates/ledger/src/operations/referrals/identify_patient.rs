//! Record who an incident's patient is.

use crate::model::{AgeGroup, Link, PersonId, PersonStatus, ReferralId};
use crate::operations::{LinkPerson, MergePersons, RegisterPerson};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Identifies a patient who has only a wristband. It succeeds once, so two conflicting
/// identifications cannot merge two known people.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct IdentifyPatient {
    /// The patient's referral, which may be closed.
    pub referral: ReferralId,
    /// The patient's identity.
    pub identity: PatientIdentity,
    /// An unused ID for the owner of an unregistered CURP. Without it, the patient's temporary
    /// record becomes permanent, which cannot be undone.
    #[added(IdentificationUndo)]
    pub register_as: Option<PersonId>,
    /// The person's age group, if it contradicts the need. It replaces the need's, so that an
    /// unsuitable bed gets an alert. The patient keeps that bed until staff redirect them.
    #[added(IdentificationUndo)]
    pub age: Option<AgeGroup>,
}

/// The identity of an incident's patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum PatientIdentity {
    /// A registered person, into whom the temporary record is merged.
    Known(PersonId),
    /// The token of an unregistered CURP.
    Unregistered(Link),
}

impl IdentifyPatient {
    /// Returns the person. Rejections, in order: [`Rejection::RoleMissing`],
    /// [`Rejection::UnknownReferral`], [`Rejection::Forgotten`], [`Rejection::AlreadyIdentified`],
    /// and those of [`MergePersons`] or [`LinkPerson`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let referral = context.state.referrals.find(self.referral)?;
        let patient =
            context.state.wristband_patient(referral).ok_or(Rejection::AlreadyIdentified)?;

        let done = context.atomically(|context| self.identify(context, patient))?;
        let stated_age =
            self.age.and_then(|age| context.state.replace_casualty_age(self.referral, age));
        if stated_age.is_some() {
            context.review_alert(self.referral);
        }

        context.state.update_identification(patient, |identification| {
            identification.stated_age = stated_age;
            if !identification.referrals.contains(&self.referral) {
                identification.referrals.push(self.referral);
            }
        });
        Ok(done)
    }

    fn identify(
        &self,
        context: &mut ApplyContext<'_>,
        patient: PersonId,
    ) -> Result<Done, Rejection> {
        let status = PersonStatus::Registered;
        match (self.identity, self.register_as) {
            (PatientIdentity::Known(into), _) => {
                MergePersons { duplicate: patient, into }.apply(context)
            }
            (PatientIdentity::Unregistered(link), Some(into)) => {
                if context.state.people.find(&link).is_some() {
                    return Err(Rejection::PersonTaken);
                }
                context.register_person(into, status, Some(link))?;
                let done = MergePersons { duplicate: patient, into }.apply(context)?;
                // A new record has nothing that the caller could not already read.
                context.state.update_identification(patient, |it| it.outsider = None);
                Ok(done)
            }
            (PatientIdentity::Unregistered(link), None) => {
                LinkPerson::new(patient, link).apply(context)?;
                RegisterPerson { person: patient, status, link: Some(link) }.apply(context)
            }
        }
    }
}
