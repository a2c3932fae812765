//! The number of a ward's beds in each of six states. Staff move one bed from one state to another
//! by pressing a button.

use api::v1::{self, CommitmentStatus};
use i18n::{Message, t};
use ledger::limits::BEDS_PER_SERVICE_MAX;

/// The state of a bed. Each bed is in exactly one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BedState {
    Free,
    Occupied,
    Dirty,
    Cleaning,
    Blocked,
    OutOfOrder,
}

impl BedState {
    /// Every state, in the order of the form.
    pub const ALL: &[Self] =
        &[Self::Free, Self::Occupied, Self::Dirty, Self::Cleaning, Self::Blocked, Self::OutOfOrder];
}

impl From<BedState> for Message {
    fn from(state: BedState) -> Self {
        match state {
            BedState::Free => t!("web-ward-empty-beds"),
            BedState::Occupied => t!("web-ward-occupied"),
            BedState::Dirty => t!("web-ward-dirty"),
            BedState::Cleaning => t!("web-ward-being-cleaned"),
            BedState::Blocked => t!("web-ward-blocked"),
            BedState::OutOfOrder => t!("web-ward-out-order-2"),
        }
    }
}

/// The bed counts of one ward.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BedCounts {
    /// The number of beds in each [`BedState`].
    pub by_state: [u32; 6],
    /// Empty beds that the last report did not list as available, excluding the blocked ones.
    pub not_offered: u32,
    /// The number of patients who arrived since the last report, beyond the number of free beds in
    /// that report. It is unknown which beds these patients took, so `by_state` omits them, and no
    /// bed's state can be changed until the ward is recounted.
    pub unplaced_arrivals: u32,
    /// The number of admitted patients who have a booking. Their beds can be emptied only by
    /// discharging the booking, not with the buttons that move a bed.
    pub booked: u32,
    surge: u32,
    closed: u32,
}

/// Returns whether a ward's last report already accounts for this booking's patient.
pub fn is_in_last_report(ward: &v1::Capacity, booking: &v1::Commitment) -> bool {
    booking.number <= ward.accounted_through && !ward.exceptions.contains(&booking.number)
}

impl BedCounts {
    /// Builds the counts from the last report, moving a bed from free to occupied for each patient
    /// who arrived since. The cluster assumes that a new count includes all arrivals, so reporting
    /// those beds as free would offer them twice.
    pub fn from_report(ward: &v1::Capacity, bookings: &[v1::Commitment]) -> Self {
        let is_admitted = |entry: &&v1::Commitment| {
            entry.service == ward.name && entry.status() == CommitmentStatus::Arrived
        };
        let admitted = bookings.iter().filter(is_admitted);
        let arrived_since =
            admitted.clone().filter(|entry| !is_in_last_report(ward, entry)).count() as u32;
        let booked = admitted.count() as u32;
        let (Some(beds), Some(available)) = (ward.beds, ward.reported_available) else {
            return Self { booked, unplaced_arrivals: arrived_since, ..Self::default() };
        };

        let free = available.min(beds.free);
        let blocked = beds.blocked.min(beds.free - free);
        let left = free.saturating_sub(arrived_since);
        let occupied = beds.occupied + arrived_since.min(free);
        Self {
            by_state: [left, occupied, beds.dirty, beds.cleaning, blocked, beds.out_of_order],
            not_offered: beds.free - free - blocked,
            unplaced_arrivals: arrived_since.saturating_sub(free),
            booked,
            surge: beds.surge,
            closed: beds.closed,
        }
    }

    /// Returns the counts after a patient with a booking has left.
    pub fn after_discharge(self) -> Option<Self> {
        Self { booked: self.booked.checked_sub(1)?, ..self }
            .with_bed_moved(BedState::Occupied, BedState::Dirty)
    }

    /// Returns the counts with one bed moved to another state, or `None` if that is not possible.
    pub fn with_bed_moved(mut self, from: BedState, to: BedState) -> Option<Self> {
        self.by_state[from as usize] = self.by_state[from as usize].checked_sub(1)?;
        self.by_state[to as usize] += 1;
        (self.unplaced_arrivals == 0 && self.by_state[BedState::Occupied as usize] >= self.booked)
            .then_some(self)
    }

    /// Returns the counts after a full recount.
    pub const fn after_recount(self, by_state: [u32; 6]) -> Self {
        Self { by_state, not_offered: 0, unplaced_arrivals: 0, closed: 0, ..self }
    }

    /// Returns a token that identifies these counts. Forms carry it, so that a submission based on
    /// outdated numbers is detected.
    pub fn version_token(&self) -> String {
        let mut counts = self.by_state;
        counts[BedState::Occupied as usize] += self.unplaced_arrivals;
        counts.map(|beds| beds.to_string()).join("-")
    }

    /// Encodes all the counts that a new report would overwrite, so that
    /// [`BedCounts::restore_snapshot`] can bring them back for an undo.
    pub fn snapshot(&self) -> String {
        format!("{}-{}-{}-{}", self.version_token(), self.not_offered, self.surge, self.closed)
    }

    /// Returns the counts of a snapshot, or `None` if it is malformed or leaves an admitted patient
    /// without a bed.
    pub fn restore_snapshot(self, snapshot: &str) -> Option<Self> {
        let parse = |part: &str| part.parse().ok().filter(|beds| *beds <= BEDS_PER_SERVICE_MAX);
        let numbers: Vec<u32> = snapshot.split('-').map(parse).collect::<Option<_>>()?;
        let [by_state @ .., not_offered, surge, closed]: [u32; 9] = numbers.try_into().ok()?;
        (by_state[BedState::Occupied as usize] >= self.booked).then_some(Self {
            by_state,
            not_offered,
            surge,
            closed,
            ..self
        })
    }

