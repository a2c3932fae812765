//! What a study must examine and why: whether it can be stored, and its audited reads.

use crate::access::{Grant, Resource, Viewer, permissions};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::free_text::reveal;
use api::v1::ErrorReason;
use api::{names, v1};
use ledger::{Rejection, View};
use std::sync::Arc;

/// Checks that the cluster may store an order, and can encrypt it.
pub(super) fn check_enabled(gateway: &GatewayState, view: &View) -> Result<(), ApiError> {
    if !view.stores_details() {
        return Err(Rejection::DetailsDisabled.into());
    }

    gateway.settings.identity_keys.get().ok_or(ErrorReason::IdentityKeysMissing)?;
    Ok(())
}

/// Adds the orders that the caller may read to one patient's studies. It adds none if the read
/// cannot be journalled, so that the studies are still shown without a quorum.
pub(super) async fn add_orders(
    gateway: &GatewayState,
    call: &CallContext,
    mut view: Arc<View>,
    studies: &mut [v1::Study],
) {
    loop {
        let Ok(viewer) = Viewer::new(&call.caller, None, &view, gateway.now(&view)) else { return };
        let orders: Vec<_> = studies.iter().map(|it| read(gateway, &viewer, &it.name)).collect();
        let grants: Vec<_> = orders.iter().flatten().map(|(grant, _)| *grant).collect();

        let Ok(newer) = gateway.record_details_reads(call, &viewer, grants).await else { return };
        if let Some(newer) = newer {
            view = newer;
            continue;
        }

        for (study, order) in studies.iter_mut().zip(orders) {
            study.order = order.map(|(_, order)| order);
        }
        return;
    }
}

fn read(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    name: &str,
) -> Option<(Grant, v1::StudyOrder)> {
    let Viewer { view, now, author, .. } = *viewer;
    let id = names::numbered("name", name).ok()?;
    let order = view.studies().get(id)?.order.as_ref().filter(|_| view.stores_details())?;

    permissions::check(view, Some(author), now, permissions::STUDY_ORDERS).ok()?;
    let grant = viewer.decide(&Resource::StudyOrder(id, order.facility)).ok()?;

    let examination = reveal(gateway, view, grant.person, &order.examination);
    let reason = reveal(gateway, view, grant.person, &order.reason);
    Some((grant, v1::StudyOrder { examination, reason }))
}
