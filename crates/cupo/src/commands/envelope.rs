//! `cupo envelope`.

use super::credential::files::random_bytes;
use super::{CommandError, Context};
use api::names::Name;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{
    AttachEnvelopeRequest, GetFacilityRequest, PublishEnvelopeKeyRequest, ReleaseEnvelopeRequest,
    ShredEnvelopeRequest,
};
use clap::{Args, Subcommand};
use client::{ClientError, LATEST};
use errors::{Exit, LocalError};
use i18n::{localize, t};
use identity::limits::{
    ENVELOPE_BYTES_MAX, ENVELOPE_PLAINTEXT_BYTES_MAX, KEY_BYTES, KEY_FILE_BYTES_MAX,
};
use identity::{Bilingual, Destination, FacilityKey, FacilityPublicKey, OpenError, Subject};
use input::{files, values};
use ledger::model::{Clues, CommitmentId, PersonId};
use output::documents::note;
use output::documents::note::Note;
use output::{Cell, sheet};
use std::io::Write;
use std::num::NonZeroU128;
use std::path::{Path, PathBuf};
use uuid::Uuid;
use zeroize::Zeroizing;

/// Subcommands for envelopes: patient-identifying data encrypted for one facility.
#[derive(Debug, Subcommand)]
pub enum EnvelopeCommand {
    #[command(subcommand, about = localize(t!("help-envelope-key")))]
    Key(EnvelopeKey),
    #[command(about = localize(t!("help-envelope-note-sample")))]
    NoteSample,
    #[command(about = localize(t!("help-envelope-seal")))]
    Seal {
        #[arg(value_name = "FILE|-",
            help = localize(t!("help-envelope-seal-file")))]
        file: PathBuf,
        #[arg(long, value_name = "FILE",
            help = localize(t!("help-envelope-seal-key")))]
        key: Option<PathBuf>,
        /// The booking and patient that the envelope is bound to.
        #[command(flatten)]
        of: EnvelopeBinding,
        #[arg(long,
            help = localize(t!("help-envelope-seal-note")))]
        note: bool,
        #[arg(long, value_name = "FILE", help = localize(t!("help-output-file")))]
        to: PathBuf,
    },
    #[command(about = localize(t!("help-envelope-attach")))]
    Attach {
        #[arg(value_parser = values::parse_commitment_id, value_name = "BOOKING",
            help = localize(t!("help-booking-booking-number")))]
        booking: u64,
        #[arg(value_name = "FILE|-", help = localize(t!("help-encrypted-envelope")))]
        file: PathBuf,
    },
    #[command(about = localize(t!("help-envelope-release")))]
    Release {
        #[arg(value_parser = values::parse_commitment_id, value_name = "BOOKING",
            help = localize(t!("help-booking-booking-number")))]
        booking: u64,
        #[arg(long, value_name = "FILE", help = localize(t!("help-output-file")))]
        to: PathBuf,
    },
    #[command(about = localize(t!("help-envelope-open")))]
    Open {
        #[arg(value_name = "FILE|-", help = localize(t!("help-encrypted-envelope")))]
        file: PathBuf,
        #[arg(long, value_name = "FILE", help = localize(t!("help-facility-secret-key")))]
        key: PathBuf,
        /// The booking and patient that the envelope is bound to.
        #[command(flatten)]
        of: EnvelopeBinding,
    },
    #[command(about = localize(t!("help-envelope-shred")))]
    Shred {
        #[arg(value_parser = values::parse_commitment_id, value_name = "BOOKING",
            help = localize(t!("help-booking-booking-number")))]
        booking: u64,
    },
}

/// The booking and patient that an envelope is bound to, in addition to its facility.
#[derive(Clone, Copy, Debug, Args)]
pub struct EnvelopeBinding {
    #[arg(long, value_parser = values::parse_commitment_id, value_name = "BOOKING",
        help = localize(t!("help-booking-booking-number")))]
    pub booking: u64,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-person-filter")))]
    pub person: Uuid,
}

