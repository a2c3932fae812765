//! Lists a referral's history from this node's history index. The costs of each routing decision
//! are recomputed.

use crate::access::{CareParties, Resource};
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::journal::index_wait::require_index;
use crate::search::explain;
use crate::state::GatewayState;
use crate::{pagination, referrals};
use api::convert::{event, need, referral_message};
use api::v1::ErrorReason;
use api::{names, v1};
use ledger::{Event, EventKind, ReferralEvent, View};
use replica::history::PAGE_ENTRIES_MAX;
use std::sync::Arc;
use v1::event::Happening as EventPayload;

/// Returns a page of a referral's history.
pub(super) async fn page(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::ListReferralHistoryRequest,
) -> Result<v1::ListReferralHistoryResponse, ApiError> {
    let id = names::referral("name", &input.name)?;
    let limit = pagination::page_size(input.page_size, PAGE_ENTRIES_MAX)?;
    let after = pagination::parse_page_token(&input.page_token)?;
    let revision = gateway.replica.with_latest_view(|view| view.revision());
    require_index(gateway, revision, after.as_ref()).await?;
    // Query on a blocking thread, because the index reads from disk.
    let replica = gateway.replica.clone();
    let read = move || replica.referral_events(id, after.as_ref(), limit);
    let page = spawn_blocking(read).await.map_err(|_| ErrorReason::Stopping)??;
    let view = gateway.replica.view();
    if id.0 >= view.meta().next_referral {
        return Err(referrals::referral_not_found(&view, id, &input.name).into());
    }
    let record = view.referral(id);
    let care = record.map_or_else(
        || CareParties::from_events(&page.events),
        |referral| CareParties::for_referral(&view, referral),
    );
    let readers = care.with_readers(&view, record).with_regulator(&view, record);
    gateway.check_access(call, &view, &Resource::CareParties(readers))?;
    gateway.record_listed_people(call, page.events.iter().filter_map(|event| event.kind.person()));
    let next = page.next.map(|token| hex::encode(token.to_bytes()));
    Ok(v1::ListReferralHistoryResponse {
        events: page
            .events
            .iter()
            .map(|record_event| event_message(gateway, &view, record_event))
            .collect(),
        next_page_token: next.unwrap_or_default(),
        revision: page.revision.0,
        first_revision: page.first_retained.0,
    })
}

/// Converts an event for its referral's readers, who also get the whole need and decision, and the
/// recomputed cost of each candidate.
fn event_message(gateway: &GatewayState, view: &View, record_event: &Event) -> v1::Event {
    let mut message = event::message(gateway, view, record_event);
    if let EventKind::Referral { event, .. } = &record_event.kind
        && let Some(EventPayload::Referral(change)) = &mut message.happening
    {
        if let ReferralEvent::Requested { need, .. } = event {
            change.need = Some(need::message(need));
        }
        if let ReferralEvent::Decided { decision, .. } = event
            && let Some(decision_message) = &mut change.decision
        {
            *decision_message = referral_message::decision_message(view, decision);
            explain::add_recomputed_costs(view, decision, decision_message);
        }
    }
    message
}
