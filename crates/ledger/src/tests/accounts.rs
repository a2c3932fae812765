//! Tests of staff accounts: who manages them, locks, limits, countersignatures and replay.

use crate::limits::{
    ACCOUNTS_PER_FACILITY_MAX, INVITATION_SECONDS, LOCK_SECONDS_MAX, REVOKED_ACCOUNT_SECONDS_MIN,
    SIGN_IN_FAILURES_MAX, TAKEN_PERMISSION_SECONDS,
};
use crate::model::{
    AccountId, AccountProfile, AccountStatus, Author, CallerContext, DisplayName, Encrypted,
    FacilityId, Job, Moment, Permission, PermissionReason, Permissions, PersonId, Role, Text,
    Username,
};
use crate::operations::{
    AcceptInvitation, EndTakenPermission, InviteAccount, RecordDeath, RecordSignInFailure,
    ReinviteAccount, RevokeAccount, SetAccountJob, SetAccountPermissions, SignIn, TakePermission,
};
use crate::tests::check;
use crate::tests::recovery::withdrawals::check_rollback;
use crate::tests::script::Script;
use crate::{Command, Limit, Operation, Outcome, Rejection};
use alloc::format;
use core::num::NonZeroU128;

const OPERATOR: Author = Author { principal: 1, role: Role::Operator };
/// The login that belongs to facility 0 itself, rather than to a staff account.
const HOSPITAL_LOGIN: Author = Author { principal: 2, role: Role::Facility };

fn script_with_all_features() -> Script {
    check("0 o1 level 9 => ok")
}

fn username(id: u64) -> Username {
    Text::new(&format!("user{id}")).unwrap()
}

fn invitation(id: u64, role: Role, facility: u32, manager: bool) -> Operation {
    let profile = AccountProfile {
        username: username(id),
        role,
        facility: FacilityId(facility),
        manager,
        job: None,
    };
    let name = DisplayName {
        text: Text::new("Muestra").unwrap(),
        room: Text::default(),
        practitioner: Default::default(),
    };
    Operation::InviteAccount(InviteAccount { account: AccountId(id), profile, name })
}

fn reinvitation(id: u64) -> Operation {
    Operation::ReinviteAccount(ReinviteAccount {
        username: username(id),
        role: None,
        manager: None,
    })
}

fn revocation(id: u64) -> Operation {
    Operation::RevokeAccount(RevokeAccount { username: username(id) })
}

fn invitation_with_job(id: u64, job: Job) -> Operation {
    let Operation::InviteAccount(mut invite) = invitation(id, Role::Facility, 0, false) else {
        panic!("not an invitation")
    };
    invite.profile.job = Some(job);
    Operation::InviteAccount(invite)
}

fn job_change(id: u64, job: Option<Job>) -> Operation {
    Operation::SetAccountJob(SetAccountJob { username: username(id), job })
}

impl Script {
    /// Applies an operation from a caller who works at facility 0.
    fn send(&mut self, author: Author, operation: Operation) -> Result<(), Rejection> {
        let caller = CallerContext { facility: Some(FacilityId(0)), ..CallerContext::NONE };
        let command =
            Command { author: Some(author), caller, ..Command::without_request_id(operation) };
        match self
            .ledger
            .apply(self.ledger.moment(), &[command], &mut self.events)
            .remove(0)
            .outcome
        {
            Outcome::Done(_) => Ok(()),
            Outcome::Rejected(rejection) => Err(rejection),
        }
    }

    fn skip_seconds(&mut self, seconds: u64) {
        let tick = [Command::without_request_id(Operation::Tick)];
        self.ledger.apply(self.ledger.moment().plus_seconds(seconds), &tick, &mut self.events);
    }

    fn accept(&mut self, id: u64) -> Result<(), Rejection> {
        let account = AccountId(id);
        let secrets = Encrypted::new(&[1]).unwrap();
        let invitation = self.ledger.account(account).unwrap().invitation;
        let accept = AcceptInvitation { account, invitation, secrets, step: 1 };
        self.send(OPERATOR, Operation::AcceptInvitation(accept))
    }

