//! Choosing a slot of one service: first the day, then the time.

use crate::components::booking::Booking;
use crate::components::{forms, places, when};
use crate::request::failure::{Answer, Failure};
use crate::request::fields::Fields;
use crate::request::visit::Visit;
use crate::request::workplace::{HOME, Workplace};
use crate::translation::capital;
use calendar::LocalDate;
use i18n::{Message, t};
use maud::{Markup, html};
use wire::time::timestamp;
use wire::v1::{self, Quota, Weekday};

/// The preferred time of day or week.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Any,
    Morning,
    Afternoon,
    Weekend,
}

impl Part {
    /// Every choice, in the order of the form.
    pub const ALL: &[Self] = &[Self::Any, Self::Morning, Self::Afternoon, Self::Weekend];
}

impl From<Part> for Message {
    fn from(part: Part) -> Self {
        match part {
            Part::Any => t!("web-soon-possible"),
            Part::Morning => t!("web-morning-before-14-00"),
            Part::Afternoon => t!("web-afternoon-14-00"),
            Part::Weekend => t!("web-weekend"),
        }
    }
}

/// The page sizes for days and for times.
const SHOWN: [i32; 2] = [14, 48];

/// Returns the hours filter selected by the `part` field, an index into [`Part`].
pub fn suiting(visit: &Visit<'_>) -> Option<v1::Hours> {
    let (change_of_shift, all) = (14 * 60, v1::Hours::default());
    Some(match Part::ALL.get(visit.fields.parsed::<usize>("part")?)? {
        Part::Any => return None,
        Part::Morning => v1::Hours { until_minute: change_of_shift, ..all },
        Part::Afternoon => v1::Hours { from_minute: change_of_shift, ..all },
        Part::Weekend => {
            v1::Hours { weekdays: vec![Weekday::Saturday.into(), Weekday::Sunday.into()], ..all }
        }
    })
}

/// Returns the suffix for the time of a slot that a quota reserves.
pub fn kept_for(visit: &Visit<'_>, quota: i32) -> String {
    match Quota::try_from(quota).unwrap_or_default() {
        Quota::Unspecified | Quota::Desk | Quota::App => String::new(),
        _ => format!(" {}", visit.word(output::tables::schedules::quota(quota))),
    }
}

/// Returns a suffix with the time at the user's own facility, if it differs.
pub fn by_other_clocks(
    visit: &Visit<'_>,
    time: Option<prost_types::Timestamp>,
    zone: &str,
    here: &v1::Facility,
) -> String {
    if when::hour(time, zone) == when::hour(time, &here.time_zone) {
        return String::new();
    }
    let own = visit.when(time, &here.time_zone);
    format!(", {}", t!(visit, "web-clocks-own", clocks = visit.clocks(zone), own))
}

/// Renders the days with free slots, each linked to its times.
pub fn days(visit: &Visit<'_>, asked: &Fields, days: &[v1::FreeDay]) -> Markup {
    forms::choices(days.iter().map(|day| {
        let name = capital(&visit.day_of(day.start_time, &day.time_zone));
        let label = match day.free {
            1 => t!(visit, "web-1-free", name),
            free => t!(visit, "web-name-free", name, free),
        };
        (label, asked.clone().with("day", &day.date).to("hours"))
    }))
}

