//! An institution's monthly statement of the care that it exchanged with others.

use super::filter::readable_institutions;
use super::{months, sections};
use crate::components::layout;
use crate::components::page::Page;
use crate::components::places::institution_label;
use crate::limits::{STATEMENT_EXPORT_LINES_MAX, STATEMENT_EXPORT_PAGE_SIZE};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice, Table, Tag};
use api::names::{Name, NameField};
use api::v1;
use i18n::{Message, t};
use maud::{Html, html};
use output::tables::reports::statements::{LINE, incomplete_days, line};
use output::{Cell, Format, Printer};

/// The choices in the URL. An empty one has its default.
#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct Query {
    institution: String,
    month: String,
    counterpart: String,
    day: u32,
}

fn institution_name(code: &str) -> String {
    if code.is_empty() { String::new() } else { Name::Institution(code).to_string() }
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let query: Query = context.form()?;
    let institutions = if context.caller.facility.is_empty() {
        readable_institutions(context, &context.caller.institution_code).await?
    } else {
        Vec::new()
    };
    let institution = match institutions.first() {
        Some(first) if query.institution.is_empty() => first.name.clone(),
        _ => institution_name(&query.institution),
    };
    let month = query.month;
    let statement =
        rpc!(context, Reports.get_statement(GetStatementRequest { institution, month }))?;

    render(context, &statement, &institutions)
}

fn render(
    context: &RequestContext<'_>,
    statement: &v1::GetStatementResponse,
    institutions: &[v1::Institution],
) -> PageResult {
    let month = statement.month.as_ref().required("month")?;
    let own = statement.institution.code();
    let choices = institutions.iter().map(|it| (it.name.code(), institution_label(&it.name)));
    let recent = months::choices(context, &month.month);
    let controls = html! {
        @if institutions.len() > 1 {
            (Field::select("institution", t!(context, "web-report-institution"), choices)
                .value(own).hide_label())
        }
        (Field::select("month", t!(context, "web-report-month"), recent)
            .value(&month.month).hide_label())
        (Button::submit(t!(context, "web-report-apply")))
    };

    let totals = &statement.totals;
    let body = html! {
        (sections(context))
        @if !month.incomplete_dates.is_empty() {
            (Notice::warning(t!(context, "report-incomplete", days = incomplete_days(month))))
        }
        div.tiles.plots.amounts {
            (side(context, t!("web-report-provided"), totals, |row| row.provided))
            (side(context, t!("web-report-received"), totals, |row| row.received))
        }
        (explanations(context))
    };
    let actions = html! {
        (ui::filter_form("statement", &Fields::default(), controls))
        @if !totals.is_empty() {
            @let label = html! { (Icon::Save) (t!(context, "web-report-export-folios")) };
            (ui::popover("export", label, true, export_form(context, statement, &month.month)))
        }
    };

    let status = if month.provisional {
        Tag::pending(t!(context, "report-provisional"))
    } else {
        Tag::plain(t!(context, "web-report-closed-month"))
    };
    let title = t!(context, "web-report-statement-title", institution = institution_label(own));
    Page::new(&title).wide().subtitle(status).actions(actions).render(context, body)
}

/// Renders the care that the institution provided, or the care that it received.
fn side(
    context: &RequestContext<'_>,
    title: Message,
    totals: &[v1::StatementTotal],
    select: fn(&v1::StatementTotal) -> Option<v1::CareTotal>,
) -> Card {
    let title = context.translate(title);
    let mut rows = Vec::new();
    for total in totals {
        let Some(care) = select(total).filter(|care| care.lines > 0) else { continue };
        let label = match total.counterpart.as_str() {
            "" => t!(context, "report-no-coverage"),
            name => institution_label(name),
        };
        rows.push((label, [care.visits, care.stays, care.nights]));
    }
    if rows.is_empty() {
        let text = t!(context, "web-report-no-care");
        return Card::new(title).part(ui::empty_state(Icon::Swap, text, ""));
    }

    let cells = |label: &str, counts: [u64; 3]| {
        html! {
            th scope="row" { (label) }
            @for count in counts { td { (context.cell_text(Cell::Count(count))) } }
        }
    };
    let sums: [u64; 3] = std::array::from_fn(|column| rows.iter().map(|row| row.1[column]).sum());
    let headings = [
        t!(context, "web-report-institution"),
        t!(context, "web-report-visits"),
        t!(context, "web-report-stays"),
        t!(context, "report-column-nights"),
    ];
    let body = html! { @for (label, counts) in rows { tr { (cells(label, counts)) } } };
    let footer = cells(t!(context, "web-report-total"), sums);
    Card::new(title).part(Table::new(title, &headings, body).footer(footer))
}

