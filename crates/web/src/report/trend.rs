//! One figure over time, as a chart and as a table.

use super::values::{self, amount, bounded, main_value, p90, short_date};
use super::{View, tables};
use crate::request::context::RequestContext;
use crate::ui::{self, Button, Card, Icon, Table, TrendPoint};
use api::v1::{Figure, FigureKind};
use i18n::t;
use maud::html;

/// Renders the trend that the query names. The default is the time to a bed or, where no patient
/// needed one, to an appointment.
pub fn render(context: &RequestContext<'_>, view: &View) -> Card {
    let View { filter, report, trend } = view;
    let named = |it: &&Figure| values::code(it.kind()) == filter.query.trend;
    let has_beds = |it: &&Figure| it.kind() == FigureKind::TimeToBed && it.median.is_some();
    let chosen = report.figures.iter().find(named).or_else(|| report.figures.iter().find(has_beds));
    let kind = chosen.map_or(FigureKind::TimeToAppointment, Figure::kind);
    let parts: Vec<&Figure> = trend.iter().filter(|it| it.kind() == kind).collect();
    let figure = values::title(context, kind);
    let title = t!(context, "web-report-trend", figure);
    let card = Card::new(&title).id("trend");
    if parts.iter().all(|it| main_value(it).is_none()) {
        return card.part(ui::empty_state(Icon::Chart, t!(context, "web-report-too-few"), ""));
    }

    let is_wait = parts.iter().any(|it| it.p90.is_some());
    let mut headings = vec![t!(context, "web-report-from"), t!(context, "web-report-until")];
    headings.push(if is_wait { t!(context, "web-report-median") } else { &figure });
    headings.extend(is_wait.then_some(t!(context, "web-report-p90")));
    let rows = html! { @for part in &parts { tr {
        th scope="row" { (part.first_date) }
        td { (part.last_date) }
        td { (bounded(context, part, main_value(part))) }
        @if is_wait { td { (bounded(context, part, p90(part))) } }
    } } };
    let export = filter.fields.clone().with("from", &parts[0].first_date).with("trend", "all");
    let table = html! {
        (Table::new(&figure, &headings, rows))
        p { (Button::link(t!(context, "web-report-export-trends"), export.to_url("report.csv"))) }
    };

    let points = Vec::from_iter(parts.iter().map(|part| TrendPoint {
        label: short_date(context, &part.first_date),
        value: main_value(part),
        upper: p90(part),
        is_lower_bound: part.at_least,
    }));
    let legend = html! {
        @if is_wait { (tables::legend(context, "axis")) }
        @if parts.iter().any(|part| part.at_least) {
            small { "≥ " (t!(context, "web-report-lower-bound")) }
        }
    };
    card.aside(legend)
        .part(ui::trend_chart(&title, &points, |value| amount(context, kind, Some(value))))
        .part(ui::disclosure("trend-table", t!(context, "web-report-as-table"), false, table))
}
