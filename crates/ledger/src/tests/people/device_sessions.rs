//! Citizens' renewable sessions: their lifetimes, their limits, and what ends them.

use crate::limits::SESSIONS_PER_LOGIN_MAX;
use crate::model::{Author, CitizenSession, Role, SessionGrant, SessionId, SessionPhone, Text};
use crate::operations::{PutPolicy, RenewSession, RevokeSessions, StartSession};
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::Script;
use crate::tests::script::people::person;
use crate::{Command, Operation};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const DAY: u64 = 86_400;

/// Person 1 has a phone, and person 2 represents them.
fn family() -> Script {
    let mut script = crate::tests::check(
        "
        0 o1 policy consent:all:all unaffiliated=IMB => policy 1
        0 - register 1 registered link=7 => person 1
        0 - register 2 registered => person 2
        0 o1 level 12 => ok
        0 o1 represent 2 1 parent 10 => person 1
        ",
    );
    let (version, policy) = script.ledger.policy().unwrap();
    let mut put = PutPolicy { replaces: Some(version), policy: policy.clone() };
    put.policy.details_days = Some(70);
    assert_eq!(send(&mut script, 0, "o1", Operation::PutPolicy(put)), "policy 2");
    script.lines("0 o1 phone 1 first => person 1");
    script
}

fn send(script: &mut Script, second: u64, author: &str, operation: Operation) -> String {
    let (moment, command) = script.parse_line(&format!("{second} {author} tick"));
    script.apply(moment, Command { operation, ..command })
}

/// Returns person 1's sign-in as `c1` on a device, with the code that has the device's number.
fn grant(device: u8) -> SessionGrant {
    SessionGrant {
        person: person("1"),
        login: Author { principal: 1, role: Role::Citizen },
        verified: true,
        vouched_by: None,
        phone: Some(SessionPhone { code: device.into(), fingerprint: 0, owner: None }),
        key: [device; 32],
        device: Text::new("Moto de muestra").unwrap(),
        request: [device; 16],
    }
}

/// Returns the sign-in of a stranger, `c9`, who claims to be person 1.
fn unverified_grant(device: u8) -> SessionGrant {
    let login = Author { principal: 9, role: Role::Citizen };
    SessionGrant { login, verified: false, phone: None, ..grant(device) }
}

/// Starts a session of 90 days, and returns the ID that a new session gets.
fn start(script: &mut Script, second: u64, grant: SessionGrant) -> SessionId {
    let start = Operation::StartSession(StartSession { grant, lifetime_days: 90 });
    assert_eq!(send(script, second, "-", start), "ok");
    SessionId(script.ledger.revision().0)
}

fn renew(script: &mut Script, second: u64, session: SessionId, lifetime_days: u16) -> String {
    send(script, second, "-", Operation::RenewSession(RenewSession { session, lifetime_days }))
}

fn stored(script: &Script) -> Vec<SessionId> {
    script.ledger.device_sessions().map(|session| session.id).collect()
}

#[test]
fn renewals_do_not_extend_the_absolute_lifetime() {
    let mut script = family();
    let session = start(&mut script, 0, grant(1));
    assert_restore_round_trips(&script.ledger);

    for second in [59 * DAY, 90 * DAY - 1] {
        assert_eq!(renew(&mut script, second, session, 365), "ok");
    }
    assert_eq!(renew(&mut script, 90 * DAY, session, 365), "UnknownSession");
    assert_eq!(stored(&script), []);
    assert!(script.ledger.details(person("1")).is_some(), "renewals count as a use");
}

#[test]
fn unused_session_expires_after_sixty_days() {
    for (second, expected) in [(60 * DAY - 1, "ok"), (60 * DAY, "UnknownSession")] {
        let mut script = family();
        let session = start(&mut script, 0, grant(1));
        assert_eq!(renew(&mut script, second, session, 90), expected);
    }
}

#[test]
fn shorter_setting_shortens_existing_sessions() {
    let mut script = family();
    let [first, second] = [1, 2].map(|device| start(&mut script, 0, grant(device)));

    assert_eq!(renew(&mut script, 5 * DAY, first, 0), "ok");
    assert_eq!(renew(&mut script, 5 * DAY, second, 7), "ok");
    assert_eq!(stored(&script), [second]);
    assert_eq!(renew(&mut script, 7 * DAY, second, 90), "UnknownSession");
}

#[test]
fn retry_keeps_the_session_and_a_new_sign_in_replaces_it() {
    let mut script = family();
    let first = start(&mut script, 0, grant(1));
    start(&mut script, 1, grant(1));
    assert_eq!(stored(&script), [first]);

    let second = start(&mut script, 2, SessionGrant { request: [2; 16], ..grant(1) });
    assert_eq!(stored(&script), [second]);
}

