//! Unit tests.

mod compatibility;
mod conversion;
mod descriptor;
#[path = "../../../../tests/compatibility/permitted.rs"]
mod permitted;
