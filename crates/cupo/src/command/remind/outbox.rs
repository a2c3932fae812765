//! The appointments to come, what was sent for each, and how far the journal was read: one file,
//! replaced whole, so that the three always agree. It names no person.

use super::timing::{Quiet, zone};
use crate::command::{PeopleError, files};
use crate::limits::{OUTBOX_APPOINTMENTS_MAX, OUTBOX_BYTES_MAX};
use ledger::words::{Clues, Moment};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{File, TryLockError};
use std::io;
use std::path::{Path, PathBuf};
use wire::v1::commitment_change::Kind;
use wire::v1::event::Happening;
use wire::v1::{CommitmentChange, CommitmentStatus as Status, TailEventsResponse, agenda_change};

/// An outbox that no other process has open.
#[derive(Debug)]
pub struct Outbox {
    file: PathBuf,
    kept: Kept,
    _lock: File,
}

#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Kept {
    /// `facilities/{clues}`; empty for all.
    facility: String,
    /// The first revision that was not read; 0 before any was.
    next: u64,
    appointments: BTreeMap<u64, Appointment>,
}

#[derive(Debug, Serialize, Deserialize)]
struct Appointment {
    /// Seconds of Unix time.
    start: u64,
    zone: String,
    /// Whether its person is expected: not while it is held, nor once they have come.
    booked: bool,
    /// The last reminder that was sent, by its hours before the start.
    sent: Option<u16>,
    /// `{agenda}-{index}`.
    slot: String,
    /// Whether a waiting list offered it, or its hour may have been closed, and nobody was told.
    news: bool,
}

/// Stands for the hours of a reminder where there is news: that is due at once.
pub const NEWS: u16 = 0;

impl Outbox {
    /// Opens the outbox of a facility, or of all; makes it where there is none.
    pub fn open(file: &Path, facility: Option<Clues>) -> Result<Self, PeopleError> {
        let lock = lock(file)?;
        let facility = facility.map(|clues| format!("facilities/{clues}")).unwrap_or_default();
        let kept = match file.exists() {
            true => serde_json::from_slice(&files::bytes(file, OUTBOX_BYTES_MAX)?).ok(),
            false => Some(Kept { facility: facility.clone(), ..Kept::default() }),
        };
        let other = [
            "no lo escribió cupo remind con el mismo --facility; da otro archivo en --outbox",
            "cupo remind did not write it with the same --facility; give another file as --outbox",
        ];
        let kept = kept.filter(|kept: &Kept| kept.facility == facility);
        let kept = kept.ok_or_else(|| files::wrong(file, other.map(String::from)))?;
        Ok(Self { file: file.to_owned(), kept, _lock: lock })
    }

    /// Writes it to disk.
    pub fn save(&self) -> Result<(), PeopleError> {
        let bytes = serde_json::to_vec(&self.kept).expect("numbers and texts are JSON");
        files::replace(&self.file, &bytes).map_err(|error| unwritable(&self.file, error))
    }

    /// Whose it is: `facilities/{clues}`, or empty for all.
    pub fn facility(&self) -> &str {
        &self.kept.facility
    }

    /// Where the journal is to be read on.
    pub const fn next_revision(&self) -> u64 {
        self.kept.next
    }

    /// How many appointments are to come.
    pub fn appointments(&self) -> usize {
        self.kept.appointments.values().filter(|one| one.booked).count()
    }

    /// Forgets those that have begun.
    pub fn forget_past(&mut self, now: Moment) {
        self.kept.appointments.retain(|_, one| one.start > now.seconds());
    }

