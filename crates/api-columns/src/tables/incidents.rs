//! Tables of incidents and their patients.

use super::referrals::need_cell;
use super::{labels, times};
use crate::formats::Cell;
use crate::sheet;
use api::names::last_segment;
use api::v1;
use i18n::t;

/// Returns a patient's planned travel time plus their wait on arrival, in minutes.
#[must_use]
pub fn minutes_to_treatment(patient: &v1::IncidentPatient) -> Option<u32> {
    let route = patient.route.as_ref()?;
    Some(route.way_seconds.saturating_add(route.wait_seconds).div_ceil(60))
}

/// Returns a patient's alert or missing acknowledgement.
#[must_use]
pub fn warning(patient: &v1::IncidentPatient) -> Option<Cell> {
    if patient.alert != 0 {
        return Some(labels::bed_alert(patient.alert));
    }
    let awaited = patient.acknowledgement.as_ref().filter(|it| it.acknowledge_time.is_none())?;
    Some(labels::acknowledgement(awaited.status))
}

/// Returns a patient's stage. In a preview, they have none.
fn stage_cell(stage: i32) -> Cell {
    if stage == 0 { Cell::Empty } else { labels::referral_stage(stage) }
}

fn number(name: &str) -> Cell {
    last_segment(name).parse().map_or(Cell::Empty, Cell::Number)
}

sheet! {
    /// An incident.
    pub INCIDENT incident(message: &v1::Incident) {
        "id" t!("incident-column-number") => number(&message.name);
        "title" t!("incident-column-title") => Cell::text(&message.title);
        "open_time" t!("incident-column-opened") =>
            times::time(message.open_time.as_ref(), &message.time_zone);
        "patients" t!("incident-column-patients") => Cell::Count(message.patient_count.into());
        "pending" t!("incident-column-pending") => Cell::Count(message.pending_count.into());
    }
}

sheet! {
    /// An incident's patient.
    pub PATIENT patient(message: &v1::IncidentPatient) {
        "wristband" t!("incident-column-wristband") => Cell::text(&message.wristband);
        "referral" t!("incident-column-referral") => number(&message.referral);
        "triage" t!("incident-column-triage") => labels::triage(message.triage);
        "need" t!("incident-column-need") => need_cell(message.need.as_ref());
        "clues" t!("column-facility-clues") => Cell::text(last_segment(&message.facility));
        "display_name" t!("column-facility-display-name") =>
            Cell::text(&message.facility_display_name);
        "minutes" t!("incident-column-minutes") =>
            minutes_to_treatment(message).map_or(Cell::Empty, |it| Cell::Count(it.into()));
        "stage" t!("column-facility-status") => stage_cell(message.stage);
        "warning" t!("incident-column-warning") => warning(message).unwrap_or_default();
        "identified" t!("incident-column-identified") => Cell::Flag(message.identified);
    }
}
