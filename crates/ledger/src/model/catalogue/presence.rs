//! Whether a facility's agent and screens can reach the cluster.

use crate::limits::{
    OFFLINE_AFTER_SECONDS, PRESENCE_COMMIT_SECONDS, PRESENCE_FORGOTTEN_SECONDS,
    PRESENCE_INTERVAL_SECONDS, PRESENCE_SCREENS_MAX, SILENT_AFTER_SECONDS,
};
use crate::model::ids::FacilityId;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use alloc::vec::Vec;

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
    /// The number that tells a screen from the facility's others.
    pub screen: u32,
}

/// A screen that has not been closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct OpenScreen {
    /// Its number.
    pub number: u32,
    /// The time of its last signal.
    pub heard: Moment,
}

/// A facility's latest signals.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct PresenceState {
    /// The time of the last signal of any kind.
    pub heard: Moment,
    /// The time of the agent's last signal, if the facility uses one.
    pub agent_heard: Option<Moment>,
    /// The open screens, in the order of their last signals.
    pub screens: Vec<OpenScreen>,
}

impl PresenceState {
    /// Records a signal.
    pub(crate) fn record(&mut self, signal: PresenceSignal, screen: u32, now: Moment) {
        self.heard = now;
        if signal == PresenceSignal::Agent {
            self.agent_heard = Some(now);
            return;
        }

        // Once the counts of a silent agent or screen have expired, this screen has taken over.
        let is_replaced = |heard: Moment| now.seconds_since(heard) >= SILENT_AFTER_SECONDS;
        self.agent_heard.take_if(|heard| is_replaced(*heard));
        self.screens.retain(|other| other.number != screen && !is_replaced(other.heard));

        if signal == PresenceSignal::Screen {
            if self.screens.len() == PRESENCE_SCREENS_MAX {
                self.screens.remove(0);
            }
            self.screens.push(OpenScreen { number: screen, heard: now });
        }
    }

    /// Returns the time of the last signal before an outage, if the facility is offline. A silent
    /// screen beside a working one, or beside an agent, is not an outage.
    #[must_use]
    pub fn offline_since(&self, now: Moment) -> Option<Moment> {
        let last_signal = self.agent_heard.or(self.screens.last().map(|screen| screen.heard))?;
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

    fn after(signals: &[(u64, PresenceSignal)]) -> PresenceState {
        let mut presence = PresenceState::default();
        signals.iter().for_each(|(seconds, signal)| presence.record(*signal, 1, at(*seconds)));
        presence
    }

    #[test]
    fn visit_from_another_screen_does_not_hide_an_outage() {
        let mut presence = after(&[(0, Screen)]);
        presence.record(Screen, 2, at(100));
        assert_eq!(presence.offline_since(at(110)), None);

        presence.record(ScreenClosed, 2, at(110));
        assert_eq!(presence.offline_since(at(110)), Some(at(0)));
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
        let mut closed = after(&[(100, ScreenClosed)]);
        assert!(!closed.has_missed(at(50), at(500)));
        assert!(closed.has_missed(at(95), at(500)), "the signal may have preceded the change");
        assert!(closed.has_missed(at(400), at(500)));

        closed.record(Screen, 1, at(490));
        assert!(!closed.has_missed(at(400), at(500)));
    }
}
