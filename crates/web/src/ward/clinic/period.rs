//! Fetches a facility's schedules, and its slots and appointments on a range of days.

use crate::components::datetime;
use crate::components::staff::{FacilityLabels, StaffNames};
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ward::fetch_active_bookings;
use api::Order as _;
use api::v1::commitment_change::Kind as Change;
use api::v1::event::Happening;
use api::v1::service_kind::Kind;
use api::v1::{self, CommitmentStatus as Status};
use calendar::schedule::moment_at_minute;
use calendar::{LocalDate, Zone};
use i18n::t;
use ledger::model::Day;
use output::edits::Labels as _;
use prost_types::Timestamp;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// The user's facility, with the names of its practitioners.
pub struct Clinic<'a> {
    pub context: &'a RequestContext<'a>,
    pub facility: v1::Facility,
    /// The current date at the facility.
    pub today: LocalDate,
    pub zone: Zone,
    names: StaffNames,
}

/// A hold or booking of a slot.
pub struct Appointment {
    pub booking: v1::Commitment,
    pub start: Timestamp,
    /// The date of `start` at the facility.
    pub date: LocalDate,
}

/// A facility's appointments, sorted by time.
pub struct Appointments {
    pub all: Vec<Appointment>,
    /// Whether the ended ones are missing, because the history is unavailable. The clinic must keep
    /// working meanwhile, so pages show a warning instead of failing.
    pub lacks_ended: bool,
}

/// A range of local days.
pub type Period = RangeInclusive<LocalDate>;

/// Returns the date `days` later, or earlier if `days` is negative.
pub fn add_days(date: LocalDate, days: i16) -> LocalDate {
    LocalDate::from_day(Day(date.day_number().0.saturating_add_signed(days)))
}

/// Fetches a facility's schedules.
pub async fn fetch_schedules(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    consistency: Option<v1::Consistency>,
) -> Result<v1::GetSchedulesResponse, PageError> {
    let parent = facility.name.clone();
    rpc!(context, Capacities.get_schedules(GetSchedulesRequest { parent, consistency }))
}

impl<'a> Clinic<'a> {
    /// Fetches the user's facility.
    pub async fn fetch(context: &'a RequestContext<'a>) -> Result<Self, PageError> {
        let consistency = context.read_consistency().or(allow_stale());
        let facility = context.facility_at(&context.caller.facility, consistency).await?;
        let names = context.fetch_staff_names(vec![facility.name.clone()]).await;
        let zone = datetime::zone(&facility.time_zone);
        Ok(Self { context, facility, names, today: zone.to_local(context.now).date, zone })
    }

    /// Parses a date. Without one, returns today.
    pub fn parse_date(&self, text: Option<&str>) -> Result<LocalDate, PageError> {
        let date = text.map_or(Some(self.today), |text| LocalDate::parse(text.trim()).ok());
        // `add_days` supports a narrower range than `LocalDate`.
        date.filter(|date| add_days(*date, 0) == *date)
            .ok_or_else(|| self.context.input_error(t!("web-clinic-date-invalid")))
    }

    /// Returns the facility's date at a time.
    pub fn date_of(&self, time: Timestamp) -> LocalDate {
        self.zone.to_local(datetime::moment(time)).date
    }

    /// Iterates over the open services that offer appointments rather than beds.
    pub fn services(&self) -> impl Iterator<Item = &v1::Service> {
        let all = self.facility.services.iter();
        all.filter(|service| !is_ward(service) && service.status() != v1::ServiceStatus::Closed)
    }

    /// Returns a service's label, with its code if the facility has several of its kind.
    pub fn service_label(&self, service: &str) -> String {
        self.context.service_label(&self.facility, service)
    }

    /// Returns a practitioner's name and room, if either is recorded.
    pub fn practitioner(&self, number: u32) -> Option<&v1::DisplayName> {
        self.names.practitioner(&self.facility.name, number)
    }

    /// Returns a practitioner's name or, if they have none, their staff number.
    pub fn practitioner_label(&self, number: u32) -> String {
        self.labels().practitioner(number)
    }

