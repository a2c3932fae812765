//! Import an institution's affiliation data.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{AFFILIATIONS_PER_PERSON_MAX, FEED_LINES_MAX};
use crate::model::{Affiliation, Coverage, Day, InstitutionCode, Link, PersonId, Standing};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{Feed, Step};
use alloc::vec::Vec;

/// One numbered batch of an institution's affiliation feed. Batches are applied in order, exactly
/// once. A line replaces the institution's earlier data about that person, so a correction is an
/// ordinary line.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct FeedAffiliations {
    /// The reporting institution. It can report only its own affiliations.
    pub institution: InstitutionCode,
    /// The batch's sequence number, starting at 1 and without gaps.
    pub sequence: u64,
    /// The affiliations to apply.
    pub lines: Vec<AffiliationLine>,
}

/// One person's coverage by the institution.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct AffiliationLine {
    /// The person's ID. If `link` is new, the person is registered under this ID.
    pub person: PersonId,
    /// The person's identifier token, if the institution has it. It takes precedence over `person`.
    pub link: Option<Link>,
    /// Whether the coverage is active or suspended.
    pub coverage: Coverage,
    /// The first day of coverage.
    pub from: Day,
    /// The first day without coverage.
    pub until: Day,
}

impl FeedAffiliations {
    /// Rejections, in order: [`Refusal::OutOfBounds`], [`Refusal::UnknownInstitution`],
    /// [`Refusal::FeedGap`]. A repeated batch returns [`Done::Stale`]. A line is skipped and
    /// counted if its person is unknown and has no token, was erased, or exceeds a limit, so that
    /// one record cannot block the feed.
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

    /// Applies one line. Returns whether it changed anything.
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
