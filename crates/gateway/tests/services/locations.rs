//! The search for postcodes and municipalities.

use crate::world::World;
use api::v1;

#[tokio::test]
async fn suggested_name_identifies_its_location() {
    let world = World::new(1).await;
    let mut client = world.catalogue().await;
    let query = |text: &str| v1::SearchLocationsRequest { query: text.into() };
    let several =
        client.search_locations(query("benito juarez")).await.expect("search").into_inner();
    assert!(!several.exact);
    let chosen = &several.locations[1];
    assert_eq!(chosen.position, Some(v1::Position { latitude: 19.37, longitude: -99.16 }));
    let one = client.search_locations(query(&chosen.display_name)).await.expect("search");
    assert!(one.get_ref().exact);
    assert_eq!(one.get_ref().locations[0], *chosen);
    let error = client.search_locations(query(" ")).await.expect_err("the query is empty");
    assert_eq!(error.code(), tonic::Code::InvalidArgument);
}
