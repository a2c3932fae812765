//! Validation of arguments that clap cannot express.

use super::Arguments;
use crate::commands::{Cluster, ClusterChange, Command, Kind, Needed, Place, Question, Referral};
use calendar::Zone;
use input::values::ValueError;

/// An error in the command line.
#[derive(Debug)]
pub enum Mistake {
    /// clap rejected the arguments, or help was requested.
    Grammar(clap::Error),
    /// An option would have no effect in combination with another.
    Ignored {
        /// The ineffective option.
        option: &'static str,
        /// The option that it conflicts with.
        beside: &'static str,
    },
    /// The replacement for a dead node has the same node ID.
    SameNumber {
        /// The node ID.
        node: u64,
    },
    /// A time is ambiguous.
    Time(ValueError),
    /// A time range ends before it starts.
    Backwards {
        /// The start, formatted for display.
        from: String,
        /// The end, formatted for display.
        until: String,
    },
}

/// Checks for combinations of arguments that parse but make no sense.
///
/// # Errors
/// Returns the first invalid combination.
pub(super) fn check(arguments: &Arguments) -> Result<(), Mistake> {
    match &arguments.command {
        Command::Online(Question::Place(Place::Find(wanted))) => {
            let of_slots = [
                ("--weekday", !wanted.suiting.weekday.is_empty()),
                ("--hours", wanted.suiting.hours.is_some()),
                ("--days", wanted.days > 0),
            ];
            match of_slots.iter().find(|(_, said)| *said && wanted.need.kind == Kind::Bed) {
                Some((option, _)) => Err(Mistake::Ignored { option, beside: "--kind bed" }),
                None => needed(&wanted.need),
            }
        }
        Command::Online(Question::Referral(Referral::Request(wanted))) => needed(&wanted.need),
        Command::Online(Question::Cluster(Cluster::Change(ClusterChange::Replace(wanted))))
            if wanted.dead == wanted.new.node =>
        {
            Err(Mistake::SameNumber { node: wanted.dead })
        }
        _ => Ok(()),
    }
}

fn needed(wanted: &Needed) -> Result<(), Mistake> {
    let of_beds = [
        ("--area", wanted.area.is_some()),
        ("--age", wanted.age.is_some()),
        ("--isolation", wanted.isolation),
        ("--ventilator", wanted.ventilator),
    ];
    let of_slots = [
        ("--specialty", wanted.specialty.is_some()),
        ("--from", wanted.from.is_some()),
        ("--until", wanted.until.is_some()),
    ];
    let (foreign, beside): (&[_], _) = match wanted.kind {
        Kind::Bed => (&of_slots, "--kind bed"),
        Kind::Outpatient => (&of_beds, "--kind outpatient"),
        Kind::Teleconsultation => (&of_beds, "--kind teleconsultation"),
    };
    if let Some((option, _)) = foreign.iter().find(|(_, said)| *said) {
        return Err(Mistake::Ignored { option, beside });
    }
    match wanted.span().map_err(Mistake::Time)? {
        [Some(from), Some(until)] if until <= from => Err(Mistake::Backwards {
            from: Zone::CAPITAL.told(from),
            until: Zone::CAPITAL.told(until),
        }),
        _ => Ok(()),
    }
}
