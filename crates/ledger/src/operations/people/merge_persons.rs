//! Merge two records of the same person.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{
    AFFILIATIONS_PER_PERSON_MAX, CONSENTS_PER_PERSON_MAX, DUPLICATES_PER_PERSON_MAX,
    ORDERS_RETAINED_PER_PERSON_MAX,
};
use crate::model::{
    Credential, CredentialStatus, Day, Feature, IdentityChange, Person, PersonId, PersonStatus,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, People};
use alloc::sync::Arc;

/// Merges a temporary or duplicate person record into another. References to the duplicate then
/// resolve to the surviving record. Holds, bookings and queue positions are preserved, and keep the
/// person ID that they were made with. A death on either record applies to both.
/// [`UndoMerge`](crate::operations::UndoMerge) reverses it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct MergePersons {
    /// The duplicate record.
    pub duplicate: PersonId,
    /// The surviving record.
    pub into: PersonId,
}

impl MergePersons {
    /// Returns the surviving record, or [`Done::Empty`] if a second staff member must repeat the
    /// request. One suffices for an unidentified patient, whose care cannot wait.
    ///
    /// Rejections, in order: [`Rejection::UnknownPerson`] or [`Rejection::PersonErased`] for either
    /// record, [`Rejection::SamePerson`], [`Rejection::PersonDied`] or
    /// [`Rejection::IdentityInUse`] for an incident's patient, [`Rejection::PersonTemporary`] for
    /// merging a registered record into a temporary one, [`Rejection::OutOfBounds`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (from, duplicate) = context.state.people.person(self.duplicate)?;
        let (into, person) = context.state.people.person(self.into)?;
        if from != into {
            context.state.check_wristband_merge(from, into)?;
        }
        check_mergeable(context, (from, duplicate), (into, person))?;

        if duplicate.status != PersonStatus::Unidentified
            && !context.confirm_or_propose(from, IdentityChange::MergeInto { into })
        {
            return Ok(Done::Empty);
        }

        if context.has_provisional_authority(from) {
            context.end_provisional_authority(from);
        }
        self.merge(context)
    }

    /// Merges without checking witnesses or wristbands, which are out of date during a replay.
    pub(crate) fn merge(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (from, duplicate) = context.state.people.person(self.duplicate)?;
        let (into, person) = context.state.people.person(self.into)?;
        check_mergeable(context, (from, duplicate), (into, person))?;
        let duplicate = duplicate.clone();
        let credential = person.credential;
        let has_died = person.has_died();
        let earlier = duplicate.merged_from().to_vec();
        let identification = context.describe_identification(from, into);
        let merge = context.describe_merge(from, into).filter(|_| identification.is_none());
        let bookings = context.state.live_commitments_of_person(from).collect();

        if context.has_provisional_authority(from) {
            context.mark_identified(from);
        }
        if context.state.level.supports(Feature::DependentRecords) {
            match (duplicate.has_died(), has_died) {
                (true, false) => context.on_death(into),
                (false, true) => context.on_death(from),
                _ => context.combine_waiting_entries(from, into),
            }
        }
        context.revoke_links_before_merge(from, into);
        context.state.device_sessions.remove_of_person(from);
        for link in context.state.people.remove_all_links(from) {
            context.state.people.link(into, link);
        }
        context.state.people.update(into, |person| {
            for affiliation in duplicate.affiliations() {
                let is_same = |a: &&_| same_institution(a, affiliation);
                if person.affiliations().find(is_same).is_none() {
                    person.put_affiliation(*affiliation);
                }
            }
            // Records that were merged into the duplicate earlier must now point directly to the
            // surviving record, so that resolving an ID never follows more than one merge.
            let merged_from = &mut person.extras_mut().merged_from;
            merged_from.push(from);
            merged_from.extend(&earlier);
            if duplicate.has_died() && !person.has_died() {
                person.extras_mut().died = duplicate.extras.as_ref().and_then(|r| r.died);
            }
        });
        context.revoke_credential(from);
        context.state.people.update(from, |person| {
            person.status = PersonStatus::Merged;
            person.affiliation = None;
            person.discard_proposal();
            let extras = person.extras_mut();
            extras.affiliations.clear();
            extras.merged_from.clear();
            extras.merged_into = Some(into);
            extras.merge = merge.map(Arc::new);
            if let Some(identification) = identification {
                extras.identification = Some(Arc::new(identification));
                extras.died = duplicate.death_time();
            }
        });
        for merged in earlier {
            context
                .state
                .people
                .update(merged, |person| person.extras_mut().merged_into = Some(into));
        }
        context.state.legal_bases.reassign(from, into, |_| true);
        context.state.reassign_referrals(from, into);
        context.state.details.merge(from, into, context.moment);
        debug_assert_eq!(context.state.people.record(into).and_then(|p| p.credential), credential);
        context.emit(None, EventKind::PersonsMerged { person: from, into });
        if duplicate.registrar().is_some() {
            context.review_settled_bases(bookings);
        }
        context.resolve_duplicate_referrals(into);
        context.cancel_duplicate_lines(into);
        Ok(Done::Person(into))
    }
}

fn same_institution(one: &crate::model::Affiliation, other: &crate::model::Affiliation) -> bool {
    one.institution == other.institution
}

fn check_mergeable(
    context: &ApplyContext<'_>,
    (from, duplicate): (PersonId, &Person),
    (into, person): (PersonId, &Person),
) -> Result<(), Rejection> {
    if from == into {
        return Err(Rejection::SamePerson);
    }
    if person.status.is_temporary() && !duplicate.status.is_temporary() {
        return Err(Rejection::PersonTemporary);
    }

    People::check_link_capacity(person, duplicate.links().count())?;
    let affiliations = person.affiliations().count() + duplicate.affiliations().count();
    let merged = person.merged_from().len() + duplicate.merged_from().len();
    let consents = context.state.legal_bases.consents_of(from).count()
        + context.state.legal_bases.consents_of(into).count();
    let orders = context.state.legal_bases.orders_of(from).count()
        + context.state.legal_bases.orders_of(into).count();
    let bound = if affiliations > AFFILIATIONS_PER_PERSON_MAX {
        Limit::Affiliations
    } else if merged >= DUPLICATES_PER_PERSON_MAX {
        Limit::Merges
    } else if consents > CONSENTS_PER_PERSON_MAX {
        Limit::Consents
    } else if orders > ORDERS_RETAINED_PER_PERSON_MAX {
        Limit::Orders
    } else {
        return Ok(());
    };
    Err(Rejection::OutOfBounds { bound })
}

impl ApplyContext<'_> {
    /// Revokes a person's credential, if they have one.
    pub(crate) fn revoke_credential(&mut self, id: PersonId) {
        let Some(credential) = self
            .state
            .people
            .record(id)
            .and_then(|person| person.credential)
            .filter(|credential| credential.status != CredentialStatus::Revoked)
        else {
            return;
        };
        // An expired credential does not need to be on the revocation list.
        if Day::from_moment(self.moment) < credential.until {
            self.state.people.add_revocation(id, credential.generation, credential.until);
        }
        self.put_credential(id, Credential { status: CredentialStatus::Revoked, ..credential });
    }

    /// Stores a person's credential and emits the event.
    pub(crate) fn put_credential(&mut self, id: PersonId, credential: Credential) {
        self.state.people.update(id, |person| person.credential = Some(credential));
        let Credential { generation, until, status } = credential;
        let changed = EventKind::CredentialChanged { person: id, generation, status, until };
        self.emit(None, changed);
    }
}
