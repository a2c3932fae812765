//! Finds the people whose encrypted details may match, and decrypts few of the others. It checks no
//! access, so its callers match again on what the viewer sees.

use super::query::{PHONE_DIGITS_MIN, numbers, suffix};
use crate::blocking::run_blocking;
use crate::services::details::copy_encryption::decrypt_copy;
use crate::services::details::encryption::decrypt_field;
use crate::signatures::{self, SignatureMap, Signatures};
use crate::state::GatewayState;
use api::Order as _;
use api::convert::details;
use api::v1;
use identity::Keys;
use ledger::View;
use ledger::model::{DetailField, PersonId};
use matching::{Closeness, Depth, Name, NameQuery, Signature};
use std::sync::Arc;

/// One thing to look for.
#[derive(Clone)]
pub(super) enum Probe {
    Name(NameQuery),
    /// The end of a date.
    BirthDate(String),
    /// The end of a phone.
    Phone(String),
    /// A chart number or an NSS, which only a facility's registration has.
    Number(String),
}

/// A value's distance from a probe, and the words of a name.
pub(super) type Rank = ((Closeness, usize), Vec<String>);

/// The result of a scan.
#[derive(Default)]
pub(super) struct Scanned {
    /// The people who match a probe, the closest first.
    pub found: Vec<PersonId>,
    /// Those whose names could only match at a greater depth, and were not decrypted.
    pub deferred: Vec<(Depth, PersonId)>,
}

impl Probe {
    const fn field(&self) -> Option<DetailField> {
        match self {
            Self::Name(_) => Some(DetailField::FullName),
            Self::BirthDate(_) => Some(DetailField::BirthDate),
            Self::Phone(_) => Some(DetailField::Phone),
            Self::Number(_) => None,
        }
    }

    /// Returns the signature of the value that this probe reads. That of a date or phone covers its
    /// end, which every way of typing it has.
    fn signature_of(&self, stored: &v1::PersonDetails) -> Signature {
        match self {
            Self::Name(_) => Signature::of_name(&Name::new(&stored.full_name)),
            Self::BirthDate(_) => end_signature(&stored.birth_date),
            Self::Phone(_) => end_signature(&stored.phone),
            Self::Number(_) => Signature::of_values(numbers(stored)),
        }
    }

    fn own_signature(&self) -> Signature {
        match self {
            Self::Name(_) => Signature::default(),
            Self::BirthDate(text) | Self::Phone(text) => end_signature(text),
            Self::Number(number) => Signature::of_values([number]),
        }
    }

    fn rank(&self, stored: &v1::PersonDetails) -> Option<Rank> {
        let matches = match self {
            Self::Name(query) => {
                let name = Name::new(&stored.full_name);
                return Some((query.distance(&name)?, name.sort_key()));
            }
            Self::BirthDate(date) => stored.birth_date.ends_with(date),
            Self::Phone(phone) => stored.phone.ends_with(phone),
            Self::Number(number) => numbers(stored).contains(number),
        };
        matches.then(|| ((Closeness::Close, 0), Vec::new()))
    }
}

fn end_signature(text: &str) -> Signature {
    Signature::of_values([suffix(text, PHONE_DIGITS_MIN)])
}

/// Looks for any of the probes in people's own details and in the facilities' copies. It decrypts
/// the names that can be within `limit`. `people` returns current IDs.
pub(super) async fn run(
    gateway: &GatewayState,
    view: &Arc<View>,
    probes: Vec<Probe>,
    limit: Depth,
    people: impl FnOnce(&View) -> Vec<PersonId> + Send + 'static,
) -> Scanned {
    let Ok(keys) = gateway.details_keys() else { return Scanned::default() };
    let signatures = Arc::clone(&gateway.signatures);
    let view = Arc::clone(view);
    run_blocking(move || scan(&keys, &signatures, &view, people(&view), &probes, limit)).await
}

fn scan(
    keys: &Keys,
    signatures: &Signatures,
    view: &View,
    people: Vec<PersonId>,
    probes: &[Probe],
    limit: Depth,
) -> Scanned {
    let cache = signatures.read();
    let mut scan =
        Scan { keys, view, cache: &cache, limit, new_signatures: Vec::new(), depth_needed: None };
    let probes: Vec<_> = probes.iter().map(|probe| (probe, probe.own_signature())).collect();

    let mut ranked = Vec::new();
    let mut deferred = Vec::new();
    for person in people {
        scan.depth_needed = None;
        match scan.rank_person(person, &probes) {
            Some(rank) => ranked.push((rank, person)),
            None => deferred.extend(scan.depth_needed.map(|depth| (depth, person))),
        }
    }

    let new_signatures = scan.new_signatures;
    drop(cache);
    signatures.extend(new_signatures);
    ranked.order_by(Ord::cmp);
    Scanned { found: ranked.into_iter().map(|(_, person)| person).collect(), deferred }
}

struct Scan<'a> {
    keys: &'a Keys,
    view: &'a View,
    cache: &'a SignatureMap,
    limit: Depth,
    new_signatures: Vec<(u64, Signature)>,
    /// The least depth of the current person's names that were beyond the limit.
    depth_needed: Option<Depth>,
}

impl Scan<'_> {
    fn rank_person(&mut self, person: PersonId, probes: &[(&Probe, Signature)]) -> Option<Rank> {
        let Self { keys, view, .. } = *self;
        let stored = view.details(person)?;

        let mut ranks = Vec::new();
        for &(probe, signature) in probes {
            if let Some(field) = probe.field()
                && let Some(value) = stored.ciphertext(field)
            {
                ranks.extend(self.rank_value(probe, signature, value, || {
                    let mut own = v1::PersonDetails::default();
                    details::set_text(&mut own, field, decrypt_field(keys, view, person, field)?);
                    Some(own)
                }));
            }
            for copy in stored.copies() {
                let decrypt = || decrypt_copy(keys, view, person, copy);
                ranks.extend(self.rank_value(probe, signature, copy.bytes(), decrypt));
            }
        }
        ranks.into_iter().min()
    }

    fn rank_value(
        &mut self,
        probe: &Probe,
        wanted: Signature,
        ciphertext: &[u8],
        decrypt: impl Fn() -> Option<v1::PersonDetails>,
    ) -> Option<Rank> {
        let key = signatures::key(ciphertext, probe.field().map_or(0, |field| field as u8))?;
        let mut decrypted = None;
        let signature = match self.cache.get(&key) {
            Some(signature) => *signature,
            None => {
                let signature = probe.signature_of(decrypted.insert(decrypt()?));
                self.new_signatures.push((key, signature));
                signature
            }
        };

        let depth = match probe {
            Probe::Name(query) => query.may_match(signature)?,
            _ => wanted.may_be_in(signature).then_some(Depth::Exact)?,
        };
        if depth > self.limit {
            self.depth_needed = Some(self.depth_needed.map_or(depth, |least| least.min(depth)));
            return None;
        }
        probe.rank(&decrypted.or_else(decrypt)?)
    }
}
