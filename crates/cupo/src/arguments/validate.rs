//! Checks on arguments that clap's own validation rules cannot express.

use super::Arguments;
use crate::commands::{
    ClusterChange, ClusterCommand, Command, Kind, NeedArgs, OnlineCommand, PlaceCommand,
    ReferralCommand,
};
use calendar::Zone;
use i18n::Texts;
use input::values::ValueError;

/// An error in the command line.
#[derive(Debug)]
pub enum UsageError {
    /// clap rejected the arguments, or help was requested.
    Clap(clap::Error),
    /// A command or argument does not exist.
    UnknownName {
        /// clap's error.
        error: clap::Error,
        /// What to type instead.
        hint: Texts<String>,
    },
    /// An option would have no effect in combination with another.
    IneffectiveOption {
        /// The ineffective option.
        option: &'static str,
        /// The option that it conflicts with.
        conflicts_with: &'static str,
    },
    /// The replacement for a dead node has the same node ID.
    SameNodeId {
        /// The node ID.
        node: u64,
    },
    /// A time is ambiguous.
    AmbiguousTime(ValueError),
    /// A time range ends before it starts.
    ReversedRange {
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
pub(super) fn check(arguments: &Arguments) -> Result<(), UsageError> {
    match &arguments.command {
        Command::Online(OnlineCommand::Place(PlaceCommand::Find(args))) => {
            let slot_options = [
                ("--weekday", !args.suiting.weekday.is_empty()),
                ("--hours", args.suiting.hours.is_some()),
                ("--days", args.days > 0),
            ];
            match slot_options.iter().find(|(_, is_set)| *is_set && args.need.kind == Kind::Bed) {
                Some((option, _)) => {
                    Err(UsageError::IneffectiveOption { option, conflicts_with: "--kind bed" })
                }
                None => check_need(&args.need),
            }
        }
        Command::Online(OnlineCommand::Referral(ReferralCommand::Request(args))) => {
            check_need(&args.need)
        }
        Command::Online(OnlineCommand::Cluster(ClusterCommand::Change(
            ClusterChange::Replace(args),
        ))) if args.dead == args.new.node => Err(UsageError::SameNodeId { node: args.dead }),
        _ => Ok(()),
    }
}

fn check_need(args: &NeedArgs) -> Result<(), UsageError> {
    let bed_options = [
        ("--area", args.area.is_some()),
        ("--age", args.age.is_some()),
        ("--newborn", args.newborn),
        ("--pregnant", args.pregnant),
        ("--isolation", args.isolation),
        ("--capability", !args.capability.is_empty()),
        ("--ventilator", args.ventilator),
    ];
    let slot_options = [
        ("--specialty", args.specialty.is_some()),
        ("--from", args.from.is_some()),
        ("--until", args.until.is_some()),
    ];
    let (inapplicable, conflicts_with): (&[_], _) = match args.kind {
        Kind::Bed => (&slot_options, "--kind bed"),
        Kind::Outpatient => (&bed_options, "--kind outpatient"),
        Kind::Teleconsultation => (&bed_options, "--kind teleconsultation"),
    };
    if let Some((option, _)) = inapplicable.iter().find(|(_, is_set)| *is_set) {
        return Err(UsageError::IneffectiveOption { option, conflicts_with });
    }
    match args.time_range().map_err(UsageError::AmbiguousTime)? {
        [Some(from), Some(until)] if until <= from => Err(UsageError::ReversedRange {
            from: Zone::MEXICO_CITY.display(from),
            until: Zone::MEXICO_CITY.display(until),
        }),
        _ => Ok(()),
    }
}