    /// Returns the facility's labels for descriptions of edits.
    pub fn labels(&self) -> FacilityLabels<'_> {
        let Self { context, facility, names, .. } = self;
        FacilityLabels { context, facility: Some(facility), names, zone: &facility.time_zone }
    }

    /// Names the practitioner of a slot or booking or, if it has none, its service.
    pub fn host_label(&self, practitioner: u32, service: &str) -> String {
        match practitioner {
            0 => self.service_label(service),
            number => self.practitioner_label(number),
        }
    }

    /// Fetches the schedules of the open services.
    pub async fn schedules(&self) -> Result<Vec<v1::Schedule>, PageError> {
        let consistency = self.context.read_consistency();
        let mut all = fetch_schedules(self.context, &self.facility, consistency).await?.schedules;
        all.retain(|schedule| self.services().any(|service| service.name == schedule.service));
        Ok(all)
    }

    /// Fetches all slots of these services in a period, sorted by time.
    pub async fn slots(
        &self,
        services: BTreeSet<&String>,
        period: &Period,
    ) -> Result<Vec<v1::Slot>, PageError> {
        let mut all = Vec::new();
        for service in services.into_iter().filter(|service| !service.is_empty()) {
            all.extend(rpc_list!(
                self.context,
                Capacities
                    .list_slots(ListSlotsRequest {
                        parent: service.clone(),
                        earliest_time: self.time_at(*period.start(), 0),
                        latest_time: self.time_at(add_days(*period.end(), 1), 0),
                        show_full: true,
                        consistency: self.context.read_consistency(),
                    })
                    .slots
            ));
        }

        all.order_by_key(|slot| (slot.start_time.map(datetime::moment), slot.number));
        Ok(all)
    }

    /// Fetches the active holds and bookings, whatever their date.
    pub async fn active_bookings(&self) -> Result<Vec<v1::Commitment>, PageError> {
        fetch_active_bookings(self.context, self.context.read_consistency()).await
    }

    /// Fetches a day's holds and bookings, and those of other days that need attention.
    pub async fn bookings_on(&self, date: LocalDate) -> Result<Vec<v1::Commitment>, PageError> {
        Ok(rpc_list!(
            self.context,
            Bookings
                .list_bookings(ListBookingsRequest {
                    parent: self.facility.name.clone(),
                    consistency: self.context.read_consistency(),
                    earliest_time: self.time_at(date, 0),
                    latest_time: self.time_at(add_days(date, 1), 0),
                    include_unresolved: true,
                })
                .commitments
        ))
    }

    /// Returns the appointments among these bookings.
    pub fn appointments(&self, bookings: impl IntoIterator<Item = v1::Commitment>) -> Appointments {
        let dated = bookings.into_iter().filter_map(|booking| {
            let start = booking.slot_start_time?;
            Some(Appointment { booking, start, date: self.date_of(start) })
        });

        let mut all: Vec<_> = dated.collect();
        all.order_by_key(|it| (it.start.seconds, it.booking.id));
        Appointments { all, lacks_ended: false }
    }

    /// Returns the appointments among `active`, and those of `period` that ended with an outcome.
    pub async fn with_ended(
        &self,
        active: Vec<v1::Commitment>,
        period: Period,
    ) -> Result<Appointments, PageError> {
        // An outcome can be recorded at most one day before its appointment.
        let period = *period.start()..=add_days(self.today, 1).min(*period.end());
        if period.is_empty() {
            return Ok(self.appointments(active));
        }

        match Box::pin(self.fetch_ended(&period, active.iter().map(|it| it.id).collect())).await {
            Err(error) if error.reason() == Some(v1::ErrorReason::HistoryUnavailable) => {
                Ok(Appointments { lacks_ended: true, ..self.appointments(active) })
            }
            ended => Ok(self.appointments(active.into_iter().chain(ended?))),
        }
    }

    async fn fetch_ended(
        &self,
        period: &Period,
        active: BTreeSet<u64>,
    ) -> Result<Vec<v1::Commitment>, PageError> {
        let context = self.context;
        let by = Some(v1::list_booking_history_request::By::FacilityTimes(v1::FacilityTimes {
            facility: self.facility.name.clone(),
            start_time: self.time_at(*period.start(), 0),
            end_time: self.time_at(add_days(*period.end(), 1), 0),
        }));
        let histories = rpc_list!(
            context,
            Bookings.list_booking_history(ListBookingHistoryRequest { by: by.clone() }).histories
        );

        let mut ended = Vec::new();
        for history in histories.iter().filter(|history| !active.contains(&history.id)) {
            if let Some(booking) = rebuild_ended_booking(history) {
                ended.push(booking);
            } else {
                // The history lags, so it may not yet have an outcome that was just recorded.
                let current = context.fetch_booking(&history.name, context.read_consistency());
                let current = context.optional(t!("web-unavailable-ended"), current.await);
                ended.extend(current.and_then(|response| response.commitment));
            }
        }
        let outcomes = [Status::Fulfilled, Status::NoShow, Status::Unreported];
        ended.retain(|booking| booking.number == 0 && outcomes.contains(&booking.status()));

        // Events lack the practitioner and the end, which the slot has.
        let slots = self.slots(ended.iter().map(|it| &it.service).collect(), period).await?;
        let slots: BTreeMap<_, _> = slots.iter().map(|slot| (&slot.name, slot)).collect();
        for booking in &mut ended {
            if let Some(slot) = slots.get(&booking.place) {
                booking.practitioner = slot.practitioner;
                booking.slot_end_time = slot.end_time;
            }
        }
        Ok(ended)
    }

    /// Returns the time of a minute of a local day.
    pub fn time_at(&self, date: LocalDate, minute: u32) -> Option<Timestamp> {
        let moment = moment_at_minute(self.zone, date.day_number(), minute.try_into().ok()?);
        api::time::timestamp(moment.ok()?)
    }
}

