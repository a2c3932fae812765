//! Conversion of referrals to messages.

use crate::convert::{commitment, findings, need, place, request};
use crate::{names, time, v1};
use ledger::View;
use ledger::model::{
    CloseReason, CommitmentId, Decision, FacilityId, Moment, Offer, OfferAnswer, OfferKind, Place,
    Referral, ReferralId, Row, ServiceClass, ServiceId, Stage, Status, Triage,
};

/// Converts a referral with all its details. Computing the queue position takes time linear in the
/// number of referrals ahead.
#[must_use]
pub fn whole(view: &View, id: ReferralId, found: &Referral) -> v1::Referral {
    let passed = found.passed.iter().map(|service| names::service_name(view, *service));
    let position = view.queue_position(id);
    // In an emergency, a nearer placement replaces the other one. Until then, the patient keeps it.
    let other = || view.placed_elsewhere(id, found).next().map(|(other, _)| other);
    let waits_for = position.and_then(|_| view.held_elsewhere(id).or_else(other));
    v1::Referral {
        offers: found.offers.iter().map(|offered| offer(view, offered)).collect(),
        passed_services: passed.collect(),
        queue_position: position.map(|before| before as u64),
        waits_for: waits_for.map_or_else(String::new, names::referral_name),
        in_the_way: in_the_way(view, id, found),
        decision: found.decision.as_deref().map(|why| decision(view, why)),
        suggestion: found.suggested.map(findings::explained),
        ..brief(view, id, found)
    }
}

/// For a bed referral, returns the other beds held or booked for the patient. The bed they occupy
/// is excluded, since it is the one they will leave.
#[must_use]
pub fn in_the_way(view: &View, id: ReferralId, found: &Referral) -> Vec<String> {
    let wants_bed =
        found.stage.is_open() && matches!(found.need.kind.class(), ServiceClass::Bed(_));
    let theirs = found.person.filter(|_| wants_bed).into_iter().flat_map(|one| view.owned_by(one));
    let named = theirs.filter_map(|other| {
        let known = view.commitment(other).filter(|known| known.referral() != Some(id))?;
        let waits =
            matches!((known.place, known.status), (Place::Bed(_), Status::Held | Status::Booked));
        waits.then(|| names::commitment_name(known.status, other))
    });
    named.take(ledger::limits::NAMED_COMMITMENTS_MAX).collect()
}

/// Converts a referral for lists, without the decision, ended offers or queue position.
#[must_use]
pub fn brief(view: &View, id: ReferralId, found: &Referral) -> v1::Referral {
    let owner = owner(found.stage, found.escalated.is_some());
    let whose = owner_facility(view, owner, found);
    let facility =
        |id: Option<FacilityId>| id.map_or_else(String::new, |id| names::facility_name(view, id));
    let some = |moment: Moment| time::timestamp(moment);
    let asked = found.offers.last().and_then(|offer| at(view, offer.service));
    v1::Referral {
        name: names::referral_name(id),
        id: id.0,
        origin: facility(found.origin),
        known_at: facility(found.known_at()),
        person: request::person_bytes(found.person),
        need: Some(need::message(&found.need)),
        triage: triage(found.triage),
        suggestion: found.suggested.map(findings::brief),
        urgency: triage(found.urgency()),
        author: Some(request::author_message(found.author)),
        request_time: some(found.requested),
        round: found.round,
        stage: stage(found.stage).into(),
        close_reason: over(found.stage),
        owner: owner.into(),
        owner_facility: facility(whose),
        since_time: some(found.since),
        deadline_time: found.stage.is_open().then(|| some(found.deadline)).flatten(),
        escalate_time: found.escalated.and_then(some),
        expected_time: some(found.expected),
        announced_time: some(found.announced),
        commitment: found.commitment.map_or_else(String::new, |id| lives_from(found.stage, id)),
        offers: found.open_offers().map(|offered| offer(view, offered)).collect(),
        time_zone: commitment::zone(view, found.origin.or_else(|| receiver(view, found)).or(asked)),
        turn_time: (found.stage == Stage::Searching).then(|| some(found.turn().at)).flatten(),
        ..Default::default()
    }
}

