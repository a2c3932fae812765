//! Conversion of referral events to messages.

use crate::convert::referral_message::{
    answer as answer_message, decision_message, offer_message, stage, triage_number,
};
use crate::convert::{commitment, findings, need, request};
use crate::{names, time, v1};
use ledger::model::{CrewChange, Moment, NoteKind, OfferAnswer, OfferKind, ServiceId, Status};
use ledger::{EventKind, ReferralEvent, View};
use v1::referral_change::Kind;

/// Converts a referral event. Returns `None` for other events.
///
/// It omits the pathway, capabilities, treatment and excluded wards, which suggest a diagnosis.
pub(crate) fn message(view: &View, event: &EventKind) -> Option<v1::ReferralChange> {
    let EventKind::Referral { referral, person, event } = event else {
        return None;
    };
    Some(v1::ReferralChange {
        name: names::referral_name(*referral),
        id: referral.0,
        person: request::person_bytes(*person),
        commitment_id: event.commitment().map_or(0, |id| id.0),
        ..change_details(view, event)
    })
}

/// Converts the fields that are specific to the kind of event.
fn change_details(view: &View, change: &ReferralEvent) -> v1::ReferralChange {
    match change {
        ReferralEvent::Requested { origin, need } => v1::ReferralChange {
            origin: origin.map_or_else(String::new, |id| names::facility_name(view, id)),
            need: Some(need::message(&need.without_diagnosis())),
            ..empty_change(Kind::Requested)
        },
        ReferralEvent::Triaged { triage: level, suggested } => v1::ReferralChange {
            triage: triage_number(*level),
            suggestion: suggested.map(findings::brief_message),
            ..empty_change(Kind::Triaged)
        },
        ReferralEvent::Decided { round, offers, widened, decision: routing_decision } => {
            v1::ReferralChange {
                round: *round,
                offers: (*offers).into(),
                widened: *widened,
                decision: Some(v1::Decision {
                    treatment: None,
                    excluded_wards: Vec::new(),
                    ..decision_message(view, routing_decision)
                }),
                ..empty_change(Kind::Decided)
            }
        }
        ReferralEvent::Advanced { stage: to, announced, arrived, .. } => v1::ReferralChange {
            stage: stage(*to).into(),
            announced_time: time::timestamp(*announced),
            arrive_time: arrived.and_then(time::timestamp),
            ..empty_change(Kind::Advanced)
        },
        ReferralEvent::Escalated { stage: escalated_stage } => v1::ReferralChange {
            stage: stage(*escalated_stage).into(),
            ..empty_change(Kind::Escalated)
        },
        ReferralEvent::WardAcknowledged { by_telephone, .. } => {
            empty_change(if *by_telephone { Kind::Telephoned } else { Kind::Acknowledged })
        }
        ReferralEvent::AcknowledgementOverdue { .. } => empty_change(Kind::AcknowledgementOverdue),
        ReferralEvent::JoinedIncident { incident, number } => v1::ReferralChange {
            wristband: names::wristband(*incident, *number),
            ..empty_change(Kind::JoinedIncident)
        },
        ReferralEvent::NoteWritten { kind } => empty_change(match kind {
            NoteKind::Transfer => Kind::TransferNoted,
            NoteKind::Question => Kind::QuestionAsked,
            NoteKind::Answer => Kind::QuestionAnswered,
            NoteKind::Advice => Kind::Advised,
            NoteKind::CounterReferral => Kind::ReturnNoted,
        }),
        ReferralEvent::Reopened { ending, .. } => v1::ReferralChange {
            ending: commitment::status_message(Status::Ended(*ending)).into(),
            ..empty_change(Kind::Reopened)
        },
        ReferralEvent::ReturnOwed { origin, due: answer_deadline } => v1::ReferralChange {
            origin: names::facility_name(view, *origin),
            due_time: time::timestamp(*answer_deadline),
            ..empty_change(Kind::ReturnOwed)
        },
        ReferralEvent::Returned { reason, basis, .. } => v1::ReferralChange {
            return_reason: reason.map_or(0, |reason| reason as i32),
            basis: basis.as_ref().map(request::basis_message),
            ..empty_change(Kind::Returned)
        },
        ReferralEvent::CloseUndone => empty_change(Kind::CloseUndone),
        ReferralEvent::Closed { reason } => {
            v1::ReferralChange { close_reason: *reason as i32, ..empty_change(Kind::Closed) }
        }
        ReferralEvent::Offered { .. }
        | ReferralEvent::Agreed { .. }
        | ReferralEvent::Accepted { .. }
        | ReferralEvent::Refused { .. }
        | ReferralEvent::OfferEnded { .. } => offer_change(view, change),
        ReferralEvent::CaseAssigned { .. }
        | ReferralEvent::CallRecorded { .. }
        | ReferralEvent::TextChanged { .. }
        | ReferralEvent::CrewChanged { .. } => coordination_change(change),
    }
}

