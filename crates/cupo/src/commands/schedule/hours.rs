//! `cupo schedule publish`, `show` and `except`: a service's recurring schedule.

use super::file;
use super::quotas::Quotas;
use crate::commands::{Context, Failure};
use crate::messages::Notice;
use calendar::LocalDate;
use clap::builder::RangedI64ValueParser;
use clap::{Args, Subcommand};
use errors::Exit;
use errors::PeopleError;
use i18n::say;
use i18n::{Texts, t};
use input::{shifts, values};
use ledger::model::Clues;
use output::tables::schedules;
use std::collections::BTreeMap;
use std::path::PathBuf;
use uuid::Uuid;
use wire::v1;
use wire::v1::capacity_service_client::CapacityServiceClient;

/// Subcommands for the recurring schedule that generates slots.
#[derive(Debug, Subcommand)]
pub enum Standing {
    #[command(about = say(t!("help-schedule-standing-publish")))]
    Publish(Box<Publish>),
    #[command(about = say(t!("help-schedule-standing-show")))]
    Show {
        /// The facility and service.
        #[command(flatten)]
        of: Services,
        #[arg(long,
            help = say(t!("help-schedule-show-exceptions")))]
        exceptions: bool,
        #[arg(long, conflicts_with = "exceptions",
            help = say(t!("help-schedule-show-no-shows")))]
        no_shows: bool,
    },
    #[command(about = say(t!("help-schedule-standing-except")))]
    Except(Except),
}

/// Selects one service of a facility, or all that have a schedule.
#[derive(Debug, Args)]
pub struct Services {
    #[arg(value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-facility-clues-present")))]
    pub(crate) clues: Clues,
    #[arg(value_name = "CODE",
        help = say(t!("help-schedule-services-service")))]
    pub(crate) service: Option<String>,
}

/// Options for changes that affect existing bookings.
#[derive(Clone, Copy, Debug, Args)]
pub struct Care {
    #[arg(long,
        help = say(t!("help-schedule-care-preview")))]
    pub(crate) preview: bool,
    #[arg(long,
        help = say(t!("help-schedule-care-strand")))]
    pub(crate) strand: bool,
}

/// Arguments of `cupo schedule publish`: one shift, or a table of shifts.
#[derive(Debug, Args)]
pub struct Publish {
    #[arg(value_parser = values::clues, value_name = "CLUES", required_unless_present = "file",
        help = say(t!("help-facility-clues-present")))]
    clues: Option<Clues>,
    #[arg(value_name = "CODE", required_unless_present = "file",
        help = say(t!("help-service-code")))]
    service: Option<String>,
    #[arg(long, value_name = "FILE",
        conflicts_with_all = [
            "service", "days", "from", "to", "minutes", "buffer", "capacity", "every_weeks",
            "month_weeks", "first_date", "last_date", "on_holidays", "practitioner",
        ],
        help = say(t!("help-schedule-publish-file")))]
    file: Option<PathBuf>,
    #[arg(long, value_parser = shifts::days, value_name = "DAYS",
        required_unless_present = "file",
        help = say(t!("help-schedule-publish-days")))]
    days: Option<shifts::Days>,
    #[arg(long, value_parser = shifts::hour, value_name = "8:00",
        required_unless_present = "file",
        help = say(t!("help-schedule-publish-from")))]
    from: Option<shifts::Hour>,
    #[arg(long, value_parser = shifts::hour, value_name = "14:00",
        required_unless_present = "file",
        help = say(t!("help-schedule-publish-to")))]
    to: Option<shifts::Hour>,
    #[arg(long, value_parser = positive(), value_name = "N",
        required_unless_present = "file",
        help = say(t!("help-schedule-publish-minutes")))]
    minutes: Option<u32>,
    #[arg(long, value_name = "N",
        help = say(t!("help-schedule-publish-buffer")))]
    buffer: Option<u32>,
    #[arg(long, value_parser = positive(), value_name = "N",
        help = say(t!("help-schedule-publish-capacity")))]
    capacity: Option<u32>,
    #[arg(long, value_parser = positive(), value_name = "N", requires = "first_date",
        help = say(t!("help-schedule-publish-every-weeks")))]
    every_weeks: Option<u32>,
    #[arg(long, value_parser = shifts::weeks, value_name = "1,3,last",
        help = say(t!("help-schedule-publish-month-weeks")))]
    month_weeks: Option<shifts::Weeks>,
    #[arg(long, value_parser = values::near_day, value_name = "YYYY-MM-DD",
        help = say(t!("help-schedule-publish-first-date")))]
    first_date: Option<LocalDate>,
    #[arg(long, value_parser = values::near_day, value_name = "YYYY-MM-DD",
        help = say(t!("help-schedule-publish-last-date")))]
    last_date: Option<LocalDate>,
    #[arg(long,
        help = say(t!("help-schedule-publish-on-holidays")))]
    on_holidays: bool,
    #[arg(long, value_parser = shifts::number::<1>, value_name = "N",
        help = say(t!("help-schedule-publish-practitioner")))]
    practitioner: Option<u32>,
    #[command(flatten)]
    quotas: Quotas,
    #[arg(long, value_name = "N",
        help = say(t!("help-schedule-publish-horizon-days")))]
    horizon_days: Option<u32>,
    #[arg(long, value_parser = shifts::minute, value_name = "7:00",
        help = say(t!("help-schedule-publish-release")))]
    release: Option<u32>,
    #[arg(long, value_name = "PERCENT",
        help = say(t!("help-schedule-publish-overbooking")))]
    overbooking: Option<u32>,
    #[arg(long, value_name = "URL",
        help = say(t!("help-schedule-publish-video-link")))]
    video_link: Option<String>,
    #[arg(long, value_name = "NUMBER",
        help = say(t!("help-schedule-publish-telephone")))]
    telephone: Option<String>,
    #[command(flatten)]
    care: Care,
}

