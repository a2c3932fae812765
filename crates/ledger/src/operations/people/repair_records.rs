//! What reception does about its patients' records: merge two, undo a merge, tell two apart, and
//! replace a wrong CURP.

use super::merge_persons::MergePersons;
use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{DIFFERENT_PEOPLE_MAX, RETURNED_RECORDS_MAX};
use crate::model::{
    Day, FacilityId, IdentityChange, Link, Moment, PatientRecord, Person, PersonId, PersonStatus,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

/// Merges two patients of the caller's facility. One staff member suffices if the duplicate brings
/// nothing that would give anyone access to the other record.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct MergePatients {
    /// The duplicate record.
    pub duplicate: PersonId,
    /// The surviving record.
    pub into: PersonId,
}

impl MergePatients {
    /// Returns what [`MergePersons`] does. Rejections: [`Rejection::PersonDied`] for either record,
    /// and those of [`MergePersons`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (duplicate, record) = context.state.people.person(self.duplicate)?;
        let (into, survivor) = context.state.people.person(self.into)?;
        if record.has_died() || survivor.has_died() {
            return Err(Rejection::PersonDied);
        }

        let merge = MergePersons { duplicate, into };
        let facility = context.caller.facility;
        if !facility.is_some_and(|at| context.state.is_routine_merge(duplicate, into, at)) {
            return merge.apply(context);
        }

        // A session of the duplicate would become one of the other patient.
        let sessions: Vec<_> = context.state.ids_of(duplicate).collect();
        let done = merge.merge(context)?;
        for id in sessions {
            let now = context.moment;
            context.state.people.update(id, |it| it.extras_mut().identified = Some(now));
        }
        Ok(done)
    }
}

impl State {
    fn is_routine_merge(&self, duplicate: PersonId, into: PersonId, facility: FacilityId) -> bool {
        let is_patient = |id| self.registered_facilities(id).any(|at| at == facility);
        let is_referred = |id| self.referrals.open_referrals_of(id).next().is_some();
        let has_own_details = self.details.get(duplicate).is_some_and(|it| it.has_fields());
        let covers = |person| {
            let patient = self.patient(Some(person), self.moment).ok().flatten();
            let mut covering = patient.into_iter().flat_map(|it| it.covering_institutions());
            covering.any(|(code, _)| self.institution_of(facility) == Ok(code))
        };

        self.people.record(duplicate).is_some_and(Person::has_only_a_name)
            && !self.has_authority_over(duplicate)
            && is_patient(duplicate)
            && is_patient(into)
            // The merge may withdraw one of two referrals, which no undo would bring back.
            && !(is_referred(duplicate) && is_referred(into))
            && (!has_own_details || covers(duplicate) && covers(into))
    }

    /// Whether a record has a credential, a representation, an order, or a consent with more
    /// evidence than one staff member's statement.
    fn has_authority_over(&self, person: PersonId) -> bool {
        let today = Day::from_moment(self.moment);
        let mut consents = self.legal_bases.consents_of(person);

        self.people.record(person).is_some_and(|it| it.credential.is_some())
            || self.people.representatives(person, today).next().is_some()
            || self.people.people_represented_by(person, today).next().is_some()
            || self.legal_bases.orders_of(person).next().is_some()
            || consents.any(|(_, it)| it.revoked == Moment::ZERO && !it.is_lone_staff_statement())
    }

    fn registered_facilities(&self, person: PersonId) -> impl Iterator<Item = FacilityId> {
        let all = self.details.get(person).into_iter().flat_map(|it| it.registrations());
        all.map(|it| self.surviving_facility(it.facility))
    }

    /// Whether nothing shows that anyone but this facility's patient has used a record.
    fn is_used_only_at(&self, person: PersonId, facility: FacilityId) -> bool {
        let mut bookings = self.live_commitments_of_person(person).filter_map(|id| {
            let booking = self.commitments.get(id.0)?;
            let service = self.services.get(self.service_of_commitment(booking)?.0.into())?;
            Some([Some(service.facility), booking.sender()])
        });
        let mut referrals = self.referrals.open_referrals_of(person);

        self.registered_facilities(person).all(|at| at == facility)
            && bookings.all(|parties| parties.contains(&Some(facility)))
            && referrals.all(|(_, referral)| referral.origin == Some(facility))
            && self.details.get(person).is_some_and(|it| !it.phone_verified)
            && !self.has_authority_over(person)
    }
}

/// Splits a merged person again. Each record gets back what it had. The consents, representations
/// and credential that came later end, and so do all sessions and links.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct UndoMerge {
    /// The ID that the duplicate had.
    pub duplicate: PersonId,
    /// The later records that are the duplicate's, which may include visits that have ended.
    pub returned: Vec<PatientRecord>,
    /// The later records that are the surviving person's.
    pub kept: Vec<PatientRecord>,
}

impl UndoMerge {
    /// Returns the duplicate. Rejections, in order: [`Rejection::OutOfBounds`],
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], [`Rejection::MergeFinal`],
    /// [`Rejection::LaterMerge`], [`Rejection::PersonDied`], [`Rejection::RecordsUnassigned`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if self.returned.len().max(self.kept.len()) > RETURNED_RECORDS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Merges });
        }
        let state = &*context.state;
        let merge = state.undoable_merge(self.duplicate, context.moment)?.clone();
        let later = state.records_since(&merge);
        if later.iter().any(|it| self.returned.contains(it) == self.kept.contains(it)) {
            return Err(Rejection::RecordsUnassigned);
        }

        let is_past_visit = |record: &PatientRecord| {
            let PatientRecord::OwnBooking { commitment } = *record else { return false };
            let is_theirs = |person| state.is_same_person(merge.into, person);
            let retained = state.commitments.get(commitment.0);
            (merge.next_commitment.0..state.next_commitment).contains(&commitment.0)
                && retained
                    .is_none_or(|it| !it.status.is_live() && it.person.is_some_and(is_theirs))
        };
        let mut returned = self.returned.clone();
        returned.retain(|record| later.contains(record) || is_past_visit(record));
        returned.sort_unstable();
        returned.dedup();

        context.undo_merge(self.duplicate, &merge, &returned);
        Ok(Done::Person(self.duplicate))
    }
}

