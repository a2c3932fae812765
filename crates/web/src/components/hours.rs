//! Choosing a slot of one service: first the day, then the time.

use crate::components::booking::{self, BookingView};
use crate::components::page::Page;
use crate::components::{datetime, layout, places};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag};
use crate::request::portal::HOME;
use crate::translation::capitalize;
use crate::ui::{self, Button, DateTile, Icon, Item, Notice, Picker};
use api::time::timestamp;
use api::v1::{self, Quota, Weekday};
use calendar::LocalDate;
use i18n::{Message, t};
use ledger::model::Moment;
use maud::{Html, html};
use prost_types::Timestamp;
use serde::{Deserialize, Deserializer};

/// The preferred times of day or week. The `part` field is an index into them.
pub const TIME_PREFERENCES: [Message; 4] = [
    t!("web-soon-possible"),
    t!("web-morning-before-14-00"),
    t!("web-afternoon-14-00"),
    t!("web-weekend"),
];

/// The minute of the day at which the afternoon shift begins.
pub const AFTERNOON_START_MINUTE: u32 = 14 * 60;

/// The numbers of days and of times on a page for staff.
const STAFF_DAYS_SHOWN: i32 = 16;
const STAFF_TIMES_SHOWN: i32 = 48;

/// The query of the pages on which a user chooses a slot.
#[derive(Deserialize)]
pub struct SlotQuery {
    pub service: String,
    #[serde(default, deserialize_with = "valid_date")]
    pub day: Option<LocalDate>,
    /// The first day to list.
    #[serde(default, deserialize_with = "valid_date")]
    pub since: Option<LocalDate>,
    /// The first time to list, in seconds.
    after: Option<u64>,
    /// The page token.
    #[serde(default)]
    from: String,
    pub part: Option<usize>,
    /// The practitioner's staff number.
    pub by: Option<u32>,
    #[serde(rename = "move")]
    pub moves: Option<u64>,
    /// Whether the following visits of the series move too.
    pub following: Flag,
    /// Whether the slot needs the patient's consent.
    pub ask: Flag,
    /// Whether this is the second of two visits on one day.
    pub second: Flag,
    /// Whether someone else took the slot that the user had chosen.
    taken: Flag,
}

fn valid_date<'de, D: Deserializer<'de>>(field: D) -> Result<Option<LocalDate>, D::Error> {
    Ok(LocalDate::parse(&String::deserialize(field)?).ok())
}

impl SlotQuery {
    /// Returns the fields that every step of a citizen's choice keeps.
    pub fn choice(&self, context: &RequestContext<'_>) -> Fields {
        let kept = context.fields.only(&["ask", "move", "following", "second", "by"]);
        kept.with("service", &self.service)
    }

    /// Fetches the free slots of `day` or, without one, the days that have any.
    pub async fn fetch(
        &self,
        context: &RequestContext<'_>,
        zone: &str,
        day: Option<LocalDate>,
        page_size: i32,
    ) -> Result<v1::ListSlotsResponse, PageError> {
        let midnight = |day| datetime::zone(zone).midnight(day);
        let after = day.and(self.after).map(Moment::from_seconds);
        let start = day.or(self.since).and_then(midnight).max(after);
        let end = day.and_then(|day| midnight(day.plus_days(1)?));
        if end.is_some_and(|end| end <= context.now) {
            return Ok(v1::ListSlotsResponse::default());
        }

        rpc!(
            context,
            Capacities.list_slots(ListSlotsRequest {
                parent: self.service.clone(),
                earliest_time: start.filter(|start| *start > context.now).and_then(timestamp),
                latest_time: end.and_then(timestamp),
                hours: preferred_hours(self.part),
                practitioner: self.by.unwrap_or(0),
                by_day: day.is_none(),
                page_size,
                page_token: self.from.clone(),
            })
        )
    }

    /// Says that the chosen slot was taken, and what a move does to a series.
    pub fn notices(&self, context: &RequestContext<'_>) -> Html {
        html! {
            @if self.taken.is_set() {
                (Notice::error(t!(context, "web-time-no-longer-available")).advice(html! {
                    @if self.moves.is_some() { (t!(context, "web-previous-appointment")) }
                    @if self.second.is_set() { (t!(context, "web-first-appointment-booked")) }
                }))
            }
            @if self.following.is_set() { p { (t!(context, "web-following-visits-series")) } }
        }
    }
}

/// Returns whether a booking was moved or cancelled, or is over.
pub const fn has_ended(booking: &BookingView) -> bool {
    booking.commitment.end_time.is_some()
}

