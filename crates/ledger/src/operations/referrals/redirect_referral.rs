//! Send a referred patient to a ward that staff chose.

use super::offering::{InitialOffering, OfferMode, Offering};
use crate::events::referral::ReferralEvent;
use crate::model::{Ending, Moment, Place, ReferralId, ServiceId, Stage};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec;

/// Books a bed for a referral, and releases its previous bed and offers in the same commit. As
/// with a direct booking, the ward is notified rather than asked. A patient who has departed stays
/// in transit. Choosing the current ward changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RedirectReferral {
    /// The referral.
    pub referral: ReferralId,
    /// The chosen ward, which may be at the referring facility.
    pub ward: ServiceId,
    /// The ranking, the time to arrive and any reason to exceed the ward's capacity. Its mode and
    /// candidates are ignored.
    pub initial_offering: InitialOffering,
    /// The [`Referral::etag`](crate::model::Referral::etag) that the author saw.
    #[added(ReferralEtags)]
    pub etag: Option<u64>,
}

impl RedirectReferral {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownReferral`],
    /// [`Rejection::Forgotten`], [`Rejection::ReferralClosed`], [`Rejection::NotYours`],
    /// [`Rejection::WrongStage`] before triage or after arrival, [`Rejection::ReferralMoved`] for
    /// an outdated `etag`, [`Rejection::WardUnsuitable`],
    /// [`Rejection::WardOutOfService`], [`Rejection::ReferralMoved`] without a search result,
    /// [`Rejection::OutOfBounds`], [`Rejection::AlreadyHeld`], and those of a
    /// [`Hold`](super::Hold).
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let id = self.referral;
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        let referral = context.state.referrals.find_open(id)?.clone();
        if !context.may_manage_referral(&referral, author) {
            return Err(Rejection::NotYours);
        }
        let triage = match referral.urgency() {
            Some(triage) if referral.stage < Stage::Arrived => triage,
            _ => return Err(Rejection::WrongStage { stage: referral.stage }),
        };
        if context.state.destination(&referral) == Some(self.ward) {
            return context.referral_result(id);
        }
        referral.check_etag(self.etag)?;
        // Staff may choose a facility that can only stabilise the patient.
        if !referral.awaits_bed() || !context.state.can_receive(self.ward, &referral) {
            return Err(Rejection::WardUnsuitable);
        }
        let place = Place::Bed(self.ward);
        if context.state.is_out_of_service(place) {
            return Err(Rejection::WardOutOfService);
        }
        let Some(planned) = self.initial_offering.0.clone() else {
            return Err(Rejection::ReferralMoved { round: referral.round });
        };
        let offering = Offering { mode: OfferMode::Notified, candidates: vec![place], ..planned };
        offering.check_limits(context)?;
        context.check_not_placed_elsewhere(id, &referral)?;
        let offer =
            offering.reserve_first_available(context, id, &referral, &[self.ward], triage)?;

        if let Some(previous) = referral.pending_booking() {
            context.end_commitment(previous, Ending::Transferred);
        }
        context.state.update_referral(id, |referral| referral.lost_ward = None);
        offering.record_offers(context, id, referral.round, vec![offer]);
        if referral.stage == Stage::Departed {
            resume_transit(context, id);
            context.review_related_alerts(id);
        }
        context.referral_result(id)
    }
}

/// Marks the patient as departed for the new bed, without an announced arrival time.
pub(crate) fn resume_transit(context: &mut ApplyContext<'_>, id: ReferralId) {
    let stage = Stage::Departed;
    let booking = context.state.update_referral(id, |referral| {
        referral.stage = stage;
        referral.commitment
    });
    let Some(commitment) = booking else { unreachable!("the bed was just booked") };
    let event =
        ReferralEvent::Advanced { stage, commitment, announced: Moment::ZERO, arrived: None };
    context.emit_referral_event(id, context.facility_of(commitment), event);
}
