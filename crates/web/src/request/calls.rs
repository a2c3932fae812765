//! In-process calls to the gRPC services, with the user's session and connection.

use crate::limits::PAGES_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use api::names::NameField;
use api::v1::consistency::Want;
use api::{Caller, PageRequest, PageResponse, Pager, RawCall, RawReply, v1};
use http::{HeaderMap, HeaderValue, header};
use prost::bytes::Bytes;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering;
use tonic::metadata::MetadataMap;
use tonic::service::Routes;
use uuid::Uuid;

/// Calls a write RPC with the request ID of the submitted form.
macro_rules! rpc_write {
    ($context:expr, $service:ident.$method:ident($request:ident { $($fields:tt)* })) => {
        rpc!($context, $service.$method($request {
            request_id: $context.request_id(0)?,
            $($fields)*
        }))
    };
}

/// Calls a list RPC and collects all its pages, returning early on the first failure.
macro_rules! rpc_list {
    ($context:expr, $service:ident.$method:ident($request:ident {
        $($fields:tt)*
    }).$list:ident) => {{
        // The largest page size that every list RPC accepts.
        let page_size = client::limits::HISTORY_PAGE_MAX;
        let pages = rpc_pages!($service.$method($request { page_size, $($fields)* }));
        $context.fetch_all(pages, |page| page.$list).await?
    }};
}

/// Generates `route`, which dispatches a request to its page's handler.
macro_rules! routes {
    ($($method:ident $page:literal => $answer:path;)*) => {
        /// Dispatches a request within this portal.
        pub fn route<'a>(
            visit: &'a RequestContext<'_>
        ) -> futures::future::BoxFuture<'a, PageResult> {
            match (if visit.is_post() { "POST" } else { "GET" }, visit.page.as_str()) {
                $((stringify!($method), $page) => Box::pin($answer(visit)),)*
                _ => Box::pin(async { Err($crate::request::error::PageError::NotFound) }),
            }
        }
    };
}

impl Caller for RequestContext<'_> {
    type Error = PageError;

    fn send_raw(&self, call: RawCall) -> RawReply<'_, PageError> {
        let (services, request) = self.prepare_call(());
        Box::pin(async move {
            let response = call.send(services, request).await.map_err(PageError::Rpc)?;
            Ok(response.into_inner())
        })
    }

    fn decode_error(&self, status: tonic::Status) -> PageError {
        PageError::Rpc(status)
    }
}

