//! The facilities' periodic activity: daily setup, hourly heartbeats and ward reports.

use super::queue::SimEvent;
use super::{World, command_as};
use crate::capacity::patient::VISIT_LATEST_SECONDS;
use calendar::LocalDate;
use ledger::Operation;
use ledger::model::{AgendaId, Moment, Place, Role, ServiceId};
use ledger::operations::{BlockSlots, Heartbeat, PublishAgenda};

/// Interval between agenda publications, in days.
const WEEK_DAYS: u16 = 7;

/// After a bed is freed, the dispatcher plans at the next multiple of this many seconds. That is
/// soon enough, because patients wait for hours.
pub const PLAN_AFTER_FREED_BED_SECONDS: u64 = 600;

impl World<'_> {
    pub(super) fn start_day(&mut self, now: Moment, day: u32) {
        self.day = day;
        self.close_facilities(now, day);
        if day.is_multiple_of(WEEK_DAYS.into()) {
            self.publish_agendas(now);
        }
        self.todays_patients = self.scenario.demand.patients_of_day(day);
        if let Some(first) = self.todays_patients.first() {
            self.queue.schedule(first.requested_at.max(now), SimEvent::Patient(0));
        }
        if day + 1 < self.scenario.days {
            self.queue.schedule(now.plus_seconds(86_400), SimEvent::Day(day + 1));
        }
    }

    /// Closes the facilities that are scheduled to close on `day`. They admit no new patients, but
    /// their current patients stay as long as planned.
    fn close_facilities(&mut self, now: Moment, day: u32) {
        let closing = self.scenario.closures.iter().filter(|closure| closure.day == day);
        for establishment in closing.map(|closure| closure.establishment) {
            self.closed_facilities.insert(establishment);
            let mut blocked = Vec::new();
            for service in &self.services[establishment] {
                if let Some(ward) = self.wards.get_mut(service) {
                    ward.closed = true;
                    self.changed_wards.insert(*service);
                }
                let agendas = self
                    .ledger
                    .service(*service)
                    .map(|service| &service.agendas)
                    .into_iter()
                    .flat_map(|agendas| agendas.iter());
                blocked.extend(agendas.filter_map(|agenda| self.block_agenda(*agenda)));
            }
            self.apply_all(now, blocked);
        }
    }

    fn block_agenda(&self, agenda: AgendaId) -> Option<Operation> {
        let count = u16::try_from(self.ledger.agenda(agenda)?.shape.slot_count()).ok()?;
        Some(Operation::BlockSlots(BlockSlots { agenda, first: 0, count, blocked: true }))
    }

    /// Publishes appointment slots. The first day publishes the whole bookable period, and each
    /// later call extends that period by one week.
    fn publish_agendas(&mut self, now: Moment) {
        let ahead = u16::try_from(VISIT_LATEST_SECONDS / 86_400).unwrap_or(WEEK_DAYS) + WEEK_DAYS;
        let mut operations = Vec::new();
        let all = self.scenario.establishments.iter().zip(&self.services).enumerate();
        for (index, (establishment, services)) in all {
            if self.closed_facilities.contains(&index) || establishment.patterns.is_empty() {
                continue;
            }
            let first = establishment.zone.to_local(now).date.plus_days(1);
            let (first, days) = match first {
                Some(first) if self.day > 0 => (first.plus_days(ahead - WEEK_DAYS), WEEK_DAYS),
                _ => (first, ahead),
            };
            for pattern in &establishment.patterns {
                let put = establishment.record.services.iter().zip(services);
                let service = put
                    .filter(|(put, _)| put.code == pattern.service)
                    .map(|(_, service)| *service)
                    .next();
                operations.extend(publish_operations(
                    service,
                    first,
                    days,
                    pattern,
                    establishment.zone,
                ));
            }
        }
        self.apply_all(now, operations);
    }

    pub(super) fn start_hour(&mut self, now: Moment) {
        let incarnation = self.ledger.incarnation();
        let all = self.scenario.establishments.iter().enumerate();
        let reporting = all.filter(|(index, establishment)| {
            let beds = establishment.record.services.iter().any(|put| put.profile.kind.is_bed());
            beds && !self.closed_facilities.contains(index)
                && !(self.scenario.is_silent)(self.day, *index)
        });
        let heartbeats: Vec<_> = reporting
            .map(|(index, _)| {
                let facility = self.facilities[index];
                command_as(
                    Role::Facility,
                    Operation::Heartbeat(Heartbeat { facility, incarnation }),
                )
            })
            .collect();
        if !heartbeats.is_empty() {
            self.apply(now, &heartbeats);
        }
        self.queue.schedule(now.plus_seconds(3_600), SimEvent::Hour);
    }

    pub(super) fn discharge_initial_patient(&mut self, service: ServiceId) {
        if let Some(ward) = self.wards.get_mut(&service) {
            ward.initial_patients -= 1;
            self.changed_wards.insert(service);
        }
    }

    pub(super) fn on_commitment_ended(&mut self, place: Place) {
        if let Place::Bed(service) = place {
            self.changed_wards.insert(service);
        }
    }

    /// Sends a report for each ward whose beds changed.
    pub(super) fn send_reports(&mut self, now: Moment) {
        while let Some(service) = self.changed_wards.pop_first() {
            let Some(ward) = self.wards.get_mut(&service) else { continue };
            let report = ward.report(service, &self.ledger);
            self.apply_all(now, vec![Operation::Report(report)]);
            self.schedule_planning(now, PLAN_AFTER_FREED_BED_SECONDS);
        }
    }
}

/// Returns the operations that publish the agendas for one service's schedule.
fn publish_operations(
    service: Option<ServiceId>,
    first: Option<LocalDate>,
    days: u16,
    pattern: &synthetic::WeeklySchedule,
    zone: calendar::Zone,
) -> Vec<Operation> {
    let (Some(service), Some(first)) = (service, first) else { return Vec::new() };
    let shapes = pattern.weekly.agendas(zone, first, days).expect("a facility's schedule is valid");
    let operations = shapes.into_iter().map(|shape| PublishAgenda { service, shape });
    operations.map(Operation::PublishAgenda).collect()
}
