//! Generates operations on people: registration, links, merges, erasure, affiliations and
//! credentials.

use super::catalogue::institution_code;
use super::draft::Draft;
use ledger::Act;
use ledger::limits::{FEED_LINES_MAX, LINKS_PER_PERSON_MAX};
use ledger::model::{
    Coverage, Day, InstitutionCode, Link, PersonId, Representation, RepresentationKind, Standing,
};
use ledger::operations::{
    AffiliationLine, ChangeCredential, CredentialChange, EndRepresentation, ErasePerson,
    FeedAffiliations, LinkPerson, MergePersons, RegisterPerson, UnlinkPerson,
};
use std::num::{NonZeroU8, NonZeroU128};

/// Most operations use this many of the newest people, so that consents and requests concern the
/// same ones.
const WELL_KNOWN: usize = 6;
/// Number of distinct identifiers.
const IDENTIFIERS: u32 = 40;

impl Draft<'_> {
    /// Picks a person, usually one of the newest, and occasionally a merged, erased or unknown one.
    pub fn somebody(&mut self) -> PersonId {
        let known = |only_own: bool| -> Vec<PersonId> {
            let own = |standing| !matches!(standing, Standing::Merged | Standing::Erased);
            let people = self.model.people.iter();
            let fits = people.filter(|(_, person)| !only_own || own(person.standing));
            fits.map(|(id, _)| *id).collect()
        };
        let own = known(true);
        let from = match self.chance.below(60) {
            0 => Vec::new(),
            1..6 => known(false),
            _ => own[own.len().saturating_sub(WELL_KNOWN)..].to_vec(),
        };
        self.chance.pick(&from).unwrap_or_else(|| number(900 + u64::from(self.chance.below(3))))
    }

    /// Generates a number for a new person, usually an unused one.
    fn somebody_new(&mut self) -> PersonId {
        if self.chance.once_in(12) {
            return self.somebody();
        }
        number(self.model.people.len() as u64 + 1)
    }

    fn link(&mut self) -> Link {
        link(self.chance.below(IDENTIFIERS).into())
    }

    pub fn register_person(&mut self) -> Act {
        let standing = match self.chance.below(30) {
            0 => Standing::Merged,
            1 => Standing::Erased,
            2..6 => Standing::Newborn,
            6..9 => Standing::Foreigner,
            9..12 => Standing::Unidentified,
            _ => Standing::Registered,
        };
        let link = self.chance.once_in(3).then(|| self.link());
        Act::RegisterPerson(RegisterPerson { person: self.somebody_new(), standing, link })
    }

    pub fn represent(&mut self) -> Act {
        let (person, representative) = (self.somebody(), self.somebody());
        let kind = self.chance.one_of(RepresentationKind::ALL);
        let days = self.chance.one_of([0, 1, 30, 365, 6_575, 6_576]);
        let until = Day(Day::of(self.now).0.saturating_add(days));
        Act::Represent(Representation { person, representative, kind, until })
    }

    pub fn end_representation(&mut self) -> Act {
        let known =
            self.chance.pick(&self.model.representations).filter(|_| !self.chance.once_in(4));
        let pair = known.map(|one| (one.person, one.representative));
        let (person, representative) = pair.unwrap_or_else(|| (self.somebody(), self.somebody()));
        Act::EndRepresentation(EndRepresentation { person, representative })
    }

    pub fn link_person(&mut self) -> Act {
        Act::LinkPerson(LinkPerson { person: self.somebody(), link: self.link() })
    }

    /// Generates an unlink, usually of the person's own links, because others are mostly rejected.
    pub fn unlink_person(&mut self) -> Act {
        let person = self.somebody();
        let theirs = self.model.people.get(&person).map_or(&[][..], |person| &person.links);
        let links = match self.chance.below(6) {
            0 => vec![self.link(); LINKS_PER_PERSON_MAX + 1],
            1 | 2 => vec![self.link()],
            _ => self.chance.pick(theirs).into_iter().collect(),
        };
        Act::UnlinkPerson(UnlinkPerson { person, links })
    }

    pub fn merge_persons(&mut self) -> Act {
        let (duplicate, into) = (self.somebody(), self.somebody());
        Act::MergePersons(MergePersons { duplicate, into })
    }

    pub fn erase_person(&mut self) -> Act {
        Act::ErasePerson(ErasePerson { person: self.somebody() })
    }

    /// Picks an institution code, occasionally one that is not registered.
    pub fn institution(&mut self) -> InstitutionCode {
        let rare = self.chance.once_in(15);
        institution_code(self.chance.one_of(if rare {
            ["IST", "SSA", "ZZZ", "ZZZ"]
        } else {
            ["IMB", "IMS", "IMB", "IMS"]
        }))
    }

    pub fn feed_affiliations(&mut self) -> Act {
        let institution = self.institution();
        let lines = match self.chance.below(40) {
            0 => Vec::new(),
            1 => vec![self.affiliation(); FEED_LINES_MAX + 1],
            _ => (0..self.chance.between(1, 3)).map(|_| self.affiliation()).collect(),
        };
        let expected = self.model.feeds.get(&institution).map_or(0, |feed| feed.sequence) + 1;
        let sequence = match self.chance.below(12) {
            0 => expected + 1,
            1 => expected - 1,
            _ => expected,
        };
        Act::FeedAffiliations(FeedAffiliations { institution, sequence, lines })
    }

    fn affiliation(&mut self) -> AffiliationLine {
        let today = Day::of(self.now).0;
        let from = today - 3 + self.chance.below(5) as u16;
        let until = match self.chance.below(8) {
            0 => today,
            1 => today + 1,
            2 => from,
            3 if self.chance.once_in(3) => from - 1,
            3 | 4 => today + 2,
            _ => Day::MAX.0,
        };
        let link = self.chance.once_in(6).then(|| self.link());
        let unknown = link.is_some() && self.chance.once_in(2);
        let suspended = self.chance.once_in(3);
        AffiliationLine {
            person: if unknown { self.somebody_new() } else { self.somebody() },
            link,
            coverage: if suspended { Coverage::Suspended } else { Coverage::Active },
            from: Day(from),
            until: Day(until),
        }
    }

    pub fn change_credential(&mut self) -> Act {
        let change = match self.chance.below(12) {
            0..4 => CredentialChange::Issue { born: self.chance.one_of([1940, 1960, 1960, 2000]) },
            4 | 5 => CredentialChange::Renew,
            6 => CredentialChange::Replace,
            7 | 8 => CredentialChange::Suspend,
            9 | 10 => CredentialChange::Reinstate,
            _ => CredentialChange::Revoke,
        };
        Act::ChangeCredential(ChangeCredential { person: self.somebody(), change })
    }
}

/// Returns the person number for an index. Some share their upper 64 bits.
pub(super) fn number(count: u64) -> PersonId {
    let first = if count.is_multiple_of(3) { 0 } else { u128::from(count) << 64 };
    PersonId(NonZeroU128::MIN.saturating_add(first | u128::from(count)))
}

/// Returns the identifier token for an index. Each pair shares its upper 64 bits.
pub(super) fn link(count: u64) -> Link {
    let token = u128::from(count / 2) << 64 | u128::from(count);
    let version = if count.is_multiple_of(7) { NonZeroU8::MAX } else { NonZeroU8::MIN };
    Link { version, token: token.to_be_bytes() }
}
