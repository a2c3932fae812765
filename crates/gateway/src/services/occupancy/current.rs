//! The current bed occupancy of a region, broken down by state, institution or hospital.

use super::selection::{Selection, beds_message, parse_area, round_percent, sum};
use crate::admission::CallContext;
use crate::bed_monitor::snapshot::Totals;
use crate::errors::ApiError;
use crate::limits::NEAREST_HOSPITALS;
use crate::state::GatewayState;
use api::Order as _;
use api::convert::place;
use api::{names, time, v1};
use ledger::model::{FacilityId, Position};
use occupancy::outlook::{ForecastSpread, Thresholds};
use occupancy::{History, Region};
use router::ServiceIndex;
use std::cmp::Reverse;

pub(super) async fn get_current(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetOccupancyRequest,
) -> Result<v1::GetOccupancyResponse, ApiError> {
    let area = parse_area(input.area, input.all_areas)?;
    let near = input.near.as_ref().map(|near| place::position("near", near)).transpose()?;
    let selection = Selection::read(gateway, call, &input.region, area, input.consistency).await?;
    let origin = match near {
        Some(near) => Some((gateway.service_index.get(&selection.view).await, near)),
        None => None,
    };
    let summary = match selection.region {
        // A hospital's total has its suspensions, which may be newer than the snapshot.
        Region::Hospital(_) => summarise(gateway, &selection),
        _ => selection.snapshot.summary(&selection.region, area, || summarise(gateway, &selection)),
    };

    Ok(v1::GetOccupancyResponse {
        hospitals: match (origin, &selection.region) {
            (Some((index, near)), _) => selection.nearest_hospitals(&index, near),
            (None, Region::State(_)) => selection.hospitals(),
            (None, _) => Vec::new(),
        },
        suspensions: if near.is_none() { selection.suspensions() } else { Vec::new() },
        ..summary
    })
}

/// Returns a response without hospitals and suspensions.
fn summarise(gateway: &GatewayState, selection: &Selection) -> v1::GetOccupancyResponse {
    let Selection { snapshot, area, .. } = selection;
    let history = gateway.bed_monitor.history();
    let days = history.daily_percent_by_state(*area, snapshot.time.seconds());
    let thresholds = &gateway.settings.occupancy_thresholds;
    let record = thresholds.warning_accuracy(&days);
    let report = ResponseBuilder {
        selection,
        history: &history,
        spread: ForecastSpread::from_history(&days),
        thresholds,
    };

    let total = report.region(selection.sum_by(|_| ()).remove(&()).unwrap_or_default());
    let areas = sum(selection.all_wards(), |ward| ward.area).into_iter().map(|(area, totals)| {
        let name = total.name.clone();
        let display_name = total.display_name.clone();
        v1::RegionOccupancy { name, display_name, ..totals_message(area, totals) }
    });
    v1::GetOccupancyResponse {
        revision: snapshot.revision.0,
        time: time::timestamp(snapshot.time),
        areas: areas.collect(),
        total: Some(total),
        states: if selection.region == Region::Country { report.states() } else { Vec::new() },
        institutions: report.institutions(),
        hospitals: Vec::new(),
        searching_referrals: snapshot.searching.get(area).copied().unwrap_or_default(),
        travelling_referrals: snapshot.travelling.get(area).copied().unwrap_or_default(),
        clinics: snapshot.clinics,
        suspensions: Vec::new(),
        past_warnings: record.warnings,
        past_warnings_right: record.right,
    }
}

/// Builds the parts of one response.
struct ResponseBuilder<'a> {
    selection: &'a Selection,
    history: &'a History,
    spread: Option<ForecastSpread>,
    thresholds: &'a Thresholds,
}

