//! Formats the values of figures.

use crate::request::context::RequestContext;
use api::v1::{Figure, FigureCount, FigureKind};
use i18n::t;
use output::Cell;
use output::tables::reports;

pub use reports::main_value;

pub fn p90(figure: &Figure) -> Option<f64> {
    figure.p90.map(f64::from)
}

pub fn title(context: &RequestContext<'_>, kind: FigureKind) -> String {
    context.cell_title(reports::kind(kind.into()))
}

/// Returns a figure's name in URLs.
pub fn code(kind: FigureKind) -> &'static str {
    if let Cell::Label { code, .. } = reports::kind(kind.into()) { code } else { "" }
}

/// Formats a number, with a decimal only if it is small.
pub fn number(context: &RequestContext<'_>, value: f64) -> String {
    if value < 10.0 {
        ((value * 10.0).round() / 10.0).to_string()
    } else {
        context.format_count(value.round() as u32)
    }
}

/// Formats a value with its unit, or as a dash if there is none.
pub fn amount(context: &RequestContext<'_>, kind: FigureKind, value: Option<f64>) -> String {
    let Some(value) = value else { return "—".to_owned() };
    let number = number(context, value);
    if kind == FigureKind::TimeToAppointment && number == "1" {
        return t!(context, "web-report-one-day").to_owned();
    }
    format!("{number}\u{a0}{}", context.cell_text(reports::unit(kind)))
}

/// Formats one of a figure's values, as "at least" if it is only a lower bound.
pub fn bounded(context: &RequestContext<'_>, figure: &Figure, value: Option<f64>) -> String {
    let amount = amount(context, figure.kind(), value);
    if figure.at_least { t!(context, "web-report-at-least", amount) } else { amount }
}

pub fn count(context: &RequestContext<'_>, count: Option<FigureCount>) -> String {
    if count.is_none() { "—".to_owned() } else { context.cell_text(reports::count(count)) }
}

/// Formats an ISO date as `7 Dec`.
pub fn short_date(context: &RequestContext<'_>, date: &str) -> String {
    let parts: Vec<usize> = date.split('-').filter_map(|part| part.parse().ok()).collect();
    let [_, month @ 1..=12, day] = parts[..] else { return date.to_owned() };
    let name = t!(context, "web-january-february-march").split(' ').nth(month - 1);
    name.map_or_else(|| date.to_owned(), |month| format!("{day} {month:.3}"))
}

/// Formats a share as `27 of 150`, or as its count alone if either number is withheld.
pub fn fraction(context: &RequestContext<'_>, figure: &Figure) -> String {
    let part = count(context, figure.count);
    match figure.count.and(figure.total) {
        None => part,
        Some(total) if total == FigureCount::default() => t!(context, "web-report-no-cases").into(),
        total => t!(context, "web-report-fraction", part, whole = count(context, total)),
    }
}
