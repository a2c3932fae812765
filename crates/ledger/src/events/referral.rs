//! What happens to a referral, for those who watch and for the journal.

use crate::model::{
    Basis, CloseReason, CommitmentId, Decision, Ending, FacilityId, Moment, Need, OfferAnswer,
    OfferKind, Place, RefusalReason, ReturnReason, ServiceId, Stage, Suggestion, Triage,
};
use alloc::sync::Arc;

/// What happened to a referral. Numbers are part of the journal's format and are never used again.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Referred {
    /// It was requested.
    Requested {
        /// By which facility; none when a citizen asks for themself.
        origin: Option<FacilityId>,
        /// What is needed.
        need: Need,
    } = 1,
    /// It was said how urgent it is.
    Triaged {
        /// What somebody says.
        triage: Option<Triage>,
        /// What a rule set says.
        suggested: Option<Suggestion>,
    } = 2,
    /// A search came to a result: the offers that follow, or none for now.
    Decided {
        /// The round it was for.
        round: u32,
        /// How many offers follow.
        offers: u8,
        /// Whether services that had been passed over were candidates again.
        widened: bool,
        /// Why.
        decision: Arc<Decision>,
    } = 3,
    /// A place was offered.
    Offered {
        /// Under this number.
        offer: u32,
        /// To which service.
        service: ServiceId,
        /// Which place.
        place: Place,
        /// Whether it is kept meanwhile.
        kind: OfferKind,
        /// Until when an answer counts.
        deadline: Moment,
        /// By what right it is kept, or could be accepted, where it crosses institutions.
        basis: Option<Basis>,
    } = 4,
    /// A facility accepts; its person has been asked for their permission.
    Agreed {
        /// Which offer.
        offer: u32,
        /// Of which service.
        service: ServiceId,
        /// The hold that keeps the place.
        commitment: CommitmentId,
    } = 5,
    /// An offer was accepted, and the place is booked.
    Accepted {
        /// Which offer.
        offer: u32,
        /// Of which service.
        service: ServiceId,
        /// The booking.
        commitment: CommitmentId,
        /// By what right, where it crosses institutions.
        basis: Option<Basis>,
    } = 6,
    /// An offer was refused.
    Refused {
        /// Which offer.
        offer: u32,
        /// Of which service.
        service: ServiceId,
        /// Why.
        reason: RefusalReason,
        /// Whether the service's own numbers had said *free*.
        broken: bool,
    } = 7,
    /// Nobody answered an offer in time, another was accepted first, or it was no longer needed.
    OfferEnded {
        /// Which offer.
        offer: u32,
        /// Of which service.
        service: ServiceId,
        /// How it ended.
        answer: OfferAnswer,
        /// Whether nobody answered although the service's own numbers had said *free*.
        broken: bool,
    } = 8,
    /// It went a step further.
    Advanced {
        /// To this stage.
        stage: Stage,
        /// The booking.
        commitment: CommitmentId,
        /// When the patient was announced to be there; [`Moment::ZERO`] where nobody has.
        announced: Moment,
    } = 9,
    /// Its clock ran out: it is on the worklist.
    Escalated {
        /// At this stage.
        stage: Stage,
    } = 10,
    /// Its place was lost, and it is searched for again.
    Reopened {
        /// The booking that ended.
        commitment: CommitmentId,
        /// How.
        ending: Ending,
    } = 11,
    /// The patient was discharged, and is to be returned.
    ReturnOwed {
        /// To this facility.
        origin: FacilityId,
        /// Until when it is to be seen to.
        due: Moment,
    } = 12,
    /// The return was seen to.
    Returned {
        /// The visit at the origin; none where it was said why there is none.
        commitment: Option<CommitmentId>,
        /// Why there is none.
        reason: Option<ReturnReason>,
        /// By what right, where the visit crosses institutions.
        basis: Option<Basis>,
    } = 13,
    /// It is over.
    Closed {
        /// Why.
        reason: CloseReason,
    } = 14,
}

impl Referred {
    /// The commitment it is about.
    #[must_use]
    pub const fn commitment(&self) -> Option<CommitmentId> {
        match self {
            Self::Offered { kind: OfferKind::Held(id) | OfferKind::Notified(id), .. }
            | Self::Agreed { commitment: id, .. }
            | Self::Accepted { commitment: id, .. }
            | Self::Advanced { commitment: id, .. }
            | Self::Reopened { commitment: id, .. }
            | Self::Returned { commitment: Some(id), .. } => Some(*id),
            Self::Requested { .. }
            | Self::Triaged { .. }
            | Self::Decided { .. }
            | Self::Offered { .. }
            | Self::Refused { .. }
            | Self::OfferEnded { .. }
            | Self::Escalated { .. }
            | Self::ReturnOwed { .. }
            | Self::Returned { .. }
            | Self::Closed { .. } => None,
        }
    }
}
