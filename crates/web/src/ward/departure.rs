//! The ways in which a patient gives up a bed: a discharge, a transfer, a death or a withdrawal.
//! After a transfer is requested or a death recorded, the bed stays occupied until the discharge.

use super::patient::{self, Patient};
use super::patients;
use super::record::{self, BookingAction};
use crate::components::layout;
use crate::components::page::Page;
use crate::referrals::send::{Attempt, Draft};
use crate::referrals::{self, closing};
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag, with};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Choices, Confirmation, Field, Icon, Item, NextStep, Notice};
use api::convert::need::required_age_group;
use api::convert::ward_table::area_excludes;
use api::v1::{self, CommitmentStatus};
use i18n::{Message, t};
use maud::{Html, html};
use output::tables::labels;
use serde::Deserialize;

/// The booking in the `id` field, and its patient.
struct Stay {
    bed: v1::Commitment,
    facility: v1::Facility,
    patient: Patient,
    transfers: Option<patients::Transfers>,
}

impl Stay {
    async fn fetch(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let (bed, _) = record::fetch_booking(context).await?;
        let facility = context.facility(&bed.service).await?;
        let referrals = referrals::fetch_incoming(context, None).await?;
        let records = vec![(referrals.iter().find(|it| it.name == bed.referral), Some(&bed))];
        let patient = patient::fetch_all(context, records).await?.pop().required("patient")?;
        Ok(Self { bed, facility, patient, transfers: None })
    }

    async fn fetch_admitted(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let mut stay = Box::pin(Self::fetch(context)).await?;
        if stay.bed.status() != CommitmentStatus::Arrived {
            return Err(context.input_error(t!("web-ward-not-admitted")));
        }

        if !stay.bed.person.is_empty() {
            stay.transfers = Some(patients::Transfers::fetch(context, &stay.bed.person).await?);
        }
        Ok(stay)
    }

    /// Returns whether a death is recorded, as far as the user may read the person's record.
    async fn has_died(&self, context: &RequestContext<'_>) -> bool {
        // A death unlinks the referral, so a patient who has one needs no audited read.
        if self.bed.person.is_empty() || !self.bed.referral.is_empty() {
            return false;
        }
        let person = context.fetch_person(reference_by_id(&self.bed.person)).await;
        context.optional(t!("web-unavailable-details"), person).is_some_and(|it| it.deceased)
    }

    fn has_transfer(&self) -> bool {
        self.transfers.as_ref().is_some_and(|it| !it.referrals.is_empty())
    }

    fn id(&self) -> Fields {
        with("id", self.bed.id)
    }

    fn card(&self, context: &RequestContext<'_>) -> Card {
        Card::default().list([patients::row(context, &self.facility, &self.bed, &self.patient)])
    }

    fn page(&self, context: &RequestContext<'_>, title: Message, body: &Html) -> PageResult {
        let page = Page::new(context.translate(title)).back("patients");
        let transfers = ui::optional(self.transfers.as_ref().map(|it| it.render(context)));
        page.render(context, html! { (self.card(context)) (transfers) (body) })
    }
}

/// Asks for confirmation before the facility cancels a place that it had granted.
pub async fn confirm_withdrawal(context: &RequestContext<'_>) -> PageResult {
    let stay = Stay::fetch(context).await?;
    let question = t!(context, "web-ward-withdraw-question");
    let effect = if stay.bed.referral.is_empty() {
        t!(context, "web-ward-withdraw-booking")
    } else {
        t!(context, "web-ward-withdraw-referral")
    };

    let confirmation = Confirmation {
        question,
        consequences: &[&html! { (effect) " " (stay.patient.call_button()) }],
        confirm: Button::submit(t!(context, "web-ward-yes-withdraw")),
        keep: Button::link(t!(context, "web-ward-change-nothing"), HOME),
    };
    let fields = BookingAction::Withdrawal.fields(stay.bed.id, "");
    let body = html! { (stay.card(context)) (ui::form("record", fields, confirmation.render())) };
    Page::new(question).own_heading().render(context, body)
}

