//! `cupo envelope`.

use super::credential::files::fresh;
use super::{Context, Failure};
use clap::{Args, Subcommand};
use client::ClientError;
use errors::Exit;
use errors::PeopleError;
use i18n::say;
use i18n::t;
use identity::limits::{
    ENVELOPE_BYTES_MAX, ENVELOPE_PLAINTEXT_BYTES_MAX, KEY_BYTES, KEY_FILE_BYTES_MAX,
};
use identity::{Destination, FacilityKey, FacilityPublicKey, OpenError, Spanish};
use input::files;
use input::values;
use ledger::model::{Clues, CommitmentId, PersonId};
use output::Cell;
use output::documents::note;
use output::documents::note::Note;
use output::sheet;
use std::io::Write;
use std::num::NonZeroU128;
use std::path::{Path, PathBuf};
use uuid::Uuid;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::catalogue_service_client::CatalogueServiceClient;
use wire::v1::consistency::Want;
use wire::v1::{
    AttachEnvelopeRequest, Consistency, GetFacilityRequest, PublishEnvelopeKeyRequest,
    ReleaseEnvelopeRequest, ShredEnvelopeRequest,
};
use zeroize::Zeroizing;

/// Subcommands for envelopes: patient-identifying data encrypted for one facility.
#[derive(Debug, Subcommand)]
pub enum Envelope {
    #[command(subcommand, about = say(t!("help-envelope-key")))]
    Key(EnvelopeKey),
    #[command(about = say(t!("help-envelope-note-sample")))]
    NoteSample,
    #[command(about = say(t!("help-envelope-seal")))]
    Seal {
        #[arg(value_name = "FILE|-",
            help = say(t!("help-envelope-seal-file")))]
        file: PathBuf,
        #[arg(long, value_name = "FILE",
            help = say(t!("help-envelope-seal-key")))]
        key: Option<PathBuf>,
        /// The booking and patient that the envelope is bound to.
        #[command(flatten)]
        of: EnvelopeOf,
        #[arg(long,
            help = say(t!("help-envelope-seal-note")))]
        note: bool,
        #[arg(long, value_name = "FILE", help = say(t!("help-output-file")))]
        to: PathBuf,
    },
    #[command(about = say(t!("help-envelope-attach")))]
    Attach {
        #[arg(value_parser = values::commitment, value_name = "BOOKING",
            help = say(t!("help-booking-number")))]
        booking: u64,
        #[arg(value_name = "FILE|-", help = say(t!("help-encrypted-envelope")))]
        file: PathBuf,
    },
    #[command(about = say(t!("help-envelope-release")))]
    Release {
        #[arg(value_parser = values::commitment, value_name = "BOOKING",
            help = say(t!("help-booking-number")))]
        booking: u64,
        #[arg(long, value_name = "FILE", help = say(t!("help-output-file")))]
        to: PathBuf,
    },
    #[command(about = say(t!("help-envelope-open")))]
    Open {
        #[arg(value_name = "FILE|-", help = say(t!("help-encrypted-envelope")))]
        file: PathBuf,
        #[arg(long, value_name = "FILE", help = say(t!("help-facility-secret-key")))]
        key: PathBuf,
        /// The booking and patient that the envelope is bound to.
        #[command(flatten)]
        of: EnvelopeOf,
    },
    #[command(about = say(t!("help-envelope-shred")))]
    Shred {
        #[arg(value_parser = values::commitment, value_name = "BOOKING",
            help = say(t!("help-booking-number")))]
        booking: u64,
    },
}

/// The booking and patient that an envelope is bound to, in addition to its facility.
#[derive(Clone, Copy, Debug, Args)]
pub struct EnvelopeOf {
    #[arg(long, value_parser = values::commitment, value_name = "BOOKING",
        help = say(t!("help-booking-number")))]
    pub booking: u64,
    #[arg(long, value_parser = values::person, value_name = "UUID", help = say(t!("help-person")))]
    pub person: Uuid,
}

