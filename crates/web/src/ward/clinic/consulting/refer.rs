//! Referring a patient from a consultation, to a specialty or to an emergency room.

use crate::components::pathway;
use crate::referrals::{self, page::ReferralView};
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
use input::values::need::ParsedNeed;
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
    /// The answer to a suggested pathway; 0 declines it.
    pathway: Option<i32>,
}

impl ReferralForm {
    /// Returns the specialty, or `None` for an emergency room.
    fn specialty(&self) -> Result<Option<i32>, PageError> {
        let number = (self.to != EMERGENCY).then(|| self.to.parse());
        number.transpose().map_err(|_| PageError::NotFound)
    }

    /// Returns an emergency as a desk would have typed it, so that the same rules route it.
    fn emergency(&self, summary: v1::CaseSummary) -> ParsedNeed {
        let mut typed = ParsedNeed::default();
        typed.set_area(v1::BedArea::Emergency);
        typed.triage = self.triage;
        typed.summary = summary;
        match self.pathway.or(self.code) {
            Some(0) => typed.declines_pathway = true,
            Some(pathway) => typed.pathway = pathway,
            None => {}
        }
        typed
    }
}

enum Attempt {
    Sent(u64),
    /// The reason suggests a pathway, and the user must answer first.
    Question(Notice),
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
        let form: ReferralForm = context.form()?;
        if let Some(id) = open_duplicate(context, case, &form).await? {
            let link = Button::link(t!(context, "web-ward-referral-id", id), referrals::url(id));
            notice =
                Some(Notice::warning(t!(context, "web-consulting-referred-before")).action(link));
            send = Button::submit(t!(context, "web-consulting-refer-again")).value("again", 1);
        } else {
            match Box::pin(create(context, case, &form, rules)).await {
                Err(error) if !error.is_retryable() => {
                    let label = t!(context, "web-ward-reason");
                    notice = Some(Notice::error(error.message_with_label(context, label)));
                }
                attempt => match attempt? {
                    Attempt::Sent(id) => return Ok(Outcome::Sent(id)),
                    Attempt::Question(asked) => question = Some(asked),
                },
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
        // Enter submits a form with its first button, which must not answer the question.
        @if question.is_some() { button hidden { (t!(context, "web-consulting-send-referral")) } }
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

/// Returns the patient's open referral to the same specialty, which a colleague may have sent. The
/// ledger itself recognises a repeated emergency.
async fn open_duplicate(
    context: &RequestContext<'_>,
    case: &Case,
    form: &ReferralForm,
) -> Result<Option<u64>, PageError> {
    let Some(wanted) = form.specialty()? else { return Ok(None) };
    if form.again.is_set() {
        return Ok(None);
    }

    let origin = context.caller.facility.clone();
    let person = case.person();
    let open = rpc!(context, Referrals.list_referrals(ListReferralsRequest { origin, person }))?;
    let duplicate = open.referrals.iter().find(|it| {
        let kind = it.need.as_ref().and_then(|need| need.kind.as_ref());
        it.stage() < Stage::Arrived
            && matches!(kind, Some(Kind::Outpatient(slot)) if slot.specialty == wanted)
    });
    Ok(duplicate.map(|it| it.id))
}

async fn create(
    context: &RequestContext<'_>,
    case: &Case,
    form: &ReferralForm,
    rules: &[v1::PathwayRule],
) -> Result<Attempt, PageError> {
    let specialty = form.specialty()?;
    if specialty.is_some() && form.code.is_some() {
        return Err(context.input_error(t!("web-consulting-pathway-needs-emergency")));
    }
    let is_urgent = (1..=v1::Triage::Yellow as i32).contains(&form.triage);
    if specialty.is_none() && !is_urgent {
        return Err(context.input_error(t!("web-consulting-emergency-needs-triage")));
    }

    let person = case.person();
    let details = context.fetch_patient(&person).await?.and_then(|it| it.details);
    let mut summary = v1::CaseSummary { reason: form.reason.clone(), ..Default::default() };
    if let Some(details) = &details {
        summary.age_years = context.age_years(details);
        summary.sex = details.sex;
    }
    let need = if let Some(specialty) = specialty {
        v1::Need {
            kind: Some(Kind::Outpatient(v1::SlotNeed { specialty, ..Default::default() })),
            sex: summary.sex,
            age_years: summary.age_years,
            ..Default::default()
        }
    } else {
        let typed = form.emergency(summary.clone());
        if let Some(question) = pathway::question(context, rules, &typed) {
            return Ok(Attempt::Question(question));
        }
        typed.to_need().map_err(|error| context.invalid_input(&error))?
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
    Ok(Attempt::Sent(created.id))
}

/// Confirms a referral, and names the hospital that has a place for it.
pub async fn confirmation(context: &RequestContext<'_>, id: u64) -> Notice {
    let text = t!(context, "web-consulting-referred", id);
    let link = Button::link(t!(context, "web-ward-referral-id", id), referrals::url(id));
    let fetched = fetch_destination(context, id).await;

    let notice = match context.optional(t!("web-unavailable-referrals"), fetched).flatten() {
        Some(name) => Notice::success(t!(context, "web-consulting-destination", name)).advice(text),
        None => Notice::success(text),
    };
    notice.action(link)
}

async fn fetch_destination(
    context: &RequestContext<'_>,
    id: u64,
) -> Result<Option<String>, PageError> {
    let item = referrals::fetch(context, id).await?;
    let view = ReferralView::without_details(item);
    if !view.is_due() || view.item.alert != 0 {
        return Ok(None);
    }
    Ok(Some(context.facility(view.receiver()).await?.display_name))
}
