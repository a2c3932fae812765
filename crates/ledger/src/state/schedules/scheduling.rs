//! Applying scheduling events. Each event describes its whole change, so operations and journal
//! replay share this code.

use crate::model::{Agenda, AgendaId, CommitmentId, FacilityId, Service, ServiceId, SlotList};
use crate::state::{State, Step};
use crate::{Happening, Refusal, Scheduled};
use alloc::sync::Arc;
use core::ops::Range;

impl State {
    /// Returns an open appointment service. Rejections, in order: [`Refusal::UnknownService`],
    /// [`Refusal::FacilityClosed`], [`Refusal::ServiceClosed`], [`Refusal::WrongKind`].
    pub fn clinic(&self, id: ServiceId) -> Result<&Service, Refusal> {
        let service = self.open_service(id)?;
        if service.profile.kind.is_bed() { Err(Refusal::WrongKind) } else { Ok(service) }
    }
}

impl Step<'_> {
    /// Applies and emits a scheduling event. Returns whether its target exists.
    pub fn scheduled(&mut self, what: Scheduled) -> bool {
        let revision = self.revision;
        let facility = match &what {
            Scheduled::Put { service, timetable } => {
                self.at_service(*service, |known| known.timetable.0 = Some(Arc::clone(timetable)))
            }
            Scheduled::Rolled { service, horizon } => self.at_service(*service, |known| {
                if let Some(timetable) = known.timetable.0.as_mut().map(Arc::make_mut) {
                    (timetable.horizon, timetable.version) = (horizon.clone(), revision);
                }
            }),
            Scheduled::Attending { commitment } => {
                let said = Some(self.moment);
                self.state
                    .commitments
                    .update(commitment.0, |one| one.rare_mut().attending.0 = said);
                self.facility_of(*commitment)
            }
            Scheduled::Waiting { service, waiter }
            | Scheduled::PlaceOffered { service, waiter } => self.at_service(*service, |known| {
                let list = &mut Arc::make_mut(known.waiting.0.get_or_insert_default()).waiters;
                match list.iter_mut().find(|one| one.person == waiter.person) {
                    Some(one) => one.clone_from(waiter),
                    None => list.push(waiter.clone()),
                }
            }),
            Scheduled::Left { service, person } => self.at_service(*service, |known| {
                known.waiting.0.take_if(|list| {
                    Arc::make_mut(list).waiters.retain(|one| one.person != *person);
                    list.waiters.is_empty()
                });
            }),
            Scheduled::SlotsDropped { agenda, first, count, dropped } => {
                self.drop_slots(*agenda, *first..first.saturating_add(*count), *dropped)
            }
            Scheduled::QuotasSet { agenda, sessions } => {
                self.at_agenda(*agenda, |known| known.sessions.0.clone_from(sessions))
            }
            Scheduled::KeptClosed { agenda, slots } => self.at_agenda(*agenda, |known| {
                let slots = slots.clone();
                known.closed.0 = (!slots.is_empty()).then(|| Arc::new(SlotList { slots }));
            }),
            Scheduled::ModalitySet { commitment, modality } => {
                let all = &mut self.state.commitments;
                all.update(commitment.0, |one| one.rare_mut().modality.0 = Some(*modality));
                self.facility_of(*commitment)
            }
            Scheduled::PractitionersSet { agenda, runs } => {
                self.state.set_practitioners(*agenda, runs, self.moment);
                self.at_agenda(*agenda, |_| {})
            }
            Scheduled::SeriesBooked { first, count, .. } => {
                let visits = (first.0..first.0.saturating_add((*count).into())).map(CommitmentId);
                visits.for_each(|visit| self.state.join_series(visit, *first));
                self.facility_of(*first)
            }
            Scheduled::Replaced { commitment, successor } => {
                self.state.link_successor(*commitment, *successor);
                self.facility_of(*commitment)
            }
        };
        self.index_waiter(&what);
        self.happened(facility, Happening::Scheduled(what));
        facility.is_some()
    }

    fn index_waiter(&mut self, what: &Scheduled) {
        match what {
            Scheduled::Waiting { service, waiter }
            | Scheduled::PlaceOffered { service, waiter } => {
                self.state.waiting.insert((waiter.person, *service))
            }
            Scheduled::Left { service, person } => self.state.waiting.remove(&(*person, *service)),
            _ => None,
        };
    }

    fn at_service(
        &mut self,
        id: ServiceId,
        change: impl FnOnce(&mut Service),
    ) -> Option<FacilityId> {
        self.state.services.update(u64::from(id.0), |service| {
            change(service);
            service.facility
        })
    }

    fn drop_slots(&mut self, id: AgendaId, slots: Range<u16>, dropped: bool) -> Option<FacilityId> {
        self.at_agenda(id, |agenda| {
            let known = Arc::make_mut(agenda.dropped.0.get_or_insert_default());
            for set in [&mut known.slots, &mut agenda.blocked] {
                if dropped {
                    set.extend(slots.clone());
                } else {
                    set.retain(|slot| !slots.contains(slot));
                }
            }
            agenda.dropped.0.take_if(|known| known.slots.is_empty());
        })
    }

    fn at_agenda(&mut self, id: AgendaId, change: impl FnOnce(&mut Agenda)) -> Option<FacilityId> {
        let (service, facility) = self.state.agendas.update(u64::from(id.0), |agenda| {
            change(agenda);
            (agenda.service, agenda.facility)
        })?;
        self.state.find_opening(service, self.moment);
        Some(facility)
    }
}
