//! An institution says for whom it answers.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{AFFILIATIONS_PER_PERSON_MAX, FEED_LINES_MAX};
use crate::model::{Affiliation, Coverage, Day, InstitutionCode, Link, PersonId, Standing};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{Feed, Step};
use alloc::vec::Vec;

/// A numbered part of an institution's feed. Parts are taken in order, each once; what an
/// institution says of somebody replaces what it said before, so a correction is a line like any
/// other.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct FeedAffiliations {
    /// Which institution speaks, and it speaks for itself only.
    pub institution: InstitutionCode,
    /// The part's number: 1 for the first, then without a gap.
    pub sequence: u64,
    /// What it says.
    pub lines: Vec<AffiliationLine>,
}

/// That an institution answers for somebody, or does no longer.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct AffiliationLine {
    /// Who; with a link that leads to nobody yet, the number they are registered under.
    pub person: PersonId,
    /// What leads to them, where the institution knows it; then it decides who is meant.
    pub link: Option<Link>,
    /// Whether it answers for them.
    pub coverage: Coverage,
    /// The first day.
    pub from: Day,
    /// The day on which it no longer holds.
    pub until: Day,
}

impl FeedAffiliations {
    /// Refusals, in order: [`Refusal::OutOfBounds`], [`Refusal::UnknownInstitution`],
    /// [`Refusal::FeedGap`]. A part that came before is [`Done::Stale`]. A line about somebody who
    /// is not known and brings no link, about somebody erased or beyond a bound is passed over and
    /// counted: one person's record must not hold up an institution's feed.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        if !(1..=FEED_LINES_MAX).contains(&self.lines.len()) {
            return Err(Refusal::OutOfBounds { bound: Bound::FeedLines });
        }
        if self.lines.iter().any(|line| line.from > line.until) {
            return Err(Refusal::OutOfBounds { bound: Bound::Days });
        }
        if !step.state.institutions.contains_key(&self.institution) {
            return Err(Refusal::UnknownInstitution);
        }
        let feed = step.state.people.feeds.get(&self.institution).copied();
        let taken = feed.map_or(0, |feed| feed.sequence);
        if self.sequence <= taken {
            return Ok(Done::Stale { sequence: taken });
        }
        if self.sequence > taken + 1 {
            return Err(Refusal::FeedGap { expected: taken + 1 });
        }

        let (mut changed, mut unknown) = (0, 0);
        for line in &self.lines {
            match self.take(step, line) {
                Ok(true) => changed += 1,
                Ok(false) => {}
                Err(_) => unknown += 1,
            }
        }
        let before = feed.map_or(0, |feed| feed.changed);
        let changes = before + u64::from(changed);
        let feed = Feed { sequence: self.sequence, heard: step.moment, changed: changes };
        step.state.people.feeds.insert(self.institution, feed);
        let (institution, sequence) = (self.institution, self.sequence);
        let taken = Happening::FeedTaken { institution, sequence, changed, unknown };
        step.happened(None, taken);
        Ok(Done::Fed { changed, unknown })
    }

    /// Takes one line; says whether it changed anything.
    fn take(&self, step: &mut Step<'_>, line: &AffiliationLine) -> Result<bool, Refusal> {
        let known = line.link.and_then(|link| step.state.people.find(&link));
        let id = match (known, line.link) {
            (Some(known), _) => known,
            (None, None) => line.person,
            (None, Some(_)) => {
                step.register(line.person, Standing::Registered, line.link)?;
                line.person
            }
        };
        let (id, person) = step.state.people.person(id)?;
        let affiliation = Affiliation {
            institution: self.institution,
            coverage: line.coverage,
            from: line.from,
            until: line.until,
        };
        let before = person.affiliations().find(|a| a.institution == self.institution);
        if before == Some(&affiliation) {
            return Ok(false);
        }
        if before.is_none() && person.affiliations().count() >= AFFILIATIONS_PER_PERSON_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Affiliations });
        }
        step.state.people.update(id, |person| person.put_affiliation(affiliation));
        step.happened(None, Happening::AffiliationChanged { person: id, affiliation });
        Ok(true)
    }
}
