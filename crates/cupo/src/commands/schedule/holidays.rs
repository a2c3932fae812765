//! `cupo schedule holidays` and `recompute`, and the explanation of why a day has no slots.

use super::hours::{self, Care, Services};
use crate::commands::{Context, Failure};
use calendar::LocalDate;
use clap::Subcommand;
use client::limits::PAGE_SIZE_MAX;
use errors::Exit;
use i18n::say;
use i18n::{Texts, t};
use input::holidays;
use input::values::{self, choices};
use ledger::model::Clues;
use output::tables::schedules;
use std::path::{Path, PathBuf};
use wire::v1;
use wire::v1::catalogue_service_client::CatalogueServiceClient;

/// Subcommands for the holidays and time zones used to generate slots.
#[derive(Debug, Subcommand)]
pub enum Calendar {
    #[command(about = say(t!("help-schedule-calendar-holidays")))]
    Holidays {
        #[arg(value_parser = choices::institution, value_name = "IMS",
            help = say(t!("help-schedule-holidays-institution")))]
        institution: String,
        #[arg(long, value_name = "FILE", help = say(t!("help-schedule-holidays-file")))]
        file: Option<PathBuf>,
        #[arg(long, conflicts_with = "file", help = say(t!("help-schedule-holidays-clear")))]
        clear: bool,
    },
    #[command(about = say(t!("help-schedule-calendar-recompute")))]
    Recompute {
        #[arg(value_parser = values::clues, value_name = "CLUES",
            help = say(t!("help-facility-clues-present")),
            required_unless_present_any = ["all", "institution"])]
        clues: Option<Clues>,
        #[arg(value_name = "CODE", help = say(t!("help-schedule-recompute-service")))]
        service: Option<String>,
        #[arg(long, conflicts_with = "clues",
            help = say(t!("help-schedule-recompute-all")))]
        all: bool,
        #[arg(long, value_parser = choices::institution, value_name = "IMS",
            conflicts_with = "clues", help = say(t!("help-only-institution-imb")))]
        institution: Option<String>,
        /// How to treat existing bookings.
        #[command(flatten)]
        care: Care,
    },
}

/// Shows or replaces holidays, or recomputes slots.
///
/// # Errors
/// Fails if the file is invalid, or a call fails or is rejected.
pub async fn run(context: &Context, about: &Calendar) -> Result<Exit, Failure> {
    match about {
        Calendar::Holidays { institution, file, clear } => {
            let days = file.as_ref().map(|file| read_holidays(context, file)).transpose()?;
            rest_days(context, institution, days.or(clear.then(Vec::new))).await
        }
        Calendar::Recompute { clues, service, institution, care, .. } => {
            if let Some(code) = institution
                && known(context, code).await?.is_none()
            {
                return Ok(Exit::NotFound);
            }
            let facilities = match clues {
                Some(clues) => vec![*clues],
                None => facilities(context, institution.clone().unwrap_or_default()).await?,
            };
            let mut services = Vec::new();
            for clues in facilities {
                let of = Services { clues, service: service.clone() };
                services.extend(of.names(context, None).await?);
            }
            let answers = hours::recompute(context, services, *care).await?;
            let mut count: u32 = answers.iter().map(|answer| answer.affected_total).sum();
            let last = answers.iter().map(|answer| answer.revision).max();
            let mut rows = Vec::new();
            for one in answers.iter().flat_map(|answer| &answer.affected) {
                // Recomputing a later service may have restored this teleconsultation participant's
                // slot.
                if let Some(side) = one.booking.as_ref().filter(|it| it.joint_count > 1)
                    && !care.preview
                    && one.same_clock_time.is_none()
                    && !context.commitment(&side.name, last).await?.stranded
                {
                    count -= 1;
                } else {
                    rows.push(schedules::affected(one));
                }
            }
            context.records(&schedules::AFFECTED, &rows)?;
            context.tell(t!(
                "cli-services-appointments-told",
                answers_count = answers.len(),
                appointments = count
            ));
            Ok(Exit::Done)
        }
    }
}

fn read_holidays(context: &Context, file: &Path) -> Result<Vec<v1::Holiday>, Failure> {
    let bytes = crate::commands::table_files::table(file)?;
    // Every user can read a holiday's source, so the directory is left out.
    let name = file.file_name().filter(|name| *name != "-").unwrap_or("stdin".as_ref());
    Ok(context
        .with_warnings(|warnings| holidays::read(&bytes, &name.to_string_lossy(), warnings))?)
}

