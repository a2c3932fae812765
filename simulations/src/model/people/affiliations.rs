//! Affiliation feeds, in which each institution reports the people it covers. A feed is sent in
//! numbered parts, each applied once and in order.

use crate::model::Model;
use crate::model::changes::Value;
use ledger::limits::{AFFILIATIONS_PER_PERSON_MAX, FEED_LINES_MAX};
use ledger::model::{
    Affiliation, CommitmentId, Coverage, Day, InstitutionCode, Moment, PersonId, PersonStatus,
    UndoSubject,
};
use ledger::operations::{AffiliationLine, FeedAffiliations};
use ledger::{Done, Limit, Rejection};

/// The progress of an institution's affiliation feed, in which it reports the people it covers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AffiliationFeed {
    /// The sequence number of the last part.
    pub sequence: u64,
    /// When the last part was received.
    pub received_at: Moment,
    /// Total number of lines that changed something.
    pub changed_lines: u64,
}

impl Model {
    pub(crate) fn feed_affiliations(
        &mut self,
        operation: &FeedAffiliations,
    ) -> Result<Done, Rejection> {
        if operation.lines.is_empty() || operation.lines.len() > FEED_LINES_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::FeedLines });
        }
        if operation.lines.iter().any(|line| line.until < line.from) {
            return Err(Rejection::OutOfBounds { bound: Limit::Days });
        }
        if !self.institutions.contains_key(&operation.institution) {
            return Err(Rejection::UnknownInstitution);
        }
        let feed = self.feeds.get(&operation.institution).copied().unwrap_or_default();
        let expected = feed.sequence + 1;
        if operation.sequence < expected {
            return Ok(Done::Stale { sequence: feed.sequence });
        }
        if operation.sequence > expected {
            return Err(Rejection::FeedGap { expected });
        }

        let results: Vec<_> = operation
            .lines
            .iter()
            .map(|line| self.apply_feed_line(operation.institution, line))
            .collect();
        let count =
            |wanted: Option<bool>| results.iter().filter(|result| **result == wanted).count();
        let changed = count(Some(true));
        let unknown = count(None);
        let feed = AffiliationFeed {
            sequence: expected,
            received_at: self.moment,
            changed_lines: feed.changed_lines + changed as u64,
        };
        self.feeds.insert(operation.institution, feed);
        Ok(Done::FeedApplied { changed: changed as u32, unknown: unknown as u32 })
    }

    /// Applies a feed line. Returns whether it changed anything, or `None` if the person is unknown
    /// or already has the maximum number of affiliations.
    fn apply_feed_line(
        &mut self,
        institution: InstitutionCode,
        line: &AffiliationLine,
    ) -> Option<bool> {
        let id = self.resolve_feed_line(line)?;
        let affiliation = Affiliation {
            institution,
            coverage: line.coverage,
            from: line.from,
            until: line.until,
        };
        let existing = &self.people[&id].affiliations;
        let before = existing.get(&institution).copied();
        if !existing.contains_key(&institution) && existing.len() == AFFILIATIONS_PER_PERSON_MAX {
            return None;
        }

        let subject = UndoSubject::PersonCoverage { person: id, institution };
        let old = before.map_or(Value::Absent, Value::Coverage);
        self.note_write(subject, old, Value::Coverage(affiliation));
        if before == Some(affiliation) {
            return Some(false);
        }
        self.change_person(id, |person| {
            person.affiliations.insert(institution, affiliation);
        });
        self.settle_covered_bookings(id);
        Some(true)
    }

    /// Returns the person that a line of an affiliation feed is about. If the line has an
    /// identifier token (`link`) that no one has yet, registers a new person with it first.
    fn resolve_feed_line(&mut self, line: &AffiliationLine) -> Option<PersonId> {
        let linked = line.link.and_then(|link| self.person_by_link(&link));
        if linked.is_none() && line.link.is_some() {
            self.insert_person(line.person, PersonStatus::Registered, line.link).ok()?;
        }
        self.resolve_person(linked.unwrap_or(line.person)).ok()
    }

    /// Returns the institutions that cover a person today, by affiliation or else by the policy's
    /// default.
    #[must_use]
    pub fn covering_institutions(&self, id: PersonId) -> Vec<InstitutionCode> {
        let today = Day::from_moment(self.moment);
        let affiliations = self.people[&id].affiliations.values();
        let own: Vec<_> =
            affiliations.filter(|a| is_active_on(a, today)).map(|a| a.institution).collect();
        let by_policy = self.policies.last().and_then(|policy| policy.unaffiliated);
        if own.is_empty() { by_policy.into_iter().collect() } else { own }
    }

    /// Returns the affiliation that an arrival records: the facility's own, or the newest.
    pub(crate) fn insurer_on_arrival(
        &self,
        id: CommitmentId,
        time: Moment,
    ) -> Option<InstitutionCode> {
        let booking = self.commitments.get(&id).filter(|_| self.level.0 >= 11)?;
        let service = self.service_of(booking.place)?;
        let provider = self.institution_of(self.services[&service].facility).ok()?;
        let person = &self.people[&self.resolve_person(booking.person?).ok()?];

        let day = Day::from_moment(time);
        let active = || person.affiliations.values().filter(|it| is_active_on(it, day));
        if active().any(|it| it.institution == provider) {
            return Some(provider);
        }
        let newest = active().map(|it| it.from).max()?;
        active().filter(|it| it.from == newest).map(|it| it.institution).min()
    }
}

fn is_active_on(affiliation: &Affiliation, today: Day) -> bool {
    let expired = affiliation.until != Day::MAX && affiliation.until <= today;
    affiliation.coverage == Coverage::Active && affiliation.from <= today && !expired
}
