//! Merge two records of the same person.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{
    AFFILIATIONS_PER_PERSON_MAX, CONSENTS_PER_PERSON_MAX, MERGED_PER_PERSON_MAX,
    ORDERS_KEPT_PER_PERSON_MAX,
};
use crate::model::{Added, Credential, CredentialStatus, Day, Person, PersonId, Standing};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{People, Step};

/// Merges a temporary or duplicate record into another, to which all references then resolve.
/// Holds, bookings and queue positions are preserved under the ID that they were made with.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct MergePersons {
    /// The duplicate record.
    pub duplicate: PersonId,
    /// The surviving record.
    pub into: PersonId,
}

impl MergePersons {
    /// Rejections, in order: [`Refusal::UnknownPerson`] or [`Refusal::PersonErased`] for either
    /// record, [`Refusal::SamePerson`], [`Refusal::PersonTemporary`] for merging a registered
    /// record into a temporary one, [`Refusal::OutOfBounds`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (from, duplicate) = step.state.people.person(self.duplicate)?;
        let (into, person) = step.state.people.person(self.into)?;
        if from == into {
            return Err(Refusal::SamePerson);
        }
        if person.standing.is_temporary() && !duplicate.standing.is_temporary() {
            return Err(Refusal::PersonTemporary);
        }
        judge_bounds(step, (from, duplicate), (into, person))?;
        let (duplicate, credential) = (duplicate.clone(), person.credential);
        let earlier = duplicate.merged_from().to_vec();

        for link in step.state.people.unlink(from) {
            step.state.people.link(into, link);
        }
        step.state.people.update(into, |person| {
            for affiliation in duplicate.affiliations() {
                let known = |a: &&_| same_institution(a, affiliation);
                if person.affiliations().find(known).is_none() {
                    person.put_affiliation(*affiliation);
                }
            }
            // Redirect the duplicate's own duplicates too, so that resolving an ID never takes more
            // than one hop.
            let merged_from = &mut person.rare_mut().merged_from;
            merged_from.push(from);
            merged_from.extend(&earlier);
            if duplicate.has_died() && !person.has_died() {
                person.rare_mut().died = duplicate.rare.as_ref().map_or(Added(None), |r| r.died);
            }
        });
        step.void_credential(from);
        step.state.people.update(from, |person| {
            person.standing = Standing::Merged;
            person.affiliation = None;
            let rare = person.rare_mut();
            rare.affiliations.clear();
            rare.merged_from.clear();
            rare.merged_into = Some(into);
        });
        for one in earlier {
            step.state.people.update(one, |person| person.rare_mut().merged_into = Some(into));
        }
        step.state.permissions.hand_over(from, into);
        step.state.hand_referrals_over(from, into);
        debug_assert_eq!(step.state.people.record(into).and_then(|p| p.credential), credential);
        step.happened(None, Happening::PersonsMerged { person: from, into });
        Ok(Done::Person(into))
    }
}

fn same_institution(one: &crate::model::Affiliation, other: &crate::model::Affiliation) -> bool {
    one.institution == other.institution
}

fn judge_bounds(
    step: &Step<'_>,
    (from, duplicate): (PersonId, &Person),
    (into, person): (PersonId, &Person),
) -> Result<(), Refusal> {
    People::room_for_links(person, duplicate.links().count())?;
    let affiliations = person.affiliations().count() + duplicate.affiliations().count();
    let merged = person.merged_from().len() + duplicate.merged_from().len();
    let consents = step.state.permissions.consents_of(from).count()
        + step.state.permissions.consents_of(into).count();
    let orders = step.state.permissions.orders_of(from).count()
        + step.state.permissions.orders_of(into).count();
    let bound = if affiliations > AFFILIATIONS_PER_PERSON_MAX {
        Bound::Affiliations
    } else if merged >= MERGED_PER_PERSON_MAX {
        Bound::Merges
    } else if consents > CONSENTS_PER_PERSON_MAX {
        Bound::Consents
    } else if orders > ORDERS_KEPT_PER_PERSON_MAX {
        Bound::Orders
    } else {
        return Ok(());
    };
    Err(Refusal::OutOfBounds { bound })
}

impl Step<'_> {
    /// Revokes a person's credential, if they have one.
    pub(crate) fn void_credential(&mut self, id: PersonId) {
        let held = self.state.people.record(id).and_then(|person| person.credential);
        let Some(held) = held.filter(|held| held.status != CredentialStatus::Revoked) else {
            return;
        };
        // An expired credential does not need to be on the revocation list.
        if Day::of(self.moment) < held.until {
            self.state.people.void(id, held.generation, held.until);
        }
        self.put_credential(id, Credential { status: CredentialStatus::Revoked, ..held });
    }

    /// Stores a person's credential and emits the event.
    pub(crate) fn put_credential(&mut self, id: PersonId, credential: Credential) {
        self.state.people.update(id, |person| person.credential = Some(credential));
        let Credential { generation, until, status } = credential;
        let changed = Happening::CredentialChanged { person: id, generation, status, until };
        self.happened(None, changed);
    }
}
