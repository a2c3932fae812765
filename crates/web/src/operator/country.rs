//! Nationwide bed totals, computed once and shared by all screens, since any user may read them.

use crate::limits::LIVE_PAUSE;
use crate::request::calls::last_known;
use crate::request::failure::Failure;
use crate::request::visit::Visit;
use crate::state::beds::Country;
use crate::state::beds::Shared;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

/// The window over which the trend of free beds is measured, and its sampling interval.
const TREND: [Duration; 2] = [Duration::from_secs(900), Duration::from_secs(60)];

impl Shared {
    /// Returns the current snapshot, an earlier one, and the earlier one's age.
    pub async fn read(&self, visit: &Visit<'_>) -> Result<([Arc<Country>; 2], Duration), Failure> {
        let mut kept = self.0.lock().await;
        if kept.back().is_none_or(|(then, _)| then.elapsed() >= LIVE_PAUSE / 2) {
            let wards = list!(
                visit,
                Capacities
                    .list_capacities(ListCapacitiesRequest {
                        parent: "facilities/-".to_owned(),
                        consistency: last_known(),
                    })
                    .capacities
            );
            kept.retain(|(then, _)| then.elapsed() < TREND[0]);
            let all = kept.make_contiguous();
            if matches!(all, [.., (one, _), (last, _)] if *last - *one < TREND[1]) {
                kept.pop_back();
            }
            kept.push_back((Instant::now(), Arc::new(Country::of(&wards))));
        }
        let ((then, before), (_, now)) = (&kept[0], &kept[kept.len() - 1]);
        Ok(([Arc::clone(now), Arc::clone(before)], then.elapsed()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::beds::Sum;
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
        let country = Country::of(&[
            ward("OCIMB000011", 1, Freshness::Fresh),
            ward("OCIMS000012", 2, Freshness::Silent),
            ward("DFIMS000013", 2, Freshness::Aged),
        ]);
        assert_eq!(country.by(0..2, "", 0)["OC"], Sum { free: 3, beds: 20, late: 1, over: 0 });
        let intensive: Vec<_> = country.by(2..5, "OC", 2).into_iter().collect();
        assert_eq!(intensive, [("IMS", Sum { free: 0, beds: 10, late: 1, over: 0 })]);
    }
}
