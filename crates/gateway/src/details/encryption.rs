//! Converts between the details in API messages and their encrypted form in the ledger.

use super::contact_source::{ContactSource, ContactTag, join_tag, split_tag};
use super::copy_encryption::{decrypt_tagged_copy, rewrap_copy};
use crate::access::Viewer;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::details;
use api::v1::ErrorReason;
use api::{AGE_YEARS_MAX, FieldError, Problem, v1};
use i18n::t;
use identity::{Binding, Day, Keys};
use ledger::model::{
    Detail, DetailField, Encrypted, InstitutionCode, Moment, PersonId, RepresentationKind,
};
use ledger::operations::RewrapDetail;
use ledger::{Operation, View};
use std::sync::Arc;

/// Validated details that are not encrypted yet. It has no `Debug`, so that it cannot be logged.
#[derive(Clone, Default)]
pub(crate) struct DetailValues(pub Vec<(DetailField, String)>);

impl DetailValues {
    /// Validates the fields that a message sets.
    pub fn parse(input: Option<&v1::PersonDetails>, now: Moment) -> Result<Self, FieldError> {
        let Some(input) = input else { return Ok(Self::default()) };
        let values = DetailField::ALL
            .into_iter()
            .map(|field| parse_field(input, field, now))
            .filter_map(Result::transpose)
            .collect::<Result<_, _>>();
        values.map(Self).map_err(|error| error.within("details"))
    }

    /// Keeps the valid fields of a message and drops the others. Used for sources that cannot be
    /// asked to correct their data.
    pub(crate) fn valid_fields(input: &v1::PersonDetails, now: Moment) -> Self {
        let valid = |field| parse_field(input, field, now).ok().flatten();
        Self(DetailField::ALL.into_iter().filter_map(valid).collect())
    }

    /// Whether no field is set.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn get(&self, field: DetailField) -> Option<&str> {
        self.0.iter().find(|(other, _)| *other == field).map(|(_, text)| text.as_str())
    }

    /// Encrypts the values for a person. A value that equals the stored one keeps its ciphertext,
    /// even after a merge or a key rotation, so that the ledger sees that it has not changed.
    pub(crate) fn encrypt(
        &self,
        keys: &Keys,
        view: &View,
        person: PersonId,
        source: ContactSource,
        now: Moment,
    ) -> Vec<Detail> {
        let encrypt = |(field, text): &(DetailField, String)| {
            let is_same = decrypt_plaintext(keys, view, person, *field).is_some_and(|plaintext| {
                let (stored, tag) = split_tag(view, person, *field, &plaintext);
                let is_adopted = source.is_trusted && matches!(tag, Some(ContactTag::Outsider(_)));
                let has_lapsed = tag.is_some_and(|tag| tag.has_lapsed(view, person, now));
                stored == text.as_str() && !is_adopted && !has_lapsed
            });
            let value = if is_same {
                view.details(person).and_then(|details| details.get(*field))
            } else if DetailField::CONTACTS.contains(field) {
                let tag = source.tag.or_else(|| guardian_with(keys, view, person, *field, text));
                keys.encrypt(Binding::Detail(person, *field), join_tag(text, tag).as_bytes())
            } else {
                keys.encrypt(Binding::Detail(person, *field), text.as_bytes())
            };
            Detail { field: *field, value: value.expect("a validated detail fits in the ledger") }
        };
        self.0.iter().map(encrypt).collect()
    }
}

fn parse_field(
    input: &v1::PersonDetails,
    field: DetailField,
    now: Moment,
) -> Result<Option<(DetailField, String)>, FieldError> {
    let Some(text) = details::canonical(input, field)? else { return Ok(None) };
    if field == DetailField::BirthDate && age_years(&text, now).is_none() {
        let problem = t!("details-invalid-birth-date", max = AGE_YEARS_MAX);
        return Err(FieldError::new(details::field_name(field), Problem::MalformedValue(problem)));
    }
    Ok(Some((field, text)))
}

/// Returns the age in whole years, or `None` if the date is malformed or in the future, or the age
/// exceeds `AGE_YEARS_MAX`.
pub(crate) fn age_years(birth_date: &str, now: Moment) -> Option<u32> {
    Day::parse(birth_date)?.age_at(now).filter(|years| *years <= AGE_YEARS_MAX)
}

