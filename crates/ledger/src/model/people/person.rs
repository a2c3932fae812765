//! Pseudonymous person records. A person is a random ID, linked to a real identity only by
//! removable keyed tokens that the gateway computes.

use super::death::DeathEffects;
use super::identification::Identification;
use super::merge::{DifferentPeople, Merge};
use super::proposal::IdentityProposal;
use super::representation::{Representation, Representatives};
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::day::Day;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::num::{NonZeroU8, NonZeroU128};

/// A random, non-zero 128-bit person ID. Its links to a real identity are stored separately and can
/// be erased.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible, RequiredLevel)]
pub struct PersonId(pub NonZeroU128);

impl PersonId {
    /// Returns the ID as a map key.
    #[must_use]
    pub const fn key(self) -> u128 {
        self.0.get()
    }
}

/// A token that maps an identifier (such as a CURP or a wristband number) to a person. It is the
/// identifier's HMAC-SHA-256, truncated to 128 bits, under a key that only the gateway holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Link {
    /// The version of the gateway key that produced the token. Keys are rotated.
    pub version: NonZeroU8,
    /// The token.
    pub token: [u8; 16],
}

/// A person's registration status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum PersonStatus {
    /// Identified by a national identifier, or by name at a facility.
    Registered = 1,
    /// Temporary record of a newborn.
    Newborn = 2,
    /// Temporary record of a foreigner without a CURP.
    Foreigner = 3,
    /// Temporary record of an unidentified patient.
    Unidentified = 4,
    /// A duplicate that was merged into another person record. All references to the duplicate
    /// resolve to that record.
    Merged = 5,
    /// The person's identifying data was erased, so no identifier resolves to this record.
    Erased = 6,
}

numbered!(PersonStatus: Registered, Newborn, Foreigner, Unidentified, Merged, Erased);

impl PersonStatus {
    /// Whether this is a temporary registration.
    #[must_use]
    pub const fn is_temporary(self) -> bool {
        matches!(self, Self::Newborn | Self::Foreigner | Self::Unidentified)
    }

    /// Whether the record was made before the person's identity was established.
    #[must_use]
    pub const fn is_provisional(self) -> bool {
        matches!(self, Self::Newborn | Self::Unidentified)
    }
}

/// A person's coverage by an institution for a range of dates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Affiliation {
    /// The covering institution.
    pub institution: InstitutionCode,
    /// Whether the coverage is active or suspended.
    pub coverage: Coverage,
    /// The first day of coverage.
    pub from: Day,
    /// The first day without coverage; [`Day::MAX`] if there is no end date.
    pub until: Day,
}

impl Affiliation {
    /// Whether the person is covered on this day.
    #[must_use]
    pub fn is_active_on(&self, day: Day) -> bool {
        let not_ended = self.until == Day::MAX || day < self.until;
        self.coverage == Coverage::Active && self.from <= day && not_ended
    }
}

/// The status of an affiliation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Coverage {
    /// The institution covers the person.
    Active = 1,
    /// Coverage is suspended (for example, for unpaid contributions or a vacant post).
    Suspended = 2,
}

numbered!(Coverage: Active, Suspended);

/// A person's current credential (health card). All cards issued to the person earlier are invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Credential {
    /// Its sequence number for this person, incremented on each renewal or replacement.
    pub generation: u16,
    /// The first day on which the credential is no longer valid.
    pub until: Day,
    /// Whether it is active, suspended or revoked.
    pub status: CredentialStatus,
}

/// The status of a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum CredentialStatus {
    /// Valid.
    Active = 1,
    /// Temporarily invalid.
    Suspended = 2,
    /// Permanently invalid.
    Revoked = 3,
}

numbered!(CredentialStatus: Active, Suspended, Revoked);

/// A person's record. It is kept to 40 bytes in the usual case, because the ledger holds 120
/// million people.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Person {
    /// The registration status.
    pub status: PersonStatus,
    /// The newest identifier token.
    pub link: Option<Link>,
    /// One of the person's affiliations; any others are in `extras`.
    pub affiliation: Option<Affiliation>,
    /// The person's current credential (health card), if any.
    pub credential: Option<Credential>,
    /// Rarely used fields, stored separately to keep the common case small.
    pub extras: Option<Arc<PersonExtras>>,
}

