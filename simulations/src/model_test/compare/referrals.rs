//! Compares referrals with the model: every record, and the order of every listing.

use super::people::table;
use super::{Difference, same};
use crate::model::Model;
use ledger::Ledger;
use ledger::model::{PersonId, Referral, ReferralId, ServiceId, Stage};
use std::collections::BTreeSet;

/// Compares everything about referrals.
///
/// # Errors
/// Returns the first difference.
pub fn referrals(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    same("next referral", &ledger.meta().next_referral, &model.next_referral)?;
    table("referral", ledger.referrals_from(ReferralId(0)), &model.referrals)?;
    let open = || model.referrals.iter().filter(|(_, referral)| referral.stage.is_open());
    let late = open()
        .filter_map(|(id, referral)| Some(((model.presses(referral), referral.escalated?), *id)));
    same("the worklist", &numbers(ledger.escalated()), &sorted(late))?;
    let stages: BTreeSet<Stage> = open().map(|(_, referral)| referral.stage).collect();
    for stage in stages {
        let at = open().filter(|(_, referral)| referral.stage == stage);
        let at = sorted(at.map(|(id, referral)| (referral.since, *id)));
        same(&format!("referrals at {stage:?}"), &numbers(ledger.referrals_at(stage)), &at)?;
    }
    let people: BTreeSet<PersonId> = open().filter_map(|(_, referral)| referral.person).collect();
    for person in people {
        let found = numbers(ledger.referrals_of(person));
        same(&format!("referrals of {person:?}"), &found, &model.referrals_of(person))?;
    }
    for (id, referral) in &model.referrals {
        let what = format!("competing referral of {id:?}");
        same(&what, &ledger.held_elsewhere(*id), &model.held_elsewhere(*id, referral))?;
    }
    model.services.keys().try_for_each(|service| at_service(ledger, model, *service))
}

/// Compares a service's open offers and its queue.
fn at_service(ledger: &Ledger, model: &Model, service: ServiceId) -> Result<(), Difference> {
    let asked = model.referrals.iter().filter(|(_, referral)| {
        let mut offers = referral.offers.iter();
        offers.any(|offer| offer.service == service && offer.answer.is_open())
    });
    let asked: Vec<ReferralId> = asked.map(|(id, _)| *id).collect();
    same(&format!("offered to {service}"), &numbers(ledger.offered_to(service)), &asked)?;
    let queue = numbers(ledger.queue_for(service, usize::MAX));
    same(&format!("the queue for {service}"), &queue, &model.queue_for(service))
}

fn numbers<'a>(found: impl Iterator<Item = (ReferralId, &'a Referral)>) -> Vec<ReferralId> {
    found.map(|(id, _)| id).collect()
}

fn sorted<K: Ord>(keyed: impl Iterator<Item = (K, ReferralId)>) -> Vec<ReferralId> {
    let keyed: BTreeSet<(K, ReferralId)> = keyed.collect();
    keyed.into_iter().map(|(_, id)| id).collect()
}
