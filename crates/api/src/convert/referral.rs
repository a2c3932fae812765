//! Conversions for referral requests.

use crate::convert::{booking, findings, need, request};
use crate::input::{FieldError, InputError, Problem};
use crate::validate::{check_count, check_max_count, check_range, narrow, parse_enum};
use crate::{names, time, v1};
use ledger::View;
use ledger::limits::OFFER_CANDIDATES_MAX;
use ledger::model::{
    Acceptance, DeclineReason, FacilityId, Intake, Moment, Need, Place, Position, ReturnReason,
    Stage, Suggestion, Triage,
};
use ledger::operations::{
    AdvanceReferral, AnswerOffer, CloseReferral, EarlyCloseReason, InitialOffering, OfferReply,
    Progress, RequestReferral, Return, ReturnReferral, SetEmergencyRate, SetIntake, TriageReferral,
};
use triage::limits::POLICY_RULES_MAX;

/// Parses a request for a referral made at `now`.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_request(
    view: &View,
    input: &v1::CreateReferralRequest,
    now: Moment,
) -> Result<RequestReferral, InputError> {
    let need_message =
        input.need.as_ref().ok_or_else(|| FieldError::new("need", Problem::Missing))?;
    let origin = resolve_facility(view, "origin", &input.origin)?;
    let from = |near| start_position(view, origin, near);
    let need = read_need(need_message, now, from).map_err(|error| error.within("need"))?;
    let triage = request::parse_triage("triage", input.triage)?;
    need::check(view, &need, triage)?;

    Ok(RequestReferral {
        origin,
        person: request::parse_person_id("person", &input.person)?,
        need,
        triage,
        suggested: resolve_suggestion(input.suggestion.as_ref(), input.findings.as_ref())?,
        known_at: resolve_facility(view, "known_at", &input.known_at)?,
        initial_offering: InitialOffering::default(),
        summary: None,
        allow_conflict: input.another.then_some(true),
    })
}

/// Resolves an optional facility name.
///
/// # Errors
/// Fails if the name is malformed or unknown.
pub fn resolve_facility(
    view: &View,
    field: &str,
    name: &str,
) -> Result<Option<FacilityId>, InputError> {
    if name.is_empty() {
        return Ok(None);
    }
    names::facility(view, field, name).map(Some)
}

/// Parses a referral's need (the kind of bed or appointment required). The caller may not set a
/// search radius or institutions, because the cluster chooses and widens the search area itself.
fn read_need(
    input: &v1::Need,
    now: Moment,
    resolve_start: impl FnOnce(Option<Position>) -> Option<Position>,
) -> Result<Need, FieldError> {
    let read = need::read(input, now)?;
    let near = resolve_start(read.near).ok_or_else(|| FieldError::new("near", Problem::Missing))?;
    if input.radius_metres > 0 {
        let problem = Problem::OutOfRange { actual: input.radius_metres.into(), min: 0, max: 0 };
        return Err(FieldError::new("radius_metres", problem));
    }
    check_max_count("institutions", input.institutions.len(), 0)?;
    Ok(Need { near: Some(near), ..read })
}

/// Returns the position from which the patient travels: `position` if given, otherwise that of the
/// referring facility `origin`. Without a referring facility, the position may be the patient's
/// home and would identify them in a journal retained for years, so it is rounded to about a
/// kilometre.
fn start_position(
    view: &View,
    origin: Option<FacilityId>,
    position: Option<Position>,
) -> Option<Position> {
    let Some(origin) = origin else { return position.map(round_position) };
    position.or_else(|| view.facility(origin).map(|entry| entry.profile.position))
}

/// Rounds a position to a hundredth of a degree.
pub(super) fn round_position(position: Position) -> Position {
    const GRID_MICRODEGREES: i32 = 10_000;
    let round = |e6: i32| {
        (e6 + e6.signum() * GRID_MICRODEGREES / 2) / GRID_MICRODEGREES * GRID_MICRODEGREES
    };
    Position {
        latitude_e6: round(position.latitude_e6),
        longitude_e6: round(position.longitude_e6),
    }
}

/// Returns the suggested triage level: either the suggestion that the caller supplies from its own
/// rule set, or one computed here from the clinical findings.
///
/// # Errors
/// Fails if one is invalid, or if both are given.
pub fn resolve_suggestion(
    input: Option<&v1::Suggestion>,
    findings_input: Option<&v1::Findings>,
) -> Result<Option<Suggestion>, FieldError> {
    match (input, findings_input) {
        (Some(_), Some(_)) => {
            Err(FieldError::new("suggestion", Problem::MutuallyExclusive { other: "findings" }))
        }
        (input, None) => parse_suggestion(input),
        (None, findings_input) => findings::suggest(findings_input),
    }
}

