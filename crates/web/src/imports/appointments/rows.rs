//! The account of a file's rows: their totals, and the list of one group.

use super::questions::numbered;
use crate::components::datetime::format_time_of_day;
use crate::limits::ROWS_MAX;
use crate::request::context::RequestContext;
use crate::translation::capitalize;
use crate::ui::{Button, Card, Icon, Table, Tag};
use api::Order as _;
use api::names::NameField;
use i18n::{Message, t};
use input::appointments::{Outcome, Review, ReviewedRow, Topic};
use maud::{Html, html};
use serde::Deserialize;

/// The rows under one total. Apart from `All`, each row is in exactly one. They are listed in this
/// order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Group {
    All,
    Open,
    Invalid,
    ToBook,
    Booked,
    Cancelled,
    Repeated,
    Past,
    Other,
}

/// Each group with its value in the form and the label of its total.
const GROUPS: [(Group, &str, Message); 9] = [
    (Group::All, "all", t!("web-import-total-all")),
    (Group::ToBook, "tobook", t!("web-import-total-to-book")),
    (Group::Booked, "booked", t!("web-import-total-booked")),
    (Group::Repeated, "repeated", t!("web-import-total-repeated")),
    (Group::Cancelled, "cancelled", t!("web-import-total-cancelled")),
    (Group::Open, "open", t!("web-import-total-open")),
    (Group::Invalid, "invalid", t!("web-import-total-invalid")),
    (Group::Past, "past", t!("web-import-total-past")),
    (Group::Other, "other", t!("web-import-total-other")),
];

impl Group {
    fn of(row: &ReviewedRow) -> Self {
        match row.outcome {
            Outcome::New if row.report.result.booking.is_empty() => Self::ToBook,
            Outcome::New => Self::Booked,
            Outcome::Repeated => Self::Repeated,
            Outcome::Cancelled => Self::Cancelled,
            Outcome::Past => Self::Past,
            Outcome::NeedsAnswer(_) => Self::Open,
            Outcome::Invalid => Self::Invalid,
            Outcome::NotAppointment | Outcome::Heading => Self::Other,
        }
    }

    fn contains(self, row: &ReviewedRow) -> bool {
        self == Self::All || self == Self::of(row)
    }

    pub fn code(self) -> &'static str {
        GROUPS.iter().find(|it| it.0 == self).expect("every group is listed").1
    }
}

pub(super) fn count(review: &Review, group: Group) -> usize {
    review.rows.iter().filter(|row| group.contains(row)).count()
}

/// Renders a button for each group that has rows.
pub(super) fn totals(context: &RequestContext<'_>, review: &Review, shown: Group) -> Html {
    html! { div.card.totals role="group" aria-label=(t!(context, "web-import-rows")) {
        @for (group, code, label) in GROUPS {
            @let count = count(review, group);
            @if count > 0 {
                button.asks[matches!(group, Group::Open | Group::Invalid)] name="show" value=(code)
                    aria-pressed=(group == shown) {
                    span.big { (count) } " " small { (context.translate(label)) }
                }
            }
        }
    } }
}

/// Lists a group's rows from an index, starting with those that need attention.
pub(super) fn table_card(
    context: &RequestContext<'_>,
    review: &Review,
    shown: Group,
    from: usize,
) -> Card {
    let mut rows = Vec::from_iter(review.rows.iter().filter(|row| shown.contains(row)));
    rows.order_by_key(|row| (Group::of(row), row.report.result.remarks.is_empty()));
    let total = rows.len();
    let from = if from < total { from } else { 0 };
    let until = total.min(from + ROWS_MAX);

    let has_tabs = review.questions.iter().filter(|it| it.topic == Topic::Tab).count() > 1;
    let body =
        html! { @for row in &rows[from..until] { (table_row(context, review, row, has_tabs)) } };
    let headings = [
        t!(context, "import-visit-practitioner"),
        t!(context, "web-import-line"),
        t!(context, "web-import-day"),
        t!(context, "import-visit-time"),
        t!(context, "import-visit-patient"),
        t!(context, "web-import-outcome"),
    ];
    let table = Table::new(t!(context, "web-import-rows"), &headings, body);

    let link = |label, from: usize| Button::submit(label).quiet().value("from", from);
    let card = Card::default().id("rows").part(table);
    if total <= ROWS_MAX {
        return card;
    }
    card.foot(html! {
        small.grow { (t!(context, "web-import-range", first = from + 1, last = until, total)) }
        @if from > 0 { (link(t!(context, "web-import-previous"), from.saturating_sub(ROWS_MAX))) }
        @if until < total { (link(t!(context, "web-import-next"), until)) }
    })
}

fn table_row(
    context: &RequestContext<'_>,
    review: &Review,
    row: &ReviewedRow,
    has_tabs: bool,
) -> Html {
    let report = &row.report;
    let quoted = |text: &String| match text.as_str() {
        "" => String::new(),
        text => t!(context, "import-visit-sample", text),
    };
    let day = row.date.as_ref().map_or_else(quoted, |date| context.format_day(*date));
    let time = row.minute.as_ref().map_or_else(quoted, |minute| format_time_of_day(*minute));
    let has_remarks = !matches!(row.outcome, Outcome::NeedsAnswer(_));

    html! { tr {
        td {
            (report.practitioner_name)
            @if report.practitioner_name.is_empty() && report.result.practitioner != 0 {
                (report.result.practitioner)
            }
        }
        td.soft { (report.line) @if has_tabs { " " small { (report.tab) } } }
        td { (day) }
        td { (time) }
        td {
            b { bdi { (report.name) } }
            @for note in &row.notes { " " bdi { (quoted(note)) } }
            @for remark in report.result.remarks.iter().filter(|_| has_remarks) {
                " " small { (capitalize(remark)) }
            }
        }
        td {
            (tag(context, review, row))
            @if !report.result.booking.is_empty() {
                small { (t!(context, "web-import-folio", folio = report.result.booking.id())) }
            }
        }
    } }
}

fn tag(context: &RequestContext<'_>, review: &Review, row: &ReviewedRow) -> Tag {
    let is_stored = !row.report.result.booking.is_empty();
    match row.outcome {
        Outcome::New if is_stored => Tag::good(t!(context, "web-import-booked-row")).icon(Icon::Ok),
        Outcome::New => Tag::good(t!(context, "web-import-to-book")).icon(Icon::Ok),
        Outcome::Repeated if is_stored => Tag::plain(t!(context, "web-import-existing")),
        Outcome::Repeated => Tag::plain(t!(context, "web-import-repeated")),
        Outcome::Cancelled => Tag::plain(t!(context, "web-import-cancelled")).icon(Icon::Close),
        Outcome::Past => Tag::plain(t!(context, "web-import-past")),
        Outcome::Invalid => Tag::warning(t!(context, "web-import-invalid")),
        Outcome::NotAppointment | Outcome::Heading => Tag::plain(t!(context, "web-import-other")),
        Outcome::NeedsAnswer(index) => {
            Tag::pending(match numbered(review).position(|(other, _)| other == index) {
                Some(position) => t!(context, "web-import-missing-answer", number = position + 1),
                None if review.questions[index].topic == Topic::Tab => {
                    t!(context, "web-import-missing-tab").to_owned()
                }
                None => t!(context, "web-import-missing-column").to_owned(),
            })
        }
    }
}
