//! `cupo person`.

use super::options::named::{Named, numbered, reference};
use super::verify::PersonVerify;
use super::{Context, Failure, verify};
use crate::messages::{Help, Notice};
use calendar::LocalDate;
use clap::{Args, Subcommand};
use client::{ClientError, records};
use terminal::output::Cell;
use terminal::{Exit, say, sheet};
use uuid::Uuid;
use wire::v1::people_service_client::PeopleServiceClient;
use wire::v1::{
    AddRepresentativeRequest, ErasePersonRequest, GetPersonRequest, LinkPersonRequest,
    MergePersonsRequest, PersonResponse, RecordDeathRequest, RegisterPersonRequest,
    RemoveRepresentativeRequest, UnlinkPersonRequest,
};
use written::values::{self, choices};

/// The register of people.
#[derive(Debug, Subcommand)]
pub enum Person {
    #[command(about = say([
        "Registra a una persona, o la encuentra si ya está",
        "Register a person, or find them if they are known",
    ]))]
    Register(Named),
    #[command(about = say([
        "Muestra lo que el padrón tiene de una persona",
        "Show what the register has of a person",
    ]))]
    Show(Named),
    #[command(about = say([
        "Asocia otro identificador a una persona",
        "Link another identifier to a person",
    ]))]
    Link {
        /// The identifier.
        #[command(flatten)]
        identifier: Named,
        #[arg(long, value_parser = values::person, value_name = "UUID", help = say(Help::LinkTo))]
        to: Uuid,
    },
    #[command(about = say([
        "Quita un identificador de la persona equivocada (rectificación)",
        "Remove an identifier from the wrong person (rectification)",
    ]))]
    Unlink {
        /// The identifier.
        #[command(flatten)]
        identifier: Named,
        #[arg(long, value_parser = values::person, value_name = "UUID", help = say(Help::LinkTo))]
        from: Uuid,
    },
    #[command(about = say([
        "Une dos registros de una persona; no se puede deshacer",
        "Merge two records of one person; this cannot be undone",
    ]))]
    Merge {
        /// The record that is given up.
        #[command(flatten)]
        duplicate: Named,
        #[arg(long, value_parser = values::person, value_name = "UUID",
            help = say([
                "Número del registro que se conserva",
                "The number of the record that stays",
            ]))]
        into: Uuid,
    },
    #[command(about = say([
        "Borra lo que identifica a una persona (cancelación); no se puede deshacer",
        "Remove what identifies a person (cancellation); this cannot be undone",
    ]))]
    Erase(Named),
    #[command(about = say([
        "Registra que una persona murió: ya no se le busca ni se le da ningún lugar",
        "Record that a person has died: no place is looked for or taken for them",
    ]))]
    Died {
        /// Who.
        #[command(flatten)]
        person: Named,
        #[arg(long, value_name = "REASON", help = say([
            "Se registró por error, y por qué: se le puede volver a reservar",
            "It was recorded by mistake, and why: they can be booked again",
        ]))]
        mistake: Option<String>,
    },
    #[command(about = say([
        "Dice si una institución puede atender ahora a una persona",
        "Say whether an institution may see a person now",
    ]))]
    Verify(PersonVerify),
    #[command(about = say([
        "Registra quién actúa por una persona: madre o padre, tutor o ayudante",
        "Record who acts for a person: a parent, a guardian or a helper",
    ]))]
    Represent(Represent),
}

/// Who acts for whom.
#[derive(Debug, Args)]
pub struct Represent {
    /// For whom.
    #[command(flatten)]
    person: Named,
    #[arg(long, value_parser = values::person, value_name = "UUID",
        help = say(["Número del representante", "The representative's number"]))]
    by: Uuid,
    #[arg(long = "as", value_parser = choices::representation_kind,
        value_name = "parent|guardian|helper", required_unless_present = "end", help = say([
            "Según el acta de nacimiento, la resolución judicial o la palabra de la persona",
            "By the birth certificate, the court's decision, or the person's own word",
        ]))]
    kind: Option<i32>,
    #[arg(long, value_parser = values::day, value_name = "DATE", help = say([
        "Primer día en que ya no vale [si falta: en un año; con la CURP de un hijo, a sus 18]",
        "The first day on which it no longer holds [default: in a year; by a child's CURP, at 18]",
    ]))]
    until: Option<LocalDate>,
    #[arg(long, conflicts_with_all = ["kind", "until"],
        help = say(["Termina la representación", "End the representation"]))]
    end: bool,
}

