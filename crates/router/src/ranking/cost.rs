//! What candidates are ranked by: travel time plus penalties, in whole seconds. It is computed from
//! whole numbers only, so the same facts give the same sum years later.

use ledger::model::Routing;

/// What is known of a candidate when it is ranked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    /// Distance in a straight line, in metres.
    pub metres: u32,
    /// Travel time, in seconds.
    pub way_seconds: u32,
    /// How long until a slot begins, in seconds; 0 for a bed.
    pub wait_seconds: u32,
    /// How full the ward is, in thousandths; a ward with isolation that is not needed counts as
    /// full; 0 for a slot.
    pub load_permille: u16,
    /// Seconds since the ward's last report; 0 for a slot.
    pub heard_seconds: u32,
    /// Offers it recently refused or left unanswered although it had reported free beds.
    pub broken: u16,
    /// Beds claimed or promised beyond those registered, and arrived patients that its last report
    /// contradicts.
    pub divergence: u32,
    /// Whether it is at another institution than the person's.
    pub crossing: bool,
    /// Whether the person is already known at another facility.
    pub newcomer: bool,
}

/// A candidate's cost, part by part, in seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    /// Travel time.
    pub way: u32,
    /// For waiting until the slot.
    pub wait: u32,
    /// For a full ward.
    pub load: u32,
    /// For the age of its last report.
    pub age: u32,
    /// For offers refused or left unanswered although beds were reported free.
    pub broken: u32,
    /// For beds beyond those registered, and miscounted patients.
    pub divergence: u32,
    /// For using another institution than the person's.
    pub crossing: u32,
    /// For being new to the facility.
    pub newcomer: u32,
}

impl Cost {
    /// The cost of these facts. In an emergency only travel time counts: the nearest hospital that
    /// can treat the patient, whatever its institution or load (LGS art. 55).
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
    fn every_part_is_what_its_weight_says() {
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
    fn in_an_emergency_only_the_way_counts() {
        let cost = Cost::of(&FACTS, &Routing::usual(), true);
        assert_eq!(cost, Cost { way: 1_410, ..Cost::default() });
    }

    #[test]
    fn absurd_numbers_are_only_large() {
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
