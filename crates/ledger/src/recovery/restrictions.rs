//! Restrictions: suspensions, closures and stricter admission, which a restore to an earlier time
//! must not undo, because patients would be sent to a place that cannot take them.
//!
//! An event only says where to look. The newest state says whether the restriction still holds.

use crate::limits::SUSPENSIONS_MAX;
use crate::model::{
    AddedField, AgendaId, DeclaredCapability, Facility, FacilityCapabilities, FacilityEdit,
    FacilityId, FacilityStatus, Intake, Place, Service, ServiceId, ServiceStatus, Sex, Status,
    Suspension, SuspensionTarget,
};
use crate::operations::schedules::block_slots::consecutive_runs;
use crate::operations::{BlockSlots, CloseFacility, CloseService, EditFacility, SetIntake};
use crate::state::{ApplyContext, State};
use crate::{Done, EventKind, Rejection, ScheduleEvent, StaffEvent};
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

impl State {
    /// Returns a facility's restored and newest record, if the ID means the same in both states. A
    /// restore reuses the IDs of the facilities that it loses.
    pub(super) fn facility_in_both<'a>(
        &'a self,
        latest: &'a Self,
        id: FacilityId,
    ) -> Option<(&'a Facility, &'a Facility)> {
        let restored = self.facilities.get(id.0.into())?;
        let newest = latest.facilities.get(id.0.into())?;
        let mut codes = newest.aliases.iter().map(|alias| alias.clues).chain([newest.clues]);
        codes.any(|clues| clues == restored.clues).then_some((restored, newest))
    }

    /// Like [`Self::facility_in_both`], for a service.
    pub(super) fn service_in_both<'a>(
        &'a self,
        latest: &'a Self,
        id: ServiceId,
    ) -> Option<(&'a Service, &'a Service)> {
        let restored = self.services.get(id.0.into())?;
        let newest = latest.services.get(id.0.into())?;
        self.facility_in_both(latest, restored.facility)?;
        let is_same = restored.facility == newest.facility && restored.code == newest.code;
        is_same.then_some((restored, newest))
    }

    /// Returns those of an agenda's slots that staff have blocked, and that have not ended.
    pub(super) fn blocked_by_staff(&self, id: AgendaId, slots: Range<u16>) -> Vec<u16> {
        let Some(agenda) = self.agendas.get(id.0.into()) else { return Vec::new() };
        let is_blocked = |slot: &u16| {
            agenda.blocked.contains(slot)
                && (!agenda.is_dropped(*slot) || agenda.closed_slots().contains(slot))
                && agenda.shape.slot_end(*slot) > self.moment
        };
        slots.filter(is_blocked).collect()
    }
}

impl Facility {
    pub(super) fn suspension_of(&self, target: SuspensionTarget) -> Option<Suspension> {
        self.suspensions().iter().find(|it| it.target == target).copied()
    }
}