sheet! {
    /// Whom something was done for.
    KNOWN known(number: &[u8], revision: u64) {
        "number" "número" | "number" => records::person_number(number);
        "revision" "revisión" | "revision" => Cell::Number(revision);
    }
}

sheet! {
    /// When somebody was erased; their number is nobody's any more.
    ERASED erased(revision: u64) {
        "revision" "revisión" | "revision" => Cell::Number(revision);
    }
}

/// Answers a question about one person.
///
/// # Errors
/// Why it was not done.
pub(super) async fn run(context: &Context, about: &Person) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let answer: Result<PersonResponse, ClientError> = match about {
        Person::Show(named) => return show(context, named).await,
        Person::Verify(asked) => return verify::run(context, asked).await,
        Person::Erase(named) => return erase(context, named).await,
        Person::Represent(asked) => Ok(represent(context, asked).await?),
        Person::Register(named) => {
            let person = Some(reference(named)?);
            let request =
                RegisterPersonRequest { person, author, request_id, policy_version: None };
            asked!(context, ask, PeopleServiceClient::register_person, request)
        }
        Person::Link { identifier, to } => {
            let request = LinkPersonRequest {
                person: Some(numbered(*to)),
                identifier: Some(reference(identifier)?),
                author,
                request_id,
                policy_version: None,
            };
            asked!(context, ask, PeopleServiceClient::link_person, request)
        }
        Person::Unlink { identifier, from } => {
            let request = UnlinkPersonRequest {
                person: Some(numbered(*from)),
                identifier: Some(reference(identifier)?),
                author,
                request_id,
                policy_version: None,
            };
            asked!(context, ask, PeopleServiceClient::unlink_person, request)
        }
        Person::Died { person, mistake } => {
            let request = RecordDeathRequest {
                person: Some(reference(person)?),
                mistake: mistake.clone().unwrap_or_default(),
                author,
                request_id,
                policy_version: None,
            };
            asked!(context, ask, PeopleServiceClient::record_death, request)
        }
        Person::Merge { duplicate, into } => {
            let request = MergePersonsRequest {
                duplicate: Some(reference(duplicate)?),
                into: Some(numbered(*into)),
                author,
                request_id,
                policy_version: None,
            };
            asked!(context, ask, PeopleServiceClient::merge_persons, request)
        }
    };
    let answer = answer?;
    context.thing(&KNOWN, &known(&answer.number, answer.revision))?;
    Ok(Exit::Done)
}

async fn represent(context: &Context, asked: &Represent) -> Result<PersonResponse, Failure> {
    let ((author, request_id), policy_version) = (context.said(), None);
    let (person, representative) = (Some(reference(&asked.person)?), Some(numbered(asked.by)));
    let Some(kind) = asked.kind else {
        let request = RemoveRepresentativeRequest {
            person,
            representative,
            author,
            request_id,
            policy_version,
        };
        return Ok(asked!(context, ask, PeopleServiceClient::remove_representative, request)?);
    };
    let until_date = asked.until.map(|day| day.to_string()).unwrap_or_default();
    let request = AddRepresentativeRequest {
        person,
        representative,
        kind,
        until_date,
        author,
        request_id,
        policy_version,
    };
    Ok(asked!(context, ask, PeopleServiceClient::add_representative, request)?)
}

async fn show(context: &Context, named: &Named) -> Result<Exit, Failure> {
    let (author, institution_code) = (context.session.author(), context.session.institution());
    let person = Some(reference(named)?);
    let request = GetPersonRequest { person, institution_code, author };
    let answer = asked!(context, read, PeopleServiceClient::get_person, request)?;
    let person = answer.person.unwrap_or_default();
    context.thing(&records::PERSON, &records::person(&person))?;
    Ok(Exit::Done)
}

async fn erase(context: &Context, named: &Named) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let person = Some(reference(named)?);
    let request = ErasePersonRequest { person, author, request_id, policy_version: None };
    let answer = asked!(context, ask, PeopleServiceClient::erase_person, request)?;
    context.thing(&ERASED, &erased(answer.revision))?;
    Notice::Erased.tell(context.language);
    Ok(Exit::Done)
}
