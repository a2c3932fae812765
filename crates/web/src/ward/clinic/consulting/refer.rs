//! Referring a patient from a consultation, to a specialty or to an emergency room.

use crate::referrals::send::{Attempt, Draft};
use crate::referrals::{self, page::ReferralView, pathway_answers};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::{Fields, Flag};
use crate::ui::{self, Button, Field, Notice};
use crate::ward::options;
use api::Order as _;
use api::convert::service::is_study;
use api::names::last_segment;
use api::v1::need::Kind;
use api::v1::{self, ErrorReason};
use i18n::t;
use maud::{Html, html};
use output::tables::{labels, pathways};
use serde::Deserialize;

/// The value of `to` for an emergency room. Any other is a specialty's number.
const EMERGENCY: &str = "emergency";

pub enum Outcome {
    Form(Html),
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
    /// The emergency pathway that the user chose.
    code: Option<i32>,
}

impl ReferralForm {
    fn need(&self) -> Result<v1::Need, PageError> {
        let kind = if self.to == EMERGENCY {
            Kind::Bed(v1::BedNeed { area: v1::BedArea::Emergency.into(), ..Default::default() })
        } else {
            let specialty = self.to.parse().map_err(|_| PageError::NotFound)?;
            Kind::Outpatient(v1::SlotNeed { specialty, ..Default::default() })
        };
        let pathway = self.code.unwrap_or(v1::Pathway::Unspecified.into());
        Ok(v1::Need { kind: Some(kind), pathway, ..Default::default() })
    }
}

/// Renders the form, which posts `fields`, and sends the referral.
pub async fn panel(
    context: &RequestContext<'_>,
    case: &Case,
    fields: Fields,
) -> Result<Outcome, PageError> {
    let policy = rpc!(context, Policies.get_policy(GetPolicyRequest {}))?.policy;
    let rules = policy.as_ref().map_or(&[][..], |policy| &policy.pathways);
    let mut notice = None;
    let mut question = None;
    let mut send = Button::submit(t!(context, "web-consulting-send-referral"));
    if context.is_post() {
        match Box::pin(create(context, case)).await {
            Ok(Attempt::Sent(id)) => return Ok(Outcome::Sent(id)),
            Ok(Attempt::Question(asked)) => question = Some(asked),
            Err(error) if error.is_retryable() => return Err(error),
            Err(error) => {
                let message = error.message_with_label(context, t!(context, "web-ward-reason"));
                let is_repeated = error.reason() == Some(ErrorReason::AlreadyReferred);
                if let Some(name) = error.metadata("referral").filter(|_| is_repeated) {
                    let id = last_segment(&name);
                    let label = t!(context, "web-ward-referral-id", id);
                    let link = Button::link(label, referrals::url(id));
                    notice = Some(Notice::warning(message).action(link));
                    send =
                        Button::submit(t!(context, "web-consulting-refer-again")).value("again", 1);
                } else {
                    notice = Some(Notice::error(message));
                }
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
    let codes = rules
        .iter()
        .map(|it| (it.pathway.to_string(), context.cell_text(pathways::pathway(it.pathway))));
    let no_code = (String::new(), t!(context, "web-consulting-no-pathway").to_owned());

    let content = html! {
        (ui::optional(question))
        (ui::optional(notice))
        (Field::select("to", t!(context, "web-consulting-refer-to"),
            first.into_iter().chain(destinations))
            .value(typed.text("to")).required().autofocus(true))
        (Field::select("triage", t!(context, "web-ward-triage"),
            options::<v1::Triage>(context, labels::triage)).value(triage))
        @if !rules.is_empty() {
            (Field::select("code", t!(context, "web-consulting-pathway"),
                std::iter::once(no_code).chain(codes)).value(typed.text("code")))
        }
        @if context.caller.details_enabled {
            (Field::text_area("reason", t!(context, "web-ward-reason")).value(typed.text("reason"))
                .required())
        }
        small { (t!(context, "web-consulting-refer-hint")) }
        (ui::action_bar(send.main()))
    };
    Ok(Outcome::Form(ui::form("consultation", fields, content)))
}

async fn create(context: &RequestContext<'_>, case: &Case) -> Result<Attempt, PageError> {
    let form: ReferralForm = context.form()?;
    let need = form.need()?;
    let person = case.person();

    let mut summary = v1::CaseSummary { reason: form.reason, ..Default::default() };
    if let Some(details) = context.fetch_patient(&person).await?.and_then(|it| it.details) {
        summary.age_years = context.age_years(&details);
        summary.sex = details.sex;
    }
    let draft = Draft { person, need, triage: form.triage, summary, another: form.again.is_set() };
    draft.send(context, t!(context, "web-consulting-send-referral")).await
}

/// Confirms a referral, names the hospital that has a place for it, and asks for what its pathway
/// lacks.
pub async fn confirmation(context: &RequestContext<'_>, id: u64) -> Html {
    let text = t!(context, "web-consulting-referred", id);
    let link = Button::link(t!(context, "web-ward-referral-id", id), referrals::url(id));
    let fetched = fetch_with_destination(context, id).await;
    let Some((item, origin, name)) = context.optional(t!("web-unavailable-referrals"), fetched)
    else {
        return html! { (Notice::success(text).action(link)) };
    };

    let notice = match name {
        Some(name) => Notice::success(t!(context, "web-consulting-destination", name)).advice(text),
        None => Notice::success(text),
    };
    html! {
        (notice.action(link))
        (pathway_answers::advice(context, &item, &origin))
        (pathway_answers::notices(context, &item))
    }
}

/// Returns a referral, the user's facility, and the name of the hospital that has a place for it.
async fn fetch_with_destination(
    context: &RequestContext<'_>,
    id: u64,
) -> Result<(v1::Referral, v1::Facility, Option<String>), PageError> {
    let origin = context.own_facility().await?;
    let view = ReferralView::without_details(referrals::fetch(context, id).await?);
    if !view.is_due() || view.item.alert != 0 {
        return Ok((view.item, origin, None));
    }
    let name = context.facility(view.receiver()).await?.display_name;
    Ok((view.item, origin, Some(name)))
}