    /// Signs in with the authenticator code of the given time step. Without a time step, records a
    /// failed sign-in.
    fn sign_in(&mut self, id: u64, step: Option<u64>) -> Result<(), Rejection> {
        let account = AccountId(id);
        let invitation = self.ledger.account(account).unwrap().invitation;
        let operation = match step {
            Some(step) => Operation::SignIn(SignIn { account, invitation, step, secrets: None }),
            None => Operation::RecordSignInFailure(RecordSignInFailure { account, invitation }),
        };
        self.send(OPERATOR, operation)
    }

    fn account_job(&self, id: u64) -> Option<Job> {
        self.ledger.account(AccountId(id)).unwrap().profile.job
    }

    fn account_status(&self, id: u64) -> AccountStatus {
        self.ledger.account(AccountId(id)).unwrap().status(self.ledger.moment())
    }
}

#[test]
fn invitation_expires_and_is_renewed_by_repeating_it() {
    let mut script = script_with_all_features();
    script.send(HOSPITAL_LOGIN, invitation(10, Role::Facility, 0, false)).unwrap();
    script.skip_seconds(INVITATION_SECONDS);
    assert_eq!(script.accept(10), Err(Rejection::InvitationInvalid));
    script.send(HOSPITAL_LOGIN, invitation(10, Role::Facility, 0, false)).unwrap();
    assert_eq!([script.accept(10), script.accept(10)], [Ok(()), Err(Rejection::InvitationInvalid)]);
    script.send(HOSPITAL_LOGIN, invitation(10, Role::Facility, 0, false)).unwrap();
    assert_eq!(script.account_status(10), AccountStatus::Active, "a repeat resets nothing");
    script.send(HOSPITAL_LOGIN, revocation(10)).unwrap();
    script.send(HOSPITAL_LOGIN, invitation(10, Role::Facility, 0, false)).unwrap();
    assert_eq!(script.account_status(10), AccountStatus::Revoked, "a repeat reinstates nobody");
}

#[test]
fn failed_sign_ins_lengthen_lockout_then_require_new_invitation() {
    let mut script = script_with_all_features();
    script.send(OPERATOR, invitation(10, Role::Desk, 0, false)).unwrap();
    script.accept(10).unwrap();
    (0..4).for_each(|_| script.sign_in(10, None).unwrap());
    script.sign_in(10, Some(2)).unwrap();
    (0..4).for_each(|_| script.sign_in(10, None).unwrap());
    for seconds in [60, 120, 240, 480, 960, 1_920, 3_600, 3_600] {
        script.sign_in(10, None).unwrap();
        script.skip_seconds(seconds - 1);
        for step in [None, Some(3)] {
            assert_eq!(script.sign_in(10, step), Err(Rejection::SignInRejected));
        }
        script.skip_seconds(1);
        assert_eq!(script.account_status(10), AccountStatus::Active);
    }
    for _ in 12..SIGN_IN_FAILURES_MAX {
        script.sign_in(10, None).unwrap();
        script.skip_seconds(LOCK_SECONDS_MAX);
    }
    assert_eq!(script.ledger.account(AccountId(10)).unwrap().locked_until, Moment::MAX);
    script.send(OPERATOR, reinvitation(10)).unwrap();
    script.accept(10).unwrap();
    assert_eq!(script.sign_in(10, Some(2)), Ok(()));
}

