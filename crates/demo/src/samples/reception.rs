//! A simulated receptionist, who keeps the clinic's agenda busy and records its patients' visits.

use super::clinic::{SERVICE_CODE, WALK_IN_CODE, book};
use super::patients::new_patient;
use super::staff::{RECEPTIONIST, job_author};
use super::{facility_name, request_id};
use crate::bootstrap::slot_number;
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::capacity_service_client::CapacityServiceClient as Capacities;
use api::v1::details_service_client::DetailsServiceClient as Details;
use api::v1::{self, CommitmentStatus as Status, Job};
use client::{ClientError, Session, call};
use futures::future::{join_all, try_join_all};
use std::collections::BTreeSet;
use std::time::Duration;
use synthetic::{Establishment, SeededRng};

/// The percentage of slots to book in each of the next periods of 24 hours.
const BOOKED_PERCENT: [u32; 7] = [70, 70, 60, 55, 45, 35, 25];

/// The bookings of the first round, which fill about a day, and of each later one.
const FIRST_ROUND_BOOKINGS: usize = 80;
const ROUND_BOOKINGS: usize = 20;

/// The walk-in patients of a new demo. All but the last three have had their slot.
const WALK_INS: u16 = 14;
const WALK_IN_SECONDS: u32 = 15 * 60;

const ROUND_INTERVAL: Duration = Duration::from_secs(20);

/// How long before their slot patients arrive, and how long after it they count as absent.
const MARGIN_SECONDS: i64 = 20 * 60;

/// One in this many patients does not come.
const ABSENCE_ODDS: u64 = 8;

pub(super) struct Reception<'a> {
    session: &'a Session,
    /// A session at the hospital's counter, which may book the slots of the shift in progress.
    counter: &'a Session,
    facility: String,
    /// The slots that were booked once. Those that a visitor frees stay free.
    filled: BTreeSet<u64>,
    seed: u64,
}

impl<'a> Reception<'a> {
    pub fn new(
        session: &'a Session,
        counter: &'a Session,
        hospital: &Establishment,
        seed: u64,
    ) -> Self {
        Self { session, counter, facility: facility_name(hospital), filled: BTreeSet::new(), seed }
    }

    /// Fills the day, as if the clinic had been at work for hours.
    pub async fn start(&mut self) -> Result<(), ClientError> {
        match self.book_walk_ins().await {
            // An earlier demo on the same data has already filled these hours.
            Err(error) if error.reason() == Some(v1::ErrorReason::AgendaOverlaps) => {}
            result => result?,
        }
        self.book_patients(FIRST_ROUND_BOOKINGS).await?;
        self.record_visits().await
    }

    /// Publishes and fills an agenda, because a new schedule has no slots in the past.
    async fn book_walk_ins(&self) -> Result<(), ClientError> {
        let step = i64::from(WALK_IN_SECONDS);
        let seconds =
            (output::tables::now().seconds() as i64 / step + 3 - i64::from(WALK_INS)) * step;
        let shape = Some(v1::AgendaShape {
            start_time: Some(prost_types::Timestamp { seconds, nanos: 0 }),
            step_seconds: WALK_IN_SECONDS,
            length_seconds: WALK_IN_SECONDS,
            columns: WALK_INS.into(),
            row_seconds: 86_400,
            rows: 1,
            capacity: 1,
        });
        let service = format!("{}/services/{WALK_IN_CODE}", self.facility);
        let published = send!(
            self.counter,
            RECEPTIONIST,
            Capacities::publish_agenda,
            PublishAgendaRequest { service, shape }
        )?;

        let slots = (0..WALK_INS).map(|index| slot_number(published.agenda, index));
        try_join_all(slots.map(|slot| self.book_patient(slot))).await.map(drop)
    }

    /// Keeps working. The next round makes up for one that fails.
    pub async fn run(mut self) {
        drop(self.import_sheet().await);
        loop {
            tokio::time::sleep(ROUND_INTERVAL).await;
            drop(self.book_patients(ROUND_BOOKINGS).await);
            drop(self.record_visits().await);
        }
    }

