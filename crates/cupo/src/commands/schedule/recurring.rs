//! `cupo schedule publish`, `show` and `except`: a service's recurring schedule.

use super::file;
use super::quotas::Quotas;
use crate::commands::change::{print_undo_hint, start_import};
use crate::commands::options::fields::date_text;
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1;
use api::v1::capacity_service_client::CapacityServiceClient;
use calendar::LocalDate;
use clap::builder::RangedI64ValueParser;
use clap::{Args, Subcommand};
use client::LATEST;
use errors::{Exit, LocalError};
use i18n::{Texts, localize, t};
use input::{shifts, values};
use ledger::model::Clues;
use output::tables::schedules;
use std::collections::BTreeMap;
use std::path::PathBuf;
use uuid::Uuid;

/// Subcommands for the recurring schedule that generates slots.
#[derive(Debug, Subcommand)]
pub enum RecurringCommand {
    #[command(about = localize(t!("help-schedule-standing-publish")))]
    Publish(Box<PublishArgs>),
    #[command(about = localize(t!("help-schedule-standing-show")))]
    Show {
        /// The facility and service.
        #[command(flatten)]
        of: ServiceSelection,
        #[arg(long,
            help = localize(t!("help-schedule-show-exceptions")))]
        exceptions: bool,
        #[arg(long, conflicts_with = "exceptions",
            help = localize(t!("help-schedule-show-no-shows")))]
        no_shows: bool,
    },
    #[command(about = localize(t!("help-schedule-standing-except")))]
    Except(ExceptionArgs),
}

/// Selects one service of a facility, or all that have a schedule.
#[derive(Debug, Args)]
pub struct ServiceSelection {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    pub(crate) clues: Clues,
    #[arg(value_name = "CODE",
        help = localize(t!("help-schedule-services-service")))]
    pub(crate) service: Option<String>,
}

/// Options for changes that affect existing bookings.
#[derive(Clone, Copy, Debug, Args)]
pub struct ImpactOptions {
    #[arg(long = "dry-run", alias = "preview",
        help = localize(t!("help-schedule-care-preview")))]
    pub(crate) preview: bool,
    #[arg(long,
        help = localize(t!("help-schedule-care-strand")))]
    pub(crate) strand: bool,
}

/// Arguments of `cupo schedule publish`: one shift, or a table of shifts.
#[derive(Debug, Args)]
pub struct PublishArgs {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        required_unless_present = "file", help = localize(t!("help-facility-any-clues")))]
    clues: Option<Clues>,
    #[arg(value_name = "CODE", required_unless_present = "file",
        help = localize(t!("help-service-code")))]
    service: Option<String>,
    #[arg(long, value_name = "FILE",
        conflicts_with_all = [
            "service", "days", "from", "to", "minutes", "buffer", "capacity", "every_weeks",
            "month_weeks", "first_date", "last_date", "on_holidays", "practitioner",
        ],
        help = localize(t!("help-schedule-publish-file")))]
    file: Option<PathBuf>,
    #[arg(long, value_parser = shifts::parse_days, value_name = "DAYS",
        required_unless_present = "file",
        help = localize(t!("help-schedule-publish-days")))]
    days: Option<shifts::Days>,
    #[arg(long, value_parser = shifts::parse_time, value_name = "8:00",
        required_unless_present = "file",
        help = localize(t!("help-schedule-publish-from")))]
    from: Option<shifts::ParsedTime>,
    #[arg(long = "until", alias = "to",
        value_parser = shifts::parse_time, value_name = "14:00",
        required_unless_present = "file",
        help = localize(t!("help-schedule-publish-to")))]
    to: Option<shifts::ParsedTime>,
    #[arg(long, value_parser = positive_number_parser(), value_name = "N",
        required_unless_present = "file",
        help = localize(t!("help-schedule-publish-minutes")))]
    minutes: Option<u32>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-schedule-publish-buffer")))]
    buffer: Option<u32>,
    #[arg(long, value_parser = positive_number_parser(), value_name = "N",
        help = localize(t!("help-schedule-publish-capacity")))]
    capacity: Option<u32>,
    #[arg(long, value_parser = positive_number_parser(), value_name = "N", requires = "first_date",
        help = localize(t!("help-schedule-publish-every-weeks")))]
    every_weeks: Option<u32>,
    #[arg(long, value_parser = shifts::parse_month_weeks, value_name = "1,3,last",
        help = localize(t!("help-schedule-publish-month-weeks")))]
    month_weeks: Option<shifts::WeeksOfMonth>,
    #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
        help = localize(t!("help-schedule-publish-first-date")))]
    first_date: Option<LocalDate>,
    #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
        help = localize(t!("help-schedule-publish-last-date")))]
    last_date: Option<LocalDate>,
    #[arg(long,
        help = localize(t!("help-schedule-publish-on-holidays")))]
    on_holidays: bool,
    #[arg(long, value_parser = shifts::parse_number::<1>, value_name = "N",
        help = localize(t!("help-schedule-publish-practitioner")))]
    practitioner: Option<u32>,
    #[command(flatten)]
    quotas: Quotas,
    #[arg(long, value_name = "N",
        help = localize(t!("help-schedule-publish-horizon-days")))]
    horizon_days: Option<u32>,
    #[arg(long, value_parser = shifts::parse_minute_of_day, value_name = "7:00",
        help = localize(t!("help-schedule-publish-release")))]
    release: Option<u32>,
    #[arg(long, value_name = "PERCENT",
        help = localize(t!("help-schedule-publish-overbooking")))]
    overbooking: Option<u32>,
    #[arg(long, value_name = "URL",
        help = localize(t!("help-schedule-publish-video-link")))]
    video_link: Option<String>,
    #[arg(long, value_name = "NUMBER",
        help = localize(t!("help-schedule-publish-telephone")))]
    telephone: Option<String>,
    #[arg(long, value_name = "N", help = localize(t!("help-expected-revision")))]
    expected_revision: Option<u64>,
    #[command(flatten)]
    care: ImpactOptions,
}

