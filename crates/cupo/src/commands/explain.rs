//! `cupo explain`.

use super::booking::history::fetch_booking_history;
use super::{CommandError, Context};
use crate::limits::HISTORY_PAGES_MAX;
use api::names::Name;
use api::v1;
use api::v1::event::Happening;
use api::v1::referral_service_client::ReferralServiceClient;
use client::limits::HISTORY_PAGE_MAX;
use errors::Exit;
use i18n::t;
use input::values;
use input::values::{ValueError, invalid};
use output::{Format, tables};

/// The subject of `cupo explain`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExplainTarget {
    /// A referral.
    Referral(u64),
    /// A booking. The command explains the referral that the booking was made for.
    Booking(u64),
}

/// Parses the subject: `referrals/17`, `bookings/17`, or a bare referral ID.
pub fn parse_target(text: &str) -> Result<ExplainTarget, ValueError> {
    let booking = text.strip_prefix("bookings/").map(values::parse_commitment_id);
    let target = match booking {
        Some(booking) => booking.ok().map(ExplainTarget::Booking),
        None => values::parse_referral_id(text).ok().map(ExplainTarget::Referral),
    };
    target.ok_or_else(|| invalid(t!("cli-referral-or-booking-expected")))
}

/// Prints a referral's full history from the journal and, for each routing decision, its inputs,
/// its costs, and whether recomputing the costs gives the same result. The exit code is a failure
/// if any recomputation differs.
///
/// # Errors
/// Fails if a call fails.
pub async fn run(context: &Context, target: ExplainTarget) -> Result<Exit, CommandError> {
    let name = match target {
        ExplainTarget::Referral(id) => Name::Referral(id).to_string(),
        ExplainTarget::Booking(id) => match fetch_booking_referral(context, id).await? {
            Some(name) => name,
            None => {
                context.print_notice(t!("notice-booking-without-referral").into());
                return Ok(Exit::NotFound);
            }
        },
    };
    let history = fetch_history(context, &name).await?;
    if context.format == Format::Table {
        print_tables(context, &history.events)?;
    } else {
        let row = tables::explanation(&name, &history.events);
        context.print_record(&tables::EXPLANATION, &row)?;
    }
    context.print_retention(history.first_revision);
    if !history.next_page_token.is_empty() {
        context.print_notice(t!("notice-more-results", token = history.next_page_token));
    }
    let checks = history.events.iter().filter_map(tables::decision_change).map(decision_check);
    let mismatches = checks.filter(|check| *check == v1::DecisionCheck::Broken).count();
    if mismatches > 0 {
        context.print_notice(t!("notice-calculation-mismatch").into());
    }
    Ok(if mismatches == 0 { Exit::Success } else { Exit::Other })
}

fn decision_check(change: &v1::ReferralChange) -> v1::DecisionCheck {
    change.decision.as_ref().map_or(v1::DecisionCheck::Unspecified, |decision| decision.check())
}

/// Prints the events, then each decision with its candidates.
fn print_tables(context: &Context, history: &[v1::Event]) -> Result<(), CommandError> {
    context.print_all(&tables::EVENT, history, |event| tables::event(event, ""))?;
    for event in history {
        let Some(change) = tables::decision_change(event) else { continue };
        let decision = change.decision.clone().unwrap_or_default();
        context.print_record(&tables::DECISION, &tables::decision(event))?;
        let rows: Vec<_> = decision.rows.iter().map(tables::decision_row).collect();
        if !rows.is_empty() {
            context.print_table(&tables::DECISION_ROW, &rows)?;
            context.print_all(&tables::COST, &decision.rows, tables::cost_breakdown)?;
        }
        let rows: Vec<_> = decision.excluded_wards.iter().map(tables::excluded_ward).collect();
        if !rows.is_empty() {
            context.print_table(&tables::EXCLUDED_WARD, &rows)?;
        }
        let rows: Vec<_> = decision.exclusions.iter().map(tables::exclusion).collect();
        if !rows.is_empty() {
            context.print_table(&tables::EXCLUSION, &rows)?;
        }
    }
    Ok(())
}

/// Fetches a referral's history, up to `HISTORY_PAGES_MAX` pages so that the output stays readable.
async fn fetch_history(
    context: &Context,
    name: &str,
) -> Result<v1::ListReferralHistoryResponse, CommandError> {
    let request = v1::ListReferralHistoryRequest {
        name: name.to_owned(),
        page_size: HISTORY_PAGE_MAX,
        page_token: String::new(),
    };
    let mut pages = client::pages!(ReferralServiceClient::list_referral_history, request);

    let mut history = v1::ListReferralHistoryResponse::default();
    for _ in 0..HISTORY_PAGES_MAX {
        let Some(mut page) = pages.next(&context.session).await? else { break };
        history.events.append(&mut page.events);
        history = v1::ListReferralHistoryResponse { events: history.events, ..page };
    }
    Ok(history)
}

/// Returns the referral that a booking was made for, if any.
async fn fetch_booking_referral(
    context: &Context,
    booking: u64,
) -> Result<Option<String>, CommandError> {
    let response = fetch_booking_history(context, booking).await?;
    let mut events = response.histories.iter().flat_map(|history| &history.events);
    Ok(events.find_map(|event| match &event.happening {
        Some(Happening::Referral(change)) => Some(change.name.clone()),
        _ => None,
    }))
}
