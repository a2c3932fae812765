//! Undoes published hours, and recomputes the slots that an undone calendar produced.
//!
//! The ledger converts no local times, so the command carries each clinic's new slots.

use super::holders::FieldPlan;
use super::restored::Restored;
use crate::model::{
    Day, Facility, FacilityId, FacilityProfile, Feature, Holiday, Institution, InstitutionCode,
    Revision, Schedule, ServiceId, Timetable, UndoAction, UndoStep, UndoSubject,
};
use crate::operations::PutSchedule;
use crate::state::changes::FIRST_SUBJECT;
use crate::state::{ApplyContext, State};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Returns the clinic whose slots the next command of an undo replaces, and its schedule then.
    pub(crate) fn next_undo_schedule(&self, id: Revision) -> Option<(ServiceId, Schedule)> {
        let first = self.changes.get(id)?.cursor.unwrap_or(FIRST_SUBJECT);
        let (subject, step) = self.changes.steps_from(id, first).next()?;
        self.undo_schedule(subject, step)
    }

    /// Returns the clinic whose slots a step replaces, and its schedule then.
    pub(crate) fn undo_schedule(
        &self,
        subject: UndoSubject,
        step: &UndoStep,
    ) -> Option<(ServiceId, Schedule)> {
        match subject {
            UndoSubject::ClinicSlots { service } => {
                Some((service, self.timetable_of(service)?.schedule.clone()))
            }
            UndoSubject::ClinicHours { service } => {
                let plan = self.plan_hours(subject, step).filter(FieldPlan::writes)?;
                Some((service, plan.restored))
            }
            _ => None,
        }
    }

    pub(crate) fn timetable_of(&self, id: ServiceId) -> Option<&Timetable> {
        self.services.get(id.0.into())?.timetable.as_deref()
    }

    pub(super) fn plan_hours(
        &self,
        subject: UndoSubject,
        step: &UndoStep,
    ) -> Option<FieldPlan<Schedule>> {
        let (UndoSubject::ClinicHours { service }, UndoAction::RestoreHours { before, after }) =
            (subject, &step.action)
        else {
            return None;
        };
        let current = &self.timetable_of(service)?.schedule;
        Some(self.plan_fields(subject, step, [before, after, current]))
    }

    /// Returns the clinics whose slots were generated since `since` from the replaced holidays.
    pub(super) fn clinics_outdated_by_holidays(
        &self,
        institution: InstitutionCode,
        plan: &FieldPlan<Institution>,
        since: Revision,
    ) -> Vec<ServiceId> {
        let Some(day) = self.first_changed_day(plan.current.holidays(), plan.restored.holidays())
        else {
            return Vec::new();
        };
        self.facilities
            .iter_from(0)
            .filter(|(_, facility)| facility.profile.institution == institution)
            .flat_map(|(_, facility)| self.clinics_generated_since(facility, since, day))
            .collect()
    }

    /// Returns the clinics whose slots were generated since `since` from the replaced time zone, or
    /// from the holidays of the replaced institution.
    pub(super) fn clinics_outdated_by_profile(
        &self,
        id: FacilityId,
        plan: &FieldPlan<FacilityProfile>,
        since: Revision,
    ) -> Vec<ServiceId> {
        let [old, new] = [&plan.current, &plan.restored].map(|profile| {
            self.institutions.get(&profile.institution).map_or(&[][..], Institution::holidays)
        });
        let is_same_zone = plan.current.zone == plan.restored.zone;
        let day = if is_same_zone { self.first_changed_day(old, new) } else { Some(Day(0)) };

        let facility = self.facilities.get(id.0.into()).zip(day).into_iter();
        facility.flat_map(|(it, day)| self.clinics_generated_since(it, since, day)).collect()
    }

    /// Whether a reopened clinic's holidays may have changed since it closed, at `since`.
    pub(super) fn has_missed_holidays(&self, id: ServiceId, since: Revision) -> bool {
        let changed = self
            .services
            .get(id.0.into())
            .filter(|service| service.timetable.is_some())
            .and_then(|service| self.facilities.get(service.facility.0.into()))
            .and_then(|facility| self.institutions.get(&facility.profile.institution))
            .and_then(|institution| institution.changed);
        self.level.supports(Feature::ReversibleUndo) && changed > Some(since)
    }

    /// Returns the first day that is a holiday in only one list, and is not over in every zone.
    fn first_changed_day(&self, old: &[Holiday], new: &[Holiday]) -> Option<Day> {
        let yesterday = Day(Day::from_moment(self.moment).0.saturating_sub(1));
        let is_in = |list: &[Holiday], day| list.iter().any(|holiday| holiday.day == day);
        let days = old.iter().chain(new).map(|holiday| holiday.day);
        days.filter(|day| *day >= yesterday && is_in(old, *day) != is_in(new, *day)).min()
    }

    /// Iterates over the clinics that generated slots after `since`, and are open up to `day`.
    fn clinics_generated_since(
        &self,
        facility: &Facility,
        since: Revision,
        day: Day,
    ) -> impl Iterator<Item = ServiceId> {
        facility.services.iter().map(|(_, id)| *id).filter(move |id| {
            self.timetable_of(*id)
                .is_some_and(|it| it.version > since && day <= Day::from_moment(it.horizon.until))
        })
    }
}

impl ApplyContext<'_> {
    /// Restores a clinic's hours with the slots of `put`, unless the ledger rejects them.
    pub(super) fn restore_hours(
        &mut self,
        subject: UndoSubject,
        step: &UndoStep,
        before: &Schedule,
        put: Option<&PutSchedule>,
    ) -> Option<Restored> {
        let plan = self.state.plan_hours(subject, step)?;
        if plan.writes() {
            put?.write(self).ok()?;
        }

        plan.into_restored(subject, before, |before, after| UndoAction::RestoreHours {
            before: Arc::new(before.hours()),
            after: Arc::new(after.hours()),
        })
    }

    /// Replaces a clinic's slots with those of `put`. It needs no inverse, because restoring the
    /// calendar again finds the clinic again.
    pub(super) fn recompute_slots(
        &mut self,
        service: ServiceId,
        put: Option<&PutSchedule>,
    ) -> Option<Restored> {
        if self.state.timetable_of(service).is_some() {
            put?.write(self).ok()?;
        }
        Some(Restored::default())
    }
}
