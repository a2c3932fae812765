//! Why a place was offered and not another: what was known when it was decided.

use crate::limits::{DECISION_EXCLUDED_MAX, DECISION_ROWS_MAX};
use crate::model::added::Added;
use crate::model::ids::{PolicyVersion, ServiceId};
use crate::model::moment::{Moment, Revision};
use alloc::vec::Vec;

/// What a ranking saw and made of it, in whole numbers and without identity, so that years later
/// the same costs can be computed again from it. The ledger carries it and does not judge it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Decision {
    /// The revision of the view that was ranked.
    pub revision: Revision,
    /// The moment at which.
    pub moment: Moment,
    /// The version of the policy whose weights were used.
    pub policy: Option<PolicyVersion>,
    /// Whether only the way counted.
    pub emergency: bool,
    /// The candidates, best first.
    pub rows: Vec<Row>,
    /// How many services were left out, by reason, in the order of the reasons' numbers.
    pub excluded: Vec<Excluded>,
    /// The way within which was searched, in seconds of road; none for the whole nation.
    pub within_seconds: Added<u32>,
}

/// One candidate, and the parts of its cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Row {
    /// Which service.
    pub service: ServiceId,
    /// The straight line there, in metres.
    pub metres: u32,
    /// The way there, in seconds.
    pub way_seconds: u32,
    /// The wait until the place, in seconds.
    pub wait_seconds: u32,
    /// How full it is, in thousandths; isolation that nobody asked for counts as full.
    pub load_permille: u16,
    /// Seconds since it was last heard of.
    pub heard_seconds: u32,
    /// How often its word was broken, as far as it still counted.
    pub broken: u16,
    /// Beds it claims beyond what is registered, or has promised beyond what it has, and patients
    /// of whom its last report says other than what was said of their arrival.
    pub divergence: u32,
    /// Whether it is at another institution than the person's.
    pub crossing: bool,
    /// Whether the person is known there already.
    pub known: bool,
    /// What it all came to, in seconds of way.
    pub cost: u32,
}

/// How many services were left out for a reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Excluded {
    /// The reason, by the router's number.
    pub reason: u16,
    /// How many.
    pub count: u32,
}

impl Decision {
    /// Whether it is within its bounds, and says of each reason once how often.
    #[must_use]
    pub fn is_sound(&self) -> bool {
        self.rows.len() <= DECISION_ROWS_MAX
            && self.excluded.len() <= DECISION_EXCLUDED_MAX
            && self.excluded.is_sorted_by(|a, b| a.reason < b.reason)
    }
}
