//! Checks that every stored string is either encrypted or known not to describe a patient.

use super::tidy::root;
use std::collections::BTreeSet;

/// The fields that `gateway/src/free_text.rs` encrypts, and those that the ledger copies them to.
const ENCRYPTED: &str = "
    Correct.reason Corrected.reason Dispute.reason Disputed.reason Rare.dispute
    Hold.overcapacity OfferReply.overcapacity Granted.reason Rare.overcapacity
    RecordDeath.mistake UndoReferralDeath.mistake PersonDied.mistake
    EnterOrder.issuer EnterOrder.case Order.issuer Order.case
    StudyOrder.examination StudyOrder.reason
    RecordOfflineEntry.note OfflineRecord.note
    AddShiftNote.text ShiftNote.text IssueCrewLink.phone Crew.phone
    SessionGrant.device ReviewFinding.note FindingReviewed.note";

/// Text about the catalogue, the policy, staff and incidents. An offer's reason is the policy's.
const IMPERSONAL: &str = "
    OfflineDevice.name PutOfflineDevice.name OfflineDevicePut.name
    OnCall.entrance OnCallPhone.label OnCallPhone.number IssueCrewLink.unit Crew.unit
    RecoveryItem.facility RecoveryItem.service
    SettingEntry.setting ServiceEntry.service BedsEntry.service IntakeEntry.service
    SuspensionEntry.service
    ServiceProfile.preparation SetPreparation.text PreparationSet.text
    Bed.label Contact.link Contact.telephone FacilityProfile.name FacilityProfile.telephone
    FacilityProfile.address Holiday.name Holiday.source Institution.name Medicine.name
    FacilityEdit.telephone FacilityEdit.address
    Timetable.zone_data CodesDisagree.one CodesDisagree.other HandOut.to HandedOut.to
    Policy.source Policy.unaffiliated Overcapacity.reason MakeOffers.overcapacity
    Offering.overcapacity DisplayName.text DisplayName.room IncidentProfile.title";

/// A prescription's serial number, which the ledger compares. Erasure removes it.
const FOLIOS: &str = "EnterLine.folio Line.folio";

/// Fields with these names hold validated codes.
const CODES: [&str; 10] = [
    "clues",
    "code",
    "institution",
    "institutions",
    "insurer",
    "provider",
    "registrar",
    "username",
    "vouched_by",
    "zone",
];

#[test]
fn every_stored_string_is_classified() {
    let path = root().join("proto/cupo/internal/v1/stored.proto");
    let schema = std::fs::read_to_string(path).expect("the stored schema is readable");
    let mut stored = BTreeSet::new();
    let mut message = "";
    for line in schema.lines() {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            ["message", name, ..] => message = name,
            [.., "string", field, "=", _] if !CODES.contains(&field) => {
                stored.insert(format!("{message}.{field}"));
            }
            _ => {}
        }
    }

    let listed: BTreeSet<_> = [ENCRYPTED, IMPERSONAL, FOLIOS]
        .into_iter()
        .flat_map(str::split_whitespace)
        .map(str::to_owned)
        .collect();
    let differences: Vec<_> = stored.symmetric_difference(&listed).collect();
    assert!(differences.is_empty(), "list these here, and encrypt free text: {differences:?}");
}
