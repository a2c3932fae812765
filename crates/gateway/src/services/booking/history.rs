//! Booking history, as far as this node's index has caught up.

use crate::admission::Call;
use crate::disclosure::Looker;
use crate::errors::Complaint;
use crate::ownership::relation::{Care, Touched};
use crate::pagination;
use crate::state::Edge;
use ledger::View;
use ledger::model::Revision;
use replica::history::{By, HistoryEntry, HistoryQuery, HistoryToken, PAGE_ENTRIES_MAX};
use std::sync::Arc;
use std::time::Duration;
use v1::list_booking_history_request::By as Asked;
use wire::convert::{event, request};
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, names, time, v1};

/// The number of polls, and their interval, while waiting for the index: two seconds in total.
const FOLLOWED_LOOKS: u32 = 80;
/// See [`FOLLOWED_LOOKS`].
const FOLLOWED_PAUSE: Duration = Duration::from_millis(25);

/// Returns a page of booking history.
pub(crate) async fn page(
    edge: &Arc<Edge>,
    call: &Call,
    asked: &v1::ListBookingHistoryRequest,
) -> Result<v1::ListBookingHistoryResponse, Complaint> {
    let view = edge.replica.view();
    let limit = pagination::size(asked.page_size, PAGE_ENTRIES_MAX)?;
    let (mut by, mut also) = (by(&view, asked)?, Vec::new());
    if let By::Person(person) = &mut by {
        also = view.numbers_of(*person);
        *person = also.remove(0);
    }
    let query = HistoryQuery { by, also, after: after(&asked.page_token)?, limit };
    if let By::Person(person) = &query.by {
        let (author, institution_code) = (asked.author.as_ref(), &asked.institution_code);
        edge.look_back(call, *person, Looker { author, institution_code }).await?;
    }
    if let By::Facility { facility, .. } = &query.by {
        edge.own(call, &view, &Touched::Facility(*facility))?;
    }
    followed(edge, view.revision()).await;
    // The index reads from disk.
    let replica = edge.replica.clone();
    let read = tokio::task::spawn_blocking(move || replica.history(&query));
    let page = read.await.map_err(|_| ErrorReason::Stopping)??;
    if let Some(Asked::Name(_)) = &asked.by {
        for entry in &page.entries {
            let referral = || view.commitment(entry.commitment)?.referral();
            let referral = referral().and_then(|id| view.referral(id));
            let care = Care::told(&entry.events).shown(&view, referral);
            edge.own(call, &view, &Touched::Care(care))?;
        }
    }
    if !matches!(asked.by, Some(Asked::Person(_))) {
        let people = page.entries.iter().flat_map(|entry| &entry.events);
        edge.listed(call, people.filter_map(|event| event.happening.person()));
    }
    let histories = page.entries.iter().map(|entry| history(&view, entry)).collect();
    let next = page.next.map_or_else(String::new, |token| audit::hexadecimal(&token.to_bytes()));
    let (next_page_token, revision) = (next, page.revision.0);
    Ok(v1::ListBookingHistoryResponse { histories, next_page_token, revision })
}

/// Waits briefly for the index to reach `revision`, so that a caller finds a booking just made. The
/// index follows the journal, which is written with a short delay.
pub(crate) async fn followed(edge: &Edge, revision: Revision) {
    for _ in 0..FOLLOWED_LOOKS {
        if edge.replica.history_revision().is_none_or(|known| known >= revision) {
            return;
        }
        tokio::time::sleep(FOLLOWED_PAUSE).await;
    }
}

fn by(view: &View, asked: &v1::ListBookingHistoryRequest) -> Result<By, InputError> {
    let missing = |field| FieldError::new(field, Problem::Missing);
    Ok(match &asked.by {
        None => return Err(missing("by").into()),
        Some(Asked::Person(bytes)) => {
            By::Person(request::person("person", bytes)?.ok_or_else(|| missing("person"))?)
        }
        Some(Asked::Name(name)) => By::Commitment(names::commitment("name", name)?),
        Some(Asked::FacilityTimes(given)) => {
            let moment = |field, given: &Option<prost_types::Timestamp>| {
                time::moment(field, given.as_ref().ok_or_else(|| missing(field))?)
            };
            By::Facility {
                facility: names::facility(view, "facility_times.facility", &given.facility)?,
                from: moment("facility_times.start_time", &given.start_time)?,
                until: moment("facility_times.end_time", &given.end_time)?,
            }
        }
    })
}

fn history(view: &View, entry: &HistoryEntry) -> v1::BookingHistory {
    v1::BookingHistory {
        name: names::booking_name(entry.commitment),
        id: entry.commitment.0,
        stranded: view.is_stranded(entry.commitment),
        events: entry.events.iter().map(|happened| event::message(view, happened)).collect(),
    }
}

/// Parses a request's page token; `None` for the first page.
pub(crate) fn after(text: &str) -> Result<Option<HistoryToken>, Complaint> {
    if text.is_empty() {
        return Ok(None);
    }
    let bytes = from_hexadecimal(text).ok_or(ErrorReason::PageTokenExpired)?;
    HistoryToken::from_bytes(&bytes).map(Some).ok_or_else(|| ErrorReason::PageTokenExpired.into())
}

fn from_hexadecimal(text: &str) -> Option<Vec<u8>> {
    let digits: Option<Vec<u8>> =
        text.chars().map(|c| c.to_digit(16).map(|digit| digit as u8)).collect();
    let digits = digits?;
    let pairs = digits.chunks_exact(2);
    if !pairs.remainder().is_empty() {
        return None;
    }
    Some(pairs.map(|pair| pair[0] << 4 | pair[1]).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hexadecimal_tokens_are_decoded() {
        let bytes = [0, 1, 0xab, 0xff];
        assert_eq!(from_hexadecimal("0001abff").as_deref(), Some(&bytes[..]));
        for wrong in ["0", "xy", "é1"] {
            assert_eq!(from_hexadecimal(wrong), None, "{wrong}");
        }
    }
}
