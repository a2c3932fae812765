//! `cupo study`.

use super::{OwnFacility, optional_person};
use crate::commands::context::PageArgs;
use crate::commands::options::fields::position;
use crate::commands::options::person_args::PersonArgs;
use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1;
use api::v1::study_service_client::StudyServiceClient as Studies;
use clap::{ArgGroup, Args, Subcommand};
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, Location, choices};
use ledger::model::StudyId;
use output::Format;
use output::tables::{self, care};
use std::time::Duration;

/// Subcommands for laboratory and imaging studies.
#[derive(Debug, Subcommand)]
pub enum StudyCommand {
    #[command(alias = "search", about = localize(t!("care-help-study-search")),
        mut_group("named", |group| group.required(false)))]
    Find(SearchArgs),
    #[command(about = localize(t!("care-help-study-book")), allow_missing_positional = true,
        mut_group("named", |group| group.required(false)))]
    Book(BookArgs),
    #[command(about = localize(t!("care-help-study-update")),
        mut_arg("examination", |argument| argument.required(true)))]
    Update {
        /// The study.
        #[command(flatten)]
        study: StudyName,
        /// The new order.
        #[command(flatten)]
        order: OrderArgs,
    },
    #[command(alias = "get", about = localize(t!("care-help-study-get")))]
    Show(StudyName),
    #[command(about = localize(t!("care-help-study-list")),
        mut_group("named", |group| group.required(false)))]
    List {
        /// The patient.
        #[command(flatten)]
        person: PersonArgs,
        /// The facility.
        #[command(flatten)]
        facility: OwnFacility,
        #[arg(long, value_parser = choices::study_status, value_delimiter = ',',
            value_name = "result-overdue,…", help = localize(t!("care-help-status")))]
        status: Vec<i32>,
        /// The page.
        #[command(flatten)]
        page: PageArgs,
    },
    #[command(about = localize(t!("care-help-study-cancel")))]
    Cancel {
        /// The study.
        #[command(flatten)]
        study: StudyName,
        #[arg(long, help = localize(t!("care-help-with-visit")))]
        with_visit: bool,
    },
}

/// The number of a study.
#[derive(Debug, Args)]
pub struct StudyName {
    #[arg(value_parser = values::parse_numbered::<StudyId>, value_name = "STUDY",
        help = localize(t!("care-help-study-number")))]
    name: String,
}

/// The arguments that searching and booking share.
#[derive(Debug, Args)]
pub struct StudyTerms {
    /// The patient.
    #[command(flatten)]
    person: PersonArgs,
    #[arg(long, value_parser = values::parse_numbered::<StudyId>, value_name = "STUDY",
        help = localize(t!("care-help-replaces")))]
    replaces: Option<String>,
    #[arg(long, value_parser = values::parse_result_time, value_name = "48h|5d",
        help = localize(t!("care-help-result-within")))]
    result_within: Option<Duration>,
    #[arg(long, help = localize(t!("clinic-help-without-visit")))]
    without_visit: bool,
}

/// Arguments of `cupo study find`.
#[derive(Debug, Args)]
#[command(group = ArgGroup::new("of").required(true).multiple(true)
    .args(["specialty", "visit", "replaces", "without_visit"]))]
pub struct SearchArgs {
    #[arg(long, value_parser = values::specialty, value_name = "laboratory|x-ray|ct|…",
        required_unless_present = "replaces", help = localize(t!("care-help-study-kind")))]
    study: Option<i32>,
    #[arg(long, value_parser = values::specialty, value_name = "cardiology|…", requires = "near",
        help = localize(t!("care-help-visit-specialty")))]
    specialty: Option<i32>,
    #[arg(long, value_name = "LOCATION", value_parser = input::location::parse_location,
        help = localize(t!("help-need-needed-near")), allow_hyphen_values = true)]
    near: Option<Location>,
    #[arg(long, value_parser = values::parse_commitment_id, value_name = "BOOKING",
        conflicts_with_all = ["specialty", "replaces"], help = localize(t!("care-help-visit")))]
    visit: Option<u64>,
    /// The patient and the study's terms.
    #[command(flatten)]
    terms: StudyTerms,
}

/// Arguments of `cupo study book`.
#[derive(Debug, Args)]
pub struct BookArgs {
    #[arg(value_name = "STUDY_PLACE", help = localize(t!("care-help-study-place")))]
    study_place: Option<String>,
    #[arg(value_name = "VISIT_PLACE", help = localize(t!("care-help-visit-place")))]
    visit_place: String,
    /// The patient and the study's terms.
    #[command(flatten)]
    terms: StudyTerms,
    /// The order.
    #[command(flatten)]
    order: OrderArgs,
}

/// What to examine and why.
#[derive(Debug, Args)]
pub struct OrderArgs {
    #[arg(long, value_name = "TEXT", help = localize(t!("care-help-examination")))]
    examination: Option<String>,
    #[arg(long, value_name = "TEXT", requires = "examination",
        help = localize(t!("care-help-order-reason")))]
    reason: Option<String>,
}

impl OrderArgs {
    fn into_message(self) -> Option<v1::StudyOrder> {
        let reason = self.reason.into_iter().collect();
        Some(v1::StudyOrder { examination: self.examination?, reason })
    }
}

