//! `cupo change`, and the preview that other commands print before they make such a change.

mod preview;

pub(super) use preview::{Preview, print_undo_hint, start_import};

use super::context::PageArgs;
use super::{CommandError, Context};
use api::convert::request::author_text;
use api::v1;
use clap::Subcommand;
use client::{ClientError, LATEST};
use errors::Exit;
use i18n::{localize, t};
use output::tables::{NO_FACILITY, time};
use output::{Cell, progress, sheet};
use uuid::Uuid;
use v1::change_service_client::ChangeServiceClient;
use v1::preview_change_request::Change;
use v1::recent_change::Kind;

/// Subcommands for recent changes.
#[derive(Debug, Subcommand)]
pub enum ChangeCommand {
    #[command(about = localize(t!("change-help-list")))]
    List(PageArgs),
    #[command(about = localize(t!("change-help-undo")))]
    Undo {
        #[arg(value_name = "N", help = localize(t!("change-help-id")))]
        id: u64,
        #[arg(long, help = localize(t!("change-help-dry-run")))]
        dry_run: bool,
    },
}

sheet! {
    /// A change that can be undone.
    CHANGE row(change: &v1::RecentChange) {
        let author = change.author.as_ref().map(author_text);
        "id" t!("change-column-id") => Cell::Number(change.id);
        "time" t!("change-column-time") => time(change.create_time.as_ref(), NO_FACILITY);
        "kind" t!("change-column-kind") => kind_label(change.kind());
        "subject" t!("change-column-subject") => Cell::text(&change.subject);
        "author" t!("change-column-author") => author.map_or(Cell::Empty, Cell::text);
        "remaining" t!("change-column-remaining") => Cell::Count(change.remaining.into());
        "restored" t!("change-column-restored") => Cell::Count(change.restored.into());
        "lost" t!("change-column-lost") => Cell::Count(change.lost.into());
        "until" t!("change-column-until") => time(change.expire_time.as_ref(), NO_FACILITY);
    }
}

fn kind_label(kind: Kind) -> Cell {
    let (code, names) = match kind {
        Kind::Unspecified => return Cell::Empty,
        Kind::Policy => ("policy", t!("change-kind-policy")),
        Kind::Institution => ("institution", t!("change-kind-institution")),
        Kind::Feed => ("feed", t!("change-kind-feed")),
        Kind::Catalogue => ("catalogue", t!("change-kind-catalogue")),
        Kind::Beds => ("beds", t!("change-kind-beds")),
        Kind::Medicines => ("medicines", t!("change-kind-medicines")),
        Kind::Closure => ("closure", t!("change-kind-closure")),
        Kind::Merge => ("merge", t!("change-kind-merge")),
    };
    Cell::Label { code, names }
}

/// Runs `cupo change`.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub(super) async fn run(context: &Context, command: ChangeCommand) -> Result<Exit, CommandError> {
    match command {
        ChangeCommand::List(PageArgs { page_size, page_token }) => {
            let page = list(context, page_size, page_token).await?;
            context.print_page(&CHANGE, page.changes.iter().map(row), page.next_page_token)
        }
        ChangeCommand::Undo { id, dry_run } => undo(context, id, dry_run).await,
    }
}

async fn list(
    context: &Context,
    page_size: i32,
    page_token: String,
) -> Result<v1::ListChangesResponse, ClientError> {
    let author = context.session.author();
    let request = v1::ListChangesRequest { page_size, page_token, consistency: LATEST, author };
    request!(context, read, ChangeServiceClient::list_changes, request)
}

/// Undoes a change. Returns `Exit::Conflict` if some of its records stay as they are.
async fn undo(context: &Context, id: u64, dry_run: bool) -> Result<Exit, CommandError> {
    let request = v1::UndoChangeRequest { id, ..Default::default() };
    let mut preview = Preview::new(dry_run);
    let previewed = preview.add(context, Change::UndoChange(request)).await?;
    if previewed.as_ref().is_some_and(|change| change.undoing) {
        context.print_notice(t!("change-preview-partial").into());
    }
    preview.print(context);

    let change = if dry_run { previewed } else { undo_all(context, id).await? };
    let change = change.ok_or(ClientError::IncompleteResponse { what: "change" })?;
    context.print_record(&CHANGE, &row(&change))?;
    let kept = if change.undoing { 0 } else { change.remaining };
    if kept > 0 {
        context.print_notice(t!("change-undo-kept", count = kept));
    }
    if change.lost > 0 {
        context.print_notice(t!("change-undo-lost", count = change.lost));
    }
    if !dry_run && matches!(change.kind(), Kind::Closure | Kind::Merge) {
        context.print_notice(t!("change-undo-report-again").into());
    }
    Ok(if kept > 0 || change.lost > 0 { Exit::Conflict } else { Exit::Success })
}

/// Sends one request per batch of records. An interrupted undo continues when it is run again.
async fn undo_all(context: &Context, id: u64) -> Result<Option<v1::RecentChange>, ClientError> {
    let bar = progress(0);
    loop {
        let request = v1::UndoChangeRequest {
            id,
            policy_version: None,
            author: context.session.author(),
            request_id: Uuid::now_v7().to_string(),
        };
        let response = request!(context, send, ChangeServiceClient::undo_change, request)?;
        let Some(change) = response.change.as_ref().filter(|change| change.undoing) else {
            bar.finish_and_clear();
            return Ok(response.change);
        };
        bar.set_length(u64::from(change.remaining) + u64::from(change.restored));
        bar.set_position(change.restored.into());
    }
}
