//! The parts of a referral's page that both hospitals see, and its printout.

use super::assignment;
use super::coordination;
use super::history::History;
use super::next_step::{self, Task};
use super::{notes, pathway_answers, status, ward_fit};
use crate::components::attachments::ReferralFiles;
use crate::components::page::Page;
use crate::components::pathway;
use crate::components::patients::{PatientsByCase, boxed_reason, whole_reason};
use crate::request::calls::{FacilityDirectory, linearizable};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Facts, Icon, Notice, PatientBanner};
use api::names::NameField;
use api::v1::{self, NoteKind, OfferAnswer, ReferralStage as Stage};
use i18n::t;
use maud::{Html, ToHtml, html};

/// The page of the sheet that travels with the patient.
const PRINTOUT: &str = "referral-print";

/// A referral with its patient, facilities and notes.
#[derive(Default)]
pub struct ReferralView {
    pub item: v1::Referral,
    pub patients: PatientsByCase,
    pub directory: FacilityDirectory,
    /// What to call a patient whose name the user may not read.
    pub alias: String,
    pub(super) notes: Vec<v1::ReferralNote>,
    /// Why the notes could not be read. A transfer must go on without them.
    pub(super) notes_error: Option<String>,
    /// The upcoming appointment, or the follow-up appointment or bed at the origin.
    pub(super) booking: Option<v1::Commitment>,
    writable_kinds: Vec<NoteKind>,
    history: History,
    files: Option<ReferralFiles>,
}

/// What a portal adds to the page.
#[derive(Default)]
pub struct PortalParts {
    /// What the user must see before the next step.
    pub alerts: Html,
    /// Whether the alerts ask for a decision, which replaces the steps.
    pub needs_decision: bool,
    pub task: Option<Task>,
    /// The link that leaves the referral.
    pub exit: Html,
    /// Remarks under the status.
    pub remarks: Html,
    /// Cards under the status.
    pub cards: Html,
    /// Forms that a live update must not clear.
    pub forms: Html,
    /// Entries of the action menu.
    pub menu: Html,
}

impl ReferralView {
    /// Fetches what every page about a referral shows.
    pub async fn fetch(
        context: &RequestContext<'_>,
        item: v1::Referral,
    ) -> Result<Self, PageError> {
        let alias = t!(context, "web-referral-patient").to_owned();
        let mut view = Self { item, alias, ..Self::default() };
        let item = &view.item;
        match notes::fetch(context, &item.name).await {
            Ok(response) => {
                view.writable_kinds = response.writable_kinds().collect();
                view.notes = response.notes;
            }
            Err(error) => {
                if error.is_outage() {
                    context.report_unavailable(t!("web-unavailable-notes"));
                }
                view.notes_error = Some(error.message(context));
            }
        }

        let chosen = context.fields.text("chosen").to_owned();
        let mut names = vec![&item.origin, &item.owner_facility, &item.stabilising_ward, &chosen];
        names.extend(item.offers.iter().map(|offer| &offer.service));
        names.extend(item.alternative.iter().map(|ward| &ward.service));
        names.extend(view.notes.iter().map(|note| &note.facility));
        view.directory = context.fetch_directory(names).await?;
        view.patients = context.fetch_patients(vec![&item.name]).await;

        if item.stage() == Stage::Returned || (view.is_due() && !view.is_for_bed()) {
            let response = context.fetch_booking(&item.commitment, linearizable()).await;
            view.booking = context
                .optional(t!("web-unavailable-booking"), response)
                .and_then(|response| response.commitment);
        }
        Ok(view)
    }

    /// Returns a view that only tells the referral's stage and receiver.
    pub fn without_details(item: v1::Referral) -> Self {
        Self { item, ..Self::default() }
    }

    /// Fetches the referral in the `id` field.
    pub async fn from_id_field(context: &RequestContext<'_>) -> Result<Self, PageError> {
        Box::pin(Self::fetch(context, super::fetch_referral(context).await?)).await
    }

    /// Fetches what only the referral's own page shows.
    pub async fn load_history_and_files(&mut self, context: &RequestContext<'_>) {
        Box::pin(self.history.load(context, &self.item.name)).await;
        self.files = Box::pin(ReferralFiles::fetch(context, &self.item.name)).await;
    }

    pub fn may_write(&self, kind: NoteKind) -> bool {
        self.writable_kinds.contains(&kind)
    }

    /// Whether the user may write a kind of note that the referral does not have yet.
    pub(super) fn lacks(&self, kind: NoteKind) -> bool {
        self.may_write(kind) && notes::latest(&self.notes, kind).is_none()
    }

    /// Returns the offer that gave the patient their place, unless the search has started again.
    pub(super) fn accepted_offer(&self) -> Option<&v1::Offer> {
        let offer = self.item.offers.iter().rfind(|offer| offer.answer() == OfferAnswer::Accepted);
        offer.filter(|_| self.item.stage() >= Stage::Accepted)
    }

    /// Returns the facility that accepted the patient or gave advice, or an empty string.
    pub fn receiver(&self) -> &str {
        self.accepted_offer().map_or(&self.item.replying_facility, |it| it.service.facility_name())
    }

    /// Whether the referral is for a bed.
    pub fn is_for_bed(&self) -> bool {
        matches!(self.item.need.as_ref().and_then(|need| need.kind), Some(v1::need::Kind::Bed(_)))
    }

    /// Whether the patient has a place, and has not arrived.
    pub fn is_due(&self) -> bool {
        (Stage::Accepted..Stage::Arrived).contains(&self.item.stage())
    }

