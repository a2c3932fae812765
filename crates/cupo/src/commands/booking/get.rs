//! `cupo booking show` and `slip`.

use crate::commands::referral::sheet;
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::consistency::Want;
use api::v1::{Commitment, CommitmentStatus, Consistency, GetBookingRequest};
use clap::Args;
use client::ClientError;
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::{files, values};
use ledger::model::Clues;
use output::documents::slip;
use output::tables;
use output::tables::schedules::{first_booking_id, patient_slot, visit_start};
use std::path::Path;

/// The argument that identifies a booking.
#[derive(Clone, Debug, Args)]
pub struct BookingArg {
    #[arg(value_parser = values::parse_commitment_id, value_name = "BOOKING",
        help = localize(t!("help-booking-booking-number")))]
    pub booking: u64,
}

/// Prints a hold or booking.
///
/// # Errors
/// Fails if it does not exist or the call fails.
pub async fn run(context: &Context, args: &BookingArg) -> Result<Exit, CommandError> {
    let name = Name::Booking(args.booking).to_string();
    let commitment = context.get_commitment(&name, None).await?;
    context.print_record(&tables::COMMITMENT, &tables::commitment(&commitment))?;
    Ok(Exit::Success)
}

/// Writes the patient's slip for an active booking as a PDF. For a teleconsultation, the slip shows
/// the facility where the patient attends.
///
/// # Errors
/// Fails if the booking is not active, a call fails, or the file cannot be written.
pub async fn write_slip(
    context: &Context,
    args: &BookingArg,
    to: &Path,
) -> Result<Exit, CommandError> {
    let name = Name::Booking(args.booking).to_string();
    let request = GetBookingRequest { name, consistency: None };
    let response = request!(context, read, BookingServiceClient::get_booking, request)?;
    let mut booking = response.commitment.unwrap_or_default();
    if booking.status() != CommitmentStatus::Booked || booking.stranded {
        let id = booking.id;
        return Err(LocalError::impossible(t!("cli-booking-inactive", id)).into());
    }
    let teleconsultation = response.teleconsultation.unwrap_or_default();
    booking.id = first_booking_id(&teleconsultation).unwrap_or(booking.id);
    if let Some(participant) = patient_slot(&booking, &teleconsultation) {
        booking.slot_start_time = visit_start(&booking, &teleconsultation);
        booking.time_zone.clone_from(&participant.time_zone);
        booking.service.clone_from(&participant.service);
    }
    let facility = booking.service.facility_name();
    let destination = sheet::fetch_party(context, facility)
        .await?
        .ok_or(ClientError::IncompleteResponse { what: "service" })?;
    files::write_private(
        to,
        &output::drawing::pdf(&slip::render_pages(&booking, &teleconsultation.sides, &destination)),
    )?;
    Ok(Exit::Success)
}

impl Context {
    /// Prints the destination facility and its phone number. Errors are ignored, because the
    /// booking has already succeeded.
    pub async fn print_destination(&self, booking: &str, revision: u64) {
        let Ok(response) = self.get_commitment(booking, Some(revision)).await else { return };
        let Ok(clues) = Clues::parse(response.service.clues()) else { return };
        if let Ok(facility) = self.get_facility(clues).await {
            let name = facility.display_name;
            let telephone = facility.telephone;
            self.print_notice(if telephone.is_empty() {
                t!("notice-destination-name", name)
            } else {
                t!("notice-destination-telephone", name, telephone)
            });
        }
    }

    /// Fetches a hold or booking as of this revision or later.
    ///
    /// # Errors
    /// Fails if it does not exist or the call fails.
    pub async fn get_commitment(
        &self,
        name: &str,
        revision: Option<u64>,
    ) -> Result<Commitment, ClientError> {
        let consistency =
            revision.map(|revision| Consistency { want: Some(Want::MinRevision(revision)) });
        let request = GetBookingRequest { name: name.to_owned(), consistency };
        let response = request!(self, read, BookingServiceClient::get_booking, request)?;
        response.commitment.ok_or(ClientError::IncompleteResponse { what: "commitment" })
    }
}
