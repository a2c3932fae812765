//! The outbox: the upcoming appointments, the messages sent for each, and how far the journal has
//! been read. All three are stored in one file that is replaced atomically, so they are always
//! consistent.

pub mod appointment;
pub mod journal;
pub mod legacy;

use crate::limits::{OUTBOX_BYTES_MAX, RELATED_BOOKINGS_SECONDS};
use crate::outbox::appointment::Appointment;
use calendar::QuietHours;
use errors::LocalError;
use i18n::t;
use input::files;
use ledger::model::{Clues, Moment};
use notifications::backoff::Backoff;
use notifications::timing::parse_zone_or_default;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{File, TryLockError};
use std::io;
use std::path::{Path, PathBuf};

/// An outbox that no other process has open.
#[derive(Debug)]
pub struct Outbox {
    file: PathBuf,
    /// The file's content. Add and remove appointments with [`Self::insert`] and [`Self::remove`].
    pub stored: OutboxData,
    /// An index of the appointments, as pairs of patient hash and booking ID.
    by_patient: BTreeSet<(u64, u64)>,
    lock: File,
}

impl Drop for Outbox {
    /// Releases the lock explicitly. Closing the file is not enough, because a child process shares
    /// the lock between `fork` and `exec`.
    fn drop(&mut self) {
        self.lock.unlock().ok();
    }
}

/// The content of an outbox file.
#[derive(Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OutboxData {
    /// The facility that this outbox serves, as `facilities/{clues}`, or empty if it serves all
    /// facilities.
    pub facility: String,
    /// The next revision to read; 0 before the first read.
    pub next: u64,
    /// Whether the outbox is new and has not yet read the journal to its end. A new outbox may be
    /// replacing a lost one, so it cannot know which earlier changes the patients were already told
    /// about.
    pub rebuilding: bool,
    /// Whether the outbox was converted from the legacy format and its patient hashes have not been
    /// filled in yet.
    pub lacks_patients: bool,
    /// A hash of the delivery channel's settings, used to detect that the operator has changed
    /// them.
    pub channel: u64,
    /// When the channel may be used again.
    pub backoff: Backoff,
    /// The appointments that a death cancelled, by booking ID, in case it was recorded by mistake.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub of_deceased: BTreeMap<u64, Appointment>,
    /// The appointments, by booking ID.
    pub appointments: BTreeMap<u64, Appointment>,
}

/// A patient who may be due a message.
#[derive(Debug, PartialEq, Eq)]
pub struct DuePatient {
    /// The IDs of the bookings to fetch, grouped by [`Outbox::related_booking_ids`].
    pub groups: Vec<Vec<u64>>,
    /// Whether an earlier message to this patient failed and is waiting for its retry. Later
    /// messages must wait too, so that they do not overtake it.
    pub is_backing_off: bool,
}

impl Outbox {
    /// Opens the outbox for `facility`, or for all facilities if it is `None`. Starts an empty
    /// outbox if the file does not exist.
    pub fn open(file: &Path, facility: Option<Clues>) -> Result<Self, LocalError> {
        let lock = lock(file)?;
        let facility = facility.map(|clues| format!("facilities/{clues}")).unwrap_or_default();
        let stored = if file.exists() {
            let bytes = files::read_bytes(file, OUTBOX_BYTES_MAX)?;
            serde_json::from_slice(&bytes).ok().or_else(|| legacy::parse(&bytes))
        } else {
            Some(OutboxData {
                facility: facility.clone(),
                rebuilding: true,
                ..OutboxData::default()
            })
        };
        let mismatch = t!("cli-not-an-outbox");
        let stored = stored
            .filter(|stored: &OutboxData| stored.facility == facility)
            .ok_or_else(|| files::invalid_file_error(file, mismatch.into()))?;
        let by_patient =
            stored.appointments.iter().map(|(id, entry)| (entry.patient, *id)).collect();
        Ok(Self { file: file.to_owned(), stored, by_patient, lock })
    }

    /// Writes the outbox to disk.
    pub fn save(&self) -> Result<(), LocalError> {
        let bytes = serde_json::to_vec(&self.stored).expect("the outbox serialises to JSON");
        files::replace(&self.file, &bytes).map_err(|error| unwritable_error(&self.file, error))
    }

    /// Records the hash of the channel's settings. If it has changed, ends every backoff, since the
    /// operator may have fixed the problem.
    pub fn set_channel_hash(&mut self, settings: u64) {
        if std::mem::replace(&mut self.stored.channel, settings) != settings {
            self.stored.backoff = Backoff::default();
            self.stored.appointments.values_mut().for_each(|entry| entry.backoff.allow_retry());
        }
    }

    /// Returns the number of upcoming appointments.
    pub fn upcoming_count(&self) -> usize {
        self.stored.appointments.values().filter(|entry| entry.booked).count()
    }

