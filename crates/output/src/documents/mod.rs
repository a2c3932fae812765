//! Printable documents, on letter paper.
//!
//! The entry points are [`RegionalBedList`], an HTML list of a region's beds;
//! [`slip::render_pages`], an appointment slip; and [`transfer::render_pages`], a referral's
//! transfer form, which includes the physician's [`note`].

mod html;
mod layout;
pub mod note;
mod regional;
pub mod sealed;
pub mod slip;
pub mod transfer;

pub use regional::{Region, RegionalBedList};