/// Shows what became of a booking, to a user who went back to a step of moving it.
pub async fn redirect_to_outcome(context: &RequestContext<'_>, ended: &BookingView) -> PageResult {
    layout::redirect(&booking::url(context.current_booking_id(ended.commitment.id).await?))
}

/// Returns the filter for one of the [`TIME_PREFERENCES`].
pub fn preferred_hours(part: Option<usize>) -> Option<v1::Hours> {
    let all = v1::Hours::default();
    let weekend = vec![Weekday::Saturday.into(), Weekday::Sunday.into()];
    match part? {
        1 => Some(v1::Hours { until_minute: AFTERNOON_START_MINUTE, ..all }),
        2 => Some(v1::Hours { from_minute: AFTERNOON_START_MINUTE, ..all }),
        3 => Some(v1::Hours { weekdays: weekend, ..all }),
        _ => None,
    }
}

/// Returns the name of the quota that reserves a slot, to append to the slot's time. It is empty
/// for unreserved slots and for the desk and app quotas.
pub fn quota_suffix(context: &RequestContext<'_>, quota: i32) -> String {
    match Quota::try_from(quota) {
        Ok(Quota::Unspecified | Quota::Desk | Quota::App) | Err(_) => String::new(),
        _ => format!(" {}", context.cell_text(output::tables::schedules::quota(quota))),
    }
}

/// Returns a suffix that gives `time` in the local time of the user's own facility, `here`. It is
/// empty if the clocks there and in `zone` agree.
pub fn local_time_suffix(
    context: &RequestContext<'_>,
    time: Timestamp,
    zone: &str,
    here: &v1::Facility,
) -> String {
    if datetime::format_hour(time, zone) == datetime::format_hour(time, &here.time_zone) {
        return String::new();
    }

    let own = context.date_time(time, &here.time_zone);
    format!(", {}", t!(context, "web-clocks-own", clocks = context.zone_label(zone), own))
}

/// Returns the date of a timestamp in a time zone.
pub fn local_date(time: Timestamp, zone: &str) -> LocalDate {
    datetime::zone(zone).to_local(datetime::moment(time)).date
}

/// Abbreviates a date.
pub fn date_tile(context: &RequestContext<'_>, date: LocalDate) -> Option<DateTile> {
    let part = |index| date.to_string().split('-').nth(index)?.parse::<usize>().ok();
    let month = t!(context, "web-january-february-march").split(' ').nth(part(1)? - 1)?;
    let weekday = context.cell_text(output::tables::weekday(date.weekday() as i32 + 1));

    let abbreviate = |name: &str| name.chars().take(3).collect();
    Some(DateTile { weekday: abbreviate(&weekday), day: part(2)?, month: abbreviate(month) })
}

/// Renders the days with free slots. Each opens its times.
pub fn day_picker(
    context: &RequestContext<'_>,
    query: &Fields,
    days: &[v1::FreeDay],
    selected: Option<LocalDate>,
) -> Result<Html, PageError> {
    Ok(Picker::Days.form("hours", query, day_buttons(context, days, selected)?))
}

/// Returns a button for each day, which submits it as `day`.
pub fn day_buttons(
    context: &RequestContext<'_>,
    days: &[v1::FreeDay],
    selected: Option<LocalDate>,
) -> Result<Vec<Button>, PageError> {
    let mut buttons = Vec::new();
    for day in days {
        let date = LocalDate::parse(&day.date).ok().required("date")?;
        let free = t!(context, "web-citizen-slots", count = day.free);
        let label = date_tile(context, date).required("date")?.with_note(&free);
        let button = Button::submit(label).value("day", date);
        buttons.push(if selected == Some(date) { button.selected(true) } else { button });
    }

    Ok(buttons)
}

/// Names a service and its facility.
pub fn service_line(context: &RequestContext<'_>, facility: &v1::Facility, name: &str) -> Html {
    let kind = context.kind_label(places::service_kind(facility, name));
    html! { b { (kind) } small { (facility.display_name) } }
}

/// Renders a facility with its phone number and, if the patient goes there, its address.
pub fn facility_row(facility: &v1::Facility, is_from_home: bool) -> Item {
    let institution = places::institution_label(&facility.institution);
    Item::new(&facility.display_name)
        .lead(if is_from_home { Icon::Video } else { Icon::Pin })
        .detail(html! { @if !is_from_home { small { (facility.address) } } })
        .meta(&[&institution, &ui::telephone(&facility.telephone)])
}

