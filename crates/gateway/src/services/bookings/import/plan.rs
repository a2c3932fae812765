//! Books an import's rows in a private copy of the ledger.

use super::existing::{Existing, Relation, Visit, VisitState};
use super::rows::{DroppedCurp, Row, RowError};
use super::{Import, rows, slots};
use crate::details::registration::known_patient;
use crate::details::write::initial_summary;
use crate::errors::ApiError;
use crate::patients::comparison::describe;
use crate::patients::directory::Directory;
use crate::patients::enrolment;
use crate::patients::enrolment::Enrolment;
use api::Order as _;
use api::convert::request::row_uuid;
use api::v1::RowVerdict;
use api::{names, v1};
use i18n::t;
use ledger::model::{
    Channel, Commitment, CommitmentId, Moment, PersonId, Place, Revision, VisitFlags, VisitOptions,
};
use ledger::operations::{GrantConsent, Hold, HoldItem, HoldOrBook, RegisterOwnPatient};
use ledger::{Command, Done, Ledger, Operation, Outcome, Rejection, View};
use matching::{Agreement, compare};
use std::collections::BTreeMap;
use std::num::NonZeroU128;
use std::sync::Arc;

/// The verdicts on an import's rows, and the commands that make them true.
pub(super) struct Plan {
    pub results: Vec<v1::AppointmentRowResult>,
    pub bookings: Vec<PlannedBooking>,
    /// The people about whom the verdicts reveal something: at most one for each row.
    pub people_read: Vec<PersonId>,
    /// The statements of the rows that were rejected because of their patient's own records.
    pub attempts: BTreeMap<PersonId, GrantConsent>,
    pub revision: Revision,
    /// The version of the identity key in the commands.
    pub key_version: u8,
}

/// The commands for one row. The last one books it.
pub(super) struct PlannedBooking {
    pub index: usize,
    pub commands: Vec<Command>,
    /// The booking and its patient in the private ledger.
    id: CommitmentId,
    person: PersonId,
}

impl Plan {
    /// Plans an import. Call it on a blocking thread.
    pub fn new(import: &Import, view: &View) -> Result<Self, ApiError> {
        let language = import.call.language;
        let key_version = import.key_version()?;
        let viewer = import.viewer(view, import.gateway.now(view))?;
        let mut parsed = rows::parse(import, &viewer);
        let mut people: Vec<_> = parsed.iter().map(|row| row.as_ref().ok()?.person).collect();
        rows::reject_shared_curps(&mut parsed);
        rows::skip_repetitions(&mut parsed);

        let mut directory = Directory::load(&import.gateway, &viewer, import.facility);
        directory.add_merged(&import.gateway, &viewer, import.facility);
        for row in parsed.iter_mut().flatten().filter(|row| row.patient.curp.is_none()) {
            row.matched = directory.find(&row.entry);
        }

        let mut results = vec![v1::AppointmentRowResult::default(); parsed.len()];
        let mut valid = Vec::new();
        for (row, result) in parsed.into_iter().zip(&mut results) {
            match row {
                Ok(row) => valid.push(row),
                Err(error) => *result = error.into_result(language),
            }
        }

        let mut planner = Planner {
            import,
            now: viewer.now,
            ledger: view.clone(),
            directory,
            attempts: BTreeMap::new(),
            existing: Existing::find(import, &viewer, &valid)?,
        };
        let mut booked = Vec::new();
        for (row, places) in planner.new_rows(&valid) {
            import.check_deadline()?;
            match places.and_then(|places| planner.book(row, places)) {
                Ok(booking) => booked.push((row, booking)),
                Err(error) => results[row.index] = error.into_result(language),
            }
        }

        // Remarks describe the final state, so that a retry gets the same ones.
        for (row, booking) in &booked {
            results[row.index] = planner.booked_result(row, booking.id, booking.person)?;
            people[row.index].get_or_insert(booking.person);
        }
        for row in &valid {
            if let Some((relation, visit)) = planner.existing.visit_of(row) {
                results[row.index] = planner.paired_result(row, relation, visit)?;
                people[row.index].get_or_insert(visit.person);
            }
        }

        Ok(Self {
            results,
            bookings: booked.into_iter().map(|(_, booking)| booking).collect(),
            people_read: people
                .into_iter()
                .flatten()
                .filter(|it| view.person(*it).is_ok())
                .collect(),
            attempts: planner.attempts,
            revision: view.revision(),
            key_version,
        })
    }
}

struct Planner<'a> {
    import: &'a Import,
    now: Moment,
    ledger: Ledger,
    directory: Directory,
    existing: Existing,
    attempts: BTreeMap<PersonId, GrantConsent>,
}

/// The slots that a row can take.
type Places = Result<Vec<Place>, RowError>;

