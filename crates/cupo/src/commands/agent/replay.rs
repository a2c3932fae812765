//! `cupo agent replay`: shows what a file of HL7 messages would do, without changing anything.

use crate::commands::table_files;
use crate::commands::{CommandError, Context, GlobalOptions};
use agent::{MessageEffect, Replay, Site, WardSummary};
use api::names::NameField;
use clap::Args;
use errors::Exit;
use i18n::{Language, localize, t};
use input::{files, values};
use ledger::model::Clues;
use output::{Cell, sheet, tables};
use std::io::{self, BufReader};
use std::path::PathBuf;

/// The number of rejected messages that are explained unless `--messages` lists them all.
const SHOWN_REJECTIONS_MAX: u64 = 10;

/// Arguments of `cupo agent replay`.
#[derive(Debug, Args)]
pub struct ReplayArgs {
    #[arg(value_name = "FILE", help = localize(t!("help-agent-replay-file")))]
    file: PathBuf,
    #[arg(long, value_name = "FILE", help = localize(t!("help-agent-replay-site")))]
    site: Option<PathBuf>,
    #[arg(long, help = localize(t!("help-agent-replay-messages")))]
    messages: bool,
    #[arg(long, conflicts_with = "messages", help = localize(t!("help-agent-replay-propose")))]
    propose: bool,
    #[arg(long, value_name = "CLUES", value_parser = values::parse_clues, requires = "propose",
        help = localize(t!("help-agent-replay-facility")))]
    facility: Option<Clues>,
}

sheet! {
    /// A table row with the effect of one message.
    MESSAGES message_row(number: u64, message: &MessageEffect, language: Language) {
        let (Ok(text) | Err(text)) = &message.effect;
        "number" t!("agent-column-number") => Cell::Number(number);
        "control_id" t!("agent-column-control-id") => Cell::text(&message.control_id);
        "type" t!("agent-column-type") => Cell::text(&message.kind);
        "result" t!("agent-column-result") => match message.effect {
            Ok(_) => Cell::Label { code: "accepted", names: t!("agent-replay-accepted") },
            Err(_) => Cell::Label { code: "rejected", names: t!("agent-replay-rejected") },
        };
        "effect" t!("agent-column-effect") => Cell::text(text.get(language));
    }
}

sheet! {
    /// A table row with the beds of one of the hospital's wards.
    WARDS ward_row(ward: &WardSummary) {
        let [free, occupied, dirty, out_of_use, unknown] = ward.counts.map(u64::from);
        "code" t!("agent-column-code") => Cell::text(&ward.code);
        "service" t!("agent-column-service") => Cell::text(ward.services.join(", "));
        "beds" t!("agent-column-beds") => Cell::Count(ward.beds.len() as u64);
        "free" t!("agent-column-free") => Cell::Count(free);
        "occupied" t!("agent-column-occupied") => Cell::Count(occupied);
        "dirty" t!("agent-column-dirty") => Cell::Count(dirty);
        "out_of_use" t!("agent-column-out-of-use") => Cell::Count(out_of_use);
        "unknown" t!("agent-column-unknown") => Cell::Count(unknown);
        "unlisted" t!("agent-column-unlisted") => Cell::Count(ward.unlisted.len() as u64);
    }
}

/// Replays the file. Exits with 2 if the agent would reject any of its messages.
pub async fn run(common: &GlobalOptions, args: &ReplayArgs) -> Result<Exit, CommandError> {
    let context = Context::new(common)?;
    let site = args.site.as_deref().map_or_else(|| Ok(Site::unmapped()), Site::load)?;
    let mut replay = Replay::new(&site, tables::now());
    let (total, rejected) = read(&context, args, &mut replay)?;
    let services = match args.facility {
        Some(clues) => context.get_facility(clues).await?.services,
        None => Vec::new(),
    };
    let services: Vec<_> = services.iter().map(|known| known.name.code()).collect();
    let proposal = replay.proposal(&services);
    if args.propose {
        io::Write::write_all(&mut io::stdout(), proposal.as_bytes())?;
    } else if !args.messages {
        context.print_table(&WARDS, &replay.wards().iter().map(ward_row).collect::<Vec<_>>())?;
    }
    context.print_notice(t!("agent-replay-summary", total, rejected));
    if !args.propose && !proposal.is_empty() {
        context.print_notice(t!("agent-replay-unmapped").into());
    }
    Ok(if rejected == 0 { Exit::Success } else { Exit::Usage })
}

/// Applies the file, and returns the numbers of all messages and of the rejected ones.
fn read(
    context: &Context,
    args: &ReplayArgs,
    replay: &mut Replay<'_>,
) -> Result<(u64, u64), CommandError> {
    let file = table_files::open(&args.file)
        .map_err(|error| table_files::with_file_name(&args.file, error))?;
    let mut total = 0;
    let mut rejected = 0;
    let mut printer = context.printer();
    if args.messages {
        printer.print_header(&MESSAGES)?;
    }
    let mut messages = agent::MessageFile::new(BufReader::new(file));
    while let Some(frame) =
        messages.next_message().map_err(|error| files::unreadable_error(&args.file, error))?
    {
        let message = replay.apply(&frame);
        total += 1;
        rejected += u64::from(message.effect.is_err());
        match &message.effect {
            _ if args.messages => {
                printer.print_streamed_row(
                    &MESSAGES,
                    &message_row(total, &message, context.language),
                )?;
            }
            Err(problem) if rejected <= SHOWN_REJECTIONS_MAX => {
                context.print_notice(t!("agent-replay-problem", number = total, problem));
            }
            _ => {}
        }
    }
    if let Some(problem) = messages.batch_problem() {
        return Err(files::invalid_file_error(&args.file, problem).into());
    }
    if total == 0 {
        return Err(files::invalid_file_error(&args.file, t!("agent-replay-empty").into()).into());
    }
    Ok((total, rejected))
}
