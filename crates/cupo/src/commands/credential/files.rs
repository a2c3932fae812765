//! The file-based credential subcommands: `cupo credential key`, `sign`, `verify`, `picture` and
//! `list`.

use crate::commands::options::named::{Named, reference};
use crate::commands::{Context, Failure};
use crate::messages::Notice;
use bytes::Bytes;
use calendar::LocalDate;
use clap::{Args, Subcommand};
use errors::Exit;
use errors::PeopleError;
use i18n::say;
use i18n::t;
use identity::limits::{
    CREDENTIAL_TEXT_CHARACTERS_MAX, KEY_BYTES, KEY_FILE_BYTES_MAX, REVOCATION_LIST_BYTES_MAX,
};
use identity::{
    Credential, Day, Fresh, Issuer, Midnight, Presented, PublishedKey, PublishedKeys,
    PublishedKeysError, RevocationList, RevocationsKnown, SignedCredential, Spanish, Verified,
    Verifier,
};
use input::files;
use input::values;
use ledger::model::PersonId;
use output::Cell;
use output::drawing::Picture;
use output::drawing::PictureError;
use output::sheet;
use std::io::Write;
use std::num::NonZeroU128;
use std::path::{Path, PathBuf};
use std::time::Duration;
use uuid::Uuid;
use wire::v1::people_service_client::PeopleServiceClient;
use wire::v1::{GetPersonRequest, ListVoidCredentialsRequest, VoidCredential};

/// Arguments of `cupo credential verify`.
#[derive(Clone, Debug, Args)]
pub struct CredentialVerify {
    #[arg(value_name = "FILE|-", help = say(t!("help-file-cupo1-text")))]
    pub text: PathBuf,
    #[arg(long, value_name = "FILE",
        help = say(t!("help-credential-verify-keys")))]
    pub keys: PathBuf,
    #[arg(long, value_name = "FILE",
        help = say(t!("help-credential-verify-list")))]
    pub list: Option<PathBuf>,
    #[arg(long, value_parser = values::day, value_name = "YYYY-MM-DD",
        help = say(t!("help-credential-verify-on")))]
    pub on: Option<LocalDate>,
}

/// Arguments of `cupo credential sign`.
#[derive(Clone, Debug, Args)]
pub struct CredentialSign {
    #[arg(long, value_name = "FILE", help = say(t!("help-secret-key-file")))]
    pub key: PathBuf,
    #[arg(value_name = "JSON",
        help = say(t!("help-credential-sign-issued")), group = "named")]
    pub issued: Option<PathBuf>,
    /// The person whose credential is fetched from the cluster.
    #[command(flatten)]
    pub named: Named,
    #[arg(long, value_parser = values::day, value_name = "YYYY-MM-DD",
        help = say(t!("help-credential-sign-from")))]
    pub from: Option<LocalDate>,
    #[arg(long, help = say(t!("help-credential-sign-for-others")))]
    pub for_others: bool,
}

/// Arguments of `cupo credential picture`.
#[derive(Clone, Debug, Args)]
pub struct CredentialPicture {
    #[arg(value_name = "FILE|-", help = say(t!("help-file-cupo1-text")))]
    pub text: PathBuf,
    /// The output files.
    #[command(flatten)]
    pub to: CredentialPictures,
}

/// Subcommands for signing keys.
#[derive(Clone, Debug, Subcommand)]
pub enum CredentialKey {
    #[command(about = say(t!("help-credential-key-new")))]
    New {
        #[arg(long, value_name = "FILE", help = say(t!("help-new-output-file-readable")))]
        to: PathBuf,
    },
    #[command(about = say(t!("help-credential-key-publish")))]
    Publish {
        #[arg(value_name = "FILE", help = say(t!("help-secret-key-file")))]
        key: PathBuf,
        #[arg(long, value_name = "FILE",
            help = say(t!("help-credential-publish-with")))]
        with: Option<PathBuf>,
        #[arg(long, value_parser = values::day, value_name = "YYYY-MM-DD",
            help = say(t!("help-credential-publish-from")))]
        from: Option<LocalDate>,
        #[arg(long, value_parser = values::day, value_name = "YYYY-MM-DD",
            help = say(t!("help-credential-publish-until")))]
        until: LocalDate,
        #[arg(long, value_parser = values::day, value_name = "YYYY-MM-DD",
            help = say(t!("help-credential-publish-honoured-until")))]
        honoured_until: LocalDate,
    },
}

/// The output file of each image format. At least one is required.
#[derive(Clone, Debug, Args)]
#[group(id = "pictures", required = true, multiple = true)]
pub struct CredentialPictures {
    #[arg(long, value_name = "FILE", help = say(t!("help-credential-pictures-svg")))]
    pub svg: Option<PathBuf>,
    #[arg(long, value_name = "FILE", help = say(t!("help-credential-pictures-png")))]
    pub png: Option<PathBuf>,
    #[arg(long, value_name = "FILE",
        help = say(t!("help-credential-pictures-pdf")))]
    pub pdf: Option<PathBuf>,
}

/// Maximum size of the JSON output of `credential issue`, in bytes.
const ISSUED_BYTES_MAX: usize = 16 << 10;

