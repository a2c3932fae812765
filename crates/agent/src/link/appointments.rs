//! Makes the cluster reflect the appointments of the hospital's own system.
//!
//! An appointment books the first slot that it overlaps. In each further slot for several patients,
//! it takes one place with an anonymous booking, a placeholder. It blocks the other slots, and any
//! that cannot be booked. Blocking strands a cupo booking, so its patient gets another slot.

use super::Link;
use super::mirror::micros;
use crate::context::Interruption;
use crate::event::{AppointmentStatus, Period, now};
use crate::state::{Appointment, Claim, Entry, Record, Step};
use crate::store::lock;
use api::v1::{Commitment, GrantResponse, Slot};
use std::collections::BTreeSet;
use uuid::Uuid;

impl Link<'_> {
    pub(super) async fn settle_appointments(&self) -> Result<(), Interruption> {
        let store = &self.context.store;
        let has_all_blocks = lock(&self.mirror).has_all_blocks;
        let mut ids = store.state().unsettled.clone();
        if has_all_blocks {
            self.yield_to_staff().await?;
            ids.extend(self.review_changed_clinics().await?);
        }
        for id in &ids {
            let get = || store.state().appointments.get(id).cloned();
            let mut next = get();
            while let Some(appointment) = next {
                // Unblock nothing until it is known what staff blocked during the outage.
                let Claim { step, blocked, .. } = &appointment.claim;
                if !has_all_blocks && *step == Step::Done && !blocked.is_empty() {
                    break;
                }
                let mut records = Vec::new();
                let claim = self.advance(id, &appointment, &mut records).await?;
                if claim != appointment.claim {
                    records.push(Record::Claimed { appointment: id.clone(), claim });
                    store.commit(records).await?;
                }
                next = get().filter(|appointment| !appointment.is_settled());
            }
        }
        Ok(())
    }

    /// Returns the records that cancel the upcoming appointments whose cupo bookings have ended,
    /// which frees any time that the hospital added to them.
    pub(super) async fn cancel_appointments(
        &self,
        ended: &[u64],
    ) -> Result<Vec<Record>, Interruption> {
        let mut records = Vec::new();
        if ended.is_empty() {
            return Ok(records);
        }
        let candidates: Vec<_> = {
            let state = self.context.store.state();
            let affected = state.appointments.iter().filter_map(|(key, known)| {
                let booking = known.cupo_booking().filter(|booking| ended.contains(booking))?;
                (known.period()?.start > now())
                    .then(|| (booking, key.clone(), known.status.stamp()))
            });
            affected.collect()
        };
        for (booking, key, stamp) in candidates {
            // A node that is behind may not have the booking yet.
            if self.live_booking(booking).await?.is_none() {
                records.push(Record::Cancelled { appointment: key, stamp });
            }
        }
        Ok(records)
    }

    /// Takes the claim's next step, and returns the new claim.
    async fn advance(
        &self,
        id: &str,
        appointment: &Appointment,
        records: &mut Vec<Record>,
    ) -> Result<Claim, Interruption> {
        let claim = &appointment.claim;
        match &claim.step {
            Step::Done | Step::AwaitSlots => self.replan(id, appointment, records).await,
            Step::Book { request_id, person } => {
                self.take_first_slot(id, appointment, (request_id, person), records).await
            }
            Step::BookPlaceholder { request_id } => {
                self.book_placeholder(id, claim.clone(), request_id, records).await
            }
            Step::Block => {
                self.set_blocked(&claim.blocked, true).await?;
                Ok(Claim { step: Step::Done, ..claim.clone() })
            }
        }
    }

    /// Frees what the appointment no longer needs, and plans to take what it needs now.
    async fn replan(
        &self,
        id: &str,
        appointment: &Appointment,
        records: &mut Vec<Record>,
    ) -> Result<Claim, Interruption> {
        let status = appointment.status.get();
        let booking = match appointment.claim.booking.or(appointment.origin) {
            Some(booking) => self.live_booking(booking).await?,
            None => None,
        };
        // A mistyped number must not cancel a bed.
        let booking = booking.filter(|booking| booking.slot_start_time.is_some());
        let curp = appointment.curp.clone();
        let mut claim = Claim { status: status.cloned(), curp, ..Claim::default() };
        if let Some(period) = appointment.period() {
            if period.end > now() {
                claim = self.plan_slots(appointment, period, booking.as_ref(), claim).await?;
            }
            if let Some(booking) = &booking {
                self.keep_unmoved(appointment, period, booking, &mut claim).await?;
            }
        }
        for (slot, booking) in &appointment.claim.placeholders {
            if !claim.placeholders.contains_key(slot) {
                self.end_booking(*booking, false).await?;
                records.push(forget(*booking));
            }
        }
        if let Some(booking) = booking
            && claim.booking.is_none()
        {
            self.end_booking(booking.id, status == Some(&AppointmentStatus::NoShow)).await?;
            records.push(forget(booking.id));
        }
        let mut freed = appointment.claim.blocked.clone();
        freed.retain(|slot| !claim.blocked.contains(slot));
        if !freed.is_empty() {
            let shared = self.blocked_slots(Some(id));
            freed.retain(|slot| !shared.contains(slot));
            self.set_blocked(&freed, false).await?;
        }
        Ok(claim)
    }

    /// Decides whether a booking stays although the claim does not move it. A patient who booked in
    /// cupo keeps that booking, and staff are told if it no longer matches the appointment.
    async fn keep_unmoved(
        &self,
        appointment: &Appointment,
        period: &Period,
        booking: &Commitment,
        claim: &mut Claim,
    ) -> Result<(), Interruption> {
        let clinic = |period: &Period| Some(&self.context.site.clinic_for(&period.resources)?.code);
        let before = appointment.claim.status.as_ref().and_then(AppointmentStatus::period);
        let has_left_clinic = claim.booking.is_none()
            && before.and_then(clinic).is_some_and(|before| Some(before) != clinic(period));
        let start = micros(booking.slot_start_time);
        let is_unchanged = claim.slots.is_empty() && start == period.start && !has_left_clinic;
        if appointment.origin.is_some() || is_unchanged {
            claim.booking = Some(booking.id);
        }
        let is_elsewhere =
            has_left_clinic || micros(booking.slot_end_time) <= period.start || period.end <= start;
        let is_stuck = claim.booking.is_some() && !matches!(claim.step, Step::Book { .. });
        if is_elsewhere && is_stuck && claim.status != appointment.claim.status {
            self.dispute_time(booking.id, period).await?;
        }
        Ok(())
    }

    async fn plan_slots(
        &self,
        appointment: &Appointment,
        period: &Period,
        booking: Option<&Commitment>,
        mut claim: Claim,
    ) -> Result<Claim, Interruption> {
        let Some(clinic) = self.context.site.clinic_for(&period.resources) else {
            // The site file may map the clinic later.
            return Ok(Claim { step: Step::AwaitSlots, ..claim });
        };
        let own_place = booking.map_or("", |booking| &booking.place);
        let is_own =
            |slot: &Slot| slot.name == own_place || appointment.claim.slots.contains(&slot.number);
        let mut slots = self.find_slots(clinic, period, is_own).await?;
        let booking = if appointment.has_other_patient() { None } else { booking };
        let own_place = booking.map_or("", |booking| &booking.place);
        if slots.is_empty() {
            return Ok(Claim { step: Step::AwaitSlots, ..claim });
        }
        if slots.iter().any(|slot| slot.blocked) {
            // Leave alone the slots that staff blocked, so that the agent never unblocks them.
            let ours = self.blocked_slots(None);
            let is_foreign = |slot: &mut Slot| {
                slot.blocked && !ours.contains(&slot.number) && slot.name != own_place
            };
            claim.awaits_unblocking = slots.extract_if(.., is_foreign).count() > 0;
        }
        let is_in_place = slots.iter().any(|slot| slot.name == own_place);
        // cupo has already ended the booking that the appointment names, so do not make another.
        let can_book = booking.is_some() || appointment.origin.is_none();
        let books = can_book && !is_in_place && !period.is_block && !appointment.is_secondary;
        // A booking can move to a slot that the same appointment had blocked.
        let is_move = booking.is_some() && claim.status != appointment.claim.status;
        let is_open = |slot: &Slot| {
            !slot.blocked || (is_move && appointment.claim.blocked.contains(&slot.number))
        };
        let books = books && slots.first().is_some_and(is_open);
        if books || is_in_place {
            claim.booking = booking.map(|booking| booking.id);
        }
        claim.slots = slots.iter().map(|slot| slot.number).collect();
        let others = slots.iter().skip(books.into()).filter(|slot| slot.name != own_place);
        for slot in others {
            match appointment.claim.placeholders.get(&slot.number) {
                _ if period.is_block => claim.blocked.push(slot.number),
                Some(placeholder) => {
                    claim.placeholders.insert(slot.number, *placeholder);
                }
                None if slot.capacity > 1 && !slot.blocked => claim.pending.push(slot.number),
                None => claim.blocked.push(slot.number),
            }
        }
        claim.step = if books {
            let person = match appointment.curp.as_deref() {
                Some(curp) if booking.is_none() => self.find_person(curp).await?,
                _ => Vec::new(),
            };
            Step::Book { request_id: Uuid::now_v7().to_string(), person }
        } else {
            next_step(&claim)
        };
        Ok(claim)
    }

    async fn take_first_slot(
        &self,
        id: &str,
        appointment: &Appointment,
        request: (&str, &[u8]),
        records: &mut Vec<Record>,
    ) -> Result<Claim, Interruption> {
        let mut claim = appointment.claim.clone();
        let old = claim.booking;
        let slot = claim.slots[0];
        match self.book(slot, old, request).await? {
            Ok(granted) => {
                // The hospital made this booking, so notify it only of later changes.
                let describe = |entry| match appointment.origin {
                    Some(number) => Entry { number, ..entry },
                    None => Entry { appointment: Some(id.to_owned()), ..entry },
                };
                records.extend(old.map(forget));
                claim.booking = Some(self.remember(&granted, describe, records).await?);
            }
            Err(reason) => {
                if reason != "PERSON_MISSING" {
                    self.context.note_rejection("appointment", id, reason);
                }
                match old {
                    Some(old) if appointment.origin.is_some() => {
                        if let Some(AppointmentStatus::Scheduled(period)) = &claim.status {
                            self.dispute_time(old, period).await?;
                        }
                        claim.pending.push(slot);
                    }
                    None if request.1.is_empty() => claim.blocked.push(slot),
                    // The slot may have room even if this person or this booking cannot go there.
                    _ => {
                        if let Some(old) = claim.booking.take() {
                            self.end_booking(old, false).await?;
                            records.push(forget(old));
                        }
                        let request_id = Uuid::now_v7().to_string();
                        return Ok(Claim {
                            step: Step::Book { request_id, person: Vec::new() },
                            ..claim
                        });
                    }
                }
            }
        }
        Ok(Claim { step: next_step(&claim), ..claim })
    }

    async fn book_placeholder(
        &self,
        id: &str,
        mut claim: Claim,
        request_id: &str,
        records: &mut Vec<Record>,
    ) -> Result<Claim, Interruption> {
        if let Some(slot) = claim.pending.pop() {
            match self.book(slot, None, (request_id, &[])).await? {
                Ok(granted) => {
                    let appointment = Some(id.to_owned());
                    let describe = |entry| Entry { appointment, is_placeholder: true, ..entry };
                    claim
                        .placeholders
                        .insert(slot, self.remember(&granted, describe, records).await?);
                }
                // The block is not the agent's to lift, so wait for the slot to open.
                Err("BLOCKED") if !self.blocked_slots(None).contains(&slot) => {
                    claim.awaits_unblocking = true
                }
                Err(_) => claim.blocked.push(slot),
            }
        }
        Ok(Claim { step: next_step(&claim), ..claim })
    }

    /// Records that the hospital knows a booking that the agent has just made. Returns its ID.
    async fn remember(
        &self,
        granted: &GrantResponse,
        describe: impl FnOnce(Entry) -> Entry,
        records: &mut Vec<Record>,
    ) -> Result<u64, Interruption> {
        let id = granted.grants.first().map_or(0, |grant| grant.id);
        let booking = self.fetch_booking(id).await?;
        // Staff may have cancelled it already, even before the stream opened.
        if booking.as_ref().is_some_and(|booking| booking.end_time.is_some()) {
            lock(&self.mirror).touched.insert(id);
        }
        let entry = booking.and_then(|booking| self.entry(&booking));
        records.push(Record::Known { booking: id, entry: entry.map(describe), change: None });
        let incarnation = lock(&self.mirror).incarnation;
        records.push(Record::Reached { incarnation, revision: granted.revision });
        Ok(id)
    }

    /// Returns the slots that the agent has blocked for any appointment but `except`.
    fn blocked_slots(&self, except: Option<&str>) -> BTreeSet<u64> {
        let state = self.context.store.state();
        let others = state.appointments.iter().filter(|(id, _)| Some(id.as_str()) != except);
        others.flat_map(|(_, known)| known.claim.blocked.iter().copied()).collect()
    }
}

/// Returns the step that takes the slots which a claim still lacks.
pub(super) fn next_step(claim: &Claim) -> Step {
    if claim.pending.is_empty() {
        Step::Block
    } else {
        Step::BookPlaceholder { request_id: Uuid::now_v7().to_string() }
    }
}

pub(super) const fn forget(booking: u64) -> Record {
    Record::Known { booking, entry: None, change: None }
}
