//! The field numbers of referrals, offers and routing decisions.

use super::error::DecodeError;
use super::message::{Message, choice_messages, choices, messages, nested};
use super::value::{Value, enum_values, listed};
use super::wire::Input;
use ledger::ReferralEvent;
use ledger::model::{
    Acknowledgement, ByTriage, CloseReason, Decision, DeclineReason, DestinationWatch, Excluded,
    ExcludedWard, ExcludedWards, InstitutionTimes, Need, NeedKind, NoteKind, Offer, OfferAnswer,
    OfferKind, Overcapacity, QueueRule, RankedCandidate, Referral, ReferralNote, ReferralNotes,
    ReferralTimes, ReturnReason, SearchRadius, Stage, Suggestion, WardReceipt,
};
use ledger::operations::{
    AcknowledgeReferral, AddReferralNote, AdvanceReferral, AnswerDeadlines, AnswerOffer,
    CloseReferral, EarlyCloseReason, InitialOffering, MakeOffers, OfferMode, OfferReply, Offering,
    Progress, RedirectReferral, ReopenReferral, RequestReferral, Return, ReturnReferral,
    SetEmergencyRate, SetIntake, SetPathway, TriageReferral,
};
use prost::encoding::WireType;

messages! {
    SetIntake { 1 one service, 2 one intake, 10 maybe expected }
    SetEmergencyRate { 1 one facility, 2 one rate }
    QueueRule { 1 one default_rate, 10 maybe approved, 11 maybe disabled }
    RequestReferral {
        1 maybe origin, 2 maybe person, 3 one need, 4 maybe triage, 5 maybe suggested,
        6 maybe known_at, 7 one initial_offering, 20 maybe summary, 21 maybe allow_conflict
    }
    TriageReferral {
        1 one referral, 2 maybe triage, 3 maybe suggested, 4 one initial_offering, 10 maybe etag
    }
    Offering {
        3 one mode, 4 many candidates, 5 one seconds, 6 one arrival_seconds, 7 one widened,
        8 maybe overcapacity, 9 one decision, 30 maybe rerank_within, 31 maybe deadlines
    }
    AnswerDeadlines { 1 many by_candidate }
    MakeOffers { 1 one referral, 2 one round, 3 inline offering }
    AnswerOffer { 1 one referral, 2 one offer, 3 one answer }
    AdvanceReferral { 1 one referral, 2 one progress }
    RedirectReferral { 1 one referral, 2 one ward, 3 one initial_offering, 10 maybe etag }
    SetPathway { 1 one referral, 2 maybe onset, 3 maybe pathway, 4 maybe decline }
    AcknowledgeReferral { 1 one referral, 2 one ward, 3 maybe urgency, 4 one by_telephone }
    Acknowledgement { 1 one requested, 2 one due, 3 one overdue, 4 maybe receipt }
    WardReceipt { 1 one author, 2 one recorded, 3 one by_telephone }
    AddReferralNote { 1 one referral, 2 one kind, 3 one facility, 4 one content }
    ReferralNote { 1 one kind, 2 one facility, 3 one author, 4 one written, 5 one content }
    ReferralNotes { 1 many entries }
    CloseReferral { 1 one referral, 2 one exit }
    ReopenReferral { 1 one referral }
    ReturnReferral { 1 one referral, 2 one method }
    Need {
        1 one kind, 2 maybe near, 3 one level, 4 one sex, 5 maybe capabilities, 6 maybe pathway,
        7 maybe onset, 8 maybe traits
    }
    Suggestion { 1 one triage, 2 one rules, 3 one reasons }
    Decision {
        1 one revision, 2 one moment, 3 maybe policy, 4 many rows, 5 many excluded, 6 one emergency,
        7 maybe radius_seconds, 12 maybe treatment, 13 maybe excluded_wards
    }
    RankedCandidate {
        1 one service, 2 one metres, 3 one travel_seconds, 4 one wait_seconds, 5 one load_permille,
        6 one report_age_seconds, 7 one unreliability, 8 one divergence, 9 one crossing,
        10 one patient_known,
        11 one cost, 15 maybe travel_measured, 16 maybe offline_seconds
    }
    Excluded { 1 one reason, 2 one count }
    ExcludedWards { 1 many nearest }
    ExcludedWard { 1 one service, 2 one reason }
    Offer {
        1 one number, 2 one service, 3 one place, 4 one kind, 5 one deadline,
        6 one arrival_seconds, 7 one answer, 8 maybe basis
    }
    Referral {
        1 maybe origin, 2 maybe person, 3 one need, 4 maybe triage, 5 maybe suggested,
        6 one author, 7 one requested, 8 one round, 9 one stage, 10 one since, 11 one deadline,
        12 one expected_arrival, 13 one announced_arrival, 14 maybe escalated, 15 maybe commitment,
        16 many offers,
        17 one last_offer, 18 many skipped_services, 19 maybe decision, 20 maybe known_at,
        21 maybe triaged_by, 22 maybe lost_ward, 23 maybe before_close, 30 maybe acknowledgement,
        40 maybe member, 55 maybe notes, 70 maybe watch, 80 maybe unconfirmed_emergency,
        90 maybe coordination, 130 maybe additional
    }
    DestinationWatch { 1 one declared, 2 one was_suitable, 3 one was_in_time, 4 maybe next_review }
    ReferralTimes {
        1 one within, 2 many institutions, 3 one answer, 4 one invitations, 5 one triage_seconds,
        6 one return_seconds, 7 one expire_seconds, 8 maybe search_radius, 9 maybe overcapacity,
        10 maybe routine_working_days
    }
    Overcapacity { 1 one extra_travel_seconds, 2 one reason, 3 one beds }
    Levels { 1 one red, 2 one orange, 3 one yellow, 4 one green, 5 one blue }
    SearchRadius { 1 one radius, 2 one widen_after, 3 one growth }
    InstitutionTimes { 1 one institution, 2 one within }
}

