//! Builds the changes to the catalogue that can be previewed.

use api::{InputError, names, v1};
use ledger::operations::{CloseFacility, CloseService, MergeFacility};
use ledger::{Operation, View};

pub(crate) fn close_operation(
    view: &View,
    input: &v1::CloseFacilityRequest,
) -> Result<Operation, InputError> {
    let facility = names::facility(view, "name", &input.name)?;
    Ok(Operation::CloseFacility(CloseFacility { facility }))
}

pub(crate) fn close_service_operation(
    view: &View,
    input: &v1::CloseFacilityServiceRequest,
) -> Result<Operation, InputError> {
    let service = names::service(view, "name", &input.name)?;
    Ok(Operation::CloseService(CloseService { service }))
}

pub(crate) fn merge_operation(
    view: &View,
    input: &v1::MergeFacilityRequest,
) -> Result<Operation, InputError> {
    let into = names::facility(view, "into", &input.into)?;
    let duplicate = names::merge_source(view, "name", &input.name, into)?;
    Ok(Operation::MergeFacility(MergeFacility { duplicate, into }))
}
