//! Tests bed occupancy totals, their history, and the warning that a region is close to full.

use crate::schedules::eventually;
use crate::world::{World, book, clock, hospital, ward};
use api::v1;
use api::v1::occupancy_service_client::OccupancyServiceClient;
use gateway::Settings;
use occupancy::limits::DAY_SECONDS;
use occupancy::{Beds, History};
use std::path::Path;
use std::time::Duration;
use tonic::{Code, Status};

const OAXACA: &str = "OCIMB000011";
const SILENT_HOSPITAL: &str = "OCIMB000023";
const FULL_HOSPITAL: &str = "DFIMB000035";
const GENERAL_AREA: i32 = v1::BedArea::General as i32;
const LINEARIZABLE: Option<v1::Consistency> =
    Some(v1::Consistency { want: Some(v1::consistency::Want::Linearizable(true)) });

async fn start(directory: &Path) -> World {
    let settings = Settings { data_directory: Some(directory.into()), ..Settings::default() };
    World::with_settings(1, settings).await
}

fn request(region: &str) -> v1::GetOccupancyRequest {
    let region = region.to_owned();
    let consistency = LINEARIZABLE;
    v1::GetOccupancyRequest { area: GENERAL_AREA, region, consistency, ..Default::default() }
}

async fn get(
    world: &World,
    request: v1::GetOccupancyRequest,
) -> Result<v1::GetOccupancyResponse, Status> {
    let response = OccupancyServiceClient::new(world.channel(0).await).get_occupancy(request).await;
    response.map(tonic::Response::into_inner)
}

async fn daily_occupancy(world: &World, region: &str) -> Vec<Option<u32>> {
    let region = region.to_owned();
    let consistency = LINEARIZABLE;
    let request = v1::GetOccupancyHistoryRequest {
        area: GENERAL_AREA,
        all_areas: false,
        region,
        consistency,
    };
    let mut client = OccupancyServiceClient::new(world.channel(0).await);
    let history = client.get_occupancy_history(request).await.expect("read the history");
    history.into_inner().daily.iter().map(|sample| sample.beds?.percent).collect()
}

fn percent_by_region(regions: &[v1::RegionOccupancy]) -> Vec<(&str, Option<u32>)> {
    let percent = |region: &v1::RegionOccupancy| region.beds?.percent;
    regions.iter().map(|item| (api::names::last_segment(&item.name), percent(item))).collect()
}

#[tokio::test]
async fn totals_count_neither_reserved_nor_unreported_beds_as_free() {
    let world = World::new(1).await;
    let position = v1::Position { latitude: 19.43, longitude: -99.13 };
    let full = v1::FacilityRecord { position: Some(position), ..hospital(FULL_HOSPITAL, 10) };
    world.import(vec![hospital(OAXACA, 10), hospital(SILENT_HOSPITAL, 30), full]).await;
    world.report(OAXACA, 1, 5).await;
    world.report(FULL_HOSPITAL, 1, 0).await;
    get(&world, request("")).await.expect("fill the cache");
    world.booking().await.book(book(&ward(OAXACA))).await.expect("book a bed");

    let country = get(&world, request("")).await.expect("read the country");
    let beds = v1::BedTotals { reporting: 20, free: 4, stale: 30, percent: Some(80) };
    assert_eq!(country.total.and_then(|total| total.beds), Some(beds));
    assert_eq!(percent_by_region(&country.states), [("DF", Some(100)), ("OC", Some(60))]);
    assert_eq!(percent_by_region(&country.institutions), [("IMB", Some(80))]);
    let state = get(&world, request("oc")).await.expect("read a state");
    assert_eq!(percent_by_region(&state.hospitals), [(OAXACA, Some(60)), (SILENT_HOSPITAL, None)]);
    let near = v1::GetOccupancyRequest { near: Some(position), ..request("") };
    let nearest = get(&world, near).await.expect("read the nearest").hospitals;
    assert_eq!(
        (percent_by_region(&nearest)[0], nearest[0].distance_metres),
        ((FULL_HOSPITAL, Some(100)), Some(0))
    );
    let default = v1::GetOccupancyRequest { area: 0, ..request("") };
    let intensive = get(&world, default).await.expect("read the default area");
    assert_eq!((intensive.states.len(), intensive.areas.len()), (0, 1));
}

