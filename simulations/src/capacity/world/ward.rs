//! A ward that reports its beds accurately and immediately. The simulation compares exchange modes,
//! not reporting quality.

use ledger::View;
use ledger::model::{Added, BedCount, ServiceId};
use ledger::operations::Report;

/// A simulated ward.
#[derive(Clone, Copy, Debug)]
pub struct Ward {
    /// Number of beds.
    pub beds: u32,
    /// Number of beds occupied by initial patients.
    pub former: u32,
    /// Whether it has stopped admitting patients.
    pub closed: bool,
    /// The sequence number of its last report.
    said: u64,
}

impl Ward {
    /// Creates a ward with `beds` beds and `former` initial patients.
    pub const fn new(beds: u32, former: u32) -> Self {
        Self { beds, former, closed: false, said: 0 }
    }

    /// Returns the ward's current report. Each live commitment takes one bed.
    pub fn report(&mut self, service: ServiceId, view: &View) -> Report {
        let known = view.service(service);
        let given = known.map_or(0, |service| view.live_of(service).count());
        let given = u32::try_from(given).unwrap_or(u32::MAX);
        let occupied = self.former.saturating_add(given).min(self.beds);
        let free = self.beds - occupied;
        let (open, blocked) = if self.closed { (occupied, free) } else { (self.beds, 0) };
        self.said += 1;
        Report {
            service,
            sequence: self.said,
            incarnation: view.incarnation(),
            beds: BedCount { free, occupied, open, blocked, ..BedCount::default() },
            available: free - blocked,
            accounted_through: known
                .and_then(|service| service.ward.as_ref())
                .map_or(0, |ward| ward.last_number),
            exceptions: Vec::new(),
            counted: Added(None),
        }
    }
}
