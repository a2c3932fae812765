//! Conversion of regulators' cases, on-call phones and crews.

use crate::convert::details::normalize_phone;
use crate::convert::staff::parse_visible_text;
use crate::convert::{pathway, place, request};
use crate::input::{FieldError, InputError, Problem};
use crate::validate::{check_max_count, parse_enum};
use crate::{names, time, v1};
use i18n::t;
use ledger::View;
use ledger::limits::{ON_CALL_PHONES_MAX, PHONE_BYTES_MAX};
use ledger::model::{
    Author, CallParty, CallResult, CaseCall, Coordination, Crew, FacilityId, Journey, NeedKind,
    OnCall, OnCallPhone, Referral, ServiceId, StaffMember, Text, TransferText,
};
use ledger::operations::{PutOnCall, RecordCaseCall};

/// Converts what is known of a referral's regulator, calls, texts and crew.
pub(crate) fn message(view: &View, referral: &Referral) -> Option<v1::Coordination> {
    let is_empty =
        |it: &Coordination| *it == Coordination { journey: it.journey, ..Coordination::default() };
    let stored = referral.coordination.as_deref().filter(|it| !is_empty(it))?;
    let assignment = view.case_assignment(referral).map(|it| v1::CaseAssignment {
        regulator: Some(staff_contact(view, it.regulator)),
        centre: facility_contact(view, it.centre),
        assign_time: time::timestamp(it.since),
        accepted: it.accepted,
    });

    Some(v1::Coordination {
        assignment,
        calls: stored.calls.iter().map(|call| call_message(view, call)).collect(),
        texts: text_messages(view, referral, true),
        earlier_texts: text_messages(view, referral, false),
        crew: referral.crew().map(|crew| crew_message(referral, crew)),
        crew_unconfirmed: referral.awaits_crew_confirmation(),
        ward_refusal_time: referral.refusal_time(CallParty::Destination).and_then(time::timestamp),
        crew_refusal_time: referral.refusal_time(CallParty::Crew).and_then(time::timestamp),
    })
}

fn call_message(view: &View, call: &CaseCall) -> v1::CaseCall {
    let called = call.bed.filter(|_| call.party == CallParty::Destination);
    v1::CaseCall {
        caller: Some(staff_contact(view, call.author)),
        party: call.party as i32,
        result: call.result as i32,
        record_time: time::timestamp(call.recorded),
        facility: called.and_then(|bed| hospital_contact(view, bed.ward)),
    }
}

/// Converts the current or the earlier texts. A repeat with the same result replaces its original.
fn text_messages(view: &View, referral: &Referral, is_current: bool) -> Vec<v1::TransferText> {
    let texts = referral.texts();
    let is_repeated = |index: usize, text: &TransferText| {
        let next = texts[index + 1..].iter().find(|later| later.topic == text.topic);
        next.is_some_and(|next| next.status == text.status)
    };

    texts
        .iter()
        .enumerate()
        .filter(|(index, text)| {
            referral.is_current(text) == is_current && !is_repeated(*index, text)
        })
        .map(|(_, text)| text_message(view, text))
        .collect()
}

fn text_message(view: &View, text: &TransferText) -> v1::TransferText {
    let hospital = text.topic.bed.and_then(|bed| view.facility(view.service(bed.ward)?.facility));
    v1::TransferText {
        kind: text.topic.kind as i32,
        recipient: text.topic.phone.as_ref().map_or_else(String::new, |it| it.label.to_string()),
        status: text.status as i32,
        send_time: time::timestamp(text.started),
        hospital: hospital.map_or_else(String::new, |it| it.profile.name.to_string()),
    }
}

/// Converts where a patient is; `None` for an appointment, and for a transfer that was called off.
#[must_use]
pub fn journey_message(referral: &Referral) -> Option<v1::Journey> {
    use v1::journey::State;

    let journey = referral.journey();
    let (state, at_door, arrived) = match journey {
        _ if !matches!(referral.need.kind, NeedKind::Bed { .. }) => return None,
        Journey::Received { at_door, arrived, .. } => (State::Received, at_door, arrived),
        _ if !referral.awaits_bed() => return None,
        Journey::NotLeft => (State::NotLeft, None, None),
        Journey::OnTheWay { .. } => (State::OnTheWay, None, None),
        Journey::AtDoor { since, .. } => (State::AtDoor, Some(since), None),
    };
    Some(v1::Journey {
        state: state.into(),
        depart_time: journey.departed().and_then(time::timestamp),
        door_time: at_door.and_then(time::timestamp),
        arrive_time: arrived.and_then(time::timestamp),
    })
}

/// Converts a crew. What it reported about an earlier destination is left out.
#[must_use]
pub fn crew_message(referral: &Referral, crew: &Crew) -> v1::Crew {
    let unconfirmed = referral.awaits_crew_confirmation();
    let is_same_bed = referral.expected_bed().is_none_or(|bed| bed == crew.known);
    v1::Crew {
        unit: crew.unit.to_string(),
        issue_time: time::timestamp(crew.issued),
        unconfirmed,
        confirm_time: crew.confirmed.filter(|_| !unconfirmed).and_then(time::timestamp),
        depart_time: referral.journey().departed().and_then(time::timestamp),
        delayed: crew.delayed && is_same_bed,
        door_time: referral.journey().at_door_since().and_then(time::timestamp),
    }
}

