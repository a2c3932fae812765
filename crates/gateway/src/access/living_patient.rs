//! Finds the patients whose death or other bookings an operation's rejection can reveal.

use ledger::model::{CommitmentId, PersonId, ReferralId};
use ledger::operations::PatientIdentity;
use ledger::{Operation, View};

/// How an operation refers to a patient who must be alive.
#[derive(Clone, Copy)]
pub(crate) enum LivingPatient {
    Named(PersonId),
    OfBooking(CommitmentId),
    OfReferral(ReferralId),
}

impl LivingPatient {
    /// Returns the operation's patients, of whom there are at most two.
    pub(crate) fn all_of(operation: &Operation) -> impl Iterator<Item = Self> + use<> {
        let named = |person: Option<PersonId>| [person.map(Self::Named), None];
        let one = |patient| [Some(patient), None];
        let two = |people: [PersonId; 2]| people.map(|person| Some(Self::Named(person)));

        let patients = match operation {
            Operation::Hold(op) => named(op.person),
            Operation::BookSeries(op) => named(op.person),
            Operation::RequestReferral(op) => named(op.person),
            Operation::JoinWaiting(op) => one(Self::Named(op.person)),
            Operation::BookStudy(op) => one(Self::Named(op.person)),
            Operation::EnterLine(op) => one(Self::Named(op.person)),
            Operation::ReplaceCurp(op) => one(Self::Named(op.person)),
            Operation::UndoMerge(op) => one(Self::Named(op.duplicate)),
            Operation::IdentifyPatient(op) => match op.identity {
                PatientIdentity::Known(person) => one(Self::Named(person)),
                PatientIdentity::Unregistered(_) => [None, None],
            },
            Operation::Correct(op) => one(Self::OfBooking(op.commitment)),
            Operation::Transfer(op) => one(Self::OfBooking(op.commitment)),
            Operation::TransferSeries(op) => one(Self::OfBooking(op.commitment)),
            Operation::ReopenReferral(op) => one(Self::OfReferral(op.referral)),
            Operation::Represent(op) => two([op.person, op.representative]),
            Operation::MergePatients(op) => two([op.duplicate, op.into]),
            Operation::MergePersons(op) => two([op.duplicate, op.into]),
            _ => [None, None],
        };
        patients.into_iter().flatten()
    }

    pub(crate) fn find(self, view: &View) -> Option<PersonId> {
        match self {
            Self::Named(person) => Some(person),
            Self::OfBooking(id) => view.commitment(id)?.person,
            Self::OfReferral(id) => view.referral(id)?.person,
        }
    }
}
