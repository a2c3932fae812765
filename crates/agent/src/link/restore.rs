//! Catches up with a cluster that was restored from a backup.
//!
//! A booking that the cluster lost was not cancelled, so the agent sends the hospital nothing.
//! It reports the booking to the cluster, which enters it again or lists it for staff. The
//! hospital's own appointments take their slots again.

use super::Link;
use super::appointments::forget;
use super::mirror::timestamp;
use crate::context::{Interruption, LINEARIZABLE, answer};
use crate::event::now;
use crate::state::{Appointment, Entry, Record, Step};
use crate::store::lock;
use api::v1::backup_service_client::BackupServiceClient;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::report_lost_booking_response::Status;
use api::v1::settle_recovery_item_request::Action;
use api::v1::{
    CommitmentStatus, GetBookingRequest, ReportLostBookingRequest, SettleRecoveryItemRequest,
};
use client::call;
use std::collections::BTreeSet;
use uuid::Uuid;

impl Link<'_> {
    /// Runs on each connection, before any ward reports, so that a lost bed is not offered again.
    pub(super) async fn recover_from_restore(&self) -> Result<(), Interruption> {
        let store = &self.context.store;
        let incarnation = lock(&self.mirror).incarnation;
        let revision = lock(&self.mirror).revision;
        let (seen_incarnation, seen_revision) = store.state().position;
        if incarnation <= 1 {
            return Ok(());
        }

        let mut missing = store.state().outbox.known.clone();
        missing.retain(|id, _| !lock(&self.mirror).live.contains_key(id));
        let mut lost_own = BTreeSet::new();
        for (id, entry) in missing {
            if !self.is_lost(id).await? {
                continue;
            }
            if entry.appointment.is_some() {
                self.dismiss(id).await?;
                lost_own.insert(id);
            } else {
                lock(&self.mirror).lost.insert(id);
            }
        }
        for id in self.missing_unannounced_bookings() {
            lost_own.extend(self.is_lost(id).await?.then_some(id));
        }
        self.report_lost_bookings().await?;

        let is_restored = seen_incarnation != 0 && seen_incarnation != incarnation;
        if is_restored {
            tracing::warn!(incarnation, "the cluster was restored; checking all appointments");
            self.report_revived_bookings(seen_revision).await?;
        }
        if is_restored || !lost_own.is_empty() {
            let mut records = self.reset_claims(&lost_own);
            records.extend(lost_own.into_iter().map(forget));
            records.push(Record::Reached { incarnation, revision });
            store.commit(records).await?;
        }
        Ok(())
    }

    /// Returns the missing bookings of appointments that name a cupo booking which the agent did
    /// not announce.
    fn missing_unannounced_bookings(&self) -> Vec<u64> {
        let state = self.context.store.state();
        let mirror = lock(&self.mirror);
        let upcoming = state.appointments.values().filter(|known| known.end_time() > now());

        let ids = upcoming.filter_map(|known| known.claim.booking);
        ids.filter(|id| !mirror.live.contains_key(id) && !state.outbox.known.contains_key(id))
            .collect()
    }

    /// Whether the cluster has never heard of a booking, as opposed to having seen it end.
    async fn is_lost(&self, id: u64) -> Result<bool, Interruption> {
        let request =
            GetBookingRequest { name: format!("bookings/{id}"), consistency: LINEARIZABLE };
        let result = self.session.read(call!(BookingServiceClient::get_booking, request)).await;
        Ok(answer(result)?.is_err_and(|reason| reason != "FORGOTTEN"))
    }

    /// Reports the lost bookings that are still open, and acts on those that staff have settled.
    pub(super) async fn report_lost_bookings(&self) -> Result<(), Interruption> {
        let lost = lock(&self.mirror).lost.clone();
        for id in lost {
            let entry = self.context.store.state().outbox.known.get(&id).cloned();
            let status = match entry {
                Some(entry) if entry.period.is_none_or(|(start, _)| start > now()) => {
                    self.report(id, &entry, false).await?
                }
                _ => Status::Settled,
            };

            match status {
                // The booking stays in `lost` until the stream delivers it.
                Status::Unspecified | Status::Listed | Status::InForce => continue,
                Status::Settled => self.context.store.commit(vec![forget(id)]).await?,
                Status::Ended => drop(lock(&self.mirror).touched.insert(id)),
            }
            lock(&self.mirror).lost.remove(&id);
        }
        Ok(())
    }

    /// Reports the bookings that are in force although the agent saw them end before the restore.
    async fn report_revived_bookings(&self, seen_revision: u64) -> Result<(), Interruption> {
        let author = self.session.author();
        let revived: Vec<_> = {
            let state = self.context.store.state();
            let mirror = lock(&self.mirror);
            let forgotten = mirror.live.values().filter(|booking| {
                // Without a connection to the hospital, the agent knows only its own bookings.
                let was_known = self.context.site.outbound.is_some()
                    || (author.is_some() && booking.author == author);
                was_known
                    && booking.status() == CommitmentStatus::Booked
                    && booking.fencing <= seen_revision
                    && !state.outbox.known.contains_key(&booking.id)
            });
            forgotten.filter_map(|booking| Some((booking.id, self.entry(booking)?))).collect()
        };

        for (id, entry) in revived {
            if self.report(id, &entry, true).await? == Status::Ended {
                lock(&self.mirror).live.remove(&id);
            }
        }
        Ok(())
    }

    /// Reports a booking. A rejection counts as `Listed`, so that the agent reports it again.
    async fn report(&self, id: u64, entry: &Entry, ended: bool) -> Result<Status, Interruption> {
        let site = &self.context.site;
        let clinic = site.clinics.iter().find(|clinic| clinic.code == entry.code);
        let request = ReportLostBookingRequest {
            name: format!("bookings/{id}"),
            service: site.service_name(&entry.service),
            slot_start_time: entry.period.and_then(|(start, _)| timestamp(start)),
            practitioner: clinic.and_then(|clinic| clinic.practitioner),
            ended,
            author: self.session.author(),
            request_id: Uuid::now_v7().to_string(),
            policy_version: None,
        };

        let call = call!(BackupServiceClient::report_lost_booking, request);
        match answer(self.session.send(call).await)? {
            Ok(response) => Ok(response.status()),
            Err(reason) => {
                self.context.note_rejection("lost booking", &request.name, reason);
                Ok(Status::Listed)
            }
        }
    }

    /// Takes a booking that the agent made off the worklist, where it may or may not be.
    async fn dismiss(&self, id: u64) -> Result<(), Interruption> {
        let request = SettleRecoveryItemRequest {
            name: format!("bookings/{id}"),
            action: Action::Dismiss.into(),
            author: self.session.author(),
            request_id: Uuid::now_v7().to_string(),
            policy_version: None,
        };
        let call = call!(BackupServiceClient::settle_recovery_item, request);
        answer(self.session.send(call).await).map(drop)
    }

    /// Returns the records that make the appointments take their slots again.
    fn reset_claims(&self, lost_own: &BTreeSet<u64>) -> Vec<Record> {
        let state = self.context.store.state();
        let mirror = lock(&self.mirror);
        let is_affected = |known: &Appointment| match known.claim.booking {
            _ if known.period().is_some_and(|period| period.end <= now()) => false,
            // A booking that ended for another reason is handled as usual.
            Some(id) => {
                mirror.live.contains_key(&id) || mirror.lost.contains(&id) || lost_own.contains(&id)
            }
            // The restore may have undone the hospital's cancellation of a cupo booking.
            None => {
                known.period().is_some()
                    || known.origin.is_some_and(|id| mirror.live.contains_key(&id))
            }
        };

        let affected = state.appointments.iter().filter(|(_, known)| is_affected(known));
        let reset = affected.map(|(key, known)| {
            let mut claim = known.claim.clone();
            claim.status = None;
            claim.booking.take_if(|id| lost_own.contains(id));
            claim.placeholders.retain(|_, id| !lost_own.contains(id));
            if claim.step == Step::Block {
                claim.step = Step::Done;
            }
            Record::Claimed { appointment: key.clone(), claim }
        });
        reset.collect()
    }
}
