//! Links from a page to the user guides. They open another tab, so that a form keeps its input and
//! a ward's board keeps sounding its alarms.

use crate::components::tabs;
use crate::guides::{self, GUIDES, Guide};
use crate::request::context::RequestContext;
use crate::request::portal::Portal;
use api::v1::Job;
use i18n::t;
use maud::{Html, html};

/// Renders the link to the section that explains the current page, preferably in the user's guide.
pub fn render(context: &RequestContext<'_>) -> Html {
    // The rest of a message's link is a secret.
    let page = context.page.split_once('/').map_or(&*context.page, |(first, _)| first);
    if page == "help" {
        return html! {};
    }
    let page = format!("{}/{page}", context.portal.map_or("", Portal::code));
    let own = own_guide(context);
    let section = Guide::find(own).into_iter().chain(&*GUIDES).find_map(|it| it.url_for(&page));
    let url = section.unwrap_or_else(|| format!("{}{own}", guides::PATH));
    html! { a rel="help" href=(url) target="_blank" { (t!(context, "web-guide")) } }
}

/// Renders the links to the downtime procedure and, for staff, to its sheet.
pub fn render_downtime(context: &RequestContext<'_>) -> Html {
    html! {
        a href={ (guides::PATH) "downtime" } target="_blank" { (t!(context, "web-guide-downtime")) }
        @if matches!(context.portal, Some(Portal::Desk | Portal::Ward | Portal::Operations)) {
            " · "
            a href={ (context.home_path()) "downtime" } { (t!(context, "web-downtime-sheet")) }
        }
    }
}

/// Returns the name of the user's guide; empty outside a portal.
fn own_guide(context: &RequestContext<'_>) -> &'static str {
    match context.portal {
        None => "",
        Some(Portal::Citizen) => "citizen",
        Some(Portal::Desk) if context.is_regulator() => "regulator",
        Some(Portal::Desk) => "desk",
        Some(Portal::Operations) => "operations",
        Some(Portal::Auditor) => "auditor",
        Some(Portal::Ward) => match tabs::current_job(context) {
            Job::Unspecified | Job::Nurse | Job::WardDoctor if context.has_beds => "ward",
            Job::Pharmacist => "pharmacy",
            Job::Laboratory => "laboratory",
            Job::Administrator | Job::Director => "manager",
            _ => "clinic",
        },
    }
}