impl GatewayState {
    /// Returns the keys that encrypt details.
    pub(crate) fn details_keys(&self) -> Result<Arc<Keys>, ApiError> {
        Ok(self.settings.identity_keys.get().ok_or(ErrorReason::IdentityKeysMissing)?)
    }
}

/// Decrypts one field of a person's details.
pub(crate) fn decrypt_field(
    keys: &Keys,
    view: &View,
    person: PersonId,
    field: DetailField,
) -> Option<String> {
    let plaintext = decrypt_plaintext(keys, view, person, field)?;
    Some(split_tag(view, person, field, &plaintext).0.to_owned())
}

/// Returns the tag of a person's stored phone or e-mail address.
pub(super) fn stored_tag(
    keys: &Keys,
    view: &View,
    person: PersonId,
    field: DetailField,
) -> Option<ContactTag> {
    split_tag(view, person, field, &decrypt_plaintext(keys, view, person, field)?).1
}

/// Returns the representative whose phone is stored as the person's.
pub(crate) fn phone_owner(keys: &Keys, view: &View, person: PersonId) -> Option<PersonId> {
    match stored_tag(keys, view, person, DetailField::Phone)? {
        ContactTag::Representative(owner) => Some(owner),
        ContactTag::Outsider(_) => None,
    }
}

/// Whether a field holds a former representative's contact.
pub(super) fn has_lapsed(
    keys: &Keys,
    view: &View,
    person: PersonId,
    field: DetailField,
    now: Moment,
) -> bool {
    stored_tag(keys, view, person, field).is_some_and(|tag| tag.has_lapsed(view, person, now))
}

/// Returns the tag of the person's parent or guardian whose own phone or e-mail address is `text`.
pub(super) fn guardian_with(
    keys: &Keys,
    view: &View,
    person: PersonId,
    field: DetailField,
    text: &str,
) -> Option<ContactTag> {
    let owner = view.representatives(person, view.moment()).into_iter().find(|entry| {
        entry.kind != RepresentationKind::Helper
            && decrypt_field(keys, view, entry.representative, field).as_deref() == Some(text)
    });
    owner.map(|entry| ContactTag::Representative(entry.representative))
}

/// Returns the operation that changes only the tag of a stored contact, unless it has that tag.
pub(super) fn retag(
    keys: &Keys,
    view: &View,
    person: PersonId,
    field: DetailField,
    tag: Option<ContactTag>,
) -> Option<RewrapDetail> {
    let plaintext = decrypt_plaintext(keys, view, person, field)?;
    let (text, former) = split_tag(view, person, field, &plaintext);
    if former == tag {
        return None;
    }

    let old = Detail { field, value: view.details(person)?.get(field)? };
    let new = keys.encrypt(Binding::Detail(person, field), join_tag(text, tag).as_bytes())?;
    Some(RewrapDetail { person, old, new })
}

/// Decrypts one field with its tag. A value inherited from a merged duplicate record was encrypted
/// for that record's person ID.
fn decrypt_plaintext(
    keys: &Keys,
    view: &View,
    person: PersonId,
    field: DetailField,
) -> Option<String> {
    if !view.has_detail(person, field) {
        return None;
    }
    decrypt_value(keys, view, person, field, &view.details(person)?.get(field)?)
}

/// As [`decrypt_plaintext`], for a value that the field has or had.
pub(super) fn decrypt_value(
    keys: &Keys,
    view: &View,
    person: PersonId,
    field: DetailField,
    value: &Encrypted,
) -> Option<String> {
    let mut ids = view.ids_of(person).into_iter();
    let plaintext = ids.find_map(|id| keys.decrypt(Binding::Detail(id, field), value));
    String::from_utf8(plaintext.or_else(|| report_unreadable(value))?).ok()
}

/// Whether two values are both known, and unequal.
pub(super) fn differ(one: &str, other: &str) -> bool {
    !one.is_empty() && !other.is_empty() && one != other
}

