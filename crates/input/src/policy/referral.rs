//! The referral deadlines section of the policy file.

use super::file::{PolicyFileError, format_duration, parse_seconds, parse_value};
use crate::values::choices;
use api::v1;
use prost_types::Duration;
use serde::{Deserialize, Serialize};

/// The time limit of each referral stage. See the fields of the same names in
/// `policy_service.proto`. Arrays of five durations are ordered by triage level, red to blue.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Referral {
    within: [String; 5],
    answer: [String; 5],
    #[serde(default, skip_serializing_if = "Option::is_none")]
    routine_working_days: Option<u32>,
    invitations: u32,
    triage: String,
    #[serde(rename = "return")]
    returned: String,
    expire: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    reach: Option<Reach>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    overcapacity: Option<Overcapacity>,
    #[serde(default)]
    institutions: Vec<Institution>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Reach {
    way: [String; 5],
    stay: [String; 5],
    growth: u32,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Overcapacity {
    way: String,
    beds: u32,
    reason: String,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Institution {
    institution: String,
    within: [String; 5],
}

/// Converts the file section to its API message.
pub(super) fn read(file: &Referral) -> Result<v1::ReferralTimes, PolicyFileError> {
    let institutions = file.institutions.iter().map(|institution| {
        Ok(v1::InstitutionTimes {
            institution_code: parse_value(
                "institution",
                &institution.institution,
                choices::parse_institution,
            )?,
            within: Some(parse_by_triage("within", &institution.within)?),
        })
    });
    let reach = file.reach.as_ref().map(|reach| {
        Ok::<_, PolicyFileError>(v1::Reach {
            way: Some(parse_by_triage("way", &reach.way)?),
            stay: Some(parse_by_triage("stay", &reach.stay)?),
            growth: reach.growth,
        })
    });
    let overcapacity = file.overcapacity.as_ref().map(|overcapacity| {
        Ok::<_, PolicyFileError>(v1::Overcapacity {
            way_seconds: parse_seconds("way", &overcapacity.way)?,
            beds: overcapacity.beds,
            reason: overcapacity.reason.clone(),
        })
    });
    Ok(v1::ReferralTimes {
        within: Some(parse_by_triage("within", &file.within)?),
        institutions: institutions.collect::<Result<_, PolicyFileError>>()?,
        answer: Some(parse_by_triage("answer", &file.answer)?),
        routine_working_days: file.routine_working_days,
        invitations: file.invitations,
        triage_seconds: parse_seconds("triage", &file.triage)?,
        return_seconds: parse_seconds("return", &file.returned)?,
        expire_seconds: parse_seconds("expire", &file.expire)?,
        reach: reach.transpose()?,
        overcapacity: overcapacity.transpose()?,
    })
}

fn parse_by_triage(
    key: &'static str,
    input: &[String; 5],
) -> Result<v1::TriageSeconds, PolicyFileError> {
    let [red, orange, yellow, green, blue] = input;
    Ok(v1::TriageSeconds {
        red_seconds: parse_seconds(key, red)?,
        orange_seconds: parse_seconds(key, orange)?,
        yellow_seconds: parse_seconds(key, yellow)?,
        green_seconds: parse_seconds(key, green)?,
        blue_seconds: parse_seconds(key, blue)?,
    })
}

/// Converts the API message to its file section.
pub(super) fn to_file(times: &v1::ReferralTimes) -> Referral {
    let institutions = times.institutions.iter();
    Referral {
        within: format_by_triage(times.within.as_ref()),
        answer: format_by_triage(times.answer.as_ref()),
        routine_working_days: times.routine_working_days,
        invitations: times.invitations,
        triage: format_seconds(times.triage_seconds),
        returned: format_seconds(times.return_seconds),
        expire: format_seconds(times.expire_seconds),
        reach: times.reach.as_ref().map(|reach| Reach {
            way: format_by_triage(reach.way.as_ref()),
            stay: format_by_triage(reach.stay.as_ref()),
            growth: reach.growth,
        }),
        overcapacity: times.overcapacity.as_ref().map(|overcapacity| Overcapacity {
            way: format_seconds(overcapacity.way_seconds),
            beds: overcapacity.beds,
            reason: overcapacity.reason.clone(),
        }),
        institutions: institutions
            .map(|institution| Institution {
                institution: institution.institution_code.clone(),
                within: format_by_triage(institution.within.as_ref()),
            })
            .collect(),
    }
}

fn format_by_triage(times: Option<&v1::TriageSeconds>) -> [String; 5] {
    let times = times.copied().unwrap_or_default();
    let seconds = [
        times.red_seconds,
        times.orange_seconds,
        times.yellow_seconds,
        times.green_seconds,
        times.blue_seconds,
    ];
    seconds.map(format_seconds)
}

fn format_seconds(seconds: u32) -> String {
    format_duration(Some(&Duration { seconds: seconds.into(), nanos: 0 }))
}
