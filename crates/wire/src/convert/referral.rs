//! Conversions for referral requests.

use crate::convert::{booking, findings, need, request};
use crate::input::{FieldError, InputError, Problem};
use crate::{names, time, v1};
use ledger::View;
use ledger::limits::OFFER_CANDIDATES_MAX;
use ledger::model::{
    Acceptance, Added, FacilityId, Intake, Moment, Need, Position, RefusalReason, ReturnReason,
    Stage, Suggestion, Triage,
};
use ledger::operations::{
    AdvanceReferral, Advice, AnswerOffer, CloseReferral, Exit, OfferReply, Progress,
    RequestReferral, Return, ReturnReferral, SetIntake, TriageReferral,
};
use triage::limits::RULES_MAX;

/// Parses a request for a referral made at `now`.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn request(
    view: &View,
    given: &v1::CreateReferralRequest,
    now: Moment,
) -> Result<RequestReferral, InputError> {
    let wanted = given.need.as_ref().ok_or_else(|| FieldError::new("need", Problem::Missing))?;
    let origin = facility(view, "origin", &given.origin)?;
    let from = |near| begins(view, origin, near);
    Ok(RequestReferral {
        origin,
        person: request::person("person", &given.person)?,
        need: read_need(wanted, now, from).map_err(|error| error.within("need"))?,
        triage: request::triage("triage", given.triage)?,
        suggested: suggested(given.suggestion.as_ref(), given.findings.as_ref())?,
        known_at: Added(facility(view, "known_at", &given.known_at)?),
        advice: Advice::default(),
    })
}

/// Resolves an optional facility name.
///
/// # Errors
/// Fails if the name is malformed or unknown.
pub fn facility(view: &View, field: &str, name: &str) -> Result<Option<FacilityId>, InputError> {
    if name.is_empty() {
        return Ok(None);
    }
    names::facility(view, field, name).map(Some)
}

/// Parses a referral's need. The cluster widens the search itself, so the caller may not set a
/// radius or institutions.
fn read_need(
    given: &v1::Need,
    now: Moment,
    begins: impl FnOnce(Option<Position>) -> Option<Position>,
) -> Result<Need, FieldError> {
    let read = need::read(given, now)?;
    let near = begins(read.near).ok_or_else(|| FieldError::new("near", Problem::Missing))?;
    if given.radius_metres > 0 {
        let problem = Problem::Range { given: given.radius_metres.into(), min: 0, max: 0 };
        return Err(FieldError::new("radius_metres", problem));
    }
    if !given.institutions.is_empty() {
        let problem = Problem::Count { given: given.institutions.len(), max: 0 };
        return Err(FieldError::new("institutions", problem));
    }
    Ok(Need { near: Some(near), ..read })
}

/// Returns the start of the journey: the given position, or else the referring facility's. Without
/// a referring facility, the position may be the patient's home and would identify them in a
/// journal retained for years, so it is rounded to about a kilometre.
fn begins(view: &View, origin: Option<FacilityId>, said: Option<Position>) -> Option<Position> {
    let Some(origin) = origin else { return said.map(roughly) };
    said.or_else(|| view.facility(origin).map(|known| known.profile.position))
}

/// Rounds a position to a hundredth of a degree.
fn roughly(position: Position) -> Position {
    const STEP: i32 = 10_000;
    let round = |e6: i32| (e6 + e6.signum() * STEP / 2) / STEP * STEP;
    Position {
        latitude_e6: round(position.latitude_e6),
        longitude_e6: round(position.longitude_e6),
    }
}

/// Returns the triage suggestion: either one from an external rule set, or one computed here from
/// the findings.
fn suggested(
    given: Option<&v1::Suggestion>,
    found: Option<&v1::Findings>,
) -> Result<Option<Suggestion>, FieldError> {
    match (given, found) {
        (Some(_), Some(_)) => {
            Err(FieldError::new("suggestion", Problem::Beside { other: "findings" }))
        }
        (given, None) => suggestion(given),
        (None, found) => findings::suggest(found),
    }
}

/// Parses a suggestion from an external rule set. Returns `None` if unset.
fn suggestion(given: Option<&v1::Suggestion>) -> Result<Option<Suggestion>, FieldError> {
    let read = |given: &v1::Suggestion| {
        let triage = request::triage("triage", given.triage)?;
        let reasons = given.rules.iter().try_fold(0_u64, |bits, rule| {
            let max = RULES_MAX as i64 - 1;
            let problem = Problem::Range { given: (*rule).into(), min: 0, max };
            let bit = 1_u64.checked_shl(*rule).ok_or_else(|| FieldError::new("rules", problem))?;
            Ok(bits | bit)
        });
        Ok(Suggestion {
            triage: triage.ok_or_else(|| FieldError::new("triage", Problem::Missing))?,
            rules: given.rules_version,
            reasons: reasons?,
        })
    };
    given.map(read).transpose().map_err(|error: FieldError| error.within("suggestion"))
}

/// Parses a request to set a referral's triage level.
///
/// # Errors
/// Fails if a field is invalid, or there is neither a level nor a suggestion. If no rule matches
/// the findings, a person must set the level.
pub fn triage(given: &v1::TriageReferralRequest) -> Result<TriageReferral, FieldError> {
    let triage: Option<Triage> = request::triage("triage", given.triage)?;
    let suggested = suggested(given.suggestion.as_ref(), given.findings.as_ref())?;
    if triage.is_none() && suggested.is_none() {
        return Err(FieldError::new("triage", Problem::Missing));
    }
    let (referral, advice) = (names::referral("name", &given.name)?, Advice::default());
    Ok(TriageReferral { referral, triage, suggested, advice })
}

