//! A place that a search found.

use crate::ranking::cost::{Cost, Facts};
use ledger::model::{BasisKind, FacilityId, Moment, Place, ServiceId};

/// A place that has room.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// The place: a bed, or the first slot with room.
    pub place: Place,
    /// The service it belongs to.
    pub service: ServiceId,
    /// The facility that offers it.
    pub facility: FacilityId,
    /// Metres from the search's position; none without one.
    pub distance_metres: Option<u32>,
    /// What is known of it.
    pub facts: Facts,
    /// What it costs.
    pub cost: Cost,
    /// The legal basis, if it is another institution than the person's.
    pub basis: Option<BasisKind>,
    /// Places free there, counted up to [`FREE_COUNTED_MAX`].
    pub free: u32,
    /// When the ward last reported; none for a slot.
    pub heard: Option<Moment>,
    /// Whether that report is old.
    pub aged: bool,
}

impl Candidate {
    /// The sort key of candidates: the cost, then the number, so that the order is always the same.
    pub(crate) fn key(&self) -> (u32, ServiceId) {
        (self.cost.total(), self.service)
    }
}
