//! `cupo consent`.

pub(crate) mod review;

use super::consent::review::Review;
use super::options::named::{Named, reference};
use super::{Context, Failure};
use crate::messages::Notice;
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::say;
use i18n::t;
use identity::limits::CREDENTIAL_TEXT_CHARACTERS_MAX;
use input::files;
use input::values::{self, choices, time};
use ledger::model::Moment;
use output::tables;
use output::{Cell, Format};
use output::{sheet, tell};
use std::path::PathBuf;
use wire::v1;
use wire::v1::consent_service_client::ConsentServiceClient;
use wire::v1::{
    AnswerConsentRequestRequest, AnswerConsentRequestResponse, DecideBookingRequest,
    GetPermissionsRequest, GetPermissionsResponse, GrantConsentRequest, RevokeConsentRequest,
    WithdrawalResponse,
};

/// Subcommands for patient consent.
#[derive(Debug, Subcommand)]
pub enum Consent {
    #[command(about = say(t!("help-consent-grant")))]
    Grant {
        /// The patient.
        #[command(flatten)]
        named: Named,
        /// The scope of the consent.
        #[command(flatten)]
        scope: Scope,
        /// The channel and witness.
        #[command(flatten)]
        given: Given,
        /// The person's credential.
        #[command(flatten)]
        presented: Presented,
    },
    #[command(about = say(t!("help-consent-revoke")))]
    Revoke {
        #[arg(value_name = "CONSENT",
            help = say(t!("help-consent-revoke-id")))]
        id: u64,
        #[arg(long, value_parser = choices::disposal, value_name = "keep|release",
            help = say(t!("help-consent-revoke-bookings")))]
        bookings: Option<i32>,
        /// The channel and witness.
        #[command(flatten)]
        given: Given,
        /// The person's credential.
        #[command(flatten)]
        presented: Presented,
    },
    #[command(about = say(t!("help-consent-list")))]
    List(Named),
    #[command(about = say(t!("help-consent-answer")))]
    Answer {
        #[arg(value_name = "REQUEST",
            help = say(t!("help-consent-answer-id")))]
        id: u64,
        /// Yes or no.
        #[command(flatten)]
        answer: Answer,
        /// The channel and witness.
        #[command(flatten)]
        given: Given,
        /// The person's credential.
        #[command(flatten)]
        presented: Presented,
    },
    #[command(about = say(t!("help-consent-decide")))]
    Decide {
        #[arg(value_parser = values::commitment, value_name = "BOOKING",
            help = say(t!("help-booking-number")))]
        booking: u64,
        #[arg(long, value_parser = choices::disposal, value_name = "keep|release",
            help = say(t!("help-consent-decide-disposal")))]
        disposal: i32,
        /// The channel and witness.
        #[command(flatten)]
        given: Given,
    },
    /// Commands that review a consent.
    #[command(flatten)]
    Review(Review),
}

/// The patient's answer to a consent request.
#[derive(Clone, Debug, Args)]
#[group(id = "yes_or_no", required = true, multiple = false)]
pub struct Answer {
    #[arg(long, value_parser = time::until_anywhere, value_name = "TIME",
        help = say(t!("help-consent-answer-yes-until")))]
    pub yes_until: Option<Moment>,
    #[arg(long, help = say(t!("help-consent-answer-no")))]
    pub no: bool,
}

/// The scope of a consent or judicial order.
#[derive(Clone, Debug, Args)]
pub struct Scope {
    #[arg(long = "purpose", value_parser = choices::purpose, required = true,
        value_delimiter = ',', value_name = "PURPOSE",
        help = say(t!("help-consent-scope-purposes")))]
    pub purposes: Vec<i32>,
    #[arg(long = "institution", value_parser = choices::institution, value_delimiter = ',',
        value_name = "IMS",
        help = say(t!("help-consent-scope-institutions")))]
    pub institutions: Vec<String>,
    #[arg(long, value_parser = time::from_anywhere, value_name = "TIME",
        help = say(t!("help-consent-scope-from")))]
    pub from: Option<Moment>,
    #[arg(long, value_parser = time::until_anywhere, value_name = "TIME",
        help = say(t!("help-consent-scope-until")))]
    pub until: Moment,
}

impl Scope {
    /// Converts to the API message.
    #[must_use]
    pub fn message(&self) -> v1::Scope {
        v1::Scope {
            purposes: self.purposes.clone(),
            institution_codes: self.institutions.clone(),
            from_time: self.from.and_then(wire::time::timestamp),
            until_time: wire::time::timestamp(self.until),
        }
    }
}

/// The channel through which the patient made a statement, and its witness.
#[derive(Clone, Debug, Args)]
pub struct Given {
    #[arg(long, value_parser = choices::channel, value_name = "CHANNEL",
        help = say(t!("help-consent-given-channel")))]
    pub channel: i32,
    #[arg(long, value_name = "N",
        help = say(t!("help-consent-given-witness")))]
    pub witness: Option<u64>,
}

impl Given {
    /// Converts to the API message.
    #[must_use]
    pub const fn message(&self) -> v1::Utterance {
        v1::Utterance { channel: self.channel, witness: self.witness }
    }
}

/// The credential that the person presents.
#[derive(Clone, Debug, Args)]
pub struct Presented {
    #[arg(long, value_name = "FILE|-",
        help = say(t!("help-consent-presented-credential")))]
    pub credential: Option<PathBuf>,
}

impl Presented {
    fn code(&self) -> Result<String, Failure> {
        let Some(file) = &self.credential else { return Ok(String::new()) };
        Ok(files::line(file, CREDENTIAL_TEXT_CHARACTERS_MAX + 2)?.trim().to_owned())
    }
}

