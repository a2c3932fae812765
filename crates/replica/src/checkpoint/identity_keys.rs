//! Compares a node's identity keys with the keys that generated the link tokens (pseudonymous
//! identifiers) of the people in a ledger.
//!
//! A token stores the version of its key but not the key, so the comparison uses key fingerprints
//! that were recorded with the data. Only key versions that a registered person still depends on
//! matter: keys may be added, and a key may be retired once every person has a token from a newer
//! one. Patient details and case summaries depend on the key that encrypted them.

use ledger::View;
use ledger::model::{Link, Merge};
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU8;

/// A fingerprint of each identity key, by version.
pub type Fingerprints = BTreeMap<u32, u64>;

/// The result of checking a set of keys against the people in a ledger.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeyCheckResult {
    /// A key version that some person's token uses, and for which the key being checked differs
    /// from the key recorded with the data. The scan stops at the first such version.
    pub mismatched_version: Option<u32>,
    /// Set if some people have no token for any of the keys being checked, or have details or a
    /// summary that those keys cannot decrypt. Holds one key version that these people need, and
    /// the number of such people.
    pub missing: Option<(u32, u64)>,
    /// Whether any person has a token whose key version is among the keys being checked.
    pub any_key_in_use: bool,
    /// Whether some person has tokens for the keys being checked, but no fingerprint was recorded
    /// for any of those key versions, so the keys cannot be verified.
    pub unverified: bool,
}

/// Compares the fingerprints of the `given` identity keys with those `recorded` with the data, for
/// the key versions that people's tokens use. Scans every person in the ledger.
#[must_use]
pub fn compare_fingerprints(
    view: &View,
    recorded: &Fingerprints,
    given: &Fingerprints,
) -> KeyCheckResult {
    let differs = |version: &u32| {
        recorded.get(version).zip(given.get(version)).is_some_and(|(old, new)| old != new)
    };
    // A key version is retired if the data records a fingerprint for a newer version but not for
    // this one. The cluster had already dropped that key, so nothing more is lost if `given` lacks
    // it.
    let was_retired = |version: &u32| {
        !recorded.contains_key(version) && recorded.keys().any(|newer| newer > version)
    };
    let mut fit = KeyCheckResult::default();
    for (_, person) in view.people_from(0) {
        let versions = || person.links().map(|link| u32::from(link.version.get()));
        if let Some(version) = versions().find(differs) {
            return KeyCheckResult { mismatched_version: Some(version), ..fit };
        }
        let present = || versions().filter(|version| given.contains_key(version));
        if present().next().is_some() {
            fit.any_key_in_use = true;
            fit.unverified |= !present().any(|version| recorded.contains_key(&version));
        } else if let Some(version) = versions().filter(|version| !was_retired(version)).max() {
            fit.missing.get_or_insert((version, 0)).1 += 1;
        }
    }
    let details = view.all_details_records().flat_map(|(person, _)| {
        view.details_key_versions(person).into_iter().map(move |version| (Some(person), version))
    });
    let summaries = view.all_case_summaries().map(|(_, it)| (it.person, it.value.key_version()));
    let mut unreadable = BTreeMap::new();
    let values = details.chain(summaries);
    let notes = view.all_referral_notes().map(|(person, note)| (person, note.key_version()));
    let files = view
        .attachments()
        .iter()
        .filter_map(|(_, it)| Some((Some(it.person), it.file.as_ref()?.key.key_version())));
    for (person, version) in values.chain(notes).chain(files) {
        let version = u32::from(version);
        if differs(&version) {
            return KeyCheckResult { mismatched_version: Some(version), ..fit };
        }
        if !given.contains_key(&version) && !was_retired(&version) {
            unreadable.insert(person, version);
        }
    }
    let unreadable = unreadable.values().next().map(|version| (*version, unreadable.len() as u64));
    KeyCheckResult { missing: fit.missing.or(unreadable), ..fit }
}

/// Counts of the records that need one version of the identity keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct KeyDependents {
    /// The number of people with an identifier token or encrypted detail made with this key
    /// version. People who also have a newer token still count, because that token may be for
    /// another of their identifiers. So does each phone that has opted out of messages, and each
    /// attached file.
    pub people: u64,
    /// The case summaries and referral notes encrypted with this version.
    pub case_summaries: u64,
}

/// Counts the people and case summaries that need each version of the identity keys. Scans every
/// person in the ledger.
#[must_use]
pub fn count_dependents(view: &View) -> BTreeMap<u8, KeyDependents> {
    let mut counts: BTreeMap<u8, KeyDependents> = BTreeMap::new();
    for (id, person) in view.people_from(0) {
        let tokens = person.links().map(|link| link.version.get());
        let details = view.details_key_versions(id).into_iter();
        let remembered = person.merge().into_iter().flat_map(Merge::values);
        let details = details.chain(remembered.map(|value| value.key_version()));
        for version in tokens.chain(details).collect::<BTreeSet<u8>>() {
            counts.entry(version).or_default().people += 1;
        }
    }
    for file in view.attachments().iter().filter_map(|(_, it)| it.file.as_ref()) {
        counts.entry(file.key.key_version()).or_default().people += 1;
    }
    for (_, note) in view.all_referral_notes() {
        counts.entry(note.key_version()).or_default().case_summaries += 1;
    }
    for phone in view.opt_outs() {
        counts.entry(phone.key_version()).or_default().people += 1;
    }
    for (_, summary) in view.all_case_summaries() {
        counts.entry(summary.value.key_version()).or_default().case_summaries += 1;
    }
    counts
}

