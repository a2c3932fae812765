//! Feature levels only increase, and every newer operation requires its level.

use super::check;
use super::recovery::restoring::check_restored;
use crate::model::{Author, FeatureLevel, Moment, Role};
use crate::operations::RaiseLevel;
use crate::{Act, Command, Happening, Ledger, Outcome, Refusal};
use alloc::vec::Vec;

#[test]
fn level_is_raised_once_and_never_lowered() {
    let script = check(
        "
        0 - level 2 => RoleMissing
        0 d1 level 2 => RoleMissing
        0 o1 level 1 => ok
        0 o1 level 2 => ok
        1 o1 level 2 => ok
        2 o1 level 1 => ok
        3 d1 hold 0-0 => granted 0 at 0
        ",
    );
    assert_eq!(script.ledger.level(), FeatureLevel(2));
    let raised = |happening: &&Happening| matches!(happening, Happening::LevelRaised { .. });
    let raised: Vec<_> =
        script.events.iter().map(|event| &event.happening).filter(raised).collect();
    assert_eq!(raised, [&Happening::LevelRaised { level: FeatureLevel(2) }]);
    check_restored(&script.ledger);
}

/// A node of the first release must compute the same digests while the first level is in force.
#[test]
fn first_level_does_not_affect_the_digest() {
    let (mut first, mut second) = (Ledger::new(7), Ledger::new(7));
    first.pretend_level(FeatureLevel::FIRST);
    assert_eq!(first.digest(), second.digest());
    second.pretend_level(FeatureLevel(2));
    assert_ne!(first.digest(), second.digest());
}

#[test]
fn operation_is_rejected_until_its_level_is_enabled() {
    let mut ledger = Ledger::new(7);
    ledger.pretend_level(FeatureLevel(0));
    let mut ask = |act| {
        let author = Some(Author { principal: 1, role: Role::Operator });
        let command = Command { author, ..Command::natural(act) };
        ledger.apply(Moment::ZERO, &[command], &mut Vec::new()).remove(0).outcome
    };
    let unfinished = Refusal::UpgradeUnfinished { level: FeatureLevel::FIRST };
    assert_eq!(ask(Act::Tick), Outcome::Refused(unfinished));
    let raise = Act::RaiseLevel(RaiseLevel { to: FeatureLevel::FIRST });
    assert!(matches!(ask(raise), Outcome::Done(_)));
    assert!(matches!(ask(Act::Tick), Outcome::Done(_)));
}

/// Stopping is safer than applying older rules than the other nodes.
#[test]
fn unsupported_level_stops_the_node() {
    let stopped = std::panic::catch_unwind(|| check("0 o1 level 9999 => ok"));
    let said = stopped.err().and_then(|said| said.downcast_ref::<&str>().copied());
    assert_eq!(said, Some("this binary must support the raised feature level"));
}
