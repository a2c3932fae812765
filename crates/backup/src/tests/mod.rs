//! Tests with a real single-node replica, and destinations that fail on demand.

mod damage;
mod destinations;
mod harness;
mod mock_store;
mod restoring;
mod uploading;
