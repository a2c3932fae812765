//! Whether a facility's agent and screens can reach the cluster.

use crate::limits::{
    OFFLINE_AFTER_SECONDS, PRESENCE_COMMIT_SECONDS, PRESENCE_FORGOTTEN_SECONDS,
    PRESENCE_INTERVAL_SECONDS, SILENT_AFTER_SECONDS,
};
use crate::model::ids::FacilityId;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;

/// What a facility's client reports. The numbers match the public `PresenceSignal`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum PresenceSignal {
    /// The program that streams the facility's beds and bookings is connected.
    Agent = 1,
    /// A page that shows the facility's patients is open.
    Screen = 2,
    /// Staff closed that page, so its silence is not an outage.
    ScreenClosed = 3,
}

numbered!(PresenceSignal: Agent, Screen, ScreenClosed);

/// One signal from one facility.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PresenceReport {
    /// The facility.
    pub facility: FacilityId,
    /// The signal.
    pub signal: PresenceSignal,
}

/// A facility's latest signals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Presence {
    /// The time of the last signal of any kind.
    pub heard: Moment,
    /// The time of the agent's last signal, if the facility uses one.
    pub agent_heard: Option<Moment>,
    /// Whether a screen was open at its last signal.
    pub has_screen: bool,
}

impl Presence {
    /// Returns the record after a signal.
    pub(crate) fn with_signal(self, signal: PresenceSignal, now: Moment) -> Self {
        if signal == PresenceSignal::Agent {
            return Self { heard: now, agent_heard: Some(now), ..self };
        }

        // Once the agent's last counts have expired, staff have taken over from it.
        let agent_heard =
            self.agent_heard.filter(|it| now.seconds_since(*it) < SILENT_AFTER_SECONDS);
        Self { heard: now, agent_heard, has_screen: signal == PresenceSignal::Screen }
    }

    /// Returns the time of the last signal before an outage, if the facility is offline. A silent
    /// screen beside a working agent is not an outage.
    #[must_use]
    pub fn offline_since(&self, now: Moment) -> Option<Moment> {
        let last_signal = self.agent_heard.or(self.has_screen.then_some(self.heard))?;
        is_silence(last_signal, now).then_some(last_signal)
    }

    /// Whether the facility has been silent, for any reason, since a change was made.
    #[must_use]
    pub fn has_missed(&self, changed: Moment, now: Moment) -> bool {
        // `heard` is the time of the commit, which follows the signal.
        let margin = PRESENCE_INTERVAL_SECONDS + PRESENCE_COMMIT_SECONDS;
        is_silence(self.heard, now) && changed.plus_seconds(margin) >= self.heard
    }
}

fn is_silence(last_signal: Moment, now: Moment) -> bool {
    (OFFLINE_AFTER_SECONDS..PRESENCE_FORGOTTEN_SECONDS).contains(&now.seconds_since(last_signal))
}

#[cfg(test)]
mod tests {
    use super::PresenceSignal::{Agent, Screen, ScreenClosed};
    use super::*;

    fn at(seconds: u64) -> Moment {
        Moment::from_seconds(1_800_000_000 + seconds)
    }

    fn after(signals: &[(u64, PresenceSignal)]) -> Presence {
        let record = |presence: Presence, (seconds, signal): &(u64, PresenceSignal)| {
            presence.with_signal(*signal, at(*seconds))
        };
        signals.iter().fold(Presence::default(), record)
    }

    #[test]
    fn only_an_unannounced_silence_is_an_outage() {
        let cases: [(&[_], _, _); 10] = [
            (&[(0, Agent)], 39, None),
            (&[(0, Agent)], 40, Some(0)),
            (&[(0, Agent), (100, Agent)], 100, None),
            (&[(0, Agent)], PRESENCE_FORGOTTEN_SECONDS, None),
            (&[(0, Screen)], 40, Some(0)),
            (&[(0, Screen), (5, ScreenClosed)], 100, None),
            (&[(0, Screen), (90, Agent)], 100, None),
            (&[(0, Agent), (90, Screen)], 100, Some(0)),
            (&[(0, Agent), (7_200, Screen)], 7_210, None),
            (&[(0, Agent), (7_200, ScreenClosed)], 9_000, None),
        ];
        for (signals, now, since) in cases {
            assert_eq!(after(signals).offline_since(at(now)), since.map(at), "{signals:?} {now}");
        }
    }

    #[test]
    fn changes_after_the_last_signal_are_missed() {
        let closed = after(&[(100, ScreenClosed)]);
        assert!(!closed.has_missed(at(50), at(500)));
        assert!(closed.has_missed(at(95), at(500)), "the signal may have preceded the change");
        assert!(closed.has_missed(at(400), at(500)));
        assert!(!closed.with_signal(Screen, at(490)).has_missed(at(400), at(500)));
    }
}
