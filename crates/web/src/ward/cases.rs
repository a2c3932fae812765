//! The patients that a facility is asked to take, expects or has admitted.

use super::Bookings;
use crate::components::datetime;
use crate::referrals::{self, coordination};
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use api::Order as _;
use api::convert::acknowledgement;
use api::names::NameField;
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use maud::{Html, html};

/// A facility's open offers and active bookings.
pub struct Cases {
    /// The facility.
    pub facility: v1::Facility,
    /// The offers, most urgent first. Those of one referral are adjacent.
    offers: Vec<v1::AskedOffer>,
    /// The active holds and bookings.
    pub bookings: Vec<v1::Commitment>,
    /// The beds whose patients are no longer coming, newest first.
    pub called_off: Vec<v1::Commitment>,
    /// The referrals with an offer or a place here.
    referrals: Vec<v1::Referral>,
}

impl Cases {
    /// Fetches the cases of the caller's facility.
    pub async fn fetch(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let facility = context.own_facility().await?;
        let consistency = context.read_consistency();
        let offers = rpc_list!(
            context,
            Referrals
                .list_offers(ListOffersRequest {
                    parent: facility.name.clone(),
                    routine: Some(false),
                    consistency
                })
                .offers
        );
        let bookings = super::fetch_active_bookings(context, consistency).await?;
        let referrals = referrals::fetch_incoming(context, consistency).await?;
        let called_off = Bookings::CalledOff.fetch(context, consistency).await?;
        Ok(Self { called_off, referrals, ..Self::new(facility, offers, bookings) })
    }

    fn new(
        facility: v1::Facility,
        mut offers: Vec<v1::AskedOffer>,
        bookings: Vec<v1::Commitment>,
    ) -> Self {
        offers.order_by_key(|asked| {
            let number = asked.offer.as_ref().map(|offer| offer.number);
            let requested = asked.request_time.map(datetime::moment);
            (asked.urgency, requested, asked.referral.clone(), number)
        });
        Self { facility, offers, bookings, called_off: Vec::new(), referrals: Vec::new() }
    }

    /// Returns the open offers, grouped by patient. A patient has one offer for each suitable
    /// service.
    pub fn offers_by_patient(&self) -> Vec<&[v1::AskedOffer]> {
        self.offers.chunk_by(|one, other| one.referral == other.referral).collect()
    }

    pub fn referral(&self, name: &str) -> Option<&v1::Referral> {
        self.referrals.iter().find(|referral| referral.name == name)
    }

    /// Iterates over the emergency patients whom no colleague has acknowledged.
    pub fn unacknowledged(&self) -> impl Iterator<Item = &v1::Referral> {
        self.referrals.iter().filter(|referral| acknowledgement::awaited(referral).is_some())
    }

    /// Iterates over the referrals whose ambulance is at the door.
    pub fn at_door(&self) -> impl Iterator<Item = &v1::Referral> {
        self.referrals.iter().filter(|referral| coordination::door_time(referral).is_some())
    }

    /// Iterates over the holds and bookings of beds.
    pub fn beds(&self) -> impl Iterator<Item = &v1::Commitment> {
        self.bookings.iter().filter(|booking| booking.number > 0)
    }

    /// Iterates over the bed holds and bookings whose patients are expected to arrive. A hold for
    /// an unanswered offer is left out, because that patient is already shown among the requests
    /// for a place.
    pub fn incoming_bookings(&self) -> impl Iterator<Item = &v1::Commitment> {
        self.beds().filter(|bed| {
            bed.status() != Status::Arrived
                && !self.offers.iter().any(|asked| asked.referral == bed.referral)
        })
    }
}

/// Returns the number by which staff refer to a patient's case: the referral's ID or, without a
/// referral, the booking's ID.
pub fn case_number(context: &RequestContext<'_>, referral: &str, booking: u64) -> String {
    match referral.id() {
        "" => format!("{} {booking}", t!(context, "web-booking-number")),
        id => t!(context, "web-ward-referral-id", id),
    }
}

/// Renders a case's number, linked to its referral's page if it has one.
pub fn case_link(context: &RequestContext<'_>, referral: &str, booking: u64) -> Html {
    let number = html! { strong { (case_number(context, referral, booking)) } };
    match referral.id() {
        "" => number,
        id => html! { a href=(referrals::url(id)) { (number) } },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_patient_is_listed_once() {
        let offer = |referral: &str, urgency: v1::Triage| v1::AskedOffer {
            referral: referral.into(),
            urgency: urgency.into(),
            ..Default::default()
        };
        let bed = |id, referral: &str, status: Status| v1::Commitment {
            id,
            number: id,
            referral: referral.into(),
            status: status.into(),
            ..Default::default()
        };
        let green = v1::Triage::Green;
        let orange = v1::Triage::Orange;
        let cases = Cases::new(
            v1::Facility::default(),
            vec![offer("a", green), offer("b", green), offer("c", orange), offer("a", green)],
            vec![
                bed(1, "b", Status::Held),
                bed(2, "", Status::Booked),
                bed(3, "", Status::Arrived),
            ],
        );
        let requests: Vec<_> =
            cases.offers_by_patient().iter().map(|all| (&*all[0].referral, all.len())).collect();
        assert_eq!(requests, [("c", 1), ("a", 2), ("b", 1)]);
        assert_eq!(cases.incoming_bookings().map(|bed| bed.id).collect::<Vec<_>>(), [2]);
    }
}