/// Arguments of `cupo schedule except`: a closure or an extra session.
#[derive(Debug, Args)]
pub struct ExceptionArgs {
    #[command(flatten)]
    of: ServiceSelection,
    #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
        help = localize(t!("help-schedule-except-day")))]
    day: LocalDate,
    #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
        help = localize(t!("help-schedule-except-last-date")))]
    last_date: Option<LocalDate>,
    #[arg(long, value_parser = shifts::parse_minute_of_day, value_name = "9:00",
        help = localize(t!("help-schedule-except-from")))]
    from: Option<u32>,
    #[arg(long = "until", alias = "to",
        value_parser = shifts::parse_minute_of_day, value_name = "12:00",
        help = localize(t!("help-schedule-except-to")))]
    to: Option<u32>,
    #[arg(long, value_parser = positive_number_parser(), value_name = "N",
        requires_all = ["service", "from", "to"],
        help = localize(t!("help-schedule-except-minutes")))]
    minutes: Option<u32>,
    #[arg(long, value_parser = positive_number_parser(), value_name = "N", requires = "minutes",
        help = localize(t!("help-schedule-except-capacity")))]
    capacity: Option<u32>,
    #[arg(long, value_parser = shifts::parse_number::<1>, value_name = "N",
        help = localize(t!("help-schedule-except-practitioner")))]
    practitioner: Option<u32>,
    #[arg(long, conflicts_with = "minutes",
        help = localize(t!("help-schedule-except-remove")))]
    remove: bool,
    #[command(flatten)]
    care: ImpactOptions,
}

/// Returns a parser that rejects 0, which means "unset" in API messages.
fn positive_number_parser() -> RangedI64ValueParser<u32> {
    RangedI64ValueParser::new().range(1..=i64::from(calendar::DAY_MINUTES))
}

/// Sends one request per service, each with a request ID derived from the command's own request ID.
/// If there are several requests, all are previewed first, so that an invalid one fails before any
/// service is changed.
macro_rules! for_each_service {
    ($context:ident, $call:ident, $care:expr, $requests:expr) => {{
        let requests: Vec<_> = $requests.collect();
        let care: ImpactOptions = $care;
        let tried = (requests.len() > 1 && !care.preview).then_some(true);
        let mut answers = Vec::new();
        for preview in tried.into_iter().chain([care.preview]) {
            answers.clear();
            for (index, mut request) in (0..).zip(requests.iter().cloned()) {
                let id = Uuid::from_u128($context.session.request_id().as_u128() ^ index);
                request.author = $context.session.author();
                request.request_id = id.to_string();
                request.preview = preview;
                request.strand = care.strand;
                match request!($context, send, CapacityServiceClient::$call, request) {
                    Ok(answer) => answers.push(answer),
                    Err(error) => {
                        let done = if preview { &[][..] } else { &answers };
                        report_partial_failure($context, &request.service, requests.len(), done)?;
                        return Err(error.into());
                    }
                }
            }
        }
        answers
    }};
}

