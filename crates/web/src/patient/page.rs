//! One patient's page. It leaves out each part that the user may not see.

use super::duplicates::{requests, search};
use super::{cards, open_case, require_case};
use crate::care::Overview;
use crate::components::page::Page;
use crate::components::{layout, patients, places};
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, none_if_rejected};
use crate::request::fields::with;
use crate::request::portal::{HOME, Portal};
use crate::ui::{self, Button, Icon, Notice, PatientBanner, Tag};
use api::names::Name;
use api::v1;
use i18n::t;
use maud::{Html, ToHtml, html};
use uuid::Uuid;

pub async fn render(context: &RequestContext<'_>) -> PageResult {
    if let Some(booking) = context.fields.parsed("booking") {
        return open_booking(context, booking).await;
    }

    Box::pin(render_with(context, &require_case(context)?, None)).await
}

/// What another page that shows the patient puts in place of the usual parts.
pub struct PageParts {
    pub title: &'static str,
    /// The banner's buttons.
    pub actions: Html,
    /// What comes before the records.
    pub lead: Html,
    /// A panel in place of the contact details.
    pub side: Option<Html>,
}

/// Renders the page of a case's patient.
pub async fn render_with(
    context: &RequestContext<'_>,
    case: &Case,
    parts: Option<PageParts>,
) -> PageResult {
    let id = case.person();
    let profile = context.fetch_profile(&id, true).await?;
    let patient = profile.as_ref().and_then(|it| it.patient.as_ref());
    let is_covered = patient.is_some_and(|it| it.covered);

    let (person, permissions, care, referrals) = futures::join!(
        context.fetch_person(reference_by_id(&id)),
        context.fetch_permissions(&id),
        Box::pin(Overview::fetch(context, &id, is_covered)),
        Box::pin(cards::referrals(context, &id)),
    );
    let person = none_if_rejected(person)?;
    let permissions = none_if_rejected(permissions)?;
    let care = care?;

    let visits = Box::pin(cards::visits(context, profile.as_ref())).await?;
    let pending = Box::pin(cards::pending_visits(context, case)).await?;
    let lists = permissions.as_ref().filter(|_| is_covered);
    let waiting = Box::pin(cards::waiting_lists(context, case, lists)).await?;

    let is_alive = !patient.is_some_and(|it| it.deceased);
    let next_step = care.next_step.filter(|_| is_alive);
    let PageParts { title, actions: end, lead, side } = parts.unwrap_or_else(|| PageParts {
        title: t!(context, "web-patient-page"),
        actions: ui::optional(is_alive.then(|| actions(context, case, next_step.is_none()))),
        lead: ui::optional(next_step),
        side: None,
    });
    let body = html! {
        (PatientBanner { end, ..banner(context, case, patient, person.as_ref()) })
        @if context.fields.has("saved") {
            (Notice::success(t!(context, "web-clinic-details-saved")))
        }
        @if context.fields.has("kept") {
            (Notice::warning(t!(context, "web-patient-details-kept")))
        }
        @if patient.is_some_and(|it| it.has_identity_request) { (requests::sent_notice(context)) }
        div.split {
            div.column {
                (lead)
                div.tiles {
                    div.column { (visits) (pending) (waiting) (referrals?) }
                    div.column { (ui::optional(care.studies)) (ui::optional(care.medicines)) }
                }
            }
            @if let Some(side) = side { (side) } @else { div.column {
                (cards::contact(context, case, patient, person.as_ref()))
                (ui::optional(permissions.and_then(|it| cards::consents(context, &it.consents))))
                (ui::optional(care.documents))
            } }
        }
    };
    Page::new(title).layout("person").own_heading().render(context, body)
}

async fn open_booking(context: &RequestContext<'_>, id: u64) -> PageResult {
    let booking = context
        .fetch_booking(&Name::Booking(id).to_string(), linearizable())
        .await?
        .commitment
        .filter(|it| !it.person.is_empty())
        .ok_or(PageError::NotFound)?;

    let mark = format!("{} {id}", t!(context, "web-booking-number"));
    layout::redirect(&open_case(context, &booking.person, &mark).query().to_url("patient"))
}

fn banner<'a>(
    context: &RequestContext<'_>,
    case: &'a Case,
    patient: Option<&'a v1::PatientMatch>,
    person: Option<&v1::Person>,
) -> PatientBanner<'a> {
    let banner = patients::banner(context, case, patient);
    let Some(patient) = patient else { return banner };

    let coverage = person.map(|it| places::institution_labels(&it.institution_codes));
    let facts =
        patients::facts(context, patient).with_some(t!(context, "web-desk-coverage"), coverage);
    let chips = html! {
        (banner.chips)
        @if !patient.has_curp { (Tag::plain(t!(context, "web-patient-no-curp"))) }
    };
    PatientBanner { chips, facts, ..banner }
}

fn actions(context: &RequestContext<'_>, case: &Case, is_main: bool) -> Html {
    let label = t!(context, "web-patient-book");
    let book = if context.portal == Some(Portal::Desk) {
        let button = Button::submit(label).icon(Icon::Calendar).main_if(is_main);
        let person = Uuid::from_slice(&case.person()).ok();
        ui::optional(person.map(|id| button.post(HOME, with("card", id))))
    } else {
        Button::link(label, case.query().to_url("day"))
            .icon(Icon::Calendar)
            .main_if(is_main)
            .to_html()
    };

    let more = html! {
        @if context.portal == Some(Portal::Ward) {
            (Button::link(t!(context, "web-consulting-open"), case.query().to_url("consultation")))
        }
        (Button::link(t!(context, "web-patient-wait-join"), case.query().to_url("waiting-list")))
        @let merge_url = case.query().to_url(search::PAGE);
        (Button::link(t!(context, "web-duplicates-merge-action"), merge_url))
        (Button::link(t!(context, "web-care-other-patient"), "find"))
        (Button::print(t!(context, "web-booking-print")))
    };
    html! { div.row.screen { (book) (ui::action_menu(context, "actions", more)) } }
}
