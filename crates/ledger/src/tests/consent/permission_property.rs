//! A model test with random people, consents, orders, policies and commitments at three
//! institutions. An independent model decides what is lawful, and the ledger must accept a hold,
//! booking, confirmation or arrival exactly when the model says that it is lawful.

use crate::Ledger;
use crate::model::{BasisKind, CommitmentId, Status};
use crate::tests::script::Script;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use proptest::prelude::*;

/// The places that the test books: one bed service at each institution.
const PLACES: [(&str, &str); 3] =
    [("IMB", "OCIMB000011/icu"), ("IMS", "OCIMS000015/icu"), ("SSA", "OCSSA000018/icu")];

/// Seconds for which a booked bed waits for its patient. The legal basis must last that long.
const ARRIVAL_SECONDS: u64 = 60;

const SETUP: [&str; 10] = [
    "0 o1 institution IMB",
    "0 o1 institution IMS",
    "0 o1 institution SSA",
    "0 o1 facility OCIMB000011 icu:beds=99!",
    "0 o1 facility OCIMS000015 icu:beds=99!",
    "0 o1 facility OCSSA000018 icu:beds=99!",
    "0 f1 report OCIMB000011/icu #1 total=99 free=99 through=0",
    "0 f1 report OCIMS000015/icu #1 total=99 free=99 through=0",
    "0 f1 report OCSSA000018/icu #1 total=99 free=99 through=0",
    "0 o1 policy consent:all:all order:all:all unaffiliated=IMB",
];

/// One randomly generated action of the test. Its index fields choose which existing records it
/// acts on.
#[derive(Clone, Copy, Debug)]
enum Step {
    Grant { person: usize, place: usize, until: u64 },
    Revoke { which: usize, disposition: usize },
    Order { person: usize, place: usize, until: u64 },
    Countersign { which: usize },
    EndOrder { which: usize },
    Affiliate { person: usize, place: usize, active: bool },
    Merge { from: usize, into: usize },
    Policy { consent: bool, order: bool, keeps: bool, starts: u64 },
    Hold { person: usize, place: usize, book: bool },
    Confirm { which: usize },
    Arrive { which: usize },
    Decide { which: usize, keep: bool },
    Wait { seconds: u64 },
}

fn step() -> impl Strategy<Value = Step> {
    let until = 1..400_u64;
    prop_oneof![
        3 => (0..4_usize, 0..4_usize, until.clone())
            .prop_map(|(person, place, until)| Step::Grant { person, place, until }),
        2 => (0..64_usize, 0..3_usize).prop_map(|(which, disposition)| Step::Revoke { which, disposition }),
        2 => (0..4_usize, 0..4_usize, until)
            .prop_map(|(person, place, until)| Step::Order { person, place, until }),
        2 => (0..64_usize).prop_map(|which| Step::Countersign { which }),
        1 => (0..64_usize).prop_map(|which| Step::EndOrder { which }),
        1 => (0..4_usize, 0..3_usize, any::<bool>())
            .prop_map(|(person, place, active)| Step::Affiliate { person, place, active }),
        1 => (0..4_usize, 0..4_usize).prop_map(|(from, into)| Step::Merge { from, into }),
        1 => (any::<bool>(), any::<bool>(), any::<bool>(), 0..50_u64)
            .prop_map(|(consent, order, keeps, starts)| Step::Policy {
                consent, order, keeps, starts
            }),
        5 => (0..4_usize, 0..3_usize, any::<bool>())
            .prop_map(|(person, place, book)| Step::Hold { person, place, book }),
        3 => (0..64_usize).prop_map(|which| Step::Confirm { which }),
        3 => (0..64_usize).prop_map(|which| Step::Arrive { which }),
        1 => (0..64_usize, any::<bool>()).prop_map(|(which, keep)| Step::Decide { which, keep }),
        3 => (1..90_u64).prop_map(|seconds| Step::Wait { seconds }),
    ]
}

/// A consent or judicial order in the reference model.
struct ModelBasis {
    person: usize,
    /// The index of its institution in `PLACES`; `PLACES.len()` means all institutions.
    place: usize,
    until: u64,
    signed: bool,
    ended: bool,
}

/// A commitment in the reference model, with its patient and place.
struct ModelCommitment {
    person: usize,
    place: usize,
    /// Whether the booking lost its legal basis but was kept, by the patient's decision or the
    /// policy's default.
    kept: bool,
}

/// The reference model of the legal rules.
struct Model {
    now: u64,
    /// The person that each person resolves to after merges.
    resolves_to: [usize; 4],
    /// For each person and institution, whether the coverage is active; `None` if there is no
    /// affiliation.
    coverage_of: [[Option<bool>; 3]; 4],
    consents: Vec<ModelBasis>,
    orders: Vec<ModelBasis>,
    taken: Vec<ModelCommitment>,
    /// Whether the policy accepts consents as a legal basis. `order` is the same for judicial
    /// orders, and `starts` is the time from which both apply.
    consent: bool,
    order: bool,
    starts: u64,
    versions: u32,
    feeds: [u64; 3],
}

