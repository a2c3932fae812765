//! Tests the cluster's time when all clocks are wrong, and after a shutdown.

use crate::world::{World, command, deadline_in, pause, propose};
use ledger::model::{Moment, PersonId, Purpose, RequestId};
use ledger::operations::Disclose;
use ledger::{Command, Operation};
use replica::limits::IDLE_TICK_INTERVAL;
use replica::{ConfirmTimeError, ProposeError};
use std::num::NonZeroU128;

const DAY: u64 = 86_400;

/// Commits a change through a follower, and returns its timestamp.
async fn write(world: &World) -> Result<Moment, ProposeError> {
    let node = world.node(world.follower().await);
    propose(&node, vec![command(RequestId::Natural, 1)]).await?;
    world.converge().await;
    Ok(node.view().moment())
}

async fn started_cluster() -> (World, Moment) {
    let world = World::new(3).await;
    let start = write(&world).await.unwrap();
    (world, start)
}

#[tokio::test(start_paused = true)]
#[ignore = "suite: stress"]
async fn jump_is_ignored_across_new_leaders_and_a_rolling_restart() {
    for days in [360, 1, -1, -360] {
        let (mut world, start) = started_cluster().await;
        world.shift_clocks(days);
        for id in 1..=3 {
            pause(10_000).await;
            world.crash(id).await;
            world.start(id).await;
            pause(2_000).await;
            let elapsed = write(&world).await.unwrap().seconds_since(start);
            assert!((10 * id..60).contains(&elapsed), "{days} days: {elapsed} s");
        }
        world.shift_clocks(-days);
        pause(5_000).await;
        let time = world.node(1).time();
        assert_eq!(time.trusted, time.wall);
    }
}

#[tokio::test(start_paused = true)]
async fn restart_after_a_long_weekend_needs_no_operator() {
    let (mut world, start) = started_cluster().await;
    world.restart_after(4).await;
    assert_eq!(write(&world).await.unwrap().seconds_since(start) / DAY, 4);
}

#[tokio::test(start_paused = true)]
async fn restart_after_months_only_journals_reads_until_confirmed() {
    let (mut world, start) = started_cluster().await;
    world.restart_after(90).await;
    let result = world.node(1).confirm_time(start, deadline_in(10)).await;
    assert!(matches!(result, Err(ConfirmTimeError::ClocksDiffer { .. })), "{result:?}");
    world.converge().await;
    let person = PersonId(NonZeroU128::MIN);
    for node in (1..=3).map(|id| world.node(id)) {
        let read = Disclose { person, institution: None, purpose: Purpose::Booking };
        let (read, change) = tokio::join!(
            propose(&node, vec![Command::without_request_id(Operation::Disclose(read))]),
            propose(&node, vec![command(RequestId::Natural, 2)]),
        );
        read.unwrap();
        assert_eq!(change, Err(ProposeError::TimeUnconfirmed));
        assert_eq!(node.view().moment(), start);
        assert!(!node.is_leader(), "no background work runs");
    }
    world.confirm_time().await;
    world.restart_after(0).await;
    assert_eq!(write(&world).await.unwrap().seconds_since(start) / DAY, 90);
}

#[tokio::test(start_paused = true)]
async fn restart_with_wrong_clocks_recovers_once_they_are_right() {
    for (days, expected) in [(360, Err(ProposeError::TimeUnconfirmed)), (-360, Ok(0))] {
        let (mut world, start) = started_cluster().await;
        world.restart_after(days).await;
        assert_eq!(write(&world).await.map(|time| time.seconds_since(start)), expected);
        world.shift_clocks(-days);
        pause(5_000).await;
        assert!((5..60).contains(&write(&world).await.unwrap().seconds_since(start)));
    }
}

#[tokio::test(start_paused = true)]
async fn confirmed_jump_is_followed_but_time_never_goes_back() {
    let (world, start) = started_cluster().await;
    let mut times = Vec::new();
    for days in [30, -30] {
        world.shift_clocks(days);
        pause(5_000).await;
        world.confirm_time().await;
        times.push(write(&world).await.unwrap());
    }
    assert_eq!(times[0].seconds_since(start) / DAY, 30);
    assert_eq!(times[1], times[0]);
}

#[tokio::test(start_paused = true)]
#[ignore = "suite: stress"]
async fn idle_leader_logs_the_time() {
    let mut world = World::new(1).await;
    world.put(1).await;
    let start = world.node(1).view().moment();
    tokio::time::sleep(IDLE_TICK_INTERVAL).await;
    pause(5_000).await;
    assert!(world.node(1).view().moment().seconds_since(start) >= IDLE_TICK_INTERVAL.as_secs());
}
