//! `cupo change`, and the preview that other commands print before they make such a change.

mod policy;
mod preview;

pub(super) use policy::{print_policy_differences, to_toml};
pub(super) use preview::{Preview, print_undo_hint, start_import};

use super::context::PageArgs;
use super::{CommandError, Context};
use api::convert::request::author_text;
use api::v1;
use clap::Subcommand;
use client::{ClientError, LATEST};
use errors::Exit;
use i18n::{Texts, localize, t};
use output::changes::{describe_effect, describe_kept};
use output::edits::{PlainLabels, describe_hours};
use output::tables::{NO_FACILITY, time};
use output::{Cell, progress, sheet};
use uuid::Uuid;
use v1::change_effect::Kind as Effect;
use v1::change_service_client::ChangeServiceClient;
use v1::kept_record::Obstacle;
use v1::policy_service_client::PolicyServiceClient;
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
        #[arg(long, help = localize(t!("help-schedule-care-strand")))]
        strand: bool,
    },
}

sheet! {
    /// A change that can be undone.
    CHANGE row(change: &v1::RecentChange) {
        let author = change.author.as_ref().map(author_text);
        let undoes = Some(change.undoes).filter(|id| *id > 0);
        "id" t!("change-column-id") => Cell::Number(change.id);
        "time" t!("change-column-time") => time(change.create_time.as_ref(), NO_FACILITY);
        "kind" t!("change-column-kind") => kind_label(change.kind());
        "subject" t!("change-column-subject") => Cell::text(&change.subject);
        "author" t!("change-column-author") => author.map_or(Cell::Empty, Cell::text);
        "remaining" t!("change-column-remaining") => Cell::Count(change.remaining.into());
        "restored" t!("change-column-restored") => Cell::Count(change.restored.into());
        "lost" t!("change-column-lost") => Cell::Count(change.lost.into());
        "until" t!("change-column-until") => time(change.expire_time.as_ref(), NO_FACILITY);
        "undoes" t!("change-column-undoes") => undoes.map_or(Cell::Empty, Cell::Number);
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
        Kind::Hours => ("hours", t!("change-kind-hours")),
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
        ChangeCommand::Undo { id, dry_run, strand } => undo(context, id, dry_run, strand).await,
    }
}

async fn list(
    context: &Context,
    page_size: i32,
    page_token: String,
) -> Result<v1::ListChangesResponse, ClientError> {
    let author = context.session.author();
    let request = v1::ListChangesRequest {
        page_size,
        page_token,
        consistency: LATEST,
        author,
        ..Default::default()
    };
    request!(context, read, ChangeServiceClient::list_changes, request)
}

/// Shows an undo's effects and then makes it. Returns `Exit::Conflict` if some of its records stay
/// as they are.
async fn undo(
    context: &Context,
    id: u64,
    dry_run: bool,
    strand: bool,
) -> Result<Exit, CommandError> {
    let request = v1::UndoChangeRequest { id, strand, ..Default::default() };
    let preview = preview::fetch(context, Change::UndoChange(request.clone())).await?;
    print_effects(context, &preview).await?;

    let is_finished = !preview.finished_undos.is_empty();
    let (change, kept) = if is_finished {
        print_finished_undos(context, id, &preview.finished_undos);
        (preview.undone, preview.kept)
    } else if dry_run {
        context.print_notice(t!("change-dry-run").into());
        (preview.undone, preview.kept)
    } else {
        let response = undo_all(context, &request).await?;
        (response.change, response.kept)
    };
    let change = change.ok_or(ClientError::IncompleteResponse { what: "change" })?;
    context.print_record(&CHANGE, &row(&change))?;

    let remaining = if change.undoing { 0 } else { change.remaining };
    if remaining > 0 {
        print_kept(context, &kept, remaining);
    }
    if change.lost > 0 {
        context.print_notice(t!("change-undo-lost", count = change.lost));
    }
    if !dry_run && !is_finished {
        if preview
            .effects
            .iter()
            .any(|it| matches!(it.kind(), Effect::FacilitiesOpened | Effect::ServicesOpened))
        {
            context.print_notice(t!("change-undo-report-again").into());
        }
        print_undo_hint(context, Some(preview.revision + 1)).await;
    }
    Ok(if remaining > 0 || change.lost > 0 { Exit::Conflict } else { Exit::Success })
}

async fn print_effects(
    context: &Context,
    preview: &v1::PreviewChangeResponse,
) -> Result<(), CommandError> {
    if preview.undone.as_ref().is_some_and(|change| change.undoing) {
        context.print_notice(t!("change-preview-partial").into());
    }
    if let Some(restored) = &preview.policy {
        let request = v1::GetPolicyRequest { version: 0, consistency: LATEST };
        let active = request!(context, read, PolicyServiceClient::get_policy, request)?.policy;
        let active = active.ok_or(ClientError::IncompleteResponse { what: "policy" })?;
        print_policy_differences(context, &active, restored)?;
    }
    preview.effects.iter().filter_map(describe_effect).for_each(|it| context.print_notice(it));
    let labels = PlainLabels { language: context.language, zone: NO_FACILITY };
    for schedule in &preview.schedules {
        for line in describe_hours(schedule, &labels) {
            context.print_notice(Texts::untranslated(line));
        }
    }
    Ok(())
}

fn print_finished_undos(context: &Context, id: u64, undos: &[u64]) {
    let (Some(undo), Some(last)) = (undos.first(), undos.last()) else { return };
    let [id, undo, last] = [id, *undo, *last].map(|id| id.to_string());
    context.print_notice(if undos.len().is_multiple_of(2) {
        t!("change-undone-and-redone", id, undo, last)
    } else {
        t!("change-undone-already", id, undo, last)
    });
}

fn print_appointments(context: &Context, record: &v1::KeptRecord) {
    for v1::BlockingAppointment { name, slot_start_time, time_zone } in &record.appointments {
        let when = time(slot_start_time.as_ref(), time_zone).to_display_text(context.language);
        context.print_notice(t!("change-undo-appointment", name, when));
    }
    let listed = record.appointments.len() as u64;
    if let count @ 1.. = u64::from(record.appointment_count).saturating_sub(listed) {
        context.print_notice(t!("change-undo-more-appointments", count));
    }
}

fn print_kept(context: &Context, kept: &[v1::KeptRecord], remaining: u32) {
    for record in kept {
        context.print_notice(describe_kept(record, &record.subject));
        print_appointments(context, record);
    }
    context.print_notice(t!("change-undo-remaining", count = remaining));

    let has = |obstacle| kept.iter().any(|record| record.obstacle() == obstacle);
    if has(Obstacle::Change) {
        context.print_notice(t!("change-undo-holder-hint").into());
    }
    if has(Obstacle::Bookings) {
        context.print_notice(t!("change-undo-strand-hint").into());
    }
}

/// Sends one request per batch of records. An interrupted undo continues when it is run again.
async fn undo_all(
    context: &Context,
    undo: &v1::UndoChangeRequest,
) -> Result<v1::UndoChangeResponse, ClientError> {
    let bar = progress(0);
    loop {
        let request = v1::UndoChangeRequest {
            author: context.session.author(),
            request_id: Uuid::now_v7().to_string(),
            ..undo.clone()
        };
        let response = request!(context, send, ChangeServiceClient::undo_change, request)?;
        let Some(change) = response.change.as_ref().filter(|change| change.undoing) else {
            bar.finish_and_clear();
            return Ok(response);
        };
        bar.set_length(u64::from(change.remaining) + u64::from(change.restored));
        bar.set_position(change.restored.into());
    }
}
