//! One patient of an incident: their departure, triage level, hospital and identity.

use super::{LEVELS, board};
use crate::components::page::Page;
use crate::components::{datetime, layout, pathway, places};
use crate::limits::TRAVEL_MINUTES_MAX;
use crate::referrals::{closing, seen_etag, ward_fit};
use crate::request::calls::{FacilityDirectory, person_reference};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice, Tag};
use api::names::{Name, NameField};
use api::v1::AcknowledgementStatus as Status;
use api::v1::journey::State;
use api::v1::{self, CloseReason, IncidentPatient, ReferralStage as Stage};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;
use serde::Deserialize;

pub(super) const PAGE: &str = "incident-patient";

/// The patient, and the fields of whichever form was submitted.
#[derive(Deserialize)]
struct Form {
    id: u64,
    referral: u64,
    /// The ward to redirect the patient to.
    ward: Option<String>,
    triage: Option<i32>,
    close: Option<i32>,
    /// The ward that was telephoned, and the triage level stated in the call.
    called: Option<String>,
    urgency: Option<i32>,
    /// The travel time of a patient who has departed.
    minutes: Option<u16>,
    curp: Option<String>,
    alive: Flag,
    reopen: Flag,
    unidentify: Flag,
}

/// Where a patient is, in the order of the board's columns.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    OnSite,
    InTransit,
    Received,
    Closed,
}

impl Phase {
    pub(super) fn of(patient: &IncidentPatient) -> Self {
        match patient.journey.map(|journey| journey.state()) {
            _ if patient.stage() == Stage::Closed => Self::Closed,
            Some(State::OnTheWay | State::AtDoor) => Self::InTransit,
            Some(State::Received) => Self::Received,
            Some(State::NotLeft | State::Unspecified) | None => Self::OnSite,
        }
    }
}

pub(super) fn has_died(patient: &IncidentPatient) -> bool {
    patient.close_reason() == CloseReason::Died
}

/// Renders the colour of the patient's triage tag.
pub(super) fn render_level(context: &RequestContext<'_>, patient: &IncidentPatient) -> Html {
    if has_died(patient) {
        return ui::black_tag(t!(context, "incident-black"));
    }
    ui::triage(context, patient.triage)
}

pub(super) fn render_stage(
    context: &RequestContext<'_>,
    patient: &IncidentPatient,
    zone: &str,
) -> Html {
    html! { p.right { @match Phase::of(patient) {
        Phase::OnSite | Phase::InTransit if patient.facility.is_empty() => {
            (Tag::warning(t!(context, "incident-no-bed")))
        },
        Phase::OnSite => (t!(context, "incident-on-site")),
        Phase::InTransit => {
            (t!(context, "incident-in-transit")) " "
            @if let Some(time) = patient.announced_time {
                @let time = context.format_short_time(time, zone);
                small { (t!(context, "incident-arrives-at", time)) }
            }
        },
        Phase::Received => (context.cell_title(labels::referral_stage(patient.stage))),
        Phase::Closed => (context.cell_title(labels::close_reason(patient.close_reason))),
    } } }
}

/// Returns a problem with the patient's bed, or their ward's missing acknowledgement.
pub(super) fn warning(context: &RequestContext<'_>, patient: &IncidentPatient) -> Option<Tag> {
    if patient.alert != 0 {
        return Some(Tag::warning(context.cell_title(labels::bed_alert(patient.alert))));
    }
    match patient.acknowledgement.as_ref()?.status() {
        Status::Pending => Some(Tag::pending(t!(context, "incident-unconfirmed"))),
        Status::Overdue => Some(Tag::warning(t!(context, "incident-call-hospital"))),
        _ => None,
    }
}

pub(super) fn render_tags(context: &RequestContext<'_>, patient: &IncidentPatient) -> Html {
    let is_silent =
        patient.acknowledgement.as_ref().is_some_and(|it| it.status() == Status::Overdue);

    html! {
        (ui::optional(warning(context, patient)))
        @if patient.alert != 0 && is_silent {
            (Tag::warning(t!(context, "incident-call-hospital")))
        }
        @if patient.identified { (Tag::good(t!(context, "incident-identified"))) }
    }
}

pub(super) fn travel_minutes(patient: &IncidentPatient) -> Option<u32> {
    patient.route.as_ref().map(|route| route.way_seconds.div_ceil(60).max(1))
}

fn keys(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["id", "referral"])
}

/// Returns the fields of a form that applies only to the patient's state on this page.
fn seen_keys(context: &RequestContext<'_>, patient: &IncidentPatient) -> Fields {
    keys(context).with("etag", &patient.etag)
}

