//! Hospitals side by side, in a sortable table.

use super::filter::COUNTRY;
use super::{months, sections, values};
use crate::components::layout;
use crate::components::page::Page;
use crate::components::places::institution_label;
use crate::limits::REPORT_HOSPITALS_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Field, Icon, Item, SortOrder, Table, Tag};
use api::Order as _;
use api::limits::REPORT_COUNT_MIN;
use api::names::{NameField, last_segment};
use api::v1::{self, FigureKind};
use geography::STATES;
use i18n::{Message, t};
use maud::{Html, html};
use output::tables::labels;
use output::tables::reports::comparison::{HOSPITAL, SortKey, hospital};

/// The choices in the URL. An empty one has its default.
#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct Query {
    place: String,
    month: String,
    specialty: i32,
    sort: String,
    reverse: bool,
    /// The index of the page's first row.
    from: usize,
}

struct View {
    query: Query,
    sort: SortKey,
    /// The response, with its hospitals sorted.
    table: v1::GetComparisonResponse,
    /// The query without its page, for links.
    fields: Fields,
}

async fn load(context: &RequestContext<'_>) -> Result<View, PageError> {
    let mut query: Query = context.form()?;
    if query.place.is_empty() {
        let own = context.caller.facility.clues();
        let state = STATES.iter().find(|state| own.starts_with(state.clues_prefix));
        query.place = state.map_or(COUNTRY, |state| state.clues_prefix).to_owned();
    }
    let sort = if query.sort.is_empty() { SortKey::DEFAULT_NAME } else { query.sort.as_str() };
    let sort = SortKey::parse(sort).ok_or(PageError::NotFound)?;
    let dates = months::dates(&query.month);
    if dates.is_empty() && !query.month.is_empty() {
        return Err(context.input_error(t!("web-report-invalid-month")));
    }

    let mut table = rpc!(
        context,
        Reports.get_comparison(GetComparisonRequest {
            region: if query.place == COUNTRY { String::new() } else { query.place.clone() },
            first_date: dates.first().map_or_else(String::new, ToString::to_string),
            last_date: dates.last().map_or_else(String::new, ToString::to_string),
            specialty: query.specialty,
            consistency: context.read_consistency(),
        })
    )?;
    sort.sort(&mut table.hospitals, query.reverse);

    let fields = context.fields.only(&["place", "month", "specialty", "sort", "reverse"]);
    Ok(View { query, sort, table, fields })
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let view = load(context).await?;
    let table = &view.table;
    let day = |date| context.format_iso_day(date).required("date");
    let first = day(&table.first_date)?;
    let period = html! {
        (t!(context, "web-report-period", first, last = day(&table.last_date)?)) " "
        @if table.first_recorded_date > table.first_date {
            b { (t!(context, "report-records-begin", day = day(&table.first_recorded_date)?)) }
        }
    };

    let export = Button::link(t!(context, "web-report-export"), view.fields.to_url("compare.csv"));
    let actions = html! { (filters(context, &view)) (export.icon(Icon::Save).main()) };
    let next = view.query.from.saturating_add(REPORT_HOSPITALS_MAX);
    let body = html! {
        div.heading {
            div.grow { (sections(context)) }
            @if let Some(day) = context.format_iso_day(&table.last_sample_date) {
                (Tag::warning(t!(context, "report-sample-history", day)))
            }
        }
        @if table.hospitals.is_empty() {
            @let advice = t!(context, "web-report-no-hospitals-advice");
            @let title = t!(context, "web-report-no-hospitals");
            (ui::panel(ui::empty_state(Icon::Chart, title, advice)))
        } @else {
            div.card.ranking { (ranking(context, &view)) }
        }
        @if next < table.hospitals.len() {
            @let label = t!(context, "web-report-next-hospitals");
            (ui::next_page(label, view.fields.clone(), &next.to_string()))
        }
        (explanations(context))
    };
    let page = Page::new(t!(context, "web-report-compare-title"));
    page.wide().subtitle(period).actions(actions).render(context, body)
}

fn filters(context: &RequestContext<'_>, View { query, table, fields, .. }: &View) -> Html {
    let mut places = vec![(COUNTRY, t!(context, "web-report-country"))];
    places.extend(STATES.iter().map(|state| (state.clues_prefix, state.name)));

    let mut periods = vec![(String::new(), t!(context, "web-report-recent-weeks").to_owned())];
    periods.extend(months::choices(context, &query.month));

    let numbers = table.specialties.iter().chain([&query.specialty]).filter(|it| **it != 0);
    let mut specialties: Vec<_> =
        numbers.map(|it| (*it, context.cell_title(labels::specialty(*it)))).collect();
    specialties.order_by(|a, b| a.1.cmp(&b.1));
    specialties.dedup();
    specialties.insert(0, (0, t!(context, "web-report-all-specialties").to_owned()));

    let controls = html! {
        (Field::select("place", t!(context, "web-report-place"), places)
            .value(&query.place).hide_label())
        (Field::select("specialty", t!(context, "web-report-specialty"), specialties)
            .value(query.specialty).hide_label())
        (Field::select("month", t!(context, "web-report-month"), periods)
            .value(&query.month).hide_label())
        (Button::submit(t!(context, "web-report-apply")))
    };
    ui::filter_form("compare", &fields.only(&["sort", "reverse"]), controls)
}