    /// Takes in a piece of the journal. Taking it twice repeats no reminder.
    pub fn take(&mut self, told: &TailEventsResponse, now: Moment) -> Result<(), PeopleError> {
        if self.kept.appointments.len() + told.events.len() > OUTBOX_APPOINTMENTS_MAX {
            let max = OUTBOX_APPOINTMENTS_MAX;
            return Err(PeopleError::impossible([
                format!("en --outbox caben {max} citas; usa uno por cada --facility"),
                format!("--outbox takes {max} appointments; use one for each --facility"),
            ]));
        }
        let mut closed = BTreeSet::new();
        for event in &told.events {
            match &event.happening {
                Some(Happening::Commitment(change)) => self.change(change, &event.time_zone, now),
                Some(Happening::Agenda(of)) if of.kind() == agenda_change::Kind::Blocked => {
                    let slots = of.first..of.first + of.count;
                    closed.extend(slots.map(|index| format!("{}-{index}", of.agenda)));
                }
                _ => {}
            }
        }
        if !closed.is_empty() {
            for one in self.kept.appointments.values_mut() {
                one.news |= closed.contains(&one.slot);
            }
        }
        self.kept.next = told.revision + 1;
        Ok(())
    }

    fn change(&mut self, change: &CommitmentChange, zone: &str, now: Moment) {
        let (all, id, status) = (&mut self.kept.appointments, change.id, change.status());
        let booked = status == Status::Booked;
        // A visit or a no-show stays: it may have been recorded by mistake.
        if matches!(
            status,
            Status::Released
                | Status::Expired
                | Status::Cancelled
                | Status::Transferred
                | Status::Withdrawn
        ) {
            all.remove(&id);
        } else if let Some(known) = all.get_mut(&id) {
            known.booked = booked;
            known.news |= change.kind() == Kind::Offered;
        } else if change.kind() == Kind::Granted {
            let start = change.slot_start_time.and_then(|time| u64::try_from(time.seconds).ok());
            let Some(start) = start.filter(|start| *start > now.seconds()) else { return };
            // Both ends of a teleconsultation are one appointment.
            let mut joined = all.range(id.saturating_sub(change.joint_index.into())..id);
            if !change.person.is_empty() && !joined.any(|(_, other)| other.start == start) {
                let (zone, slot) = (zone.to_owned(), client::records::code(&change.place).into());
                all.insert(id, Appointment { start, zone, booked, sent: None, slot, news: false });
            }
        }
    }

    /// The bookings that have a reminder due, each with its hours; the nearest first.
    pub fn due(&self, before: &[u16], quiet: Quiet, now: Moment) -> Vec<(u64, u16)> {
        let booked = self.kept.appointments.iter().filter(|(_, one)| one.booked);
        let news = self.kept.appointments.iter();
        let news = news.filter(|(_, one)| one.news && !quiet.covers(zone(&one.zone), now));
        let due = booked.filter_map(|(id, one)| {
            let hours = quiet.due(before, zone(&one.zone), Moment::from_seconds(one.start), now)?;
            one.sent.is_none_or(|sent| hours < sent).then_some((*id, hours))
        });
        let mut due: Vec<_> = news.map(|(id, _)| (*id, NEWS)).chain(due).collect();
        due.sort_by_key(|(id, _)| self.kept.appointments[id].start);
        due
    }

    /// Notes that a channel has a reminder.
    pub fn sent(&mut self, booking: u64, hours: u16) {
        self.kept.appointments.entry(booking).and_modify(|one| match hours {
            NEWS => one.news = false,
            hours => one.sent = Some(hours),
        });
    }
}

/// The outbox itself is replaced, so its lock is a file beside it.
fn lock(file: &Path) -> Result<File, PeopleError> {
    let lock = File::create(file.with_added_extension("lock"));
    let lock = lock.map_err(|error| unwritable(file, error))?;
    match lock.try_lock() {
        Ok(()) => Ok(lock),
        Err(TryLockError::Error(error)) => Err(unwritable(file, error)),
        Err(TryLockError::WouldBlock) => Err(PeopleError::impossible([
            format!("otro cupo remind usa {}; espera a que termine", file.display()),
            format!("another cupo remind uses {}; wait until it ends", file.display()),
        ])),
    }
}

