//! The form that adds patients: to the incident in the `id` field, to a new evacuation of
//! `hospital`, or else to a new incident.

use super::hospitals::Distribution;
use super::{LEVELS, patient};
use crate::components::page::Page;
use crate::components::{layout, near, pathway};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Flag, with};
use crate::ui::{self, Button, Card, Field, Icon, Notice, Tag};
use api::convert::incident::group_need;
use api::names::{Name, NameField};
use api::v1::{self, JustificationReason as Reason, Pathway};
use i18n::{Message, t};
use input::values::need::ParsedNeed;
use ledger::limits::{INCIDENT_PATIENTS_MAX, INCIDENT_TITLE_BYTES_MAX};
use maud::{Html, html};
use output::tables::pathways;
use serde::Deserialize;

/// The rows of counts: their fields' prefix, their age group and their label. The first row takes
/// its age group from the typed bed, if that has one.
const AGE_ROWS: [(&str, Option<v1::AgeGroup>, Message); 2] = [
    ("", None, t!("incident-adults")),
    ("child-", Some(v1::AgeGroup::Paediatric), t!("incident-children")),
];

const PATHWAYS: [Pathway; 4] =
    [Pathway::Trauma, Pathway::Obstetric, Pathway::HeartAttack, Pathway::Stroke];

/// The form, apart from its table of counts.
#[derive(Deserialize)]
struct Form {
    id: Option<u64>,
    hospital: Option<String>,
    #[serde(default)]
    title: String,
    reason: Option<i32>,
    pathway: Option<i32>,
    bed: Option<String>,
    /// The pathway that the form took over from the patients who were added last.
    earlier_pathway: Option<i32>,
    /// Books the beds. Without it, the form only previews them.
    book: Flag,
}

/// Why the form was rejected, and the field to show that beside.
struct Rejection {
    field: Option<&'static str>,
    error: PageError,
}

impl From<PageError> for Rejection {
    fn from(error: PageError) -> Self {
        Self { field: None, error }
    }
}

/// Renders the form. A POST previews the distribution or books it.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let form: Form = context.form()?;
    let mut view = View::new(context, &[]);
    if let Some(id) = form.id.filter(|_| !context.is_post()) {
        view = View::new(context, &super::fetch(context, id, None).await?.patients);
    }
    if let Some(clues) = &form.hospital {
        view.evacuated = Some(context.facility(&Name::Facility(clues).to_string()).await?);
    }
    if !context.is_post() {
        return view.render(form.id);
    }

    match send(context, &form).await {
        Ok(response) if form.book.is_set() => {
            let fields = with("id", response.incident.required("incident")?.name.id())
                .with("first", &response.patients.first().required("patients")?.wristband)
                .with("last", &response.patients.last().required("patients")?.wristband);
            return layout::redirect(&fields.with("at", response.revision).to_url("incident"));
        }
        Ok(response) => view.preview = Some(Distribution::load(context, response).await?),
        // The error page keeps the request ID. A new form could add the patients twice.
        Err(it) if it.error.is_retryable() => return Err(it.error),
        Err(it) if it.error.rejected_field().as_deref() == Some("groups.count") => {
            view.rejection = Some(context.input_error(t!("incident-bad-count")).into());
        }
        Err(rejection) => view.rejection = Some(rejection),
    }
    view.render(form.id)
}

/// Returns the form as a card of the incident's board.
pub(super) fn card(context: &RequestContext<'_>, patients: &[v1::IncidentPatient]) -> Card {
    let view = View::new(context, patients);
    let content = html! { (view.patient_fields()) div.chips { (view.buttons()) } };
    let form = ui::form("incident-add", context.fields.only(&["id"]), content);
    Card::new(t!(context, "incident-add")).id("add").body(form)
}

async fn send(
    context: &RequestContext<'_>,
    form: &Form,
) -> Result<v1::IncidentResponse, Rejection> {
    let beside = |field| move |error| Rejection { field: Some(field), error };
    check_bed(context, form).await.map_err(beside("bed"))?;
    let groups = parse_groups(context, form)?;
    let deceased_count = parse_count(context, "deceased")?.unwrap_or(0);
    let preview = !form.book.is_set();

    if let Some(id) = form.id {
        let name = Name::Incident(id).to_string();
        return Ok(rpc_write!(
            context,
            Incidents.add_incident_patients(AddIncidentPatientsRequest {
                name,
                groups,
                deceased_count,
                preview
            })
        )?);
    }

    let (site, evacuated_facility) = match &form.hospital {
        Some(clues) => (None, Name::Facility(clues).to_string()),
        None => (Some(near::position(context).map_err(beside("near"))?), String::new()),
    };
    Ok(rpc_write!(
        context,
        Incidents.create_incident(CreateIncidentRequest {
            title: form.title.clone(),
            justification: form.reason.ok_or(PageError::NotFound)?,
            site,
            evacuated_facility,
            groups,
            deceased_count,
            preview,
        })
    )?)
}

