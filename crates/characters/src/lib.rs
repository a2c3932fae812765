//! Turns bytes into text, and folds its accents. Every reader of users' files and every comparison
//! of names uses these functions, so that they agree.
//!
//! Must not use: any other crate of the workspace.

mod accents;
mod encoding;

pub use accents::{folded_words, without_accents};
pub use encoding::{decode, detect_encoding, is_garbled};
