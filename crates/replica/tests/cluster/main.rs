//! Tests the cluster's guarantees through the public interface, with in-process replicas, an
//! in-memory network and disks, and simulated time.

#[cfg(test)]
mod clocks;
#[cfg(test)]
mod consensus;
#[cfg(test)]
mod crash_recovery;
#[cfg(test)]
mod details;
#[cfg(test)]
mod failover;
#[cfg(test)]
mod group_commit;
#[cfg(test)]
mod install;
#[cfg(test)]
mod levels;
#[cfg(test)]
mod maintenance;
mod membership;
#[cfg(test)]
mod pre_vote;
#[cfg(test)]
mod preference;
#[cfg(test)]
mod reading;
#[cfg(test)]
mod released;
#[cfg(test)]
mod restoring;
#[cfg(test)]
mod retention;
#[cfg(test)]
mod supervision;
#[cfg(test)]
mod world;