choices! {
    NeedKind {
        1 Bed { 1 one area, 2 one age, 3 one isolation, 4 one ventilator },
        2 Slot { 1 one specialty, 2 one remote, 3 one earliest, 4 one latest },
    }
    OfferKind { 1 Held(hold), 2 Invited {}, 3 Notified(booking) }
    OfferReply {
        1 Accept {},
        2 Decline(reason),
        3 Overcapacity(reason),
        4 AcceptAt { 1 one place },
        5 Reopen { 1 maybe place },
    }
    Progress {
        1 TransportArranged { 1 one expected },
        2 Departed { 1 one expected },
        3 Admitted {},
    }
    Return { 1 Visit { 1 many candidates }, 2 Waived(reason) }
    ReferralEvent {
        1 Requested { 1 maybe origin, 2 one need },
        2 Triaged { 1 maybe triage, 2 maybe suggested },
        3 Decided { 1 one round, 2 one offers, 3 one widened, 4 one decision },
        4 Offered {
            1 one offer, 2 one service, 3 one place, 4 one kind, 5 one deadline, 6 maybe basis
        },
        5 Agreed { 1 one offer, 2 one service, 3 one commitment },
        6 Accepted { 1 one offer, 2 one service, 3 one commitment, 4 maybe basis },
        7 Refused { 1 one offer, 2 one service, 3 one reason, 4 one contradicts_report },
        8 OfferEnded { 1 one offer, 2 one service, 3 one answer, 4 one contradicts_report },
        9 Advanced { 1 one stage, 2 one commitment, 3 one announced, 10 maybe arrived },
        10 Escalated { 1 one stage },
        11 Reopened { 1 one commitment, 2 one ending },
        12 ReturnOwed { 1 one origin, 2 one due },
        13 Returned { 1 maybe commitment, 2 maybe reason, 3 maybe basis },
        14 Closed { 1 one reason },
        15 CloseUndone {},
        20 WardAcknowledged { 1 one commitment, 2 one by_telephone },
        21 AcknowledgementOverdue { 1 one commitment },
        30 JoinedIncident { 1 one incident, 2 one number },
        40 NoteWritten { 1 one kind },
        50 CaseAssigned { 1 maybe regulator, 2 one accepted },
        51 CallRecorded { 1 one party, 2 one result },
        52 TextChanged { 1 one kind, 2 one status },
        53 CrewChanged { 1 one change },
    }
}

