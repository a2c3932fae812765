//! Personal identifiers of fictitious people, and a scanner that finds them in any bytes.

use identity::{Curp, Nss};
use std::fs;
use std::path::Path;

/// The surname of all test people, chosen not to occur in the binary, its libraries or its files.
const SURNAME: &str = "Tecuanhuehuetzin";

/// A fictitious person with every kind of identifier that must never get past the gateway.
#[derive(Clone, Debug)]
pub struct TestPerson {
    /// Their CURP.
    pub curp: String,
    /// Their social security number.
    pub nss: String,
    /// Their full name.
    pub name: String,
    /// A fingerprint template (ISO/IEC 19794-2): a header and minutiae.
    pub fingerprint: Vec<u8>,
}

impl TestPerson {
    /// Creates a test person. Each `number` below 1,000 gives a different person.
    pub fn new(number: usize) -> Self {
        let scrambled = |offset: usize| (number * 131 + offset * 29 + offset * offset * 7) as u8;
        let minutiae = (0..48).map(scrambled);
        Self {
            curp: curp(number),
            nss: nss(number),
            name: format!("Citlalmina {SURNAME}"),
            fingerprint: b"FMR\0 20\0".iter().copied().chain(minutiae).collect(),
        }
    }

    /// Returns a physician's note that contains all the identifiers.
    pub fn note(&self) -> Vec<u8> {
        let Self { curp, nss, name, fingerprint } = self;
        let text = format!("{name}\nCURP {curp}\nNSS {nss}\nhuella ");
        [text.as_bytes(), fingerprint].concat()
    }
}

/// Generates a CURP with a valid check digit.
fn curp(number: usize) -> String {
    let letter = |n: usize| char::from(b'B' + (n % 4) as u8);
    let day = number % 28 + 1;
    let last = number / 28;
    let first = format!(
        "XEX{}4104{day:02}{}OC{}{}X{}",
        letter(last),
        if number.is_multiple_of(2) { 'M' } else { 'H' },
        letter(last / 4),
        letter(last / 16),
        last % 10,
    );
    let all = (0..10).map(|digit| format!("{first}{digit}"));
    all.into_iter().find(|text| Curp::parse(text).is_ok()).expect("one check digit is valid")
}

fn nss(number: usize) -> String {
    let all = (0..10).map(|digit| format!("4816{:06}{digit}", 271_828 + number * 613));
    all.into_iter().find(|text| Nss::parse(text).is_ok()).expect("one check digit is valid")
}

/// The byte patterns to search for, indexed by their first two bytes so that most offsets are
/// skipped quickly.
pub struct SecretScanner(Vec<Vec<SecretPattern>>);

struct SecretPattern {
    kind: &'static str,
    bytes: Vec<u8>,
}

impl SecretScanner {
    /// Builds patterns for all identifiers of these people, both raw and in common text encodings.
    pub fn for_people(people: &[TestPerson]) -> Self {
        let mut secrets = Self((0..1 << 16).map(|_| Vec::new()).collect());
        secrets.add("a name", SURNAME.into());
        for person in people {
            // Omit the check digit, so that a mistyped CURP is found too.
            secrets.add("a CURP", person.curp.as_bytes()[..17].into());
            secrets.add("a social security number", person.nss.as_bytes().into());
            // Skip the 8-byte header, which is the same in all fingerprint templates.
            let minutiae = &person.fingerprint[8..40];
            let hexadecimal = hex::encode(minutiae);
            let listed = format!("{minutiae:?}");
            secrets.add("a biometric", minutiae.into());
            secrets.add("a biometric", hexadecimal.into());
            secrets.add("a biometric", listed.trim_matches(['[', ']']).into());
            secrets.add("a biometric", minutiae.escape_ascii().to_string().into());
        }
        secrets
    }

    /// Builds search patterns for these strings and for `SURNAME`, the surname of all test people.
    pub fn for_strings(kind: &'static str, texts: &[String]) -> Self {
        let mut secrets = Self::for_people(&[]);
        texts.iter().for_each(|text| secrets.add(kind, text.as_bytes().into()));
        secrets
    }

    fn add(&mut self, kind: &'static str, bytes: Vec<u8>) {
        self.0[prefix_index(&bytes)].push(SecretPattern { kind, bytes });
    }

    /// Returns the kind and offset of the first pattern found in `bytes`.
    pub fn find(&self, bytes: &[u8]) -> Option<(&'static str, usize)> {
        let pairs = 0..bytes.len().saturating_sub(1);
        pairs.into_iter().find_map(|offset| {
            let candidates = self.0[prefix_index(&bytes[offset..])].iter();
            let mut matches =
                candidates.filter(|secret| bytes[offset..].starts_with(&secret.bytes));
            matches.next().map(|secret| (secret.kind, offset))
        })
    }

    /// Asserts that no file under a directory contains a pattern. Returns the number of bytes
    /// scanned.
    #[track_caller]
    pub fn assert_absent_under(&self, directory: &Path) -> usize {
        let entries = fs::read_dir(directory).expect("the directory is readable");
        let sizes = entries.map(|entry| {
            let path = entry.expect("the entry is readable").path();
            if path.is_dir() {
                return self.assert_absent_under(&path);
            }
            let bytes = fs::read(&path).expect("the file is readable");
            assert_eq!(self.find(&bytes), None, "{}", path.display());
            bytes.len()
        });
        sizes.sum()
    }
}

fn prefix_index(bytes: &[u8]) -> usize {
    usize::from(bytes[0]) << 8 | usize::from(bytes[1])
}
