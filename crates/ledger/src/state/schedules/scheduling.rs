//! Applying scheduling events. Each event describes its whole change, so operations and journal
//! replay share this code.

use crate::model::{
    Agenda, AgendaId, CommitmentId, Consultation, FacilityId, Service, ServiceId, SlotList,
    VisitFlags, WaitingEntry,
};
use crate::state::{ApplyContext, State};
use crate::{EventKind, Rejection, ScheduleEvent};
use alloc::sync::Arc;
use core::ops::Range;

impl State {
    /// Returns an open appointment service. Rejections, in order: [`Rejection::UnknownService`],
    /// [`Rejection::FacilityClosed`], [`Rejection::ServiceClosed`], [`Rejection::WrongKind`].
    pub fn require_open_clinic(&self, id: ServiceId) -> Result<&Service, Rejection> {
        let service = self.require_open_service(id)?;
        if service.profile.kind.is_bed() { Err(Rejection::WrongKind) } else { Ok(service) }
    }

    /// Updates `clinic_work_due`. Must be called whenever a service's schedule or waiting list may
    /// have changed.
    pub fn index_clinic_work(&mut self, id: ServiceId) {
        let number = u64::from(id.0);
        let due = self.services.get(number).and_then(Service::clinic_work_due);
        if self.clinic_work_due.get(number) != due.as_ref() {
            self.clinic_work_due.remove(number);
            if let Some(due) = due {
                self.clinic_work_due.insert(number, due);
            }
        }
    }
}

