//! Compares the current state of a patient's visits with what the patient was last notified of, and
//! decides which messages to send. The decision does not depend on how a visit reached its state.

use crate::outbox::Outbox;
use crate::outbox::appointment::{Appointment, Attempt, Facts, State};
use crate::text::{Reminder, Text, Wording};
use crate::timing::{Quiet, zone};
use crate::visit::{Reading, Visit};
use ledger::model::Moment;
use wire::v1::CommitmentStatus;

/// After this many seconds an event that has not appeared is taken as lost, as after a restore.
const JOURNAL_LAG_SECONDS: u64 = 300;

/// The options that determine when a reminder is due and its content.
#[derive(Clone, Copy, Debug)]
pub struct Options<'a> {
    /// Hours before the start.
    pub before: &'a [u16],
    /// The quiet hours.
    pub quiet: Quiet,
    /// The cost of a missed appointment, in pesos.
    pub cost: Option<u32>,
}

/// A message to send, with what to record about it.
#[derive(Debug)]
pub struct Message {
    /// The payload for the receiver.
    pub reminder: Reminder,
    /// The bookings of its visit.
    pub ids: Vec<u64>,
    /// The time zone of the patient's facility.
    pub zone: String,
    /// The facts that it states.
    pub facts: Facts,
    /// The reminder that it is, or replaces, by its hours before the start.
    hours: Option<u16>,
    /// The version in its id; 0 if it has none.
    version: u64,
}

/// The previous attempt and announced version of each booking, saved by [`Outbox::begin`].
pub type Replaced = Vec<(Option<Attempt>, u64)>;

impl Outbox {
    /// Returns the messages for a group of related bookings, and clears the pending flags of visits
    /// that need none.
    pub fn plan(&mut self, group: Vec<Reading>, options: Options<'_>, now: Moment) -> Vec<Message> {
        let parts = group.into_iter().filter_map(|reading| self.part(reading, now));
        let (ended, live): (Vec<_>, Vec<_>) =
            Visit::merge(parts.collect()).into_iter().partition(|it| it.facts.state.is_ended());
        let mut messages = Vec::new();
        for visit in ended {
            if live.iter().any(|other| other.facts.number == visit.facts.number) {
                // The visit lost a later slot, and still starts as announced.
                visit.ids().into_iter().for_each(|id| drop(self.remove(id)));
            } else {
                messages.extend(self.message(&visit, options, now));
            }
        }
        // After a cancellation, confirm the other visits that the patient could mistake for it.
        let confirms = !messages.is_empty();
        for visit in live {
            if confirms && visit.facts.state == State::Booked {
                self.update(&visit.ids(), |one| (one.unsure, one.dirty) = (true, true));
            }
            messages.extend(self.message(&visit, options, now));
        }
        messages
    }

    /// The visit of one booking, unless there is nothing to decide about it in this round.
    fn part(&mut self, reading: Reading, now: Moment) -> Option<Visit> {
        let stored = self.stored.appointments.get_mut(&reading.id)?;
        if let Some(end) = reading.booking.end_time.filter(|_| stored.booked) {
            // Wait for the journal to show the cause: it may have been moved, or its patient died.
            if now.seconds().saturating_sub_signed(end.seconds) < JOURNAL_LAG_SECONDS {
                return None;
            }
            (stored.booked, stored.ended, stored.news) = (false, true, true);
        }
        let visit = Visit::of(reading, stored, now).filter(|Visit { facts, .. }| {
            let is_certain = !stored.unsure && stored.attempt.is_none();
            !(facts.state.is_ended() && facts.state == stored.known.state && is_certain)
        });
        if visit.is_none() {
            stored.dirty = false;
        }
        visit
    }

    fn message(&mut self, visit: &Visit, options: Options<'_>, now: Moment) -> Option<Message> {
        let (ids, facts, at) = (visit.ids(), &visit.facts, &visit.first().at);
        let known = self.align(visit);
        let all: Vec<_> = ids.iter().map(|id| &self.stored.appointments[id]).collect();
        let sent = all.iter().filter_map(|one| one.sent).min();
        let hours = options.quiet.due(options.before, zone(&at.time_zone), visit.start, now);
        let hours = hours.filter(|hours| {
            matches!(facts.state, State::Booked | State::Closed)
                && sent.is_none_or(|it| *hours < it)
        });
        let is_unsure = all.iter().any(|one| one.unsure);
        self.update(&ids, |one| one.sent = sent);
        let is_released = visit.first().booking.status() == CommitmentStatus::Released;
        let (number, mut version) = (facts.number, 0);
        let (text, id) = match (&known, hours) {
            (Some(known), _) if let Some(text) = Text::news(known, facts, is_released) => {
                let is_first_offer =
                    text == Text::Offer && known.state == State::Held && !is_unsure;
                let id = format!("{number}-{}", text.kind());
                if is_first_offer {
                    (text, id)
                } else {
                    version = self.version(&id, visit);
                    (text, format!("{id}-{version}"))
                }
            }
            (_, Some(hours)) if facts.state == State::Closed => {
                (Text::Closed, format!("{number}-{hours}-closed"))
            }
            (_, Some(hours)) => {
                let attends = visit.readings.iter().any(|it| it.booking.attending_time.is_some());
                (if attends { Text::Reminder } else { Text::Confirm }, format!("{number}-{hours}"))
            }
            _ => {
                self.update(&ids, |one| learn(one, facts));
                return None;
            }
        };
        let wording = Wording { visit, known: known.as_ref().unwrap_or(facts), cost: options.cost };
        let reminder = wording.reminder(text, id)?;
        Some(Message {
            reminder,
            ids,
            zone: at.time_zone.clone(),
            facts: facts.clone(),
            hours,
            version,
        })
    }