#[tokio::test]
async fn hospital_by_land_is_listed_before_a_nearer_one_across_the_sea() {
    const GUAYMAS: &str = "SRIMB000011";
    const LORETO: &str = "BSIMB000023";
    let world = World::new(1).await;
    let at = |latitude, longitude| Some(v1::Position { latitude, longitude });
    let guaymas = v1::FacilityRecord { position: at(27.92, -110.90), ..hospital(GUAYMAS, 10) };
    let loreto = v1::FacilityRecord { position: at(26.01, -111.35), ..hospital(LORETO, 10) };
    world.import(vec![guaymas, loreto]).await;
    let santa_rosalia = v1::GetOccupancyRequest { near: at(27.34, -112.27), ..request("") };
    let nearest = get(&world, santa_rosalia).await.expect("read the nearest").hospitals;
    assert_eq!(percent_by_region(&nearest), [(LORETO, None), (GUAYMAS, None)]);
    assert!(nearest[0].distance_metres > nearest[1].distance_metres);
}

#[tokio::test]
async fn cached_totals_are_no_older_than_the_requested_staleness() {
    let world = World::new(1).await;
    world.hospital(OAXACA, 10).await;
    let staleness = Duration::from_millis(200);
    let want = Some(v1::consistency::Want::MaxStaleness(staleness.try_into().expect("short")));
    let recent =
        v1::GetOccupancyRequest { consistency: Some(v1::Consistency { want }), ..request("") };
    for free in 1..4 {
        world.report(OAXACA, free.into(), free).await;
        tokio::time::sleep(staleness).await;
        let total = get(&world, recent.clone()).await.expect("read the country").total;
        assert_eq!(total.and_then(|total| total.beds).map(|beds| beds.free), Some(free));
    }
}

#[tokio::test]
async fn invalid_selection_is_rejected() {
    let world = World::new(1).await;
    for (request, code) in [
        (request("XX"), Code::InvalidArgument),
        (request("facilities/OCIMB000011"), Code::NotFound),
        (v1::GetOccupancyRequest { area: 99, ..request("") }, Code::InvalidArgument),
        (v1::GetOccupancyRequest { all_areas: true, ..request("") }, Code::InvalidArgument),
    ] {
        let status = get(&world, request.clone()).await.expect_err("the request is invalid");
        assert_eq!(status.code(), code, "{request:?}");
    }
}

#[tokio::test]
async fn corrupt_history_is_replaced_and_survives_a_restart() {
    let directory = tempfile::tempdir().expect("a directory");
    std::fs::write(directory.path().join(occupancy::file::NAME), "corrupt").expect("writable");
    let mut world = start(directory.path()).await;
    world.hospital(OAXACA, 10).await;
    world.report(OAXACA, 1, 2).await;
    eventually(async || occupancy::file::load(directory.path()).ok()).await;
    world.stop(0).await;

    // The new node has no wards, so the occupancy can come only from the saved history file.
    let world = start(directory.path()).await;
    assert_eq!(eventually(async || daily_occupancy(&world, "OC").await.pop()).await, Some(80));
}

#[tokio::test]
async fn nearly_full_state_is_flagged_and_gets_a_forecast_range() {
    let directory = tempfile::tempdir().expect("a directory");
    let now = clock::current().now();
    let mut history = History::default();
    for day in (1..=55).rev() {
        let beds = Beds { reporting: 100, free: 50 + 4 * (day as u32 % 2), stale: 0 };
        history.record(now.seconds() - day * DAY_SECONDS, [(OAXACA, 1, beds)]);
    }
    occupancy::file::save(directory.path(), &history).expect("writable");
    let world = start(directory.path()).await;
    world.hospital(OAXACA, 100).await;
    world.report(OAXACA, 1, 13).await;
    let outlook = eventually(async || {
        let outlook = get(&world, request("OC")).await.ok()?.total?.outlook;
        outlook.filter(|outlook| outlook.low_percent.is_some())
    });
    let expected = v1::OccupancyOutlook {
        low_percent: Some(83),
        high_percent: Some(91),
        near_limit_percent: Some(90),
        reached_limit_percent: Some(70),
    };
    assert_eq!(outlook.await, expected);
    let days = daily_occupancy(&world, &format!("facilities/{OAXACA}")).await;
    assert_eq!((days[0], days.last()), (Some(46), Some(&Some(87))));
}
