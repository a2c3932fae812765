//! `cupo snapshot worklist` and `cupo snapshot settle`: what a restore left to settle.

use crate::commands::context::PageArgs;
use crate::commands::{CommandError, Context};
use api::convert::request::author_text;
use api::names::{Name, NameField};
use api::v1::backup_service_client::BackupServiceClient as Client;
use api::v1::recovery_item::Reason;
use api::v1::settle_recovery_item_request::Action;
use api::v1::{self, ErrorReason, RecoveryItem};
use clap::Args;
use client::ClientError;
use errors::{Exit, Explain};
use i18n::{Language, Message, localize, t};
use input::values;
use ledger::model::Clues;
use output::edits::{PlainLabels, describe_all};
use output::{Cell, sheet, tables};
use uuid::Uuid;

/// Arguments of `cupo snapshot worklist`.
#[derive(Clone, Debug, Args)]
pub struct WorklistArgs {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("recovery-help-worklist-facility")))]
    clues: Option<Clues>,
    #[arg(long, help = localize(t!("recovery-help-worklist-dismissed")))]
    dismissed: bool,
    /// The page to list.
    #[command(flatten)]
    page: PageArgs,
}

/// Arguments of `cupo snapshot settle`.
#[derive(Clone, Debug, Args)]
#[command(group = clap::ArgGroup::new("action").required(true))]
pub struct SettleArgs {
    #[arg(value_name = "NAME", required_unless_present = "all", conflicts_with = "all",
        help = localize(t!("recovery-help-settle-names")))]
    names: Vec<String>,
    #[arg(long, group = "action", help = localize(t!("recovery-help-settle-enter")))]
    enter: bool,
    #[arg(long, group = "action", help = localize(t!("recovery-help-settle-cancel")))]
    cancel: bool,
    #[arg(long, group = "action", help = localize(t!("recovery-help-settle-dismiss")))]
    dismiss: bool,
    #[arg(long, group = "action", help = localize(t!("recovery-help-settle-reopen")))]
    reopen: bool,
    #[arg(long, conflicts_with_all = ["cancel", "dismiss", "reopen"],
        help = localize(t!("recovery-help-settle-all")))]
    all: bool,
}

sheet! {
    /// A table row for an item of the worklist.
    ITEM item(item: &RecoveryItem, language: Language) {
        let (code, label) = reason_label(item.reason());
        let changes = item.changes.as_ref();
        let topic = changes.map(|it| tables::dropped_topic(it.topic()));
        let labels = PlainLabels { language, zone: &item.time_zone };
        let edits = changes.map(|it| describe_all(&it.edits, it.more_edits, &labels).join("; "));
        "name" t!("recovery-column-name") => Cell::text(&item.name);
        "reason" t!("recovery-column-reason") => Cell::Label { code, names: label };
        "facility" t!("recovery-column-facility") => Cell::text(&item.facility);
        "service" t!("recovery-column-service") =>
            Cell::text(item.service.code());
        "slot_start_time" t!("recovery-column-start") =>
            tables::time(item.slot_start_time.as_ref(), &item.time_zone);
        "dismissed" t!("recovery-column-dismissed") => Cell::Flag(item.dismissed);
        "topic" t!("recovery-column-topic") =>
            topic.map_or(Cell::Empty, |(code, names)| Cell::Label { code, names });
        "author" t!("recovery-column-author") => changes
            .and_then(|it| it.author.as_ref())
            .map_or(Cell::Empty, |author| Cell::text(author_text(author)));
        "events" t!("recovery-column-events") =>
            changes.map_or(Cell::Empty, |it| Cell::Count(it.event_count));
        "first_time" t!("recovery-column-first") =>
            tables::time(changes.and_then(|it| it.first_time.as_ref()), &item.time_zone);
        "last_time" t!("recovery-column-last") =>
            tables::time(changes.and_then(|it| it.last_time.as_ref()), &item.time_zone);
        "edits" t!("recovery-column-edits") => edits.map_or(Cell::Empty, Cell::text);
    }
}

