//! The referral deadlines section of the policy file.

use super::file::{PolicyFileError, seconds, value, written};
use crate::values::choices;
use prost_types::Duration;
use serde::{Deserialize, Serialize};
use wire::v1;

/// The time limit of each referral stage. See the fields of the same names in
/// `policy_service.proto`. Arrays of five durations are ordered by triage level, red to blue.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Referral {
    within: [String; 5],
    answer: [String; 5],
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
    let institutions = file.institutions.iter().map(|own| {
        Ok(v1::InstitutionTimes {
            institution_code: value("institution", &own.institution, choices::institution)?,
            within: Some(by_triage("within", &own.within)?),
        })
    });
    let reach = file.reach.as_ref().map(|reach| {
        Ok::<_, PolicyFileError>(v1::Reach {
            way: Some(by_triage("way", &reach.way)?),
            stay: Some(by_triage("stay", &reach.stay)?),
            growth: reach.growth,
        })
    });
    let overcapacity = file.overcapacity.as_ref().map(|beyond| {
        Ok::<_, PolicyFileError>(v1::Overcapacity {
            way_seconds: seconds("way", &beyond.way)?,
            beds: beyond.beds,
            reason: beyond.reason.clone(),
        })
    });
    Ok(v1::ReferralTimes {
        within: Some(by_triage("within", &file.within)?),
        institutions: institutions.collect::<Result<_, PolicyFileError>>()?,
        answer: Some(by_triage("answer", &file.answer)?),
        invitations: file.invitations,
        triage_seconds: seconds("triage", &file.triage)?,
        return_seconds: seconds("return", &file.returned)?,
        expire_seconds: seconds("expire", &file.expire)?,
        reach: reach.transpose()?,
        overcapacity: overcapacity.transpose()?,
    })
}

fn by_triage(key: &'static str, given: &[String; 5]) -> Result<v1::TriageSeconds, PolicyFileError> {
    let [red, orange, yellow, green, blue] = given;
    Ok(v1::TriageSeconds {
        red_seconds: seconds(key, red)?,
        orange_seconds: seconds(key, orange)?,
        yellow_seconds: seconds(key, yellow)?,
        green_seconds: seconds(key, green)?,
        blue_seconds: seconds(key, blue)?,
    })
}

/// Converts the API message to its file section.
pub(super) fn text(times: &v1::ReferralTimes) -> Referral {
    let institutions = times.institutions.iter();
    Referral {
        within: lengths(times.within.as_ref()),
        answer: lengths(times.answer.as_ref()),
        invitations: times.invitations,
        triage: length(times.triage_seconds),
        returned: length(times.return_seconds),
        expire: length(times.expire_seconds),
        reach: times.reach.as_ref().map(|reach| Reach {
            way: lengths(reach.way.as_ref()),
            stay: lengths(reach.stay.as_ref()),
            growth: reach.growth,
        }),
        overcapacity: times.overcapacity.as_ref().map(|beyond| Overcapacity {
            way: length(beyond.way_seconds),
            beds: beyond.beds,
            reason: beyond.reason.clone(),
        }),
        institutions: institutions
            .map(|own| Institution {
                institution: own.institution_code.clone(),
                within: lengths(own.within.as_ref()),
            })
            .collect(),
    }
}

fn lengths(times: Option<&v1::TriageSeconds>) -> [String; 5] {
    let times = times.copied().unwrap_or_default();
    let seconds = [
        times.red_seconds,
        times.orange_seconds,
        times.yellow_seconds,
        times.green_seconds,
        times.blue_seconds,
    ];
    seconds.map(length)
}

fn length(seconds: u32) -> String {
    written(Some(&Duration { seconds: seconds.into(), nanos: 0 }))
}
