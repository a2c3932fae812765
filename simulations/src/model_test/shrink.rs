//! Shrinks a failing scenario by removing every command that is not needed for a mismatch.

use super::retell;
use crate::generate::Entry;
use crate::model::Mistake;
use ledger::model::{Moment, RequestId};
use ledger::{Act, Command};

/// Maximum number of replays per shrinking strategy, to bound the time.
const TELLINGS_MAX: usize = 2_000;

/// Returns a smaller scenario that still has a mismatch, though possibly a different one. Commands
/// are first replaced by ticks, which preserves the revisions used as fencing tokens. Then the
/// unneeded ticks are removed.
#[must_use]
pub fn shrink(story: &[Entry], mistake: Option<Mistake>) -> Vec<Entry> {
    let silenced = reduce(apart(story), Way::Silence, mistake);
    together(&reduce(silenced, Way::LeaveOut, mistake))
}

/// Returns the number of commands in a scenario that are not plain ticks.
#[must_use]
pub fn telling(story: &[Entry]) -> usize {
    let commands = story.iter().flat_map(|entry| &entry.commands);
    commands.filter(|command| !is_silent(command)).count()
}

/// A way of taking commands out of a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Way {
    /// Replace them with ticks.
    Silence,
    /// Remove them.
    LeaveOut,
}

/// A command with its original entry. Commands of one entry stay together.
#[derive(Clone, Debug)]
struct Told {
    entry: usize,
    moment: Moment,
    command: Command,
}

fn reduce(mut told: Vec<Told>, way: Way, mistake: Option<Mistake>) -> Vec<Told> {
    let mut piece = told.len().div_ceil(2).max(1);
    let mut tellings = 0;
    loop {
        let (mut from, mut shorter) = (0, false);
        while from < told.len() && tellings < TELLINGS_MAX {
            let to = told.len().min(from + piece);
            let attempt = without(&told, from..to, way);
            let upto = attempt.and_then(|attempt| {
                tellings += 1;
                failing(&attempt, mistake).map(|upto| attempt[..upto].to_vec())
            });
            match upto {
                Some(left) => {
                    (told, shorter) = (left, true);
                    if way == Way::Silence {
                        from = to;
                    }
                }
                None => from = to,
            }
        }
        if piece == 1 && !shorter || tellings == TELLINGS_MAX {
            return told;
        }
        piece = (piece / 2).max(1);
    }
}

/// Returns the scenario without the commands in `range`, or `None` if that changes nothing.
fn without(told: &[Told], range: std::ops::Range<usize>, way: Way) -> Option<Vec<Told>> {
    if way == Way::LeaveOut {
        return Some(told[..range.start].iter().chain(&told[range.end..]).cloned().collect());
    }
    if told[range.clone()].iter().all(|one| is_silent(&one.command)) {
        return None;
    }
    let mut silenced = told.to_vec();
    silenced[range].iter_mut().for_each(|one| one.command = Command::natural(Act::Tick));
    Some(silenced)
}

fn is_silent(command: &Command) -> bool {
    command.act == Act::Tick && command.request == RequestId::Natural
}

fn apart(story: &[Entry]) -> Vec<Told> {
    let entries = story.iter().enumerate();
    let told = entries.flat_map(|(number, entry)| {
        let commands = entry.commands.iter().cloned();
        commands.map(move |command| Told { entry: number, moment: entry.moment, command })
    });
    told.collect()
}

fn together(told: &[Told]) -> Vec<Entry> {
    let entries = told.chunk_by(|one, next| one.entry == next.entry);
    let entry = |told: &[Told]| Entry {
        moment: told[0].moment,
        commands: told.iter().map(|one| one.command.clone()).collect(),
    };
    entries.map(entry).collect()
}

/// Returns the number of commands up to the first mismatch, if there is one.
fn failing(told: &[Told], mistake: Option<Mistake>) -> Option<usize> {
    let story = together(told);
    let mismatch = retell(&story, mistake)?;
    let entries = usize::try_from(mismatch.entry + 1).unwrap_or(usize::MAX);
    Some(story.iter().take(entries).map(|entry| entry.commands.len()).sum())
}
