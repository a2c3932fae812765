//! Selects the wards that an occupancy request covers, by region and bed area (type of ward).

use crate::admission::CallContext;
use crate::bed_monitor::snapshot::{Snapshot, Totals, WardRow};
use crate::catalogue::filters::parse_region;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::service;
use api::v1::consistency::Want;
use api::{FieldError, Problem, time, v1};
use ledger::View;
use ledger::model::{BedArea, FacilityId};
use occupancy::{Beds, Region};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

/// The requested region and bed area (type of ward), with the data to compute their occupancy from.
pub(super) struct Selection {
    /// The ledger view, used to look up catalogue data.
    pub view: Arc<View>,
    /// The bed counts of all open wards in the country.
    pub snapshot: Arc<Snapshot>,
    /// The requested region.
    pub region: Region,
    /// The facility, if the requested region is a single hospital.
    pub facility: Option<FacilityId>,
    /// The numeric value of the requested bed area; 0 for all areas.
    pub area: u8,
}

/// Returns the numeric value of the requested bed area (type of ward); 0 for all areas.
pub(super) fn parse_area(area: i32, all_areas: bool) -> Result<u8, FieldError> {
    match (area, all_areas) {
        (0, true) => Ok(0),
        (0, false) => Ok(BedArea::Intensive as u8),
        (_, true) => {
            Err(FieldError::new("area", Problem::MutuallyExclusive { other: "all_areas" }))
        }
        (area, false) => Ok(service::area("area", area)? as u8),
    }
}

impl Selection {
    /// Reads the current bed counts, and resolves the requested region's name.
    pub async fn read(
        gateway: &GatewayState,
        call: &CallContext,
        region: &str,
        area: u8,
        consistency: Option<v1::Consistency>,
    ) -> Result<Self, ApiError> {
        let view = gateway.read(call, consistency.as_ref()).await?;
        let (region, facility) = parse_region(&view, region)?;
        let age_max = match consistency.and_then(|consistency| consistency.want) {
            Some(Want::Linearizable(_) | Want::MinRevision(_)) => Duration::ZERO,
            Some(Want::MaxStaleness(age)) => time::duration("consistency.max_staleness", &age)?,
            None => Duration::MAX,
        };
        let snapshot = gateway.bed_monitor.snapshot(&view, gateway.now(&view), age_max).await;
        Ok(Self { view, snapshot, region, facility, area })
    }

    /// Returns all wards of the region, ignoring the requested bed area.
    pub fn all_wards(&self) -> impl Iterator<Item = &WardRow> {
        let wards = match self.facility {
            Some(id) => self.snapshot.wards_of(id),
            None => &self.snapshot.wards,
        };
        wards.iter().filter(|ward| self.is_in_region(ward))
    }

    /// Whether a ward is in the region.
    pub fn is_in_region(&self, ward: &WardRow) -> bool {
        match &self.region {
            Region::Country => true,
            Region::State(code) => ward.clues.state() == code,
            Region::Hospital(_) => Some(ward.facility) == self.facility,
        }
    }

    /// Sums the bed counts of a hospital's selected wards, if it has any.
    pub fn totals_of(&self, hospital: FacilityId) -> Option<Totals> {
        let wards = self.snapshot.wards_of(hospital).iter();
        sum(wards.filter(|ward| self.is_in_region(ward) && self.is_in_area(ward)), |_| ())
            .remove(&())
    }

    const fn is_in_area(&self, ward: &WardRow) -> bool {
        self.area == 0 || ward.area == self.area
    }

    /// Sums the bed counts of the selected wards, grouped by `key`.
    pub fn sum_by<'a, K: Ord>(&'a self, key: impl Fn(&'a WardRow) -> K) -> BTreeMap<K, Totals> {
        sum(self.all_wards().filter(|ward| self.is_in_area(ward)), key)
    }
}

/// Sums the bed counts of the given wards, grouped by `key`.
pub(super) fn sum<'a, K: Ord>(
    wards: impl Iterator<Item = &'a WardRow>,
    key: impl Fn(&'a WardRow) -> K,
) -> BTreeMap<K, Totals> {
    let mut sums = BTreeMap::<K, Totals>::new();
    for ward in wards {
        *sums.entry(key(ward)).or_default() += ward.totals;
    }
    sums
}

/// Rounds a percentage.
pub(super) fn round_percent(percent: f64) -> u32 {
    percent.round() as u32
}

/// Converts bed counts to a `BedTotals` message.
pub(super) fn beds_message(beds: Beds) -> v1::BedTotals {
    let Beds { reporting, free, stale } = beds;
    v1::BedTotals { reporting, free, stale, percent: beds.percent().map(round_percent) }
}
