//! Checks that a restore to an earlier time does not undo erasures and revocations. This is checked
//! for every test table, by restoring to each of its lines.

use crate::model::{ConsentId, Day, Moment, PersonStatus};
use crate::{Event, Ledger, Withdrawal};

/// Applies the erasures and revocations in `later_events` to `earlier`. Checks that the result is
/// consistent, and brings back no access or data that had been withdrawn in `latest`.
pub fn check_rollback(earlier: &Ledger, later_events: &[Event], latest: &Ledger) {
    let mut restored = earlier.clone();
    restored.adopt_newest_level();
    for event in later_events.iter().filter(|event| Withdrawal::from_event(&event.kind).is_some()) {
        let revision = restored.revision();
        let emitted = restored.reapply_withdrawal(event, latest, Moment::MAX);
        assert_eq!(emitted.is_empty(), restored.revision() == revision, "{event:?}");
        assert_eq!(restored.find_violation(), None, "{event:?}");
        assert_eq!(restored.digest(), restored.recomputed_digest(), "{event:?}");
    }
    let state = restored.state();
    let newest = latest.state();
    for (author, moment) in newest.revocations.iter() {
        assert_eq!(state.revocations.revoked_at(author), Some(moment));
    }
    for (id, consent) in state.legal_bases.consents.iter_from(0) {
        let later = newest.legal_bases.consents.get(id);
        let was_revoked = later.is_some_and(|later| later.revoked > Moment::ZERO);
        assert!(!was_revoked || consent.revoked > Moment::ZERO, "{:?}", ConsentId(id));
    }
    for (id, order) in state.legal_bases.orders.iter_from(0) {
        let later = newest.legal_bases.orders.get(id);
        assert!(later.is_none_or(|later| later.ended == order.ended), "order {id}");
    }
    for (id, account) in state.accounts.iter() {
        let Some(later) = newest.accounts.get(id) else {
            assert!(account.revoked, "{id:?}");
            continue;
        };
        assert_eq!(account.secrets.is_some(), later.secrets.is_some(), "{id:?}");
        assert_eq!(account.revoked, later.revoked, "{id:?}");
        assert_eq!(account.sessions_ended, later.sessions_ended, "{id:?}");
        assert_eq!(account.invitation_expires, later.invitation_expires, "{id:?}");
    }
    assert_people_match_latest(&restored, latest);
    super::bookings::check_reconciliation(earlier, later_events, latest);
}

fn assert_people_match_latest(restored: &Ledger, latest: &Ledger) {
    let state = restored.state();
    let newest = latest.state();
    let today = Day::from_moment(latest.moment());
    for (id, person) in state.people.iter_from(0).filter(|(_, one)| one.merged_into().is_none()) {
        let Ok((newest_id, later)) = newest.people.person(id) else {
            assert_eq!(person.status, PersonStatus::Erased);
            assert!(person.links().next().is_none() && state.details.get(id).is_none());
            continue;
        };
        assert!(person.links().all(|link| later.links().any(|kept| kept == link)));
        if newest_id != id || person.merged_from() != later.merged_from() {
            continue;
        }
        assert_eq!(person.has_died(), later.has_died());
        assert!(person.credential.is_none() || person.credential == later.credential);
        for item in state.people.representatives(id, today) {
            assert!(newest.people.representation(id, item.representative, today).is_some());
        }
    }
}
