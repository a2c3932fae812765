//! The sample ward that the client reports, and the desk that books its beds.

use crate::DemoError;
use crate::bootstrap::{check_outcomes, new_session};
use crate::people::{DESK_AUTHOR, OPERATOR};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::{self, Capacity};
use client::import::{import_batch, put_institutions};
use client::{ClientError, LATEST, Session, call};
use ledger::model::{BedArea, BedType, Moment, ServiceKind};
use ledger::operations::{PutFacility, PutService};
use uuid::Uuid;

/// The sample hospital.
pub const CLUES: &str = "OCIMB900001";

/// The ward's beds, all of which are empty.
pub const BEDS: u32 = 10;

const SERVICE_CODE: &str = "general";

/// The age of the count that opens the ward. Any count of the client's is then newer, even one
/// from a census file, which the agent dates half an hour back.
const FIRST_COUNT_AGE_SECONDS: u64 = 3_600;

/// Returns the ward's resource name.
pub fn name() -> String {
    format!("facilities/{CLUES}/services/{SERVICE_CODE}")
}

/// A live hold or booking.
#[derive(Clone, Debug)]
pub struct Booking {
    /// Its resource name.
    pub name: String,
    /// Its number in the ward.
    pub number: u64,
    /// Its fencing token.
    pub fencing: u64,
}

/// The ward, with the bookings that the check has made.
pub struct TestWard {
    session: Session,
    /// The live holds and bookings, oldest first.
    pub live: Vec<Booking>,
    /// The booking that was cancelled last.
    cancelled: Option<Booking>,
    /// The highest number that a booking has had.
    granted: u64,
}

impl TestWard {
    /// Registers the hospital, and counts its beds so that one can be booked without the client.
    pub async fn register(addresses: &[String]) -> Result<Self, DemoError> {
        let session = new_session(addresses)?;
        let kind = ServiceKind::Bed(BedType::standard(BedArea::General));
        let services = vec![PutService::new(SERVICE_CODE, kind).with_beds(BEDS)];
        let hospital = PutFacility::example(CLUES, services);
        put_institutions(&session, &[hospital.profile.institution].into()).await?;
        check_outcomes(&import_batch(&session, &[&hospital], false).await?, &[])?;

        let counted = output::tables::now().seconds() - FIRST_COUNT_AGE_SECONDS;
        let count = v1::WardCount {
            name: name(),
            beds: Some(v1::BedCount { free: BEDS, ..Default::default() }),
            counted_time: api::time::timestamp(Moment::from_seconds(counted)),
            ..Default::default()
        };
        let request = v1::ReportCapacityRequest {
            counts: vec![count],
            author: Some(OPERATOR),
            request_id: Uuid::now_v7().to_string(),
            policy_version: None,
        };
        let response = session.send(call!(CapacityServiceClient::report_capacity, request)).await?;
        let outcomes: Vec<_> = response.wards.into_iter().filter_map(|it| it.outcome).collect();
        check_outcomes(&outcomes, &[])?;

        Ok(Self { session, live: Vec::new(), cancelled: None, granted: 0 })
    }

    /// Reads the cluster's record of the ward.
    pub async fn capacity(&self) -> Result<Capacity, ClientError> {
        let request = v1::GetCapacityRequest { name: name(), consistency: LATEST };
        let response = self.session.read(call!(CapacityServiceClient::get_capacity, request));
        response.await?.capacity.ok_or(ClientError::IncompleteResponse { what: "capacity" })
    }

    pub async fn book(&mut self) -> Result<(), ClientError> {
        let request = v1::BookRequest {
            legs: one_bed(),
            author: Some(DESK_AUTHOR),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        let response = self.session.send(call!(BookingServiceClient::book, request)).await?;
        self.add(response)
    }

    pub async fn hold(&mut self) -> Result<(), ClientError> {
        let request = v1::CreateHoldRequest {
            legs: one_bed(),
            hold_seconds: 600,
            author: Some(DESK_AUTHOR),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        let response = self.session.send(call!(BookingServiceClient::create_hold, request)).await?;
        self.add(response)
    }

    /// Confirms the hold that was made last.
    pub async fn confirm(&mut self) -> Result<(), ClientError> {
        let hold = self.live.last_mut().expect("the script holds a bed first");
        let request = v1::ConfirmHoldRequest {
            name: hold.name.clone(),
            fencing: hold.fencing,
            author: Some(DESK_AUTHOR),
            request_id: Uuid::now_v7().to_string(),
            policy_version: None,
        };
        self.session.send(call!(BookingServiceClient::confirm_hold, request)).await?;
        hold.name = hold.name.replace("holds/", "bookings/");
        Ok(())
    }

    /// Cancels the oldest booking, and returns it.
    pub async fn cancel(&mut self) -> Result<Booking, ClientError> {
        let booking = self.live.remove(0);
        let request = v1::CancelBookingRequest {
            name: booking.name.clone(),
            author: Some(DESK_AUTHOR),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        self.session.send(call!(BookingServiceClient::cancel_booking, request)).await?;
        self.cancelled = Some(booking.clone());
        Ok(booking)
    }

    /// Restores the booking that was cancelled last.
    pub async fn undo_cancellation(&mut self) -> Result<(), ClientError> {
        let booking = self.cancelled.take().expect("the script cancels a booking first");
        let request = v1::CorrectBookingRequest {
            name: booking.name.clone(),
            recorded: v1::CommitmentStatus::Cancelled.into(),
            reason: "sample mistake".into(),
            author: Some(DESK_AUTHOR),
            request_id: Uuid::now_v7().to_string(),
            policy_version: None,
        };
        self.session.send(call!(BookingServiceClient::correct_booking, request)).await?;

        // It gets a new number if a report has counted its bed as free.
        let last_number = self.capacity().await?.last_number;
        let number = if last_number > self.granted { last_number } else { booking.number };
        self.granted = last_number;
        self.live.push(Booking { number, ..booking });
        Ok(())
    }

    fn add(&mut self, response: v1::GrantResponse) -> Result<(), ClientError> {
        let grant = response.grants.into_iter().next();
        let name = grant.ok_or(ClientError::IncompleteResponse { what: "grants" })?.name;
        self.granted += 1;
        self.live.push(Booking { name, number: self.granted, fencing: response.fencing });
        Ok(())
    }
}

fn one_bed() -> Vec<v1::Leg> {
    let place = v1::Place { place: Some(v1::place::Place::Name(name())) };
    vec![v1::Leg { candidates: vec![place] }]
}
