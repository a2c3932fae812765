//! Bed boards: their validation, and who may see them.

use crate::callers::{AuthenticatedNode, Connection, HOSPITAL};
use crate::tokens::token_claims;
use crate::world::{World, report, ward};
use api::limits::{BED_LABEL_BYTES_MAX, BOARD_BEDS_MAX};
use api::v1;
use api::v1::capacity_service_client::CapacityServiceClient;
use auth::TokenClaims;
use ledger::model::{Clues, Role};

fn bed(label: &str) -> v1::Bed {
    v1::Bed { label: label.to_owned(), state: v1::BedState::Dirty.into(), number: 7 }
}

async fn report_board(world: &World, sequence: u64, board: Vec<v1::Bed>) -> v1::Outcome {
    let mut item = report(HOSPITAL, sequence, 3);
    if let Some(v1::capacity_item::Item::Report(report)) = &mut item.item {
        report.board = board;
    }
    world.send_item(item).await
}

async fn get_capacity(world: &World) -> v1::Capacity {
    let request = v1::GetCapacityRequest { name: ward(HOSPITAL), consistency: None };
    let response = world.capacity().await.get_capacity(request).await.expect("the ward exists");
    response.into_inner().capacity.expect("the service has beds")
}

/// Returns whether the caller gets a board from GetCapacity, from the facility's list and from the
/// national list.
async fn sees_board(connection: Connection) -> [bool; 3] {
    let mut client = CapacityServiceClient::new(connection);
    let request = v1::GetCapacityRequest { name: ward(HOSPITAL), consistency: None };
    let one = client.get_capacity(request).await.expect("a public method").into_inner().capacity;
    let mut list = async |parent: &str| {
        let request = v1::ListCapacitiesRequest { parent: parent.into(), ..Default::default() };
        let page = client.list_capacities(request).await.expect("a public method").into_inner();
        page.capacities.iter().any(|ward| !ward.board.is_empty())
    };
    let own = list(&format!("facilities/{HOSPITAL}")).await;
    [one.is_some_and(|ward| !ward.board.is_empty()), own, list("facilities/-").await]
}

#[tokio::test]
async fn only_own_staff_and_operators_get_the_board() {
    let node = AuthenticatedNode::new().await;
    assert_eq!(report_board(&node.world, 2, vec![bed("214-1")]).await.reason, 0);
    for (role, facility, expected) in [
        (Role::Facility, HOSPITAL, true),
        (Role::Desk, HOSPITAL, true),
        (Role::Operator, "", true),
        (Role::Facility, "OCIMB000020", false),
        (Role::Desk, "OCIMB000020", false),
        (Role::Auditor, "", false),
    ] {
        let claims = TokenClaims { facility: Clues::parse(facility).ok(), ..token_claims(1, role) };
        let seen = sees_board(node.connect_with_claims(&claims)).await;
        assert_eq!(seen, [expected, expected, false], "{role:?} of {facility}");
    }
    assert_eq!(sees_board(node.connect_anonymously()).await, [false; 3]);
}

#[tokio::test]
async fn board_is_validated() {
    let world = World::new(1).await;
    world.hospital(HOSPITAL, 4).await;
    let beds = |count: usize| (0..count).map(|n| bed(&format!("{n:024}"))).collect::<Vec<_>>();
    assert_eq!(report_board(&world, 2, beds(BOARD_BEDS_MAX)).await.reason, 0);
    for (board, field) in [
        (beds(BOARD_BEDS_MAX + 1), "board"),
        (vec![bed("1"), bed("2"), bed("1")], "board[2].label"),
        (vec![bed(" ")], "board[0].label"),
        (vec![bed(&"x".repeat(BED_LABEL_BYTES_MAX + 1))], "board[0].label"),
        (vec![v1::Bed { state: 0, ..bed("1") }], "board[0].state"),
        (vec![v1::Bed { state: 8, ..bed("1") }], "board[0].state"),
    ] {
        let outcome = report_board(&world, 3, board).await;
        assert_eq!(outcome.reason(), v1::ErrorReason::InvalidArgument);
        assert!(outcome.metadata.values().any(|value| value == field), "{outcome:?}");
    }
    assert_eq!(get_capacity(&world).await.board, beds(BOARD_BEDS_MAX));
}
