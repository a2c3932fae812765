//! Where a site's messages carry each value.

use hl7kit::Path;
use i18n::{Texts, t};
use std::collections::BTreeMap;

/// A value that the agent reads from messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    EventTime,
    Visit,
    Location,
    PriorLocation,
    Booking,
    Bed,
    BedStatus,
    Appointment,
    AppointmentStatus,
    Resource,
    Start,
    End,
    Duration,
    DurationUnit,
    Curp,
    Patient,
}

/// Each field's name in a site file and its standard positions, in the order of [`Field`].
const DEFAULTS: [(&str, &str); 16] = [
    ("event_time", "EVN-2 MSH-7"),
    ("visit", "PV1-19 PID-18 PID-3"),
    ("location", "PV1-3"),
    ("prior_location", "PV1-6"),
    ("booking", "PV1-5 PV1-50 SCH-1"),
    ("bed", "NPU-1"),
    ("bed_status", "NPU-2"),
    ("appointment", "SCH-2 SCH-1"),
    ("appointment_status", "SCH-25"),
    ("resource", "AIP-3 AIL-3 AIS-3 AIG-3 SCH-5"),
    ("start", "TQ1-7 SCH-11.4"),
    ("end", "TQ1-8 SCH-11.5"),
    ("duration", "SCH-9"),
    ("duration_unit", "SCH-10"),
    ("curp", "PID-3 PID-2 PID-4 PID-19"),
    ("patient", "PID-3 PID-2"),
];

/// The positions of each field. The first one that is not empty in a message is used.
#[derive(Debug)]
pub struct Fields {
    positions: Vec<Vec<Path>>,
    /// Whether the site says where an appointment's times are. Its resources' are then not read.
    pub has_own_timing: bool,
}

impl Fields {
    /// Returns the standard positions with a site's overrides.
    pub fn new(overrides: &BTreeMap<String, Vec<String>>) -> Result<Self, Texts<String>> {
        let names = DEFAULTS.map(|(name, _)| name);
        if let Some(name) = overrides.keys().find(|name| !names.contains(&name.as_str())) {
            return Err(t!("agent-site-unknown-field", name, known = names.join(", ")));
        }
        let positions = |(name, default): &(&str, &str)| {
            let texts: Vec<&str> = match overrides.get(*name) {
                Some(texts) => texts.iter().map(String::as_str).collect(),
                None => default.split(' ').collect(),
            };
            let parse = |text| Path::parse(text).ok().filter(|path| path.field.is_some());
            let paths = texts
                .into_iter()
                .map(parse)
                .collect::<Option<Vec<_>>>()
                .filter(|paths| !paths.is_empty());
            paths.ok_or_else(|| t!("agent-site-bad-position", name))
        };
        Ok(Self {
            positions: DEFAULTS.iter().map(positions).collect::<Result<_, _>>()?,
            has_own_timing: ["start", "duration"].iter().all(|name| overrides.contains_key(*name)),
        })
    }

    /// Returns a field's positions, of which there is at least one.
    pub fn positions(&self, field: Field) -> &[Path] {
        &self.positions[field as usize]
    }
}
