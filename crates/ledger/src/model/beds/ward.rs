//! The beds of one service: the ward's report, the commitments that cupo has granted, and the
//! remaining availability.
//!
//! The reconciliation arithmetic is kept here, separate from the operations that use it: *available
//! = beds reported free − reported beds beyond the confirmed total − live commitments that the
//! report does not include*.

use crate::collections::derived::Derived;
use crate::model::beds::board::Board;
use crate::model::commitment::{Commitment, Status};
use crate::model::ids::CommitmentId;
use crate::model::moment::Moment;
use crate::model::prehashed::Prehashed;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;

/// A service's registered number of beds. The published catalogue has no bed counts, so the number
/// comes from an import or a first report, and an operator confirms it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub enum Registered {
    /// The service's number of beds is not known yet.
    #[default]
    Unknown,
    /// The number of beds comes from an import or the ward's first report. No beds can be booked
    /// until an operator confirms it.
    Proposed(u32),
    /// Confirmed by an operator, or set by the facility and plausible. If the ward reports more
    /// beds than this, the extra beds cannot be booked.
    Confirmed(u32),
}

/// The number of beds that a facility's staff have set since an operator last confirmed one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct StatedBeds {
    /// The staff's number.
    pub beds: u32,
    /// The operator's number, or 0. Increases are measured from it, so that small steps add up.
    pub approved: u32,
}

/// Bed counts in two groups: by physical state and by usability. Each group sums to the total
/// number of beds. HL7 v2 table 0116 (bed status) mixes both groups in one code set.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel,
)]
pub struct BedCount {
    /// Physically free.
    pub free: u32,
    /// Occupied by a patient (HL7 v2 table 0116, bed status `O`).
    pub occupied: u32,
    /// Vacated, but not yet cleaned (HL7 v2 table 0116, bed status `K`).
    pub dirty: u32,
    /// Being cleaned (HL7 v2 table 0116, bed status `H`).
    pub cleaning: u32,
    /// Broken or removed.
    pub out_of_order: u32,
    /// Beds that are in service and can be used for patients.
    pub open: u32,
    /// Not usable, for example for lack of staff or oxygen, building work, or a neighbour in
    /// isolation.
    pub blocked: u32,
    /// Reserve beds that the ward opens only during a surge in demand.
    pub surge: u32,
    /// Closed (HL7 v2 table 0116, bed status `C`).
    pub closed: u32,
}

impl BedCount {
    /// Returns the sum of the counts by physical state.
    #[must_use]
    pub fn physical_total(&self) -> u64 {
        [self.free, self.occupied, self.dirty, self.cleaning, self.out_of_order]
            .into_iter()
            .map(u64::from)
            .sum()
    }

    /// Returns the sum of the counts by usability.
    #[must_use]
    pub fn usable_total(&self) -> u64 {
        [self.open, self.blocked, self.surge, self.closed].into_iter().map(u64::from).sum()
    }
}

/// A ward's report of its beds.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct WardReport {
    /// The report's sequence number, which increases with each report.
    pub sequence: u64,
    /// The bed counts.
    pub beds: BedCount,
    /// Beds that the ward considers both free and usable.
    pub available: u32,
    /// The report includes every commitment up to this number, except for `exceptions`.
    pub accounted_through: u64,
    /// Commitment numbers up to `accounted_through` that the report does not include.
    pub exceptions: BTreeSet<u64>,
    /// Set only for a manual bed count, which does not say which commitments it includes. It holds
    /// the `accounted_through` of the last regular report, which is the lowest value that the next
    /// regular report may have.
    #[added]
    pub reported_through: Option<u64>,
}

impl WardReport {
    /// Whether `other` has the same bed counts and includes the same commitments as this report.
    #[must_use]
    pub fn has_same_counts(&self, other: &Self) -> bool {
        self.beds == other.beds
            && self.available == other.available
            && self.accounted_through == other.accounted_through
            && self.exceptions == other.exceptions
    }

    /// Whether this is a manual count.
    pub(crate) const fn is_manual(&self) -> bool {
        self.reported_through.is_some()
    }

    /// Returns the lowest `accounted_through` that the next report may have.
    #[must_use]
    pub fn min_accounted_through(&self) -> u64 {
        self.reported_through.unwrap_or(self.accounted_through)
    }

    /// Whether the report includes the commitment with this number.
    #[must_use]
    pub fn accounts_for(&self, number: u64) -> bool {
        number <= self.accounted_through && !self.exceptions.contains(&number)
    }
}

