//! Calendar subscriptions for phones. Calendar apps cannot sign in, so the URL contains a secret.

mod entries;
mod index;

use crate::access::CallerIdentity;
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::bookings::read;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::request;
use api::v1::ErrorReason;
use api::{FieldError, InputError, names, v1};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use i18n::t;
use index::CalendarHistory;
use ledger::model::{CalendarOwner, Purpose};
use ledger::operations::PutCalendar;
use ledger::{Operation, Rejection, View};
use prost::bytes::Bytes;
use replica::history::HistoryError;
use replica::{Consistency, Instant};
use sha2::{Digest, Sha256};
use std::sync::Arc;

/// Creates a new secret URL for a calendar.
pub(super) async fn share(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ShareCalendarRequest,
) -> Result<v1::ShareCalendarResponse, ApiError> {
    let keys = gateway.settings.identity_keys.get().ok_or(ErrorReason::IdentityKeysMissing)?;
    let author =
        call.caller.resolve_author(input.author.as_ref())?.ok_or(Rejection::RoleMissing)?;
    let request = format!("{author} {} {} ", input.request_id, input.service);
    let secret = keys.calendar_secret(&[request.as_bytes(), &input.person[..]].concat());
    let secret = URL_SAFE_NO_PAD.encode(secret);
    let operation =
        |view: &View, _: &_| put_calendar(call, view, &input.service, &input.person, Some(&secret));
    let revision = gateway.change(call, input, operation).await?.revision.0;
    let path = format!("/web/calendar.ics?secret={secret}");
    Ok(v1::ShareCalendarResponse { path, secret, revision })
}

/// Revokes a calendar's URL.
pub(super) async fn revoke_url(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::EndCalendarRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    gateway
        .change_without_result(call, input, |view, _| {
            put_calendar(call, view, &input.service, &input.person, None)
        })
        .await
}

fn put_calendar(
    call: &CallContext,
    view: &View,
    service: &str,
    person: &Bytes,
    secret: Option<&str>,
) -> Result<Operation, InputError> {
    let owner = match (
        service,
        request::parse_person_id("person", &call.caller.patient(person.clone()))?,
    ) {
        ("", Some(person)) => CalendarOwner::OfPerson { person },
        _ if !service.is_empty() && person.is_empty() => {
            CalendarOwner::AtService { service: names::service(view, "service", service)? }
        }
        _ => {
            let texts = t!("api-person-or-field-required");
            return Err(FieldError::inconsistent("service", texts).into());
        }
    };
    Ok(Operation::PutCalendar(PutCalendar { owner, hash: secret.map(hash) }))
}

fn hash(secret: &str) -> [u8; 32] {
    Sha256::digest(secret).into()
}

/// Returns a calendar's entries. The read is journalled under the author who created the URL.
pub(super) async fn read(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetCalendarRequest,
) -> Result<v1::GetCalendarResponse, ApiError> {
    // Read linearizably, so that a revoked calendar URL is rejected on every node.
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let (owner, calendar) =
        view.calendar(hash(&input.secret)).ok_or(ErrorReason::UnknownCalendar)?;
    let reader = call
        .with_caller(CallerIdentity { author: Some(calendar.author), ..CallerIdentity::default() });
    match owner {
        CalendarOwner::AtService { service } => {
            let service = view.service(service).ok_or(Rejection::UnknownService)?;
            gateway.record_list_read(&reader, service.facility);
        }
        CalendarOwner::OfPerson { person } => {
            if gateway.read_audit.insert_if_new(calendar, Instant::now()) {
                gateway.record_disclosure_async(&reader, [person], None, Purpose::Booking);
            }
        }
    }
    let now = gateway.now(&view);
    let entries =
        with_index(gateway, call, &view, move |index| entries::calendar_entries(index, owner, now))
            .await?;
    let personal = matches!(owner, CalendarOwner::OfPerson { .. });
    Ok(v1::GetCalendarResponse { entries, personal, revision: view.revision().0 })
}

/// Returns the entry of one appointment in its patient's calendar.
pub(super) async fn get_entry(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetCalendarEntryRequest,
) -> Result<v1::GetCalendarEntryResponse, ApiError> {
    let id = names::commitment("name", &input.name)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    // Call the `GetBooking` handler only for its side effects: it authorises the caller and records
    // the read in the audit log.
    let booking = v1::GetBookingRequest { name: input.name.clone(), ..Default::default() };
    read::find(gateway, call, &booking).await?;
    let entry =
        with_index(gateway, call, &view, move |index| entries::patient_entry(index, id)).await?;
    Ok(v1::GetCalendarEntryResponse { entry, revision: view.revision().0 })
}

/// Runs a blocking read once the history index has caught up with the view. It fails if the index
/// still lags at the deadline, because a calendar app keeps its current entries after an error, but
/// would accept outdated ones as correct.
async fn with_index<T: Send + 'static>(
    gateway: &GatewayState,
    call: &CallContext,
    view: &Arc<View>,
    read: impl FnOnce(&mut CalendarHistory) -> Result<T, HistoryError> + Send + 'static,
) -> Result<T, ApiError> {
    let lags =
        || gateway.replica.history_revision().is_some_and(|indexed| indexed < view.revision());
    while lags() && Instant::now() < call.deadline {
        crate::journal::index_wait::wait_for_index(gateway, view.revision()).await;
    }
    let mut index = CalendarHistory::new(gateway.replica.clone(), Arc::clone(view))?;
    let read = spawn_blocking(move || read(&mut index));
    Ok(read.await.map_err(|_| ErrorReason::Stopping)??)
}
