//! Checks that the digest of every stored operation, outcome and record still equals the digest
//! that a released version computed.
//!
//! The codec's snapshots hold an example of every stored field, including fields that no test data
//! set contains. `CUPO_RELEASE=1` adds the digests of new examples to
//! `tests/compatibility/digests.txt`, and never changes a listed digest.

use super::goldens::load_goldens;
use super::records;
use crate::codec::message::Message;
use crate::codec::record::{Record, decode_meta};
use crate::codec::{decode_applied, decode_command, decode_entry};
use ledger::{Command, Digest, PersistentArray, Rejection};
use std::collections::BTreeSet;
use std::path::Path;

/// Returns the digest of a ledger table that holds only this value.
macro_rules! digest {
    ($value:expr) => {{
        let mut table = PersistentArray::<_>::default();
        table.insert(0, $value);
        table.digest()
    }};
}

#[test]
fn every_stored_type_keeps_its_digest() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compatibility/digests.txt");
    let released = std::fs::read_to_string(&file).expect("digests.txt is readable");
    let mut current = BTreeSet::new();
    for snapshot in ["acts", "outcomes", "records", "refusals"] {
        for (name, bytes) in load_goldens(snapshot) {
            let digests = digests(snapshot, &name, &bytes).into_iter();
            let Digest(sum) = digests.fold(Digest::default(), |sum, item| sum.plus(item.0));
            current.insert(format!("{snapshot}: {name}: {sum:016x}"));
        }
    }
    let changed: Vec<_> = released.lines().filter(|line| !current.contains(*line)).collect();
    assert!(
        changed.is_empty(),
        "these digests changed, so stored data would be rejected: {changed:#?}"
    );
    if std::env::var_os("CUPO_RELEASE").is_some() {
        let lines: String = current.into_iter().map(|line| line + "\n").collect();
        std::fs::write(file, lines).expect("digests.txt is writable");
    } else {
        assert!(released.lines().count() > 300, "the list is incomplete");
    }
}

/// Returns the digests of the values in one snapshot example.
fn digests(snapshot: &str, name: &str, bytes: &[u8]) -> Vec<Digest> {
    // The ledger recognises a retried request by the digest of its operation and author.
    let request = |command: Command| digest!((command.operation, command.author));
    match snapshot {
        "acts" if name == "entry" => {
            decode_entry(bytes).expect(name).1.into_iter().map(request).collect()
        }
        "acts" => vec![request(decode_command(bytes).expect(name))],
        "outcomes" => decode_applied(bytes)
            .expect(name)
            .into_iter()
            .map(|item| digest!(item.outcome))
            .collect(),
        "refusals" => vec![digest!(Rejection::read_fields(bytes).expect(name))],
        _ if name == "meta" || name.starts_with("CheckpointMeta") => {
            let meta = decode_meta(bytes).expect(name);
            vec![digest!(meta.level), digest!(meta.journal), digest!(meta.restorations)]
        }
        _ => records(bytes).expect(name).into_iter().map(record_digest).collect(),
    }
}

fn record_digest(record: Record) -> Digest {
    match record {
        Record::Institution { code, institution } => digest!((code, institution)),
        Record::Facility { facility, .. } => digest!(facility),
        Record::FacilityPresence { presence, .. } => digest!(presence),
        Record::Service { service, .. } => digest!(service),
        Record::Agenda { agenda, .. } => digest!(agenda),
        Record::Commitment { commitment, .. } => digest!(commitment),
        Record::Ended { commitment, .. } => digest!(commitment),
        Record::Unique { unique, receipt } => digest!((unique, receipt)),
        Record::Stream { stream, first, used } => digest!((stream, first, used)),
        Record::StreamReceipts { receipts, .. } => {
            digest!(receipts.into_iter().map(|item| item.receipt).collect::<Vec<_>>())
        }
        Record::Person { person, .. } => digest!(person),
        Record::Details { details, .. } => digest!(details),
        Record::LongReason { stub, value } => digest!((stub, value)),
        Record::DetailsApart { details, fields, .. } => digest!((details, fields.hash)),
        Record::Summary { case, summary } => digest!((case, summary)),
        Record::Changed { record } => digest!(record),
        Record::PatientReply { reply } => digest!(reply),
        Record::WorklistItem { item } => digest!(item),
        Record::OptOut { phone } => digest!(phone),
        Record::Code { person, code } => digest!((person, code)),
        Record::CitizenCode { number, code } => digest!((number, code)),
        Record::CitizenDevice { session } => digest!(session),
        Record::Care { record } => digest!(record),
        Record::EnabledDevice { facility, number, device } => digest!((facility, number, device)),
        Record::ReceivedEntry { record } => digest!(record),
        Record::Feed { institution, feed } => digest!((institution, feed)),
        Record::Voided { until, person, generation } => digest!((until, person, generation)),
        Record::Policy { policy, .. } => digest!(policy),
        Record::Consent { consent, .. } => digest!(consent),
        Record::Order { order, .. } => digest!(order),
        Record::ConsentRequest { request, .. } => digest!(request),
        Record::Justification { owed, .. } => digest!(owed),
        Record::Envelope { envelope, .. } => digest!(envelope),
        Record::Referral { referral, .. } => digest!(referral),
        Record::Account { account, .. } => digest!(account),
        Record::DisplayName { member, name } => digest!((member, name)),
        Record::LoginsEnded { author, at } => digest!((author, at)),
        Record::Calendar { owner, calendar } => digest!((owner, calendar)),
    }
}
