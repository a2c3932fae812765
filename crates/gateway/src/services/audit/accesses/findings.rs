//! Lists findings (instances of unusual access to personal data), and records their reviews.

use super::filter::Filter;
use super::own_patients::OwnPatients;
use super::rules::{Finding, RuleCounts, THRESHOLDS};
use super::scan::{Collector, JournalRange, ScanProgress};
use super::{count, rules, scan, viewer_message};
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::limits::{FINDINGS_MAX, REVIEWS_PER_FINDING_MAX};
use crate::state::GatewayState;
use api::Order as _;
use api::convert::staff;
use api::{FieldError, Problem, free_text, time, v1};
use i18n::t;
use ledger::model::FindingId;
use ledger::operations::ReviewFinding;
use ledger::{Event, EventKind, Operation, StaffEvent, View};
use replica::Consistency;
use replica::history::AuditTrailKey;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

struct FindingCollector {
    view: Arc<View>,
    filter: Filter,
    counts: RuleCounts,
}

impl Collector for FindingCollector {
    fn add(&mut self, event: &Event) {
        if let Some(access) = self.filter.matching_access(event) {
            self.counts.add(event, &access, || rules::is_at_night(&self.view, event));
        }
    }
}

/// The latest reviews of each finding (instance of unusual access), newest first.
struct Reviews(BTreeMap<FindingId, Vec<Event>>);

impl Collector for Reviews {
    fn add(&mut self, event: &Event) {
        if let EventKind::Staff(StaffEvent::FindingReviewed { finding, .. }) = &event.kind
            && let Some(reviews) = self.0.get_mut(finding)
            && reviews.len() < REVIEWS_PER_FINDING_MAX
        {
            reviews.push(event.clone());
        }
    }
}

async fn count_accesses(
    gateway: &GatewayState,
    filter: Filter,
    range: JournalRange,
) -> Result<(RuleCounts, ScanProgress), ApiError> {
    let counter =
        FindingCollector { view: gateway.replica.view(), filter, counts: RuleCounts::default() };
    let (counter, scanned) = scan::scan(gateway, filter.audit_trail(), range, counter).await?;
    Ok((counter.counts, scanned))
}

/// Returns the findings that remain without staff's reads about their own patients.
async fn unexplained_findings(
    gateway: &GatewayState,
    mut counts: RuleCounts,
) -> Result<Vec<Finding>, ApiError> {
    let replica = gateway.replica.clone();
    let run = move || {
        let view = replica.view();
        let mut own = OwnPatients::new(&view, &replica);
        counts.discount_own_patients(|id, facility, person| own.contains(id, facility, person));
        counts.findings()
    };
    Ok(spawn_blocking(run).await.map_err(|_| v1::ErrorReason::Stopping)?)
}

/// Handles `GetFindings`: returns the instances of unusual access that match the filter.
pub(crate) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetFindingsRequest,
) -> Result<v1::GetFindingsResponse, ApiError> {
    // Read linearizably, because a colleague may just have reviewed a finding on another node.
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let filter = Filter::parse(&view, gateway.now(&view), input.filter.as_ref())?;
    if filter.basis != 0 || filter.kind != 0 || filter.viewer.is_some() {
        return Err(FieldError::inconsistent("filter", t!("staff-findings-filter")).into());
    }
    let range = scan::journal_range(gateway, &filter).await?;
    scan::record_report_read(gateway, call, input.author.as_ref(), &range, false).await?;
    let (counts, scanned) = count_accesses(gateway, filter, range).await?;
    let findings = unexplained_findings(gateway, counts).await?;
    let reviews = Reviews(findings.iter().map(|finding| (finding.id, Vec::new())).collect());
    let until_now = JournalRange { last: view.revision(), ..range };
    let (reviews, of_reviews) =
        scan::scan(gateway, AuditTrailKey::Reviews, until_now, reviews).await?;
    let message =
        |finding: &Finding| finding_message(gateway, &view, finding, &reviews.0[&finding.id]);
    let mut findings: Vec<_> = findings.iter().map(message).collect();
    findings.order_by_key(|it| Reverse((it.open, it.day.clone(), it.count / it.threshold)));
    let open = findings.iter().filter(|finding| finding.open).count();
    let open_count = count(open);
    let reviewed_count = count(findings.len() - open);
    findings.truncate(FINDINGS_MAX);
    Ok(v1::GetFindingsResponse {
        findings,
        coverage: Some(
            range.coverage(&filter, scanned.truncated_at().max(of_reviews.truncated_at())),
        ),
        revision: scanned.revision.min(view.revision()).0,
        thresholds: Some(THRESHOLDS),
        open_count,
        reviewed_count,
    })
}

fn finding_message(
    gateway: &GatewayState,
    view: &View,
    finding: &Finding,
    events: &[Event],
) -> v1::Finding {
    let review = |event: &Event| match &event.kind {
        EventKind::Staff(StaffEvent::FindingReviewed { note, reopened, .. }) => {
            Some(v1::FindingReview {
                auditor: event.author.map(|login| viewer_message(view, login, None)),
                time: time::timestamp(event.moment),
                note: free_text::reveal(gateway, view, None, note),
                reopened: *reopened,
            })
        }
        _ => None,
    };
    let reviews: Vec<_> = events.iter().filter_map(review).collect();
    let newest = events.first().zip(reviews.first());
    v1::Finding {
        name: staff::finding_name(finding.id),
        day: time::day_text(finding.id.day),
        viewer: Some(viewer_message(view, finding.id.login, finding.facility)),
        rule: finding.id.rule as i32,
        count: finding.count,
        threshold: finding.threshold,
        peer_median: finding.peer_median,
        open: newest
            .is_none_or(|(event, review)| review.reopened || event.revision < finding.rose_at),
        reviews,
    }
}

/// Handles `ReviewFinding`: records a review of an instance of unusual access, or reopens it.
pub(crate) async fn review(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReviewFindingRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let finding = staff::parse_finding("name", &input.name)?;
    let note = free_text::read("note", input.note.trim())?;
    if note.is_empty() && !input.reopen {
        return Err(FieldError::new("note", Problem::Missing).into());
    }
    let invalid = |texts| Err(FieldError::new("name", Problem::Inconsistent(texts)).into());
    let reviewer = call.caller.resolve_author(input.author.as_ref())?;
    if reviewer.is_some_and(|it| gateway.replica.view().may_be_same_person(finding.login, it)) {
        return invalid(t!("staff-own-finding").into());
    }
    // Check that the finding exists by scanning only this login's accesses. With no other logins to
    // compare with, every threshold is at its lowest, so no finding that a listing shows is missed.
    let FindingId { day, login, .. } = finding;
    let filter = Filter { first_day: day, last_day: day, viewer: Some(login), ..Filter::default() };
    let range = scan::journal_range(gateway, &filter).await?;
    let (counts, scanned) = count_accesses(gateway, filter, range).await?;
    let is_complete = scanned.stopped_at.is_none() && range.missing_until.is_none();
    if is_complete && counts.findings().iter().all(|other| other.id != finding) {
        return invalid(t!("staff-unknown-finding").into());
    }
    let review = ReviewFinding { finding, note, reopen: input.reopen };
    let operation = |_: &View, _: &_| Ok(Operation::ReviewFinding(review.clone()));
    gateway.change_without_result(call, input, operation).await
}
