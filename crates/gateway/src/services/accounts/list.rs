//! Lists accounts.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::ACCOUNTS_PER_CALL_MAX;
use crate::pagination::{encode_page_token, filter_fingerprint, page_size};
use crate::people::accounts::AccountManager;
use crate::state::GatewayState;
use api::convert::account::account_message;
use api::{names, v1};
use ledger::model::{AccountId, FacilityId};
use ledger::{Rejection, View};
use std::collections::BTreeSet;

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListAccountsRequest,
) -> Result<v1::ListAccountsResponse, ApiError> {
    let size = page_size(input.page_size, ACCOUNTS_PER_CALL_MAX)?;
    let filter = v1::ListAccountsRequest { facility: input.facility.clone(), ..Default::default() };
    let filter = filter_fingerprint(&filter);
    let page =
        gateway.page_view_and_start::<[u64; 2]>(call, &input.page_token, filter, input.consistency);
    let (view, [facility, account]) = page.await?;
    let first = (FacilityId(u32::try_from(facility).unwrap_or(u32::MAX)), AccountId(account));

    let selected = selected_facility(call, &view, &input.facility)?;
    // The accounts of a merged facility stay under its old ID.
    let facilities: BTreeSet<_> = match selected {
        Some(id) => view.facility_and_duplicates(id).into_iter().collect(),
        None => view.facilities_from(first.0).map(|(id, _)| id).collect(),
    };
    let mut found = facilities.range(first.0..).copied().flat_map(|facility| {
        let rest = view.accounts_from(first.max((facility, AccountId(0))));
        rest.take_while(move |(_, account)| account.profile.facility == facility)
    });
    let now = gateway.now(&view);
    let page = found.by_ref().take(size).map(|(id, it)| account_message(&view, id, it, now));
    let accounts = page.collect();
    let next = found.next().map(|(id, account)| [account.profile.facility.0.into(), id.0]);
    let next_page_token = encode_page_token(&view, next, filter);
    Ok(v1::ListAccountsResponse { accounts, next_page_token, revision: view.revision().0 })
}

/// Returns the facility whose accounts are listed; `None` for all.
fn selected_facility(
    call: &CallContext,
    view: &View,
    name: &str,
) -> Result<Option<FacilityId>, ApiError> {
    let requested =
        (!name.is_empty()).then(|| names::facility(view, "facility", name)).transpose()?;
    if !call.caller.own_resources_only {
        return Ok(requested);
    }
    let own = AccountManager::from_caller(&call.caller, view)
        .and_then(|manager| manager.facility)
        .filter(|own| requested.is_none_or(|requested| requested == *own));
    Ok(Some(own.ok_or(Rejection::NotAccountManager)?))
}