impl Model {
    /// Whether `person` may lawfully use `place` now: its institution covers them, or a consent or
    /// order stays valid for more than `lasts` seconds.
    fn permits(&self, person: usize, place: usize, lasts: u64) -> bool {
        let person = self.resolves_to[person];
        let coverage_of = self.coverage_of[person];
        let is_unaffiliated = coverage_of.iter().all(|is_active| *is_active != Some(true));
        if coverage_of[place] == Some(true) || (is_unaffiliated && place == 0) {
            return true;
        }
        let covers = |model_basis: &ModelBasis| {
            self.resolves_to[model_basis.person] == person
                && (model_basis.place == place || model_basis.place == PLACES.len())
                && model_basis.signed
                && !model_basis.ended
                && self.now + lasts < model_basis.until
        };
        self.starts <= self.now
            && ((self.consent && self.consents.iter().any(covers))
                || (self.order && self.orders.iter().any(covers)))
    }

    fn scope(place: usize, until: u64) -> String {
        let at = PLACES.get(place).map_or("all", |(institution, _)| institution);
        format!("at={at} until={until}")
    }
}

struct Scenario {
    script: Script,
    model: Model,
}

impl Scenario {
    fn new() -> Self {
        let script = Script { ledger: Ledger::new(7), events: Vec::new() };
        let model = Model {
            now: 0,
            resolves_to: [0, 1, 2, 3],
            coverage_of: [[None; 3]; 4],
            consents: Vec::new(),
            orders: Vec::new(),
            taken: Vec::new(),
            consent: true,
            order: true,
            starts: 0,
            versions: 1,
            feeds: [0; 3],
        };
        let mut scenario = Self { script, model };
        SETUP.iter().for_each(|line| drop(scenario.script.line(line)));
        (1..=4).for_each(|person| drop(scenario.run(&format!("- register {person} registered"))));
        scenario
    }

    fn run(&mut self, line_text: &str) -> String {
        self.script.line(&format!("{} {line_text}", self.model.now))
    }

    fn status(&self, which: usize) -> Option<Status> {
        self.script.ledger.commitment(CommitmentId(which as u64)).map(|c| c.status)
    }

    /// Asserts that the ledger's outcome agrees with the model.
    fn assert_agrees(&self, outcome: &str, expected: bool, what: &str) {
        let denials = ["NeedsPermission", "PermissionTooShort", "NotYetLawful", "NotCountersigned"];
        let denied = denials.contains(&outcome);
        assert_eq!(!denied, expected, "{what} at {}: {outcome}", self.model.now);
    }

