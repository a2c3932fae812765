//! A ward that reports its beds accurately and immediately. The simulation compares exchange modes,
//! not reporting quality.

use ledger::View;
use ledger::model::{BedCount, ServiceId};
use ledger::operations::Report;

/// A simulated ward.
#[derive(Clone, Copy, Debug)]
pub struct Ward {
    /// Number of beds.
    pub beds: u32,
    /// Number of beds still occupied by patients who were there when the simulation started.
    pub initial_patients: u32,
    /// Whether it has stopped admitting patients.
    pub closed: bool,
    /// The sequence number of its last report.
    sequence: u64,
}

impl Ward {
    /// Creates a ward with `beds` beds and `initial_patients` initial patients.
    pub const fn new(beds: u32, initial_patients: u32) -> Self {
        Self { beds, initial_patients, closed: false, sequence: 0 }
    }

    /// Returns the ward's current report. Each live commitment takes one bed.
    pub fn report(&mut self, service: ServiceId, view: &View) -> Report {
        let record = view.service(service);
        let committed = record.map_or(0, |service| view.live_commitments_of(service).count());
        let committed = u32::try_from(committed).unwrap_or(u32::MAX);
        let occupied = self.initial_patients.saturating_add(committed).min(self.beds);
        let free = self.beds - occupied;
        let (open, blocked) = if self.closed { (occupied, free) } else { (self.beds, 0) };
        self.sequence += 1;
        Report {
            service,
            sequence: self.sequence,
            incarnation: view.incarnation(),
            beds: BedCount { free, occupied, open, blocked, ..BedCount::default() },
            available: free - blocked,
            accounted_through: record
                .and_then(|service| service.ward.as_ref())
                .map_or(0, |ward| ward.last_number),
            exceptions: Vec::new(),
            counted: None,
            board: None,
        }
    }
}