/// Returns a column's heading, and the note under it.
fn heading(key: SortKey) -> (Message, Option<Message>) {
    use FigureKind::{Declines, NoShows, TimeToAppointment, TimeToBed, Unanswered};
    let median = Some(t!("web-report-median"));
    let of_offers = Some(t!("web-report-of-offers"));

    match key {
        SortKey::Name => (t!("web-report-hospital"), None),
        SortKey::Institution => (t!("web-report-institution"), None),
        SortKey::Waiting => (t!("report-column-still-waiting"), Some(t!("web-report-at-the-end"))),
        SortKey::Figure(TimeToAppointment) => (t!("report-time-to-appointment"), median),
        SortKey::Figure(TimeToBed) => (t!("report-time-to-bed"), median),
        SortKey::Figure(NoShows) => (t!("web-report-no-shows"), Some(t!("web-report-of-visits"))),
        SortKey::Figure(Declines) => (t!("report-declines"), of_offers),
        SortKey::Figure(Unanswered) => (t!("web-report-unanswered"), of_offers),
        SortKey::Figure(_) => (t!("web-report-diversion"), None),
    }
}

fn ranking(context: &RequestContext<'_>, View { query, sort, table, fields }: &View) -> Table {
    let highest = |key: SortKey| {
        table.hospitals.iter().filter_map(|it| key.value(&it.figures)).fold(1.0, f64::max)
    };
    let keys = SortKey::ALL.into_iter().map(|(_, key)| key).filter(|key| !key.is_text());
    let columns: Vec<_> = keys.map(|key| (key, highest(key))).collect();
    let period = with("from", &table.first_date).with("until", &table.last_date);

    let shown = table.hospitals.iter().skip(query.from).take(REPORT_HOSPITALS_MAX);
    let rows = html! { @for row in shown { tr {
        @let url = period.clone().with("place", row.facility.clues()).to_url("report");
        th scope="row" { a href=(url) { (row.display_name) } }
        td { (institution_label(&row.institution)) }
        @for (key, most) in &columns {
            @let text = cell(context, *key, &row.figures);
            td.sorted[key == sort] { @match key.value(&row.figures) {
                Some(value) => (ui::meter(text, (100.0 * value / most).round() as u32)),
                None => (text),
            } }
        }
    } } };
    let totals = html! {
        th scope="row" { (t!(context, "web-report-all-hospitals")) }
        td { (t!(context, "web-report-all")) }
        @for (key, _) in &columns { td { span.fig { (cell(context, *key, &table.totals)) } } }
    };

    let mut ranking = Table::new(t!(context, "web-report-compare"), &[], rows).footer(totals);
    for (name, key) in SortKey::ALL {
        let is_sorted = key == *sort;
        let reverse = if is_sorted && !query.reverse { "true" } else { "" };
        let url = fields.clone().with("sort", name).with("reverse", reverse).to_url("compare");
        let order = if key.is_text() == query.reverse {
            SortOrder::Descending
        } else {
            SortOrder::Ascending
        };

        let (title, note) = heading(key);
        let title = context.cell_title(output::Cell::Label { code: name, names: title });
        let note = note.map_or("", |note| context.translate(note));
        ranking = ranking.sortable_column(&title, note, &url, is_sorted.then_some(order));
    }
    ranking
}

/// Renders a column's value, or says why there is none.
fn cell(context: &RequestContext<'_>, key: SortKey, figures: &[v1::Figure]) -> Html {
    let figure = key.figure(figures);
    let cases = figure.and_then(|it| it.total.or(it.count));

    html! { @match figure.zip(key.value(figures)) {
        Some((figure, _)) if key == SortKey::Waiting => (values::count(context, figure.waiting)),
        Some((figure, value)) => (values::bounded(context, figure, Some(value))),
        None if cases == Some(v1::FigureCount::default()) => {
            span.soft { (t!(context, "web-report-no-cases")) }
        },
        None => (Tag::plain(t!(context, "web-report-hidden"))),
    } }
}

fn explanations(context: &RequestContext<'_>) -> Card {
    let hidden = t!(context, "web-report-suppressed", min = REPORT_COUNT_MIN);
    let notes = [
        (t!(context, "web-report-note-waiting"), t!(context, "web-report-note-waiting-detail")),
        (t!(context, "web-report-note-hidden"), hidden.as_str()),
        (t!(context, "web-report-note-severity"), t!(context, "web-report-note-severity-detail")),
        (t!(context, "web-report-note-scope"), t!(context, "web-report-note-scope-detail")),
    ];
    let items = notes.map(|(title, detail)| Item::new(title).meta(&[&detail]));
    Card::new(t!(context, "web-report-how-to-read")).list(items)
}

pub async fn export(context: &RequestContext<'_>) -> PageResult {
    let View { query, table, .. } = load(context).await?;
    let prefix = if table.last_sample_date.is_empty() { "" } else { "sample-" };
    let place = last_segment(&query.place);
    let name = format!("{prefix}hospitals-{place}-{}-{}.csv", table.first_date, table.last_date);
    layout::download_csv(context, &name, &HOSPITAL.with_rows(table.hospitals.iter().map(hospital)))
}