/// A ward report that claims more beds than are registered. Operators are shown the claim, and the
/// extra beds cannot be booked until an operator confirms them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct ExcessClaim {
    /// The number of beds that the ward reported.
    pub beds: u32,
    /// The sequence number of the report.
    pub sequence: u64,
    /// The time of the report.
    pub at: Moment,
}

/// The beds of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Ward {
    /// The registered number of beds.
    pub registered: Registered,
    /// The ward's latest report. Reported beds beyond the confirmed number cannot be booked: see
    /// [`Ward::gross_free_beds`].
    pub report: Option<WardReport>,
    /// The latest report's bed total, if it exceeded the registered number.
    pub claim: Option<ExcessClaim>,
    /// When the ward last sent fresh information: a changed report, a manual count or a heartbeat.
    /// A report that repeats the previous numbers is fresh only if the beds were recounted.
    /// [`Moment::ZERO`] before the first report and after the service is closed.
    pub last_heard: Moment,
    /// The time at which the beds were last counted. If the report gave no such time, the time at
    /// which the report arrived.
    #[added]
    pub counted: Option<Moment>,
    /// The number of beds whose commitments ended after the latest report and that the ward has
    /// acknowledged as free again.
    pub returned: u32,
    /// Commitments included in the report that have since ended, and whose beds the ward has not
    /// yet acknowledged as free.
    pub awaiting_return: BTreeSet<u64>,
    /// The number of this ward's newest commitment. Numbers start at 1 and have no gaps.
    pub last_number: u64,
    /// The value of `last_number` when a fresh report last showed spare capacity. Spare capacity
    /// proves that every commitment up to this number has a bed, even those that were granted while
    /// the ward was full.
    #[added]
    pub placed_through: Option<u64>,
    /// The number of patients whose recorded arrival contradicts the latest report; unset if zero.
    #[added]
    pub contradicted: Option<u32>,
    /// The beds one by one, if the ward reports them.
    #[added]
    pub board: Option<Prehashed<Board>>,
    /// The number of beds that the facility's staff have set.
    #[added]
    pub stated: Option<StatedBeds>,
    /// The latest count time that was ahead of the cluster's clock, and so is capped in `counted`.
    #[added]
    pub dated_ahead: Option<Moment>,
    /// The live commitments, keyed by their number in this ward.
    pub live: Derived<Arc<BTreeMap<u64, CommitmentId>>>,
    /// The number of live commitments that the report does not include.
    pub unaccounted: Derived<u32>,
}

impl Ward {
    /// Whether the latest report includes this commitment; `false` without a report.
    #[must_use]
    pub fn accounts_for(&self, number: u64) -> bool {
        self.report.as_ref().is_some_and(|s| s.accounts_for(number))
    }

    /// Returns the latest report if it is still valid. Closing the service invalidates the report,
    /// but its `sequence` and `accounted_through` are retained, so that a delayed older report is
    /// not accepted after reopening.
    #[must_use]
    pub fn current_report(&self) -> Option<&WardReport> {
        if self.last_heard > Moment::ZERO { self.report.as_ref() } else { None }
    }

    /// Whether the ward reports that it has no bed in service. A full ward is in service.
    #[must_use]
    pub fn is_out_of_service(&self) -> bool {
        self.current_report().is_some_and(|WardReport { beds, available, .. }| {
            // The counts do not say which beds are out of order. Assume that they are the open
            // ones, unless the ward is using beds.
            let is_using_beds = beds.occupied + beds.dirty + beds.cleaning > 0;
            let in_service = if is_using_beds {
                beds.open + beds.surge
            } else {
                beds.open.saturating_sub(beds.out_of_order)
            };
            *available == 0 && in_service == 0
        })
    }

    /// Invalidates the latest report, and removes its board.
    pub(crate) fn invalidate_report(&mut self) {
        self.last_heard = Moment::ZERO;
        self.board = None;
    }

    /// Returns the time of the last known bed count.
    #[must_use]
    pub fn last_counted(&self) -> Moment {
        self.counted.unwrap_or(self.last_heard)
    }

    /// Returns the time that a new count must reach: that of the last count, by its own clock.
    pub(crate) fn last_count_dated(&self) -> Moment {
        self.dated_ahead.map_or(self.last_counted(), |ahead| ahead.max(self.last_counted()))
    }

    /// Remembers the time that an accepted count stated, for as long as it is later than `counted`.
    pub(crate) fn note_stated_time(&mut self, stated: Option<Moment>) {
        let latest = self.dated_ahead.max(stated);
        self.dated_ahead = latest.filter(|time| *time > self.last_counted());
    }