    fn execute(&mut self, step: Step) {
        let model = &mut self.model;
        match step {
            Step::Wait { seconds } => {
                model.now += seconds;
                self.run("- tick");
                self.sync_kept_bookings();
            }
            Step::Grant { person, place, until } => {
                let until = model.now + until;
                let scope = Model::scope(place, until);
                model.consents.push(ModelBasis {
                    person,
                    place,
                    until,
                    signed: true,
                    ended: false,
                });
                let outcome = self.run(&format!("c1 grant {} {scope}", person + 1));
                assert_eq!(outcome, format!("consent {}", self.model.consents.len() - 1));
            }
            Step::Revoke { which, disposition } => {
                let Some(at) = which.checked_rem(model.consents.len()) else { return };
                model.consents[at].ended = true;
                let disposition = ["", "bookings=keep", "bookings=release"][disposition];
                self.run(&format!("c1 revoke {at} {disposition}"));
                self.sync_kept_bookings();
            }
            Step::Order { person, place, until } => {
                let until = model.now + until;
                let scope = Model::scope(place, until);
                let outcome = self.run(&format!("o1 order {} {scope}", person + 1));
                if outcome.starts_with("order") {
                    let model_basis =
                        ModelBasis { person, place, until, signed: false, ended: false };
                    self.model.orders.push(model_basis);
                }
            }
            Step::Countersign { which } => {
                let Some(at) = which.checked_rem(model.orders.len()) else { return };
                let outcome = self.run(&format!("o2 countersign {at}"));
                self.model.orders[at].signed |= outcome == "ok";
            }
            Step::EndOrder { which } => {
                let Some(at) = which.checked_rem(model.orders.len()) else { return };
                // An expired order cannot be ended; its bookings are rejected on arrival.
                model.orders[at].ended |= model.now < model.orders[at].until;
                self.run(&format!("o1 end-order {at}"));
                self.sync_kept_bookings();
            }
            Step::Affiliate { person, place, active } => {
                model.feeds[place] += 1;
                let institution = PLACES[place].0;
                let part = model.feeds[place];
                let into = model.resolves_to[person];
                model.coverage_of[into][place] = Some(active);
                let coverage = if active { "active" } else { "suspended" };
                let line = format!("{}:{coverage}:0:never", person + 1);
                self.run(&format!("- feed {institution} {part} {line}"));
            }
            Step::Merge { from, into } => {
                let one = model.resolves_to[from];
                let other = model.resolves_to[into];
                let outcome = self.run(&format!("- same {} {}", from + 1, into + 1));
                if one == other {
                    return assert_eq!(outcome, "SamePerson");
                }
                assert_eq!(outcome, format!("person {}", other + 1));
                let model = &mut self.model;
                for place in 0..PLACES.len() {
                    let coverage_status =
                        model.coverage_of[other][place].or(model.coverage_of[one][place]);
                    model.coverage_of[other][place] = coverage_status;
                }
                model.resolves_to.iter_mut().filter(|to| **to == one).for_each(|to| *to = other);
            }
            Step::Policy { consent, order, keeps, starts } => {
                model.consent = consent;
                model.order = order;
                model.starts = model.now + starts;
                let rule = |on, name| {
                    if on { format!("{name}:all:all:{}", model.starts) } else { String::new() }
                };
                let one = rule(consent, "consent");
                let two = rule(order, "order");
                let undecided = if keeps { "keep" } else { "release" };
                let replaces = model.versions;
                model.versions += 1;
                let outcome = self.run(&format!(
                    "o1 policy {one} {two} unaffiliated=IMB decide=60 undecided={undecided} \
                     replaces={replaces}"
                ));
                assert_eq!(outcome, format!("policy {}", replaces + 1));
            }
            Step::Hold { person, place, book } => {
                let lawful = model.permits(person, place, ARRIVAL_SECONDS);
                let verb = if book { "book" } else { "hold" };
                let outcome = self.run(&format!(
                    "d1 {verb} {} person={} for=120 arrival={ARRIVAL_SECONDS}",
                    PLACES[place].1,
                    person + 1
                ));
                // A second hold is rejected regardless of the legal basis.
                if outcome == "HoldsAnother" {
                    return assert!(!book, "a hold must not block a booking");
                }
                self.assert_agrees(&outcome, lawful, "taking");
                if lawful {
                    assert_eq!(outcome, format!("granted {} at 0", self.model.taken.len()));
                    self.model.taken.push(ModelCommitment { person, place, kept: false });
                }
            }
            Step::Confirm { which } => {
                let Some(at) = which.checked_rem(model.taken.len()) else { return };
                let lawful =
                    model.permits(model.taken[at].person, model.taken[at].place, ARRIVAL_SECONDS);
                let held = self.status(at) == Some(Status::Held);
                let outcome = self.run(&format!("d1 confirm {at}"));
                if held && outcome != "Expired" {
                    self.assert_agrees(&outcome, lawful, "confirming");
                }
            }
            Step::Arrive { which } => {
                let Some(at) = which.checked_rem(model.taken.len()) else { return };
                let taken = &model.taken[at];
                let lawful = taken.kept || model.permits(taken.person, taken.place, 0);
                let booked = self.status(at) == Some(Status::Booked);
                let outcome = self.run(&format!("f1 arrive {at}"));
                if booked {
                    self.assert_agrees(&outcome, lawful, "receiving");
                    assert!(!lawful || outcome == "ok", "{outcome}");
                    // The arrival may have changed the booking's legal basis, so update the model's
                    // `kept` flags.
                    self.sync_kept_bookings();
                }
            }
            Step::Decide { which, keep } => {
                let Some(at) = which.checked_rem(model.taken.len()) else { return };
                let how = if keep { "keep" } else { "release" };
                self.run(&format!("c1 decide {at} {how}"));
                self.sync_kept_bookings();
            }
        }
    }

    /// Copies from the ledger which bookings are marked as kept, and checks that this happens only
    /// after a revocation.
    fn sync_kept_bookings(&mut self) {
        let withdrawn = self
            .model
            .consents
            .iter()
            .chain(&self.model.orders)
            .any(|model_basis| model_basis.ended);
        for (number, taken) in self.model.taken.iter_mut().enumerate() {
            let basis = self
                .script
                .ledger
                .commitment(CommitmentId(number as u64))
                .and_then(|commitment| commitment.basis());
            taken.kept = basis.is_some_and(|basis| basis.kind == BasisKind::Kept);
            assert!(
                !taken.kept || withdrawn,
                "a booking was marked as kept without any revocation"
            );
        }
    }

    /// Checks that no live commitment depends on a revoked basis, unless it awaits the patient's
    /// decision or its patient has arrived.
    fn check_no_revoked_basis(&self) {
        for (id, commitment) in self.script.ledger.commitments_from(CommitmentId(0)) {
            let is_undecided = commitment.is_undecided();
            let needs_basis =
                matches!(commitment.status, Status::Held | Status::Booked) && !is_undecided;
            if !needs_basis {
                continue;
            }
            let Some(basis) = commitment.basis() else { continue };
            let model_bases = match basis.kind {
                BasisKind::Consent => &self.model.consents,
                BasisKind::JudicialOrder => &self.model.orders,
                _ => continue,
            };
            let model_basis =
                &model_bases[usize::try_from(basis.reference).expect("the ID fits in usize")];
            assert!(model_basis.signed && !model_basis.ended, "{id} depends on a revoked basis");
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(128))]

    #[test]
    fn ledger_permits_exactly_what_the_model_permits(steps in prop::collection::vec(step(), 1..60)) {
        let mut scenario = Scenario::new();
        for step in steps {
            scenario.execute(step);
            scenario.check_no_revoked_basis();
        }
    }
}