/// The rarely used fields of a person.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct PersonExtras {
    /// Further affiliations.
    pub affiliations: Vec<Affiliation>,
    /// Further identifier tokens: those computed with older keys, and those of temporary
    /// identifiers.
    pub links: Vec<Link>,
    /// The person record that this duplicate was merged into.
    pub merged_into: Option<PersonId>,
    /// The duplicates that were merged into this person.
    pub merged_from: Vec<PersonId>,
    /// The time at which the death was recorded.
    #[added]
    pub died: Option<Moment>,
    /// The people who may act on this person's behalf.
    #[added]
    pub representatives: Option<Representatives>,
    /// What the recorded death ended, if anything.
    #[added]
    pub death_effects: Option<Arc<DeathEffects>>,
    /// When a recipient of this person's messages last lost the right to their links and codes.
    #[added]
    pub links_revoked: Option<Moment>,
    /// For an unidentified patient's record that was merged, how to separate it again.
    #[added]
    pub identification: Option<Arc<Identification>>,
    /// The latest change of identity that waits for a second staff member.
    #[added]
    pub proposal: Option<Arc<IdentityProposal>>,
    /// When this record last came to stand for another identity, which ends its sessions.
    #[added]
    pub identified: Option<Moment>,
    /// The institution that registered the patient without an identifier.
    #[added]
    pub registrar: Option<InstitutionCode>,
    /// The similar patients who are other people.
    #[added]
    pub different_people: Option<DifferentPeople>,
    /// For a duplicate, how to undo its merge.
    #[added]
    pub merge: Option<Arc<Merge>>,
}

impl Person {
    /// Creates a record with only a registration status.
    #[must_use]
    pub const fn new(status: PersonStatus) -> Self {
        Self { status, link: None, affiliation: None, credential: None, extras: None }
    }

    /// Returns all identifier tokens of the person.
    pub fn links(&self) -> impl Iterator<Item = &Link> {
        self.link.iter().chain(self.extras.iter().flat_map(|extras| &extras.links))
    }

    /// All their affiliations, past and future ones included.
    pub fn affiliations(&self) -> impl Iterator<Item = &Affiliation> {
        let others = self.extras.iter().flat_map(|extras| &extras.affiliations);
        self.affiliation.iter().chain(others)
    }

    /// Returns the person record that this duplicate was merged into.
    #[must_use]
    pub fn merged_into(&self) -> Option<PersonId> {
        self.extras.as_ref().and_then(|extras| extras.merged_into)
    }

    /// Returns the duplicates that were merged into this person.
    #[must_use]
    pub fn merged_from(&self) -> &[PersonId] {
        self.extras.as_ref().map_or(&[], |extras| &extras.merged_from)
    }

    /// Whether the person's death has been recorded.
    #[must_use]
    pub fn has_died(&self) -> bool {
        self.extras.as_ref().is_some_and(|extras| extras.died.is_some())
    }

    /// Returns the time at which the person's death was recorded.
    pub(crate) fn death_time(&self) -> Option<Moment> {
        self.extras.as_ref()?.died
    }

    /// Returns the note with which this record's merge can be undone.
    #[must_use]
    pub fn identification(&self) -> Option<&Identification> {
        self.extras.as_ref()?.identification.as_deref()
    }

    /// Returns this duplicate's merge, until it is final.
    #[must_use]
    pub fn merge(&self) -> Option<&Merge> {
        self.extras.as_ref()?.merge.as_deref()
    }

    /// Returns the latest change of identity that waits for a second staff member.
    #[must_use]
    pub fn proposal(&self) -> Option<&IdentityProposal> {
        self.extras.as_ref()?.proposal.as_deref()
    }

    /// Whether a facility registered the patient by name, so that nobody knows who covers them.
    #[must_use]
    pub fn has_only_a_name(&self) -> bool {
        self.link.is_none() && self.affiliation.is_none() && self.status == PersonStatus::Registered
    }

