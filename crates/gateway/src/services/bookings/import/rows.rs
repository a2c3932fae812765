//! Validates the rows of an import.

use super::Import;
use crate::access::Viewer;
use crate::errors::ApiError;
use crate::patients::enrolment::has_basis;
use crate::patients::entry::{NewPatient, holder_name};
use api::v1::{ErrorReason, RowVerdict};
use api::{FieldError, InputError, Problem, names, time, v1};
use i18n::{Language, Message, t};
use ledger::model::{FacilityId, Moment, PersonId, ServiceId, ServiceKind};
use ledger::{Rejection, View};
use matching::{CurpFit, Name, Patient};
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

/// A valid row. It has no `Debug`, so that it cannot be logged.
pub(super) struct Row {
    /// The row's position in the request.
    pub index: usize,
    pub start: Moment,
    /// A time within the last slot of a long visit.
    pub last_slot: Option<Moment>,
    pub service: ServiceId,
    pub practitioner: Option<u32>,
    pub patient: NewPatient,
    /// The patient as the matcher takes them.
    pub entry: Patient,
    /// Why its CURP was left out, if it was.
    pub dropped_curp: Option<DroppedCurp>,
    /// The facility's patient who certainly is that of a row without a CURP.
    pub matched: Option<PersonId>,
    /// Whether the institution has no legal basis for the visit of the person who has its CURP.
    pub is_stranger: bool,
    /// Whether the sheet marks it as cancelled.
    pub is_cancelled: bool,
    /// The person who has the row's CURP.
    pub person: Option<PersonId>,
}

/// Why a row is not booked.
pub(super) enum RowError {
    Skipped(Message),
    Rejected(Message),
    Failed(ApiError),
}

impl<E: Into<ApiError>> From<E> for RowError {
    fn from(error: E) -> Self {
        Self::Failed(error.into())
    }
}

impl RowError {
    pub fn into_result(self, language: Language) -> v1::AppointmentRowResult {
        let is_skipped = matches!(self, Self::Skipped(_));
        let verdict = if is_skipped { RowVerdict::Skipped } else { RowVerdict::Rejected };
        let remark = match self {
            Self::Skipped(it) | Self::Rejected(it) => it.into_language(language).to_owned(),
            Self::Failed(ApiError::InvalidInput(InputError::Field(error))) => {
                format!("{}: {}", error.field, error.problem.texts().into_language(language))
            }
            Self::Failed(error) => match error.reason() {
                ErrorReason::NeedsPermission => t!(language, "import-visit-needs-consent").into(),
                // The usual texts name a booking, which may exist only in the plan.
                ErrorReason::HasAnother | ErrorReason::SlotTwice => {
                    t!(language, "import-visit-patient-busy").into()
                }
                ErrorReason::TooManyVisits => t!(language, "import-visit-third-visit").into(),
                _ => error.text(language),
            },
        };
        let remarks = vec![remark];
        v1::AppointmentRowResult { verdict: verdict.into(), remarks, ..Default::default() }
    }
}

/// Validates each row by itself.
pub(super) fn parse(import: &Import, viewer: &Viewer<'_>) -> Vec<Result<Row, RowError>> {
    let services = services_by_practitioner(viewer.view, import.facility);
    (0..import.input.rows.len()).map(|index| parse_row(import, viewer, &services, index)).collect()
}

/// The services in which each practitioner has slots. `None` stands for anyone.
type Services = BTreeMap<Option<u32>, BTreeSet<ServiceId>>;

fn services_by_practitioner(view: &View, facility: FacilityId) -> Services {
    let mut services = Services::new();
    for (_, id) in view.facility(facility).into_iter().flat_map(|it| it.services.iter()) {
        let Some(service) = view.service(*id) else { continue };
        if !matches!(service.profile.kind, ServiceKind::Outpatient(_)) {
            continue;
        }
        for agenda in service.agendas.iter().filter_map(|it| view.agenda(*it)) {
            let open = agenda.slot_range().filter(|index| !agenda.is_dropped(*index));
            let mut staff: Vec<_> = open.map(|index| agenda.practitioner(index)).collect();
            staff.dedup();
            for practitioner in staff.into_iter().flat_map(|it| [it, None]) {
                services.entry(practitioner).or_default().insert(*id);
            }
        }
    }
    services
}

