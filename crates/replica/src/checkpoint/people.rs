//! Writes people and their legal-basis records as chunks.

use super::{Chunker, Layout};
use crate::codec::Record;
use ledger::Ledger;
use ledger::model::{
    Case, CommitmentId, ConsentId, ConsentRequestId, JustificationId, OrderId, PackedDetails,
    PersonId,
};

/// The least average number of people per checkpoint chunk, about 60 bytes each.
const PEOPLE_PER_CHUNK: u64 = 4_096;
/// The same for details with their values, up to about 500 bytes each.
const DETAILS_PER_CHUNK: u64 = 512;
/// The same for details without their values, about 50 to 170 bytes each.
const DETAILS_RECORDS_PER_CHUNK: u64 = 4_096;
/// Beyond this many people the regions grow instead of doubling in number, because the manifest
/// would be too long to send to a peer.
const REGIONS_PEOPLE_MAX: u64 = (1 << 27) - 1;
/// The number of consecutive case IDs whose summaries share one checkpoint chunk. It is large
/// because few cases (referrals, holds and bookings) have a summary.
const SUMMARY_IDS_PER_CHUNK: u64 = 16_384;
/// Revoked credentials are grouped into checkpoint chunks by expiry date. This is the number of
/// days that one chunk covers. Each revoked credential takes about 25 bytes.
const REVOCATION_DAYS_PER_CHUNK: u16 = 8;
/// Policy versions per chunk. Each takes a few kilobytes and never changes.
const POLICIES_PER_CHUNK: u32 = 32;
/// Consents per chunk, about 60 bytes each.
const CONSENTS_PER_CHUNK: u64 = 8_192;
/// Judicial orders per chunk, about 150 bytes each.
const ORDERS_PER_CHUNK: u64 = 1_024;
/// Consent requests or justifications per chunk. They take about 60 bytes each and are short-lived.
const PENDING_LEGAL_BASES_PER_CHUNK: u64 = 4_096;
/// The number of consecutive booking IDs whose envelopes share a region. Few bookings have one, so
/// small regions would give each envelope its own chunk, and too long a manifest to send to a peer.
const ENVELOPE_IDS_PER_REGION: u64 = 16_384;
/// Sign-in codes per chunk, about 90 bytes each.
const SIGN_IN_CODES_PER_CHUNK: u64 = 4_096;
/// The number of consecutive session IDs that share a region. It is large because the IDs are
/// revisions, few of which start a session.
const SESSION_IDS_PER_REGION: u64 = 1 << 20;

/// Returns a function from a person to their region. IDs are random and sparse, so the region is
/// the leading bits of the ID: as many as give one to two times `per_region` of `count` people.
pub(super) fn regions(count: u64, per_region: u64) -> impl Fn(PersonId) -> u128 {
    let bits = (count.min(REGIONS_PEOPLE_MAX) / per_region).max(1).ilog2();
    move |person| if bits == 0 { 0 } else { person.key() >> (u128::BITS - bits) }
}

/// Writes the people and their legal-basis records, table by table.
pub(super) fn write<E, F: FnMut(&str, &[u8]) -> Result<(), E>>(
    ledger: &Ledger,
    layout: Layout,
    chunker: &mut Chunker<F>,
) -> Result<(), E> {
    write_person_records(ledger, chunker)?;
    write_details(ledger, layout, chunker)?;
    write_legal_bases(ledger, chunker)
}

