//! `cupo schedule absences`: a practitioner's absences from an iCalendar file.

use super::recurring::{self, ImpactOptions, ServiceSelection};
use crate::commands::{CommandError, Context};
use api::v1;
use calendar::{LocalDate, Zone};
use clap::Args;
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::icalendar::{self, CALENDAR_BYTES_MAX, CalendarError, Window};
use input::{files, shifts, values};
use output::tables::absences::{self, ImportEffect};
use output::tables::{self, schedules};
use output::{Format, Row, TableSchema};
use std::path::{Path, PathBuf};

/// Arguments of `cupo schedule absences`.
#[derive(Debug, Args)]
pub struct AbsencesArgs {
    #[command(flatten)]
    of: ServiceSelection,
    #[arg(long, value_parser = shifts::parse_number::<1>, value_name = "N",
        help = localize(t!("help-schedule-absences-practitioner")))]
    practitioner: u32,
    #[arg(long, value_name = "FILE", help = localize(t!("help-schedule-absences-file")))]
    file: Option<PathBuf>,
    #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
        requires = "file", help = localize(t!("help-schedule-absences-until")))]
    until: Option<LocalDate>,
    #[arg(long, conflicts_with_all = ["file", "until"],
        help = localize(t!("help-schedule-absences-undo")))]
    undo: bool,
    #[arg(long, conflicts_with_all = ["file", "until", "undo"],
        help = localize(t!("help-schedule-absences-clear")))]
    clear: bool,
    #[command(flatten)]
    care: ImpactOptions,
}

/// Lists, replaces or restores a practitioner's imported absences, in the selected service or in
/// all of the practitioner's services.
///
/// # Errors
/// Fails if the file is invalid, or a call fails or is rejected.
pub async fn run(context: &Context, args: &AbsencesArgs) -> Result<Exit, CommandError> {
    let practitioner = args.practitioner;
    let zone = Zone::parse(&context.get_facility(args.of.clues).await?.time_zone)
        .unwrap_or(Zone::MEXICO_CITY);
    let today = zone.to_local(tables::now()).date;
    let window = Window { zone, today, until: args.until };
    let absences = args.file.as_ref().map(|file| read(context, file, window)).transpose()?;
    let mut before = args.of.get_schedules(context).await?.schedules;
    before.retain(|schedule| absences::concerns(schedule, practitioner));
    if before.is_empty() {
        context.print_notice(t!("cli-unknown-practitioner", number = practitioner));
        return Ok(Exit::NotFound);
    } else if absences.is_none() && !args.undo && !args.clear {
        return list(context, &before, practitioner);
    }
    // If no service has an import to undo, the server explains that.
    let can_undo = |schedule: &v1::Schedule| schedule.undoable_imports.contains(&practitioner);
    if args.undo && before.iter().any(can_undo) {
        before.retain(can_undo);
    }
    let requests = before.iter().map(|schedule| v1::ImportAbsencesRequest {
        service: schedule.service.clone(),
        practitioner,
        absences: absences.clone().unwrap_or_default(),
        undo: args.undo,
        ..Default::default()
    });
    let responses = recurring::import_absences(context, requests, args.care).await?;
    let effect = |(before, response)| ImportEffect::new(before, response, practitioner, today);
    let effects: Vec<_> = before.iter().zip(responses.iter().cloned()).map(effect).collect();
    if context.format == Format::Table {
        print_details(context, &effects)?;
        recurring::print_changes(context, &responses, args.care.preview)?;
    } else {
        context.print_all(&absences::IMPORT, &effects, absences::import)?;
    }
    if effects.iter().all(ImportEffect::is_empty) {
        context.print_notice(t!("icalendar-unchanged").into());
    } else if args.care.preview {
        context.print_notice(t!("icalendar-preview-only").into());
    }
    Ok(Exit::Success)
}

fn read(context: &Context, file: &Path, window: Window) -> Result<Vec<v1::Absence>, LocalError> {
    let absences = match files::read_bytes(file, CALENDAR_BYTES_MAX) {
        Err(LocalError::TooLong { .. }) => Err(CalendarError::too_large()),
        Err(error) => return Err(error),
        Ok(bytes) => context.with_warnings(|all| icalendar::read_absences(&bytes, window, all)),
    };
    absences.map_err(|CalendarError(problem)| files::invalid_file_error(file, problem))
}

fn list(context: &Context, all: &[v1::Schedule], practitioner: u32) -> Result<Exit, CommandError> {
    let rows = all.iter().flat_map(|schedule| {
        absences::imported(schedule, practitioner)
            .map(|absence| schedules::exception(schedule, absence, schedules::IMPORT_SOURCE))
    });
    context.print_page(&schedules::EXCEPTION, rows, String::new())
}

/// Prints the changed absences, the slots that would close, and the affected bookings.
fn print_details(context: &Context, effects: &[ImportEffect]) -> Result<(), CommandError> {
    let mut changes = Vec::new();
    let mut days = Vec::new();
    let mut bookings = Vec::new();
    for effect @ ImportEffect { service, added, removed, response } in effects {
        changes.extend(added.iter().map(|one| absences::absence(service, one, true)));
        changes.extend(removed.iter().map(|one| absences::absence(service, one, false)));
        let closed = effect.closed_slots();
        days.extend(closed.iter().map(|(day, all)| absences::closed_day(service, *day, all)));
        bookings.extend(response.affected.iter().map(schedules::affected));
        let shown = response.removed_slots.len();
        let total = response.removed;
        if (1..total as usize).contains(&shown) {
            context.print_notice(t!("icalendar-more-slots", shown, total));
        }
    }
    print_section(context, &absences::ABSENCE, &changes)?;
    print_section(context, &absences::CLOSED_DAY, &days)?;
    print_section(context, &schedules::AFFECTED, &bookings)
}

/// Prints a table and a blank line, if there are any rows.
fn print_section<T>(
    context: &Context,
    columns: &TableSchema<T>,
    rows: &[Row<T>],
) -> Result<(), CommandError> {
    if !rows.is_empty() {
        context.print_table(columns, rows)?;
        output::print_stderr(&"");
    }
    Ok(())
}
