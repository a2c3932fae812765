//! Tags a phone or e-mail address that may not be the person's own.
//!
//! The tag is encrypted with the value, so it follows the value through a merge, a key rotation
//! and a restore.

use ledger::View;
use ledger::model::{DetailField, InstitutionCode, Moment, PersonId};
use std::num::NonZeroU128;

/// Precedes an institution's code. No valid phone or e-mail address contains it.
const OUTSIDER_MARK: char = '\0';
/// Precedes a representative's ID, whose 32 digits just fit after the longest e-mail address.
const REPRESENTATIVE_MARK: char = '\x01';

/// Who writes a phone or e-mail address.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct ContactSource {
    /// Whether they may replace it. If so, writing an outsider's value again adopts it.
    pub is_trusted: bool,
    /// The tag of the values that they add.
    pub tag: Option<ContactTag>,
}

impl ContactSource {
    pub const TRUSTED: Self = Self { is_trusted: true, tag: None };
    pub const ADD_ONLY: Self = Self { is_trusted: false, tag: None };
}

/// Whose a phone or e-mail address may be.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ContactTag {
    /// An institution that does not cover the person added it. It may be the clerk's own, so it
    /// gets no messages, and other institutions do not see it.
    Outsider(InstitutionCode),
    /// A representative entered it, verified it or has it too. It counts only while they represent
    /// the person.
    Representative(PersonId),
}

impl ContactTag {
    /// Whether the value is that of a former representative, and so counts as missing.
    pub fn has_lapsed(self, view: &View, person: PersonId, now: Moment) -> bool {
        matches!(self, Self::Representative(id) if view.representation(person, id, now).is_none())
    }
}

/// Returns the plaintext to store for a phone or e-mail address.
pub(super) fn join_tag(text: &str, tag: Option<ContactTag>) -> String {
    match tag {
        Some(ContactTag::Outsider(code)) => format!("{text}{OUTSIDER_MARK}{code}"),
        Some(ContactTag::Representative(id)) => format!("{text}{REPRESENTATIVE_MARK}{:032x}", id.0),
        None => text.to_owned(),
    }
}

/// Splits a stored plaintext into its value and its tag. A verified phone is not an outsider's.
pub(super) fn split_tag<'a>(
    view: &View,
    person: PersonId,
    field: DetailField,
    plaintext: &'a str,
) -> (&'a str, Option<ContactTag>) {
    if let Some((text, digits)) = plaintext.split_once(REPRESENTATIVE_MARK) {
        let id = u128::from_str_radix(digits, 16).ok().and_then(NonZeroU128::new);
        return (text, id.map(PersonId).map(ContactTag::Representative));
    }

    let Some((text, code)) = plaintext.split_once(OUTSIDER_MARK) else { return (plaintext, None) };
    let is_verified = field == DetailField::Phone
        && view.details_record(person).is_some_and(|it| it.phone_verified);
    (text, if is_verified { None } else { InstitutionCode::parse(code).map(ContactTag::Outsider) })
}
