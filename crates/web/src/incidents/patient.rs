//! One patient of an incident: their departure, triage level, hospital and identity.

use super::{LEVELS, incident_name};
use crate::components::{forms, layout, pathway, places};
use crate::referrals::closing;
use crate::request::calls::{FacilityDirectory, person_reference};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use i18n::t;
use maud::{Markup, html};
use output::tables::{incidents, labels};
use wire::v1::{self, CloseReason, ReferralStage as Stage};

const PAGE: &str = "incident-patient";

/// Where a patient is, in the order of the board's columns.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    OnSite,
    InTransit,
    Received,
    Closed,
}

impl Phase {
    pub(super) fn of(patient: &v1::IncidentPatient) -> Self {
        match patient.stage() {
            Stage::Closed => Self::Closed,
            Stage::Departed => Self::InTransit,
            stage if stage < Stage::Departed => Self::OnSite,
            _ => Self::Received,
        }
    }
}

pub(super) fn render_status(
    context: &RequestContext<'_>,
    patient: &v1::IncidentPatient,
    zone: &str,
) -> Markup {
    let phase = Phase::of(patient);
    let text = match phase {
        Phase::OnSite if patient.facility.is_empty() => t!(context, "incident-no-bed").to_owned(),
        Phase::OnSite => t!(context, "incident-on-site").to_owned(),
        Phase::InTransit => t!(context, "incident-in-transit").to_owned(),
        Phase::Received => context.cell_title(labels::referral_stage(patient.stage)),
        Phase::Closed => context.cell_title(labels::close_reason(patient.close_reason)),
    };
    html! {
        (text)
        @if phase == Phase::InTransit && patient.announced_time.is_some() {
            @let time = context.format_short_time(patient.announced_time, zone);
            " · " (t!(context, "web-ward-arrives-at", time))
        }
        @if let Some(warning) = incidents::warning(patient) {
            br; span.late { (context.cell_title(warning)) }
        }
        @if patient.identified { br; small { (t!(context, "incident-identified")) } }
    }
}

fn referral_name(context: &RequestContext<'_>) -> Result<String, PageError> {
    Ok(format!("referrals/{}", context.required_field::<u64>("referral")?))
}

fn keys(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["id", "referral"])
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

async fn render(context: &RequestContext<'_>, failure: Option<String>) -> PageResult {
    let board = rpc!(
        context,
        Incidents.get_incident(GetIncidentRequest {
            name: incident_name(context)?,
            referral: referral_name(context)?,
            consistency: context.read_consistency(),
        })
    )?;
    let incident = board.incident.as_ref().ok_or(PageError::NotFound)?;
    let patient = board.patients.first().ok_or(PageError::NotFound)?;
    let mut names: Vec<_> = board.alternatives.iter().map(|row| &row.service).collect();
    names.push(&patient.facility);
    let directory = context.fetch_directory(names).await?;
    let can_move = incident.complete && Phase::of(patient) < Phase::Received;
    let identity = html! {
        label { "CURP" input name="curp" required autocomplete="off"; }
        p.hint { (t!(context, "incident-identify-hint")) }
        // Identifying a patient who died records the death of the person with that CURP.
        @if patient.close_reason() == CloseReason::Died { (closing::death_confirmation(context)) }
        button { (t!(context, "incident-identify")) }
    };
    let back = context.fields.only(&["id", "at"]).to_url("incident");
    let body = html! {
        @if let Some(failure) = &failure { (forms::alert(failure)) }
        (closing::render_undone(context))
        p { a href=(back) { (t!(context, "incident-back")) } }
        div.incident {
            div.card id="assignment" {
                p {
                    (context.triage_label(patient.triage)) " "
                    (context.need_label(patient.need.as_ref()))
                    (pathway::render(context, patient.need.as_ref(), None))
                }
                @if !patient.facility.is_empty() {
                    p { (places::facility_label(directory.get(&patient.facility))) }
                }
                p { (render_status(context, patient, &incident.time_zone)) }
                @if can_move { (render_actions(context, patient)) }
                @if patient.close_reason() == CloseReason::Died {
                    (closing::render_undo_death(context, PAGE, keys(context)))
                } @else if matches!(patient.stage(), Stage::Arrived | Stage::Admitted) {
                    (closing::render_death(context, PAGE, keys(context)))
                }
            }
            @if can_move { (render_alternatives(context, &board.alternatives, &directory)) }
            div.card {
                @if patient.identified { (render_undo_identification(context)) }
                @else { (forms::form(PAGE, keys(context), identity)) }
            }
        }
    };
    context.page(&format!("{} {}", t!(context, "incident-wristband"), patient.wristband), body)
}

fn render_undo_identification(context: &RequestContext<'_>) -> Markup {
    let fields = keys(context).with("unidentify", 1);
    html! { details {
        summary { (t!(context, "incident-wrong-identity")) }
        p { (t!(context, "incident-undo-identification-effects")) }
        (forms::button(PAGE, fields, t!(context, "incident-undo-identification")))
    } }
}

