//! Referring a patient from a consultation, to a specialty or to an emergency room.

use crate::referrals;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::{Fields, Flag};
use crate::ui::{self, Button, Field, Notice};
use crate::ward::options;
use api::Order as _;
use api::convert::service::is_study;
use api::v1::need::Kind;
use api::v1::{self, ReferralStage as Stage};
use i18n::t;
use ledger::limits::REASON_BYTES_MAX;
use maud::{Markup, html};
use output::tables::labels;
use serde::Deserialize;

/// The value of `to` for an emergency room. Any other is a specialty's number.
const EMERGENCY: &str = "emergency";

pub enum Outcome {
    Form(Markup),
    Sent(u64),
}

#[derive(Deserialize)]
struct ReferralForm {
    to: String,
    triage: i32,
    #[serde(default)]
    reason: String,
    /// Whether the user has seen the patient's open referral for the same need.
    again: Flag,
}

impl ReferralForm {
    fn kind(&self) -> Result<Kind, PageError> {
        if self.to == EMERGENCY {
            let area = v1::BedArea::Emergency.into();
            return Ok(Kind::Bed(v1::BedNeed { area, ..Default::default() }));
        }
        let specialty = self.to.parse().map_err(|_| PageError::NotFound)?;
        Ok(Kind::Outpatient(v1::SlotNeed { specialty, ..Default::default() }))
    }
}

/// Renders the form, which posts `fields`, and sends the referral.
pub async fn panel(
    context: &RequestContext<'_>,
    case: &Case,
    fields: Fields,
) -> Result<Outcome, PageError> {
    let mut notice = None;
    let mut send = Button::submit(t!(context, "web-consulting-send-referral"));
    if context.is_post() {
        let form: ReferralForm = context.form()?;
        if let Some(id) = open_duplicate(context, case, &form).await? {
            let link = Button::link(t!(context, "web-ward-referral-id", id), referrals::url(id));
            notice =
                Some(Notice::warning(t!(context, "web-consulting-referred-before")).action(link));
            send = Button::submit(t!(context, "web-consulting-refer-again")).value("again", 1);
        } else {
            match create(context, case, &form).await {
                Err(error) if !error.is_retryable() => {
                    let label = t!(context, "web-ward-reason");
                    notice = Some(Notice::error(error.message_with_label(context, label)));
                }
                created => return created.map(Outcome::Sent),
            }
        }
    }

    let mut specialties = options::<v1::Specialty>(context, labels::specialty);
    specialties.retain(|(number, _)| !is_study(*number));
    specialties.order_by(|one, other| one.1.cmp(&other.1));
    let first = [("", t!("web-care-choose")), (EMERGENCY, t!("web-consulting-emergency-room"))]
        .map(|(value, label)| (value.to_owned(), context.translate(label).to_owned()));
    let destinations = specialties.into_iter().map(|(number, label)| (number.to_string(), label));
    let typed = &context.fields;
    let triage = typed.parsed("triage").unwrap_or(v1::Triage::Blue as i32);

    let content = html! {
        (ui::optional(notice))
        (Field::select("to", t!(context, "web-consulting-refer-to"),
            first.into_iter().chain(destinations))
            .value(typed.text("to")).required().autofocus(true))
        (Field::select("triage", t!(context, "web-ward-triage"),
            options::<v1::Triage>(context, labels::triage)).value(triage))
        @if context.caller.details_enabled {
            (Field::text("reason", t!(context, "web-ward-reason")).value(typed.text("reason"))
                .max_length(REASON_BYTES_MAX).required())
        }
        small { (t!(context, "web-consulting-refer-hint")) }
        (ui::action_bar(send.main()))
    };
    Ok(Outcome::Form(ui::form("consultation", fields, content)))
}

/// Returns the patient's open referral to the same specialty, which a colleague may have sent. The
/// ledger itself recognises a repeated emergency.
async fn open_duplicate(
    context: &RequestContext<'_>,
    case: &Case,
    form: &ReferralForm,
) -> Result<Option<u64>, PageError> {
    let Kind::Outpatient(wanted) = form.kind()? else { return Ok(None) };
    if form.again.is_set() {
        return Ok(None);
    }

    let origin = context.caller.facility.clone();
    let person = case.person();
    let open = rpc!(context, Referrals.list_referrals(ListReferralsRequest { origin, person }))?;
    let duplicate = open.referrals.iter().find(|it| {
        let kind = it.need.as_ref().and_then(|need| need.kind.as_ref());
        it.stage() < Stage::Arrived
            && matches!(kind, Some(Kind::Outpatient(slot)) if slot.specialty == wanted.specialty)
    });
    Ok(duplicate.map(|it| it.id))
}

async fn create(
    context: &RequestContext<'_>,
    case: &Case,
    form: &ReferralForm,
) -> Result<u64, PageError> {
    let kind = form.kind()?;
    let is_urgent = (1..=v1::Triage::Yellow as i32).contains(&form.triage);
    if matches!(kind, Kind::Bed(_)) && !is_urgent {
        return Err(context.input_error(t!("web-consulting-emergency-needs-triage")));
    }

    let person = case.person();
    let details = context.fetch_patient(&person).await?.and_then(|it| it.details);
    let mut summary = v1::CaseSummary { reason: form.reason.clone(), ..Default::default() };
    if let Some(details) = &details {
        summary.age_years = context.age_years(details);
        summary.sex = details.sex;
    }
    let need = v1::Need {
        kind: Some(kind),
        sex: summary.sex,
        age_years: summary.age_years,
        ..Default::default()
    };

    let created = rpc_write!(
        context,
        Referrals.create_referral(CreateReferralRequest {
            origin: context.caller.facility.clone(),
            person,
            need: Some(need),
            triage: form.triage,
            summary: context.caller.details_enabled.then_some(summary),
        })
    )?;
    Ok(created.id)
}
