//! Used capacity equals the live commitments: no place is counted twice or leaked.

use super::Violation;
use crate::model::{AgendaId, CommitmentId, Moment, Place, ServiceId};
use crate::state::State;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// The expected occupancy, rebuilt from the commitment records: by ward and number, and by agenda
/// and slot.
#[derive(Default)]
struct Claims {
    wards: BTreeMap<ServiceId, BTreeMap<u64, CommitmentId>>,
    agendas: BTreeMap<AgendaId, Vec<(CommitmentId, u16)>>,
}

pub(super) fn check(state: &State) -> Option<Violation> {
    let mut claims = Claims::default();
    for (number, commitment) in state.commitments.iter_from(0) {
        let id = CommitmentId(number);
        if !commitment.status.is_live() {
            continue;
        }
        match commitment.place {
            Place::Bed(service) => {
                let ward = claims.wards.entry(service).or_default();
                if ward.insert(commitment.number, id).is_some() {
                    return Some(Violation::Homeless(id));
                }
            }
            Place::Slot(slot) => {
                claims.agendas.entry(slot.agenda).or_default().push((id, slot.index));
            }
        }
    }
    let found = wards(state, &mut claims).or_else(|| agendas(state, &mut claims));
    found.or_else(|| vacancies(state)).or_else(|| {
        let bed = claims.wards.values().flat_map(BTreeMap::values).next();
        let slot = claims.agendas.values().flatten().map(|(id, _)| id).next();
        bed.or(slot).map(|id| Violation::Homeless(*id))
    })
}

fn wards(state: &State, claims: &mut Claims) -> Option<Violation> {
    state.services.iter_from(0).find_map(|(number, service)| {
        let id = ServiceId(u32::try_from(number).unwrap_or(u32::MAX));
        let ward = service.ward.as_ref()?;
        let live = claims.wards.remove(&id).unwrap_or_default();
        let known = *ward.live.0 == live
            && *ward.unaccounted == ward.count_unaccounted()
            && live.keys().all(|n| *n <= ward.last_number)
            && ward.awaiting_return.iter().all(|n| ward.accounts_for(*n) && !live.contains_key(n));
        (!known).then_some(Violation::WardMiscounts(id))
    })
}

fn vacancies(state: &State) -> Option<Violation> {
    let mut roomy = 0;
    let wrong = state.services.iter_from(0).find_map(|(number, service)| {
        let id = ServiceId(u32::try_from(number).unwrap_or(u32::MAX));
        let has_room = service.vacancy().has_room();
        roomy += usize::from(has_room);
        let listed = state.vacancies.roomy(service.profile.kind.class());
        let listed = listed.is_some_and(|listed| listed.contains(&id));
        let filed = state.vacancies.of(id) == service.vacancy() && listed == has_room;
        (!filed).then_some(Violation::VacancyMisfiled(id))
    });
    let more = state.vacancies.listed() != roomy;
    wrong.or_else(|| more.then_some(Violation::VacancyMisfiled(ServiceId(u32::MAX))))
}

fn agendas(state: &State, claims: &mut Claims) -> Option<Violation> {
    state.agendas.iter_from(0).find_map(|(number, agenda)| {
        let id = AgendaId(u32::try_from(number).unwrap_or(u32::MAX));
        let live = claims.agendas.remove(&id).unwrap_or_default();
        let mut counts = BTreeMap::<u16, u8>::new();
        for (_, slot) in &live {
            counts.entry(*slot).and_modify(|count| *count = count.saturating_add(1)).or_insert(1);
        }
        let known = agenda.taken.live() == live
            && counts.keys().all(|slot| agenda.slots().contains(slot))
            && agenda.taken.counts_from(0).iter().copied().eq(counts);
        let busy = agenda.staffing.0.as_ref().map(|staffing| &*staffing.busy);
        let is_indexed = |number| state.staffed.contains(&(agenda.facility, number, id));
        let known = known
            && busy.is_none_or(|busy| *busy == state.busy_slots(agenda))
            && agenda.practitioners().all(is_indexed);
        let opens = state.vacancies.opens(agenda.service);
        let next = Moment::from_micros(state.moment.micros().saturating_add(1));
        let earlier = agenda.first_open(next, opens).is_some();
        (!known || earlier).then_some(Violation::AgendaMiscounts(id))
    })
}