    /// Imports a few later appointments, so that a visitor finds an import to undo.
    async fn import_sheet(&self) -> Result<(), ClientError> {
        let request = v1::ListSlotsRequest {
            parent: format!("{}/services/{SERVICE_CODE}", self.facility),
            page_size: client::limits::PAGE_SIZE_MAX,
            ..Default::default()
        };
        let listed = self.counter.read(call!(Capacities::list_slots, request)).await?;

        let names = ["Irma Muestra Libreta", "Joel Ejemplo Libreta"];
        let rows = listed
            .slots
            .iter()
            .rev()
            .zip(names)
            .map(|(slot, name)| v1::AppointmentRow {
                start_time: slot.start_time,
                service: slot.service.clone(),
                details: Some(v1::PersonDetails {
                    full_name: name.to_owned(),
                    ..Default::default()
                }),
                ..Default::default()
            })
            .collect();
        let parent = self.facility.clone();
        send!(
            self.counter,
            RECEPTIONIST,
            Bookings::import_appointments,
            ImportAppointmentsRequest { parent, rows }
        )?;
        Ok(())
    }

    async fn book_patients(&mut self, count: usize) -> Result<(), ClientError> {
        let request = v1::ListSlotsRequest {
            parent: format!("{}/services/{SERVICE_CODE}", self.facility),
            page_size: client::limits::PAGE_SIZE_MAX,
            ..Default::default()
        };
        let listed = self.counter.read(call!(Capacities::list_slots, request)).await?;

        let now = output::tables::now().seconds() as i64;
        let wanted = listed.slots.iter().filter_map(|slot| {
            let days = (slot.start_time?.seconds - now) / 86_400;
            let percent = *BOOKED_PERCENT.get(days as usize)?;
            SeededRng::new(self.seed, slot.number).percent_chance(percent).then_some(slot.number)
        });
        let slots: Vec<_> = wanted.filter(|slot| self.filled.insert(*slot)).take(count).collect();
        for group in slots.chunks(ROUND_BOOKINGS) {
            try_join_all(group.iter().map(|slot| self.book_patient(*slot))).await?;
        }
        Ok(())
    }

    async fn book_patient(&self, slot: u64) -> Result<(), ClientError> {
        book(self.counter, RECEPTIONIST, new_patient(self.session).await?, slot).await;
        Ok(())
    }

    /// Advances the receptionist's own appointments. Those of a visitor are left to them.
    async fn record_visits(&self) -> Result<(), ClientError> {
        let want = Some(v1::consistency::Want::Linearizable(true));
        let request = v1::ListBookingsRequest {
            parent: self.facility.clone(),
            page_size: client::limits::PAGE_SIZE_MAX,
            consistency: Some(v1::Consistency { want }),
            ..Default::default()
        };
        let listed = self.session.read(call!(Bookings::list_bookings, request)).await?;
        let own = listed.commitments.iter().filter(|visit| visit.author == Some(RECEPTIONIST));
        join_all(own.map(|visit| self.record_visit(visit))).await.into_iter().collect()
    }

    async fn record_visit(&self, visit: &v1::Commitment) -> Result<(), ClientError> {
        let Some((start, end)) = visit.slot_start_time.zip(visit.slot_end_time) else {
            return Ok(());
        };
        let now = output::tables::now().seconds() as i64;
        let counter = self.counter;
        let name = visit.name.clone();
        let is_expected = visit.status() == Status::Booked;
        if is_expected && visit.id.is_multiple_of(ABSENCE_ODDS) {
            if now >= end.seconds + MARGIN_SECONDS {
                send!(
                    counter,
                    RECEPTIONIST,
                    Bookings::record_no_show,
                    RecordNoShowRequest { name }
                )?;
            }
            return Ok(());
        }

        if is_expected && now >= start.seconds - MARGIN_SECONDS {
            let name = name.clone();
            send!(counter, RECEPTIONIST, Bookings::record_arrival, RecordArrivalRequest { name })?;
        }
        if now >= end.seconds {
            // This read gives the auditor something to see.
            let job = if visit.study.is_empty() { Job::ClinicDoctor } else { Job::Laboratory };
            let author = job_author(job);
            let names = vec![name.clone()];
            let request = v1::GetPatientsRequest { names, author: Some(author), consistency: None };
            self.session.read(call!(Details::get_patients, request)).await?;
            send!(
                counter,
                RECEPTIONIST,
                Bookings::record_fulfilment,
                RecordFulfilmentRequest { name }
            )?;
        }
        Ok(())
    }
}
