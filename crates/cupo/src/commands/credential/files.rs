//! The file-based credential subcommands: `cupo credential key`, `sign`, `verify`, `picture` and
//! `list`.

use crate::commands::options::person_args::PersonArgs;
use crate::commands::person::fetch_person;
use crate::commands::{CommandError, Context};
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::{ListVoidCredentialsRequest, VoidCredential};
use bytes::Bytes;
use calendar::LocalDate;
use clap::{Args, Subcommand};
use errors::{Exit, LocalError};
use i18n::{localize, t};
use identity::limits::{
    CREDENTIAL_TEXT_CHARACTERS_MAX, KEY_BYTES, KEY_FILE_BYTES_MAX, REVOCATION_LIST_BYTES_MAX,
};
use identity::{
    Bilingual, Credential, Day, ExpiryTimeZone, Issuer, PresentationTime, PublishedKey,
    PublishedKeys, PublishedKeysError, RandomBytes, RevocationList, RevocationStatus,
    SignedCredential, VerifiedCredential, Verifier,
};
use input::{files, values};
use ledger::model::PersonId;
use output::drawing::{PictureError, QrImage};
use output::{Cell, sheet};
use std::io::Write;
use std::num::NonZeroU128;
use std::path::{Path, PathBuf};
use std::time::Duration;
use uuid::Uuid;

/// Arguments of `cupo credential verify`.
#[derive(Clone, Debug, Args)]
pub struct VerifyArgs {
    #[arg(value_name = "FILE|-", help = localize(t!("help-file-cupo1-text")))]
    pub text: PathBuf,
    #[arg(long, value_name = "FILE",
        help = localize(t!("help-credential-verify-keys")))]
    pub keys: PathBuf,
    #[arg(long, value_name = "FILE",
        help = localize(t!("help-credential-verify-list")))]
    pub list: Option<PathBuf>,
    #[arg(long = "day", alias = "on",
        value_parser = values::parse_day, value_name = "YYYY-MM-DD",
        help = localize(t!("help-credential-verify-on")))]
    pub on: Option<LocalDate>,
}

/// Arguments of `cupo credential sign`.
#[derive(Clone, Debug, Args)]
pub struct SignArgs {
    #[arg(long, value_name = "FILE", help = localize(t!("help-secret-key-file")))]
    pub key: PathBuf,
    #[arg(value_name = "JSON",
        help = localize(t!("help-credential-sign-issued")), group = "named")]
    pub issued: Option<PathBuf>,
    /// The person whose credential is fetched from the cluster.
    #[command(flatten)]
    pub named: PersonArgs,
    #[arg(long, value_parser = values::parse_day, value_name = "YYYY-MM-DD",
        help = localize(t!("help-credential-sign-from")))]
    pub from: Option<LocalDate>,
    #[arg(long, help = localize(t!("help-credential-sign-for-others")))]
    pub for_others: bool,
}

/// Arguments of `cupo credential picture`.
#[derive(Clone, Debug, Args)]
pub struct PictureArgs {
    #[arg(value_name = "FILE|-", help = localize(t!("help-file-cupo1-text")))]
    pub text: PathBuf,
    /// The output files.
    #[command(flatten)]
    pub to: PictureFiles,
}

/// Subcommands for signing keys.
#[derive(Clone, Debug, Subcommand)]
pub enum SigningKeyCommand {
    #[command(about = localize(t!("help-credential-key-new")))]
    New {
        #[arg(long, value_name = "FILE", help = localize(t!("help-private-output-file")))]
        to: PathBuf,
    },
    #[command(about = localize(t!("help-credential-key-publish")))]
    Publish {
        #[arg(value_name = "FILE", help = localize(t!("help-secret-key-file")))]
        key: PathBuf,
        #[arg(long, value_name = "FILE",
            help = localize(t!("help-credential-publish-with")))]
        with: Option<PathBuf>,
        #[arg(long, value_parser = values::parse_day, value_name = "YYYY-MM-DD",
            help = localize(t!("help-credential-publish-from")))]
        from: Option<LocalDate>,
        #[arg(long, value_parser = values::parse_day, value_name = "YYYY-MM-DD",
            help = localize(t!("help-credential-publish-until")))]
        until: LocalDate,
        #[arg(long, value_parser = values::parse_day, value_name = "YYYY-MM-DD",
            help = localize(t!("help-credential-publish-honoured-until")))]
        honoured_until: LocalDate,
    },
}

