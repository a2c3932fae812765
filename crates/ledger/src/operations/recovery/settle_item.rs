//! Settle an item of the worklist of a restore.
//!
//! A restore does not cancel a missing booking until staff decide. Its slot often returns when the
//! schedule is entered again, and a message to the patient cannot be taken back.

use crate::events::EventKind;
use crate::model::{
    CancelledVisit, Commitment, CommitmentId, Ending, RecoveryAction, RecoveryItem, RecoveryReason,
    RecoverySubject, Status,
};
use crate::state::ApplyContext;
use crate::{Done, Rejection, ScheduleEvent};

/// Settles an item of the worklist. Entering or cancelling a missing booking also applies to those
/// that were made together with it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SettleRecoveryItem {
    /// The item's subject.
    pub subject: RecoverySubject,
    /// What to do.
    pub action: RecoveryAction,
}

impl SettleRecoveryItem {
    /// Rejections, in order: [`Rejection::NotOnWorklist`]; [`Rejection::WrongKind`] for entering
    /// or cancelling anything but a missing booking; [`Rejection::UnknownService`]; and for
    /// entering, those of the booking's place and legal basis.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let item = context
            .state
            .worklist
            .get(self.subject)
            .filter(|item| context.state.is_item_current(item))
            .ok_or(Rejection::NotOnWorklist)?
            .clone();

        match (self.action, self.subject) {
            (RecoveryAction::Dismiss, _) => set_dismissed(context, item, true),
            (RecoveryAction::Reopen, _) => set_dismissed(context, item, false),
            _ if item.dismissed => return Err(Rejection::NotOnWorklist),
            (action, RecoverySubject::AboutBooking { commitment }) if item.awaits_entry() => {
                let group = context.state.missing_group(commitment);
                if action == RecoveryAction::Enter {
                    context.enter_lost_group(&group)?;
                } else {
                    context.atomically(|it| group.iter().try_for_each(|item| cancel(it, item)))?;
                }
            }
            _ => return Err(Rejection::WrongKind),
        }
        Ok(Done::Empty)
    }
}

fn set_dismissed(context: &mut ApplyContext<'_>, item: RecoveryItem, dismissed: bool) {
    // The journal records who took it upon themselves to tell a patient.
    if let RecoverySubject::AboutBooking { commitment } = item.subject
        && item.person.is_some()
    {
        let called = ScheduleEvent::Called { commitment, reached: dismissed };
        context.emit(context.state.facility_of_item(&item), EventKind::Schedule(called));
    }
    context.state.worklist.put(RecoveryItem { dismissed, ..item });
}

/// Closes a missing booking's item. An appointment with a known patient is stored as cancelled, so
/// that the patient gets the usual message or goes on the usual call list.
fn cancel(context: &mut ApplyContext<'_>, item: &RecoveryItem) -> Result<(), Rejection> {
    if let RecoverySubject::AboutBooking { commitment } = item.subject
        && let (Some(booking), Some(start), Some(_)) = (&item.booking, item.start, item.person)
        && !revert_move(context, booking)
    {
        let service = context.state.service_of_item(item).ok_or(Rejection::UnknownService)?;
        let visit = CancelledVisit { service, start, retained: false };
        let booking = Commitment { person: item.person, ..Commitment::clone(booking) };
        store_as_cancelled(context, commitment, booking, visit);
    }
    context.state.worklist.close(item);
    Ok(())
}

/// If a missing booking replaced one that is still in force, has the patient told that one's time,
/// and not that they have no appointment. Returns whether it did replace one.
fn revert_move(context: &mut ApplyContext<'_>, missing: &Commitment) -> bool {
    let Some(id) = missing.extras().transferred_from else {
        return false;
    };
    let original = context.state.commitments.get(id.0).filter(|it| it.status == Status::Booked);
    let Some(original) = original else { return false };

    let item = context.state.item_for(id, original, context.moment);
    context.state.worklist.put(RecoveryItem { reason: Some(RecoveryReason::Revived), ..item });
    // The planner sends the visit's time whenever its last message has other facts.
    context.state.commitments.update(id.0, |booking| {
        if let Some(delivery) = &mut booking.extras_mut().delivery {
            delivery.message.facts_hash = !delivery.message.facts_hash;
        }
    });
    // The event makes the planner look at the visit now.
    context.apply_schedule_event(ScheduleEvent::Called { commitment: id, reached: false });
    true
}

fn store_as_cancelled(
    context: &mut ApplyContext<'_>,
    id: CommitmentId,
    mut booking: Commitment,
    visit: CancelledVisit,
) {
    let ending = Ending::Cancelled;
    booking.status = Status::Ended(ending);
    booking.deadline = context.moment;
    // Without a series, the message is this visit's own.
    booking.extras_mut().series = None;

    let Commitment { place, person, .. } = booking;
    let state = &mut *context.state;
    state.commitments.insert(id.0, booking);
    state.set_cancelled_visit(id, Some(visit));
    state.push_ended(id);
    state.details.touch(person, context.moment);

    let start = visit.start;
    let provided = None;
    let ended = EventKind::Ended {
        commitment: id,
        place,
        number: 0,
        ending,
        person,
        start,
        provided,
        time: None,
    };
    context.emit(context.facility_of_service(visit.service), ended);
}
