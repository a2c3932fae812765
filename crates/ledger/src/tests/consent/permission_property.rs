//! A model test with random people, consents, orders, policies and commitments at three
//! institutions. An independent model decides what is lawful; the ledger must grant, confirm and
//! admit in exactly those cases.

use crate::Ledger;
use crate::model::{BasisKind, CommitmentId, Status};
use crate::tests::script::Script;
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;
use proptest::prelude::*;

/// The places: a bed of each institution.
const PLACES: [(&str, &str); 3] =
    [("IMB", "OCIMB000011/icu"), ("IMS", "OCIMS000015/icu"), ("SSA", "OCSSA000018/icu")];

/// Seconds for which a booked bed waits for its patient. The legal basis must last that long.
const WAITS: u64 = 60;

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

/// One random step. Its indexes select among the existing records.
#[derive(Clone, Copy, Debug)]
enum Turn {
    Grant { person: usize, place: usize, until: u64 },
    Revoke { which: usize, says: usize },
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

fn turn() -> impl Strategy<Value = Turn> {
    let until = 1..400_u64;
    prop_oneof![
        3 => (0..4_usize, 0..4_usize, until.clone())
            .prop_map(|(person, place, until)| Turn::Grant { person, place, until }),
        2 => (0..64_usize, 0..3_usize).prop_map(|(which, says)| Turn::Revoke { which, says }),
        2 => (0..4_usize, 0..4_usize, until)
            .prop_map(|(person, place, until)| Turn::Order { person, place, until }),
        2 => (0..64_usize).prop_map(|which| Turn::Countersign { which }),
        1 => (0..64_usize).prop_map(|which| Turn::EndOrder { which }),
        1 => (0..4_usize, 0..3_usize, any::<bool>())
            .prop_map(|(person, place, active)| Turn::Affiliate { person, place, active }),
        1 => (0..4_usize, 0..4_usize).prop_map(|(from, into)| Turn::Merge { from, into }),
        1 => (any::<bool>(), any::<bool>(), any::<bool>(), 0..50_u64)
            .prop_map(|(consent, order, keeps, starts)| Turn::Policy {
                consent, order, keeps, starts
            }),
        5 => (0..4_usize, 0..3_usize, any::<bool>())
            .prop_map(|(person, place, book)| Turn::Hold { person, place, book }),
        3 => (0..64_usize).prop_map(|which| Turn::Confirm { which }),
        3 => (0..64_usize).prop_map(|which| Turn::Arrive { which }),
        1 => (0..64_usize, any::<bool>()).prop_map(|(which, keep)| Turn::Decide { which, keep }),
        3 => (1..90_u64).prop_map(|seconds| Turn::Wait { seconds }),
    ]
}

/// The model's consent or judicial order.
struct Paper {
    person: usize,
    /// The index of its institution; one past the last means all.
    place: usize,
    until: u64,
    signed: bool,
    over: bool,
}

/// The model's commitment: its patient and place.
struct Taken {
    person: usize,
    place: usize,
    /// Whether it was kept by the patient's decision or the policy's default.
    kept: bool,
}

/// The reference model of the legal rules.
struct Law {
    now: u64,
    /// The person that each person resolves to after merges.
    leads: [usize; 4],
    /// Each person's coverage by each institution.
    own: [[Option<bool>; 3]; 4],
    consents: Vec<Paper>,
    orders: Vec<Paper>,
    taken: Vec<Taken>,
    /// Whether the policy accepts consents and orders, and from when.
    consent: bool,
    order: bool,
    starts: u64,
    versions: u32,
    feeds: [u64; 3],
}

impl Law {
    /// Whether an action is lawful now, on a basis that lasts another `lasts` seconds.
    fn permits(&self, person: usize, place: usize, lasts: u64) -> bool {
        let person = self.leads[person];
        let own = self.own[person];
        let nobody = own.iter().all(|answers| *answers != Some(true));
        if own[place] == Some(true) || (nobody && place == 0) {
            return true;
        }
        let covers = |paper: &Paper| {
            self.leads[paper.person] == person
                && (paper.place == place || paper.place == PLACES.len())
                && paper.signed
                && !paper.over
                && self.now + lasts < paper.until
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

struct Story {
    script: Script,
    law: Law,
}

impl Story {
    fn new() -> Self {
        let script = Script { ledger: Ledger::new(7), events: Vec::new() };
        let law = Law {
            now: 0,
            leads: [0, 1, 2, 3],
            own: [[None; 3]; 4],
            consents: Vec::new(),
            orders: Vec::new(),
            taken: Vec::new(),
            consent: true,
            order: true,
            starts: 0,
            versions: 1,
            feeds: [0; 3],
        };
        let mut story = Self { script, law };
        SETUP.iter().for_each(|line| drop(story.script.line(line)));
        (1..=4).for_each(|person| drop(story.say(&format!("- register {person} registered"))));
        story
    }

    fn say(&mut self, words: &str) -> String {
        self.script.line(&format!("{} {words}", self.law.now))
    }

    fn status(&self, which: usize) -> Option<Status> {
        self.script.ledger.commitment(CommitmentId(which as u64)).map(|c| c.status)
    }

    /// Asserts that the ledger's outcome agrees with the model.
    fn judged(&self, answer: &str, expected: bool, what: &str) {
        let law = ["NeedsPermission", "PermissionTooShort", "NotYetLawful", "NotCountersigned"];
        let refused = law.contains(&answer);
        assert_eq!(!refused, expected, "{what} at {}: {answer}", self.law.now);
    }

    fn carry_out(&mut self, turn: Turn) {
        let law = &mut self.law;
        match turn {
            Turn::Wait { seconds } => {
                law.now += seconds;
                self.say("- tick");
                self.policy_decides();
            }
            Turn::Grant { person, place, until } => {
                let until = law.now + until;
                let scope = Law::scope(place, until);
                law.consents.push(Paper { person, place, until, signed: true, over: false });
                let answer = self.say(&format!("c1 grant {} {scope}", person + 1));
                assert_eq!(answer, format!("consent {}", self.law.consents.len() - 1));
            }
            Turn::Revoke { which, says } => {
                let Some(at) = which.checked_rem(law.consents.len()) else { return };
                law.consents[at].over = true;
                let says = ["", "bookings=keep", "bookings=release"][says];
                self.say(&format!("c1 revoke {at} {says}"));
                self.policy_decides();
            }
            Turn::Order { person, place, until } => {
                let until = law.now + until;
                let scope = Law::scope(place, until);
                let answer = self.say(&format!("o1 order {} {scope}", person + 1));
                if answer.starts_with("order") {
                    let paper = Paper { person, place, until, signed: false, over: false };
                    self.law.orders.push(paper);
                }
            }
            Turn::Countersign { which } => {
                let Some(at) = which.checked_rem(law.orders.len()) else { return };
                let answer = self.say(&format!("o2 countersign {at}"));
                self.law.orders[at].signed |= answer == "ok";
            }
            Turn::EndOrder { which } => {
                let Some(at) = which.checked_rem(law.orders.len()) else { return };
                // An expired order cannot be ended; its bookings are rejected on arrival.
                law.orders[at].over |= law.now < law.orders[at].until;
                self.say(&format!("o1 end-order {at}"));
                self.policy_decides();
            }
            Turn::Affiliate { person, place, active } => {
                law.feeds[place] += 1;
                let (institution, part) = (PLACES[place].0, law.feeds[place]);
                let into = law.leads[person];
                law.own[into][place] = Some(active);
                let coverage = if active { "active" } else { "suspended" };
                let line = format!("{}:{coverage}:0:never", person + 1);
                self.say(&format!("- feed {institution} {part} {line}"));
            }
            Turn::Merge { from, into } => {
                let (one, other) = (law.leads[from], law.leads[into]);
                let answer = self.say(&format!("- same {} {}", from + 1, into + 1));
                if one == other {
                    return assert_eq!(answer, "SamePerson");
                }
                assert_eq!(answer, format!("person {}", other + 1));
                let law = &mut self.law;
                for place in 0..PLACES.len() {
                    let said = law.own[other][place].or(law.own[one][place]);
                    law.own[other][place] = said;
                }
                law.leads.iter_mut().filter(|to| **to == one).for_each(|to| *to = other);
            }
            Turn::Policy { consent, order, keeps, starts } => {
                (law.consent, law.order) = (consent, order);
                law.starts = law.now + starts;
                let rule = |on, name| {
                    if on { format!("{name}:all:all:{}", law.starts) } else { String::new() }
                };
                let (one, two) = (rule(consent, "consent"), rule(order, "order"));
                let undecided = if keeps { "keep" } else { "release" };
                let replaces = law.versions;
                law.versions += 1;
                let answer = self.say(&format!(
                    "o1 policy {one} {two} unaffiliated=IMB decide=60 undecided={undecided} \
                     replaces={replaces}"
                ));
                assert_eq!(answer, format!("policy {}", replaces + 1));
            }
            Turn::Hold { person, place, book } => {
                let lawful = law.permits(person, place, WAITS);
                let verb = if book { "book" } else { "hold" };
                let answer = self.say(&format!(
                    "d1 {verb} {} person={} for=120 arrival={WAITS}",
                    PLACES[place].1,
                    person + 1
                ));
                // A second hold is rejected regardless of the legal basis.
                if answer == "HoldsAnother" {
                    return assert!(!book, "a hold must not block a booking");
                }
                self.judged(&answer, lawful, "taking");
                if lawful {
                    assert_eq!(answer, format!("granted {} at 0", self.law.taken.len()));
                    self.law.taken.push(Taken { person, place, kept: false });
                }
            }
            Turn::Confirm { which } => {
                let Some(at) = which.checked_rem(law.taken.len()) else { return };
                let lawful = law.permits(law.taken[at].person, law.taken[at].place, WAITS);
                let held = self.status(at) == Some(Status::Held);
                let answer = self.say(&format!("d1 confirm {at}"));
                if held && answer != "Expired" {
                    self.judged(&answer, lawful, "confirming");
                }
            }
            Turn::Arrive { which } => {
                let Some(at) = which.checked_rem(law.taken.len()) else { return };
                let taken = &law.taken[at];
                let lawful = taken.kept || law.permits(taken.person, taken.place, 0);
                let booked = self.status(at) == Some(Status::Booked);
                let answer = self.say(&format!("f1 arrive {at}"));
                if booked {
                    self.judged(&answer, lawful, "receiving");
                    assert!(!lawful || answer == "ok", "{answer}");
                    // The booking may have moved to another basis.
                    self.policy_decides();
                }
            }
            Turn::Decide { which, keep } => {
                let Some(at) = which.checked_rem(law.taken.len()) else { return };
                let how = if keep { "keep" } else { "release" };
                self.say(&format!("c1 decide {at} {how}"));
                self.policy_decides();
            }
        }
    }

    /// Copies from the ledger which bookings are marked as kept, and checks that this happens only
    /// after a revocation.
    fn policy_decides(&mut self) {
        let withdrawn = self.law.consents.iter().chain(&self.law.orders).any(|paper| paper.over);
        for (number, taken) in self.law.taken.iter_mut().enumerate() {
            let basis = self.script.ledger.commitment(CommitmentId(number as u64));
            let basis = basis.and_then(|commitment| commitment.basis());
            taken.kept = basis.is_some_and(|basis| basis.kind == BasisKind::Kept);
            assert!(
                !taken.kept || withdrawn,
                "a booking was marked as kept without any revocation"
            );
        }
    }

    /// Checks that no live commitment depends on a revoked basis, unless it is undecided or its
    /// patient has arrived.
    fn nothing_rests_on_what_was_withdrawn(&self) {
        for (id, commitment) in self.script.ledger.commitments_from(CommitmentId(0)) {
            let waits = commitment.rare.as_deref().is_some_and(|rare| rare.undecided.is_some());
            let bound = matches!(commitment.status, Status::Held | Status::Booked) && !waits;
            let Some(basis) = commitment.basis().filter(|_| bound) else { continue };
            let papers = match basis.kind {
                BasisKind::Consent => &self.law.consents,
                BasisKind::JudicialOrder => &self.law.orders,
                _ => continue,
            };
            let paper = &papers[usize::try_from(basis.reference).expect("the ID fits in usize")];
            assert!(paper.signed && !paper.over, "{id} depends on a revoked basis");
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(512))]

    #[test]
    fn ledger_permits_exactly_what_the_model_permits(turns in prop::collection::vec(turn(), 1..60)) {
        let mut story = Story::new();
        for turn in turns {
            story.carry_out(turn);
            story.nothing_rests_on_what_was_withdrawn();
        }
    }
}
