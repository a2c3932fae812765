//! Lists individual accesses to personal data, for auditing.

use super::filter::Filter;
use super::scan;
use super::scan::Collector;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::ACCESS_ROWS_MAX;
use crate::pagination;
use crate::pagination::PageToken;
use crate::state::GatewayState;
use api::convert::event;
use api::v1;
use ledger::Event;
use ledger::model::{Revision, StaffMember};

struct Page {
    filter: Filter,
    size: usize,
    events: Vec<Event>,
}

impl Collector for Page {
    fn add(&mut self, event: &Event) {
        self.events.extend(self.filter.matching_access(event).map(|_| event.clone()));
    }

    fn is_full(&self) -> bool {
        self.events.len() >= self.size
    }
}

/// Handles `ListAccesses`: returns one page of the accesses that match the filter.
pub(crate) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListAccessesRequest,
) -> Result<v1::ListAccessesResponse, ApiError> {
    let view = gateway.replica.view();
    let filter = Filter::parse(&view, gateway.now(&view), input.filter.as_ref())?;
    let size = pagination::page_size(input.page_size, ACCESS_ROWS_MAX)?;
    let fingerprint = pagination::filter_fingerprint(&input.filter.clone().unwrap_or_default());
    let token = PageToken::<u64>::read(&input.page_token, fingerprint)?;
    let mut range = scan::journal_range(gateway, &filter).await?;
    range.last = token.map_or(range.last, |token| range.last.min(Revision(token.key)));
    scan::record_report_read(gateway, call, input.author.as_ref(), &range, input.export).await?;
    let page = Page { filter, size, events: Vec::new() };
    let (page, scanned) = scan::scan(gateway, filter.audit_trail(), range, page).await?;
    let revision = scanned.revision.min(view.revision());
    let next = scanned.stopped_at.map(|(next, _)| PageToken::new(revision, next.0, fingerprint));
    let named = page.events.iter().filter_map(|event| {
        let author = event.author?;
        let name = view.display_name(StaffMember::Login { author })?;
        Some((author.to_string(), name.text.to_string()))
    });
    Ok(v1::ListAccessesResponse {
        events: page.events.iter().map(|record| event::message(gateway, &view, record)).collect(),
        next_page_token: next.map(PageToken::text).unwrap_or_default(),
        revision: revision.0,
        coverage: Some(range.coverage(&filter, None)),
        display_names: named.collect(),
    })
}
