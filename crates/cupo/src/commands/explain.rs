//! `cupo explain`.

use super::{Context, Failure};
use crate::limits::STORY_PAGES_MAX;
use crate::messages::Notice;
use client::limits::HISTORY_PAGE_MAX;
use errors::Exit;
use i18n::t;
use input::values;
use input::values::{ValueError, wrong};
use output::Format;
use output::tables;
use wire::v1;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::event::Happening;
use wire::v1::list_booking_history_request::By;
use wire::v1::referral_service_client::ReferralServiceClient;

/// The subject of `cupo explain`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Explained {
    /// A referral.
    Referral(u64),
    /// A booking, which stands for the referral it was made for.
    Booking(u64),
}

/// Parses the subject: `referrals/17`, `bookings/17`, or a bare referral ID.
pub fn explained(text: &str) -> Result<Explained, ValueError> {
    let booking = text.strip_prefix("bookings/").map(values::commitment);
    let said = match booking {
        Some(booking) => booking.ok().map(Explained::Booking),
        None => values::referral(text).ok().map(Explained::Referral),
    };
    said.ok_or_else(|| wrong(t!("cli-explained-1234-referrals")))
}

/// Prints a referral's full history from the journal and, for each decision, its inputs, its costs,
/// and whether recomputing gives the same costs. Succeeds only if they match.
///
/// # Errors
/// Fails if a call fails.
pub async fn run(context: &Context, of: Explained) -> Result<Exit, Failure> {
    let name = match of {
        Explained::Referral(id) => format!("referrals/{id}"),
        Explained::Booking(id) => match referral_of(context, id).await? {
            Some(name) => name,
            None => {
                Notice::NotReferred.tell(context.language);
                return Ok(Exit::NotFound);
            }
        },
    };
    let story = story(context, &name).await?;
    if context.format == Format::Table {
        tables(context, &story.events)?;
    } else {
        let row = tables::explanation(&name, &story.events);
        context.thing(&tables::EXPLANATION, &row)?;
    }
    if story.first_revision > 1 {
        Notice::KeptFrom { first: story.first_revision }.tell(context.language);
    }
    if !story.next_page_token.is_empty() {
        Notice::More { token: story.next_page_token }.tell(context.language);
    }
    let checks = story.events.iter().filter_map(tables::decided).map(check);
    let broken = checks.filter(|check| *check == v1::DecisionCheck::Broken).count();
    if broken > 0 {
        Notice::DecisionBroken.tell(context.language);
    }
    Ok(if broken == 0 { Exit::Done } else { Exit::Other })
}

fn check(change: &v1::ReferralChange) -> v1::DecisionCheck {
    change.decision.as_ref().map_or(v1::DecisionCheck::Unspecified, |why| why.check())
}

/// Prints the events, then each decision with its candidates.
fn tables(context: &Context, story: &[v1::Event]) -> Result<(), Failure> {
    let rows: Vec<_> = story.iter().map(|told| tables::event(told, "")).collect();
    context.records(&tables::EVENT, &rows)?;
    for told in story {
        let Some(change) = tables::decided(told) else { continue };
        let why = change.decision.clone().unwrap_or_default();
        context.thing(&tables::DECISION, &tables::decision(told))?;
        let rows: Vec<_> = why.rows.iter().map(tables::decision_row).collect();
        if !rows.is_empty() {
            context.records(&tables::DECISION_ROW, &rows)?;
            let rows: Vec<_> = why.rows.iter().map(tables::parts).collect();
            context.records(&tables::COST, &rows)?;
        }
        let rows: Vec<_> = why.exclusions.iter().map(tables::exclusion).collect();
        if !rows.is_empty() {
            context.records(&tables::EXCLUSION, &rows)?;
        }
    }
    Ok(())
}

/// Fetches a referral's history, up to a page limit that keeps it readable.
async fn story(context: &Context, name: &str) -> Result<v1::ListReferralHistoryResponse, Failure> {
    let mut story = v1::ListReferralHistoryResponse::default();
    for _ in 0..STORY_PAGES_MAX {
        let request = v1::ListReferralHistoryRequest {
            name: name.to_owned(),
            page_size: HISTORY_PAGE_MAX,
            page_token: story.next_page_token.clone(),
        };
        let page = asked!(context, read, ReferralServiceClient::list_referral_history, request)?;
        story.events.extend(page.events);
        (story.revision, story.first_revision) = (page.revision, page.first_revision);
        story.next_page_token = page.next_page_token;
        if story.next_page_token.is_empty() {
            break;
        }
    }
    Ok(story)
}

/// Returns the referral that a booking was made for, if any.
async fn referral_of(context: &Context, booking: u64) -> Result<Option<String>, Failure> {
    let request = v1::ListBookingHistoryRequest {
        by: Some(By::Name(format!("bookings/{booking}"))),
        page_size: HISTORY_PAGE_MAX,
        page_token: String::new(),
        author: context.session.author(),
        institution_code: context.session.institution(),
    };
    let found = asked!(context, read, BookingServiceClient::list_booking_history, request)?;
    let mut events = found.histories.iter().flat_map(|history| &history.events);
    Ok(events.find_map(|told| match &told.happening {
        Some(Happening::Referral(change)) => Some(change.name.clone()),
        _ => None,
    }))
}
