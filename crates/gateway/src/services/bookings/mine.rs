//! A citizen's list of their own holds and bookings, and their family's.

use crate::access::{CallerIdentity, CareParties, Resource};
use crate::admission::CallContext;
use crate::bookings::teleconsultations::teleconsultation_message;
use crate::details::read::details as get_details;
use crate::details::zone::patient_zone;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::pagination::Page;
use crate::state::GatewayState;
use api::convert::{commitment, coordination, request, service, staff};
use api::v1::person_reference::Person;
use api::{time, v1};
use ledger::model::{CommitmentId, Moment, PersonId, StaffMember};
use ledger::{Rejection, View};
use std::collections::{BTreeMap, BTreeSet};
use workers::messages::visit::{Visit, is_stranded};

/// Handles `ListMyBookings`.
pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListMyBookingsRequest,
) -> Result<v1::ListMyBookingsResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let view = gateway.view_for_access_check(call, input.consistency.as_ref()).await?;
    let family = family(call, &view, gateway.now(&view))?;

    let mut all = Vec::new();
    for (&person, call) in &family {
        let keys = visible_entries(gateway, call, &view, person);
        all.extend(keys.into_iter().map(|(start, id)| ([start.micros(), id.0], (person, id))));
    }
    let page = Page::cut(all, &input.page_token, 0, size, view.revision())?;

    let mut names = BTreeMap::new();
    for person in page.entries.iter().map(|(person, _)| *person).collect::<BTreeSet<_>>() {
        gateway.record_listed_people(&family[&person], [person]);
        names.insert(person, relative_name(gateway, &family[&person], person).await?);
    }

    let to_message = |(person, id): (PersonId, CommitmentId)| {
        let entry = entry(gateway, &family[&person], &view, id).ok_or(Rejection::Internal)?;
        Ok(v1::MyBooking {
            person: request::person_bytes(Some(person)),
            relative_display_name: names[&person].clone(),
            ..entry
        })
    };
    Ok(v1::ListMyBookingsResponse {
        bookings: page.entries.into_iter().map(to_message).collect::<Result<_, ApiError>>()?,
        next_page_token: page.next_token,
        revision: view.revision().0,
    })
}

/// Returns the listed people, each with a call that acts for them. A call that already acts for a
/// relative lists only that relative.
fn family(
    call: &CallContext,
    view: &View,
    now: Moment,
) -> Result<BTreeMap<PersonId, CallContext>, Rejection> {
    let named = call.caller.person.ok_or(Rejection::PersonMissing)?;
    let (own, _) = view.person(named)?;
    let mut family = BTreeMap::from([(own, *call)]);
    if call.caller.representative.is_some() || call.caller.is_unverified() {
        return Ok(family);
    }

    for representation in view.people_represented_by(own, now) {
        let person = representation.person;
        let caller =
            CallerIdentity { person: Some(person), representative: Some(named), ..call.caller };
        family.insert(person, call.with_caller(caller));
    }
    Ok(family)
}

/// Returns the start and first booking of each of a person's entries that the caller may read.
fn visible_entries(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    person: PersonId,
) -> BTreeSet<(Moment, CommitmentId)> {
    let is_visible = |id: CommitmentId| {
        view.commitment(id).is_some_and(|booking| {
            let parties = Resource::CareParties(CareParties::for_booking(view, booking));
            gateway.check_access(call, view, &parties).is_ok()
        })
    };

    // A visit's first booking may have ended already, so take the first that is still live.
    let mut entries = BTreeMap::new();
    for id in view.live_commitments_of_person(person).filter(|id| is_visible(*id)) {
        let key =
            Visit::for_commitment(view, id).map_or((Moment::ZERO, id), |it| (it.start, it.id));
        let first = entries.entry(key).or_insert(id);
        *first = id.min(*first);
    }
    entries.into_iter().map(|((start, _), id)| (start, id)).collect()
}

/// Reads a relative's name as `GetPersonDetails` does, which journals the read.
async fn relative_name(
    gateway: &GatewayState,
    call: &CallContext,
    person: PersonId,
) -> Result<String, ApiError> {
    if call.caller.representative.is_none() {
        return Ok(String::new());
    }

    let person = Some(Person::Number(request::person_bytes(Some(person))));
    let person = Some(v1::PersonReference { person, ..Default::default() });
    let input = v1::GetPersonDetailsRequest { person, ..Default::default() };
    let details = get_details(gateway, call, &input).await?.details;
    Ok(details.map_or_else(String::new, |details| details.full_name))
}

/// Returns an entry without its patient.
fn entry(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    id: CommitmentId,
) -> Option<v1::MyBooking> {
    let booking = view.commitment(id)?;
    let treating_id = view.specialist_commitment(id).unwrap_or(id);
    let treating = view.commitment(treating_id)?;
    let (_, provider) = view.service_of_commitment(treating)?;
    let visit = Visit::for_commitment(view, id);

    let facility = visit.as_ref().map_or(provider.facility, |visit| visit.facility);
    let contact = coordination::facility_contact(view, facility)?;
    let practitioner = view.practitioner(treating.place).and_then(|number| {
        view.display_name(StaffMember::Practitioner { facility: provider.facility, number })
    });
    let last_id = *view.visit_bookings_in_service(treating_id).last()?;
    let last = commitment::message(gateway, view, last_id, view.commitment(last_id)?);

    Some(v1::MyBooking {
        booking: Some(v1::Commitment {
            stranded: is_stranded(view, id),
            ..commitment::message(gateway, view, id, booking)
        }),
        start_time: visit.as_ref().and_then(|visit| time::timestamp(visit.start)),
        end_time: last.slot_end_time,
        time_zone: match &visit {
            Some(visit) => patient_zone(gateway, view, visit).name().to_owned(),
            None => contact.time_zone.clone(),
        },
        facility: Some(v1::FacilityContact { entrance: String::new(), ..contact }),
        service_kind: Some(service::kind_message(provider.profile.kind)),
        practitioner: practitioner.map(staff::display_name_message),
        preparation: view.preparation(id).to_owned(),
        from_home: visit.is_some_and(|visit| visit.mode.is_from_home()),
        teleconsultation: teleconsultation_message(gateway, view, call, id),
        ..Default::default()
    })
}
