//! `cupo consent`.

pub(crate) mod review;

use super::consent::review::Review;
use super::options::named::{Named, reference};
use super::{Context, Failure};
use crate::files;
use crate::messages::{Help, Notice};
use clap::{Args, Subcommand};
use client::records;
use identity::limits::CREDENTIAL_TEXT_CHARACTERS_MAX;
use ledger::model::Moment;
use std::path::PathBuf;
use terminal::output::{Cell, Format};
use terminal::{Exit, say, sheet, tell};
use wire::v1;
use wire::v1::consent_service_client::ConsentServiceClient;
use wire::v1::{
    AnswerConsentRequestRequest, AnswerConsentRequestResponse, DecideBookingRequest,
    GetPermissionsRequest, GetPermissionsResponse, GrantConsentRequest, RevokeConsentRequest,
    WithdrawalResponse,
};
use written::values::{self, choices, time};

/// What people permit.
#[derive(Debug, Subcommand)]
pub enum Consent {
    #[command(about = say([
        "Registra el consentimiento de una persona",
        "Record a person's consent",
    ]))]
    Grant {
        /// Who.
        #[command(flatten)]
        named: Named,
        /// What.
        #[command(flatten)]
        scope: Scope,
        /// How they say so.
        #[command(flatten)]
        given: Given,
        /// The person's credential.
        #[command(flatten)]
        presented: Presented,
    },
    #[command(about = say([
        "Registra que una persona retira su consentimiento, de inmediato",
        "Record that a person withdraws a consent, effective at once",
    ]))]
    Revoke {
        #[arg(value_name = "CONSENT",
            help = say(["Número del consentimiento", "The consent's number"]))]
        id: u64,
        #[arg(long, value_parser = choices::disposal, value_name = "keep|release",
            help = say([
                "Qué pasa con las reservas que dependen de él [si falta: se pregunta]",
                "What happens to bookings that need it [default: the person is asked]",
            ]))]
        bookings: Option<i32>,
        /// How they say so.
        #[command(flatten)]
        given: Given,
        /// The person's credential.
        #[command(flatten)]
        presented: Presented,
    },
    #[command(about = say([
        "Lista consentimientos, preguntas, reservas por decidir y órdenes judiciales",
        "List consents, questions, undecided bookings and judicial orders",
    ]))]
    List(Named),
    #[command(about = say([
        "Registra la respuesta de una persona a quien se le preguntó",
        "Record the answer of a person who was asked",
    ]))]
    Answer {
        #[arg(value_name = "REQUEST",
            help = say(["Número de la pregunta", "The question's number"]))]
        id: u64,
        /// Yes or no.
        #[command(flatten)]
        answer: Answer,
        /// How they say so.
        #[command(flatten)]
        given: Given,
        /// The person's credential.
        #[command(flatten)]
        presented: Presented,
    },
    #[command(about = say([
        "Registra qué decide la persona sobre una reserva sin fundamento",
        "Record what the person decides about a booking without a legal basis",
    ]))]
    Decide {
        #[arg(value_parser = values::commitment, value_name = "BOOKING",
            help = say(Help::BookingId))]
        booking: u64,
        #[arg(long, value_parser = choices::disposal, value_name = "keep|release",
            help = say(["Qué pasa con ella", "What happens to it"]))]
        disposal: i32,
        /// How they say so.
        #[command(flatten)]
        given: Given,
    },
    /// Commands that review a consent.
    #[command(flatten)]
    Review(Review),
}

/// Yes or no.
#[derive(Clone, Debug, Args)]
#[group(id = "yes_or_no", required = true, multiple = false)]
pub struct Answer {
    #[arg(long, value_parser = time::until_anywhere, value_name = "TIME",
        help = say([
            "Sí, hasta este día u hora (de la Ciudad de México, o RFC 3339)",
            "Yes, until this day or time (of Mexico City, or RFC 3339)",
        ]))]
    pub yes_until: Option<Moment>,
    #[arg(long, help = say(["No; el lugar se libera", "No; the place is released"]))]
    pub no: bool,
}

