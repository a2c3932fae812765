//! Finds the patient whose death or other bookings an operation's rejection can reveal.

use ledger::model::{CommitmentId, PersonId, ReferralId};
use ledger::{Operation, View};

/// How an operation refers to a patient who must be alive.
#[derive(Clone, Copy)]
pub(crate) enum LivingPatient {
    Named(PersonId),
    OfBooking(CommitmentId),
    OfReferral(ReferralId),
}

impl LivingPatient {
    pub(crate) fn of(operation: &Operation) -> Option<Self> {
        match operation {
            Operation::Hold(op) => op.person.map(Self::Named),
            Operation::BookSeries(op) => op.person.map(Self::Named),
            Operation::RequestReferral(op) => op.person.map(Self::Named),
            Operation::JoinWaiting(op) => Some(Self::Named(op.person)),
            Operation::BookStudy(op) => Some(Self::Named(op.person)),
            Operation::EnterLine(op) => Some(Self::Named(op.person)),
            Operation::Represent(op) => Some(Self::Named(op.representative)),
            Operation::Correct(op) => Some(Self::OfBooking(op.commitment)),
            Operation::Transfer(op) => Some(Self::OfBooking(op.commitment)),
            Operation::TransferSeries(op) => Some(Self::OfBooking(op.commitment)),
            Operation::ReopenReferral(op) => Some(Self::OfReferral(op.referral)),
            _ => None,
        }
    }

    pub(crate) fn find(self, view: &View) -> Option<PersonId> {
        match self {
            Self::Named(person) => Some(person),
            Self::OfBooking(id) => view.commitment(id)?.person,
            Self::OfReferral(id) => view.referral(id)?.person,
        }
    }
}
