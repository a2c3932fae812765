//! Follows a transfer's journey, and records the changes that cupo must report to its crew and
//! on-call staff.

use crate::model::{
    FacilityId, Feature, FeatureLevel, Journey, Moment, NeedKind, Referral, ServiceId, Stage,
    TextKind,
};

/// What the comparison of a referral's two versions needs from the state.
pub(super) struct Recorder<'a> {
    pub level: FeatureLevel,
    pub now: Moment,
    pub hospital_of: &'a dyn Fn(ServiceId) -> Option<FacilityId>,
}

impl Recorder<'_> {
    /// Compares a referral before and after any change.
    pub fn record(&self, before: &Referral, after: &mut Referral) {
        if !self.level.supports(Feature::Regulation) {
            return;
        }

        record_close(before, after);
        self.record_bed_change(before, after);
        if self.level.supports(Feature::Journeys) && matches!(after.need.kind, NeedKind::Bed { .. })
        {
            after.set_journey(self.next_journey(before, after));
        }
    }

    fn record_bed_change(&self, before: &Referral, after: &mut Referral) {
        let Some(bed) = before.expected_bed().filter(|bed| after.expected_bed() != Some(*bed))
        else {
            return;
        };
        if after.has_arrived() {
            if after.coordination.is_some() {
                let keeps_others = self.level.supports(Feature::PersistentAlerts);
                let coordination = after.coordination_mut();
                coordination.rerouted = false;
                for text in &mut coordination.texts {
                    let is_elsewhere =
                        text.topic.bed.is_some_and(|it| self.are_apart(it.ward, bed.ward));
                    text.outdated &= keeps_others && is_elsewhere;
                }
            }
            return;
        }

        if before.has_left() && after.stage.is_open() {
            after.coordination_mut().rerouted = true;
        }
        if !after.texts().is_empty() {
            for text in &mut after.coordination_mut().texts {
                text.outdated |= text.topic.kind == TextKind::OnCall && text.topic.bed == Some(bed);
            }
        }
    }

    /// Returns the journey that agrees with a referral's new stage and bed.
    fn next_journey(&self, before: &Referral, after: &Referral) -> Journey {
        let journey = after.stored_journey().unwrap_or_else(|| before.journey());
        let ward = after.expected_bed().map(|bed| bed.ward);

        let journey = match journey {
            Journey::Received { .. } if !after.awaits_bed() => return journey,
            // A patient who moves on after arriving starts a new journey.
            Journey::Received { .. } if after.commitment != before.commitment => Journey::NotLeft,
            Journey::Received { departed, at_door, .. } => match (departed, at_door.zip(ward)) {
                (_, Some((since, ward))) => Journey::AtDoor { departed, since, ward },
                (Some(departed), None) => Journey::OnTheWay { departed },
                (None, None) => Journey::NotLeft,
            },
            _ if after.has_arrived() => Journey::Received {
                departed: journey.departed(),
                at_door: journey.at_door_since(),
                arrived: Some(self.now),
            },
            Journey::AtDoor { departed, since, ward: reached }
                if ward.is_some_and(|ward| self.are_apart(ward, reached)) =>
            {
                Journey::OnTheWay { departed: departed.unwrap_or(since) }
            }
            _ => journey,
        };
        if journey == Journey::NotLeft && after.stage == Stage::Departed {
            return Journey::OnTheWay { departed: self.now };
        }
        journey
    }

    /// Whether two wards are in different hospitals.
    fn are_apart(&self, one: ServiceId, other: ServiceId) -> bool {
        (self.hospital_of)(one) != (self.hospital_of)(other)
    }
}

/// Notes that a crew's transfer was closed before the arrival, or has been reopened.
fn record_close(before: &Referral, after: &mut Referral) {
    if before.stage.is_open() == after.stage.is_open() || after.crew().is_none() {
        return;
    }

    let called_off = before.awaits_bed();
    if let Some(crew) = &mut after.coordination_mut().crew {
        crew.resumed = crew.called_off;
        crew.called_off = called_off;
    }
}
