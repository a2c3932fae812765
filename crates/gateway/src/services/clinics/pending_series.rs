//! Lists and cancels the visits of series that have no slot yet.

use crate::access::Resource;
use crate::admission::CallContext;
use crate::bookings::visit_problem::RequestedVisits;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::pagination::encode_page_token;
use crate::search::slots::service_zone;
use crate::state::GatewayState;
use api::convert::request;
use api::v1::VisitProblem;
use api::{names, time, v1};
use ledger::model::{Moment, PendingSeries, ServiceStatus};
use ledger::operations::CancelPendingVisits;
use ledger::{Operation, Rejection, View};

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListPendingSeriesRequest,
) -> Result<v1::ListPendingSeriesResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let person = request::parse_person_id("person", &input.person)?;
    let filter = pagination::filter_fingerprint(&v1::ListPendingSeriesRequest {
        page_size: 0,
        page_token: String::new(),
        consistency: None,
        ..input.clone()
    });
    let page =
        gateway.page_view_and_start::<u64>(call, &input.page_token, filter, input.consistency);
    let (view, from) = page.await?;
    let facility = names::facility(&view, "parent", &input.parent)?;
    gateway.check_access(call, &view, &Resource::Facility(facility))?;

    let ids = person.map(|person| view.ids_of(person));
    let mut series = Vec::new();
    let mut next = None;
    for (id, record) in view.rows_at(view.pending_series(), facility, from) {
        if !view.is_pending_series_active(record)
            || ids.as_ref().is_some_and(|ids| !ids.contains(&record.person))
        {
            continue;
        }
        let listed = message(&view, record, gateway.now(&view))?;
        if listed.visits.iter().all(|visit| input.unbooked_only && visit.pending) {
            continue;
        }
        if series.len() == size {
            next = Some(id);
            break;
        }
        series.push(listed);
    }

    gateway.record_list_read(call, facility);
    let next_page_token = encode_page_token(&view, next, filter);
    Ok(v1::ListPendingSeriesResponse { series, next_page_token, revision: view.revision().0 })
}

fn message(
    view: &View,
    series: &PendingSeries,
    now: Moment,
) -> Result<v1::PendingSeries, ApiError> {
    let service = view.service(series.service).ok_or(Rejection::UnknownService)?;
    let zone = service_zone(view, service)?;
    let requested = RequestedVisits {
        view,
        service,
        zone,
        first_start: Moment::ZERO,
        person: Some(series.person),
        booker: view.booker(Some(series.author), series.origin),
        now,
        moving: &[],
    };

    let mut starts: Vec<_> = series.unbooked.iter().chain(&series.starts).copied().collect();
    starts.retain(|start| *start > now);
    starts.sort_unstable();
    let visits = starts.into_iter().map(|start| {
        let problem = if service.status != ServiceStatus::Open {
            Some(VisitProblem::Closed)
        } else {
            series.unbooked.contains(&start).then(|| requested.cause(start))
        };
        v1::Visit {
            start_time: time::timestamp(start),
            booking: String::new(),
            problem: problem.map_or(0, i32::from),
            pending: problem.is_none(),
        }
    });

    Ok(v1::PendingSeries {
        series: names::booking_name(series.series),
        person: request::person_bytes(Some(
            view.person(series.person).map_or(series.person, |it| it.0),
        )),
        service: names::service_name(view, series.service),
        practitioner: series.practitioner.unwrap_or(0),
        visits: visits.collect(),
        time_zone: zone.name().to_owned(),
    })
}

pub(super) async fn cancel(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CancelPendingVisitsRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let series = names::commitment("series", &input.series)?;
    let start = input.start_time.map(|it| time::moment("start_time", &it)).transpose()?;
    let operation = Operation::CancelPendingVisits(CancelPendingVisits { series, start });
    gateway.change_without_result(call, input, |_, _| Ok(operation.clone())).await
}
