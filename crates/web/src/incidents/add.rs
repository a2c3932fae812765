//! The form that adds patients: to the incident in the `id` field, to a new evacuation of
//! `hospital`, or else to a new incident.

use super::{LEVELS, hospitals, incident_name};
use crate::components::{forms, layout, near};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use i18n::{Message, t};
use input::values::need::ParsedNeed;
use ledger::limits::{INCIDENT_PATIENTS_MAX, INCIDENT_TITLE_BYTES_MAX};
use maud::{Markup, html};
use output::tables::pathways;
use wire::convert::incident::group_need;
use wire::names::last_segment;
use wire::v1::{self, JustificationReason as Reason, Pathway};

/// The rows of counts: their fields' prefix, their age group and their label. The first row takes
/// its age group from the typed bed, if that has one.
const AGE_ROWS: [(&str, Option<v1::AgeGroup>, Message); 2] = [
    ("", None, t!("incident-adults")),
    ("child-", Some(v1::AgeGroup::Paediatric), t!("incident-children")),
];

const PATHWAYS: [Pathway; 4] =
    [Pathway::Trauma, Pathway::Obstetric, Pathway::HeartAttack, Pathway::Stroke];

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render_page(context, None, None).await
}

/// Previews the distribution or, with the `book` field, books it.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let is_preview = !context.fields.has("book");
    match send(context, is_preview).await {
        Ok(response) if is_preview => render_page(context, Some(response), None).await,
        Ok(response) => {
            let wristband = |it: &v1::IncidentPatient| it.wristband.clone();
            let fields = with("id", last_segment(&response.incident.unwrap_or_default().name))
                .with("first", response.patients.first().map(wristband).unwrap_or_default())
                .with("last", response.patients.last().map(wristband).unwrap_or_default());
            layout::redirect(&fields.with("at", response.revision).to_url("incident"))
        }
        // The error page keeps the request ID. A new form could add the patients twice.
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) if failure.rejected_field().as_deref() == Some("groups.count") => {
            render_page(context, None, Some(t!(context, "incident-bad-count").to_owned())).await
        }
        Err(failure) => render_page(context, None, Some(failure.message(context))).await,
    }
}

fn evacuated_facility(context: &RequestContext<'_>) -> Option<String> {
    context
        .fields
        .has("hospital")
        .then(|| format!("facilities/{}", context.fields.text("hospital")))
}

async fn send(
    context: &RequestContext<'_>,
    preview: bool,
) -> Result<v1::IncidentResponse, PageError> {
    let bed = parse_bed(context).await?;
    let groups = parse_groups(context, bed.as_ref())?;
    if context.fields.has("id") {
        let name = incident_name(context)?;
        return rpc_write!(
            context,
            Incidents.add_incident_patients(AddIncidentPatientsRequest { name, groups, preview })
        );
    }
    let hospital = evacuated_facility(context);
    let site = if hospital.is_some() { None } else { Some(near::position(context)?) };
    rpc_write!(
        context,
        Incidents.create_incident(CreateIncidentRequest {
            title: context.fields.text("title").to_owned(),
            site,
            evacuated_facility: hospital.unwrap_or_default(),
            justification: context.required_field("reason")?,
            groups,
            preview,
        })
    )
}

/// Parses the typed bed. A pathway that its text suggests needs a yes or a no.
async fn parse_bed(context: &RequestContext<'_>) -> Result<Option<v1::Need>, PageError> {
    if !context.fields.has("bed") {
        return Ok(None);
    }
    let invalid = |error| context.invalid_input(&error);
    let typed = ParsedNeed::parse(context.fields.text("bed")).map_err(invalid)?;

    if !context.fields.has("pathway")
        && let Some(policy) = rpc!(context, Policies.get_policy(GetPolicyRequest {}))?.policy
        && let Some(pathway) = typed.unanswered_pathways(&policy.pathways).first()
    {
        let name = context.cell_text(pathways::pathway((*pathway).into()));
        return Err(PageError::InvalidInput(t!(context, "incident-pathway-suggested", name)));
    }
    Ok(Some(typed.to_need().map_err(invalid)?))
}

fn parse_groups(
    context: &RequestContext<'_>,
    bed: Option<&v1::Need>,
) -> Result<Vec<v1::PatientGroup>, PageError> {
    let mut groups = Vec::new();
    for (prefix, age, _) in AGE_ROWS {
        let need = group_need(bed.cloned(), age.map(i32::from), context.fields.parsed("pathway"));
        for (triage, level) in LEVELS {
            let field = format!("{prefix}{level}");
            if !context.fields.text(&field).is_empty() {
                let invalid = || context.input_error(t!("incident-bad-count"));
                let count = context.fields.parsed(&field).ok_or_else(invalid)?;
                let need = Some(need.clone());
                groups.push(v1::PatientGroup { count, triage: triage.into(), need });
            }
        }
    }
    Ok(groups)
}

