//! The catalogue of medicines, the stock of pharmacies, and the searches over them.

use super::{lines, resolve_clave};
use crate::access::Resource;
use crate::admission::{CallContext, SearchKind};
use crate::blocking::spawn_blocking;
use crate::care::{facility_or_own, parse_limit};
use crate::errors::ApiError;
use crate::limits::{
    CANDIDATES_DEFAULT, MEDICINE_QUERY_BYTES_MAX, PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX, PHARMACIES_MAX,
    PHARMACY_RADIUS_METRES_DEFAULT, SHORTAGE_LINES_MIN,
};
use crate::pagination;
use crate::pagination::encode_page_token;
use crate::rehearsal::apply_to_copy;
use crate::state::GatewayState;
use api::Order as _;
use api::convert::care::{facility_summary, medicine};
use api::convert::{place, request};
use api::v1::ErrorReason;
use api::{FieldError, Problem, names, reason, time, v1};
use characters::folded_words;
use ledger::model::{Clave, Medicine, Moment, Text};
use ledger::operations::{PutMedicines, ReportStock};
use ledger::{Command, Done, Operation, Rejection, View};
use router::PharmacyQuery;
use std::cmp::Reverse;

pub(super) async fn import_medicines(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ImportMedicinesRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = |_: &View, input: &v1::ImportMedicinesRequest| {
        let medicines = medicine::parse_medicines(&input.medicines)?;
        Ok(Operation::PutMedicines(PutMedicines { medicines }))
    };
    gateway.change_without_result(call, input, operation).await
}

pub(super) async fn list_medicines(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListMedicinesRequest,
) -> Result<v1::ListMedicinesResponse, ApiError> {
    let query = Text::<MEDICINE_QUERY_BYTES_MAX>::new(&input.query)
        .map_err(|error| FieldError::new("query", Problem::InvalidText(error)))?;
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let filter = pagination::filter_fingerprint(&input.query);
    let (view, from) =
        gateway.page_view_and_start(call, &input.page_token, filter, input.consistency).await?;
    let clave = Clave::parse(query.trim());
    let words = folded_words(&query);
    let is_match = |it: &&Medicine| match clave {
        Some(clave) => it.clave == clave,
        None => {
            words.is_empty() || matches(&folded_words(&format!("{} {}", it.clave, it.name)), &words)
        }
    };
    let mut found = view.medicines_from(Clave(from)).map(|(_, it)| it).filter(is_match);
    let medicines = found.by_ref().take(size).map(medicine::message).collect();
    let next_page_token = encode_page_token(&view, found.next().map(|it| it.clave.0), filter);
    Ok(v1::ListMedicinesResponse { medicines, next_page_token, revision: view.revision().0 })
}

pub(super) async fn report(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReportStockRequest,
) -> Result<v1::ReportStockResponse, ApiError> {
    let sent = request::creation_time(request::parse_uuid("request_id", &input.request_id)?);
    // A stale view would skip the medicines that were just imported.
    let view = gateway.replica.read(replica::Consistency::Linearizable, call.deadline).await?;
    let (report, unknown_claves) = parse_report(&view, call, input, sent)?;
    let pharmacy = report.pharmacy;
    let operation = |_: &View, _: &_| Ok(Operation::ReportStock(report.clone()));
    let changed = gateway.change(call, input, operation).await?;
    let view =
        gateway.view_at_least(call, changed.revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let unaccounted = view.pharmacy(pharmacy).map(|it| medicine::unaccounted_messages(&view, it));
    Ok(v1::ReportStockResponse {
        unknown_claves,
        newest_sequence: if let Done::Stale { sequence } = changed.done {
            Some(sequence)
        } else {
            None
        },
        unaccounted: unaccounted.unwrap_or_default(),
        revision: changed.revision.0,
    })
}

/// Returns a report's operation, and the keys that the catalogue lacks. `sent` is the time of the
/// count if the report gives none.
fn parse_report(
    view: &View,
    call: &CallContext,
    input: &v1::ReportStockRequest,
    sent: Moment,
) -> Result<(ReportStock, Vec<String>), ApiError> {
    let counted = medicine::parse_counted(input, sent)?;
    let pharmacy = facility_or_own(view, call, &input.facility)?;
    let (rows, unknown_claves) = medicine::parse_counts(view, &input.counts)?;
    if rows.is_empty() && !unknown_claves.is_empty() {
        return Err(Rejection::UnknownMedicine.into());
    }
    Ok((ReportStock { pharmacy, counted, rows, complete: input.complete }, unknown_claves))
}

/// Applies a report to a copy of the ledger, and compares the pharmacy's shelves.
pub(super) async fn preview(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PreviewStockRequest,
) -> Result<v1::PreviewStockResponse, ApiError> {
    let author = call.caller.resolve_author(input.author.as_ref())?;
    let input = input.report.as_ref().ok_or(FieldError::new("report", Problem::Missing))?;
    gateway.admission.low_priority.admit_search(SearchKind::Appointment).await?;
    let before = gateway.replica.read(replica::Consistency::Linearizable, call.deadline).await?;
    let now = gateway.now(&before);
    let (report, unknown_claves) = parse_report(&before, call, input, now)?;
    let facility = report.pharmacy;
    gateway.check_access(call, &before, &Resource::Facility(facility))?;

    let counted: Vec<_> = report.rows.iter().map(|row| row.medicine).collect();
    let command = Command { author, ..Command::without_request_id(Operation::ReportStock(report)) };
    let mut after = View::clone(&before);
    let task = spawn_blocking(move || {
        apply_to_copy(&mut after, &command, now, &mut Vec::new()).map(|()| after)
    });
    let after = task.await.map_err(|_| Rejection::Internal)??;

    let packs = |view: &View, id| view.pharmacy(facility).map_or(0, |it| it.packs(id));
    let is_changed = |id| packs(&before, id) != packs(&after, id);
    let changed = before.medicines_from(Clave(0)).filter(|(id, _)| is_changed(*id));
    let changes = changed.map(|(id, it)| v1::StockChange {
        stock: Some(v1::Stock {
            medicine: Some(medicine::message(it)),
            packs: packs(&before, id).into(),
            reserved_packs: before.reserved_packs(facility, id).into(),
        }),
        packs: packs(&after, id).into(),
    });
    Ok(v1::PreviewStockResponse {
        changes: changes.collect(),
        unchanged_count: counted.into_iter().filter(|id| !is_changed(*id)).count() as u32,
        unknown_claves,
        revision: before.revision().0,
    })
}

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListStockRequest,
) -> Result<v1::ListStockResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let filter = pagination::filter_fingerprint(&input.facility);
    let (view, from) =
        gateway.page_view_and_start(call, &input.page_token, filter, input.consistency).await?;
    let facility = facility_or_own(&view, call, &input.facility)?;
    gateway.check_access(call, &view, &Resource::Facility(facility))?;
    let revision = view.revision().0;
    let Some(pharmacy) = view.pharmacy(facility) else {
        return Ok(v1::ListStockResponse { revision, ..Default::default() });
    };
    let mut found = view.medicines_from(Clave(from)).filter(|(id, _)| pharmacy.packs(*id) > 0);
    let stock = found.by_ref().take(size).map(|(id, it)| v1::Stock {
        medicine: Some(medicine::message(it)),
        packs: pharmacy.packs(id).into(),
        reserved_packs: view.reserved_packs(facility, id).into(),
    });
    Ok(v1::ListStockResponse {
        stock: stock.collect(),
        next_page_token: encode_page_token(&view, found.next().map(|(_, it)| it.clave.0), filter),
        revision,
        report_time: time::timestamp(pharmacy.reported),
        stale: !pharmacy.is_fresh(gateway.now(&view)),
    })
}

