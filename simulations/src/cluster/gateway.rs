//! The simulated gateway: personal identifiers, and the tokens and envelopes made from them. Every
//! name and CURP contains a canary: a fixed string for which all disks and messages are scanned to
//! detect leaks.

use super::clients::people::PEOPLE_COUNT;
use super::country::clues;
use identity::{Curp, Destination, FacilityKey, Identifier, Keys, RandomBytes, Subject, seal};
use ledger::model::{CommitmentId, Link, PersonId, Sealed};
use std::num::{NonZeroU8, NonZeroU128};
use std::sync::OnceLock;

/// The prefix of every CURP (personal ID code) in a run. Disks and messages are scanned for this
/// canary string to detect leaks.
const CURP_CANARY: &str = "PEGJ800101";
/// A word that every patient name in a run contains. Disks and messages are scanned for this canary
/// string to detect leaks.
const NAME_CANARY: &str = "Plantada";
/// The identity keys of the simulation.
const IDENTITY_KEYS_TOML: &str = "current = 1\n[[key]]\nversion = 1\n\
    secret = \"8f3a1c5e7b9d02f4a6c8e0b1d3f5a7c9e1b3d5f7091b2d3f4a5c6e7f80917263\"\n";

/// Returns the link for person `number`: the keyed token that stands for their CURP in the ledger.
pub fn link(number: u32) -> Link {
    static LINKS: OnceLock<Vec<Link>> = OnceLock::new();
    let links = LINKS.get_or_init(|| {
        let keys = Keys::parse(IDENTITY_KEYS_TOML).expect("the key file is valid");
        (0..PEOPLE_COUNT).map(|number| curp_link(&keys, number)).collect()
    });
    links[number as usize]
}

fn curp_link(keys: &Keys, number: u32) -> Link {
    let curp = Curp::parse(&curp(number)).expect("one check digit is valid");
    let token = keys.current_token(&Identifier::Curp(curp));
    let version = NonZeroU8::new(token.version).expect("key versions start at 1");
    Link { version, token: token.bytes }
}

/// Returns the CURP of person `number`.
fn curp(number: u32) -> String {
    let consonants = ["B", "C", "D", "F", "G", "H"];
    let first = number as usize % 6;
    let other = number as usize / 6 % 6;
    let stem = format!("{CURP_CANARY}MOC{}{}Z0", consonants[first], consonants[other]);
    let all = (0..10).map(|digit| format!("{stem}{digit}"));
    all.into_iter().find(|curp| Curp::parse(curp).is_ok()).unwrap_or(stem)
}

/// Returns an envelope with a patient's identifying data, sealed for the first facility, and the
/// envelope's hash. All bookings reuse this envelope, which is harmless because nodes cannot open
/// it.
pub fn sealed_envelope() -> (Sealed, [u8; 32]) {
    static SEALED: OnceLock<(Sealed, [u8; 32])> = OnceLock::new();
    let make = || {
        let facility = clues(0);
        let key = FacilityKey::generate(facility, &RandomBytes::new([11; 32]));
        let person = PersonId(NonZeroU128::MIN);
        let destination =
            Destination { subject: Subject::Booking(CommitmentId(0)), facility, person };
        let patient = format!("{{\"nombre\":\"Josefa {NAME_CANARY}\",\"curp\":\"{}\"}}", curp(0));
        let sealed =
            seal(patient.as_bytes(), &key.public(), &destination, RandomBytes::new([12; 64]))
                .expect("the plaintext is short and the key matches the facility");
        let bytes = Sealed::new(&sealed.to_bytes()).expect("the envelope's size is within limits");
        (bytes, sealed.hash())
    };
    SEALED.get_or_init(make).clone()
}

/// Returns the first canary found in `bytes`. A canary is a fixed part of every simulated CURP or
/// name, so finding one means that personal data leaked.
pub fn find_canary(bytes: &[u8]) -> Option<&'static str> {
    let texts = [CURP_CANARY, NAME_CANARY];
    let first = texts[0].as_bytes()[0];
    let mut rest = bytes;
    while let Some(at) = rest.iter().position(|byte| *byte == first) {
        rest = &rest[at..];
        let matched = texts.into_iter().find(|text| rest.starts_with(text.as_bytes()));
        if matched.is_some() {
            return matched;
        }
        rest = &rest[1..];
    }
    None
}

#[cfg(test)]
mod tests {
    use super::{CURP_CANARY, NAME_CANARY, curp, find_canary, link, sealed_envelope};
    use crate::cluster::clients::people::PEOPLE_COUNT;
    use identity::Curp;
    use std::collections::BTreeSet;

    #[test]
    fn canary_scan_finds_only_canaries() {
        let rows: [(&[u8], Option<&str>); 6] = [
            (b"", None),
            (b"PEGJ80010", None),
            (b"\0PEPEGJ800101MOC", Some(CURP_CANARY)),
            (b"PPPPPlantad", None),
            (b"PPlantada", Some(NAME_CANARY)),
            (&[0x50; 64], None),
        ];
        for (bytes, expected) in rows {
            assert_eq!(find_canary(bytes), expected, "{bytes:?}");
        }
    }

    #[test]
    fn tokens_and_envelopes_contain_no_canary() {
        let (curps, tokens): (BTreeSet<_>, BTreeSet<_>) =
            (0..PEOPLE_COUNT).map(|number| (curp(number), link(number).token)).unzip();
        assert_eq!((curps.len(), tokens.len()), (PEOPLE_COUNT as usize, PEOPLE_COUNT as usize));
        assert!(curps.iter().all(|curp| Curp::parse(curp).is_ok()));
        assert!(curps.iter().all(|curp| find_canary(curp.as_bytes()).is_some()));
        assert!(tokens.iter().all(|token| find_canary(token).is_none()));
        assert_eq!(find_canary(sealed_envelope().0.bytes()), None);
    }
}
