//! A cluster below the oldest level that is served.

use crate::world::{World, member, reason};
use api::v1;
use gateway::Settings;
use ledger::model::FeatureLevel;
use prost::Message;
use prost_types::FileDescriptorSet;
use std::time::Duration;
use tonic::Request;
use tonic::client::Grpc;
use tonic_prost::ProstCodec;

/// Starts a cluster at the first level, which it cannot leave because node 3 is lost.
async fn outdated_cluster() -> World {
    let world = World::uninitialized(3, Settings::default()).await;
    let members = (1..=3).map(member).collect();
    world.nodes[0].replica.initialize(members).await.expect("bootstrap the cluster");
    world.disconnect(3);
    world.nodes[2].replica.stop().await;
    world
}

async fn status(world: &World) -> v1::GetStatusResponse {
    let status = world.cluster().await.get_status(v1::GetStatusRequest {}).await;
    status.expect("get the status").into_inner()
}

async fn wait_until_ready(world: &World) -> v1::GetStatusResponse {
    let poll = async {
        loop {
            let status = status(world).await;
            if status.ready {
                return status;
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), poll).await.expect("the node becomes ready")
}

#[tokio::test]
async fn only_the_methods_that_finish_an_upgrade_are_served() {
    let world = outdated_cluster().await;
    let mut client = Grpc::new(world.channel(0).await);
    let files = FileDescriptorSet::decode(v1::FILE_DESCRIPTOR_SET).expect("valid descriptors");

    let mut served = Vec::new();
    for service in files.file.iter().flat_map(|file| &file.service) {
        for method in &service.method {
            let path = format!("/cupo.v1.{}/{}", service.name(), method.name());
            client.ready().await.expect("the connection is open");
            let codec = ProstCodec::<(), ()>::default();
            let result = client.unary(Request::new(()), path.parse().expect("a path"), codec).await;
            if !result.is_err_and(|error| reason(&error) == "UPGRADE_UNFINISHED") {
                served.push(method.name());
            }
        }
    }

    served.sort_unstable();
    let expected = "ConfirmTime GetHealth GetMetrics GetStatus Initialize Join ListMembers Remove \
                    Replace Upgrade";
    assert_eq!(served.join(" "), expected);
    let status = status(&world).await;
    assert_eq!((status.ready, status.level, status.revision), (false, 1, 0));
}

#[tokio::test]
async fn leader_raises_the_level_once_the_lost_member_is_removed() {
    let world = outdated_cluster().await;

    let remove = v1::RemoveRequest { id: 3 };
    world.cluster().await.remove(remove).await.expect("remove the lost member");

    let level = wait_until_ready(&world).await.level;
    assert_eq!(level, u32::from(FeatureLevel::OLDEST_SERVED.0));
    world.put_institution("IMB").await;
}

#[tokio::test]
async fn new_cluster_starts_at_the_newest_level() {
    let world = World::uninitialized(1, Settings::default()).await;
    let members = vec![v1::Member { id: 1, address: member(1).address, ..Default::default() }];

    let initialize = v1::InitializeRequest { members };
    world.cluster().await.initialize(initialize).await.expect("bootstrap the cluster");

    assert_eq!(status(&world).await.level, u32::from(FeatureLevel::NEWEST.0));
}
