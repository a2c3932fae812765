//! Tells the user what a change will do, and afterwards how to undo it.

use crate::commands::Context;
use api::v1;
use client::ClientError;
use i18n::{Texts, t};
use std::collections::BTreeMap;
use uuid::Uuid;
use v1::change_effect::Kind;
use v1::change_service_client::ChangeServiceClient;
use v1::preview_change_request::Change;

/// The effects of a command, summed over its requests.
pub struct Preview {
    dry_run: bool,
    effects: BTreeMap<Kind, v1::ChangeEffect>,
    /// Whether the cluster rejected a preview.
    is_unavailable: bool,
}

impl Preview {
    pub const fn new(dry_run: bool) -> Self {
        Self { dry_run, effects: BTreeMap::new(), is_unavailable: false }
    }

    /// Prints the effects of a single request.
    pub async fn show(context: &Context, change: Change, dry_run: bool) -> Result<(), ClientError> {
        let mut preview = Self::new(dry_run);
        preview.add(context, change).await?;
        preview.print(context);
        Ok(())
    }

    /// Adds the effects of a request. For an undo, returns the change as it would be afterwards.
    ///
    /// Only a dry run fails on a rejection. Otherwise the real request decides, because it may be a
    /// retry, or the server may be too old to preview it.
    pub async fn add(
        &mut self,
        context: &Context,
        change: Change,
    ) -> Result<Option<v1::RecentChange>, ClientError> {
        if self.is_unavailable {
            return Ok(None);
        }
        let author = context.session.author();
        let request = v1::PreviewChangeRequest { change: Some(change), author };
        let response = match request!(context, read, ChangeServiceClient::preview_change, request) {
            Err(ClientError::Rejected { .. }) if !self.dry_run => {
                self.is_unavailable = true;
                return Ok(None);
            }
            response => response?,
        };

        for effect in response.effects {
            let empty = v1::ChangeEffect { count: 0, ..effect };
            self.effects.entry(effect.kind()).or_insert(empty).count += effect.count;
        }
        Ok(response.undone)
    }

    /// Returns the size of one kind of effect.
    pub fn count(&self, kind: Kind) -> u64 {
        self.effects.get(&kind).map_or(0, |effect| effect.count)
    }

    /// Prints the effects to stderr, so that a script's output stays as it is.
    pub fn print(&self, context: &Context) {
        if !self.is_unavailable {
            self.effects.values().filter_map(describe).for_each(|it| context.print_notice(it));
        }
        if self.dry_run {
            context.print_notice(t!("change-dry-run").into());
        }
    }
}

fn describe(effect: &v1::ChangeEffect) -> Option<Texts<String>> {
    let count = effect.count;
    let moment = effect.time.as_ref().and_then(|time| api::time::moment("time", time).ok());
    let day = moment.map(|moment| api::time::day_text(ledger::model::Day::from_moment(moment)));
    Some(match effect.kind() {
        Kind::Unspecified => return None,
        Kind::CoveragesEnded => t!("change-coverages-ended", count),
        Kind::CoveragesStarted => t!("change-coverages-started", count),
        Kind::BookingsUncovered => t!("change-bookings-uncovered", count),
        Kind::DetailsDestroyed => t!("change-details-destroyed", count, day = day?),
        Kind::DetailsExpired => t!("change-details-expired", count, day = day?),
        Kind::ConsentsEvicted => t!("change-consents-evicted", count, day = day?),
        Kind::JournalPruned => t!("change-journal-pruned", count, day = day?),
        Kind::FacilitiesClosed => t!("change-facilities-closed", count),
        Kind::ServicesClosed => t!("change-services-closed", count),
        Kind::SchedulesRemoved => t!("change-schedules-removed", count),
        Kind::ReservationsReleased => t!("change-reservations-released", count),
        Kind::DocumentsDeclined => t!("change-documents-declined", count),
        Kind::MedicinesChanged => t!("change-medicines-changed", count),
        Kind::ControlsLifted => t!("change-controls-lifted", count),
    })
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
