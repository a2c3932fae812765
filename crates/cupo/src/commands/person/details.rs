//! `cupo person details`. Names and contact details are read from files, because arguments appear
//! in the process list and the shell history.

use super::{PERSON_ID, person_id};
use crate::commands::options::person_args::{PersonArgs, person_reference};
use crate::commands::referral::ask_about_pathways;
use crate::commands::{CommandError, Context};
use api::convert::details::{field_name, set_text};
use api::names::Name;
use api::v1;
use api::v1::details_service_client::DetailsServiceClient as Details;
use clap::{Args, Subcommand};
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::files;
use input::values::choices;
use ledger::model::DetailField;
use output::tables::{self, labels};
use output::{Cell, sheet};
use std::path::{Path, PathBuf};

/// Maximum size of a file with one person's details or a name, in bytes.
const FILE_BYTES_MAX: usize = 4_096;

/// Subcommands for patient details and case summaries.
#[derive(Debug, Subcommand)]
pub enum DetailsCommand {
    #[command(about = localize(t!("details-help-show")))]
    Show(PersonArgs),
    #[command(about = localize(t!("details-help-set")))]
    Set(SetArgs),
    #[command(about = localize(t!("details-help-summary")))]
    Summary(SummaryArgs),
    #[command(about = localize(t!("details-help-list")))]
    List {
        #[arg(required = true, value_name = "CASE", help = localize(t!("details-help-case")))]
        cases: Vec<String>,
    },
    #[command(alias = "search", about = localize(t!("details-help-search")))]
    Find {
        #[arg(value_name = "FILE|-", help = localize(t!("details-help-search-file")))]
        file: PathBuf,
    },
}

/// Arguments of `cupo person details set`.
#[derive(Debug, Args)]
pub struct SetArgs {
    /// The person.
    #[command(flatten)]
    person: PersonArgs,
    #[arg(long, value_name = "FILE|-", required_unless_present = "clear",
        help = localize(t!("details-help-set-from")))]
    from: Option<PathBuf>,
    #[arg(long, value_name = "FIELD", value_delimiter = ',',
        value_parser = DetailField::ALL.map(field_name),
        help = localize(t!("details-help-set-clear")))]
    clear: Vec<String>,
}

/// Arguments of `cupo person details summary`.
#[derive(Debug, Args)]
pub struct SummaryArgs {
    #[arg(value_name = "CASE", help = localize(t!("details-help-case")))]
    case: String,
    #[arg(long, value_name = "YEARS", help = localize(t!("details-help-summary-age")))]
    age: Option<u32>,
    #[arg(long, value_parser = choices::sex, value_name = "female|male",
        help = localize(t!("details-help-summary-sex")))]
    sex: Option<i32>,
    #[arg(long, value_name = "TEXT", help = localize(t!("details-help-summary-reason")))]
    reason: Option<String>,
    #[arg(long, value_parser = choices::visit_type, value_name = "TYPE",
        help = localize(t!("details-help-summary-visit-type")))]
    visit_type: Option<i32>,
}

fn sex_cell(sex: i32) -> Cell {
    if sex == 0 { Cell::Empty } else { labels::sex(sex) }
}

sheet! {
    /// A person's details.
    DETAILS details_row(response: &v1::GetPersonDetailsResponse) {
        let details = response.details.clone().unwrap_or_default();
        "full_name" t!("details-column-name") => Cell::text(&details.full_name);
        "birth_date" t!("details-column-birth-date") => Cell::text(&details.birth_date);
        "sex" t!("details-column-sex") => sex_cell(details.sex);
        "phone" t!("details-column-phone") => Cell::text(&details.phone);
        "phone_verified" t!("details-column-phone-verified") => Cell::Flag(details.phone_verified);
        "email" t!("details-column-email") => Cell::text(&details.email);
        "language" t!("details-column-language") => Cell::text(&details.language);
        "home_facility" t!("details-column-home-facility") => Cell::text(&details.home_facility);
        "postcode" t!("details-column-postcode") => Cell::text(&details.postcode);
        "expire_time" t!("details-column-expire-time") =>
            tables::time(response.expire_time.as_ref(), tables::NO_FACILITY);
    }
}

sheet! {
    /// A table row for the patient of a referral, hold or booking.
    PATIENT patient_row(case: &str, patient: &v1::Patient) {
        let details = patient.details.clone().unwrap_or_default();
        let summary = patient.summary.clone().unwrap_or_default();
        "name" t!("details-column-case") => Cell::text(case);
        "full_name" t!("details-column-name") => Cell::text(&details.full_name);
        "age_years" t!("details-column-age") =>
            summary.age_years.map_or(Cell::Empty, |years| Cell::Number(years.into()));
        "sex" t!("details-column-sex") => sex_cell(summary.sex);
        "phone" t!("details-column-phone") => Cell::text(&details.phone);
        "reason" t!("details-column-reason") => Cell::text(&summary.reason);
        "visit_type" t!("details-column-visit-type") => match summary.visit_type {
            0 => Cell::Empty,
            number => tables::schedules::visit_type(number),
        };
    }
}

