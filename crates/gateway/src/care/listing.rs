//! Pages of the studies, lines or document requests of one person or one facility.

use super::facility_or_own;
use crate::access::Resource;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::identify::PersonRef;
use crate::limits::{PAGE_SIZE_MAX, SCANNED_PER_PAGE_MAX};
use crate::pagination;
use crate::pagination::encode_page_token;
use crate::state::GatewayState;
use api::v1;
use ledger::model::{FacilityId, PersonId};
use ledger::{Row, Table, View};
use std::sync::Arc;

/// The fields that the list requests share.
pub(crate) struct ListRequest<'a> {
    pub person: Option<PersonRef>,
    pub facility: &'a str,
    pub page_size: i32,
    pub page_token: &'a str,
    pub consistency: Option<v1::Consistency>,
}

#[derive(Clone, Copy)]
enum Owner {
    Person(PersonId),
    Facility(FacilityId),
}

/// A page that the caller is allowed to ask for.
pub(crate) struct Listing {
    pub view: Arc<View>,
    owner: Owner,
    from: u64,
    size: usize,
    filter: u64,
}

impl ListRequest<'_> {
    /// Resolves whose records are listed. A page token is valid only with the same `statuses`.
    pub async fn open(
        self,
        gateway: &GatewayState,
        call: &CallContext,
        statuses: &[i32],
    ) -> Result<Listing, ApiError> {
        let size = pagination::page_size(self.page_size, PAGE_SIZE_MAX)?;
        let filter = pagination::filter_fingerprint(&format!("{statuses:?}{}", self.facility));
        let (view, from) =
            gateway.page_view_and_start(call, self.page_token, filter, self.consistency).await?;
        let (owner, resource) = match self.person {
            Some(person) => {
                let person = person.find("person", &view)?;
                (Owner::Person(person), Resource::Patient(person))
            }
            None => {
                let facility = facility_or_own(&view, call, self.facility)?;
                (Owner::Facility(facility), Resource::Facility(facility))
            }
        };
        gateway.check_access(call, &view, &resource)?;
        Ok(Listing { view, owner, from, size, filter })
    }
}

impl Listing {
    /// Returns the records that `convert` accepts, and the next page's token. Journals the read.
    pub fn page<R: Row, T>(
        &self,
        gateway: &GatewayState,
        call: &CallContext,
        table: &Table<R>,
        convert: impl Fn(R::Id, &R) -> Option<T>,
    ) -> (Vec<T>, String) {
        let rows: Box<dyn Iterator<Item = (R::Id, &R)>> = match self.owner {
            Owner::Person(id) => Box::new(self.view.rows_of(table, id).into_iter()),
            Owner::Facility(id) => Box::new(self.view.rows_at(table, id, self.from)),
        };
        let mut page = Vec::new();
        let mut people = Vec::new();
        let mut next = None::<u64>;
        for (scanned, (id, row)) in rows.filter(|(id, _)| (*id).into() >= self.from).enumerate() {
            if page.len() >= self.size || scanned >= SCANNED_PER_PAGE_MAX {
                next = Some(id.into());
                break;
            }
            if let Some(message) = convert(id, row) {
                page.push(message);
                people.push(row.person());
            }
        }
        match self.owner {
            Owner::Person(_) if call.caller.is_patient() => {}
            Owner::Person(_) => gateway.record_listed_people(call, people),
            Owner::Facility(id) => gateway.record_facility_listing(call, id, people),
        }
        (page, encode_page_token(&self.view, next, self.filter))
    }
}

/// Whether a list of wanted statuses, which may be empty, includes `status`.
pub(crate) fn is_wanted(wanted: &[i32], status: i32) -> bool {
    wanted.is_empty() || wanted.contains(&status)
}