/// Subcommands for a facility's keys.
#[derive(Clone, Debug, Subcommand)]
pub enum EnvelopeKey {
    #[command(about = say(t!("help-envelope-key-new")))]
    New {
        #[arg(long, value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-clues-present")))]
        facility: Clues,
        #[arg(long, value_name = "FILE", help = say(t!("help-new-output-file-readable")))]
        to: PathBuf,
    },
    #[command(about = say(t!("help-envelope-key-publish")))]
    Publish {
        #[arg(value_name = "FILE", help = say(t!("help-facility-secret-key")))]
        key: PathBuf,
    },
}

sheet! {
    /// A booking's envelope. One that was only written to a file has no revision.
    SEALED written(name: &str, sha256: &[u8], revision: Option<u64>) {
        "name" t!("column-sealed-name") => Cell::text(name);
        "sha256" t!("column-sealed-sha256") => Cell::Text(audit::hexadecimal(sha256));
        "revision" t!("column-sealed-revision") => revision.map_or(Cell::Nothing, Cell::Number);
    }
}

/// Runs `cupo envelope`.
///
/// # Errors
/// Fails if a file is invalid, or a call fails or is rejected.
pub(super) async fn run(context: &Context, about: &Envelope) -> Result<Exit, Failure> {
    match about {
        Envelope::Key(about) => key(context, about).await,
        Envelope::NoteSample => {
            std::io::stdout().write_all(note::sample().as_bytes())?;
            Ok(Exit::Done)
        }
        Envelope::Seal { file, key, of, note, to } => {
            let plaintext = Zeroizing::new(if *note {
                let text = Zeroizing::new(files::text(file, ENVELOPE_PLAINTEXT_BYTES_MAX)?);
                Note::parse(&text).map_err(|error| files::ill(file, error.texts()))?;
                text.as_bytes().to_vec()
            } else {
                files::bytes(file, ENVELOPE_PLAINTEXT_BYTES_MAX)?
            });
            let key = public_key(context, key.as_deref(), of).await?;
            seal(context, &plaintext, &key, of, to)
        }
        Envelope::Open { file, key, of } => open(file, key, of),
        Envelope::Attach { booking, file } => attach(context, *booking, file).await,
        Envelope::Release { booking, to } => release(context, *booking, to).await,
        Envelope::Shred { booking } => {
            let (author, request_id) = context.said();
            let name = name_of(*booking);
            let request = ShredEnvelopeRequest { name, policy_version: None, author, request_id };
            let done = asked!(context, ask, BookingServiceClient::shred_envelope, request)?;
            context.changed(&request.name, done.revision)
        }
    }
}

fn name_of(booking: u64) -> String {
    format!("bookings/{booking}")
}

async fn key(context: &Context, about: &EnvelopeKey) -> Result<Exit, Failure> {
    match about {
        EnvelopeKey::New { facility, to } => {
            let key = FacilityKey::generate(*facility, &fresh::<KEY_BYTES>()?);
            files::write_secret(to, key.to_text().as_bytes())?;
            writeln!(std::io::stdout(), "{}", key.public().fingerprint())?;
        }
        EnvelopeKey::Publish { key } => {
            let public = secret(key)?.public();
            let (author, request_id) = context.said();
            let request = PublishEnvelopeKeyRequest {
                name: format!("facilities/{}", public.facility()),
                public_key: public.as_bytes().to_vec().into(),
                policy_version: None,
                author,
                request_id,
            };
            asked!(context, ask, CatalogueServiceClient::publish_envelope_key, request)?;
            std::io::stdout().write_all(public.to_text().as_bytes())?;
        }
    }
    Ok(Exit::Done)
}

