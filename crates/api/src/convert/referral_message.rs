//! Conversion of referrals to messages.

use crate::convert::{
    acknowledgement, commitment, coordination, findings, need, pathway, place, request,
};
use crate::{names, time, v1};
use ledger::View;
use ledger::model::{
    BasisKind, CloseReason, CommitmentId, Decision, FacilityId, Moment, Offer, OfferAnswer,
    OfferKind, Place, RankedCandidate, Referral, ReferralId, ServiceClass, ServiceId, Stage,
    Status, Triage,
};

/// Converts a referral with the details that depend neither on the caller nor on a search.
/// Computing the queue position takes time linear in the number of referrals ahead.
#[must_use]
pub fn full_message(view: &View, id: ReferralId, referral: &Referral) -> v1::Referral {
    let passed =
        referral.skipped_services.iter().map(|service| names::service_name(view, *service));
    let position = view.queue_position(id);
    // A queued referral may be waiting for another referral of the same patient that already has a
    // place. Report that other referral even if it does not block this one (as in an emergency),
    // because the patient keeps that place until a nearer one is found.
    let other = || view.other_placed_referrals(id, referral).next().map(|(other, _)| other);
    let waits_for = position.and_then(|_| view.blocking_referral(id).or_else(other));
    v1::Referral {
        offers: referral.offers.iter().map(|entry| offer(view, entry)).collect(),
        passed_services: passed.collect(),
        queue_position: position.map(|before| before as u64),
        waits_for: waits_for.map_or_else(String::new, names::referral_name),
        decision: referral
            .decision
            .as_deref()
            .map(|routing_decision| decision_message(view, routing_decision)),
        suggestion: referral.suggested.map(findings::detailed_message),
        ..summary_message(view, id, referral)
    }
}

/// For a bed referral, returns the names of the patient's other bed holds and bookings. A bed that
/// the patient already occupies is excluded, since they will leave it, and so are the beds of
/// referrals that fail `is_visible` and those that a wrong identification may have mixed up.
#[must_use]
pub fn conflicting_beds(
    view: &View,
    id: ReferralId,
    referral: &Referral,
    is_visible: impl Fn(&Referral) -> bool,
) -> Vec<String> {
    let wants_bed =
        referral.stage.is_open() && matches!(referral.need.kind.class(), ServiceClass::Bed(_));
    let patient = if wants_bed { referral.person } else { None };
    let owned =
        patient.into_iter().flat_map(|person_id| view.live_commitments_of_person(person_id));
    let resource_names = owned.filter_map(|other| {
        let existing = view.commitment(other).filter(|existing| existing.referral() != Some(id))?;
        let is_reserved_bed = matches!(
            (existing.place, existing.status),
            (Place::Bed(_), Status::Held | Status::Booked)
        );
        let owner = existing.referral().and_then(|owner| view.referral(owner));
        let may_be_anothers = match existing.referral() {
            Some(other) => view.may_be_different_patients(id, other),
            None => view.identified_casualty(id).is_some(),
        };
        (is_reserved_bed && !may_be_anothers && owner.is_none_or(&is_visible))
            .then(|| names::commitment_name(existing.status, other))
    });
    resource_names.take(ledger::limits::LISTED_CONFLICTS_MAX).collect()
}

