//! The kinds of fault that the nemesis injects, and how often.

/// The kinds of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// A node loses power.
    PowerCut,
    /// The leader loses power.
    LeaderPowerCut,
    /// All nodes lose power at once.
    Blackout,
    /// A machine is lost with its disk, and replaced by a new one.
    MachineLoss,
    /// A node's disk is rolled back to an older copy. This happens only while all other nodes are
    /// up, so that they can detect the rollback.
    DiskRollback,
    /// A process is killed.
    Kill,
    /// A node loses power while it installs a checkpoint from a peer.
    InstallPowerCut,
    /// A node stops gracefully.
    Stop,
    /// A node stops gracefully and restarts with different settings, and possibly with an older or
    /// newer binary.
    Reconfigure,
    /// A rolling upgrade: each node restarts with the newer binary and different settings, and then
    /// the feature level is raised.
    RollingUpgrade,
    /// An operator requests a higher feature level.
    RaiseLevel,
    /// The leader transfers leadership.
    StepDown,
    /// A node is isolated.
    Isolate,
    /// The leader is isolated.
    IsolateLeader,
    /// A node's links are cut in one direction, so that it can only send or only receive.
    OneWay,
    /// The leader can call its peers and gets their responses, but they cannot call it.
    BlockCallsToLeader,
    /// Random directed links are cut.
    CutRandomLinks,
    /// All links are healed.
    HealLinks,
    /// Messages are lost, delayed, reordered and duplicated.
    UnreliableNetwork,
    /// Network conditions return to normal.
    HealthyNetwork,
    /// A clock jumps forwards or backwards by seconds, an hour or a year.
    ClockJump,
    /// All clocks jump by a year, and then the leader changes.
    AllClocksJump,
    /// A clock runs too fast or too slowly.
    ClockDrift,
    /// Syncs take up to 400 ms.
    SlowDisk,
    /// A slow disk returns to its normal sync speed.
    FastDisk,
    /// A disk is nearly full.
    FullDisk,
    /// The disk has free space again and is writable.
    RestoreDisk,
    /// A sync fails.
    SyncFails,
    /// A disk becomes read-only.
    ReadOnly,
    /// A stored bit flips.
    BitFlip,
    /// A bit flips in the stored details of a patient.
    DetailsBitFlip,
    /// A checkpoint is taken.
    Checkpoint,
}

/// Counts of one kind of fault.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultCounts {
    /// The number of times that the fault was injected.
    pub planned: u64,
    /// The number of times that the fault had an effect, such as blocking a message, failing a sync
    /// or stopping a running node.
    pub effective: u64,
}

/// Each kind of fault, with its relative probability of being injected.
pub(super) const FAULT_WEIGHTS: [(Fault, u32); 32] = [
    (Fault::PowerCut, 8),
    (Fault::LeaderPowerCut, 6),
    (Fault::Blackout, 2),
    (Fault::MachineLoss, 1),
    (Fault::DiskRollback, 2),
    (Fault::Kill, 6),
    (Fault::InstallPowerCut, 4),
    (Fault::Stop, 3),
    (Fault::Reconfigure, 3),
    (Fault::RollingUpgrade, 1),
    (Fault::RaiseLevel, 2),
    (Fault::StepDown, 3),
    (Fault::Isolate, 5),
    (Fault::IsolateLeader, 5),
    (Fault::OneWay, 5),
    (Fault::BlockCallsToLeader, 2),
    (Fault::CutRandomLinks, 4),
    (Fault::HealLinks, 14),
    (Fault::UnreliableNetwork, 4),
    (Fault::HealthyNetwork, 6),
    (Fault::ClockJump, 5),
    (Fault::AllClocksJump, 2),
    (Fault::ClockDrift, 3),
    (Fault::SlowDisk, 4),
    (Fault::FastDisk, 6),
    (Fault::FullDisk, 2),
    (Fault::RestoreDisk, 4),
    (Fault::SyncFails, 2),
    (Fault::ReadOnly, 1),
    (Fault::BitFlip, 1),
    (Fault::DetailsBitFlip, 4),
    (Fault::Checkpoint, 6),
];

impl Fault {
    /// Returns all kinds of fault.
    pub fn all() -> impl Iterator<Item = Self> {
        FAULT_WEIGHTS.into_iter().map(|(fault, _)| fault)
    }
}
