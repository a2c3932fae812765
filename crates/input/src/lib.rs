//! Parses user input from commands and files into API messages.
//!
//! Start at [`values`] for single values, at [`table`] for tabular files, at [`import`] for the
//! catalogue and affiliations, at [`counts`] for beds, and at [`policy`], [`findings`] and
//! [`icalendar`] for those files.
//!
//! Invariants: invalid input is rejected with its location, its value and the expected format.

pub mod accounts;
pub mod appointments;
pub mod catalogue;
pub mod counts;
pub mod files;
pub mod findings;
pub mod holidays;
pub mod icalendar;
pub mod import;
pub mod location;
pub mod medicines;
pub mod normalize;
pub mod policy;
pub mod service;
pub mod shifts;
pub mod table;
pub mod templates;
pub mod values;