/// Prints why a service's schedule has no slots on a day, if it gives a reason. This is only a
/// hint, so errors are ignored.
pub(crate) async fn tell_of_day(context: &Context, clues: Clues, service: &str, day: LocalDate) {
    let of = Services { clues, service: Some(service.to_owned()) };
    let hours = of.hours(context).await.ok().and_then(|mut all| all.pop());
    if let Some(told) = hours.and_then(|hours| against(&hours, &day.to_string())) {
        context.tell(told);
    }
}

fn against(hours: &v1::Schedule, day: &str) -> Option<Texts<String>> {
    let closes = |one: &v1::ScheduleException| {
        one.slot_minutes == 0
            && *one.first_date <= *day
            && *day <= **(&one.last_date).max(&one.first_date)
    };
    let (except, last) = ("cupo schedule except", &hours.open_date);
    if hours.exceptions.iter().any(closes) {
        Some(t!("cli-closure-absence", day, except))
    } else if *day > **last {
        Some(t!("cli-slots-open-until", last, except))
    } else {
        let name = &hours.holidays.iter().find(|one| one.date == day)?.display_name;
        Some(t!("cli-day-rest", day, name))
    }
}

/// Fetches an institution by code. If there is none, prints the existing codes.
async fn known(context: &Context, code: &str) -> Result<Option<v1::Institution>, Failure> {
    let want = Some(v1::consistency::Want::Linearizable(true));
    let (page_size, consistency) = (PAGE_SIZE_MAX, Some(v1::Consistency { want }));
    let request = v1::ListInstitutionsRequest { page_size, consistency, ..Default::default() };
    let all =
        asked!(context, read, CatalogueServiceClient::list_institutions, request)?.institutions;
    let codes: Vec<_> = all.iter().map(|one| wire::names::code(&one.name)).collect();
    let found = codes.iter().position(|one| *one == code);
    if found.is_none() {
        let codes = codes.join(", ");
        context.tell(t!("cli-no-institution", code, codes));
    }
    Ok(found.map(|at| all[at].clone()))
}

async fn rest_days(
    context: &Context,
    code: &str,
    days: Option<Vec<v1::Holiday>>,
) -> Result<Exit, Failure> {
    let Some(known) = known(context, code).await? else { return Ok(Exit::NotFound) };
    let name = known.name.clone();
    let Some(days) = days else {
        let days = known.holidays.unwrap_or_default().days;
        let rows: Vec<_> = days.iter().map(schedules::holiday).collect();
        context.records(&schedules::HOLIDAY, &rows)?;
        context.ends(rows.len(), String::new());
        return Ok(Exit::Done);
    };
    let count = days.len();
    let ((author, request_id), policy_version) = (context.said(), None);
    let institution = Some(v1::Institution { holidays: Some(v1::Holidays { days }), ..known });
    let request = v1::PutInstitutionRequest { institution, policy_version, author, request_id };
    let answer = asked!(context, ask, CatalogueServiceClient::put_institution, request)?;
    let command = format!("cupo schedule recompute --institution {code} --preview");
    context.tell(t!("cli-days-rest", count, command));
    context.changed(&name, answer.revision)
}

/// Lists the open facilities of an institution, or of all institutions.
async fn facilities(context: &Context, institution_code: String) -> Result<Vec<Clues>, Failure> {
    let page_size = PAGE_SIZE_MAX;
    let mut request =
        v1::ListFacilitiesRequest { institution_code, page_size, ..Default::default() };
    let mut all = Vec::new();
    loop {
        let page = asked!(context, read, CatalogueServiceClient::list_facilities, request)?;
        let codes = page.facilities.iter().map(|one| wire::names::code(&one.name));
        all.extend(codes.filter_map(|code| Clues::parse(code).ok()));
        if page.next_page_token.is_empty() {
            return Ok(all);
        }
        request.page_token = page.next_page_token;
    }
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
        let hours = v1::Schedule {
            exceptions: vec![closed(2, String::new()), closed(4, day(5)), extra],
            holidays: vec![v1::Holiday { date: day(15), ..Default::default() }],
            open_date: day(20),
            ..Default::default()
        };
        let rows = [(2, "closure"), (5, "closure"), (15, "holiday"), (21, "open until")];
        for (number, expected) in rows {
            let told = against(&hours, &day(number)).expect("the day has a reason").en;
            assert!(told.contains(expected), "{number}: {told}");
        }
        assert_eq!([1, 3, 6, 7, 20].map(|one| against(&hours, &day(one))), [const { None }; 5]);
    }
}