/// Converts a referral to the short message used in listings, which omits the routing decision, the
/// offers that have ended and the queue position.
#[must_use]
pub fn summary_message(view: &View, id: ReferralId, referral: &Referral) -> v1::Referral {
    let owner = next_actor(referral.stage, referral.escalated.is_some());
    let owner_facility_id = owner_facility(view, owner, referral);
    let facility =
        |id: Option<FacilityId>| id.map_or_else(String::new, |id| names::facility_name(view, id));
    let to_timestamp = |moment: Moment| time::timestamp(moment);
    let member = referral.member.as_deref();
    let offered_facility =
        referral.offers.last().and_then(|offer| service_facility(view, offer.service));
    v1::Referral {
        name: names::referral_name(id),
        id: id.0,
        origin: facility(referral.origin),
        known_at: facility(referral.known_at_facility()),
        person: request::person_bytes(referral.person),
        need: Some(need::message(&referral.need)),
        triage: triage_number(referral.triage),
        suggestion: referral.suggested.map(findings::brief_message),
        urgency: triage_number(referral.urgency()),
        author: Some(request::author_message(referral.author)),
        request_time: to_timestamp(referral.requested),
        round: referral.round,
        stage: stage(referral.stage).into(),
        close_reason: close_reason_number(referral.stage),
        owner: owner.into(),
        owner_facility: facility(owner_facility_id),
        since_time: to_timestamp(referral.since),
        deadline_time: referral.stage.is_open().then(|| to_timestamp(referral.deadline)).flatten(),
        escalate_time: referral.escalated.and_then(to_timestamp),
        alert: view.referral_alert(id).map_or(0, |alert| alert as i32),
        acknowledgement: acknowledgement::message(view, referral),
        coordination: coordination::message(view, referral),
        journey: coordination::journey_message(referral),
        etag: etag(referral),
        treatment: referral.treatment().map(pathway::treatment_message),
        incident: member.map(|it| names::numbered_name(it.incident.id)).unwrap_or_default(),
        wristband: wristband(referral).unwrap_or_default(),
        needs_onset: referral.awaits_bed() && referral.need.lacks_onset(),
        routine: referral.is_routine(),
        question_open: view.has_open_question(referral),
        reopen_deadline_time: referral.reopen_deadline().and_then(time::timestamp),
        consent_due_time: consent_due(view, referral).and_then(to_timestamp),
        replying_facility: facility(view.replying_facility(referral)),
        expected_time: to_timestamp(referral.expected_arrival),
        announced_time: to_timestamp(referral.announced_arrival),
        commitment: referral
            .commitment
            .map_or_else(String::new, |id| backing_commitment_name(referral.stage, id)),
        offers: referral.open_offers().map(|entry| offer(view, entry)).collect(),
        time_zone: commitment::time_zone_name(
            view,
            referral.origin.or_else(|| receiving_facility(view, referral)).or(offered_facility),
        ),
        turn_time: (referral.stage == Stage::Searching)
            .then(|| to_timestamp(referral.queue_priority().at))
            .flatten(),
        ..Default::default()
    }
}

/// Formats a referral's `etag`.
#[must_use]
pub fn etag(referral: &Referral) -> String {
    format!("{:016x}", referral.etag())
}

fn consent_due(view: &View, referral: &Referral) -> Option<Moment> {
    let booking = view.commitment(referral.pending_booking()?)?;
    booking.basis().filter(|basis| basis.kind == BasisKind::Emergency)?;
    booking.extras().decision_deadline
}

/// Converts an offer for the facility that must answer it. The result does not identify the
/// patient.
#[must_use]
pub fn pending_offer_message(
    view: &View,
    id: ReferralId,
    referral: &Referral,
    asked: &Offer,
    working_days_left: u32,
    now: Moment,
) -> v1::AskedOffer {
    let origin = referral.origin.map_or_else(String::new, |id| names::facility_name(view, id));
    v1::AskedOffer {
        referral: names::referral_name(id),
        origin,
        need: Some(need::message(&referral.need)),
        urgency: triage_number(referral.urgency()),
        request_time: time::timestamp(referral.requested),
        offer: Some(offer(view, asked)),
        routine: referral.is_routine(),
        working_days_left,
        question_open: asked.answer == OfferAnswer::Open && view.has_open_question(referral),
        reopenable: referral.can_reopen(asked, now),
    }
}

/// Returns the resource name of a referral's commitment: `holds/{id}` or `bookings/{id}`, depending
/// on the referral's stage.
#[must_use]
pub fn backing_commitment_name(stage: Stage, id: CommitmentId) -> String {
    names::commitment_name(stage.commitment_status().unwrap_or(Status::Booked), id)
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
        CloseReason::Advised => v1::CloseReason::Advised,
    }
}

const fn close_reason_number(stage: Stage) -> i32 {
    match stage {
        Stage::Closed(reason) => close_reason(reason) as i32,
        _ => 0,
    }
}