/// Arguments of `cupo schedule except`: a closure or an extra session.
#[derive(Debug, Args)]
pub struct Except {
    #[command(flatten)]
    of: Services,
    #[arg(long, value_parser = values::near_day, value_name = "YYYY-MM-DD",
        help = say(t!("help-schedule-except-day")))]
    day: LocalDate,
    #[arg(long, value_parser = values::near_day, value_name = "YYYY-MM-DD",
        help = say(t!("help-schedule-except-last-date")))]
    last_date: Option<LocalDate>,
    #[arg(long, value_parser = shifts::minute, value_name = "9:00",
        help = say(t!("help-schedule-except-from")))]
    from: Option<u32>,
    #[arg(long, value_parser = shifts::minute, value_name = "12:00",
        help = say(t!("help-schedule-except-to")))]
    to: Option<u32>,
    #[arg(long, value_parser = positive(), value_name = "N",
        requires_all = ["service", "from", "to"],
        help = say(t!("help-schedule-except-minutes")))]
    minutes: Option<u32>,
    #[arg(long, value_parser = positive(), value_name = "N", requires = "minutes",
        help = say(t!("help-schedule-except-capacity")))]
    capacity: Option<u32>,
    #[arg(long, value_parser = shifts::number::<1>, value_name = "N",
        help = say(t!("help-schedule-except-practitioner")))]
    practitioner: Option<u32>,
    #[arg(long, conflicts_with = "minutes",
        help = say(t!("help-schedule-except-remove")))]
    remove: bool,
    #[command(flatten)]
    care: Care,
}

/// Returns a parser that rejects 0, which means "unset" in API messages.
fn positive() -> RangedI64ValueParser<u32> {
    RangedI64ValueParser::new().range(1..=i64::from(calendar::DAY_MINUTES))
}

