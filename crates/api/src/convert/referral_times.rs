//! Conversion of referral time limits to and from messages.

use crate::convert::{booking, person};
use crate::input::{FieldError, Problem};
use crate::v1;
use crate::validate::{check_max_count, narrow};
use ledger::limits::{REFERRAL_INSTITUTIONS_MAX, ROUTINE_WORKING_DAYS_MAX};
use ledger::model::{ByTriage, InstitutionTimes, Overcapacity, ReferralTimes, SearchRadius};

/// Parses the referral time limits, or returns the defaults if unset. The ledger checks whether
/// they are feasible.
///
/// # Errors
/// Fails if a field is invalid.
pub(crate) fn read(input: Option<&v1::ReferralTimes>) -> Result<ReferralTimes, FieldError> {
    let Some(input) = input else {
        return Ok(ReferralTimes::standard());
    };
    parse_times(input).map_err(|error| error.within("referral"))
}

fn parse_times(input: &v1::ReferralTimes) -> Result<ReferralTimes, FieldError> {
    let count = input.institutions.len();
    check_max_count("institutions", count, REFERRAL_INSTITUTIONS_MAX)?;
    let institutions = input.institutions.iter().enumerate().map(|(index, input)| {
        parse_institution_times(input).map_err(|error| error.within_item("institutions", index))
    });
    let reach = input.reach.as_ref().map(parse_search_radius).transpose();
    let overcapacity_rule = input.overcapacity.as_ref().map(parse_overcapacity).transpose();
    Ok(ReferralTimes {
        within: parse_triage_seconds("within", input.within.as_ref())?,
        institutions: institutions.collect::<Result<_, _>>()?,
        answer: parse_triage_seconds("answer", input.answer.as_ref())?,
        invitations: narrow("invitations", input.invitations)?,
        triage_seconds: input.triage_seconds,
        return_seconds: input.return_seconds,
        expire_seconds: input.expire_seconds,
        search_radius: reach.map_err(|error| error.within("reach"))?,
        overcapacity: overcapacity_rule.map_err(|error| error.within("overcapacity"))?,
        routine_working_days: input.routine_working_days.map(parse_working_days).transpose()?,
    })
}

fn parse_working_days(days: u32) -> Result<u8, FieldError> {
    let max = ROUTINE_WORKING_DAYS_MAX;
    let problem = Problem::OutOfRange { actual: days.into(), min: 1, max: max.into() };
    let valid = u8::try_from(days).ok().filter(|days| (1..=max).contains(days));
    valid.ok_or_else(|| FieldError::new("routine_working_days", problem))
}

fn parse_search_radius(input: &v1::Reach) -> Result<SearchRadius, FieldError> {
    Ok(SearchRadius {
        radius: parse_triage_seconds("way", input.way.as_ref())?,
        widen_after: parse_triage_seconds("stay", input.stay.as_ref())?,
        growth: narrow("growth", input.growth)?,
    })
}

fn parse_overcapacity(input: &v1::Overcapacity) -> Result<Overcapacity, FieldError> {
    let reason = booking::parse_reason("reason", &input.reason)?;
    Ok(Overcapacity { extra_travel_seconds: input.way_seconds, beds: input.beds, reason })
}

fn parse_institution_times(input: &v1::InstitutionTimes) -> Result<InstitutionTimes, FieldError> {
    Ok(InstitutionTimes {
        institution: person::institution("institution_code", &input.institution_code)?,
        within: parse_triage_seconds("within", input.within.as_ref())?,
    })
}

fn parse_triage_seconds(
    field: &str,
    input: Option<&v1::TriageSeconds>,
) -> Result<ByTriage, FieldError> {
    let input = input.ok_or_else(|| FieldError::new(field, Problem::Missing))?;
    Ok(ByTriage([
        input.red_seconds,
        input.orange_seconds,
        input.yellow_seconds,
        input.green_seconds,
        input.blue_seconds,
    ]))
}

/// Converts the referral time limits to a message.
pub(crate) fn message(times: &ReferralTimes) -> v1::ReferralTimes {
    let institutions = times.institutions.iter();
    v1::ReferralTimes {
        within: Some(triage_seconds_message(times.within)),
        institutions: institutions
            .map(|entry| v1::InstitutionTimes {
                institution_code: entry.institution.to_string(),
                within: Some(triage_seconds_message(entry.within)),
            })
            .collect(),
        answer: Some(triage_seconds_message(times.answer)),
        invitations: times.invitations.into(),
        triage_seconds: times.triage_seconds,
        return_seconds: times.return_seconds,
        expire_seconds: times.expire_seconds,
        routine_working_days: times.routine_working_days.map(u32::from),
        reach: times.search_radius.map(|reach| v1::Reach {
            way: Some(triage_seconds_message(reach.radius)),
            stay: Some(triage_seconds_message(reach.widen_after)),
            growth: reach.growth.into(),
        }),
        overcapacity: times.overcapacity.as_ref().map(|overcapacity_rule| v1::Overcapacity {
            way_seconds: overcapacity_rule.extra_travel_seconds,
            beds: overcapacity_rule.beds,
            reason: overcapacity_rule.reason.to_string(),
        }),
    }
}

const fn triage_seconds_message(
    ByTriage([red, orange, yellow, green, blue]): ByTriage,
) -> v1::TriageSeconds {
    v1::TriageSeconds {
        red_seconds: red,
        orange_seconds: orange,
        yellow_seconds: yellow,
        green_seconds: green,
        blue_seconds: blue,
    }
}
