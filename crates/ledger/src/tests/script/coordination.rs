//! Parses the commands of regulators, on-call phones and crews in test tables.
//!
//! A phone is `NUMBER`, `NUMBER@CLUES/service` or `NUMBER@stroke`.

use super::people::Options;
use super::{Script, author, number};
use crate::Operation;
use crate::model::*;
use crate::operations::*;

/// Parses a verb about coordination. Returns `None` for any other verb.
pub fn operation(script: &Script, words: &[&str], options: &Options<'_>) -> Option<Operation> {
    let referral = || ReferralId(number(words[1]));
    let booking = || options.get("bed").map(|text| CommitmentId(number(text)));
    let minutes = || u16::try_from(number(options["minutes"])).unwrap();

    Some(match words[0] {
        "regulate" => Operation::SetRegulationCentre(SetRegulationCentre {
            facility: script.facility(words[1]),
            enabled: !options.contains_key("end"),
        }),
        "shift-note" => {
            Operation::AddShiftNote(AddShiftNote { text: Text::new(words[1]).unwrap() })
        }
        "assign" => Operation::AssignCase(AssignCase {
            referral: referral(),
            regulator: author(words[2]),
            expected: options.get("was").and_then(|text| author(text)),
        }),
        "on-call" => Operation::PutOnCall(PutOnCall {
            facility: script.facility(words[1]),
            on_call: OnCall {
                phones: words[2..].iter().map(|text| phone(script, text)).collect(),
                ..OnCall::default()
            },
            expected: None,
        }),
        "case-call" => Operation::RecordCaseCall(RecordCaseCall {
            referral: referral(),
            party: if words[2] == "crew" { CallParty::Crew } else { CallParty::Destination },
            result: match words[3] {
                "confirmed" => CallResult::Confirmed,
                "unable" => CallResult::Unable,
                _ => CallResult::NoAnswer,
            },
            booking: booking(),
            urgency: None,
        }),
        "crew-link" => Operation::IssueCrewLink(IssueCrewLink {
            referral: referral(),
            unit: Text::default(),
            phone: Text::new(words[2]).unwrap(),
        }),
        "crew-revoke" => Operation::RevokeCrewLink(RevokeCrewLink { referral: referral() }),
        "crew" => Operation::ReportTransfer(ReportTransfer {
            referral: referral(),
            link: match options.get("link") {
                Some(link) => Revision(number(link)),
                None => {
                    script.ledger.referral(referral())?.crew().map_or(Revision::ZERO, |it| it.link)
                }
            },
            booking: booking()?,
            step: match words[2] {
                "departed" => CrewStep::Departed { minutes: minutes() },
                "delayed" => CrewStep::Delayed { minutes: minutes() },
                "at-door" => CrewStep::AtDoor,
                "not-at-door" => CrewStep::NotAtDoor,
                "not-departed" => CrewStep::NotDeparted,
                _ => CrewStep::Confirmed,
            },
        }),
        _ => return None,
    })
}

fn phone(script: &Script, text: &str) -> OnCallPhone {
    let (number, scope) = text.split_once('@').unwrap_or((text, ""));
    OnCallPhone {
        label: Text::new(number).unwrap(),
        number: Text::new(number).unwrap(),
        ward: scope.contains('/').then(|| script.service(scope)),
        pathway: (scope == "stroke").then_some(Pathway::Stroke),
    }
}