/// Recomputes the slots of these services.
pub(crate) async fn recompute(
    context: &Context,
    services: Vec<String>,
    care: ImpactOptions,
) -> Result<Vec<v1::ScheduleResponse>, CommandError> {
    let request = |service| v1::RecomputeScheduleRequest { service, ..Default::default() };
    Ok(for_each_service!(context, recompute_schedule, care, services.into_iter().map(request)))
}

/// Sends these imports of absences, one per service.
pub(crate) async fn import_absences(
    context: &Context,
    requests: impl Iterator<Item = v1::ImportAbsencesRequest>,
    care: ImpactOptions,
) -> Result<Vec<v1::ScheduleResponse>, CommandError> {
    Ok(for_each_service!(context, import_absences, care, requests))
}

/// Shows or changes schedules.
///
/// # Errors
/// Fails if the input is invalid, or a call fails or is rejected.
pub async fn run(context: &Context, command: &RecurringCommand) -> Result<Exit, CommandError> {
    match command {
        RecurringCommand::Show { of, no_shows: true, .. } => {
            let rows: Vec<_> = of
                .get_schedules(context)
                .await?
                .schedules
                .iter()
                .map(schedules::attendance)
                .collect();
            context.print_table(&schedules::ATTENDANCE, &rows)?;
            context.print_list_footer(rows.len(), String::new());
        }
        RecurringCommand::Show { of, exceptions, .. } => show(context, of, *exceptions).await?,
        RecurringCommand::Publish(args) => {
            let requests = args.shifts(context).await?.into_iter().map(|(service, shifts)| {
                let horizon_days = args.horizon_days;
                let release_minute = args.release;
                v1::PublishScheduleRequest {
                    service,
                    shifts,
                    horizon_days,
                    release_minute,
                    overbooking_max_percent: args.overbooking,
                    video_link: args.video_link.clone(),
                    telephone: args.telephone.clone(),
                    expected_revision: args.expected_revision,
                    ..Default::default()
                }
            });
            let start = if args.care.preview { None } else { start_import(context).await? };
            let responses = for_each_service!(context, publish_schedule, args.care, requests);
            print_changes(context, &responses, args.care.preview)?;
            print_undo_hint(context, start).await;
        }
        RecurringCommand::Except(args) => {
            let requests = args
                .of
                .service_names(context, args.practitioner)
                .await?
                .into_iter()
                .map(|service| {
                    let exception = Some(args.exception());
                    let remove = args.remove;
                    v1::ExceptScheduleRequest { service, exception, remove, ..Default::default() }
                });
            let responses = for_each_service!(context, except_schedule, args.care, requests);
            print_changes(context, &responses, args.care.preview)?;
            if responses.is_empty() {
                match args.practitioner {
                    Some(number) => context.print_notice(t!("cli-unknown-practitioner", number)),
                    None => context.print_notice(t!("notice-no-results").into()),
                }
                return Ok(Exit::NotFound);
            }
        }
    }
    Ok(Exit::Success)
}

async fn show(
    context: &Context,
    selection: &ServiceSelection,
    exceptions: bool,
) -> Result<(), CommandError> {
    let response = selection.get_schedules(context).await?;
    let schedules_found = response.schedules;
    if exceptions {
        let rows: Vec<_> = schedules_found.iter().flat_map(schedules::exceptions).collect();
        context.print_table(&schedules::EXCEPTION, &rows)?;
        context.print_list_footer(rows.len(), String::new());
    } else {
        let rows = schedules_found.iter().flat_map(|selection| {
            selection.shifts.iter().map(|entry| schedules::shift(selection, entry))
        });
        context.print_table(&schedules::SHIFT, &rows.collect::<Vec<_>>())?;
        context.print_list_footer(schedules_found.len(), String::new());
        context.print_notice(t!("cli-read-at-revision", revision = response.revision));
    }
    Ok(())
}

pub(crate) fn print_changes(
    context: &Context,
    responses: &[v1::ScheduleResponse],
    preview: bool,
) -> Result<(), CommandError> {
    context.print_all(&schedules::CHANGE, responses, schedules::change)?;
    if preview {
        return Ok(());
    }
    let mut stranded: BTreeMap<Clues, usize> = BTreeMap::new();
    let affected = responses.iter().flat_map(|response| &response.affected);
    for booking in
        affected.filter_map(|entry| entry.booking.as_ref()).filter(|entry| entry.stranded)
    {
        if let Ok(clues) = Clues::parse(booking.service.clues()) {
            *stranded.entry(clues).or_default() += 1;
        }
    }
    for (clues, count) in stranded {
        context.print_notice(t!("notice-stranded-bookings", clues, count));
    }
    Ok(())
}

