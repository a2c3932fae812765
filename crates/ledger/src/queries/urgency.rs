//! Decides which commands are proposed ahead of the others when a node is overloaded.

use crate::ledger::Ledger;
use crate::model::{Referral, ReferralId, Triage};
use crate::operations::command::{Command, Operation};

impl Ledger {
    /// Whether a command reports beds or is for an emergency patient. This affects only the order
    /// in which waiting commands are proposed, never a command's outcome.
    #[must_use]
    pub fn is_urgent(&self, command: &Command) -> bool {
        // As when a command is applied, only an identified author can declare an emergency.
        let declared = |triage: Option<Triage>| {
            command.author.is_some() && triage.is_some_and(|triage| self.is_emergency(triage))
        };
        let referred = |id: ReferralId| {
            let urgency = self.referral(id).and_then(Referral::urgency);
            urgency.is_some_and(|triage| self.is_emergency(triage))
        };
        match &command.operation {
            Operation::Report(_)
            | Operation::Heartbeat(_)
            | Operation::Acknowledge(_)
            | Operation::CountBeds(_) => true,
            Operation::Hold(hold) => declared(hold.triage),
            Operation::AddIncidentPatients(_) => command.author.is_some(),
            Operation::RequestReferral(request) => declared(request.triage),
            Operation::TriageReferral(triage) => declared(triage.triage),
            Operation::MakeOffers(offers) => referred(offers.referral),
            Operation::AcknowledgeReferral(receipt) => referred(receipt.referral),
            Operation::AnswerOffer(answer) => referred(answer.referral),
            Operation::AdvanceReferral(advance) => referred(advance.referral),
            Operation::RedirectReferral(redirect) => referred(redirect.referral),
            Operation::SetPathway(set) => referred(set.referral),
            _ => false,
        }
    }
}