#[test]
fn inviter_cannot_countersign_through_an_invited_account() {
    let mut script = check(
        "0 o1 level 9 => ok
         0 o1 policy consent:all:all asking:hold:all => policy 1
         0 - register 1 registered => person 1",
    );
    for (inviter, id) in
        [(HOSPITAL_LOGIN, 10), (HOSPITAL_LOGIN, 11), (OPERATOR, 12), (OPERATOR, 13)]
    {
        script.send(inviter, invitation(id, Role::Facility, 0, false)).unwrap();
    }
    // Account 14 is first invited by the hospital's login, and then invited again by an operator.
    script.send(HOSPITAL_LOGIN, invitation(14, Role::Facility, 0, false)).unwrap();
    script.send(OPERATOR, reinvitation(14)).unwrap();
    let cases = [
        ("f2", "f10", "SameOfficer"),
        ("f10", "f2", "SameOfficer"),
        ("f10", "f11", "SameOfficer"),
        ("f12", "o1", "SameOfficer"),
        ("f14", "f2", "SameOfficer"),
        ("f10", "f14", "ok"),
        ("f10", "f12", "ok"),
        ("f12", "f13", "ok"),
    ];
    for (consent, (recorder, signer, expected)) in cases.into_iter().enumerate() {
        let evidence = format!("via=counter witness={} evidence=statement", &recorder[1..]);
        let granted = script.line(&format!("0 {recorder} grant 1 {evidence}"));
        assert_eq!(granted, format!("consent {consent}"));
        let outcome = script.line(&format!("0 {signer} countersign-consent {consent}"));
        assert_eq!(outcome, expected, "{recorder}, then {signer}");
    }
}

#[test]
#[ignore = "suite: stress"]
fn account_limit_evicts_only_long_revoked_accounts() {
    let mut script = script_with_all_features();
    let last = 10 + ACCOUNTS_PER_FACILITY_MAX as u64;
    let full = Rejection::CatalogueFull { bound: Limit::Accounts };
    for id in 10..last {
        script.send(OPERATOR, invitation(id, Role::Desk, 0, false)).unwrap();
    }
    script.send(OPERATOR, revocation(10)).unwrap();
    assert_eq!(script.send(OPERATOR, invitation(last, Role::Desk, 0, false)), Err(full));
    assert_eq!(script.send(OPERATOR, invitation(last + 1, Role::Desk, 1, false)), Ok(()));
    script.skip_seconds(REVOKED_ACCOUNT_SECONDS_MIN);
    assert_eq!(script.send(OPERATOR, invitation(last, Role::Desk, 0, false)), Ok(()));
    assert_eq!(script.ledger.account(AccountId(10)), None);
    assert_eq!(script.ledger.find_violation(), None);
}

#[test]
fn replay_never_restores_old_credentials_or_revoked_accounts() {
    let mut script = script_with_all_features();
    for id in 10..14 {
        script.send(OPERATOR, invitation(id, Role::Desk, 0, false)).unwrap();
    }
    (10..13).for_each(|id| script.accept(id).unwrap());
    let mut restored = script.ledger.clone();
    let seen = script.events.len();
    script.sign_in(10, Some(2)).unwrap();
    script.send(OPERATOR, revocation(11)).unwrap();
    script.send(OPERATOR, reinvitation(12)).unwrap();
    script.accept(13).unwrap();
    script.send(HOSPITAL_LOGIN, invitation(14, Role::Facility, 0, false)).unwrap();

    let skipped = restored.replay(&script.events[seen..], script.ledger.revision());
    assert_eq!(skipped.len(), 1, "only the registration is lost");
    let account = |id| restored.account(AccountId(id)).unwrap();
    for id in [11, 12, 14] {
        assert_eq!(Some(account(id)), script.ledger.account(AccountId(id)));
    }
    assert_eq!(account(10).status(restored.moment()), AccountStatus::Active);
    assert_eq!(account(13).status(restored.moment()), AccountStatus::Expired);
    assert_eq!(restored.find_violation(), None);
}

