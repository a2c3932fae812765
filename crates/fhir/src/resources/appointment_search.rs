//! The search for appointments (IHE ITI-118).
//!
//! Live appointments come first, from the ledger, because the history can lag or have gaps. Ended
//! ones follow, from the history. Only the history has the time of each change, so a search that
//! uses `_lastUpdated` reads both kinds from there.

use super::appointment;
use super::patient::{self, Patient};
use crate::context::Context;
use crate::error::Result;
use crate::ids;
use crate::parameters::Parameter;
use crate::reply::{Page, chain_pages, select_page};
use crate::time::{self, Window};
use api::names::NameField;
use api::v1::event::Happening;
use api::v1::list_booking_history_request::By;
use api::v1::{self, ErrorReason};
use calendar::{Zone, rfc3339};
use i18n::t;
use ledger::model::Moment;
use prost_types::Timestamp;
use serde_json::Value;
use std::collections::BTreeMap;
use uuid::Uuid;

const UPDATED: &str = "_lastUpdated";

/// The search parameters.
pub const SEARCH: &[Parameter] = &[
    patient::BY_ID,
    patient::BY_CURP,
    Parameter::new("location", "reference"),
    Parameter::repeated("date", "date"),
    Parameter::new("status", "token"),
    Parameter::repeated(UPDATED, "date"),
];

const LIVE_STATUSES: [&str; 3] = ["pending", "booked", "arrived"];
const ENDED_STATUSES: [&str; 3] = ["fulfilled", "noshow", "cancelled"];

/// The end of a period that has none: the year 2106, after which no slot has an ID.
const END_OF_TIME: Timestamp = Timestamp { seconds: u32::MAX as i64, nanos: 0 };

/// Whose appointments are searched.
enum Owner {
    Patient(Uuid),
    Facility(String),
}

struct Search<'a> {
    context: &'a Context,
    statuses: Vec<&'a str>,
}

/// Searches the appointments of a patient, of a facility, or with given IDs.
pub async fn search(context: &Context) -> Result<Page> {
    let parameters = &context.parameters;
    let statuses = parameters.statuses(&[LIVE_STATUSES, ENDED_STATUSES].concat())?;
    let search = Search { context, statuses };
    search.window("date", Zone::MEXICO_CITY)?;
    search.window(UPDATED, Zone::MEXICO_CITY)?;
    let owners = ["patient", "patient.identifier", "location"];
    if let Some(numbers) = parameters.ids()?
        && owners.iter().all(|name| parameters.get(name).is_none())
    {
        let numbers = numbers.into_iter().filter_map(ids::number).collect();
        return search.by_number(numbers).await;
    }
    match parameters.exactly_one(&owners)? {
        "location" => {
            let facility = context.facility_parameter("location", "Location")?;
            search.by_owner(&Owner::Facility(facility)).await
        }
        by => {
            let person = patient::searched(context, by).await?;
            Ok(search.by_owner(&Owner::Patient(person)).await?.about(person))
        }
    }
}

