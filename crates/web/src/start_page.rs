//! Leads staff from their portal's root to the start page of their job.

use crate::components::tabs::{self, BOARD_URL, Tab};
use crate::request::context::RequestContext;
use crate::request::portal::Portal;
use crate::ward::{fetch_schedules, is_ward};

/// Finds out whether a ward user's facility has beds. A closed ward counts, because it may still
/// have patients. If the call fails, every tab stays available.
pub async fn load_facility(context: &mut RequestContext<'_>) {
    if context.portal != Some(Portal::Ward) {
        return;
    }
    let facility = context.own_facility().await;
    if let Ok(facility) = facility {
        context.has_beds = facility.services.iter().any(is_ward);
    }
}

/// Returns the path to redirect to, if the request is for the portal's root and the user starts
/// elsewhere.
pub async fn redirect_path(context: &RequestContext<'_>) -> Option<String> {
    let has_query = context.fields.iter().any(|(name, _)| name != "lang");
    if context.is_post() || !context.page.is_empty() || has_query {
        return None;
    }
    let page = tabs::start_page(context);
    if page.is_empty() {
        return None;
    }
    // Without a ward, no screen stays on the board, so an urgent request could expire unseen.
    if !context.has_beds && tabs::for_user(context).contains(&Tab::Requests) {
        let parent = context.caller.facility.clone();
        let pending = rpc!(
            context,
            Referrals.list_offers(ListOffersRequest { parent, routine: Some(false) })
        );
        if pending.map_or_else(|error| error.is_outage(), |pending| !pending.offers.is_empty()) {
            return Some(context.home_path() + BOARD_URL);
        }
    }
    let page = if needs_setup(context).await { Tab::Hospital.page() } else { page };
    Some(context.home_path() + page)
}

/// Whether the user manages a facility that has neither beds nor a schedule.
async fn needs_setup(context: &RequestContext<'_>) -> bool {
    if context.portal != Some(Portal::Ward) || context.has_beds || !context.caller.manages_accounts
    {
        return false;
    }

    let Ok(facility) = context.own_facility().await else { return false };
    fetch_schedules(context, &facility, None).await.is_ok_and(|all| all.schedules.is_empty())
}
