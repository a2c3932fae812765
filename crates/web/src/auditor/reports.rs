//! The reports on access to personal data, as pages and as CSV files: a summary per staff login,
//! and a list of single accesses.

use super::{filter, view};
use crate::components::{layout, page::Page};
use crate::limits::{ACCESSES_EXPORTED_MAX, EVENTS_SHOWN, ROWS_MAX};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::ui::{self, Button, Card, Icon, Notice, Table, Tag};
use api::convert::request::author_text;
use api::names::NameField;
use api::v1;
use i18n::t;
use maud::{Html, ToHtml, html};
use output::Rows;
use output::tables::{NO_FACILITY, accesses};

/// A report's period and content.
pub type Report = Result<(v1::AccessCoverage, Html), PageError>;

/// Renders a report, or its error, with a filter that has these fields.
pub fn render(
    context: &RequestContext<'_>,
    page: Page,
    fields: &[&str],
    report: Report,
) -> PageResult {
    if report.as_ref().is_err_and(PageError::is_outage) {
        context.report_unavailable(t!("web-unavailable-accesses"));
    }

    let body = html! { @match report {
        Ok((coverage, content)) => {
            (filter::form(context, fields, Some(&coverage)))
            (filter::coverage_warning(context, &coverage))
            (content)
        }
        Err(error) => {
            (Notice::error(error.message(context))) (filter::form(context, fields, None))
        }
    } };
    page.layout("worklist").render(context, body)
}

fn render_with_export(context: &RequestContext<'_>, page: Page, report: Report) -> PageResult {
    let url = context.fields.only(filter::FIELDS).to_url(&format!("{}.csv", context.page));
    let export = Button::link(t!(context, "web-auditor-export"), url).icon(Icon::Save).main();
    let page = page.actions(ui::optional(report.is_ok().then_some(export)));
    render(context, page, filter::FIELDS, report)
}

pub async fn summary(context: &RequestContext<'_>) -> PageResult {
    let report = async {
        let filter = filter::read(context)?;
        let summary = rpc!(context, Audit.get_access_summary(GetAccessSummaryRequest { filter }))?;
        let viewers = viewer_card(context, &summary, ROWS_MAX).await?;
        let content = html! {
            (totals(context, &summary)) (viewers)
            @if summary.viewer_count as usize > ROWS_MAX {
                p.soft { (t!(context, "web-auditor-first-rows", count = ROWS_MAX)) }
            }
        };
        Ok((summary.coverage.required("coverage")?, content))
    };

    let hint = t!(context, "web-auditor-export-logged");
    let page = Page::new(t!(context, "web-auditor-summary")).subtitle(hint);
    render_with_export(context, page, report.await)
}

pub async fn accesses(context: &RequestContext<'_>) -> PageResult {
    let report = async {
        let filter = filter::read(context)?;
        let page_size = EVENTS_SHOWN as i32;
        let page_token = context.fields.text("from").to_owned();
        let list = rpc!(
            context,
            Audit.list_accesses(ListAccessesRequest { filter, page_size, page_token })
        )?;
        let fields = context.fields.only(filter::FIELDS);
        let card = view::event_card(context, &list.events, fields, &list.next_page_token).await?;
        Ok((list.coverage.required("coverage")?, card.to_html()))
    };

    let count = context.format_count(ACCESSES_EXPORTED_MAX.unsigned_abs());
    let hint = t!(context, "web-auditor-export-limit", count);
    let page = Page::new(t!(context, "web-auditor-accesses")).subtitle(hint);
    render_with_export(context, page, report.await)
}

/// Renders a summary's totals.
pub fn totals(context: &RequestContext<'_>, summary: &v1::GetAccessSummaryResponse) -> Html {
    let figure = |label, count| ui::key_figure(label, context.format_count(count), "", "");
    html! { div.tiles {
        (figure(t!(context, "web-auditor-total-viewers"), summary.viewer_count))
        (figure(t!(context, "web-auditor-people"), summary.people))
        (figure(t!(context, "web-auditor-reads"), summary.reads))
        (figure(t!(context, "web-auditor-rejected"), summary.rejected))
    } }
}