    /// Updates the stored bookings from their visit. If the patient needs a change notice, returns
    /// the facts they know.
    fn align(&mut self, visit: &Visit) -> Option<Facts> {
        let (facts, mut outdated) = (&visit.facts, Vec::new());
        for reading in &visit.readings {
            let own = &self.stored.facility;
            // Another facility's outbox also sends notices about this visit, without this one
            // knowing.
            let is_shared = !own.is_empty() && reading.has_side_outside(own);
            let one = self.stored.appointments.get_mut(&reading.id)?;
            one.news |= one.has_other_time();
            complete(one, reading, facts);
            one.unsure |= one.attempt.as_ref().is_some_and(|attempt| attempt.facts != *facts)
                || (is_shared && one.news && one.booked);
            let is_wrong = one.is_announced() && (one.dirty || !is_shared);
            if one.unsure || (one.known.are_outdated_by(facts) && (one.news || is_wrong)) {
                one.dirty = true;
                outdated.push(((one.known.start.is_empty(), !one.notified), one.known.clone()));
            }
            (one.start, one.number) = (visit.start.seconds(), facts.number);
            (one.facility, one.zone) = (facts.facility.clone(), reading.at.time_zone.clone());
        }
        outdated.into_iter().min_by_key(|(rank, _)| *rank).map(|(_, known)| known)
    }

    /// Returns a version that no other message about this visit has. A retry gets the same version,
    /// and usually so does the same notice from another outbox.
    fn version(&mut self, id: &str, visit: &Visit) -> u64 {
        let ids = visit.ids();
        let all = || ids.iter().map(|id| &self.stored.appointments[id]);
        let mut version = all().map(|one| one.version).max().unwrap_or_default();
        let announced = all().map(|one| one.announced).max().unwrap_or_default();
        let same = Attempt { id: format!("{id}-{version}"), facts: visit.facts.clone() };
        if version <= announced && !all().any(|one| one.attempt.as_ref() == Some(&same)) {
            version = visit.first().revision.max(announced + 1);
        }
        self.update(&ids, |one| one.version = version);
        version
    }

    /// Records that a message is about to be sent.
    pub fn begin(&mut self, message: &Message) -> Replaced {
        let attempt = Attempt { id: message.reminder.id.clone(), facts: message.facts.clone() };
        let mut replaced = Vec::new();
        self.update(&message.ids, |one| {
            replaced.push((one.attempt.replace(attempt.clone()), one.announced));
            one.announced = one.announced.max(message.version);
        });
        replaced
    }

    /// Undoes [`Self::begin`] for a message that the receiver certainly does not have.
    pub fn abandon(&mut self, message: &Message, replaced: Replaced) {
        for (id, (attempt, announced)) in message.ids.iter().zip(replaced) {
            if let Some(one) = self.stored.appointments.get_mut(id) {
                (one.attempt, one.announced) = (attempt, announced);
            }
        }
    }

    /// Records that the receiver has a message.
    pub fn delivered(&mut self, message: &Message) {
        self.update(&message.ids, |one| {
            learn(one, &message.facts);
            (one.notified, one.sent) = (true, message.hours.or(one.sent));
        });
    }

    /// Records that the receiver permanently rejected a message. The next change or reminder is
    /// still sent, and covers this change.
    pub fn rejected(&mut self, message: &Message) {
        self.update(&message.ids, |one| {
            (one.dirty, one.rejected, one.sent) = (false, true, message.hours.or(one.sent));
        });
    }
}

/// Corrects facts that came from the journal, which describes a single booking: the patient knows
/// the number, start and place of the whole visit.
fn complete(one: &mut Appointment, reading: &Reading, facts: &Facts) {
    if !one.known.mode.is_unread() {
        return;
    }
    // After a change notice, the number and start are those that it stated.
    if one.known.number == reading.id && !(one.notified && one.announced > 0) {
        one.known.number = facts.number;
        if one.known.start == one.local_start() {
            one.known.start.clone_from(&facts.start);
        }
    }
    // Release 1e63d4c stored no facility.
    if reading.has_side_at(&one.known.facility) || one.facility.is_empty() {
        one.known.facility.clone_from(&facts.facility);
    }
}

/// Records that the patient knows these facts.
fn learn(one: &mut Appointment, facts: &Facts) {
    let known = std::mem::replace(&mut one.known, facts.clone());
    // These messages state neither place nor modality.
    if facts.state.is_ended() || matches!(facts.state, State::Closed | State::Lapsed) {
        (one.known.facility, one.known.mode) = (known.facility, known.mode);
    }
    one.settle();
}
