//! A property test with random referrals, offers, answers, transport, visits, consents and delays.
//! No referral is accepted twice, no place leaks, and every referral eventually ends.

use crate::model::{OfferAnswer, Place, Referral, ReferralId, Stage, Status};
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::{START_SECONDS, Script};
use crate::{Event, EventKind, Ledger, ReferralEvent};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use proptest::prelude::*;

const SETUP: [&str; 14] = [
    "0 o1 institution IMB",
    "0 o1 institution IMS",
    "0 o1 facility OCIMB000011 icu:beds=4!",
    "0 o1 facility OCIMS000015 icu:beds=2!",
    "0 o1 facility OCIMB000023 card:slots tele:tele",
    "0 f1 report OCIMB000011/icu #1 total=4 free=3 through=0",
    "0 f2 report OCIMS000015/icu #1 total=2 free=2 through=0",
    "0 f3 publish OCIMB000023/card start=3000 step=3000 cols=24 cap=2 row=80000 rows=2",
    "0 f3 publish OCIMB000023/tele start=9000 step=3000 cols=24 cap=1 row=80000 rows=2",
    "0 o1 policy consent:all:all asking:hold:all emergency:all:all unaffiliated=IMB answer=90 \
        within=0/60/120/400/900 offers=20/40/60/80/100 triages=300 returns=900 expires=20000",
    "0 - register 1 registered",
    "0 - register 2 registered",
    "0 f1 intake OCIMB000011/icu reserved=1",
    "0 - same 1 1",
];

const PLACES: [&str; 6] = ["OCIMB000011/icu", "OCIMS000015/icu", "0-0", "0-20", "1-3", "1-30"];
const TRIAGE_LEVELS: [&str; 5] = ["red", "orange", "yellow", "green", "blue"];

/// The ID of the desk that makes the referrals. This desk never books directly.
const REFERRING_DESK: u64 = 1;

/// One random step of the test: the kind of action, the referral to act on, a number that selects
/// the action's variant, and the delay before it.
#[derive(Clone, Copy, Debug)]
struct Step {
    kind: u8,
    target: usize,
    variant: usize,
    delay: u64,
}

struct Scenario {
    script: Script,
    now: u64,
}

impl Scenario {
    fn new() -> Self {
        let ledger = Ledger::new(crate::tests::script::INCARNATION);
        let mut script = Script { ledger, events: Vec::new() };
        for line in SETUP {
            script.line(line);
        }
        Self { script, now: 1 }
    }

    fn run(&mut self, line: &str) -> String {
        self.script.line(&format!("{} {line}", self.now))
    }

    /// Picks one of the referrals that the ledger still holds, using `target` as an index that
    /// wraps around.
    fn pick(&self, target: usize) -> Option<(u64, Referral)> {
        let records: Vec<_> = self.script.ledger.referrals_from(ReferralId(0)).collect();
        let (id, referral) = records.get(target % records.len().max(1))?;
        Some((id.0, (*referral).clone()))
    }

    fn apply_step(&mut self, next: Step) {
        self.now += next.delay;
        for facility in ["OCIMB000011", "OCIMS000015"] {
            self.run(&format!("f1 heartbeat {facility}"));
        }
        let level = TRIAGE_LEVELS[next.variant % TRIAGE_LEVELS.len()];
        if next.kind == 0 {
            let need = ["icu", "card", "tele", "icu"][next.variant % 4];
            let person = ["", "person=1", "person=2"][next.target % 3];
            let from = ["", "from=OCIMB000023"][next.variant / 4 % 2];
            let triage = if next.variant.is_multiple_of(5) { "" } else { "triage=" };
            let level = if triage.is_empty() { "" } else { level };
            self.run(&format!("d1 refer {need} {person} {from} {triage}{level}"));
            return;
        }
        let Some((id, referral)) = self.pick(next.target) else { return };
        let kind = if next.kind == USUAL_NEXT_STEP {
            usual_next_step(referral.stage, next.variant)
        } else {
            next.kind
        };
        let line = line(Step { kind, ..next }, self.now, id, &referral, level);
        self.run(&line);
    }

