//! A ward in a drill: it knows its beds and says so at once. Drills compare ways of exchange, not
//! ways of counting.

use ledger::View;
use ledger::model::{Added, BedCount, ServiceId};
use ledger::operations::Report;

/// A ward.
#[derive(Clone, Copy, Debug)]
pub struct Ward {
    /// Its beds.
    pub beds: u32,
    /// Beds with patients who were there when the drill began.
    pub former: u32,
    /// Whether it takes nobody in any more.
    pub closed: bool,
    /// Its last report's number.
    said: u64,
}

impl Ward {
    /// A ward of so many beds, with so many patients.
    pub const fn new(beds: u32, former: u32) -> Self {
        Self { beds, former, closed: false, said: 0 }
    }

    /// What it says now: every commitment it was given takes a bed.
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
