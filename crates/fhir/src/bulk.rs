//! SMART Scheduling Links: the free slots that the public may book, as cacheable files.
//!
//! There is a Location and a Schedule file per state, and a Slot file per facility. A file is built
//! when it is first requested, with anonymous calls, so it is the same for every client and never
//! has a slot that is reserved for staff.

use crate::context::Context;
use crate::error::{Error, Result};
use crate::file_cache::{File, FileCache};
use crate::limits::{BUILD_RETRY_DELAY, BUILD_TIMEOUT, FILE_SLOTS_MAX, PAGE_SIZE_MAX};
use crate::parameters::Parameter;
use crate::reply::{Reply, write_resource};
use crate::resources::{facility, service, slot};
use crate::{ids, time};
use api::names::NameField;
use api::v1::{self, ErrorReason};
use api::{Caller, RawCall, RawReply};
use http::{HeaderValue, StatusCode, header};
use i18n::{Language, t};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::Instant;

/// The parameters of `$bulk-publish`. The specification lets a server ignore `_since`.
pub const PARAMETERS: &[Parameter] = &[Parameter::new("_since", "date")];

/// The language of the files.
const LANGUAGE: Language = Language::Es;

/// The start of the URLs of the Slot extensions.
const EXTENSIONS: &str = "http://fhir-registry.smarthealthit.org/StructureDefinition";

/// A caller that waits whenever the client's rate limit is used up. Failing instead would discard
/// the calls made so far, so a large file might never be built.
struct Paced<'a>(&'a Context);

impl Caller for Paced<'_> {
    type Error = Error;

    fn send_raw(&self, call: RawCall) -> RawReply<'_, Error> {
        Box::pin(async move {
            loop {
                match self.0.send_raw(call.clone()).await {
                    Err(error) if error.reason == Some(ErrorReason::RateLimited) => {
                        tokio::time::sleep(error.retry_after.unwrap_or(BUILD_RETRY_DELAY)).await;
                    }
                    result => return result,
                }
            }
        })
    }

    fn decode_error(&self, status: tonic::Status) -> Error {
        self.0.decode_error(status)
    }
}

