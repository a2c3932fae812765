//! Checks that the deadline index contains exactly the records that have a deadline, so that every
//! hold expires. Also checks that live commitments are indexed by person and by sender.

use super::Violation;
use crate::model::{Author, CommitmentId, ConsentRequestId, JustificationId, Moment, Status};
use crate::state::bookings::cancelled_visits::CancelledVisits;
use crate::state::bookings::sender_index::BedsBySender;
use crate::state::{State, Timer};
use imbl::OrdSet;

pub(super) fn check(state: &State) -> Option<Violation> {
    let mut due = 0;
    let mut ended = 0;
    let mut owned = 0;
    let mut cancelled = CancelledVisits::default();
    let mut beds = BedsBySender::default();
    for (number, commitment) in state.commitments.iter_from(0) {
        let id = CommitmentId(number);
        if !commitment.status.is_live() {
            ended += 1;
            cancelled.insert(id, commitment.cancelled_visit());
            continue;
        }
        beds.update(id, commitment);
        // An overdue booking stays in the deadline index even if it has no deadline, so that it can
        // be found when a later policy sets a time limit.
        let needs_deadline = commitment.deadline < Moment::MAX || commitment.overdue;
        if commitment.status == Status::Held && !needs_deadline {
            return Some(Violation::DeadlineIndexMismatch(Some(id)));
        }
        if let Some(person) = commitment.person {
            if !state.commitments_by_person.contains(person, id) {
                return Some(Violation::OwnerIndexMismatch);
            }
            owned += 1;
        }
        if needs_deadline
            && !state.deadlines.contains(&(commitment.deadline, Timer::Commitment(id)))
        {
            return Some(Violation::DeadlineIndexMismatch(Some(id)));
        }
        due += usize::from(needs_deadline);
        let undecided = commitment.extras().decision_deadline;
        if let Some(deadline) = undecided {
            if !state.deadlines.contains(&(deadline, Timer::Undecided(id))) {
                return Some(Violation::DeadlineIndexMismatch(Some(id)));
            }
            due += 1;
        }
    }
    if owned != state.commitments_by_person.len() || beds != state.beds_by_sender {
        return Some(Violation::OwnerIndexMismatch);
    }
    let requests = state.legal_bases.requests.iter_from(0);
    due += requests
        .filter(|(number, request)| {
            let id = ConsentRequestId(*number);
            state.deadlines.contains(&(request.deadline, Timer::ConsentRequest(id)))
        })
        .count();
    let owed = state.legal_bases.justifications.iter_from(0);
    due += owed.filter(|(_, owed)| !owed.overdue).count();
    let owed = state.legal_bases.justifications.iter_from(0);
    let by_author: OrdSet<(Author, JustificationId)> =
        owed.map(|(number, owed)| (owed.author, JustificationId(number))).collect();
    if by_author != state.justifications_by_author {
        return Some(Violation::BasisIndexMismatch);
    }
    due += state.facilities.iter_from(0).filter_map(|(_, it)| it.next_resumption()).count();
    let agendas_and_referrals = state.agendas.len() + state.referrals.records.len();
    if due as u64 + agendas_and_referrals != state.deadlines.len() as u64 {
        return Some(Violation::DeadlineIndexMismatch(None));
    }
    (ended != state.ended_count()
        || cancelled != state.cancelled_visits
        || !state.is_ended_queue_indexed())
    .then_some(Violation::EndedQueueMismatch)
}
