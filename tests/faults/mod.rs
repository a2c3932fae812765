//! Crashes, partitions, full disks and misbehaving clients, against real processes.

mod backups;
mod clocks;
mod full_disk;
pub mod garage;
mod garbage;
mod hung;
mod idle;
mod kill;
mod lagging_follower;
mod links;
mod lost_disks;
pub mod network;
mod quorum;
mod slow_consumer;
mod soak;