impl ApplyContext<'_> {
    /// Applies and emits a scheduling event. Returns whether the service, agenda or commitment that
    /// the event refers to exists.
    pub fn apply_schedule_event(&mut self, event: ScheduleEvent) -> bool {
        let revision = self.revision;
        let facility = match &event {
            ScheduleEvent::Put { service, timetable } => self
                .update_service(*service, |record| record.timetable = Some(Arc::clone(timetable))),
            ScheduleEvent::Rolled { service, horizon } => self.update_service(*service, |record| {
                if let Some(timetable) = record.timetable.as_mut().map(Arc::make_mut) {
                    timetable.horizon = horizon.clone();
                    timetable.version = revision;
                }
            }),
            ScheduleEvent::Attending { commitment } => {
                let confirmed_at = Some(self.moment);
                self.state.commitments.update(commitment.0, |item| {
                    item.extras_mut().attendance_confirmed_at = confirmed_at
                });
                self.facility_of(*commitment)
            }
            ScheduleEvent::Called { commitment, reached } => {
                let all = &mut self.state.commitments;
                let called = reached.then_some(self.moment);
                all.update(commitment.0, |item| item.extras_mut().called = called);
                self.facility_of(*commitment)
            }
            ScheduleEvent::LinkAnswered { commitment, reply } => {
                if let Some(reply) = reply {
                    self.state.replies.record(*reply, self.moment);
                }
                self.facility_of(*commitment)
            }
            ScheduleEvent::Waiting { service, entry, .. }
            | ScheduleEvent::PlaceOffered { service, entry } => {
                self.update_service(*service, |record| put_waiting_entry(record, entry))
            }
            ScheduleEvent::Left { service, person } => self.update_service(*service, |record| {
                record.waiting.take_if(|list| {
                    Arc::make_mut(list).entries.retain(|item| item.person != *person);
                    list.entries.is_empty()
                });
            }),
            ScheduleEvent::SlotsDropped { agenda, first, count, dropped } => {
                self.drop_slots(*agenda, *first..first.saturating_add(*count), *dropped)
            }
            // The slots follow the suspension, which has its own event.
            ScheduleEvent::SlotsSuspended { agenda, .. } => {
                self.state.agendas.get(agenda.0.into()).map(|agenda| agenda.facility)
            }
            ScheduleEvent::QuotasSet { agenda, sessions } => {
                self.update_agenda(*agenda, |record| record.sessions.clone_from(sessions))
            }
            ScheduleEvent::KeptClosed { agenda, slots } => self.update_agenda(*agenda, |record| {
                let slots = slots.clone();
                record.closed = (!slots.is_empty()).then(|| Arc::new(SlotList { slots }));
            }),
            ScheduleEvent::ModalitySet { commitment, modality } => {
                let all = &mut self.state.commitments;
                all.update(commitment.0, |item| item.extras_mut().modality = Some(*modality));
                self.facility_of(*commitment)
            }
            ScheduleEvent::PractitionersSet { agenda, runs } => {
                self.state.set_practitioners(*agenda, runs, self.moment);
                self.update_agenda(*agenda, |_| {})
            }
            ScheduleEvent::SeriesBooked { first, count, .. } => {
                let visits = (first.0..first.0.saturating_add((*count).into())).map(CommitmentId);
                visits.for_each(|visit| self.state.join_series(visit, *first));
                self.facility_of(*first)
            }
            ScheduleEvent::SeriesPending { series } => {
                self.state.put_pending_series(series);
                Some(series.facility)
            }
            ScheduleEvent::SeriesContinued { commitment, series } => {
                self.state.join_series(*commitment, *series);
                self.facility_of(*commitment)
            }
            ScheduleEvent::ConsultationSet { commitment, started } => {
                self.set_consultation(*commitment, *started)
            }
            ScheduleEvent::MessagesSet { commitment, enabled } => {
                self.set_messages(*commitment, *enabled)
            }
            ScheduleEvent::Replaced { commitment, successor } => {
                self.state.link_successor(*commitment, *successor);
                self.move_studies(*commitment, *successor);
                self.facility_of(*commitment)
            }
        };
        self.index_waiting_entry(&event);
        self.emit(facility, EventKind::Schedule(event));
        facility.is_some()
    }

    fn set_consultation(&mut self, id: CommitmentId, started: bool) -> Option<FacilityId> {
        let since = self.moment;
        let call = self.author.filter(|_| started).map(|by| Consultation { by, since });
        self.state.commitments.update(id.0, |item| item.extras_mut().consultation = call);
        self.facility_of(id)
    }

    fn set_messages(&mut self, id: CommitmentId, enabled: bool) -> Option<FacilityId> {
        self.state.commitments.update(id.0, |item| {
            let flags = VisitFlags { silent: !enabled, ..item.visit_flags() };
            item.extras_mut().visit = flags.to_field();
        });
        self.facility_of(id)
    }

    fn index_waiting_entry(&mut self, event: &ScheduleEvent) {
        match event {
            ScheduleEvent::Waiting { service, entry, .. }
            | ScheduleEvent::PlaceOffered { service, entry } => {
                self.state.waiting.insert((entry.person, *service))
            }
            ScheduleEvent::Left { service, person } => {
                self.state.details.touch(Some(*person), self.moment);
                self.state.waiting.remove(&(*person, *service))
            }
            _ => None,
        };
    }

    fn update_service(
        &mut self,
        id: ServiceId,
        change: impl FnOnce(&mut Service),
    ) -> Option<FacilityId> {
        let facility = self.state.services.update(u64::from(id.0), |service| {
            change(service);
            service.facility
        });
        self.state.index_clinic_work(id);
        facility
    }

    fn drop_slots(&mut self, id: AgendaId, slots: Range<u16>, dropped: bool) -> Option<FacilityId> {
        self.update_agenda(id, |agenda| {
            let record = Arc::make_mut(agenda.dropped.get_or_insert_default());
            for set in [&mut record.slots, &mut agenda.blocked] {
                if dropped {
                    set.extend(slots.clone());
                } else {
                    set.retain(|slot| !slots.contains(slot));
                }
            }
            agenda.dropped.take_if(|record| record.slots.is_empty());
        })
    }

    fn update_agenda(
        &mut self,
        id: AgendaId,
        change: impl FnOnce(&mut Agenda),
    ) -> Option<FacilityId> {
        let (service, facility) = self.state.agendas.update(u64::from(id.0), |agenda| {
            change(agenda);
            (agenda.service, agenda.facility)
        })?;
        self.state.on_agenda_changed(service, id, self.moment);
        Some(facility)
    }
}

fn put_waiting_entry(service: &mut Service, entry: &WaitingEntry) {
    let list = &mut Arc::make_mut(service.waiting.get_or_insert_default()).entries;
    match list.iter_mut().find(|item| item.person == entry.person) {
        Some(item) => item.clone_from(entry),
        // A new entry goes last, and a restored one returns to its position.
        None => list.insert(list.partition_point(|item| item.since <= entry.since), entry.clone()),
    }
}