/// Sends one request per service, each with a request ID derived from the command's. Multiple
/// requests are all previewed first, so that an error in one changes none.
macro_rules! each {
    ($context:ident, $call:ident, $care:expr, $requests:expr) => {{
        let (requests, care): (Vec<_>, Care) = ($requests.collect(), $care);
        let tried = (requests.len() > 1 && !care.preview).then_some(true);
        let mut answers = Vec::new();
        for preview in tried.into_iter().chain([care.preview]) {
            answers.clear();
            for (index, mut request) in (0..).zip(requests.iter().cloned()) {
                let id = Uuid::from_u128($context.session.request_id().as_u128() ^ index);
                (request.author, request.request_id) = ($context.session.author(), id.to_string());
                (request.preview, request.strand) = (preview, care.strand);
                match asked!($context, ask, CapacityServiceClient::$call, request) {
                    Ok(answer) => answers.push(answer),
                    Err(error) => {
                        let done = if preview { &[][..] } else { &answers };
                        stopped($context, &request.service, requests.len(), done)?;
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
    care: Care,
) -> Result<Vec<v1::ScheduleResponse>, Failure> {
    let request = |service| v1::RecomputeScheduleRequest { service, ..Default::default() };
    Ok(each!(context, recompute_schedule, care, services.into_iter().map(request)))
}

/// Shows or changes schedules.
///
/// # Errors
/// Fails if the input is invalid, or a call fails or is rejected.
pub async fn run(context: &Context, about: &Standing) -> Result<Exit, Failure> {
    match about {
        Standing::Show { of, no_shows: true, .. } => {
            let rows: Vec<_> = of.hours(context).await?.iter().map(schedules::attendance).collect();
            context.records(&schedules::ATTENDANCE, &rows)?;
            context.ends(rows.len(), String::new());
        }
        Standing::Show { of, exceptions, .. } => show(context, of, *exceptions).await?,
        Standing::Publish(said) => {
            let requests = said.shifts(context).await?.into_iter().map(|(service, shifts)| {
                let (horizon_days, release_minute) = (said.horizon_days, said.release);
                v1::PublishScheduleRequest {
                    service,
                    shifts,
                    horizon_days,
                    release_minute,
                    overbooking_max_percent: said.overbooking,
                    video_link: said.video_link.clone(),
                    telephone: said.telephone.clone(),
                    ..Default::default()
                }
            });
            changed(
                context,
                &each!(context, publish_schedule, said.care, requests),
                said.care.preview,
            )?;
        }
        Standing::Except(said) => {
            let requests =
                said.of.names(context, said.practitioner).await?.into_iter().map(|service| {
                    let (exception, remove) = (Some(said.exception()), said.remove);
                    v1::ExceptScheduleRequest { service, exception, remove, ..Default::default() }
                });
            let answers = each!(context, except_schedule, said.care, requests);
            changed(context, &answers, said.care.preview)?;
            if answers.is_empty() {
                match said.practitioner {
                    Some(number) => context.tell(t!("cli-practitioner-no-shift-check", number)),
                    None => Notice::NothingFound.tell(context.language),
                }
                return Ok(Exit::NotFound);
            }
        }
    }
    Ok(Exit::Done)
}

async fn show(context: &Context, of: &Services, exceptions: bool) -> Result<(), Failure> {
    let found = of.hours(context).await?;
    if exceptions {
        let rows: Vec<_> = found.iter().flat_map(schedules::exceptions).collect();
        context.records(&schedules::EXCEPTION, &rows)?;
        context.ends(rows.len(), String::new());
    } else {
        let rows =
            found.iter().flat_map(|of| of.shifts.iter().map(|one| schedules::shift(of, one)));
        context.records(&schedules::SHIFT, &rows.collect::<Vec<_>>())?;
        context.ends(found.len(), String::new());
    }
    Ok(())
}

fn changed(
    context: &Context,
    answers: &[v1::ScheduleResponse],
    preview: bool,
) -> Result<(), Failure> {
    context
        .records(&schedules::CHANGE, &answers.iter().map(schedules::change).collect::<Vec<_>>())?;
    let mut stranded = BTreeMap::new();
    let affected = answers.iter().filter(|_| !preview).flat_map(|answer| &answer.affected);
    for booking in affected.filter_map(|one| one.booking.as_ref()).filter(|one| one.stranded) {
        if let Some(Ok(clues)) = booking.service.split('/').nth(1).map(Clues::parse) {
            *stranded.entry(clues).or_default() += 1;
        }
    }
    for (clues, count) in stranded {
        Notice::Stranded { clues, count }.tell(context.language);
    }
    Ok(())
}

/// Reports the service at which a multi-service change failed, and the changes already made.
fn stopped(
    context: &Context,
    service: &str,
    all: usize,
    done: &[v1::ScheduleResponse],
) -> Result<(), Failure> {
    if all > 1 {
        context.tell(t!("cli-stopped-services-changed", service, done_count = done.len(), all));
    }
    if done.is_empty() { Ok(()) } else { changed(context, done, false) }
}

impl Services {
    pub(crate) async fn hours(&self, context: &Context) -> Result<Vec<v1::Schedule>, Failure> {
        let request = v1::GetSchedulesRequest {
            parent: format!("facilities/{}", self.clues),
            consistency: Some(v1::Consistency {
                want: Some(v1::consistency::Want::Linearizable(true)),
            }),
        };
        let mut found =
            asked!(context, read, CapacityServiceClient::get_schedules, request)?.schedules;
        found.retain(|one| {
            self.service.as_ref().is_none_or(|code| code == wire::names::code(&one.service))
        });
        Ok(found)
    }

    /// Returns the selected service, or else all services with a schedule, filtered by practitioner
    /// if one is given.
    pub(crate) async fn names(
        &self,
        context: &Context,
        practitioner: Option<u32>,
    ) -> Result<Vec<String>, Failure> {
        if let Some(code) = &self.service {
            return Ok(vec![format!("facilities/{}/services/{code}", self.clues)]);
        }
        let mut all = self.hours(context).await?;
        if let Some(number) = practitioner {
            all.retain(|one| one.shifts.iter().any(|shift| shift.practitioner == number));
        }
        Ok(all.into_iter().map(|one| one.service).collect())
    }
}

impl Publish {
    async fn shifts(&self, context: &Context) -> Result<BTreeMap<String, Vec<v1::Shift>>, Failure> {
        if let Some(file) = &self.file {
            return file::read(context, file, self.clues).await;
        }
        let [from_minute, until_minute] = minutes(self.from, self.to)?;
        let shift = v1::Shift {
            weekdays: self.days.clone().unwrap_or_default(),
            from_minute,
            until_minute,
            slot_minutes: self.minutes.unwrap_or_default(),
            buffer_minutes: self.buffer.unwrap_or_default(),
            capacity: self.capacity.unwrap_or_default(),
            every_weeks: self.every_weeks.unwrap_or_default(),
            month_weeks: self.month_weeks.clone().unwrap_or_default(),
            first_date: date(self.first_date),
            last_date: date(self.last_date),
            on_holidays: self.on_holidays,
            practitioner: self.practitioner.unwrap_or_default(),
            quotas: Some(self.quotas.message()),
        };
        let named = self.clues.zip(self.service.as_ref());
        let named = named.map(|(clues, code)| format!("facilities/{clues}/services/{code}"));
        Ok(BTreeMap::from([(named.unwrap_or_default(), vec![shift])]))
    }
}

impl Except {
    fn exception(&self) -> v1::ScheduleException {
        v1::ScheduleException {
            first_date: self.day.to_string(),
            last_date: date(self.last_date),
            from_minute: self.from.unwrap_or_default(),
            until_minute: self.to.unwrap_or_default(),
            slot_minutes: self.minutes.unwrap_or_default(),
            capacity: self.capacity.unwrap_or_default(),
            practitioner: self.practitioner.unwrap_or_default(),
        }
    }
}

/// Formats an optional date for an API message; empty for `None`.
pub(crate) fn date(day: Option<LocalDate>) -> String {
    day.map(|day| day.to_string()).unwrap_or_default()
}

/// The minutes of `--from` and `--to`, or zeros without them. Rejects "from 9 to 6".
fn minutes(from: Option<shifts::Hour>, to: Option<shifts::Hour>) -> Result<[u32; 2], PeopleError> {
    let Some((from, to)) = from.zip(to) else { return Ok([0; 2]) };
    shifts::span([from, to]).map_err(|(end, error)| {
        let (flag, texts) = (["--from", "--to"][end], error.texts());
        PeopleError::impossible(Texts::each(|language| format!("{flag}: {}", texts.get(language))))
    })
}