/// Converts an open offer for the facility that must answer it. The result does not identify the
/// patient.
#[must_use]
pub fn asked(view: &View, id: ReferralId, found: &Referral, offered: &Offer) -> v1::AskedOffer {
    let origin = found.origin.map_or_else(String::new, |id| names::facility_name(view, id));
    v1::AskedOffer {
        referral: names::referral_name(id),
        origin,
        need: Some(need::message(&found.need)),
        urgency: triage(found.urgency()),
        request_time: time::timestamp(found.requested),
        offer: Some(offer(view, offered)),
    }
}

/// Returns the resource name of the hold or booking that backs a referral at a stage.
#[must_use]
pub fn lives_from(stage: Stage, id: CommitmentId) -> String {
    names::commitment_name(stage.commitment().unwrap_or(Status::Booked), id)
}

/// Converts a stage to its protobuf enum.
#[must_use]
pub const fn stage(stage: Stage) -> v1::ReferralStage {
    match stage {
        Stage::Requested => v1::ReferralStage::Requested,
        Stage::Searching => v1::ReferralStage::Searching,
        Stage::Offered => v1::ReferralStage::Offered,
        Stage::Accepted => v1::ReferralStage::Accepted,
        Stage::TransportArranged => v1::ReferralStage::TransportArranged,
        Stage::Departed => v1::ReferralStage::Departed,
        Stage::Arrived => v1::ReferralStage::Arrived,
        Stage::Admitted => v1::ReferralStage::Admitted,
        Stage::ReturnOwed => v1::ReferralStage::ReturnOwed,
        Stage::Returned => v1::ReferralStage::Returned,
        Stage::Closed(_) => v1::ReferralStage::Closed,
    }
}

/// Converts a close reason to its protobuf enum.
#[must_use]
pub const fn close_reason(reason: CloseReason) -> v1::CloseReason {
    match reason {
        CloseReason::Returned => v1::CloseReason::Returned,
        CloseReason::Discharged => v1::CloseReason::Discharged,
        CloseReason::Withdrawn => v1::CloseReason::Withdrawn,
        CloseReason::Died => v1::CloseReason::Died,
        CloseReason::Improved => v1::CloseReason::Improved,
        CloseReason::TakenElsewhere => v1::CloseReason::TakenElsewhere,
        CloseReason::Expired => v1::CloseReason::Expired,
        CloseReason::Unreturned => v1::CloseReason::Unreturned,
        CloseReason::NoShow => v1::CloseReason::NoShow,
    }
}

const fn over(stage: Stage) -> i32 {
    match stage {
        Stage::Closed(reason) => close_reason(reason) as i32,
        _ => 0,
    }
}

/// Returns the party that must act next. See the second column of the table in the file that
/// defines `ledger::words::Referral`.
const fn owner(stage: Stage, escalated: bool) -> v1::ReferralOwner {
    match stage {
        // If the search did not succeed in time, the sender's staff take over.
        Stage::Searching if escalated => v1::ReferralOwner::Sender,
        Stage::Requested | Stage::Accepted | Stage::TransportArranged | Stage::Departed => {
            v1::ReferralOwner::Sender
        }
        Stage::Searching => v1::ReferralOwner::Search,
        Stage::Offered => v1::ReferralOwner::Asked,
        Stage::Arrived | Stage::Admitted | Stage::ReturnOwed => v1::ReferralOwner::Receiver,
        Stage::Returned => v1::ReferralOwner::Origin,
        Stage::Closed(_) => v1::ReferralOwner::Unspecified,
    }
}

fn owner_facility(view: &View, owner: v1::ReferralOwner, found: &Referral) -> Option<FacilityId> {
    match owner {
        v1::ReferralOwner::Sender | v1::ReferralOwner::Origin => found.origin,
        v1::ReferralOwner::Receiver => receiver(view, found),
        v1::ReferralOwner::Asked => {
            let mut asked = found.open_offers().filter_map(|offer| at(view, offer.service));
            let first = asked.next();
            first.filter(|one| asked.all(|other| other == *one))
        }
        v1::ReferralOwner::Search | v1::ReferralOwner::Unspecified => None,
    }
}

/// Returns the receiving facility: that of the booking or, after the patient has left, the one that
/// accepted.
#[must_use]
pub fn receiver(view: &View, found: &Referral) -> Option<FacilityId> {
    let booked = found.commitment.and_then(|id| view.commitment(id));
    let here = booked.and_then(|booking| view.service_of(booking.place));
    let here = here.map(|(_, service)| service.facility);
    let accepted = |offer: &&Offer| offer.answer == OfferAnswer::Accepted;
    here.or_else(|| at(view, found.offers.iter().rev().find(accepted)?.service))
}