/// Offers the discharge, a transfer and a death.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let stay = Stay::fetch_admitted(context).await?;
    let has_died = context.fields.has("died") || stay.has_died(context).await;

    let back = if context.fields.has("page") { context.fields.text("page") } else { "patients" };
    let button = Button::submit(t!(context, "web-ward-discharged-bed-needs")).main().large();
    let discharge = NextStep {
        turn: "",
        title: t!(context, "web-ward-bed-vacated"),
        detail: html! { @if stay.has_transfer() { (t!(context, "web-ward-transfer-stays-open")) } },
        action: button.post("record", BookingAction::Discharge.fields(stay.bed.id, back)),
    };
    let earlier = record::earlier_discharge_form(context, stay.bed.id, back);
    let others = [
        (t!("web-ward-transfer"), Icon::Ambulance, "transfer"),
        (t!("web-ward-death"), Icon::Document, "death"),
    ];
    let others = others.map(|(label, icon, page)| {
        Item::link(context.translate(label), stay.id().to_url(page)).lead(ui::disc(icon))
    });

    let body = html! {
        @if has_died {
            (Notice::success(t!(context, "web-ward-death-recorded")))
            (discharge)
            (earlier)
            (undo_death_form(context, &stay))
        } @else {
            (closing::render_undone(context))
            (discharge)
            (earlier)
            // An anonymous booking has no person to refer, or whose death to record.
            @if !stay.bed.person.is_empty() {
                (Card::new(t!(context, "web-ward-before-discharge")).list(others))
            }
        }
    };
    stay.page(context, t!("web-ward-record-discharge"), &body)
}

fn undo_death_form(context: &RequestContext<'_>, stay: &Stay) -> Html {
    let form = closing::undo_death_form(context, "undo-death", stay.id());
    ui::disclosure("alive", t!(context, "web-desk-death-patient-alive"), false, form)
}

/// Asks for confirmation of a death.
pub async fn death_form(context: &RequestContext<'_>) -> PageResult {
    let stay = Stay::fetch_admitted(context).await?;
    let form = ui::panel(closing::death_form(context, "death", stay.id()));
    stay.page(context, t!("web-ward-death"), &html! { (form) (undo_death_form(context, &stay)) })
}

/// Records a death. The services reject one that is not confirmed.
pub async fn record_death(context: &RequestContext<'_>) -> PageResult {
    let stay = Stay::fetch_admitted(context).await?;
    let death_confirmed = Some(closing::is_death_confirmed(context));
    let name = stay.bed.referral.clone();

    if name.is_empty() {
        let person = reference_by_id(&stay.bed.person);
        rpc_write!(context, People.record_death(RecordDeathRequest { person, death_confirmed }))?;
    } else {
        // The death then stays with a casualty who turns out to have been misidentified. Closing
        // unlinks the referral, so a resubmitted form takes the other branch, with another ID.
        rpc!(
            context,
            Referrals.close_referral(CloseReferralRequest {
                name,
                reason: v1::CloseReason::Died.into(),
                death_confirmed,
                request_id: context.request_id(1)?,
            })
        )?;
    }
    layout::redirect(&stay.id().with("died", 1).to_url("discharge"))
}

/// Undoes a death that was recorded by mistake.
pub async fn undo_death(context: &RequestContext<'_>) -> PageResult {
    let stay = Stay::fetch_admitted(context).await?;
    let person = reference_by_id(&stay.bed.person);
    let mistake = context.fields.text("mistake").trim().to_owned();
    // Without a reason, the same call would record a death.
    if mistake.is_empty() {
        return Err(context.input_error(t!("web-desk-death-mistake")));
    }

    let undone = rpc_write!(context, People.record_death(RecordDeathRequest { person, mistake }))?;
    let query = stay.id().with("restored", undone.restored_bookings.len());
    layout::redirect(&query.with("lost", undone.not_restored.len()).to_url("discharge"))
}

#[derive(Deserialize)]
struct TransferForm {
    area: i32,
    age_group: i32,
    triage: i32,
    ventilator: Flag,
    isolation: Flag,
    reason: String,
}

