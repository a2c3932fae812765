//! The list of all sections, and the choice of a job for a login that has none.

use crate::components::{account_fields, forms, layout, tabs};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Fields;
use crate::request::portal::HOME;
use i18n::t;
use maud::html;
use output::tables::accounts as labels;
use wire::v1::{Job, Role};

/// Renders the menu.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let links = tabs::ward_sections(context.has_beds).into_iter().map(|tab| tab.link(context));
    let links = links.chain([(t!(context, "web-downtime-sheet"), "downtime".to_owned())]);
    let job = i32::from(tabs::current_job(context));
    let body = html! {
        div.menu-links { (forms::link_list(links)) }
        @if context.caller.job() == Job::Unspecified {
            p { (t!(context, "web-account-choose-job")) }
            (account_fields::job_form(context, "menu", &Fields::default(), Role::Facility, job))
        } @else {
            p { (t!(context, "web-account-your-job", job = context.cell_text(labels::job(job)))) }
            p { a href="permission" { (t!(context, "web-account-take-permission")) } }
        }
    };
    context.page(t!(context, "web-account-menu"), body)
}

/// Remembers the chosen job until the user signs out.
pub async fn choose_job(context: &RequestContext<'_>) -> PageResult {
    context.set_cookie(&context.home_path(), "job", context.required_field::<u8>("job")?);
    layout::redirect(HOME)
}