    /// Returns the number of free beds, before the commitments that the report does not include are
    /// subtracted. That is the beds reported as available, plus those acknowledged as free since,
    /// minus those beyond the confirmed total. Unconfirmed beds are conservatively assumed to be
    /// free ones.
    #[must_use]
    pub fn gross_free_beds(&self) -> u32 {
        let (Registered::Confirmed(beds), Some(report)) = (self.registered, self.current_report())
        else {
            return 0;
        };
        let free = report.available.saturating_add(self.returned);
        let unconfirmed = report.beds.physical_total().saturating_sub(beds.into());
        free.saturating_sub(u32::try_from(unconfirmed).unwrap_or(u32::MAX))
    }

    /// Returns the number of beds that can be held or booked now.
    #[must_use]
    pub fn available(&self) -> u32 {
        self.gross_free_beds().saturating_sub(*self.unaccounted)
    }

    /// Returns the occupancy in thousandths of the confirmed beds.
    #[must_use]
    pub fn load_permille(&self) -> u16 {
        let Registered::Confirmed(beds) = self.registered else { return 0 };
        let taken = beds.saturating_sub(self.available());
        u16::try_from(u64::from(taken) * 1_000 / u64::from(beds.max(1))).unwrap_or(1_000)
    }

    /// Returns the number of commitments without a bed: those that the ward's report does not
    /// include, minus its free beds. The ward is *overcommitted* if the result is above zero.
    #[must_use]
    pub fn overcommitted_beds(&self) -> u32 {
        self.unaccounted.saturating_sub(self.gross_free_beds())
    }

    /// Returns the number of beds that staff have set, if it awaits an operator's confirmation.
    #[must_use]
    pub fn requested_beds(&self) -> Option<u32> {
        self.stated.map(|stated| stated.beds).filter(|beds| *beds != self.confirmed_beds())
    }

    /// Returns the confirmed number of beds, or 0.
    pub(crate) const fn confirmed_beds(&self) -> u32 {
        match self.registered {
            Registered::Confirmed(beds) => beds,
            Registered::Unknown | Registered::Proposed(_) => 0,
        }
    }

    /// Returns the number of beds that an operator last confirmed, or 0.
    pub(crate) fn approved_beds(&self) -> u32 {
        self.stated.map_or(self.confirmed_beds(), |stated| stated.approved)
    }

    /// Records the staff's number of beds, which takes effect only if it is plausible.
    pub(crate) fn state_beds(&mut self, beds: u32, is_plausible: bool) {
        let approved = self.approved_beds();
        if is_plausible {
            self.confirm_capacity(beds);
        } else if self.confirmed_beds() == 0 {
            self.registered = Registered::Proposed(beds);
        }
        self.stated = Some(StatedBeds { beds, approved });
    }

    /// Sets the number of beds confirmed by an operator.
    pub(crate) fn confirm_capacity(&mut self, beds: u32) {
        self.stated = None;
        self.registered = Registered::Confirmed(beds);
        self.claim = self.claim.filter(|claim| claim.beds > beds);
    }

    /// Counts the patients whose arrival status in the ledger contradicts the ward's report. Either
    /// the patient is recorded as arrived, but the report omits them or shows no occupied bed for
    /// them; or the patient is overdue, but the report shows their bed as occupied. A bed set aside
    /// for an overdue patient is reported as free but not available, which is no contradiction.
    pub(crate) fn count_contradictions<'a>(
        &self,
        lookup: impl Fn(CommitmentId) -> Option<&'a Commitment>,
    ) -> u32 {
        let Some(report) = &self.report else { return 0 };
        let mut arrived = 0_u32;
        let mut arrived_unreported = 0_u32;
        let mut late = 0_u32;
        for (number, id) in self.live.iter() {
            let Some(commitment) = lookup(*id) else { continue };
            match (commitment.status, report.accounts_for(*number)) {
                (Status::Arrived, true) => arrived += 1,
                (Status::Arrived, false) => arrived_unreported += 1,
                (Status::Booked, true) if commitment.overdue => late += 1,
                _ => {}
            }
        }
        let occupied = report.beds.occupied;
        let set_aside = report.beds.free.saturating_sub(report.available);
        let admitted_unrecorded =
            late.saturating_sub(set_aside).min(occupied.saturating_sub(arrived));
        arrived_unreported + arrived.saturating_sub(occupied) + admitted_unrecorded
    }

    /// Counts the live commitments that the report does not include.
    #[must_use]
    pub fn count_unreported_commitments(&self) -> u32 {
        let count = self.live.keys().filter(|number| !self.accounts_for(**number)).count();
        u32::try_from(count).unwrap_or(u32::MAX)
    }
}
