//! The names and phone numbers of the patients on a page, and the delivery status of their
//! messages.

use super::period::Clinic;
use crate::components::patients::PatientsByCase;
use crate::components::{booking, forms};
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use i18n::t;
use maud::{Markup, html};
use std::collections::BTreeMap;
use wire::names::last_segment;
use wire::v1::{self, DeliveryStatus, MessageKind};

/// The patients of some bookings, and the latest message about each booking.
pub struct Contacts {
    /// The patients.
    pub patients: PatientsByCase,
    deliveries: BTreeMap<u64, v1::Delivery>,
}

/// Fetches the latest message about each active booking of the user's facility, by booking ID.
pub async fn fetch_deliveries(
    context: &RequestContext<'_>,
    unreached_only: bool,
) -> Result<BTreeMap<u64, v1::Delivery>, PageError> {
    let all = rpc_list!(
        context,
        Messages
            .list_deliveries(ListDeliveriesRequest {
                parent: context.caller.facility.clone(),
                consistency: context.read_consistency(),
                unreached_only,
            })
            .deliveries
    );
    let with_id = |entry: v1::Delivery| Some((last_segment(&entry.name).parse().ok()?, entry));
    Ok(all.into_iter().filter_map(with_id).collect())
}

impl Contacts {
    /// Fetches the patients and latest messages of these bookings. Data that cannot be fetched is
    /// left out.
    pub async fn fetch(context: &RequestContext<'_>, bookings: &[&v1::Commitment]) -> Self {
        let deliveries = match bookings {
            [] => BTreeMap::new(),
            _ => fetch_deliveries(context, false).await.unwrap_or_default(),
        };
        Self::with_deliveries(context, bookings, deliveries).await
    }

    /// Like [`Contacts::fetch`], for a page that has already fetched the latest messages.
    pub async fn with_deliveries(
        context: &RequestContext<'_>,
        bookings: &[&v1::Commitment],
        deliveries: BTreeMap<u64, v1::Delivery>,
    ) -> Self {
        let names = bookings.iter().map(|booking| &booking.name).collect();
        Self { patients: context.fetch_patients(names).await, deliveries }
    }

    /// Returns the latest message about a booking.
    pub fn delivery(&self, booking: &v1::Commitment) -> Option<&v1::Delivery> {
        self.deliveries.get(&booking.id)
    }

    /// Returns the patient's name or, if there is none, the booking's number.
    pub fn title(&self, context: &RequestContext<'_>, booking: &v1::Commitment) -> String {
        let name = self.patients.name(&booking.name);
        name.map_or_else(|| format_booking_number(context, booking.id), str::to_owned)
    }

    /// Renders a line with the patient's name and phone, if either is known.
    pub fn name_and_phone(&self, context: &RequestContext<'_>, booking: &v1::Commitment) -> Markup {
        name_and_phone(context, &self.patients, &booking.name)
    }

    /// Renders the name and phone of a patient whom staff must contact, above a line that describes
    /// the appointment.
    pub fn render(
        &self,
        context: &RequestContext<'_>,
        clinic: &Clinic,
        booking: &v1::Commitment,
    ) -> Markup {
        html! {
            (self.name_and_phone(context, booking))
            a href=(booking::url(booking.id)) { (format_booking_number(context, booking.id)) }
            " · " (clinic.service_label(context, &booking.service))
            @if booking.slot_start_time.is_some() {
                " · " (context.date_time(booking.slot_start_time, &booking.time_zone))
            }
        }
    }

    /// Renders the delivery status of a change notice. A delivered confirmation or reminder does
    /// not count, because it still gives the old time.
    pub fn change_notice_tag(
        &self,
        context: &RequestContext<'_>,
        booking: &v1::Commitment,
    ) -> Markup {
        let relevant = self.delivery(booking).filter(|delivery| {
            delivery.kind() == MessageKind::Change || delivery.status() == DeliveryStatus::NoContact
        });
        match relevant {
            Some(delivery) => context.delivery_tag(delivery.status()),
            None => html! { span.tag.plain { (t!(context, "web-clinic-not-told")) } },
        }
    }
}

/// Renders a line with the name and phone of a record's patient, if either is known.
pub fn name_and_phone(
    context: &RequestContext<'_>,
    patients: &PatientsByCase,
    record: &str,
) -> Markup {
    html! { @if let Some(details) = patients.details(record) {
        strong { (context.patient_name(patients, record)) } " · "
        @if details.phone.is_empty() { (t!(context, "web-clinic-no-phone")) }
        @else { (forms::telephone_link(&details.phone)) }
        br;
    } }
}

/// Formats a booking's number as `Folio 27`.
pub fn format_booking_number(context: &RequestContext<'_>, id: impl std::fmt::Display) -> String {
    format!("{} {id}", t!(context, "web-booking-number"))
}
