//! The exchange modes that the simulation compares. They differ in how many patients consent to
//! care at another institution.

use ledger::model::{
    Action, Actions, BasisKind, Disposition, JournalDays, Moment, Policy, Purposes, ReferralTimes,
    Role, Roles, Routing, Rule, Text, Triage,
};
use std::fmt;

/// The share of patients who consent to care at another institution. Emergency patients may go to
/// any institution in every mode, as the General Health Law requires (LGS art. 55), so the modes
/// differ only in the effect of consent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ExchangeMode {
    /// No patient consents: except in emergencies, each institution treats only its own patients.
    Alone,
    /// This many patients per thousand consent.
    Consent(u16),
    /// All patients consent.
    All,
}

/// The modes that are compared, in report order.
pub const EXCHANGE_MODES: [ExchangeMode; 5] = [
    ExchangeMode::Alone,
    ExchangeMode::Consent(300),
    ExchangeMode::Consent(600),
    ExchangeMode::Consent(900),
    ExchangeMode::All,
];

impl ExchangeMode {
    /// Returns the number of patients per thousand who consent.
    #[must_use]
    pub const fn permille(self) -> u16 {
        match self {
            Self::Alone => 0,
            Self::Consent(permille) => permille,
            Self::All => 1_000,
        }
    }

    /// Returns a short name for CSV output.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::Alone => "alone",
            Self::Consent(300) => "consent-30",
            Self::Consent(600) => "consent-60",
            Self::Consent(_) => "consent-90",
            Self::All => "all",
        }
    }

    /// Returns the simulation's policy: consent and emergency are the legal bases, and patients are
    /// not asked for consent at booking time.
    #[must_use]
    pub fn policy() -> Policy {
        let rule = |basis, actions| Rule {
            basis,
            actions,
            purposes: Purposes::BASE,
            from: Moment::ZERO,
            until: Moment::MAX,
        };
        let urgent = Actions(Action::Hold as u8 | Action::Book as u8 | Action::Receive as u8);
        Policy {
            source: Text::new("Simulacro").expect("a short text"),
            rules: vec![rule(BasisKind::Consent, Actions::ALL), rule(BasisKind::Emergency, urgent)],
            unaffiliated: None,
            person_required: Moment::ZERO,
            emergency: Triage::Orange,
            answer_seconds: 900,
            decide_seconds: 86_400,
            default_disposition: Disposition::Keep,
            justify_seconds: 72 * 3_600,
            order_roles: Roles(1 << Role::Operator as u8),
            credential_days: 1_826,
            cohorts: Vec::new(),
            routing: Routing::standard(),
            referral: ReferralTimes::standard().into(),
            journal_days: JournalDays(0),
            capabilities: None,
            pathways: None,
            ended_consent_days: None,
            enforce_jobs: None,
            overdue_seconds: None,
            evidence: None,
            feeders: None,
            details_days: None,
        }
    }
}

impl fmt::Display for ExchangeMode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Alone => f.write_str("no exchange"),
            Self::Consent(permille) => write!(f, "{} % consent", permille / 10),
            Self::All => f.write_str("all consent"),
        }
    }
}
