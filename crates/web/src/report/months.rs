//! Calendar months, written as `YYYY-MM`.

use crate::limits::REPORT_MONTHS;
use crate::request::context::RequestContext;
use calendar::LocalDate;
use i18n::t;
use ledger::model::Day;
use output::Cell;

/// Returns a month's dates; none if it is malformed.
pub fn dates(month: &str) -> Vec<LocalDate> {
    (1..=31).filter_map(|day| LocalDate::parse(&format!("{month}-{day:02}")).ok()).collect()
}

/// Returns the recent months, newest first, and the chosen one. Each has its label.
pub fn choices(context: &RequestContext<'_>, chosen: &str) -> Vec<(String, String)> {
    let today = month_of(Day::from_moment(context.now));
    let earlier = std::iter::successors(Some(today), |month| {
        Some(month_of(Day(dates(month).first()?.day_number().0.checked_sub(1)?)))
    });
    let mut months: Vec<String> = earlier.take(REPORT_MONTHS).collect();
    if months.iter().all(|month| month != chosen) {
        months.push(chosen.to_owned());
    }

    months.into_iter().filter_map(|month| label(context, &month).map(|it| (month, it))).collect()
}

fn month_of(day: Day) -> String {
    api::time::day_text(day).chars().take("YYYY-MM".len()).collect()
}

fn label(context: &RequestContext<'_>, month: &str) -> Option<String> {
    let (year, number) = month.split_once('-')?;
    let index = number.parse::<usize>().ok()?.checked_sub(1)?;
    let month = t!(context, "web-january-february-march").split(' ').nth(index)?;
    Some(context.cell_title(Cell::Text(t!(context, "web-report-month-year", month, year))))
}
