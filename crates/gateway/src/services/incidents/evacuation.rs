//! Derives an evacuation's patients from the ward counts, because not every inpatient has a
//! booking. An old report counts too: the hospital may be cut off.

use api::{names, time, v1};
use ledger::View;
use ledger::model::{BedArea, BedType, FacilityId, ServiceKind, ServiceStatus, Sex, Status, Ward};

/// Returns a hospital's inpatients, and the counts that they come from.
pub(super) fn inpatients(
    view: &View,
    hospital: FacilityId,
) -> (Vec<v1::PatientGroup>, Vec<v1::EvacuatedWard>) {
    let mut groups = Vec::new();
    let mut wards = Vec::new();
    for (_, id) in view.facility(hospital).into_iter().flat_map(|it| &it.services) {
        if let Some(service) = view.service(*id)
            && service.status == ServiceStatus::Open
            && let Some(facility) = view.facility(service.facility)
            && let ServiceKind::Bed(bed) = router::offered_kind(service, facility)
            && let Some(ward) = &service.ward
        {
            let occupied = count_inpatients(view, ward);
            groups.extend(occupied.map(|count| group(count, bed, service.intake.sex)));
            wards.push(v1::EvacuatedWard {
                ward: names::service_name(view, *id),
                occupied,
                count_time: time::timestamp(ward.last_counted()),
            });
        }
    }
    (groups, wards)
}

/// Returns the occupied beds of a ward's last report, plus the patients who have arrived since.
/// Discharges are not subtracted: a spare bed is easily released, but a missed patient has none.
fn count_inpatients(view: &View, ward: &Ward) -> Option<u32> {
    let report = ward.current_report()?;
    let bookings = ward.live.values().filter_map(|id| view.commitment(*id));
    let mut unreported = 0;
    let mut counted = 0;
    let mut expected = 0;
    for bed in bookings.filter(|bed| bed.status == Status::Arrived) {
        if !report.accounts_for(bed.number) {
            unreported += 1;
        } else if bed.had_arrived_by(ward.last_counted()) {
            counted += 1;
        } else {
            expected += 1;
        }
    }

    // A report shows the bed of an expected patient as free but not available.
    let set_aside = report.beds.free.saturating_sub(report.available);
    let reported = report.beds.occupied + set_aside.min(expected);
    Some(reported.max(counted + expected) + unreported)
}

/// Returns patients who need the kind of bed that they occupy. Staff can correct each level.
fn group(count: u32, bed: BedType, sex: Sex) -> v1::PatientGroup {
    let BedType { area, age, isolation, ventilator, .. } = bed;
    let is_critical = ventilator || matches!(area, BedArea::Intensive | BedArea::NeonatalIntensive);
    let triage = if is_critical { v1::Triage::Red } else { v1::Triage::Yellow };
    let bed = v1::BedNeed { area: area as i32, age_group: age as i32, isolation, ventilator };
    let need =
        v1::Need { kind: Some(v1::need::Kind::Bed(bed)), sex: sex as i32, ..Default::default() };
    v1::PatientGroup { count, triage: triage.into(), need: Some(need), ..Default::default() }
}
