//! Compares everything about people with the model: records, legal bases and authorisation results.

use super::{Difference, same};
use crate::model::{Feed, Model};
use ledger::Ledger;
use ledger::model::{
    BasisKind, CommitmentId, ConsentId, ConsentRequestId, Day, Deed, InstitutionCode,
    JustificationId, Link, Moment, OrderId, PersonId, Purpose, Standing,
};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

/// Compares everything about people.
///
/// # Errors
/// Returns the first difference.
pub fn people(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    numbers(ledger, model)?;
    records(ledger, model)?;
    papers(ledger, model)?;
    rights(ledger, model)
}

fn numbers(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let meta = ledger.meta();
    same("people", &ledger.people_count(), &(model.people.len() as u64))?;
    same("next consent", &meta.next_consent, &model.next_consent)?;
    same("next order", &meta.next_order, &model.next_order)?;
    same("next consent request", &meta.next_consent_request, &model.next_consent_request)?;
    same("next justification", &meta.next_justification, &model.next_justification)
}

fn records(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let acting = model.in_force();
    for (id, person) in ledger.people_from(0) {
        let Some(expected) = model.people.get(&id) else {
            return Err(format!("person {id:?}: missing from the model"));
        };
        let what = format!("person {id:?}");
        same(&what, &person.standing, &expected.standing)?;
        if person.merged_into().is_none() {
            same(&what, &person.has_died(), &expected.dead)?;
            let theirs = acting.iter().filter(|one| [one.person, one.representative].contains(&id));
            let found =
                [ledger.representatives(id, model.moment), ledger.represented(id, model.moment)];
            let both = [found.concat(), theirs.copied().collect()].map(|mut all: Vec<_>| {
                all.sort_by_key(|one| (one.person, one.representative, one.kind as u8, one.until));
                all
            });
            same(&what, &both[0], &both[1])?;
        }
        same(&what, &person.credential, &expected.credential)?;
        same(&what, &told(person.links()), &told(expected.links.iter()))?;
        let affiliations = person.affiliations().map(|said| (said.institution, *said));
        same(&what, &affiliations.collect(), &expected.affiliations)?;
        // After a chain of merges, every record must point directly to the last one.
        let merged_from: BTreeSet<_> = person.merged_from().iter().copied().collect();
        let found = model.merged_into(id).into_iter().collect();
        match expected.merged_into {
            Some(_) => same(&what, &merged_from, &BTreeSet::new())?,
            None => same(&what, &merged_from, &found)?,
        }
        for link in &expected.links {
            same(&what, &ledger.find_person(link), &Some(id))?;
        }
    }
    let feeds: BTreeMap<InstitutionCode, Feed> = ledger
        .feeds()
        .map(|(code, feed)| {
            let (sequence, heard, changed) = (feed.sequence, feed.heard, feed.changed);
            (code, Feed { sequence, heard, changed })
        })
        .collect();
    same("feeds", &feeds, &model.feeds)?;
    let today = Day::of(model.moment);
    let void = ledger.voided_credentials().filter(|(until, _, _)| today < *until).collect();
    same("revoked credentials", &void, &model.void_today())
}

fn told<'a>(links: impl Iterator<Item = &'a Link>) -> BTreeSet<(u8, [u8; 16])> {
    links.map(|link| (link.version.get(), link.token)).collect()
}

fn papers(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let logins = ledger.all_logins_ended().collect();
    same("token revocations", &logins, &model.logins)?;
    same("calendars", &ledger.calendars().collect(), &model.calendars)?;
    let policies: Vec<_> = ledger.policies().map(|(_, policy)| policy.clone()).collect();
    same("policies", &policies, &model.policies)?;
    table("consent", ledger.consents_from(ConsentId(0)), &model.consents)?;
    table("order", ledger.orders_from(OrderId(0)), &model.orders)?;
    table("question", ledger.consent_requests_from(ConsentRequestId(0)), &model.asked)?;
    table("owed", ledger.justifications_from(JustificationId(0)), &model.owed)?;
    table("envelope", ledger.envelopes_from(CommitmentId(0)), &model.envelopes)
}

/// Compares two tables, record by record.
pub(super) fn table<'a, K, R>(
    what: &str,
    mut found: impl Iterator<Item = (K, &'a R)>,
    expected: &'a BTreeMap<K, R>,
) -> Result<(), Difference>
where
    K: Copy + PartialEq + Debug,
    R: PartialEq + Debug + 'a,
{
    for (number, record) in expected {
        same(what, &found.next(), &Some((*number, record)))?;
    }
    same(what, &found.next(), &None)
}

/// Compares the dependants of each legal basis, and the authorisation of actions at each
/// institution.
fn rights(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let consents = model.consents.keys().map(|id| (BasisKind::Consent, id.0));
    let orders = model.orders.keys().map(|id| (BasisKind::JudicialOrder, id.0));
    for (kind, number) in consents.chain(orders) {
        let resting: Vec<_> = ledger.resting_on(kind, number).collect();
        let what = format!("dependants of {kind:?} {number}");
        same(&what, &resting, &model.resting_on(kind, number))?;
    }
    let own = model.people.iter().filter(|(_, person)| person.merged_into.is_none());
    let own = own.filter(|(_, person)| person.standing != Standing::Erased);
    let institutions: BTreeSet<_> =
        model.facilities.values().map(|facility| facility.profile.institution).collect();
    for (id, _) in own {
        person(ledger, model, *id)?;
        for institution in &institutions {
            for (deed, purpose) in [
                (Deed::Hold, Purpose::Booking),
                (Deed::Book, Purpose::Teleconsultation),
                (Deed::Disclose, Purpose::ReferralDocuments),
            ] {
                let found = ledger.permitted(*id, *institution, deed, purpose, model.moment);
                let expected = model.permitted(*id, *institution, deed, purpose);
                same(&format!("{deed:?} for {id:?} at {institution}"), &found, &expected)?;
            }
        }
    }
    Ok(())
}

fn person(ledger: &Ledger, model: &Model, id: PersonId) -> Result<(), Difference> {
    let what = format!("person {id:?}");
    let answering = ledger.answering(id, model.moment);
    let answering = answering.map(|all| all.into_iter().map(|(code, _)| code).collect());
    same(&what, &answering, &Ok(model.answering(id).into_iter().collect::<BTreeSet<_>>()))?;
    let theirs = model.consents.iter().filter(|(_, consent)| consent.person == id);
    let theirs: Vec<_> = theirs.map(|(consent, _)| *consent).collect();
    let found: Vec<_> = ledger.consents_of(id).map(|(consent, _)| consent).collect();
    same(&what, &found, &theirs)?;
    let undecided: BTreeSet<_> = ledger.undecided_of(id).collect();
    same(&what, &undecided, &model.undecided_of(id))?;
    let asked = model.asked.iter().filter(|(_, request)| request.person == id);
    let asked: Vec<_> = asked.map(|(request, _)| *request).collect();
    let waiting = ledger.consent_requests_of(id).map(|(request, _)| request);
    same(&what, &waiting.collect(), &asked)?;
    let ends = model.orders.iter().filter(|(_, order)| order.person == id);
    let about: Vec<_> = ends.map(|(order, order_)| (*order, order_.ended)).collect();
    let found: Vec<(OrderId, Moment)> =
        ledger.orders_of(id).map(|(order, one)| (order, one.ended)).collect();
    same(&what, &found, &about)
}
