//! `cupo person`.

use super::options::named::{Named, numbered, reference};
use super::verify::PersonVerify;
use super::{Context, Failure, verify};
use crate::messages::Notice;
use calendar::LocalDate;
use clap::{Args, Subcommand};
use client::ClientError;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values::{self, choices};
use output::Cell;
use output::sheet;
use output::tables;
use uuid::Uuid;
use wire::v1::people_service_client::PeopleServiceClient;
use wire::v1::{
    AddRepresentativeRequest, ErasePersonRequest, GetPersonRequest, LinkPersonRequest,
    MergePersonsRequest, PersonResponse, RecordDeathRequest, RegisterPersonRequest,
    RemoveRepresentativeRequest, UnlinkPersonRequest,
};

/// Subcommands for the person registry.
#[derive(Debug, Subcommand)]
pub enum Person {
    #[command(about = say(t!("help-person-register")))]
    Register(Named),
    #[command(about = say(t!("help-person-show")))]
    Show(Named),
    #[command(about = say(t!("help-person-link")))]
    Link {
        /// The identifier.
        #[command(flatten)]
        identifier: Named,
        #[arg(long, value_parser = values::person, value_name = "UUID",
            help = say(t!("help-person-number")))]
        to: Uuid,
    },
    #[command(about = say(t!("help-person-unlink")))]
    Unlink {
        /// The identifier.
        #[command(flatten)]
        identifier: Named,
        #[arg(long, value_parser = values::person, value_name = "UUID",
            help = say(t!("help-person-number")))]
        from: Uuid,
    },
    #[command(about = say(t!("help-person-merge")))]
    Merge {
        /// The duplicate record.
        #[command(flatten)]
        duplicate: Named,
        #[arg(long, value_parser = values::person, value_name = "UUID",
            help = say(t!("help-person-merge-into")))]
        into: Uuid,
    },
    #[command(about = say(t!("help-person-erase")))]
    Erase(Named),
    #[command(about = say(t!("help-person-died")))]
    Died {
        /// The deceased person.
        #[command(flatten)]
        person: Named,
        #[arg(long, value_name = "REASON", help = say(t!("help-person-died-mistake")))]
        mistake: Option<String>,
    },
    #[command(about = say(t!("help-person-verify")))]
    Verify(PersonVerify),
    #[command(about = say(t!("help-person-represent")))]
    Represent(Represent),
}

/// Arguments of `cupo person represent`.
#[derive(Debug, Args)]
pub struct Represent {
    /// The represented person.
    #[command(flatten)]
    person: Named,
    #[arg(long, value_parser = values::person, value_name = "UUID",
        help = say(t!("help-person-represent-by")))]
    by: Uuid,
    #[arg(long = "as", value_parser = choices::representation_kind,
        value_name = "parent|guardian|helper", required_unless_present = "end",
        help = say(t!("help-person-represent-kind")))]
    kind: Option<i32>,
    #[arg(long, value_parser = values::day, value_name = "DATE",
        help = say(t!("help-person-represent-until")))]
    until: Option<LocalDate>,
    #[arg(long, conflicts_with_all = ["kind", "until"],
        help = say(t!("help-person-represent-end")))]
    end: bool,
}

sheet! {
    /// The ID of the affected person, and the revision.
    KNOWN known(number: &[u8], revision: u64) {
        "number" t!("column-known-number") => tables::person_number(number);
        "revision" t!("column-known-revision") => Cell::Number(revision);
    }
}

sheet! {
    /// The revision of an erasure. The ID is omitted, because it no longer identifies anyone.
    ERASED erased(revision: u64) {
        "revision" t!("column-erased-revision") => Cell::Number(revision);
    }
}

/// Runs `cupo person`.
///
/// # Errors
/// Fails if an input file is invalid, or the call fails or is rejected.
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
    context.thing(&tables::PERSON, &tables::person(&person))?;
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
