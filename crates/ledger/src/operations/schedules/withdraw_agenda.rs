//! Withdraw a published agenda.

use crate::events::Happening;
use crate::limits::NAMED_COMMITMENTS_MAX;
use crate::model::AgendaId;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Withdraws an agenda. Rejected while it has live commitments; block its slots first.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct WithdrawAgenda {
    /// The agenda.
    pub agenda: AgendaId,
}

impl WithdrawAgenda {
    /// Rejections, in order: [`Refusal::UnknownAgenda`], [`Refusal::HasCommitments`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let agenda = step.state.agendas.get(u64::from(self.agenda.0));
        let agenda = agenda.ok_or(Refusal::UnknownAgenda)?;
        if !agenda.taken.live().is_empty() {
            let count = u32::try_from(agenda.taken.live().len()).unwrap_or(u32::MAX);
            let named = agenda.taken.ids().take(NAMED_COMMITMENTS_MAX).collect();
            return Err(Refusal::HasCommitments { count, named });
        }
        let service = u64::from(agenda.service.0);

        step.state.withdraw(self.agenda);
        let facility = step.state.services.get(service).map(|service| service.facility);
        step.happened(facility, Happening::AgendaWithdrawn { agenda: self.agenda });
        Ok(Done::Plain)
    }
}