/// Sets those of `fields` that `target` lacks from `source`.
pub(crate) fn fill(
    target: &mut v1::PersonDetails,
    source: &v1::PersonDetails,
    fields: &[DetailField],
) {
    for &field in fields {
        if details::text(target, field).is_empty() {
            details::set_text(target, field, details::text(source, field).to_owned());
        }
    }
}

pub(super) fn report_unreadable(value: &Encrypted) -> Option<Vec<u8>> {
    let key_version = value.key_version();
    tracing::error!(key_version, "cannot decrypt patient details: identity key missing or changed");
    None
}

/// Decrypts a person's details. The caller must check access and audit the read.
pub(crate) fn stored_details(
    gateway: &GatewayState,
    view: &View,
    person: PersonId,
) -> Option<v1::PersonDetails> {
    decrypt_details(gateway, view, person, |_| true)
}

/// As [`stored_details`], without the contacts that an outside institution added.
pub(crate) fn details_for_messages(
    gateway: &GatewayState,
    view: &View,
    person: PersonId,
    now: Moment,
) -> Option<v1::PersonDetails> {
    decrypt_details(gateway, view, person, |tag| view.may_vouch_for(tag, person, now))
}

/// As [`stored_details`], but an outside institution's contacts are shown only to it and to the
/// person. Other staff would call that number, or confirm it unawares by saving a form.
pub(super) fn details_for_viewer(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
) -> Option<v1::PersonDetails> {
    decrypt_details(gateway, viewer.view, person, |tag| {
        viewer.vouching_institution().is_none_or(|own| own == tag)
            || viewer.view.may_vouch_for(tag, person, viewer.now)
    })
}

fn decrypt_details(
    gateway: &GatewayState,
    view: &View,
    person: PersonId,
    accepts_tag: impl Fn(InstitutionCode) -> bool,
) -> Option<v1::PersonDetails> {
    let stored = view.details(person)?;
    let keys = gateway.details_keys().ok()?;
    let mut message = v1::PersonDetails::default();
    for Detail { field, value } in stored.fields.iter() {
        // `decrypt_value` reports a failure to the operators. The other fields are still of use.
        let Some(plaintext) = decrypt_value(&keys, view, person, field, &value) else { continue };
        let (text, tag) = split_tag(view, person, field, &plaintext);
        let counts = tag.is_none_or(|tag| match tag {
            ContactTag::Outsider(code) => accepts_tag(code),
            ContactTag::Representative(_) => !tag.has_lapsed(view, person, gateway.now(view)),
        });
        if counts {
            details::set_text(&mut message, field, text.to_owned());
        }
    }
    if !message.phone.is_empty()
        && let Some(attestation) = view.phone_attestation(person, gateway.now(view))
    {
        message.phone_verified = true;
        message.sign_in_limited = !attestation.proves_identity;
    }
    Some(message)
}

/// Returns the operations that re-encrypt a person's details from older keys to the current key.
pub(crate) fn rewrap_operations(keys: &Keys, view: &View, person: PersonId) -> Vec<Operation> {
    let Some(stored) = view.details(person) else { return Vec::new() };
    let fields = stored.fields.iter();
    let outdated = fields.filter(|detail| detail.value.key_version() < keys.current_version());
    let rewrap = |old: Detail| {
        let text = decrypt_value(keys, view, person, old.field, &old.value)?;
        let new = keys.encrypt(Binding::Detail(person, old.field), text.as_bytes())?;
        Some(Operation::RewrapDetail(RewrapDetail { person, old, new }))
    };

    let copies = stored.copies().filter(|value| value.key_version() < keys.current_version());
    let renew_copy = |value: &Encrypted| {
        Some(rewrap_copy(keys, person, value, &decrypt_tagged_copy(keys, view, person, value)?))
    };
    outdated.filter_map(rewrap).chain(copies.filter_map(renew_copy)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn age_counts_completed_years() {
        // Noon on 2026-04-13 in Mexico City.
        let now = Moment::from_seconds(1_776_103_200);
        let dates =
            ["1956-04-13", "1956-04-14", "2026-04-13", "2026-04-14", "1890-01-01", "1990-02-30"];
        assert_eq!(
            dates.map(|date| age_years(date, now)),
            [Some(70), Some(69), Some(0), None, None, None]
        );
    }
}
