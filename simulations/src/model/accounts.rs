//! Models staff accounts: invitations, revocations, sign-ins and locks.

use super::Model;
use ledger::limits::{
    INVITATION_SECONDS, INVITERS_MAX, LOCK_SECONDS_MAX, LOCK_SECONDS_MIN,
    SIGN_IN_FAILURES_BEFORE_LOCK, SIGN_IN_FAILURES_MAX, TAKEN_PERMISSION_SECONDS,
};
use ledger::model::{
    Account, AccountId, AccountProfile, Author, FacilityId, Job, Moment, Permission, Permissions,
    ReturnReason, Revision, Role, StaffMember, TakenPermission, TakenPermissions, Username,
};
use ledger::operations::{
    AcceptInvitation, EarlyCloseReason, EndTakenPermission, IncidentTarget, InviteAccount,
    RecordSignInFailure, ReinviteAccount, Return, RevokeAccount, SetAccountJob,
    SetAccountPermissions, SignIn, TakePermission,
};
use ledger::{Done, Operation, Rejection};

impl Model {
    pub(super) fn invite_account(&mut self, invite: &InviteAccount) -> Result<Done, Rejection> {
        let caller = self.staff_caller()?;
        let profile = &invite.profile;
        self.require_open_facility(profile.facility)?;
        let existing = self.find_account_by_name(&profile.username);
        let id = existing.as_ref().map_or(invite.account, |(id, _)| *id);
        let job = profile.job.or(existing.as_ref().and_then(|(_, it)| it.profile.job));
        let profile = &AccountProfile { job, ..profile.clone() };
        self.check_may_invite(caller, id, profile)?;
        let Some((_, existing)) = existing else {
            if self.accounts.contains_key(&invite.account) {
                return Err(Rejection::UsernameTaken);
            }
            self.issue_invitation(caller, invite.account, profile);
            self.display_names.insert(staff_member(invite.account, profile), invite.name.clone());
            return Ok(Done::Empty);
        };
        let name = self.display_names.get(&staff_member(id, &existing.profile));
        let is_namesake =
            existing.last_sign_in == Moment::ZERO && name.is_some_and(|name| *name != invite.name);
        if is_namesake
            || self.surviving_facility(existing.profile.facility) != profile.facility
            || (existing.profile.role, existing.profile.manager) != (profile.role, profile.manager)
        {
            return Err(Rejection::UsernameTaken);
        }
        let is_unused = !existing.revoked && existing.secrets.is_none();
        if is_unused && existing.invitation_expires <= self.moment {
            self.issue_invitation(caller, id, profile);
        }
        if let Some(account) = self.accounts.get_mut(&id) {
            account.permissions = adjustment_for_job(account, job);
            account.profile.job = job;
        }
        Ok(Done::Empty)
    }

    pub(super) fn set_account_job(&mut self, change: &SetAccountJob) -> Result<Done, Rejection> {
        let (caller, id, mut account) = self.managed_account(&change.username)?;
        account.permissions = adjustment_for_job(&account, change.job);
        account.profile.job = change.job;
        self.store_grant(caller, id, account)
    }

    pub(super) fn set_account_permissions(
        &mut self,
        change: &SetAccountPermissions,
    ) -> Result<Done, Rejection> {
        let (caller, id, mut account) = self.managed_account(&change.username)?;
        account.permissions = change.permissions;
        self.store_grant(caller, id, account)
    }

    pub(super) fn take_permission(&mut self, take: &TakePermission) -> Result<Done, Rejection> {
        let TakePermission { permission, reason } = *take;
        let caller = self.staff_caller()?;
        let mut account = self
            .account_for_login(caller)
            .filter(|it| it.secrets.is_some())
            .ok_or(Rejection::UnknownAccount)?
            .clone();
        if account.granted_permissions().has(permission) {
            return Ok(Done::Empty);
        }
        let emergency = ledger::model::PermissionReason::Emergency;
        if let Some(taken) = self.unexpired_permission(&account, permission)
            && !(taken.ended && reason == emergency && taken.reason != emergency)
        {
            return if taken.ended {
                Err(Rejection::TakenPermissionEnded)
            } else {
                Ok(Done::Empty)
            };
        }

        let until = self.moment.plus_seconds(TAKEN_PERMISSION_SECONDS);
        let taken = account.taken.get_or_insert(TakenPermissions { all: Vec::new() });
        taken.all.retain(|it| it.permission != permission);
        taken.all.push(TakenPermission { permission, reason, until, ended: false });
        self.accounts.insert(AccountId(caller.principal), account);
        Ok(Done::Empty)
    }

