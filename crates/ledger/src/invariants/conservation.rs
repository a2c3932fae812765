//! Checks that the capacity in use matches the live holds and bookings, so that no place is counted
//! twice or leaked.

use super::Violation;
use crate::model::{Agenda, AgendaId, CommitmentId, Moment, Place, ServiceId};
use crate::state::State;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// The occupancy of wards and agendas, as recomputed from the commitment records. Beds are keyed by
/// ward and the commitment's number in that ward, and slots by agenda and slot index.
#[derive(Default)]
struct ExpectedOccupancy {
    wards: BTreeMap<ServiceId, BTreeMap<u64, CommitmentId>>,
    agendas: BTreeMap<AgendaId, Vec<(CommitmentId, u16)>>,
}

pub(super) fn check(state: &State) -> Option<Violation> {
    let mut expected = ExpectedOccupancy::default();
    for (number, commitment) in state.commitments.iter_from(0) {
        let id = CommitmentId(number);
        if !commitment.status.is_live() {
            continue;
        }
        match commitment.place {
            Place::Bed(service) => {
                let ward = expected.wards.entry(service).or_default();
                if ward.insert(commitment.number, id).is_some() {
                    return Some(Violation::UnindexedCommitment(id));
                }
            }
            Place::Slot(slot) => {
                expected.agendas.entry(slot.agenda).or_default().push((id, slot.index));
            }
        }
    }
    let violation =
        check_wards(state, &mut expected).or_else(|| check_agendas(state, &mut expected));
    violation.or_else(|| check_availability(state)).or_else(|| {
        let bed = expected.wards.values().flat_map(BTreeMap::values).next();
        let slot = expected.agendas.values().flatten().map(|(id, _)| id).next();
        bed.or(slot).map(|id| Violation::UnindexedCommitment(*id))
    })
}

fn check_wards(state: &State, expected: &mut ExpectedOccupancy) -> Option<Violation> {
    state.services.iter_from(0).find_map(|(number, service)| {
        let id = ServiceId(u32::try_from(number).unwrap_or(u32::MAX));
        let ward = service.ward.as_ref()?;
        let live = expected.wards.remove(&id).unwrap_or_default();
        let consistent = *ward.live.0 == live
            && *ward.unaccounted == ward.count_unreported_commitments()
            && live.keys().all(|n| *n <= ward.last_number)
            && ward.awaiting_return.iter().all(|n| ward.accounts_for(*n) && !live.contains_key(n));
        (!consistent).then_some(Violation::WardMismatch(id))
    })
}

fn check_availability(state: &State) -> Option<Violation> {
    let mut available_count = 0;
    let violation = state.services.iter_from(0).find_map(|(number, service)| {
        let id = ServiceId(u32::try_from(number).unwrap_or(u32::MAX));
        let is_available = service.availability().is_available();
        available_count += usize::from(is_available);
        let listed = state
            .availability
            .available(service.profile.kind.class())
            .is_some_and(|listed| listed.contains(&id));
        let indexed = state.availability.summary_of(id) == service.availability()
            && listed == is_available
            && state.is_service_listed(id);
        if state.clinic_work_due.get(number).copied() != service.clinic_work_due() {
            return Some(Violation::ClinicWorkMismatch(id));
        }
        (!indexed).then_some(Violation::AvailabilityMismatch(id))
    });
    let has_extra = state.availability.available_service_count() != available_count;
    violation.or_else(|| has_extra.then_some(Violation::AvailabilityMismatch(ServiceId(u32::MAX))))
}

fn check_agendas(state: &State, expected: &mut ExpectedOccupancy) -> Option<Violation> {
    state.agendas.iter_from(0).find_map(|(number, agenda)| {
        let id = AgendaId(u32::try_from(number).unwrap_or(u32::MAX));
        let live = expected.agendas.remove(&id).unwrap_or_default();
        let mut counts = BTreeMap::<u16, u8>::new();
        for (_, slot) in &live {
            counts.entry(*slot).and_modify(|count| *count = count.saturating_add(1)).or_insert(1);
        }
        let consistent = agenda.taken.live() == live
            && *agenda.suspended == state.suspended_slots(agenda.facility, &agenda.shape)
            && counts.keys().all(|slot| agenda.slot_range().contains(slot))
            && agenda.taken.slot_counts_from(0).iter().copied().eq(counts);
        let busy = agenda.staffing.as_ref().map(|staffing| &*staffing.busy);
        let is_indexed =
            |number| state.agendas_by_practitioner.contains(&(agenda.facility, number, id));
        let consistent = consistent
            && busy.is_none_or(|busy| *busy == state.busy_slots(agenda))
            && agenda.practitioners().all(is_indexed);
        (!consistent || !has_valid_opening(state, id, agenda))
            .then_some(Violation::AgendaMismatch(id))
    })
}

/// Whether the availability index lists the agenda, and no slot before its opening is free.
fn has_valid_opening(state: &State, id: AgendaId, agenda: &Agenda) -> bool {
    let openings = state.availability.agenda_openings(agenda.service);
    let Some((opens, _)) = openings.iter().find(|(_, listed)| *listed == id) else { return false };
    let next = Moment::from_micros(state.moment.micros().saturating_add(1));
    openings.is_sorted()
        && openings[0].0 == state.availability.earliest_opening(agenda.service)
        && agenda.first_available(next, *opens).is_none()
}
