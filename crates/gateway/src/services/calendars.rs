//! Calendars that telephones subscribe to. They cannot sign in, so the address is the secret.

use crate::admission::{Call, Who};
use crate::complaint::Complaint;
use crate::edge::Edge;
use crate::limits::{CALENDAR_AHEAD_SECONDS, CALENDAR_ENTRIES_MAX};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::acts::PutCalendar;
use ledger::words::{CalendarOwner, CommitmentId, Moment, Place, Purpose, Status};
use ledger::{Act, Refusal, View};
use prost::bytes::Bytes;
use replica::{Consistency, Instant};
use sha2::{Digest, Sha256};
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, names, request, time, v1};

/// Gives a calendar a new address.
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

/// Ends its address.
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
            let es = "o el campo person debe indicarse; da solo uno de los dos".into();
            let en = "or the field person is needed; give only one of them".into();
            return Err(FieldError::new("service", Problem::Unfit { es, en }).into());
        }
    };
    Ok(Act::PutCalendar(PutCalendar { owner, hash: secret.map(hash) }))
}

fn hash(secret: &str) -> [u8; 32] {
    Sha256::digest(secret).into()
}

/// What a calendar shows. It is journalled as read by whoever was given its address.
pub(super) async fn read(
    edge: &Edge,
    call: &Call,
    asked: &v1::GetCalendarRequest,
) -> Result<v1::GetCalendarResponse, Complaint> {
    // An address that was ended is ended on every node.
    let view = edge.replica.read(Consistency::Linearizable, call.until).await?;
    let (owner, calendar) =
        view.calendar(hash(&asked.secret)).ok_or(ErrorReason::UnknownCalendar)?;
    let reader = call.made_by(Who { author: Some(calendar.author), ..Who::default() });
    let mut entries: Vec<_> = match owner {
        CalendarOwner::AtService { service } => {
            let service = view.service(service).ok_or(Refusal::UnknownService)?;
            edge.read_list(&reader, service.facility);
            let until = edge.now(&view).plus_seconds(CALENDAR_AHEAD_SECONDS);
            view.live_of(service).filter_map(|id| entry(&view, id, until)).collect()
        }
        CalendarOwner::OfPerson { person } => {
            if edge.reads.is_new(calendar, Instant::now()) {
                edge.told(&reader, [person], None, Purpose::Booking);
            }
            // All sides of a teleconsultation are one visit.
            let visits =
                view.owned_by(person).filter(|id| view.sides(*id).all(|side| side.0 >= *id));
            visits.filter_map(|id| entry(&view, id, Moment::MAX)).collect()
        }
    };
    entries.sort_by_key(|one| (one.start_time.map(|time| time.seconds), one.id));
    entries.truncate(CALENDAR_ENTRIES_MAX);
    let personal = matches!(owner, CalendarOwner::OfPerson { .. });
    Ok(v1::GetCalendarResponse { entries, personal, revision: view.revision().0 })
}

fn entry(view: &View, id: CommitmentId, until: Moment) -> Option<v1::CalendarEntry> {
    let found = view.commitment(id).filter(|found| found.status != Status::Held)?;
    let Place::Slot(slot) = found.place else { return None };
    let shape = view.agenda(slot.agenda)?.shape;
    let start = shape.slot_start(slot.index);
    (start < until).then(|| v1::CalendarEntry {
        id: id.0,
        grant_time: time::timestamp(found.granted),
        start_time: time::timestamp(start),
        end_time: time::timestamp(shape.slot_end(slot.index)),
        stranded: view.is_stranded(id),
    })
}