/// Runs `cupo study`.
pub async fn run(context: &Context, command: StudyCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let consistency = LATEST;
    let policy_version = None;
    let response = match command {
        StudyCommand::Find(args) => return search(context, args).await,
        StudyCommand::Book(BookArgs { study_place, visit_place, terms, order }) => {
            // A single slot is the consultation's, unless there is no consultation.
            let (study_place, visit_place) = match study_place {
                None if terms.without_visit => (visit_place, String::new()),
                study_place => (study_place.unwrap_or_default(), visit_place),
            };
            let request = v1::BookStudyRequest {
                person: optional_person(&terms.person)?,
                study_place,
                visit_place,
                without_visit: terms.without_visit,
                result_duration: terms.result_within.and_then(|it| it.try_into().ok()),
                replaces: terms.replaces.unwrap_or_default(),
                order: order.into_message(),
                policy_version,
                author,
                request_id,
            };
            request!(context, send, Studies::book_study, request)?
        }
        StudyCommand::Update { study, order } => {
            let request = v1::BookStudyRequest {
                replaces: study.name,
                order: order.into_message(),
                author,
                request_id,
                ..Default::default()
            };
            request!(context, send, Studies::book_study, request)?
        }
        StudyCommand::Show(StudyName { name }) => {
            let request = v1::GetStudyRequest { name, consistency, author };
            request!(context, read, Studies::get_study, request)?
        }
        StudyCommand::List { person, facility, status, page } => {
            let request = v1::ListStudiesRequest {
                person: optional_person(&person)?,
                facility: facility.name(),
                statuses: status,
                page_size: page.page_size,
                page_token: page.page_token,
                consistency,
                author,
            };
            let page = request!(context, read, Studies::list_studies, request)?;
            let rows = page.studies.iter().map(care::study);
            return context.print_page(&care::STUDY, rows, page.next_page_token);
        }
        StudyCommand::Cancel { study: StudyName { name }, with_visit } => {
            let request =
                v1::CancelStudyRequest { name, with_visit, policy_version, author, request_id };
            let response = request!(context, send, Studies::cancel_study, request)?;
            return context.print_changed(&request.name, response.revision);
        }
    };
    context.print_record(&care::STUDY, &care::study(&response.study.unwrap_or_default()))?;
    Ok(Exit::Success)
}

async fn search(context: &Context, args: SearchArgs) -> Result<Exit, CommandError> {
    let visit_need = args.specialty.map(|specialty| v1::Need {
        kind: Some(v1::need::Kind::Outpatient(v1::SlotNeed { specialty, ..Default::default() })),
        near: args.near.map(position),
        ..Default::default()
    });
    let request = v1::SearchStudySlotsRequest {
        specialty: args.study.unwrap_or_default(),
        without_visit: args.terms.without_visit,
        visit_need,
        visit: args.visit.map(|id| Name::Booking(id).to_string()).unwrap_or_default(),
        study: args.terms.replaces.clone().unwrap_or_default(),
        person: optional_person(&args.terms.person)?,
        result_duration: args.terms.result_within.and_then(|it| it.try_into().ok()),
        consistency: LATEST,
        author: context.session.author(),
        ..Default::default()
    };
    let found = request!(context, read, Studies::search_study_slots, request)?;
    if found.options.is_empty() {
        for exclusion in &found.exclusions {
            let reason = tables::labels::exclusion_reason(exclusion.reason)
                .to_display_text(context.language);
            context.print_notice(t!("care-cli-excluded", count = exclusion.count, reason));
        }
    }
    let rows = found.options.iter().map(care::study_option);
    context.print_page(&care::STUDY_OPTION, rows, String::new())?;
    if context.format == Format::Table
        && let Some(first) = found.options.first()
    {
        let command = book_command(first, &args.terms);
        context.print_notice(t!("care-cli-book-first", command));
    }
    Ok(Exit::Success)
}

/// Returns the command that books an option. It has a placeholder for a patient whom the search
/// did not name.
fn book_command(option: &v1::StudyOption, terms: &StudyTerms) -> String {
    let mut words = vec!["cupo study book".to_owned()];
    words.extend(option.study.iter().chain(&option.visit).map(|slot| slot.place.clone()));
    if let Some(person) = terms.person.to_option() {
        words.push(person);
    } else if terms.replaces.is_none() {
        words.push("--person UUID".to_owned());
    }
    if let Some(study) = &terms.replaces {
        words.push(format!("--replaces {study}"));
    }
    if option.study.is_some() && option.visit.is_none() {
        words.push("--without-visit".to_owned());
    }
    if let Some(duration) = terms.result_within {
        words.push(format!("--result-within {}m", duration.as_secs() / 60));
    }
    words.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::FromArgMatches;

    #[test]
    fn book_command_repeats_the_patient_of_the_search() {
        const PERSON: &str = "5b1d7c42-90aa-4c1e-8f30-6a2e4d9b7c01";
        for (option, value, printed) in [
            ("--person", PERSON, PERSON),
            ("--curp", "curp.txt", "curp.txt"),
            ("--curp", "my curp.txt", "'my curp.txt'"),
            ("--curp", "-", "-"),
            ("--temporary", "newborn:OCIMB000123:W-17", "newborn:OCIMB000123:W-17"),
        ] {
            let definition = StudyTerms::augment_args(clap::Command::new("find"));
            let matches = definition.try_get_matches_from(["find", option, value]).expect(value);
            let terms = StudyTerms::from_arg_matches(&matches).expect(value);
            let command = book_command(&v1::StudyOption::default(), &terms);
            assert_eq!(command, format!("cupo study book {option} {printed}"));
        }
    }
}
