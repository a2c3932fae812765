//! Which of a ward's counts is the newest, whatever the order in which they arrive.
//!
//! Counts are ordered by the times that they state, so that a delayed count cannot reopen a full
//! ward. The cost is that a count from a source with a slow clock loses to a recent count from
//! another source.

use crate::limits::BED_COUNT_SKEW_SECONDS;
use crate::model::{BedCount, Feature, Moment, Ward, WardReport};
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use core::cmp::Ordering;

/// What a count says, as far as its precedence depends on it.
#[derive(Clone, Copy)]
pub(super) enum Count {
    /// A numbered report. The caller has checked that its sequence number is the highest.
    Numbered { available: u32 },
    /// A manual count.
    Manual { available: u32, beds: BedCount },
    /// A confirmation that nothing has changed.
    Unchanged,
}

impl Count {
    /// Rejects a count that is too far in the future, or that the ward's last count supersedes.
    pub(super) fn check_time(
        self,
        context: &ApplyContext<'_>,
        ward: &Ward,
        counted: Moment,
    ) -> Result<(), Rejection> {
        let now = context.moment;
        let (last, is_outdated) = if context.state.level.supports(Feature::OrderedCounts) {
            (ward.last_count_dated(), !self.supersedes(ward, counted, now))
        } else {
            let last = ward.last_counted();
            (last, counted.plus_seconds(BED_COUNT_SKEW_SECONDS) < last)
        };

        let is_ahead = counted > now.plus_seconds(BED_COUNT_SKEW_SECONDS);
        if is_ahead || counted == Moment::ZERO || is_outdated {
            return Err(Rejection::CountedOutside { from: last, until: now });
        }
        Ok(())
    }

    fn supersedes(self, ward: &Ward, counted: Moment, now: Moment) -> bool {
        let last = ward.current_report();
        match counted.cmp(&ward.last_count_dated()) {
            Ordering::Greater => true,
            Ordering::Equal => last.is_none_or(|last| self.wins_tie(last)),
            // If the last count was dated ahead, this one may be later and from a correct clock, or
            // earlier and from the same fast clock. Only fewer beds are safe in both cases.
            Ordering::Less => {
                (ward.last_counted()..=now).contains(&counted)
                    && last.is_none_or(|last| self.offers_no_more_than(last))
            }
        }
    }

    /// Orders counts of the same time. A numbered report wins, because it says which commitments it
    /// includes. Of two manual counts, the one with fewer available beds wins.
    fn wins_tie(self, last: &WardReport) -> bool {
        match self {
            Self::Numbered { .. } | Self::Unchanged => true,
            Self::Manual { available, beds } if last.is_manual() => {
                (available, beds) <= (last.available, last.beds)
            }
            Self::Manual { available, beds } => (available, beds) == (last.available, last.beds),
        }
    }

    const fn offers_no_more_than(self, last: &WardReport) -> bool {
        match self {
            Self::Numbered { available } | Self::Manual { available, .. } => {
                available <= last.available
            }
            Self::Unchanged => true,
        }
    }
}
