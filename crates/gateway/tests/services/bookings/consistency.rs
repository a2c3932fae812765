//! A search sees the changes that its requested consistency promises.

use crate::world::World;
use api::v1;
use api::v1::consistency::Want;

#[tokio::test]
async fn consistent_search_finds_a_hospital_that_was_just_added() {
    let world = World::new(1).await;
    let mut desk = world.booking().await;
    for count in 1..=4 {
        let clues = format!("OCIMB00000{count}");
        world.hospital(&clues, 2).await;
        world.report(&clues, 1, 2).await;
        let want = match count % 3 {
            0 => Want::Linearizable(true),
            1 => Want::MinRevision(world.nodes[0].replica.view().revision().0),
            _ => Want::MaxStaleness(prost_types::Duration { seconds: 1, nanos: 0 }),
        };
        let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
        let request = v1::SearchPlacesRequest {
            need: Some(v1::Need { kind: Some(v1::need::Kind::Bed(bed)), ..Default::default() }),
            consistency: Some(v1::Consistency { want: Some(want) }),
            ..Default::default()
        };
        let response = desk.search_places(request).await.expect("search for places");
        assert_eq!(response.into_inner().candidates.len(), count, "{want:?}");
    }
}
