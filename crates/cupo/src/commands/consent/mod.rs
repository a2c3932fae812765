//! `cupo consent`.

pub(crate) mod review;

use super::consent::review::Review;
use super::options::person_args::{PersonArgs, person_reference};
use super::{CommandError, Context};
use api::names::Name;
use api::v1;
use api::v1::consent_service_client::ConsentServiceClient;
use api::v1::{
    AnswerConsentRequestRequest, AnswerConsentRequestResponse, DecideBookingRequest,
    GetPermissionsRequest, GetPermissionsResponse, GrantConsentRequest, RevokeConsentRequest,
    WithdrawalResponse,
};
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::{localize, t};
use identity::limits::CREDENTIAL_TEXT_CHARACTERS_MAX;
use input::files;
use input::values::{self, choices, time};
use ledger::model::Moment;
use output::{Cell, Format, print_stderr, sheet, tables};
use std::path::PathBuf;

/// Subcommands for patient consent.
#[derive(Debug, Subcommand)]
pub enum ConsentCommand {
    #[command(about = localize(t!("help-consent-grant")))]
    Grant {
        /// The patient.
        #[command(flatten)]
        named: PersonArgs,
        /// The scope of the consent.
        #[command(flatten)]
        scope: Scope,
        /// When the consent ends.
        #[command(flatten)]
        end: EndArgs,
        /// How the patient made the statement, and who witnessed it.
        #[command(flatten)]
        given: StatementArgs,
        /// The credential or one-time code that proves that the decision is the person's own.
        #[command(flatten)]
        presented: ProofArgs,
    },
    #[command(about = localize(t!("help-consent-revoke")))]
    Revoke {
        #[arg(value_name = "CONSENT",
            help = localize(t!("help-consent-revoke-id")))]
        id: u64,
        #[arg(long, value_parser = choices::disposition, value_name = "keep|release",
            help = localize(t!("help-consent-revoke-bookings")))]
        bookings: Option<i32>,
        /// How the patient made the statement, and who witnessed it.
        #[command(flatten)]
        given: StatementArgs,
        /// The credential or one-time code that proves that the decision is the person's own.
        #[command(flatten)]
        presented: ProofArgs,
    },
    #[command(about = localize(t!("help-consent-list")))]
    List(PersonArgs),
    #[command(about = localize(t!("help-consent-answer")))]
    Answer {
        #[arg(value_name = "REQUEST",
            help = localize(t!("help-consent-answer-id")))]
        id: u64,
        /// Whether the patient grants or denies the consent.
        #[command(flatten)]
        answer: AnswerArgs,
        /// How the patient made the statement, and who witnessed it.
        #[command(flatten)]
        given: StatementArgs,
        /// The credential or one-time code that proves that the decision is the person's own.
        #[command(flatten)]
        presented: ProofArgs,
    },
    #[command(about = localize(t!("help-consent-decide")))]
    Decide {
        #[arg(value_parser = values::parse_commitment_id, value_name = "BOOKING",
            help = localize(t!("help-booking-booking-number")))]
        booking: u64,
        #[arg(long, value_parser = choices::disposition, value_name = "keep|release",
            help = localize(t!("help-consent-decide-disposal")))]
        disposal: i32,
        /// How the patient made the statement, and who witnessed it.
        #[command(flatten)]
        given: StatementArgs,
    },
    /// Subcommands that show, countersign or dispute a consent.
    #[command(flatten)]
    Review(Review),
}

/// The patient's answer to a consent request.
#[derive(Clone, Debug, Args)]
#[group(id = "yes_or_no", required = true, multiple = false)]
pub struct AnswerArgs {
    #[arg(long, value_parser = time::parse_end_mexico_city, value_name = "TIME",
        help = localize(t!("help-consent-answer-yes-until")))]
    pub yes_until: Option<Moment>,
    #[arg(long, value_parser = choices::parse_consent_term, value_name = "TERM",
        help = localize(t!("help-consent-term")))]
    pub yes_term: Option<v1::ConsentTerm>,
    #[arg(long, help = localize(t!("help-consent-answer-no")))]
    pub no: bool,
}

/// The end of a consent, as a time or as a standard term.
#[derive(Clone, Debug, Args)]
#[group(id = "until_or_term", required = true, multiple = false)]
pub struct EndArgs {
    #[arg(long, value_parser = time::parse_end_mexico_city, value_name = "TIME",
        help = localize(t!("help-consent-scope-until")))]
    pub until: Option<Moment>,
    #[arg(long, value_parser = choices::parse_consent_term, value_name = "TERM",
        conflicts_with = "from", help = localize(t!("help-consent-term")))]
    pub term: Option<v1::ConsentTerm>,
}

