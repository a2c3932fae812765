//! Conversion of referral events to messages.

use crate::convert::referral_message::{
    answer as answer_message, decision, offered, stage, triage,
};
use crate::convert::{commitment, findings, need, request};
use crate::{names, time, v1};
use ledger::model::{Moment, OfferAnswer, OfferKind, ServiceId, Status};
use ledger::{Happening, Referred, View};
use v1::referral_change::Kind;

/// Converts a referral event. Returns `None` for other events.
pub(crate) fn message(view: &View, happening: &Happening) -> Option<v1::ReferralChange> {
    let Happening::Referral { referral, person, step } = happening else {
        return None;
    };
    Some(v1::ReferralChange {
        name: names::referral_name(*referral),
        id: referral.0,
        person: request::person_bytes(*person),
        commitment_id: step.commitment().map_or(0, |id| id.0),
        ..said(view, step)
    })
}

/// Converts the fields that are specific to the kind of event.
fn said(view: &View, step: &Referred) -> v1::ReferralChange {
    match step {
        Referred::Requested { origin, need } => v1::ReferralChange {
            origin: origin.map_or_else(String::new, |id| names::facility_name(view, id)),
            need: Some(need::message(need)),
            ..of(Kind::Requested)
        },
        Referred::Triaged { triage: level, suggested } => v1::ReferralChange {
            triage: triage(*level),
            suggestion: suggested.map(findings::brief),
            ..of(Kind::Triaged)
        },
        Referred::Decided { round, offers, widened, decision: why } => v1::ReferralChange {
            round: *round,
            offers: (*offers).into(),
            widened: *widened,
            decision: Some(decision(view, why)),
            ..of(Kind::Decided)
        },
        Referred::Advanced { stage: to, announced, .. } => v1::ReferralChange {
            stage: stage(*to).into(),
            announced_time: time::timestamp(*announced),
            ..of(Kind::Advanced)
        },
        Referred::Escalated { stage: at } => {
            v1::ReferralChange { stage: stage(*at).into(), ..of(Kind::Escalated) }
        }
        Referred::Reopened { ending, .. } => v1::ReferralChange {
            ending: commitment::status_message(Status::Ended(*ending)).into(),
            ..of(Kind::Reopened)
        },
        Referred::ReturnOwed { origin, due } => v1::ReferralChange {
            origin: names::facility_name(view, *origin),
            due_time: time::timestamp(*due),
            ..of(Kind::ReturnOwed)
        },
        Referred::Returned { reason, basis, .. } => v1::ReferralChange {
            return_reason: reason.map_or(0, |reason| reason as i32),
            basis: basis.as_ref().map(request::basis_message),
            ..of(Kind::Returned)
        },
        Referred::Closed { reason } => {
            v1::ReferralChange { close_reason: *reason as i32, ..of(Kind::Closed) }
        }
        Referred::Offered { .. }
        | Referred::Agreed { .. }
        | Referred::Accepted { .. }
        | Referred::Refused { .. }
        | Referred::OfferEnded { .. } => of_offer(view, step),
    }
}

/// Converts an event about an offer.
fn of_offer(view: &View, step: &Referred) -> v1::ReferralChange {
    let about = |kind: Kind, number: u32, service: ServiceId, answer: OfferAnswer| {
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
        v1::ReferralChange { offer: Some(offer), ..of(kind) }
    };
    match *step {
        Referred::Offered { offer, service, place, kind, deadline, basis } => {
            let (answer, basis) = (OfferAnswer::Open, basis.as_ref().map(request::basis_message));
            let made = offered(view, service, place, kind, due(kind, deadline), answer);
            v1::ReferralChange {
                offer: Some(v1::Offer { number: offer, basis, ..made }),
                basis,
                ..of(Kind::Offered)
            }
        }
        Referred::Agreed { offer, service, .. } => {
            about(Kind::Agreed, offer, service, OfferAnswer::Agreed)
        }
        Referred::Accepted { offer, service, basis, .. } => v1::ReferralChange {
            basis: basis.as_ref().map(request::basis_message),
            ..about(Kind::Accepted, offer, service, OfferAnswer::Accepted)
        },
        Referred::Refused { offer, service, reason, broken } => v1::ReferralChange {
            broken,
            ..about(Kind::Refused, offer, service, OfferAnswer::Refused(reason))
        },
        Referred::OfferEnded { offer, service, answer, broken } => {
            v1::ReferralChange { broken, ..about(Kind::OfferEnded, offer, service, answer) }
        }
        _ => v1::ReferralChange::default(),
    }
}

/// Returns the deadline for answering. A notified offer needs no answer, so it has none.
const fn due(kind: OfferKind, deadline: Moment) -> Moment {
    match kind {
        OfferKind::Notified(_) => Moment::MAX,
        OfferKind::Held(_) | OfferKind::Invited => deadline,
    }
}

fn of(kind: Kind) -> v1::ReferralChange {
    v1::ReferralChange { kind: kind.into(), ..Default::default() }
}
