//! Tests that every rejection has a public reason with the same number and an entry in the error
//! catalogue.

use crate::reason::{self, of};
use crate::v1::ErrorReason;
use errors::Reason;
use i18n::Language;
use ledger::model::{
    AgendaId, CloseReason, Clues, CommitmentId, ConsentRequestId, CredentialStatus, FeatureLevel,
    InstitutionCode, Moment, OfferAnswer, OrderId, PolicyVersion, Purpose, ReferralId, Revision,
    ServiceId, Stage,
};
use ledger::{Bound, Refusal};
use std::collections::BTreeSet;

/// Produces a sample value that differs for each field of a rejection.
trait Sample {
    fn sample(number: u8) -> Self;
}

macro_rules! samples {
    ($($type:ty: $number:ident => $value:expr;)*) => {
        $(impl Sample for $type {
            fn sample($number: u8) -> Self { $value }
        })*
    };
}

samples! {
    u32: number => number.into();
    u64: number => number.into();
    AgendaId: number => Self(number.into());
    Bound: _number => Self::Beds;
    CloseReason: _number => Self::TakenElsewhere;
    Clues: number => Self::parse(&format!("OCIMB00000{number}")).expect("valid CLUES");
    CommitmentId: number => Self(number.into());
    ConsentRequestId: number => Self(number.into());
    CredentialStatus: _number => Self::Revoked;
    FeatureLevel: number => Self(number.into());
    InstitutionCode: _number => Self::parse("IST").expect("valid institution code");
    Moment: _number => Self::from_seconds(1_798_761_600);
    OfferAnswer: _number => Self::Unanswered;
    OrderId: number => Self(number.into());
    PolicyVersion: number => Self(number.into());
    Purpose: _number => Self::ReferralDocuments;
    ReferralId: number => Self(number.into());
    Revision: number => Self(number.into());
    ServiceId: number => Self(number.into());
    Stage: _number => Self::TransportArranged;
}

const fn one<T>(value: T) -> T {
    value
}

const fn maybe<T>(value: T) -> Option<T> {
    Some(value)
}

fn many<T: Clone>(value: T) -> Vec<T> {
    vec![value; 2]
}

macro_rules! every {
    (pub enum Refusal { $($(#[$_about:meta])* $_number:literal $name:ident
        $({ $($(#[$_which:meta])* $key:literal $mode:ident $field:ident: $type:ty,)* })?,
    )* }) => {
        fn refusals() -> Vec<Refusal> {
            vec![$(Refusal::$name $({ $($field: $mode(<$type>::sample($key)),)* })?),*]
        }
    };
}
ledger::refusals!(every);

#[test]
fn rejections_reasons_and_entries_map_one_to_one() {
    let published = |numbers: std::ops::Range<i32>| -> BTreeSet<i32> {
        numbers.filter(|number| ErrorReason::try_from(*number).is_ok()).collect()
    };
    let given: BTreeSet<i32> = refusals().iter().map(|refusal| of(refusal) as i32).collect();
    assert_eq!(given, published(1..200));
    assert_eq!(given.len(), refusals().len());
    let rows: BTreeSet<i32> = Reason::all().map(|row| row.number).collect();
    assert_eq!(rows, published(0..1_000));
    for row in Reason::all() {
        let reason = reason::from_name(row.name).expect("the reason is defined in the proto");
        assert_eq!((reason as i32, reason::name(reason)), (row.number, row.name));
    }
    assert_eq!(reason::from_name("NO_SUCH_REASON"), None);
}

/// Numbers, names, status codes and exit statuses of released reasons must not change.
#[test]
fn released_reasons_are_unchanged() {
    let rows = Reason::all()
        .map(|row| format!("{} {} {:?} {}", row.number, row.name, row.code, row.exit as u8));
    insta::assert_snapshot!(rows.collect::<Vec<_>>().join("\n"));
}

/// The metadata documented for each reason is present.
#[test]
fn metadata_matches_documented_keys() {
    let with: Vec<_> = refusals()
        .iter()
        .map(|refusal| (reason::name(of(refusal)), reason::metadata(refusal)))
        .filter(|(_, metadata)| !metadata.is_empty())
        .collect();
    insta::assert_debug_snapshot!(with);
}

#[test]
fn message_placeholders_exist_in_metadata() {
    for refusal in refusals() {
        let (row, facts) = (reason::row(of(&refusal)), reason::metadata(&refusal));
        for language in [Language::Es, Language::En] {
            let keys = [row.what, row.remedy].map(|message| message.variables(language));
            for key in keys.concat() {
                assert!(
                    facts.contains_key(key),
                    "{}: {key} is missing from the metadata",
                    row.name
                );
            }
        }
    }
}

#[test]
fn every_limit_has_a_description() {
    for bound in &Bound::ALL {
        let refusal = Refusal::OutOfBounds { bound: *bound };
        let (row, facts) = (reason::row(of(&refusal)), reason::metadata(&refusal));
        let told = row.told(&facts, Language::En);
        assert!(!told.contains(&format!("give {}.", facts["bound"])), "{told}");
    }
}