/// The output file of each image format. At least one is required.
#[derive(Clone, Debug, Args)]
#[group(id = "pictures", required = true, multiple = true)]
pub struct PictureFiles {
    #[arg(long, value_name = "FILE", help = localize(t!("help-credential-pictures-svg")))]
    pub svg: Option<PathBuf>,
    #[arg(long, value_name = "FILE", help = localize(t!("help-credential-pictures-png")))]
    pub png: Option<PathBuf>,
    #[arg(long, value_name = "FILE",
        help = localize(t!("help-credential-pictures-pdf")))]
    pub pdf: Option<PathBuf>,
}

/// Maximum size of the JSON output of `credential issue`, in bytes.
const ISSUED_JSON_BYTES_MAX: usize = 16 << 10;

/// The side of one QR module (square dot) in pixels, enough for screens and for printing at 300
/// dpi.
const QR_MODULE_PIXELS: u32 = 8;

sheet! {
    /// The summary of a signed revocation list.
    SIGNED_LIST signed_list(credentials: usize, bytes: usize) {
        "credentials" t!("column-signed-list-credentials") => Cell::Count(credentials as u64);
        "bytes" t!("column-signed-list-bytes") => Cell::Count(bytes as u64);
    }
}

sheet! {
    /// A credential that passed verification.
    VERIFIED verified_row(held: &VerifiedCredential) {
        let Credential { person, generation, issued, expires } = held.credential;
        "number" t!("column-holds-number") =>
            Cell::Text(Uuid::from_u128(person.0.get()).to_string());
        "generation" t!("column-holds-generation") => Cell::Number(generation.into());
        "issued_date" t!("column-holds-issued-date") => Cell::Text(issued.to_string());
        "expires_date" t!("column-holds-expires-date") => Cell::Text(expires.to_string());
        "key" t!("column-holds-key") => Cell::Text(held.key.to_string());
        "list_age_seconds" t!("column-holds-list-age-seconds") => match held.revocations {
            RevocationStatus::NoList => Cell::Empty,
            RevocationStatus::List { age_seconds, .. } => Cell::Age { seconds: age_seconds },
        };
    }
}

/// Generates a signing key, or publishes its public key.
pub(crate) fn run_key_command(command: &SigningKeyCommand) -> Result<Exit, CommandError> {
    match command {
        SigningKeyCommand::New { to } => {
            let issuer = Issuer::generate(&random_bytes::<KEY_BYTES>()?);
            files::write_secret(to, issuer.to_text().as_bytes())?;
            writeln!(std::io::stdout(), "{}", issuer.key_id())?;
        }
        SigningKeyCommand::Publish { key, with, from, until, honoured_until } => {
            let issuer = read_issuer(key)?;
            let mut keys: Vec<PublishedKey> = match with {
                Some(file) => read_published_keys(file)?.iter().cloned().collect(),
                None => Vec::new(),
            };
            let invalid = |error: PublishedKeysError| files::invalid_file_error(key, error.texts());
            let from = day_or_today(*from)?;
            let until = to_day_number(*until)?;
            let honoured = to_day_number(*honoured_until)?;
            keys.push(PublishedKey::from_issuer(&issuer, from, until, honoured).map_err(invalid)?);
            let keys = PublishedKeys::new(keys).map_err(invalid)?;
            std::io::stdout().write_all(keys.to_text().as_bytes())?;
        }
    }
    Ok(Exit::Success)
}