    /// Calls the sender and the receiver by their roles, so that the page names each only once.
    pub(super) fn party_name<'a>(
        &self,
        context: &RequestContext<'_>,
        facility: &'a v1::Facility,
    ) -> &'a str {
        match facility.name.as_str() {
            "" => "",
            name if name == self.item.origin => t!(context, "web-referral-sending-facility"),
            name if name == self.receiver() => t!(context, "web-referral-receiving-facility"),
            _ => &facility.display_name,
        }
    }

    fn banner(&self, context: &RequestContext<'_>, end: Html) -> PatientBanner<'_> {
        let item = &self.item;
        let chips = html! {
            (ui::triage(context, item.urgency))
            (pathway::render(context, item.need.as_ref(), None))
            (ward_fit::patient_tags(context, item.need.as_ref()))
            (notes::allergy_tag(context, self))
        };
        let facts = Facts::default()
            .with(t!(context, "web-desk-referral"), item.id)
            .with(t!(context, "incident-wristband"), &item.wristband);
        let render_reason = if context.page == PRINTOUT { whole_reason } else { boxed_reason };
        let facts = self
            .patients
            .add_facts_with(context, facts, &item.name, render_reason)
            .with(t!(context, "web-referral-need"), context.need_label(item.need.as_ref()));

        let name = self.patients.name(&item.name).unwrap_or(&self.alias);
        PatientBanner { name, chips, facts, end }
    }

    fn back_link(&self, context: &RequestContext<'_>) -> Button {
        let link = if assignment::has_case(context, &self.item) {
            Button::link(t!(context, "web-regulation-back"), assignment::case_url(self.item.id))
        } else {
            Button::link(t!(context, "web-referral-back"), super::url(self.item.id))
        };
        link.icon(Icon::Back).quiet()
    }

    /// Returns the banner of a form, which only identifies the patient.
    pub(super) fn short_banner(&self, context: &RequestContext<'_>) -> PatientBanner<'_> {
        let banner = self.banner(context, self.back_link(context).to_html());
        let chips =
            html! { (t!(context, "web-desk-referral-id", id = self.item.id)) (banner.chips) };
        PatientBanner { chips, facts: Facts::default(), ..banner }
    }

    /// Renders a page with a short form about the referral.
    pub fn form_page(
        &self,
        context: &RequestContext<'_>,
        title: &str,
        form: impl ToHtml,
    ) -> PageResult {
        let body = html! { (self.short_banner(context)) (form) };
        Page::new(title).own_heading().render(context, body)
    }

    pub fn render_notes(&self, context: &RequestContext<'_>) -> Html {
        html! {
            @if let Some(error) = &self.notes_error {
                (Notice::error(t!(context, "web-referral-notes-unavailable", error)))
            }
            (notes::render_all(context, self))
        }
    }

    /// Renders the page's body around a portal's own parts.
    pub fn render(&self, context: &RequestContext<'_>, parts: PortalParts) -> Html {
        let sheet = with("id", self.item.id).to_url(PRINTOUT);
        let menu = html! {
            (Button::link(t!(context, "web-referral-sheet"), sheet).icon(Icon::Print))
            @for kind in &self.writable_kinds { (next_step::note_link(context, self, *kind)) }
            (ui::optional(next_step::raise_button(context, self, false)))
            (parts.menu)
        };
        let end = html! {
            (ui::optional(status::deadline(context, self))) (ui::action_menu(context, "more", menu))
        };
        let steps = (!parts.needs_decision).then(|| self.history.render_progress(context, self));
        // Without another task, the missing note is the next step itself.
        let is_busy = parts.task.is_some() || self.item.alert != 0;
        let missing_note = next_step::missing_note(self).filter(|_| is_busy).map(|text| {
            let link = next_step::note_link(context, self, NoteKind::Transfer);
            Notice::warning(context.translate(text)).action(link)
        });

        html! {
            (Card::default().live("progress").part(self.banner(context, end))
                .part(ui::optional(steps)))
            div.stack id="alerts" data-live {
                (parts.alerts)
                (pathway_answers::notices(context, &self.item))
                (coordination::alerts(context, self))
            }
            div.split {
                div.column {
                    div.screen id="next-step" data-live { @if !parts.needs_decision {
                        (next_step::render(context, self, parts.task, &parts.exit))
                    } }
                    (status::card(context, self, &parts.remarks))
                    div.stack id="related" data-live {
                        (ui::optional(coordination::card(context, self))) (parts.cards)
                    }
                    div.stack id="notes" data-live {
                        (ui::optional(missing_note)) (self.render_notes(context))
                    }
                    @if let Some(files) = &self.files {
                        (files.render(context, &self.item.name, &super::url(self.item.id)))
                    }
                }
                div.column {
                    (self.history.render(context, self))
                    (parts.forms)
                }
            }
        }
    }
}

/// Renders the sheet that travels with the patient and goes into their file.
pub(super) async fn printout(context: &RequestContext<'_>) -> PageResult {
    let view = ReferralView::from_id_field(context).await?;
    let title = t!(context, "web-referral-sheet");
    let limit = view
        .item
        .expected_time
        .filter(|_| view.is_due() && view.is_for_bed())
        .map(|time| context.date_time(time, &view.item.time_zone));
    let facts =
        status::facts(context, &view, "").with_some(t!(context, "web-booking-arrive"), limit);

    let body = html! {
        div.row.between {
            (view.back_link(context)) (Button::print(t!(context, "web-booking-print")).main())
        }
        (view.banner(context, html! {}))
        (Card::new(title).part(facts.rows()))
        (view.render_notes(context))
        div.cols.signatures {
            small { (t!(context, "web-referral-signature-sender")) }
            small { (t!(context, "web-referral-signature-receiver")) }
        }
    };
    Page::new(title).own_heading().render(context, body)
}
