//! The sheet of free beds and telephone numbers that staff save for an outage.

use crate::components::{layout, places};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, fail_on_outage};
use crate::ui::{self, Button, Icon, Notice};
use api::v1;
use i18n::t;
use maud::html;
use output::documents::Region;

/// Responds with the sheet of the state in the `state` field, or with the form that chooses one.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let state = context.fields.text("state");
    if !state.is_empty() {
        let facilities = fetch_hospitals(context, state).await?;
        if !facilities.is_empty() {
            return download(context, state, facilities).await;
        }
    }

    let body = html! { form.stack {
        p { (t!(context, "web-downtime-hint")) }
        @if !state.is_empty() { (Notice::error(t!(context, "web-downtime-no-hospitals"))) }
        (places::state_select(context, context.chosen_state()))
        p { (Button::submit(t!(context, "web-downtime-download")).icon(Icon::Save).main()) }
    } };
    context.page(t!(context, "web-downtime-sheet"), ui::panel(body))
}

/// Fetches a state's facilities that have beds, even without a quorum.
pub async fn fetch_hospitals(
    context: &RequestContext<'_>,
    state: &str,
) -> Result<Vec<v1::Facility>, PageError> {
    geography::find_state(state).ok_or(PageError::NotFound)?;
    Ok(rpc_list!(
        context,
        Catalogue
            .list_facilities(ListFacilitiesRequest {
                state: state.to_owned(),
                offers: v1::ServiceFilter::Bed.into(),
                consistency: Region::consistency(),
            })
            .facilities
    ))
}

async fn download(
    context: &RequestContext<'_>,
    state: &str,
    facilities: Vec<v1::Facility>,
) -> PageResult {
    let wards = rpc_list!(
        context,
        Capacities
            .list_capacities(ListCapacitiesRequest {
                parent: "facilities/-".to_owned(),
                state: state.to_owned(),
                consistency: Region::consistency(),
            })
            .capacities
    );
    // An operator has no facility, and gets a sheet without distances.
    let position = fail_on_outage(context.own_facility().await)?.and_then(|own| own.position);
    let near = position.map(|it| (it.latitude, it.longitude));
    let region = Region { states: vec![state.to_owned()], facilities, wards, revision: None, near };
    let sheet = region.bed_list(context.now, context.language).html(context.language);
    layout::download("text/html; charset=utf-8", &format!("cupo-{state}.html"), sheet)
}
