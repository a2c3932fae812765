//! The beds of one service: what the ward says, what cupo has given away, and what is left.
//!
//! The arithmetic of reconciliation lives here, apart from the commands that use it:
//! *available = what the ward counted free − beds that nobody vouches for − live commitments that
//! count does not yet know of*.

use crate::collections::derived::Derived;
use crate::model::added::Added;
use crate::model::commitment::{Commitment, Status};
use crate::model::ids::CommitmentId;
use crate::model::moment::Moment;
use alloc::collections::BTreeMap;
use alloc::collections::BTreeSet;
use alloc::sync::Arc;

/// How many beds a service has, as far as anybody vouches for it. The published catalogue has no
/// bed counts, so the number comes from an import or a first report, and an operator confirms it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub enum Registered {
    /// Nobody has said.
    #[default]
    Unknown,
    /// An import or a first report says so; nothing is granted on its word.
    Proposed(u32),
    /// An operator confirmed it; what a report claims beyond it is not granted.
    Confirmed(u32),
}

/// A count of beds on its two axes; each sums to the beds there are (HL7 v2 table 0116 mixes them).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct BedCount {
    /// Physically free.
    pub free: u32,
    /// With a patient in it (0116: O).
    pub occupied: u32,
    /// Left by a patient, not yet cleaned (K).
    pub dirty: u32,
    /// Being cleaned (H).
    pub cleaning: u32,
    /// Broken or away.
    pub out_of_order: u32,
    /// May be used.
    pub open: u32,
    /// May not: no staff, no oxygen, works, a neighbour in isolation.
    pub blocked: u32,
    /// Would be opened only in a surge.
    pub surge: u32,
    /// Closed (C).
    pub closed: u32,
}

impl BedCount {
    /// All beds by their physical state.
    #[must_use]
    pub fn physical_total(&self) -> u64 {
        [self.free, self.occupied, self.dirty, self.cleaning, self.out_of_order]
            .into_iter()
            .map(u64::from)
            .sum()
    }

    /// All beds by whether they may be used.
    #[must_use]
    pub fn usable_total(&self) -> u64 {
        [self.open, self.blocked, self.surge, self.closed].into_iter().map(u64::from).sum()
    }
}

/// What a ward said.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Statement {
    /// The number of the report; a later one has a greater number.
    pub sequence: u64,
    /// The beds on both axes.
    pub beds: BedCount,
    /// Places that are free *and* usable, as the ward sees them.
    pub available: u32,
    /// The statement accounts for every commitment numbered up to this …
    pub accounted_through: u64,
    /// … except these.
    pub exceptions: BTreeSet<u64>,
    /// Of a count by somebody who knows no such numbers: up to which commitment the last report
    /// accounted, from where the next one may go on.
    pub reported_through: Added<u64>,
}

impl Statement {
    /// Whether another report repeats this one's numbers, be they looked at again or only copied.
    #[must_use]
    pub fn says_the_same(&self, other: &Self) -> bool {
        self.beds == other.beds
            && self.available == other.available
            && self.accounted_through == other.accounted_through
            && self.exceptions == other.exceptions
    }

    /// Up to which commitment the next report must account at least.
    #[must_use]
    pub fn watermark(&self) -> u64 {
        self.reported_through.0.unwrap_or(self.accounted_through)
    }

    /// Whether the ward had this commitment in mind when it counted.
    #[must_use]
    pub fn accounts_for(&self, number: u64) -> bool {
        number <= self.accounted_through && !self.exceptions.contains(&number)
    }
}

/// A claim of more beds than are registered: shown to operators, and nothing is granted on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Claim {
    /// Beds claimed.
    pub beds: u32,
    /// The report that claimed them.
    pub sequence: u64,
    /// When.
    pub at: Moment,
}

/// The beds of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Ward {
    /// How many beds there are.
    pub registered: Registered,
    /// The last report. Of more beds than are confirmed it offers fewer: see [`Ward::offered`].
    pub statement: Option<Statement>,
    /// What the last report claimed, when it was too much.
    pub claim: Option<Claim>,
    /// When the facility last had news: a changed report, a count, or a heartbeat. A repeated
    /// number is not news, unless it was counted again. [`Moment::ZERO`] before the first report,
    /// and from when the service is closed.
    pub heard: Moment,
    /// When its beds were counted last; where nobody said, when the report came.
    pub counted: Added<Moment>,
    /// Places given back by acknowledgement since the statement.
    pub returned: u32,
    /// Commitments that the statement accounts for, that ended since, and whose place the ward has
    /// not yet said to be free.
    pub awaiting_return: BTreeSet<u64>,
    /// The number of the newest commitment here; numbers are dense, from 1.
    pub last_number: u64,
    /// The number of the newest commitment when a report last brought news of room to spare: all
    /// up to it have a bed, also those that were sent beyond the beds there were.
    pub eased_through: Added<u64>,
    /// Patients of whom the last report says other than what was said of their arrival; none where
    /// there is nobody.
    pub contradicted: Added<u32>,
    /// Live commitments by their number here.
    pub live: Derived<Arc<BTreeMap<u64, CommitmentId>>>,
    /// How many of them the statement does not account for.
    pub unaccounted: Derived<u32>,
}