/// The side of a QR module in pixels, enough for screens and for printing at 300 dpi.
const MODULE_PIXELS: u32 = 8;

sheet! {
    /// The summary of a signed revocation list.
    SIGNED_LIST signed_list(credentials: usize, bytes: usize) {
        "credentials" t!("column-signed-list-credentials") => Cell::Whole(credentials as u64);
        "bytes" t!("column-signed-list-bytes") => Cell::Whole(bytes as u64);
    }
}

sheet! {
    /// A credential that passed verification.
    HOLDS holds(held: &Verified) {
        let Credential { person, generation, issued, expires } = held.credential;
        "number" t!("column-holds-number") =>
            Cell::Text(Uuid::from_u128(person.0.get()).to_string());
        "generation" t!("column-holds-generation") => Cell::Number(generation.into());
        "issued_date" t!("column-holds-issued-date") => Cell::Text(issued.to_string());
        "expires_date" t!("column-holds-expires-date") => Cell::Text(expires.to_string());
        "key" t!("column-holds-key") => Cell::Text(held.key.to_string());
        "list_age_seconds" t!("column-holds-list-age-seconds") => match held.revocations {
            RevocationsKnown::Nothing => Cell::Nothing,
            RevocationsKnown::List { age_seconds, .. } => Cell::Age { seconds: age_seconds },
        };
    }
}

/// Generates a signing key, or publishes its public key.
pub(crate) fn key(about: &CredentialKey) -> Result<Exit, Failure> {
    match about {
        CredentialKey::New { to } => {
            let issuer = Issuer::generate(&fresh::<KEY_BYTES>()?);
            files::write_secret(to, issuer.to_text().as_bytes())?;
            writeln!(std::io::stdout(), "{}", issuer.key_id())?;
        }
        CredentialKey::Publish { key, with, from, until, honoured_until } => {
            let issuer = issuer(key)?;
            let mut keys: Vec<PublishedKey> = match with {
                Some(file) => published(file)?.iter().cloned().collect(),
                None => Vec::new(),
            };
            let wrong = |error: PublishedKeysError| files::wrong(key, error.texts());
            let (from, until, honoured) =
                (day_or_today(*from)?, day(*until)?, day(*honoured_until)?);
            keys.push(PublishedKey::of(&issuer, from, until, honoured).map_err(wrong)?);
            let keys = PublishedKeys::new(keys).map_err(wrong)?;
            std::io::stdout().write_all(keys.to_text().as_bytes())?;
        }
    }
    Ok(Exit::Done)
}

/// Signs an issued credential, read from the output of `credential issue` or from the registry.
pub(crate) async fn sign(context: &Context, wanted: &CredentialSign) -> Result<Exit, Failure> {
    let issuer = issuer(&wanted.key)?;
    let (number, generation, until) = match &wanted.issued {
        Some(file) => issued(file)?,
        None => {
            let person = Some(reference(&wanted.named)?);
            let session = &context.session;
            let (author, institution_code) = (session.author(), session.institution());
            let request = GetPersonRequest { person, institution_code, author };
            let answer = asked!(context, read, PeopleServiceClient::get_person, request)?;
            let person = answer.person.unwrap_or_default();
            let held = person.credential.ok_or(PeopleError::NoCredential)?;
            (person.number, held.generation, held.until_date)
        }
    };
    let expires = Day::parse(&until).and_then(|until| until.0.checked_sub(1)).map(Day);
    let credential = Credential {
        person: person(&number).ok_or(PeopleError::NoCredential)?,
        generation: u16::try_from(generation).map_err(|_| PeopleError::NoCredential)?,
        issued: day_or_today(wanted.from)?,
        expires: expires.ok_or(PeopleError::NoCredential)?,
    };
    let ends = if wanted.for_others { Midnight::Mexico } else { Midnight::Utc };
    let signed = issuer.issue_until(credential, ends);
    let signed = signed.map_err(|error| PeopleError::impossible(error.texts()))?;
    writeln!(std::io::stdout(), "{}", signed.to_text())?;
    Ok(Exit::Done)
}

/// Reads the person's ID, the generation and the end date from the output of `issue -o json`.
fn issued(file: &Path) -> Result<(Bytes, u32, String), PeopleError> {
    let text = files::text(file, ISSUED_BYTES_MAX)?;
    let parsed = || {
        let said: serde_json::Value = serde_json::from_str(&text).ok()?;
        let number = Uuid::parse_str(said["number"].as_str()?).ok()?;
        let generation = u32::try_from(said["generation"].as_u64()?).ok()?;
        let number = Bytes::copy_from_slice(number.as_bytes());
        Some((number, generation, said["until_date"].as_str()?.to_owned()))
    };
    let problem = t!("cli-give-cupo-credential-issue");
    parsed().ok_or_else(|| files::wrong(file, problem.into()))
}