/// Returns the party that must act next. See the owner column of the table in
/// `crates/ledger/src/model/referrals/referral.rs`.
const fn next_actor(stage: Stage, escalated: bool) -> v1::ReferralOwner {
    match stage {
        // If the automatic search did not find a place in time, the referring desk takes over.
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

fn owner_facility(
    view: &View,
    owner: v1::ReferralOwner,
    referral: &Referral,
) -> Option<FacilityId> {
    match owner {
        v1::ReferralOwner::Sender | v1::ReferralOwner::Origin => referral.origin,
        v1::ReferralOwner::Receiver => receiving_facility(view, referral),
        v1::ReferralOwner::Asked => {
            let mut offered_facilities =
                referral.open_offers().filter_map(|offer| service_facility(view, offer.service));
            let first = offered_facilities.next();
            first.filter(|first_facility| offered_facilities.all(|other| other == *first_facility))
        }
        v1::ReferralOwner::Search | v1::ReferralOwner::Unspecified => None,
    }
}

/// Returns the receiving facility: the facility of the referral's booking or, once the patient has
/// left, the facility that accepted the offer.
#[must_use]
pub fn receiving_facility(view: &View, referral: &Referral) -> Option<FacilityId> {
    let booked = referral.commitment.and_then(|id| view.commitment(id));
    let booked_facility = booked
        .and_then(|booking| view.service_of(booking.place))
        .map(|(_, service)| service.facility);
    let accepted = |offer: &&Offer| offer.answer == OfferAnswer::Accepted;
    booked_facility
        .or_else(|| service_facility(view, referral.offers.iter().rev().find(accepted)?.service))
}

fn service_facility(view: &View, service: ServiceId) -> Option<FacilityId> {
    view.service(service).map(|service| service.facility)
}

pub(crate) fn triage_number(level: Option<Triage>) -> i32 {
    level.map_or(0, |level| level as i32)
}

/// Converts an offer.
#[must_use]
pub fn offer(view: &View, offer: &Offer) -> v1::Offer {
    v1::Offer {
        number: offer.number,
        start_time: time::timestamp(view.slot_start_of(offer.place)),
        arrival_seconds: offer.arrival_seconds,
        basis: offer.basis.as_ref().map(request::basis_message),
        ..offer_message(view, offer.service, offer.place, offer.kind, offer.deadline, offer.answer)
    }
}

/// Builds the message for an offer of a place.
pub(crate) fn offer_message(
    view: &View,
    service: ServiceId,
    place: Place,
    kind: OfferKind,
    deadline: Moment,
    answer: OfferAnswer,
) -> v1::Offer {
    let (kind, commitment_id) = match kind {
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
        commitment: commitment_id.map_or_else(String::new, |id| names::commitment_name(status, id)),
        deadline_time: time::timestamp(deadline),
        answer: self::answer(answer).into(),
        refusal: decline_reason_number(answer),
        time_zone: commitment::time_zone_name(view, service_facility(view, service)),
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

const fn decline_reason_number(answer: OfferAnswer) -> i32 {
    match answer {
        OfferAnswer::Refused(reason) => reason as i32,
        _ => 0,
    }
}

/// Converts a routing decision, which explains why one place was offered over others.
#[must_use]
pub fn decision_message(view: &View, routing_decision: &Decision) -> v1::Decision {
    let exclusions = routing_decision
        .excluded
        .iter()
        .map(|excluded| v1::Exclusion { reason: excluded.reason.into(), count: excluded.count });
    let wards = routing_decision.excluded_wards().iter().map(|ward| v1::ExcludedWard {
        service: names::service_name(view, ward.service),
        reason: ward.reason.into(),
    });
    v1::Decision {
        revision: routing_decision.revision.0,
        time: time::timestamp(routing_decision.moment),
        policy_version: routing_decision.policy.map(|version| version.0),
        rows: routing_decision.rows.iter().map(|candidate| decision_row(view, candidate)).collect(),
        exclusions: exclusions.collect(),
        excluded_wards: wards.collect(),
        emergency: routing_decision.emergency,
        check: v1::DecisionCheck::Unspecified.into(),
        within_seconds: routing_decision.radius_seconds,
        treatment: routing_decision.treatment.map(pathway::treatment_message),
    }
}

/// Converts a ranked candidate.
#[must_use]
pub fn decision_row(view: &View, row: &RankedCandidate) -> v1::DecisionRow {
    v1::DecisionRow {
        service: names::service_name(view, row.service),
        service_number: row.service.0,
        distance_metres: row.metres,
        way_seconds: row.travel_seconds,
        travel_measured: row.travel_measured.unwrap_or_default(),
        offline_seconds: row.offline_seconds.unwrap_or(0),
        wait_seconds: row.wait_seconds,
        load_permille: row.load_permille.into(),
        heard_seconds: row.report_age_seconds,
        broken: row.unreliability.into(),
        divergence: row.divergence,
        crossing: row.crossing,
        known: row.patient_known,
        total_seconds: row.cost,
        cost: None,
        treatment: None,
    }
}

/// Returns the wristband of an incident's patient.
pub(super) fn wristband(referral: &Referral) -> Option<String> {
    let member = referral.member.as_deref()?;
    Some(names::wristband(member.incident.id, member.number))
}
