//! Published example messages, which are not in the repository, have their stated meanings.

use super::{NOW, site};
use crate::hl7::MessageFile;
use crate::replay::Replay;
use ledger::model::Moment;
use std::path::Path;

#[test]
#[ignore = "suite: published-data"]
fn published_messages_have_their_stated_meanings() {
    let folder = Path::new(&std::env::var("TEST_SHARED_DATA").unwrap()).join("exchange");
    let site = site(
        "[[clinic]]\ncode = 'OPD12'\nservice = 'general'\n\
         [hl7]\nown_facilities = ['HOSP', '1', 'GHH Hospital', 'GH Clinic']",
    );
    let mut replay = Replay::new(&site, Moment::from_micros(NOW));
    let mut effect = |name: &str| {
        let bytes = std::fs::read(folder.join(format!("{name}.hl7"))).unwrap();
        replay.apply(&MessageFile::new(&*bytes).next_message().unwrap().unwrap()).effect.unwrap().en
    };
    for (name, expected) in [
        ("adt-a01-admit", "W 389-1 is occupied"),
        ("adt-a08-update", "no bed or appointment changes"),
        ("adt-a02-transfer", "IN1 214-1 is occupied, and PREOP 101 is vacated"),
        ("adt-a03-discharge", "IN1 214-1 is vacated"),
        ("adt-a20-bed-closed", "W 410-C is closed"),
        ("adt-a21-leave", "W 118-A is occupied"),
        ("siu-s12-new", "takes 60 minutes of general from 2021-08-18 09:15"),
        ("siu-s15-cancelled", "frees the slots of appointment 36996"),
    ] {
        let effect = effect(name);
        assert!(effect.starts_with(expected), "{name}: {effect}");
    }
    let wards: Vec<_> = replay.wards().into_iter().map(|ward| (ward.code, ward.counts)).collect();
    let expected = [
        ("IN1", [0, 0, 1, 0, 0]),
        ("PEDIATRIA", [0, 0, 0, 0, 3]),
        ("PREOP", [0, 0, 1, 0, 0]),
        ("W", [0, 2, 0, 1, 0]),
    ];
    assert_eq!(wards, expected.map(|(code, counts)| (code.to_owned(), counts)));
}
