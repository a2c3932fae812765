//! Compares everything about people with the model: records, legal bases and authorisation results.

use super::{Difference, expect_equal};
use crate::model::{AffiliationFeed, Model};
use ledger::Ledger;
use ledger::model::{
    Action, BasisKind, CommitmentId, ConsentId, ConsentRequestId, Day, InstitutionCode,
    JustificationId, Link, Moment, OrderId, PersonId, PersonStatus, Purpose,
};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

/// Compares everything about people.
///
/// # Errors
/// Returns the first difference.
pub fn compare_people(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    compare_counters(ledger, model)?;
    compare_records(ledger, model)?;
    let details: Vec<_> = ledger.all_details().collect();
    compare_table("details", details.iter().map(|(id, it)| (*id, it)), &model.details)?;
    compare_table("summary", ledger.all_case_summaries(), &model.summaries)?;
    compare_legal_records(ledger, model)?;
    compare_authorisations(ledger, model)
}

fn compare_counters(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let meta = ledger.meta();
    expect_equal("people", &ledger.people_count(), &(model.people.len() as u64))?;
    expect_equal("next consent", &meta.next_consent, &model.next_consent)?;
    expect_equal("consent sweep", &meta.consent_sweep, &model.consent_sweep)?;
    expect_equal("next order", &meta.next_order, &model.next_order)?;
    expect_equal("next consent request", &meta.next_consent_request, &model.next_consent_request)?;
    expect_equal("next justification", &meta.next_justification, &model.next_justification)
}

fn compare_records(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let representations = model.valid_representations();
    for (id, person) in ledger.people_from(0) {
        let Some(expected) = model.people.get(&id) else {
            return Err(format!("person {id:?}: missing from the model"));
        };
        let subject = format!("person {id:?}");
        expect_equal(&subject, &person.status, &expected.status)?;
        if person.merged_into().is_none() {
            let revoked = ledger.links_revoked(id, model.moment);
            expect_equal(&subject, &revoked, &model.links_revoked(id))?;
            expect_equal(&subject, &person.has_died(), &expected.dead)?;
            let own_records = representations
                .iter()
                .filter(|item| [item.person, item.representative].contains(&id));
            let found = [
                ledger.representatives(id, model.moment),
                ledger.people_represented_by(id, model.moment),
            ];
            let both = [found.concat(), own_records.copied().collect()].map(|mut all: Vec<_>| {
                all.sort_by_key(|item| {
                    (item.person, item.representative, item.kind as u8, item.until, item.witnesses)
                });
                all
            });
            expect_equal(&subject, &both[0], &both[1])?;
        }
        expect_equal(&subject, &person.credential, &expected.credential)?;
        expect_equal(&subject, &link_set(person.links()), &link_set(expected.links.iter()))?;
        let affiliations =
            person.affiliations().map(|affiliation| (affiliation.institution, *affiliation));
        expect_equal(&subject, &affiliations.collect(), &expected.affiliations)?;
        // After a chain of merges, the surviving record must list all records that were merged into
        // it, and the merged records must list none.
        let merged_from: BTreeSet<_> = person.merged_from().iter().copied().collect();
        let found = model.merged_from(id).into_iter().collect();
        match expected.merged_into {
            Some(_) => expect_equal(&subject, &merged_from, &BTreeSet::new())?,
            None => expect_equal(&subject, &merged_from, &found)?,
        }
        for link in &expected.links {
            expect_equal(&subject, &ledger.find_person(link), &Some(id))?;
        }
    }
    let feeds: BTreeMap<InstitutionCode, AffiliationFeed> = ledger
        .affiliation_feeds()
        .map(|(code, feed)| {
            let sequence = feed.sequence;
            let received_at = feed.received_at;
            let changed_lines = feed.changed;
            (code, AffiliationFeed { sequence, received_at, changed_lines })
        })
        .collect();
    expect_equal("feeds", &feeds, &model.feeds)?;
    let today = Day::from_moment(model.moment);
    let revoked = ledger.revoked_credentials().filter(|(until, _, _)| today < *until).collect();
    expect_equal("revoked credentials", &revoked, &model.revocation_list())
}

fn link_set<'a>(links: impl Iterator<Item = &'a Link>) -> BTreeSet<(u8, [u8; 16])> {
    links.map(|link| (link.version.get(), link.token)).collect()
}