/// Renders the `hours` page: the days of `service`, or the times of its `day`. `offer` renders the
/// control for one slot from its fields and label.
pub async fn page(visit: &Visit<'_>, offer: fn(Fields, &str) -> Markup) -> Answer {
    let parent: String = visit.needs("service")?;
    let facility = visit.facility(&parent).await?;
    let zone = &facility.time_zone;
    let day = LocalDate::parse(visit.fields.text("day")).ok();
    let begins = |day| when::zone(zone).midnight(day);
    let mut found = ask!(
        visit,
        Capacities.list_slots(ListSlotsRequest {
            parent: parent.clone(),
            earliest_time: day
                .and_then(begins)
                .filter(|from| *from > visit.now)
                .and_then(timestamp),
            latest_time: day.and_then(|day| timestamp(begins(day.plus_days(1)?)?)),
            hours: suiting(visit),
            by_day: day.is_none(),
            page_size: SHOWN[usize::from(day.is_some())],
            page_token: visit.fields.text("from").to_owned(),
        })
    )?;
    let asked = visit.fields.clone().with("from", "").with("lang", "").with("taken", "");
    if visit.workplace == Some(Workplace::Citizen) {
        // A staff number means nothing to a patient: each time is offered once.
        found.slots.dedup_by_key(|slot| slot.start_time);
    }
    let moving = Booking::moving(visit).await?;
    let shown = moving.as_ref().and_then(Booking::own_unit).map_or(zone, |unit| &unit.time_zone);
    let hour = |time| match visit.day_of(time, shown) == visit.day_of(time, zone) {
        true => when::hour(time, shown),
        false => visit.when(time, shown),
    };
    let body = html! {
        @if visit.fields.has("taken") {
            (forms::alarm(t!(visit, "web-hour-no-longer-free")))
            @if asked.has("move") { p { (t!(visit, "web-former-appointment-stands")) } }
            @if asked.has("second") { p { (t!(visit, "web-first-appointment-booked")) } }
        }
        @if asked.has("following") { p { (t!(visit, "web-following-visits-series")) } }
        p { (visit.kind(places::kind_at(&facility, &parent))) " · " (places::named(&facility)) }
        @if let Some(day) = day {
            p { strong { (capital(&visit.day(day))) } ", " (visit.clocks(shown)) }
            ul.hours { @for slot in &found.slots {
                @let (fields, label) = choice(visit, &found.slots, slot, hour(slot.start_time));
                li { (offer(fields, &label)) }
            } }
        } @else {
            (days(visit, &asked, &found.days))
        }
        @if !found.next_page_token.is_empty() {
            @let to = asked.clone().with("from", &found.next_page_token).to("hours");
            p { a href=(to) { (t!(visit, "web-later")) } }
        } @else if found.days.is_empty() && found.slots.is_empty() {
            p {
                (t!(visit, "web-no-place-left")) " " a href=(HOME) {
                    (t!(visit, "web-look-elsewhere"))
                }
            }
        }
        @if day.is_some() {
            p {
                a href=(asked.clone().with("day",
                    "").to("hours")) { (t!(visit, "web-choose-another-day")) }
            }
        }
    };
    visit.page(visit.say(if day.is_some() { t!("web-time") } else { t!("web-day") }), body)
}

/// Returns the fields that identify a slot, and its label. Both include the practitioner if another
/// slot in the list starts at the same time.
fn choice(visit: &Visit<'_>, all: &[v1::Slot], slot: &v1::Slot, hour: String) -> (Fields, String) {
    let fields = visit.fields.only(&["service", "ask", "move", "following", "case", "need"]);
    let fields = fields.with("start", when::moment(slot.start_time).micros());
    let label = hour + &kept_for(visit, slot.quota);
    let is_parallel = |other: &v1::Slot| {
        other.start_time == slot.start_time && other.practitioner != slot.practitioner
    };
    if !all.iter().any(is_parallel) {
        return (fields, label);
    }
    (
        fields.with("by", slot.practitioner),
        t!(visit, "web-label-practitioner", label, practitioner = slot.practitioner),
    )
}

/// Returns the slot identified by `service`, `start` and optionally `by`, preferring one with free
/// capacity.
pub async fn chosen(visit: &Visit<'_>) -> Result<v1::Slot, Failure> {
    sought(visit).await?.ok_or_else(|| Failure::Wrong(t!(visit, "web-no-place-left").to_owned()))
}

/// Like [`chosen`], but returns `None` if the schedule no longer has the slot.
pub async fn sought(visit: &Visit<'_>) -> Result<Option<v1::Slot>, Failure> {
    let start = ledger::model::Moment::from_micros(visit.needs("start")?);
    let found = ask!(
        visit,
        Capacities.list_slots(ListSlotsRequest {
            parent: visit.needs("service")?,
            earliest_time: timestamp(start),
            latest_time: timestamp(start.plus_seconds(1)),
            show_full: true,
        })
    )?;
    let slots = found.slots.into_iter().filter(|slot| when::moment(slot.start_time) == start);
    let wanted = visit.fields.parsed::<u32>("by");
    let slots = slots.filter(|slot| wanted.is_none_or(|number| number == slot.practitioner));
    Ok(slots.max_by_key(|slot| (!slot.blocked, slot.available)))
}
