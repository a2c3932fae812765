//! The policy's time limits for the stages of a referral.

use super::search_radius::SearchRadius;
use crate::limits::{
    BEDS_PER_SERVICE_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, INVITATIONS_MAX,
    POLICY_TIMEOUT_SECONDS_MAX, POLICY_TIMEOUT_SECONDS_MIN, RADIUS_SECONDS_MAX, REASON_BYTES_MAX,
    REFERRAL_INSTITUTIONS_MAX, ROUTINE_WORKING_DAYS_MAX,
};
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::consent::basis::Triage;
use crate::model::text::Text;
use alloc::vec::Vec;

/// A number of seconds for each of the five triage levels, from red to blue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ByTriage(pub [u32; 5]);

impl ByTriage {
    /// Returns the seconds for a triage level.
    #[must_use]
    pub const fn seconds_for(&self, triage: Triage) -> u64 {
        self.0[triage as usize - 1] as u64
    }
}

/// One institution's own time limits for finding a place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct InstitutionTimes {
    /// The institution.
    pub institution: InstitutionCode,
    /// Seconds within which a place must be found, per triage level.
    pub within: ByTriage,
}

/// The time limits for the stages of a referral.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReferralTimes {
    /// Seconds from the request within which a place must be found, per triage level. After that
    /// the referral is escalated to the region's worklist.
    pub within: ByTriage,
    /// Overrides of `within` per institution, sorted by institution code. A referral uses the
    /// limits of the institution that its referring facility belongs to.
    pub institutions: Vec<InstitutionTimes>,
    /// Seconds that a facility has to answer an offer, per triage level.
    pub answer: ByTriage,
    /// How many facilities may be invited at once.
    pub invitations: u8,
    /// How long a request may wait for its triage, in seconds.
    pub triage_seconds: u32,
    /// Seconds after a discharge within which the patient's follow-up visit at the referring
    /// facility must be arranged.
    pub return_seconds: u32,
    /// Seconds after an escalation until an open referral expires or its owner is reminded again.
    pub expire_seconds: u32,
    /// The search radius settings. If unset, searches cover the whole country from the start.
    #[added(Base)]
    pub search_radius: Option<SearchRadius>,
    /// The rule for sending emergency patients to a full ward. If unset, referrals are never sent
    /// to one automatically.
    #[added(Base)]
    pub overcapacity: Option<Overcapacity>,
    /// The working days that a facility has to answer a routine referral. If unset, `answer`
    /// applies.
    #[added(RoutineReferrals)]
    pub routine_working_days: Option<u8>,
}

/// The rule that keeps emergency patients from being turned away or driven past capable hospitals.
/// If a free bed is much farther away, the nearest capable ward is assigned the patient even though
/// it is full.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Overcapacity {
    /// The maximum extra travel time to a free bed, compared with the nearest full ward, in
    /// seconds; at most a day.
    pub extra_travel_seconds: u32,
    /// The maximum number of patients that a ward takes beyond its capacity, including those that
    /// the ward itself declared as overcapacity. Once a ward reaches this number, patients go to
    /// the next ward.
    pub beds: u32,
    /// The reason recorded for each place granted over capacity.
    pub reason: Text<REASON_BYTES_MAX>,
}

impl ReferralTimes {
    /// Returns the defaults used without a policy. They follow the limits of IMSS: triage within 5
    /// minutes, then a place within 0, 10, 30, 120 and 180 minutes for the triage levels red to
    /// blue.
    #[must_use]
    pub const fn standard() -> Self {
        Self {
            within: ByTriage([0, 600, 1_800, 7_200, 10_800]),
            institutions: Vec::new(),
            answer: ByTriage([60, 180, 600, 1_800, 3_600]),
            invitations: 3,
            triage_seconds: 300,
            return_seconds: 7 * 86_400,
            expire_seconds: 30 * 86_400,
            search_radius: None,
            overcapacity: None,
            routine_working_days: None,
        }
    }

    /// Returns the time limits for finding a place for patients referred by this institution.
    #[must_use]
    pub fn placement_limits(&self, institution: Option<InstitutionCode>) -> ByTriage {
        let own = institution.and_then(|code| {
            let position = self.institutions.binary_search_by_key(&code, |times| times.institution);
            position.ok().map(|at| self.institutions[at].within)
        });
        own.unwrap_or(self.within)
    }

    /// Whether the limits are consistent: less urgent levels never have shorter limits, answer
    /// times are valid hold durations, and all values are in range.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        let own = self.institutions.iter().map(|times| times.within);
        let mut all = core::iter::once(self.within).chain(own);
        let within =
            |times: ByTriage| times.0.is_sorted() && times.0[4] <= POLICY_TIMEOUT_SECONDS_MAX;
        let seconds = [self.triage_seconds, self.return_seconds, self.expire_seconds];
        all.all(within)
            && self.institutions.len() <= REFERRAL_INSTITUTIONS_MAX
            && self.institutions.is_sorted_by(|a, b| a.institution < b.institution)
            && self.answer.0.iter().all(|s| (HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(s))
            && (1..=INVITATIONS_MAX).contains(&usize::from(self.invitations))
            && seconds
                .iter()
                .all(|s| (POLICY_TIMEOUT_SECONDS_MIN..=POLICY_TIMEOUT_SECONDS_MAX).contains(s))
            && self
                .routine_working_days
                .is_none_or(|days| (1..=ROUTINE_WORKING_DAYS_MAX).contains(&days))
            && self.search_radius.is_none_or(|search_radius| search_radius.is_valid())
            && self.overcapacity.as_ref().is_none_or(|overcapacity| {
                overcapacity.extra_travel_seconds <= RADIUS_SECONDS_MAX
                    && (1..=BEDS_PER_SERVICE_MAX).contains(&overcapacity.beds)
                    && !overcapacity.reason.is_empty()
            })
    }
}

/// The delay added to a request's time when ordering the queue, per triage level, in seconds: a day
/// for yellow, a week for green and two weeks for blue. Red and orange always go first. The largest
/// delay bounds starvation: a non-emergency request is never overtaken by another one made more
/// than two weeks later.
pub const QUEUE_DELAY_SECONDS: ByTriage = ByTriage([0, 0, 86_400, 7 * 86_400, 14 * 86_400]);
