//! The JSON calls of `offline-store.js`. Times are milliseconds since 1970.

use super::fetch_status;
use crate::components::{datetime, layout, offline};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Flag;
use crate::ward::beds::{fetch_ward, typed_count};
use crate::ward::clinic::agenda::{ClosedHours, join_long_visits};
use crate::ward::clinic::contacts::format_number;
use crate::ward::clinic::period::{Appointment, Clinic, add_days, is_ward};
use crate::ward::count::BedState;
use api::convert::request::author_text;
use api::names::Name;
use api::v1::{self, CommitmentStatus as Status, OfflineEntryKind as Kind};
use calendar::LocalDate;
use i18n::t;
use prost_types::Timestamp;
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::Duration;
use uuid::Uuid;

fn respond(value: &Value) -> PageResult {
    Ok(layout::content_response("application/json", value.to_string()))
}

fn millis(time: Timestamp) -> u64 {
    datetime::moment(time).micros() / 1_000
}

const fn timestamp(millis: i64) -> Timestamp {
    let nanos = millis.rem_euclid(1_000) as i32 * 1_000_000;
    Timestamp { seconds: millis.div_euclid(1_000), nanos }
}

/// Tells a device the cluster's time, and whether it may keep lists.
pub async fn status(context: &RequestContext<'_>) -> PageResult {
    let status = fetch_status(context).await?;
    let mut response = respond(&json!({
        "now": context.now.micros() / 1_000,
        "facility": context.caller.facility,
        "user": context.caller.author.as_ref().map(author_text),
        "version": format!("{} {}", context.site.assets.hash, context.language_tag()),
        "isEnabled": status.enabled,
        "conflicts": status.conflicts,
    }))?;

    if let Some(device) = offline::device(context).filter(|_| status.enabled) {
        offline::keep_device(context, &mut response, device);
    }
    Ok(response)
}

#[derive(Deserialize)]
struct ListsQuery {
    /// The highest booking number whose patient the device has. Each name that is read again would
    /// be journalled again.
    after: Option<u64>,
}

/// Returns today's and tomorrow's lists to an enabled device.
pub async fn lists(context: &RequestContext<'_>) -> PageResult {
    let ListsQuery { after } = context.form()?;
    let status = fetch_status(context).await?;
    if !status.enabled {
        return Err(PageError::NotFound);
    }

    let clinic = Clinic::fetch(context).await?;
    let days = [clinic.today, add_days(clinic.today, 1)];
    let visits = Box::pin(fetch_visits(&clinic, days)).await?;
    let visits = Box::pin(describe_visits(&clinic, &visits, after)).await?;
    let slots = clinic.services().map(|service| &service.name).collect();
    let slots = clinic.slots(slots, &(days[0]..=days[1])).await?;
    let schedules = clinic.schedules().await?;
    let wards = clinic
        .facility
        .services
        .iter()
        .filter(|service| {
            status.counts_beds && is_ward(service) && service.status() == v1::ServiceStatus::Open
        })
        .map(|it| json!({ "value": it.name, "label": clinic.service_label(&it.name) }));

    respond(&json!({
        "zone": clinic.zone.name(),
        "days": days.map(|date| describe_day(&clinic, date, &slots, &schedules)),
        "visits": visits,
        "wards": wards.collect::<Vec<_>>(),
    }))
}

async fn fetch_visits(
    clinic: &Clinic<'_>,
    [today, tomorrow]: [LocalDate; 2],
) -> Result<Vec<Appointment>, PageError> {
    let context = clinic.context;
    let active = rpc_list!(
        context,
        Bookings
            .list_bookings(ListBookingsRequest {
                parent: clinic.facility.name.clone(),
                consistency: context.read_consistency(),
                earliest_time: clinic.time_at(today, 0),
                latest_time: clinic.time_at(add_days(tomorrow, 1), 0),
            })
            .commitments
    );

    let mut visits = clinic.with_ended(active, today..=today).await?.all;
    visits.retain(|visit| visit.booking.status() != Status::Held);
    join_long_visits(&mut visits);
    Ok(visits)
}

async fn describe_visits(
    clinic: &Clinic<'_>,
    visits: &[Appointment],
    after: Option<u64>,
) -> Result<Vec<Value>, PageError> {
    let context = clinic.context;
    let is_new = |booking: &v1::Commitment| after.is_none_or(|after| booking.id > after);
    let new = visits.iter().map(|visit| &visit.booking).filter(|booking| is_new(booking));
    let patients = context.fetch_patients(new.map(|booking| &booking.name).collect()).await;
    if patients.is_incomplete() {
        // The device keeps its older list, which has the names.
        return Err(PageError::Rpc(tonic::Status::unavailable("patients are unavailable")));
    }

    let describe = |Appointment { booking, start, .. }: &Appointment| {
        let patient = is_new(booking).then(|| {
            let number = format_number(context, &booking.name);
            let age = patients.age_years(&booking.name);
            let age = v1::CaseSummary { age_years: age, ..Default::default() };
            let name = patients.name(&booking.name).unwrap_or(&number);
            json!({ "name": name, "age": context.age_and_sex(&age) })
        });
        let status = match booking.status() {
            Status::Booked if booking.stranded => "stranded",
            Status::Booked => "expected",
            Status::Arrived => "arrived",
            Status::Fulfilled => "seen",
            _ => "absent",
        };
        json!({
            "id": booking.id,
            "start": millis(*start),
            "patient": patient,
            "host": clinic.host_label(booking.practitioner, &booking.service),
            "status": status,
            "arrived": booking.arrive_time.map(millis),
        })
    };
    Ok(visits.iter().map(describe).collect())
}