    /// Adds an appointment.
    pub fn insert(&mut self, id: u64, appointment: Appointment) {
        self.by_patient.insert((appointment.patient, id));
        self.stored.appointments.insert(id, appointment);
    }

    /// Removes an appointment.
    pub fn remove(&mut self, id: u64) -> Option<Appointment> {
        let removed = self.stored.appointments.remove(&id)?;
        self.by_patient.remove(&(removed.patient, id));
        Some(removed)
    }

    /// Changes each of these appointments.
    pub fn update(&mut self, ids: &[u64], mut change: impl FnMut(&mut Appointment)) {
        for id in ids {
            self.stored.appointments.get_mut(id).into_iter().for_each(&mut change);
        }
    }

    /// Removes the appointments that have started, except those whose patient was last told a start
    /// time that is still in the future.
    pub fn remove_past(&mut self, now: Moment) {
        self.stored.of_deceased.retain(|_, entry| entry.start > now.seconds());
        self.stored.appointments.retain(|id, entry| {
            let is_kept = entry.start > now.seconds() || entry.known.starts_after(now);
            if !is_kept {
                self.by_patient.remove(&(entry.patient, *id));
            }
            is_kept
        });
    }

    /// Returns the appointments of a patient, or none if `patient` is 0 (unknown).
    pub fn appointments_of(&self, patient: u64) -> impl Iterator<Item = (u64, &Appointment)> {
        let ids = self
            .by_patient
            .range((patient, 0)..=(patient, u64::MAX))
            .take_while(move |_| patient != 0);
        ids.map(|(_, id)| (*id, &self.stored.appointments[id]))
    }

    /// Returns the IDs of this appointment and of the same patient's other appointments at about
    /// the same time, earliest first. They are handled together because they may form one visit, or
    /// the patient may confuse a message about one with another.
    pub fn related_booking_ids(&self, id: u64) -> Vec<u64> {
        let Some(appointment) = self.stored.appointments.get(&id) else { return Vec::new() };
        let mut all: Vec<_> =
            self.appointments_of(appointment.patient).map(|(id, item)| (item.start, id)).collect();
        all.sort_unstable();
        let mut groups = all.chunk_by(|entry, next| next.0 - entry.0 <= RELATED_BOOKINGS_SECONDS);
        let group = groups.find(|group| group.contains(&(appointment.start, id)));
        group.map_or(vec![id], |group| group.iter().map(|(_, id)| *id).collect())
    }

    /// Returns the patients who may be due a message, ordered by fewest delivery failures and then
    /// by earliest appointment.
    pub fn due_patients(&self, before: &[u16], quiet: QuietHours, now: Moment) -> Vec<DuePatient> {
        let mut patients: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (id, entry) in &self.stored.appointments {
            let start = Moment::from_seconds(entry.start);
            let hours =
                || quiet.due_lead_hours(before, parse_zone_or_default(&entry.zone), start, now);
            let is_due = entry.dirty
                || (entry.has_unannounced_start() && !entry.rejected)
                || (entry.booked
                    && hours().is_some_and(|due| entry.sent.is_none_or(|item| due < item)));
            if is_due {
                let key = (entry.patient, (entry.patient == 0).then_some(*id));
                patients.entry(key).or_default().push((*id, entry));
            }
        }
        let mut due = BTreeMap::new();
        for all in patients.into_values() {
            if all.iter().any(|(_, entry)| quiet.covers(parse_zone_or_default(&entry.zone), now)) {
                continue;
            }
            let groups: BTreeSet<_> =
                all.iter().map(|(id, _)| self.related_booking_ids(*id)).collect();
            let is_backing_off =
                all.iter().any(|(_, entry)| entry.backoff.next_attempt_at(now).is_some());
            let failures = all.iter().map(|(_, entry)| entry.backoff.failures).max();
            let first = all.iter().map(|(id, entry)| (entry.start, *id)).min();
            due.insert(
                (failures, first),
                DuePatient { groups: Vec::from_iter(groups), is_backing_off },
            );
        }
        due.into_values().collect()
    }
}

/// A short hash that is stable between releases.
pub fn hash(bytes: &[u8]) -> u64 {
    u64::from_be_bytes(*Sha256::digest(bytes).first_chunk().expect("a digest has 32 bytes"))
}

/// Locks a separate file next to the outbox, because the outbox file itself gets replaced.
fn lock(file: &Path) -> Result<File, LocalError> {
    let lock = File::create(file.with_added_extension("lock"))
        .map_err(|error| unwritable_error(file, error))?;
    match lock.try_lock() {
        Ok(()) => Ok(lock),
        Err(TryLockError::Error(error)) => Err(unwritable_error(file, error)),
        Err(TryLockError::WouldBlock) => {
            Err(LocalError::impossible(t!("cli-outbox-in-use", file = file.display())))
        }
    }
}

fn unwritable_error(file: &Path, error: io::Error) -> LocalError {
    LocalError::Unwritable { file: file.display().to_string(), error }
}