impl Planner<'_> {
    /// Returns the rows to book. Those that name their exact slot go first, so that the others
    /// take what is left or are overbooked.
    fn new_rows<'r>(&self, rows: &'r [Row]) -> Vec<(&'r Row, Places)> {
        let unpaired = rows.iter().filter(|row| self.existing.visit_of(row).is_none());
        let mut new: Vec<_> = unpaired.map(|row| (row, self.places(row))).collect();
        new.order_by_key(|(row, places)| {
            let mut starts = places.iter().flatten().map(|it| self.ledger.slot_start_of(*it));
            (starts.all(|start| start != row.start), row.practitioner.is_none())
        });
        new
    }

    fn places(&self, row: &Row) -> Places {
        if row.is_cancelled {
            return Err(RowError::Skipped(t!("import-visit-marked-cancelled")));
        }
        if row.dropped_curp == Some(DroppedCurp::OtherHolder) {
            return Err(RowError::Rejected(t!("import-visit-curp-other-name")));
        }

        let service = self.ledger.service(row.service).ok_or(Rejection::UnknownService)?;
        slots::candidates(&self.ledger, service, row.practitioner, self.import.zone, row.start)
            .map_err(RowError::Rejected)
    }

    /// Registers and books a row's patient. If either fails, the ledger stays as it was.
    fn book(&mut self, row: &Row, places: Vec<Place>) -> Result<PlannedBooking, RowError> {
        let Import { gateway, input, template, .. } = self.import;
        let viewer = self.import.viewer(&self.ledger, self.now)?;
        let is_consented = input.rows[row.index].consented;
        if row.is_stranger && !is_consented {
            return Err(RowError::Rejected(t!("import-visit-needs-consent")));
        }

        // Only a person gives a record its CURP.
        let known = self.directory.find(&row.entry).filter(|_| row.patient.curp.is_none());
        let enrolment = Enrolment {
            patient: &row.patient,
            known: known.or_else(|| self.existing.undone_patient(row)),
            facility: self.import.facility,
            consent: is_consented.then_some(Channel::Paper),
            visit: Some(row.start),
            request: row_uuid(self.import.request, row.index as u32),
        };
        let (person, mut operations) = enrolment::plan(gateway, &viewer, &enrolment)?;
        let statement = operations.iter().find_map(|operation| match operation {
            Operation::GrantConsent(grant) if row.is_stranger && !input.preview => {
                Some(grant.clone())
            }
            _ => None,
        });
        // A preview records no statement, so it must not meet the patient's other records.
        let mut booked = person;
        if row.is_stranger && input.preview {
            booked = PersonId(NonZeroU128::MIN.saturating_add(!person.key()));
            operations = self.stand_in(booked).into_iter().collect();
        }
        operations.push(Operation::Hold(self.hold(row, places, booked)?));
        let command = |operation| Command { operation, ..template.clone() };
        let commands: Vec<_> = operations.into_iter().map(command).collect();

        let mut trial = self.ledger.clone();
        for applied in trial.apply(self.now, &commands, &mut Vec::new()) {
            match applied.outcome {
                Outcome::Done(Done::Granted(granted)) => {
                    self.ledger = trial;
                    self.directory.insert(person, row.patient.describe(&self.ledger));
                    let id = granted.first;
                    return Ok(PlannedBooking { index: row.index, commands, id, person });
                }
                Outcome::Done(_) => {}
                Outcome::Rejected(it) => {
                    self.attempts.extend(statement.map(|grant| (person, grant)));
                    return Err(ApiError::RejectedInZone(it, self.import.zone).into());
                }
            }
        }
        Err(Rejection::Internal.into())
    }

    /// Returns the operation that registers a person without records, unless an earlier row has.
    fn stand_in(&self, person: PersonId) -> Option<Operation> {
        let facility = self.import.facility;
        let register = Operation::RegisterOwnPatient(RegisterOwnPatient { person, facility });
        self.ledger.person(person).is_err().then_some(register)
    }

    fn hold(&self, row: &Row, places: Vec<Place>, person: PersonId) -> Result<Hold, ApiError> {
        let Import { gateway, call, input, .. } = self.import;
        let v1::AppointmentRow { reason, visit_type, .. } = input.rows[row.index].clone();
        let summary = v1::CaseSummary { reason, visit_type, ..Default::default() };
        let long =
            row.last_slot.and_then(|it| slots::long_visit(&self.ledger, &places, row.start, it));
        let flags = VisitFlags {
            silent: !input.notify,
            walk_in: false,
            promised: long.is_none().then_some(row.start),
            import: Some(self.import.number()),
        };
        let options = VisitOptions { flags, overbook: true, reject_second_visit: false };

        let mut hold = Hold {
            summary: initial_summary(gateway, call, input, Some(&summary))?,
            visit: Some(Arc::new(options)),
            ..Hold::with_defaults(places, HoldOrBook::Book, Some(person))
        };
        if let Some(slots) = long {
            hold.items = slots.into_iter().map(|slot| HoldItem::new([slot])).collect();
        }
        Ok(hold)
    }

    fn booked_result(
        &self,
        row: &Row,
        id: CommitmentId,
        person: PersonId,
    ) -> Result<v1::AppointmentRowResult, ApiError> {
        let language = self.import.call.language;
        let booking = self.ledger.commitment(id).ok_or(Rejection::Internal)?;

        let mut remarks = Vec::new();
        if booking.is_overcapacity() {
            remarks.push(t!(language, "import-visit-overbooked").to_owned());
        }
        if booking.visit_flags().promised.is_some() {
            remarks.push(t!(language, "import-visit-off-grid").to_owned());
        }
        if booking.group.count == 1 && row.last_slot.is_some_and(|it| self.is_after(booking, it)) {
            remarks.push(t!(language, "import-visit-shortened").to_owned());
        }
        if row.dropped_curp.is_some() {
            remarks.push(t!(language, "import-visit-curp-dropped").to_owned());
        }
        if self.directory.has_duplicate(&self.ledger, person) {
            remarks.push(t!(language, "import-visit-possible-duplicate").to_owned());
        }
        if let Some(other) = self.existing.unlisted_visit(row) {
            let when = self.local_time(other.start);
            remarks.push(t!(language, "import-visit-unlisted", when, folio = other.id.0));
        }
        remarks.extend(self.details_remark(row, person)?);

        Ok(v1::AppointmentRowResult {
            verdict: RowVerdict::Booked.into(),
            booking: String::new(),
            remarks,
            practitioner: staff_number(self.ledger.practitioner(booking.place)),
        })
    }

    /// Whether a time is after the end of a booking's slot.
    fn is_after(&self, booking: &Commitment, time: Moment) -> bool {
        let Place::Slot(slot) = booking.place else { return false };
        self.ledger.agenda(slot.agenda).is_some_and(|it| it.shape.slot_end(slot.index) <= time)
    }

    fn paired_result(
        &self,
        row: &Row,
        relation: Relation,
        visit: &Visit,
    ) -> Result<v1::AppointmentRowResult, ApiError> {
        let language = self.import.call.language;
        let booking = names::booking_name(visit.id);
        let must_cancel = row.is_cancelled && visit.state == VisitState::Live;
        let remark: Option<String> = match (relation, visit.state) {
            _ if must_cancel => Some(t!(language, "import-visit-still-booked").to_owned()),
            (Relation::Rescheduled, _) => {
                Some(t!(language, "import-visit-rescheduled", when = self.local_time(visit.start)))
            }
            (Relation::OtherPatient, _) => Some(t!(language, "import-visit-other-patient").into()),
            (_, VisitState::Live) if visit.import == Some(self.import.number()) => {
                let result = self.booked_result(row, visit.id, visit.person)?;
                return Ok(v1::AppointmentRowResult { booking, ..result });
            }
            (Relation::Abbreviated, _) => Some(t!(language, "import-visit-similar-name").into()),
            (_, VisitState::Live) => self.details_remark(row, visit.person)?,
            (_, VisitState::Moved) => Some(t!(language, "import-visit-moved").into()),
            _ => Some(t!(language, "import-visit-ended").into()),
        };

        let verdict = match relation {
            _ if must_cancel => RowVerdict::Conflict,
            Relation::Same | Relation::Abbreviated => RowVerdict::Existing,
            Relation::Rescheduled | Relation::OtherPatient => RowVerdict::Conflict,
        };
        let remarks = Vec::from_iter(remark);
        let practitioner = staff_number(visit.practitioner);
        Ok(v1::AppointmentRowResult { verdict: verdict.into(), booking, remarks, practitioner })
    }

    /// Returns a remark if the row has a detail that the patient's record does not.
    fn details_remark(&self, row: &Row, person: PersonId) -> Result<Option<String>, ApiError> {
        self.import.check_deadline()?;
        let viewer = self.import.viewer(&self.ledger, self.now)?;
        let Some((_, stored)) = known_patient(&self.import.gateway, &viewer, person) else {
            return Ok(None);
        };

        let given = row.patient.describe(&self.ledger);
        let stored = describe(&self.ledger, person, &stored);
        let result = compare(&given, &stored);
        let fields = [
            (true, result.name),
            (given.birth_date.is_some(), result.birth_date),
            (given.phone.is_some(), result.phone),
            (!given.chart_numbers.is_empty(), result.chart_number),
            (given.nss.is_some(), result.nss),
            (given.curp.is_some(), result.curp),
        ];
        let is_respelled = !given.name.is_spelled_like(&stored.name);
        let differs = is_respelled
            || fields.iter().any(|(is_given, it)| *is_given && *it != Agreement::Equal);
        Ok(differs.then(|| t!(self.import.call.language, "import-visit-details-kept").to_owned()))
    }

    fn local_time(&self, time: Moment) -> String {
        let local = self.import.zone.to_local(time);
        let minute = local.time.second_of_day() / 60;
        format!("{} {:02}:{:02}", local.date, minute / 60, minute % 60)
    }
}

/// Returns a practitioner as the API has them, with 0 for none.
fn staff_number(practitioner: Option<u32>) -> u32 {
    practitioner.unwrap_or(0)
}
