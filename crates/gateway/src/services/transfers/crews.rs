//! A crew's link: staff issue it, and the crew reads the transfer and reports through it.

use super::sends_texts;
use crate::access::{CallerIdentity, CareParties, Resource};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::messaging::transfer_links::{CREW_PAGE, crew_token, resolve_crew};
use crate::referrals::referral_not_found;
use crate::state::GatewayState;
use api::convert::coordination::{self, facility_contact, hospital_contact};
use api::convert::service;
use api::convert::staff::parse_visible_text;
use api::free_text::reveal;
use api::v1::report_transfer_request::Step;
use api::validate::check_range;
use api::{FieldError, Problem, names, time, v1};
use i18n::{Language, t};
use ledger::model::{Author, Commitment, FacilityId, Referral, Role, Text};
use ledger::operations::{CrewStep, IssueCrewLink, ReportTransfer, RevokeCrewLink};
use ledger::{Operation, View};
use replica::Consistency;

/// The author that the journal records for a crew's reports.
const CREW_AUTHOR: Author = Author { principal: 0, role: Role::Desk };

/// The longest trip that a crew can announce: a day.
const TRAVEL_MINUTES_MAX: u16 = 1_440;

pub(super) async fn put(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PutCrewRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let referral = names::referral("name", &input.name)?;
    let unit = parse_visible_text("unit", &input.unit)?;
    let phone = match input.number.trim() {
        "" => Text::default(),
        number => coordination::parse_number("number", number)?,
    };
    if input.revoke && !(unit.is_empty() && phone.is_empty()) {
        return Err(FieldError::inconsistent("revoke", t!("regulation-problem-revoke")).into());
    }
    if !phone.is_empty() && !sends_texts(gateway) {
        return Err(FieldError::inconsistent("number", t!("regulation-problem-no-texts")).into());
    }

    let operation = if input.revoke {
        Operation::RevokeCrewLink(RevokeCrewLink { referral })
    } else {
        // Without a key, the link could not be signed.
        gateway.details_keys()?;
        Operation::IssueCrewLink(IssueCrewLink { referral, unit, phone })
    };
    gateway.change_without_result(call, input, |_, _| Ok(operation.clone())).await
}

pub(super) async fn get_link(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetCrewLinkRequest,
) -> Result<v1::GetCrewLinkResponse, ApiError> {
    let id = names::referral("name", &input.name)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let referral = view.referral(id).ok_or_else(|| referral_not_found(&view, id, &input.name))?;
    let parties = CareParties::for_sender(referral).with_regulator(&view, Some(referral));
    gateway.check_access(call, &view, &Resource::CareParties(parties))?;

    let mut response = v1::GetCrewLinkResponse {
        texts_enabled: sends_texts(gateway),
        revision: view.revision().0,
        ..Default::default()
    };
    if let Some(crew) = referral.crew().filter(|_| referral.awaits_bed()) {
        response.token = crew_token(&*gateway.details_keys()?, id, crew);
        response.number = reveal(gateway, &view, None, &crew.phone);
        if let Some(messenger) = &*gateway.settings.messenger.borrow() {
            let page = format!("{CREW_PAGE}/{}", response.token);
            response.url = messenger.page_link(&page, Language::default());
        }
    }
    Ok(response)
}

/// Returns only what a driver needs. The link may have gone to a mistyped number.
pub(super) async fn get_transfer(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetTransferRequest,
) -> Result<v1::GetTransferResponse, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let (id, referral, crew) = resolve_crew(gateway, &view, &input.token)?;
    let response = v1::GetTransferResponse {
        referral_id: id.0,
        called_off: crew.called_off,
        journey: coordination::journey_message(referral),
        origin: referral.managing_facility().and_then(|id| facility_contact(&view, id)),
        centre: centre_of(&view, referral).and_then(|id| facility_contact(&view, id)),
        revision: view.revision().0,
        ..Default::default()
    };
    if !referral.awaits_bed() {
        return Ok(response);
    }

    let bed = referral.expected_bed();
    let ward = bed.and_then(|bed| view.service(bed.ward));
    let destination = ward.and_then(|ward| facility_contact(&view, ward.facility));
    let former = hospital_contact(&view, crew.known.ward)
        .filter(|former| Some(&former.name) != destination.as_ref().map(|it| &it.name));
    Ok(v1::GetTransferResponse {
        urgency: referral.urgency().map_or(0, |triage| triage as i32),
        pathway: referral.need.pathway.map_or(0, |pathway| pathway as i32),
        crew: Some(coordination::crew_message(referral, crew)),
        booking: bed.map_or_else(String::new, |bed| names::booking_name(bed.booking)),
        destination,
        ward_kind: ward.map(|ward| service::kind_message(ward.profile.kind)),
        over_capacity: bed
            .and_then(|bed| view.commitment(bed.booking))
            .is_some_and(Commitment::is_overcapacity),
        former_destination: former,
        travel_seconds: referral.recorded_travel_seconds(),
        announced_time: time::timestamp(referral.announced_arrival),
        departed: referral.has_left(),
        in_doubt: view.is_destination_in_doubt(id, referral),
        resumed: crew.resumed && bed == Some(crew.known),
        ..response
    })
}

/// Returns the regulation centre that has a case, or else the first of its sender's state.
fn centre_of(view: &View, referral: &Referral) -> Option<FacilityId> {
    if let Some(assignment) = view.case_assignment(referral) {
        return Some(assignment.centre);
    }

    view.case_facilities(referral).find_map(|facility| {
        let mut centres = view.regulation_centres();
        Some(centres.find(|(_, centre)| centre.clues.state() == facility.clues.state())?.0)
    })
}

pub(super) async fn report(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::ReportTransferRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let minutes = || check_range("minutes", input.minutes, 1, TRAVEL_MINUTES_MAX);
    let step = match input.step() {
        Step::Unspecified => return Err(FieldError::new("step", Problem::Missing).into()),
        Step::Departed => CrewStep::Departed { minutes: minutes()? },
        Step::Delayed => CrewStep::Delayed { minutes: minutes()? },
        Step::AtDoor => CrewStep::AtDoor,
        Step::NotAtDoor => CrewStep::NotAtDoor,
        Step::Confirmed => CrewStep::Confirmed,
        Step::NotDeparted => CrewStep::NotDeparted,
    };
    let booking = names::commitment("booking", &input.booking)?;

    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let (referral, _, crew) = resolve_crew(gateway, &view, &input.token)?;
    let operation = ReportTransfer { referral, link: crew.link, booking, step };

    // The link alone authorises the call, so the caller's own login is ignored.
    let call = call.with_caller(CallerIdentity { author: Some(CREW_AUTHOR), ..Default::default() });
    let input = v1::ReportTransferRequest { author: None, ..input };
    let build = |_: &View, _: &_| Ok(Operation::ReportTransfer(operation.clone()));
    gateway.change_without_result(&call, &input, build).await
}
