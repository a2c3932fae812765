//! The staff service: display names of logins and practitioners.

use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::limits::{ACCESS_LOG_PAGES_MAX, DISPLAY_NAMES_PER_CALL_MAX, DISPLAY_NAMES_RETURNED_MAX};
use crate::state::GatewayState;
use api::convert::staff;
use api::v1::ErrorReason;
use api::v1::staff_service_server::StaffService;
use api::{FieldError, InputError, Problem, names, v1};
use ledger::model::{Author, Role, StaffMember};
use ledger::operations::PutDisplayName;
use ledger::{Operation, View};
use replica::history::{HistoryError, PAGE_ENTRIES_MAX};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The staff service.
pub(crate) struct StaffHandler(pub Arc<GatewayState>);

impl StaffService for StaffHandler {
    unary! {
        put_display_name(&PutDisplayNameRequest) -> ChangeResponse = put;
        get_display_names(&GetDisplayNamesRequest) -> GetDisplayNamesResponse = get;
    }
}

async fn put(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PutDisplayNameRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = |view: &View, input: &v1::PutDisplayNameRequest| {
        let member = staff::parse_member(view, "name", &input.name)?;
        let requested = input.display_name.clone().unwrap_or_default();
        let mut name = staff::display_name(member, &requested)?;
        if let (Some(name), Some(old)) = (&mut name, view.display_name(member))
            && requested.practitioner.is_none()
        {
            name.practitioner = old.practitioner;
        }
        Ok(Operation::PutDisplayName(PutDisplayName { member, name, keep_existing: false }))
    };
    gateway.change_without_result(call, input, operation).await
}

async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetDisplayNamesRequest,
) -> Result<v1::GetDisplayNamesResponse, ApiError> {
    let too_many = |actual, max| FieldError::new("names", Problem::TooManyItems { actual, max });
    if input.names.len() > DISPLAY_NAMES_PER_CALL_MAX {
        return Err(too_many(input.names.len(), DISPLAY_NAMES_PER_CALL_MAX).into());
    }
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let mut members = Vec::new();
    for (index, name) in input.names.iter().enumerate() {
        match resolve_members(&view, &format!("names[{index}]"), name) {
            Ok(named) => members.extend(named),
            Err(InputError::UnknownResource { .. }) => {}
            Err(error) => return Err(error.into()),
        }
        if members.len() > DISPLAY_NAMES_RETURNED_MAX {
            return Err(too_many(input.names.len(), index).into());
        }
    }
    let logins = members.iter().filter_map(|(_, member)| author_if_login(*member)).collect();
    let hidden = hidden_logins(gateway, call, &view, logins).await?;
    let entry = |(name, member): (String, StaffMember)| {
        let is_hidden = author_if_login(member).is_some_and(|login| hidden.contains(&login));
        if is_hidden {
            return None;
        }
        let shown = view.display_name(member)?;
        Some((name, staff::display_name_message(shown)))
    };
    let display_names = members.into_iter().filter_map(entry).collect();
    Ok(v1::GetDisplayNamesResponse { display_names, revision: view.revision().0 })
}

/// Returns the staff members that the resource `name` selects and that have a display name: one
/// login or practitioner, or all practitioners of a facility. Each is paired with its key in the
/// response, which repeats the requested facility code (CLUES) even if that code has since changed.
fn resolve_members(
    view: &View,
    field: &str,
    name: &str,
) -> Result<Vec<(String, StaffMember)>, InputError> {
    if name.starts_with("staff/") || name.contains("/practitioners/") {
        let member = staff::parse_member(view, field, name)?;
        return Ok(Vec::from_iter(view.display_name(member).map(|_| (name.to_owned(), member))));
    }
    let keyed = |(member, _)| match member {
        StaffMember::Practitioner { number, .. } => {
            Some((format!("{name}/practitioners/{number}"), member))
        }
        StaffMember::Login { .. } => None,
    };
    Ok(view.practitioner_names(names::facility(view, field, name)?).filter_map(keyed).collect())
}

const fn author_if_login(member: StaffMember) -> Option<Author> {
    match member {
        StaffMember::Login { author } => Some(author),
        StaffMember::Practitioner { .. } => None,
    }
}

/// Returns the logins in `logins` whose display names the caller may not read. A citizen may read
/// only the names of logins in their own access log, so that the public cannot list the staff.
async fn hidden_logins(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    mut logins: BTreeSet<Author>,
) -> Result<BTreeSet<Author>, ApiError> {
    if logins.is_empty() || call.caller.author.is_none_or(|author| author.role != Role::Citizen) {
        return Ok(BTreeSet::new());
    }
    if call.caller.is_unverified() {
        return Ok(logins);
    }
    let Some(person) = call.caller.person else {
        return Ok(logins);
    };
    let replica = gateway.replica.clone();
    let ids = view.ids_of(person);
    let search = move || -> Result<_, HistoryError> {
        let mut after = None;
        for _ in 0..ACCESS_LOG_PAGES_MAX {
            let page =
                replica.person_events(ids[0], &ids[1..], after.as_ref(), PAGE_ENTRIES_MAX)?;
            for author in page.events.iter().filter_map(|event| event.author) {
                logins.remove(&author);
            }
            after = page.next;
            if logins.is_empty() || after.is_none() {
                break;
            }
        }
        Ok(logins)
    };
    Ok(spawn_blocking(search).await.map_err(|_| ErrorReason::Stopping)??)
}