fn parse_row(
    import: &Import,
    viewer: &Viewer<'_>,
    services: &Services,
    index: usize,
) -> Result<Row, RowError> {
    let input = &import.input.rows[index];
    let missing = |field| FieldError::new(field, Problem::Missing);
    let start = input.start_time.as_ref().ok_or_else(|| missing("start_time"))?;
    let start = time::moment("start_time", start)?;
    if start <= viewer.now {
        return Err(RowError::Skipped(t!("import-visit-past")));
    }

    let last_slot = input.last_slot_time.as_ref().map(|it| time::moment("last_slot_time", it));
    let last_slot = last_slot.transpose()?;
    if last_slot.is_some_and(|last| last < start) {
        return Err(RowError::Rejected(t!("import-visit-ends-before-start")));
    }

    let practitioner = Some(input.practitioner).filter(|number| *number != 0);
    let service = if input.service.is_empty() {
        match Vec::from_iter(services.get(&practitioner).into_iter().flatten())[..] {
            [only] => *only,
            [] => return Err(RowError::Rejected(t!("import-visit-no-hours"))),
            _ => return Err(RowError::Rejected(t!("import-visit-service-missing"))),
        }
    } else {
        names::service(viewer.view, "service", &input.service)?
    };
    let record = viewer.view.service(service).ok_or(Rejection::UnknownService)?;
    let is_clinic = matches!(record.profile.kind, ServiceKind::Outpatient(_));
    if record.facility != import.facility || !is_clinic {
        return Err(RowError::Rejected(t!("import-visit-unknown-service")));
    }

    let details = input.details.as_ref().ok_or_else(|| missing("details"))?;
    let mut patient = NewPatient::parse(&import.gateway, &input.curp, details)?;
    let dropped_curp = check_curp(import, viewer, &patient);
    if dropped_curp.is_some() {
        patient.drop_curp();
    }

    let person = patient.tokens().and_then(|curp| curp.find(viewer.view));
    Ok(Row {
        index,
        start,
        last_slot: last_slot.filter(|last| *last > start),
        service,
        practitioner,
        entry: patient.describe(viewer.view),
        patient,
        dropped_curp,
        matched: None,
        is_stranger: person.is_some_and(|id| !has_basis(viewer, id, Some(start))),
        is_cancelled: input.cancelled,
        person,
    })
}

/// Why a row's CURP is not used.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum DroppedCurp {
    /// It fits the name badly, and may be a relative's.
    Doubtful,
    /// The facility knows its holder by another name. Unless it is booked already, the row is
    /// rejected, because it may be the holder's and need correcting.
    OtherHolder,
}

fn check_curp(import: &Import, viewer: &Viewer<'_>, patient: &NewPatient) -> Option<DroppedCurp> {
    let holder = patient.tokens().and_then(|curp| curp.find(viewer.view));
    let name = holder.and_then(|id| holder_name(&import.gateway, viewer, id)).map(|(_, name)| name);

    match patient.curp_fit(name.as_ref()) {
        None | Some(CurpFit::Fits) => None,
        Some(_) if name.is_none() => Some(DroppedCurp::Doubtful),
        Some(_) => Some(DroppedCurp::OtherHolder),
    }
}

/// Rejects the rows that share a CURP under different names, as twins may.
pub(super) fn reject_shared_curps(rows: &mut [Result<Row, RowError>]) {
    let mut spellings = HashMap::<String, Vec<Name>>::new();
    let mut shared = HashSet::new();
    for row in rows.iter().flatten().filter(|it| it.patient.curp.is_some()) {
        let earlier = spellings.entry(row.patient.key()).or_default();
        if earlier.iter().any(|name| row.patient.curp_fit(Some(name)) != Some(CurpFit::Fits)) {
            shared.insert(row.patient.key());
        } else if !earlier.contains(&row.entry.name) {
            earlier.push(row.entry.name.clone());
        }
    }

    for entry in rows {
        if entry.as_ref().is_ok_and(|row| shared.contains(&row.patient.key())) {
            *entry = Err(RowError::Rejected(t!("import-visit-curp-shared")));
        }
    }
}

/// Skips each row that repeats an earlier one.
pub(super) fn skip_repetitions(rows: &mut [Result<Row, RowError>]) {
    let mut seen = BTreeSet::new();
    for entry in rows {
        if let Ok(row) = entry
            && !row.is_cancelled
            && !seen.insert((row.start, row.service, row.practitioner, row.patient.key()))
        {
            *entry = Err(RowError::Skipped(t!("import-visit-repeated")));
        }
    }
}
