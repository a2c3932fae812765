//! Random merges and undos among four patients, whose bookings must all find their way back.

use super::repairs::{bookings, person, run};
use crate::model::PatientRecord;
use crate::tests::script::Script;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use proptest::collection::vec;
use proptest::prelude::*;

const MORE_PATIENTS: &str = "0 f1 own-patient 3 3 => person 3
    0 f1 own-patient 4 3 => person 4
    0 f1 enrol 3 3 copy=three => person 3
    0 f1 enrol 4 3 copy=four => person 4
";

/// A clinic whose staff know who each booking is really for.
struct Clinic {
    script: Script,
    /// The lines so far, with their outcomes.
    table: String,
    owners: BTreeMap<u64, u128>,
    /// The duplicates that have not been split off again, oldest first.
    merged: Vec<u128>,
}

impl Clinic {
    fn send(&mut self, command: &str) -> String {
        let line = format!("{} {command}", self.table.lines().count());
        let outcome = self.script.line(&line);
        self.table += &format!("{line} => {outcome}\n");
        outcome
    }

    fn book(&mut self, patient: u128, slot: u128) {
        let outcome = self.send(&format!("f1 book 1-{slot} person={patient} another=1"));
        if let ["granted", id, ..] = outcome.split(' ').collect::<Vec<_>>()[..] {
            self.owners.insert(id.parse().unwrap(), patient);
        }
    }

    fn merge(&mut self, duplicate: u128, into: u128) {
        let current = |id| self.script.ledger.person(person(id)).unwrap().0.key();
        let [duplicate, into] = [duplicate, into].map(current);
        if duplicate != into {
            assert_eq!(self.send(&format!("o1 same {duplicate} {into}")), format!("person {into}"));
            self.merged.push(duplicate);
        }
    }

    fn undo_last_merge(&mut self) {
        let Some(duplicate) = self.merged.pop() else { return };
        let ledger = &self.script.ledger;
        let (merge, later) = ledger.undoable_merge(person(duplicate), ledger.moment()).unwrap();

        let [mut returned, mut kept] = [Vec::new(), Vec::new()];
        for record in later {
            let PatientRecord::OwnBooking { commitment } = record else { panic!("{record:?}") };
            let owner = self.owners[&commitment.0];
            let is_own = owner == duplicate || merge.duplicate.merged_from.contains(&person(owner));
            let list = if is_own { &mut returned } else { &mut kept };
            list.push(format!("b{}", commitment.0));
        }

        let lists = [("returned", returned), ("kept", kept)];
        let options = lists.iter().filter(|(_, ids)| !ids.is_empty());
        let options =
            Vec::from_iter(options.map(|(name, ids)| format!("{name}={}", ids.join("+"))));
        let outcome = self.send(&format!("f1 unmerge {duplicate} {}", options.join(" ")));
        assert_eq!(outcome, format!("person {duplicate}"));
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    #[ignore = "suite: stress"]
    fn undoing_every_merge_returns_each_booking(steps in vec((0..7, 1..5_u128, 0..8_u128), 1..16)) {
        let mut clinic = Clinic {
            script: run(MORE_PATIENTS),
            table: MORE_PATIENTS.into(),
            owners: BTreeMap::new(),
            merged: Vec::new(),
        };

        for (kind, patient, number) in steps {
            match kind {
                0..=2 => clinic.book(patient, number),
                3 | 4 => clinic.merge(patient, number % 4 + 1),
                5 => drop(clinic.send(&format!("f1 cancel {number}"))),
                _ => clinic.undo_last_merge(),
            }
        }
        while !clinic.merged.is_empty() {
            clinic.undo_last_merge();
        }

        for patient in 1..5 {
            for id in bookings(&clinic.script, patient) {
                prop_assert_eq!(clinic.owners[&id], patient, "{}", clinic.table);
            }
        }
        // This also checks a replay of the journal, and a restore to each earlier time.
        run(&clinic.table);
    }
}
