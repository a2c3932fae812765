//! A property test with random referrals, offers, answers, transport, visits, consents and delays.
//! No referral is accepted twice, no place leaks, and every referral eventually ends.

use crate::model::{OfferAnswer, Place, Referral, ReferralId, Stage, Status};
use crate::tests::recovery::restoring::check_restored;
use crate::tests::script::{BEGINNING, Script};
use crate::{Event, Happening, Ledger, Referred};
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
const LEVELS: [&str; 5] = ["red", "orange", "yellow", "green", "blue"];

/// The desk that makes referrals. It never books directly.
const DESK: u64 = 1;

/// One random step: its kind, its referral, a variant selector and the delay before it.
#[derive(Clone, Copy, Debug)]
struct Deed {
    what: u8,
    whom: usize,
    how: usize,
    later: u64,
}

struct Story {
    script: Script,
    now: u64,
}

impl Story {
    fn new() -> Self {
        let ledger = Ledger::new(crate::tests::script::INCARNATION);
        let mut script = Script { ledger, events: Vec::new() };
        for line in SETUP {
            script.line(line);
        }
        Self { script, now: 1 }
    }

    fn say(&mut self, line: &str) -> String {
        self.script.line(&format!("{} {line}", self.now))
    }

    /// Picks one of the retained referrals.
    fn pick(&self, whom: usize) -> Option<(u64, Referral)> {
        let known: Vec<_> = self.script.ledger.referrals_from(ReferralId(0)).collect();
        let (id, referral) = known.get(whom % known.len().max(1))?;
        Some((id.0, (*referral).clone()))
    }

    fn happen(&mut self, deed: Deed) {
        self.now += deed.later;
        for facility in ["OCIMB000011", "OCIMS000015"] {
            self.say(&format!("f1 heartbeat {facility}"));
        }
        let level = LEVELS[deed.how % LEVELS.len()];
        if deed.what == 0 {
            let need = ["icu", "card", "tele", "icu"][deed.how % 4];
            let person = ["", "person=1", "person=2"][deed.whom % 3];
            let from = ["", "from=OCIMB000023"][deed.how / 4 % 2];
            let triage = if deed.how.is_multiple_of(5) { "" } else { "triage=" };
            let level = if triage.is_empty() { "" } else { level };
            self.say(&format!("d1 refer {need} {person} {from} {triage}{level}"));
            return;
        }
        let Some((id, referral)) = self.pick(deed.whom) else { return };
        let what = if deed.what == ONWARD { onward(referral.stage, deed.how) } else { deed.what };
        let line = line(Deed { what, ..deed }, self.now, id, &referral, level);
        self.say(&line);
    }

    /// Completes the visits of all arrived patients and advances time. Then checks that every
    /// referral has ended and left no commitment behind.
    fn settle(&mut self) {
        let open = |ledger: &Ledger| {
            ledger.referrals_from(ReferralId(0)).filter(|(_, r)| r.stage.is_open()).count()
        };
        for _ in 0..2_000 {
            let there: Vec<_> = self.script.ledger.referrals_from(ReferralId(0)).collect();
            let there =
                there.iter().filter(|(_, r)| matches!(r.stage, Stage::Arrived | Stage::Admitted));
            let visits: Vec<_> = there.filter_map(|(_, r)| r.commitment).collect();
            for visit in visits {
                let known = self.script.ledger.commitment(visit).expect("the commitment is live");
                let verb =
                    if matches!(known.place, Place::Bed(_)) { "discharge" } else { "fulfil" };
                assert_eq!(self.say(&format!("f1 {verb} {visit}")), "ok");
            }
            if open(&self.script.ledger) == 0 {
                break;
            }
            let due = self.script.ledger.next_due().expect("an open referral must have a timer");
            self.now = self.now.max(due.seconds() + 1 - BEGINNING);
            self.say("- tick");
        }
        assert_eq!(open(&self.script.ledger), 0, "a referral never ended");
        let commitments = self.script.ledger.commitments_from(crate::model::CommitmentId(0));
        // Arrived patients may stay. All other commitments made for referrals must have ended.
        let leaked = commitments.filter(|(_, c)| {
            let referred = c.author.is_some_and(|author| author.principal == DESK);
            c.referral().is_some() || referred && matches!(c.status, Status::Held | Status::Booked)
        });
        let leaked: Vec<_> = leaked.filter(|(_, c)| c.status.is_live()).map(|(id, _)| id).collect();
        assert_eq!(leaked, [], "a place leaked");
    }
}

/// The step kind that selects the usual next step for the referral's stage.
const ONWARD: u8 = 32;

const fn onward(stage: Stage, how: usize) -> u8 {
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
    choices[how / 3 % 2]
}