/// Subcommands for a facility's keys.
#[derive(Clone, Debug, Subcommand)]
pub enum EnvelopeKey {
    #[command(about = localize(t!("help-envelope-key-new")))]
    New {
        #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        facility: Clues,
        #[arg(long, value_name = "FILE", help = localize(t!("help-private-output-file")))]
        to: PathBuf,
    },
    #[command(about = localize(t!("help-envelope-key-publish")))]
    Publish {
        #[arg(value_name = "FILE", help = localize(t!("help-facility-secret-key")))]
        key: PathBuf,
    },
}

sheet! {
    /// The hash of a booking's envelope. The revision is empty if the envelope was only written to
    /// a file and not sent to the cluster.
    SEALED sealed_row(name: &str, sha256: &[u8], revision: Option<u64>) {
        "name" t!("column-sealed-name") => Cell::text(name);
        "sha256" t!("column-sealed-sha256") => Cell::Text(hex::encode(sha256));
        "revision" t!("column-sealed-revision") => revision.map_or(Cell::Empty, Cell::Number);
    }
}

/// Runs `cupo envelope`.
///
/// # Errors
/// Fails if a file is invalid, or a call fails or is rejected.
pub(super) async fn run(
    context: &Context,
    command: &EnvelopeCommand,
) -> Result<Exit, CommandError> {
    match command {
        EnvelopeCommand::Key(command) => run_key_command(context, command).await,
        EnvelopeCommand::NoteSample => {
            std::io::stdout().write_all(note::sample().as_bytes())?;
            Ok(Exit::Success)
        }
        EnvelopeCommand::Seal { file, key, of, note, to } => {
            let plaintext = Zeroizing::new(if *note {
                let text = Zeroizing::new(files::read_text(file, ENVELOPE_PLAINTEXT_BYTES_MAX)?);
                Note::parse(&text)
                    .map_err(|error| files::invalid_file_error(file, error.texts()))?;
                text.as_bytes().to_vec()
            } else {
                files::read_bytes(file, ENVELOPE_PLAINTEXT_BYTES_MAX)?
            });
            let key = public_key(context, key.as_deref(), of).await?;
            seal(context, &plaintext, &key, of, to)
        }
        EnvelopeCommand::Open { file, key, of } => open(file, key, of),
        EnvelopeCommand::Attach { booking, file } => attach(context, *booking, file).await,
        EnvelopeCommand::Release { booking, to } => release(context, *booking, to).await,
        EnvelopeCommand::Shred { booking } => {
            let (author, request_id) = context.author_and_request_id();
            let name = booking_name(*booking);
            let request = ShredEnvelopeRequest { name, policy_version: None, author, request_id };
            let response = request!(context, send, BookingServiceClient::shred_envelope, request)?;
            context.print_changed(&request.name, response.revision)
        }
    }
}

fn booking_name(booking: u64) -> String {
    Name::Booking(booking).to_string()
}

async fn run_key_command(context: &Context, command: &EnvelopeKey) -> Result<Exit, CommandError> {
    match command {
        EnvelopeKey::New { facility, to } => {
            let key = FacilityKey::generate(*facility, &random_bytes::<KEY_BYTES>()?);
            files::write_secret(to, key.to_text().as_bytes())?;
            writeln!(std::io::stdout(), "{}", key.public().fingerprint())?;
        }
        EnvelopeKey::Publish { key } => {
            let public = read_secret_key(key)?.public();
            let (author, request_id) = context.author_and_request_id();
            let request = PublishEnvelopeKeyRequest {
                name: Name::Facility(public.facility().as_str()).to_string(),
                public_key: public.as_bytes().to_vec().into(),
                policy_version: None,
                author,
                request_id,
            };
            request!(context, send, CatalogueServiceClient::publish_envelope_key, request)?;
            std::io::stdout().write_all(public.to_text().as_bytes())?;
        }
    }
    Ok(Exit::Success)
}

