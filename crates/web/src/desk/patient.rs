//! The banner that identifies the patient at the top of the desk's pages.

use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Facts, Icon, PatientBanner};
use api::v1;
use i18n::t;
use maud::{Html, html};
use prost::bytes::Bytes;
use uuid::Uuid;

/// Fetches the details of the person at the desk. Returns `None` if there are none that the desk
/// may see, or if the call fails: an emergency must not depend on them.
pub async fn fetch_details(
    context: &RequestContext<'_>,
    person: &Bytes,
) -> Option<v1::PersonDetails> {
    context.mark_present(person);
    let response = context.fetch_details(person, context.read_consistency()).await;
    context.optional(t!("web-unavailable-details"), response)?.details
}

/// Returns the age and sex that a person's details give.
pub fn to_case_summary(
    context: &RequestContext<'_>,
    details: &v1::PersonDetails,
) -> v1::CaseSummary {
    let age_years = context.age_years(details);
    v1::CaseSummary { age_years, sex: details.sex, ..Default::default() }
}

/// Creates a case that remembers the age and sex in the patient's CURP. The clerk may be unable to
/// store or read the details of another institution's patient.
pub fn new_case(context: &RequestContext<'_>, registered: &v1::PersonResponse) -> Case {
    let case = Case::new(context, &registered.number);
    let Some(years) = registered.age_years else { return case };
    // A fixed width keeps the ciphertext's length from showing that the patient is a child.
    let facts = with("age", format!("{years:03}")).with("sex", registered.sex);
    case.with_sealed("facts", "facts", &facts.to_string())
}

/// Returns the age and sex in the CURP with which the clerk opened a case.
pub fn curp_summary(case: &Case) -> Option<v1::CaseSummary> {
    let facts = Fields::read(case.unseal("facts", "facts")?.as_bytes());
    let age_years = facts.parsed("age");
    Some(v1::CaseSummary { age_years, sex: facts.parsed("sex")?, ..Default::default() })
}

/// Returns a label for a patient whose name is unknown, based on how the clerk identified them in
/// this browser.
pub fn fallback_name(context: &RequestContext<'_>, person: &[u8]) -> String {
    let case = Case::find_by_person(context, person);
    let mark = case.as_ref().map(|case| case.0.text("mark"));
    mark.unwrap_or(t!(context, "web-desk-name-unavailable")).to_owned()
}

/// Renders a button that opens a case for a known person.
pub fn open_case_button(person: &[u8], fields: Fields, label: &str) -> Html {
    html! { @if let Ok(person) = Uuid::from_slice(person) {
        (Button::submit(label).post("./", fields.with("card", person)))
    } }
}

/// Returns the banner of the patient at the desk.
pub fn banner<'a>(
    context: &RequestContext<'_>,
    case: &'a Case,
    details: Option<&'a v1::PersonDetails>,
    end: Html,
) -> PatientBanner<'a> {
    let name = details.map(|it| it.full_name.as_str()).filter(|name| !name.is_empty());
    let age = details.map(|it| context.age_and_sex(&to_case_summary(context, it)));
    let facts = Facts::default()
        .with(t!(context, "web-desk-coverage"), case.0.text("covered"))
        .with_some(t!(context, "web-desk-mobile"), details.map(|it| ui::telephone(&it.phone)));

    PatientBanner {
        name: name.unwrap_or(case.0.text("mark")),
        chips: ui::optional(age),
        facts,
        end,
    }
}

/// Renders the patient at the desk, with a link back to their case.
pub async fn case_card(context: &RequestContext<'_>, case: &Case) -> Html {
    let details = fetch_details(context, &case.person()).await;
    render_case_card(context, case, details.as_ref())
}

/// Like [`case_card`], for details that were already fetched.
pub fn render_case_card(
    context: &RequestContext<'_>,
    case: &Case,
    details: Option<&v1::PersonDetails>,
) -> Html {
    let back = Button::link(t!(context, "web-desk-back-patient"), case.url()).icon(Icon::Back);
    html! { (banner(context, case, details, html! { (back.quiet()) })) }
}
