//! Change a person's details.

use crate::events::EventKind;
use crate::events::details::DetailsEvent;
use crate::limit_kind::Limit;
use crate::limits::PEOPLE_WITH_DETAILS_MAX;
use crate::model::{
    AgeGroup, Detail, DetailField, Encrypted, PersonDetails, PersonId, PhoneAttestation,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Sets or clears some of a person's details (name, phone and so on), leaves the others unchanged,
/// and restarts their retention period.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutDetails {
    /// The person.
    pub person: PersonId,
    /// The new values.
    pub set: Vec<Detail>,
    /// The fields to clear. A field that is also in `set` gets its new value.
    pub clear: Vec<DetailField>,
    /// The fields that the caller may set if they are empty, but may not replace or clear. The
    /// ledger enforces this rather than the gateway, so that a value written by a concurrent
    /// request is protected too.
    pub add_only: Vec<DetailField>,
    /// The age group that a new date of birth requires, which the person's beds must suit.
    #[added(AgeCorrections)]
    pub age: Option<AgeGroup>,
}

impl PutDetails {
    /// Returns the person. Rejections, in order: [`Rejection::DetailsDisabled`],
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], [`Rejection::DetailProtected`],
    /// [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.state.details_retention()?;
        let (person, _) = context.state.people.person(self.person)?;
        let before = context.state.details.read(person).unwrap_or_default();
        let new_value = |field| match self.set.iter().rfind(|detail| detail.field == field) {
            Some(detail) => Some(detail.value.clone()),
            None if self.clear.contains(&field) => None,
            None => before.get(field),
        };
        let is_changed = |field: &DetailField| new_value(*field) != before.get(*field);
        let fields: Vec<DetailField> = DetailField::ALL.into_iter().filter(is_changed).collect();
        if self.add_only.iter().any(|field| before.get(*field).is_some() && is_changed(field)) {
            return Err(Rejection::DetailProtected);
        }
        if before.fields.is_empty()
            && context.state.details.len() >= PEOPLE_WITH_DETAILS_MAX.at(context.state.level)
        {
            return Err(Rejection::CatalogueFull { bound: Limit::Details });
        }

        let mut after = PersonDetails { last_used: context.moment, ..before.clone() };
        fields.iter().for_each(|field| after.set(*field, new_value(*field)));
        context.state.details.put(person, after);
        if DetailField::CONTACTS.iter().any(|it| before.get(*it).is_some() && is_changed(it)) {
            context.revoke_links_sent_to(person);
        }
        if fields.contains(&DetailField::Phone) {
            context.record_phone_change(person, before.phone_verified);
        }
        if let Some(age) = self.age.filter(|_| fields.contains(&DetailField::BirthDate)) {
            context.correct_age_of_person(person, age);
        }
        if !fields.is_empty() {
            context.emit(None, EventKind::Details(DetailsEvent::DetailsChanged { person, fields }));
        }
        Ok(Done::Person(person))
    }
}

/// Marks a person's phone number as verified, unless the stored number has changed since the
/// verification code was sent.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct VerifyPhone {
    /// The person.
    pub person: PersonId,
    /// The phone number that received the code, encrypted exactly as it is stored.
    pub phone: Encrypted,
    /// On whose word the phone is the person's.
    #[added(CodeSignIn)]
    pub attestation: Option<PhoneAttestation>,
}

impl VerifyPhone {
    /// Returns the person. Rejections, in order: [`Rejection::DetailsDisabled`],
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], [`Rejection::PhoneChanged`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.state.details_retention()?;
        let (person, _) = context.state.people.person(self.person)?;
        let stored = context.state.details.read(person);
        if stored.and_then(|details| details.get(DetailField::Phone)).as_ref() != Some(&self.phone)
        {
            return Err(Rejection::PhoneChanged);
        }

        context.state.details.update_record(person, |details| {
            details.phone_verified = true;
            details.phone_attestation = self.attestation.map(Arc::new);
            details.last_used = context.moment;
        });
        context.emit(None, EventKind::Details(DetailsEvent::PhoneVerified { person }));
        Ok(Done::Person(person))
    }
}

/// Replaces a detail with the same value encrypted anew: under a newer key, or with another note of
/// whose it is. There is no event, a phone stays verified, and the retention does not restart.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RewrapDetail {
    /// The person.
    pub person: PersonId,
    /// The stored detail that the caller read. If the detail has changed since, the command does
    /// nothing. A facility's copy is matched by its value alone.
    pub old: Detail,
    /// The same value, encrypted with the newer key.
    pub new: Encrypted,
}

impl RewrapDetail {
    /// Rejections, in order: [`Rejection::UnknownPerson`], [`Rejection::PersonErased`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (person, _) = context.state.people.person(self.person)?;
        context.state.details.update(person, |details| details.rewrap(&self.old, &self.new));
        Ok(Done::Empty)
    }
}
