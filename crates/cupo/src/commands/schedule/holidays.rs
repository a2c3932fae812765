//! `cupo schedule holidays` and `recompute`, and the explanation of why a day has no slots.

use super::recurring::{self, ImpactOptions, ServiceSelection};
use crate::commands::change::print_undo_hint;
use crate::commands::{CommandError, Context};
use api::names::NameField;
use api::v1;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use calendar::LocalDate;
use clap::Subcommand;
use client::LATEST;
use client::limits::PAGE_SIZE_MAX;
use errors::Exit;
use i18n::{Texts, localize, t};
use input::holidays;
use input::values::{self, choices};
use ledger::model::Clues;
use output::tables::schedules;
use std::path::{Path, PathBuf};

/// Subcommands for the holidays and time zones used to generate slots.
#[derive(Debug, Subcommand)]
pub enum CalendarCommand {
    #[command(about = localize(t!("help-schedule-calendar-holidays")))]
    Holidays {
        #[arg(value_parser = choices::parse_institution, value_name = "IMS",
            help = localize(t!("help-schedule-holidays-institution")))]
        institution: String,
        #[arg(long, value_name = "FILE", help = localize(t!("help-schedule-holidays-file")))]
        file: Option<PathBuf>,
        #[arg(long, conflicts_with = "file", help = localize(t!("help-schedule-holidays-clear")))]
        clear: bool,
        #[arg(long, value_name = "N", help = localize(t!("help-expected-revision")))]
        expected_revision: Option<u64>,
        #[arg(long, help = localize(t!("change-help-dry-run")))]
        dry_run: bool,
    },
    #[command(about = localize(t!("help-schedule-calendar-recompute")))]
    Recompute {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")),
            required_unless_present_any = ["all", "institution"])]
        clues: Option<Clues>,
        #[arg(value_name = "CODE", help = localize(t!("help-schedule-recompute-service")))]
        service: Option<String>,
        #[arg(long, conflicts_with = "clues",
            help = localize(t!("help-schedule-recompute-all")))]
        all: bool,
        #[arg(long, value_parser = choices::parse_institution, value_name = "IMS",
            conflicts_with = "clues", help = localize(t!("help-institution-filter")))]
        institution: Option<String>,
        /// Whether to only preview the change, and whether it may remove booked slots.
        #[command(flatten)]
        care: ImpactOptions,
    },
}

/// Shows or replaces holidays, or recomputes slots.
///
/// # Errors
/// Fails if the file is invalid, or a call fails or is rejected.
pub async fn run(context: &Context, command: &CalendarCommand) -> Result<Exit, CommandError> {
    match command {
        CalendarCommand::Holidays { institution, file, clear, expected_revision, dry_run } => {
            let days = file.as_ref().map(|file| read_holidays(context, file)).transpose()?;
            show_or_set_holidays(
                context,
                institution,
                days.or(clear.then(Vec::new)),
                *expected_revision,
                *dry_run,
            )
            .await
        }
        CalendarCommand::Recompute { clues, service, institution, care, .. } => {
            if let Some(code) = institution
                && find_institution(context, code).await?.is_none()
            {
                return Ok(Exit::NotFound);
            }
            let facilities = match clues {
                Some(clues) => vec![*clues],
                None => {
                    fetch_open_facilities(context, institution.clone().unwrap_or_default()).await?
                }
            };
            let mut services = Vec::new();
            for clues in facilities {
                let selection = ServiceSelection { clues, service: service.clone() };
                services.extend(selection.service_names(context, None).await?);
            }
            let responses = recurring::recompute(context, services, *care).await?;
            let mut count: u32 = responses.iter().map(|response| response.affected_total).sum();
            let last = responses.iter().map(|response| response.revision).max();
            let mut rows = Vec::new();
            for entry in responses.iter().flat_map(|response| &response.affected) {
                // Leave out a teleconsultation booking that is no longer stranded (without a slot).
                // It was stranded when its service was recomputed, but recomputing another
                // participant's service later in this run may have fixed it.
                if let Some(participant) =
                    entry.booking.as_ref().filter(|booking| booking.joint_count > 1)
                    && !care.preview
                    && entry.same_clock_time.is_none()
                    && !context.get_commitment(&participant.name, last).await?.stranded
                {
                    count -= 1;
                } else {
                    rows.push(schedules::affected(entry));
                }
            }
            context.print_table(&schedules::AFFECTED, &rows)?;
            context.print_notice(t!(
                "cli-schedule-check-totals",
                answers_count = responses.len(),
                appointments = count
            ));
            Ok(Exit::Success)
        }
    }
}

fn read_holidays(context: &Context, file: &Path) -> Result<Vec<v1::Holiday>, CommandError> {
    let bytes = crate::commands::table_files::read_table(file)?;
    // The file name may be recorded as the holidays' source, which every user can read, so leave
    // out the directory.
    let name = file.file_name().filter(|name| *name != "-").unwrap_or("stdin".as_ref());
    Ok(context
        .with_warnings(|warnings| holidays::read(&bytes, &name.to_string_lossy(), warnings))?)
}