/// Creates a card with the first `limit` staff logins in an access summary.
pub async fn viewer_card(
    context: &RequestContext<'_>,
    summary: &v1::GetAccessSummaryResponse,
    limit: usize,
) -> Result<Card, PageError> {
    let title = t!(context, "web-auditor-most-people-first");
    let shown = &summary.viewers[..summary.viewers.len().min(limit)];
    if shown.is_empty() {
        return Ok(Card::new(title).part(view::no_results(context)));
    }
    let facilities = shown.iter().filter_map(|row| Some(&row.viewer.as_ref()?.facility));
    let directory = context.fetch_directory(facilities.collect()).await?;

    let headings @ [_, _, people, reads, rejected, _, last] = [
        t!(context, "web-auditor-who"),
        t!(context, "web-auditor-facility"),
        t!(context, "web-auditor-people"),
        t!(context, "web-auditor-reads"),
        t!(context, "web-auditor-rejected"),
        t!(context, "web-auditor-legal-basis"),
        t!(context, "web-auditor-last-access"),
    ];
    let narrowed = |name, value: &str| context.fields.only(filter::FIELDS).with(name, value);
    let rows = html! { @for row in shown { tr {
        @let viewer = row.viewer.as_ref().required("viewer")?;
        @let login = viewer.login.required("login")?;
        @let url = narrowed("author", &author_text(&login)).to_url("accesses");
        th scope="row" { (view::staff_link(context, login, &viewer.display_name, &url)) }
        td { @if !viewer.facility.is_empty() {
            @let url = narrowed("facility", viewer.facility.clues()).to_url("summary");
            (Button::link(&directory.get(&viewer.facility).display_name, url).quiet())
        } }
        @let share = ui::percent(row.people, shown[0].people).unwrap_or(0);
        td data-label=(people) { (ui::meter(context.format_count(row.people), share)) }
        td data-label=(reads) { (context.format_count(row.reads)) }
        td data-label=(rejected) { (context.format_count(row.rejected)) }
        td { @for entry in &row.bases {
            @let basis = context.cell_title(accesses::basis(entry.basis));
            @let text = format!("{basis} ({})", context.format_count(entry.count));
            @if entry.basis() == v1::AccessBasis::Duties { (Tag::plain(text)) }
            @else { (Tag::good(text)) }
        } }
        @let time = row.last_time.required("last_time")?;
        td data-label=(last) { (context.format_short_time(time, NO_FACILITY)) }
    } } };
    Ok(Card::new(title).part(Table::new(title, &headings, rows).stacked()))
}

pub async fn export_summary(context: &RequestContext<'_>) -> PageResult {
    let filter = filter::read(context)?;
    let export = true;
    let summary =
        rpc!(context, Audit.get_access_summary(GetAccessSummaryRequest { filter, export }))?;
    let has_more = summary.viewer_count as usize > summary.viewers.len();
    csv_response(context, &accesses::summary_rows(&summary), summary.coverage, has_more)
}

pub async fn export_accesses(context: &RequestContext<'_>) -> PageResult {
    let filter = filter::read(context)?;
    let export = true;
    let page_size = ACCESSES_EXPORTED_MAX;
    let list =
        rpc!(context, Audit.list_accesses(ListAccessesRequest { filter, export, page_size }))?;
    let has_more = !list.next_page_token.is_empty();
    csv_response(context, &accesses::access_rows(&list), list.coverage, has_more)
}

/// Responds with a CSV file, whose name gives the period and says if rows are missing.
fn csv_response(
    context: &RequestContext<'_>,
    rows: &Rows,
    coverage: Option<v1::AccessCoverage>,
    has_more: bool,
) -> PageResult {
    let v1::AccessCoverage { first_day, last_day, incomplete_until_time } =
        coverage.required("coverage")?;
    let is_partial = has_more || incomplete_until_time.is_some();
    let suffix = if is_partial { t!(context.language, "web-auditor-file-incomplete") } else { "" };
    let name = format!("cupo-{first_day}-{last_day}{suffix}-{}", context.page);
    layout::download_csv(context, &name, rows)
}
