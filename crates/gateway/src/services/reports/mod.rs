//! The report service: figures for directors.

mod comparison;
mod period;
mod rows;
mod statements;
mod suppression;

use crate::access::CallerIdentity;
use crate::admission::CallContext;
use crate::blocking::run_blocking;
use crate::catalogue::filters::parse_region;
use crate::errors::ApiError;
use crate::journal::index_wait::require_whole_journal;
use crate::limits::{FIGURES_STEP, REPORT_WAIT_MAX};
use crate::state::GatewayState;
use api::limits::REPORT_COUNT_MIN;
use api::v1::ErrorReason;
use api::v1::report_service_server::ReportService;
use api::{FieldError, Problem, names, time, v1};
use figures::{Reading, Recorder, SampleHistory, SampleSelection, Scope, Totals};
use geography::STATES;
use ledger::View;
use ledger::model::{Day, FacilityId, InstitutionCode, Moment};
use occupancy::Region;
use period::Period;
use replica::Instant;
use replica::history::HistoryError;
use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The report service.
pub(crate) struct ReportHandler(pub Arc<GatewayState>);

impl ReportService for ReportHandler {
    unary! {
        get_report(&GetReportRequest) -> GetReportResponse = get_report;
        get_comparison(&GetComparisonRequest) -> GetComparisonResponse = comparison::get;
        get_statement(&GetStatementRequest) -> GetStatementResponse = statements::get;
        list_statement_lines(&ListStatementLinesRequest) -> ListStatementLinesResponse =
            statements::list_lines;
    }
}

/// A validated and authorised request.
#[derive(Clone)]
struct Query {
    scope: Scope,
    display_name: String,
    period: Period,
    caller: CallerIdentity,
    now: Moment,
    data_directory: Option<PathBuf>,
}

/// What the recorder has for a query.
struct History {
    revision: u64,
    /// The first day that has figures.
    first_recorded: Day,
    /// A demo's invented history.
    sample: Option<SampleSelection>,
}

/// The readings of a report.
struct Readings {
    history: History,
    parts: Vec<(Period, Reading)>,
    previous: Option<(Period, Reading)>,
}

async fn get_report(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetReportRequest,
) -> Result<v1::GetReportResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let query = Query::parse(gateway, call, &view, input)?;
    run_report(gateway, view, query, Query::read, Query::add_up).await
}

/// Starts a report's readings with `read`, and then adds them up without holding the recorder.
async fn run_report<R: Send + 'static, T: Send + 'static>(
    gateway: &GatewayState,
    view: Arc<View>,
    query: Query,
    read: impl Fn(&Query, &Recorder, &View) -> io::Result<R> + Clone + Send + 'static,
    add_up: impl FnOnce(Query, R, &View) -> io::Result<T> + Send + 'static,
) -> Result<T, ApiError> {
    let permit = gateway.figures.admit(&query.scope).await;
    let shared = query.clone();
    let readings =
        read_figures(gateway, view, move |recorder, view| read(&shared, recorder, view)).await?;

    let view = gateway.replica.view();
    let report = run_blocking(move || {
        let _permit = permit;
        add_up(query, readings, &view)
    });
    report.await.map_err(unavailable)
}

fn unavailable(error: io::Error) -> ApiError {
    ApiError::lower_layer_failure(ErrorReason::HistoryUnavailable, error)
}

/// Calls `read` once this node's figures include everything in `view`.
async fn read_figures<T: Send + 'static>(
    gateway: &GatewayState,
    view: Arc<View>,
    read: impl FnOnce(&mut Recorder, &View) -> io::Result<T> + Clone + Send + 'static,
) -> Result<T, ApiError> {
    let data = gateway.settings.data_directory.as_deref();
    let wanted = view.revision();
    let requested = wanted.0;
    drop(view);
    require_whole_journal(gateway)?;

    let started = Instant::now();
    loop {
        gateway.replica.hasten_journal(wanted);
        let read = read.clone();
        let step = gateway.figures.step(&gateway.replica, data, move |recorder, view| {
            let revision = recorder.revision().0;
            if revision < requested {
                return Ok(Err(revision));
            }
            read(recorder, view).map(Ok)
        });
        let result = step.await.map_err(unavailable)?;
        match result {
            Ok(report) => return Ok(report),
            Err(revision) if started.elapsed() >= REPORT_WAIT_MAX => {
                return Err(HistoryError::IndexBehind { revision, requested }.into());
            }
            Err(_) => tokio::time::sleep(FIGURES_STEP).await,
        }
    }
}

/// Returns the requested facilities and the region's name, if the caller may read them.
fn parse_scope(
    view: &View,
    caller: &CallerIdentity,
    input: &v1::GetReportRequest,
) -> Result<(Scope, String), ApiError> {
    let (region, facility) = parse_region(view, &input.region)?;
    if let Some(id) = facility
        && let Some(record) = view.facility(id)
    {
        if !input.institution.is_empty() {
            let problem = Problem::MutuallyExclusive { other: "region" };
            return Err(FieldError::new("institution", problem).into());
        }
        caller.acting_institution(view, Some(record.profile.institution))?;
        let ids = view.facility_and_duplicates(id).into_iter().collect();
        return Ok((Scope::Facilities(ids), record.profile.name.to_string()));
    }
    let mut institution = None;
    if !input.institution.is_empty() {
        let code = parse_institution(view, "institution", &input.institution)?;
        caller.acting_institution(view, Some(code))?;
        institution = Some(code);
    }
    let state = match region {
        Region::State(code) => STATES.iter().position(|state| state.clues_prefix == code),
        Region::Country | Region::Hospital(_) => None,
    };
    let name = state.map_or("", |index| STATES[index].name);
    Ok((Scope::Region { state, institution }, name.to_owned()))
}

