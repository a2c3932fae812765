//! The change service: lists, previews and undoes changes that destroy data or affect many people.

mod effects;
mod preview;

pub(super) use preview::apply_to_copy;

use super::catalogue::encode_page_token;
use crate::access::operations::change_resource;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::state::GatewayState;
use api::convert::request;
use api::v1::ErrorReason;
use api::{names, time, v1};
use ledger::model::{Author, ChangeKind, RecentChange, Revision};
use ledger::operations::{StartChange, UndoChange};
use ledger::{Operation, Rejection, View};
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
        undo_change(&UndoChangeRequest) -> UndoChangeResponse = undo;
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
    let changes = page.map(|(id, change)| message(&view, id, change, author)).collect();
    let next_page_token = encode_page_token(&view, visible.next().map(|(id, _)| id.0), filter);
    Ok(v1::ListChangesResponse { changes, next_page_token, revision: view.revision().0 })
}

async fn undo(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UndoChangeRequest,
) -> Result<v1::UndoChangeResponse, ApiError> {
    let author = call.caller.resolve_author(input.author.as_ref())?;
    // The access check must find a change that another node has just listed.
    gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let operation = |_: &View, _: &_| Ok(Operation::UndoChange(UndoChange { change: input.id }));
    let revision = gateway.change(call, input, operation).await?.revision;

    let id = Revision(input.id);
    let view = gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let change = view.recent_change(id).ok_or(Rejection::UnknownChange)?;
    let change = Some(message(&view, id, change, author));
    Ok(v1::UndoChangeResponse { change, revision: revision.0 })
}

fn message(
    view: &View,
    id: Revision,
    change: &RecentChange,
    caller: Option<Author>,
) -> v1::RecentChange {
    let (kind, subject) = match change.kind {
        ChangeKind::PolicyReplaced => (Kind::Policy, String::new()),
        ChangeKind::CatalogueImported => (Kind::Catalogue, String::new()),
        ChangeKind::BedsConfirmed => (Kind::Beds, String::new()),
        ChangeKind::MedicinesReplaced => (Kind::Medicines, String::new()),
        ChangeKind::InstitutionEdited { institution } => {
            (Kind::Institution, names::institution_name(institution))
        }
        ChangeKind::FeedImported { institution } => {
            (Kind::Feed, names::institution_name(institution))
        }
        ChangeKind::FacilityClosure { facility } => {
            (Kind::Closure, names::facility_name(view, facility))
        }
        ChangeKind::ServiceClosure { service } => {
            (Kind::Closure, names::service_name(view, service))
        }
        ChangeKind::FacilityMerger { facility } => {
            (Kind::Merge, names::facility_name(view, facility))
        }
    };
    v1::RecentChange {
        id: id.0,
        kind: kind.into(),
        subject,
        author: change.author.map(request::author_message),
        own: change.author == caller,
        create_time: time::timestamp(change.started),
        expire_time: time::timestamp(change.deadline()),
        remaining: change.remaining,
        restored: change.restored,
        lost: change.lost,
        undoing: change.cursor.is_some(),
    }
}
