//! The list of all sections, and the choice of a job for a login that has none.

use super::offline::{conflicts, devices};
use crate::components::{account_fields, layout, tabs};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Fields;
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Icon, Item};
use api::v1::{Job, Role};
use i18n::t;
use maud::html;
use output::tables::accounts as labels;

/// Renders the menu.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let sections = tabs::ward_sections(context.has_beds).into_iter().map(|tab| {
        let (label, url) = tab.link(context);
        Item::link(label, url).lead(tab.icon())
    });
    let sheet = Item::link(t!(context, "web-downtime-sheet"), "downtime").lead(Icon::Print);
    let review = Item::link(t!(context, "web-offline-conflicts"), conflicts::PAGE);
    let downtime =
        [sheet, review.lead(Icon::Warning)].into_iter().chain(devices::menu_item(context).await);
    let job = i32::from(tabs::current_job(context));

    let account = ui::panel(html! {
        @if context.caller.job() == Job::Unspecified {
            p { (t!(context, "web-account-choose-job")) }
            (account_fields::job_form(context, "menu", &Fields::default(), Role::Facility, job))
        } @else {
            p { (t!(context, "web-account-your-job", job = context.cell_text(labels::job(job)))) }
            (Button::link(t!(context, "web-account-take-permission"), "permission"))
        }
    });
    let body = html! { (Card::default().list(sections.chain(downtime))) (account) };
    context.page(t!(context, "web-account-menu"), body)
}

/// Remembers the chosen job until the user signs out.
pub async fn choose_job(context: &RequestContext<'_>) -> PageResult {
    context.set_cookie(&context.home_path(), "job", context.required_field::<u8>("job")?);
    layout::redirect(HOME)
}
