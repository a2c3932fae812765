//! Compares cupo's bookings with what the hospital knows of them, and queues the difference.

use super::Link;
use super::appointments::next_step;
use super::mirror::micros;
use crate::context::Interruption;
use crate::event::now;
use crate::limits::OUTBOX_MAX;
use crate::state::{Change, Entry, Record, State};
use crate::store::lock;
use api::names::last_segment;
use api::v1::{Commitment, CommitmentStatus};

impl Link<'_> {
    pub(super) async fn queue_notices(&self) -> Result<(), Interruption> {
        let store = &self.context.store;
        let (changed, incarnation, revision) = {
            let state = store.state();
            let mut mirror = lock(&self.mirror);
            let incarnation = mirror.incarnation;
            let revision = mirror.revision;
            let is_behind = state.position.0 == incarnation && state.position.1 > revision;
            if is_behind || state.outbox.queue.len() >= OUTBOX_MAX {
                return Ok(());
            }
            let touched = std::mem::take(&mut mirror.touched)
                .into_iter()
                .filter(|id| !mirror.lost.contains(id));
            let changed: Vec<_> = touched.map(|id| (id, mirror.live.get(&id).cloned())).collect();
            (changed, incarnation, revision)
        };
        let ended: Vec<_> =
            changed.iter().filter(|(_, live)| live.is_none()).map(|(id, _)| *id).collect();
        let mut records = self.cancel_appointments(&ended).await?;
        for (id, live) in changed {
            let known = store.state().outbox.known.get(&id).cloned();
            match (known, live) {
                (known, Some(booking)) => records.extend(self.compare(known, booking).await?),
                (Some(known), None) => self.end(id, &known, &store.state(), &mut records),
                (None, None) => {}
            }
        }
        if !records.is_empty() {
            records.push(Record::Reached { incarnation, revision });
            store.commit(records).await?;
        }
        Ok(())
    }

    /// Converts a booking to an outbox entry. Returns `None` if the site does not map its service.
    pub(super) fn entry(&self, booking: &Commitment) -> Option<Entry> {
        let site = &self.context.site;
        let service = last_segment(&booking.service);
        let code = match booking.slot_start_time {
            Some(_) => &site.clinic_of(service, booking.practitioner)?.code,
            None => &site.wards.by_service(service)?.first_code,
        };
        let period = (micros(booking.slot_start_time), micros(booking.slot_end_time));
        Some(Entry {
            number: booking.id,
            appointment: None,
            service: service.to_owned(),
            code: code.clone(),
            period: booking.slot_start_time.map(|_| period),
            has_arrived: booking.status() == CommitmentStatus::Arrived,
            is_placeholder: false,
        })
    }

    /// Returns the record that brings the hospital's knowledge of a live commitment up to date.
    async fn compare(
        &self,
        known: Option<Entry>,
        mut booking: Commitment,
    ) -> Result<Option<Record>, Interruption> {
        let site = &self.context.site;
        let id = booking.id;
        let is_new = booking.status() == CommitmentStatus::Booked && site.outbound.is_some();
        if known.as_ref().map_or(!is_new, |known| known.is_placeholder) {
            return Ok(None);
        }
        if booking.slot_start_time.is_some() && booking.slot_end_time.is_none() {
            let service = last_segment(&booking.service);
            if site.clinics.iter().all(|clinic| clinic.service != service) {
                return Ok(None);
            }
            let Some(whole) = self.live_booking(id).await? else { return Ok(None) };
            booking = whole;
        }
        let Some(current) = self.entry(&booking) else { return Ok(None) };
        let Some(known) = known else {
            let change = Some(Change::Booked);
            return Ok(Some(Record::Known { booking: id, entry: Some(current), change }));
        };
        let has_moved = (known.period, &known.service) != (current.period, &current.service);
        let is_news = has_moved && !current.has_arrived && site.outbound.is_some();
        let entry =
            Entry { number: known.number, appointment: known.appointment.clone(), ..current };
        let change = is_news.then_some(Change::Moved);
        Ok((entry != known).then_some(Record::Known { booking: id, entry: Some(entry), change }))
    }

    /// Adds the records for a booking that has ended.
    fn end(&self, id: u64, known: &Entry, state: &State, records: &mut Vec<Record>) {
        let is_expected = match known.period {
            Some((start, _)) => start > now(),
            None => {
                let mut visits = state.board.visits.values();
                !visits.any(|visit| visit.booking.get() == Some(&id) && visit.has_come())
            }
        };
        let is_cancelled = is_expected && !known.has_arrived;
        let is_news = is_cancelled && !known.is_placeholder && self.context.site.outbound.is_some();
        let change = is_news.then_some(Change::Cancelled);
        records.push(Record::Known { booking: id, entry: None, change });
        // The hospital's own appointment stands until the hospital cancels it, so keep its slot.
        if is_cancelled && let Some(appointment) = &known.appointment {
            records.extend(replace_booking(id, appointment, state, records));
        }
    }
}

/// Returns the record that makes an appointment take the slot of an ended booking again.
fn replace_booking(booking: u64, key: &str, state: &State, unsaved: &[Record]) -> Option<Record> {
    let changed = unsaved.iter().rev().find_map(|record| match record {
        Record::Claimed { appointment, claim } if appointment == key => Some(claim),
        _ => None,
    });
    let mut claim = changed.unwrap_or(&state.appointments.get(key)?.claim).clone();
    if claim.booking.take_if(|own| *own == booking).is_some() {
        let is_taken =
            |slot: &u64| claim.blocked.contains(slot) || claim.placeholders.contains_key(slot);
        claim.pending = claim.slots.iter().copied().filter(|slot| !is_taken(slot)).collect();
    } else {
        let slot = *claim.placeholders.iter().find(|(_, own)| **own == booking)?.0;
        claim.placeholders.remove(&slot);
        claim.pending.push(slot);
    }
    claim.step = next_step(&claim);
    Some(Record::Claimed { appointment: key.to_owned(), claim })
}
