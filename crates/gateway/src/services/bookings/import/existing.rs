//! Pairs rows with the visits that a facility has or had. A pair only prevents a booking: it never
//! adds anything to a patient's record.
//!
//! A repeated row is recognised by its time and its patient. If two imports of one sheet start
//! before either has committed a booking, a first row without a CURP can be booked twice. A person
//! ID that is derived from the row would prevent that, but would still identify the patient after
//! an erasure.

use super::Import;
use super::rows::Row;
use crate::access::Viewer;
use crate::bookings::live::live_commitments;
use crate::details::registration::known_patient;
use crate::errors::ApiError;
use crate::patients::comparison::describe;
use api::Order as _;
use ledger::model::{CommitmentId, Ending, Moment, PersonId, Place, ServiceId, Status};
use ledger::{EventKind, View};
use matching::{Agreement, Patient, compare};
use replica::history::{HistoryEntry, HistoryQuery, HistorySubject, PAGE_ENTRIES_MAX};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::ops::RangeInclusive;

/// A visit's slot starts within this time of the time that its patient was given.
const DAY_SECONDS: u64 = 86_400;

/// A current or former booking.
pub(super) struct Visit {
    pub id: CommitmentId,
    pub person: PersonId,
    pub start: Moment,
    pub import: Option<u32>,
    pub state: VisitState,
    pub practitioner: Option<u32>,
    service: ServiceId,
    /// The patient, if the caller may see them.
    patient: Option<Patient>,
    is_paired: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum VisitState {
    Live,
    Moved,
    Ended,
    /// Its import was undone, so its row can be booked again.
    Undone,
}

/// How a row relates to a visit, from the closest relation to the loosest.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Relation {
    Same,
    /// The same, with the name abbreviated.
    Abbreviated,
    /// The row seems to correct the visit's time, service or practitioner.
    Rescheduled,
    /// The row seems to correct the visit's patient.
    OtherPatient,
}

/// A facility's visits, and the rows that they are paired with.
#[derive(Default)]
pub(super) struct Existing {
    visits: Vec<Visit>,
    by_start: BTreeMap<Moment, Vec<usize>>,
    by_person: BTreeMap<PersonId, Vec<usize>>,
    by_name: HashMap<String, Vec<usize>>,
    /// The visit of each paired row, by the row's index.
    pairs: BTreeMap<usize, (Relation, usize)>,
    /// The imports that this sheet repeats in part.
    repeated: BTreeSet<u32>,
}

impl Existing {
    /// Pairs each row with at most one visit. It reads the history index, so it blocks.
    pub fn find(import: &Import, viewer: &Viewer<'_>, rows: &[Row]) -> Result<Self, ApiError> {
        let mut existing = Self::default();
        let starts = || rows.iter().map(|row| row.start);
        let Some((first, last)) = starts().min().zip(starts().max()) else { return Ok(existing) };
        let from = Moment::from_seconds(first.seconds().saturating_sub(DAY_SECONDS));
        let period = from..=last.plus_seconds(DAY_SECONDS);

        let live = live_commitments(viewer.view, import.facility).into_iter();
        let live = live.filter_map(|id| Visit::live(viewer.view, id));
        for visit in live.chain(ended_visits(import, viewer.view, &period)?) {
            import.check_deadline()?;
            if visit.start > viewer.now {
                existing.add(import, viewer, visit);
            }
        }

        // A row that names its practitioner has fewer visits to choose from, so it goes first.
        let mut rows = Vec::from_iter(rows);
        rows.order_by_key(|row| (row.is_cancelled, row.practitioner.is_none()));
        for relation in
            [Relation::Same, Relation::Abbreviated, Relation::Rescheduled, Relation::OtherPatient]
        {
            rows.retain(|row| !existing.pair(import, &period, row, relation));
        }
        Ok(existing)
    }