impl Ward {
    /// Whether the statement accounts for this commitment; without one nothing is.
    #[must_use]
    pub fn accounts_for(&self, number: u64) -> bool {
        self.statement.as_ref().is_some_and(|s| s.accounts_for(number))
    }

    /// What the ward said, while it counts: what it said before its service was closed does not,
    /// but its number and watermark stay, so that no older report that was delayed on its way is
    /// believed once the service is open again.
    #[must_use]
    pub fn word(&self) -> Option<&Statement> {
        self.statement.as_ref().filter(|_| self.heard > Moment::ZERO)
    }

    /// When its beds were counted last, as far as is known.
    #[must_use]
    pub fn last_counted(&self) -> Moment {
        self.counted.0.unwrap_or(self.heard)
    }

    /// Places the ward's own words leave, before what it does not know of: what it counted, and
    /// what it gave back since, less the beds it speaks of and nobody vouches for. Which of its
    /// beds those are is not known, so they are taken to be among the free ones.
    #[must_use]
    pub fn offered(&self) -> u32 {
        let (Registered::Confirmed(beds), Some(said)) = (self.registered, self.word()) else {
            return 0;
        };
        let free = said.available.saturating_add(self.returned);
        let beyond = said.beds.physical_total().saturating_sub(beds.into());
        free.saturating_sub(u32::try_from(beyond).unwrap_or(u32::MAX))
    }

    /// Places that may be granted now.
    #[must_use]
    pub fn available(&self) -> u32 {
        self.offered().saturating_sub(*self.unaccounted)
    }

    /// How full it is, in thousandths of the beds that an operator vouches for.
    #[must_use]
    pub fn load_permille(&self) -> u16 {
        let Registered::Confirmed(beds) = self.registered else { return 0 };
        let taken = beds.saturating_sub(self.available());
        u16::try_from(u64::from(taken) * 1_000 / u64::from(beds.max(1))).unwrap_or(1_000)
    }

    /// Commitments for which there is no room any more: *overcommitted* when above zero.
    #[must_use]
    pub fn overcommitted(&self) -> u32 {
        self.unaccounted.saturating_sub(self.offered())
    }

    /// An operator vouches for this many beds.
    pub(crate) fn confirm(&mut self, beds: u32) {
        self.registered = Registered::Confirmed(beds);
        self.claim = self.claim.filter(|claim| claim.beds > beds);
    }

    /// Patients on whom the ward's report and what was said of their arrival disagree: who is there
    /// and is not counted, or lies in no bed that is taken; and who is in one, by its count,
    /// although nobody said that they came. A bed that is set aside for somebody late is no
    /// contradiction: it is free, and not available.
    pub(crate) fn contradictions<'a>(
        &self,
        known: impl Fn(CommitmentId) -> Option<&'a Commitment>,
    ) -> u32 {
        let Some(said) = &self.statement else { return 0 };
        let (mut there, mut astray, mut late) = (0_u32, 0_u32, 0_u32);
        for (number, id) in self.live.iter() {
            let Some(one) = known(*id) else { continue };
            match (one.status, said.accounts_for(*number)) {
                (Status::Arrived, true) => there += 1,
                (Status::Arrived, false) => astray += 1,
                (Status::Booked, true) if one.overdue => late += 1,
                _ => {}
            }
        }
        let occupied = said.beds.occupied;
        let set_aside = said.beds.free.saturating_sub(said.available);
        let taken_in = late.saturating_sub(set_aside).min(occupied.saturating_sub(there));
        astray + there.saturating_sub(occupied) + taken_in
    }

    /// How many live commitments a statement would not account for.
    #[must_use]
    pub fn count_unaccounted(&self) -> u32 {
        let count = self.live.keys().filter(|number| !self.accounts_for(**number)).count();
        u32::try_from(count).unwrap_or(u32::MAX)
    }
}
