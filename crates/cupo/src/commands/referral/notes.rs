//! `cupo referral add-note` and `notes`. A note is read from a file, because arguments appear in
//! the process list and the shell history.

use super::referral_name;
use crate::commands::{CommandError, Context};
use api::convert::care::note;
use api::v1;
use api::v1::details_service_client::DetailsServiceClient as Details;
use clap::Args;
use errors::Exit;
use i18n::{localize, t};
use input::files;
use input::values::{self, choices};
use ledger::limits::ENVELOPE_BYTES_MAX;
use output::tables::labels;
use output::{Cell, sheet};
use std::collections::BTreeMap;
use std::path::PathBuf;

/// Arguments of `cupo referral add-note`.
#[derive(Clone, Debug, Args)]
pub struct AddNoteArgs {
    #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL",
        help = localize(t!("help-referral-referral-number")))]
    pub id: u64,
    #[arg(long, value_parser = choices::note_kind, value_name = "KIND",
        help = localize(t!("note-help-kind")))]
    pub kind: i32,
    #[arg(long, value_name = "FILE|-", help = localize(t!("note-help-from")))]
    pub from: PathBuf,
}

sheet! {
    /// One field of a note.
    FIELD field_row(number: u64, kind: i32, name: &str, text: &str) {
        "number" t!("column-known-number") => Cell::Number(number);
        "kind" t!("note-column-kind") => labels::note_kind(kind);
        "field" t!("note-column-field") => Cell::text(name);
        "text" t!("note-column-text") => Cell::text(text);
    }
}

pub(super) async fn add(
    context: &Context,
    args: &AddNoteArgs,
    request_id: String,
) -> Result<Exit, CommandError> {
    let allowed: Vec<_> = note::fields(v1::NoteKind::try_from(args.kind).unwrap_or_default())
        .iter()
        .map(|field| field.name)
        .collect();
    let file = files::read_text(&args.from, ENVELOPE_BYTES_MAX)?;
    let mut texts: BTreeMap<&str, String> = BTreeMap::new();
    for (line, text) in (1_usize..).zip(file.lines()).filter(|(_, text)| !text.trim().is_empty()) {
        let pair = text.split_once('=').filter(|(name, _)| allowed.contains(&name.trim()));
        let Some((name, value)) = pair else {
            let problem = t!("details-invalid-line", line, fields = allowed.join(", "));
            return Err(files::invalid_file_error(&args.from, problem).into());
        };
        texts.entry(name.trim()).or_default().extend([value.trim(), "\n"]);
    }
    let name = referral_name(args.id);
    let request = v1::AddReferralNoteRequest {
        name: name.clone(),
        kind: args.kind,
        content: Some(note::from_texts(|field| texts.get(field).map_or("", String::as_str))),
        author: context.session.author(),
        request_id,
        ..Default::default()
    };
    let response = request!(context, send, Details::add_referral_note, request)?;
    context.print_changed(&name, response.revision)
}

pub(super) async fn list(context: &Context, id: u64) -> Result<Exit, CommandError> {
    let author = context.session.author();
    let request = v1::GetReferralNotesRequest { name: referral_name(id), author };
    let notes = request!(context, read, Details::get_referral_notes, request)?.notes;
    let mut rows = Vec::new();
    for (number, entry) in (1_u64..).zip(&notes) {
        let Some(content) = &entry.content else {
            context.print_notice(t!("note-withheld").into());
            continue;
        };
        for field in note::fields(entry.kind()) {
            let text = note::text(content, field.name);
            if field.name == note::ALLERGIES && text.trim().is_empty() {
                context.print_notice(t!("note-lacks-allergies", number));
            } else {
                rows.push(field_row(number, entry.kind, field.name, text));
            }
        }
    }
    context.print_table(&FIELD, &rows)?;
    context.print_list_footer(rows.len(), String::new());
    Ok(Exit::Success)
}