fn at(view: &View, service: ServiceId) -> Option<FacilityId> {
    view.service(service).map(|service| service.facility)
}

pub(crate) fn triage(level: Option<Triage>) -> i32 {
    level.map_or(0, |level| level as i32)
}

fn offer(view: &View, offer: &Offer) -> v1::Offer {
    v1::Offer {
        number: offer.number,
        arrival_seconds: offer.arrival_seconds,
        basis: offer.basis.0.as_ref().map(request::basis_message),
        ..offered(view, offer.service, offer.place, offer.kind, offer.deadline, offer.answer)
    }
}

/// Builds the message for an offer of a place.
pub(crate) fn offered(
    view: &View,
    service: ServiceId,
    place: Place,
    kind: OfferKind,
    deadline: Moment,
    answer: OfferAnswer,
) -> v1::Offer {
    let (kind, kept) = match kind {
        OfferKind::Held(id) => (v1::OfferKind::Held, Some(id)),
        OfferKind::Invited => (v1::OfferKind::Invited, None),
        OfferKind::Notified(id) => (v1::OfferKind::Notified, Some(id)),
    };
    let status = match (kind, answer) {
        (v1::OfferKind::Notified, _) | (_, OfferAnswer::Accepted) => Status::Booked,
        _ => Status::Held,
    };
    v1::Offer {
        service: names::service_name(view, service),
        service_number: service.0,
        place: names::place_name(view, place),
        place_number: place::number(place),
        kind: kind.into(),
        commitment: kept.map_or_else(String::new, |id| names::commitment_name(status, id)),
        deadline_time: time::timestamp(deadline),
        answer: self::answer(answer).into(),
        refusal: refusal(answer),
        time_zone: commitment::zone(view, at(view, service)),
        ..Default::default()
    }
}

/// Converts an offer's answer to its protobuf enum.
#[must_use]
pub const fn answer(answer: OfferAnswer) -> v1::OfferAnswer {
    match answer {
        OfferAnswer::Open => v1::OfferAnswer::Open,
        OfferAnswer::Agreed => v1::OfferAnswer::Agreed,
        OfferAnswer::Accepted => v1::OfferAnswer::Accepted,
        OfferAnswer::Refused(_) => v1::OfferAnswer::Refused,
        OfferAnswer::Unanswered => v1::OfferAnswer::Unanswered,
        OfferAnswer::Lost => v1::OfferAnswer::Lost,
        OfferAnswer::Ended => v1::OfferAnswer::Ended,
        OfferAnswer::Declined => v1::OfferAnswer::Declined,
    }
}

const fn refusal(answer: OfferAnswer) -> i32 {
    match answer {
        OfferAnswer::Refused(reason) => reason as i32,
        _ => 0,
    }
}

/// Converts a routing decision, which explains why one place was offered over others.
pub(crate) fn decision(view: &View, why: &Decision) -> v1::Decision {
    let exclusions = why.excluded.iter();
    let exclusions = exclusions
        .map(|excluded| v1::Exclusion { reason: excluded.reason.into(), count: excluded.count });
    v1::Decision {
        revision: why.revision.0,
        time: time::timestamp(why.moment),
        policy_version: why.policy.map(|version| version.0),
        rows: why.rows.iter().map(|candidate| row(view, candidate)).collect(),
        exclusions: exclusions.collect(),
        emergency: why.emergency,
        check: v1::DecisionCheck::Unspecified.into(),
        within_seconds: why.within_seconds.0,
    }
}

fn row(view: &View, row: &Row) -> v1::DecisionRow {
    v1::DecisionRow {
        service: names::service_name(view, row.service),
        service_number: row.service.0,
        distance_metres: row.metres,
        way_seconds: row.way_seconds,
        wait_seconds: row.wait_seconds,
        load_permille: row.load_permille.into(),
        heard_seconds: row.heard_seconds,
        broken: row.broken.into(),
        divergence: row.divergence,
        crossing: row.crossing,
        known: row.known,
        total_seconds: row.cost,
        cost: None,
    }
}
