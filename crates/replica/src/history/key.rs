//! The keys of the history index. Numbers are big-endian, so that keys sort in numeric order.
//!
//! An event has a key under its commitment, its referral, the person it is about and its audit
//! trails. Each such key ends with the event's position in the journal. The person and facility
//! indexes point to commitments. A journal batch has a row with its location, and one with its leaf
//! of the Merkle tree. The keys of one byte name variables.
//!
//! Page tokens and the indexes of earlier releases contain these keys, so they must not change.
//!
//! Keys point into the journal, because a copy of an event under each of its keys would take
//! several times the event's size.

use super::AuditTrailKey;
use ledger::model::{CommitmentId, FacilityId, Moment, PersonId, ReferralId, Revision};

/// The key prefix for a commitment's events. It is followed by the commitment ID, the revision, and
/// the event's ordinal within the revision.
const COMMITMENT_EVENT_PREFIX: u8 = b'c';
/// The key prefix for a person's bookings. It is followed by the person ID, the revision (bitwise
/// inverted, so that the newest sort first), and the commitment ID.
const PERSON_BOOKING_PREFIX: u8 = b'p';
/// The key prefix for the bookings at a facility, in time order. It is followed by the facility ID,
/// the timestamp, and the commitment ID.
const FACILITY_BOOKING_PREFIX: u8 = b'f';

/// The key prefix for a referral's events. It is followed by the referral ID, the revision, and the
/// event's ordinal within the revision.
const REFERRAL_EVENT_PREFIX: u8 = b'r';
/// The key prefix for the events about a person. It is followed by the person ID, the revision
/// (bitwise inverted, so that the newest sort first), and the event's ordinal within the revision.
const PERSON_EVENT_PREFIX: u8 = b's';
/// The key prefix for an audit trail's events. It is followed by the trail, the revision and the
/// ordinal (both bitwise inverted, so that the newest sort first).
const TRAIL_PREFIX: u8 = b'a';
/// The key prefix for a journal batch's location. It is followed by the batch's last revision.
const BATCH_PREFIX: u8 = b'b';
/// The key that stores the revision up to which a legacy index's audit trails are complete.
const TRAIL_WATERMARK_KEY: u8 = b'A';
/// The key that stores the revision up to which the audit trail of personal-data accesses is
/// complete. It is separate because older versions did not write that trail.
const ACCESS_WATERMARK_KEY: u8 = b'B';
/// The key prefix for the Merkle tree's leaves, one per journal batch. It is followed by the leaf
/// number.
const LEAF_PREFIX: u8 = b't';
/// The key that stores the Merkle tree's current state.
const TREE_STATE_KEY: u8 = b'T';
/// The key that stores the summary of the Merkle tree's pruned prefix.
const PRUNED_PREFIX_KEY: u8 = b'S';

/// The size in bytes of the commitment ID that ends the index key of a person's or a facility's
/// booking.
const COMMITMENT_ID_BYTES: usize = 8;

/// The length of the longest key, that of a person's booking.
const KEY_BYTES_MAX: usize = 33;

/// Returns the prefix of all events of a commitment.
pub(super) fn commitment_prefix(commitment: CommitmentId) -> Vec<u8> {
    concat(&[&[COMMITMENT_EVENT_PREFIX], &commitment.0.to_be_bytes()])
}

/// Returns the key of one event of a commitment. `ordinal` is needed because a commitment may have
/// several events at one revision: timers that expire at a log entry's timestamp fire at the
/// revision of that entry's first command.
pub(super) fn commitment_event_key(
    commitment: CommitmentId,
    revision: Revision,
    ordinal: u32,
) -> Vec<u8> {
    let mut key = commitment_prefix(commitment);
    key.extend(revision.0.to_be_bytes());
    key.extend(ordinal.to_be_bytes());
    key
}

/// Returns the prefix of all bookings of a person.
pub(super) fn person_prefix(person: PersonId) -> Vec<u8> {
    concat(&[&[PERSON_BOOKING_PREFIX], &person.0.get().to_be_bytes()])
}

/// Returns the key of a person's booking that was granted at this revision.
pub(super) fn person_booking_key(
    person: PersonId,
    granted: Revision,
    commitment: CommitmentId,
) -> Vec<u8> {
    let mut key = person_prefix(person);
    key.extend((!granted.0).to_be_bytes());
    key.extend(commitment.0.to_be_bytes());
    key
}