/// Parses a facility's answer to an offer.
///
/// # Errors
/// Fails if a field is invalid. Declining requires a reason, and accepting must not have one.
pub fn answer(given: &v1::AnswerOfferRequest) -> Result<AnswerOffer, FieldError> {
    let referral = names::referral("name", &given.name)?;
    if given.offer == 0 {
        return Err(FieldError::new("offer", Problem::Missing));
    }
    let beyond = booking::overcapacity(&given.overcapacity_reason)?;
    if beyond.is_some() && !given.accepted {
        return Err(FieldError::new("overcapacity_reason", Problem::Beside { other: "refusal" }));
    }
    let answer = match (given.accepted, given.refusal) {
        (true, 0) => beyond.map_or(OfferReply::Accept, OfferReply::Overcapacity),
        (true, given) => return Err(FieldError::new("refusal", Problem::Choice { given })),
        (false, 0) => return Err(FieldError::new("refusal", Problem::Missing)),
        (false, given) => {
            let reason = u8::try_from(given).ok().and_then(RefusalReason::from_number);
            let wrong = || FieldError::new("refusal", Problem::Choice { given });
            OfferReply::Refuse(reason.ok_or_else(wrong)?)
        }
    };
    Ok(AnswerOffer { referral, offer: given.offer, answer })
}

/// Parses an update of a patient's progress.
///
/// # Errors
/// Fails if a field is invalid or the stage cannot be set manually.
pub fn advance(given: &v1::AdvanceReferralRequest) -> Result<AdvanceReferral, FieldError> {
    let referral = names::referral("name", &given.name)?;
    let expected = || {
        let expected = given.expected_time.as_ref();
        let expected =
            expected.ok_or_else(|| FieldError::new("expected_time", Problem::Missing))?;
        time::moment("expected_time", expected)
    };
    let progress = match given.stage() {
        v1::ReferralStage::Unspecified if given.stage == 0 => {
            return Err(FieldError::new("stage", Problem::Missing));
        }
        v1::ReferralStage::TransportArranged => {
            Progress::TransportArranged { expected: expected()? }
        }
        v1::ReferralStage::Departed => Progress::Departed { expected: expected()? },
        v1::ReferralStage::Admitted => Progress::Admitted,
        _ => return Err(FieldError::new("stage", Problem::Choice { given: given.stage })),
    };
    Ok(AdvanceReferral { referral, progress })
}

/// Parses a request to close a referral.
///
/// # Errors
/// Fails if a field is invalid or the reason cannot be set by a caller.
pub fn close(given: &v1::CloseReferralRequest) -> Result<CloseReferral, FieldError> {
    let referral = names::referral("name", &given.name)?;
    let exit = u8::try_from(given.reason).ok().and_then(Exit::from_number);
    let problem = match given.reason {
        0 => Problem::Missing,
        given => Problem::Choice { given },
    };
    let exit = exit.ok_or_else(|| FieldError::new("reason", problem))?;
    Ok(CloseReferral { referral, exit })
}

/// Parses a counter-referral, which has either a follow-up visit or a reason.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource, or if both a visit and a reason are
/// set.
pub fn returned(
    view: &View,
    given: &v1::ReturnReferralRequest,
) -> Result<ReturnReferral, InputError> {
    let referral = names::referral("name", &given.name)?;
    let wrong = || FieldError::new("reason", Problem::Choice { given: given.reason });
    let how = match (given.candidates.is_empty(), given.reason) {
        (false, 0) => {
            booking::count("candidates", given.candidates.len(), OFFER_CANDIDATES_MAX)?;
            Return::Visit { candidates: booking::candidates(view, &given.candidates)? }
        }
        (true, 0) => return Err(FieldError::new("candidates", Problem::Missing).into()),
        (true, reason) => {
            let reason = u8::try_from(reason).ok().and_then(ReturnReason::from_number);
            Return::Stated(reason.ok_or_else(wrong)?)
        }
        (false, _) => return Err(wrong().into()),
    };
    Ok(ReturnReferral { referral, how })
}

/// Parses a service's intake rules.
///
/// # Errors
/// Fails if a field is invalid or names an unknown resource.
pub fn set_intake(view: &View, given: &v1::SetIntakeRequest) -> Result<SetIntake, InputError> {
    let service = names::service(view, "name", &given.name)?;
    let missing = || FieldError::new("intake", Problem::Missing);
    let said = given.intake.as_ref().ok_or_else(missing)?;
    let intake = intake(said).map_err(|error| error.within("intake"))?;
    Ok(SetIntake { service, intake })
}

fn intake(given: &v1::Intake) -> Result<Intake, FieldError> {
    let reserved = u16::try_from(given.reserved_beds).map_err(|_| {
        let (given, max) = (given.reserved_beds.into(), u16::MAX.into());
        FieldError::new("reserved_beds", Problem::Range { given, min: 0, max })
    });
    let accepts = if given.automatic { Acceptance::Automatic } else { Acceptance::Asked };
    Ok(Intake { sex: need::sex("sex", given.sex)?, reserved: reserved?, accepts })
}

/// Parses the stage filter of a list request. Returns `None` if unset.
///
/// # Errors
/// Fails if the enum value is undefined.
pub fn stage(field: &str, given: i32) -> Result<Option<v1::ReferralStage>, FieldError> {
    if given == 0 {
        return Ok(None);
    }
    let stage = v1::ReferralStage::try_from(given);
    stage.map(Some).map_err(|_| FieldError::new(field, Problem::Choice { given }))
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