sheet! {
    /// A table row for an attempt to settle an item.
    SETTLED settled(name: &str, problem: Option<String>) {
        "name" t!("recovery-column-name") => Cell::text(name);
        "settled" t!("recovery-column-settled") => Cell::Flag(problem.is_none());
        "problem" t!("recovery-column-problem") => Cell::text(problem.unwrap_or_default());
    }
}

const fn reason_label(reason: Reason) -> (&'static str, Message) {
    match reason {
        Reason::Unspecified => ("unknown", t!("recovery-reason-unknown")),
        Reason::ReportDue => ("report-due", t!("recovery-reason-report-due")),
        Reason::NoPlace => ("no-place", t!("recovery-reason-no-place")),
        Reason::PlaceTaken => ("place-taken", t!("recovery-reason-place-taken")),
        Reason::NoBasis => ("no-basis", t!("recovery-reason-no-basis")),
        Reason::Undone => ("undone", t!("recovery-reason-undone")),
        Reason::PatientUnknown => ("patient-unknown", t!("recovery-reason-patient-unknown")),
        Reason::Revived => ("revived", t!("recovery-reason-revived")),
        Reason::Rebooked => ("rebooked", t!("recovery-reason-rebooked")),
        Reason::ReferralLost => ("referral-lost", t!("recovery-reason-referral-lost")),
        Reason::Dropped => ("dropped", t!("recovery-reason-dropped")),
    }
}

/// Prints a page of the open items.
pub(super) async fn list(context: &Context, args: &WorklistArgs) -> Result<Exit, CommandError> {
    let request = v1::ListRecoveryItemsRequest {
        parent: args
            .clues
            .map(|clues| Name::Facility(clues.as_str()).to_string())
            .unwrap_or_default(),
        show_dismissed: args.dismissed,
        page_size: args.page.page_size,
        page_token: args.page.page_token.clone(),
        consistency: None,
    };
    let page = request!(context, read, Client::list_recovery_items, request)?;
    let rows = page.items.iter().map(|it| item(it, context.language));
    context.print_page(&ITEM, rows, page.next_page_token)
}

/// Settles each item, even if another is rejected. Succeeds only if none is.
pub(super) async fn settle(context: &Context, args: &SettleArgs) -> Result<Exit, CommandError> {
    let action = match args {
        SettleArgs { enter: true, .. } => Action::Enter,
        SettleArgs { cancel: true, .. } => Action::Cancel,
        SettleArgs { dismiss: true, .. } => Action::Dismiss,
        SettleArgs { .. } => Action::Reopen,
    };
    let names = if args.all { missing_bookings(context).await? } else { args.names.clone() };

    let mut rows = Vec::new();
    let mut exit = Exit::Success;
    for name in &names {
        let request = v1::SettleRecoveryItemRequest {
            name: name.parse::<u64>().map_or(name.clone(), |id| Name::Booking(id).to_string()),
            action: action.into(),
            author: context.session.author(),
            request_id: Uuid::now_v7().to_string(),
            policy_version: None,
        };
        let call = client::call!(Client::settle_recovery_item, request);
        let problem = match context.session.send(call).await {
            Ok(_) => None,
            // It was entered together with an earlier one.
            Err(error) if args.all && error.reason() == Some(ErrorReason::NotOnWorklist) => None,
            Err(error @ ClientError::Rejected { .. }) if names.len() > 1 || args.all => {
                exit = error.explain().exit;
                Some(error.summary().into_language(context.language))
            }
            Err(error) => return Err(error.into()),
        };
        rows.push(settled(name, problem));
    }
    context.print_table(&SETTLED, &rows)?;
    Ok(exit)
}

async fn missing_bookings(context: &Context) -> Result<Vec<String>, CommandError> {
    let request = v1::ListRecoveryItemsRequest { page_size: i32::MAX, ..Default::default() };
    let pages = client::pages!(Client::list_recovery_items, request);
    let items = pages.collect(&context.session, |page| page.items).await?;

    let is_lost = |item: &RecoveryItem| item.booking_missing && item.reason() != Reason::Undone;
    Ok(items.into_iter().filter(is_lost).map(|item| item.name).collect())
}