/// Reads the key from a file, or fetches the newest key of the booking's facility. In that case the
/// booking must belong to the given person, or the facility could not decrypt the envelope.
async fn public_key(
    context: &Context,
    file: Option<&Path>,
    of: &EnvelopeOf,
) -> Result<FacilityPublicKey, Failure> {
    if let Some(file) = file {
        let text = files::text(file, KEY_FILE_BYTES_MAX)?;
        return Ok(
            FacilityPublicKey::parse(&text).map_err(|error| files::wrong(file, error.texts()))?
        );
    }
    let booked = context.commitment(&name_of(of.booking), None).await?;
    if booked.person[..] != of.person.as_bytes()[..] {
        return Err(PeopleError::OtherPatient { booking: of.booking }.into());
    }
    let mut parts = booked.service.splitn(3, '/');
    let name: Vec<&str> = parts.by_ref().take(2).collect();
    let consistency = Some(Consistency { want: Some(Want::Linearizable(true)) });
    let request = GetFacilityRequest { name: name.join("/"), consistency };
    let found = asked!(context, read, CatalogueServiceClient::get_facility, request)?;
    let facility = found.facility.ok_or(ClientError::Incomplete { what: "facility" })?;
    let newest = facility.envelope_keys.first();
    let newest = newest.ok_or(PeopleError::NoFacilityKey { facility: facility.name })?;
    let clues = Clues::parse(&newest.clues).ok();
    let key = clues.zip(newest.public_key[..].try_into().ok());
    let key = key.and_then(|(clues, key)| FacilityPublicKey::new(clues, key));
    Ok(key.ok_or(ClientError::Incomplete { what: "envelope_keys" })?)
}

fn seal(
    context: &Context,
    plaintext: &[u8],
    public: &FacilityPublicKey,
    of: &EnvelopeOf,
    to: &Path,
) -> Result<Exit, Failure> {
    let destination = destination(of, public.facility())?;
    let sealed = identity::seal(plaintext, public, &destination, fresh()?);
    let sealed = sealed.map_err(|error| PeopleError::impossible(error.texts()))?;
    files::write(to, &sealed.to_bytes())?;
    context.thing(&SEALED, &written(&name_of(of.booking), &sealed.hash(), None))?;
    Ok(Exit::Done)
}

fn open(file: &Path, key: &Path, of: &EnvelopeOf) -> Result<Exit, Failure> {
    let key = secret(key)?;
    let bytes = files::bytes(file, ENVELOPE_BYTES_MAX)?;
    let wrong = |error: OpenError| files::wrong(file, error.texts());
    let envelope = identity::Envelope::from_bytes(&bytes).map_err(wrong)?;
    let destination = destination(of, key.public().facility())?;
    let plaintext = identity::open(&envelope, &key, &destination).map_err(wrong)?;
    std::io::stdout().write_all(&plaintext)?;
    Ok(Exit::Done)
}

async fn attach(context: &Context, booking: u64, file: &Path) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let request = AttachEnvelopeRequest {
        name: name_of(booking),
        sealed: files::bytes(file, ENVELOPE_BYTES_MAX)?.into(),
        policy_version: None,
        author,
        request_id,
    };
    let done = asked!(context, ask, BookingServiceClient::attach_envelope, request)?;
    context.changed(&request.name, done.revision)
}

async fn release(context: &Context, booking: u64, to: &Path) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let name = name_of(booking);
    let request =
        ReleaseEnvelopeRequest { name: name.clone(), policy_version: None, author, request_id };
    let done = asked!(context, ask, BookingServiceClient::release_envelope, request)?;
    files::write(to, &done.sealed)?;
    context.thing(&SEALED, &written(&name, &done.sha256, Some(done.revision)))?;
    Ok(Exit::Done)
}

fn secret(file: &Path) -> Result<FacilityKey, PeopleError> {
    let text = Zeroizing::new(files::text(file, KEY_FILE_BYTES_MAX)?);
    FacilityKey::parse(&text).map_err(|error| files::wrong(file, error.texts()))
}

fn destination(of: &EnvelopeOf, facility: Clues) -> Result<Destination, PeopleError> {
    let nobody = || PeopleError::impossible(t!("cli-nobody-number-zero"));
    let person = NonZeroU128::new(of.person.as_u128()).ok_or_else(nobody)?;
    let (commitment, person) = (CommitmentId(of.booking), PersonId(person));
    Ok(Destination { commitment, facility, person })
}