#[test]
fn extra_device_replaces_the_logins_least_recently_used() {
    let mut script = family();
    let devices = 0..SESSIONS_PER_LOGIN_MAX as u8;
    let mut own: Vec<_> = devices.map(|it| start(&mut script, it.into(), grant(it))).collect();
    assert_eq!(renew(&mut script, 20, own[0], 90), "ok");

    own.push(start(&mut script, 21, grant(99)));
    own.remove(1);
    assert_eq!(stored(&script), own);

    for device in 100..120 {
        start(&mut script, 22, unverified_grant(device));
    }
    assert!(stored(&script).starts_with(&own), "a stranger signs nobody out");
    assert_eq!(stored(&script).len(), 2 * SESSIONS_PER_LOGIN_MAX);
}

#[test]
fn unverified_account_revokes_only_its_own_sessions() {
    let mut script = family();
    let own = start(&mut script, 0, grant(1));
    let strangers = start(&mut script, 0, unverified_grant(2));
    let revoke = |script: &mut Script, author, of, session| {
        let revoke = RevokeSessions { person: person(of), verified: author != "c9", session };
        send(script, 1, author, Operation::RevokeSessions(revoke))
    };

    assert_eq!(revoke(&mut script, "c9", "1", Some(own)), "UnknownSession");
    assert_eq!(revoke(&mut script, "c2", "2", Some(own)), "UnknownSession");
    assert_eq!(revoke(&mut script, "d1", "1", Some(own)), "RoleMissing");
    assert_eq!(stored(&script), [own, strangers]);
    assert_eq!(revoke(&mut script, "c9", "1", None), "ok");
    assert_eq!(stored(&script), [own]);

    start(&mut script, 1, unverified_grant(3));
    assert_eq!(revoke(&mut script, "c1", "1", None), "ok");
    assert_eq!(stored(&script), []);
    assert!(script.ledger.tokens_revoked_at(grant(1).login).is_some());
}

#[test]
fn session_ends_with_its_source_and_does_not_revive() {
    // Whether the sessions remain that began with: the phone, the parent's phone, Llave MX.
    for (changes, expected) in [
        ("1 o1 phone 1 first => person 1", [true; 3]),
        ("1 o1 end-logins c2 => ok", [true; 3]),
        ("1 o1 same 2 1 => person 1", [true; 3]),
        ("1 o1 phone 1 other => person 1\n2 o1 phone 1 first => person 1", [false, false, true]),
        ("1 o1 dismiss 2 1 => person 1", [true, false, true]),
        ("1 o1 end-logins c1 => ok", [false; 3]),
        ("1 o1 died 1 => person 1", [false; 3]),
        ("1 o1 erase 1 => ok", [false; 3]),
        ("1 o1 same 1 2 => person 2", [false; 3]),
        ("1 o1 unlink 1 7 => person 1", [false; 3]),
    ] {
        let mut script = family();
        let parents = SessionPhone { code: 2, fingerprint: 0, owner: Some(person("2")) };
        let grants = [
            grant(1),
            SessionGrant { phone: Some(parents), ..grant(2) },
            SessionGrant { phone: None, ..grant(3) },
        ];
        let sessions = grants.map(|grant| start(&mut script, 0, grant));

        script.lines(changes);

        // A revocation of tokens is forgotten after a day.
        let remain = sessions.map(|it| renew(&mut script, 3 * DAY, it, 90) == "ok");
        assert_eq!(remain, expected, "{changes}");
    }
}

#[test]
fn session_that_changes_the_phone_lasts_one_more_hour() {
    let mut script = family();
    let [changer, _] = [1, 2].map(|device| start(&mut script, 0, grant(device)));

    for (second, number) in [(10 * DAY, "second"), (10 * DAY + 3_000, "third")] {
        let (moment, mut change) = script.parse_line(&format!("{second} c1 phone 1 {number}"));
        change.caller.session = Some(CitizenSession::ByPhone { code: 1 });
        assert_eq!(script.apply(moment, change), "person 1");
        assert_eq!(stored(&script), [changer]);
    }
    assert_eq!(renew(&mut script, 10 * DAY + 3_599, changer, 90), "ok");
    assert_eq!(renew(&mut script, 10 * DAY + 3_600, changer, 90), "UnknownSession");
}

#[test]
fn restore_ends_every_session() {
    let mut script = family();
    start(&mut script, 0, grant(1));

    let ledger = &mut script.ledger;
    ledger.begin_incarnation(ledger.incarnation() + 1, 1_000_000, ledger.moment());

    assert_eq!(stored(&script), []);
}

#[test]
fn session_needs_level_twelve_and_a_living_person() {
    let start = || Operation::StartSession(StartSession { grant: grant(1), lifetime_days: 90 });
    let mut script = crate::tests::check("0 o1 level 11 => ok");
    assert!(send(&mut script, 0, "-", start()).starts_with("UpgradeUnfinished"));

    let mut script = family();
    script.lines("1 o1 died 1 => person 1");
    assert_eq!(send(&mut script, 1, "-", start()), "PersonDied");
}
