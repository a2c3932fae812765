//! The change service: lists, previews and undoes changes that destroy data or affect many people.

mod effects;
mod messages;
mod obstacles;
mod preview;
mod undo;

use crate::access::operations::change_resource;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::pagination::encode_page_token;
use crate::state::GatewayState;
use api::{FieldError, Problem, names, v1};
use ledger::model::{ChangeKind, RecentChange, Revision};
use ledger::operations::StartChange;
use ledger::{Operation, View};
use replica::Consistency;
use std::sync::Arc;
use v1::change_service_server::ChangeService;
use v1::recent_change::Kind;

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
    let problem = Problem::UndefinedEnumValue { actual: input.kind };
    let kind = Kind::try_from(input.kind).map_err(|_| FieldError::new("kind", problem))?;
    let filter = pagination::filter_fingerprint(&format!("changes{kind:?}{}", input.service));
    let page = gateway.page_view_and_start(call, &input.page_token, filter, input.consistency);
    let (view, from): (_, u64) = page.await?;

    let service = match &*input.service {
        "" => None,
        name => Some(names::service(&view, "service", name)?),
    };
    let is_selected = |id, change: &RecentChange| {
        let is_about = |service| {
            change.kind == ChangeKind::ServiceClosure { service }
                || view.clinics_of_change(id).any(|clinic| clinic == service)
        };
        (kind == Kind::Unspecified || messages::kind_and_subject(&view, change.kind).0 == kind)
            && service.is_none_or(is_about)
    };

    let last = if from == 0 { view.revision() } else { Revision(from) };
    let mut visible = view.recent_changes(last, gateway.now(&view)).filter(|(id, change)| {
        is_selected(*id, change)
            && gateway.check_access(call, &view, &change_resource(&view, change.kind)).is_ok()
    });
    let page = visible.by_ref().take(size);
    let changes = page.map(|(id, change)| messages::change(&view, id, change, author)).collect();
    let next_page_token = encode_page_token(&view, visible.next().map(|(id, _)| id.0), filter);
    Ok(v1::ListChangesResponse { changes, next_page_token, revision: view.revision().0 })
}
