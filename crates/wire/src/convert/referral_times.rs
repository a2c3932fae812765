//! Conversion of referral time limits to and from messages.

use crate::convert::{booking, person};
use crate::input::{FieldError, Problem};
use crate::v1;
use ledger::limits::REFERRAL_INSTITUTIONS_MAX;
use ledger::model::{Added, ByTriage, InstitutionTimes, Overcapacity, Reach, ReferralTimes};

/// Parses the referral time limits, or returns the defaults if unset. The ledger checks whether
/// they are feasible.
///
/// # Errors
/// Fails if a field is invalid.
pub(crate) fn read(given: Option<&v1::ReferralTimes>) -> Result<ReferralTimes, FieldError> {
    let Some(given) = given else {
        return Ok(ReferralTimes::usual());
    };
    times(given).map_err(|error| error.within("referral"))
}

fn times(given: &v1::ReferralTimes) -> Result<ReferralTimes, FieldError> {
    let count = given.institutions.len();
    if count > REFERRAL_INSTITUTIONS_MAX {
        let problem = Problem::Count { given: count, max: REFERRAL_INSTITUTIONS_MAX };
        return Err(FieldError::new("institutions", problem));
    }
    let institutions = given.institutions.iter().enumerate();
    let institutions = institutions
        .map(|(at, given)| institution(given).map_err(|error| error.item("institutions", at)));
    let reach = given.reach.as_ref().map(reach).transpose();
    let beyond = given.overcapacity.as_ref().map(overcapacity).transpose();
    Ok(ReferralTimes {
        within: by_triage("within", given.within.as_ref())?,
        institutions: institutions.collect::<Result<_, _>>()?,
        answer: by_triage("answer", given.answer.as_ref())?,
        invitations: small("invitations", given.invitations)?,
        triage_seconds: given.triage_seconds,
        return_seconds: given.return_seconds,
        expire_seconds: given.expire_seconds,
        reach: Added(reach.map_err(|error| error.within("reach"))?),
        overcapacity: Added(beyond.map_err(|error| error.within("overcapacity"))?),
    })
}

fn reach(given: &v1::Reach) -> Result<Reach, FieldError> {
    Ok(Reach {
        way: by_triage("way", given.way.as_ref())?,
        stay: by_triage("stay", given.stay.as_ref())?,
        growth: small("growth", given.growth)?,
    })
}

fn overcapacity(given: &v1::Overcapacity) -> Result<Overcapacity, FieldError> {
    let reason = booking::reason("reason", &given.reason)?;
    Ok(Overcapacity { way_seconds: given.way_seconds, beds: given.beds, reason })
}

fn small(field: &str, given: u32) -> Result<u8, FieldError> {
    u8::try_from(given).map_err(|_| {
        let (given, max) = (given.into(), u8::MAX.into());
        FieldError::new(field, Problem::Range { given, min: 0, max })
    })
}

fn institution(given: &v1::InstitutionTimes) -> Result<InstitutionTimes, FieldError> {
    Ok(InstitutionTimes {
        institution: person::institution("institution_code", &given.institution_code)?,
        within: by_triage("within", given.within.as_ref())?,
    })
}

fn by_triage(field: &str, given: Option<&v1::TriageSeconds>) -> Result<ByTriage, FieldError> {
    let given = given.ok_or_else(|| FieldError::new(field, Problem::Missing))?;
    Ok(ByTriage([
        given.red_seconds,
        given.orange_seconds,
        given.yellow_seconds,
        given.green_seconds,
        given.blue_seconds,
    ]))
}

/// Converts the referral time limits to a message.
pub(crate) fn message(times: &ReferralTimes) -> v1::ReferralTimes {
    let institutions = times.institutions.iter();
    v1::ReferralTimes {
        within: Some(seconds(times.within)),
        institutions: institutions
            .map(|own| v1::InstitutionTimes {
                institution_code: own.institution.to_string(),
                within: Some(seconds(own.within)),
            })
            .collect(),
        answer: Some(seconds(times.answer)),
        invitations: times.invitations.into(),
        triage_seconds: times.triage_seconds,
        return_seconds: times.return_seconds,
        expire_seconds: times.expire_seconds,
        reach: times.reach.0.map(|reach| v1::Reach {
            way: Some(seconds(reach.way)),
            stay: Some(seconds(reach.stay)),
            growth: reach.growth.into(),
        }),
        overcapacity: times.overcapacity.0.as_ref().map(|beyond| v1::Overcapacity {
            way_seconds: beyond.way_seconds,
            beds: beyond.beds,
            reason: beyond.reason.to_string(),
        }),
    }
}

const fn seconds(ByTriage([red, orange, yellow, green, blue]): ByTriage) -> v1::TriageSeconds {
    v1::TriageSeconds {
        red_seconds: red,
        orange_seconds: orange,
        yellow_seconds: yellow,
        green_seconds: green,
        blue_seconds: blue,
    }
}