impl ResponseBuilder<'_> {
    fn region(&self, totals: Totals) -> v1::RegionOccupancy {
        match (&self.selection.region, self.selection.facility) {
            (_, Some(facility)) => self.selection.hospital(facility, totals),
            (Region::State(code), _) => self.state(code, totals),
            _ => self.with_day_before(Region::Country, totals),
        }
    }

    fn with_day_before(&self, region: Region, totals: Totals) -> v1::RegionOccupancy {
        let Selection { area, snapshot, .. } = self.selection;
        let series = self.history.0.get(&(region, *area));
        let before = series.and_then(|series| series.beds_a_day_ago(snapshot.time.seconds()));
        v1::RegionOccupancy {
            day_before: before.map(beds_message),
            ..totals_message(*area, totals)
        }
    }

    fn state(&self, code: &str, totals: Totals) -> v1::RegionOccupancy {
        let outlook = totals.beds.percent().map(|percent| {
            let range = self.spread.map(|spread| spread.range(percent).map(round_percent));
            // Compare the rounded percentage with the thresholds, so that a state displayed as "90
            // %" is never treated as below 90.
            v1::OccupancyOutlook {
                low_percent: range.map(|[low, _]| low),
                high_percent: range.map(|[_, high]| high),
                near_limit_percent: self.thresholds.approaching_threshold(percent.round()),
                reached_limit_percent: self.thresholds.reached_threshold(percent.round()),
            }
        });
        v1::RegionOccupancy {
            name: code.to_owned(),
            display_name: geography::find_state(code).map_or(code, |state| state.name).to_owned(),
            outlook,
            ..self.with_day_before(Region::State(code.to_owned()), totals)
        }
    }

    fn states(&self) -> Vec<v1::RegionOccupancy> {
        let sums = self.selection.sum_by(|ward| ward.clues.state()).into_iter();
        sort_fullest_first(sums.map(|(code, totals)| self.state(code, totals)).collect())
    }

    fn institutions(&self) -> Vec<v1::RegionOccupancy> {
        let mut sums = Vec::from_iter(self.selection.sum_by(|ward| ward.institution));
        sums.order_by_key(|(_, Totals { beds, .. })| Reverse(beds.reporting + beds.stale));
        let message = |(code, totals)| {
            let found = self.selection.view.institutions().find(|(other, _)| *other == code);
            v1::RegionOccupancy {
                name: names::institution_name(code),
                display_name: found.map(|(_, item)| item.name.to_string()).unwrap_or_default(),
                ..totals_message(self.selection.area, totals)
            }
        };
        sums.into_iter().map(message).collect()
    }
}

impl Selection {
    fn hospital(&self, id: FacilityId, totals: Totals) -> v1::RegionOccupancy {
        let Selection { view, area, .. } = self;
        let Some(facility) = view.facility(id) else { return totals_message(*area, totals) };
        let profile = &facility.profile;
        v1::RegionOccupancy {
            name: names::facility_name(view, id),
            display_name: profile.name.to_string(),
            institution: names::institution_name(profile.institution),
            telephone: profile.telephone.as_ref().map(ToString::to_string).unwrap_or_default(),
            address: profile.address.as_ref().map(ToString::to_string).unwrap_or_default(),
            position: Some(place::position_message(profile.position)),
            out_of_service: totals.wards_in_service == 0,
            suspensions: self.suspensions_of(id),
            intake_closed: self.is_intake_closed(id),
            ..totals_message(*area, totals)
        }
    }

    fn hospitals(&self) -> Vec<v1::RegionOccupancy> {
        let sums = self.sum_by(|ward| ward.facility).into_iter();
        sort_fullest_first(sums.map(|(id, totals)| self.hospital(id, totals)).collect())
    }

    fn nearest_hospitals(&self, index: &ServiceIndex, near: Position) -> Vec<v1::RegionOccupancy> {
        let Selection { view, snapshot, .. } = self;
        let by_distance =
            snapshot.locations.nearest(near).filter(|(id, _)| self.totals_of(*id).is_some());
        let by_time = router::order_by_travel_time(index, view, near, snapshot.time, by_distance);
        let message = |(id, metres): (FacilityId, u32)| {
            let hospital = self.hospital(id, self.totals_of(id)?);
            Some(v1::RegionOccupancy { distance_metres: Some(metres), ..hospital })
        };

        let mut nearest: Vec<_> = by_time.take(NEAREST_HOSPITALS).filter_map(message).collect();
        nearest.order_by_key(|hospital| hospital.out_of_service || hospital.intake_closed);
        nearest
    }
}

/// Sorts by occupancy and then by size. Regions without reports come last.
fn sort_fullest_first(mut regions: Vec<v1::RegionOccupancy>) -> Vec<v1::RegionOccupancy> {
    regions.order_by_key(|region| Reverse(region.beds.map(|beds| (beds.percent, beds.reporting))));
    regions
}

fn totals_message(area: u8, totals: Totals) -> v1::RegionOccupancy {
    v1::RegionOccupancy {
        area: area.into(),
        beds: Some(beds_message(totals.beds)),
        free_ventilators: totals.free_ventilators,
        free_paediatric: totals.free_paediatric,
        late_wards: totals.late_wards,
        overcommitted: totals.overcommitted,
        ..Default::default()
    }
}
