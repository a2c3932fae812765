//! A referral's history, as far as this node's index has caught up, with each decision's costs
//! recomputed.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::ownership::relation::{Care, Touched};
use crate::pagination;
use crate::search::explain;
use crate::services::booking::history;
use crate::services::referrals;
use crate::state::Edge;
use ledger::model::Decision;
use ledger::{Event, Happening, Referred, View};
use replica::history::PAGE_ENTRIES_MAX;
use std::sync::Arc;
use v1::event::Happening as Said;
use wire::convert::event;
use wire::v1::ErrorReason;
use wire::{names, v1};

/// Returns a page of a referral's history.
pub(crate) async fn page(
    edge: &Arc<Edge>,
    call: &Call,
    asked: &v1::ListReferralHistoryRequest,
) -> Result<v1::ListReferralHistoryResponse, Complaint> {
    let id = names::referral("name", &asked.name)?;
    let limit = pagination::size(asked.page_size, PAGE_ENTRIES_MAX)?;
    let after = history::after(&asked.page_token)?;
    // The index reads from disk.
    let replica = edge.replica.clone();
    let read = move || replica.referral(id, after.as_ref(), limit);
    let page = tokio::task::spawn_blocking(read).await.map_err(|_| ErrorReason::Stopping)??;
    let view = edge.replica.view();
    if id.0 >= view.meta().next_referral {
        return Err(referrals::missing(&view, id, &asked.name).into());
    }
    let known = view.referral(id);
    let care = known.map_or_else(|| Care::told(&page.events), |found| Care::referral(&view, found));
    edge.own(call, &view, &Touched::Care(care.shown(&view, known)))?;
    edge.listed(call, page.events.iter().filter_map(|event| event.happening.person()));
    let next = page.next.map(|token| audit::hexadecimal(&token.to_bytes()));
    Ok(v1::ListReferralHistoryResponse {
        events: page.events.iter().map(|happened| told(&view, happened)).collect(),
        next_page_token: next.unwrap_or_default(),
        revision: page.revision.0,
        first_revision: page.first.0,
    })
}

/// Converts an event to its message, adding the recomputed costs to a decision.
fn told(view: &View, happened: &Event) -> v1::Event {
    let mut told = event::message(view, happened);
    if let Some(why) = decision(happened)
        && let Some(Said::Referral(change)) = &mut told.happening
        && let Some(said) = &mut change.decision
    {
        explain::check(view, why, said);
    }
    told
}

fn decision(happened: &Event) -> Option<&Decision> {
    match &happened.happening {
        Happening::Referral { step: Referred::Decided { decision, .. }, .. } => Some(decision),
        _ => None,
    }
}
