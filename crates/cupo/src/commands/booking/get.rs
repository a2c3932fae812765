//! `cupo booking get` and `slip`.

use crate::commands::referral::sheet;
use crate::commands::{Context, Failure};
use crate::messages::Notice;
use clap::Args;
use client::ClientError;
use errors::Exit;
use errors::PeopleError;
use i18n::say;
use i18n::t;
use input::files;
use input::values;
use ledger::model::Clues;
use output::documents::slip;
use output::tables;
use output::tables::schedules::{first_number, patients_side, visit_start};
use std::path::Path;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::consistency::Want;
use wire::v1::{Commitment, CommitmentStatus, Consistency, GetBookingRequest};

/// The argument that identifies a booking.
#[derive(Clone, Debug, Args)]
pub struct Booked {
    #[arg(value_parser = values::commitment, value_name = "BOOKING",
        help = say(t!("help-booking-number")))]
    pub booking: u64,
}

/// Prints a hold or booking.
///
/// # Errors
/// Fails if it does not exist or the call fails.
pub async fn run(context: &Context, booked: &Booked) -> Result<Exit, Failure> {
    let name = format!("bookings/{}", booked.booking);
    let commitment = context.commitment(&name, None).await?;
    context.thing(&tables::COMMITMENT, &tables::commitment(&commitment))?;
    Ok(Exit::Done)
}

/// Writes the slip of an active booking as a PDF. For a teleconsultation, it shows the patient's
/// location.
///
/// # Errors
/// Fails if the booking is not active, a call fails, or the file cannot be written.
pub async fn slip(context: &Context, booked: &Booked, to: &Path) -> Result<Exit, Failure> {
    let name = format!("bookings/{}", booked.booking);
    let request = GetBookingRequest { name, consistency: None };
    let found = asked!(context, read, BookingServiceClient::get_booking, request)?;
    let mut booking = found.commitment.unwrap_or_default();
    if booking.status() != CommitmentStatus::Booked || booking.stranded {
        let id = booking.id;
        return Err(PeopleError::impossible(t!("cli-booking-not-stand-hour", id)).into());
    }
    let remote = found.teleconsultation.unwrap_or_default();
    booking.id = first_number(&remote).unwrap_or(booking.id);
    if let Some(side) = patients_side(&booking, &remote) {
        booking.slot_start_time = visit_start(&booking, &remote);
        booking.time_zone.clone_from(&side.time_zone);
        booking.service.clone_from(&side.service);
    }
    let facility = booking.service.split_once("/services/").map_or("", |(facility, _)| facility);
    let at = sheet::party(context, facility).await?;
    let at = at.ok_or(ClientError::Incomplete { what: "service" })?;
    files::write_private(to, &output::drawing::pdf(&slip::pages(&booking, &remote.sides, &at)))?;
    Ok(Exit::Done)
}

impl Context {
    /// Prints the destination facility and its phone number. Errors are ignored, because the
    /// booking has already succeeded.
    pub async fn tell_destination(&self, booking: &str, revision: u64) {
        let Ok(found) = self.commitment(booking, Some(revision)).await else { return };
        let Some(Ok(clues)) = found.service.split('/').nth(1).map(Clues::parse) else { return };
        if let Ok(facility) = self.facility(clues).await {
            let (name, telephone) = (facility.display_name, facility.telephone);
            Notice::Destination { name, telephone }.tell(self.language);
        }
    }

    /// Fetches a hold or booking as of this revision or later.
    ///
    /// # Errors
    /// Fails if it does not exist or the call fails.
    pub async fn commitment(
        &self,
        name: &str,
        revision: Option<u64>,
    ) -> Result<Commitment, ClientError> {
        let consistency =
            revision.map(|revision| Consistency { want: Some(Want::MinRevision(revision)) });
        let request = GetBookingRequest { name: name.to_owned(), consistency };
        let found = asked!(self, read, BookingServiceClient::get_booking, request)?;
        found.commitment.ok_or(ClientError::Incomplete { what: "commitment" })
    }
}
