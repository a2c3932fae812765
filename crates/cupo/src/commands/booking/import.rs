//! `cupo booking import`, `template`, `imports` and `undo-import`.

use crate::commands::table_files::{read_table, with_file_name};
use crate::commands::{CommandError, Context};
use api::limits::IMPORT_TIMEOUT;
use api::names::Name;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::staff_service_client::StaffServiceClient;
use api::v1::{self, RowVerdict};
use clap::{Args, Subcommand};
use client::{CallKind, LATEST};
use errors::{Exit, LocalError};
use i18n::{Texts, localize, t};
use input::appointments::{Answers, AppointmentSheet, Clinic, Outcome, Question, Review, Topic};
use input::files;
use input::values::{self, ValueError};
use ledger::model::Clues;
use output::Format;
use output::tables::imports::{self, RowReport};
use output::tables::now;
use std::path::{Path, PathBuf};

/// Subcommands for importing a clinic's existing appointments.
#[derive(Debug, Subcommand)]
pub enum ImportCommand {
    #[command(about = localize(t!("help-booking-template")))]
    Template {
        #[command(flatten)]
        facility: FacilityArg,
        #[arg(value_name = "FILE", help = localize(t!("help-booking-template-file")))]
        file: PathBuf,
    },
    #[command(about = localize(t!("help-booking-import")))]
    Import(ImportArgs),
    #[command(about = localize(t!("help-booking-imports")))]
    Imports(FacilityArg),
    #[command(about = localize(t!("help-booking-undo-import")))]
    UndoImport {
        #[command(flatten)]
        facility: FacilityArg,
        #[arg(value_name = "N", help = localize(t!("help-booking-undo-import-number")))]
        number: u32,
    },
}

/// The clinic whose appointments are imported.
#[derive(Debug, Args)]
pub struct FacilityArg {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    clues: Clues,
}

impl FacilityArg {
    fn name(&self) -> String {
        Name::Facility(self.clues.as_str()).to_string()
    }
}

/// Arguments of `cupo booking import`.
#[derive(Debug, Args)]
pub struct ImportArgs {
    #[command(flatten)]
    facility: FacilityArg,
    #[arg(value_name = "FILE", help = localize(t!("help-booking-import-file")))]
    file: PathBuf,
    #[arg(long, help = localize(t!("help-booking-import-dry-run")))]
    dry_run: bool,
    #[arg(long, help = localize(t!("help-booking-import-notify")))]
    notify: bool,
    #[arg(long = "answer", value_name = "QUESTION=ANSWER", value_parser = parse_answer,
        help = localize(t!("help-booking-import-answer")))]
    answers: Vec<(String, String)>,
}

fn parse_answer(text: &str) -> Result<(String, String), ValueError> {
    match text.rsplit_once('=') {
        Some((key, value)) => Ok((key.to_owned(), value.to_owned())),
        None => Err(ValueError::FormattedMessage(t!("import-visit-answer-format").into())),
    }
}

pub(super) async fn run(context: &Context, command: ImportCommand) -> Result<Exit, CommandError> {
    match command {
        ImportCommand::Template { facility, file } => template(context, &facility, &file).await,
        ImportCommand::Import(args) => import(context, &args).await,
        ImportCommand::Imports(facility) => list(context, &facility).await,
        ImportCommand::UndoImport { facility, number } => undo(context, &facility, number).await,
    }
}

async fn fetch_clinic(context: &Context, facility: &FacilityArg) -> Result<Clinic, CommandError> {
    let request = v1::GetFacilityRequest { name: facility.name(), consistency: LATEST };
    let found = request!(context, read, CatalogueServiceClient::get_facility, request)?.facility;

    let request = v1::GetDisplayNamesRequest { names: vec![facility.name()], consistency: LATEST };
    let names = request!(context, read, StaffServiceClient::get_display_names, request)?;

    let request = v1::GetSchedulesRequest { parent: facility.name(), consistency: LATEST };
    let hours = request!(context, read, CapacityServiceClient::get_schedules, request)?;

    found
        .and_then(|it| Clinic::new(&it, names.display_names, hours.schedules))
        .ok_or_else(incomplete_response)
}

fn incomplete_response() -> CommandError {
    LocalError::impossible(t!("import-visit-incomplete-response")).into()
}

async fn template(
    context: &Context,
    facility: &FacilityArg,
    path: &Path,
) -> Result<Exit, CommandError> {
    let file = path.display().to_string();
    if !path.extension().is_some_and(|it| it.eq_ignore_ascii_case("xlsx")) {
        return Err(LocalError::impossible(t!("import-visit-template-extension")).into());
    }
    if path.exists() {
        return Err(LocalError::impossible(t!("setup-template-exists", file)).into());
    }

    let clinic = fetch_clinic(context, facility).await?;
    files::write_private(path, &clinic.template(context.language)?)?;
    context.print_notice(t!("import-visit-template-written", file, clues = facility.clues));
    Ok(Exit::Success)
}