/// Returns whether a token, made with the key of this version, belongs to a registered person.
#[must_use]
pub fn is_registered(view: &View, version: u8, token: [u8; 16]) -> bool {
    let link = NonZeroU8::new(version).map(|version| Link { version, token });
    link.is_some_and(|link| view.find_person(&link).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::SyntheticCountry;
    use ledger::model::{PersonId, PersonStatus};
    use ledger::operations::{LinkPerson, RegisterPerson};
    use ledger::{Operation, Outcome};
    use std::num::NonZeroU128;

    /// Returns a ledger with one person for each list in `versions`. The person has a link token
    /// for each key version in that list.
    fn people(versions: &[&[u8]]) -> View {
        let mut country = SyntheticCountry::new(1);
        for (number, versions) in (1..).zip(versions) {
            let person = PersonId(NonZeroU128::new(u128::from(number) << 64).unwrap());
            let mut links = versions.iter().map(|&version| Link {
                version: NonZeroU8::new(version).unwrap(),
                token: [16 * version + number; 16],
            });
            let status = PersonStatus::Registered;
            let link = links.next();
            let register = Operation::RegisterPerson(RegisterPerson { person, status, link });
            let more = links.map(|link| Operation::LinkPerson(LinkPerson::new(person, link)));
            for applied in country.apply_operations([register].into_iter().chain(more)) {
                assert!(matches!(applied.outcome, Outcome::Done(_)), "{applied:?}");
            }
        }
        country.ledger
    }

    #[track_caller]
    fn check_keys(
        versions: &[&[u8]],
        recorded: &[(u32, u64)],
        given: &[(u32, u64)],
    ) -> KeyCheckResult {
        let [recorded, given] = [recorded, given].map(|keys| keys.iter().copied().collect());
        compare_fingerprints(&people(versions), &recorded, &given)
    }

    const KEYS_MATCH: KeyCheckResult = KeyCheckResult {
        mismatched_version: None,
        missing: None,
        any_key_in_use: true,
        unverified: false,
    };
    const KEY_V1: (u32, u64) = (1, 11);
    const KEY_V2: (u32, u64) = (2, 22);

    #[test]
    fn mismatched_key_matters_only_if_its_version_is_in_use() {
        assert_eq!(check_keys(&[&[1]], &[KEY_V1], &[(1, 99)]).mismatched_version, Some(1));
        assert_eq!(check_keys(&[&[1]], &[KEY_V1, KEY_V2], &[KEY_V1, (2, 99)]), KEYS_MATCH);
        assert_eq!(check_keys(&[], &[KEY_V1], &[(1, 99)]), KeyCheckResult::default());
    }

    #[test]
    fn key_rotation_is_accepted_if_every_person_keeps_a_key() {
        assert_eq!(
            check_keys(&[&[1]], &[KEY_V1], &[KEY_V1, KEY_V2]),
            KEYS_MATCH,
            "a key was added"
        );
        assert_eq!(
            check_keys(&[&[1, 2], &[2]], &[KEY_V1, KEY_V2], &[KEY_V2]),
            KEYS_MATCH,
            "all were renewed"
        );
        assert_eq!(
            check_keys(&[&[1], &[2]], &[KEY_V2], &[KEY_V2]),
            KEYS_MATCH,
            "retired before the backup"
        );
        assert_eq!(
            check_keys(&[&[1], &[1], &[2]], &[KEY_V1, KEY_V2], &[KEY_V2]).missing,
            Some((1, 2))
        );
        assert_eq!(
            check_keys(&[&[2]], &[KEY_V1], &[KEY_V1]).missing,
            Some((2, 1)),
            "another node had key 2"
        );
    }

    #[test]
    fn person_depends_on_every_version_of_their_tokens() {
        let counts: Vec<_> = count_dependents(&people(&[&[1], &[1, 2], &[2], &[2]]))
            .iter()
            .map(|(version, all)| (*version, all.people))
            .collect();
        assert_eq!(counts, [(1, 2), (2, 3)]);
    }

    #[test]
    fn keys_are_unverified_without_recorded_fingerprints() {
        assert_eq!(
            check_keys(&[&[1]], &[], &[KEY_V1]),
            KeyCheckResult { unverified: true, ..KEYS_MATCH }
        );
        let missing = KeyCheckResult { missing: Some((1, 1)), ..KeyCheckResult::default() };
        assert_eq!(check_keys(&[&[1]], &[], &[KEY_V2]), missing);
    }
}
