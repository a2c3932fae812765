//! Replacing the policy.

use crate::world::{World, request_id};
use api::convert::policy::zero_omitted_limits;
use api::v1;
use input::policy::{default_policy, example_pathways};

/// Installs a policy, and returns it as the cluster stored it.
async fn install(world: &World, replaces: Option<u32>, policy: v1::Policy) -> v1::Policy {
    let mut client = world.policies().await;
    let request = v1::PutPolicyRequest {
        policy: Some(policy),
        author: Some(v1::Author { principal: 1, role: v1::Role::Operator.into() }),
        request_id: request_id(),
        policy_version: replaces,
    };
    let version = client.put_policy(request).await.expect("a valid policy").into_inner().version;

    let request = v1::GetPolicyRequest { version, consistency: None };
    let response = client.get_policy(request).await.expect("the version exists");
    response.into_inner().policy.expect("a policy")
}

#[tokio::test]
async fn omitted_time_limits_stay_until_they_are_set_to_zero() {
    let world = World::new(1).await;
    world.upgrade_to_newest().await;
    let policy = v1::Policy { pathways: example_pathways(), ..default_policy() };
    let complete = install(&world, None, policy).await;

    let mut stripped = complete.clone();
    stripped.pathways.iter_mut().for_each(|rule| rule.within_onset = None);
    stripped.referral.as_mut().expect("referral times").routine_working_days = None;
    assert_ne!(stripped.pathways, complete.pathways);
    assert_ne!(stripped.referral, complete.referral);
    assert_eq!(install(&world, Some(1), stripped.clone()).await, complete);

    let mut zeroed = stripped.clone();
    zero_omitted_limits(&mut zeroed);
    assert_eq!(install(&world, Some(2), zeroed).await, stripped);
}
