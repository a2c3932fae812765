//! The directors' report, comparison and statement, in every staff portal.

mod comparison;
mod filter;
mod months;
mod statement;
mod tables;
mod tiles;
mod trend;
mod values;

use crate::components::layout;
use crate::components::page::Page;
use crate::limits::REPORT_TREND_DAYS;
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::request::portal::Portal;
use crate::ui::{self, Button, Facts, Icon, Notice, TabLink, Tag};
use api::v1::{self, FigureKind};
use calendar::LocalDate;
use filter::Filter;
use i18n::t;
use ledger::model::Day;
use maud::{Html, html};
use output::tables::reports;

routes! {
    GET "report" => page;
    GET "report.csv" => export;
    GET "compare" => comparison::page;
    GET "compare.csv" => comparison::export;
    GET "statement" => statement::page;
    GET "statement.csv" => statement::export;
}

/// Whether the request is for one of these pages.
pub fn handles(context: &RequestContext<'_>) -> bool {
    context.portal != Some(Portal::Citizen)
        && matches!(context.page.trim_end_matches(".csv"), "report" | "compare" | "statement")
}

/// Renders the links between these pages.
fn sections(context: &RequestContext<'_>) -> Html {
    let pages = [
        ("report", t!(context, "web-report-figures")),
        ("compare", t!(context, "web-report-compare")),
        ("statement", t!(context, "web-report-statement")),
    ];
    let links = pages.map(|(page, label)| TabLink::new(label, page, context.page == page));
    ui::tabs(t!(context, "web-report-tab"), links)
}

struct View {
    filter: Filter,
    report: v1::GetReportResponse,
    /// The trends, which may begin before the report's period.
    trend: Vec<v1::Figure>,
}

async fn page(context: &RequestContext<'_>) -> PageResult {
    let filter = Filter::read(context).await?;
    let report = match filter.fetch(context, &filter.query.from).await {
        Ok(report) => report,
        Err(error) => {
            let Some(problem) = filter.problem(&error) else { return Err(error) };
            let notice = Notice::error(context.translate(problem));
            let body = html! { (notice) (ui::panel(filter.form(context, &filter.query.place))) };
            let mut page = context.page(t!(context, "web-report-tab"), body)?;
            *page.status_mut() = error.status();
            return Ok(page);
        }
    };

    let trend = if filter.query.from.is_empty() && report.first_recorded_date < report.first_date {
        let last = LocalDate::parse(&report.last_date).ok().required("last_date")?.day_number();
        let first = Day(last.0.saturating_sub(REPORT_TREND_DAYS - 1));
        filter.fetch(context, &api::time::day_text(first)).await?.trend
    } else {
        report.trend.clone()
    };
    render(context, &View { filter, report, trend })
}

fn render(context: &RequestContext<'_>, view: &View) -> PageResult {
    use FigureKind::*;
    let View { filter, report, .. } = view;
    let day = |date| context.format_iso_day(date).required("date");
    let first = day(&report.first_date)?;
    let period = html! {
        (t!(context, "web-report-period", first, last = day(&report.last_date)?)) " "
        @if !report.previous.is_empty() { (t!(context, "web-report-compared")) }
        @if let Some(day) = context.format_iso_day(&report.last_sample_date) {
            p { (Tag::warning(t!(context, "report-sample-history", day))) }
        }
        @if report.first_recorded_date > report.first_date {
            b { (t!(context, "report-records-begin", day = day(&report.first_recorded_date)?)) }
        }
    };
    let export = Button::link(t!(context, "web-report-export"), filter.fields.to_url("report.csv"));
    let actions = html! {
        @let label = html! { (t!(context, "web-report-change")) (Icon::Down) };
        (ui::popover("filter", label, false, filter.form(context, &report.display_name)))
        (export.icon(Icon::Save).main())
    };

    let body = html! {
        (sections(context))
        (tiles::render(context, view, [TimeToBed, TimeToAppointment, NoShows, Diversion]))
        div.tiles.plots { (trend::render(context, view)) (tables::specialties(context, report)) }
        (tiles::render(context, view, [TimeToAcceptance, Declines, Unanswered, PathwaysInTime]))
        div.tiles.plots {
            @for kind in [Declines, PathwaysInTime] { (tables::shares(context, view, kind)) }
        }
        small { (t!(context, "web-report-suppressed", min = report.min_count)) }
        (definitions(context))
    };
    let title = t!(context, "web-report-title", place = filter.label(context, report));
    Page::new(&title).wide().subtitle(period).actions(actions).render(context, body)
}

fn definitions(context: &RequestContext<'_>) -> Html {
    let definitions = [
        (FigureKind::TimeToAcceptance, t!("web-report-define-acceptance")),
        (FigureKind::TimeToBed, t!("web-report-define-bed")),
        (FigureKind::TimeToAppointment, t!("web-report-define-appointment")),
        (FigureKind::NoShows, t!("web-report-define-no-shows")),
        (FigureKind::Declines, t!("web-report-define-declines")),
        (FigureKind::Unanswered, t!("web-report-define-unanswered")),
        (FigureKind::Diversion, t!("web-report-define-diversion")),
        (FigureKind::PathwaysInTime, t!("web-report-define-pathways")),
    ];
    let facts = definitions.into_iter().fold(Facts::default(), |facts, (kind, text)| {
        facts.with(values::title(context, kind), context.translate(text))
    });
    let content = html! { p { (t!(context, "web-report-define-waits")) } (facts.rows()) };
    ui::disclosure("definitions", t!(context, "web-report-definitions"), false, content)
}

async fn export(context: &RequestContext<'_>) -> PageResult {
    let filter = Filter::read(context).await?;
    let report = filter.fetch(context, &filter.query.from).await?;
    let (kind, figures) = if !filter.query.trend.is_empty() {
        ("trend", report.trend)
    } else {
        ("report", [report.figures, report.breakdown, report.hospitals].concat())
    };

    let prefix = if report.last_sample_date.is_empty() { "" } else { "sample-" };
    let code = filter.code();
    let name = format!("{prefix}{kind}-{code}-{}-{}.csv", report.first_date, report.last_date);
    let rows = reports::FIGURE.with_rows(figures.iter().map(reports::figure));
    layout::download_csv(context, &name, &rows)
}
