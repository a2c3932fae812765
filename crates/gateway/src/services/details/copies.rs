//! Shows a patient which facilities keep a copy of their details, and removes one.

use crate::access::{Resource, Viewer};
use crate::admission::CallContext;
use crate::details::registration::facility_copy;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::{names, v1};
use ledger::operations::RemoveCopy;
use ledger::{Operation, View};
use std::collections::BTreeSet;

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetDetailsCopiesRequest,
) -> Result<v1::GetDetailsCopiesResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
    let (person, _) = view.person(subject.find("person", &view)?)?;
    let read = viewer.decide(&Resource::Copies(person))?;
    gateway.record_details_reads(call, &viewer, [read]).await?;

    let registrations = view.details_record(person).into_iter().flat_map(|it| it.registrations());
    let facilities: BTreeSet<_> =
        registrations.map(|it| view.surviving_facility(it.facility)).collect();
    let keepers = facilities
        .into_iter()
        .filter(|facility| facility_copy(gateway, &view, person, *facility).is_some())
        .map(|facility| names::facility_name(&view, facility));
    Ok(v1::GetDetailsCopiesResponse { facilities: keepers.collect(), revision: view.revision().0 })
}

pub(super) async fn remove(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RemoveDetailsCopyRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let operation = |view: &View, _: &_| {
        let person = subject.find("person", view)?;
        let facility = names::facility(view, "facility", &input.facility)?;
        Ok(Operation::RemoveCopy(RemoveCopy { person, facility }))
    };

    let revision = gateway.change(call, input, operation).await?.revision;
    gateway.view_at_least(call, revision).await;
    Ok(v1::ChangeResponse { revision: revision.0, ..Default::default() })
}