/// The scope of a consent or judicial order, without its end.
#[derive(Clone, Debug, Args)]
pub struct Scope {
    #[arg(long = "purpose", value_parser = choices::purpose, required = true,
        value_delimiter = ',', value_name = "PURPOSE",
        help = localize(t!("help-consent-scope-purposes")))]
    pub purposes: Vec<i32>,
    #[arg(long = "institution", value_parser = choices::parse_institution, value_delimiter = ',',
        value_name = "IMS",
        help = localize(t!("help-consent-scope-institutions")))]
    pub institutions: Vec<String>,
    #[arg(long, value_parser = time::parse_start_mexico_city, value_name = "TIME",
        help = localize(t!("help-consent-scope-from")))]
    pub from: Option<Moment>,
}

impl Scope {
    /// Converts to the API message.
    #[must_use]
    pub fn to_message(&self, until: Option<Moment>) -> v1::Scope {
        v1::Scope {
            purposes: self.purposes.clone(),
            institution_codes: self.institutions.clone(),
            from_time: self.from.and_then(api::time::timestamp),
            until_time: until.and_then(api::time::timestamp),
        }
    }
}

/// The channel through which the patient made a statement, and its witness.
#[derive(Clone, Debug, Args)]
pub struct StatementArgs {
    #[arg(long, value_parser = choices::channel, value_name = "CHANNEL",
        help = localize(t!("help-consent-given-channel")))]
    pub channel: i32,
    #[arg(long, value_name = "N",
        help = localize(t!("help-consent-given-witness")))]
    pub witness: Option<u64>,
}

impl StatementArgs {
    /// Converts to the API message.
    #[must_use]
    pub const fn to_message(&self) -> v1::Utterance {
        v1::Utterance { channel: self.channel, witness: self.witness }
    }
}

/// The credential or one-time code that the person presents.
#[derive(Clone, Debug, Args)]
pub struct ProofArgs {
    #[arg(long, value_name = "FILE|-",
        help = localize(t!("help-consent-presented-credential")))]
    pub credential: Option<PathBuf>,
    #[arg(long, value_name = "123456", conflicts_with = "credential",
        help = localize(t!("message-help-consent-code")))]
    pub code: Option<String>,
}

impl ProofArgs {
    fn read_credential(&self) -> Result<String, CommandError> {
        let Some(file) = &self.credential else { return Ok(String::new()) };
        Ok(files::read_file_or_line(file, CREDENTIAL_TEXT_CHARACTERS_MAX + 2)?.trim().to_owned())
    }
}

sheet! {
    /// The outcome for the bookings that depended on a withdrawn consent.
    WITHDRAWN withdrawal(response: &WithdrawalResponse) {
        "kept" t!("column-withdrawn-kept") => Cell::Count(response.kept.into());
        "released" t!("column-withdrawn-released") => Cell::Count(response.released.into());
        "undecided" t!("column-withdrawn-undecided") => Cell::Count(response.undecided.into());
        "revision" t!("column-withdrawn-revision") => Cell::Number(response.revision);
    }
}

sheet! {
    /// The outcome of answering a consent request.
    ANSWERED answered(answer: &AnswerConsentRequestResponse) {
        let holds = answer.holds.iter().cloned().map(Cell::Text).collect();
        "consent_id" t!("column-answered-consent-id") =>
            answer.consent_id.map_or(Cell::Empty, Cell::Number);
        "holds" t!("column-answered-holds") => Cell::List(holds);
        "released" t!("column-answered-released") => Cell::Count(answer.released.into());
        "revision" t!("column-answered-revision") => Cell::Number(answer.revision);
    }
}

sheet! {
    /// A person's consents, consent requests and judicial orders, and the bookings that the person
    /// has yet to keep or release after withdrawing a consent.
    PERMISSIONS permissions(answer: &GetPermissionsResponse) {
        "consents" t!("column-listed-consents") =>
            Cell::Records(tables::CONSENT.with_rows(answer.consents.iter().map(tables::consent)));
        "requests" t!("column-listed-requests") => {
            let requests = answer.requests.iter().map(tables::consent_request);
            Cell::Records(tables::CONSENT_REQUEST.with_rows(requests))
        };
        "undecided" t!("column-listed-undecided") => {
            let undecided = answer.undecided.iter().map(tables::commitment);
            Cell::Records(tables::COMMITMENT.with_rows(undecided))
        };
        "orders" t!("column-listed-orders") =>
            Cell::Records(tables::ORDER.with_rows(answer.orders.iter().map(tables::order)));
    }
}