    fn add(&mut self, import: &Import, viewer: &Viewer<'_>, mut visit: Visit) {
        let index = self.visits.len();
        if let Ok((person, _)) = viewer.view.person(visit.person) {
            visit.person = person;
            let known = known_patient(&import.gateway, viewer, person);
            if let Some((_, details)) = known.filter(|(_, it)| !it.full_name.is_empty()) {
                let patient = describe(viewer.view, person, &details);
                self.by_name.entry(patient.name.unordered_key()).or_default().push(index);
                visit.patient = Some(patient);
            }
        }

        self.by_start.entry(visit.start).or_default().push(index);
        self.by_person.entry(visit.person).or_default().push(index);
        self.visits.push(visit);
    }

    /// Returns the unpaired visits at a row's time, of its person or under its name.
    fn candidates(&self, row: &Row) -> impl Iterator<Item = (usize, &Visit)> + use<'_> {
        let of_person = row.person.or(row.matched).and_then(|person| self.by_person.get(&person));
        let of_name = self.by_name.get(&row.entry.name.unordered_key());
        let lists = [of_person, of_name, self.by_start.get(&row.start)];
        let visits = lists.into_iter().flatten().flatten().map(|at| (*at, &self.visits[*at]));
        visits.filter(|(_, visit)| !visit.is_paired)
    }

    /// Pairs a row with the first visit that has this relation to it, and returns whether one has.
    fn pair(
        &mut self,
        import: &Import,
        period: &RangeInclusive<Moment>,
        row: &Row,
        relation: Relation,
    ) -> bool {
        let day = |time| import.zone.to_local(time).date;
        let found = self.candidates(row).find(|(_, visit)| {
            // The sheet that made this visit is here again, but without its row.
            let is_dropped = period.contains(&visit.start)
                && visit.import.is_some_and(|number| self.repeated.contains(&number));
            match relation {
                _ if visit.state == VisitState::Undone => false,
                Relation::Same => visit.is_at(row) && visit.is_for(row, Agreement::Equal),
                Relation::Abbreviated => {
                    visit.is_at(row) && visit.is_for(row, Agreement::Shortened)
                }
                // The visit may have gone to another practitioner or service than the row names.
                Relation::Rescheduled if row.is_cancelled => {
                    visit.state == VisitState::Live
                        && visit.start == row.start
                        && (visit.is_for(row, Agreement::Equal)
                            || visit.is_for(row, Agreement::Shortened))
                }
                _ if row.is_cancelled => false,
                Relation::Rescheduled => {
                    visit.state == VisitState::Live
                        && visit.is_for(row, Agreement::Equal)
                        && (is_dropped
                            || visit.start == row.start
                            || visit.service == row.service && day(visit.start) == day(row.start))
                }
                Relation::OtherPatient => {
                    visit.is_at(row)
                        && (is_dropped && visit.state != VisitState::Ended
                            || visit.import.is_some() && visit.resembles(row))
                }
            }
        });
        let Some((index, _)) = found else { return false };

        self.visits[index].is_paired = true;
        self.pairs.insert(row.index, (relation, index));
        if relation == Relation::Same {
            self.repeated.extend(self.visits[index].import);
        }
        true
    }

    pub fn visit_of(&self, row: &Row) -> Option<(Relation, &Visit)> {
        self.pairs.get(&row.index).map(|(relation, index)| (*relation, &self.visits[*index]))
    }

    /// Returns a visit of the row's patient to its service that the sheet does not list.
    pub fn unlisted_visit(&self, row: &Row) -> Option<&Visit> {
        self.candidates(row).map(|(_, visit)| visit).find(|visit| {
            visit.state == VisitState::Live
                && visit.service == row.service
                && visit.is_for(row, Agreement::Equal)
        })
    }

    /// Returns the patient whom an undone import registered from the same row. The reason for
    /// the undo may be that the row went to the wrong practitioner or service.
    pub fn undone_patient(&self, row: &Row) -> Option<PersonId> {
        let undone = self.candidates(row).filter(|(_, visit)| {
            visit.state == VisitState::Undone
                && visit.start == row.start
                && visit.patient.as_ref() == Some(&row.entry)
        });
        let found = undone.min_by_key(|(_, visit)| !visit.is_at(row));
        found.map(|(_, visit)| visit.person).filter(|_| row.patient.curp.is_none())
    }
}

