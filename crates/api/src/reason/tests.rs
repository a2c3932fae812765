//! Tests that every rejection has a public reason with the same number and an entry in the error
//! catalogue.

use crate::reason::{self, from_rejection};
use crate::v1::ErrorReason;
use errors::Reason;
use i18n::Language;
use ledger::model::{
    AgendaId, CloseReason, Clues, CommitmentId, ConsentRequestId, CredentialStatus, FeatureLevel,
    InstitutionCode, Moment, OfferAnswer, OrderId, PolicyVersion, Purpose, ReferralId, Revision,
    ServiceId, Stage,
};
use ledger::{Limit, Rejection};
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
    Limit: _number => Self::Beds;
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
    (pub enum Rejection { $($(#[$_about:meta])* $_number:literal $name:ident
        $({ $($(#[$_which:meta])* $key:literal $mode:ident $field:ident: $type:ty,)* })?,
    )* }) => {
        fn sample_rejections() -> Vec<Rejection> {
            vec![$(Rejection::$name $({ $($field: $mode(<$type>::sample($key)),)* })?),*]
        }
    };
}
ledger::rejections!(every);

#[test]
fn rejections_reasons_and_entries_map_one_to_one() {
    let published = |numbers: std::ops::Range<i32>| -> BTreeSet<i32> {
        numbers.filter(|number| ErrorReason::try_from(*number).is_ok()).collect()
    };
    let rejection_numbers: BTreeSet<i32> =
        sample_rejections().iter().map(|rejection| from_rejection(rejection) as i32).collect();
    let ranges = [1..200, 490..495, 800..900];
    assert_eq!(rejection_numbers, ranges.into_iter().flat_map(published).collect());
    assert_eq!(rejection_numbers.len(), sample_rejections().len());
    assert!(Reason::all().all(|it| it.is_final() || !rejection_numbers.contains(&it.number)));
    let entry_numbers: BTreeSet<i32> = Reason::all().map(|entry| entry.number).collect();
    assert_eq!(entry_numbers, published(0..1_000));
    for entry in Reason::all() {
        let reason = reason::from_name(entry.name).expect("the reason is defined in the proto");
        assert_eq!((reason as i32, reason::name(reason)), (entry.number, entry.name));
    }
    assert_eq!(reason::from_name("NO_SUCH_REASON"), None);
}

/// Numbers, names, status codes and exit statuses of released reasons must not change.
#[test]
fn released_reasons_are_unchanged() {
    let entry_numbers = Reason::all().map(|entry| {
        format!("{} {} {:?} {}", entry.number, entry.name, entry.code, entry.exit as u8)
    });
    insta::assert_snapshot!(entry_numbers.collect::<Vec<_>>().join("\n"));
}

/// The metadata documented for each reason is present.
#[test]
fn metadata_matches_documented_keys() {
    let with_metadata: Vec<_> = sample_rejections()
        .iter()
        .map(|rejection| (reason::name(from_rejection(rejection)), reason::metadata(rejection)))
        .filter(|(_, metadata)| !metadata.is_empty())
        .collect();
    insta::assert_debug_snapshot!(with_metadata);
}

#[test]
fn message_placeholders_exist_in_metadata() {
    for rejection in sample_rejections() {
        let entry = reason::catalogue_entry(from_rejection(&rejection));
        let facts = reason::metadata(&rejection);
        for language in [Language::Es, Language::En] {
            let keys = [entry.description, entry.hint].map(|message| message.variables(language));
            for key in keys.concat() {
                // Skip `username`, because the gateway adds that key and the ledger's rejection
                // does not have it. Without the key, the message uses a default phrase.
                if key == "username" {
                    let phrase = i18n::t!(language, "account-fact-username-none");
                    assert!(entry.description(&facts, language).contains(phrase), "{}", entry.name);
                    continue;
                }
                assert!(
                    facts.contains_key(key),
                    "{}: {key} is missing from the metadata",
                    entry.name
                );
            }
        }
    }
}

#[test]
fn every_limit_has_a_description() {
    for limit in &Limit::ALL {
        let rejection = Rejection::OutOfBounds { bound: *limit };
        let entry = reason::catalogue_entry(from_rejection(&rejection));
        let facts = reason::metadata(&rejection);
        let message = entry.message(&facts, Language::En);
        assert!(!message.contains(&format!("give {}.", facts["bound"])), "{message}");
    }
}
