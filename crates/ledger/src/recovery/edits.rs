//! Spells out what a dropped event changed, so that its author can enter it again.
//!
//! An event only says where to look. The edits are the differences there between the restored state
//! and the newest one, so a record that two authors changed shows the same edits to both.

use crate::model::{
    AgendaId, Day, DroppedEdit, DroppedEntry as Entry, FacilityId, Fields, InstitutionCode,
    RecordField, SETTINGS, Schedule, ServiceId, ServiceStatus, SuspensionTarget, Text,
};
use crate::state::State;
use crate::{Event, EventKind, ScheduleEvent, StaffEvent};
use alloc::format;
use alloc::vec::Vec;

/// Collects the edits that lead from the restored state to the newest one.
struct Edits<'a> {
    restored: &'a State,
    latest: &'a State,
    found: Vec<DroppedEdit>,
}

/// Returns what to enter again for a dropped event.
pub(super) fn edits_of(event: &Event, restored: &State, latest: &State) -> Vec<DroppedEdit> {
    let mut edits = Edits { restored, latest, found: Vec::new() };
    // A record that the newest state lacks has no edits.
    let _: Option<()> = match event.kind {
        EventKind::PolicyPut { .. } => edits.policy(),
        EventKind::InstitutionPut { code, .. } => edits.institution(code),
        EventKind::FacilityPut { .. } => event.facility.and_then(|id| edits.facility(id)),
        EventKind::Staff(StaffEvent::FacilityEdited { facility, .. }) => edits.facility(facility),
        EventKind::ServiceClosed { service }
        | EventKind::ServiceReopened { service }
        | EventKind::Staff(StaffEvent::ServiceAdded { service, .. }) => edits.service(service),
        EventKind::CapacityConfirmed { service, .. }
        | EventKind::Staff(StaffEvent::BedsStated { service, .. }) => edits.beds(service),
        EventKind::IntakeSet { service, .. } => edits.intake(service),
        EventKind::Suspended { facility, suspension } => {
            edits.suspension(facility, suspension.target)
        }
        EventKind::Resumed { facility, target } => edits.suspension(facility, target),
        EventKind::Schedule(ScheduleEvent::Put { service, .. }) => edits.schedule(service),
        EventKind::SlotsBlocked { agenda, first, count, blocked } => {
            edits.block(agenda, first, count, blocked)
        }
        _ => None,
    };
    edits.found
}

