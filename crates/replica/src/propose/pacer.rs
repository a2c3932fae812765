//! Group commit under moderate load.
//!
//! Each log entry costs every node a sync and several messages, whatever its size. A saturated
//! leader forms large groups by itself, but at a few hundred commands a second nearly every command
//! would get its own entry. So the leader briefly waits for as many commands as it has just seen
//! at once. A caller that sends one command at a time never waits.

use crate::limits::{PACED_GROUP_COMMANDS_MAX, PACED_GROUP_INTERVAL};
use crate::runtime::Instant;

/// Decides how many commands the next group waits for.
pub(super) struct Pacer {
    /// The number of commands in the last group.
    last_size: usize,
    /// The number of commands that the next group waits for.
    expected: usize,
    /// When the next group stops waiting.
    deadline: Instant,
}

impl Pacer {
    pub const fn new(now: Instant) -> Self {
        Self { last_size: 0, expected: 0, deadline: now }
    }

    /// Records that a group of this many commands was proposed.
    pub fn on_proposed(&mut self, commands: usize, now: Instant) {
        (self.last_size, self.deadline) = (commands, now + PACED_GROUP_INTERVAL);
    }

    /// Records that a group was applied while this many commands were queued.
    pub fn on_applied(&mut self, queued: usize) {
        self.expected = (self.last_size + queued).min(PACED_GROUP_COMMANDS_MAX);
    }

    /// Returns the time until which `queued` commands wait for more, or `None` if they need not.
    pub fn wait_until(&self, queued: usize, now: Instant) -> Option<Instant> {
        (queued < self.expected && now < self.deadline).then_some(self.deadline)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after_group(size: usize, queued: usize, now: Instant) -> Pacer {
        let mut pacer = Pacer::new(now);
        pacer.on_proposed(size, now);
        pacer.on_applied(queued);
        pacer
    }

    #[test]
    fn single_caller_never_waits() {
        let now = Instant::now();
        assert_eq!(Pacer::new(now).wait_until(1, now), None);
        assert_eq!(after_group(1, 0, now).wait_until(1, now), None);
    }

    #[test]
    fn concurrent_callers_wait_for_each_other_until_the_deadline() {
        let now = Instant::now();
        let (pacer, deadline) = (after_group(2, 1, now), now + PACED_GROUP_INTERVAL);
        assert_eq!(pacer.wait_until(2, now), Some(deadline));
        assert_eq!(pacer.wait_until(3, now), None);
        assert_eq!(pacer.wait_until(1, deadline), None);
    }

    #[test]
    fn large_group_does_not_wait() {
        let now = Instant::now();
        assert_eq!(after_group(500, 500, now).wait_until(PACED_GROUP_COMMANDS_MAX, now), None);
    }
}
