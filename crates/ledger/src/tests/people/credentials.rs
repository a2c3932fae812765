//! Credentials: enrolment cohorts, generations and the revocation list.

use crate::tests::check;
use crate::{Event, EventKind};
use alloc::vec::Vec;

const SETUP: &str = "
    0 o1 policy born:1900:1941:10 born:1942:1950:100 days=2 => policy 1
    0 - register 1 registered => person 1
    0 - register 2 newborn => person 2
";

#[test]
fn credential_follows_its_state_transitions() {
    check(
        &[
            SETUP,
            "
        9 o1 credential 9 issue born=1940 => UnknownPerson
        9 o1 credential 2 issue born=1940 => PersonTemporary
        9 o1 credential 1 issue born=1940 => CohortClosed
        10 o1 credential 1 issue born=1950 => CohortClosed
        10 o1 credential 1 issue born=1899 => CohortClosed
        10 o1 credential 1 renew => CredentialIs
        10 o1 credential 1 revoke => CredentialIs
        10 o1 credential 1 issue born=1941 => ok
        10 o1 credential 1 issue born=1941 => CredentialIs
        10 o1 credential 1 reinstate => CredentialIs
        10 o1 credential 1 suspend => ok
        10 o1 credential 1 suspend => CredentialIs
        10 o1 credential 1 renew => CredentialIs
        10 o1 credential 1 reinstate => ok
        10 o1 credential 1 renew => ok
        10 o1 credential 1 replace => ok
        10 o1 credential 1 revoke => ok
        10 o1 credential 1 revoke => CredentialIs
        10 o1 credential 1 issue born=1940 => ok
        10 - erase 1 => ok
        10 o1 credential 1 renew => PersonErased
        ",
        ]
        .concat(),
    );
}

/// A newborn's temporary record becomes a regular one when the newborn is registered with a
/// national identifier that is already linked to that record.
#[test]
fn national_identifier_upgrades_a_temporary_record() {
    let script = check(
        &[
            SETUP,
            "
        10 - link 2 7 => person 2
        10 o1 credential 2 issue born=1941 => PersonTemporary
        10 - register 9 unidentified link=7 => person 2
        10 o1 credential 2 issue born=1941 => PersonTemporary
        10 - register 9 registered link=7 => person 2
        10 - register 9 registered link=7 => person 2
        10 o1 credential 2 issue born=1941 => ok
        ",
        ]
        .concat(),
    );
    let registered = |event: &&Event| matches!(event.kind, EventKind::PersonRegistered { person, .. } if person.key() == 2);
    assert_eq!(script.events.iter().filter(registered).count(), 2);
}

/// Runs a test table, then checks which credential generation numbers are on the revocation list.
#[track_caller]
fn check_revocation_list(table: &str, expected: &[u16]) {
    let script = check(&[SETUP, table].concat());
    let listed: Vec<u16> = script.ledger.revoked_credentials().map(|(.., g)| g).collect();
    assert_eq!(listed, expected);
}

#[test]
fn revocation_list_has_credentials_invalidated_early() {
    check_revocation_list("10 o1 credential 1 issue born=1940 => ok", &[]);
    let issued = "10 o1 credential 1 issue born=1940 => ok\n";
    let cases: [(&str, &[u16]); 7] = [
        ("11 o1 credential 1 suspend => ok", &[1]),
        ("11 o1 credential 1 suspend => ok\n12 o1 credential 1 reinstate => ok", &[]),
        ("11 o1 credential 1 replace => ok\n12 o1 credential 1 revoke => ok", &[1, 2]),
        ("11 - erase 1 => ok", &[1]),
        ("11 - register 3 registered => person 3\n11 - same 1 3 => person 3", &[1]),
        // An expired credential is removed from the revocation list. These credentials last two
        // days, so the entry is gone from the third day on.
        ("11 o1 credential 1 replace => ok\n108000 o1 credential 1 renew => ok", &[]),
        ("108000 - erase 1 => ok", &[]),
    ];
    for (table, listed) in cases {
        check_revocation_list(&[issued, table].concat(), listed);
    }
}
