//! Models messages to patients, the web links in those messages, and one-time codes.

use super::Model;
use super::bookings::commitments::find_commitment;
use ledger::limits::{
    CODE_GUESSES_MAX, CODE_PERIOD_SECONDS, CODE_VALID_SECONDS, CODES_PER_PERIOD_MAX,
    HANDLED_REPLY_SECONDS,
};
use ledger::model::{
    CancelledVisit, CommitmentId, Delivery, Ending, HandledReply, Moment, OneTimeCode, Place,
    ReceiptStatus, ReplyOutcome, ReplySource, Role, Status,
};
use ledger::operations::{
    AnswerLink, Attend, CancelVisit, Confirm, EnterCode, IssueCode, PutOptOut, QueueMessage,
    RecordCall, RecordDelivery, RecordReceipt, Release,
};
use ledger::{Done, Limit, Rejection};

impl Model {
    pub(super) fn queue_message(&mut self, operation: &QueueMessage) -> Result<Done, Rejection> {
        let QueueMessage { commitment, message } = operation.clone();
        let queued = self.moment;
        let previous = find_commitment(self, commitment)?.extras.delivery;
        if message.sequence == previous.map_or(1, |delivery| delivery.message.sequence + 1) {
            let pending = message.media;
            let delivery = Delivery {
                message,
                pending,
                accepted: false,
                queued,
                updated: queued,
                receipts: None,
            };
            self.change_commitment(commitment, |item| item.extras.delivery = Some(delivery));
        }
        Ok(Done::Empty)
    }

    pub(super) fn record_delivery(&mut self, result: &RecordDelivery) -> Result<Done, Rejection> {
        let mut delivery = find_commitment(self, result.commitment)?.extras.delivery;
        let medium = result.medium as u8;
        if let Some(delivery) = &mut delivery
            && delivery.message.sequence == result.sequence
            && delivery.pending & medium != 0
        {
            delivery.pending -= medium;
            delivery.accepted |= result.accepted;
            delivery.updated = self.moment;
        }
        self.change_commitment(result.commitment, |item| item.extras.delivery = delivery);
        Ok(Done::Empty)
    }

    pub(super) fn record_receipt(&mut self, receipt: &RecordReceipt) -> Result<Done, Rejection> {
        let stored = find_commitment(self, receipt.commitment)?.extras.delivery;
        let Some(old) = stored.filter(|it| it.message.sequence == receipt.sequence) else {
            return Ok(Done::Empty);
        };
        let bit = receipt.provider as u8;
        let medium = receipt.provider.medium() as u8;
        let mut receipts = old.receipts.unwrap_or_default();
        let mut pending = old.pending;
        let is_delivery = receipt.status == ReceiptStatus::Delivered;
        if is_delivery
            || (receipt.status == ReceiptStatus::Accepted && receipts.undelivered & bit == 0)
        {
            receipts.delivered |= is_delivery;
            receipts.accepted |= bit;
            pending &= !medium;
        } else if receipt.status != ReceiptStatus::Accepted && !receipts.delivered {
            if receipt.status == ReceiptStatus::ProviderFault && receipts.faulty.is_none() {
                receipts.faulty = Some(receipt.provider);
            }
            receipts.undelivered |= bit;
            if receipts.accepted & bit != 0 {
                receipts.accepted -= bit;
                pending |= medium;
            }
        }
        let accepted = receipts.accepted != 0;
        let mut new = Delivery { pending, accepted, receipts: Some(receipts), ..old };
        if new != old {
            new.updated = self.moment;
        }
        self.change_commitment(receipt.commitment, |item| item.extras.delivery = Some(new));
        Ok(Done::Empty)
    }

    pub(super) fn put_opt_out(&mut self, operation: &PutOptOut) -> Result<Done, Rejection> {
        if let Some(reply) = operation.reply {
            let plain = PutOptOut { reply: None, ..operation.clone() };
            return self.handle_reply(reply, Vec::new(), |model| {
                model.put_opt_out(&plain).and(Ok(ReplyOutcome::Applied))
            });
        }

        self.opt_outs.retain(|phone| !operation.remove.contains(phone));
        self.opt_outs.extend(operation.add.clone());
        Ok(Done::Empty)
    }

    pub(super) fn record_call(&mut self, operation: &RecordCall) -> Result<Done, Rejection> {
        let staff = [Role::Desk, Role::Facility, Role::Operator];
        self.author.filter(|author| staff.contains(&author.role)).ok_or(Rejection::RoleMissing)?;
        let booking = self.authorised_commitment(operation.commitment)?;
        match (booking.status, booking.place) {
            (Status::Ended(_), _) if booking.extras.cancelled_visit.is_none() => {
                return Err(Rejection::AlreadyEnded);
            }
            (_, Place::Bed(_)) => return Err(Rejection::WrongKind),
            _ => {}
        }
        let called = operation.reached.then_some(self.moment);
        self.change_commitment(operation.commitment, |item| item.extras.called = called);
        Ok(Done::Empty)
    }

    /// Marks an upcoming appointment that is about to be cancelled in its patient's absence.
    pub(super) fn track_cancellation(&mut self, id: CommitmentId, ending: Ending) {
        let Some(booking) = self.commitments.get(&id) else { return };
        let start = self.slot_start_or_zero(booking.place);
        let is_present = self.caller.person.is_some()
            && self.check_named_person(booking.person).is_ok()
            && self.check_alive(booking.person).is_ok();
        if self.level.0 >= 10
            && matches!(ending, Ending::Cancelled | Ending::Withdrawn)
            && booking.status == Status::Booked
            && booking.person.is_some()
            && start > self.moment
            && !is_present
            && let Some(service) = self.service_of(booking.place)
        {
            let visit = CancelledVisit { service, start, retained: false };
            self.change_commitment(id, |item| item.extras.cancelled_visit = Some(visit));
        }
    }