fn unwritable(file: &Path, error: io::Error) -> PeopleError {
    PeopleError::Unwritable { file: file.display().to_string(), error }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wire::v1::Event;

    fn before(hours: u64) -> Moment {
        Moment::from_seconds(1_800_000_000 - hours * 3_600)
    }

    fn change(id: u64, kind: Kind, status: Status) -> CommitmentChange {
        CommitmentChange {
            id,
            kind: kind.into(),
            status: status.into(),
            person: vec![7; 16].into(),
            slot_start_time: wire::time::timestamp(before(0)),
            ..Default::default()
        }
    }

    #[test]
    fn whoever_is_expected_gets_each_reminder_once() {
        let booked = |id| change(id, Kind::Granted, Status::Booked);
        let changes = [
            booked(1),
            CommitmentChange { joint_index: 1, ..booked(2) },
            CommitmentChange { slot_start_time: None, ..booked(3) },
            CommitmentChange { person: Vec::new().into(), ..booked(4) },
            change(5, Kind::Granted, Status::Held),
            change(6, Kind::Granted, Status::Held),
            change(6, Kind::Booked, Status::Booked),
            booked(7),
            change(7, Kind::Ended, Status::Transferred),
            booked(8),
            change(8, Kind::Ended, Status::NoShow),
            change(8, Kind::Corrected, Status::Booked),
        ];
        let event = |one| Event { happening: Some(Happening::Commitment(one)), ..Event::default() };
        let told = TailEventsResponse { events: changes.map(event).into(), revision: 20 };
        let folder = tempfile::tempdir().expect("a temporary directory");
        let mut outbox = Outbox::open(&folder.path().join("outbox"), None).expect("it is new");
        let due = |outbox: &Outbox, hours| outbox.due(&[48, 3], Quiet::default(), before(hours));
        outbox.take(&told, before(100)).expect("they are few");
        assert_eq!((due(&outbox, 49), outbox.next_revision()), (vec![], 21));
        assert_eq!(due(&outbox, 48), [(1, 48), (6, 48), (8, 48)]);
        outbox.sent(1, 48);
        outbox.take(&told, before(47)).expect("they are few");
        assert_eq!(due(&outbox, 47), [(6, 48), (8, 48)]);
        assert_eq!(due(&outbox, 2), [(1, 3), (6, 3), (8, 3)]);
        outbox.forget_past(before(0));
        assert_eq!(outbox.appointments(), 0);
    }

    #[test]
    fn an_offer_and_a_closed_hour_are_due_at_once() {
        let at = |id, status| CommitmentChange {
            place: format!("facilities/OCIMB000011/slots/4-{id}"),
            ..change(id, Kind::Granted, status)
        };
        let (booked, held) = (Status::Booked, Status::Held);
        let changes = [at(1, booked), at(2, booked), at(3, held), change(3, Kind::Offered, held)];
        let kind = agenda_change::Kind::Blocked.into();
        let closed = wire::v1::AgendaChange { kind, agenda: 4, count: 2, ..Default::default() };
        let all = changes.map(Happening::Commitment).into_iter().chain([Happening::Agenda(closed)]);
        let events = all.map(|one| Event { happening: Some(one), ..Event::default() }).collect();
        let folder = tempfile::tempdir().expect("a temporary directory");
        let mut outbox = Outbox::open(&folder.path().join("outbox"), None).expect("it is new");
        outbox.take(&TailEventsResponse { events, revision: 9 }, before(99)).expect("they are few");
        assert_eq!(outbox.due(&[48], Quiet::default(), before(99)), [(1, NEWS), (3, NEWS)]);
        outbox.sent(1, NEWS);
        assert_eq!(outbox.due(&[48], Quiet::default(), before(48)), [(3, NEWS), (1, 48), (2, 48)]);
    }

    #[test]
    fn an_outbox_is_of_one_process_and_one_facility() {
        let folder = tempfile::tempdir().expect("a temporary directory");
        let [file, copy] = ["outbox", "copy"].map(|name| folder.path().join(name));
        let outbox = Outbox::open(&file, None).expect("it is new");
        outbox.save().expect("it can be written");
        assert!(matches!(Outbox::open(&file, None), Err(PeopleError::Impossible { .. })));
        std::fs::copy(&file, &copy).expect("it was written");
        let other = Outbox::open(&copy, Clues::parse("OCIMB000011").ok());
        assert!(matches!(other, Err(PeopleError::Wrong { .. })));
    }
}