    /// Returns the number of counted beds.
    pub fn total(&self) -> u32 {
        self.by_state.iter().sum::<u32>() + self.not_offered
    }

    /// Converts to a report: the bed counts and the number of available beds.
    pub fn report(&self) -> (v1::BedCount, u32) {
        let [available, occupied, dirty, cleaning, blocked, out_of_order] = self.by_state;
        let all = self.total();
        let closed = self.closed.min(all - blocked - available);
        let surge = self.surge.min(all - blocked - closed);
        let free = available + blocked + self.not_offered;
        let open = all - blocked - closed - surge;
        let beds = v1::BedCount {
            free,
            occupied,
            dirty,
            cleaning,
            out_of_order,
            open,
            blocked,
            surge,
            closed,
        };
        (beds, available)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ward(beds: v1::BedCount, available: u32) -> v1::Capacity {
        let beds = Some(beds);
        let reported_available = Some(available);
        v1::Capacity { beds, reported_available, ..Default::default() }
    }

    #[test]
    fn arrival_since_last_count_takes_a_free_bed() {
        let beds = v1::BedCount { free: 3, occupied: 2, open: 5, ..Default::default() };
        let ward = v1::Capacity { accounted_through: 2, exceptions: vec![1], ..ward(beds, 3) };
        let entry = |number, status: CommitmentStatus| v1::Commitment {
            number,
            status: status.into(),
            ..Default::default()
        };
        let mut all = [1, 2, 3].map(|number| entry(number, CommitmentStatus::Arrived)).to_vec();
        all.push(entry(4, CommitmentStatus::Booked));
        all.push(v1::Commitment {
            service: "another".into(),
            ..entry(9, CommitmentStatus::Arrived)
        });
        assert_eq!(BedCounts::from_report(&ward, &all).by_state, [1, 4, 0, 0, 0, 0]);

        // Three of the four occupants have a booking, and their beds are emptied only by
        // discharging that booking. So `with_bed_moved` can empty only one bed.
        let left = BedCounts::from_report(&ward, &all)
            .with_bed_moved(BedState::Occupied, BedState::Dirty)
            .unwrap();
        assert_eq!(left.with_bed_moved(BedState::Occupied, BedState::Dirty), None);
        assert_eq!(left.after_discharge().unwrap().by_state, [1, 2, 2, 0, 0, 0]);

        // One more patient arrives than there are free beds. That patient may be in the bed counted
        // as being cleaned, so that bed cannot be marked free.
        let ward = v1::Capacity { beds: Some(v1::BedCount { cleaning: 1, ..beds }), ..ward };
        all.extend([5, 6].map(|number| entry(number, CommitmentStatus::Arrived)));
        let count = BedCounts::from_report(&ward, &all);
        assert_eq!((count.by_state, count.unplaced_arrivals), ([0, 5, 0, 1, 0, 0], 1));
        assert_eq!(count.total(), 6, "an arrival adds no bed");
        let earlier = BedCounts::from_report(&ward, &all[..all.len() - 1]);
        assert_ne!(count.version_token(), earlier.version_token());
        assert_eq!(count.with_bed_moved(BedState::Cleaning, BedState::Free), None);
    }

    #[test]
    fn snapshot_restores_what_a_recount_replaced() {
        let free = 5;
        let occupied = 2;
        let open = 4;
        let surge = 2;
        let closed = 1;
        let beds = v1::BedCount { free, occupied, open, surge, closed, ..Default::default() };
        let before = BedCounts::from_report(&ward(beds, 2), &[]);
        let after = before.after_recount([9, 0, 0, 0, 0, 0]);
        assert_eq!(after.restore_snapshot(&before.snapshot()), Some(before));
        assert_eq!(BedCounts { booked: 3, ..after }.restore_snapshot(&before.snapshot()), None);
        for malformed in ["", "1-2-3", "1-1-1-1-1-1-1-1-x", "4294967295-1-1-1-1-1-1-1-1"] {
            assert_eq!(after.restore_snapshot(malformed), None, "{malformed}");
        }
    }

    #[test]
    fn every_move_gives_a_valid_report_that_round_trips() {
        let free = 5;
        let occupied = 2;
        let dirty = 1;
        let open = 4;
        let blocked = 1;
        let surge = 2;
        let closed = 1;
        let beds = v1::BedCount {
            free,
            occupied,
            dirty,
            open,
            blocked,
            surge,
            closed,
            ..Default::default()
        };
        let first = BedCounts::from_report(&ward(beds, 2), &[]);
        assert_eq!(first.report(), (beds, 2));
        assert_eq!(first.with_bed_moved(BedState::Cleaning, BedState::Free), None);
        for (from, to) in
            BedState::ALL.iter().flat_map(|from| BedState::ALL.iter().map(move |to| (from, to)))
        {
            for count in
                std::iter::successors(Some(first), |entry| entry.with_bed_moved(*from, *to)).take(4)
            {
                let (beds, available) = count.report();
                let ward_count = v1::WardCount {
                    beds: Some(beds),
                    available: Some(available),
                    ..Default::default()
                };
                let (read, _) =
                    api::convert::capacity::parse_ward_count(&ward_count).unwrap().unwrap();
                assert_eq!((read.first_failed_check(available), read.physical_total()), (None, 8));
                assert_eq!(
                    BedCounts::from_report(&ward(beds, available), &[]).by_state,
                    count.by_state
                );
            }
        }
    }
}
