//! Simulated citizens, courts and authorities. They grant and revoke consent, answer consent
//! requests, enter judicial orders and change the policy, while desks hold places that depend on
//! them.

use super::callers::Callers;
use super::people::{changed, institution, ordered, policy, scope, somebody};
use crate::cluster::nation::operator;
use ledger::model::{
    Added, Author, BasisKind, Channel, CommitmentId, ConsentId, ConsentRequestId, Disposal,
    JustificationId, JustificationReason, Moment, OrderId, PolicyVersion, Role, Text,
};
use ledger::operations::{
    Answer, AnswerConsentRequest, CountersignOrder, DecideBooking, EndOrder, EnterOrder,
    GrantConsent, Justify, PutPolicy, RevokeConsent,
};
use ledger::{Act, View};
use rand::Rng;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;

/// A revocation picks from this many of the newest consents.
const REMEMBERED: u64 = 24;

/// The callers that grant, revoke and answer consents and enter orders.
pub const CITIZENS: Callers =
    Callers { client: 2_000, name: "citizen", pause_millis_max: 160, wish };

/// Generates the next operation and its author.
fn wish(view: &View, chance: &mut ChaCha8Rng) -> Option<(Author, Act)> {
    let citizen = Author { principal: 500, role: Role::Citizen };
    let officer = |principal| Author { principal, role: Role::Operator };
    Some(match chance.random_range(0..34) {
        0..10 => (citizen, grant(view, chance)),
        10..17 => (citizen, revoke(view, chance)?),
        17..21 => (citizen, answer(view, chance)?),
        21..23 => (citizen, decide(view, chance)?),
        23..25 => (officer(700), order(chance)),
        25..28 => {
            let unsigned = view.orders_from(OrderId(0));
            let unsigned = unsigned.filter(|(_, order)| order.countersigned.is_none());
            let orders: Vec<_> = unsigned.map(|(id, _)| id).collect();
            let order = *orders.choose(chance)?;
            // A countersignature by the first officer is rejected.
            let second = officer(if chance.random_ratio(1, 6) { 700 } else { 701 });
            (second, Act::CountersignOrder(CountersignOrder { order }))
        }
        28 => {
            let orders: Vec<_> = view.orders_from(OrderId(0)).map(|(id, _)| id).collect();
            let order = *orders.choose(chance)?;
            (officer(700), Act::EndOrder(EndOrder { order }))
        }
        29 => {
            let (justification, _) = view.justifications_from(JustificationId(0)).next()?;
            // Every other emergency is declared an error.
            let reason = match justification.0 % 2 {
                0 => JustificationReason::LifeInDanger,
                _ => JustificationReason::DeclaredInError,
            };
            (officer(702), Act::Justify(Justify { justification, reason }))
        }
        30 | 31 => {
            let (version, _) = view.policy()?;
            let next = policy(PolicyVersion(version.0 + 1));
            (operator(), Act::PutPolicy(PutPolicy { replaces: Some(version), policy: next }))
        }
        _ => {
            let whose = chance.random_range(0..2);
            let feed = view.feeds().find(|(code, _)| *code == institution(whose));
            let sequence = feed.map_or(0, |(_, feed)| feed.sequence) + 1;
            (officer(703), changed(chance, whose, sequence))
        }
    })
}

fn grant(view: &View, chance: &mut ChaCha8Rng) -> Act {
    let (person, scope) = (somebody(chance), scope(chance, view.moment()));
    Act::GrantConsent(GrantConsent {
        person,
        scope,
        channel: Channel::App,
        witness: None,
        evidence: Added(None),
    })
}

fn revoke(view: &View, chance: &mut ChaCha8Rng) -> Option<Act> {
    let newest = ConsentId(view.meta().next_consent.saturating_sub(REMEMBERED));
    let standing = view.consents_from(newest).filter(|(_, c)| c.revoked == Moment::ZERO);
    let standing: Vec<_> = standing.map(|(id, _)| id).collect();
    // Prefer a consent that a commitment depends on.
    let rests = |id: &ConsentId| view.resting_on(BasisKind::Consent, id.0).next().is_some();
    let resting: Vec<_> = standing.iter().copied().filter(rests).collect();
    let about = if chance.random_ratio(2, 3) { &resting } else { &standing };
    let bookings = [None, None, Some(Disposal::Keep), Some(Disposal::Release)];
    Some(Act::RevokeConsent(RevokeConsent {
        consent: *about.choose(chance)?,
        bookings: bookings[chance.random_range(0..bookings.len())],
        channel: Channel::App,
        witness: None,
    }))
}

fn answer(view: &View, chance: &mut ChaCha8Rng) -> Option<Act> {
    let asked: Vec<_> = view.consent_requests_from(ConsentRequestId(0)).collect();
    let (request, asked) = asked.choose(chance)?;
    let until = asked.through.plus_seconds(3_600);
    let answer = if chance.random_ratio(1, 4) { Answer::No } else { Answer::Yes { until } };
    Some(Act::AnswerConsentRequest(AnswerConsentRequest {
        request: *request,
        answer,
        channel: Channel::App,
        witness: None,
        evidence: Added(None),
    }))
}

/// Generates a decision for a booking that awaits one.
fn decide(view: &View, chance: &mut ChaCha8Rng) -> Option<Act> {
    let all = view.commitments_from(CommitmentId(0));
    let waiting = all.filter(|(_, commitment)| {
        commitment.rare.as_deref().is_some_and(|rare| rare.undecided.is_some())
    });
    let waiting: Vec<_> = waiting.map(|(id, _)| id).collect();
    let disposal = if chance.random_ratio(1, 2) { Disposal::Keep } else { Disposal::Release };
    Some(Act::DecideBooking(DecideBooking {
        commitment: *waiting.choose(chance)?,
        disposal,
        channel: Channel::App,
        witness: None,
    }))
}

fn order(chance: &mut ChaCha8Rng) -> Act {
    let [issuer, case] = ["Juzgado 3", "118/2027"].map(Text::new);
    Act::EnterOrder(EnterOrder {
        person: somebody(chance),
        scope: ordered(),
        issuer: issuer.expect("a short text"),
        case: case.expect("a short text"),
    })
}
