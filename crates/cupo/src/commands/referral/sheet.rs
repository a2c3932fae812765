//! `cupo referral sheet`.

use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::referral_service_client::ReferralServiceClient;
use client::ClientError;
use client::limits::PAGE_SIZE_MAX;
use errors::Exit;
use input::files;
use ledger::model::Clues;
use output::documents::note::Note;
use output::documents::transfer;
use output::documents::transfer::{Party, TransferForm};
use output::tables;
use std::path::Path;
use zeroize::Zeroizing;

/// Writes a referral's transfer form as a PDF. The transfer note is read first, so that an invalid
/// one fails before any call.
///
/// # Errors
/// Fails if the note is invalid, a call fails, or the file cannot be written.
pub async fn run(
    context: &Context,
    id: u64,
    note: Option<&Path>,
    to: &Path,
) -> Result<Exit, CommandError> {
    let read = |file: &Path| {
        let text = Zeroizing::new(files::read_text(file, Note::BYTES_MAX)?);
        Note::parse(&text).map_err(|error| files::invalid_file_error(file, error.texts()))
    };
    let note = note.map(read).transpose()?;
    let request =
        v1::GetReferralRequest { name: Name::Referral(id).to_string(), consistency: None };
    let response = request!(context, read, ReferralServiceClient::get_referral, request)?;
    let referral = response.referral.ok_or(ClientError::IncompleteResponse { what: "referral" })?;
    let booking = fetch_booking(context, &referral).await?;
    let sender = fetch_party(context, &referral.origin).await?;
    let service = match &booking {
        Some(booking) => &booking.service,
        None => accepting_service(&referral),
    };
    let receiver = fetch_party(context, service.facility_name()).await?;
    let printed_at = api::time::timestamp(tables::now());
    let sheet = TransferForm { referral, sender, receiver, booking, note, printed_at };
    files::write_private(to, &output::drawing::pdf(&transfer::render_pages(&sheet)))?;
    Ok(Exit::Success)
}

/// Fetches the booking at the destination. Returns `None` once the referral has reached the
/// counter-referral stage, because its commitment is then the follow-up visit at the origin.
async fn fetch_booking(
    context: &Context,
    referral: &v1::Referral,
) -> Result<Option<v1::Commitment>, CommandError> {
    let Some(number) = referral.commitment.number() else { return Ok(None) };
    if referral.stage >= v1::ReferralStage::ReturnOwed as i32 {
        return Ok(None);
    }
    Ok(Some(context.get_commitment(&Name::Booking(number).to_string(), None).await?))
}

/// Returns the last service that accepted an offer, or an empty string.
fn accepting_service(referral: &v1::Referral) -> &str {
    let is_accepted = |offer: &&v1::Offer| offer.answer() == v1::OfferAnswer::Accepted;
    referral.offers.iter().rev().find(is_accepted).map_or("", |offer| offer.service.as_str())
}

/// Fetches a facility and its institution's name. Returns `None` if the resource name `name`
/// contains no valid facility code (CLUES).
pub(crate) async fn fetch_party(
    context: &Context,
    name: &str,
) -> Result<Option<Party>, CommandError> {
    let Ok(clues) = Clues::parse(name.clues()) else { return Ok(None) };
    let facility = context.get_facility(clues).await?;
    let request = v1::ListInstitutionsRequest { page_size: PAGE_SIZE_MAX, ..Default::default() };
    let page = request!(context, read, CatalogueServiceClient::list_institutions, request)?;
    let code = facility.institution.code();
    let found_institution =
        page.institutions.iter().find(|entry| entry.name == facility.institution);
    let institution = match found_institution {
        Some(entry) => format!("{} ({code})", entry.display_name),
        None => code.to_owned(),
    };
    Ok(Some(Party { facility, institution }))
}