/// Returns whether `next` is the part of a long visit that follows `booking`.
pub fn continues(booking: &v1::Commitment, next: &v1::Commitment) -> bool {
    let group = |it: &v1::Commitment| it.id - u64::from(it.joint_index);
    group(booking) == group(next)
        && booking.service == next.service
        && booking.practitioner == next.practitioner
        && booking.slot_end_time == next.slot_start_time
}

/// Returns whether a service has beds instead of appointments.
pub fn is_ward(service: &v1::Service) -> bool {
    matches!(service.kind.and_then(|kind| kind.kind), Some(Kind::Bed(_)))
}

/// Rebuilds an ended booking from its events. Returns `None` if the booking has not ended, or its
/// end was undone.
fn rebuild_ended_booking(history: &v1::BookingHistory) -> Option<v1::Commitment> {
    let (event, change) = history.events.iter().rev().find_map(|event| {
        let Happening::Commitment(change) = event.happening.as_ref()? else { return None };
        matches!(change.kind(), Change::Ended | Change::Corrected).then_some((event, change))
    })?;
    (change.kind() == Change::Ended).then(|| v1::Commitment {
        number: change.number,
        name: history.name.clone(),
        id: history.id,
        place: change.place.clone(),
        service: change.service.clone(),
        status: change.status,
        end_time: event.time,
        slot_start_time: change.slot_start_time,
        person: change.person.clone(),
        time_zone: event.time_zone.clone(),
        ..Default::default()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ended_booking_is_rebuilt_unless_undone() {
        let missed = (Change::Ended, Status::NoShow);
        let undone = (Change::Corrected, Status::Booked);
        for (changes, expected) in [
            (&[missed][..], Some(Status::NoShow)),
            (&[missed, undone], None),
            (&[missed, undone, (Change::Ended, Status::Fulfilled)], Some(Status::Fulfilled)),
            (&[(Change::Granted, Status::Booked)], None),
        ] {
            let events = changes.iter().map(|&(kind, status)| {
                let kind = kind.into();
                let status = status.into();
                let change = v1::CommitmentChange { kind, status, ..Default::default() };
                let happening = Some(Happening::Commitment(change));
                v1::Event { happening, ..Default::default() }
            });
            let history = v1::BookingHistory { events: events.collect(), ..Default::default() };
            let status = rebuild_ended_booking(&history).map(|booking| booking.status());
            assert_eq!(status, expected, "{changes:?}");
        }
    }
}
