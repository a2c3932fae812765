//! Parses the commands with which reception repairs records.
//!
//! A later record is `b0` for a booking, `r0` for a referral, `w0` for a service's waiting list, or
//! `curp`. Several are separated by `+`.

use super::number;
use super::people::{Options, link, person};
use crate::Operation;
use crate::model::{CommitmentId, Encrypted, FacilityId, PatientRecord, ReferralId, ServiceId};
use crate::operations::*;
use alloc::vec::Vec;

/// Parses a verb about repairs. Returns `None` for any other verb.
pub fn operation(words: &[&str], options: &Options<'_>) -> Option<Operation> {
    let facility = || FacilityId(u32::try_from(number(words[2])).unwrap());
    let records =
        |name| options.get(name).map_or_else(Vec::new, |all| all.split('+').map(record).collect());

    Some(match words[0] {
        "own-patient" => Operation::RegisterOwnPatient(RegisterOwnPatient {
            person: person(words[1]),
            facility: facility(),
        }),
        "enrol" => Operation::PutRegistration(PutRegistration {
            person: person(words[1]),
            facility: facility(),
            copy: options.get("copy").map(|text| Encrypted::new(text.as_bytes()).unwrap()),
            remove: false,
            revoke_links: false,
        }),
        "remove-copy" => {
            Operation::RemoveCopy(RemoveCopy { person: person(words[1]), facility: facility() })
        }
        "merge-patients" => Operation::MergePatients(MergePatients {
            duplicate: person(words[1]),
            into: person(words[2]),
        }),
        "unmerge" => Operation::UndoMerge(UndoMerge {
            duplicate: person(words[1]),
            returned: records("returned"),
            kept: records("kept"),
        }),
        "different" => Operation::MarkDifferent(MarkDifferent {
            person: person(words[1]),
            other: person(words[2]),
            different: !words.contains(&"undo"),
        }),
        "replace-curp" => Operation::ReplaceCurp(ReplaceCurp {
            person: person(words[1]),
            link: options.get("link").map(|token| link(token)),
            holder: person(options["holder"]),
        }),
        "decline-change" => {
            Operation::DeclineIdentityChange(DeclineIdentityChange { person: person(words[1]) })
        }
        _ => return None,
    })
}

fn record(text: &str) -> PatientRecord {
    match text.split_at(1) {
        ("b", id) => PatientRecord::OwnBooking { commitment: CommitmentId(number(id)) },
        ("r", id) => PatientRecord::OwnReferral { referral: ReferralId(number(id)) },
        ("w", id) => PatientRecord::OwnWait { service: ServiceId(id.parse().unwrap()) },
        _ => PatientRecord::OwnCurp,
    }
}
