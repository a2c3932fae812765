//! Encrypts a facility's copy of a patient's details. Its phone is tagged like the patient's own,
//! so a guardian's number counts only while they are the guardian.

use super::contact_source::{ContactTag, join_tag, split_tag};
use super::encryption::{guardian_with, report_unreadable};
use api::v1;
use identity::{Binding, Keys};
use ledger::model::{Detail, DetailField, Encrypted, FacilityId, PersonId};
use ledger::operations::RewrapDetail;
use ledger::{Operation, View};
use prost::Message;

/// Decrypts a copy, without a former representative's phone.
pub(crate) fn decrypt_copy(
    keys: &Keys,
    view: &View,
    person: PersonId,
    value: &Encrypted,
) -> Option<v1::PersonDetails> {
    let mut copy = decrypt_tagged_copy(keys, view, person, value)?;
    let (phone, tag) = split_tag(view, person, DetailField::Phone, &copy.phone);

    let has_lapsed = tag.is_some_and(|tag| tag.has_lapsed(view, person, view.moment()));
    copy.phone = if has_lapsed { String::new() } else { phone.to_owned() };
    Some(copy)
}

/// Decrypts a copy, with the tag in its phone.
pub(super) fn decrypt_tagged_copy(
    keys: &Keys,
    view: &View,
    person: PersonId,
    value: &Encrypted,
) -> Option<v1::PersonDetails> {
    let mut ids = view.ids_of(person).into_iter();
    let plaintext = ids.find_map(|id| keys.decrypt(Binding::Registration(id), value));
    v1::PersonDetails::decode(&*plaintext.or_else(|| report_unreadable(value))?).ok()
}

/// Encrypts a facility's new copy. A phone that its current copy has keeps its tag, so that
/// importing an old sheet again does not bring a former guardian back.
pub(crate) fn encrypt_copy(
    keys: &Keys,
    view: &View,
    person: PersonId,
    facility: FacilityId,
    copy: &v1::PersonDetails,
) -> Encrypted {
    let value = view.registrations_at(person, facility).find_map(|it| it.copy);
    let current = value.and_then(|value| decrypt_tagged_copy(keys, view, person, &value));
    let tag = current.and_then(|current| {
        let (phone, tag) = split_tag(view, person, DetailField::Phone, &current.phone);
        tag.filter(|_| phone == copy.phone)
    });

    let tag = tag.or_else(|| guardian_tag(keys, view, person, &copy.phone));
    encrypt(keys, person, &v1::PersonDetails { phone: join_tag(&copy.phone, tag), ..copy.clone() })
}

fn guardian_tag(keys: &Keys, view: &View, person: PersonId, phone: &str) -> Option<ContactTag> {
    guardian_with(keys, view, person, DetailField::Phone, phone)
}

/// Returns the operations that tag the copies' phones that are a parent's or guardian's.
pub(super) fn tag_copies(keys: &Keys, view: &View, person: PersonId) -> Vec<Operation> {
    let values = view.details_record(person).into_iter().flat_map(|details| details.copies());
    let operations = values.filter_map(|value| {
        let mut copy = decrypt_tagged_copy(keys, view, person, value)?;
        copy.phone = join_tag(&copy.phone, Some(guardian_tag(keys, view, person, &copy.phone)?));
        Some(rewrap_copy(keys, person, value, &copy))
    });
    operations.collect()
}

/// Returns the operation that replaces a stored copy, unless it has changed meanwhile.
pub(super) fn rewrap_copy(
    keys: &Keys,
    person: PersonId,
    value: &Encrypted,
    tagged: &v1::PersonDetails,
) -> Operation {
    let old = Detail { field: DetailField::FullName, value: value.clone() };
    Operation::RewrapDetail(RewrapDetail { person, old, new: encrypt(keys, person, tagged) })
}

fn encrypt(keys: &Keys, person: PersonId, tagged: &v1::PersonDetails) -> Encrypted {
    let value = keys.encrypt(Binding::Registration(person), &tagged.encode_to_vec());
    value.expect("a validated registration fits in the ledger")
}
