//! `cupo person`.

mod details;
mod unmerge;

use super::options::death::DeathArgs;
use super::options::fields::date_text;
use super::options::person_args::{PersonArgs, person_reference, reference_by_id};
use super::verify::PersonVerifyArgs;
use super::{CommandError, Context, verify};
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::{
    AddRepresentativeRequest, ErasePersonRequest, GetPersonRequest, LinkPersonRequest,
    MergePersonsRequest, Person, PersonReference, PersonResponse, RecordDeathRequest,
    RegisterPersonRequest, RemoveRepresentativeRequest, UnlinkPersonRequest,
};
use calendar::LocalDate;
use clap::{Args, Subcommand};
use client::ClientError;
use errors::Exit;
use i18n::{Message, localize, t};
use input::values::{self, choices};
use output::{Cell, sheet, tables};
use uuid::Uuid;

/// Subcommands for the person registry.
#[derive(Debug, Subcommand)]
pub enum PersonCommand {
    #[command(about = localize(t!("help-person-register")))]
    Register(PersonArgs),
    #[command(about = localize(t!("help-person-show")))]
    Show(PersonArgs),
    #[command(about = localize(t!("help-person-link")))]
    Link {
        /// The identifier to link to the person.
        #[command(flatten)]
        identifier: PersonArgs,
        #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
            help = localize(t!("help-person-number")))]
        to: Uuid,
    },
    #[command(about = localize(t!("help-person-unlink")))]
    Unlink {
        /// The identifier to unlink from the person.
        #[command(flatten)]
        identifier: PersonArgs,
        #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
            help = localize(t!("help-person-number")))]
        from: Uuid,
    },
    #[command(about = localize(t!("help-person-merge")))]
    Merge {
        /// The duplicate record.
        #[command(flatten)]
        duplicate: PersonArgs,
        #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
            help = localize(t!("help-person-merge-into")))]
        into: Uuid,
        #[command(flatten)]
        death: DeathArgs,
        #[arg(long, help = localize(t!("change-help-dry-run")))]
        dry_run: bool,
    },
    #[command(about = localize(t!("help-person-unmerge")))]
    Unmerge(unmerge::UnmergeArgs),
    #[command(about = localize(t!("help-person-erase")))]
    Erase {
        /// The person.
        #[command(flatten)]
        person: PersonArgs,
        #[arg(long, help = localize(t!("change-help-dry-run")))]
        dry_run: bool,
    },
    #[command(about = localize(t!("help-person-died")))]
    Died {
        /// The deceased person.
        #[command(flatten)]
        person: PersonArgs,
        #[arg(long, value_name = "REASON", help = localize(t!("help-person-died-mistake")))]
        mistake: Option<String>,
        #[command(flatten)]
        death: DeathArgs,
    },
    #[command(about = localize(t!("help-person-verify")))]
    Verify(PersonVerifyArgs),
    #[command(about = localize(t!("help-person-represent")))]
    Represent(RepresentArgs),
    #[command(subcommand, about = localize(t!("details-help-about")))]
    Details(details::DetailsCommand),
}

/// Arguments of `cupo person represent`.
#[derive(Debug, Args)]
pub struct RepresentArgs {
    /// The represented person.
    #[command(flatten)]
    person: PersonArgs,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-person-represent-by")))]
    by: Uuid,
    #[arg(long = "as", value_parser = choices::representation_kind,
        value_name = "parent|guardian|helper", required_unless_present = "end",
        help = localize(t!("help-person-represent-kind")))]
    kind: Option<i32>,
    #[arg(long, value_parser = values::parse_day, value_name = "DATE",
        help = localize(t!("help-person-represent-until")))]
    until: Option<LocalDate>,
    #[arg(long, conflicts_with_all = ["kind", "until"],
        help = localize(t!("help-person-represent-end")))]
    end: bool,
}

sheet! {
    /// The ID of the affected person, and the revision.
    PERSON_ID person_id(number: &[u8], revision: u64) {
        "number" t!("column-known-number") => tables::person_number(number);
        "revision" t!("column-known-revision") => Cell::Number(revision);
    }
}

sheet! {
    /// The revision at which a person was erased. The person's ID is omitted, because it no longer
    /// identifies anyone.
    ERASED erased(revision: u64) {
        "revision" t!("column-erased-revision") => Cell::Number(revision);
    }
}

