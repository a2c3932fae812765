//! A demo's invented history. Only the demo writes its file, and nothing in it reaches the journal
//! or the recorded counts.

use crate::catalogue::{Catalogue, Scope};
use crate::comparison::Comparison;
use crate::counts::{Key, Measure};
use crate::histogram::bucket_of;
use crate::totals::Totals;
use ledger::model::{Clues, Day, FacilityId};
use prost::Message;
use std::collections::BTreeMap;
use std::fs;
use std::io::{self, ErrorKind};
use std::ops::RangeInclusive;
use std::path::Path;

const FILE_NAME: &str = "sample-figures";

/// The daily counts of a typical hospital, and the fictitious hospitals that they apply to.
#[derive(Message)]
pub struct SampleHistory {
    #[prost(message, repeated, tag = "1")]
    counts: Vec<SampleCount>,
    /// Keyed by CLUES.
    #[prost(btree_map = "string, message", tag = "2")]
    hospitals: BTreeMap<String, SampleHospital>,
}

#[derive(Message)]
struct SampleCount {
    #[prost(uint32, tag = "1")]
    day: u32,
    /// An index in [`Measure::ALL`].
    #[prost(uint32, tag = "2")]
    measure: u32,
    #[prost(uint32, tag = "3")]
    detail: u32,
    #[prost(uint32, tag = "4")]
    wait: u32,
    #[prost(uint32, tag = "5")]
    count: u32,
}

/// How a hospital compares with the typical one.
#[derive(Clone, PartialEq, Eq, Message)]
pub struct SampleHospital {
    /// Its invented name.
    #[prost(string, tag = "1")]
    pub name: String,
    /// Scales the offers that it accepts.
    #[prost(uint32, tag = "2")]
    pub accepted_percent: u32,
    /// Scales its declines, unanswered offers and diversion.
    #[prost(uint32, tag = "3")]
    pub strain_percent: u32,
    /// How much longer its patients wait, and how many more miss their appointments.
    #[prost(sint32, tag = "4")]
    pub delay_percent: i32,
}

impl SampleHistory {
    /// Reads the history in a node's data directory. Returns `None` outside a demo.
    ///
    /// # Errors
    /// Fails if the file cannot be read.
    pub fn load(data: &Path) -> io::Result<Option<Self>> {
        match fs::read(data.join(FILE_NAME)) {
            Ok(bytes) => Ok(Self::decode(bytes.as_slice()).ok()),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Writes the history into a node's data directory, unless it already has one.
    ///
    /// # Errors
    /// Fails if the file cannot be written.
    pub fn save(&self, data: &Path) -> io::Result<()> {
        let file = data.join(FILE_NAME);
        if file.exists() { Ok(()) } else { fs::write(file, self.encode_to_vec()) }
    }

    /// Adds a hospital.
    pub fn add_hospital(&mut self, clues: Clues, hospital: SampleHospital) {
        self.hospitals.insert(clues.to_string(), hospital);
    }

    /// Adds to the typical hospital's day. `detail` is the number of a specialty, reason or
    /// pathway, and `wait` is a wait's length. Each is 0 if it does not apply.
    pub fn add_count(&mut self, day: Day, measure: Measure, detail: u16, wait: u32, count: u32) {
        let day = day.0.into();
        let measure = measure.index() as u32;
        self.counts.push(SampleCount { day, measure, detail: detail.into(), wait, count });
    }

    /// Selects a scope's history before the first recorded day; `None` if it has none. A facility
    /// must match in both CLUES and name, so a stray file adds nothing to a real one.
    pub fn select<'a>(
        mut self,
        catalogue: &dyn Catalogue,
        facilities: impl Iterator<Item = (FacilityId, Clues, &'a str)>,
        scope: &Scope,
        first_recorded: Day,
    ) -> Option<SampleSelection> {
        let mut hospitals = Vec::new();
        for (id, clues, name) in facilities {
            if let Some(hospital) = self.hospitals.remove(clues.as_str())
                && hospital.name == name
                && scope.contains(catalogue, id)
            {
                hospitals.push((id, hospital));
            }
        }

        self.counts.retain(|count| count.day < u32::from(first_recorded.0));
        let days = self.counts.iter().map(|count| Day(count.day as u16));
        let days = days.clone().min()?..=days.max()?;
        (!hospitals.is_empty()).then_some(SampleSelection { days, counts: self.counts, hospitals })
    }
}

/// The part of a [`SampleHistory`] that one report may use.
pub struct SampleSelection {
    /// The days that it covers.
    pub days: RangeInclusive<Day>,
    counts: Vec<SampleCount>,
    hospitals: Vec<(FacilityId, SampleHospital)>,
}

impl SampleSelection {
    /// Adds the counts of a period.
    pub fn add_to(&self, totals: &mut Totals, days: RangeInclusive<Day>) {
        self.visit_counts(days, |key, count| totals.add(key, count));
    }

    /// Adds the counts of a period to each hospital of a comparison.
    pub fn compare(&self, comparison: &mut Comparison, days: RangeInclusive<Day>) {
        self.visit_counts(days, |key, count| comparison.add(key, count));
    }

    fn visit_counts(&self, days: RangeInclusive<Day>, mut visit: impl FnMut(Key, i64)) {
        // The patients who wait on the last invented day go on waiting.
        let last = *days.end().min(self.days.end());
        let mut typical = BTreeMap::<(Key, u32), i64>::new();
        for row in &self.counts {
            let Some(&measure) = Measure::ALL.get(row.measure as usize) else { continue };
            let day = Day(row.day as u16);
            let is_counted = if measure.is_snapshot() { day == last } else { days.contains(&day) };
            if is_counted {
                let key = Key::new(0, measure, row.detail as u16);
                *typical.entry((key, row.wait)).or_default() += i64::from(row.count);
            }
        }

        for (id, hospital) in &self.hospitals {
            let delay = 100_u32.saturating_add_signed(hospital.delay_percent);
            for (&(key, wait), count) in &typical {
                let percent = match key.measure {
                    Measure::Accepted => hospital.accepted_percent,
                    Measure::NoShow => delay,
                    Measure::Waiting(_) => hospital.strain_percent,
                    measure if measure.is_per_hospital() => hospital.strain_percent,
                    _ => 100,
                };
                let bucket = bucket_of(u64::from(wait) * u64::from(delay) / 100);
                let count = (count * i64::from(percent) + 50) / 100;
                visit(Key { facility: id.0, bucket, ..key }, count);
            }
        }
    }
}
