//! Reads that are journalled asynchronously: a facility reading its own lists, and reads served
//! while the node has no quorum.

use crate::authorization::{wait_for_disclosure, with_headers};
use crate::callers::HOSPITAL;
use crate::people::registry::{curp, keys, register};
use crate::schedules::eventually;
use crate::world::{World, book, ward};
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::event::Happening;
use futures::TryStreamExt;
use gateway::Settings;
use std::time::Duration;
use uuid::Uuid;

/// Waits for `count` reads of the hospital's lists in the journal, and returns their readers.
pub async fn wait_for_readers(world: &World, count: usize) -> Vec<u64> {
    let reader = |event: v1::Event| match event.happening? {
        Happening::Cluster(read) if read.read_time.is_some() && read.name.ends_with(HOSPITAL) => {
            Some(event.author?.principal)
        }
        _ => None,
    };
    eventually(async || {
        let request =
            with_headers(&[("x-cupo-author", "auditor:1")], v1::TailEventsRequest::default());
        let received: Vec<_> = AuditServiceClient::new(world.channel(0).await)
            .tail_events(request)
            .await
            .ok()?
            .into_inner()
            .try_collect()
            .await
            .ok()?;
        let all: Vec<_> =
            received.into_iter().flat_map(|part| part.events).filter_map(reader).collect();
        (all.len() >= count).then_some(all)
    })
    .await
}

#[tokio::test]
async fn read_without_quorum_is_journalled_once_after_recovery() {
    let staleness_default = Duration::from_secs(2);
    let world = World::with_settings(3, Settings { staleness_default, ..keys(1) }).await;
    world.hospital(HOSPITAL, 4).await;
    world.report(HOSPITAL, 1, 4).await;
    let ana = world
        .people()
        .await
        .register_person(register(&curp("XEXA400413MOCXXXA")))
        .await
        .expect("register the person")
        .into_inner()
        .number;
    let booking = v1::BookRequest { person: ana.clone(), ..book(&ward(HOSPITAL)) };
    world.booking().await.book(booking).await.expect("book a bed");
    let list = async |author: &str| {
        let hour = prost_types::Duration { seconds: 3_600, nanos: 0 };
        let request = v1::ListBookingsRequest {
            parent: format!("facilities/{HOSPITAL}"),
            consistency: Some(v1::Consistency {
                want: Some(v1::consistency::Want::MaxStaleness(hour)),
            }),
            ..Default::default()
        };
        let response = world
            .booking()
            .await
            .list_bookings(with_headers(&[("x-cupo-author", author)], request))
            .await;
        assert_eq!(response.expect("list the bookings").into_inner().commitments.len(), 1);
    };
    list("facility:1").await;
    assert_eq!(wait_for_readers(&world, 1).await, [1]);

    (1..=3).for_each(|node| world.disconnect(node));
    let is_alone = || world.nodes[0].replica.staleness().is_none_or(|age| age > staleness_default);
    eventually(async || is_alone().then_some(())).await;
    for author in ["facility:1", "facility:2", "facility:2", "desk:3"] {
        list(author).await;
    }
    (1..=3).for_each(|node| world.reconnect(node));
    assert_eq!(wait_for_readers(&world, 2).await, [1, 2]);
    let disclosure =
        wait_for_disclosure(&world, Uuid::from_slice(&ana).expect("16 bytes"), v1::Role::Desk)
            .await;
    assert_eq!(disclosure.author.map(|author| author.principal), Some(3));
}