/// Parses the name of an institution that is in the catalogue.
fn parse_institution(view: &View, field: &str, name: &str) -> Result<InstitutionCode, FieldError> {
    let code = names::institution(field, name)?;
    if view.institutions().all(|(known, _)| known != code) {
        let problem = Problem::MalformedValue(i18n::t!("report-institution-unknown").into());
        return Err(FieldError::new(field, problem));
    }
    Ok(code)
}

impl Query {
    fn parse(
        gateway: &GatewayState,
        call: &CallContext,
        view: &View,
        input: &v1::GetReportRequest,
    ) -> Result<Self, ApiError> {
        let now = gateway.now(view);
        let (scope, display_name) = parse_scope(view, &call.caller, input)?;
        let period = Period::parse(&input.first_date, &input.last_date, Day::from_moment(now))?;
        let data_directory = gateway.settings.data_directory.as_deref().map(Path::to_path_buf);
        Ok(Self { scope, display_name, period, caller: call.caller, now, data_directory })
    }

    fn history(&self, recorder: &Recorder, view: &View) -> io::Result<History> {
        let first_recorded = recorder.first_day().unwrap_or(Day::from_moment(self.now));
        let history = self.data_directory.as_deref().map_or(Ok(None), SampleHistory::load)?;
        let sample = history.and_then(|history| {
            let all = view
                .facilities_from(FacilityId(0))
                .map(|(id, it)| (id, it.clues, &*it.profile.name));
            history.select(view, all, &self.scope, first_recorded)
        });
        let first_recorded = sample.as_ref().map_or(first_recorded, |it| *it.days.start());
        Ok(History { revision: recorder.revision().0, first_recorded, sample })
    }

    fn read(&self, recorder: &Recorder, view: &View) -> io::Result<Readings> {
        let now = self.now.max(view.moment());
        let history = self.history(recorder, view)?;
        let first = history.first_recorded;

        let read = |it: Period| (it, recorder.read(view, &self.scope, it.first..=it.last, now));
        let recorded = Period { first: self.period.first.max(first), ..self.period };
        let parts = recorded.parts().into_iter().map(read).collect();
        let previous = self.period.previous().filter(|it| it.first >= first).map(read);
        Ok(Readings { history, parts, previous })
    }

    fn add_up(self, readings: Readings, view: &View) -> io::Result<v1::GetReportResponse> {
        let History { revision, first_recorded, sample } = readings.history;
        let add_up = |period: Period, reading: Reading| -> io::Result<Totals> {
            let mut totals = reading.totals()?;
            if let Some(sample) = &sample {
                sample.add_to(&mut totals, period.first..=period.last);
            }
            Ok(totals)
        };

        let mut whole = Totals::default();
        let mut trend = Vec::new();
        for (part, reading) in readings.parts {
            let totals = add_up(part, reading)?;
            trend.extend(rows::headline(&totals, part));
            whole.append(&totals);
        }
        let previous = match readings.previous {
            Some((period, reading)) => rows::headline(&add_up(period, reading)?, period),
            None => Vec::new(),
        };
        Ok(v1::GetReportResponse {
            revision,
            first_date: time::day_text(self.period.first),
            last_date: time::day_text(self.period.last),
            first_recorded_date: time::day_text(first_recorded),
            last_sample_date: sample.map_or_else(String::new, |it| time::day_text(*it.days.end())),
            min_count: REPORT_COUNT_MIN,
            figures: suppression::totals(rows::headline(&whole, self.period)),
            previous: suppression::totals(previous),
            trend: suppression::parts(trend),
            breakdown: rows::breakdown(&whole, self.period),
            hospitals: self.hospital_rows(&whole, view),
            display_name: self.display_name,
        })
    }

    fn hospital_rows(&self, totals: &Totals, view: &View) -> Vec<v1::Figure> {
        let mut all = Vec::new();
        if matches!(self.scope, Scope::Facilities(_)) {
            return all;
        }
        let mut readable = BTreeSet::new();
        for (id, totals) in totals.by_hospital(|id| view.surviving_facility(id)) {
            let Some(record) = view.facility(id) else { continue };
            let facility = names::facility_name(view, id);
            all.extend(rows::hospital(&totals, self.period).map(|figure| v1::Figure {
                facility: facility.clone(),
                display_name: record.profile.name.to_string(),
                ..figure
            }));
            if self.caller.acting_institution(view, Some(record.profile.institution)).is_ok() {
                readable.insert(facility);
            }
        }
        // The total includes other institutions' hospitals, so their counts need protection too.
        let mut all = suppression::parts(all);
        all.retain(|row| readable.contains(&row.facility));
        all
    }
}
