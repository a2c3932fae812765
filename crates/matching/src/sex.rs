//! The sex that a patient states, a CURP encodes or a given name suggests.

/// A patient's sex.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sex {
    /// Female.
    Female,
    /// Male.
    Male,
}