/// Shows staff the days of `service`, or the times of its `day`. `render_slot` renders the control
/// for one slot from its fields and label.
pub async fn page(
    context: &RequestContext<'_>,
    render_slot: fn(Fields, &str) -> Html,
) -> PageResult {
    let query: SlotQuery = context.form()?;
    let facility = context.facility(&query.service).await?;
    let moving = BookingView::from_move_field(context).await?;
    if let Some(ended) = moving.as_ref().filter(|it| has_ended(it)) {
        return redirect_to_outcome(context, ended).await;
    }

    let (title, size) = match query.day {
        Some(_) => (t!(context, "web-time"), STAFF_TIMES_SHOWN),
        None => (t!(context, "web-day"), STAFF_DAYS_SHOWN),
    };
    let free = query.fetch(context, &facility.time_zone, query.day, size).await?;

    let zone = &moving.as_ref().and_then(BookingView::home_facility).unwrap_or(&facility).time_zone;
    let body = render_free_slots(context, &query, &free, zone, render_slot)?;
    let kind = context.kind_label(places::service_kind(&facility, &query.service));
    let subtitle = html! { b { (kind) } div { (places::facility_label(&facility)) } };
    Page::new(title).subtitle(subtitle).render(context, body)
}

fn render_free_slots(
    context: &RequestContext<'_>,
    query: &SlotQuery,
    free: &v1::ListSlotsResponse,
    zone: &str,
    render_slot: fn(Fields, &str) -> Html,
) -> Result<Html, PageError> {
    let mut controls = Vec::new();
    for slot @ &v1::Slot { start_time, practitioner, .. } in &free.slots {
        let fields = context.fields.only(&["service", "ask", "move", "following", "case", "need"]);
        let start = datetime::moment(start_time.required("start_time")?);
        let mut fields = fields.with("start", start.micros()).with_some("by", query.by);
        let mut label = slot_label(context, slot, zone)?;
        if free
            .slots
            .iter()
            .any(|it| it.start_time == start_time && it.practitioner != practitioner)
        {
            fields = fields.with("by", practitioner);
            label = t!(context, "web-label-practitioner", label, practitioner);
        }
        controls.push(render_slot(fields, &label));
    }

    let kept = context.fields.clone().with("from", "").with("lang", "").with("taken", "");
    let days = kept.clone().with("day", "");
    Ok(html! {
        (query.notices(context))
        @if let Some(day) = query.day {
            h2 { (capitalize(&context.format_day(day))) " " small { (context.zone_label(zone)) } }
            (Picker::Hours.render(controls))
            (Button::link(t!(context, "web-choose-another-day"), days.to_url("hours")).quiet())
        } @else { (day_picker(context, &days, &free.days, None)?) }
        @if !free.next_page_token.is_empty() {
            @let url = kept.with("from", &free.next_page_token).to_url("hours");
            (Button::link(t!(context, "web-later"), url))
        } @else if free.days.is_empty() && free.slots.is_empty() {
            (Notice::warning(t!(context, "web-no-slots-left"))
                .action(Button::link(t!(context, "web-search-elsewhere"), HOME)))
        }
    })
}

/// Formats a slot's time in `zone` and its quota, with the date if that differs at its facility.
pub fn slot_label(
    context: &RequestContext,
    slot: &v1::Slot,
    zone: &str,
) -> Result<String, PageError> {
    let start = slot.start_time.required("start_time")?;
    let time = if local_date(start, zone) == local_date(start, &slot.time_zone) {
        datetime::format_hour(start, zone)
    } else {
        context.date_time(start, zone)
    };
    Ok(time + &quota_suffix(context, slot.quota))
}

/// Returns the slot identified by the request fields `service`, `start` and optionally `by` (the
/// practitioner). If several slots match, prefers one with free capacity.
pub async fn require_slot(context: &RequestContext<'_>) -> Result<v1::Slot, PageError> {
    find_slot(context).await?.ok_or_else(|| context.input_error(t!("web-no-slots-left")))
}

/// Like [`require_slot`], but returns `None` if the schedule no longer has the slot.
pub async fn find_slot(context: &RequestContext<'_>) -> Result<Option<v1::Slot>, PageError> {
    let SlotQuery { service, by, .. } = context.form()?;
    let start = Moment::from_micros(context.required_field("start")?);
    let response = rpc!(
        context,
        Capacities.list_slots(ListSlotsRequest {
            parent: service,
            earliest_time: timestamp(start),
            latest_time: timestamp(start.plus_seconds(1)),
            show_full: true,
        })
    )?;

    let slots = response
        .slots
        .into_iter()
        .filter(|slot| slot.start_time == timestamp(start))
        .filter(|slot| by.is_none_or(|number| number == slot.practitioner));
    Ok(slots.max_by_key(|slot| (!slot.blocked, slot.available)))
}