#[test]
fn point_in_time_restore_keeps_old_credentials_invalid() {
    let mut script = script_with_all_features();
    let mut earlier_states = alloc::vec::Vec::new();
    for id in [10, 11, 12] {
        script.send(OPERATOR, invitation(id, Role::Facility, 0, false)).unwrap();
        earlier_states.push((script.ledger.clone(), script.events.len()));
        script.accept(id).unwrap();
    }
    earlier_states.push((script.ledger.clone(), script.events.len()));
    script.skip_seconds(60);
    script.send(OPERATOR, reinvitation(10)).unwrap();
    script.send(OPERATOR, revocation(11)).unwrap();
    for (earlier, event_count) in earlier_states {
        check_rollback(&earlier, &script.events[event_count..], &script.ledger);
    }
}

#[test]
fn jobs_are_rejected_at_level_nine() {
    let mut script = check("0 o1 level 9 => ok");
    for operation in [invitation_with_job(10, Job::Nurse), job_change(10, None)] {
        let result = script.send(OPERATOR, operation);
        assert!(matches!(result, Err(Rejection::UpgradeUnfinished { .. })), "{result:?}");
    }
}

#[test]
fn later_invitations_keep_the_job_unless_they_name_one() {
    let mut script = check("0 o1 level 10 => ok");
    script.send(HOSPITAL_LOGIN, invitation_with_job(10, Job::Nurse)).unwrap();
    script.skip_seconds(INVITATION_SECONDS);
    let plain = invitation(10, Role::Facility, 0, false);
    for operation in [plain.clone(), plain, reinvitation(10)] {
        script.send(HOSPITAL_LOGIN, operation).unwrap();
        assert_eq!(script.account_job(10), Some(Job::Nurse));
    }
    script.accept(10).unwrap();
    script.send(HOSPITAL_LOGIN, invitation_with_job(10, Job::Director)).unwrap();
    assert_eq!(script.account_job(10), Some(Job::Director));
    assert_eq!(script.account_status(10), AccountStatus::Active);
}

#[test]
fn job_change_is_limited_to_own_facility_and_replayed() {
    let mut script = check("0 o1 level 10 => ok");
    script.send(OPERATOR, invitation_with_job(10, Job::Nurse)).unwrap();
    script.send(OPERATOR, invitation(11, Role::Facility, 1, false)).unwrap();
    let elsewhere = script.send(HOSPITAL_LOGIN, job_change(11, Some(Job::Nurse)));
    assert_eq!(elsewhere, Err(Rejection::UnknownAccount));
    for job in [Some(Job::Pharmacist), None] {
        let mut restored = script.ledger.clone();
        let seen = script.events.len();
        script.send(HOSPITAL_LOGIN, job_change(10, job)).unwrap();
        assert_eq!(script.account_job(10), job);
        assert!(restored.replay(&script.events[seen..], script.ledger.revision()).is_empty());
        assert_eq!(restored.account(AccountId(10)), script.ledger.account(AccountId(10)));
    }
}

const PHARMACIST: Author = Author { principal: 10, role: Role::Facility };

fn script_with_pharmacist() -> Script {
    let mut script =
        check("0 o1 level 11 => ok\n0 o1 policy consent:all:all jobs=true => policy 1");
    script.send(OPERATOR, invitation_with_job(10, Job::Pharmacist)).unwrap();
    script.accept(10).unwrap();
    script
}

fn take_deaths() -> Operation {
    let reason = PermissionReason::Covering;
    Operation::TakePermission(TakePermission { permission: Permission::Deaths, reason })
}

#[test]
fn taken_permission_ends_on_time_and_with_a_new_invitation() {
    let mut script = script_with_pharmacist();
    let death = || {
        Operation::RecordDeath(RecordDeath { person: PersonId(NonZeroU128::MAX), mistake: None })
    };
    assert_eq!(script.send(PHARMACIST, death()), Err(Rejection::RoleMissing));

    script.send(PHARMACIST, take_deaths()).unwrap();
    script.skip_seconds(TAKEN_PERMISSION_SECONDS - 1);
    assert_eq!(script.send(PHARMACIST, death()), Err(Rejection::UnknownPerson));
    script.skip_seconds(1);
    assert_eq!(script.send(PHARMACIST, death()), Err(Rejection::RoleMissing));

    script.send(PHARMACIST, take_deaths()).unwrap();
    script.send(HOSPITAL_LOGIN, reinvitation(10)).unwrap();
    script.accept(10).unwrap();
    assert_eq!(script.send(PHARMACIST, death()), Err(Rejection::RoleMissing));
    assert!(script.ledger.has_unreviewed_permissions(FacilityId(0)));
}