pub(super) async fn shortages(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetShortagesRequest,
) -> Result<v1::GetShortagesResponse, ApiError> {
    let limit = parse_limit(input.limit, PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX)?;
    if input.state > 32 {
        let problem = Problem::OutOfRange { actual: input.state.into(), min: 0, max: 32 };
        return Err(FieldError::new("state", problem).into());
    }
    gateway.admission.low_priority.admit_search(SearchKind::Appointment).await?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let in_state =
        view.shortages().filter(|(_, state, _)| [0, (*state).into()].contains(&input.state));
    let mut large: Vec<_> = in_state.filter(|(.., it)| it.lines >= SHORTAGE_LINES_MIN).collect();
    large.order_by_key(|(.., it)| Reverse(it.lines));
    let shortages = large
        .into_iter()
        .take(limit)
        .map(|(id, state, it)| v1::Shortage {
            medicine: view.medicine(id).map(medicine::message),
            state: state.into(),
            lines: it.lines,
            packs: it.packs,
        })
        .collect();
    let revision = view.revision().0;
    Ok(v1::GetShortagesResponse { shortages, min_lines: SHORTAGE_LINES_MIN, revision })
}

pub(super) async fn search(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SearchPharmaciesRequest,
) -> Result<v1::SearchPharmaciesResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let limit = parse_limit(input.limit, CANDIDATES_DEFAULT, PHARMACIES_MAX)?;
    let near = input.near.as_ref().map(|near| place::position("near", near)).transpose()?;
    gateway.admission.low_priority.admit_search(SearchKind::Appointment).await?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let (medicine, person, near) = match (&input.line[..], &input.clave[..]) {
        ("", "") => return Err(FieldError::new("line", Problem::Missing).into()),
        ("", clave) => (resolve_clave(&view, clave)?, None, near),
        (name, "") => {
            let line = lines::authorized(gateway, call, &view, names::numbered("line", name)?)?;
            (line.medicine, Some(line.person), near.or(Some(line.near)))
        }
        _ => {
            return Err(
                FieldError::new("clave", Problem::MutuallyExclusive { other: "line" }).into()
            );
        }
    };
    let near = near.ok_or_else(|| FieldError::new("near", Problem::Missing))?;
    if view.medicine(medicine).is_some_and(Medicine::is_controlled) {
        return Err(Rejection::ControlledMedicine.into());
    }
    let radius_metres = Some(input.radius_metres)
        .filter(|metres| *metres > 0)
        .unwrap_or(PHARMACY_RADIUS_METRES_DEFAULT);
    let query = PharmacyQuery { medicine, person, near, radius_metres, limit };
    let index = gateway.service_index.get(&view).await;
    let found = router::find_pharmacies(&index, &view, &query, gateway.now(&view));
    let pharmacies = found.into_iter().map(|it| v1::PharmacyCandidate {
        pharmacy: facility_summary(&view, it.pharmacy),
        distance_metres: it.distance_metres,
        available_packs: it.packs.into(),
        report_time: view.pharmacy(it.pharmacy).and_then(|it| time::timestamp(it.reported)),
        denial: it.denial.map_or(0, |denial| reason::from_rejection(&denial).into()),
    });
    Ok(v1::SearchPharmaciesResponse {
        pharmacies: pharmacies.collect(),
        revision: view.revision().0,
    })
}

/// Returns whether each word of the query is a prefix of some word of the name.
fn matches(name: &[String], query: &[String]) -> bool {
    query.iter().all(|start| name.iter().any(|word| word.starts_with(start)))
}
