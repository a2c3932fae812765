//! What is printed, on letter paper.
//!
//! Enter at [`Regional`], the beds of a region as a page for a browser; at [`slip::pages`], an
//! appointment's slip; and at [`transfer::pages`], a referral's sheet, into which a physician
//! writes a [`note`].

mod browser;
pub mod note;
mod page;
mod regional;
pub mod slip;
pub mod transfer;

pub use regional::{Regional, Ward};
