//! Labels for the enums of referrals and triage.

use super::labels::enum_labels;
use crate::formats::Cell;
use api::v1;
use i18n::t;

enum_labels! {
    /// Returns the label of where a patient is.
    journey(v1::journey::State) {
        Unspecified: "unspecified", t!("regulation-unspecified");
        NotLeft: "not_left", t!("regulation-journey-not-left");
        OnTheWay: "on_the_way", t!("regulation-journey-on-the-way");
        AtDoor: "at_door", t!("regulation-journey-at-door");
        Received: "received", t!("regulation-journey-received");
    }
    /// Returns the label of a referral event.
    referral_change(v1::referral_change::Kind) {
        Unspecified: "referral", t!("word-referral-change-referral");
        Requested: "referral_requested", t!("word-referral-change-referral-requested");
        Triaged: "referral_triaged", t!("word-referral-change-referral-triaged");
        Decided: "referral_decided", t!("word-referral-change-referral-decided");
        Offered: "offered", t!("word-referral-change-offered");
        Agreed: "offer_agreed", t!("word-referral-change-offer-agreed");
        Accepted: "offer_accepted", t!("word-referral-change-offer-accepted");
        Refused: "offer_refused", t!("word-referral-change-offer-refused");
        OfferEnded: "offer_ended", t!("word-referral-change-offer-ended");
        Advanced: "referral_advanced", t!("word-referral-change-referral-advanced");
        Escalated: "referral_escalated", t!("word-referral-change-referral-escalated");
        Reopened: "referral_reopened", t!("word-referral-change-referral-reopened");
        ReturnOwed: "return_owed", t!("word-referral-change-return-owed");
        Returned: "referral_returned", t!("word-referral-change-referral-returned");
        Closed: "referral_closed", t!("word-referral-change-referral-closed");
        CloseUndone: "close_undone", t!("word-referral-change-close-undone");
        Acknowledged: "referral_acknowledged", t!("word-acknowledgement-given");
        AcknowledgementOverdue: "acknowledgement_overdue", t!("word-acknowledgement-overdue");
        Telephoned: "ward_telephoned", t!("word-acknowledgement-telephoned");
        JoinedIncident: "joined_incident", t!("incident-joined");
        CaseTaken: "case_taken", t!("regulation-event-taken");
        CaseHandedOver: "case_handed_over", t!("regulation-event-handed-over");
        CaseReleased: "case_released", t!("regulation-event-released");
        CallRecorded: "call_recorded", t!("regulation-event-call");
        TextChanged: "text_changed", t!("regulation-event-text");
        CrewLinkIssued: "crew_link_issued", t!("regulation-event-link-issued");
        CrewLinkRevoked: "crew_link_revoked", t!("regulation-event-link-revoked");
        CrewConfirmed: "crew_confirmed", t!("regulation-event-crew-confirmed");
        CrewDelayed: "crew_delayed", t!("regulation-event-crew-delayed");
        CrewAtDoor: "crew_at_door", t!("regulation-event-at-door");
        CrewNotAtDoor: "crew_not_at_door", t!("regulation-event-not-at-door");
        CrewNotDeparted: "crew_not_departed", t!("regulation-event-not-departed");
        TransferNoted: "transfer_noted", t!("note-kind-transfer");
        QuestionAsked: "question_asked", t!("note-kind-question");
        QuestionAnswered: "question_answered", t!("note-kind-answer");
        Advised: "advised", t!("note-kind-advice");
        ReturnNoted: "return_noted", t!("note-kind-counter-referral");
    }

    /// Returns the label of a kind of clinical note.
    note_kind(v1::NoteKind) {
        Unspecified: "unspecified", t!("word-close-reason-unspecified");
        Transfer: "transfer", t!("note-kind-transfer");
        Question: "question", t!("note-kind-question");
        Answer: "answer", t!("note-kind-answer");
        Advice: "advice", t!("note-kind-advice");
        CounterReferral: "counter-referral", t!("note-kind-counter-referral");
    }

    /// Returns the label of who was called about a case.
    call_party(v1::CallParty) {
        Unspecified: "unspecified", t!("regulation-unspecified");
        Origin: "origin", t!("regulation-party-origin");
        Destination: "destination", t!("regulation-party-destination");
        Crew: "crew", t!("regulation-party-crew");
    }

    /// Returns the label of such a call's result.
    call_result(v1::CallResult) {
        Unspecified: "unspecified", t!("regulation-unspecified");
        NoAnswer: "no_answer", t!("regulation-result-no-answer");
        Spoke: "spoke", t!("regulation-result-spoke");
        Confirmed: "confirmed", t!("regulation-result-confirmed");
        Unable: "unable", t!("regulation-result-unable");
    }

    /// Returns the label of the purpose of a text about a transfer.
    text_kind(v1::transfer_text::Kind) {
        Unspecified: "unspecified", t!("regulation-unspecified");
        OnCall: "on_call", t!("regulation-kind-on-call");
        Regulator: "regulator", t!("regulation-kind-regulator");
        CrewLink: "crew_link", t!("regulation-kind-crew-link");
        CrewRedirect: "crew_redirect", t!("regulation-kind-crew-redirect");
        CrewNoBed: "crew_no_bed", t!("regulation-kind-crew-no-bed");
        CrewCalledOff: "crew_called_off", t!("regulation-kind-crew-called-off");
        CrewInDoubt: "crew_in_doubt", t!("regulation-kind-crew-in-doubt");
        CrewResumed: "crew_resumed", t!("regulation-kind-crew-resumed");
        StandDown: "stand_down", t!("regulation-kind-stand-down");
        Sender: "sender", t!("regulation-kind-sender");
    }

    /// Returns the label of such a text's status.
    text_status(v1::transfer_text::Status) {
        Unspecified: "unspecified", t!("regulation-unspecified");
        Sending: "sending", t!("regulation-status-sending");
        Accepted: "accepted", t!("regulation-status-accepted");
        Delivered: "delivered", t!("regulation-status-delivered");
        Failed: "failed", t!("regulation-status-failed");
        Unknown: "unknown", t!("regulation-status-unknown");
    }

    /// Returns the label of a ward's acknowledgement of an emergency patient.
    acknowledgement(v1::AcknowledgementStatus) {
        Unspecified: "unspecified", t!("word-acknowledgement-unspecified");
        Pending: "pending", t!("word-acknowledgement-pending");
        Overdue: "overdue", t!("word-acknowledgement-overdue");
        Acknowledged: "acknowledged", t!("word-acknowledgement-given");
        Telephoned: "telephoned", t!("word-acknowledgement-telephoned");
    }

    /// Returns the label of an alert about a patient's destination.
    bed_alert(v1::BedAlert) {
        Unspecified: "unspecified", t!("word-bed-alert-unspecified");
        OutOfService: "out_of_service", t!("word-bed-alert-out-of-service");
        NoBed: "no_bed", t!("word-bed-alert-no-bed");
        DestinationChanged: "destination_changed", t!("word-bed-alert-destination-changed");
        ReferredAgain: "referred_again", t!("word-bed-alert-referred-again");
        AlreadySent: "already_sent", t!("word-bed-alert-already-sent");
        Suspended: "suspended", t!("diversion-alert");
        LacksCapability: "lacks_capability", t!("word-bed-alert-lacks-capability");
        OutsideHours: "outside_hours", t!("word-bed-alert-outside-hours");
        Unsuitable: "unsuitable", t!("word-bed-alert-unsuitable");
        PastTimeLimit: "past_time_limit", t!("word-bed-alert-past-time-limit");
    }

    /// Returns the label of a referral stage.
    referral_stage(v1::ReferralStage) {
        Unspecified: "unspecified", t!("word-referral-stage-unspecified");
        Requested: "requested", t!("word-referral-stage-requested");
        Searching: "searching", t!("word-referral-stage-searching");
        Offered: "offered", t!("word-referral-stage-offered");
        Accepted: "accepted", t!("word-referral-stage-accepted");
        TransportArranged: "transport-arranged", t!("word-referral-stage-transport-arranged");
        Departed: "departed", t!("word-referral-stage-departed");
        Arrived: "arrived", t!("word-referral-stage-arrived");
        Admitted: "admitted", t!("word-referral-stage-admitted");
        ReturnOwed: "return-owed", t!("word-referral-stage-return-owed");
        Returned: "returned", t!("word-referral-stage-returned");
        Closed: "closed", t!("word-referral-stage-closed");
    }

    /// Returns the label of the party that must act next on a referral.
    referral_owner(v1::ReferralOwner) {
        Unspecified: "nobody", t!("word-referral-owner-nobody");
        Sender: "sender", t!("word-referral-owner-sender");
        Search: "search", t!("word-referral-owner-search");
        Asked: "asked", t!("word-referral-owner-asked");
        Receiver: "receiver", t!("word-referral-owner-receiver");
        Origin: "origin", t!("word-referral-owner-origin");
    }

    /// Returns the label of a referral's close reason.
    close_reason(v1::CloseReason) {
        Unspecified: "unspecified", t!("word-close-reason-unspecified");
        Returned: "returned", t!("word-close-reason-returned");
        Discharged: "discharged", t!("word-close-reason-discharged");
        Withdrawn: "withdrawn", t!("word-close-reason-withdrawn");
        Died: "died", t!("word-close-reason-died");
        Improved: "improved", t!("word-close-reason-improved");
        TakenElsewhere: "taken-elsewhere", t!("word-close-reason-taken-elsewhere");
        Expired: "expired", t!("word-close-reason-expired");
        Unreturned: "unreturned", t!("word-close-reason-unreturned");
        NoShow: "no-show", t!("word-close-reason-no-show");
        Advised: "advised", t!("note-closed-advised");
    }

    /// Returns the label of an offer kind.
    offer_kind(v1::OfferKind) {
        Unspecified: "unspecified", t!("word-offer-kind-unspecified");
        Held: "held", t!("word-offer-kind-held");
        Invited: "invited", t!("word-offer-kind-invited");
        Notified: "notified", t!("word-offer-kind-notified");
    }

    /// Returns the label of an offer's answer or status.
    offer_answer(v1::OfferAnswer) {
        Unspecified: "unspecified", t!("word-offer-answer-unspecified");
        Open: "open", t!("word-offer-answer-open");
        Agreed: "agreed", t!("word-offer-answer-agreed");
        Accepted: "accepted", t!("word-offer-answer-accepted");
        Refused: "refused", t!("word-offer-answer-refused");
        Unanswered: "unanswered", t!("word-offer-answer-unanswered");
        Lost: "lost", t!("word-offer-answer-lost");
        Ended: "ended", t!("word-offer-answer-ended");
        Declined: "declined", t!("word-offer-answer-declined");
    }

    /// Returns the label of a reason for declining an offer.
    offer_refusal(v1::OfferRefusal) {
        Unspecified: "unspecified", t!("word-offer-refusal-unspecified");
        NoBed: "no-bed", t!("word-offer-refusal-no-bed");
        NoStaff: "no-staff", t!("word-offer-refusal-no-staff");
        NoSpecialist: "no-specialist", t!("word-offer-refusal-no-specialist");
        NoEquipment: "no-equipment", t!("word-offer-refusal-no-equipment");
        Isolation: "isolation", t!("word-offer-refusal-isolation");
        NeedsHigherLevel: "needs-higher-level", t!("word-offer-refusal-needs-higher-level");
        DoesNotMeetCriteria: "does-not-meet-criteria",
            t!("word-offer-refusal-does-not-meet-criteria");
        Other: "other", t!("word-offer-refusal-other");
    }

    /// Returns the label of the result of recomputing a decision's costs.
    decision_check(v1::DecisionCheck) {
        Unspecified: "unspecified", t!("word-decision-check-unspecified");
        Holds: "holds", t!("word-decision-check-holds");
        Broken: "broken", t!("word-decision-check-broken");
        PolicyUnknown: "policy-unknown", t!("word-decision-check-policy-unknown");
    }

    /// Returns the label of a patient's sex, or of the sex that a service admits.
    sex(v1::Sex) {
        Unspecified: "unspecified", t!("word-sex-unspecified");
        Female: "female", t!("word-sex-female");
        Male: "male", t!("word-sex-male");
    }

    /// Returns the label of a triage level.
    triage(v1::Triage) {
        Unspecified: "unspecified", t!("word-triage-unspecified");
        Red: "red", t!("word-triage-red");
        Orange: "orange", t!("word-triage-orange");
        Yellow: "yellow", t!("word-triage-yellow");
        Green: "green", t!("word-triage-green");
        Blue: "blue", t!("word-triage-blue");
    }
}