/// What is permitted, or ordered.
#[derive(Clone, Debug, Args)]
pub struct Scope {
    #[arg(long = "purpose", value_parser = choices::purpose, required = true,
        value_delimiter = ',', value_name = "PURPOSE",
        help = say([
            "Para qué, separados por comas: availability, booking, teleconsultation, \
             referral-documents, prescription",
            "What for, separated by commas: availability, booking, teleconsultation, \
             referral-documents, prescription",
        ]))]
    pub purposes: Vec<i32>,
    #[arg(long = "institution", value_parser = choices::institution, value_delimiter = ',',
        value_name = "IMS",
        help = say([
            "En qué instituciones, separadas por comas [si falta: en todas]",
            "At which institutions, separated by commas [default: all]",
        ]))]
    pub institutions: Vec<String>,
    #[arg(long, value_parser = time::from_anywhere, value_name = "TIME",
        help = say([
            "Desde este día u hora [si falta: ahora]",
            "From this day or time [default: now]",
        ]))]
    pub from: Option<Moment>,
    #[arg(long, value_parser = time::until_anywhere, value_name = "TIME",
        help = say([
            "Hasta este día u hora (de la Ciudad de México, o RFC 3339)",
            "Until this day or time (of Mexico City, or RFC 3339)",
        ]))]
    pub until: Moment,
}

impl Scope {
    /// As the public messages have it.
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

/// How somebody said it, and who was there.
#[derive(Clone, Debug, Args)]
pub struct Given {
    #[arg(long, value_parser = choices::channel, value_name = "CHANNEL",
        help = say([
            "Medio: app, counter, kiosk, telephone o paper",
            "How it was given: app, counter, kiosk, telephone or paper",
        ]))]
    pub channel: i32,
    #[arg(long, value_name = "N",
        help = say([
            "Número del testigo; necesario si la persona no usa su credencial",
            "The witness's number; required unless the person uses their credential",
        ]))]
    pub witness: Option<u64>,
}

impl Given {
    /// As the public messages have it.
    #[must_use]
    pub const fn message(&self) -> v1::Utterance {
        v1::Utterance { channel: self.channel, witness: self.witness }
    }
}

/// The credential that the person presents.
#[derive(Clone, Debug, Args)]
pub struct Presented {
    #[arg(long, value_name = "FILE|-",
        help = say([
            "Archivo con el código escaneado de la credencial; - para stdin. Sin él, el \
             consentimiento es una declaración del personal",
            "File with the scanned code of the credential; - for stdin. Without it, the consent \
             is a staff statement",
        ]))]
    pub credential: Option<PathBuf>,
}

impl Presented {
    fn code(&self) -> Result<String, Failure> {
        let Some(file) = &self.credential else { return Ok(String::new()) };
        Ok(files::line(file, CREDENTIAL_TEXT_CHARACTERS_MAX + 2)?.trim().to_owned())
    }
}

sheet! {
    /// What became of the bookings that a permission held up.
    WITHDRAWN withdrawal(done: &WithdrawalResponse) {
        "kept" "se conservan" | "kept" => Cell::Whole(done.kept.into());
        "released" "se devuelven" | "given up" => Cell::Whole(done.released.into());
        "undecided" "por decidir" | "undecided" => Cell::Whole(done.undecided.into());
        "revision" "revisión" | "revision" => Cell::Number(done.revision);
    }
}

sheet! {
    /// What came of an answer.
    ANSWERED answered(answer: &AnswerConsentRequestResponse) {
        let holds = answer.holds.iter().cloned().map(Cell::Text).collect();
        "consent_id" "permiso" | "permission" =>
            answer.consent_id.map_or(Cell::Nothing, Cell::Number);
        "holds" "apartados" | "kept" => Cell::List(holds);
        "released" "se devuelven" | "given up" => Cell::Whole(answer.released.into());
        "revision" "revisión" | "revision" => Cell::Number(answer.revision);
    }
}

sheet! {
    /// All that a person permits and is asked.
    LISTED listed(answer: &GetPermissionsResponse) {
        "consents" "permisos" | "permissions" =>
            Cell::Records(records::CONSENT.with(answer.consents.iter().map(records::consent)));
        "requests" "preguntas" | "requests" => {
            let requests = answer.requests.iter().map(records::consent_request);
            Cell::Records(records::CONSENT_REQUEST.with(requests))
        };
        "undecided" "por decidir" | "undecided" => {
            let undecided = answer.undecided.iter().map(records::commitment);
            Cell::Records(records::COMMITMENT.with(undecided))
        };
        "orders" "órdenes judiciales" | "judicial orders" =>
            Cell::Records(records::ORDER.with(answer.orders.iter().map(records::order)));
    }
}

/// Answers a question about what people permit.
///
/// # Errors
/// Why it was not done.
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

/// People are shown one table after the other, each under its title; programs get one record.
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
