//! Search results that are computed in advance and sent with a referral request.

use super::lifecycle::event_names;
use crate::tests::check;
use crate::{Event, EventKind, ReferralEvent};
use alloc::vec::Vec;

#[test]
fn request_with_initial_offering_returns_a_place() {
    let script = check(
        "
        2 d1 refer icu OCIMS000015/icu triage=green advice=offer \
            => referral 0 Offered round 1 by 0
        2 d1 refer icu OCIMB000011/icu triage=yellow advice=invite => referral 1 Offered round 1
        2 d1 refer icu OCIMB000011/icu triage=red advice=notify \
            => referral 2 Accepted round 2 by 1
        3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
        ",
    );
    assert_eq!(event_names(&script, 0), "Requested Triaged Decided Offered Accepted");
    // The `Decided` events have no author, just as when the cluster's background worker makes the
    // offers.
    let decisions: Vec<_> = script.events.iter().filter(|event| is_decision_event(event)).collect();
    assert!(
        decisions.len() == 3 && decisions.iter().all(|event| event.author.is_none()),
        "{decisions:?}"
    );
}

#[test]
fn unavailable_initial_offering_leaves_referral_searching() {
    check(
        "
        2 d1 hold OCIMS000015/icu => granted 0 at 0
        2 d1 refer icu OCIMS000015/icu triage=green advice=offer => referral 0 Searching round 0
        2 - offer 0 OCIMB000011/icu => referral 0 Offered round 1 by 1
        # A facility is notified instead of asked only in an emergency.
        2 d1 refer icu OCIMB000011/icu triage=green advice=notify => referral 1 Searching round 0
        2 d1 refer card 9-0 triage=green advice=offer => referral 2 Searching round 0
        # No search starts before triage.
        2 d1 refer tele OCIMB000011/icu advice=offer => referral 3 Requested round 0
        ",
    );
}

#[test]
fn retry_with_different_offering_is_the_same_request() {
    check(
        "
        2 d1 refer icu OCIMS000015/icu triage=green advice=offer id=2.1 \
            => referral 0 Offered round 1 by 0
        3 d1 refer icu OCIMB000011/icu triage=green advice=offer id=2.1 \
            => referral 0 Offered round 1 by 0
        3 d1 refer icu triage=green id=2.1 => referral 0 Offered round 1 by 0
        3 d1 refer icu triage=blue id=2.1 => RequestReused
        ",
    );
}

fn is_decision_event(event: &Event) -> bool {
    matches!(event.kind, EventKind::Referral { event: ReferralEvent::Decided { .. }, .. })
}