impl Search<'_> {
    fn window(&self, name: &str, zone: Zone) -> Result<Window> {
        Window::from_search(name, self.context.parameters.all(name), zone)
    }

    async fn by_number(&self, numbers: Vec<u64>) -> Result<Page> {
        let (numbers, next) = select_page(self.context, numbers, |number| *number)?;
        let mut found = Vec::new();
        for number in numbers {
            let history = appointment::fetch_history(self.context, number).await?;
            found.extend(history.and_then(|history| self.with_update_time(history)));
        }
        Ok(Page::new(self.matches(found).await?, next))
    }

    async fn by_owner(&self, owner: &Owner) -> Result<Page> {
        let parameters = &self.context.parameters;
        let (size, token) = parameters.page()?;
        let wants = |statuses: [&str; 3]| statuses.iter().any(|it| self.statuses.contains(it));
        if parameters.uses(UPDATED) || !wants(LIVE_STATUSES) {
            return self.history(owner, size, token).await;
        }
        // Each patient in a facility's history gets an audit record, so it is read only on request.
        let has_status = parameters.get("status").is_some();
        let reads_history = matches!(owner, Owner::Patient(_))
            || ["date", "_id"].iter().any(|name| parameters.get(name).is_some())
            || (has_status && wants(ENDED_STATUSES));
        if !reads_history {
            return self.live(owner, size, token).await;
        }
        let ended = |size, token| async move {
            match self.history(owner, size, token).await {
                Err(error)
                    if error.is_denied()
                        || error.reason == Some(ErrorReason::HistoryUnavailable) =>
                {
                    self.context.warn(t!("fhir-only-live"));
                    Ok(Page::default())
                }
                page => page,
            }
        };
        chain_pages(self.context, |size, token| self.live(owner, size, token), ended).await
    }

    async fn live(&self, owner: &Owner, page_size: i32, page_token: String) -> Result<Page> {
        let context = self.context;
        let (commitments, next) = match owner {
            Owner::Facility(name) => {
                let parent = name.clone();
                let page = rpc!(
                    context,
                    Bookings.list_bookings(ListBookingsRequest { parent, page_size, page_token })
                )?;
                (page.commitments, page.next_page_token)
            }
            Owner::Patient(id) => {
                let person = Patient::Id(*id).message();
                let mut live =
                    rpc!(context, Consents.get_permissions(GetPermissionsRequest { person }))?;
                live.commitments.retain(|it| self.is_match(it, None));
                select_page(context, live.commitments, |it| it.id)?
            }
        };
        let found = commitments.into_iter().map(|it| (it, None)).collect();
        Ok(Page::new(self.matches(found).await?, next))
    }

    async fn history(&self, owner: &Owner, page_size: i32, page_token: String) -> Result<Page> {
        let by = Some(match owner {
            Owner::Patient(id) => By::Person(ids::person_bytes(Some(*id))),
            Owner::Facility(name) => {
                let zone = time::zone(&self.context.facility(name).await?.time_zone);
                let [from, until] = self.window("date", zone)?.timestamps();
                By::FacilityTimes(v1::FacilityTimes {
                    facility: name.clone(),
                    start_time: Some(from.unwrap_or_default()),
                    end_time: Some(until.unwrap_or(END_OF_TIME)),
                })
            }
        });
        let page = rpc!(
            self.context,
            Bookings.list_booking_history(ListBookingHistoryRequest {
                by,
                page_size,
                page_token,
                include_appointments: true,
            })
        )?;
        let mut found: Vec<_> =
            page.histories.into_iter().filter_map(|it| self.with_update_time(it)).collect();
        if !self.context.parameters.uses(UPDATED) {
            found.retain(|(commitment, _)| commitment.end_time.is_some());
        }
        Ok(Page::new(self.matches(found).await?, page.next_page_token))
    }

    /// Returns a history's appointment, and when it last changed.
    fn with_update_time(
        &self,
        history: v1::BookingHistory,
    ) -> Option<(v1::Commitment, Option<Moment>)> {
        let commitment = history.appointment?;
        // Closing a slot adds no event to its bookings, and a portal that polls must not miss it.
        if commitment.stranded {
            return Some((commitment, Some(self.context.now)));
        }
        let changes = history
            .events
            .iter()
            .filter(|it| matches!(it.happening, Some(Happening::Commitment(_))));
        let times =
            changes.map(|event| event.time).chain([commitment.grant_time, commitment.end_time]);
        let updated = times.filter_map(time::moment).max();
        Some((commitment, updated))
    }

    /// Applies the filters. A date without a time is a day at the appointment's facility.
    fn is_match(&self, commitment: &v1::Commitment, updated: Option<Moment>) -> bool {
        let zone = time::zone(&commitment.time_zone);
        let is_within = |name, time| self.window(name, zone).is_ok_and(|it| it.contains(time));
        appointment::starts_visit(commitment)
            && self.statuses.contains(&appointment::status(commitment))
            && time::moment(commitment.slot_start_time).is_some_and(|it| is_within("date", it))
            && updated.is_none_or(|time| is_within(UPDATED, time))
    }

    async fn matches(
        &self,
        mut found: Vec<(v1::Commitment, Option<Moment>)>,
    ) -> Result<Vec<Value>> {
        found.retain(|(commitment, updated)| self.is_match(commitment, *updated));
        let mut facilities = BTreeMap::new();
        let mut resources = Vec::new();
        for (commitment, updated) in &found {
            let clues = commitment.service.clues();
            if !facilities.contains_key(clues) {
                facilities.insert(clues, self.context.facility(&commitment.service).await?);
            }
            let mut resource =
                appointment::resource(commitment, &facilities[clues], self.context.language());
            if self.context.parameters.uses(UPDATED) {
                resource["meta"]["lastUpdated"] = updated.map(rfc3339::format).into();
            }
            resources.push(resource);
        }
        Ok(resources)
    }
}
