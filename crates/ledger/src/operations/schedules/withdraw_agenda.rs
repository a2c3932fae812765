//! Withdraw a published agenda.

use crate::events::EventKind;
use crate::limits::LISTED_CONFLICTS_MAX;
use crate::model::AgendaId;
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Withdraws an agenda. Rejected while it has live commitments; block its slots first.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct WithdrawAgenda {
    /// The agenda.
    pub agenda: AgendaId,
}

impl WithdrawAgenda {
    /// Rejections, in order: [`Rejection::UnknownAgenda`], [`Rejection::HasCommitments`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let agenda =
            context.state.agendas.get(u64::from(self.agenda.0)).ok_or(Rejection::UnknownAgenda)?;
        if !agenda.taken.live().is_empty() {
            let count = u32::try_from(agenda.taken.live().len()).unwrap_or(u32::MAX);
            let named = agenda.taken.ids().take(LISTED_CONFLICTS_MAX).collect();
            return Err(Rejection::HasCommitments { count, named });
        }
        let service = u64::from(agenda.service.0);

        context.state.withdraw_agenda(self.agenda);
        let facility = context.state.services.get(service).map(|service| service.facility);
        context.emit(facility, EventKind::AgendaWithdrawn { agenda: self.agenda });
        Ok(Done::Empty)
    }
}
