//! Lists booking history from this node's history index.

use crate::access::{CareParties, Resource};
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::bookings::past_appointments;
use crate::errors::ApiError;
use crate::journal::index_wait::{require_index, require_whole_journal};
use crate::journal::read_journal::Reader;
use crate::pagination;
use crate::pagination::parse_page_token;
use crate::state::GatewayState;
use api::convert::{event, request};
use api::v1::ErrorReason;
use api::{FieldError, InputError, Problem, names, time, v1};
use ledger::View;
use replica::Consistency;
use replica::history::{HistoryEntry, HistoryQuery, HistorySubject, PAGE_ENTRIES_MAX};
use std::sync::Arc;
use v1::list_booking_history_request::By as Asked;

/// Returns a page of booking history.
pub(super) async fn page(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::ListBookingHistoryRequest,
) -> Result<v1::ListBookingHistoryResponse, ApiError> {
    let view = if input.include_appointments {
        gateway.replica.read(Consistency::Linearizable, call.deadline).await?
    } else {
        gateway.replica.view()
    };
    let limit = pagination::page_size(input.page_size, PAGE_ENTRIES_MAX)?;
    let mut subject = parse_subject(&view, input)?;
    let mut merged_person_ids = Vec::new();
    if let HistorySubject::Person(person) = &mut subject {
        merged_person_ids = view.ids_of(*person);
        *person = merged_person_ids.remove(0);
    }
    let query = HistoryQuery {
        subject,
        merged_person_ids,
        after: parse_page_token(&input.page_token)?,
        limit,
    };
    if let HistorySubject::Person(person) = &query.subject {
        let author = input.author.as_ref();
        let institution_code = &input.institution_code;
        require_whole_journal(gateway)?;
        gateway.record_history_read(call, *person, Reader { author, institution_code }).await?;
    }
    if let HistorySubject::Facility { facility, .. } = &query.subject {
        gateway.check_access(call, &view, &Resource::Facility(*facility))?;
    }
    require_index(gateway, view.revision(), query.after.as_ref()).await?;
    // Query on a blocking thread, because the index reads from disk.
    let replica = gateway.replica.clone();
    let read = spawn_blocking(move || replica.history(&query));
    let page = read.await.map_err(|_| ErrorReason::Stopping)??;
    if let Some(Asked::Name(_)) = &input.by {
        for entry in &page.entries {
            let referral = || view.commitment(entry.commitment)?.referral();
            let referral = referral().and_then(|id| view.referral(id));
            let care = CareParties::from_events(&entry.events).with_readers(&view, referral);
            gateway.check_access(call, &view, &Resource::CareParties(care))?;
        }
    }
    if !matches!(input.by, Some(Asked::Person(_))) {
        let people = page.entries.iter().flat_map(|entry| &entry.events);
        gateway.record_listed_people(call, people.filter_map(|event| event.kind.person()));
    }
    let mut histories = Vec::new();
    for entry in &page.entries {
        let mut history = history_message(gateway, &view, entry);
        if input.include_appointments {
            history.appointment = past_appointments::current_state(gateway, &view, entry).await?;
        }
        histories.push(history);
    }
    let next_page_token = page.next.map_or_else(String::new, |token| hex::encode(token.to_bytes()));
    Ok(v1::ListBookingHistoryResponse { histories, next_page_token, revision: page.revision.0 })
}

fn parse_subject(
    view: &View,
    input: &v1::ListBookingHistoryRequest,
) -> Result<HistorySubject, InputError> {
    let missing = |field| FieldError::new(field, Problem::Missing);
    Ok(match &input.by {
        None => return Err(missing("by").into()),
        Some(Asked::Person(bytes)) => HistorySubject::Person(
            request::parse_person_id("person", bytes)?.ok_or_else(|| missing("person"))?,
        ),
        Some(Asked::Name(name)) => HistorySubject::Commitment(names::commitment("name", name)?),
        Some(Asked::FacilityTimes(value)) => {
            let moment = |field, value: &Option<prost_types::Timestamp>| {
                time::moment(field, value.as_ref().ok_or_else(|| missing(field))?)
            };
            HistorySubject::Facility {
                facility: names::facility(view, "facility_times.facility", &value.facility)?,
                from: moment("facility_times.start_time", &value.start_time)?,
                until: moment("facility_times.end_time", &value.end_time)?,
            }
        }
    })
}

fn history_message(
    gateway: &GatewayState,
    view: &View,
    entry: &HistoryEntry,
) -> v1::BookingHistory {
    v1::BookingHistory {
        name: names::booking_name(entry.commitment),
        id: entry.commitment.0,
        appointment: None,
        stranded: view.is_stranded(entry.commitment),
        events: entry.events.iter().map(|record| event::message(gateway, view, record)).collect(),
    }
}
