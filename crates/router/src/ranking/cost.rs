//! The cost by which candidates are ranked: travel time plus penalties, in whole seconds. Only
//! integers are used, so the same inputs give the same cost years later.

use ledger::model::Routing;

/// The inputs to a candidate's cost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CostInputs {
    /// Distance in a straight line, in metres.
    pub metres: u32,
    /// Travel time, in seconds.
    pub travel_seconds: u32,
    /// Whether the place is a bed.
    pub is_bed: bool,
    /// How long until a slot begins, or an emergency waits on arrival, in seconds.
    pub wait_seconds: u32,
    /// The ward's occupancy in thousandths; 0 for a slot. An isolation ward counts as full if the
    /// patient does not need isolation.
    pub load_permille: u16,
    /// Seconds since the ward's last report; 0 for a slot.
    pub report_age_seconds: u32,
    /// The number of offers that the service recently declined or ignored despite reporting free
    /// beds.
    pub unreliability: u16,
    /// The ward's discrepancies: the number of beds reported or committed beyond those registered,
    /// plus the patient arrivals that its last report contradicts.
    pub bed_discrepancies: u32,
    /// Whether the place belongs to an institution other than the patient's.
    pub crossing: bool,
    /// Whether the patient would be new to this facility, while already being known at another one.
    pub new_to_facility: bool,
    /// The penalty for a ward whose facility is offline, in seconds; 0 if it is online.
    pub offline_seconds: u32,
}

/// The components of a candidate's cost, in seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    /// Travel time.
    pub travel: u32,
    /// The penalty for waiting until the slot, or an emergency's whole wait.
    pub wait: u32,
    /// The penalty for the ward's occupancy.
    pub load: u32,
    /// The penalty for the age of the ward's last report.
    pub report_age: u32,
    /// The penalty for offers declined or ignored despite reported free beds.
    pub unreliability: u32,
    /// The penalty for inconsistencies in the ward's bed counts, which
    /// [`CostInputs::bed_discrepancies`] counts.
    pub bed_discrepancies: u32,
    /// The penalty for an institution other than the patient's.
    pub crossing: u32,
    /// The penalty for a facility where the patient is not known yet.
    pub new_to_facility: u32,
    /// The penalty for a facility that is offline.
    pub offline: u32,
}

impl Cost {
    /// Computes the cost. An emergency has no penalty for institution or load (LGS art. 55): its
    /// cost is the travel time, the penalty for being offline and the wait in the hospital's queue.
    /// The wait for a slot counts only if the policy states a rule for queues.
    #[must_use]
    pub fn compute(inputs: &CostInputs, routing: &Routing, emergency: bool) -> Self {
        let travel = inputs.travel_seconds;
        let offline = inputs.offline_seconds;
        if emergency {
            let waits = inputs.is_bed || routing.queues.is_some();
            let wait = if waits { inputs.wait_seconds } else { 0 };
            return Self { travel, wait, offline, ..Self::default() };
        }
        let permille = |number: u32, permille: u16| {
            saturating_u32(u64::from(number) * u64::from(permille) / 1_000)
        };
        let times =
            |number: u32, seconds: u32| saturating_u32(u64::from(number) * u64::from(seconds));
        Self {
            travel,
            wait: permille(inputs.wait_seconds, routing.wait_permille),
            load: permille(routing.load_seconds, inputs.load_permille),
            report_age: permille(inputs.report_age_seconds, routing.age_permille),
            unreliability: times(inputs.unreliability.into(), routing.decline_seconds),
            bed_discrepancies: times(inputs.bed_discrepancies, routing.divergence_seconds),
            crossing: times(inputs.crossing.into(), routing.crossing_seconds),
            new_to_facility: times(inputs.new_to_facility.into(), routing.newcomer_seconds),
            offline,
        }
    }

    /// Returns the sum of all components. Candidates are ranked by this sum, lowest first.
    #[must_use]
    pub fn total(&self) -> u32 {
        let Self {
            travel,
            wait,
            load,
            report_age,
            unreliability,
            bed_discrepancies,
            crossing,
            new_to_facility,
            offline,
        } = *self;
        let parts = [
            travel,
            wait,
            load,
            report_age,
            unreliability,
            bed_discrepancies,
            crossing,
            new_to_facility,
            offline,
        ];
        parts.into_iter().fold(0, u32::saturating_add)
    }
}

fn saturating_u32(seconds: u64) -> u32 {
    u32::try_from(seconds).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAMPLE_COST_INPUTS: CostInputs = CostInputs {
        metres: 10_000,
        travel_seconds: 1_410,
        is_bed: false,
        wait_seconds: 86_400,
        load_permille: 500,
        report_age_seconds: 1_200,
        unreliability: 2,
        bed_discrepancies: 3,
        crossing: true,
        new_to_facility: true,
        offline_seconds: 0,
    };

    #[test]
    fn each_component_follows_its_weight() {
        let cost = Cost::compute(&SAMPLE_COST_INPUTS, &Routing::standard(), false);
        let expected = Cost {
            travel: 1_410,
            wait: 1_728,
            load: 300,
            report_age: 300,
            unreliability: 600,
            bed_discrepancies: 360,
            crossing: 300,
            new_to_facility: 300,
            offline: 0,
        };
        assert_eq!(cost, expected);
        assert_eq!(cost.total(), 5_298);
    }

    #[test]
    fn emergency_cost_is_only_travel_time() {
        let cost = Cost::compute(&SAMPLE_COST_INPUTS, &Routing::standard(), true);
        assert_eq!(cost, Cost { travel: 1_410, ..Cost::default() });
    }

    #[test]
    fn extreme_inputs_saturate() {
        let inputs = CostInputs {
            travel_seconds: u32::MAX,
            wait_seconds: u32::MAX,
            report_age_seconds: u32::MAX,
            unreliability: u16::MAX,
            bed_discrepancies: u32::MAX,
            ..SAMPLE_COST_INPUTS
        };
        assert_eq!(Cost::compute(&inputs, &Routing::standard(), false).total(), u32::MAX);
    }
}