#[test]
fn ended_cover_can_be_taken_once_more_in_an_emergency() {
    let mut script = script_with_pharmacist();
    let permission = Permission::Deaths;
    let end =
        Operation::EndTakenPermission(EndTakenPermission { username: username(10), permission });
    let urgent = Operation::TakePermission(TakePermission {
        permission,
        reason: PermissionReason::Emergency,
    });

    for take in [take_deaths(), urgent] {
        script.send(PHARMACIST, take.clone()).unwrap();
        script.send(OPERATOR, end.clone()).unwrap();
        assert_eq!(script.send(PHARMACIST, take), Err(Rejection::TakenPermissionEnded));
    }
}

#[test]
fn manager_cannot_review_a_permission_that_they_took() {
    let mut script = check("0 o1 level 12 => ok");
    script.send(OPERATOR, invitation(10, Role::Facility, 0, true)).unwrap();
    script.accept(10).unwrap();
    let limit = SetAccountPermissions { username: username(10), permissions: Some(Permissions(0)) };
    script.send(OPERATOR, Operation::SetAccountPermissions(limit)).unwrap();
    let manager = Author { principal: 10, role: Role::Facility };
    script.send(manager, take_deaths()).unwrap();

    let end = EndTakenPermission { username: username(10), permission: Permission::Deaths };
    let end = Operation::EndTakenPermission(end);
    assert_eq!(script.send(manager, end.clone()), Err(Rejection::OwnPermission));
    assert!(script.ledger.has_unreviewed_permissions(FacilityId(0)));
    script.send(OPERATOR, end).unwrap();
}

#[test]
fn permission_changes_are_replayed_and_survive_a_rollback() {
    let mut script = script_with_pharmacist();
    let end = EndTakenPermission { username: username(10), permission: Permission::Deaths };
    let set = SetAccountPermissions { username: username(10), permissions: Some(Permissions(0)) };
    for (author, operation) in [
        (PHARMACIST, take_deaths()),
        (OPERATOR, Operation::EndTakenPermission(end)),
        (OPERATOR, Operation::SetAccountPermissions(set)),
        (OPERATOR, job_change(10, Some(Job::Receptionist))),
    ] {
        let mut replayed = script.ledger.clone();
        let mut rolled_back = script.ledger.clone();
        let seen = script.events.len();
        script.send(author, operation).unwrap();
        let expected = script.ledger.account(AccountId(10));

        assert!(replayed.replay(&script.events[seen..], script.ledger.revision()).is_empty());
        assert_eq!(replayed.account(AccountId(10)), expected);
        assert_eq!(replayed.find_violation(), None);

        let event = &script.events[seen];
        if crate::Withdrawal::from_event(&event.kind).is_some() {
            rolled_back.reapply_withdrawal(event, &script.ledger, Moment::MAX);
        }
        assert_eq!(rolled_back.account(AccountId(10)) == expected, author == OPERATOR);
    }
}

#[test]
fn only_a_managers_account_enables_a_device() {
    let mut script = check("0 o1 level 11 => ok");
    for (id, manager, expected) in
        [(10, false, Err(Rejection::NotDeviceManager)), (11, true, Ok(()))]
    {
        script.send(OPERATOR, invitation(id, Role::Facility, 0, manager)).unwrap();
        script.accept(id).unwrap();

        let name = Text::new("Ventanilla").ok();
        let put = crate::operations::PutOfflineDevice { facility: FacilityId(0), device: 7, name };
        let login = Author { principal: id, role: Role::Facility };
        assert_eq!(script.send(login, Operation::PutOfflineDevice(put)), expected);
    }
}
