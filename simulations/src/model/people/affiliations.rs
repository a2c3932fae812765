//! Affiliation feeds: numbered parts, each applied once and in order.

use crate::model::Model;
use ledger::limits::{AFFILIATIONS_PER_PERSON_MAX, FEED_LINES_MAX};
use ledger::model::{Affiliation, Coverage, Day, InstitutionCode, Moment, PersonId, Standing};
use ledger::operations::{AffiliationLine, FeedAffiliations};
use ledger::{Bound, Done, Refusal};

/// The progress of an institution's feed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Feed {
    /// The sequence number of the last part.
    pub sequence: u64,
    /// When the last part was received.
    pub heard: Moment,
    /// Total number of lines that changed something.
    pub changed: u64,
}

impl Model {
    pub(crate) fn feed_affiliations(&mut self, act: &FeedAffiliations) -> Result<Done, Refusal> {
        if act.lines.is_empty() || act.lines.len() > FEED_LINES_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::FeedLines });
        }
        if act.lines.iter().any(|line| line.until < line.from) {
            return Err(Refusal::OutOfBounds { bound: Bound::Days });
        }
        if !self.institutions.contains_key(&act.institution) {
            return Err(Refusal::UnknownInstitution);
        }
        let feed = self.feeds.get(&act.institution).copied().unwrap_or_default();
        let expected = feed.sequence + 1;
        if act.sequence < expected {
            return Ok(Done::Stale { sequence: feed.sequence });
        }
        if act.sequence > expected {
            return Err(Refusal::FeedGap { expected });
        }

        let taken: Vec<_> = act.lines.iter().map(|line| self.say(act.institution, line)).collect();
        let count = |said: Option<bool>| taken.iter().filter(|one| **one == said).count();
        let (changed, unknown) = (count(Some(true)), count(None));
        let feed =
            Feed { sequence: expected, heard: self.moment, changed: feed.changed + changed as u64 };
        self.feeds.insert(act.institution, feed);
        Ok(Done::Fed { changed: changed as u32, unknown: unknown as u32 })
    }

    /// Applies a feed line. Returns whether it changed anything, or `None` if the person is unknown
    /// or has too many affiliations.
    fn say(&mut self, institution: InstitutionCode, line: &AffiliationLine) -> Option<bool> {
        let id = self.meant(line)?;
        let said = Affiliation {
            institution,
            coverage: line.coverage,
            from: line.from,
            until: line.until,
        };
        let known = &self.people[&id].affiliations;
        if known.get(&institution) == Some(&said) {
            return Some(false);
        }
        if !known.contains_key(&institution) && known.len() == AFFILIATIONS_PER_PERSON_MAX {
            return None;
        }
        self.change_person(id, |person| {
            person.affiliations.insert(institution, said);
        });
        Some(true)
    }

    /// Resolves the person of a feed line. An unknown person with a link is registered.
    fn meant(&mut self, line: &AffiliationLine) -> Option<PersonId> {
        let led = line.link.and_then(|link| self.led_to(&link));
        if led.is_none() && line.link.is_some() {
            self.enter(line.person, Standing::Registered, line.link).ok()?;
        }
        self.who(led.unwrap_or(line.person)).ok()
    }

    /// Returns the institutions that cover a person today, by affiliation or else by the policy's
    /// default.
    #[must_use]
    pub fn answering(&self, id: PersonId) -> Vec<InstitutionCode> {
        let today = Day::of(self.moment);
        let said = self.people[&id].affiliations.values();
        let own: Vec<_> = said.filter(|a| stands(a, today)).map(|a| a.institution).collect();
        let by_policy = self.policies.last().and_then(|policy| policy.unaffiliated);
        if own.is_empty() { by_policy.into_iter().collect() } else { own }
    }
}

fn stands(said: &Affiliation, today: Day) -> bool {
    let over = said.until != Day::MAX && said.until <= today;
    said.coverage == Coverage::Active && said.from <= today && !over
}
