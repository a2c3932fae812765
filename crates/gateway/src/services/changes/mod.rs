//! The change service: lists, previews and undoes changes that destroy data or affect many people.

mod effects;
mod messages;
mod preview;
mod undo;

pub(super) use preview::apply_to_copy;

use super::catalogue::encode_page_token;
use crate::access::operations::change_resource;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::state::GatewayState;
use api::v1;
use ledger::model::{RecentChange, Revision};
use ledger::operations::StartChange;
use ledger::{Operation, View};
use replica::Consistency;
use std::sync::Arc;
use v1::change_service_server::ChangeService;

/// The change service.
pub(crate) struct ChangeHandler(pub Arc<GatewayState>);

impl ChangeService for ChangeHandler {
    unary! {
        preview_change(&PreviewChangeRequest) -> PreviewChangeResponse = preview::run;
        start_change(&StartChangeRequest) -> ChangeResponse = start;
        list_changes(&ListChangesRequest) -> ListChangesResponse = list;
        undo_change(&UndoChangeRequest) -> UndoChangeResponse = undo::run;
    }
}

async fn start(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::StartChangeRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let author = call.caller.resolve_author(input.author.as_ref())?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let revision = view.revision();
    let is_open = |change: &RecentChange| change.is_open && change.author == author;
    if !view.recent_changes(revision, view.moment()).any(|(_, change)| is_open(change)) {
        return Ok(v1::ChangeResponse { revision: revision.0, ..Default::default() });
    }

    let operation = |_: &View, _: &_| Ok(Operation::StartChange(StartChange {}));
    gateway.change_without_result(call, input, operation).await
}

async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListChangesRequest,
) -> Result<v1::ListChangesResponse, ApiError> {
    let author = call.caller.resolve_author(input.author.as_ref())?;
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let filter = pagination::filter_fingerprint(&"changes".to_owned());
    let page = gateway.page_view_and_start(call, &input.page_token, filter, input.consistency);
    let (view, from): (_, u64) = page.await?;

    let last = if from == 0 { view.revision() } else { Revision(from) };
    let mut visible = view.recent_changes(last, gateway.now(&view)).filter(|(_, change)| {
        gateway.check_access(call, &view, &change_resource(&view, change.kind)).is_ok()
    });
    let page = visible.by_ref().take(size);
    let changes = page.map(|(id, change)| messages::change(&view, id, change, author)).collect();
    let next_page_token = encode_page_token(&view, visible.next().map(|(id, _)| id.0), filter);
    Ok(v1::ListChangesResponse { changes, next_page_token, revision: view.revision().0 })
}