/// Records that two similar patients are two people, so that staff are not asked again, or takes
/// that back.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct MarkDifferent {
    /// One patient.
    pub person: PersonId,
    /// The other.
    pub other: PersonId,
    /// Whether they are different.
    pub different: bool,
}

impl MarkDifferent {
    /// Repeating it changes nothing. Rejections, in order: [`Rejection::UnknownPerson`] or
    /// [`Rejection::PersonErased`] for either record, [`Rejection::SamePerson`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (person, _) = context.state.people.person(self.person)?;
        let (other, _) = context.state.people.person(self.other)?;
        if person == other {
            return Err(Rejection::SamePerson);
        }
        if context.state.are_marked_different(person, other) == self.different {
            return Ok(Done::Empty);
        }

        for (own, others) in [(person, other), (other, person)] {
            let others: Vec<_> = context.state.ids_of(others).collect();
            for id in context.state.ids_of(own).collect::<Vec<_>>() {
                context.state.people.update(id, |record| {
                    let mut all = record.different_people().to_vec();
                    all.retain(|it| !others.contains(it));
                    all.extend((self.different && id == person).then_some(other));
                    all.drain(..all.len().saturating_sub(DIFFERENT_PEOPLE_MAX));
                    record.set_different_people(all);
                });
            }
        }
        context.emit(None, EventKind::MarkedDifferent { person, other, different: self.different });
        Ok(Done::Empty)
    }
}

impl State {
    /// Whether staff have said that two people are different, under any of their IDs.
    pub fn are_marked_different(&self, one: PersonId, other: PersonId) -> bool {
        let lists = |person, other| {
            let records = self.ids_of(person).filter_map(|id| self.people.record(id));
            records.flat_map(Person::different_people).any(|id| self.is_same_person(other, *id))
        };
        lists(one, other) || lists(other, one)
    }
}

/// Takes a wrong CURP from a patient of the caller's facility, who keeps their record and its care.
/// A second staff member must confirm it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReplaceCurp {
    /// The patient.
    pub person: PersonId,
    /// The token of the right CURP, if it is known. If it has a record, the two are merged.
    pub link: Option<Link>,
    /// An unused ID, under which the holder of the wrong CURP keeps their affiliations.
    pub holder: PersonId,
}

impl ReplaceCurp {
    /// Returns the patient, or [`Done::Empty`] if a second staff member must repeat the request.
    ///
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownPerson`],
    /// [`Rejection::PersonErased`], [`Rejection::SamePerson`], [`Rejection::PersonDied`],
    /// [`Rejection::RecordInUse`], and those of a merge.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        let facility = context.caller.facility.ok_or(Rejection::RoleMissing)?;
        let institution = state.institution_of(facility)?;
        let (person, record) = state.people.person(self.person)?;
        let owner = self.link.and_then(|link| state.people.find(&link));
        if owner == Some(person) {
            return Err(Rejection::SamePerson);
        }
        if record.has_died()
            || owner.and_then(|id| state.people.record(id)).is_some_and(Person::has_died)
        {
            return Err(Rejection::PersonDied);
        }
        let has_curp = record.link.is_some() && record.status == PersonStatus::Registered;
        if !has_curp || !state.is_used_only_at(person, facility) {
            return Err(Rejection::RecordInUse);
        }

        if !context.confirm_or_propose(person, IdentityChange::NewCurp { link: self.link }) {
            return Ok(Done::Empty);
        }
        context.atomically(|context| {
            self.release_wrong_curp(context, person)?;
            context.state.people.update(person, |record| {
                record.discard_proposal();
                record.extras_mut().registrar = Some(institution);
            });
            context.end_sessions_and_links(person);

            match (owner, self.link) {
                (Some(into), _) => return MergePersons { duplicate: person, into }.merge(context),
                (None, Some(link)) => context.link_identifier(person, link),
                (None, None) => context.review_bases_of_patient(person),
            }
            Ok(Done::Person(person))
        })
    }

    fn release_wrong_curp(
        &self,
        context: &mut ApplyContext<'_>,
        person: PersonId,
    ) -> Result<(), Rejection> {
        let (_, record) = context.state.people.person(person)?;
        let versions: Vec<_> = record.links().map(|link| link.version.get()).collect();

        if record.affiliation.is_some() {
            context.register_person(self.holder, PersonStatus::Registered, None)?;
            context.state.move_identity(person, self.holder);
        } else {
            context.state.people.remove_all_links(person);
        }
        for version in versions {
            context.emit(None, EventKind::PersonUnlinked { person, version });
        }
        Ok(())
    }
}

/// Discards the change of identity that waits for a second staff member.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct DeclineIdentityChange {
    /// The record.
    pub person: PersonId,
}

impl DeclineIdentityChange {
    /// Repeating it changes nothing. Rejections: [`Rejection::UnknownPerson`],
    /// [`Rejection::PersonErased`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (person, record) = context.state.people.person(self.person)?;

        if record.proposal().is_some() {
            context.state.people.update(person, Person::discard_proposal);
            context.emit(None, EventKind::IdentityChangeDeclined { person });
        }
        Ok(Done::Empty)
    }
}
