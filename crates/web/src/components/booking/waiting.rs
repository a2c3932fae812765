//! The days and hours that suit a waiting patient, for citizens and staff.

use crate::components::datetime::format_time_of_day;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::{Fields, Flag};
use crate::ui::{self, Field};
use api::v1;
use calendar::DAY_MINUTES;
use i18n::t;
use maud::{Html, html};
use output::tables::weekday;
use prost::bytes::Bytes;
use serde::Deserialize;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

const WEEKDAYS: RangeInclusive<i32> = 1..=7;
const HOURS_OFFERED: RangeInclusive<u32> = 7..=21;

#[derive(Deserialize)]
struct Change {
    service: String,
    join: Flag,
    #[serde(default)]
    from_minute: u32,
    #[serde(default)]
    until_minute: u32,
    #[serde(default)]
    first_date: String,
    #[serde(default)]
    last_date: String,
}

fn day_field(day: i32) -> String {
    format!("day{day}")
}

/// Fetches a patient's entry on a service's waiting list.
pub async fn fetch_entry(
    context: &RequestContext<'_>,
    service: &str,
    person: &Bytes,
) -> Result<Option<v1::Waiter>, PageError> {
    let service = service.to_owned();
    let person = person.clone();
    let consistency = linearizable();
    let mut list = rpc!(
        context,
        Bookings.get_waiting_list(GetWaitingListRequest { service, person, consistency })
    )?;
    Ok(list.waiters.pop())
}

/// Returns the form's values for an entry, or else for a patient who prefers these hours.
pub fn initial_values(entry: Option<v1::Waiter>, mut hours: Option<v1::Hours>) -> Fields {
    let mut values = Fields::default();
    if let Some(entry) = entry {
        values = values.with("first_date", entry.first_date).with("last_date", entry.last_date);
        hours = entry.hours;
    }

    let Some(hours) = hours else { return values };
    let values = hours.weekdays.iter().fold(values, |all, day| all.with(&day_field(*day), 1));
    let until_minute = hours.until_minute % u32::from(DAY_MINUTES);
    values.with("from_minute", hours.from_minute).with("until_minute", until_minute)
}

/// Renders the fields that [`submit`] reads, except `service` and `join`.
pub fn inputs(context: &RequestContext<'_>, values: &Fields) -> Html {
    let time = |name: &str, label: &str| {
        let minutes = HOURS_OFFERED.map(|hour| hour * 60).chain([0]).chain(values.parsed(name));
        let options = minutes.collect::<BTreeSet<u32>>().into_iter().map(|minute| match minute {
            0 => (minute, t!(context, "web-patient-wait-any-hour").to_owned()),
            _ => (minute, format_time_of_day(minute)),
        });
        Field::select(name, label, options).value(values.text(name))
    };

    html! {
        fieldset {
            legend { (t!(context, "web-patient-wait-days")) }
            small { (t!(context, "web-patient-wait-days-hint")) }
            (ui::field_grid(html! { @for day in WEEKDAYS {
                @let name = day_field(day);
                (ui::checkbox(&name, context.cell_title(weekday(day)), values.has(&name)))
            } }))
        }
        (ui::field_grid(html! {
            (time("from_minute", t!(context, "web-patient-wait-from")))
            (time("until_minute", t!(context, "web-patient-wait-until")))
        }))
        (ui::hidden_inputs(&values.only(&["first_date"])))
        @if values.has("last_date") {
            (Field::input("date", "last_date", t!(context, "web-patient-wait-last-date"))
                .value(values.text("last_date")))
        }
    }
}

/// Puts a patient on the form's waiting list, or takes them off it.
pub async fn submit(context: &RequestContext<'_>, person: Bytes) -> Result<(), PageError> {
    let Change { service, join, from_minute, until_minute, first_date, last_date } =
        context.form()?;
    if !join.is_set() {
        rpc_write!(
            context,
            Bookings.leave_waiting_list(LeaveWaitingListRequest { service, person })
        )?;
        return Ok(());
    }

    let weekdays = WEEKDAYS.filter(|day| context.fields.has(&day_field(*day))).collect();
    let joined = rpc_write!(
        context,
        Bookings.join_waiting_list(JoinWaitingListRequest {
            service,
            person,
            first_date,
            last_date,
            hours: Some(v1::Hours { weekdays, from_minute, until_minute }),
        })
    );
    joined.map(drop).map_err(|error| match error.rejected_field().as_deref() {
        Some("hours.until_minute") => context.input_error(t!("web-patient-wait-reversed")),
        _ => error,
    })
}

/// Describes an entry's days and hours.
pub fn describe(context: &RequestContext<'_>, entry: &v1::Waiter) -> Html {
    let Some(hours) = &entry.hours else {
        return ui::meta(&[&t!(context, "web-patient-wait-any-time")]);
    };

    let days: Vec<_> = hours.weekdays.iter().map(|day| context.cell_title(weekday(*day))).collect();
    let days = (days.len() < WEEKDAYS.count()).then(|| days.join(", "));
    let bound = |label: &str, minute: u32| {
        let is_set = (1..u32::from(DAY_MINUTES)).contains(&minute);
        ui::optional(is_set.then(|| format!("{label} {}", format_time_of_day(minute))))
    };
    ui::meta(&[
        &ui::optional(days),
        &bound(t!(context, "web-patient-wait-from"), hours.from_minute),
        &bound(t!(context, "web-patient-wait-until"), hours.until_minute),
    ])
}
