//! Restrictions: suspensions, closures and stricter admission, which a restore to an earlier time
//! must not undo, because patients would be sent to a place that cannot take them.
//!
//! An event only says where to look. The newest state says whether the restriction still holds.

use crate::limits::{SUSPENSIONS_MAX, WEEK_SECONDS};
use crate::model::{
    DeclaredCapability, Facility, FacilityCapabilities, FacilityEdit, FacilityId, FacilityStatus,
    Moment, Service, ServiceId, ServiceStatus, Sex, Suspension, SuspensionTarget,
};
use crate::operations::{CloseFacility, CloseService, EditFacility, SetIntake};
use crate::state::{ApplyContext, State};
use crate::{Done, EventKind, Rejection, ScheduleEvent, StaffEvent};
use alloc::sync::Arc;
use alloc::vec::Vec;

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
            (&EventKind::SlotsBlocked { agenda, .. }, _) => {
                if let Some(service) = latest.clinic_of(self.state, agenda) {
                    self.keep_blocked_times(service, latest);
                }
            }
            (&EventKind::Schedule(ScheduleEvent::Put { service, .. }), _) => {
                self.keep_schedule_closures(service, latest);
            }
            (&EventKind::InstitutionPut { code, .. }, _) => self.keep_holidays(code, latest),
            (&EventKind::IntakeSet { service, .. }, _) => {
                if let Some((restored, newest)) = self.state.service_in_both(latest, service) {
                    let mut intake = restored.intake;
                    if newest.intake.sex != Sex::Any {
                        intake.sex = newest.intake.sex;
                    }
                    if newest.intake.requires_order() {
                        intake.order_required = newest.intake.order_required;
                    }
                    drop(SetIntake { service, intake, expected: None }.apply(self));
                }
            }
            (
                &(EventKind::CapacityConfirmed { service, .. }
                | EventKind::Staff(StaffEvent::BedsStated { service, .. })),
                _,
            ) => self.remove_lost_beds(service, latest),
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

    /// Lowers a ward's number of beds to that in `latest`, as its staff or else as an operator.
    fn remove_lost_beds(&mut self, service: ServiceId, latest: &State) {
        let Some((restored, newest)) = self.state.service_in_both(latest, service) else { return };
        let Some((own, later)) = restored.ward.as_ref().zip(newest.ward.as_ref()) else { return };
        let (facility, beds) = (restored.facility, later.confirmed_beds());
        let is_open = self.state.require_open_service(service).is_ok();
        if !is_open || !(1..own.confirmed_beds()).contains(&beds) {
            return;
        }
        if later.approved_beds() != beds {
            return self.state_beds(service, beds);
        }

        self.state.services.update(service.0.into(), |it| {
            if let Some(ward) = &mut it.ward {
                ward.confirm_capacity(beds);
            }
        });
        self.state.refresh_availability(service);
        self.emit(Some(facility), EventKind::CapacityConfirmed { service, beds });
    }

    /// Removes the capabilities that the facility no longer declares, and copies those that it
    /// declared absent or that lost some of their hours.
    fn remove_lost_capabilities(&mut self, facility: FacilityId, latest: &State) {
        let Some((restored, newest)) = self.state.facility_in_both(latest, facility) else {
            return;
        };
        let own = restored.profile.capabilities.as_deref();
        let later = newest.profile.capabilities.as_deref();
        let remaining =
            |it: &DeclaredCapability| match later.and_then(|later| later.get(it.capability)) {
                Some(later) if later.is_absent || has_lost_hours(it, later) => Some(later.clone()),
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
        let zone = later.into_iter().chain(own).find(|it| has_hours && !it.offsets.is_empty());
        let offsets = zone.map_or_else(Vec::new, |it| it.offsets.clone());
        let capabilities = Some(Arc::new(FacilityCapabilities { declared, offsets }));
        let edit =
            FacilityEdit { telephone: None, address: None, capabilities, follow_catalogue: false };
        drop(EditFacility { facility, edit, expected: None }.apply(self));
    }
}

/// Whether `later` lacks a minute of the week at which `own` has the capability.
fn has_lost_hours(own: &DeclaredCapability, later: &DeclaredCapability) -> bool {
    let utc = FacilityCapabilities::default();
    let mut week = (0..u64::from(WEEK_SECONDS)).step_by(60).map(Moment::from_seconds);
    !own.is_absent
        && own.hours != later.hours
        && week.any(|at| utc.is_within_hours(own, at) && !utc.is_within_hours(later, at))
}