    /// Completes the visits of all arrived patients and advances time. Then checks that every
    /// referral has ended and left no commitment behind.
    fn run_to_completion(&mut self) {
        let open = |ledger: &Ledger| {
            ledger.referrals_from(ReferralId(0)).filter(|(_, r)| r.stage.is_open()).count()
        };
        for _ in 0..2_000 {
            let arrived: Vec<_> = self.script.ledger.referrals_from(ReferralId(0)).collect();
            let arrived =
                arrived.iter().filter(|(_, r)| matches!(r.stage, Stage::Arrived | Stage::Admitted));
            let visits: Vec<_> = arrived.filter_map(|(_, r)| r.commitment).collect();
            for visit in visits {
                let records = self.script.ledger.commitment(visit).expect("the commitment is live");
                let verb =
                    if matches!(records.place, Place::Bed(_)) { "discharge" } else { "fulfil" };
                assert_eq!(self.run(&format!("f1 {verb} {visit}")), "ok");
            }
            if open(&self.script.ledger) == 0 {
                break;
            }
            let due = self
                .script
                .ledger
                .next_timer_deadline()
                .expect("an open referral must have a timer");
            self.now = self.now.max(due.seconds() + 1 - START_SECONDS);
            self.run("- tick");
        }
        assert_eq!(open(&self.script.ledger), 0, "a referral never ended");
        let commitments = self.script.ledger.commitments_from(crate::model::CommitmentId(0));
        // Arrived patients may stay. All other commitments made for referrals must have ended.
        let leaked: Vec<_> = commitments
            .filter(|(_, c)| {
                let referred = c.author.is_some_and(|author| author.principal == REFERRING_DESK);
                c.referral().is_some()
                    || referred && matches!(c.status, Status::Held | Status::Booked)
            })
            .filter(|(_, c)| c.status.is_live())
            .map(|(id, _)| id)
            .collect();
        assert_eq!(leaked, [], "a place leaked");
    }
}

/// The step kind that selects the usual next step for the referral's stage.
const USUAL_NEXT_STEP: u8 = 32;

const fn usual_next_step(stage: Stage, variant: usize) -> u8 {
    let choices: [u8; 2] = match stage {
        Stage::Requested => [1, 1],
        Stage::Searching => [2, 4],
        Stage::Offered => [7, 26],
        Stage::Accepted => [11, 12],
        Stage::TransportArranged => [12, 13],
        Stage::Departed => [13, 13],
        Stage::Arrived => [15, 17],
        Stage::Admitted => [16, 17],
        Stage::ReturnOwed => [21, 22],
        Stage::Returned => [13, 17],
        Stage::Closed(_) => [24, 24],
    };
    choices[variant / 3 % 2]
}

/// Builds the line of test script for a step. The line usually names the referral's current round
/// and newest offer, but sometimes outdated ones.
fn line(next: Step, now: u64, id: u64, referral: &Referral, level: &str) -> String {
    let variant = next.variant;
    let round = if variant.is_multiple_of(11) { 0 } else { referral.round };
    let offer = referral.last_offer.saturating_sub(u32::try_from(variant % 2).unwrap_or_default());
    let place = |at: usize| PLACES[at % PLACES.len()];
    let commitment = referral.commitment.map_or_else(|| "0".to_string(), |id| id.to_string());
    let soon = now + variant as u64 % 400;
    let candidates =
        format!("{} | {} | {}", place(variant), place(variant + 1), place(variant / 7));
    match next.kind {
        1 => format!("d1 triage {id} triage={level}"),
        2 | 3 => format!("- offer {id} {candidates} round={round} widened=1 arrival=300"),
        4 | 5 => format!("- invite {id} {candidates} round={round} arrival=300"),
        6 => format!("- notify {id} {candidates} round={round} widened=1 over=full arrival=300"),
        7..=9 => format!("f1 accept {id} {offer}"),
        10 => format!("f1 refuse {id} {offer} {}", ["bed", "level"][variant % 2]),
        11 => format!("d1 advance {id} arranged expected={soon}"),
        12 => format!("d1 advance {id} departed expected={soon}"),
        13 | 14 => format!("f1 arrive {commitment}"),
        15 => format!("f1 advance {id} admitted"),
        16 => format!("f1 discharge {commitment}"),
        17 => format!("f1 fulfil {commitment}"),
        18 => format!("{} cancel {commitment}", ["d1", "f1"][variant % 2]),
        19 => format!("f1 noshow {commitment}"),
        20 => {
            format!("d1 exit {id} {}", ["withdrawn", "died", "improved", "elsewhere"][variant % 4])
        }
        21 => format!("f1 return {id} 0-{} | 1-{}", variant % 48, variant % 47),
        22 => format!("f1 return {id} because=healed"),
        23 => format!("f3 transfer {commitment} {candidates}"),
        24 => format!("c1 grant {} until=900000", 1 + variant % 2),
        25 => format!("c1 revoke {} bookings=release", variant % 8),
        26 => format!("c1 answer {} {}", variant % 12, ["yes until=900000", "no"][variant % 2]),
        27 => format!("d2 book {}", place(variant)),
        28 => format!("d2 cancel {}", variant % 20),
        29 => format!("f1 report OCIMB000011/icu #{} total=4 free={}", 2 + variant, variant % 4),
        30 => "- offer 9".to_string(),
        _ => "- tick".to_string(),
    }
}