/// Prints why a service has no slots on a day, if its schedule shows a reason such as a closure or
/// a holiday. This is only a hint, so errors are ignored.
pub(crate) async fn explain_empty_day(
    context: &Context,
    clues: Clues,
    service: &str,
    day: LocalDate,
) {
    let selection = ServiceSelection { clues, service: Some(service.to_owned()) };
    let schedule =
        selection.get_schedules(context).await.ok().and_then(|mut all| all.schedules.pop());
    if let Some(reason) =
        schedule.and_then(|schedule| empty_day_reason(&schedule, &day.to_string()))
    {
        context.print_notice(reason);
    }
}

fn empty_day_reason(schedule: &v1::Schedule, day: &str) -> Option<Texts<String>> {
    let closes = |entry: &v1::ScheduleException| {
        entry.slot_minutes == 0
            && *entry.first_date <= *day
            && *day <= **(&entry.last_date).max(&entry.first_date)
    };
    let except = "cupo schedule except";
    let last = &schedule.open_date;
    if schedule.exceptions.iter().any(closes) {
        Some(t!("cli-closure-absence", day, except))
    } else if *day > **last {
        Some(t!("cli-slots-open-until", last, except))
    } else {
        let name = &schedule.holidays.iter().find(|entry| entry.date == day)?.display_name;
        Some(t!("cli-day-holiday-name", day, name))
    }
}

/// Fetches an institution and the revision read. If the code is unknown, prints the valid codes.
async fn find_institution(
    context: &Context,
    code: &str,
) -> Result<Option<(v1::Institution, u64)>, CommandError> {
    let page_size = PAGE_SIZE_MAX;
    let consistency = LATEST;
    let request = v1::ListInstitutionsRequest { page_size, consistency, ..Default::default() };
    let response = request!(context, read, CatalogueServiceClient::list_institutions, request)?;
    let all = response.institutions;
    let codes: Vec<_> = all.iter().map(|entry| entry.name.code()).collect();
    let index = codes.iter().position(|entry| *entry == code);
    if index.is_none() {
        let codes = codes.join(", ");
        context.print_notice(t!("cli-no-institution", code, codes));
    }
    Ok(index.map(|index| (all[index].clone(), response.revision)))
}

async fn show_or_set_holidays(
    context: &Context,
    code: &str,
    days: Option<Vec<v1::Holiday>>,
    expected_revision: Option<u64>,
    dry_run: bool,
) -> Result<Exit, CommandError> {
    let Some((existing, revision)) = find_institution(context, code).await? else {
        return Ok(Exit::NotFound);
    };
    let name = existing.name.clone();
    let Some(days) = days else {
        let days = existing.holidays.unwrap_or_default().days;
        let rows = days.iter().map(schedules::holiday);
        context.print_notice(t!("cli-read-at-revision", revision));
        return context.print_page(&schedules::HOLIDAY, rows, String::new());
    };
    let old = existing.holidays.as_ref().map_or(&[][..], |holidays| &holidays.days);
    let kept = days.iter().filter(|day| old.iter().any(|other| other.date == day.date)).count();
    let removed = old.len().saturating_sub(kept);
    context.print_notice(t!("change-holidays", added = days.len() - kept, removed));
    if dry_run {
        context.print_notice(t!("change-dry-run").into());
        return Ok(Exit::Success);
    }

    let count = days.len();
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    let institution = Some(v1::Institution { holidays: Some(v1::Holidays { days }), ..existing });
    let request = v1::PutInstitutionRequest {
        institution,
        policy_version,
        author,
        request_id,
        expected_revision: expected_revision.or(Some(revision)),
    };
    let response = request!(context, send, CatalogueServiceClient::put_institution, request)?;
    let command = format!("cupo schedule recompute --institution {code} --dry-run");
    context.print_notice(t!("cli-holidays-need-recompute", count, command));
    print_undo_hint(context, Some(response.revision)).await;
    context.print_changed(&name, response.revision)
}

/// Lists the open facilities of an institution, or of all institutions.
async fn fetch_open_facilities(
    context: &Context,
    institution_code: String,
) -> Result<Vec<Clues>, CommandError> {
    let page_size = PAGE_SIZE_MAX;
    let request = v1::ListFacilitiesRequest { institution_code, page_size, ..Default::default() };
    let pages = client::pages!(CatalogueServiceClient::list_facilities, request);
    let facilities = pages.collect(&context.session, |page| page.facilities).await?;

    let codes = facilities.iter().map(|facility| facility.name.clues());
    Ok(codes.filter_map(|code| Clues::parse(code).ok()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn day_without_slots_is_explained() {
        let day = |day: u8| format!("2027-03-{day:02}");
        let closed = |first, last_date| v1::ScheduleException {
            first_date: day(first),
            last_date,
            ..Default::default()
        };
        let extra = v1::ScheduleException { slot_minutes: 20, ..closed(7, String::new()) };
        let schedule = v1::Schedule {
            exceptions: vec![closed(2, String::new()), closed(4, day(5)), extra],
            holidays: vec![v1::Holiday { date: day(15), ..Default::default() }],
            open_date: day(20),
            ..Default::default()
        };
        let rows = [(2, "closure"), (5, "closure"), (15, "holiday"), (21, "only through")];
        for (number, expected) in rows {
            let reason =
                empty_day_reason(&schedule, &day(number)).expect("the day has a reason").en;
            assert!(reason.contains(expected), "{number}: {reason}");
        }
        assert_eq!(
            [1, 3, 6, 7, 20].map(|entry| empty_day_reason(&schedule, &day(entry))),
            [const { None }; 5]
        );
    }
}