impl Edits<'_> {
    fn push(&mut self, entry: Entry, is_removal: bool) {
        self.found.push(DroppedEdit { entry, is_removal });
    }

    /// Adds the items that only one list has, removals first.
    fn compare<T: PartialEq>(&mut self, own: &[T], newest: &[T], entry: impl Fn(&T) -> Entry) {
        for (from, other, is_removal) in [(own, newest, true), (newest, own, false)] {
            for item in from.iter().filter(|it| !other.contains(it)) {
                self.push(entry(item), is_removal);
            }
        }
    }

    /// Adds the fields that differ, except those that are compared item by item.
    fn fields<T: Fields>(&mut self, own: &T, newest: &T) {
        for field in own.differences(newest) {
            if !matches!(field, RecordField::Shifts | RecordField::Holidays) {
                self.push(Entry::FieldEntry { field }, false);
            }
        }
    }

    fn policy(&mut self) -> Option<()> {
        let own = self.restored.legal_bases.policy()?.1;
        let newest = self.latest.legal_bases.policy()?.1;
        for setting in SETTINGS.iter().filter(|it| (it.differs)(own, newest)) {
            let (key, value) = (setting.key, (setting.value)(newest));
            let is_removal = value.is_none() && (setting.value)(own).is_some();
            let text = value.map_or_else(|| key.into(), |value| format!("{key} = {value}"));
            self.push(Entry::SettingEntry { setting: Text::new(&text).ok()? }, is_removal);
        }
        Some(())
    }

    fn institution(&mut self, code: InstitutionCode) -> Option<()> {
        self.fields(self.restored.institutions.get(&code)?, self.latest.institutions.get(&code)?);
        self.holidays(code)
    }

    fn holidays(&mut self, institution: InstitutionCode) -> Option<()> {
        let own = self.restored.institutions.get(&institution)?.holidays();
        let newest = self.latest.institutions.get(&institution)?.holidays();
        self.compare(own, newest, |it| Entry::HolidayEntry { institution, holiday: it.clone() });
        Some(())
    }

    fn facility(&mut self, id: FacilityId) -> Option<()> {
        if let Some((own, newest)) = self.restored.facility_in_both(self.latest, id) {
            self.fields(&own.profile, &newest.profile);
        }
        for &(_, service) in &self.latest.facilities.get(id.0.into())?.services {
            if self.restored.service_in_both(self.latest, service).is_none() {
                self.service(service);
            }
        }
        Some(())
    }

    fn service(&mut self, id: ServiceId) -> Option<()> {
        let newest = self.latest.services.get(id.0.into())?;
        let own = self.restored.service_in_both(self.latest, id).map(|(own, _)| own);
        let is_closed = newest.status == ServiceStatus::Closed;
        if own.is_none_or(|own| own.status == ServiceStatus::Closed) != is_closed {
            self.push(Entry::ServiceEntry { service: newest.code.clone() }, is_closed);
        }
        Some(())
    }

    fn beds(&mut self, id: ServiceId) -> Option<()> {
        let newest = self.latest.services.get(id.0.into())?;
        let ward = newest.ward.as_ref()?;
        let beds = ward.requested_beds().unwrap_or(ward.confirmed_beds());
        self.push(Entry::BedsEntry { service: newest.code.clone(), beds }, false);
        Some(())
    }

    fn intake(&mut self, id: ServiceId) -> Option<()> {
        let service = self.latest.services.get(id.0.into())?.code.clone();
        self.push(Entry::IntakeEntry { service }, false);
        Some(())
    }

    fn suspension(&mut self, facility: FacilityId, target: SuspensionTarget) -> Option<()> {
        let newest = self.latest.facilities.get(facility.0.into())?.suspension_of(target);
        let service = match target {
            SuspensionTarget::Ward(id) => Some(self.latest.services.get(id.0.into())?.code.clone()),
            SuspensionTarget::AllIntake | SuspensionTarget::Capability(_) => None,
        };
        let is_lifted = newest.is_none_or(|it| it.until <= self.restored.moment);
        self.push(Entry::SuspensionEntry { service }, is_lifted);
        Some(())
    }

    fn schedule(&mut self, id: ServiceId) -> Option<()> {
        let newest = &self.latest.timetable_of(id)?.schedule;
        let both = self.restored.service_in_both(self.latest, id);
        let unpublished = Schedule { shifts: Vec::new(), ..newest.hours() };
        let own = both.and(self.restored.timetable_of(id)).map_or(&unpublished, |it| &it.schedule);

        // A night's session or closure can outlast its last day.
        let since = Day(Day::from_moment(self.restored.moment).0.saturating_sub(2));
        let [own_extras, extras] = [own, newest]
            .map(|it| Vec::from_iter(it.extras.iter().copied().filter(|it| it.last >= since)));
        let [own_closures, closures] = [own, newest]
            .map(|it| Vec::from_iter(it.closures.iter().copied().filter(|it| it.last >= since)));
        self.compare(&own.shifts, &newest.shifts, |&shift| Entry::ShiftEntry { shift });
        self.compare(&own_extras, &extras, |&session| Entry::SessionEntry { session });
        self.compare(&own_closures, &closures, |&closure| Entry::ClosureEntry { closure });
        self.calendars(own, newest);
        self.fields(own, newest);

        // Without another difference, the slots were recomputed after a change of the holidays.
        if self.found.is_empty() {
            let facility = self.latest.facilities.get(both?.1.facility.0.into())?;
            self.holidays(facility.profile.institution)?;
        }
        Some(())
    }

    fn calendars(&mut self, own: &Schedule, newest: &Schedule) {
        for import in own.absence_imports() {
            let practitioner = import.practitioner;
            let later = newest.absence_imports().iter().find(|it| it.practitioner == practitioner);
            if later.is_none_or(|it| it.absences != import.absences) {
                self.push(Entry::CalendarEntry { practitioner }, false);
            }
        }
        for import in newest.absence_imports() {
            let practitioner = import.practitioner;
            if own.absence_imports().iter().all(|it| it.practitioner != practitioner) {
                self.push(Entry::CalendarEntry { practitioner }, false);
            }
        }
    }

    fn block(&mut self, id: AgendaId, first: u16, count: u16, blocked: bool) -> Option<()> {
        let agenda =
            [self.latest, self.restored].iter().find_map(|it| it.agendas.get(id.0.into()))?;
        let start = agenda.shape.slot_start(first);
        let end = agenda.shape.slot_end(first.saturating_add(count).checked_sub(1)?);
        let practitioner = agenda.practitioner(first);
        self.push(Entry::BlockEntry { start, end, practitioner }, !blocked);
        Some(())
    }
}