/// Checks that a referral is never accepted a second time unless it lost its place in between.
fn check_acceptances(events: &[Event]) {
    let mut accepted: BTreeMap<ReferralId, u32> = BTreeMap::new();
    for event in events {
        let EventKind::Referral { referral, event, .. } = &event.kind else { continue };
        let count = accepted.entry(*referral).or_default();
        match event {
            ReferralEvent::Accepted { .. } => *count += 1,
            ReferralEvent::Reopened { .. } => *count = 0,
            ReferralEvent::OfferEnded { answer, .. } => assert_ne!(*answer, OfferAnswer::Accepted),
            _ => {}
        }
        assert!(*count <= 1, "{referral} was accepted twice");
    }
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let delay = prop_oneof![60 => 0_u64..3, 30 => 10_u64..100, 3 => 1_000_u64..9_000];
    // Steps of kind 0, which request a referral, must be frequent enough that the other steps have
    // referrals to act on.
    let kind = prop_oneof![1 => Just(0_u8), 3 => 0_u8..USUAL_NEXT_STEP, 4 => Just(USUAL_NEXT_STEP)];
    let next = (kind, any::<usize>(), 0_usize..10_000, delay);
    let next =
        next.prop_map(|(kind, target, variant, delay)| Step { kind, target, variant, delay });
    proptest::collection::vec(next, 1..90)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// All invariants are checked after every step; this test also checks the final state.
    #[test]
    #[ignore = "suite: stress"]
    fn every_referral_ends_and_none_is_accepted_twice(steps in steps()) {
        let mut scenario = Scenario::new();
        let half = steps.len() / 2;
        for (at, next) in steps.into_iter().enumerate() {
            scenario.apply_step(next);
            if at == half {
                assert_restore_round_trips(&scenario.script.ledger);
            }
        }
        scenario.run_to_completion();
        assert_restore_round_trips(&scenario.script.ledger);
        check_acceptances(&scenario.script.events);
    }
}

/// Checks that the randomly generated scenarios reach every referral stage.
#[test]
#[ignore = "suite: stress"]
fn scenarios_reach_every_stage() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    let mut runner = TestRunner::deterministic();
    let mut reached: BTreeMap<String, u32> = BTreeMap::new();
    for _ in 0..150 {
        let mut scenario = Scenario::new();
        let steps =
            steps().new_tree(&mut runner).expect("the strategy generates a value").current();
        for next in steps {
            scenario.apply_step(next);
            for (_, referral) in scenario.script.ledger.referrals_from(ReferralId(0)) {
                *reached.entry(format!("{:?}", referral.stage)).or_default() += 1;
                if referral.open_offers().any(|offer| offer.answer == OfferAnswer::Agreed) {
                    *reached.entry("Agreed".to_string()).or_default() += 1;
                }
            }
        }
    }
    for stage in [
        "Requested",
        "Searching",
        "Offered",
        "Agreed",
        "Accepted",
        "TransportArranged",
        "Departed",
        "Arrived",
        "Admitted",
        "ReturnOwed",
        "Returned",
        "Closed(Returned)",
        "Closed(Withdrawn)",
        "Closed(Discharged)",
    ] {
        assert!(reached.contains_key(stage), "no scenario reaches {stage}: {reached:?}");
    }
}