sheet! {
    /// The outcome for the bookings that depended on a withdrawn consent.
    WITHDRAWN withdrawal(done: &WithdrawalResponse) {
        "kept" t!("column-withdrawn-kept") => Cell::Whole(done.kept.into());
        "released" t!("column-withdrawn-released") => Cell::Whole(done.released.into());
        "undecided" t!("column-withdrawn-undecided") => Cell::Whole(done.undecided.into());
        "revision" t!("column-withdrawn-revision") => Cell::Number(done.revision);
    }
}

sheet! {
    /// The outcome of answering a consent request.
    ANSWERED answered(answer: &AnswerConsentRequestResponse) {
        let holds = answer.holds.iter().cloned().map(Cell::Text).collect();
        "consent_id" t!("column-answered-consent-id") =>
            answer.consent_id.map_or(Cell::Nothing, Cell::Number);
        "holds" t!("column-answered-holds") => Cell::List(holds);
        "released" t!("column-answered-released") => Cell::Whole(answer.released.into());
        "revision" t!("column-answered-revision") => Cell::Number(answer.revision);
    }
}

sheet! {
    /// A person's consents, consent requests, undecided bookings and judicial orders.
    LISTED listed(answer: &GetPermissionsResponse) {
        "consents" t!("column-listed-consents") =>
            Cell::Records(tables::CONSENT.with(answer.consents.iter().map(tables::consent)));
        "requests" t!("column-listed-requests") => {
            let requests = answer.requests.iter().map(tables::consent_request);
            Cell::Records(tables::CONSENT_REQUEST.with(requests))
        };
        "undecided" t!("column-listed-undecided") => {
            let undecided = answer.undecided.iter().map(tables::commitment);
            Cell::Records(tables::COMMITMENT.with(undecided))
        };
        "orders" t!("column-listed-orders") =>
            Cell::Records(tables::ORDER.with(answer.orders.iter().map(tables::order)));
    }
}

/// Runs `cupo consent`.
///
/// # Errors
/// Fails if an input file is invalid, or the call fails or is rejected.
pub(super) async fn run(context: &Context, about: &Consent) -> Result<Exit, Failure> {
    match about {
        Consent::Grant { named, scope, given, presented } => {
            grant(context, named, scope, given, presented).await
        }
        Consent::Review(review) => review::run(context, review).await,
        Consent::List(named) => list(context, named).await,
        Consent::Answer { id, answer, given, presented } => {
            respond(context, *id, answer, given, presented).await
        }
        Consent::Revoke { id, bookings, given, presented } => {
            let (author, request_id) = context.said();
            let request = RevokeConsentRequest {
                id: *id,
                bookings: bookings.unwrap_or_default(),
                credential_code: presented.code()?,
                given: Some(given.message()),
                policy_version: None,
                author,
                request_id,
            };
            let done = asked!(context, ask, ConsentServiceClient::revoke_consent, request)?;
            withdrawn(context, &done)
        }
        Consent::Decide { booking, disposal, given } => {
            let (author, request_id) = context.said();
            let request = DecideBookingRequest {
                name: format!("bookings/{booking}"),
                disposal: *disposal,
                given: Some(given.message()),
                policy_version: None,
                author,
                request_id,
            };
            let done = asked!(context, ask, ConsentServiceClient::decide_booking, request)?;
            withdrawn(context, &done)
        }
    }
}

async fn grant(
    context: &Context,
    named: &Named,
    scope: &Scope,
    given: &Given,
    presented: &Presented,
) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let request = GrantConsentRequest {
        person: Some(reference(named)?),
        scope: Some(scope.message()),
        credential_code: presented.code()?,
        given: Some(given.message()),
        policy_version: None,
        author,
        request_id,
    };
    let answer = asked!(context, ask, ConsentServiceClient::grant_consent, request)?;
    context.numbered(answer.id, answer.revision)
}

async fn respond(
    context: &Context,
    id: u64,
    answer: &Answer,
    given: &Given,
    presented: &Presented,
) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let request = AnswerConsentRequestRequest {
        id,
        granted: !answer.no,
        credential_code: presented.code()?,
        until_time: answer.yes_until.and_then(wire::time::timestamp),
        given: Some(given.message()),
        policy_version: None,
        author,
        request_id,
    };
    let answer = asked!(context, ask, ConsentServiceClient::answer_consent_request, request)?;
    context.thing(&ANSWERED, &answered(&answer))?;
    Ok(Exit::Done)
}

pub(super) fn withdrawn(context: &Context, done: &WithdrawalResponse) -> Result<Exit, Failure> {
    context.thing(&WITHDRAWN, &withdrawal(done))?;
    Ok(Exit::Done)
}

/// Prints one titled table per section, or a single record in machine-readable formats.
async fn list(context: &Context, named: &Named) -> Result<Exit, Failure> {
    let (author, institution_code) = (context.session.author(), context.session.institution());
    let person = Some(reference(named)?);
    let request = GetPermissionsRequest { person, institution_code, author };
    let answer = asked!(context, read, ConsentServiceClient::get_permissions, request)?;
    let row = listed(&answer);
    if context.format != Format::Table {
        context.thing(&LISTED, &row)?;
        return Ok(Exit::Done);
    }
    let mut shown = 0;
    for (column, cell) in LISTED.columns().iter().zip(&*row) {
        if let Cell::Records(rows) = cell
            && !rows.is_empty()
        {
            tell(&format!("{}:", column.titles.into_language(context.language)));
            context.rows(rows)?;
            shown += rows.len();
        }
    }
    if shown == 0 {
        Notice::NothingFound.tell(context.language);
    }
    Ok(Exit::Done)
}
