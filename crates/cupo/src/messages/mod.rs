//! What the command line says, in every language: a missing text does not compile.
//!
//! [`Help`] is what several commands say in `--help`, [`Notice`] what is said on the way. What one
//! command says alone stands beside it; what comes from a server is translated there.

mod help;
mod notice;

pub use help::Help;
pub use notice::Notice;

#[cfg(test)]
mod tests;