/// Signs an issued credential, read from the output of `credential issue` or from the registry.
pub(crate) async fn sign(context: &Context, args: &SignArgs) -> Result<Exit, CommandError> {
    let issuer = read_issuer(&args.key)?;
    let (number, generation, until) = match &args.issued {
        Some(file) => read_issued_credential(file)?,
        None => {
            let person = fetch_person(context, &args.named).await?;
            let current = person.credential.ok_or(LocalError::NoCredential)?;
            (person.number, current.generation, current.until_date)
        }
    };
    let expires = Day::parse(&until).and_then(|until| until.0.checked_sub(1)).map(Day);
    let credential = Credential {
        person: parse_person_id(&number).ok_or(LocalError::NoCredential)?,
        generation: u16::try_from(generation).map_err(|_| LocalError::NoCredential)?,
        issued: day_or_today(args.from)?,
        expires: expires.ok_or(LocalError::NoCredential)?,
    };
    let midnight = if args.for_others { ExpiryTimeZone::Mexico } else { ExpiryTimeZone::Utc };
    let signed = issuer
        .issue_until(credential, midnight)
        .map_err(|error| LocalError::impossible(error.texts()))?;
    writeln!(std::io::stdout(), "{}", signed.to_text())?;
    Ok(Exit::Success)
}

/// Reads the person's ID and the credential's generation number and end date from the output of
/// `cupo credential issue -o json`.
fn read_issued_credential(file: &Path) -> Result<(Bytes, u32, String), LocalError> {
    let text = files::read_text(file, ISSUED_JSON_BYTES_MAX)?;
    let parsed = || {
        let json: serde_json::Value = serde_json::from_str(&text).ok()?;
        let number = Uuid::parse_str(json["number"].as_str()?).ok()?;
        let generation = u32::try_from(json["generation"].as_u64()?).ok()?;
        let number = Bytes::copy_from_slice(number.as_bytes());
        Some((number, generation, json["until_date"].as_str()?.to_owned()))
    };
    let problem = t!("cli-credential-json-expected");
    parsed().ok_or_else(|| files::invalid_file_error(file, problem.into()))
}

/// Verifies a credential offline.
pub(crate) fn verify(context: &Context, args: &VerifyArgs) -> Result<Exit, CommandError> {
    let mut verifier = Verifier::new(read_published_keys(&args.keys)?);
    if let Some(file) = &args.list {
        let bytes = files::read_bytes(file, REVOCATION_LIST_BYTES_MAX)?;
        verifier
            .set_revocation_list(&bytes)
            .map_err(|error| files::invalid_file_error(file, error.texts()))?;
    }
    let at_seconds = output::tables::now().seconds();
    let presented = PresentationTime { day: day_or_today(args.on)?, at_seconds };
    let verified = verifier
        .verify(&read_signed_credential(&args.text)?, presented)
        .map_err(|error| LocalError::InvalidCredential { problem: error.texts() })?;
    context.print_record(&VERIFIED, &verified_row(&verified))?;
    match verified.revocations {
        RevocationStatus::NoList => {
            context.print_notice(t!("notice-revocation-not-checked").into())
        }
        RevocationStatus::List { overdue: false, .. } => {}
        RevocationStatus::List { overdue: true, .. } => {
            context.print_notice(t!("notice-revocation-list-outdated").into());
            return Ok(Exit::Other);
        }
    }
    Ok(Exit::Success)
}

