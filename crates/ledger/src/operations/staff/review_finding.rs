//! Mark a finding (a case of unusual access to patient data) as reviewed, or reopen it.

use crate::limits::REASON_BYTES_MAX;
use crate::model::{Feature, FindingId, Text};
use crate::state::ApplyContext;
use crate::{Done, EventKind, Rejection, StaffEvent};

/// Records in the journal that an auditor reviewed a finding (a case of unusual access). Findings
/// are computed from the journal, so the ledger's state stores neither them nor their reviews.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReviewFinding {
    /// The finding: one login's unusual access on one day.
    pub finding: FindingId,
    /// The auditor's note.
    pub note: Text<REASON_BYTES_MAX>,
    /// Whether to reopen the finding instead of marking it as reviewed.
    pub reopen: bool,
}

impl ReviewFinding {
    /// Rejects with [`Rejection::RoleMissing`] if the finding is about the caller's own access.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { finding, note, reopen } = self.clone();
        let is_own = if context.state.level.supports(Feature::WitnessedAuthority) {
            context.author.is_some_and(|it| context.state.may_be_same_person(finding.login, it))
        } else {
            context.author == Some(finding.login)
        };
        if is_own {
            return Err(Rejection::RoleMissing);
        }
        let event = StaffEvent::FindingReviewed { finding, note, reopened: reopen };
        context.emit(None, EventKind::Staff(event));
        Ok(Done::Empty)
    }
}
