//! The tables of bed occupancy, for the CLI and for the web UI's exports.

use super::cells::{count_cell, distance_cell, optional_label};
use super::{labels, times};
use crate::formats::Cell;
use crate::sheet;
use api::names::last_segment;
use api::v1;
use i18n::t;

sheet! {
    /// The columns of bed totals.
    BEDS beds(beds: &v1::BedTotals) {
        "percent" t!("occupancy-column-percent") => count_cell(beds.percent);
        "free" t!("occupancy-column-free") => Cell::Count(beds.free.into());
        "reporting" t!("occupancy-column-reporting") => Cell::Count(beds.reporting.into());
        "stale" t!("occupancy-column-stale") => Cell::Count(beds.stale.into());
    }
}

sheet! {
    /// The columns that name a geographic region and a bed area, such as intensive care.
    NAME name(region: &v1::RegionOccupancy) {
        "region" t!("occupancy-column-region") => Cell::text(last_segment(&region.name));
        "display_name" t!("occupancy-column-name") => Cell::text(&region.display_name);
        "area" t!("occupancy-column-area") => optional_label(region.area, labels::area);
    }
}

sheet! {
    /// The columns of a region's warnings and occupancy forecast, and its distance from the search
    /// position.
    WARNINGS warnings(region: &v1::RegionOccupancy) {
        let outlook = region.outlook.unwrap_or_default();
        "late_wards" t!("occupancy-column-late") => Cell::Count(region.late_wards.into());
        "overcommitted" t!("occupancy-column-overcommitted") =>
            Cell::Count(region.overcommitted.into());
        "low_percent" t!("occupancy-column-low") => count_cell(outlook.low_percent);
        "high_percent" t!("occupancy-column-high") => count_cell(outlook.high_percent);
        "near_limit_percent" t!("occupancy-column-near") => count_cell(outlook.near_limit_percent);
        "reached_limit_percent" t!("occupancy-column-reached") =>
            count_cell(outlook.reached_limit_percent);
        "distance_metres" t!("occupancy-column-distance") => distance_cell(region.distance_metres);
        "out_of_service" t!("occupancy-column-out-of-service") => Cell::Flag(region.out_of_service);
    }
}

sheet! {
    /// A table row for the current occupancy of a region.
    pub REGION region(region: &v1::RegionOccupancy) = {
        NAME name(region);
        BEDS region.beds.as_ref().map(beds);
        WARNINGS warnings(region);
    }
}

sheet! {
    /// The column of a sample's time.
    TIME time(sample: &v1::OccupancySample) {
        "time" t!("occupancy-column-time") =>
            times::moment(sample.time.as_ref(), times::NO_FACILITY);
    }
}

sheet! {
    /// A table row for the bed occupancy at one past time.
    pub SAMPLE sample(sample: &v1::OccupancySample) = {
        TIME time(sample);
        BEDS sample.beds.as_ref().map(beds);
    }
}