/// Builds the table line for a step. It usually names the current round and newest offer, and
/// sometimes stale ones.
fn line(deed: Deed, now: u64, id: u64, referral: &Referral, level: &str) -> String {
    let how = deed.how;
    let round = if how.is_multiple_of(11) { 0 } else { referral.round };
    let offer = referral.last_offer.saturating_sub(u32::try_from(how % 2).unwrap_or_default());
    let place = |at: usize| PLACES[at % PLACES.len()];
    let commitment = referral.commitment.map_or_else(|| "0".to_string(), |id| id.to_string());
    let soon = now + how as u64 % 400;
    let candidates = format!("{} | {} | {}", place(how), place(how + 1), place(how / 7));
    match deed.what {
        1 => format!("d1 triage {id} triage={level}"),
        2 | 3 => format!("- offer {id} {candidates} round={round} widened=1 arrival=300"),
        4 | 5 => format!("- invite {id} {candidates} round={round} arrival=300"),
        6 => format!("- notify {id} {candidates} round={round} widened=1 over=full arrival=300"),
        7..=9 => format!("f1 accept {id} {offer}"),
        10 => format!("f1 refuse {id} {offer} {}", ["bed", "level"][how % 2]),
        11 => format!("d1 advance {id} arranged expected={soon}"),
        12 => format!("d1 advance {id} departed expected={soon}"),
        13 | 14 => format!("f1 arrive {commitment}"),
        15 => format!("f1 advance {id} admitted"),
        16 => format!("f1 discharge {commitment}"),
        17 => format!("f1 fulfil {commitment}"),
        18 => format!("{} cancel {commitment}", ["d1", "f1"][how % 2]),
        19 => format!("f1 noshow {commitment}"),
        20 => format!("d1 exit {id} {}", ["withdrawn", "died", "improved", "elsewhere"][how % 4]),
        21 => format!("f1 return {id} 0-{} | 1-{}", how % 48, how % 47),
        22 => format!("f1 return {id} because=healed"),
        23 => format!("f3 transfer {commitment} {candidates}"),
        24 => format!("c1 grant {} until=900000", 1 + how % 2),
        25 => format!("c1 revoke {} bookings=release", how % 8),
        26 => format!("c1 answer {} {}", how % 12, ["yes until=900000", "no"][how % 2]),
        27 => format!("d2 book {}", place(how)),
        28 => format!("d2 cancel {}", how % 20),
        29 => format!("f1 report OCIMB000011/icu #{} total=4 free={}", 2 + how, how % 4),
        30 => "- offer 9".to_string(),
        _ => "- tick".to_string(),
    }
}

/// Checks that a referral is accepted at most once between losses of its place.
fn check_acceptances(events: &[Event]) {
    let mut accepted: BTreeMap<ReferralId, u32> = BTreeMap::new();
    for event in events {
        let Happening::Referral { referral, step, .. } = &event.happening else { continue };
        let count = accepted.entry(*referral).or_default();
        match step {
            Referred::Accepted { .. } => *count += 1,
            Referred::Reopened { .. } => *count = 0,
            Referred::OfferEnded { answer, .. } => assert_ne!(*answer, OfferAnswer::Accepted),
            _ => {}
        }
        assert!(*count <= 1, "{referral} was accepted twice");
    }
}

fn deeds() -> impl Strategy<Value = Vec<Deed>> {
    let later = prop_oneof![60 => 0_u64..3, 30 => 10_u64..100, 3 => 1_000_u64..9_000];
    // Requests must be frequent enough that the other steps have referrals to act on.
    let what = prop_oneof![1 => Just(0_u8), 3 => 0_u8..ONWARD, 4 => Just(ONWARD)];
    let deed = (what, any::<usize>(), 0_usize..10_000, later);
    let deed = deed.prop_map(|(what, whom, how, later)| Deed { what, whom, how, later });
    proptest::collection::vec(deed, 1..90)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(192))]

    /// All invariants are checked after every step; this test also checks the final state.
    #[test]
    fn every_referral_ends_and_none_is_accepted_twice(deeds in deeds()) {
        let mut story = Story::new();
        let half = deeds.len() / 2;
        for (at, deed) in deeds.into_iter().enumerate() {
            story.happen(deed);
            if at == half {
                check_restored(&story.script.ledger);
            }
        }
        story.settle();
        check_restored(&story.script.ledger);
        check_acceptances(&story.script.events);
    }
}

/// Checks the coverage of the generated scenarios.
#[test]
fn scenarios_reach_every_stage() {
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    let mut runner = TestRunner::deterministic();
    let mut reached: BTreeMap<String, u32> = BTreeMap::new();
    for _ in 0..150 {
        let mut story = Story::new();
        let deeds =
            deeds().new_tree(&mut runner).expect("the strategy generates a value").current();
        for deed in deeds {
            story.happen(deed);
            for (_, referral) in story.script.ledger.referrals_from(ReferralId(0)) {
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
