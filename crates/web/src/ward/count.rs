//! A ward's beds counted in six states. A tap moves one bed between two of them.

use i18n::{Message, t};
use wire::v1::{self, CommitmentStatus};

/// The state of a bed. Each bed is in exactly one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Heap {
    Free,
    Occupied,
    Dirty,
    Cleaning,
    Blocked,
    Broken,
}

impl Heap {
    /// Every state, in the order of the form.
    pub const ALL: &[Self] =
        &[Self::Free, Self::Occupied, Self::Dirty, Self::Cleaning, Self::Blocked, Self::Broken];
}

impl From<Heap> for Message {
    fn from(heap: Heap) -> Self {
        match heap {
            Heap::Free => t!("web-ward-free"),
            Heap::Occupied => t!("web-ward-occupied"),
            Heap::Dirty => t!("web-ward-dirty"),
            Heap::Cleaning => t!("web-ward-being-cleaned"),
            Heap::Blocked => t!("web-ward-blocked"),
            Heap::Broken => t!("web-ward-out-order"),
        }
    }
}

/// The bed counts of one ward.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    /// The number of beds in each [`Heap`].
    pub heaps: [u32; 6],
    /// Empty beds that the last report did not offer, other than blocked ones.
    pub aside: u32,
    /// Patients who arrived since the last report and found no free bed. Their beds are unknown, so
    /// no bed can be moved until a recount.
    pub unplaced: u32,
    /// Admitted patients with a booking. A tap cannot empty their beds.
    pub booked: u32,
    surge: u32,
    closed: u32,
}

/// Returns whether a ward's last report includes a booking.
pub fn is_counted(ward: &v1::Capacity, booking: &v1::Commitment) -> bool {
    booking.number <= ward.accounted_through && !ward.exceptions.contains(&booking.number)
}

impl Count {
    /// Builds the counts from the last report, with patients who arrived since then as occupied. A
    /// new count includes all arrivals, so leaving their beds free would offer them twice.
    pub fn of(ward: &v1::Capacity, bookings: &[v1::Commitment]) -> Self {
        let beds = ward.beds.unwrap_or_default();
        let free = ward.reported_available.unwrap_or_default().min(beds.free);
        let blocked = beds.blocked.min(beds.free - free);
        let is_here = |one: &&v1::Commitment| {
            one.service == ward.name && one.status() == CommitmentStatus::Arrived
        };
        let here = bookings.iter().filter(is_here);
        let since = here.clone().filter(|one| !is_counted(ward, one)).count() as u32;
        let (left, occupied) = (free.saturating_sub(since), beds.occupied + since);
        Self {
            heaps: [left, occupied, beds.dirty, beds.cleaning, blocked, beds.out_of_order],
            aside: beds.free - free - blocked,
            unplaced: since.saturating_sub(free),
            booked: here.count() as u32,
            surge: beds.surge,
            closed: beds.closed,
        }
    }

    /// Returns the counts after a patient with a booking has left.
    pub fn vacated(self) -> Option<Self> {
        Self { booked: self.booked.checked_sub(1)?, ..self }.moved(Heap::Occupied, Heap::Dirty)
    }

    /// Returns the counts with one bed moved to another state, or `None` if that is not possible.
    pub fn moved(mut self, from: Heap, to: Heap) -> Option<Self> {
        self.heaps[from as usize] = self.heaps[from as usize].checked_sub(1)?;
        self.heaps[to as usize] += 1;
        (self.unplaced == 0 && self.heaps[Heap::Occupied as usize] >= self.booked).then_some(self)
    }

    /// Returns the counts after a full recount.
    pub const fn anew(self, heaps: [u32; 6]) -> Self {
        Self { heaps, aside: 0, closed: 0, ..self }
    }

    /// Returns a token of these counts, which forms carry to detect a tap on stale numbers.
    pub fn seen(&self) -> String {
        self.heaps.map(|beds| beds.to_string()).join("-")
    }

    /// Converts to a report: the bed counts and the number of available beds.
    pub fn report(&self) -> (v1::BedCount, u32) {
        let [available, occupied, dirty, cleaning, blocked, out_of_order] = self.heaps;
        let all = self.heaps.iter().sum::<u32>() + self.aside;
        let closed = self.closed.min(all - blocked - available);
        let surge = self.surge.min(all - blocked - closed);
        let (free, open) = (available + blocked + self.aside, all - blocked - closed - surge);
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
        let (beds, reported_available) = (Some(beds), Some(available));
        v1::Capacity { beds, reported_available, ..Default::default() }
    }

    #[test]
    fn arrival_since_last_count_takes_a_free_bed() {
        let beds = v1::BedCount { free: 3, occupied: 2, open: 5, ..Default::default() };
        let ward = v1::Capacity { accounted_through: 2, exceptions: vec![1], ..ward(beds, 3) };
        let one = |number, status: CommitmentStatus| v1::Commitment {
            number,
            status: status.into(),
            ..Default::default()
        };
        let mut all = [1, 2, 3].map(|number| one(number, CommitmentStatus::Arrived)).to_vec();
        all.push(one(4, CommitmentStatus::Booked));
        all.push(v1::Commitment { service: "another".into(), ..one(9, CommitmentStatus::Arrived) });
        assert_eq!(Count::of(&ward, &all).heaps, [1, 4, 0, 0, 0, 0]);

        // Three of the four have a booking and must be discharged through it.
        let left = Count::of(&ward, &all).moved(Heap::Occupied, Heap::Dirty).unwrap();
        assert_eq!(left.moved(Heap::Occupied, Heap::Dirty), None);
        assert_eq!(left.vacated().unwrap().heaps, [1, 2, 2, 0, 0, 0]);

        // One more arrival than free beds: the patient may be in the bed being cleaned.
        let ward = v1::Capacity { beds: Some(v1::BedCount { cleaning: 1, ..beds }), ..ward };
        all.extend([5, 6].map(|number| one(number, CommitmentStatus::Arrived)));
        let count = Count::of(&ward, &all);
        assert_eq!((count.heaps, count.unplaced), ([0, 6, 0, 1, 0, 0], 1));
        assert_eq!(count.moved(Heap::Cleaning, Heap::Free), None);
    }

    #[test]
    fn every_move_gives_a_valid_report_that_round_trips() {
        let (free, occupied, dirty, open, blocked, surge, closed) = (5, 2, 1, 4, 1, 2, 1);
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
        let first = Count::of(&ward(beds, 2), &[]);
        assert_eq!(first.report(), (beds, 2));
        assert_eq!(first.moved(Heap::Cleaning, Heap::Free), None);
        for (from, to) in
            Heap::ALL.iter().flat_map(|from| Heap::ALL.iter().map(move |to| (from, to)))
        {
            for count in std::iter::successors(Some(first), |one| one.moved(*from, *to)).take(4) {
                let (beds, available) = count.report();
                let said = v1::WardCount {
                    beds: Some(beds),
                    available: Some(available),
                    ..Default::default()
                };
                let (read, _) = wire::convert::capacity::counted(&said).unwrap().unwrap();
                assert_eq!((read.contradiction(available), read.physical_total()), (None, 8));
                assert_eq!(Count::of(&ward(beds, available), &[]).heaps, count.heaps);
            }
        }
    }
}
