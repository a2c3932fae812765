//! The deadlines that the console adds to those of the policy. They only order and mark cases, and
//! are assumptions that no physician has reviewed.

use ledger::model::ByTriage;

/// How soon after the booking a patient should leave, from red to blue.
pub const DEPARTURE_SECONDS: ByTriage = ByTriage([900, 1_800, 3_600, 3_600, 3_600]);

/// How soon a crew should confirm a redirect. Each minute may be one driven the wrong way.
pub const CREW_CONFIRMATION_SECONDS: u64 = 120;

/// How soon a ward should take over a patient who is at its door.
pub const HANDOVER_SECONDS: u64 = 900;