fn render_actions(context: &RequestContext<'_>, patient: &v1::IncidentPatient) -> Markup {
    let minutes = patient.route.as_ref().map(|route| route.way_seconds.div_ceil(60).max(1));
    let departure = html! {
        label {
            (t!(context, "incident-minutes"))
            input type="number" name="minutes" min="1" max="1440" required value=[minutes];
        }
        button.main {
            @if Phase::of(patient) == Phase::OnSite { (t!(context, "incident-depart")) }
            @else { (t!(context, "web-desk-correct-arrival")) }
        }
    };
    let levels = LEVELS.map(|(it, _)| (it as i32, context.cell_title(labels::triage(it.into()))));
    let awaited = patient.acknowledgement.as_ref().filter(|it| it.acknowledge_time.is_none());
    html! {
        @if !patient.facility.is_empty() {
            (forms::form(PAGE, keys(context), departure))
        }
        @if let Some(awaited) = awaited {
            @let call = keys(context).with("called", &awaited.ward).with("urgency", patient.triage);
            div.actions { (forms::button(PAGE, call, t!(context, "web-desk-telephoned"))) }
        }
        h2 { (t!(context, "incident-retriage")) }
        (forms::button_per_value(PAGE, keys(context), "triage", levels))
        details {
            summary { (t!(context, "incident-close")) }
            (closing::render(context, PAGE, keys(context)))
        }
    }
}

fn render_alternatives(
    context: &RequestContext<'_>,
    rows: &[v1::DecisionRow],
    directory: &FacilityDirectory,
) -> Markup {
    html! { section.card id="alternatives" {
        h2 { (t!(context, "incident-redirect")) }
        @if rows.is_empty() { p { (t!(context, "web-desk-no-alternative")) } }
        @for row in rows {
            @let name = &directory.get(&row.service).display_name;
            @let tier = pathway::alternative_tier(row);
            (forms::button(PAGE, keys(context).with("ward", &row.service).with("tier", tier),
                &t!(context, "web-desk-redirect-to", name)))
            p {
                (context.travel_time(row.way_seconds, row.travel_measured)) " "
                (context.wait_on_arrival(row.wait_seconds))
            }
            (pathway::render_alternative(context, row, directory.get(&row.service)))
        }
    } }
}

/// Applies the submitted form. After a departure, the coordinator returns to the board.
pub async fn change(context: &RequestContext<'_>) -> PageResult {
    let next = if context.fields.has("minutes") { "incident" } else { PAGE };
    let result = if context.fields.has("alive") || context.fields.has("unidentify") {
        undo(context).await
    } else {
        apply(context).await.map(|revision| keys(context).with("at", revision))
    };
    match result {
        Ok(fields) => layout::redirect(&fields.to_url(next)),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => render(context, Some(failure.message(context))).await,
    }
}

/// Undoes the patient's death or identification, and returns the fields of the next page.
async fn undo(context: &RequestContext<'_>) -> Result<Fields, PageError> {
    let name = referral_name(context)?;
    let undone = if context.fields.has("alive") {
        closing::undo_death(context, name).await?
    } else {
        rpc_write!(context, Incidents.undo_identification(UndoIdentificationRequest { name }))?
    };
    Ok(closing::with_undone(keys(context).with("at", undone.revision), &undone))
}

/// Returns the revision of the change.
async fn apply(context: &RequestContext<'_>) -> Result<u64, PageError> {
    let name = referral_name(context)?;
    let fields = &context.fields;
    let changed = if fields.has("ward") {
        let ward = fields.text("ward").to_owned();
        let expected_tier = pathway::expected_tier(context)?;
        rpc_write!(
            context,
            Referrals.redirect_referral(RedirectReferralRequest { name, ward, expected_tier })
        )
    } else if let Some(triage) = fields.parsed("triage") {
        rpc_write!(context, Referrals.triage_referral(TriageReferralRequest { name, triage }))
    } else if let Some(reason) = fields.parsed("close") {
        let death_confirmed = Some(closing::is_death_confirmed(context));
        rpc_write!(
            context,
            Referrals.close_referral(CloseReferralRequest { name, reason, death_confirmed })
        )
    } else if let Some(urgency) = fields.parsed("urgency") {
        rpc_write!(
            context,
            Referrals.acknowledge_referral(AcknowledgeReferralRequest {
                name,
                ward: fields.text("called").to_owned(),
                urgency,
                by_telephone: true,
            })
        )
    } else if fields.has("minutes") {
        let seconds = u64::from(context.required_field::<u16>("minutes")?) * 60;
        let expected_time = wire::time::timestamp(context.now.plus_seconds(seconds));
        let stage = Stage::Departed.into();
        rpc_write!(
            context,
            Referrals.advance_referral(AdvanceReferralRequest { name, stage, expected_time })
        )
    } else {
        return identify(context, name).await;
    };
    Ok(changed?.revision)
}

async fn identify(context: &RequestContext<'_>, name: String) -> Result<u64, PageError> {
    let curp = input::values::parse_curp(context.fields.text("curp"));
    let curp = curp.map_err(|error| context.invalid_input(&error))?;
    let person = person_reference(v1::person_reference::Person::Curp(curp));
    let death_confirmed = Some(closing::is_death_confirmed(context));
    let changed = rpc_write!(
        context,
        Incidents.identify_patient(IdentifyPatientRequest { name, person, death_confirmed })
    )?;
    Ok(changed.revision)
}