/// Parses a suggestion from an external rule set. Returns `None` if unset.
fn parse_suggestion(input: Option<&v1::Suggestion>) -> Result<Option<Suggestion>, FieldError> {
    let read = |input: &v1::Suggestion| {
        let triage = request::parse_triage("triage", input.triage)?;
        let reasons = input.rules.iter().try_fold(0_u64, |bits, rule| {
            let max = POLICY_RULES_MAX as i64 - 1;
            let problem = Problem::OutOfRange { actual: (*rule).into(), min: 0, max };
            let bit = 1_u64.checked_shl(*rule).ok_or_else(|| FieldError::new("rules", problem))?;
            Ok(bits | bit)
        });
        Ok(Suggestion {
            triage: triage.ok_or_else(|| FieldError::new("triage", Problem::Missing))?,
            rules: input.rules_version,
            reasons: reasons?,
        })
    };
    input.map(read).transpose().map_err(|error: FieldError| error.within("suggestion"))
}

/// Parses a request to set a referral's triage level.
///
/// # Errors
/// Fails if a field is invalid, or if there is neither a level nor a suggestion. Findings that
/// match no rule give no suggestion, so the request must then include a level.
pub fn parse_triage_request(
    input: &v1::TriageReferralRequest,
) -> Result<TriageReferral, FieldError> {
    let triage: Option<Triage> = request::parse_triage("triage", input.triage)?;
    let suggested = resolve_suggestion(input.suggestion.as_ref(), input.findings.as_ref())?;
    if triage.is_none() && suggested.is_none() {
        return Err(FieldError::new("triage", Problem::Missing));
    }
    let referral = names::referral("name", &input.name)?;
    let etag = parse_etag(&input.etag)?;
    Ok(TriageReferral {
        referral,
        triage,
        suggested,
        initial_offering: InitialOffering::default(),
        etag,
    })
}

/// Parses a request's `etag`, which may be empty.
///
/// # Errors
/// Fails if no referral could have it.
pub fn parse_etag(text: &str) -> Result<Option<u64>, FieldError> {
    let malformed =
        |_| FieldError::new("etag", Problem::MalformedValue(i18n::t!("problem-etag").into()));
    (!text.is_empty()).then(|| u64::from_str_radix(text, 16).map_err(malformed)).transpose()
}

/// Parses a facility's answer to an offer.
///
/// # Errors
/// Fails if a field is invalid. Declining requires a reason, and accepting must not have one.
pub fn parse_answer(
    view: &View,
    input: &v1::AnswerOfferRequest,
) -> Result<AnswerOffer, InputError> {
    let referral = names::referral("name", &input.name)?;
    if input.offer == 0 {
        return Err(FieldError::new("offer", Problem::Missing).into());
    }

    let place = (!input.slot.is_empty()).then(|| names::place(view, "slot", &input.slot));
    Ok(AnswerOffer {
        referral,
        offer: input.offer,
        answer: parse_reply(input, place.transpose()?)?,
    })
}

fn parse_reply(
    input: &v1::AnswerOfferRequest,
    place: Option<Place>,
) -> Result<OfferReply, FieldError> {
    if input.reopen || place.is_some() {
        let field = if input.reopen { "reopen" } else { "slot" };
        let conflicts = [
            ("accepted", input.reopen && input.accepted),
            ("refusal", input.refusal != 0),
            ("overcapacity_reason", !input.overcapacity_reason.is_empty()),
        ];
        if let Some((other, _)) = conflicts.into_iter().find(|(_, is_set)| *is_set) {
            return Err(FieldError::new(field, Problem::MutuallyExclusive { other }));
        }
        return match place {
            _ if input.reopen => Ok(OfferReply::Reopen { place }),
            Some(place) if input.accepted => Ok(OfferReply::AcceptAt { place }),
            _ => Err(FieldError::new("accepted", Problem::Missing)),
        };
    }

    let overcapacity_reason = booking::overcapacity(&input.overcapacity_reason)?;
    if overcapacity_reason.is_some() && !input.accepted {
        return Err(FieldError::new(
            "overcapacity_reason",
            Problem::MutuallyExclusive { other: "refusal" },
        ));
    }
    let answer = match (input.accepted, input.refusal) {
        (true, 0) => overcapacity_reason.map_or(OfferReply::Accept, OfferReply::Overcapacity),
        (true, actual) => {
            return Err(FieldError::new("refusal", Problem::UndefinedEnumValue { actual }));
        }
        (false, 0) => return Err(FieldError::new("refusal", Problem::Missing)),
        (false, actual) => {
            OfferReply::Decline(parse_enum("refusal", actual, DeclineReason::from_number)?)
        }
    };
    Ok(answer)
}

/// Parses an update of a patient's progress.
///
/// # Errors
/// Fails if a field is invalid or the stage cannot be set manually.
pub fn parse_advance(input: &v1::AdvanceReferralRequest) -> Result<AdvanceReferral, FieldError> {
    let referral = names::referral("name", &input.name)?;
    let expected = || {
        let expected = input
            .expected_time
            .as_ref()
            .ok_or_else(|| FieldError::new("expected_time", Problem::Missing))?;
        time::moment("expected_time", expected)
    };
    let progress = match input.stage() {
        v1::ReferralStage::Unspecified if input.stage == 0 => {
            return Err(FieldError::new("stage", Problem::Missing));
        }
        v1::ReferralStage::TransportArranged => {
            Progress::TransportArranged { expected: expected()? }
        }
        v1::ReferralStage::Departed => Progress::Departed { expected: expected()? },
        v1::ReferralStage::Admitted => Progress::Admitted,
        _ => {
            return Err(FieldError::new(
                "stage",
                Problem::UndefinedEnumValue { actual: input.stage },
            ));
        }
    };
    Ok(AdvanceReferral { referral, progress })
}