/// Reports the service at which a multi-service change failed, and the changes already made.
fn report_partial_failure(
    context: &Context,
    service: &str,
    total: usize,
    done: &[v1::ScheduleResponse],
) -> Result<(), CommandError> {
    if total > 1 {
        context.print_notice(t!(
            "cli-stopped-at-service",
            service,
            done_count = done.len(),
            all = total
        ));
    }
    if done.is_empty() { Ok(()) } else { print_changes(context, done, false) }
}

impl ServiceSelection {
    pub(crate) async fn get_schedules(
        &self,
        context: &Context,
    ) -> Result<v1::GetSchedulesResponse, CommandError> {
        let request = v1::GetSchedulesRequest {
            parent: Name::Facility(self.clues.as_str()).to_string(),
            consistency: LATEST,
        };
        let mut response = request!(context, read, CapacityServiceClient::get_schedules, request)?;
        response
            .schedules
            .retain(|entry| self.service.as_ref().is_none_or(|code| code == entry.service.code()));
        Ok(response)
    }

    /// Returns the resource name of the selected service or, if none is selected, the names of all
    /// services that have a schedule. If `practitioner` is given, the latter are limited to
    /// services where that practitioner has a shift.
    pub(crate) async fn service_names(
        &self,
        context: &Context,
        practitioner: Option<u32>,
    ) -> Result<Vec<String>, CommandError> {
        if let Some(code) = &self.service {
            return Ok(vec![
                Name::Service { clues: self.clues.as_str(), code: code.as_str() }.to_string(),
            ]);
        }
        let mut all = self.get_schedules(context).await?.schedules;
        if let Some(number) = practitioner {
            all.retain(|entry| entry.shifts.iter().any(|shift| shift.practitioner == number));
        }
        Ok(all.into_iter().map(|entry| entry.service).collect())
    }
}

impl PublishArgs {
    async fn shifts(
        &self,
        context: &Context,
    ) -> Result<BTreeMap<String, Vec<v1::Shift>>, CommandError> {
        if let Some(file) = &self.file {
            return file::read(context, file, self.clues).await;
        }
        let [from_minute, until_minute] = minute_range(self.from, self.to)?;
        let shift = v1::Shift {
            weekdays: self.days.clone().unwrap_or_default(),
            from_minute,
            until_minute,
            slot_minutes: self.minutes.unwrap_or_default(),
            buffer_minutes: self.buffer.unwrap_or_default(),
            capacity: self.capacity.unwrap_or_default(),
            every_weeks: self.every_weeks.unwrap_or_default(),
            month_weeks: self.month_weeks.clone().unwrap_or_default(),
            first_date: date_text(self.first_date),
            last_date: date_text(self.last_date),
            on_holidays: self.on_holidays,
            practitioner: self.practitioner.unwrap_or_default(),
            quotas: Some(self.quotas.to_message()),
        };
        let name = self.clues.zip(self.service.as_ref()).map(|(clues, code)| {
            Name::Service { clues: clues.as_str(), code: code.as_str() }.to_string()
        });
        Ok(BTreeMap::from([(name.unwrap_or_default(), vec![shift])]))
    }
}

impl ExceptionArgs {
    fn exception(&self) -> v1::ScheduleException {
        v1::ScheduleException {
            first_date: self.day.to_string(),
            last_date: date_text(self.last_date),
            from_minute: self.from.unwrap_or_default(),
            until_minute: self.to.unwrap_or_default(),
            slot_minutes: self.minutes.unwrap_or_default(),
            capacity: self.capacity.unwrap_or_default(),
            practitioner: self.practitioner.unwrap_or_default(),
            imported: false,
        }
    }
}

/// Converts `--from` and `--until` to minutes since midnight, or returns zeros if they are absent.
/// Rejects an ambiguous range such as "from 9 to 6".
fn minute_range(
    from: Option<shifts::ParsedTime>,
    to: Option<shifts::ParsedTime>,
) -> Result<[u32; 2], LocalError> {
    let Some((from, to)) = from.zip(to) else { return Ok([0; 2]) };
    shifts::resolve_shift_minutes([from, to]).map_err(|(end, error)| {
        let flag = ["--from", "--until"][end];
        let texts = error.texts();
        LocalError::impossible(Texts::from_fn(|language| {
            format!("{flag}: {}", texts.get(language))
        }))
    })
}
