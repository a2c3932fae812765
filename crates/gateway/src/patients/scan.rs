//! Finds the people whose encrypted details may match, and decrypts few of the others. It checks no
//! access, so its callers match again on what the viewer sees.
//!
//! There is no index of names, because names are stored only encrypted. A search scans one
//! facility's patients instead, and uses a Bloom filter of each value to skip most decryptions.

use super::query::{PHONE_DIGITS_MIN, numbers, suffix};
use crate::blocking::run_blocking;
use crate::details::copy_encryption::decrypt_copy;
use crate::details::encryption::decrypt_field;
use crate::limits::{PEOPLE_PER_SCAN_THREAD, SCAN_THREADS_MAX};
use crate::state::GatewayState;
use crate::state::signatures;
use crate::state::signatures::{Signatures, Table};
use api::Order as _;
use api::convert::details;
use api::v1;
use identity::Keys;
use ledger::View;
use ledger::model::{DetailField, FacilityId, PersonId};
use matching::{Closeness, Depth, Name, NameQuery, Signature};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::{panic, thread};

/// One thing to look for.
#[derive(Clone)]
pub(crate) enum Probe {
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

/// Which of a facility's patients a scan covers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extent {
    /// All of them, so that their signatures can replace the cached ones.
    Roster,
    Part,
}

/// The result of a scan.
#[derive(Default)]
pub(crate) struct Scanned {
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

    /// Returns the number of the kind of value that it reads.
    fn kind(&self) -> u8 {
        self.field().map_or(0, |field| field as u8)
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
    facility: FacilityId,
    extent: Extent,
    probes: Vec<Probe>,
    limit: Depth,
    people: impl FnOnce(&View) -> Vec<PersonId> + Send + 'static,
) -> Scanned {
    let Ok(keys) = gateway.details_keys() else { return Scanned::default() };
    let signatures = Arc::clone(&gateway.signatures);
    let view = Arc::clone(view);
    run_blocking(move || {
        let kinds = probes.iter().map(Probe::kind);
        let tables = kinds.map(|kind| (kind, signatures.get((facility, kind)))).collect();
        let probes = probes.iter().map(|probe| (probe, probe.own_signature())).collect();
        let scan = Scan { keys: &keys, view: &view, tables, probes, limit };

        let mut findings = scan.run(&people(&view));
        if extent == Extent::Roster {
            findings.update_cache(&signatures, facility, view.details_count());
        }
        findings.ranked.order_by(Ord::cmp);
        let found = findings.ranked.into_iter().map(|(_, person)| person).collect();
        Scanned { found, deferred: findings.deferred }
    })
    .await
}

struct Scan<'a> {
    keys: &'a Keys,
    view: &'a View,
    /// The cached signatures of each kind that a probe reads.
    tables: BTreeMap<u8, Arc<Table>>,
    probes: Vec<(&'a Probe, Signature)>,
    limit: Depth,
}

#[derive(Default)]
struct Findings {
    ranked: Vec<(Rank, PersonId)>,
    deferred: Vec<(Depth, PersonId)>,
    /// The signatures that were used, by kind.
    used: BTreeMap<u8, Vec<(u64, Signature)>>,
    has_new_signatures: bool,
    /// The least depth of the current person's names that were beyond the limit.
    depth_needed: Option<Depth>,
}

impl Findings {
    fn append(&mut self, later: Self) {
        self.ranked.extend(later.ranked);
        self.deferred.extend(later.deferred);
        self.has_new_signatures |= later.has_new_signatures;
        for (kind, used) in later.used {
            self.used.entry(kind).or_default().extend(used);
        }
    }

    /// Caches the signatures that were used, which also drops the outdated ones.
    fn update_cache(&mut self, signatures: &Signatures, facility: FacilityId, people: u64) {
        if self.has_new_signatures {
            for (kind, used) in std::mem::take(&mut self.used) {
                signatures.put((facility, kind), Table::new(used), people);
            }
        }
    }
}

impl Scan<'_> {
    /// Scans people. Without cached signatures it reads all their values, so it uses several
    /// threads for a large facility.
    fn run(&self, people: &[PersonId]) -> Findings {
        let is_cold = self.tables.values().any(|table| table.len() == 0);
        let threads = (people.len() / PEOPLE_PER_SCAN_THREAD).min(SCAN_THREADS_MAX);
        if !is_cold || threads < 2 {
            return self.scan_people(people);
        }

        thread::scope(|scope| {
            let parts = people.chunks(people.len().div_ceil(threads));
            let scans: Vec<_> = parts.map(|part| scope.spawn(|| self.scan_people(part))).collect();
            let mut findings = Findings::default();
            for scan in scans {
                findings.append(scan.join().unwrap_or_else(|it| panic::resume_unwind(it)));
            }
            findings
        })
    }

    fn scan_people(&self, people: &[PersonId]) -> Findings {
        let mut findings = Findings::default();
        for &person in people {
            let rank = self.rank_person(person, &mut findings);
            match (rank, findings.depth_needed.take()) {
                (Some(rank), _) => findings.ranked.push((rank, person)),
                (None, Some(depth)) => findings.deferred.push((depth, person)),
                (None, None) => {}
            }
        }
        findings
    }

    fn rank_person(&self, person: PersonId, findings: &mut Findings) -> Option<Rank> {
        let Self { keys, view, .. } = *self;
        let stored = view.details_of_current(person)?;

        let mut ranks = Vec::new();
        for &probe in &self.probes {
            if let Some(field) = probe.0.field()
                && stored.has(field)
            {
                let decrypt = || {
                    let mut own = v1::PersonDetails::default();
                    details::set_text(&mut own, field, decrypt_field(keys, view, person, field)?);
                    Some(own)
                };
                ranks.extend(self.rank_value(probe, stored.fields().hash, findings, decrypt));
            }
            for copy in stored.copies() {
                let Some(key) = signatures::copy_key(copy) else { continue };
                let decrypt = || decrypt_copy(keys, view, person, copy);
                ranks.extend(self.rank_value(probe, key, findings, decrypt));
            }
        }
        ranks.into_iter().min()
    }

    fn rank_value(
        &self,
        (probe, wanted): (&Probe, Signature),
        key: u64,
        findings: &mut Findings,
        decrypt: impl Fn() -> Option<v1::PersonDetails>,
    ) -> Option<Rank> {
        let mut decrypted = None;
        let signature = match self.tables[&probe.kind()].get(key) {
            Some(signature) => signature,
            None => {
                let signature = probe.signature_of(decrypted.insert(decrypt()?));
                findings.has_new_signatures = true;
                signature
            }
        };
        findings.used.entry(probe.kind()).or_default().push((key, signature));

        let depth = match probe {
            Probe::Name(query) => query.may_match(signature)?,
            _ => wanted.may_be_in(signature).then_some(Depth::Exact)?,
        };
        if depth > self.limit {
            let least = findings.depth_needed.map_or(depth, |least| least.min(depth));
            findings.depth_needed = Some(least);
            return None;
        }
        probe.rank(&decrypted.or_else(decrypt)?)
    }
}
