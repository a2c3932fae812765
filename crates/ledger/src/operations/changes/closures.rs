//! Records and undoes the closure or merge of a facility, and the closure of a service.

use super::restored::Restored;
use crate::model::{
    Agenda, AgendaId, CodeSet, FacilityClosing, FacilityId, FacilityStatus, Revision, ServiceId,
    ServiceStatus, Timetable, UndoAction, UndoSubject,
};
use crate::operations::schedules::block_slots::consecutive_runs;
use crate::operations::{CloseFacility, CloseService, MergeFacility};
use crate::state::changes::Steps;
use crate::state::{ApplyContext, State};
use crate::{EventKind, ScheduleEvent};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Returns the steps that undo the closure of a service; none if it is closed already.
    pub(crate) fn steps_to_reopen_service(&self, id: ServiceId) -> Steps {
        let Ok(service) = self.require_open_service(id) else { return Steps::new() };
        let action = UndoAction::RestoreService { timetable: service.timetable.clone() };
        let agendas = service.agendas.iter().filter_map(|&agenda| {
            let before = Arc::new(self.agendas.get(agenda.0.into())?.clone());
            let subject = UndoSubject::ClosedAgenda { service: id, agenda };
            Some((subject, UndoAction::RestoreAgenda { before }))
        });
        [(UndoSubject::ClosedService { service: id }, action)].into_iter().chain(agendas).collect()
    }

    fn has_slots(&self, id: ServiceId) -> bool {
        let service = self.services.get(id.0.into());
        service.is_some_and(|it| it.timetable.is_some() || !it.agendas.is_empty())
    }

    pub(super) fn closed_among(&self, services: &[ServiceId]) -> Vec<ServiceId> {
        services.iter().copied().filter(|id| self.require_open_service(*id).is_err()).collect()
    }

    /// Returns the steps that undo the closure of an open facility, or its merge.
    pub(crate) fn steps_to_reopen_facility(
        &self,
        facility: FacilityId,
        services: &[ServiceId],
        into: Option<FacilityId>,
    ) -> Steps {
        let pharmacy = |id: FacilityId| self.care.pharmacies.get(id.0.into());
        let is_copied = into.is_some_and(|into| pharmacy(into).is_none());
        let copied_stock = pharmacy(facility).filter(|_| is_copied).map(|stock| stock.reported);
        let closure = FacilityClosing { closed: self.closed_among(services), into, copied_stock };

        let action = UndoAction::RestoreFacility { closure: Arc::new(closure) };
        let own = services.iter().flat_map(|id| self.steps_to_reopen_service(*id));
        [(UndoSubject::ClosedFacility { facility }, action)].into_iter().chain(own).collect()
    }
}