/// Renders the choice of folios to download. A month that is too large for one file goes by day.
fn export_form(
    context: &RequestContext<'_>,
    statement: &v1::GetStatementResponse,
    month: &str,
) -> Html {
    let codes = statement.totals.iter().map(|row| row.counterpart.code());
    let mut counterparts: Vec<_> =
        codes.filter(|code| !code.is_empty()).map(|code| (code, institution_label(code))).collect();
    counterparts.push(("", t!(context, "web-report-all-institutions")));

    let sides = statement.totals.iter().flat_map(|row| [row.provided, row.received]).flatten();
    let is_large = sides.map(|care| care.lines).sum::<u64>() > STATEMENT_EXPORT_LINES_MAX;
    let mut days = vec![t!(context, "web-report-whole-month").to_owned()];
    days.extend(months::dates(month).into_iter().map(|date| context.format_day(date)));

    let fields = with("institution", statement.institution.code()).with("month", month);
    html! { form.stack action="statement.csv" {
        (ui::hidden_inputs(&fields))
        (Field::select("counterpart", t!(context, "web-report-counterpart"), counterparts)
            .hint(t!(context, "web-report-counterpart-hint")))
        @if is_large {
            (Field::select("day", t!(context, "web-report-day"), days.iter().enumerate()))
        }
        (Button::submit(t!(context, "web-report-download")).main())
    } }
}

fn explanations(context: &RequestContext<'_>) -> Card {
    let notes = [
        (t!(context, "web-report-note-ended"), t!(context, "web-report-note-ended-detail")),
        (t!(context, "web-report-note-coverage"), t!(context, "web-report-note-coverage-detail")),
        (t!(context, "web-report-note-folios"), t!(context, "web-report-note-folios-detail")),
    ];
    let items = notes.map(|(title, detail)| Item::new(title).meta(&[&detail]));
    Card::new(t!(context, "web-report-how-to-read")).list(items)
}

pub async fn export(context: &RequestContext<'_>) -> PageResult {
    let query: Query = context.form()?;
    let failure =
        |error: std::io::Error| PageError::Rpc(tonic::Status::internal(error.to_string()));
    let mut bytes = Vec::new();
    let mut printer = Printer::new(&mut bytes, Format::Excel, context.language);
    printer.print_header(&LINE).map_err(failure)?;

    let mut pages = rpc_pages!(Reports.list_statement_lines(ListStatementLinesRequest {
        institution: institution_name(&query.institution),
        month: query.month.clone(),
        counterpart: institution_name(&query.counterpart),
        day: query.day,
        page_size: STATEMENT_EXPORT_PAGE_SIZE,
    }));
    let mut count = 0;
    let mut month = None;
    while let Some(page) = pages.next(context).await? {
        count += page.lines.len() as u64;
        if count > STATEMENT_EXPORT_LINES_MAX {
            return Err(context.input_error(t!("web-report-too-many-folios")));
        }
        for row in &page.lines {
            printer.print_streamed_row(&LINE, &line(row)).map_err(failure)?;
        }
        month = page.month;
    }

    let month = month.required("month")?;
    layout::download("text/csv; charset=utf-8", &file_name(&query, &month), bytes)
}

/// Names a download alike for both institutions, and warns if it cannot be relied on.
fn file_name(query: &Query, month: &v1::StatementMonth) -> String {
    let day = format!("{:02}", query.day);
    let mut parts = vec![query.institution.as_str(), query.counterpart.as_str()];
    parts.sort_unstable();
    parts.retain(|code| !code.is_empty());

    parts.push(&month.month);
    parts.extend((query.day != 0).then_some(day.as_str()));
    parts.extend(month.provisional.then_some("provisional"));
    parts.extend((!month.incomplete_dates.is_empty()).then_some("incomplete"));
    format!("folios-{}.csv", parts.join("-"))
}
