//! What the requests about studies, medicines and documents have in common.

pub(crate) mod listing;

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::identify::PersonRef;
use crate::state::{AppliedChange, GatewayState};
use api::v1::{self, ErrorReason};
use api::{FieldError, InputError, Problem, names};
use ledger::model::{FacilityId, Role};
use ledger::{Done, Rejection, View};
use std::sync::Arc;

pub(crate) fn is_citizen(call: &CallContext) -> bool {
    call.caller.author.is_some_and(|author| author.role == Role::Citizen)
}

/// Resolves a request's `facility`, which defaults to the caller's own.
pub(crate) fn facility_or_own(
    view: &View,
    call: &CallContext,
    name: &str,
) -> Result<FacilityId, InputError> {
    match (name, call.caller.facility) {
        ("", None) => Err(FieldError::new("facility", Problem::Missing).into()),
        ("", Some(own)) => names::facility(view, "facility", &format!("facilities/{own}")),
        (name, _) => names::facility(view, "facility", name),
    }
}

/// Parses a request's `person`, which for a citizen defaults to themselves.
pub(crate) fn person_or_self(
    gateway: &GatewayState,
    call: &CallContext,
    input: Option<&v1::PersonReference>,
) -> Result<Option<PersonRef>, ApiError> {
    match input {
        Some(_) => gateway.person_ref("person", input).map(Some),
        None if is_citizen(call) => Ok(call.caller.person.map(PersonRef::Number)),
        None => Ok(None),
    }
}

/// Parses a request's `limit`, where 0 stands for `default`.
pub(crate) fn parse_limit(actual: i32, default: usize, max: usize) -> Result<usize, FieldError> {
    let problem = Problem::OutOfRange { actual: actual.into(), min: 0, max: max as i64 };
    let limit = usize::try_from(actual).ok().filter(|limit| *limit <= max);
    limit
        .map(|it| if it == 0 { default } else { it })
        .ok_or_else(|| FieldError::new("limit", problem))
}

/// Returns a view that includes a change, and the ID of its record: `existing`, or else the one
/// that the change created.
pub(crate) async fn view_after<Id: From<u64>>(
    gateway: &GatewayState,
    call: &CallContext,
    existing: Option<Id>,
    changed: &AppliedChange,
) -> Result<(Arc<View>, Id), ApiError> {
    let view = gateway.view_at_least(call, changed.revision).await;
    let id = changed_record_id(existing, &changed.done)?;
    Ok((view.ok_or(ErrorReason::OutcomeUnknown)?, id))
}

fn changed_record_id<Id: From<u64>>(existing: Option<Id>, done: &Done) -> Result<Id, ApiError> {
    match (existing, done) {
        (Some(id), _) => Ok(id),
        (None, Done::Recorded { id }) => Ok(Id::from(*id)),
        (None, _) => Err(Rejection::Internal.into()),
    }
}

#[cfg(test)]
mod tests {
    use super::changed_record_id;
    use ledger::Done;
    use tonic::Code;

    #[test]
    fn creation_without_an_id_is_an_internal_error() {
        for (existing, done, expected) in [
            (None, Done::Empty, Err(Code::Internal)),
            (None, Done::Recorded { id: 7 }, Ok(7_u64)),
            (Some(3), Done::Empty, Ok(3)),
            (Some(3), Done::Recorded { id: 7 }, Ok(3)),
        ] {
            let id = changed_record_id::<u64>(existing, &done).map_err(|error| error.code());
            assert_eq!(id, expected, "{existing:?}, {done:?}");
        }
    }
}
