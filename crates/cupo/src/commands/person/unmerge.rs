//! `cupo person unmerge`.

use super::{PERSON_ID, person_id};
use crate::commands::{CommandError, Context};
use api::v1::duplicate_service_client::DuplicateServiceClient;
use api::v1::{GetMergeRequest, LaterRecord, UndoMergeRequest};
use clap::Args;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use output::{Cell, sheet, tables};
use uuid::Uuid;

/// Arguments of `cupo person unmerge`.
#[derive(Debug, Args)]
pub struct UnmergeArgs {
    #[arg(value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-person-unmerge-duplicate")))]
    duplicate: Uuid,
    #[arg(long = "return", value_name = "NAME", value_delimiter = ',',
        help = localize(t!("help-person-unmerge-return")))]
    returned: Vec<String>,
    #[arg(long = "keep", value_name = "NAME", value_delimiter = ',',
        help = localize(t!("help-person-unmerge-keep")))]
    kept: Vec<String>,
    #[arg(long, help = localize(t!("help-person-unmerge-dry-run")))]
    dry_run: bool,
}

sheet! {
    /// A record that came after a merge.
    LATER_RECORD later_record(record: &LaterRecord) {
        "name" t!("column-commitment-name") => Cell::text(&record.name);
        "time" t!("column-event-time") => tables::time(record.time.as_ref(), "");
        "service" t!("column-named-service") => Cell::text(&record.service);
    }
}

/// Undoes a merge, or lists what must be assigned first.
pub(super) async fn run(context: &Context, args: &UnmergeArgs) -> Result<Exit, CommandError> {
    let duplicate = args.duplicate.as_bytes().to_vec().into();
    let (author, request_id) = context.author_and_request_id();
    if args.dry_run {
        let request = GetMergeRequest { duplicate, author };
        let merge = request!(context, read, DuplicateServiceClient::get_merge, request)?;
        context.print_all(&LATER_RECORD, &merge.later_records, later_record)?;
        context.print_notice(t!("change-dry-run").into());
        return Ok(Exit::Success);
    }

    let request = UndoMergeRequest {
        duplicate,
        duplicate_records: args.returned.clone(),
        survivor_records: args.kept.clone(),
        policy_version: None,
        author,
        request_id,
    };
    let response = request!(context, send, DuplicateServiceClient::undo_merge, request)?;
    context.print_record(&PERSON_ID, &person_id(&response.number, response.revision))?;
    Ok(Exit::Success)
}