/// Renders the patient. A POST applies one of the page's forms.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let form: Form = context.form()?;
    let mut error = None;
    if context.is_post() {
        match apply(context, &form).await {
            Ok(url) => return layout::redirect(&url),
            Err(failure) if failure.is_retryable() => return Err(failure),
            Err(failure) if failure.reason() == Some(v1::ErrorReason::ReferralMoved) => {
                error = Some(t!(context, "web-referral-changed-meanwhile").to_owned());
            }
            Err(failure) => error = Some(failure.message(context)),
        }
    }

    let board = super::fetch(context, form.id, Some(form.referral)).await?;
    let mut names: Vec<_> = board.alternatives.iter().map(|row| &row.service).collect();
    names.extend(board.patients.iter().map(|it| &it.facility));
    let directory = context.fetch_directory(names).await?;
    render(context, &board, &directory, error)
}

fn render(
    context: &RequestContext<'_>,
    board: &v1::IncidentResponse,
    directory: &FacilityDirectory,
    mut error: Option<String>,
) -> PageResult {
    let incident = board.incident.as_ref().required("incident")?;
    let patient = board.patients.first().required("patients")?;
    let can_move = incident.complete && Phase::of(patient) < Phase::Received;
    let curp_error = error.take_if(|_| context.fields.has("curp") && !patient.identified);

    let hospital = directory.get(&patient.facility);
    let destination = Item::new(&hospital.display_name)
        .lead(ui::disc(Icon::Ambulance))
        .meta(&[
            &ui::optional(patient.ward_kind.map(|kind| context.kind_label(Some(kind)))),
            &places::institution_label(&hospital.institution),
            &ui::telephone(&hospital.telephone),
        ])
        .detail(render_tags(context, patient))
        .end(render_stage(context, patient, &incident.time_zone));
    let assignment = Card::default().id("assignment").list([destination]);
    let alternatives = html! {
        @for row in &board.alternatives {
            (alternative(context, patient, row, directory.get(&row.service)))
        }
        @if board.alternatives.is_empty() { li.soft { (t!(context, "web-desk-no-alternative")) } }
    };

    let body = html! {
        (ui::optional(error.map(Notice::error)))
        (closing::render_undone(context))
        @if incident.complete {
            (closing::render_reopen(context, patient.close_reason, patient.reopen_deadline_time,
                PAGE, keys(context)))
        }
        @if can_move {
            (assignment.body(render_actions(context, patient)))
            (Card::new(t!(context, "incident-redirect")).id("alternatives").list([alternatives]))
        } @else { (assignment) }
        (render_identity(context, patient, curp_error))
        @if can_move {
            (ui::disclosure("close", t!(context, "incident-close"), false,
                closing::render(context, PAGE, keys(context))))
        } @else if has_died(patient) {
            (closing::render_undo_death(context, PAGE, keys(context)))
        } @else if matches!(patient.stage(), Stage::Arrived | Stage::Admitted) {
            (closing::render_death(context, PAGE, keys(context)))
        }
    };
    let need = html! { p.chips {
        (render_level(context, patient)) (context.need_label(patient.need.as_ref()))
        (pathway::render(context, patient.need.as_ref(), None))
        span { (t!(context, "web-desk-referral-id", id = patient.referral.id())) }
        (ward_fit::patient_tags(context, patient.need.as_ref()))
    } };

    let back = context.fields.only(&["id", "at"]).to_url("incident");
    Page::new(&format!("{} {}", t!(context, "incident-wristband"), patient.wristband))
        .subtitle(need)
        .actions(Button::link(t!(context, "incident-back"), back).icon(Icon::Back))
        .render(context, body)
}

fn render_identity(
    context: &RequestContext<'_>,
    patient: &IncidentPatient,
    error: Option<String>,
) -> Html {
    if patient.identified {
        let undo = Button::submit(t!(context, "incident-undo-identification"));
        let content = html! {
            p { (t!(context, "incident-undo-identification-effects")) }
            (undo.post(PAGE, keys(context).with("unidentify", 1)))
        };
        return ui::disclosure("identity", t!(context, "incident-wrong-identity"), false, content);
    }

    let has_arrived = Phase::of(patient) == Phase::Received;
    let content = html! {
        (Field::text("curp", "CURP").hint(t!(context, "incident-identify-hint")).required()
            .value(context.fields.text("curp")).autofocus(error.is_some()).error(error))
        // Identifying a patient who died records the death of the person with that CURP.
        @if has_died(patient) { (closing::death_confirmation(context)) }
        p { (Button::submit(t!(context, "incident-identify")).main_if(has_arrived)) }
    };
    ui::panel(ui::form(PAGE, keys(context), content))
}

