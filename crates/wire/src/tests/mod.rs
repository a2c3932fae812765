//! Unit tests.

mod conversion;
mod descriptor;
mod generated;
mod released;
