//! Simulated citizens, courts and authorities. They grant and revoke consent, answer consent
//! requests, enter judicial orders and change the policy, while desks hold places that depend on
//! these legal bases.

use super::callers::CallerGroup;
use super::people::{
    coverage_change, institution, order_scope, policy_with_details, random_person, random_scope,
};
use crate::cluster::country::operator;
use ledger::model::{
    Author, BasisKind, Channel, CommitmentId, ConsentId, ConsentRequestId, Disposition,
    JustificationId, JustificationReason, Moment, OrderId, PolicyVersion, Role, Text,
};
use ledger::operations::{
    AnswerConsentRequest, ConsentAnswer, CountersignOrder, DecideBooking, EndOrder, EnterOrder,
    GrantConsent, Justify, PutPolicy, RevokeConsent,
};
use ledger::{Operation, View};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;

/// The consent to revoke is picked from this many of the newest consents.
const RECENT_CONSENT_COUNT: u64 = 24;

/// The simulated clients that grant and revoke consents, answer consent requests and enter judicial
/// orders.
pub const CITIZENS: CallerGroup =
    CallerGroup { client: 2_000, name: "citizen", pause_millis_max: 160, generate };

/// Generates the next operation and its author.
fn generate(view: &View, rng: &mut ChaCha8Rng) -> Option<(Author, Operation)> {
    let citizen = Author { principal: 500, role: Role::Citizen };
    let officer = |principal| Author { principal, role: Role::Operator };
    Some(match rng.random_range(0..34) {
        0..10 => (citizen, random_consent_grant(view, rng)),
        10..17 => (citizen, random_revocation(view, rng)?),
        17..21 => (citizen, random_consent_answer(view, rng)?),
        21..23 => (citizen, random_decision(view, rng)?),
        23..25 => (officer(700), random_judicial_order(rng)),
        25..28 => {
            let unsigned =
                view.orders_from(OrderId(0)).filter(|(_, order)| order.countersigned_by.is_none());
            let orders: Vec<_> = unsigned.map(|(id, _)| id).collect();
            let order = *orders.choose(rng)?;
            // One time in six, countersign as officer 700. The ledger must reject that, because the
            // same officer entered the order.
            let second = officer(if rng.random_ratio(1, 6) { 700 } else { 701 });
            (second, Operation::CountersignOrder(CountersignOrder { order }))
        }
        28 => {
            let orders: Vec<_> = view.orders_from(OrderId(0)).map(|(id, _)| id).collect();
            let order = *orders.choose(rng)?;
            (officer(700), Operation::EndOrder(EndOrder { order }))
        }
        29 => {
            let (justification, _) = view.justifications_from(JustificationId(0)).next()?;
            // Half of the emergencies are justified as declared in error.
            let reason = match justification.0 % 2 {
                0 => JustificationReason::LifeInDanger,
                _ => JustificationReason::DeclaredInError,
            };
            (officer(702), Operation::Justify(Justify { justification, reason }))
        }
        30 | 31 => {
            let (version, _) = view.policy()?;
            let next = policy_with_details(PolicyVersion(version.0 + 1));
            (operator(), Operation::PutPolicy(PutPolicy { replaces: Some(version), policy: next }))
        }
        _ => {
            let institution_index = rng.random_range(0..2);
            let feed =
                view.affiliation_feeds().find(|(code, _)| *code == institution(institution_index));
            let sequence = feed.map_or(0, |(_, feed)| feed.sequence) + 1;
            (officer(703), coverage_change(rng, institution_index, sequence))
        }
    })
}

fn random_consent_grant(view: &View, rng: &mut ChaCha8Rng) -> Operation {
    let person = random_person(rng);
    let scope = random_scope(rng, view.moment());
    Operation::GrantConsent(GrantConsent {
        person,
        scope,
        channel: Channel::App,
        witness: None,
        evidence: None,
    })
}

fn random_revocation(view: &View, rng: &mut ChaCha8Rng) -> Option<Operation> {
    let newest = ConsentId(view.meta().next_consent.saturating_sub(RECENT_CONSENT_COUNT));
    let active: Vec<_> = view
        .consents_from(newest)
        .filter(|(_, c)| c.revoked == Moment::ZERO)
        .map(|(id, _)| id)
        .collect();
    // Prefer a consent that a commitment depends on.
    let has_dependants =
        |id: &ConsentId| view.commitments_with_basis(BasisKind::Consent, id.0).next().is_some();
    let with_dependants: Vec<_> = active.iter().copied().filter(has_dependants).collect();
    let pool = if rng.random_ratio(2, 3) { &with_dependants } else { &active };
    let bookings = [None, None, Some(Disposition::Keep), Some(Disposition::Release)];
    Some(Operation::RevokeConsent(RevokeConsent {
        consent: *pool.choose(rng)?,
        bookings: bookings[rng.random_range(0..bookings.len())],
        channel: Channel::App,
        witness: None,
    }))
}

fn random_consent_answer(view: &View, rng: &mut ChaCha8Rng) -> Option<Operation> {
    let pending: Vec<_> = view.consent_requests_from(ConsentRequestId(0)).collect();
    let (request, pending) = pending.choose(rng)?;
    let until = pending.through.plus_seconds(3_600);
    let answer =
        if rng.random_ratio(1, 4) { ConsentAnswer::No } else { ConsentAnswer::Yes { until } };
    Some(Operation::AnswerConsentRequest(AnswerConsentRequest {
        request: *request,
        answer,
        channel: Channel::App,
        witness: None,
        evidence: None,
    }))
}

/// Generates the patient's decision to keep or release a booking whose legal basis has ended, or
/// `None` if no booking awaits such a decision.
fn random_decision(view: &View, rng: &mut ChaCha8Rng) -> Option<Operation> {
    let all = view.commitments_from(CommitmentId(0));
    let waiting: Vec<_> =
        all.filter(|(_, commitment)| commitment.is_undecided()).map(|(id, _)| id).collect();
    let disposition = if rng.random_ratio(1, 2) { Disposition::Keep } else { Disposition::Release };
    Some(Operation::DecideBooking(DecideBooking {
        commitment: *waiting.choose(rng)?,
        disposition,
        channel: Channel::App,
        witness: None,
    }))
}

fn random_judicial_order(rng: &mut ChaCha8Rng) -> Operation {
    let [issuer, case] = ["Juzgado 3", "118/2027"].map(Text::new);
    Operation::EnterOrder(EnterOrder {
        person: random_person(rng),
        scope: order_scope(),
        issuer: issuer.expect("a short text"),
        case: case.expect("a short text"),
    })
}