/// Describes a day, with the practitioners and services that can take a walk-in.
fn describe_day(
    clinic: &Clinic<'_>,
    date: LocalDate,
    slots: &[v1::Slot],
    schedules: &[v1::Schedule],
) -> Value {
    let closed = ClosedHours::on(clinic, schedules, date);
    let open = slots.iter().filter(|slot| {
        !slot.blocked
            && !closed.is_unattended(slot.practitioner, &slot.service, slot.start_time)
            && slot.start_time.is_some_and(|start| clinic.date_of(start) == date)
    });
    let hosts: BTreeSet<_> = open.map(|slot| (&slot.service, slot.practitioner)).collect();
    let is_one_service = hosts.first().map(|it| it.0) == hosts.last().map(|it| it.0);

    let hosts = hosts.into_iter().map(|(service, practitioner)| {
        let mut label = clinic.host_label(practitioner, service);
        if practitioner > 0 && !is_one_service {
            label = format!("{label}, {}", clinic.service_label(service));
        }
        json!({ "value": format!("{service} {practitioner}"), "label": label })
    });
    json!({
        "start": clinic.time_at(date, 0).map(millis),
        "end": clinic.time_at(add_days(date, 1), 0).map(millis),
        "hosts": hosts.collect::<Vec<_>>(),
    })
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct EntryForm {
    facility: String,
    id: u64,
    kind: String,
    time: i64,
    /// Negative if the device's clock was set back since.
    age: i64,
    contact: i64,
    booking: u64,
    /// A service and a staff number, separated by a space.
    host: String,
    full_name: String,
    birth_date: String,
    phone: String,
    consent: Flag,
    ward: String,
    number: u32,
}

/// Sends one entry. The device keeps it unless the response has a `revision`.
pub async fn entry(context: &RequestContext<'_>) -> PageResult {
    match Box::pin(send(context)).await {
        Ok(sent) => respond(&json!({ "isConflict": sent.problem != 0, "revision": sent.revision })),
        Err(error) if error.is_retryable() => Err(error),
        Err(error) => respond(&json!({ "error": error.message(context) })),
    }
}

async fn send(context: &RequestContext<'_>) -> Result<v1::SendOfflineEntryResponse, PageError> {
    let form: EntryForm = context.form()?;
    let invalid = |field| PageError::InvalidInput(t!(context, "web-form-field-invalid", field));
    let kind = Kind::from_str_name(&format!("OFFLINE_ENTRY_KIND_{}", form.kind))
        .ok_or_else(|| invalid("kind"))?;
    let age = u64::try_from(form.age).ok().map(Duration::from_millis);
    let mut service = form.ward.as_str();
    let mut practitioner = 0;
    let mut beds = None;
    let mut quantity = form.number;

    if kind == Kind::WalkIn {
        let (name, number) = form.host.split_once(' ').ok_or_else(|| invalid("host"))?;
        service = name;
        practitioner = number.parse().map_err(|_| invalid("host"))?;
    } else if kind == Kind::BedCount {
        let typed: Vec<_> =
            BedState::ALL.iter().filter_map(|it| typed_count(context, *it)).collect();
        let by_state = <[u32; 6]>::try_from(typed).map_err(|_| invalid("beds"))?;
        let report = fetch_ward(context, service).await?.count.after_recount(by_state).report();
        beds = Some(report.0);
        quantity = report.1;
    }

    let EntryForm { full_name, birth_date, phone, .. } = form;
    rpc!(
        context,
        Offline.send_offline_entry(SendOfflineEntryRequest {
            parent: form.facility,
            // A browser that has lost its cookie is no longer an enabled device.
            device: offline::device(context).unwrap_or(u64::MAX),
            entry: form.id,
            kind: kind.into(),
            time: Some(timestamp(form.time)),
            age: age.and_then(|age| age.try_into().ok()),
            last_contact_time: Some(timestamp(form.contact)),
            booking: Name::Booking(form.booking).to_string(),
            service: service.to_owned(),
            practitioner,
            details: Some(v1::PersonDetails { full_name, birth_date, phone, ..Default::default() }),
            consented: form.consent.is_set(),
            beds,
            quantity,
            request_id: Uuid::now_v7().to_string(),
        })
    )
}
