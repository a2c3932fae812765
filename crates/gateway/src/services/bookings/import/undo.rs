//! Lists and undoes imports. An import has no record, only a number on each of its bookings.

use super::{authorize, command_template};
use crate::access::Resource;
use crate::admission::CallContext;
use crate::bookings::live::live_commitments;
use crate::errors::ApiError;
use crate::limits::{IMPORT_BATCH_ROWS, LISTED_IMPORTS_MAX};
use crate::state::GatewayState;
use api::Order as _;
use api::convert::{commitment, request};
use api::{FieldError, Problem, names, time, v1};
use ledger::model::{CommitmentId, FacilityId, Moment, Status};
use ledger::operations::CancelImported;
use ledger::{Command, Operation, Outcome, Rejection, View};
use replica::Consistency;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Returns the visits that undoing each import would cancel, each by its first booking.
fn pending(view: &View, facility: FacilityId, now: Moment) -> BTreeMap<u32, Vec<CommitmentId>> {
    let mut imports = BTreeMap::<u32, Vec<CommitmentId>>::new();
    for id in live_commitments(view, facility) {
        if let Some(booking) = view.commitment(id)
            && let Some(number) = booking.visit_flags().import
            && booking.group.index == 0
            && booking.status == Status::Booked
            && view.visit_start(booking) > now
        {
            imports.entry(number).or_default().push(id);
        }
    }
    imports
}

pub(crate) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetAppointmentImportsRequest,
) -> Result<v1::GetAppointmentImportsResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let facility = names::facility(&view, "parent", &input.parent)?;
    gateway.check_access(call, &view, &Resource::Facility(facility))?;

    let mut all = Vec::from_iter(pending(&view, facility, gateway.now(&view)));
    all.order_by_key(|(_, ids)| Reverse(ids.iter().min().copied()));
    let imports = all.iter().take(LISTED_IMPORTS_MAX).filter_map(|(number, ids)| {
        let first = view.commitment(*ids.iter().min()?)?;
        Some(v1::AppointmentImport {
            import_number: *number,
            create_time: time::timestamp(first.granted),
            time_zone: commitment::time_zone_name(&view, Some(facility)),
            appointments: ids.len() as u32,
            notify: !first.visit_flags().silent,
        })
    });
    Ok(v1::GetAppointmentImportsResponse {
        imports: imports.collect(),
        revision: view.revision().0,
    })
}

pub(crate) async fn undo(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UndoAppointmentImportRequest,
) -> Result<v1::UndoAppointmentImportResponse, ApiError> {
    request::parse_uuid("request_id", &input.request_id)?;
    if input.import_number == 0 {
        return Err(FieldError::new("import_number", Problem::Missing).into());
    }
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let facility = names::facility(&view, "parent", &input.parent)?;
    let call = authorize(gateway, &call.with_author(input.author.as_ref())?, &view, facility)?;
    let template = command_template(gateway, &call, input)?;

    let mut response =
        v1::UndoAppointmentImportResponse { cancelled: 0, revision: view.revision().0 };
    let ids = pending(&view, facility, gateway.now(&view)).remove(&input.import_number);
    let Some(ids) = ids else { return Ok(response) };
    drop(view);

    for batch in ids.chunks(IMPORT_BATCH_ROWS) {
        let mut commands = Vec::new();
        for &commitment in batch {
            let operation = Operation::CancelImported(CancelImported { commitment });
            commands.push(Command { operation, ..template.clone() });
        }
        for result in gateway.propose(&call.caller, commands, call.deadline).await? {
            let result = result?;
            response.revision = result.revision.0;
            match result.outcome {
                Outcome::Done(_) => response.cancelled += 1,
                // A colleague changed the booking meanwhile.
                Outcome::Rejected(Rejection::AlreadyEnded | Rejection::AlreadyArrived) => {}
                Outcome::Rejected(rejection) => return Err(rejection.into()),
            }
        }
    }
    Ok(response)
}
