//! Referral events, for watchers and for the journal.

use crate::model::{
    Author, Basis, CallParty, CallResult, CloseReason, CommitmentId, CrewChange, Decision,
    DeclineReason, Ending, FacilityId, IncidentId, Moment, Need, NoteKind, OfferAnswer, OfferKind,
    Place, ReturnReason, ServiceId, Stage, Suggestion, TextKind, TextStatus, Triage,
};
use alloc::sync::Arc;

/// A change to a referral. The discriminants are part of the journal format and are never reused.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum ReferralEvent {
    /// The referral was requested or repeated, or its need was corrected.
    Requested {
        /// The referring facility; `None` for a self-referral.
        origin: Option<FacilityId>,
        /// The care that the patient needs.
        need: Need,
    } = 1,
    /// A triage level was set.
    Triaged {
        /// The level assigned by a staff member.
        triage: Option<Triage>,
        /// The level suggested by a rule set.
        suggested: Option<Suggestion>,
    } = 2,
    /// A search for places finished. An `Offered` event follows for each offer that it produced.
    Decided {
        /// The referral's round: a counter that increases whenever its offers or its urgency
        /// change.
        round: u32,
        /// The number of offers.
        offers: u8,
        /// Whether the search was widened to include services that had earlier declined an offer or
        /// not answered.
        widened: bool,
        /// The audit record of how the candidate places were ranked.
        decision: Arc<Decision>,
    } = 3,
    /// A place was offered.
    Offered {
        /// The offer's number.
        offer: u32,
        /// The service that must answer.
        service: ServiceId,
        /// The proposed bed or slot.
        place: Place,
        /// Whether the place is reserved while the offer is open.
        kind: OfferKind,
        /// The deadline for an answer.
        deadline: Moment,
        /// For cross-institution care, the legal basis for holding the place or accepting the
        /// offer.
        basis: Option<Basis>,
    } = 4,
    /// A facility accepted an offer, but the place stays only held until the patient consents.
    Agreed {
        /// The offer's number.
        offer: u32,
        /// The service.
        service: ServiceId,
        /// The hold on the place.
        commitment: CommitmentId,
    } = 5,
    /// An offer was accepted, and the place is booked.
    Accepted {
        /// The offer's number.
        offer: u32,
        /// The service.
        service: ServiceId,
        /// The booking.
        commitment: CommitmentId,
        /// The legal basis, for cross-institution care.
        basis: Option<Basis>,
    } = 6,
    /// The facility declined an offer.
    Refused {
        /// The offer's number.
        offer: u32,
        /// The service.
        service: ServiceId,
        /// The facility's reason.
        reason: DeclineReason,
        /// Whether the service declined even though it had reported free capacity.
        contradicts_report: bool,
    } = 7,
    /// An offer ended because it timed out, another facility accepted first, or the place was no
    /// longer needed.
    OfferEnded {
        /// The offer's number.
        offer: u32,
        /// The service.
        service: ServiceId,
        /// How it ended.
        answer: OfferAnswer,
        /// Whether the offer timed out although the service had reported free capacity.
        contradicts_report: bool,
    } = 8,
    /// The referral advanced to a later stage.
    Advanced {
        /// The new stage.
        stage: Stage,
        /// The booking.
        commitment: CommitmentId,
        /// The announced arrival time; [`Moment::ZERO`] if none.
        announced: Moment,
        /// When the patient arrived, if staff recorded it afterwards.
        #[added]
        arrived: Option<Moment>,
    } = 9,
    /// The referral was put on the worklist, because its stage timed out or its bed has an alert.
    Escalated {
        /// The referral's stage.
        stage: Stage,
    } = 10,
    /// The referral's booking ended, so the search for a place has resumed.
    Reopened {
        /// The booking that ended.
        commitment: CommitmentId,
        /// How the booking ended.
        ending: Ending,
    } = 11,
    /// The patient was discharged and must be referred back to the referring facility.
    ReturnOwed {
        /// The facility to return the patient to.
        origin: FacilityId,
        /// The deadline for arranging the return.
        due: Moment,
    } = 12,
    /// The patient's follow-up visit at the referring facility was booked, or a reason for not
    /// booking one was recorded.
    Returned {
        /// The patient's visit at the referring facility; `None` if the return was waived.
        commitment: Option<CommitmentId>,
        /// The reason for waiving the return.
        reason: Option<ReturnReason>,
        /// The legal basis, if the visit is cross-institution care.
        basis: Option<Basis>,
    } = 13,
    /// The referral was closed.
    Closed {
        /// The reason for closing it.
        reason: CloseReason,
    } = 14,
    /// Staff undid the referral's close.
    CloseUndone = 15,
    /// The ward knows of its emergency patient.
    WardAcknowledged {
        /// The booking.
        commitment: CommitmentId,
        /// Whether the sender recorded it after speaking to the ward.
        by_telephone: bool,
    } = 20,
    /// The ward did not acknowledge its emergency patient in time.
    AcknowledgementOverdue {
        /// The booking.
        commitment: CommitmentId,
    } = 21,
    /// The referral was created for an incident.
    JoinedIncident {
        /// The incident.
        incident: IncidentId,
        /// The number on the patient's wristband.
        number: u16,
    } = 30,
    /// A clinical note was added.
    NoteWritten {
        /// Its purpose.
        kind: NoteKind,
    } = 40,
    /// A regulator took, handed over or released the case.
    CaseAssigned {
        /// Who has it now.
        regulator: Option<Author>,
        /// Whether they took it themselves.
        accepted: bool,
    } = 50,
    /// Staff recorded a call.
    CallRecorded {
        /// Who was called.
        party: CallParty,
        /// The result.
        result: CallResult,
    } = 51,
    /// A text about the transfer is being sent, or has a result.
    TextChanged {
        /// Its purpose.
        kind: TextKind,
        /// Its new status.
        status: TextStatus,
    } = 52,
    /// The crew's link changed, or the crew reported through it.
    CrewChanged {
        /// The change.
        change: CrewChange,
    } = 53,
}

impl ReferralEvent {
    /// Returns the commitment that the event concerns.
    #[must_use]
    pub const fn commitment(&self) -> Option<CommitmentId> {
        match self {
            Self::Offered { kind: OfferKind::Held(id) | OfferKind::Notified(id), .. }
            | Self::Agreed { commitment: id, .. }
            | Self::Accepted { commitment: id, .. }
            | Self::Advanced { commitment: id, .. }
            | Self::WardAcknowledged { commitment: id, .. }
            | Self::AcknowledgementOverdue { commitment: id }
            | Self::Reopened { commitment: id, .. }
            | Self::Returned { commitment: Some(id), .. } => Some(*id),
            Self::Requested { .. }
            | Self::JoinedIncident { .. }
            | Self::NoteWritten { .. }
            | Self::CaseAssigned { .. }
            | Self::CallRecorded { .. }
            | Self::TextChanged { .. }
            | Self::CrewChanged { .. }
            | Self::Triaged { .. }
            | Self::Decided { .. }
            | Self::Offered { .. }
            | Self::Refused { .. }
            | Self::OfferEnded { .. }
            | Self::Escalated { .. }
            | Self::ReturnOwed { .. }
            | Self::Returned { .. }
            | Self::Closed { .. }
            | Self::CloseUndone => None,
        }
    }
}
