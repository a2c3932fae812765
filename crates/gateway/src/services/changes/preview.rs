//! Previews a change by applying its own operation to a copy of the ledger.

use super::effects::Comparison;
use super::{messages, undo};
use crate::access::operations::accessed_resources;
use crate::admission::{CallContext, SearchKind};
use crate::blocking::spawn_blocking;
use crate::catalogue::operations::{close_operation, close_service_operation, merge_operation};
use crate::errors::ApiError;
use crate::people::affiliations;
use crate::rehearsal::apply_to_copy;
use crate::state::GatewayState;
use api::convert::care::medicine;
use api::convert::{policy, schedule};
use api::{FieldError, Problem, names, v1};
use ledger::model::{Moment, Revision, Role};
use ledger::operations::{PutMedicines, UndoChange};
use ledger::{Command, Event, Ledger, Operation, Rejection, View};
use replica::Consistency;
use v1::preview_change_request::Change;

/// The most batches of an undo's records that are previewed, so that the call ends within its
/// deadline.
const UNDO_BATCHES_MAX: usize = 200;

/// The most clinics of an undo that are previewed, for the same reason.
const UNDO_CLINICS_MAX: usize = 2_000;

/// The most clinics whose resulting hours a preview shows.
const SHOWN_SCHEDULES_MAX: usize = 20;

pub(super) async fn run(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PreviewChangeRequest,
) -> Result<v1::PreviewChangeResponse, ApiError> {
    let author = call.caller.resolve_author(input.author.as_ref())?;
    let change = input.change.as_ref().ok_or(FieldError::new("change", Problem::Missing))?;
    gateway.admission.low_priority.admit_search(SearchKind::Appointment).await?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let operation = parse(gateway, &view, change)?;
    for resource in accessed_resources(&view, &operation)? {
        gateway.check_access(call, &view, &resource)?;
    }

    let now = gateway.now(&view);
    let command = Command { author, ..Command::without_request_id(operation) };
    let strand = matches!(change, Change::UndoChange(undo) if undo.strand);
    let task = spawn_blocking(move || preview(&view, &command, strand, now));
    task.await.map_err(|_| Rejection::Internal)?
}

fn parse(gateway: &GatewayState, view: &View, change: &Change) -> Result<Operation, ApiError> {
    Ok(match change {
        Change::PutPolicy(input) => policy::parse_put(view, input)?,
        Change::FeedAffiliations(input) => affiliations::next_feed_operation(gateway, view, input)?,
        Change::CloseFacility(input) => close_operation(view, input)?,
        Change::CloseFacilityService(input) => close_service_operation(view, input)?,
        Change::MergeFacility(input) => merge_operation(view, input)?,
        Change::ImportMedicines(input) => {
            let medicines = medicine::parse_medicines(&input.medicines)?;
            Operation::PutMedicines(PutMedicines { medicines })
        }
        Change::UndoChange(input) => Operation::UndoChange(UndoChange::new(input.id)),
    })
}

fn preview(
    view: &View,
    command: &Command,
    strand: bool,
    now: Moment,
) -> Result<v1::PreviewChangeResponse, ApiError> {
    // Fire the due timers first, so that their effects are not taken for the command's.
    let mut before = view.clone();
    apply_to_copy(
        &mut before,
        &Command::without_request_id(Operation::Tick),
        now,
        &mut Vec::new(),
    )?;

    let mut after = before.clone();
    let mut events = Vec::new();
    let mut response =
        v1::PreviewChangeResponse { revision: view.revision().0, ..Default::default() };
    if let Operation::UndoChange(undo) = &command.operation {
        let id = Revision(undo.change);
        undo_on_copy(&mut after, command, id, strand, &mut events)?;

        let change = after.recent_change(id).ok_or(Rejection::UnknownChange)?;
        response.undone = Some(messages::change(&after, id, change, command.author));
        response.kept = messages::kept(&after, id);
        response.finished_undos = before.finished_undos(id).into_iter().map(|it| it.0).collect();
        response.schedules = restored_hours(&before, &after, id);
    } else {
        apply_to_copy(&mut after, command, now, &mut events)?;
    }

    let [old, new] = [&before, &after].map(|view| view.policy().map(|(version, _)| version));
    if old != new {
        response.policy = policy::active_message(&after);
    }

    let sees_all_bookings = command.author.is_some_and(|author| author.role == Role::Operator);
    response.effects = Comparison::new(&before, &after, sees_all_bookings).effects(&events);
    Ok(response)
}

/// Returns the hours that an undo gives to the first clinics whose hours it changes.
fn restored_hours(before: &View, after: &View, id: Revision) -> Vec<v1::Schedule> {
    let changed = before.clinics_of_change(id).filter_map(|clinic| {
        let [old, new] = [before, after]
            .map(|view| Some(view.service(clinic)?.timetable.as_ref()?.schedule.hours()));
        let hours = new.filter(|new| old.as_ref() != Some(new))?;
        Some(v1::Schedule {
            service: names::service_name(after, clinic),
            ..schedule::message(&hours)
        })
    });
    changed.take(SHOWN_SCHEDULES_MAX).collect()
}

/// Applies an undo's commands, as the author of `command`, until it ends or reaches a limit.
fn undo_on_copy(
    ledger: &mut Ledger,
    command: &Command,
    id: Revision,
    strand: bool,
    events: &mut Vec<Event>,
) -> Result<(), ApiError> {
    let now = ledger.moment();
    let (mut batches, mut clinics) = (0, 0);
    while batches < UNDO_BATCHES_MAX && clinics < UNDO_CLINICS_MAX {
        let undo = undo::next_command(ledger, id, strand, now)?;
        if undo.schedule.is_some() {
            clinics += 1;
        } else {
            batches += 1;
        }

        let next = Command { operation: Operation::UndoChange(undo), ..command.clone() };
        apply_to_copy(ledger, &next, now, events)?;
        if ledger.recent_change(id).is_none_or(|change| change.cursor.is_none()) {
            break;
        }
    }
    Ok(())
}
