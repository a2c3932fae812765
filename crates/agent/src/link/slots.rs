//! The calls with which the hospital's appointments find, take and free slots.

use super::Link;
use super::mirror::{micros, slot_position, timestamp};
use crate::context::{Interruption, LINEARIZABLE, answer};
use crate::event::{Micros, Period, SECOND};
use crate::limits::SLOT_SECONDS_MAX;
use crate::site::Clinic;
use crate::state::Record;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::{
    BlockSlotsRequest, BookRequest, CancelBookingRequest, Commitment, GetBookingRequest,
    GrantResponse, Leg, ListSlotsRequest, PersonReference, Place, RecordNoShowRequest, Slot,
    SlotBlock, TransferBookingRequest, VerifyRequest, person_reference, place,
};
use client::call;
use client::limits::PAGE_SIZE_MAX;
use i18n::t;
use ledger::model::Moment;
use std::collections::BTreeMap;
use uuid::Uuid;

impl Link<'_> {
    /// Returns the slots that an appointment overlaps, in order. If several practitioners have some
    /// and the clinic names none, they are those of one who is free.
    pub(super) async fn find_slots(
        &self,
        clinic: &Clinic,
        period: &Period,
        is_own: impl Fn(&Slot) -> bool,
    ) -> Result<Vec<Slot>, Interruption> {
        let mut lanes: BTreeMap<u32, Vec<Slot>> = BTreeMap::new();
        for slot in self.list_slots(&clinic.service, period.start, period.end).await? {
            lanes.entry(slot.practitioner).or_default().push(slot);
        }
        let rank = |slots: &Vec<Slot>| {
            (!slots.iter().any(&is_own), slots.iter().filter(|slot| slot.available == 0).count())
        };
        Ok(match clinic.practitioner {
            Some(practitioner) => lanes.remove(&practitioner).unwrap_or_default(),
            None if period.is_block => lanes.into_values().flatten().collect(),
            None => lanes.into_values().min_by_key(rank).unwrap_or_default(),
        })
    }

    /// Returns a service's slots that overlap a period, in order.
    pub(super) async fn list_slots(
        &self,
        service: &str,
        start: Micros,
        end: Micros,
    ) -> Result<Vec<Slot>, Interruption> {
        let mut request = ListSlotsRequest {
            parent: self.context.site.service_name(service),
            page_size: PAGE_SIZE_MAX,
            earliest_time: timestamp(start.saturating_sub(SLOT_SECONDS_MAX * SECOND)),
            latest_time: timestamp(end),
            show_full: true,
            consistency: LINEARIZABLE,
            ..Default::default()
        };
        let mut slots = Vec::new();
        loop {
            let result = self.session.read(call!(CapacityServiceClient::list_slots, request)).await;
            let page = answer(result)?.unwrap_or_else(|reason| {
                self.context.note_rejection("appointment", service, reason);
                Default::default()
            });
            slots.extend(page.slots.into_iter().filter(|slot| micros(slot.end_time) > start));
            if page.next_page_token.is_empty() {
                return Ok(slots);
            }
            request.page_token = page.next_page_token;
        }
    }

    /// Marks a booking for staff, because the hospital has moved it and cupo cannot follow.
    pub(super) async fn dispute_time(&self, id: u64, period: &Period) -> Result<(), Interruption> {
        let start = self.context.site.zone.display(Moment::from_micros(period.start));
        tracing::warn!(
            booking = id,
            "the hospital moved a booking to a time that cannot be booked"
        );
        let reason = t!(self.context.language, "agent-dispute-reason", start);
        self.context.dispute(&self.session, id, reason).await
    }

    /// Returns a booking if it is live and the facility may see it.
    pub(super) async fn live_booking(&self, id: u64) -> Result<Option<Commitment>, Interruption> {
        Ok(self.fetch_booking(id).await?.filter(|booking| booking.end_time.is_none()))
    }

    /// Returns a live or ended booking if the facility may see it.
    pub(super) async fn fetch_booking(&self, id: u64) -> Result<Option<Commitment>, Interruption> {
        let request =
            GetBookingRequest { name: format!("bookings/{id}"), consistency: LINEARIZABLE };
        let result = self.session.read(call!(BookingServiceClient::get_booking, request)).await;
        Ok(answer(result)?.ok().and_then(|response| response.commitment))
    }

    /// Returns the person ID for a CURP, or none if the facility's institution may not treat them.
    pub(super) async fn find_person(&self, curp: &str) -> Result<Vec<u8>, Interruption> {
        let person = Some(person_reference::Person::Curp(curp.to_owned()));
        let request = VerifyRequest {
            person: Some(PersonReference { person, ..Default::default() }),
            institution_code: self.context.site.facility.institution().to_owned(),
            author: self.session.author(),
            ..Default::default()
        };
        let response =
            answer(self.session.read(call!(PeopleServiceClient::verify, request)).await)?;
        let permitted = response.ok().filter(|response| response.permitted);
        Ok(permitted.map(|response| response.number.to_vec()).unwrap_or_default())
    }

    /// Books a slot, or moves `booking` to it.
    pub(super) async fn book(
        &self,
        slot: u64,
        booking: Option<u64>,
        (request_id, person): (&str, &[u8]),
    ) -> Result<Result<GrantResponse, &'static str>, Interruption> {
        let candidates = vec![Place { place: Some(place::Place::Number(slot)) }];
        let author = self.session.author();
        let request_id = request_id.to_owned();
        let Some(booking) = booking else {
            let legs = vec![Leg { candidates }];
            let person = person.to_vec().into();
            // The hospital has made the appointment, even if the patient has another at that time
            // or cannot be named.
            let request = BookRequest {
                legs,
                person,
                another: true,
                author,
                request_id,
                ..Default::default()
            };
            return answer(self.session.send(call!(BookingServiceClient::book, request)).await);
        };
        let name = format!("bookings/{booking}");
        let request =
            TransferBookingRequest { name, candidates, author, request_id, ..Default::default() };
        answer(self.session.send(call!(BookingServiceClient::transfer_booking, request)).await)
    }

    /// Cancels a booking, or records that its patient did not come.
    pub(super) async fn end_booking(&self, id: u64, is_no_show: bool) -> Result<(), Interruption> {
        let name = format!("bookings/{id}");
        let author = self.session.author();
        let request_id = Uuid::now_v7().to_string();
        let result = if is_no_show {
            let request = RecordNoShowRequest { name, author, request_id, policy_version: None };
            self.session.send(call!(BookingServiceClient::record_no_show, request)).await
        } else {
            let request = CancelBookingRequest { name, author, request_id, ..Default::default() };
            self.session.send(call!(BookingServiceClient::cancel_booking, request)).await
        };
        if let Err(reason) = answer(result)? {
            self.context.note_rejection("cancellation", &format!("bookings/{id}"), reason);
        }
        Ok(())
    }

    /// Blocks or unblocks slots, with one call for each run of consecutive ones.
    pub(super) async fn set_blocked(
        &self,
        slots: &[u64],
        blocked: bool,
    ) -> Result<(), Interruption> {
        let mut slots: Vec<_> = slots.iter().copied().map(slot_position).collect();
        slots.sort_unstable();
        for run in slots.chunk_by(|previous, next| (previous.0, previous.1 + 1) == *next) {
            let (agenda, first) = run[0];
            let request = BlockSlotsRequest {
                block: Some(SlotBlock { agenda, first, count: run.len() as u32, blocked }),
                author: self.session.author(),
                request_id: Uuid::now_v7().to_string(),
                ..Default::default()
            };
            let result =
                self.session.send(call!(CapacityServiceClient::block_slots, request)).await;
            match answer(result)? {
                Ok(changed) if blocked => {
                    self.context
                        .store
                        .commit(vec![Record::Blocked { revision: changed.revision }])
                        .await?;
                }
                Ok(_) => {}
                Err(reason) => {
                    self.context.note_rejection("block", &format!("slots/{agenda}-{first}"), reason)
                }
            }
        }
        Ok(())
    }
}
