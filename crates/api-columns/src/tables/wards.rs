//! Tables of a ward's beds. The table of counts can be used as the input file of a bed report.

use super::cells::{count_cell, nonzero_cell};
use super::labels::{self, enum_labels};
use super::times;
use crate::formats::Cell;
use crate::sheet;
use api::names::last_segment;
use api::v1;
use i18n::t;

sheet! {
    /// A table row for the last bed count of a ward, with its time in the facility's time zone.
    /// `cupo ward report` accepts the columns up to `available` as input.
    pub WARD ward(beds: &v1::Capacity, zone: &str) {
        let count = |extract: fn(&v1::BedCount) -> u32| {
            beds.beds.as_ref().map_or(Cell::Empty, |counted| Cell::Count(extract(counted).into()))
        };
        let facility = beds.name.split("/services/").next().unwrap_or_default();
        "clues" t!("column-ward-clues") => Cell::text(last_segment(facility));
        "service" t!("column-ward-service") => Cell::text(last_segment(&beds.name));
        "free" t!("column-ward-free") => count(|beds| beds.free);
        "occupied" t!("column-ward-occupied") => count(|beds| beds.occupied);
        "dirty" t!("column-ward-dirty") => count(|beds| beds.dirty);
        "cleaning" t!("column-ward-cleaning") => count(|beds| beds.cleaning);
        "out_of_order" t!("column-ward-out-of-order") => count(|beds| beds.out_of_order);
        "open" t!("column-ward-open") => count(|beds| beds.open);
        "blocked" t!("column-ward-blocked") => count(|beds| beds.blocked);
        "surge" t!("column-ward-surge") => count(|beds| beds.surge);
        "closed" t!("column-ward-closed") => count(|beds| beds.closed);
        "available" t!("column-ward-available") => count_cell(beds.reported_available);
        "bookable" t!("column-ward-bookable") => Cell::Count(beds.available.into());
        "committed" t!("column-ward-committed") => Cell::Count(beds.committed.into());
        "freshness" t!("column-ward-freshness") => labels::freshness(beds.freshness);
        "last_counted_time" t!("column-ward-last-counted-time") =>
            times::time(beds.counted_time.as_ref().or(beds.heard_time.as_ref()), zone);
    }
}

enum_labels! {
    /// Returns the label of a bed's state.
    bed_state(v1::BedState) {
        Unspecified: "unspecified", t!("word-bed-state-unknown");
        Free: "free", t!("word-bed-state-free");
        Occupied: "occupied", t!("word-bed-state-occupied");
        Dirty: "dirty", t!("word-bed-state-dirty");
        Cleaning: "cleaning", t!("word-bed-state-cleaning");
        Blocked: "blocked", t!("word-bed-state-blocked");
        Closed: "closed", t!("word-bed-state-closed");
        Unknown: "unknown", t!("word-bed-state-unknown");
    }
}

sheet! {
    /// A table row for one bed on a ward's board.
    pub BED bed(ward: &v1::Capacity, bed: &v1::Bed, booking: Option<u64>) {
        "service" t!("column-ward-service") => Cell::text(last_segment(&ward.name));
        "bed" t!("column-bed-label") => Cell::text(&bed.label);
        "state" t!("column-bed-state") => bed_state(bed.state);
        "number" t!("column-bed-number") => nonzero_cell(bed.number);
        "freshness" t!("column-ward-freshness") => labels::freshness(ward.freshness);
        "booking" t!("column-bed-booking") => booking.map_or(Cell::Empty, Cell::Number);
    }
}