/// Returns the prefix of all bookings at a facility.
pub(super) fn facility_prefix(facility: FacilityId) -> Vec<u8> {
    concat(&[&[FACILITY_BOOKING_PREFIX], &facility.0.to_be_bytes()])
}

/// Returns a key that sorts just before a facility's bookings at or after this time.
pub(super) fn facility_start_key(facility: FacilityId, moment: Moment) -> Vec<u8> {
    let mut key = facility_prefix(facility);
    key.extend(moment.micros().to_be_bytes());
    key
}

/// Returns the key of a booking at a facility. The time is a slot's start, or when a bed was
/// granted.
pub(super) fn facility_booking_key(
    facility: FacilityId,
    moment: Moment,
    commitment: CommitmentId,
) -> Vec<u8> {
    let mut key = facility_start_key(facility, moment);
    key.extend(commitment.0.to_be_bytes());
    key
}

/// Returns the prefix of all events about a person.
pub(super) fn person_events_prefix(person: PersonId) -> Vec<u8> {
    concat(&[&[PERSON_EVENT_PREFIX], &person.0.get().to_be_bytes()])
}

/// Returns the key of one event about a person.
pub(super) fn person_event_key(person: PersonId, revision: Revision, ordinal: u32) -> Vec<u8> {
    let mut key = person_events_prefix(person);
    key.extend((!revision.0).to_be_bytes());
    key.extend(ordinal.to_be_bytes());
    key
}

/// Returns the prefix of all events of a referral.
pub(super) fn referral_prefix(referral: ReferralId) -> Vec<u8> {
    concat(&[&[REFERRAL_EVENT_PREFIX], &referral.0.to_be_bytes()])
}

/// Returns the key of one event of a referral.
pub(super) fn referral_event_key(
    referral: ReferralId,
    revision: Revision,
    ordinal: u32,
) -> Vec<u8> {
    let mut key = referral_prefix(referral);
    key.extend(revision.0.to_be_bytes());
    key.extend(ordinal.to_be_bytes());
    key
}

/// Returns the key prefix of all events of an audit trail.
pub(super) fn trail_prefix(trail: AuditTrailKey) -> Vec<u8> {
    match trail {
        AuditTrailKey::Author(author) => {
            concat(&[&[TRAIL_PREFIX, b'a', author.role as u8], &author.principal.to_be_bytes()])
        }
        AuditTrailKey::Facility(at) => concat(&[&[TRAIL_PREFIX, b'f'], &at.0.to_be_bytes()]),
        AuditTrailKey::Withdrawals => vec![TRAIL_PREFIX, b'w'],
        AuditTrailKey::Accesses => vec![TRAIL_PREFIX, b'p'],
        AuditTrailKey::Reviews => vec![TRAIL_PREFIX, b'r'],
        AuditTrailKey::Agenda(agenda) => concat(&[&[TRAIL_PREFIX, b'g'], &agenda.0.to_be_bytes()]),
        AuditTrailKey::Schedule(service) => {
            concat(&[&[TRAIL_PREFIX, b's'], &service.0.to_be_bytes()])
        }
    }
}

/// Returns the key from which to scan an audit trail for its events at or before `revision`. A
/// trail's keys sort newest first, so the returned key sorts just before those events.
pub(super) fn trail_scan_start(trail: AuditTrailKey, revision: Revision) -> Vec<u8> {
    concat(&[&trail_prefix(trail), &(!revision.0).to_be_bytes()])
}

/// Returns the key of one event of an audit trail.
pub(super) fn trail_event_key(trail: AuditTrailKey, revision: Revision, ordinal: u32) -> Vec<u8> {
    concat(&[&trail_scan_start(trail, revision), &(!ordinal).to_be_bytes()])
}

/// Returns the key that stores the revision up to which audit trails are complete.
pub(super) fn trail_watermark_key() -> Vec<u8> {
    vec![TRAIL_WATERMARK_KEY]
}

/// Returns the key that stores the revision up to which the audit trail of personal-data accesses
/// is complete.
pub(super) fn access_watermark_key() -> Vec<u8> {
    vec![ACCESS_WATERMARK_KEY]
}

/// Returns the key of the journal batch that ends at this revision.
pub(super) fn batch_key(last: u64) -> Vec<u8> {
    concat(&[&[BATCH_PREFIX], &last.to_be_bytes()])
}

