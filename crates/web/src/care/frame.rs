//! The patient that a page is about, and the frame around the page.

use crate::components::page::Page;
use crate::components::patients::{self, PatientsByCase};
use crate::components::tabs;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::request::portal::Portal;
use crate::ui::{self, Button, Facts, Field, Notice, PatientBanner, TabLink};
use api::names::NameField;
use api::v1::Job;
use i18n::{Message, t};
use maud::{Html, ToHtml, html};
use prost::bytes::Bytes;
use uuid::Uuid;

const SECTIONS: [(&str, Message); 3] = [
    ("medicines", t!("web-care-medicines")),
    ("studies", t!("web-care-studies")),
    ("documents", t!("web-care-documents")),
];

pub fn is_citizen(context: &RequestContext<'_>) -> bool {
    context.portal == Some(Portal::Citizen)
}

/// Returns whether the user is a staff member who has not chosen a patient.
pub fn is_worklist(context: &RequestContext<'_>) -> bool {
    !is_citizen(context) && !context.fields.has("case")
}

/// Returns the citizen, or the patient whom a staff member has chosen. Marks the latter as present
/// for the later calls of this request.
pub fn patient(context: &RequestContext<'_>) -> Result<Option<Bytes>, PageError> {
    if is_citizen(context) {
        return Ok(Some(context.caller.person.clone()));
    } else if is_worklist(context) {
        return Ok(None);
    }

    let closed = || context.input_error(t!("web-desk-patient-record-no-longer"));
    let person = Case::from_request(context).ok_or_else(closed)?.person();
    context.mark_present(&person);
    Ok(Some(person))
}

/// Returns the fields that keep a link or a form on the same patient.
pub fn query(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["case"])
}

/// Returns [`query`] with the number of a resource as `id`.
pub fn query_for(context: &RequestContext<'_>, name: &str) -> Fields {
    query(context).with("id", name.id())
}

/// Returns the name of the resource in the `id` field, given its collection.
pub fn requested_name(context: &RequestContext<'_>, collection: &str) -> Result<String, PageError> {
    Ok(format!("{collection}/{}", context.required_field::<u64>("id")?))
}

/// Renders a button that opens the list `page` of a worklist entry's patient.
pub fn patient_button(context: &RequestContext<'_>, person: &[u8], page: &str) -> Html {
    let person = Uuid::from_slice(person).ok().filter(|_| is_worklist(context));
    let button = Button::submit(t!(context, "web-care-open-patient"));
    ui::optional(person.map(|id| button.post("care-patient", with("to", page).with("card", id))))
}

/// Returns the name of a patient who is present, if the user may see it.
pub async fn full_name(context: &RequestContext<'_>, person: &Bytes) -> Option<String> {
    context.mark_present(person);
    let found = context.fetch_patient(person).await;
    context
        .optional(t!("web-unavailable-details"), found)??
        .details
        .map(|it| it.full_name)
        .filter(|it| !it.is_empty())
}

/// Fetches the patients of these records, unless the page is about one patient.
pub async fn fetch_patients(context: &RequestContext<'_>, records: Vec<&String>) -> PatientsByCase {
    context.fetch_patients(if is_worklist(context) { records } else { Vec::new() }).await
}

/// What surrounds a page's content.
pub struct Frame<'a> {
    context: &'a RequestContext<'a>,
    /// The list that the page belongs to.
    section: &'static str,
    /// For staff, the patient's banner.
    patient: Option<Html>,
    /// When the user's building, and so its pharmacy, reopens.
    closed_until: Option<String>,
}

impl<'a> Frame<'a> {
    pub async fn load(
        context: &'a RequestContext<'a>,
        section: &'static str,
    ) -> Result<Self, PageError> {
        let mut frame = Self { context, section, patient: None, closed_until: None };

        if let Some(case) = Case::from_request(context).filter(|_| !is_citizen(context)) {
            context.mark_present(&case.person());
            let patient = context.fetch_patient(&case.person()).await;
            let patient = context.optional(t!("web-unavailable-details"), patient).flatten();
            let end = html! { div.row.screen {
                @if let Some(url) = case.consultation_url() {
                    (Button::link(t!(context, "web-consulting-return"), url))
                } @else {
                    (Button::link(t!(context, "web-patient-page"), case.query().to_url("patient")))
                }
                (Button::link(t!(context, "web-care-other-patient"), section).quiet())
            } };
            let banner = patients::banner(context, &case, patient.as_ref());
            frame.patient = Some(PatientBanner { end, ..banner }.to_html());
        }

        if section == "medicines" && !context.caller.facility.is_empty() {
            let suspensions = context.own_facility().await?.suspensions;
            if let Some(closure) = suspensions.iter().find(|it| it.closes_building) {
                let end = closure.end_time.required("end_time")?;
                frame.closed_until = Some(context.date_time(end, &closure.time_zone));
            }
        }
        Ok(frame)
    }

    /// Names the patient of a record that staff opened from their worklist.
    pub async fn name_patient(&mut self, person: &[u8], records: Vec<&String>) {
        if is_worklist(self.context) {
            let patients = self.context.fetch_patients(records.clone()).await;
            let name = records
                .iter()
                .find_map(|record| patients.name(record))
                .unwrap_or(t!(self.context, "web-desk-name-unavailable"));
            let end = patient_button(self.context, person, self.section);
            let banner = PatientBanner { name, chips: html! {}, facts: Facts::default(), end };
            self.patient = Some(banner.to_html());
        }
    }

    /// Renders the page: in two columns for staff, and in one for a citizen.
    pub fn render(self, title: Message, main: impl ToHtml, side: impl ToHtml) -> PageResult {
        let Self { context, section, .. } = self;
        let is_list = context.page == section;
        let mut page = Page::new(context.translate(title));
        if !is_list {
            page = page.back(query(context).to_url(section));
        }

        if is_citizen(context) {
            return page.render(context, html! { (main) (side) });
        } else if self.patient.is_some() {
            page = page.own_heading();
        } else if is_list {
            page = page.actions(self.patient_box());
        }

        let links = ui::optional(is_list.then(|| self.links()));
        let body = html! {
            (ui::optional(self.patient))
            (links)
            @if let Some(until) = self.closed_until {
                (Notice::error(t!(context, "web-care-pharmacy-closed", until)))
            }
            div.split.halves[is_list && is_worklist(context)] {
                div.column { (main) } div.column { (side) }
            }
        };
        page.layout("worklist").render(context, body)
    }

    /// Renders the links to the three lists. A job has its own tabs, but they lose the patient.
    fn links(&self) -> Html {
        let Self { context, section, .. } = *self;
        let has_job = tabs::current_job(context) != Job::Unspecified;
        if has_job && context.portal == Some(Portal::Ward) && self.patient.is_none() {
            return html! {};
        }

        let links = SECTIONS.map(|(page, label)| {
            TabLink::new(context.translate(label), query(context).to_url(page), page == section)
        });
        html! { div.screen { (ui::view_switch(t!(context, "web-care-all"), links)) } }
    }

    fn patient_box(&self) -> Html {
        let open = Button::submit(t!(self.context, "web-care-open-patient"));
        let card = Field::text("card", t!(self.context, "web-care-patient-box")).id("patient");
        let form = ui::form("care-patient", with("to", self.section), card.required().button(open));
        html! { div.screen { (form) } }
    }
}