/// Verifies a credential offline.
pub(crate) fn verify(context: &Context, shown: &CredentialVerify) -> Result<Exit, Failure> {
    let mut verifier = Verifier::new(published(&shown.keys)?);
    if let Some(file) = &shown.list {
        let bytes = files::bytes(file, REVOCATION_LIST_BYTES_MAX)?;
        verifier.take_list(&bytes).map_err(|error| files::wrong(file, error.texts()))?;
    }
    let at_seconds = output::tables::now().seconds();
    let presented = Presented { day: day_or_today(shown.on)?, at_seconds };
    let held = verifier.verify(&signed(&shown.text)?, presented);
    let held = held.map_err(|error| PeopleError::NotGood { problem: error.texts() })?;
    context.thing(&HOLDS, &holds(&held))?;
    match held.revocations {
        RevocationsKnown::Nothing => Notice::NoRevocations.tell(context.language),
        RevocationsKnown::List { overdue: false, .. } => {}
        RevocationsKnown::List { overdue: true, .. } => {
            Notice::RevocationsOverdue.tell(context.language);
            return Ok(Exit::Other);
        }
    }
    Ok(Exit::Done)
}

/// Renders a credential to the requested image files.
pub(crate) fn picture(wanted: &CredentialPicture) -> Result<Exit, Failure> {
    let signed = signed(&wanted.text)?;
    let wrong = |error: PictureError| files::wrong(&wanted.text, error.texts());
    if let Some(file) = &wanted.to.svg {
        files::write(file, output::drawing::card(&signed).map_err(wrong)?.svg().as_bytes())?;
    }
    if let Some(file) = &wanted.to.png {
        let picture = Picture::of(&signed).map_err(wrong)?;
        files::write(file, &picture.png(MODULE_PIXELS).map_err(wrong)?)?;
    }
    if let Some(file) = &wanted.to.pdf {
        let sheet = output::drawing::sheet(std::slice::from_ref(&signed)).map_err(wrong)?;
        files::write(file, &output::drawing::pdf(&[sheet]))?;
    }
    Ok(Exit::Done)
}

/// Signs the list of credentials that the registry has revoked.
pub(crate) async fn list(
    context: &Context,
    key: &Path,
    to: &Path,
    next: Duration,
) -> Result<Exit, Failure> {
    let issuer = issuer(key)?;
    let mut void: Vec<(PersonId, u16)> = Vec::new();
    let page_size = client::limits::PAGE_SIZE_MAX;
    let mut request = ListVoidCredentialsRequest { page_size, page_token: String::new() };
    loop {
        let page = asked!(context, read, PeopleServiceClient::list_void_credentials, request)?;
        void.extend(page.credentials.iter().filter_map(entry));
        if page.next_page_token.is_empty() {
            break;
        }
        request.page_token = page.next_page_token;
    }
    let now = output::tables::now().seconds();
    let count = void.len();
    let list = RevocationList::new(now, now + next.as_secs().max(1), void);
    let list = list.map_err(|error| PeopleError::impossible(error.texts()))?;
    let signed = list.sign(&issuer);
    files::write(to, &signed)?;
    context.thing(&SIGNED_LIST, &signed_list(count, signed.len()))?;
    Ok(Exit::Done)
}

fn entry(void: &VoidCredential) -> Option<(PersonId, u16)> {
    Some((person(&void.number)?, u16::try_from(void.generation).ok()?))
}

fn person(number: &[u8]) -> Option<PersonId> {
    let number = u128::from_be_bytes(number.try_into().ok()?);
    NonZeroU128::new(number).map(PersonId)
}

fn issuer(file: &Path) -> Result<Issuer, PeopleError> {
    let text = zeroize::Zeroizing::new(files::text(file, KEY_FILE_BYTES_MAX)?);
    Issuer::parse(&text).map_err(|error| files::wrong(file, error.texts()))
}

fn published(file: &Path) -> Result<PublishedKeys, PeopleError> {
    let text = files::text(file, KEY_FILE_BYTES_MAX)?;
    PublishedKeys::parse(&text).map_err(|error| files::wrong(file, error.texts()))
}

fn signed(file: &Path) -> Result<SignedCredential, PeopleError> {
    let text = files::text(file, CREDENTIAL_TEXT_CHARACTERS_MAX + 2)?;
    SignedCredential::from_text(text.trim()).map_err(|error| files::wrong(file, error.texts()))
}

/// Returns today's date in central Mexico, by the local system clock.
fn today() -> Day {
    ledger::model::Day::of(output::tables::now()).into()
}

fn day(date: LocalDate) -> Result<Day, PeopleError> {
    let beyond = || PeopleError::impossible(t!("cli-beyond-years-0-9999", date));
    Day::parse(&date.to_string()).ok_or_else(beyond)
}

/// Returns the given day, or today.
fn day_or_today(said: Option<LocalDate>) -> Result<Day, PeopleError> {
    said.map_or_else(|| Ok(today()), day)
}

/// Returns random bytes from the operating system's RNG.
pub(crate) fn fresh<const BYTES: usize>() -> Result<Fresh<BYTES>, PeopleError> {
    use rand::TryRngCore;
    let mut bytes = [0; BYTES];
    let drawn = rand::rngs::OsRng.try_fill_bytes(&mut bytes);
    drawn.map_err(|error| PeopleError::NoRandomness(error.to_string()))?;
    Ok(Fresh::new(bytes))
}