/// Converts an event about a regulator, a call, a text or the crew.
fn coordination_change(change: &ReferralEvent) -> v1::ReferralChange {
    match *change {
        ReferralEvent::CaseAssigned { regulator: None, .. } => empty_change(Kind::CaseReleased),
        ReferralEvent::CaseAssigned { regulator, accepted } => v1::ReferralChange {
            regulator: regulator.map(request::author_message),
            ..empty_change(if accepted { Kind::CaseTaken } else { Kind::CaseHandedOver })
        },
        ReferralEvent::CallRecorded { party, result } => v1::ReferralChange {
            call_party: party as i32,
            call_result: result as i32,
            ..empty_change(Kind::CallRecorded)
        },
        ReferralEvent::TextChanged { kind, status } => {
            let text =
                v1::TransferText { kind: kind as i32, status: status as i32, ..Default::default() };
            v1::ReferralChange { text: Some(text), ..empty_change(Kind::TextChanged) }
        }
        ReferralEvent::CrewChanged { change } => empty_change(match change {
            CrewChange::Issued => Kind::CrewLinkIssued,
            CrewChange::Revoked => Kind::CrewLinkRevoked,
            CrewChange::Confirmed => Kind::CrewConfirmed,
            CrewChange::Delayed => Kind::CrewDelayed,
            CrewChange::AtDoor => Kind::CrewAtDoor,
            CrewChange::NotAtDoor => Kind::CrewNotAtDoor,
            CrewChange::NotDeparted => Kind::CrewNotDeparted,
        }),
        _ => v1::ReferralChange::default(),
    }
}

/// Converts an event about an offer.
fn offer_change(view: &View, change: &ReferralEvent) -> v1::ReferralChange {
    let with_offer = |kind: Kind, number: u32, service: ServiceId, answer: OfferAnswer| {
        let refusal = match answer {
            OfferAnswer::Refused(reason) => reason as i32,
            _ => 0,
        };
        let offer = v1::Offer {
            number,
            service: names::service_name(view, service),
            service_number: service.0,
            answer: answer_message(answer).into(),
            refusal,
            ..Default::default()
        };
        v1::ReferralChange { offer: Some(offer), ..empty_change(kind) }
    };
    match *change {
        ReferralEvent::Offered { offer, service, place, kind, deadline, basis } => {
            let answer = OfferAnswer::Open;
            let basis = basis.as_ref().map(request::basis_message);
            let offer_message =
                offer_message(view, service, place, kind, answer_deadline(kind, deadline), answer);
            v1::ReferralChange {
                offer: Some(v1::Offer { number: offer, basis, ..offer_message }),
                basis,
                ..empty_change(Kind::Offered)
            }
        }
        ReferralEvent::Agreed { offer, service, .. } => {
            with_offer(Kind::Agreed, offer, service, OfferAnswer::Agreed)
        }
        ReferralEvent::Accepted { offer, service, basis, .. } => v1::ReferralChange {
            basis: basis.as_ref().map(request::basis_message),
            ..with_offer(Kind::Accepted, offer, service, OfferAnswer::Accepted)
        },
        ReferralEvent::Refused { offer, service, reason, contradicts_report } => {
            v1::ReferralChange {
                broken: contradicts_report,
                ..with_offer(Kind::Refused, offer, service, OfferAnswer::Refused(reason))
            }
        }
        ReferralEvent::OfferEnded { offer, service, answer, contradicts_report } => {
            v1::ReferralChange {
                broken: contradicts_report,
                ..with_offer(Kind::OfferEnded, offer, service, answer)
            }
        }
        _ => v1::ReferralChange::default(),
    }
}

/// Returns the deadline for answering an offer. A `Notified` offer (already booked in an emergency)
/// needs no answer, so its deadline is `Moment::MAX`.
const fn answer_deadline(kind: OfferKind, deadline: Moment) -> Moment {
    match kind {
        OfferKind::Notified(_) => Moment::MAX,
        OfferKind::Held(_) | OfferKind::Invited => deadline,
    }
}

fn empty_change(kind: Kind) -> v1::ReferralChange {
    v1::ReferralChange { kind: kind.into(), ..Default::default() }
}
