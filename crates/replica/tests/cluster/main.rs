//! Tests the cluster's guarantees through the public interface, with in-process replicas, an
//! in-memory network and disks, and simulated time.

#[cfg(test)]
mod agreement;
#[cfg(test)]
mod levels;
mod membership;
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
mod survival;
#[cfg(test)]
mod world;
