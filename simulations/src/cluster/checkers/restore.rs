//! Checks that a restore loses no booking or other change silently, and that its worklist reaches
//! zero.
//!
//! It restores the middle of the run from two disk images, with and without repeating the later
//! bookings, and compares the restored node's state with the cluster's at the end.

use crate::cluster::country::operator;
use crate::dropped_changes;
use ledger::model::{
    CommitmentId, Moment, RecoveryAction, RecoverySubject, Revision, ServiceId, Status,
};
use ledger::operations::SettleRecoveryItem;
use ledger::{Command, Event, Ledger, Operation, UndoneChanges};
use replica::NodeId;
use replica::restore::{Bootstrap, RecoveryError, RecoverySource, SourceKind, recover, recover_at};
use std::collections::BTreeSet;
use std::sync::Arc;
use store::disk::{Disk, MemoryDisk};

/// A node's disk, and the time of its state.
pub struct DiskImage {
    /// A copy of the disk.
    pub disk: MemoryDisk,
    /// The timestamp of the last entry that the node had applied.
    pub moment: Moment,
}

fn source(disk: &MemoryDisk, incarnation: u64) -> RecoverySource {
    let disk = Arc::new(disk.fork(0));
    RecoverySource { name: String::from("disk"), disk, kind: SourceKind::Node(incarnation) }
}

/// Returns the violations, or `None` if the images do not allow a restore: the earlier one may hold
/// entries that were never committed. `latest` and `events` are the cluster's at the end.
pub fn check(
    earlier: &DiskImage,
    last: &MemoryDisk,
    latest: &Ledger,
    events: &[Event],
) -> Option<Vec<String>> {
    let mut problems = Vec::new();
    for undo in [false, true] {
        let (mut restored, intact) = match restore(earlier, last, undo, latest.moment()) {
            Ok(result) => result,
            Err(RecoveryError::NothingThatOld | RecoveryError::WithdrawalsUnknown) => return None,
            Err(error) => return Some(vec![format!("the restore failed: {error}")]),
        };

        problems.extend(restored.find_violation().map(|violation| violation.to_string()));
        problems.extend(compare_bookings(&restored, latest, events, undo));
        problems.extend(unlisted_wards(&restored, latest));
        let later = &events[events.partition_point(|event| event.revision <= intact)..];
        problems.extend(dropped_changes::check(&restored, latest, later));
        problems.extend(settle_all(&mut restored));
    }
    Some(problems)
}

/// Restores a node. Returns the state that it would start with, and the last revision that came
/// from a checkpoint or a log. The journal gives the others, and cannot replay every change.
fn restore(
    earlier: &DiskImage,
    last: &MemoryDisk,
    undo: bool,
    now: Moment,
) -> Result<(Ledger, Revision), RecoveryError> {
    let sources = vec![source(&earlier.disk, 1), source(last, 1)];
    let mut recovery = recover_at(sources, &u128::from, Some(earlier.moment))?;
    if undo {
        recovery.undo(UndoneChanges { bookings: true, closures: false })?;
    }

    let intact = Revision(recovery.ledger().revision().0 - recovery.report().journal_revisions);
    let disk = MemoryDisk::new(0);
    let shared: Arc<dyn Disk> = Arc::new(disk.clone());
    let address = String::from("restored");
    let bootstrap = Bootstrap { node: NodeId(1), address, store_id: 1, incarnation: 2, now };
    recovery.bootstrap(&shared, &bootstrap).expect("the disk has no faults");
    Ok((recover(vec![source(&disk, 2)], &u128::from)?.ledger().clone(), intact))
}

/// Every booking must have the same service and time in both states, or else be on the worklist.
/// Its slot may differ, because the restore can lose an agenda that another one overlaps.
fn compare_bookings(
    restored: &Ledger,
    latest: &Ledger,
    events: &[Event],
    undo: bool,
) -> Vec<String> {
    let ids: BTreeSet<CommitmentId> = events.iter().filter_map(|it| it.kind.commitment()).collect();
    let is_unaccounted = |commitment: &CommitmentId| {
        let booked = |ledger: &Ledger| {
            let booking = ledger.commitment(*commitment)?;
            let (service, _) = ledger.service_of(booking.place)?;
            let visit = (service, ledger.slot_start_of(booking.place));
            matches!(booking.status, Status::Booked | Status::Arrived).then_some(visit)
        };
        let item =
            restored.recovery_record(RecoverySubject::AboutBooking { commitment: *commitment });
        booked(restored) != booked(latest) && item.is_none_or(|item| item.reason.is_none())
    };

    let unaccounted = ids.into_iter().filter(is_unaccounted);
    unaccounted.map(|id| format!("booking {id} differs and is not listed (undo: {undo})")).collect()
}

fn unlisted_wards(restored: &Ledger, latest: &Ledger) -> Vec<String> {
    let services = (0..).map(ServiceId).map_while(|id| Some((id, latest.service(id)?)));
    let unlisted = services.filter(|(id, service)| {
        service.ward.as_ref().is_some_and(|ward| ward.current_report().is_some())
            && restored.open_recovery_item(RecoverySubject::AboutWard { service: *id }).is_none()
    });
    unlisted.map(|(id, _)| format!("ward {id} is not asked to report")).collect()
}

/// Settles each item as staff would: by entering it, or else cancelling it, or else by telephone.
fn settle_all(ledger: &mut Ledger) -> Vec<String> {
    let open_items = |ledger: &Ledger| -> Vec<RecoverySubject> {
        let open = ledger.recovery_items(None).into_iter().filter(|item| !item.dismissed);
        open.map(|item| item.subject).collect()
    };

    let mut problems = Vec::new();
    // An item is hidden while its patient has another place at that time, which may end meanwhile.
    for _ in 0..3 {
        for subject in open_items(ledger) {
            for action in [RecoveryAction::Enter, RecoveryAction::Cancel, RecoveryAction::Dismiss] {
                let settle = Operation::SettleRecoveryItem(SettleRecoveryItem { subject, action });
                let command = Command::without_request_id(settle);
                let command = Command { author: Some(operator()), ..command };
                ledger.apply(ledger.moment(), &[command], &mut Vec::new());
            }
            problems.extend(ledger.find_violation().map(|it| format!("{subject:?}: {it}")));
        }
    }

    problems.extend(open_items(ledger).iter().map(|item| format!("{item:?} cannot be settled")));
    problems
}