fn write_person_records<E, F: FnMut(&str, &[u8]) -> Result<(), E>>(
    ledger: &Ledger,
    chunker: &mut Chunker<F>,
) -> Result<(), E> {
    let region_of = regions(ledger.people_count(), PEOPLE_PER_CHUNK);
    for (number, person) in ledger.people_from(0) {
        chunker.put(region_of(number), &Record::Person { number, person: person.clone() })?;
    }
    for (member, name) in ledger.display_names() {
        chunker.put(0, &Record::DisplayName { member, name: name.clone() })?;
    }
    for (number, account) in ledger.accounts() {
        chunker.put(0, &Record::Account { number, account: account.clone() })?;
    }
    for (person, code) in ledger.one_time_codes() {
        chunker.put(0, &Record::Code { person, code })?;
    }
    for (number, code) in ledger.sign_in_codes() {
        let region = u128::from(number / SIGN_IN_CODES_PER_CHUNK);
        chunker.put(region, &Record::CitizenCode { number, code })?;
    }
    for session in ledger.device_sessions() {
        let region = u128::from(session.id.0 / SESSION_IDS_PER_REGION);
        chunker.put(region, &Record::CitizenDevice { session: session.clone() })?;
    }
    for (author, at) in ledger.token_revocations() {
        chunker.put(0, &Record::LoginsEnded { author, at })?;
    }
    for phone in ledger.opt_outs() {
        chunker.put(0, &Record::OptOut { phone: phone.clone() })?;
    }
    for reply in ledger.handled_replies() {
        chunker.put(0, &Record::PatientReply { reply })?;
    }
    for (facility, number, device) in ledger.offline_devices() {
        chunker.put(0, &Record::EnabledDevice { facility, number, device: device.clone() })?;
    }
    for record in ledger.offline_records() {
        chunker.put(0, &Record::ReceivedEntry { record: record.clone() })?;
    }
    for item in ledger.recovery_records() {
        chunker.put(0, &Record::WorklistItem { item: item.clone() })?;
    }
    for (owner, calendar) in ledger.calendars() {
        chunker.put(0, &Record::Calendar { owner, calendar })?;
    }
    for (institution, feed) in ledger.affiliation_feeds() {
        chunker.put(0, &Record::Feed { institution, feed })?;
    }
    for (until, person, generation) in ledger.revoked_credentials() {
        let region = until.0 / REVOCATION_DAYS_PER_CHUNK;
        chunker.put(region.into(), &Record::Voided { until, person, generation })?;
    }
    Ok(())
}

fn write_details<E, F: FnMut(&str, &[u8]) -> Result<(), E>>(
    ledger: &Ledger,
    layout: Layout,
    chunker: &mut Chunker<F>,
) -> Result<(), E> {
    match layout {
        Layout::ValuesInRecords => {
            let region_of = regions(ledger.details_count(), DETAILS_PER_CHUNK);
            for (person, details) in ledger.all_details() {
                chunker.put(region_of(person), &Record::Details { person, details })?;
            }
        }
        Layout::ValuesApart => {
            let region_of = regions(ledger.details_count(), DETAILS_RECORDS_PER_CHUNK);
            for (person, record) in ledger.all_details_records() {
                let details = record.with_fields(PackedDetails::default());
                let record = Record::DetailsApart { person, details, fields: record.fields() };
                chunker.put(region_of(person), &record)?;
            }
        }
    }

    for (case, summary) in ledger.all_case_summaries() {
        let id = match case {
            Case::OfCommitment { commitment } => commitment.0,
            Case::OfReferral { referral } => referral.0,
        };
        let region = id / SUMMARY_IDS_PER_CHUNK;
        chunker.put(region.into(), &Record::Summary { case, summary: summary.clone() })?;
    }
    if matches!(layout, Layout::ValuesInRecords) {
        for stub in ledger.all_long_reasons() {
            chunker.put(0, &Record::LongReason { stub, value: ledger.long_reason(stub) })?;
        }
    }
    Ok(())
}

fn write_legal_bases<E, F: FnMut(&str, &[u8]) -> Result<(), E>>(
    ledger: &Ledger,
    chunker: &mut Chunker<F>,
) -> Result<(), E> {
    for (version, policy) in ledger.policies() {
        let region = version.0 / POLICIES_PER_CHUNK;
        chunker.put(region.into(), &Record::Policy { version, policy: policy.clone() })?;
    }
    for (number, consent) in ledger.consents_from(ConsentId(0)) {
        let region = number.0 / CONSENTS_PER_CHUNK;
        chunker.put(region.into(), &Record::Consent { number, consent })?;
    }
    for (number, order) in ledger.orders_from(OrderId(0)) {
        let region = number.0 / ORDERS_PER_CHUNK;
        chunker.put(region.into(), &Record::Order { number, order: order.clone() })?;
    }
    for (number, request) in ledger.consent_requests_from(ConsentRequestId(0)) {
        let region = number.0 / PENDING_LEGAL_BASES_PER_CHUNK;
        let record = Record::ConsentRequest { number, request: request.clone() };
        chunker.put(region.into(), &record)?;
    }
    for (number, justification) in ledger.justifications_from(JustificationId(0)) {
        let region = number.0 / PENDING_LEGAL_BASES_PER_CHUNK;
        chunker
            .put(region.into(), &Record::Justification { number, owed: justification.clone() })?;
    }
    for (number, envelope) in ledger.envelopes_from(CommitmentId(0)) {
        let region = number.0 / ENVELOPE_IDS_PER_REGION;
        chunker.put(region.into(), &Record::Envelope { number, envelope: envelope.clone() })?;
    }
    Ok(())
}