fn render_actions(context: &RequestContext<'_>, patient: &IncidentPatient) -> Html {
    let label = match Phase::of(patient) {
        Phase::OnSite => t!(context, "incident-depart"),
        _ => t!(context, "web-desk-correct-arrival"),
    };
    let mut minutes = Field::input("number", "minutes", t!(context, "incident-minutes"));
    minutes =
        minutes.min(1).max(TRAVEL_MINUTES_MAX).required().button(Button::submit(label).main());
    if let Some(estimate) = travel_minutes(patient) {
        minutes = minutes.value(estimate);
    }

    let levels = html! { fieldset {
        legend { (t!(context, "incident-retriage")) }
        p.chips { @for level in LEVELS.map(|(level, _)| i32::from(level)) {
            (Button::submit(ui::triage(context, level)).value("triage", level)
                .selected(level == patient.triage))
        } }
    } };
    let awaited = patient.acknowledgement.as_ref().filter(|it| it.acknowledge_time.is_none());

    html! {
        @if !patient.facility.is_empty() { (ui::form(PAGE, keys(context), minutes)) }
        @if let Some(awaited) = awaited {
            @let call = keys(context).with("called", &awaited.ward).with("urgency", patient.triage);
            (Button::submit(t!(context, "web-desk-telephoned")).icon(Icon::Phone).post(PAGE, call))
        }
        (ui::form(PAGE, seen_keys(context, patient), levels))
    }
}

fn alternative(
    context: &RequestContext<'_>,
    patient: &IncidentPatient,
    row: &v1::DecisionRow,
    hospital: &v1::Facility,
) -> Item {
    let name = &hospital.display_name;
    let tier = pathway::alternative_tier(row);
    let send = Button::submit(html! { (t!(context, "incident-send-here")) span.sr { " " (name) } });
    let travel = context.travel_time(row.way_seconds, row.travel_measured);
    let door = row
        .treatment
        .as_ref()
        .map(|it| it.door_seconds)
        .filter(|seconds| *seconds > 0)
        .map(|seconds| datetime::format_duration(seconds.div_ceil(60)));
    let door = ui::optional(door.map(|door| t!(context, "web-decision-plus-preparation", door)));
    let ward = context.service_label(hospital, &row.service);

    Item::new(name)
        .meta(&[&ward, &travel, &context.wait_on_arrival(row.wait_seconds), &door])
        .detail(pathway::render_alternative(context, row, hospital))
        .end(
            send.post(
                PAGE,
                seen_keys(context, patient).with("ward", &row.service).with("tier", tier),
            ),
        )
}

/// Applies the submitted form, and returns the next URL. A departure leads to its row on the board.
async fn apply(context: &RequestContext<'_>, form: &Form) -> Result<String, PageError> {
    let name = Name::Referral(form.referral).to_string();
    let next = |revision: u64| keys(context).with("at", revision);
    let undone = |it: v1::UndoResponse| closing::with_undone(next(it.revision), &it).to_url(PAGE);
    let death_confirmed = Some(closing::is_death_confirmed(context));

    if form.alive.is_set() {
        return closing::undo_death(context, name).await.map(undone);
    }
    if form.unidentify.is_set() {
        let result =
            rpc_write!(context, Incidents.undo_identification(UndoIdentificationRequest { name }));
        return result.map(undone);
    }
    if let Some(curp) = &form.curp {
        let curp =
            input::values::parse_curp(curp).map_err(|error| context.invalid_input(&error))?;
        let person = person_reference(v1::person_reference::Person::Curp(curp));
        let changed = rpc_write!(
            context,
            Incidents.identify_patient(IdentifyPatientRequest { name, person, death_confirmed })
        )?;
        return Ok(next(changed.revision).to_url(PAGE));
    }
    if let Some(minutes) = form.minutes {
        let expected_time = api::time::timestamp(context.now.plus_seconds(u64::from(minutes) * 60));
        let stage = Stage::Departed.into();
        let changed = rpc_write!(
            context,
            Referrals.advance_referral(AdvanceReferralRequest { name, stage, expected_time })
        )?;
        let board = board::list_fields(context).with("at", changed.revision).to_url("incident");
        return Ok(format!("{board}#patient-{}", form.referral));
    }

    let changed = if form.reopen.is_set() {
        closing::reopen(context, name).await
    } else if let Some(ward) = form.ward.clone() {
        let expected_tier = pathway::expected_tier(context)?;
        let etag = seen_etag(context)?;
        rpc_write!(
            context,
            Referrals.redirect_referral(RedirectReferralRequest {
                name,
                ward,
                expected_tier,
                etag
            })
        )
    } else if let Some(triage) = form.triage {
        let etag = seen_etag(context)?;
        rpc_write!(context, Referrals.triage_referral(TriageReferralRequest { name, triage, etag }))
    } else if let Some(reason) = form.close {
        rpc_write!(
            context,
            Referrals.close_referral(CloseReferralRequest { name, reason, death_confirmed })
        )
    } else {
        let (ward, urgency) = form.called.clone().zip(form.urgency).ok_or(PageError::NotFound)?;
        rpc_write!(
            context,
            Referrals.acknowledge_referral(AcknowledgeReferralRequest {
                name,
                ward,
                urgency,
                by_telephone: true
            })
        )
    };
    Ok(next(changed?.revision).to_url(PAGE))
}
