//! The fields that repeat a visit, and the visits of a series that have no slot.

use crate::components::booking;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::translation::capitalize;
use crate::ui::{self, Field, Item, Tag};
use api::convert::schedule::YEAR_WEEKS;
use api::names::NameField;
use api::v1;
use i18n::t;
use input::shifts;
use ledger::limits::SERIES_VISITS_MAX;
use maud::{Html, html};
use output::tables::schedules;
use prost::bytes::Bytes;

/// The names of the fields.
pub const FIELDS: [&str; 3] = ["count", "days", "weeks"];

/// Renders the number of visits, their weekdays and their interval.
pub fn inputs(context: &RequestContext<'_>, is_required: bool) -> Html {
    let field =
        |kind, name, label| Field::input(kind, name, label).value(context.fields.text(name));
    let count = field("number", "count", t!(context, "web-desk-number-visits"))
        .min(1)
        .max(SERIES_VISITS_MAX);

    ui::field_grid(html! {
        (if is_required { count.required() } else { count })
        (field("text", "days", t!(context, "web-desk-days-mon-thu")))
        (field("number", "weeks", t!(context, "web-desk-interval-weeks")).min(1).max(YEAR_WEEKS))
    })
}

/// Books the submitted series from `place` on. With the field `some`, it skips unavailable visits.
pub async fn book(
    context: &RequestContext<'_>,
    place: String,
    person: Bytes,
    options: v1::VisitOptions,
) -> Result<v1::BookSeriesResponse, PageError> {
    let fields = &context.fields;
    let invalid = |error| context.invalid_input(&error);
    let weekdays = match fields.text("days") {
        "" => Vec::new(),
        days => shifts::parse_days(days).map_err(invalid)?,
    };

    rpc_write!(
        context,
        Bookings.book_series(BookSeriesRequest {
            place,
            person,
            count: shifts::parse_number::<1>(fields.text("count")).map_err(invalid)?,
            weekdays,
            every_weeks: shifts::parse_number::<1>(fields.text("weeks")).map_err(invalid)?,
            best_effort: fields.has("some"),
            book_later: true,
            silent: options.silent,
            reject_second_visit: options.reject_second_visit,
        })
    )
}

/// Says how many of a series' visits are booked, and how many will be.
pub fn title(context: &RequestContext<'_>, visits: &[v1::Visit]) -> String {
    let booked = visits.iter().filter(|it| !it.booking.is_empty()).count();
    let title = t!(context, "web-desk-visits-booked", booked, visits_count = visits.len());
    match visits.iter().filter(|it| it.pending).count() {
        0 => title,
        count => format!("{title}. {}", t!(context, "web-series-pending-count", count)),
    }
}

/// Returns the row of a visit, with its booking or the reason why it has none.
pub fn row(context: &RequestContext<'_>, visit: &v1::Visit, zone: &str) -> Result<Item, PageError> {
    let when = capitalize(&context.date_time(visit.start_time.required("start_time")?, zone));
    let problem = schedules::visit_problem(visit.problem);

    Ok(match visit.booking.id() {
        "" if visit.pending => Item::new(when).end(Tag::pending(t!(context, "web-series-pending"))),
        "" => Item::new(when).end(Tag::warning(context.cell_title(problem))),
        id => Item::link(when, booking::url(id)).end(Tag::good(t!(
            context,
            "web-desk-booking-id",
            id
        ))),
    })
}

/// Fetches the facility's series that have visits without a slot: a patient's, or else those that
/// need another time.
pub async fn fetch_pending(
    context: &RequestContext<'_>,
    person: Option<&Bytes>,
) -> Result<Vec<v1::PendingSeries>, PageError> {
    Ok(rpc_list!(
        context,
        Clinics
            .list_pending_series(ListPendingSeriesRequest {
                parent: context.caller.facility.clone(),
                person: person.map_or_else(Bytes::new, Bytes::clone),
                unbooked_only: person.is_none(),
            })
            .series
    ))
}