impl RequestContext<'_> {
    /// Returns the services and a request with the user's session.
    pub fn prepare_call<T>(&self, message: T) -> (Routes, tonic::Request<T>) {
        (self.services.clone(), self.grpc_request(&self.token, message))
    }

    /// Joins the `items` of all pages of a list, up to [`PAGES_MAX`].
    pub async fn fetch_all<Q: PageRequest, R: PageResponse, T>(
        &self,
        mut pages: Pager<Q, R>,
        items: fn(R) -> Vec<T>,
    ) -> Result<Vec<T>, PageError> {
        let mut all = Vec::new();
        for _ in 0..=PAGES_MAX {
            let Some(page) = pages.next(self).await? else { return Ok(all) };
            all.append(&mut items(page));
        }
        Err(PageError::TooLong)
    }

    /// Wraps a message in a request with this token. Of the browser's headers, only those with the
    /// client's address are forwarded.
    pub fn grpc_request<T>(&self, token: &str, message: T) -> tonic::Request<T> {
        tonic::Request::from_parts(self.metadata(token), self.head.extensions.clone(), message)
    }

    fn metadata(&self, token: &str) -> MetadataMap {
        let mut headers = HeaderMap::new();
        for name in ["x-forwarded-for", "forwarded"] {
            for value in self.head.headers.get_all(name) {
                headers.append(name, value.clone());
            }
        }
        headers.insert(header::ACCEPT_LANGUAGE, HeaderValue::from_static(self.language.tag()));
        if !token.is_empty() {
            let bearer = HeaderValue::try_from(format!("Bearer {token}"));
            let malformed = HeaderValue::from_static("Bearer");
            headers.insert(header::AUTHORIZATION, bearer.unwrap_or(malformed));
        }
        if let Some(Ok(person)) = self.present_patient.get().map(|id| id.to_string().try_into()) {
            headers.insert("x-cupo-person", person);
        }
        MetadataMap::from_headers(headers)
    }

    /// Returns the request ID for one of the writes that a form submission makes. `step` is the
    /// zero-based index of that write. Each step gets a different ID, derived from the form's
    /// `request` field.
    pub fn request_id(&self, step: u32) -> Result<String, PageError> {
        let form = self.required_field::<Uuid>("request")?.as_u128();
        self.has_written.store(true, Ordering::Relaxed);
        Ok(Uuid::from_u128(api::convert::request::row_uuid(form, step)).to_string())
    }

    /// Waits until this node has applied the form's writes, so that the next page shows them. A
    /// follower acknowledges a write as soon as the leader has applied it.
    pub async fn wait_for_own_writes(&self) {
        if !self.has_written.load(Ordering::Relaxed) {
            return;
        }
        // Any linearizable read makes the node catch up, and every role may make this one. Ignore
        // a failure, which the user would mistake for a failure of the write.
        let consistency = linearizable();
        drop(rpc!(
            self,
            Catalogue.list_institutions(ListInstitutionsRequest { page_size: 1, consistency })
        ));
    }

    /// Returns the consistency for this page's reads. After a write, the URL's `at` field has the
    /// write's revision, so that the page shows its effect.
    pub fn read_consistency(&self) -> Option<v1::Consistency> {
        self.fields.parsed("at").and_then(min_revision)
    }

    /// Fetches the facility that a resource name belongs to.
    pub async fn facility(&self, name: &str) -> Result<v1::Facility, PageError> {
        self.facility_at(name, allow_stale()).await
    }

    /// Like [`Self::facility`], with this consistency.
    pub async fn facility_at(
        &self,
        name: &str,
        consistency: Option<v1::Consistency>,
    ) -> Result<v1::Facility, PageError> {
        let name = name.facility_name().to_owned();
        let fetched = rpc!(self, Catalogue.get_facility(GetFacilityRequest { name, consistency }))?;
        fetched.facility.required("facility")
    }

    /// Fetches the facilities that these resource names belong to.
    pub async fn fetch_directory(
        &self,
        names: Vec<&String>,
    ) -> Result<FacilityDirectory, PageError> {
        let mut names: BTreeSet<_> = names.into_iter().map(|name| name.facility_name()).collect();
        names.remove("");
        let mut fetched = FacilityDirectory::default();
        for name in names {
            fetched.by_name.insert(name.to_owned(), self.facility(name).await?);
        }
        Ok(fetched)
    }

    /// Marks the person as present at the desk for the later calls of this request.
    pub fn mark_present(&self, person: &[u8]) {
        self.present_patient.get_or_init(|| Uuid::from_slice(person).unwrap_or_default());
    }
}

/// The facilities that a page refers to, by name.
#[derive(Default)]
pub struct FacilityDirectory {
    by_name: BTreeMap<String, v1::Facility>,
    empty: v1::Facility,
}

impl FacilityDirectory {
    /// Returns the facility that a resource name belongs to, or an empty one for an empty name.
    pub fn get(&self, name: &str) -> &v1::Facility {
        self.by_name.get(name.facility_name()).unwrap_or(&self.empty)
    }
}

/// Requests a read at this revision or later.
pub const fn min_revision(revision: u64) -> Option<v1::Consistency> {
    Some(v1::Consistency { want: Some(Want::MinRevision(revision)) })
}

/// Requests a linearizable read.
pub const fn linearizable() -> Option<v1::Consistency> {
    Some(v1::Consistency { want: Some(Want::Linearizable(true)) })
}

/// Requests a read that may be up to an hour stale, which works without a quorum.
pub const fn allow_stale() -> Option<v1::Consistency> {
    let hour = prost_types::Duration { seconds: 3_600, nanos: 0 };
    Some(v1::Consistency { want: Some(Want::MaxStaleness(hour)) })
}

/// Wraps a person's identifier in a reference.
pub fn person_reference(person: v1::person_reference::Person) -> Option<v1::PersonReference> {
    Some(v1::PersonReference { person: Some(person), ..Default::default() })
}

/// Returns a reference to a person by ID.
pub fn reference_by_id(number: &Bytes) -> Option<v1::PersonReference> {
    person_reference(v1::person_reference::Person::Number(number.clone()))
}

/// Returns a candidate list with just this place.
pub fn single_candidate(place: &str) -> Vec<v1::Place> {
    vec![v1::Place { place: Some(v1::place::Place::Name(place.to_owned())) }]
}