/// Runs `cupo person`.
///
/// # Errors
/// Fails if an input file is invalid, or the call fails or is rejected.
pub(super) async fn run(context: &Context, command: &PersonCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let response: Result<PersonResponse, ClientError> = match command {
        PersonCommand::Show(args) => return show(context, args).await,
        PersonCommand::Details(command) => return details::run(context, command).await,
        PersonCommand::Unmerge(args) => return unmerge::run(context, args).await,
        PersonCommand::Verify(args) => return verify::run(context, args).await,
        PersonCommand::Erase { person, dry_run: true } => {
            let people = vec![person_reference(person)?];
            return preview(context, people, t!("change-erase-person")).await;
        }
        PersonCommand::Merge { duplicate, into, dry_run: true, .. } => {
            let people = vec![person_reference(duplicate)?, reference_by_id(*into)];
            return preview(context, people, t!("change-merge-people")).await;
        }
        PersonCommand::Erase { person, .. } => return erase(context, person).await,
        PersonCommand::Represent(args) => Ok(add_or_remove_representative(context, args).await?),
        PersonCommand::Register(args) => {
            let person = Some(person_reference(args)?);
            let request =
                RegisterPersonRequest { person, author, request_id, policy_version: None };
            request!(context, send, PeopleServiceClient::register_person, request)
        }
        PersonCommand::Link { identifier, to } => {
            let request = LinkPersonRequest {
                person: Some(reference_by_id(*to)),
                identifier: Some(person_reference(identifier)?),
                author,
                request_id,
                policy_version: None,
            };
            request!(context, send, PeopleServiceClient::link_person, request)
        }
        PersonCommand::Unlink { identifier, from } => {
            let request = UnlinkPersonRequest {
                person: Some(reference_by_id(*from)),
                identifier: Some(person_reference(identifier)?),
                author,
                request_id,
                policy_version: None,
            };
            request!(context, send, PeopleServiceClient::unlink_person, request)
        }
        PersonCommand::Died { person, mistake, death } => {
            let request = RecordDeathRequest {
                person: Some(person_reference(person)?),
                mistake: mistake.clone().unwrap_or_default(),
                death_confirmed: death.confirmed(),
                author,
                request_id,
                policy_version: None,
            };
            request!(context, send, PeopleServiceClient::record_death, request)
        }
        PersonCommand::Merge { duplicate, into, death, .. } => {
            let request = MergePersonsRequest {
                duplicate: Some(person_reference(duplicate)?),
                into: Some(reference_by_id(*into)),
                death_confirmed: death.confirmed(),
                author,
                request_id,
                policy_version: None,
            };
            request!(context, send, PeopleServiceClient::merge_persons, request)
        }
    };
    let response = response?;
    context.print_record(&PERSON_ID, &person_id(&response.number, response.revision))?;
    print_restored(context, &response);
    if response.unconfirmed {
        context.print_notice(t!("cli-representation-unconfirmed").into());
    }
    Ok(Exit::Success)
}

/// Prints what undoing a death did and did not restore.
fn print_restored(context: &Context, response: &PersonResponse) {
    if !response.restored_bookings.is_empty() {
        let names = response.restored_bookings.join(", ");
        context.print_notice(t!("cli-death-restored", names));
    }
    if !response.not_restored.is_empty() {
        let names = response.not_restored.join(", ");
        context.print_notice(t!("cli-death-not-restored", names));
    }
}

async fn add_or_remove_representative(
    context: &Context,
    args: &RepresentArgs,
) -> Result<PersonResponse, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    let person = Some(person_reference(&args.person)?);
    let representative = Some(reference_by_id(args.by));
    let Some(kind) = args.kind else {
        let request = RemoveRepresentativeRequest {
            person,
            representative,
            author,
            request_id,
            policy_version,
        };
        return Ok(request!(context, send, PeopleServiceClient::remove_representative, request)?);
    };
    let until_date = date_text(args.until);
    let request = AddRepresentativeRequest {
        person,
        representative,
        kind,
        until_date,
        author,
        request_id,
        policy_version,
    };
    Ok(request!(context, send, PeopleServiceClient::add_representative, request)?)
}

async fn show(context: &Context, args: &PersonArgs) -> Result<Exit, CommandError> {
    context.print_record(&tables::PERSON, &tables::person(&fetch_person(context, args).await?))?;
    Ok(Exit::Success)
}

pub async fn fetch_person(context: &Context, args: &PersonArgs) -> Result<Person, CommandError> {
    fetch(context, person_reference(args)?).await
}

/// Shows the records that a merge or erasure would affect, and what it does to them.
async fn preview(
    context: &Context,
    people: Vec<PersonReference>,
    effect: Message,
) -> Result<Exit, CommandError> {
    let mut rows = Vec::new();
    for person in people {
        rows.push(tables::person(&fetch(context, person).await?));
    }

    context.print_table(&tables::PERSON, &rows)?;
    context.print_notice(effect.into());
    context.print_notice(t!("change-dry-run").into());
    Ok(Exit::Success)
}

async fn fetch(context: &Context, person: PersonReference) -> Result<Person, CommandError> {
    let author = context.session.author();
    let institution_code = context.session.institution();
    let request = GetPersonRequest { person: Some(person), institution_code, author };
    let response = request!(context, read, PeopleServiceClient::get_person, request)?;
    Ok(response.person.unwrap_or_default())
}

async fn erase(context: &Context, args: &PersonArgs) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let person = Some(person_reference(args)?);
    let request = ErasePersonRequest { person, author, request_id, policy_version: None };
    let response = request!(context, send, PeopleServiceClient::erase_person, request)?;
    context.print_record(&ERASED, &erased(response.revision))?;
    context.print_notice(t!("notice-kept-after-erasure").into());
    Ok(Exit::Success)
}
