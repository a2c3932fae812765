//! Undoes what a feed did to a person's coverage.

use super::restored::Restored;
use crate::EventKind;
use crate::limits::AFFILIATIONS_PER_PERSON_MAX;
use crate::model::{Affiliation, PersonId, UndoAction, UndoSubject};
use crate::state::ApplyContext;

impl ApplyContext<'_> {
    pub(super) fn restore_coverage(
        &mut self,
        person: PersonId,
        before: Option<Affiliation>,
        after: Affiliation,
    ) -> Option<Restored> {
        // An erased or merged record has no affiliations.
        self.state.people.record(person)?.affiliations().find(|it| **it == after)?;

        let institution = after.institution;
        self.state.people.update(person, |record| match before {
            Some(before) => record.put_affiliation(before),
            None => record.remove_affiliation(institution),
        });
        self.announce_coverage(
            person,
            before.unwrap_or(Affiliation { until: after.from, ..after }),
        );

        let inverse = match before {
            Some(before) => UndoAction::RestoreCoverage { before: Some(after), after: before },
            None => UndoAction::ReturnCoverage { before: after },
        };
        Some(Restored::undone_by(UndoSubject::PersonCoverage { person, institution }, inverse))
    }

    /// Gives a coverage back, unless its person was merged or has a new one.
    pub(super) fn return_coverage(
        &mut self,
        person: PersonId,
        coverage: Affiliation,
    ) -> Option<Restored> {
        let institution = coverage.institution;
        let (id, record) = self.state.people.person(person).ok()?;
        if id != person
            || record.affiliations().any(|it| it.institution == institution)
            || record.affiliations().count() >= AFFILIATIONS_PER_PERSON_MAX
        {
            return None;
        }

        self.state.people.update(person, |record| record.put_affiliation(coverage));
        self.announce_coverage(person, coverage);
        let inverse = UndoAction::RestoreCoverage { before: None, after: coverage };
        Some(Restored::undone_by(UndoSubject::PersonCoverage { person, institution }, inverse))
    }

    fn announce_coverage(&mut self, person: PersonId, affiliation: Affiliation) {
        self.emit(None, EventKind::AffiliationChanged { person, affiliation });
        self.settle_covered_bookings(person);
    }
}
