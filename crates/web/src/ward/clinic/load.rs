//! Counts the places and appointments of each practitioner on each day.

use super::period::Appointment;
use crate::components::datetime::moment;
use crate::request::error::{PageError, Required};
use api::v1::{self, CommitmentStatus as Status};
use calendar::LocalDate;
use ledger::model::Moment;
use prost_types::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

/// The practitioner or service that a row of the weekly overview is about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RowKey {
    /// A practitioner. The row covers all the services in which they work.
    Practitioner(u32),
    /// A service, for its slots that have no practitioner. The name is empty for old appointments
    /// whose slots the cluster no longer has.
    Service(String),
}

impl RowKey {
    /// Returns the row that a slot or shift counts towards.
    pub fn new(number: u32, service: &str) -> Self {
        if number == 0 { Self::Service(service.to_owned()) } else { Self::Practitioner(number) }
    }
}

/// The numbers of places and appointments of one practitioner or service on one day.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SlotCounts {
    /// The total capacity of the slots that are not closed.
    pub places: u32,
    /// The appointments and holds, except stranded ones.
    pub booked: u32,
    /// The places left in slots that have not ended, whatever their quota.
    pub free: u32,
    /// The appointments whose slots were closed.
    pub stranded: u32,
    pub has_closed_slots: bool,
}

/// One row of the weekly overview, for a practitioner or a service.
#[derive(Default)]
pub struct Row {
    pub services: BTreeSet<String>,
    /// The days that have slots or appointments.
    pub days: BTreeMap<LocalDate, SlotCounts>,
}

/// The rows of the weekly overview.
pub type Rows = BTreeMap<RowKey, Row>;

/// Returns the row of a practitioner or service, and adds the service to it.
pub fn row_for<'a>(rows: &'a mut Rows, practitioner: u32, service: &str) -> &'a mut Row {
    let row = rows.entry(RowKey::new(practitioner, service)).or_default();
    row.services.insert(service.to_owned());
    row
}

/// Counts `slots`, which must be sorted by time, and the `appointments` of the same days.
pub fn build_rows<'a>(
    slots: &[v1::Slot],
    appointments: impl IntoIterator<Item = &'a Appointment>,
    now: Moment,
    date_of: impl Fn(Timestamp) -> LocalDate,
) -> Result<Rows, PageError> {
    let mut rows = Rows::new();
    let mut taken = BTreeMap::<&str, u32>::new();
    for Appointment { booking, date, .. } in appointments {
        let row = row_for(&mut rows, booking.practitioner, &booking.service);
        let load = row.days.entry(*date).or_default();
        *(if booking.stranded { &mut load.stranded } else { &mut load.booked }) += 1;
        *taken.entry(&booking.place).or_default() += u32::from(booking.status() != Status::NoShow);
    }

    let mut latest = BTreeMap::<RowKey, (&str, Moment)>::new();
    for slot in slots {
        let start = slot.start_time.required("start_time")?;
        let end = moment(slot.end_time.required("end_time")?);
        let row = row_for(&mut rows, slot.practitioner, &slot.service);
        let load = row.days.entry(date_of(start)).or_default();
        load.has_closed_slots |= slot.blocked;

        // A practitioner who offers the same hour in two services can fill only one of them.
        let owner = RowKey::new(slot.practitioner, &slot.service);
        let overlapping = latest.get(&owner).filter(|(_, until)| moment(start) < *until);
        let is_parallel = overlapping.is_some_and(|(service, _)| *service != slot.service);
        if slot.blocked || slot.practitioner_busy || is_parallel {
            continue;
        }

        latest.insert(owner, (&slot.service, end));
        load.places += slot.capacity;
        if end > now {
            load.free += slot.capacity.saturating_sub(*taken.get(&*slot.name).unwrap_or(&0));
        }
    }
    Ok(rows)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn closed_past_and_parallel_slots_are_not_counted_as_free() {
        let at = |hour: u64| api::time::timestamp(Moment::from_seconds(hour * 3_600));
        let slot = |service: &str, hour, practitioner| v1::Slot {
            name: format!("{service}-{hour}"),
            service: service.to_owned(),
            start_time: at(hour),
            end_time: at(hour + 1),
            capacity: 2,
            practitioner,
            ..Default::default()
        };
        let closed = v1::Slot { blocked: true, ..slot("a", 11, 7) };
        let slots = [slot("a", 8, 7), slot("a", 10, 7), slot("b", 10, 7), slot("c", 10, 0), closed];
        let date = LocalDate::new(2027, 1, 5).unwrap();
        let booked = [("a-10", false), ("a-11", true)].map(|(place, stranded)| {
            let place = place.to_owned();
            let booking = v1::Commitment { place, practitioner: 7, stranded, ..Default::default() };
            Appointment { booking, start: Timestamp::default(), date }
        });
        let rows = build_rows(&slots, &booked, Moment::from_seconds(9 * 3_600), |_| date).unwrap();
        assert_eq!(
            rows[&RowKey::Practitioner(7)].days[&date],
            SlotCounts { places: 4, booked: 1, free: 1, stranded: 1, has_closed_slots: true }
        );
        assert_eq!(
            rows[&RowKey::Service("c".to_owned())].days[&date],
            SlotCounts { places: 2, free: 2, ..SlotCounts::default() }
        );
    }
}
