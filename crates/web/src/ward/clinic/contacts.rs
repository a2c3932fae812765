//! The names and phone numbers of the patients on a page, and the delivery status of their
//! messages.

use super::period::Clinic;
use crate::components::booking;
use crate::components::patients::PatientsByCase;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui::{self, Item, Tag};
use api::names::NameField;
use api::v1::{self, DeliveryStatus, MessageKind};
use i18n::t;
use maud::{Html, ToHtml, html};

/// The patients of some records, and the latest message about each booking.
pub struct Contacts<'a> {
    pub clinic: &'a Clinic<'a>,
    pub patients: PatientsByCase,
    /// `None` if the messages were not fetched.
    pub deliveries: Option<Vec<v1::Delivery>>,
}

/// What a message is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Subject {
    Booking,
    Result,
    Medicine,
}

/// Fetches the latest message about each of the facility's records of one kind.
pub async fn fetch_deliveries(
    context: &RequestContext<'_>,
    subject: Subject,
    unreached_only: bool,
) -> Result<Vec<v1::Delivery>, PageError> {
    Ok(rpc_list!(
        context,
        Messages
            .list_deliveries(ListDeliveriesRequest {
                parent: context.caller.facility.clone(),
                consistency: context.read_consistency(),
                unreached_only,
                results: subject == Subject::Result,
                medicines: subject == Subject::Medicine,
            })
            .deliveries
    ))
}

/// Fetches the latest message about each of these bookings.
async fn fetch_deliveries_of(
    context: &RequestContext<'_>,
    bookings: &[&v1::Commitment],
) -> Result<Vec<v1::Delivery>, PageError> {
    let mut deliveries = Vec::new();
    for part in bookings.chunks(client::limits::HISTORY_PAGE_MAX as usize) {
        let names: Vec<_> = part.iter().map(|booking| booking.name.clone()).collect();
        deliveries.extend(rpc_list!(
            context,
            Messages
                .list_deliveries(ListDeliveriesRequest {
                    parent: context.caller.facility.clone(),
                    consistency: context.read_consistency(),
                    bookings: names.clone(),
                })
                .deliveries
        ));
    }
    Ok(deliveries)
}

impl<'a> Contacts<'a> {
    /// Fetches the patients and messages of these bookings, and leaves out what is unavailable.
    pub async fn fetch(clinic: &'a Clinic<'a>, bookings: Vec<&v1::Commitment>) -> Self {
        let deliveries = match bookings[..] {
            [] => None,
            _ => {
                let fetched = fetch_deliveries_of(clinic.context, &bookings).await;
                clinic.context.optional(t!("web-unavailable-messages"), fetched)
            }
        };
        let names = bookings.iter().map(|booking| &booking.name).collect();
        Self { deliveries, ..Self::fetch_names(clinic, names).await }
    }

    /// Fetches only the patients of these records.
    pub async fn fetch_names(clinic: &'a Clinic<'a>, records: Vec<&String>) -> Self {
        Self { clinic, patients: clinic.context.fetch_patients(records).await, deliveries: None }
    }

    /// Returns the latest message about a booking.
    pub fn delivery(&self, booking: &v1::Commitment) -> Option<&v1::Delivery> {
        self.deliveries.as_ref()?.iter().find(|delivery| delivery.name.number() == Some(booking.id))
    }

    /// Returns the patient's name or, without one, the record's number.
    pub fn title(&self, record: &str) -> String {
        let number = || format_number(self.clinic.context, record);
        self.patients.name(record).map_or_else(number, str::to_owned)
    }

    /// Renders the record's number, unless it is the [`title`](Self::title).
    pub fn number(&self, record: &str) -> Html {
        ui::optional(self.patients.name(record).map(|_| format_number(self.clinic.context, record)))
    }

    /// Renders the patient's phone number, if the user may see their details.
    pub fn phone(&self, record: &str) -> Html {
        html! { @if let Some(details) = self.patients.details(record) {
            @if details.phone.is_empty() { (t!(self.clinic.context, "web-clinic-no-phone")) }
            @else { b { (ui::telephone(&details.phone)) } }
        } @else if self.patients.is_withheld(record) {
            (t!(self.clinic.context, "web-patient-name-withheld"))
        } }
    }

    /// Starts a booking's row. Its title opens the booking until that ends.
    pub fn item(&self, booking: &v1::Commitment) -> Item {
        let title = self.title(&booking.name);
        match booking.end_time {
            None => Item::new(html! { a href=(booking::url(booking.id)) { (title) } }),
            Some(_) => Item::new(title),
        }
    }

    /// Returns the row of a patient whom staff must tell about their booking.
    pub fn call_item(&self, booking: &v1::Commitment) -> Item {
        let v1::Commitment { name, service, slot_start_time, time_zone, .. } = booking;
        let service = self.clinic.service_label(service);
        let start = slot_start_time.map(|time| self.clinic.context.date_time(time, time_zone));
        let start = ui::optional(start);
        self.item(booking).meta(&[&self.phone(name), &self.number(name), &service, &start])
    }

    /// Renders a message's status. A silent visit is "without contact" even if it has a phone.
    pub fn delivery_tag(&self, booking: &v1::Commitment, delivery: &v1::Delivery) -> Html {
        let context = self.clinic.context;
        if booking.silent && delivery.status() == DeliveryStatus::NoContact {
            return Tag::warning(t!(context, "web-agenda-silent")).to_html();
        }
        context.delivery_tag(delivery.status())
    }

    /// Renders the delivery status of a change notice. A delivered confirmation or reminder does
    /// not count, because it still gives the old time.
    pub fn change_notice_tag(&self, booking: &v1::Commitment) -> Html {
        // No message tells a patient that their study is too late.
        let is_announced = booking.stranded || !booking.study_needs_rebooking;
        let relevant = self.delivery(booking).filter(|delivery| {
            (is_announced && delivery.kind() == MessageKind::Change)
                || delivery.status() == DeliveryStatus::NoContact
        });
        match relevant {
            Some(delivery) => self.delivery_tag(booking, delivery),
            None => Tag::pending(t!(self.clinic.context, "web-clinic-not-told")).to_html(),
        }
    }
}

/// Formats the number in a record's name as `Folio 27`.
pub fn format_number(context: &RequestContext<'_>, record: &str) -> String {
    format!("{} {}", t!(context, "web-booking-number"), record.id())
}
