//! Reports a table with one row of totals per ward.

use crate::context::{Context, Interruption, answer};
use crate::event::Micros;
use api::names::last_segment;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::{Capacity, ListCapacitiesRequest, ReportCapacityRequest};
use client::limits::PAGE_SIZE_MAX;
use client::{Session, call};
use i18n::t;
use input::counts::{self, ParsedWardCount};
use input::table::{LineErrors, TableError, Warnings};
use input::values::time::TimeInput;
use ledger::model::Moment;
use std::collections::BTreeMap;
use uuid::Uuid;

/// Reports the counts of a table that was saved at `saved`. The inner error says why some or all
/// were rejected.
pub async fn report(
    context: &Context,
    bytes: &[u8],
    saved: Micros,
    warnings: &mut Warnings,
) -> Result<Result<(), TableError>, Interruption> {
    let site = &context.site;
    let rows = match counts::read_counts(bytes, Some(site.facility), warnings) {
        Ok(rows) => rows,
        Err(error) => return Ok(Err(error)),
    };
    let session = (context.connect)().map_err(Interruption)?;
    let wards = fetch_wards(&session, context).await?;
    let rows = match select(rows, &wards, context, warnings) {
        Ok(rows) => rows,
        Err(error) => return Ok(Err(error)),
    };
    let lines: Vec<_> = rows.iter().map(|row| row.line).collect();
    // A file that waited for the cluster is as old as it was when it was saved.
    let saved = TimeInput::Moment(Moment::from_micros(saved));
    let dated = |row: ParsedWardCount| ParsedWardCount {
        counted_at: row.counted_at.or(Some(saved)),
        ..row
    };
    let zones = BTreeMap::from([(site.facility, site.zone)]);
    let counts = match counts::resolve_times(rows.into_iter().map(dated).collect(), &zones) {
        Ok(counts) => counts,
        Err(error) => return Ok(Err(error)),
    };
    let author = session.author();
    let request_id = Uuid::now_v7().to_string();
    let request = ReportCapacityRequest { counts, author, request_id, policy_version: None };
    let result = session.send(call!(CapacityServiceClient::report_capacity, request)).await;
    let mut errors = LineErrors::default();
    match answer(result)? {
        Ok(response) => {
            for (line, outcome) in lines.iter().zip(response.wards) {
                let outcome = outcome.outcome.unwrap_or_default();
                if client::is_retryable(outcome.reason()) {
                    return Err(Interruption(api::reason::name(outcome.reason()).to_owned()));
                }
                if let Some(text) = output::tables::rejection_text(&outcome) {
                    errors.add(*line, text);
                }
            }
        }
        Err(reason) => errors.add(1, t!("agent-census-rejected", reason)),
    }
    Ok(errors.into_result(()))
}

/// Returns the facility's wards by name. A facility has fewer services than fit in a page.
async fn fetch_wards(
    session: &Session,
    context: &Context,
) -> Result<BTreeMap<String, Capacity>, Interruption> {
    let parent = context.site.facility_name();
    let request = ListCapacitiesRequest { parent, page_size: PAGE_SIZE_MAX, ..Default::default() };
    let page = session.read(call!(CapacityServiceClient::list_capacities, request)).await?;
    let name = |ward: &Capacity| context.site.service_name(last_segment(&ward.name));
    Ok(page.capacities.into_iter().map(|ward| (name(&ward), ward)).collect())
}

/// Returns the rows that the agent reports, with their wards' names. Totals cannot say which bed is
/// free, so they do not replace a ward's bed board.
fn select(
    mut rows: Vec<ParsedWardCount>,
    wards: &BTreeMap<String, Capacity>,
    context: &Context,
    warnings: &mut Warnings,
) -> Result<Vec<ParsedWardCount>, TableError> {
    let site = &context.site;
    if rows.extract_if(.., |row| row.clues != site.facility).count() > 0 {
        warnings.add(t!("agent-census-other-facility", facility = site.facility));
    }
    let mut rows = counts::match_wards(rows, wards, warnings)?;
    let has_board = |row: &mut ParsedWardCount| {
        site.wards.by_service(last_segment(&row.message.name)).is_some()
    };
    for row in rows.extract_if(.., has_board) {
        warnings.add_at(row.line, t!("agent-census-has-board").into());
    }
    let mut errors = LineErrors::default();
    if rows.is_empty() {
        errors.add(1, t!("agent-census-empty").into());
    }
    errors.into_result(rows)
}
