//! Gives back the beds of an incident's patients whom the hospital cannot receive. Their referrals
//! search again, and alert the coordinator. Unless the hospital's wards are suspended too, the same
//! or other patients would get a bed there again at once.

use super::cases::Cases;
use crate::components::layout;
use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::request::portal::HOME;
use crate::ui::{self, Button, Field, Notice};
use api::names::{Name, NameField};
use api::v1;
use i18n::t;
use maud::{Html, html};
use std::collections::BTreeMap;

const PAGE: &str = "overflow";

/// Returns the link to the form.
pub fn link(context: &RequestContext<'_>, incident: &str) -> Button {
    Button::link(t!(context, "web-ward-overflow"), with("id", incident.id()).to_url(PAGE))
}

/// Whether a patient's bed can be given back. Only the coordinator can turn an ambulance.
pub fn is_on_site(referral: &v1::Referral) -> bool {
    referral.journey.is_some_and(|journey| journey.state() == v1::journey::State::NotLeft)
}

/// Asks how many patients of each triage level each ward can receive.
pub async fn form(context: &RequestContext<'_>) -> PageResult {
    let incident = Name::Incident(context.required_field("id")?).to_string();
    let cases = Box::pin(Cases::fetch(context)).await?;

    let mut groups = BTreeMap::<_, Vec<_>>::new();
    let mut departed = 0_usize;
    for bed in cases.incoming_bookings() {
        match cases.referral(&bed.referral).filter(|it| it.incident == incident) {
            Some(it) if is_on_site(it) => {
                groups.entry((it.urgency, &bed.service)).or_default().push(it.id.to_string());
            }
            Some(_) => departed += 1,
            None => {}
        }
    }

    let inputs = html! {
        @for (index, ((urgency, ward), referrals)) in groups.iter().enumerate() {
            @let count = referrals.len();
            @let service = context.service_label(&cases.facility, ward);
            @let label = html! { (ui::triage(context, *urgency)) (service) };
            (ui::hidden_inputs(&with(&format!("group-{index}"), referrals.join("."))))
            (Field::input("number", &format!("keep-{index}"), label).min(0).max(count).value(count)
                .hint(t!(context, "web-ward-overflow-assigned", count)).required())
        }
    };
    let content = html! {
        p { (t!(context, "web-ward-overflow-effect")) }
        (ui::panel(inputs))
        (ui::action_bar(html! {
            (ui::checkbox("suspend", t!(context, "web-ward-overflow-suspend"), true))
            (Button::submit(t!(context, "web-ward-overflow-confirm")).main())
        }))
    };
    let body = html! {
        @if departed > 0 {
            (Notice::warning(t!(context, "incident-already-left", count = departed)))
        }
        @if groups.is_empty() { (ui::panel(t!(context, "web-ward-overflow-none"))) }
        @else { (ui::form(PAGE, context.fields.only(&["id"]), content)) }
    };
    Page::new(t!(context, "web-ward-overflow-question")).back(HOME).render(context, body)
}

/// Returns the form's groups of patients, each with the number to keep.
fn groups(context: &RequestContext<'_>) -> Result<Vec<v1::CasualtyGroup>, PageError> {
    let mut groups = Vec::new();
    for (name, ids) in context.fields.iter() {
        let Some(index) = name.strip_prefix("group-") else { continue };
        let keep_count = context
            .fields
            .parsed(&format!("keep-{index}"))
            .ok_or_else(|| context.input_error(t!("web-ward-overflow-bad-count")))?;
        let ids = ids.split('.').map(|id| id.parse().map_err(|_| PageError::NotFound));
        let referrals = ids.map(|id| Ok(Name::Referral(id?).to_string()));
        groups.push(v1::CasualtyGroup {
            referrals: referrals.collect::<Result<_, PageError>>()?,
            keep_count,
        });
    }
    Ok(groups)
}

/// Gives back the patients beyond the form's numbers.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let groups = groups(context)?;
    let name = Name::Incident(context.required_field("id")?).to_string();
    let facility = context.caller.facility.clone();
    let suspend = context.fields.has("suspend");
    let result = rpc_write!(
        context,
        Incidents.decline_casualties(DeclineCasualtiesRequest { name, facility, groups, suspend })
    )?;

    let counts = with("declined", result.declined_count).with("late", result.excess_count);
    layout::redirect(&counts.with("board", 1).with("at", result.revision).to_url(HOME))
}

/// Reports the result of the form on the ward's board.
pub fn render_result(context: &RequestContext<'_>) -> Html {
    let count = |name| context.fields.parsed::<u32>(name).filter(|count| *count > 0);

    html! {
        @if let Some(count) = count("declined") {
            (Notice::success(t!(context, "incident-declined", count)))
        }
        @if let Some(count) = count("late") {
            (Notice::warning(t!(context, "incident-already-left", count)))
        }
    }
}
