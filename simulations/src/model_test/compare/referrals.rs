//! Compares referrals with the model: every record, and the order of every listing.

use super::people::compare_table;
use super::{Difference, expect_equal};
use crate::model::Model;
use ledger::Ledger;
use ledger::model::{PersonId, Referral, ReferralId, ServiceId, Stage};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// Leaves out the regulator, the texts and the crew, which the model does not have. The ledger's
/// own tests cover them.
fn without_coordination(referral: &Referral) -> Cow<'_, Referral> {
    match referral.coordination {
        Some(_) => Cow::Owned(Referral { coordination: None, ..referral.clone() }),
        None => Cow::Borrowed(referral),
    }
}

/// Compares everything about referrals.
///
/// # Errors
/// Returns the first difference.
pub fn compare_referrals(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    expect_equal("next referral", &ledger.meta().next_referral, &model.next_referral)?;
    let stored: Vec<_> = ledger
        .referrals_from(ReferralId(0))
        .map(|(id, it)| (id, without_coordination(it)))
        .collect();
    compare_table("referral", stored.iter().map(|(id, it)| (*id, &**it)), &model.referrals)?;
    let open = || model.referrals.iter().filter(|(_, referral)| referral.stage.is_open());
    let late = open().filter_map(|(id, referral)| {
        Some(((model.worklist_priority(referral), referral.escalated?), *id))
    });
    expect_equal("the worklist", &ids(ledger.escalated_referrals()), &ids_sorted_by_key(late))?;
    let stages: BTreeSet<Stage> = open().map(|(_, referral)| referral.stage).collect();
    for stage in stages {
        let at = open().filter(|(_, referral)| referral.stage == stage);
        let at = ids_sorted_by_key(at.map(|(id, referral)| (referral.since, *id)));
        expect_equal(
            &format!("referrals at {stage:?}"),
            &ids(ledger.referrals_at_stage(stage)),
            &at,
        )?;
    }
    let people: BTreeSet<PersonId> = open().filter_map(|(_, referral)| referral.person).collect();
    for person in people {
        let found = ids(ledger.referrals_of(person));
        expect_equal(&format!("referrals of {person:?}"), &found, &model.referrals_of(person))?;
    }
    for (id, referral) in &model.referrals {
        let subject = format!("competing referral of {id:?}");
        expect_equal(
            &subject,
            &ledger.blocking_referral(*id),
            &model.blocking_referral(*id, referral),
        )?;
        let subject = format!("alert of {id:?}");
        expect_equal(&subject, &ledger.referral_alert(*id), &model.referral_alert(*id))?;
    }
    model.services.keys().try_for_each(|service| compare_service_referrals(ledger, model, *service))
}

/// Compares the ledger with the model on the referrals that have an open offer to a service, and on
/// those queued for a place there.
fn compare_service_referrals(
    ledger: &Ledger,
    model: &Model,
    service: ServiceId,
) -> Result<(), Difference> {
    let offered: Vec<ReferralId> = model
        .referrals
        .iter()
        .filter(|(_, referral)| {
            let mut offers = referral.offers.iter();
            offers.any(|offer| offer.service == service && offer.answer.is_open())
        })
        .map(|(id, _)| *id)
        .collect();
    expect_equal(
        &format!("offered to {service}"),
        &ids(ledger.referrals_offered_to(service)),
        &offered,
    )?;
    let queue = ids(ledger.referral_queue_for(service, usize::MAX));
    expect_equal(&format!("the queue for {service}"), &queue, &model.referrals_queued_for(service))
}

fn ids<'a>(found: impl Iterator<Item = (ReferralId, &'a Referral)>) -> Vec<ReferralId> {
    found.map(|(id, _)| id).collect()
}

fn ids_sorted_by_key<K: Ord>(keyed: impl Iterator<Item = (K, ReferralId)>) -> Vec<ReferralId> {
    let keyed: BTreeSet<(K, ReferralId)> = keyed.collect();
    keyed.into_iter().map(|(_, id)| id).collect()
}