/// Runs `cupo consent`.
///
/// # Errors
/// Fails if an input file is invalid, or the call fails or is rejected.
pub(super) async fn run(context: &Context, command: &ConsentCommand) -> Result<Exit, CommandError> {
    match command {
        ConsentCommand::Grant { named, scope, end, given, presented } => {
            grant(context, named, scope, end, given, presented).await
        }
        ConsentCommand::Review(review) => review::run(context, review).await,
        ConsentCommand::List(named) => list(context, named).await,
        ConsentCommand::Answer { id, answer, given, presented } => {
            respond(context, *id, answer, given, presented).await
        }
        ConsentCommand::Revoke { id, bookings, given, presented } => {
            let (author, request_id) = context.author_and_request_id();
            let request = RevokeConsentRequest {
                id: *id,
                bookings: bookings.unwrap_or_default(),
                credential_code: presented.read_credential()?,
                one_time_code: presented.code.clone().unwrap_or_default(),
                given: Some(given.to_message()),
                policy_version: None,
                author,
                request_id,
            };
            let response = request!(context, send, ConsentServiceClient::revoke_consent, request)?;
            print_withdrawal(context, &response)
        }
        ConsentCommand::Decide { booking, disposal, given } => {
            let (author, request_id) = context.author_and_request_id();
            let request = DecideBookingRequest {
                name: Name::Booking(*booking).to_string(),
                disposal: *disposal,
                given: Some(given.to_message()),
                policy_version: None,
                author,
                request_id,
            };
            let response = request!(context, send, ConsentServiceClient::decide_booking, request)?;
            print_withdrawal(context, &response)
        }
    }
}

async fn grant(
    context: &Context,
    person_args: &PersonArgs,
    scope: &Scope,
    end: &EndArgs,
    statement: &StatementArgs,
    presented: &ProofArgs,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = GrantConsentRequest {
        person: Some(person_reference(person_args)?),
        scope: Some(scope.to_message(end.until)),
        term: end.term,
        credential_code: presented.read_credential()?,
        one_time_code: presented.code.clone().unwrap_or_default(),
        given: Some(statement.to_message()),
        policy_version: None,
        author,
        request_id,
    };
    let response = request!(context, send, ConsentServiceClient::grant_consent, request)?;
    context.print_id(response.id, response.revision)
}

async fn respond(
    context: &Context,
    id: u64,
    answer: &AnswerArgs,
    statement: &StatementArgs,
    presented: &ProofArgs,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = AnswerConsentRequestRequest {
        id,
        granted: !answer.no,
        credential_code: presented.read_credential()?,
        one_time_code: presented.code.clone().unwrap_or_default(),
        until_time: answer.yes_until.and_then(api::time::timestamp),
        term: answer.yes_term,
        given: Some(statement.to_message()),
        policy_version: None,
        author,
        request_id,
    };
    let answer = request!(context, send, ConsentServiceClient::answer_consent_request, request)?;
    context.print_record(&ANSWERED, &answered(&answer))?;
    Ok(Exit::Success)
}

pub(super) fn print_withdrawal(
    context: &Context,
    response: &WithdrawalResponse,
) -> Result<Exit, CommandError> {
    context.print_record(&WITHDRAWN, &withdrawal(response))?;
    Ok(Exit::Success)
}

/// Prints a person's consents, consent requests, undecided bookings and judicial orders: as one
/// titled table each, or as a single record in machine-readable formats.
async fn list(context: &Context, person_args: &PersonArgs) -> Result<Exit, CommandError> {
    let author = context.session.author();
    let institution_code = context.session.institution();
    let person = Some(person_reference(person_args)?);
    let request = GetPermissionsRequest { person, institution_code, author };
    let response = request!(context, read, ConsentServiceClient::get_permissions, request)?;
    let row = permissions(&response);
    if context.format != Format::Table {
        context.print_record(&PERMISSIONS, &row)?;
        return Ok(Exit::Success);
    }
    let mut row_count = 0;
    for (column, cell) in PERMISSIONS.columns().iter().zip(&*row) {
        if let Cell::Records(rows) = cell
            && !rows.is_empty()
        {
            print_stderr(&format!("{}:", column.titles.into_language(context.language)));
            context.print_rows(rows)?;
            row_count += rows.len();
        }
    }
    if row_count == 0 {
        context.print_notice(t!("notice-no-results").into());
    }
    Ok(Exit::Success)
}