/// Checks the typed bed. A pathway that its text suggests needs a yes or a no, which the earlier
/// patients' pathway is not.
async fn check_bed(context: &RequestContext<'_>, form: &Form) -> Result<(), PageError> {
    let Some(text) = &form.bed else { return Ok(()) };
    let typed = ParsedNeed::parse(text).map_err(|error| context.invalid_input(&error))?;

    if [None, form.earlier_pathway].contains(&form.pathway) {
        let need = typed.to_partial_need();
        let suggested =
            pathway::unanswered(context, need, typed.triage, typed.summary.clone()).await?;
        let overridden = Some(typed.pathway).filter(|it| *it != 0 && form.pathway.is_some());
        let mut asked = suggested.into_iter().chain(overridden);
        if let Some(pathway) = asked.find(|it| Some(*it) != form.pathway) {
            let name = context.cell_text(pathways::pathway(pathway));
            return Err(PageError::InvalidInput(t!(context, "incident-pathway-suggested", name)));
        }
    }
    Ok(())
}

fn parse_groups(
    context: &RequestContext<'_>,
    form: &Form,
) -> Result<Vec<v1::PatientGroup>, PageError> {
    let mut groups = Vec::new();
    for (prefix, age, _) in AGE_ROWS {
        for (triage, level) in LEVELS {
            if let Some(count) = parse_count(context, &format!("{prefix}{level}"))? {
                groups.push(v1::PatientGroup {
                    count,
                    triage: triage.into(),
                    need: Some(group_need(None, age.map(i32::from), form.pathway)),
                    description: context.fields.text("bed").to_owned(),
                });
            }
        }
    }
    Ok(groups)
}

fn parse_count(context: &RequestContext<'_>, field: &str) -> Result<Option<u32>, PageError> {
    let invalid = || context.input_error(t!("incident-bad-count"));
    context.fields.has(field).then(|| context.fields.parsed(field).ok_or_else(invalid)).transpose()
}

struct View<'a> {
    context: &'a RequestContext<'a>,
    evacuated: Option<v1::Facility>,
    preview: Option<Distribution>,
    rejection: Option<Rejection>,
    /// The pathway of the patients who were added last, if they have one.
    earlier_pathway: Option<i32>,
}

impl<'a> View<'a> {
    fn new(context: &'a RequestContext<'a>, patients: &[v1::IncidentPatient]) -> Self {
        let last = patients.iter().rfind(|it| !patient::has_died(it));
        let earlier_pathway = last.and_then(|it| Some(it.need.as_ref()?.pathway));
        let earlier_pathway = earlier_pathway.filter(|pathway| *pathway != 0);
        Self { context, evacuated: None, preview: None, rejection: None, earlier_pathway }
    }

    fn render(&self, id: Option<u64>) -> PageResult {
        let context = self.context;
        let title = match &self.evacuated {
            Some(it) => t!(context, "incident-evacuation-of", name = it.display_name),
            None if id.is_some() => t!(context, "incident-add").to_owned(),
            None => t!(context, "incident-open").to_owned(),
        };
        let back = id.map_or_else(|| "incidents".into(), |id| with("id", id).to_url("incident"));
        let page = Page::new(&title).back(back);
        let page = if self.preview.is_some() { page.wide() } else { page };

        let fields = html! { @if id.is_none() { (self.opening_fields()) } (self.patient_fields()) };
        let content = html! {
            (ui::optional(self.error(None).map(Notice::error)))
            @if self.evacuated.is_some() { (Notice::warning(t!(context, "incident-stays-closed"))) }
            @if let Some(preview) = &self.preview {
                div.split.halves { (self.render_preview(preview)) (ui::panel(fields)) }
            } @else { (ui::panel(fields)) }
            (ui::action_bar(self.buttons()))
        };
        let keys = context.fields.only(&["id", "hospital"]);
        page.render(context, ui::form("incident-add", keys, content))
    }