impl ApplyContext<'_> {
    /// Applies the restriction in `event` again, if it still holds in `latest`. If it is rejected,
    /// it goes on the worklist.
    pub(super) fn reapply_restriction(
        &mut self,
        event: &EventKind,
        facility: Option<FacilityId>,
        latest: &State,
    ) {
        match (event, facility) {
            (&EventKind::Suspended { facility, suspension }, _) => {
                self.suspend_again(facility, suspension, latest);
            }
            (EventKind::FacilityClosed { .. }, Some(facility)) => {
                if let Some((restored, newest)) = self.state.facility_in_both(latest, facility)
                    && newest.status != FacilityStatus::Open
                {
                    let services: Vec<_> = restored.services.iter().map(|(_, id)| *id).collect();
                    self.close_again(&services, |it| CloseFacility { facility }.apply(it));
                }
            }
            (&EventKind::ServiceClosed { service }, _) => {
                let both = self.state.service_in_both(latest, service);
                if both.is_some_and(|(_, newest)| newest.status == ServiceStatus::Closed) {
                    self.close_again(&[service], |it| CloseService { service }.apply(it));
                }
            }
            (&EventKind::SlotsBlocked { agenda, first, count, .. }, _) => {
                self.block_again(agenda, first..first.saturating_add(count), latest);
            }
            (&EventKind::IntakeSet { service, .. }, _) => {
                if let Some((restored, newest)) = self.state.service_in_both(latest, service)
                    && newest.intake.sex != Sex::Any
                {
                    let intake = Intake { sex: newest.intake.sex, ..restored.intake };
                    drop(SetIntake { service, intake, expected: AddedField(None) }.apply(self));
                }
            }
            (EventKind::Staff(StaffEvent::FacilityEdited { facility, edit }), _)
                if edit.capabilities.is_some() =>
            {
                self.remove_lost_capabilities(*facility, latest);
            }
            _ => {}
        }
    }

    fn suspend_again(&mut self, facility: FacilityId, journalled: Suspension, latest: &State) {
        let Some((restored, newest)) = self.state.facility_in_both(latest, facility) else {
            return;
        };
        let target = journalled.target;
        // If a wrong clock took `latest` beyond its end, only the journal still has it.
        let expired = Some(journalled).filter(|it| it.until <= latest.moment);
        let Some(mut later) = newest.suspension_of(target).or(expired) else { return };
        if later.since > self.moment {
            later.until = self.moment.plus_seconds(later.until.seconds_since(later.since));
            later.since = self.moment;
        }

        let is_needed = match restored.suspension_of(target).filter(|it| it.until > self.moment) {
            Some(own) if own.closes_building() != later.closes_building() => {
                later.closes_building()
            }
            Some(own) => {
                !later.weakens(&own) && (own.reason, own.until) != (later.reason, later.until)
            }
            None => true,
        };
        let others = restored.suspensions().iter().filter(|other| other.target != target);
        let has_target = match target {
            SuspensionTarget::Ward(ward) => self.state.service_in_both(latest, ward).is_some(),
            SuspensionTarget::AllIntake | SuspensionTarget::Capability(_) => true,
        };
        if is_needed && has_target && later.until > self.moment && others.count() < SUSPENSIONS_MAX
        {
            self.suspend(facility, Suspension { revision: self.revision, ..later });
        }
    }

    /// Closes services after emptying their waiting lists, as staff had to.
    fn close_again(
        &mut self,
        services: &[ServiceId],
        close: impl FnOnce(&mut ApplyContext<'_>) -> Result<Done, Rejection>,
    ) {
        let mut departures = Vec::new();
        for &service in services {
            let record = self.state.services.get(service.0.into());
            let entries = record.into_iter().flat_map(|it| it.waiting_entries());
            departures.extend(entries.map(|it| ScheduleEvent::Left { service, person: it.person }));
        }

        drop(self.atomically(|context| {
            for departure in departures {
                context.apply_schedule_event(departure);
            }
            close(context).map(drop)
        }));
    }

    /// Blocks slots again, except booked ones, which follow the choice about later bookings.
    fn block_again(&mut self, id: AgendaId, slots: Range<u16>, latest: &State) {
        let Some(agenda) = self.state.agendas.get(id.0.into()) else { return };
        let bookings = agenda.taken.ids().filter_map(|id| self.state.commitments.get(id.0));
        let booked: BTreeSet<u16> = bookings
            .filter_map(|booking| match (booking.place, booking.status) {
                (Place::Slot(slot), Status::Booked) => Some(slot.index),
                _ => None,
            })
            .collect();

        let mut slots = latest.blocked_by_staff(id, slots);
        slots.retain(|slot| {
            agenda.slot_range().contains(slot)
                && !agenda.blocked.contains(slot)
                && !booked.contains(slot)
        });
        for (first, count) in consecutive_runs(&slots) {
            drop(BlockSlots { agenda: id, first, count, blocked: true }.apply(self));
        }
    }

    /// Removes the capabilities that the facility no longer declares, and copies those that it
    /// declared absent.
    fn remove_lost_capabilities(&mut self, facility: FacilityId, latest: &State) {
        let Some((restored, newest)) = self.state.facility_in_both(latest, facility) else {
            return;
        };
        let own = restored.profile.capabilities.0.as_deref();
        let later = newest.profile.capabilities.0.as_deref();
        let remaining =
            |it: &DeclaredCapability| match later.and_then(|later| later.get(it.capability)) {
                Some(later) if later.is_absent => Some(later.clone()),
                Some(_) => Some(it.clone()),
                None => it.is_absent.then(|| it.clone()),
            };

        let before = own.map_or(&[][..], |own| &own.declared);
        let mut declared: Vec<_> = before.iter().filter_map(remaining).collect();
        let is_new =
            |it: &&DeclaredCapability| own.is_none_or(|own| own.get(it.capability).is_none());
        let absent = later.iter().flat_map(|later| &later.declared).filter(|it| it.is_absent);
        declared.extend(absent.filter(is_new).cloned());
        if declared == before {
            return;
        }

        let has_hours = declared.iter().any(|it| !it.hours.is_empty());
        let offsets = own.filter(|_| has_hours).map_or_else(Vec::new, |own| own.offsets.clone());
        let capabilities = Some(Arc::new(FacilityCapabilities { declared, offsets }));
        let edit =
            FacilityEdit { telephone: None, address: None, capabilities, follow_catalogue: false };
        drop(EditFacility { facility, edit, expected: AddedField(None) }.apply(self));
    }
}
