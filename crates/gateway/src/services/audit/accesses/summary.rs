//! Summarises accesses to personal data by the login that made them.

use super::filter::{Filter, basis_number};
use super::scan::Collector;
use super::{count, scan, viewer_message};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::ACCESS_ROWS_MAX;
use crate::state::GatewayState;
use api::Order as _;
use api::{time, v1};
use ledger::model::{Author, FacilityId, Moment, PersonId};
use ledger::{Event, View};
use replica::history::AccessKind;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

struct Summary {
    filter: Filter,
    viewers: BTreeMap<Author, Totals>,
}

/// The totals of one login's accesses to personal data.
#[derive(Default)]
struct Totals {
    facility: Option<FacilityId>,
    people: BTreeSet<PersonId>,
    accesses: u32,
    reads: u32,
    rejected: u32,
    bases: BTreeMap<i32, u32>,
    last: Moment,
}

impl Collector for Summary {
    fn add(&mut self, event: &Event) {
        let Some(access) = self.filter.matching_access(event) else { return };
        let totals = self.viewers.entry(access.viewer).or_default();
        totals.facility = totals.facility.or(event.caller_facility);
        totals.people.extend(access.person);
        totals.accesses += 1;
        totals.reads += u32::from(matches!(access.kind, AccessKind::Read | AccessKind::ListRead));
        totals.rejected += u32::from(access.kind == AccessKind::Rejected);
        if let basis @ 1.. = basis_number(&access) {
            *totals.bases.entry(basis).or_default() += 1;
        }
        totals.last = totals.last.max(event.moment);
    }
}

impl Totals {
    fn message(&self, view: &View, login: Author) -> v1::ViewerSummary {
        let bases = self.bases.iter().map(|(&basis, &count)| v1::BasisCount { basis, count });
        v1::ViewerSummary {
            viewer: Some(viewer_message(view, login, self.facility)),
            people: count(self.people.len()),
            accesses: self.accesses,
            reads: self.reads,
            rejected: self.rejected,
            bases: bases.collect(),
            last_time: time::timestamp(self.last),
        }
    }
}

/// Handles `GetAccessSummary`: returns each login's totals, those who accessed most people first.
pub(crate) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetAccessSummaryRequest,
) -> Result<v1::GetAccessSummaryResponse, ApiError> {
    let view = gateway.replica.view();
    let filter = Filter::parse(&view, gateway.now(&view), input.filter.as_ref())?;
    let range = scan::journal_range(gateway, &filter).await?;
    scan::record_report_read(gateway, call, input.author.as_ref(), &range, input.export).await?;
    let summary = Summary { filter, viewers: BTreeMap::new() };
    let (summary, scanned) = scan::scan(gateway, filter.audit_trail(), range, summary).await?;
    let mut all = Vec::from_iter(summary.viewers);
    all.order_by_key(|(_, totals)| Reverse((totals.people.len(), totals.accesses)));
    let people: BTreeSet<_> = all.iter().flat_map(|(_, totals)| &totals.people).collect();
    let shown = all.iter().take(ACCESS_ROWS_MAX);
    Ok(v1::GetAccessSummaryResponse {
        viewers: shown.map(|(login, totals)| totals.message(&view, *login)).collect(),
        coverage: Some(range.coverage(&filter, scanned.truncated_at())),
        revision: scanned.revision.min(view.revision()).0,
        viewer_count: count(all.len()),
        people: count(people.len()),
        reads: all.iter().map(|(_, totals)| totals.reads).sum(),
        rejected: all.iter().map(|(_, totals)| totals.rejected).sum(),
    })
}