sheet! {
    /// A patient whose name matches a search.
    MATCH match_row(found: &v1::PatientMatch) {
        let details = found.details.clone().unwrap_or_default();
        "number" t!("column-known-number") => tables::person_number(&found.person);
        "full_name" t!("details-column-name") => Cell::text(&details.full_name);
        "birth_date" t!("details-column-birth-date") => Cell::text(&details.birth_date);
        "names" t!("details-column-case") => Cell::Text(found.names.join(" "));
    }
}

/// Runs `cupo person details`.
pub(super) async fn run(context: &Context, command: &DetailsCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let consistency = None;
    match command {
        DetailsCommand::Show(args) => {
            let person = Some(person_reference(args)?);
            let request = v1::GetPersonDetailsRequest { person, consistency, author };
            let response = request!(context, read, Details::get_person_details, request)?;
            context.print_record(&DETAILS, &details_row(&response))?;
        }
        DetailsCommand::Set(args) => {
            let request = v1::PutPersonDetailsRequest {
                person: Some(person_reference(&args.person)?),
                details: args.from.as_deref().map(read_details).transpose()?,
                clear: args.clear.clone(),
                policy_version: None,
                author,
                request_id,
            };
            let response = request!(context, send, Details::put_person_details, request)?;
            context.print_record(&PERSON_ID, &person_id(&response.number, response.revision))?;
        }
        DetailsCommand::Summary(args) => {
            let sex = args.sex.unwrap_or(0);
            let reason = args.reason.clone().unwrap_or_default();
            let request = v1::PutCaseSummaryRequest {
                name: args.case.clone(),
                summary: Some(v1::CaseSummary {
                    age_years: args.age,
                    sex,
                    reason,
                    visit_type: args.visit_type.unwrap_or(v1::VisitType::Unspecified.into()),
                }),
                policy_version: None,
                author,
                request_id,
            };
            let response = request!(context, send, Details::put_case_summary, request)?;
            ask_about_pathways(context, &args.case, &response.suggested_pathways).await?;
            return context.print_changed(&args.case, response.revision);
        }
        DetailsCommand::List { cases } => {
            let request = v1::GetPatientsRequest { names: cases.clone(), consistency, author };
            let patients = request!(context, read, Details::get_patients, request)?.patients;
            let row = |case: &String| Some(patient_row(case, patients.get(case)?));
            let rows: Vec<_> = cases.iter().filter_map(row).collect();
            context.print_table(&PATIENT, &rows)?;
            context.print_list_footer(rows.len(), String::new());
        }
        DetailsCommand::Find { file } => {
            let query = files::read_file_or_line(file, FILE_BYTES_MAX)?;
            let request = v1::SearchPatientsRequest { query, author, facility_only: false };
            let response = request!(context, read, Details::search_patients, request)?;
            context.print_page(&MATCH, response.matches.iter().map(match_row), String::new())?;
            if response.truncated {
                context.print_notice(t!("details-search-truncated").into());
            }
            if response.incomplete {
                context.print_notice(t!("details-search-incomplete").into());
            }
        }
    }
    Ok(Exit::Success)
}

/// Reads lines of the form `field = value`. An error gives the line number but never quotes the
/// line, which holds personal data.
fn read_details(file: &Path) -> Result<v1::PersonDetails, LocalError> {
    let text = files::read_text(file, FILE_BYTES_MAX)?;
    let mut details = v1::PersonDetails::default();
    for (line, text) in (1_usize..).zip(text.lines()).filter(|(_, text)| !text.trim().is_empty()) {
        if set_from_line(&mut details, text).is_none() {
            let fields = DetailField::ALL.map(field_name).join(", ");
            return Err(files::invalid_file_error(file, t!("details-invalid-line", line, fields)));
        }
    }
    Ok(details)
}

fn set_from_line(details: &mut v1::PersonDetails, line: &str) -> Option<()> {
    let (name, value) = line.split_once('=')?;
    let value = value.trim().trim_matches('"');
    match DetailField::ALL.into_iter().find(|field| field_name(*field) == name.trim())? {
        _ if value.is_empty() => {}
        DetailField::Sex => details.sex = choices::sex(value).ok()?,
        DetailField::HomeFacility if !value.contains('/') => {
            details.home_facility = Name::Facility(&value.to_uppercase()).to_string();
        }
        field => set_text(details, field, value.to_owned()),
    }
    Some(())
}
