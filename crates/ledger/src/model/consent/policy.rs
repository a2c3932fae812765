//! Policy: which right suffices for what, from when. Data, replicated and versioned, so that a date
//! or a decree changes what happens without a release.

use super::basis::{BasisKind, Deed, Deeds, Purpose, Purposes, Triage};
use super::evidence::EvidenceRules;
use super::records::Disposal;
use crate::limits::NAME_BYTES_MAX;
use crate::model::added::Added;
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::cluster::author::{Author, Roles};
use crate::model::moment::Moment;
use crate::model::referrals::routing::Routing;
use crate::model::referrals::times::ReferralTimes;
use crate::model::text::Text;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// One version of the policy.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Policy {
    /// What it rests on: a decree and its date.
    pub source: Text<NAME_BYTES_MAX>,
    /// Which right suffices for what. Where several would do, the first that does is cited.
    pub rules: Vec<Rule>,
    /// The institution that answers for those for whom none does.
    pub unaffiliated: Option<InstitutionCode>,
    /// From when a place is taken for a person only; [`Moment::MAX`] for not yet.
    pub person_required: Moment,
    /// The least urgent level of triage that is an emergency.
    pub emergency: Triage,
    /// How long a place is kept while its person is asked, in seconds.
    pub answer_seconds: u32,
    /// How long a person has to say what becomes of a booking whose permission they withdrew, in
    /// seconds.
    pub decide_seconds: u32,
    /// What becomes of it when they say nothing.
    pub undecided: Disposal,
    /// Within how long an emergency must be justified, in seconds.
    pub justify_seconds: u32,
    /// Who may enter and countersign judicial orders.
    pub order_roles: Roles,
    /// How long a credential is good, in days.
    pub credential_days: u16,
    /// Who may enrol from when.
    pub cohorts: Vec<Cohort>,
    /// What a way and a wait are worth.
    pub routing: Routing,
    /// How long each part of a referral may take. Shared, so that a command that puts no policy is
    /// no larger for it.
    pub referral: Arc<ReferralTimes>,
    /// How long the journal is kept.
    pub journal_days: JournalDays,
    /// How long a bed is kept for a patient who is overdue, in seconds; then the booking ends as
    /// one whose patient did not come. Who became overdue while nothing was said of it has as long
    /// from when it is. Where nothing is said, until somebody says that they did not come.
    pub overdue_seconds: Added<u32>,
    /// The evidence that a consent needs for each purpose; [`EvidenceRules::DEFAULT`] if unset.
    pub evidence: Added<EvidenceRules>,
    /// The staff logins that may send their institution's affiliation feed.
    pub feeders: Added<Arc<Feeders>>,
}

impl Policy {
    /// The evidence rules that apply.
    #[must_use]
    pub fn evidence_rules(&self) -> EvidenceRules {
        self.evidence.0.unwrap_or(EvidenceRules::DEFAULT)
    }

    /// The staff logins that may send affiliation feeds.
    #[must_use]
    pub fn feeders(&self) -> &[Author] {
        self.feeders.0.as_ref().map_or(&[], |feeders| &feeders.all)
    }
}

/// A policy's list of affiliation feeders.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Feeders {
    /// Their logins.
    pub all: Vec<Author>,
}

/// For how many days the journal keeps what happened, counted by the log's moments; 0 is for ever.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JournalDays(pub u16);

impl JournalDays {
    /// The moment before which nothing needs to be kept; none while all is.
    #[must_use]
    pub fn kept_from(self, now: Moment) -> Option<Moment> {
        let kept = u64::from(self.0) * 86_400_000_000;
        (kept > 0).then(|| Moment::from_micros(now.micros().saturating_sub(kept)))
    }
}

impl crate::Digestible for JournalDays {
    /// A policy that says nothing of it has the stamp that it had before there was such a number:
    /// what is in force on some disk must not change by reading it.
    fn feed(&self, digester: &mut crate::Digester) {
        if self.0 != 0 {
            self.0.feed(digester);
        }
    }
}

/// That a kind of right suffices for some deeds and purposes, from one moment to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Rule {
    /// The kind of right.
    pub basis: BasisKind,
    /// What may be done by it.
    pub deeds: Deeds,
    /// What for.
    pub purposes: Purposes,
    /// Since when.
    pub from: Moment,
    /// The moment at which it no longer holds; [`Moment::MAX`] for no end known.
    pub until: Moment,
}

impl Rule {
    /// Whether it is about this deed and purpose, whenever that is.
    #[must_use]
    pub const fn is_about(&self, deed: Deed, purpose: Purpose) -> bool {
        self.deeds.has(deed) && self.purposes.has(purpose)
    }

    /// Whether it holds now.
    #[must_use]
    pub fn holds_at(&self, now: Moment) -> bool {
        self.from <= now && now < self.until
    }
}

/// Those born in some years may enrol from a moment on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Cohort {
    /// The first year of birth.
    pub born_from: u16,
    /// The last year of birth.
    pub born_through: u16,
    /// Since when.
    pub opens: Moment,
}
