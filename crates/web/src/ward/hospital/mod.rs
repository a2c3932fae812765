//! The page on which a manager keeps their facility up to date. Its forms open beside it, in place
//! of the set-up checklist.

pub mod beds;
pub mod capabilities;
mod checklist;
pub mod contact;
pub mod services;
mod staff;

use super::clinic::period::Clinic;
use super::wards::Ward;
use crate::components::layout;
use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::ui::{Drawer, Facts, Notice};
use api::v1;
use i18n::t;
use maud::{Html, html};

const PAGE: &str = "hospital";

/// Everything that the page shows.
struct Hospital<'a> {
    clinic: Clinic<'a>,
    /// The revision at which the facility was read.
    revision: u64,
    /// The open wards as they last reported, without their bookings.
    wards: Vec<Ward>,
    schedules: Vec<v1::Schedule>,
    /// The accounts that are not revoked, if the user manages them.
    accounts: Option<Vec<v1::Account>>,
}

/// Renders the facility beside its checklist.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let notice = html! {
        @if context.fields.has("saved") { (Notice::success(t!(context, "web-hospital-saved"))) }
    };
    overview(context, notice).await
}

async fn overview(context: &RequestContext<'_>, notice: Html) -> PageResult {
    let hospital = Box::pin(Hospital::fetch(context)).await?;
    let checklist = Box::pin(checklist::card(&hospital)).await?;
    let notice = html! { (notice) (beds::overflow_warnings(&hospital)) };

    hospital.render(&notice, &html! { div.column { (checklist) (beds::reports_card(&hospital)) } })
}

fn redirect_saved() -> PageResult {
    layout::redirect(&with("saved", 1).to_url(PAGE))
}

/// Returns the name of the hidden field that has the value with which a form's field was rendered.
fn original(name: &str) -> String {
    format!("was-{name}")
}

/// Returns a field's value if the user changed it. Sending only those keeps a colleague's changes
/// to the other fields.
fn edited<'a>(context: &'a RequestContext<'_>, name: &str) -> Option<&'a str> {
    let typed = context.fields.text(name).trim();
    (context.is_post() && typed != context.fields.text(&original(name)).trim()).then_some(typed)
}

/// Describes a rejected change to the field with this label.
fn describe_failure(context: &RequestContext<'_>, failure: &PageError, label: &str) -> String {
    match failure.reason() {
        Some(v1::ErrorReason::EditConflict) => t!(context, "web-hospital-conflict").to_owned(),
        Some(v1::ErrorReason::ServiceExists) => {
            t!(context, "web-hospital-service-exists").to_owned()
        }
        _ => failure.message_with_label(context, label),
    }
}

/// Fetches the user's facility, and the revision of the read.
async fn fetch_facility(
    context: &RequestContext<'_>,
    consistency: Option<v1::Consistency>,
) -> Result<(v1::Facility, u64), PageError> {
    let name = context.caller.facility.clone();
    let response = rpc!(context, Catalogue.get_facility(GetFacilityRequest { name, consistency }))?;
    Ok((response.facility.required("facility")?, response.revision))
}

impl<'a> Hospital<'a> {
    async fn fetch(context: &'a RequestContext<'a>) -> Result<Self, PageError> {
        // After a conflict, the page must show the colleague's change.
        context.wait_for_own_writes().await;
        let (facility, revision) = fetch_facility(context, context.read_consistency()).await?;
        let mut clinic = Clinic::fetch(context).await?;
        clinic.facility = facility;

        let wards = beds::fetch_wards(context, &clinic.facility).await?;
        let schedules = clinic.schedules().await?;
        let accounts = staff::fetch_accounts(context).await?;
        Ok(Self { clinic, revision, wards, schedules, accounts })
    }

    /// Whether the facility has beds. Until it publishes a schedule, its level of care counts too:
    /// some second-level facilities have only clinics.
    fn admits_patients(&self) -> bool {
        let level = self.clinic.facility.level();
        let is_hospital = matches!(level, v1::CareLevel::Second | v1::CareLevel::Third);
        !self.wards.is_empty() || is_hospital && self.schedules.is_empty()
    }

    fn render_with_form(&self, title: &str, content: Html) -> PageResult {
        let drawer = Drawer { title, close_url: PAGE, facts: Facts::default(), content };
        self.render(&html! {}, &drawer.render(self.clinic.context))
    }

    fn render(&self, notice: &Html, side: &Html) -> PageResult {
        let context = self.clinic.context;
        let facility = &self.clinic.facility;
        let inpatient = html! { (beds::card(self)) (capabilities::card(context, facility)) };
        let outpatient = html! { (staff::card(self)?) (services::card(self)) };

        let body = html! {
            (notice)
            div.split {
                div.parts {
                    @if self.admits_patients() { (inpatient) (outpatient) }
                    @else { (outpatient) (inpatient) }
                }
                (side)
            }
        };
        let page = Page::new(&facility.display_name).layout("setup").subtitle(&facility.address);
        page.actions(contact::summary(context, facility)).render(context, body)
    }
}