fn compare_legal_records(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let names = ledger.display_names().map(|(member, name)| (member, name.clone())).collect();
    expect_equal("display names", &names, &model.display_names)?;
    expect_equal("one-time codes", &ledger.one_time_codes().collect(), &model.codes)?;
    expect_equal("sign-in codes", &ledger.sign_in_codes().collect(), &model.sign_in_codes)?;
    let accounts = ledger.accounts().map(|(id, account)| (id, account.clone())).collect();
    expect_equal("accounts", &accounts, &model.accounts)?;
    expect_equal("opt-outs", &ledger.opt_outs().cloned().collect(), &model.opt_outs)?;
    let devices = ledger.offline_devices().map(|(facility, id, it)| ((facility, id), it.clone()));
    expect_equal("offline devices", &devices.collect(), &model.offline_devices)?;
    let records = ledger.offline_records().map(|record| (record.entry.id, record.clone()));
    expect_equal("offline entries", &records.collect(), &model.offline_records)?;
    let replies = ledger.handled_replies().map(|it| ((it.key.subject, it.key.id), it)).collect();
    expect_equal("replies", &replies, &model.replies)?;
    let logins = ledger.token_revocations().collect();
    expect_equal("token revocations", &logins, &model.logins_ended_at)?;
    expect_equal("calendars", &ledger.calendars().collect(), &model.calendars)?;
    let policies: Vec<_> = ledger.policies().map(|(_, policy)| policy.clone()).collect();
    expect_equal("policies", &policies, &model.policies)?;
    let consents: Vec<_> = ledger.consents_from(ConsentId(0)).collect();
    compare_table("consent", consents.iter().map(|(id, it)| (*id, it)), &model.consents)?;
    compare_table("order", ledger.orders_from(OrderId(0)), &model.orders)?;
    compare_table(
        "question",
        ledger.consent_requests_from(ConsentRequestId(0)),
        &model.consent_requests,
    )?;
    compare_table("owed", ledger.justifications_from(JustificationId(0)), &model.justifications)?;
    compare_table("envelope", ledger.envelopes_from(CommitmentId(0)), &model.envelopes)
}

/// Compares two tables, record by record.
pub(super) fn compare_table<'a, K, R>(
    subject: &str,
    mut found: impl Iterator<Item = (K, &'a R)>,
    expected: &'a BTreeMap<K, R>,
) -> Result<(), Difference>
where
    K: Copy + PartialEq + Debug,
    R: PartialEq + Debug + 'a,
{
    for (number, record) in expected {
        expect_equal(subject, &found.next(), &Some((*number, record)))?;
    }
    expect_equal(subject, &found.next(), &None)
}

/// Compares the ledger with the model on which commitments depend on each consent and judicial
/// order, and on which legal basis each institution has to act for each person.
fn compare_authorisations(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let consents = model.consents.keys().map(|id| (BasisKind::Consent, id.0));
    let orders = model.orders.keys().map(|id| (BasisKind::JudicialOrder, id.0));
    for (kind, number) in consents.chain(orders) {
        let dependants: Vec<_> = ledger.commitments_with_basis(kind, number).collect();
        let subject = format!("dependants of {kind:?} {number}");
        expect_equal(&subject, &dependants, &model.commitments_on_basis(kind, number))?;
    }
    let own = model
        .people
        .iter()
        .filter(|(_, person)| person.merged_into.is_none())
        .filter(|(_, person)| person.status != PersonStatus::Erased);
    let institutions: BTreeSet<_> =
        model.facilities.values().map(|facility| facility.profile.institution).collect();
    for (id, _) in own {
        compare_person(ledger, model, *id)?;
        for institution in &institutions {
            for (action, purpose) in [
                (Action::Hold, Purpose::Booking),
                (Action::Book, Purpose::Teleconsultation),
                (Action::Disclose, Purpose::ReferralDocuments),
            ] {
                let found = ledger.legal_basis(*id, *institution, action, purpose, model.moment);
                let expected = model.permitting_basis(*id, *institution, action, purpose);
                expect_equal(
                    &format!("{action:?} for {id:?} at {institution}"),
                    &found,
                    &expected,
                )?;
            }
        }
    }
    Ok(())
}

fn compare_person(ledger: &Ledger, model: &Model, id: PersonId) -> Result<(), Difference> {
    let subject = format!("person {id:?}");
    let covering = ledger
        .covering_institutions(id, model.moment)
        .map(|all| all.into_iter().map(|(code, _)| code).collect());
    expect_equal(
        &subject,
        &covering,
        &Ok(model.covering_institutions(id).into_iter().collect::<BTreeSet<_>>()),
    )?;
    let own_records: Vec<_> = model
        .consents
        .iter()
        .filter(|(_, consent)| consent.person == id)
        .map(|(consent, _)| *consent)
        .collect();
    let found: Vec<_> = ledger.consents_of(id).map(|(consent, _)| consent).collect();
    expect_equal(&subject, &found, &own_records)?;
    let undecided: BTreeSet<_> = ledger.undecided_bookings_of(id).collect();
    expect_equal(&subject, &undecided, &model.undecided_bookings(id))?;
    let requests: Vec<_> = model
        .consent_requests
        .iter()
        .filter(|(_, request)| request.person == id)
        .map(|(request, _)| *request)
        .collect();
    let waiting = ledger.consent_requests_of(id).map(|(request, _)| request);
    expect_equal(&subject, &waiting.collect(), &requests)?;
    let ends = model.orders.iter().filter(|(_, order)| order.person == id);
    let about: Vec<_> = ends.map(|(order, order_)| (*order, order_.ended)).collect();
    let found: Vec<(OrderId, Moment)> =
        ledger.orders_of(id).map(|(order, item)| (order, item.ended)).collect();
    expect_equal(&subject, &found, &about)
}