/// What a file lists.
enum Subject {
    Manifest,
    /// The facilities of a state.
    Locations(&'static str),
    /// The services of a state.
    Schedules(&'static str),
    /// The free slots of a facility.
    Slots(String),
}

impl Subject {
    /// Parses a file name, such as `Location-OC.ndjson` or `Slot-OCIMB000011.ndjson`.
    fn parse(name: &str) -> Option<Self> {
        let (kind, key) = name.strip_suffix(".ndjson")?.split_once('-')?;
        let state = || geography::STATES.iter().map(|it| it.clues_prefix).find(|code| *code == key);
        match kind {
            "Location" => state().map(Self::Locations),
            "Schedule" => state().map(Self::Schedules),
            // Other spellings of a CLUES would each take their own cache entry.
            "Slot" => ids::facility_name(key).filter(|it| it.clues() == key).map(Self::Slots),
            _ => None,
        }
    }
}

/// Serves the manifest, which lists all files.
pub async fn manifest(context: &Context) -> Result<Reply> {
    serve(context, Subject::Manifest, "application/json").await
}

/// Serves a file of the manifest.
pub async fn file(context: &Context) -> Result<Reply> {
    let subject = Subject::parse(&context.id).ok_or_else(|| Error::not_found("ndjson"))?;
    serve(context, subject, "application/fhir+ndjson").await
}

async fn serve(context: &Context, subject: Subject, content_type: &'static str) -> Result<Reply> {
    let cache = context.files.as_deref().ok_or_else(|| {
        Error::new(StatusCode::NOT_FOUND, "not-supported", t!("fhir-publishing-disabled"))
    })?;
    context.admit().await?;
    let file = tokio::time::timeout(BUILD_TIMEOUT, fetch(context, cache, subject))
        .await
        .map_err(|_| busy())??;
    let is_unchanged = client_has(context, &file);
    let content = if is_unchanged { None } else { file.content };
    let mut reply = Reply::new(content.unwrap_or_default());
    if is_unchanged {
        *reply.status_mut() = StatusCode::NOT_MODIFIED;
    }
    let seconds = file.expires.saturating_duration_since(Instant::now()).as_secs();
    let headers = [
        (header::CONTENT_TYPE, content_type.to_owned()),
        (header::CACHE_CONTROL, format!("public, max-age={seconds}")),
        (header::ETAG, file.etag),
    ];
    for (name, value) in headers {
        reply.headers_mut().extend(HeaderValue::try_from(value).map(|value| (name, value)));
    }
    Ok(reply)
}

fn busy() -> Error {
    let text = t!("fhir-publishing-busy", seconds = BUILD_RETRY_DELAY.as_secs());
    Error::new(StatusCode::SERVICE_UNAVAILABLE, "transient", text)
        .with_retry_after(BUILD_RETRY_DELAY)
}

/// Returns whether the request's `If-None-Match` names this version of the file.
fn client_has(context: &Context, file: &File) -> bool {
    let lists = context.headers.get_all(header::IF_NONE_MATCH).iter();
    let mut tags = lists.filter_map(|list| list.to_str().ok()).flat_map(|list| list.split(','));
    tags.any(|tag| tag.trim().trim_start_matches("W/") == file.etag)
}

/// Returns a file from the cache, after building it if necessary.
async fn fetch(context: &Context, cache: &FileCache, subject: Subject) -> Result<File> {
    let cached = || {
        let file = cache.get(&context.id, Instant::now());
        file.filter(|file| file.content.is_some() || client_has(context, file))
    };
    if let Some(file) = cached() {
        return Ok(file);
    }
    let _building = cache.lock_for_build(&context.id).await;
    if let Some(file) = cached() {
        return Ok(file);
    }
    let public = &context.anonymous();
    let mut bytes = Vec::new();
    match subject {
        Subject::Manifest => bytes = build_manifest(public).await?,
        Subject::Locations(state) => {
            let write =
                |it: &v1::Facility| write_line(&mut bytes, facility::location(it, LANGUAGE));
            for_each_clinic(public, state, write).await?;
        }
        Subject::Schedules(state) => {
            let write = |facility: &v1::Facility| {
                for service in service::bookable(facility) {
                    write_line(&mut bytes, service::schedule(facility, service, LANGUAGE));
                }
            };
            for_each_clinic(public, state, write).await?;
        }
        Subject::Slots(name) => bytes = build_slots(public, name).await?,
    }
    cache.insert(&context.id, bytes, Instant::now()).ok_or_else(busy)
}

fn write_line(to: &mut Vec<u8>, resource: Value) {
    write_resource(to, resource);
    to.push(b'\n');
}

/// Visits the facilities that give appointments, in one state or, if `state` is empty, in all.
async fn for_each_clinic(
    context: &Context,
    state: &str,
    mut visit: impl FnMut(&v1::Facility),
) -> Result<()> {
    let mut pages = rpc_pages!(Catalogue.list_facilities(ListFacilitiesRequest {
        state: state.to_owned(),
        page_size: PAGE_SIZE_MAX,
    }));
    while let Some(page) = pages.next(&Paced(context)).await? {
        let clinics = page.facilities.iter().filter(|it| service::bookable(it).next().is_some());
        clinics.for_each(&mut visit);
        tokio::task::yield_now().await;
    }
    Ok(())
}

/// Builds the manifest entry by entry, because it has one for each facility in the country.
async fn build_manifest(context: &Context) -> Result<Vec<u8>> {
    let time = calendar::rfc3339::format(context.now);
    let base = &context.base;
    let request = Value::from(format!("{base}/$bulk-publish"));
    let mut text =
        format!(r#"{{"transactionTime":"{time}","request":{request},"error":[],"output":["#);
    let mut states = BTreeSet::new();
    let add_files = |facility: &v1::Facility| {
        let clues = facility.name.clues();
        let state = facility::state_of(facility);
        let is_new = geography::find_state(state).is_some() && states.insert(state.to_owned());
        let files = [("Location", state), ("Schedule", state), ("Slot", clues)];
        for (kind, key) in files.into_iter().filter(|(kind, _)| is_new || *kind == "Slot") {
            let url = format!("{base}/bulk/{kind}-{key}.ndjson");
            let entry = json!({ "type": kind, "url": url, "extension": { "state": [state] } });
            text.extend([&entry.to_string(), ","]);
        }
    };
    for_each_clinic(context, "", add_files).await?;
    text.truncate(text.trim_end_matches(',').len());
    Ok((text + "]}").into_bytes())
}

async fn build_slots(context: &Context, name: String) -> Result<Vec<u8>> {
    let response =
        rpc!(&Paced(context), Catalogue.get_facility(GetFacilityRequest { name: name.clone() }))?;
    let facility = response.facility.unwrap_or_default();
    let services: Vec<&v1::Service> = service::bookable(&facility).collect();
    let mut bytes = Vec::new();
    for service in &services {
        let mut remaining = FILE_SLOTS_MAX / services.len();
        let mut pages = rpc_pages!(Capacities.list_slots(ListSlotsRequest {
            parent: service.name.clone(),
            page_size: remaining.min(PAGE_SIZE_MAX as usize) as i32,
        }));
        while remaining > 0
            && let Some(page) = pages.next(&Paced(context)).await?
        {
            for slot in page.slots.iter().take(remaining) {
                write_line(&mut bytes, published_slot(context, &facility, slot));
            }
            remaining = remaining.saturating_sub(page.slots.len());
            tokio::task::yield_now().await;
        }
    }
    Ok(bytes)
}

/// Returns a free slot, with the number of its free places and the ways to book it.
fn published_slot(context: &Context, facility: &v1::Facility, slot: &v1::Slot) -> Value {
    let start = time::moment(slot.start_time).unwrap_or(context.now);
    let day = time::zone(&slot.time_zone).to_local(start).date;
    let site = context.base.trim_end_matches("/fhir");
    let link = format!("{site}/web/citizen/hours?service={}&day={day}", slot.service);
    let url = |name| format!("{EXTENSIONS}/{name}");
    let extension = |name, key: &str, value: Value| json!({ "url": url(name), key: value });
    let phone = &facility.telephone;
    json!({
        "resourceType": "Slot",
        "id": slot::id(slot).to_string(),
        "schedule": slot::schedule_reference(slot),
        "status": "free",
        "start": time::instant(slot.start_time, &slot.time_zone),
        "end": time::instant(slot.end_time, &slot.time_zone),
        "extension": [
            extension("booking-deep-link", "valueUrl", link.into()),
            (!phone.is_empty()).then(|| extension("booking-phone", "valueString", json!(phone))),
            (slot.available > 1)
                .then(|| extension("slot-capacity", "valueInteger", slot.available.into())),
        ],
    })
}
