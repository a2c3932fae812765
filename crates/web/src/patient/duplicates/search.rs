//! Finds another record of a patient that the queue does not list, as under a married name.

use super::{pair, person_field};
use crate::components::page::Page;
use crate::components::patients;
use crate::patient::picker::{match_list, step_button};
use crate::patient::require_case;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::error::Required;
use crate::request::fields::Fields;
use crate::ui::{self, Field, Icon};
use i18n::t;
use maud::html;

pub const PAGE: &str = "merge";

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let case = require_case(context)?;
    let patient = context.fetch_patient(&case.person()).await?.required("patient")?;
    let title = t!(context, "web-duplicates-merge-with", name = patients::name(context, &patient));
    let page = Page::new(&title).layout("duplicates").back(case.query().to_url("patient"));

    if context.is_post() && !["", "search"].contains(&context.fields.text("pick")) {
        let person = patient.person;
        let other = person_field(context, "pick")?;
        let pair =
            rpc!(context, Duplicates.compare_patients(ComparePatientsRequest { person, other }))?;
        return page
            .render(context, pair::render(context, &pair, Fields::default(), html! {}).await?);
    }

    let query = context.fields.text("query").trim().to_owned();
    let label = t!(context, "web-duplicates-other-record");
    let mut field = Field::input("search", "query", label).value(&query);
    let mut matches = None;
    if context.is_post() {
        match rpc!(
            context,
            Details.search_patients(SearchPatientsRequest { query, facility_only: true })
        ) {
            Ok(found) => matches = Some(found.matches),
            Err(error) if error.is_retryable() => return Err(error),
            Err(error) => field = field.error(Some(error.message_with_label(context, label))),
        }
    }
    matches.iter_mut().for_each(|all| all.retain(|it| it.person != patient.person));

    let search = step_button(t!(context, "web-care-find"), "search").icon(Icon::Find).main();
    let content = ui::panel(html! {
        (field.hint(t!(context, "web-patient-search-hint")).autofocus(true).button(search))
        @match matches.as_deref() {
            None => {}
            Some([]) => p.soft role="status" { (t!(context, "web-patient-no-matches")) },
            Some(all) => (match_list(context, all, t!(context, "web-duplicates-compare"))),
        }
    });
    page.render(context, ui::form(PAGE, case.query(), content))
}
