//! The wristband of an incident's patient.

use super::{ValueError, invalid};
use api::names;
use i18n::t;
use ledger::limits::INCIDENT_PATIENTS_MAX;
use ledger::model::IncidentId;

/// A wristband, such as `27-003`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wristband {
    /// The incident's resource name.
    pub incident: String,
    /// The label, as the incident's board shows it.
    pub label: String,
}

impl Wristband {
    /// Parses a wristband, with or without its leading zeros.
    pub fn parse(text: &str) -> Result<Self, ValueError> {
        let (incident, number) = text.split_once('-').unwrap_or_default();
        match (incident.trim().parse::<u64>().map(IncidentId), number.trim().parse::<u16>()) {
            (Ok(incident), Ok(number @ 1..=INCIDENT_PATIENTS_MAX)) => Ok(Self {
                incident: names::numbered_name(incident),
                label: names::wristband(incident, number),
            }),
            _ => Err(invalid(t!("incident-bad-wristband"))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wristband_needs_both_numbers() {
        assert_eq!(Wristband::parse("73-3").unwrap().label, "73-003");
        for text in ["73", "73-", "-003", "73-000", "73-1000", "73-003-1"] {
            assert!(Wristband::parse(text).is_err(), "{text}");
        }
    }
}
