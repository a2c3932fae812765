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

fn pathways(policy: &v1::Policy) -> Vec<v1::Pathway> {
    policy.pathways.iter().map(v1::PathwayRule::pathway).collect()
}

#[tokio::test]
async fn upgrade_adds_the_rules_that_a_policy_omits_and_keeps_its_own() {
    let world = World::before_upgrade(gateway::Settings::default()).await;
    let old = install(&world, None, default_policy()).await;
    assert_eq!((pathways(&old), old.routing.expect("weights").queues), (Vec::new(), None));

    world.upgrade_to_newest().await;
    let request = v1::GetPolicyRequest { version: 0, consistency: None };
    let active = world.policies().await.get_policy(request).await.expect("read").into_inner();
    let upgraded = active.policy.expect("a policy");
    assert_eq!((active.version, &upgraded.pathways), (1, &example_pathways()));
    let queues = upgraded.routing.expect("weights").queues.expect("the default queues");
    assert!(queues.default_emergencies_per_hour > 0 && !queues.approved && !queues.disabled);

    let stroke = v1::PathwayRule { approved: true, ..example_pathways().remove(1) };
    let policy = v1::Policy {
        pathways: vec![stroke.clone()],
        disabled_pathways: vec![v1::Pathway::Trauma.into()],
        ..default_policy()
    };
    let edited = install(&world, Some(1), policy).await;
    assert_eq!(edited.pathways[0], stroke);
    assert_eq!(pathways(&edited)[1..], [v1::Pathway::HeartAttack, v1::Pathway::Obstetric]);
    assert_eq!(install(&world, Some(2), edited.clone()).await, edited);
}

#[tokio::test]
async fn omitted_time_limits_stay_until_they_are_set_to_zero() {
    let world = World::new(1).await;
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
