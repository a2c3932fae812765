//! Spaces the requests to one provider, and stops them while it has asked for a pause.

use crate::limits::{RATE_SLACK, RATE_WAIT_MAX, RETRY_AFTER_SECONDS_MAX, THROTTLE_PAUSE};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

/// A class of messages that wait for each other, but for at most one message of each other class.
#[derive(Clone, Copy)]
pub(super) enum Lane {
    /// It waits for no other class.
    Emergency,
    Code,
    Offer,
    Pickup,
    Routine,
}

#[derive(Debug)]
pub(super) struct Pacer {
    interval: Duration,
    /// Only the thread that holds its lane's lock may reserve a time to send.
    lanes: [Mutex<()>; 5],
    schedule: Mutex<Schedule>,
    paused_until: Mutex<Instant>,
}

#[derive(Debug)]
struct Schedule {
    /// The first time that no request has reserved.
    unreserved: Instant,
    /// The first time that the requests already sent allow.
    after_sent: Instant,
    /// The number of emergencies so far. Each one cancels the other requests' reservations.
    emergencies: u64,
}

impl Pacer {
    /// A rate of 0 is unlimited.
    pub fn new(per_second: u32) -> Self {
        let now = Instant::now();
        Self {
            interval: Duration::from_secs(1).checked_div(per_second).unwrap_or_default(),
            lanes: Default::default(),
            schedule: Mutex::new(Schedule { unreserved: now, after_sent: now, emergencies: 0 }),
            paused_until: Mutex::new(now),
        }
    }

    /// Blocks until a request may be sent. If that takes too long, returns when to try again.
    pub fn acquire(&self, lane: Lane) -> Result<(), Duration> {
        let deadline = Instant::now() + RATE_WAIT_MAX;
        let _turn = lock(&self.lanes[lane as usize]);
        loop {
            let now = Instant::now();
            let paused_until = *lock(&self.paused_until);
            let mut schedule = lock(&self.schedule);
            let is_emergency = matches!(lane, Lane::Emergency);
            let free = if is_emergency { schedule.after_sent } else { schedule.unreserved };
            let start = free.max(paused_until).max(now.checked_sub(RATE_SLACK).unwrap_or(now));
            let wait = start.saturating_duration_since(now);
            if start > deadline {
                return Err(wait.max(THROTTLE_PAUSE));
            }
            schedule.unreserved = start + self.interval;
            schedule.emergencies += u64::from(is_emergency);
            let emergencies = schedule.emergencies;
            drop(schedule);

            std::thread::sleep(wait);
            let is_paused = *lock(&self.paused_until) > Instant::now();
            let mut schedule = lock(&self.schedule);
            if !is_paused && schedule.emergencies == emergencies {
                schedule.after_sent = schedule.after_sent.max(start + self.interval);
                return Ok(());
            }
        }
    }

    pub fn pause(&self, duration: Duration) {
        let end = Instant::now() + duration.min(Duration::from_secs(RETRY_AFTER_SECONDS_MAX));
        let mut until = lock(&self.paused_until);
        *until = end.max(*until);
    }
}

pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_overtakes_a_backlog_within_the_rate() {
        let started = Instant::now();
        let pacer = Pacer::new(5);
        let order = Mutex::new(Vec::new());
        let send = |lane| {
            pacer.acquire(lane).expect("the wait is short");
            lock(&order).push(lane);
        };
        std::thread::scope(|scope| {
            for _ in 0..10 {
                scope.spawn(|| send(Lane::Routine));
            }
            std::thread::sleep(Duration::from_millis(100));
            send(Lane::Code);
        });
        assert!(started.elapsed() >= Duration::from_secs(2));
        assert!(lock(&order)[..8].iter().any(|lane| matches!(lane, Lane::Code)));
    }

    #[test]
    fn emergency_takes_the_next_turn_from_every_other_lane() {
        let started = Instant::now();
        let pacer = Pacer::new(1);
        let order = Mutex::new(Vec::new());
        let send = |lane| {
            pacer.acquire(lane).expect("the wait is short");
            lock(&order).push(lane);
        };

        send(Lane::Routine);
        std::thread::scope(|scope| {
            scope.spawn(|| send(Lane::Code));
            scope.spawn(|| send(Lane::Offer));
            while lock(&pacer.schedule).unreserved < started + Duration::from_secs(3) {
                std::thread::yield_now();
            }
            send(Lane::Emergency);
        });

        assert!(matches!(lock(&order)[1], Lane::Emergency));
        assert!(started.elapsed() >= Duration::from_secs(3), "the rate holds");
    }
}
