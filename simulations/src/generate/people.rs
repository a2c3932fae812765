//! Generates operations on people: registration, links, merges, erasure, affiliations and
//! credentials.

use super::catalogue::institution_code;
use super::draft::CommandDraft;
use ledger::Operation;
use ledger::limits::{FEED_LINES_MAX, LINKS_PER_PERSON_MAX};
use ledger::model::{
    Coverage, Day, IdentityChange, InstitutionCode, Link, PersonId, PersonStatus, Representation,
    RepresentationKind,
};
use ledger::operations::{
    AffiliationLine, ChangeCredential, CredentialChange, EndRepresentation, ErasePerson,
    FeedAffiliations, LinkPerson, MergePersons, RegisterPerson, UnlinkPerson,
};
use std::num::{NonZeroU8, NonZeroU128};

/// Most operations pick their person from this many of the most recently registered people, so that
/// consents and booking requests often concern the same person.
const RECENT_PEOPLE_COUNT: usize = 6;
/// Number of distinct personal identifiers (such as CURPs, stored as tokens) that can be linked to
/// people.
const DISTINCT_IDENTIFIER_COUNT: u32 = 40;

impl CommandDraft<'_> {
    /// Picks a person, usually one of the newest, and occasionally a merged, erased or unknown one.
    pub fn random_person(&mut self) -> PersonId {
        let existing = |only_active: bool| -> Vec<PersonId> {
            let active =
                |standing| !matches!(standing, PersonStatus::Merged | PersonStatus::Erased);
            let people = self.model.people.iter();
            let matching = people.filter(|(_, person)| !only_active || active(person.status));
            matching.map(|(id, _)| *id).collect()
        };
        let active = existing(true);
        let pool = match self.rng.below(60) {
            0 => Vec::new(),
            1..6 => existing(false),
            _ => active[active.len().saturating_sub(RECENT_PEOPLE_COUNT)..].to_vec(),
        };
        self.rng.pick(&pool).unwrap_or_else(|| person_number(900 + u64::from(self.rng.below(3))))
    }

    /// Generates a number for a new person, usually an unused one.
    fn new_person(&mut self) -> PersonId {
        if self.rng.once_in(12) {
            return self.random_person();
        }
        person_number(self.model.people.len() as u64 + 1)
    }

    pub fn link(&mut self) -> Link {
        link(self.rng.below(DISTINCT_IDENTIFIER_COUNT).into())
    }

    pub fn register_person(&mut self) -> Operation {
        let status = match self.rng.below(30) {
            0 => PersonStatus::Merged,
            1 => PersonStatus::Erased,
            2..6 => PersonStatus::Newborn,
            6..9 => PersonStatus::Foreigner,
            9..12 => PersonStatus::Unidentified,
            _ => PersonStatus::Registered,
        };
        let link = self.rng.once_in(3).then(|| self.link());
        Operation::RegisterPerson(RegisterPerson { person: self.new_person(), status, link })
    }

    pub fn add_representative(&mut self) -> Operation {
        let person = self.random_person();
        let representative = self.random_person();
        let kind = self.rng.one_of(RepresentationKind::ALL);
        let days = self.rng.one_of([0, 1, 30, 365, 6_575, 6_576]);
        let until = Day(Day::from_moment(self.now).0.saturating_add(days));
        let witnesses = None;
        if let Some(old) = self.rng.pick(&self.model.representations)
            && self.rng.once_in(3)
        {
            return Operation::Represent(Representation { until, witnesses, ..old });
        }
        Operation::Represent(Representation { person, representative, kind, until, witnesses })
    }

    pub fn end_representation(&mut self) -> Operation {
        let existing = self.rng.pick(&self.model.representations).filter(|_| !self.rng.once_in(4));
        let pair =
            existing.map(|representation| (representation.person, representation.representative));
        let (person, representative) =
            pair.unwrap_or_else(|| (self.random_person(), self.random_person()));
        Operation::EndRepresentation(EndRepresentation { person, representative })
    }

    pub fn link_person(&mut self) -> Operation {
        if let Some((person, IdentityChange::AddCurp { link })) = self.proposal_to_repeat() {
            let grants_sign_in = Some(true);
            return Operation::LinkPerson(LinkPerson { person, link, grants_sign_in });
        }

        let mut operation = LinkPerson::new(self.random_person(), self.link());
        operation.grants_sign_in = self.rng.once_in(3).then_some(true);
        Operation::LinkPerson(operation)
    }

    fn proposal_to_repeat(&mut self) -> Option<(PersonId, IdentityChange)> {
        let people = self.model.people.iter();
        let all: Vec<_> = people.filter_map(|(id, it)| Some((*id, it.proposal?.change))).collect();
        self.rng.pick(&all).filter(|_| self.rng.once_in(2))
    }

    /// Generates an `UnlinkPerson` operation, usually for an identifier that is linked to that
    /// person, because unlinking any other identifier is mostly rejected.
    pub fn unlink_person(&mut self) -> Operation {
        let person = self.random_person();
        let own_links = self.model.people.get(&person).map_or(&[][..], |person| &person.links);
        let links = match self.rng.below(6) {
            0 => vec![self.link(); LINKS_PER_PERSON_MAX + 1],
            1 | 2 => vec![self.link()],
            _ => self.rng.pick(own_links).into_iter().collect(),
        };
        Operation::UnlinkPerson(UnlinkPerson { person, links })
    }

    pub fn merge_persons(&mut self) -> Operation {
        if let Some((duplicate, IdentityChange::MergeInto { into })) = self.proposal_to_repeat() {
            return Operation::MergePersons(MergePersons { duplicate, into });
        }

        let duplicate = self.random_person();
        let into = self.random_person();
        Operation::MergePersons(MergePersons { duplicate, into })
    }

    pub fn erase_person(&mut self) -> Operation {
        Operation::ErasePerson(ErasePerson { person: self.random_person() })
    }

    /// Picks an institution code, occasionally one that is not registered.
    pub fn institution(&mut self) -> InstitutionCode {
        let rare = self.rng.once_in(15);
        institution_code(self.rng.one_of(if rare {
            ["IST", "SSA", "ZZZ", "ZZZ"]
        } else {
            ["IMB", "IMS", "IMB", "IMS"]
        }))
    }

    pub fn feed_affiliations(&mut self) -> Operation {
        let institution = self.institution();
        let lines = match self.rng.below(40) {
            0 => Vec::new(),
            1 => vec![self.affiliation(); FEED_LINES_MAX + 1],
            _ => (0..self.rng.between(1, 3)).map(|_| self.affiliation()).collect(),
        };
        let expected = self.model.feeds.get(&institution).map_or(0, |feed| feed.sequence) + 1;
        let sequence = match self.rng.below(12) {
            0 => expected + 1,
            1 => expected - 1,
            _ => expected,
        };
        Operation::FeedAffiliations(FeedAffiliations { institution, sequence, lines })
    }

    fn affiliation(&mut self) -> AffiliationLine {
        let today = Day::from_moment(self.now).0;
        let start = today - 3 + self.rng.below(5) as u16;
        let until = match self.rng.below(8) {
            0 => today,
            1 => today + 1,
            2 => start,
            3 if self.rng.once_in(3) => start - 1,
            3 | 4 => today + 2,
            _ => Day::MAX.0,
        };
        let link = self.rng.once_in(6).then(|| self.link());
        let unknown = link.is_some() && self.rng.once_in(2);
        let suspended = self.rng.once_in(3);
        AffiliationLine {
            person: if unknown { self.new_person() } else { self.random_person() },
            link,
            coverage: if suspended { Coverage::Suspended } else { Coverage::Active },
            from: Day(start),
            until: Day(until),
        }
    }

    pub fn change_credential(&mut self) -> Operation {
        let change = match self.rng.below(12) {
            0..4 => CredentialChange::Issue { born: self.rng.one_of([1940, 1960, 1960, 2000]) },
            4 | 5 => CredentialChange::Renew,
            6 => CredentialChange::Replace,
            7 | 8 => CredentialChange::Suspend,
            9 | 10 => CredentialChange::Reinstate,
            _ => CredentialChange::Revoke,
        };
        Operation::ChangeCredential(ChangeCredential { person: self.random_person(), change })
    }
}

/// Returns the person number for an index. Every third number has the same upper 64 bits, to test
/// collisions in that prefix.
pub(super) fn person_number(index: u64) -> PersonId {
    let first = if index.is_multiple_of(3) { 0 } else { u128::from(index) << 64 };
    PersonId(NonZeroU128::MIN.saturating_add(first | u128::from(index)))
}

/// Returns the token of the personal identifier with this index. Indices 2n and 2n + 1 get tokens
/// with the same upper 64 bits, to test collisions in that prefix.
pub(super) fn link(index: u64) -> Link {
    let token = u128::from(index / 2) << 64 | u128::from(index);
    let version = if index.is_multiple_of(7) { NonZeroU8::MAX } else { NonZeroU8::MIN };
    Link { version, token: token.to_be_bytes() }
}