/// Returns a login with its display name.
#[must_use]
pub fn staff_contact(view: &View, login: Author) -> v1::StaffContact {
    let name = view.display_name(StaffMember::Login { author: login });
    v1::StaffContact {
        login: Some(request::author_message(login)),
        display_name: name.map_or_else(String::new, |name| name.text.to_string()),
    }
}

/// Returns how to find and call a facility, or the one that it was merged into.
#[must_use]
pub fn facility_contact(view: &View, id: FacilityId) -> Option<v1::FacilityContact> {
    let id = view.surviving_facility(id);
    let facility = view.facility(id)?;
    let profile = &facility.profile;
    Some(v1::FacilityContact {
        name: names::facility_name(view, id),
        display_name: profile.name.to_string(),
        telephone: profile.telephone.as_ref().map_or_else(String::new, ToString::to_string),
        address: profile.address.as_ref().map_or_else(String::new, ToString::to_string),
        position: Some(place::position_message(profile.position)),
        entrance: facility.on_call().map_or_else(String::new, |it| it.entrance.to_string()),
        time_zone: profile.zone.to_string(),
    })
}

/// Returns how to find and call a ward's hospital.
#[must_use]
pub fn hospital_contact(view: &View, ward: ServiceId) -> Option<v1::FacilityContact> {
    facility_contact(view, view.service(ward)?.facility)
}

/// Converts a facility's on-call phones and entrance.
#[must_use]
pub fn on_call_message(view: &View, on_call: &OnCall) -> v1::OnCall {
    let phones = on_call.phones.iter().map(|phone| v1::OnCallPhone {
        label: phone.label.to_string(),
        number: phone.number.to_string(),
        ward: phone.ward.map_or_else(String::new, |ward| names::service_name(view, ward)),
        pathway: phone.pathway.map_or(0, |pathway| pathway as i32),
    });
    v1::OnCall { phones: phones.collect(), entrance: on_call.entrance.to_string() }
}

/// Parses a mobile number into E.164 form.
///
/// # Errors
/// Fails if it is not a phone number.
pub fn parse_number(field: &str, input: &str) -> Result<Text<PHONE_BYTES_MAX>, FieldError> {
    let malformed = || Problem::MalformedValue(t!("regulation-problem-number").into());
    normalize_phone(input.trim())
        .and_then(|number| Text::new(&number).ok())
        .ok_or_else(|| FieldError::new(field, malformed()))
}

/// Parses a request to replace a facility's on-call phones.
///
/// # Errors
/// Fails if a field is invalid, or a facility or ward is unknown.
pub fn parse_on_call(view: &View, input: &v1::PutOnCallRequest) -> Result<PutOnCall, InputError> {
    let facility = names::facility(view, "name", &input.name)?;
    let missing = || FieldError::new("on_call", Problem::Missing);
    let v1::OnCall { phones, entrance } = input.on_call.as_ref().ok_or_else(missing)?;
    check_max_count("on_call.phones", phones.len(), ON_CALL_PHONES_MAX)?;

    let phones = phones.iter().enumerate().map(|(index, phone)| {
        parse_phone(view, facility, &format!("on_call.phones[{index}]"), phone)
    });
    let on_call = OnCall {
        phones: phones.collect::<Result<_, _>>()?,
        entrance: parse_visible_text("on_call.entrance", entrance)?,
    };
    let expected = request::expected_revision(input.expected_revision);
    Ok(PutOnCall { facility, on_call, expected })
}

fn parse_phone(
    view: &View,
    facility: FacilityId,
    parent: &str,
    input: &v1::OnCallPhone,
) -> Result<OnCallPhone, InputError> {
    let field = |name| format!("{parent}.{name}");
    let label = parse_visible_text(&field("label"), &input.label)?;
    if label.is_empty() {
        return Err(FieldError::new(&field("label"), Problem::Missing).into());
    }

    let ward = (!input.ward.is_empty())
        .then(|| names::service(view, &field("ward"), &input.ward))
        .transpose()?;
    let service = ward.and_then(|ward| view.service(ward));
    if service.is_some_and(|it| it.facility != facility || !it.profile.kind.is_bed()) {
        return Err(FieldError::inconsistent(&field("ward"), t!("regulation-problem-ward")).into());
    }

    Ok(OnCallPhone {
        label,
        number: parse_number(&field("number"), &input.number)?,
        ward,
        pathway: pathway::parse_optional(input.pathway).map_err(|error| error.within(parent))?,
    })
}

/// Parses a request to record a call.
///
/// # Errors
/// Fails if a field is invalid, or does not go with the party that was called.
pub fn parse_call(input: &v1::RecordCaseCallRequest) -> Result<RecordCaseCall, FieldError> {
    let party = parse_enum("party", input.party, CallParty::from_number)?;
    let result = parse_enum("result", input.result, CallResult::from_number)?;
    let is_decision = matches!(result, CallResult::Confirmed | CallResult::Unable);
    if party == CallParty::Origin && is_decision {
        return Err(FieldError::inconsistent("result", t!("regulation-problem-origin-result")));
    }

    // A crew can be called while its patient has no bed.
    let needs_booking = party == CallParty::Destination || is_decision;
    let booking = (needs_booking || !input.booking.is_empty())
        .then(|| names::commitment("booking", &input.booking))
        .transpose()?;
    Ok(RecordCaseCall {
        referral: names::referral("name", &input.name)?,
        party,
        result,
        booking,
        urgency: request::parse_triage("urgency", input.urgency)?,
    })
}
