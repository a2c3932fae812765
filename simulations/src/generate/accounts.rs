//! Generates the operations on staff accounts.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::model::{
    AccountId, AccountProfile, DisplayName, Encrypted, Job, Permission, PermissionReason,
    Permissions, Revision, Role, Text, Username,
};
use ledger::operations::{
    AcceptInvitation, EndTakenPermission, InviteAccount, RecordSignInFailure, ReinviteAccount,
    RevokeAccount, SetAccountJob, SetAccountPermissions, SignIn, TakePermission,
};

/// The IDs of accounts. Generated commands have the authors 0 to 2, so account 2 is also the author
/// of some commands.
const ACCOUNT_IDS: [u64; 3] = [2, 3, 4];

impl CommandDraft<'_> {
    pub fn account_operation(&mut self) -> Operation {
        let account = AccountId(self.rng.one_of(ACCOUNT_IDS));
        let current = self.model.accounts.get(&account).map(|found| found.invitation);
        let invitation = match current {
            Some(current) if !self.rng.once_in(8) => current,
            _ => Revision::ZERO,
        };
        let step = self.now.seconds() / 30 + u64::from(self.rng.below(2));
        let secrets = Encrypted::new(&self.rng.bits().to_le_bytes()).expect("eight bytes fit");
        match self.rng.below(23) {
            0..4 => self.invite_account(account),
            4..6 => {
                let role = self.rng.once_in(3).then(|| self.account_role());
                let manager = self.rng.once_in(3).then(|| self.rng.once_in(2));
                let username = self.username();
                Operation::ReinviteAccount(ReinviteAccount { username, role, manager })
            }
            6 => Operation::RevokeAccount(RevokeAccount { username: self.username() }),
            7..10 => {
                Operation::AcceptInvitation(AcceptInvitation { account, invitation, secrets, step })
            }
            10..12 => {
                let secrets = self.rng.once_in(3).then_some(secrets);
                Operation::SignIn(SignIn { account, invitation, step, secrets })
            }
            12..14 => {
                let job = self.account_job();
                Operation::SetAccountJob(SetAccountJob { username: self.username(), job })
            }
            14..19 => self.permission_operation(),
            _ => Operation::RecordSignInFailure(RecordSignInFailure { account, invitation }),
        }
    }

    fn permission_operation(&mut self) -> Operation {
        let username = self.username();
        let permission = self.rng.one_of([Permission::Deaths, Permission::Evacuation]);
        match self.rng.below(3) {
            0 => {
                let one = Permissions::from_iter([permission]);
                let permissions = self.rng.one_of([None, Some(Permissions(0)), Some(one)]);
                Operation::SetAccountPermissions(SetAccountPermissions { username, permissions })
            }
            1 => Operation::EndTakenPermission(EndTakenPermission { username, permission }),
            _ => {
                let reason = self.rng.one_of(PermissionReason::ALL);
                Operation::TakePermission(TakePermission { permission, reason })
            }
        }
    }

    fn invite_account(&mut self, account: AccountId) -> Operation {
        let existing = self.model.accounts.get(&account).map(|found| found.profile.clone());
        let job = self.account_job();
        let profile = match existing {
            Some(profile) if self.rng.once_in(2) => AccountProfile { job, ..profile },
            _ => AccountProfile {
                username: self.username(),
                role: self.account_role(),
                facility: self.pick_facility(),
                manager: self.rng.once_in(3),
                job,
            },
        };
        let name = DisplayName {
            text: self.reason(),
            room: Text::default(),
            practitioner: Default::default(),
        };
        Operation::InviteAccount(InviteAccount { account, profile, name })
    }

    fn account_job(&mut self) -> Option<Job> {
        self.rng.once_in(3).then(|| self.rng.one_of(Job::ALL))
    }

    fn username(&mut self) -> Username {
        Text::new(self.rng.one_of(["ana", "eva", "luz"])).unwrap_or_default()
    }

    /// Picks a role, sometimes one that an account cannot have.
    fn account_role(&mut self) -> Role {
        self.rng.one_of([Role::Facility, Role::Facility, Role::Desk, Role::Desk, Role::Operator])
    }
}