    fn render_preview(&self, preview: &Distribution) -> Html {
        let context = self.context;
        let site = ui::optional(near::name(context));

        html! { div.column {
            (Notice::warning(t!(context, "incident-preview-only")).advice(site))
            @if let Some(hospital) = &self.evacuated { ul.card.list { @for it in &preview.wards {
                @let ward = context.service_label(hospital, &it.ward);
                @if let Some((count, time)) = it.occupied.zip(it.count_time) {
                    @let time = context.format_short_time(time, &hospital.time_zone);
                    li { (t!(context, "incident-counted", ward, count, time)) }
                } @else { li { (Tag::warning(t!(context, "incident-uncounted", ward))) } }
            } } }
            (preview.hospitals(context))
            (preview.map(context))
        } }
    }

    fn error(&self, field: Option<&str>) -> Option<String> {
        let rejection = self.rejection.as_ref().filter(|it| it.field == field)?;
        Some(rejection.error.message(self.context))
    }

    fn text_field(&self, name: &str, label: Message) -> Field {
        let error = self.error(Some(name));
        let field = Field::text(name, self.context.translate(label));
        field.value(self.context.fields.text(name)).autofocus(error.is_some()).error(error)
    }

    fn opening_fields(&self) -> Html {
        let context = self.context;
        let reasons = [
            (Reason::LifeInDanger as i32, t!(context, "web-desk-patient-life-danger")),
            (Reason::UnableToConsent as i32, t!(context, "web-desk-patient-unable-consent")),
            (Reason::NoneNearer as i32, t!(context, "web-desk-no-nearer-place")),
            (Reason::OwnInstitutionFull as i32, t!(context, "web-desk-own-institution-full")),
        ];

        html! {
            @if self.evacuated.is_none() {
                (self.text_field("title", t!("incident-title")).id("incident-title").required()
                    .max_length(INCIDENT_TITLE_BYTES_MAX))
                (self.text_field("near", t!("incident-site")).required())
            }
            (Field::select("reason", t!(context, "incident-reason"), reasons)
                .value(context.fields.text("reason")))
            @if self.evacuated.is_some() { p.soft { (t!(context, "incident-from-counts")) } }
        }
    }

    fn patient_fields(&self) -> Html {
        let context = self.context;
        let mut options = vec![(String::new(), t!(context, "incident-no-pathway").to_owned())];
        // The default is not an answer to a pathway that the typed bed suggests.
        if context.fields.has("bed") {
            options.push(("0".to_owned(), t!(context, "incident-decline-pathway").to_owned()));
        }
        for pathway in PATHWAYS.map(i32::from) {
            options.push((pathway.to_string(), context.cell_text(pathways::pathway(pathway))));
        }

        html! {
            div.tiles.counts { @for (prefix, _, label) in AGE_ROWS { fieldset {
                legend { (context.translate(label)) }
                div.cols.tight { @for (triage, level) in LEVELS {
                    @let name = format!("{prefix}{level}");
                    (Field::input("number", &name, ui::triage(context, triage.into()))
                        .min(0).max(INCIDENT_PATIENTS_MAX).value(context.fields.text(&name)))
                } }
            } } }
            @if self.evacuated.is_none() {
                (Field::input("number", "deceased", ui::black_tag(t!(context, "incident-deceased")))
                    .min(0).max(INCIDENT_PATIENTS_MAX).value(context.fields.text("deceased")))
            }
            @let pathway = Field::select("pathway", t!(context, "incident-pathway"), options);
            @if let Some(earlier) = self.earlier_pathway {
                (pathway.value(earlier)) (ui::hidden_inputs(&with("earlier_pathway", earlier)))
            } @else { (pathway.value(context.fields.text("pathway"))) }
            (self.text_field("bed", t!("incident-other-bed")))
        }
    }

    /// Renders the buttons. An evacuation can be confirmed only after its preview.
    fn buttons(&self) -> Html {
        let context = self.context;
        let book = |label: &str| Button::submit(label).value("book", 1);
        let book = match (&self.evacuated, &self.preview) {
            (None, _) => Some(book(t!(context, "incident-assign")).icon(Icon::Plus).main()),
            (Some(_), Some(_)) => Some(book(t!(context, "incident-confirm-evacuation")).danger()),
            (Some(_), None) => None,
        };

        let preview = Button::submit(t!(context, "incident-preview")).main_if(book.is_none());
        html! { (preview) (ui::optional(book)) }
    }
}
