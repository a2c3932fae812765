//! The cost by which candidates are ranked: travel time plus penalties, in whole seconds. Only
//! integers are used, so the same inputs give the same cost years later.

use ledger::model::Routing;

/// The inputs to a candidate's cost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    /// Distance in a straight line, in metres.
    pub metres: u32,
    /// Travel time, in seconds.
    pub way_seconds: u32,
    /// How long until a slot begins, in seconds; 0 for a bed.
    pub wait_seconds: u32,
    /// The ward's occupancy in thousandths. A ward with unneeded isolation counts as full; 0 for a
    /// slot.
    pub load_permille: u16,
    /// Seconds since the ward's last report; 0 for a slot.
    pub heard_seconds: u32,
    /// Offers that it recently declined or ignored despite reporting free beds.
    pub broken: u16,
    /// Beds reported or committed beyond those registered, and arrivals that its last report
    /// contradicts.
    pub divergence: u32,
    /// Whether it is at another institution than the person's.
    pub crossing: bool,
    /// Whether the person is already known at another facility.
    pub newcomer: bool,
}

/// The components of a candidate's cost, in seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    /// Travel time.
    pub way: u32,
    /// The penalty for waiting until the slot.
    pub wait: u32,
    /// The penalty for the ward's occupancy.
    pub load: u32,
    /// The penalty for the age of its last report.
    pub age: u32,
    /// The penalty for offers declined or ignored despite reported free beds.
    pub broken: u32,
    /// The penalty for beds beyond those registered, and miscounted patients.
    pub divergence: u32,
    /// The penalty for an institution other than the patient's.
    pub crossing: u32,
    /// The penalty for a facility where the patient is not known yet.
    pub newcomer: u32,
}

impl Cost {
    /// Computes the cost. In an emergency only travel time counts, so the nearest hospital that can
    /// treat the patient wins regardless of institution or load (LGS art. 55).
    #[must_use]
    pub fn of(facts: &Facts, routing: &Routing, emergency: bool) -> Self {
        let way = facts.way_seconds;
        if emergency {
            return Self { way, ..Self::default() };
        }
        let permille =
            |number: u32, permille: u16| narrow(u64::from(number) * u64::from(permille) / 1_000);
        let times = |number: u32, seconds: u32| narrow(u64::from(number) * u64::from(seconds));
        Self {
            way,
            wait: permille(facts.wait_seconds, routing.wait_permille),
            load: permille(routing.load_seconds, facts.load_permille),
            age: permille(facts.heard_seconds, routing.age_permille),
            broken: times(facts.broken.into(), routing.refusal_seconds),
            divergence: times(facts.divergence, routing.divergence_seconds),
            crossing: times(facts.crossing.into(), routing.crossing_seconds),
            newcomer: times(facts.newcomer.into(), routing.newcomer_seconds),
        }
    }

    /// The sum, which orders candidates.
    #[must_use]
    pub fn total(&self) -> u32 {
        let Self { way, wait, load, age, broken, divergence, crossing, newcomer } = *self;
        let parts = [way, wait, load, age, broken, divergence, crossing, newcomer];
        parts.into_iter().fold(0, u32::saturating_add)
    }
}

fn narrow(seconds: u64) -> u32 {
    u32::try_from(seconds).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FACTS: Facts = Facts {
        metres: 10_000,
        way_seconds: 1_410,
        wait_seconds: 86_400,
        load_permille: 500,
        heard_seconds: 1_200,
        broken: 2,
        divergence: 3,
        crossing: true,
        newcomer: true,
    };

    #[test]
    fn each_component_follows_its_weight() {
        let cost = Cost::of(&FACTS, &Routing::usual(), false);
        let expected = Cost {
            way: 1_410,
            wait: 1_728,
            load: 300,
            age: 300,
            broken: 600,
            divergence: 360,
            crossing: 300,
            newcomer: 300,
        };
        assert_eq!(cost, expected);
        assert_eq!(cost.total(), 5_298);
    }

    #[test]
    fn emergency_cost_is_only_travel_time() {
        let cost = Cost::of(&FACTS, &Routing::usual(), true);
        assert_eq!(cost, Cost { way: 1_410, ..Cost::default() });
    }

    #[test]
    fn extreme_inputs_saturate() {
        let facts = Facts {
            way_seconds: u32::MAX,
            wait_seconds: u32::MAX,
            heard_seconds: u32::MAX,
            broken: u16::MAX,
            divergence: u32::MAX,
            ..FACTS
        };
        assert_eq!(Cost::of(&facts, &Routing::usual(), false).total(), u32::MAX);
    }
}
