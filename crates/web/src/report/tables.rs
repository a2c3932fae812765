//! The figures by specialty, reason and pathway. A table without rows is left out.

use super::View;
use super::values::{bounded, count, fraction, main_value, p90};
use crate::request::context::RequestContext;
use crate::ui::{self, Card, Table};
use api::Order as _;
use api::v1::{Figure, FigureKind, GetReportResponse};
use i18n::t;
use maud::{Html, html};
use output::tables::reports;

/// Returns the breakdown of one figure, highest value first.
fn breakdown(report: &GetReportResponse, kind: FigureKind) -> Vec<&Figure> {
    let mut rows: Vec<&Figure> = report.breakdown.iter().filter(|it| it.kind() == kind).collect();
    rows.order_by(|a, b| rank(b).total_cmp(&rank(a)));
    rows
}

fn rank(figure: &Figure) -> f64 {
    main_value(figure).unwrap_or(-1.0)
}

/// Renders a figure's value, with a bar on which `most` fills the width.
fn bar(context: &RequestContext<'_>, figure: &Figure, most: f64) -> Html {
    let value = main_value(figure);
    ui::range_bar(bounded(context, figure, value), value, p90(figure), most)
}

/// Names the two series of a wait. `upper` is the class of the second.
pub fn legend(context: &RequestContext<'_>, upper: &str) -> Html {
    let median = ui::legend_entry("mark", t!(context, "web-report-median"));
    html! { (median) (ui::legend_entry(upper, t!(context, "web-report-p90"))) }
}

fn card(title: &str, aside: Html, headings: &[&str], rows: Html) -> Html {
    let card = Card::new(title).aside(aside);
    html! { @if !ui::is_empty(&rows) { (card.part(Table::new(title, headings, rows))) } }
}

pub fn specialties(context: &RequestContext<'_>, report: &GetReportResponse) -> Html {
    let figures = breakdown(report, FigureKind::TimeToAppointment);
    let most = figures.iter().copied().filter_map(p90).fold(0.0, f64::max);
    let headings = [
        t!(context, "web-report-specialty"),
        t!(context, "web-report-median"),
        t!(context, "web-report-p90"),
        t!(context, "web-report-patients"),
        t!(context, "web-report-waiting"),
    ];
    let rows = html! { @for figure in &figures { tr {
        th scope="row" { (context.cell_title(reports::group(figure))) }
        td { (bar(context, figure, most)) }
        td { (bounded(context, figure, p90(figure))) }
        td { (count(context, figure.count)) }
        td { (count(context, figure.waiting)) }
    } } };
    card(t!(context, "web-report-by-specialty"), legend(context, "pale"), &headings, rows)
}

/// Renders the declines by reason, or the pathways.
pub fn shares(context: &RequestContext<'_>, view: &View, kind: FigureKind) -> Html {
    let (title, group) = match kind {
        FigureKind::Declines => (t!("web-report-by-reason"), t!("web-report-reason")),
        _ => (t!("web-report-by-pathway"), t!("web-report-pathway")),
    };
    let headings = [group, t!("web-report-share"), t!("web-report-cases")];
    let rows = html! { @for figure in breakdown(&view.report, kind) { tr {
        th scope="row" { (context.cell_title(reports::group(figure))) }
        td { (bar(context, figure, 100.0)) }
        td { (fraction(context, figure)) }
    } } };
    card(context.translate(title), html! {}, &headings.map(|it| context.translate(it)), rows)
}