    pub(super) fn end_taken_permission(
        &mut self,
        end: &EndTakenPermission,
    ) -> Result<Done, Rejection> {
        let (_, id, mut account) = self.managed_account(&end.username)?;
        let mut all = account.taken.iter_mut().flat_map(|taken| &mut taken.all);
        if let Some(taken) = all.find(|it| it.permission == end.permission) {
            taken.ended = true;
        }
        self.accounts.insert(id, account);
        Ok(Done::Empty)
    }

    /// Rejects a death or an evacuation from an account without the permission.
    pub(super) fn check_account_permission(&self, operation: &Operation) -> Result<(), Rejection> {
        let permission = match operation {
            Operation::RecordDeath(_) | Operation::UndoReferralDeath(_) => Permission::Deaths,
            Operation::CloseReferral(it) if it.exit == EarlyCloseReason::Died => Permission::Deaths,
            Operation::ReturnReferral(it) if it.method == Return::Waived(ReturnReason::Died) => {
                Permission::Deaths
            }
            Operation::AddIncidentPatients(it) => match &it.target {
                IncidentTarget::Opening(new) if new.evacuated.is_some() => Permission::Evacuation,
                _ if it.patients.iter().any(|it| it.deceased == Some(true)) => Permission::Deaths,
                _ => return Ok(()),
            },
            _ => return Ok(()),
        };
        let is_enforced = self.policies.last().is_some_and(|it| it.enforce_jobs == Some(true));
        let account = self.author.and_then(|login| self.account_for_login(login));
        let is_missing = account.is_some_and(|account| {
            !account.granted_permissions().has(permission)
                && self.unexpired_permission(account, permission).is_none_or(|it| it.ended)
        });
        if is_enforced && is_missing { Err(Rejection::RoleMissing) } else { Ok(()) }
    }

    fn unexpired_permission(
        &self,
        account: &Account,
        permission: Permission,
    ) -> Option<TakenPermission> {
        let all = &account.taken.as_ref()?.all;
        all.iter().copied().find(|it| it.permission == permission && self.moment < it.until)
    }

    fn grantable_bits(&self, caller: Author) -> u8 {
        self.account_for_login(caller).map_or(u8::MAX, |own| own.granted_permissions().0)
    }

    fn store_grant(
        &mut self,
        caller: Author,
        id: AccountId,
        account: Account,
    ) -> Result<Done, Rejection> {
        let allowed = self.grantable_bits(caller) | self.accounts[&id].granted_permissions().0;
        if account.granted_permissions().0 & !allowed != 0 {
            return Err(Rejection::NotAccountManager);
        }
        self.accounts.insert(id, account);
        Ok(Done::Empty)
    }

    pub(super) fn reinvite_account(&mut self, again: &ReinviteAccount) -> Result<Done, Rejection> {
        let (caller, id, account) = self.managed_account(&again.username)?;
        let mut profile = account.profile.clone();
        profile.role = again.role.unwrap_or(profile.role);
        profile.manager = again.manager.unwrap_or(profile.manager);
        self.check_may_invite(caller, id, &account.profile)?;
        self.check_may_invite(caller, id, &profile)?;
        self.issue_invitation(caller, id, &profile);
        if let Some(name) = self.display_names.get(&staff_member(id, &account.profile)).cloned() {
            self.display_names.insert(staff_member(id, &profile), name);
        }
        Ok(Done::Empty)
    }

