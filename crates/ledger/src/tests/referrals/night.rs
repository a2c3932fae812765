//! A red patient on a regulator's night, and a leader that sends the texts about them.

use super::alerts::BOOKED;
use crate::model::{Moment, ReferralId, TextRoute, TextStatus};
use crate::operations::{RecordTextStatus, StartText};
use crate::tests::check;
use crate::tests::script::Script;
use crate::{Command, Operation};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

pub(super) const CASE: ReferralId = ReferralId(0);

/// The options of a regulator's command.
pub(super) const CRUM: &str = "office=OCIMB000035";

/// A red patient is booked at second 1, and the ward has a minute to acknowledge.
pub(super) fn night(table: &str) -> Script {
    night_at_level(13, table)
}

pub(super) fn night_at_level(level: u32, table: &str) -> Script {
    check(&format!(
        "{}
        1 o1 facility OCIMB000035 => facility 3
        1 o1 regulate OCIMB000035 => ok
        1 o1 on-call OCIMB000035 crum => ok
        {}",
        BOOKED.replace("level 10", &format!("level {level}")),
        table.replace("CRUM", CRUM)
    ))
}

pub(super) fn at(script: &Script, seconds: u64) -> Moment {
    script.parse_line(&format!("{seconds} - tick")).0
}

pub(super) fn start_command(script: &Script, id: ReferralId, now: Moment) -> Option<StartText> {
    let owed = script.ledger.owed_texts(id, now).into_iter().find(|text| text.due <= now)?;
    let number = script.ledger.referral(id)?.next_text_number();
    Some(StartText { referral: id, number, topic: owed.topic, shared: None })
}

#[track_caller]
pub(super) fn apply(script: &mut Script, seconds: u64, operation: Operation) {
    let now = at(script, seconds);
    assert_eq!(script.apply(now, Command::without_request_id(operation)), "ok");
}

/// Acts as the leader at one second: sends each text that is due, with this result. Returns each
/// one's phone, or its kind if it is for the crew.
pub(super) fn send(
    script: &mut Script,
    seconds: u64,
    status: TextStatus,
    route: Option<TextRoute>,
) -> Vec<String> {
    let now = at(script, seconds);
    script.line(&format!("{seconds} - tick"));
    let ids: Vec<_> = script.ledger.texted_referrals().map(|(id, _)| id).collect();

    let mut sent = Vec::new();
    for referral in ids {
        while let Some(start) = start_command(script, referral, now) {
            sent.push(match &start.topic.phone {
                Some(phone) => phone.number.to_string(),
                None => format!("{:?}", start.topic.kind),
            });
            let result = RecordTextStatus { referral, number: start.number, status, route };
            apply(script, seconds, Operation::StartText(start));
            apply(script, seconds, Operation::RecordTextStatus(result));
        }
    }
    sent
}

/// Asserts the texts that a working provider gets at each second.
#[track_caller]
pub(super) fn assert_texts(script: &mut Script, expected: &[(u64, &[&str])]) {
    for (seconds, texts) in expected {
        let sent = send(script, *seconds, TextStatus::Accepted, None);
        assert_eq!(sent, *texts, "at second {seconds}");
    }
}