async fn render_page(
    context: &RequestContext<'_>,
    preview: Option<v1::IncidentResponse>,
    failure: Option<String>,
) -> PageResult {
    let hospital = match evacuated_facility(context) {
        Some(name) => Some(context.facility(&name).await?),
        None => None,
    };
    let title = match &hospital {
        Some(it) => t!(context, "incident-evacuation-of", name = it.display_name),
        None if context.fields.has("id") => t!(context, "incident-add").to_owned(),
        None => t!(context, "incident-open").to_owned(),
    };
    let distribution = match &preview {
        Some(preview) => hospitals::render(context, preview).await?,
        None => html! {},
    };
    let body = html! {
        @if let Some(failure) = &failure { (forms::alert(failure)) }
        div.incident {
            div.card { (form(context, preview.is_some())) }
            @if let Some(preview) = &preview { div {
                p { strong { (t!(context, "incident-preview-only")) } }
                @if let Some(site) = near::name(context) { p { (site) } }
                @if let Some(hospital) = &hospital {
                    @for ward in &preview.wards { (render_count(context, hospital, ward)) }
                }
                (distribution)
            } }
        }
        @if context.fields.has("id") { p {
            a href=(context.fields.only(&["id"]).to_url("incident")) {
                (t!(context, "incident-back"))
            }
        } }
    };
    context.page(&title, body)
}

fn render_count(
    context: &RequestContext<'_>,
    hospital: &v1::Facility,
    counted: &v1::EvacuatedWard,
) -> Markup {
    let ward = context.service_label(hospital, &counted.ward);
    let time = context.format_short_time(counted.count_time, &hospital.time_zone);
    match counted.occupied {
        Some(count) => html! { p { (t!(context, "incident-counted", ward, count, time)) } },
        None => html! { p.late { (t!(context, "incident-uncounted", ward)) } },
    }
}

/// Renders the form. An evacuation can be confirmed only after its preview.
pub(super) fn form(context: &RequestContext<'_>, was_previewed: bool) -> Markup {
    let fields = &context.fields;
    let content = html! {
        @if !fields.has("id") { (opening_fields(context)) }
        @for (prefix, _, label) in AGE_ROWS { fieldset {
            legend { (context.translate(label)) }
            div.casualties { @for (triage, level) in LEVELS { label {
                @let name = format!("{prefix}{level}");
                (context.triage_label(triage.into()))
                input type="number" name=(name) min="0" max=(INCIDENT_PATIENTS_MAX)
                    value=(fields.text(&name));
            } } }
        } }
        label {
            (t!(context, "incident-pathway"))
            select name="pathway" {
                option value="" { (t!(context, "incident-no-pathway")) }
                // The default above is not an answer to a pathway that the typed bed suggests.
                @if fields.has("bed") {
                    option value="0" selected[fields.parsed("pathway") == Some(0)] {
                        (t!(context, "incident-decline-pathway"))
                    }
                }
                @for pathway in PATHWAYS.map(i32::from) {
                    option value=(pathway) selected[fields.parsed("pathway") == Some(pathway)] {
                        (context.cell_text(pathways::pathway(pathway)))
                    }
                }
            }
        }
        label { (t!(context, "incident-need")) input name="bed" value=(fields.text("bed")); }
        div.actions {
            button { (t!(context, "incident-preview")) }
            @if !fields.has("hospital") {
                button.main name="book" value="1" { (t!(context, "incident-assign")) }
            } @else if was_previewed {
                button.main name="book" value="1" { (t!(context, "incident-confirm-evacuation")) }
            }
        }
    };
    forms::form("incident-add", fields.only(&["id", "hospital"]), content)
}

fn opening_fields(context: &RequestContext<'_>) -> Markup {
    let fields = &context.fields;
    let reasons = [
        (Reason::LifeInDanger as i32, t!("web-desk-patient-life-danger")),
        (Reason::UnableToConsent as i32, t!("web-desk-patient-unable-consent")),
        (Reason::NoneNearer as i32, t!("web-desk-no-nearer-place")),
        (Reason::OwnInstitutionFull as i32, t!("web-desk-own-institution-full")),
    ];
    let chosen = fields.parsed::<i32>("reason");
    html! {
        @if fields.has("hospital") {
            p { (t!(context, "incident-stays-closed")) }
            p.hint { (t!(context, "incident-from-counts")) }
        } @else {
            label {
                (t!(context, "incident-title"))
                input name="title" required maxlength=(INCIDENT_TITLE_BYTES_MAX)
                    value=(fields.text("title"));
            }
            label {
                (t!(context, "incident-site"))
                input name="near" required value=(fields.text("near"));
            }
        }
        label {
            (t!(context, "incident-reason"))
            select name="reason" { @for (value, label) in reasons {
                option value=(value) selected[chosen == Some(value)] { (context.translate(label)) }
            } }
        }
    }
}
