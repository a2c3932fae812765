//! What people write, in commands and in files, as messages.
//!
//! Enter at [`values`] and [`choices`] for single words, at [`table`] for whatever has rows, at
//! [`import`] for the catalogue and the affiliations, at [`counts`] for beds, at [`policy`] and
//! [`findings`] for these files.
//!
//! Invariants: what cannot be read is refused with the place, the value and what would do.

pub mod counts;
pub mod files;
pub mod findings;
pub mod holidays;
pub mod import;
pub mod location;
mod plain;
pub mod policy;
pub mod service;
pub mod shifts;
pub mod table;
pub mod values;
