//! Nationwide bed totals, computed once and shared by all screens, since any user may read them.

use crate::limits::LIVE_UPDATE_INTERVAL;
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::state::beds::{CountrySnapshot, SnapshotCache};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

/// How far back the trend of free beds reaches.
const TREND_WINDOW: Duration = Duration::from_secs(900);
/// The interval between the samples kept for that trend.
const TREND_INTERVAL: Duration = Duration::from_secs(60);

impl SnapshotCache {
    /// Returns the current snapshot and the oldest one within the trend window, and the age of the
    /// latter.
    pub async fn read(
        &self,
        context: &RequestContext<'_>,
    ) -> Result<([Arc<CountrySnapshot>; 2], Duration), PageError> {
        let mut snapshots = self.0.lock().await;
        if snapshots
            .back()
            .is_none_or(|(taken_at, _)| taken_at.elapsed() >= LIVE_UPDATE_INTERVAL / 2)
        {
            let wards = rpc_list!(
                context,
                Capacities
                    .list_capacities(ListCapacitiesRequest {
                        parent: "facilities/-".to_owned(),
                        consistency: allow_stale(),
                    })
                    .capacities
            );
            snapshots.retain(|(taken_at, _)| taken_at.elapsed() < TREND_WINDOW);
            let all = snapshots.make_contiguous();
            if matches!(all, [.., (one, _), (last, _)] if *last - *one < TREND_INTERVAL) {
                snapshots.pop_back();
            }
            snapshots
                .push_back((Instant::now(), Arc::new(CountrySnapshot::from_capacities(&wards))));
        }
        let ((taken_at, before), (_, now)) = (&snapshots[0], &snapshots[snapshots.len() - 1]);
        Ok(([Arc::clone(now), Arc::clone(before)], taken_at.elapsed()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::beds::BedTotals;
    use wire::v1::{self, Freshness};

    #[test]
    fn beds_of_a_ward_without_reports_are_not_free() {
        let ward = |clues: &str, area, freshness: Freshness| {
            let bed = v1::BedType { area, ..Default::default() };
            v1::Capacity {
                name: format!("facilities/{clues}/services/beds"),
                kind: Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) }),
                freshness: freshness.into(),
                registered: 10,
                available: 3,
                ..Default::default()
            }
        };
        let country = CountrySnapshot::from_capacities(&[
            ward("OCIMB000011", 1, Freshness::Fresh),
            ward("OCIMS000012", 2, Freshness::Silent),
            ward("DFIMS000013", 2, Freshness::Aged),
        ]);
        assert_eq!(
            country.group_by(0..2, "", 0)["OC"],
            BedTotals { free: 3, beds: 20, late_wards: 1, overcommitted: 0 }
        );
        let intensive: Vec<_> = country.group_by(2..5, "OC", 2).into_iter().collect();
        assert_eq!(
            intensive,
            [("IMS", BedTotals { free: 0, beds: 10, late_wards: 1, overcommitted: 0 })]
        );
    }
}