    pub(super) fn revoke_account(&mut self, revoke: &RevokeAccount) -> Result<Done, Rejection> {
        let (_, id, account) = self.managed_account(&revoke.username)?;
        if !account.revoked {
            let invitation_expires = Moment::ZERO;
            let sessions_ended = self.moment;
            let revoked = Account {
                revoked: true,
                secrets: None,
                invitation_expires,
                sessions_ended,
                ..account
            };
            self.accounts.insert(id, revoked);
        }
        Ok(Done::Empty)
    }

    pub(super) fn accept_account_invitation(
        &mut self,
        accept: &AcceptInvitation,
    ) -> Result<Done, Rejection> {
        let now = self.moment;
        let account = (self.accounts.get_mut(&accept.account))
            .filter(|it| it.invitation == accept.invitation && now < it.invitation_expires)
            .ok_or(Rejection::InvitationInvalid)?;
        account.secrets = Some(accept.secrets.clone());
        account.invitation_expires = Moment::ZERO;
        account.last_step = accept.step;
        account.last_sign_in = now;
        Ok(Done::Empty)
    }

    pub(super) fn sign_in(&mut self, sign_in: &SignIn) -> Result<Done, Rejection> {
        let now = self.moment;
        let account = self.active_account(sign_in.account, sign_in.invitation)?;
        if sign_in.step <= account.last_step {
            return Err(Rejection::SignInRejected);
        }
        if sign_in.secrets.is_some() {
            account.secrets.clone_from(&sign_in.secrets);
        }
        account.last_step = sign_in.step;
        account.last_sign_in = now;
        account.failures = 0;
        Ok(Done::Empty)
    }

    pub(super) fn record_sign_in_failure(
        &mut self,
        failure: &RecordSignInFailure,
    ) -> Result<Done, Rejection> {
        let now = self.moment;
        let account = self.active_account(failure.account, failure.invitation)?;
        account.failures += 1;
        account.locked_until = match account.failures {
            ..SIGN_IN_FAILURES_BEFORE_LOCK => Moment::ZERO,
            SIGN_IN_FAILURES_MAX.. => Moment::MAX,
            failures => {
                let double = |seconds: u64, _| (2 * seconds).min(LOCK_SECONDS_MAX);
                now.plus_seconds(
                    (SIGN_IN_FAILURES_BEFORE_LOCK..failures).fold(LOCK_SECONDS_MIN, double),
                )
            }
        };
        Ok(Done::Empty)
    }

    /// Returns whether the authors `signer` and `recorder` could be the same person.
    pub(super) fn may_be_same_person(&self, recorder: Author, signer: Author) -> bool {
        let inviters =
            |login| self.account_for_login(login).map_or(&[][..], |account| &account.inviters);
        let earlier = inviters(recorder);
        let latest = inviters(signer).last();
        recorder.principal == signer.principal
            || earlier.iter().any(|inviter| inviter.principal == signer.principal)
            || latest.is_some_and(|inviter| inviter.principal == recorder.principal)
            || latest.is_some_and(|it| it.role != Role::Operator && earlier.contains(it))
            || self.level.0 >= 11
                && earlier.iter().any(|it| {
                    it.role != Role::Operator && Some(it.principal) == latest.map(|it| it.principal)
                })
    }

    fn staff_caller(&self) -> Result<Author, Rejection> {
        let caller = self.author.filter(|it| !matches!(it.role, Role::Citizen | Role::Auditor));
        caller.ok_or(Rejection::RoleMissing)
    }

    pub(super) fn account_for_login(&self, login: Author) -> Option<&Account> {
        let is_staff = matches!(login.role, Role::Desk | Role::Facility);
        if is_staff { self.accounts.get(&AccountId(login.principal)) } else { None }
    }

    fn find_account_by_name(&self, username: &Username) -> Option<(AccountId, Account)> {
        let found = self.accounts.iter().find(|(_, it)| it.profile.username == *username);
        found.map(|(id, account)| (*id, account.clone()))
    }

