//! Import an institution's affiliation data.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{AFFILIATIONS_PER_PERSON_MAX, FEED_LINES_MAX};
use crate::model::{
    Affiliation, ChangeKind, Coverage, Day, InstitutionCode, Link, PersonId, PersonStatus,
    UndoAction, UndoSubject,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, Feed};
use alloc::vec::Vec;

/// One numbered batch of an institution's affiliation feed. Batches are applied in order, exactly
/// once. A line replaces the institution's earlier data about that person, so a correction is an
/// ordinary line.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct FeedAffiliations {
    /// The reporting institution. It can report only its own affiliations.
    pub institution: InstitutionCode,
    /// The batch's sequence number, starting at 1 and without gaps.
    pub sequence: u64,
    /// The affiliations to apply.
    pub lines: Vec<AffiliationLine>,
}

/// One person's coverage by the institution.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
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
    /// Rejections, in order: [`Rejection::OutOfBounds`], [`Rejection::UnknownInstitution`],
    /// [`Rejection::FeedGap`]. A repeated batch returns [`Done::Stale`]. A line is skipped and
    /// counted if its person is unknown and has no token, was erased, or exceeds a limit, so that
    /// one record cannot block the feed.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if !(1..=FEED_LINES_MAX).contains(&self.lines.len()) {
            return Err(Rejection::OutOfBounds { bound: Limit::FeedLines });
        }
        if self.lines.iter().any(|line| line.from > line.until) {
            return Err(Rejection::OutOfBounds { bound: Limit::Days });
        }
        if !context.state.institutions.contains_key(&self.institution) {
            return Err(Rejection::UnknownInstitution);
        }
        let feed = context.state.people.feeds.get(&self.institution).copied();
        let taken = feed.map_or(0, |feed| feed.sequence);
        if self.sequence <= taken {
            return Ok(Done::Stale { sequence: taken });
        }
        if self.sequence > taken + 1 {
            return Err(Rejection::FeedGap { expected: taken + 1 });
        }

        let mut changed = 0;
        let mut unknown = 0;
        let mut steps = Vec::with_capacity(self.lines.len());
        for line in &self.lines {
            let Ok((person, action)) = self.apply_line(context, line) else {
                unknown += 1;
                continue;
            };
            changed += u32::from(action != UndoAction::KeepValue);
            let institution = self.institution;
            steps.push((UndoSubject::PersonCoverage { person, institution }, action));
        }
        context.record_change(ChangeKind::FeedImported { institution: self.institution }, steps);

        let before = feed.map_or(0, |feed| feed.changed);
        let changes = before + u64::from(changed);
        let feed = Feed { sequence: self.sequence, received_at: context.moment, changed: changes };
        context.state.people.feeds.insert(self.institution, feed);
        let institution = self.institution;
        let sequence = self.sequence;
        let taken = EventKind::FeedApplied { institution, sequence, changed, unknown };
        context.emit(None, taken);
        Ok(Done::FeedApplied { changed, unknown })
    }

    /// Applies one line. Returns its person, and how to undo it.
    fn apply_line(
        &self,
        context: &mut ApplyContext<'_>,
        line: &AffiliationLine,
    ) -> Result<(PersonId, UndoAction), Rejection> {
        let linked = line.link.and_then(|link| context.state.people.find(&link));
        let id = match (linked, line.link) {
            (Some(linked), _) => linked,
            (None, None) => line.person,
            (None, Some(_)) => {
                context.register_person(line.person, PersonStatus::Registered, line.link)?;
                line.person
            }
        };
        let (id, person) = context.state.people.person(id)?;
        let affiliation = Affiliation {
            institution: self.institution,
            coverage: line.coverage,
            from: line.from,
            until: line.until,
        };
        let before = person.affiliations().find(|a| a.institution == self.institution).copied();
        if before == Some(affiliation) {
            return Ok((id, UndoAction::KeepValue));
        }
        if before.is_none() && person.affiliations().count() >= AFFILIATIONS_PER_PERSON_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Affiliations });
        }
        context.state.people.update(id, |person| person.put_affiliation(affiliation));
        context.emit(None, EventKind::AffiliationChanged { person: id, affiliation });
        context.settle_covered_bookings(id);
        Ok((id, UndoAction::RestoreCoverage { before, after: affiliation }))
    }
}
