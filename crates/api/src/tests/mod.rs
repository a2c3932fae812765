//! Unit tests.

mod compatibility;
mod conversion;
mod descriptor;
