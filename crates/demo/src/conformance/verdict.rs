//! Compares the cluster's record of the ward with its bookings, and says what the client got wrong.

use super::ward::{BEDS, Booking};
use api::v1::Capacity;
use i18n::{Texts, t};
use std::cmp::Ordering;

/// A mistake of the client.
#[derive(Debug, PartialEq, Eq)]
pub enum Fault {
    /// Its process ended, with this status.
    Exited(String),
    /// The cluster has accepted no report from it.
    NoReport,
    /// It reports another number of beds than the ward has.
    OtherBeds { beds: u64 },
    /// Its report claims to include more bookings than it has beds for.
    BedOfferedAgain { included: usize, taken: u32 },
    /// No report mentions this booking.
    LostBooking { name: String, number: u64, through: u64 },
    /// It has set aside more beds than the bookings that its report includes.
    CountedTwice { included: usize, taken: u32 },
    /// It still keeps a bed for this cancelled booking.
    MissedCancellation { name: String },
}

impl Fault {
    /// Returns the mistake that the ward's record shows. `cancelled` is the booking that the
    /// current step cancelled.
    pub fn find(ward: &Capacity, live: &[Booking], cancelled: Option<&Booking>) -> Option<Self> {
        // The check's own count has the sequence number 0.
        let (1.., Some(beds), Some(reported)) = (ward.sequence, ward.beds, ward.reported_available)
        else {
            return Some(Self::NoReport);
        };
        let physical = [beds.free, beds.occupied, beds.dirty, beds.cleaning, beds.out_of_order];
        let beds = physical.into_iter().map(u64::from).sum();
        if beds != u64::from(BEDS) {
            return Some(Self::OtherBeds { beds });
        }

        let through = ward.accounted_through;
        let is_included =
            |it: &&Booking| it.number <= through && !ward.exceptions.contains(&it.number);
        let included = live.iter().filter(is_included).count();
        let taken = BEDS.saturating_sub(reported);
        match ((ward.available as usize + live.len()).cmp(&(BEDS as usize)), cancelled) {
            (Ordering::Greater, _) => Some(Self::BedOfferedAgain { included, taken }),
            (Ordering::Less, Some(booking)) => {
                Some(Self::MissedCancellation { name: booking.name.clone() })
            }
            (Ordering::Less, None) => Some(Self::CountedTwice { included, taken }),
            (Ordering::Equal, _) => {
                let Booking { name, number, .. } = live.iter().find(|it| it.number > through)?;
                Some(Self::LostBooking { name: name.clone(), number: *number, through })
            }
        }
    }

    /// Whether a later report cannot make up for the mistake. A bed that is offered again for only
    /// a moment can be booked twice in that moment.
    pub const fn is_final(&self) -> bool {
        matches!(self, Self::Exited(_) | Self::BedOfferedAgain { .. })
    }

    /// Describes the mistake and its remedy.
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Exited(status) => t!("conformance-exited", status),
            Self::NoReport => t!("conformance-no-report").into(),
            Self::OtherBeds { beds } => t!("conformance-other-beds", beds, expected = BEDS),
            Self::BedOfferedAgain { included, taken } => {
                t!("conformance-offered-again", included, taken)
            }
            Self::LostBooking { name, number, through } => {
                t!("conformance-lost-booking", name, number, through)
            }
            Self::CountedTwice { included, taken } => {
                t!("conformance-counted-twice", included, taken)
            }
            Self::MissedCancellation { name } => t!("conformance-missed-cancellation", name),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::v1::BedCount;

    fn booking(number: u64) -> Booking {
        Booking { name: format!("bookings/{number}"), number, fencing: 0 }
    }

    /// Returns the record of a ward whose bookings 2 and 3 are live, after this report.
    fn after(reported: u32, accounted_through: u64, exceptions: &[u64]) -> Capacity {
        let is_missing = |number: &u64| *number > accounted_through || exceptions.contains(number);
        Capacity {
            sequence: 1,
            beds: Some(BedCount { free: BEDS, ..Default::default() }),
            reported_available: Some(reported),
            available: reported - [2, 3].into_iter().filter(is_missing).count() as u32,
            accounted_through,
            exceptions: exceptions.to_vec(),
            ..Default::default()
        }
    }

    #[test]
    fn each_wrong_report_is_named_for_its_mistake() {
        let live = [booking(2), booking(3)];
        let lost = Fault::LostBooking { name: "bookings/3".into(), number: 3, through: 2 };
        let small = BedCount { free: 8, ..Default::default() };
        for (ward, expected) in [
            (after(8, 3, &[]), None),
            (after(9, 3, &[3]), None),
            (after(10, 3, &[1, 2, 3]), None),
            (after(9, 2, &[]), Some(lost)),
            (after(9, 3, &[]), Some(Fault::BedOfferedAgain { included: 2, taken: 1 })),
            (after(8, 0, &[]), Some(Fault::CountedTwice { included: 0, taken: 2 })),
            (after(8, 3, &[3]), Some(Fault::CountedTwice { included: 1, taken: 2 })),
            (Capacity { sequence: 0, ..after(10, 0, &[]) }, Some(Fault::NoReport)),
            (
                Capacity { beds: Some(small), ..after(8, 3, &[]) },
                Some(Fault::OtherBeds { beds: 8 }),
            ),
        ] {
            assert_eq!(Fault::find(&ward, &live, None), expected, "{ward:?}");
        }
    }

    #[test]
    fn cancelled_bed_is_freed_by_a_report_or_an_acknowledgement() {
        let find = |ward| Fault::find(&ward, &[booking(2), booking(3)], Some(&booking(1)));
        let missed = Fault::MissedCancellation { name: "bookings/1".into() };
        assert_eq!(find(after(7, 3, &[])), Some(missed));
        assert_eq!(find(after(8, 3, &[])), None);
        assert_eq!(find(Capacity { available: 8, ..after(7, 3, &[]) }), None);
    }
}
