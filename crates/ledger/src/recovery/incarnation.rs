//! A ledger that goes on as another incarnation, after a cluster lost its disks.
//!
//! What callers heard of the lost part must not be mistaken for what happens from now on: numbers
//! go on behind a gap, requests made before are answered only where their answer is known, and no
//! bed is granted until its ward has counted anew.

use crate::ledger::Ledger;
use crate::limits::RESTORED_AGENDAS_SKIPPED;
use crate::model::{
    CommitmentId, Feature, FeatureLevel, Moment, ReferralId, Restoration, Revision, ServiceId,
};
use crate::refusal::Refusal;
use crate::state::State;

impl Ledger {
    /// The times that the cluster was restored, oldest first.
    #[must_use]
    pub fn restorations(&self) -> &[Restoration] {
        &self.state().restorations
    }

    /// The restoration in which a revision was lost that somebody may have seen.
    #[must_use]
    pub fn lost_in(&self, revision: Revision) -> Option<&Restoration> {
        self.restorations().iter().find(|one| one.lost(revision))
    }

    /// Why a commitment is not here: it ended long ago, was lost with a former incarnation, or
    /// never was.
    #[must_use]
    pub fn missing_commitment(&self, id: CommitmentId) -> Refusal {
        self.state().known(id).err().unwrap_or(Refusal::UnknownCommitment)
    }

    /// Why a referral is not here, likewise.
    #[must_use]
    pub fn missing_referral(&self, id: ReferralId) -> Refusal {
        self.state().referrals.known(id).err().unwrap_or(Refusal::UnknownReferral)
    }

    /// The greatest number that was given to anything so far, agendas apart.
    #[must_use]
    pub fn greatest_number(&self) -> u64 {
        let State { revision, next_commitment, permissions, referrals, .. } = self.state();
        let numbers = [
            revision.0,
            *next_commitment,
            permissions.next_consent,
            permissions.next_order,
            permissions.next_request,
            permissions.next_justification,
            referrals.next,
        ];
        numbers.into_iter().max().unwrap_or_default()
    }

    /// Goes on as another incarnation at this moment, with numbers from `first` on. The journal has
    /// to be led there by whoever keeps it.
    ///
    /// # Panics
    /// When the incarnation is no later one, or `first` may have been given already.
    pub fn begin_incarnation(&mut self, incarnation: u64, first: u64, now: Moment) {
        assert!(incarnation > self.incarnation(), "a new incarnation has a greater number");
        assert!(first > self.greatest_number().saturating_add(1), "numbers are never given twice");
        let state = self.state_mut();
        let restoration = Restoration {
            incarnation,
            last: state.revision,
            first,
            commitment: state.next_commitment,
            referral: state.referrals.next,
        };
        state.restorations.push(restoration);
        // Programs of the first release pass over what is recorded of restorations.
        state.level = state.level.max(Feature::Restore.level());
        state.referrals.lost.push(restoration.referral..first);
        state.incarnation = incarnation;
        state.revision = Revision(first - 1);
        state.catalogue_revision = state.revision;
        state.next_commitment = first;
        state.next_agenda = state.next_agenda.saturating_add(RESTORED_AGENDAS_SKIPPED);
        state.referrals.next = first;
        let permissions = &mut state.permissions;
        (permissions.next_consent, permissions.next_order) = (first, first);
        (permissions.next_request, permissions.next_justification) = (first, first);
        state.requests.close(now);
        for number in 0..state.services.len() {
            state.services.update(number, |service| {
                if let Some(ward) = &mut service.ward {
                    // It counts without knowing who was sent there since.
                    ward.heard = Moment::ZERO;
                    ward.last_number = first - 1;
                }
            });
            state.note_vacancy(ServiceId(u32::try_from(number).unwrap_or(u32::MAX)));
        }
    }

    /// Skips more agenda numbers, which an earlier restore of the same backup may have used. Only
    /// for a ledger that is being restored and is not replicated yet.
    pub fn skip_agenda_numbers(&mut self, count: u32) {
        let state = self.state_mut();
        state.next_agenda = state.next_agenda.saturating_add(count);
    }

    /// Puts the newest feature level in force without a command. Only for a ledger that is being
    /// restored: its single member runs this program, and older ones cannot join afterwards.
    pub fn adopt_newest_level(&mut self) {
        self.state_mut().level = FeatureLevel::NEWEST;
    }
}
