//! The reads that several portals share.

use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required, none_if_forbidden};
use api::names::Name;
use api::v1;
use prost::bytes::Bytes;

impl RequestContext<'_> {
    /// Fetches the facility where the caller works.
    pub async fn own_facility(&self) -> Result<v1::Facility, PageError> {
        self.facility(&self.caller.facility).await
    }

    /// Fetches a hold or a booking by its resource name.
    pub async fn fetch_booking(
        &self,
        name: &str,
        consistency: Option<v1::Consistency>,
    ) -> Result<v1::GetBookingResponse, PageError> {
        rpc!(self, Bookings.get_booking(GetBookingRequest { name: name.to_owned(), consistency }))
    }

    /// Returns the number that a booking has after all its moves. It is `id` itself if the user
    /// cannot read that booking.
    pub async fn current_booking_id(&self, id: u64) -> Result<u64, PageError> {
        let name = Name::Booking(id).to_string();
        let consistency = linearizable();
        let found = rpc!(
            self,
            Bookings.get_current_booking(GetCurrentBookingRequest { name, consistency })
        );
        match found {
            Ok(response) => Ok(response.commitment.map_or(id, |booking| booking.id)),
            Err(failure) if failure.is_outage() => Err(failure),
            Err(_) => Ok(id),
        }
    }

    /// Fetches a person's coverage, credential and representatives.
    pub async fn fetch_person(
        &self,
        person: Option<v1::PersonReference>,
    ) -> Result<v1::Person, PageError> {
        rpc!(self, People.get_person(GetPersonRequest { person }))?.person.required("person")
    }

    /// Fetches a person's name and contact details.
    pub async fn fetch_details(
        &self,
        person: &Bytes,
        consistency: Option<v1::Consistency>,
    ) -> Result<v1::GetPersonDetailsResponse, PageError> {
        let person = reference_by_id(person);
        rpc!(self, Details.get_person_details(GetPersonDetailsRequest { person, consistency }))
    }

    /// Fetches a patient as the user's facility knows them; `None` if the user may not see them.
    pub async fn fetch_profile(
        &self,
        person: &Bytes,
        include_visits: bool,
    ) -> Result<Option<v1::GetPatientProfileResponse>, PageError> {
        let person = person.clone();
        none_if_forbidden(rpc!(
            self,
            Details.get_patient_profile(GetPatientProfileRequest { person, include_visits })
        ))
    }

    /// Like [`Self::fetch_profile`], without the visits.
    pub async fn fetch_patient(
        &self,
        person: &Bytes,
    ) -> Result<Option<v1::PatientMatch>, PageError> {
        Ok(self.fetch_profile(person, false).await?.and_then(|profile| profile.patient))
    }

    /// Fetches a person's consents, bookings and waiting lists.
    pub async fn fetch_permissions(
        &self,
        person: &Bytes,
    ) -> Result<v1::GetPermissionsResponse, PageError> {
        let person = reference_by_id(person);
        rpc!(self, Consents.get_permissions(GetPermissionsRequest { person }))
    }
}
