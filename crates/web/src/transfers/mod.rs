//! The pages of the people around a transfer: on-call staff, the ambulance crew, and the sender or
//! regulator who reaches them.

pub mod alert;
mod calls;
pub mod crew;
mod crew_link;
mod on_call;

use crate::components::layout;
use crate::referrals::{self, assignment};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::portal::Portal;
use api::v1;
use http::StatusCode;
use i18n::t;
use maud::html;

routes! {
    GET "transfer-crew" => crew_link::page;
    POST "transfer-crew" => crew_link::submit;
    GET "transfer-call" => calls::page;
    POST "transfer-call" => calls::submit;
    GET "on-call" => on_call::page;
    POST "on-call" => on_call::submit;
}

/// Whether the request is for one of the pages that need a login.
pub fn handles(context: &RequestContext<'_>) -> bool {
    matches!(context.portal, Some(Portal::Desk | Portal::Ward))
        && (context.page.starts_with("transfer-") || context.page == "on-call")
}

/// Fetches the link and the phone of a referral's crew.
pub async fn fetch_crew_link(
    context: &RequestContext<'_>,
    name: &str,
) -> Result<v1::GetCrewLinkResponse, PageError> {
    rpc!(context, Transfers.get_crew_link(GetCrewLinkRequest { name: name.to_owned() }))
}

/// Leads back to where the user works on a referral.
fn redirect_to_case(context: &RequestContext<'_>, id: u64) -> PageResult {
    if context.is_regulator() {
        return layout::redirect(&assignment::case_url(id));
    }
    layout::redirect(&referrals::url(id))
}

/// Renders the page of a link that no longer works.
fn ended_page(context: &RequestContext<'_>) -> PageResult {
    let body = html! { p { (t!(context, "web-transfer-ended-advice")) } };
    let mut response = context.page(t!(context, "web-transfer-ended"), body)?;
    *response.status_mut() = StatusCode::NOT_FOUND;
    Ok(response)
}