impl ApplyContext<'_> {
    pub(super) fn restore_facility(
        &mut self,
        id: FacilityId,
        closure: &FacilityClosing,
    ) -> Option<Restored> {
        let facility = self.state.facilities.get(id.0.into())?;
        let codes = CodeSet::of(facility);
        match (facility.status, closure.into) {
            (FacilityStatus::Open, _) => return Some(Restored::default()),
            (FacilityStatus::Closed, None) => {}
            (FacilityStatus::Merged, Some(into)) if self.take_back_codes(id, &codes, into) => {
                // The survivor must not go on offering packs that are on another shelf.
                let stock = self.state.care.pharmacies.get(into.0.into());
                if stock.is_some_and(|stock| Some(stock.reported) == closure.copied_stock) {
                    self.empty_pharmacy(into);
                    self.offer_due_stock();
                }
            }
            _ => return None,
        }

        self.reopen_facility_except(id, &closure.closed);
        let inverse = UndoAction::RepeatFacilityClosure { into: closure.into };
        Some(Restored::undone_by(UndoSubject::ClosedFacility { facility: id }, inverse))
    }

    pub(super) fn reopen_facility_except(&mut self, id: FacilityId, closed: &[ServiceId]) {
        let Some(facility) = self.state.facilities.get(id.0.into()) else { return };
        let clues = facility.clues;
        let services: Vec<_> = facility.services.iter().map(|(_, service)| *service).collect();

        self.state.facilities.update(id.0.into(), |it| it.status = FacilityStatus::Open);
        self.state.catalogue_revision = self.revision;
        self.emit(Some(id), EventKind::FacilityReopened { clues });
        for service in services {
            if closed.contains(&service) {
                // The facility's event says that all of its services are open.
                self.emit(Some(id), EventKind::ServiceClosed { service });
            } else {
                self.reopen_service(service);
            }
        }
    }

    /// Closes or merges a facility again, unless its own command would be rejected.
    pub(super) fn repeat_facility_closure(
        &mut self,
        facility: FacilityId,
        into: Option<FacilityId>,
    ) -> Option<Restored> {
        let steps = match into {
            Some(into) => MergeFacility { duplicate: facility, into }.merge(self),
            None => CloseFacility { facility }.close(self),
        };
        Some(Restored { inverse: steps.ok()?, ..Restored::default() })
    }

    /// Closes a service again, unless its own command would be rejected.
    pub(super) fn repeat_service_closure(
        &mut self,
        service: ServiceId,
        stays_open: bool,
    ) -> Option<Restored> {
        let facility = self.state.services.get(service.0.into())?.facility;
        let inverse = CloseService { service }.close(self).ok()?;
        if stays_open {
            self.reopen_service(service);
            self.emit(Some(facility), EventKind::ServiceReopened { service });
        }
        Some(Restored { inverse, ..Restored::default() })
    }

    /// Returns a duplicate's codes to it, unless the survivor has closed or adopted one of them.
    fn take_back_codes(&mut self, id: FacilityId, codes: &CodeSet, into: FacilityId) -> bool {
        let Ok(survivor) = self.state.require_open_facility(into) else { return false };
        if !codes.all().all(|code| survivor.aliases.iter().any(|alias| alias.clues == code)) {
            return false;
        }

        self.state.facilities.update(into.0.into(), |survivor| {
            survivor.aliases.retain(|alias| codes.all().all(|code| code != alias.clues));
        });
        self.state.directory.extend(codes.all().map(|code| (code, id)));
        self.publish_facility(into);
        true
    }

    /// Reopens a service with its schedule and agendas, unless it has new ones. `undo` is the
    /// change that records this undo.
    pub(super) fn restore_service(
        &mut self,
        change: Revision,
        undo: Option<Revision>,
        id: ServiceId,
        timetable: Option<&Timetable>,
    ) -> Option<Restored> {
        let service = self.state.services.get(id.0.into())?;
        let facility = service.facility;
        if self.state.has_slots(id) || !self.state.can_reopen(id, service) {
            return None;
        }

        let was_open = service.status == ServiceStatus::Open;
        if !was_open {
            self.reopen_service(id);
            self.state.catalogue_revision = self.revision;
            self.emit(Some(facility), EventKind::ServiceReopened { service: id });
        }
        if let Some(timetable) = timetable {
            let timetable = Arc::new(Timetable { version: self.revision, ..timetable.clone() });
            self.apply_schedule_event(ScheduleEvent::Put { service: id, timetable });
        }

        let first = UndoSubject::ClosedAgenda { service: id, agenda: AgendaId(0) };
        let steps = self.state.changes.steps_from(change, first);
        let agendas = steps.map_while(|(subject, step)| match &step.action {
            UndoAction::RestoreAgenda { before } if before.service == id => {
                Some((subject, Arc::clone(before)))
            }
            _ => None,
        });
        for (subject, agenda) in agendas.collect::<Vec<_>>() {
            if agenda.shape.end() > self.moment {
                self.republish(&agenda);
            }
            self.state.changes.remove_step(change, subject);
        }

        // A service that returned with its facility closes again only with it.
        let subject = UndoSubject::ClosedFacility { facility };
        let is_with_facility =
            undo.is_some_and(|it| self.state.changes.step(it, subject).is_some());
        if is_with_facility || (was_open && !self.state.has_slots(id)) {
            return Some(Restored::default());
        }
        let inverse = UndoAction::RepeatServiceClosure { stays_open: was_open };
        Some(Restored::undone_by(UndoSubject::ClosedService { service: id }, inverse))
    }

    /// Publishes a copy of a withdrawn agenda, with the events from which a replay rebuilds it.
    fn republish(&mut self, old: &Agenda) {
        let agenda = self.publish_agenda((old.service, old.facility), old.shape, old.is_weekly());
        self.state.agendas.update(agenda.0.into(), |new| new.served = old.served.clone());
        self.state.on_agenda_changed(old.service, agenda, self.moment);

        let (dropped, blocked): (Vec<u16>, Vec<u16>) =
            old.blocked.iter().partition(|slot| old.is_dropped(**slot));
        self.set_slots_blocked(agenda, &blocked, true);
        for (first, count) in consecutive_runs(&dropped) {
            let dropped = true;
            self.apply_schedule_event(ScheduleEvent::SlotsDropped {
                agenda,
                first,
                count,
                dropped,
            });
        }
        if !old.closed_slots().is_empty() {
            let slots = old.closed_slots().to_vec();
            self.apply_schedule_event(ScheduleEvent::KeptClosed { agenda, slots });
        }
        if let sessions @ Some(_) = old.sessions.clone() {
            self.apply_schedule_event(ScheduleEvent::QuotasSet { agenda, sessions });
        }
        if let Some(staffing) = &old.staffing {
            let runs = staffing.runs.clone();
            self.apply_schedule_event(ScheduleEvent::PractitionersSet { agenda, runs });
        }
    }
}
