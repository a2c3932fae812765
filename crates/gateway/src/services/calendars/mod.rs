//! Calendar subscriptions for phones. Calendar apps cannot sign in, so the URL contains a secret.

mod entries;
mod index;

use crate::admission::{Call, Who};
use crate::errors::Complaint;
use crate::state::Edge;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use i18n::t;
use index::Index;
use ledger::model::{CalendarOwner, Purpose};
use ledger::operations::PutCalendar;
use ledger::{Act, Refusal, View};
use prost::bytes::Bytes;
use replica::history::HistoryError;
use replica::{Consistency, Instant};
use sha2::{Digest, Sha256};
use std::sync::Arc;
use wire::convert::request;
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, names, v1};

/// Creates a new secret URL for a calendar.
pub(super) async fn share(
    edge: &Edge,
    call: &Call,
    asked: &v1::ShareCalendarRequest,
) -> Result<v1::ShareCalendarResponse, Complaint> {
    let keys = edge.settings.identity_keys.as_deref().ok_or(ErrorReason::IdentityKeysMissing)?;
    let author = call.who.author(asked.author.as_ref())?.ok_or(Refusal::RoleMissing)?;
    let request = format!("{author} {} {} ", asked.request_id, asked.service);
    let secret = keys.calendar_secret(&[request.as_bytes(), &asked.person[..]].concat());
    let secret = URL_SAFE_NO_PAD.encode(secret);
    let act = |view: &View, _: &_| put(call, view, &asked.service, &asked.person, Some(&secret));
    let revision = edge.change(call, asked, act).await?.revision.0;
    let path = format!("/web/calendar.ics?secret={secret}");
    Ok(v1::ShareCalendarResponse { path, secret, revision })
}

/// Revokes a calendar's URL.
pub(super) async fn end(
    edge: &Edge,
    call: &Call,
    asked: &v1::EndCalendarRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    edge.plain(call, asked, |view, _| put(call, view, &asked.service, &asked.person, None)).await
}

fn put(
    call: &Call,
    view: &View,
    service: &str,
    person: &Bytes,
    secret: Option<&str>,
) -> Result<Act, InputError> {
    let owner = match (service, request::person("person", &call.who.patient(person.clone()))?) {
        ("", Some(person)) => CalendarOwner::OfPerson { person },
        _ if !service.is_empty() && person.is_empty() => {
            CalendarOwner::AtService { service: names::service(view, "service", service)? }
        }
        _ => {
            let texts = t!("api-field-person-needed").into();
            return Err(FieldError::new("service", Problem::Unfit(texts)).into());
        }
    };
    Ok(Act::PutCalendar(PutCalendar { owner, hash: secret.map(hash) }))
}

fn hash(secret: &str) -> [u8; 32] {
    Sha256::digest(secret).into()
}

/// Returns a calendar's entries. The read is journalled under the author who created the URL.
pub(super) async fn read(
    edge: &Edge,
    call: &Call,
    asked: &v1::GetCalendarRequest,
) -> Result<v1::GetCalendarResponse, Complaint> {
    // Linearizable, so that a revoked URL is rejected on every node.
    let view = edge.replica.read(Consistency::Linearizable, call.until).await?;
    let (owner, calendar) =
        view.calendar(hash(&asked.secret)).ok_or(ErrorReason::UnknownCalendar)?;
    let reader = call.made_by(Who { author: Some(calendar.author), ..Who::default() });
    match owner {
        CalendarOwner::AtService { service } => {
            let service = view.service(service).ok_or(Refusal::UnknownService)?;
            edge.read_list(&reader, service.facility);
        }
        CalendarOwner::OfPerson { person } => {
            if edge.reads.is_new(calendar, Instant::now()) {
                edge.told(&reader, [person], None, Purpose::Booking);
            }
        }
    }
    let now = edge.now(&view);
    let entries =
        with_index(edge, call, &view, move |index| entries::feed(index, owner, now)).await?;
    let personal = matches!(owner, CalendarOwner::OfPerson { .. });
    Ok(v1::GetCalendarResponse { entries, personal, revision: view.revision().0 })
}

/// Returns the entry of one appointment in its patient's calendar.
pub(super) async fn entry(
    edge: &Edge,
    call: &Call,
    asked: &v1::GetCalendarEntryRequest,
) -> Result<v1::GetCalendarEntryResponse, Complaint> {
    let id = names::commitment("name", &asked.name)?;
    let view = edge.replica.read(Consistency::Linearizable, call.until).await?;
    // Authorises and records the read like any other read of the booking.
    let booking = v1::GetBookingRequest { name: asked.name.clone(), ..Default::default() };
    super::booking::list::find(edge, call, &booking).await?;
    let entry = with_index(edge, call, &view, move |index| entries::of_visit(index, id)).await?;
    Ok(v1::GetCalendarEntryResponse { entry, revision: view.revision().0 })
}

/// Runs a blocking read once the history index has caught up with the view. A lagging index is an
/// error: a calendar app then keeps its entries, whereas it would accept wrong ones.
async fn with_index<T: Send + 'static>(
    edge: &Edge,
    call: &Call,
    view: &Arc<View>,
    read: impl FnOnce(&mut Index) -> Result<T, HistoryError> + Send + 'static,
) -> Result<T, Complaint> {
    let lags = || edge.replica.history_revision().is_some_and(|known| known < view.revision());
    while lags() && Instant::now() < call.until {
        super::booking::history::followed(edge, view.revision()).await;
    }
    let mut index = Index::new(edge.replica.clone(), Arc::clone(view))?;
    let read = tokio::task::spawn_blocking(move || read(&mut index));
    Ok(read.await.map_err(|_| ErrorReason::Stopping)??)
}