choice_messages!(NeedKind, OfferKind, OfferReply, Progress, Return, ReferralEvent);

enum_values!(OfferMode, EarlyCloseReason, CloseReason, DeclineReason, ReturnReason, NoteKind);

listed! {
    OfferAnswer: answer => match answer {
        Self::Open => 1_u8,
        Self::Agreed => 2,
        Self::Accepted => 3,
        Self::Unanswered => 5,
        Self::Lost => 6,
        Self::Ended => 7,
        Self::Declined => 8,
        Self::Refused(reason) => DECLINED_BASE + reason as u8,
    }, number => match number {
        1 => Some(Self::Open),
        2 => Some(Self::Agreed),
        3 => Some(Self::Accepted),
        5 => Some(Self::Unanswered),
        6 => Some(Self::Lost),
        7 => Some(Self::Ended),
        8 => Some(Self::Declined),
        _ => number
            .checked_sub(DECLINED_BASE)
            .and_then(DeclineReason::from_number)
            .map(Self::Refused),
    };
    Stage: stage => match stage {
        Self::Closed(reason) => CLOSED_BASE + reason as u8,
        open => open.number(),
    }, number => match number {
        1 => Some(Self::Requested),
        2 => Some(Self::Searching),
        3 => Some(Self::Offered),
        4 => Some(Self::Accepted),
        5 => Some(Self::TransportArranged),
        6 => Some(Self::Departed),
        7 => Some(Self::Arrived),
        8 => Some(Self::Admitted),
        9 => Some(Self::ReturnOwed),
        10 => Some(Self::Returned),
        _ => number.checked_sub(CLOSED_BASE).and_then(CloseReason::from_number).map(Self::Closed),
    };
}

/// The wire number of `OfferAnswer::Refused` is this constant plus the number of its
/// `DeclineReason`.
const DECLINED_BASE: u8 = 10;

/// The wire number of `Stage::Closed` is this constant plus the number of its `CloseReason`.
const CLOSED_BASE: u8 = 20;

impl Value for InitialOffering {
    const WIRE: WireType = Offering::WIRE;

    fn is_zero(&self) -> bool {
        self.0.is_none()
    }

    fn write(&self, out: &mut Vec<u8>) {
        if let Some(offering) = &self.0 {
            offering.write(out);
        }
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        Offering::read(input).map(|offering| Self(Some(offering)))
    }

    fn absent() -> Result<Self, DecodeError> {
        Ok(Self(None))
    }
}

/// A duration in seconds for each triage level.
pub(super) struct Levels {
    /// Level red: immediate.
    red: u32,
    /// Level orange: within minutes.
    orange: u32,
    /// Level yellow: urgent.
    yellow: u32,
    /// Level green: less urgent.
    green: u32,
    /// Level blue: not urgent.
    blue: u32,
}

impl Message for ByTriage {
    fn write_fields(&self, out: &mut Vec<u8>) {
        let [red, orange, yellow, green, blue] = self.0;
        Levels { red, orange, yellow, green, blue }.write_fields(out);
    }

    fn read_fields(input: Input<'_>) -> Result<Self, DecodeError> {
        let Levels { red, orange, yellow, green, blue } = Levels::read_fields(input)?;
        Ok(Self([red, orange, yellow, green, blue]))
    }
}

nested!(ByTriage);
