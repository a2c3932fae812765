//! Cancel a booking with its group, or with its visit.

use crate::model::{
    BasisKind, Channel, Commitment, CommitmentId, ConsentId, Ending, Feature, Moment, Place,
    Status, Text,
};
use crate::operations::Dispute;
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Cancels a booking and those that were granted together with it. This is allowed only before the
/// patient has arrived.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Cancel {
    /// The booking.
    pub commitment: CommitmentId,
}

impl Cancel {
    /// Rejections, in order: those of [`ApplyContext::active_booking`], then
    /// [`Rejection::AlreadyArrived`] for any member of its group.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        self.apply_to_members(context, |_| true)
    }

    /// Cancels only those members of the booking's group that `is_included` selects.
    fn apply_to_members(
        &self,
        context: &mut ApplyContext<'_>,
        is_included: impl Fn(&CommitmentId) -> bool,
    ) -> Result<Done, Rejection> {
        let booking = context.active_booking(self.commitment)?;
        let arrived = booking.group_ids(self.commitment).filter(&is_included).any(|member| {
            context.state.find_commitment(member).is_ok_and(|c| c.status == Status::Arrived)
        });
        if arrived {
            return Err(Rejection::AlreadyArrived);
        }

        for member in booking.group_ids(self.commitment).filter(&is_included) {
            // Skip members of the group that have already ended, for example a first visit that the
            // patient missed.
            if let Ok(&Commitment { place, status, .. }) = context.state.find_commitment(member)
                && status.is_live()
            {
                context.end_commitment(member, Ending::Cancelled);
                context.decline_cancelled_slot(booking.person, place);
                context.offer_to_waiting_list(place);
            }
        }
        Ok(Done::Empty)
    }
}

/// Cancels all slots and participants of a booking's visit. Other visits of its group stand. A bed
/// is no visit, so it ends with its whole group.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CancelVisit {
    /// Any booking of the visit.
    pub commitment: CommitmentId,
}

impl CancelVisit {
    /// Rejections: those of [`Cancel`], for the members of the visit. Below
    /// [`Feature::SingleVisitAnswers`], only other operations call this, and it cancels the group.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let cancel = Cancel { commitment: self.commitment };
        let is_bed = matches!(context.state.find_commitment(self.commitment)?.place, Place::Bed(_));
        if is_bed || !context.state.level.supports(Feature::SingleVisitAnswers) {
            return cancel.apply(context);
        }

        let visit = context.state.visit_bookings(self.commitment);
        cancel.apply_to_members(context, |member| visit.contains(member))
    }
}

/// Cancels an appointment that was imported by mistake. A patient who gets no messages never
/// learned of the import, so they do not go on the call list.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CancelImported {
    /// The booking.
    pub commitment: CommitmentId,
}

impl CancelImported {
    /// Rejections: those of [`Cancel`], and [`Rejection::WrongKind`] if it was not imported.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let commitment = self.commitment;
        let booking = context.active_booking(commitment)?;
        let flags = booking.visit_flags();
        let basis = booking.basis().filter(|basis| basis.kind == BasisKind::Consent);
        let consent = basis.map(|basis| ConsentId(basis.reference));
        if flags.import.is_none() {
            return Err(Rejection::WrongKind);
        }

        // The dispute tells this apart from an ordinary cancellation in the booking's history.
        let reason = Text::new("importada por error").map_err(|_| Rejection::Internal)?;
        context.atomically(|context| {
            Dispute { commitment, reason }.apply(context)?;
            Cancel { commitment }.apply(context)
        })?;
        if flags.silent {
            context.state.set_cancelled_visit(self.commitment, None);
        }
        if let Some(id) = consent.filter(|id| is_unneeded_import_statement(context, *id)) {
            context.revoke_consent(id);
            context.withdraw_registrations(id);
            context.on_basis_lost(BasisKind::Consent, id.0, None);
        }
        Ok(Done::Empty)
    }
}

/// Whether a consent is only what an import states, and no other booking depends on it.
fn is_unneeded_import_statement(context: &ApplyContext<'_>, id: ConsentId) -> bool {
    let bases = &context.state.legal_bases;
    context.state.level.supports(Feature::CopyRemoval)
        && bases.dependents.commitments_of(BasisKind::Consent, id.0).next().is_none()
        && bases.consents.get(id.0).is_some_and(|consent| {
            consent.channel == Channel::Paper
                && consent.is_lone_staff_statement()
                && consent.revoked == Moment::ZERO
        })
}