/// Renders a credential to the requested image files.
pub(crate) fn write_pictures(args: &PictureArgs) -> Result<Exit, CommandError> {
    let signed = read_signed_credential(&args.text)?;
    let invalid = |error: PictureError| files::invalid_file_error(&args.text, error.texts());
    if let Some(file) = &args.to.svg {
        files::write(file, output::drawing::card(&signed).map_err(invalid)?.svg().as_bytes())?;
    }
    if let Some(file) = &args.to.png {
        let picture = QrImage::encode(&signed).map_err(invalid)?;
        files::write(file, &picture.png(QR_MODULE_PIXELS).map_err(invalid)?)?;
    }
    if let Some(file) = &args.to.pdf {
        let sheet = output::drawing::sheet(std::slice::from_ref(&signed)).map_err(invalid)?;
        files::write(file, &output::drawing::pdf(&[sheet]))?;
    }
    Ok(Exit::Success)
}

/// Signs the list of credentials that the registry has revoked.
pub(crate) async fn sign_revocation_list(
    context: &Context,
    key: &Path,
    to: &Path,
    next: Duration,
) -> Result<Exit, CommandError> {
    let issuer = read_issuer(key)?;
    let page_size = client::limits::PAGE_SIZE_MAX;
    let request = ListVoidCredentialsRequest { page_size, page_token: String::new() };
    let pages = client::pages!(PeopleServiceClient::list_void_credentials, request);
    let credentials = pages.collect(&context.session, |page| page.credentials).await?;
    let revoked: Vec<_> = credentials.iter().filter_map(revocation_entry).collect();

    let now = output::tables::now().seconds();
    let count = revoked.len();
    let list = RevocationList::new(now, now + next.as_secs().max(1), revoked)
        .map_err(|error| LocalError::impossible(error.texts()))?;
    let signed = list.sign(&issuer);
    files::write(to, &signed)?;
    context.print_record(&SIGNED_LIST, &signed_list(count, signed.len()))?;
    Ok(Exit::Success)
}

fn revocation_entry(revoked: &VoidCredential) -> Option<(PersonId, u16)> {
    Some((parse_person_id(&revoked.number)?, u16::try_from(revoked.generation).ok()?))
}

fn parse_person_id(number: &[u8]) -> Option<PersonId> {
    let number = u128::from_be_bytes(number.try_into().ok()?);
    NonZeroU128::new(number).map(PersonId)
}

fn read_issuer(file: &Path) -> Result<Issuer, LocalError> {
    let text = zeroize::Zeroizing::new(files::read_text(file, KEY_FILE_BYTES_MAX)?);
    Issuer::parse(&text).map_err(|error| files::invalid_file_error(file, error.texts()))
}

fn read_published_keys(file: &Path) -> Result<PublishedKeys, LocalError> {
    let text = files::read_text(file, KEY_FILE_BYTES_MAX)?;
    PublishedKeys::parse(&text).map_err(|error| files::invalid_file_error(file, error.texts()))
}

fn read_signed_credential(file: &Path) -> Result<SignedCredential, LocalError> {
    let text = files::read_text(file, CREDENTIAL_TEXT_CHARACTERS_MAX + 2)?;
    SignedCredential::from_text(text.trim())
        .map_err(|error| files::invalid_file_error(file, error.texts()))
}

/// Returns today's date in central Mexico, by the local system clock.
fn today() -> Day {
    ledger::model::Day::from_moment(output::tables::now()).into()
}

fn to_day_number(date: LocalDate) -> Result<Day, LocalError> {
    let out_of_range = || LocalError::impossible(t!("cli-year-out-of-range", date));
    Day::parse(&date.to_string()).ok_or_else(out_of_range)
}

/// Returns the given day, or today.
fn day_or_today(date: Option<LocalDate>) -> Result<Day, LocalError> {
    date.map_or_else(|| Ok(today()), to_day_number)
}

/// Returns random bytes from the operating system's RNG.
pub(crate) fn random_bytes<const BYTES: usize>() -> Result<RandomBytes<BYTES>, LocalError> {
    use rand::TryRng;
    let mut bytes = [0; BYTES];
    let result = rand::rngs::SysRng.try_fill_bytes(&mut bytes);
    result.map_err(|error| LocalError::NoRandomness(error.to_string()))?;
    Ok(RandomBytes::new(bytes))
}