/// Asks which bed the patient needs elsewhere, and refers them when the form is submitted.
pub async fn transfer(context: &RequestContext<'_>) -> PageResult {
    let mut stay = Stay::fetch_admitted(context).await?;
    // A request for another kind of bed would not replace the first one.
    if stay.has_transfer() {
        let notice = Notice::warning(t!(context, "web-ward-transfer-exists"));
        return stay.page(context, t!("web-ward-transfer"), &html! { (notice) });
    }

    let mut error = None;
    let mut question = None;
    if context.is_post() {
        match Box::pin(refer(context, &stay)).await {
            Ok(Attempt::Sent(id)) => return layout::redirect(&referrals::url(id)),
            Ok(Attempt::Question(asked)) => question = Some(asked),
            // The error page keeps the request ID, so that a retry cannot book a second bed.
            Err(failure) if failure.is_retryable() => return Err(failure),
            Err(failure) => error = Some(Notice::error(failure.message(context))),
        }
    }

    patient::add_previews(context, std::slice::from_mut(&mut stay.patient)).await;
    let mut typed = context.fields.clone();
    let age_years = stay.patient.summary.as_ref().and_then(|it| it.age_years);
    if !context.is_post()
        && let Some(group) = age_years.and_then(required_age_group)
    {
        typed = typed.with("age_group", group as i32);
    }

    let choices = |name: &str, legend: Message, options: Vec<(i32, String)>| {
        Choices::new(name, context.translate(legend), options).value(typed.text(name)).required()
    };
    let checkbox = |name: &str, label: &str| ui::checkbox(name, label, typed.has(name));
    let mut areas = super::options::<v1::BedArea>(context, labels::area);
    if let Some(known) = &stay.patient.summary {
        areas.retain(|(area, _)| (*area).try_into().is_ok_and(|it| !area_excludes(it, known)));
    }
    let levels = super::options::<v1::Triage>(context, labels::triage);
    let ages = [
        (v1::AgeGroup::Adult.into(), t!(context, "web-ward-adults").to_owned()),
        (v1::AgeGroup::Paediatric.into(), t!(context, "web-ward-children").to_owned()),
    ];
    let reason =
        Field::text_area("reason", t!(context, "web-ward-reason")).value(typed.text("reason"));

    let inputs = html! {
        (ui::optional(question))
        (ui::optional(error))
        (stay.patient.condition(context))
        (Notice::warning(t!(context, "web-ward-transfer-needs-note")))
        p { (t!(context, "web-ward-transfer-by-desk")) }
        (choices("area", t!("web-ward-bed-needed"), areas))
        (choices("age_group", t!("web-ward-age-group"), ages.into()))
        div.row.wrap {
            (checkbox("ventilator", t!(context, "web-ward-ventilator")))
            (checkbox("isolation", t!(context, "web-ward-isolation")))
        }
        (choices("triage", t!("web-ward-triage"), levels))
        (reason.required())
        p.effect { (t!(context, "web-ward-transfer-effect")) }
        (ui::action_bar(Button::submit(t!(context, "web-ward-request-bed")).main()))
    };
    stay.page(context, t!("web-ward-transfer"), &ui::panel(ui::form("transfer", stay.id(), inputs)))
}

async fn refer(context: &RequestContext<'_>, stay: &Stay) -> Result<Attempt, PageError> {
    let form: TransferForm = context.form()?;
    let bed = v1::BedNeed {
        area: form.area,
        age_group: form.age_group,
        ventilator: form.ventilator.is_set(),
        isolation: form.isolation.is_set(),
    };
    let mut summary = v1::CaseSummary { reason: form.reason, ..Default::default() };
    if let Some(known) = &stay.patient.summary {
        summary.age_years = known.age_years;
        summary.sex = known.sex;
    }
    let need = v1::Need {
        kind: Some(v1::need::Kind::Bed(bed)),
        sex: summary.sex,
        age_years: summary.age_years,
        ..Default::default()
    };

    let person = stay.bed.person.clone();
    let draft = Draft { person, need, triage: form.triage, summary, another: false };
    draft.send(context, t!(context, "web-ward-request-bed")).await
}
