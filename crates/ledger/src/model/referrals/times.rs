//! How long each part of a referral may take. Data, and a part of the policy.

use super::reach::Reach;
use crate::limits::{
    BEDS_PER_SERVICE_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, INVITATIONS_MAX, POLICY_SECONDS_MAX,
    POLICY_SECONDS_MIN, REACH_SECONDS_MAX, REASON_BYTES_MAX, REFERRAL_INSTITUTIONS_MAX,
};
use crate::model::added::Added;
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::consent::basis::Triage;
use crate::model::text::Text;
use alloc::vec::Vec;

/// A number of seconds for each of the five levels, from red to blue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct ByTriage(pub [u32; 5]);

impl ByTriage {
    /// The seconds of a level.
    #[must_use]
    pub const fn of(&self, triage: Triage) -> u64 {
        self.0[triage as usize - 1] as u64
    }
}

/// Within how long patients of each level are to have a place at one institution.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct InstitutionTimes {
    /// Which.
    pub institution: InstitutionCode,
    /// Its times.
    pub within: ByTriage,
}

/// How long each part of a referral may take.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReferralTimes {
    /// Within how long a patient of each level is to have a place, in seconds since it was asked
    /// for; then the region's worklist has it.
    pub within: ByTriage,
    /// Where an institution has other times: those of the origin count. In the order of the codes.
    pub institutions: Vec<InstitutionTimes>,
    /// How long a facility has to answer an offer, by level, in seconds.
    pub answer: ByTriage,
    /// How many facilities may be invited at once.
    pub invitations: u8,
    /// How long a request may wait for its triage, in seconds.
    pub triage_seconds: u32,
    /// Within how long after a discharge the return is to be seen to, in seconds.
    pub return_seconds: u32,
    /// How long after its clock ran out an open referral is given up, or whoever must act is
    /// reminded, in seconds.
    pub expire_seconds: u32,
    /// How far a place is searched for; the whole nation from the start where nothing is said.
    pub reach: Added<Reach>,
    /// When somebody in danger is sent to a ward that is full; never where nothing is said.
    pub overcapacity: Added<Overcapacity>,
}

/// Nobody in danger is refused, nor driven past able hospitals for hours: where the way to a free
/// bed is so much longer, the nearest able ward is told of its patient although it is full.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Overcapacity {
    /// How much longer the way to a free bed may be than that to the nearest ward that is full, in
    /// seconds; at most a day.
    pub way_seconds: u32,
    /// How many patients who were sent beyond its beds a ward has at once at most, those for whom
    /// it declared overcapacity itself included: then it is the next one's turn.
    pub beds: u32,
    /// What is written as the reason wherever a place is granted beyond the room there is.
    pub reason: Text<REASON_BYTES_MAX>,
}

impl ReferralTimes {
    /// The times that hold while there is no policy: IMSS's five, 0, 10, 30, 120 and 180 minutes
    /// after a triage within 5 minutes.
    #[must_use]
    pub const fn usual() -> Self {
        Self {
            within: ByTriage([0, 600, 1_800, 7_200, 10_800]),
            institutions: Vec::new(),
            answer: ByTriage([60, 180, 600, 1_800, 3_600]),
            invitations: 3,
            triage_seconds: 300,
            return_seconds: 7 * 86_400,
            expire_seconds: 30 * 86_400,
            reach: Added(None),
            overcapacity: Added(None),
        }
    }

    /// Within how long patients sent by this institution are to have a place.
    #[must_use]
    pub fn within(&self, institution: Option<InstitutionCode>) -> ByTriage {
        let own = institution.and_then(|code| {
            let found = self.institutions.binary_search_by_key(&code, |times| times.institution);
            found.ok().map(|at| self.institutions[at].within)
        });
        own.unwrap_or(self.within)
    }

    /// Whether the times can be kept: nobody less in need is to have a place sooner, an answer
    /// takes as long as a place may be kept, and everything has an end.
    #[must_use]
    pub fn is_sound(&self) -> bool {
        let own = self.institutions.iter().map(|times| times.within);
        let mut all = core::iter::once(self.within).chain(own);
        let within = |times: ByTriage| times.0.is_sorted() && times.0[4] <= POLICY_SECONDS_MAX;
        let seconds = [self.triage_seconds, self.return_seconds, self.expire_seconds];
        all.all(within)
            && self.institutions.len() <= REFERRAL_INSTITUTIONS_MAX
            && self.institutions.is_sorted_by(|a, b| a.institution < b.institution)
            && self.answer.0.iter().all(|s| (HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(s))
            && (1..=INVITATIONS_MAX).contains(&usize::from(self.invitations))
            && seconds.iter().all(|s| (POLICY_SECONDS_MIN..=POLICY_SECONDS_MAX).contains(s))
            && self.reach.0.is_none_or(|reach| reach.is_sound())
            && self.overcapacity.0.as_ref().is_none_or(|beyond| {
                beyond.way_seconds <= REACH_SECONDS_MAX
                    && (1..=BEDS_PER_SERVICE_MAX).contains(&beyond.beds)
                    && !beyond.reason.is_empty()
            })
    }
}

/// By how much each level of triage lets more urgent ones go before, in seconds: a day, a week and
/// two weeks for yellow, green and blue; red and orange go before these in any case. The last is
/// the bound of starvation among those who can wait: none of them waits while another is served who
/// asked more than two weeks later.
pub const QUEUE_HEAD_START: ByTriage = ByTriage([0, 0, 86_400, 7 * 86_400, 14 * 86_400]);
