//! Starts, finds and undoes the changes that pages offer to undo.

use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use api::v1;
use api::v1::recent_change::Kind;

/// The step of a form that starts its change. The form's own requests count up from 0.
const START_STEP: u32 = 0xffff;

/// Separates the form's change from the user's previous one, so that each is undone alone.
pub async fn start_change(context: &RequestContext<'_>) -> Result<(), PageError> {
    let request_id = context.request_id(START_STEP)?;
    rpc!(context, Changes.start_change(StartChangeRequest { request_id }))?;
    Ok(())
}

/// Fetches a service's recent changes of one kind, newest first.
pub async fn fetch_changes(
    context: &RequestContext<'_>,
    kind: Kind,
    service: &str,
) -> Result<Vec<v1::RecentChange>, PageError> {
    let (kind, service, consistency) = (kind.into(), service.to_owned(), linearizable());
    Ok(rpc_list!(
        context,
        Changes.list_changes(ListChangesRequest { kind, service, consistency }).changes
    ))
}

/// Undoes a change to its end, with the form's steps from 1 on.
pub async fn undo(context: &RequestContext<'_>, id: u64, strand: bool) -> Result<(), PageError> {
    for step in 1..START_STEP {
        let request_id = context.request_id(step)?;
        let response =
            rpc!(context, Changes.undo_change(UndoChangeRequest { id, strand, request_id }))?;
        if !response.change.required("change")?.undoing {
            break;
        }
    }
    Ok(())
}

/// Undoes a service's latest closure, if it is recent, so that its schedule returns.
pub async fn undo_closure(context: &RequestContext<'_>, service: &str) -> Result<(), PageError> {
    let changes = fetch_changes(context, Kind::Closure, service).await?;
    match changes.iter().find(|change| !change.reversal) {
        Some(closure) if closure.remaining > 0 => undo(context, closure.id, false).await,
        _ => Ok(()),
    }
}
