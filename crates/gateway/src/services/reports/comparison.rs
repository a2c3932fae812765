//! Compares the hospitals of a region.

use super::suppression::may_be_named;
use super::{History, Query, rows, run_report, suppression};
use crate::admission::CallContext;
use crate::blocking::run_blocking;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::limits::COMPARISON_DAYS_MAX;
use api::{FieldError, Problem, names, time, v1};
use figures::{Comparison, Reading, Recorder, Wait};
use i18n::t;
use ledger::View;
use ledger::model::{FacilityId, Level, Specialty};
use std::collections::BTreeMap;
use std::sync::Arc;

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetComparisonRequest,
) -> Result<v1::GetComparisonResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let report = v1::GetReportRequest {
        region: input.region.clone(),
        institution: input.institution.clone(),
        first_date: input.first_date.clone(),
        last_date: input.last_date.clone(),
        consistency: None,
    };
    let query = Query::parse(gateway, call, &view, &report)?;
    if query.period.days() > COMPARISON_DAYS_MAX {
        let text = t!("report-period-too-long", max = COMPARISON_DAYS_MAX);
        return Err(FieldError::new("first_date", Problem::MalformedValue(text)).into());
    }

    let actual = input.specialty;
    if v1::Specialty::try_from(actual).is_err() {
        return Err(FieldError::new("specialty", Problem::UndefinedEnumValue { actual }).into());
    }
    let specialty = (actual != 0).then_some(Specialty(actual as u16));

    let (scanned, region) = (Arc::clone(&view), query.clone());
    let empty = Comparison::new(run_blocking(move || members(&region, &scanned)).await, specialty);
    let scope = empty.scope();
    let read = move |query: &Query, recorder: &Recorder, view: &View| {
        let days = query.period.first..=query.period.last;
        let reading = recorder.read(view, &scope, days, query.now.max(view.moment()));
        Ok((query.history(recorder, view)?, reading))
    };
    let add_up = move |query: Query, (history, reading): (History, Reading), view: &View| {
        Ok(response(&query, specialty, history, reading.compare(empty)?, view))
    };
    run_report(gateway, view, query, read, add_up).await
}

/// Maps each facility in the query's scope to the hospital that it counts for.
fn members(query: &Query, view: &View) -> BTreeMap<FacilityId, FacilityId> {
    view.facilities_from(FacilityId(0))
        .map(|(id, _)| (id, view.surviving_facility(id)))
        .filter(|(_, id)| query.scope.contains(view, *id) && is_hospital(view, *id))
        .collect()
}

fn response(
    query: &Query,
    specialty: Option<Specialty>,
    History { revision, first_recorded, sample }: History,
    mut comparison: Comparison,
    view: &View,
) -> v1::GetComparisonResponse {
    let period = query.period;
    if let Some(sample) = &sample {
        sample.compare(&mut comparison, period.first..=period.last);
    }

    let total = &comparison.total;
    let mut specialties = total.specialties(Wait::Appointment);
    specialties.retain(|it| may_be_named(total.wait(Wait::Appointment, Some(*it)).count));
    let mut totals = suppression::totals(rows::compared(total, period, specialty));
    totals.retain(may_be_listed);

    v1::GetComparisonResponse {
        revision,
        first_date: time::day_text(period.first),
        last_date: time::day_text(period.last),
        first_recorded_date: time::day_text(first_recorded),
        last_sample_date: sample.map_or_else(String::new, |it| time::day_text(*it.days.end())),
        hospitals: readable_hospitals(query, specialty, &comparison, view),
        totals,
        specialties: specialties.into_iter().map(|it| it.0.into()).collect(),
    }
}

fn is_hospital(view: &View, id: FacilityId) -> bool {
    view.facility(id).is_some_and(|facility| {
        let mut services = facility.services.iter().filter_map(|(_, id)| view.service(*id));
        matches!(facility.profile.level, Level::Second | Level::Third)
            || services.any(|service| service.ward.is_some())
    })
}

/// A specialty suggests a diagnosis, so one with few patients must look like one with none.
const fn may_be_listed(figure: &v1::Figure) -> bool {
    figure.specialty == 0 || figure.median.is_some()
}

fn readable_hospitals(
    query: &Query,
    specialty: Option<Specialty>,
    comparison: &Comparison,
    view: &View,
) -> Vec<v1::HospitalFigures> {
    let mut all = Vec::new();
    let mut readable = BTreeMap::new();
    for (id, totals) in &comparison.hospitals {
        let Some(record) = view.facility(*id) else { continue };
        let facility = names::facility_name(view, *id);
        for figure in rows::compared(totals, query.period, specialty) {
            all.push(v1::Figure { facility: facility.clone(), ..figure });
        }

        if query.caller.acting_institution(view, Some(record.profile.institution)).is_ok() {
            let hospital = v1::HospitalFigures {
                facility: facility.clone(),
                display_name: record.profile.name.to_string(),
                institution: names::institution_name(record.profile.institution),
                figures: Vec::new(),
            };
            readable.insert(facility, hospital);
        }
    }

    // The total includes other institutions' hospitals, so their counts need protection too.
    for mut figure in suppression::parts(all).into_iter().filter(may_be_listed) {
        if let Some(hospital) = readable.get_mut(&std::mem::take(&mut figure.facility)) {
            hospital.figures.push(figure);
        }
    }
    readable.into_values().collect()
}