/// Returns the key of a tree leaf, counting from 0.
pub(super) fn leaf_key(number: u64) -> Vec<u8> {
    concat(&[&[LEAF_PREFIX], &number.to_be_bytes()])
}

/// Returns the key of the tree's current state.
pub(super) fn tree_state_key() -> Vec<u8> {
    vec![TREE_STATE_KEY]
}

/// Returns the key of the summary of the Merkle tree's pruned leaves.
pub(super) fn pruned_prefix_key() -> Vec<u8> {
    vec![PRUNED_PREFIX_KEY]
}

/// Returns the commitment ID that ends the index key of a person's or a facility's booking, or
/// `None` if the key is too short.
pub(super) fn parse_commitment_id(key: &[u8]) -> Option<CommitmentId> {
    let bytes: &[u8; COMMITMENT_ID_BYTES] = key.last_chunk()?;
    Some(CommitmentId(u64::from_be_bytes(*bytes)))
}

/// Returns the revision and the ordinal that end the index key of an event.
pub(super) fn parse_position(key: &[u8]) -> Option<(Revision, u32)> {
    let (rest, ordinal) = key.split_last_chunk::<4>()?;
    let ordinal = u32::from_be_bytes(*ordinal);
    let revision = u64::from_be_bytes(*rest.last_chunk()?);
    match *key.first()? {
        COMMITMENT_EVENT_PREFIX | REFERRAL_EVENT_PREFIX => Some((Revision(revision), ordinal)),
        PERSON_EVENT_PREFIX => Some((Revision(!revision), ordinal)),
        TRAIL_PREFIX => Some((Revision(!revision), !ordinal)),
        _ => None,
    }
}

/// Joins the first parts of a key, with room for the rest.
fn concat(parts: &[&[u8]]) -> Vec<u8> {
    let mut key = Vec::with_capacity(KEY_BYTES_MAX);
    parts.iter().for_each(|part| key.extend_from_slice(part));
    key
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::num::NonZeroU128;

    #[test]
    fn keys_sort_in_numeric_order() {
        #[track_caller]
        fn assert_sorted(keys: &[Vec<u8>]) {
            assert!(keys.is_sorted(), "{keys:x?}");
        }
        let who = PersonId(NonZeroU128::MIN);
        let one = CommitmentId(255);
        let two = CommitmentId(256);
        assert_sorted(&[
            commitment_event_key(one, Revision(255), 0),
            commitment_event_key(one, Revision(256), 0),
            commitment_event_key(one, Revision(256), 1),
            commitment_event_key(one, Revision(256), 256),
            commitment_event_key(two, Revision(1), 0),
        ]);
        assert_sorted(&[
            person_booking_key(who, Revision(256), one),
            person_booking_key(who, Revision(255), one),
            person_booking_key(who, Revision(255), two),
            person_booking_key(who, Revision(0), two),
        ]);
        let first = ReferralId(255);
        let second = ReferralId(256);
        assert_sorted(&[
            referral_event_key(first, Revision(255), 1),
            referral_event_key(first, Revision(256), 0),
            referral_event_key(second, Revision(1), 0),
        ]);
        let at = FacilityId(7);
        assert_sorted(&[
            facility_start_key(at, Moment::from_micros(255)),
            facility_booking_key(at, Moment::from_micros(255), two),
            facility_start_key(at, Moment::from_micros(256)),
            facility_booking_key(at, Moment::from_micros(256), one),
        ]);
    }

    #[test]
    fn keys_end_with_their_commitment_id() {
        let id = CommitmentId(0x0102_0304_0506_0708);
        let who = PersonId(NonZeroU128::MAX);
        assert_eq!(parse_commitment_id(&person_booking_key(who, Revision(3), id)), Some(id));
        assert_eq!(
            parse_commitment_id(&facility_booking_key(FacilityId(1), Moment::MAX, id)),
            Some(id)
        );
        assert_eq!(parse_commitment_id(&[1, 2, 3]), None);
        assert!(person_booking_key(who, Revision(3), id).starts_with(&person_prefix(who)));
        let from = facility_booking_key(FacilityId(1), Moment::MAX, id);
        assert!(from.starts_with(&facility_prefix(FacilityId(1))));
    }
}