    pub(crate) fn surviving_facility(&self, facility: FacilityId) -> FacilityId {
        let clues = self.facilities.get(&facility).map(|record| record.clues);
        clues.and_then(|clues| self.facility_by_clues.get(&clues).copied()).unwrap_or(facility)
    }

    fn manages_facility(&self, caller: Author, facility: FacilityId) -> bool {
        let is_here = |own| self.surviving_facility(own) == self.surviving_facility(facility);
        match (caller.role, self.account_for_login(caller)) {
            (Role::Operator, _) => true,
            (role, Some(Account { profile, secrets, .. })) => {
                profile.manager
                    && profile.role == role
                    && secrets.is_some()
                    && is_here(profile.facility)
            }
            (role, None) => role == Role::Facility && self.caller.facility.is_some_and(is_here),
        }
    }

    fn check_may_invite(
        &self,
        caller: Author,
        id: AccountId,
        profile: &AccountProfile,
    ) -> Result<(), Rejection> {
        let feeders = self.policy().map_or(&[][..], |(_, policy)| policy.feed_senders());
        let adjusted = self.accounts.get(&id).and_then(|it| adjustment_for_job(it, profile.job));
        let permissions = adjusted.unwrap_or_else(|| profile.default_permissions());
        let is_allowed = match caller.role {
            Role::Operator => matches!(profile.role, Role::Desk | Role::Facility),
            _ if permissions.0 & !self.grantable_bits(caller) != 0 => false,
            _ if feeders.contains(&profile.login(id)) => false,
            own => {
                own == profile.role
                    && !profile.manager
                    && self.manages_facility(caller, profile.facility)
            }
        };
        if is_allowed { Ok(()) } else { Err(Rejection::NotAccountManager) }
    }

    fn managed_account(&self, name: &Username) -> Result<(Author, AccountId, Account), Rejection> {
        let caller = self.staff_caller()?;
        match self.find_account_by_name(name) {
            Some((id, it)) if self.manages_facility(caller, it.profile.facility) => {
                Ok((caller, id, it))
            }
            _ => Err(Rejection::UnknownAccount),
        }
    }

    fn active_account(
        &mut self,
        id: AccountId,
        invitation: Revision,
    ) -> Result<&mut Account, Rejection> {
        let now = self.moment;
        (self.accounts.get_mut(&id))
            .filter(|it| {
                it.invitation == invitation && it.secrets.is_some() && it.locked_until <= now
            })
            .ok_or(Rejection::SignInRejected)
    }

    fn issue_invitation(&mut self, caller: Author, id: AccountId, profile: &AccountProfile) {
        let former = self.accounts.remove(&id);
        let others = former.iter().flat_map(|it| &it.inviters).filter(|other| **other != caller);
        let mut inviters: Vec<Author> = others.copied().chain([caller]).collect();
        if inviters.len() > INVITERS_MAX {
            inviters.remove(0);
        }
        let permissions = former.as_ref().and_then(|it| adjustment_for_job(it, profile.job));
        let mut taken = former.as_ref().and_then(|it| it.taken.clone());
        for taken in taken.iter_mut().flat_map(|taken| &mut taken.all) {
            taken.until = taken.until.min(self.moment);
        }
        let account = Account {
            permissions,
            taken,
            profile: profile.clone(),
            inviters,
            invitation: self.revision,
            invitation_expires: self.moment.plus_seconds(INVITATION_SECONDS),
            secrets: None,
            sessions_ended: if former.is_some() { self.moment } else { Moment::ZERO },
            revoked: false,
            last_step: 0,
            last_sign_in: former.map_or(Moment::ZERO, |former| former.last_sign_in),
            failures: 0,
            locked_until: Moment::ZERO,
        };
        self.accounts.insert(id, account);
    }
}

/// Returns the adjusted permissions that an account keeps when it is given this job.
fn adjustment_for_job(account: &Account, job: Option<Job>) -> Option<Permissions> {
    if account.profile.manager || account.profile.job == job { account.permissions } else { None }
}

const fn staff_member(id: AccountId, profile: &AccountProfile) -> StaffMember {
    StaffMember::Login { author: Author { principal: id.0, role: profile.role } }
}
