//! Starting a new incarnation of the ledger after a cluster lost data.
//!
//! Clients may have seen the lost revisions and must not confuse them with new ones. New IDs
//! therefore start after a gap, requests from before the restoration succeed only if their outcome
//! is cached, and no bed is granted until its ward reports again.

use crate::ledger::Ledger;
use crate::limits::AGENDA_ID_RESTORE_GAP;
use crate::model::{
    CommitmentId, Feature, FeatureLevel, Moment, ReferralId, Restoration, Revision, ServiceId,
};
use crate::rejection::Rejection;
use crate::state::State;

impl Ledger {
    /// Returns the cluster's restorations, oldest first.
    #[must_use]
    pub fn restorations(&self) -> &[Restoration] {
        &self.state().restorations
    }

    /// Returns the restoration in which this revision was lost, if any.
    #[must_use]
    pub fn restoration_that_lost(&self, revision: Revision) -> Option<&Restoration> {
        self.restorations().iter().find(|restoration| restoration.is_lost(revision))
    }

    /// Returns the rejection for a missing commitment: it was evicted, was lost in a restoration,
    /// or never existed.
    #[must_use]
    pub fn missing_commitment_error(&self, id: CommitmentId) -> Rejection {
        self.state().find_commitment(id).err().unwrap_or(Rejection::UnknownCommitment)
    }

    /// Returns the rejection for a missing referral: it was evicted, was lost in a restoration, or
    /// never existed.
    #[must_use]
    pub fn missing_referral_error(&self, id: ReferralId) -> Rejection {
        self.state().referrals.find(id).err().unwrap_or(Rejection::UnknownReferral)
    }

    /// Returns the time before which new requests are too old, such as the time of a restore.
    #[must_use]
    pub fn request_floor(&self) -> Moment {
        Moment::from_micros(self.state().requests.creation_time_floors().0.saturating_mul(1_000))
    }

    /// Returns the highest ID or revision assigned so far, excluding agenda IDs.
    #[must_use]
    pub fn highest_id(&self) -> u64 {
        let State { revision, next_commitment, legal_bases, referrals, .. } = self.state();
        let numbers = [
            revision.0,
            *next_commitment,
            legal_bases.next_consent,
            legal_bases.next_order,
            legal_bases.next_request,
            legal_bases.next_justification,
            referrals.next,
        ];
        numbers.into_iter().max().unwrap_or_default()
    }

    /// Starts a new incarnation at `now`, with IDs starting at `first`. The caller must advance the
    /// journal to match.
    ///
    /// # Panics
    /// If the incarnation does not increase, or `first` may already have been assigned.
    pub fn begin_incarnation(&mut self, incarnation: u64, first: u64, now: Moment) {
        assert!(incarnation > self.incarnation(), "the incarnation number must increase");
        assert!(first > self.highest_id().saturating_add(1), "IDs must never be reused");
        let state = self.state_mut();
        let restoration = Restoration {
            incarnation,
            last: state.revision,
            first,
            commitment: state.next_commitment,
            referral: state.referrals.next,
        };
        state.restorations.push(restoration);
        // Raise the feature level to exclude binaries of the first release, which would ignore the
        // restoration records.
        state.level = state.level.max(Feature::Restore.level());
        state.referrals.lost_id_ranges.push(restoration.referral..first);
        state.incarnation = incarnation;
        state.revision = Revision(first - 1);
        state.catalogue_revision = state.revision;
        state.next_commitment = first;
        state.next_agenda = state.next_agenda.saturating_add(AGENDA_ID_RESTORE_GAP);
        state.referrals.next = first;
        state.care_mut().begin_incarnation(first - 1);
        let permissions = &mut state.legal_bases;
        permissions.next_consent = first;
        permissions.next_order = first;
        permissions.next_request = first;
        permissions.next_justification = first;
        state.requests.reject_requests_before(now, state.moment);
        // A screen that was open then may have been closed since.
        state.presence = Default::default();
        // The lost revisions may have signed a stolen phone out, so every app signs in again.
        state.device_sessions = Default::default();
        for number in 0..state.services.len() {
            state.services.update(number, |service| {
                if let Some(ward) = &mut service.ward {
                    // Invalidate the ward's last report, because it does not include the patients
                    // who were sent there in the lost revisions.
                    ward.invalidate_report();
                    ward.last_number = first - 1;
                }
            });
            state.refresh_availability(ServiceId(u32::try_from(number).unwrap_or(u32::MAX)));
        }
    }

    /// Skips `count` more agenda IDs, because an earlier restore of the same backup may have used
    /// them. Call this only on a ledger that is being restored and is not replicated yet.
    pub fn skip_agenda_ids(&mut self, count: u32) {
        let state = self.state_mut();
        state.next_agenda = state.next_agenda.saturating_add(count);
    }

    /// Enables the newest feature level without a command. Call this only on a ledger that is being
    /// restored. That is safe because the restored cluster's only member runs this binary, and
    /// older binaries cannot join afterwards.
    pub fn adopt_newest_level(&mut self) {
        self.state_mut().level = FeatureLevel::NEWEST;
        self.state_mut().restore_closures();
    }
}
