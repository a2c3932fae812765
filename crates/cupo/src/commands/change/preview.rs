//! Tells the user what a change will do, and afterwards how to undo it.

use crate::commands::Context;
use api::v1;
use client::ClientError;
use i18n::t;
use output::changes::describe_effect;
use std::collections::BTreeMap;
use uuid::Uuid;
use v1::change_effect::Kind;
use v1::change_service_client::ChangeServiceClient;
use v1::preview_change_request::Change;

/// The effects of a command, summed over its requests.
pub struct Preview {
    /// The policy that would be in force, if the last request replaces it.
    pub policy: Option<v1::Policy>,
    dry_run: bool,
    effects: BTreeMap<Kind, v1::ChangeEffect>,
    /// Whether the cluster rejected a preview.
    is_unavailable: bool,
}

impl Preview {
    pub const fn new(dry_run: bool) -> Self {
        Self { dry_run, effects: BTreeMap::new(), policy: None, is_unavailable: false }
    }

    /// Prints the effects of a single request.
    pub async fn show(context: &Context, change: Change, dry_run: bool) -> Result<(), ClientError> {
        let mut preview = Self::new(dry_run);
        preview.add(context, change).await?;
        preview.print(context);
        Ok(())
    }

    /// Adds the effects of a request.
    ///
    /// Only a dry run fails on a rejection. Otherwise the real request decides, because it may be a
    /// retry, or the server may be too old to preview it.
    pub async fn add(&mut self, context: &Context, change: Change) -> Result<(), ClientError> {
        if self.is_unavailable {
            return Ok(());
        }
        let response = match fetch(context, change).await {
            Err(ClientError::Rejected { .. }) if !self.dry_run => {
                self.is_unavailable = true;
                return Ok(());
            }
            response => response?,
        };

        self.policy = response.policy;
        for effect in response.effects {
            let empty = v1::ChangeEffect { count: 0, ..effect.clone() };
            self.effects.entry(effect.kind()).or_insert(empty).count += effect.count;
        }
        Ok(())
    }

    /// Returns the size of one kind of effect.
    pub fn count(&self, kind: Kind) -> u64 {
        self.effects.get(&kind).map_or(0, |effect| effect.count)
    }

    /// Prints the effects to stderr, so that a script's output stays as it is.
    pub fn print(&self, context: &Context) {
        if !self.is_unavailable {
            self.effects
                .values()
                .filter_map(describe_effect)
                .for_each(|it| context.print_notice(it));
        }
        if self.dry_run {
            context.print_notice(t!("change-dry-run").into());
        }
    }
}

/// Asks the cluster what a request would do.
pub(super) async fn fetch(
    context: &Context,
    change: Change,
) -> Result<v1::PreviewChangeResponse, ClientError> {
    let request =
        v1::PreviewChangeRequest { change: Some(change), author: context.session.author() };
    request!(context, read, ChangeServiceClient::preview_change, request)
}

/// Separates an import from the caller's previous one. Returns the first revision that it can
/// have, or `None` if the server keeps no changes for this caller.
pub async fn start_import(context: &Context) -> Result<Option<u64>, ClientError> {
    let author = context.session.author();
    let request_id = Uuid::now_v7().to_string();
    let request = v1::StartChangeRequest { policy_version: None, author, request_id };
    match request!(context, send, ChangeServiceClient::start_change, request) {
        Ok(response) => Ok(Some(response.revision + 1)),
        Err(ClientError::Rejected { .. }) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Prints how to undo the caller's changes from revision `first` on. They have been made, so a
/// failure to list them is not the command's.
pub async fn print_undo_hint(context: &Context, first: Option<u64>) {
    let Some(first) = first else { return };
    let Ok(page) = super::list(context, 0, String::new()).await else { return };
    for change in page.changes.iter().filter(|change| change.own && change.id >= first) {
        let command = format!("cupo change undo {}", change.id);
        context.print_notice(t!("change-undo-hint", command));
        if change.lost > 0 {
            context.print_notice(t!("change-undo-lost", count = change.lost));
        }
    }
}