impl Visit {
    fn live(view: &View, id: CommitmentId) -> Option<Self> {
        let booking = view.commitment(id)?;
        let is_later_part = booking.group.index > 0 && booking.visit_flags().import.is_some();
        if booking.status == Status::Held || matches!(booking.place, Place::Bed(_)) || is_later_part
        {
            return None;
        }
        Some(Self {
            id,
            person: booking.person?,
            start: view.visit_start(booking),
            import: booking.visit_flags().import,
            state: VisitState::Live,
            service: view.service_of(booking.place)?.0,
            practitioner: view.practitioner(booking.place),
            patient: None,
            is_paired: false,
        })
    }

    /// Rebuilds a booking that is no longer live from its events.
    fn ended(view: &View, entry: &HistoryEntry) -> Option<Self> {
        let mut state = VisitState::Ended;
        let mut disputed = None;
        for event in &entry.events {
            match event.kind {
                EventKind::Disputed { .. } => disputed = Some(event.revision),
                EventKind::Ended { ending: Ending::Released | Ending::Expired, .. } => return None,
                EventKind::Ended { ending: Ending::Transferred, .. } => state = VisitState::Moved,
                // Only `CancelImported` disputes and ends a booking in one command.
                EventKind::Ended { .. } if disputed == Some(event.revision) => {
                    state = VisitState::Undone;
                }
                EventKind::Ended { .. } => state = VisitState::Ended,
                _ => {}
            }
        }

        let mut events = entry.events.iter().filter(|event| event.revision <= view.revision());
        events.find_map(|event| {
            let EventKind::Granted { place, service, start, visit, .. } = &event.kind else {
                return None;
            };
            let flags = visit.as_deref();
            Some(Self {
                id: entry.commitment,
                person: entry.person()?,
                start: flags.and_then(|it| it.promised).unwrap_or(*start),
                import: flags.and_then(|it| it.import),
                state,
                service: *service,
                practitioner: view.practitioner(*place),
                patient: None,
                is_paired: false,
            })
        })
    }

    /// Whether the visit has the row's time, service and practitioner.
    fn is_at(&self, row: &Row) -> bool {
        self.start == row.start
            && self.service == row.service
            && self.practitioner.zip(row.practitioner).is_none_or(|(own, other)| own == other)
    }

    /// Whether the patient has the row's CURP, or its name and nothing that contradicts it.
    fn is_for(&self, row: &Row, name: Agreement) -> bool {
        let agrees = |field| matches!(field, Agreement::Equal | Agreement::Unknown);
        row.person.or(row.matched) == Some(self.person)
            || self
                .patient
                .as_ref()
                .map(|patient| compare(patient, &row.entry))
                .is_some_and(|it| it.name == name && agrees(it.birth_date) && agrees(it.curp))
    }

    /// Whether the patient could be the row's, after a correction or an erasure.
    fn resembles(&self, row: &Row) -> bool {
        self.patient.as_ref().is_none_or(|patient| patient.name.shared_words(&row.entry.name) >= 2)
    }
}

/// Returns the facility's visits of a period that have been moved or have ended.
fn ended_visits(
    import: &Import,
    view: &View,
    period: &RangeInclusive<Moment>,
) -> Result<Vec<Visit>, ApiError> {
    let facility = import.facility;
    let mut query = HistoryQuery {
        subject: HistorySubject::Facility { facility, from: *period.start(), until: *period.end() },
        merged_person_ids: Vec::new(),
        after: None,
        limit: PAGE_ENTRIES_MAX,
    };

    let mut visits = Vec::new();
    loop {
        import.check_deadline()?;
        let page = import.gateway.replica.history(&query)?;
        for entry in &page.entries {
            if view.commitment(entry.commitment).is_none_or(|it| !it.status.is_live()) {
                visits.extend(Visit::ended(view, entry));
            }
        }

        query.after = page.next;
        if query.after.is_none() {
            return Ok(visits);
        }
    }
}
