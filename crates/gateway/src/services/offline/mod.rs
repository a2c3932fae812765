//! The offline service: the devices that may work without a connection, and the worklist of the
//! entries that could not be applied.

mod earlier_visit;
mod entry;

use crate::access::permissions::Needs;
use crate::access::{Resource, permissions};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::OFFLINE_CONFLICTS_LISTED_MAX;
use crate::patients::register::disclose;
use crate::state::GatewayState;
use api::Order as _;
use api::convert::{request, staff};
use api::v1::offline_service_server::OfflineService;
use api::{FieldError, Problem, free_text, names, time, v1};
use ledger::model::{FacilityId, OfflineRecord, Permission};
use ledger::operations::{PutOfflineDevice, SettleOfflineEntry};
use ledger::{Operation, Rejection, View};
use replica::Consistency;
use std::sync::Arc;

/// The offline service.
pub(crate) struct OfflineHandler(pub Arc<GatewayState>);

impl OfflineService for OfflineHandler {
    unary! {
        put_offline_device(&PutOfflineDeviceRequest) -> ChangeResponse = put_device;
        get_offline_devices(&GetOfflineDevicesRequest) -> GetOfflineDevicesResponse =
            list_devices;
        get_offline_status(&GetOfflineStatusRequest) -> GetOfflineStatusResponse = status;
        send_offline_entry(&SendOfflineEntryRequest) -> SendOfflineEntryResponse = entry::send;
        get_offline_conflicts(&GetOfflineConflictsRequest) -> GetOfflineConflictsResponse =
            list_conflicts;
        settle_offline_conflict(&SettleOfflineConflictRequest) -> ChangeResponse = settle;
    }
}

/// Resolves a request's `parent`, which must be the caller's facility.
fn own_facility(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    parent: &str,
) -> Result<FacilityId, ApiError> {
    let facility = names::facility(view, "parent", parent)?;
    gateway.check_access(call, view, &Resource::Facility(facility))?;
    Ok(facility)
}

fn required_number(field: &str, number: u64) -> Result<u64, FieldError> {
    if number == 0 { Err(FieldError::new(field, Problem::Missing)) } else { Ok(number) }
}

fn manages_devices(call: &CallContext, view: &View) -> bool {
    call.caller.author.is_none_or(|login| view.manages_offline_devices(login))
}

fn counts_beds(gateway: &GatewayState, call: &CallContext, view: &View) -> bool {
    let needs = Needs::AnyOf(&[Permission::Beds]);
    permissions::check(view, call.caller.author, gateway.now(view), needs).is_ok()
}

async fn put_device(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PutOfflineDeviceRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let device = required_number("device", input.device)?;
    let name = staff::parse_visible_text("display_name", &input.display_name)?;
    if name.is_empty() && !input.disable {
        return Err(FieldError::new("display_name", Problem::Missing).into());
    }

    let operation = |view: &View, input: &v1::PutOfflineDeviceRequest| {
        let facility = names::facility(view, "parent", &input.parent)?;
        let name = (!input.disable).then(|| name.clone());
        Ok(Operation::PutOfflineDevice(PutOfflineDevice { facility, device, name }))
    };
    gateway.change_without_result(call, input, operation).await
}

async fn list_devices(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetOfflineDevicesRequest,
) -> Result<v1::GetOfflineDevicesResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let facility = own_facility(gateway, call, &view, &input.parent)?;
    // Any browser that knows a device's number can pass for that device.
    if !manages_devices(call, &view) {
        return Err(Rejection::NotDeviceManager.into());
    }

    let devices = view.offline_devices_of(facility).map(|(device, record)| v1::OfflineDevice {
        device,
        display_name: record.name.to_string(),
        enable_time: time::timestamp(record.enabled),
    });
    Ok(v1::GetOfflineDevicesResponse { devices: devices.collect(), revision: view.revision().0 })
}

async fn status(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetOfflineStatusRequest,
) -> Result<v1::GetOfflineStatusResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let facility = own_facility(gateway, call, &view, &input.parent)?;

    Ok(v1::GetOfflineStatusResponse {
        enabled: view.offline_device(facility, input.device).is_some(),
        conflicts: view.offline_conflicts(facility).count() as u32,
        manages_devices: manages_devices(call, &view),
        counts_beds: counts_beds(gateway, call, &view),
        revision: view.revision().0,
    })
}

async fn list_conflicts(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetOfflineConflictsRequest,
) -> Result<v1::GetOfflineConflictsResponse, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let facility = own_facility(gateway, call, &view, &input.parent)?;
    let mut records: Vec<_> = view.offline_conflicts(facility).collect();
    let total = records.len() as u32;
    records.order_by_key(|record| record.entry.time);
    records.truncate(OFFLINE_CONFLICTS_LISTED_MAX);

    let person_of = |record: &OfflineRecord| Some(view.person(record.person?).ok()?.0);
    let mut people: Vec<_> = records.iter().filter_map(|record| person_of(record)).collect();
    people.sort_unstable();
    people.dedup();
    let mut patients = Vec::new();
    if !people.is_empty() {
        patients = disclose(gateway, call, Arc::clone(&view), &people).await?;
    }
    gateway.record_list_read(call, facility);

    let conflicts = records
        .into_iter()
        .map(|record| {
            let entry = record.entry;
            let person = request::person_bytes(person_of(record));
            let device = view.offline_device(entry.facility, entry.device);
            v1::OfflineConflict {
                entry: entry.id,
                kind: entry.kind as i32,
                problem: record.problem.map_or(0, |problem| problem as i32),
                time: time::timestamp(entry.time),
                device_name: device.map(|it| it.name.to_string()).unwrap_or_default(),
                booking_id: entry.booking.map(|id| id.0),
                service: entry.service.map(|id| names::service_name(&view, id)).unwrap_or_default(),
                quantity: entry.quantity,
                patient: patients.iter().find(|patient| patient.person == person).cloned(),
                typed_details: free_text::reveal(gateway, &view, None, &record.note),
            }
        })
        .collect();
    Ok(v1::GetOfflineConflictsResponse { conflicts, total, revision: view.revision().0 })
}

async fn settle(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SettleOfflineConflictRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let entry = required_number("entry", input.entry)?;

    let operation = |view: &View, input: &v1::SettleOfflineConflictRequest| {
        let facility = names::facility(view, "parent", &input.parent)?;
        let reopen = input.reopen;
        Ok(Operation::SettleOfflineEntry(SettleOfflineEntry { facility, entry, reopen }))
    };
    gateway.change_without_result(call, input, operation).await
}