async fn import(context: &Context, args: &ImportArgs) -> Result<Exit, CommandError> {
    let in_file = |error| with_file_name(&args.file, error);
    let bytes = read_table(&args.file).map_err(in_file)?;
    let clinic = fetch_clinic(context, &args.facility).await?;
    let answers = Answers::from_iter(args.answers.iter().cloned());
    let sheet = context
        .with_warnings(|it| AppointmentSheet::read(&bytes, &clinic, &answers, now(), it))
        .map_err(in_file)?;
    check_answers(&answers, &sheet.questions)?;

    let (author, request_id) = context.author_and_request_id();
    let request = &v1::ImportAppointmentsRequest {
        parent: args.facility.name(),
        rows: sheet.appointments(),
        preview: args.dry_run,
        notify: args.notify,
        policy_version: None,
        author,
        request_id,
    };
    let session = context.session.with_min_timeout(IMPORT_TIMEOUT);
    let call = client::call!(BookingServiceClient::import_appointments, request);
    let response = session.send_with_kind(CallKind::SlowChange, call).await?;
    let review = sheet.review(response.results, &clinic, context.language);
    let Review { rows, questions } = review.ok_or_else(incomplete_response)?;
    let rows = rows.into_iter().filter(|row| row.outcome != Outcome::Heading);
    let report = Vec::from_iter(rows.map(|row| row.report));

    print_report(context, &report, clinic.time_zone())?;
    print_questions(context, &questions, args.dry_run);
    if args.dry_run {
        context.print_notice(t!("import-visit-dry-run").into());
    } else if count(&report, RowVerdict::Booked) > 0 {
        let number = response.import_number;
        context.print_notice(t!("import-visit-how-to-undo", clues = args.facility.clues, number));
    }
    Ok(if report.iter().any(RowReport::is_unresolved) { Exit::Other } else { Exit::Success })
}

/// Rejects an answer that would have no effect, because it is probably mistyped.
fn check_answers(answers: &Answers, questions: &[Question]) -> Result<(), LocalError> {
    for (key, value) in answers {
        let Some(question) = questions.iter().find(|question| question.key == *key) else {
            return Err(LocalError::impossible(t!("import-visit-unknown-answer", key)));
        };
        if !question.offers(value) {
            let values = Vec::from_iter(question.choices.iter().map(|it| &*it.value)).join(", ");
            return Err(LocalError::impossible(t!("import-visit-invalid-answer", key, values)));
        }
    }
    Ok(())
}

/// Prints the open questions with the options that answer them and, in a preview, what cupo
/// understood by itself.
fn print_questions(context: &Context, questions: &[Question], is_preview: bool) {
    for question in questions.iter().filter(|it| is_preview && it.answer.is_none()) {
        let inferred = question.choices.iter().find(|it| Some(&*it.value) == question.value());
        if let Some(choice) =
            inferred.filter(|_| question.topic != Topic::Rows || question.rows > 0)
        {
            context.print_notice(t!(
                "import-visit-inferred-question",
                question = question.text(),
                value = &choice.label,
                key = question.key,
            ));
        }
    }

    for question in questions.iter().filter(|question| question.needs_answer()) {
        let Question { key, detail, rows, choices, .. } = question;
        context.print_notice(t!(
            "import-visit-open-question",
            question = question.text(),
            detail,
            rows
        ));
        for choice in choices {
            let line = |language| {
                format!("  --answer {key}={}  {}", choice.value, choice.label.get(language))
            };
            context.print_notice(Texts::from_fn(line));
        }
    }
}

fn count(report: &[RowReport], verdict: RowVerdict) -> usize {
    report.iter().filter(|row| row.result.verdict() == verdict).count()
}

/// Prints every row or, in a table, those with a remark.
fn print_report(context: &Context, report: &[RowReport], zone: &str) -> Result<(), CommandError> {
    let is_shown =
        |row: &&RowReport| context.format != Format::Table || !row.result.remarks.is_empty();
    let rows: Vec<_> =
        report.iter().filter(is_shown).map(|row| imports::imported_row(row, zone)).collect();
    if !rows.is_empty() {
        context.print_table(&imports::IMPORTED_ROW, &rows)?;
    }

    context.print_notice(t!(
        "import-visit-totals",
        booked = count(report, RowVerdict::Booked),
        existing = count(report, RowVerdict::Existing),
        skipped = count(report, RowVerdict::Skipped),
        conflicts = count(report, RowVerdict::Conflict),
        rejected = count(report, RowVerdict::Rejected),
    ));
    Ok(())
}

async fn list(context: &Context, facility: &FacilityArg) -> Result<Exit, CommandError> {
    let request = v1::GetAppointmentImportsRequest { parent: facility.name(), consistency: LATEST };
    let response = request!(context, read, BookingServiceClient::get_appointment_imports, request)?;
    let rows = response.imports.iter().map(imports::import);
    context.print_page(&imports::IMPORT, rows, String::new())
}

async fn undo(
    context: &Context,
    facility: &FacilityArg,
    import_number: u32,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = &v1::UndoAppointmentImportRequest {
        parent: facility.name(),
        import_number,
        policy_version: None,
        author,
        request_id,
    };
    let session = context.session.with_min_timeout(IMPORT_TIMEOUT);
    let call = client::call!(BookingServiceClient::undo_appointment_import, request);
    let response = session.send_with_kind(CallKind::SlowChange, call).await?;

    if response.cancelled == 0 {
        context.print_notice(t!("import-visit-nothing-to-undo", clues = facility.clues));
        return Ok(Exit::NotFound);
    }
    context.print_notice(t!("import-visit-undone", count = response.cancelled));
    Ok(Exit::Success)
}