/// Reads the public key from `file` or, without a file, fetches the newest key of the booking's
/// facility. When fetching, it also checks that the booking belongs to the given person, since
/// otherwise the facility could not decrypt the envelope.
async fn public_key(
    context: &Context,
    file: Option<&Path>,
    binding: &EnvelopeBinding,
) -> Result<FacilityPublicKey, CommandError> {
    if let Some(file) = file {
        let text = files::read_text(file, KEY_FILE_BYTES_MAX)?;
        return Ok(FacilityPublicKey::parse(&text)
            .map_err(|error| files::invalid_file_error(file, error.texts()))?);
    }
    let booking = context.get_commitment(&booking_name(binding.booking), None).await?;
    if booking.person[..] != binding.person.as_bytes()[..] {
        return Err(LocalError::PatientMismatch { booking: binding.booking }.into());
    }
    let mut parts = booking.service.splitn(3, '/');
    let name: Vec<&str> = parts.by_ref().take(2).collect();
    let request = GetFacilityRequest { name: name.join("/"), consistency: LATEST };
    let response = request!(context, read, CatalogueServiceClient::get_facility, request)?;
    let facility = response.facility.ok_or(ClientError::IncompleteResponse { what: "facility" })?;
    let newest = facility
        .envelope_keys
        .first()
        .ok_or(LocalError::NoFacilityKey { facility: facility.name })?;
    let clues = Clues::parse(&newest.clues).ok();
    let key = clues
        .zip(newest.public_key[..].try_into().ok())
        .and_then(|(clues, key)| FacilityPublicKey::new(clues, key));
    Ok(key.ok_or(ClientError::IncompleteResponse { what: "envelope_keys" })?)
}

fn seal(
    context: &Context,
    plaintext: &[u8],
    public: &FacilityPublicKey,
    binding: &EnvelopeBinding,
    to: &Path,
) -> Result<Exit, CommandError> {
    let destination = destination(binding, public.facility())?;
    let sealed = identity::seal(plaintext, public, &destination, random_bytes()?)
        .map_err(|error| LocalError::impossible(error.texts()))?;
    files::write(to, &sealed.to_bytes())?;
    context
        .print_record(&SEALED, &sealed_row(&booking_name(binding.booking), &sealed.hash(), None))?;
    Ok(Exit::Success)
}

fn open(file: &Path, key: &Path, binding: &EnvelopeBinding) -> Result<Exit, CommandError> {
    let key = read_secret_key(key)?;
    let bytes = files::read_bytes(file, ENVELOPE_BYTES_MAX)?;
    let invalid = |error: OpenError| files::invalid_file_error(file, error.texts());
    let envelope = identity::Envelope::from_bytes(&bytes).map_err(invalid)?;
    let destination = destination(binding, key.public().facility())?;
    let plaintext = identity::open(&envelope, &key, &destination).map_err(invalid)?;
    std::io::stdout().write_all(&plaintext)?;
    Ok(Exit::Success)
}

async fn attach(context: &Context, booking: u64, file: &Path) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = AttachEnvelopeRequest {
        name: booking_name(booking),
        sealed: files::read_bytes(file, ENVELOPE_BYTES_MAX)?.into(),
        policy_version: None,
        author,
        request_id,
    };
    let response = request!(context, send, BookingServiceClient::attach_envelope, request)?;
    context.print_changed(&request.name, response.revision)
}

async fn release(context: &Context, booking: u64, to: &Path) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let name = booking_name(booking);
    let request =
        ReleaseEnvelopeRequest { name: name.clone(), policy_version: None, author, request_id };
    let response = request!(context, send, BookingServiceClient::release_envelope, request)?;
    files::write(to, &response.sealed)?;
    context.print_record(&SEALED, &sealed_row(&name, &response.sha256, Some(response.revision)))?;
    Ok(Exit::Success)
}

pub(super) fn read_secret_key(file: &Path) -> Result<FacilityKey, LocalError> {
    let text = Zeroizing::new(files::read_text(file, KEY_FILE_BYTES_MAX)?);
    FacilityKey::parse(&text).map_err(|error| files::invalid_file_error(file, error.texts()))
}

fn destination(binding: &EnvelopeBinding, facility: Clues) -> Result<Destination, LocalError> {
    let zero_id_error = || LocalError::impossible(t!("cli-zero-person-id"));
    let person = NonZeroU128::new(binding.person.as_u128()).ok_or_else(zero_id_error)?;
    let subject = Subject::Booking(CommitmentId(binding.booking));
    Ok(Destination { subject, facility, person: PersonId(person) })
}
