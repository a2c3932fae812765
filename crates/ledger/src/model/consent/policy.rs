//! The policy: which legal basis permits which action, and from when. It is replicated, versioned
//! data, so a new decree or an effective date needs no software release.

use super::basis::{Action, Actions, BasisKind, Purpose, Purposes, Triage};
use super::evidence::EvidenceRules;
use super::records::Disposition;
use crate::limits::NAME_BYTES_MAX;
use crate::model::catalogue::capability::AddedCapabilities;
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::cluster::author::{Author, Roles};
use crate::model::moment::Moment;
use crate::model::referrals::pathway::PathwayTable;
use crate::model::referrals::routing::Routing;
use crate::model::referrals::times::ReferralTimes;
use crate::model::text::Text;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// One version of the policy.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Policy {
    /// The legal source: a decree and its date.
    pub source: Text<NAME_BYTES_MAX>,
    /// The rules that map legal bases to permitted actions. If several match, the first is used.
    pub rules: Vec<Rule>,
    /// The institution that covers people without any affiliation.
    pub unaffiliated: Option<InstitutionCode>,
    /// The time from which every hold or booking must name a person; [`Moment::MAX`] if not yet
    /// required.
    pub person_required: Moment,
    /// The least urgent triage level that counts as an emergency.
    pub emergency: Triage,
    /// Seconds for which a place is held while the patient's consent is requested.
    pub answer_seconds: u32,
    /// Seconds that a patient has to keep or release a booking after revoking its consent.
    pub decide_seconds: u32,
    /// Whether a booking is kept or released if the patient does not decide within
    /// `decide_seconds`.
    pub default_disposition: Disposition,
    /// Seconds within which an emergency must be justified.
    pub justify_seconds: u32,
    /// The roles that may enter and countersign judicial orders.
    pub order_roles: Roles,
    /// Validity period of a credential, in days.
    pub credential_days: u16,
    /// For each range of birth years, the time from which those people can get a credential (health
    /// card).
    pub cohorts: Vec<Cohort>,
    /// The weights used to rank places.
    pub routing: Routing,
    /// The time limits of the referral stages. They are in an `Arc`, so that they do not increase
    /// the size of every command.
    pub referral: Arc<ReferralTimes>,
    /// The journal's retention period.
    pub journal_days: JournalDays,
    /// For how many seconds a bed stays booked after the patient misses the arrival deadline. The
    /// booking then ends as a no-show. For bookings that are already overdue when this limit is
    /// introduced, the period starts at that time. If unset, the bed stays booked until a no-show
    /// is reported.
    #[added(Base)]
    pub overdue_seconds: Option<u32>,
    /// The evidence that a consent needs for each purpose; [`EvidenceRules::DEFAULT`] if unset.
    #[added(ConsentEvidence)]
    pub evidence: Option<EvidenceRules>,
    /// The staff logins that may send their institution's affiliation feed (the updates on who is
    /// affiliated with it).
    #[added(AffiliationFeeders)]
    pub feeders: Option<Arc<Feeders>>,
    /// Days for which a person's details are kept after their last write or activity. If unset, no
    /// details or case summaries are stored.
    #[added(PatientDetails)]
    pub details_days: Option<u16>,
    /// The capabilities that the cluster knows besides the standard ones.
    #[added(Diversion)]
    pub capabilities: Option<Arc<AddedCapabilities>>,
    /// The policy's own rules for emergency pathways, and those that it turns off.
    #[added(Pathways)]
    pub pathways: Option<Arc<PathwayTable>>,
    /// Days for which a consent is retained after it expired or was revoked. If unset, an ended
    /// consent is evicted only to make room for another of its person.
    #[added(ConsentRetention)]
    pub ended_consent_days: Option<u16>,
    /// Whether staff accounts are limited to their permissions. A new version without it inherits
    /// the previous version's value.
    #[added(JobPermissions)]
    pub enforce_jobs: Option<bool>,
}

impl Policy {
    /// The evidence rules that apply.
    #[must_use]
    pub fn evidence_rules(&self) -> EvidenceRules {
        self.evidence.unwrap_or(EvidenceRules::DEFAULT)
    }

    /// Whether it destroys details, ended consents or the journal sooner than another policy.
    #[must_use]
    pub fn retains_less_than(&self, other: &Self) -> bool {
        self.retention().into_iter().zip(other.retention()).any(|(own, other)| own < other)
    }

    /// The keys of the policy file, in the order of [`Self::retention`].
    pub const RETENTION_SETTINGS: [&str; 3] =
        ["details_days", "ended_consent_days", "journal_days"];

    /// Returns the days for which it retains details, ended consents and the journal; `u32::MAX`
    /// for ever.
    #[must_use]
    pub fn retention(&self) -> [u32; 3] {
        let journal = Some(self.journal_days.0).filter(|days| *days > 0);
        [
            self.details_days.map_or(0, u32::from),
            self.ended_consent_days.map_or(u32::MAX, u32::from),
            journal.map_or(u32::MAX, u32::from),
        ]
    }

    /// The staff logins that may send affiliation feeds.
    #[must_use]
    pub fn feed_senders(&self) -> &[Author] {
        self.feeders.as_ref().map_or(&[], |feeders| &feeders.all)
    }
}

/// The staff logins that a policy allows to send affiliation feeds.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Feeders {
    /// Their logins.
    pub all: Vec<Author>,
}

/// The journal's retention period in days, measured by log timestamps; 0 means forever.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, RequiredLevel)]
pub struct JournalDays(pub u16);

impl JournalDays {
    /// Returns the time before which entries may be pruned, or `None` if retention is unlimited.
    #[must_use]
    pub fn retention_cutoff(self, now: Moment) -> Option<Moment> {
        let retention_micros = u64::from(self.0) * 86_400_000_000;
        (retention_micros > 0)
            .then(|| Moment::from_micros(now.micros().saturating_sub(retention_micros)))
    }
}

impl crate::Digestible for JournalDays {
    /// A value of 0 (unlimited retention) adds nothing to the digest, so that policies stored
    /// without this field keep their hash.
    fn feed(&self, digester: &mut crate::Digester) {
        if self.0 != 0 {
            self.0.feed(digester);
        }
    }
}

/// A rule that a kind of legal basis permits certain actions and purposes during a period.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Rule {
    /// The kind of legal basis.
    pub basis: BasisKind,
    /// The permitted actions.
    pub actions: Actions,
    /// The permitted purposes.
    pub purposes: Purposes,
    /// Start of validity (inclusive).
    pub from: Moment,
    /// End of validity (exclusive); [`Moment::MAX`] if there is no end date.
    pub until: Moment,
}

impl Rule {
    /// Whether the rule covers this action and purpose, ignoring the validity period.
    #[must_use]
    pub const fn covers(&self, action: Action, purpose: Purpose) -> bool {
        self.actions.has(action) && self.purposes.has(purpose)
    }

    /// Whether `now` is within the validity period.
    #[must_use]
    pub fn is_valid_at(&self, now: Moment) -> bool {
        self.from <= now && now < self.until
    }
}

/// A range of birth years, and the time from which people born in them can get a credential (health
/// card).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Cohort {
    /// The first year of birth.
    pub born_from: u16,
    /// The last year of birth.
    pub born_through: u16,
    /// The time from which the people of this cohort can get a credential.
    pub opens: Moment,
}
