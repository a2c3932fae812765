//! How far a patient has come on their way to a bed.

use super::referral::Referral;
use super::stage::Stage;
use crate::model::ids::ServiceId;
use crate::model::moment::Moment;

/// Where a patient is. A referral's stage starts again when it loses its bed, but this does not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum Journey {
    /// The patient is still with the sender.
    NotLeft,
    /// The patient is travelling.
    OnTheWay {
        /// When they left.
        departed: Moment,
    },
    /// The ambulance is at a hospital, whose staff have not received the patient yet.
    AtDoor {
        /// When they left; `None` if the crew reported only the door.
        departed: Option<Moment>,
        /// When they reached the door.
        since: Moment,
        /// The ward that expected them then.
        ward: ServiceId,
    },
    /// The ward has recorded the arrival.
    Received {
        /// When they left, if that was reported.
        departed: Option<Moment>,
        /// When they reached the door, if that was reported.
        at_door: Option<Moment>,
        /// When they arrived; `None` for a patient who was admitted below level 13.
        arrived: Option<Moment>,
    },
}

impl Journey {
    /// Returns the time of the departure, if it was reported.
    #[must_use]
    pub const fn departed(self) -> Option<Moment> {
        match self {
            Self::NotLeft => None,
            Self::OnTheWay { departed } => Some(departed),
            Self::AtDoor { departed, .. } | Self::Received { departed, .. } => departed,
        }
    }

    /// Returns since when the ambulance has been waiting at the door, if it is there now.
    #[must_use]
    pub const fn at_door_since(self) -> Option<Moment> {
        if let Self::AtDoor { since, .. } = self { Some(since) } else { None }
    }
}

impl Referral {
    /// Returns where the patient of a referral for a bed is, or was when it closed.
    #[must_use]
    pub fn journey(&self) -> Journey {
        self.stored_journey().unwrap_or_else(|| self.derived_journey())
    }

    /// Whether the sender or the crew has recorded that the patient left, for any bed.
    #[must_use]
    pub fn has_left(&self) -> bool {
        match self.stored_journey() {
            Some(journey) => journey != Journey::NotLeft,
            None => {
                self.stage == Stage::Departed
                    || self.coordination.as_ref().is_some_and(|it| it.rerouted)
                    || self.crew().is_some_and(|crew| crew.departed.is_some())
            }
        }
    }

    /// Whether the patient is at a hospital, or has been discharged from it.
    pub(crate) fn has_arrived(&self) -> bool {
        self.stage >= Stage::Arrived && self.stage.is_open()
    }

    pub(crate) fn stored_journey(&self) -> Option<Journey> {
        self.coordination.as_ref()?.journey
    }

    pub(crate) fn set_journey(&mut self, journey: Journey) {
        if journey != self.stored_journey().unwrap_or(Journey::NotLeft) || self.has_left() {
            self.coordination_mut().journey = Some(journey);
        }
    }

    /// Replaces the time of an arrival that staff recorded afterwards.
    pub(crate) fn correct_arrival_time(&mut self, arrived: Option<Moment>) {
        if let Some(Journey::Received { departed, at_door, .. }) = self.stored_journey() {
            self.set_journey(Journey::Received { departed, at_door, arrived });
        }
    }

    /// Reads a journey from the stage and the crew's reports, as levels below 13 store it.
    fn derived_journey(&self) -> Journey {
        let departed = self.crew().and_then(|crew| crew.departed);
        let door = self
            .crew()
            .filter(|crew| self.expected_bed().is_none_or(|bed| bed == crew.known))
            .and_then(|crew| Some((crew.at_door?, crew.known.ward)));

        match door {
            _ if self.has_arrived() => Journey::Received {
                departed,
                at_door: door.map(|(since, _)| since),
                arrived: (self.stage == Stage::Arrived).then_some(self.since),
            },
            Some((since, ward)) => Journey::AtDoor { departed, since, ward },
            None if self.has_left() => {
                Journey::OnTheWay { departed: departed.unwrap_or(self.since) }
            }
            None => Journey::NotLeft,
        }
    }
}