/// Parses a request to close a referral.
///
/// # Errors
/// Fails if a field is invalid or the reason cannot be set by a caller.
pub fn parse_close(input: &v1::CloseReferralRequest) -> Result<CloseReferral, FieldError> {
    let referral = names::referral("name", &input.name)?;
    let exit = u8::try_from(input.reason).ok().and_then(EarlyCloseReason::from_number);
    let problem = match input.reason {
        0 => Problem::Missing,
        actual => Problem::UndefinedEnumValue { actual },
    };
    let exit = exit.ok_or_else(|| FieldError::new("reason", problem))?;
    Ok(CloseReferral { referral, exit })
}

/// Parses a counter-referral, which sends a patient back to the referring facility. It has either
/// candidate places for a follow-up visit, or a reason why no visit is booked.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource, or if both a visit and a reason are
/// set.
pub fn parse_counter_referral(
    view: &View,
    input: &v1::ReturnReferralRequest,
) -> Result<ReturnReferral, InputError> {
    let referral = names::referral("name", &input.name)?;
    let invalid =
        || FieldError::new("reason", Problem::UndefinedEnumValue { actual: input.reason });
    let method = match (input.candidates.is_empty(), input.reason) {
        (false, 0) => {
            check_count("candidates", input.candidates.len(), OFFER_CANDIDATES_MAX)?;
            Return::Visit { candidates: booking::parse_candidates(view, &input.candidates)? }
        }
        (true, 0) => return Err(FieldError::new("candidates", Problem::Missing).into()),
        (true, reason) => {
            let reason = u8::try_from(reason).ok().and_then(ReturnReason::from_number);
            Return::Waived(reason.ok_or_else(invalid)?)
        }
        (false, _) => return Err(invalid().into()),
    };
    Ok(ReturnReferral { referral, method })
}

/// Parses a service's intake rules, which say which patients it admits.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_set_intake(
    view: &View,
    input: &v1::SetIntakeRequest,
) -> Result<SetIntake, InputError> {
    let service = names::service(view, "name", &input.name)?;
    let missing = || FieldError::new("intake", Problem::Missing);
    let intake_input = input.intake.as_ref().ok_or_else(missing)?;
    let intake = parse_intake(intake_input).map_err(|error| error.within("intake"))?;
    Ok(SetIntake { service, intake, expected: request::expected_revision(input.expected_revision) })
}

fn parse_intake(input: &v1::Intake) -> Result<Intake, FieldError> {
    let reserved = narrow::<u16>("reserved_beds", input.reserved_beds);
    let accepts = if input.automatic { Acceptance::Automatic } else { Acceptance::Manual };
    let order_required = input.order_required;
    Ok(Intake { sex: need::sex("sex", input.sex)?, reserved: reserved?, accepts, order_required })
}

/// Parses a hospital's emergency rate. Zero is rejected, because a caller may mean "no patients".
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn parse_set_emergency_rate(
    view: &View,
    input: &v1::SetEmergencyRateRequest,
) -> Result<SetEmergencyRate, InputError> {
    let facility = names::facility(view, "name", &input.name)?;
    let rate = match input.emergencies_per_hour {
        Some(rate) => check_range("emergencies_per_hour", rate, 1, u8::MAX.into())? as u8,
        None => 0,
    };
    Ok(SetEmergencyRate { facility, rate })
}

/// Parses the stage filter of a list request. Returns `None` if unset.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn stage(field: &str, actual: i32) -> Result<Option<v1::ReferralStage>, FieldError> {
    if actual == 0 {
        return Ok(None);
    }
    let stage = v1::ReferralStage::try_from(actual);
    stage.map(Some).map_err(|_| FieldError::new(field, Problem::UndefinedEnumValue { actual }))
}

/// Converts a protobuf stage to the ledger's. Returns `None` for closed or unspecified.
#[must_use]
pub const fn open_stage(stage: v1::ReferralStage) -> Option<Stage> {
    Some(match stage {
        v1::ReferralStage::Requested => Stage::Requested,
        v1::ReferralStage::Searching => Stage::Searching,
        v1::ReferralStage::Offered => Stage::Offered,
        v1::ReferralStage::Accepted => Stage::Accepted,
        v1::ReferralStage::TransportArranged => Stage::TransportArranged,
        v1::ReferralStage::Departed => Stage::Departed,
        v1::ReferralStage::Arrived => Stage::Arrived,
        v1::ReferralStage::Admitted => Stage::Admitted,
        v1::ReferralStage::ReturnOwed => Stage::ReturnOwed,
        v1::ReferralStage::Returned => Stage::Returned,
        v1::ReferralStage::Closed | v1::ReferralStage::Unspecified => return None,
    })
}
