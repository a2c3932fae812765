//! The operator's portal: the national dashboard (the "wall"), each region's page, and the
//! catalogue's forms.

mod chart;
mod figures;
mod health;
mod holidays;
mod overdue;
mod region;
mod selection;
mod services;
mod shortages;
mod wall;

use crate::components::{facility_status, live};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;

routes! {
    GET "" => home;
    GET "live" => stream;
    GET "status" => facility_status::page;
    GET "status-live" => facility_status::stream;
    GET "suspend" => facility_status::form;
    POST "suspend" => facility_status::suspend;
    POST "resume" => facility_status::resume;
    GET "occupancy.csv" => region::export_current;
    GET "history.csv" => region::export_history;
    GET "downtime" => crate::downtime::page;
    GET "health" => health::page;
    GET "shortages" => shortages::page;
    GET "holidays" => holidays::page;
    POST "holidays" => holidays::change;
    GET "services" => services::page;
    POST "services" => services::add;
    POST "service-status" => services::set_status;
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    live::periodic_stream(context)
}

/// Renders the national dashboard, or the details of the region that the query names.
async fn home(context: &RequestContext<'_>) -> PageResult {
    let selection = selection::RegionSelection::parse(context)?;
    if selection::REGION_FIELDS.iter().any(|name| context.fields.has(name)) {
        region::page(context, &selection).await
    } else {
        wall::page(context, &selection).await
    }
}