    /// Evicts an ended commitment, unless its patient has yet to be told not to come.
    pub(super) fn evict_unless_untold(&mut self, id: CommitmentId) {
        let Some(mut booking) = self.commitments.remove(&id) else { return };
        let is_announced = booking.extras.delivery.is_none()
            && booking.group(id).iter().any(|it| *it < id && !self.commitments.contains_key(it));
        if let Some(visit) = &mut booking.extras.cancelled_visit
            && visit.start > self.moment
            && !is_announced
            && booking.extras.called < Some(booking.deadline)
        {
            visit.retained = true;
            self.commitments.insert(id, booking);
        }
    }

    /// Returns the earliest of the cancelled appointments that only the call list retains.
    pub(super) fn first_untold_cancellation(&self) -> Option<(Moment, CommitmentId)> {
        let retained = self.commitments.iter().filter_map(|(id, booking)| {
            let visit = booking.extras.cancelled_visit?;
            visit.retained.then_some((visit.start, *id))
        });
        retained.min()
    }

    pub(super) fn answer_via_link(&mut self, operation: &AnswerLink) -> Result<Done, Rejection> {
        let commitment = operation.commitment;
        let record = find_commitment(self, commitment)?;
        if let Some(reply) = operation.reply {
            let mut decisions = Vec::new();
            if !operation.confirms {
                decisions.extend(record.extras.restored);
                if self.replies.keys().all(|(subject, _)| *subject != reply.key.subject) {
                    decisions.extend(record.extras.attendance_confirmed_at);
                }
            }
            let plain = AnswerLink { reply: None, ..operation.clone() };
            return self.handle_reply(reply, decisions, |model| {
                match model.answer_via_link(&plain) {
                    Err(_) if !plain.confirms => Ok(ReplyOutcome::Rejected),
                    result => result.and(Ok(ReplyOutcome::Applied)),
                }
            });
        }

        let fencing = record.fencing;
        match (record.status, operation.confirms) {
            (Status::Held, true) => self.confirm(&Confirm { commitment, fencing }),
            (Status::Held, false) => self.release(&Release { commitment, fencing }),
            (_, true) => self.confirm_attendance(&Attend { commitment }),
            (_, false) => self.cancel_visit(&CancelVisit { commitment }),
        }
    }

    fn handle_reply(
        &mut self,
        reply: ReplySource,
        mut decisions: Vec<Moment>,
        act: impl FnOnce(&mut Self) -> Result<ReplyOutcome, Rejection>,
    ) -> Result<Done, Rejection> {
        let key = reply.key;
        if self.replies.contains_key(&(key.subject, key.id)) {
            return Ok(Done::Empty);
        }

        let now = self.moment;
        let written = reply.written.filter(|at| *at < now).unwrap_or(now);
        let is_recent = |at: Moment| now < at.plus_seconds(HANDLED_REPLY_SECONDS);
        let others = self.replies.values().filter(|other| other.key.subject == key.subject);
        decisions.extend(others.map(|other| other.written));
        let is_last = decisions.iter().all(|at| at.seconds() <= written.seconds());
        let outcome =
            if is_last && is_recent(written) { act(self)? } else { ReplyOutcome::Outdated };

        let mut by_age: Vec<_> = self.replies.iter().map(|(key, it)| (it.written, *key)).collect();
        by_age.sort_unstable();
        for (_, old) in by_age.iter().take(2).filter(|(at, _)| !is_recent(*at)) {
            self.replies.remove(old);
        }
        self.replies.insert((key.subject, key.id), HandledReply { key, written, outcome });
        Ok(Done::Empty)
    }

    pub(super) fn issue_code(&mut self, operation: &IssueCode) -> Result<Done, Rejection> {
        let person = self.resolve_person(operation.person)?;
        let issued = self.moment;
        let counted = self
            .codes
            .get(&person)
            .filter(|code| issued < code.counted_since.plus_seconds(CODE_PERIOD_SECONDS));
        let (counted_since, count) =
            counted.map_or((issued, 1), |code| (code.counted_since, code.count + 1));
        if count > CODES_PER_PERIOD_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Codes });
        }
        for _ in 0..2 {
            let oldest = self.codes.iter().map(|(person, code)| (code.issued, *person)).min();
            if let Some((at, person)) = oldest
                && at.plus_seconds(CODE_PERIOD_SECONDS) <= issued
            {
                self.codes.remove(&person);
            }
        }
        let hash = operation.hash;
        let code = OneTimeCode { hash, issued, guesses: 0, used_by: None, counted_since, count };
        self.codes.insert(person, code);
        Ok(Done::Empty)
    }

    pub(super) fn enter_code(&mut self, operation: &EnterCode) -> Result<Done, Rejection> {
        let person = self.resolve_person(operation.person)?;
        if let Some(code) = self.codes.get_mut(&person)
            && code.used_by.is_none()
            && code.guesses < CODE_GUESSES_MAX
            && self.moment < code.issued.plus_seconds(CODE_VALID_SECONDS)
        {
            let is_right = code.hash == operation.hash;
            code.used_by = is_right.then_some(operation.request);
            code.guesses += u8::from(!is_right);
        }
        Ok(Done::Empty)
    }
}
