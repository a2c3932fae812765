//! The operator's portal: the national dashboard (the "wall"), each region's page, and the
//! catalogue's forms.

mod alerts;
mod bed_requests;
mod chart;
mod figures;
mod health;
mod holidays;
mod region;
mod selection;
mod services;
mod shortages;
mod wall;

use crate::components::{facility_status, live};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use selection::{RegionSelection, Screen};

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
    POST "holidays" => holidays::page;
    GET "services" => services::page;
    POST "services" => services::page;
    POST "service-status" => services::page;
    POST "confirm-beds" => bed_requests::confirm;
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    live::periodic_stream(context)
}

/// Renders the national dashboard, or the details of the region that the query names.
async fn home(context: &RequestContext<'_>) -> PageResult {
    let selection = RegionSelection::parse(context)?;
    match selection.screen {
        Screen::Wall => wall::page(context, selection).await,
        Screen::State => crate::regulation::console(context).await,
        Screen::Figures => region::page(context, selection).await,
    }
}