    /// Returns the institution that registered a patient who still has only a name.
    #[must_use]
    pub fn registrar(&self) -> Option<InstitutionCode> {
        self.extras.as_ref().filter(|_| self.has_only_a_name())?.registrar
    }

    pub(crate) fn different_people(&self) -> &[PersonId] {
        let list = self.extras.as_ref().and_then(|extras| extras.different_people.as_ref());
        list.map_or(&[], |list| &list.all)
    }

    pub(crate) fn set_different_people(&mut self, all: Vec<PersonId>) {
        self.extras_mut().different_people = (!all.is_empty()).then_some(DifferentPeople { all });
        self.extras = self.extras.take().filter(|extras| **extras != PersonExtras::default());
    }

    /// Sets or clears the death record.
    pub fn set_death(&mut self, died: Option<Moment>) {
        self.extras_mut().died = died;
        self.extras = self.extras.take().filter(|extras| **extras != PersonExtras::default());
    }

    /// Discards the change of identity that waits for a second staff member, if any.
    pub(crate) fn discard_proposal(&mut self) {
        if self.extras.is_some() {
            self.extras_mut().proposal = None;
        }
    }

    /// Removes and returns the note of what the person's death ended.
    pub(crate) fn take_death_effects(&mut self) -> Option<Arc<DeathEffects>> {
        Arc::make_mut(self.extras.as_mut()?).death_effects.take()
    }

    /// Returns the representatives stored in this person record, including those whose authority
    /// has expired.
    #[must_use]
    pub fn representatives(&self) -> &[Representation] {
        let existing = self.extras.as_ref().and_then(|extras| extras.representatives.as_ref());
        existing.map_or(&[], |existing| &existing.all)
    }

    /// Replaces the representatives.
    pub(crate) fn set_representatives(&mut self, all: Vec<Representation>) {
        self.extras_mut().representatives = (!all.is_empty()).then_some(Representatives { all });
        self.extras = self.extras.take().filter(|extras| **extras != PersonExtras::default());
    }

    /// Returns the rarely used fields for modification, creating them if needed.
    pub fn extras_mut(&mut self) -> &mut PersonExtras {
        Arc::make_mut(self.extras.get_or_insert_default())
    }

    /// Adds an identifier token as the newest one.
    pub fn add_link(&mut self, link: Link) {
        if let Some(previous) = self.link.replace(link) {
            self.extras_mut().links.insert(0, previous);
        }
    }

    /// Removes an identifier token.
    pub fn remove_link(&mut self, link: &Link) {
        if self.link.as_ref() == Some(link) {
            let has_others = self.extras.as_ref().is_some_and(|extras| !extras.links.is_empty());
            self.link = has_others.then(|| self.extras_mut().links.remove(0));
        } else if self.extras.is_some() {
            self.extras_mut().links.retain(|existing| existing != link);
        }
        // Free the extras when empty, so that records shrink again after a key rotation.
        self.extras = self.extras.take().filter(|extras| **extras != PersonExtras::default());
    }

    /// Removes the affiliation with an institution.
    pub(crate) fn remove_affiliation(&mut self, institution: InstitutionCode) {
        let others: Vec<Affiliation> =
            self.affiliations().filter(|it| it.institution != institution).copied().collect();

        self.affiliation = others.first().copied();
        self.extras_mut().affiliations = others.into_iter().skip(1).collect();
        self.extras = self.extras.take().filter(|extras| **extras != PersonExtras::default());
    }

    /// Adds an affiliation, replacing any existing one with the same institution.
    pub fn put_affiliation(&mut self, affiliation: Affiliation) {
        let same = |existing: &Affiliation| existing.institution == affiliation.institution;
        match &mut self.affiliation {
            None => self.affiliation = Some(affiliation),
            Some(existing) if same(existing) => *existing = affiliation,
            Some(_) => {
                let others = &mut self.extras_mut().affiliations;
                match others.iter_mut().find(|existing| same(existing)) {
                    Some(existing) => *existing = affiliation,
                    None => others.push(affiliation),
                }
            }
        }
    }
}

const _: () = assert!(size_of::<Person>() == 40);
