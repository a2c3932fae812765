//! What a referral's pathway still lacks: a confirmation, or the time from which its limit runs.

use super::assignment;
use super::page::ReferralView;
use crate::components::{layout, pathway};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Notice};
use api::names::Name;
use api::v1::{self, ReferralStage as Stage};
use i18n::t;
use maud::{Html, html};
use output::tables::pathways;
use serde::Deserialize;

/// Tells both hospitals of an assumed pathway, and asks the sender for what is missing.
pub fn notices(context: &RequestContext<'_>, item: &v1::Referral) -> Html {
    let Some(need) = item.need.as_ref().filter(|_| item.stage() < Stage::Arrived) else {
        return html! {};
    };
    let is_sender = item.origin == context.caller.facility || assignment::has_case(context, item);
    let name = context.cell_text(pathways::pathway(need.pathway));
    let answer = |label: &str, pathway: i32| {
        let fields = with("id", item.id).with("pathway", pathway).with("was", need.pathway);
        Button::submit(label).post("referral-pathway", fields)
    };

    let removed = context.fields.parsed::<i32>("removed").filter(|_| need.no_pathway);

    html! {
        @if let Some(pathway) = removed {
            @let name = context.cell_text(pathways::pathway(pathway));
            (ui::undo(context, t!(context, "pathway-removed", name), "referral-pathway",
                with("id", item.id).with("pathway", pathway)))
        }
        @if need.pathway_assumed {
            @let notice = Notice::warning(t!(context, "pathway-assumed-notice", name));
            @if is_sender {
                (notice.action(html! { div.chips {
                    (answer(&t!(context, "pathway-confirm", name), need.pathway))
                    (answer(t!(context, "pathway-remove"), 0))
                } }))
            } @else {
                (notice.advice(t!(context, "pathway-assumed-advice")))
            }
        }
        @if item.needs_onset && is_sender {
            @let url = with("id", item.id).to_url("referral-onset");
            (Notice::warning(t!(context, "pathway-onset-missing"))
                .action(Button::link(t!(context, "pathway-onset-enter"), url)))
        }
    }
}

/// Tells a doctor or a ward what the desk's page also says: that the sender could keep the patient,
/// and what to do first if the limit cannot be met.
pub fn advice(context: &RequestContext<'_>, item: &v1::Referral, origin: &v1::Facility) -> Html {
    let treated = item.treatment.iter().flat_map(|it| &it.capabilities);
    html! {
        @if !item.own_ward.is_empty() && item.treatment.is_some() {
            (pathway::own_ward_notice(context, origin, &item.own_ward, treated))
        }
        (pathway::render_plan(context, item.plan.as_ref()))
    }
}

#[derive(Deserialize)]
struct Choice {
    id: u64,
    /// 0 removes the pathway.
    pathway: i32,
}

/// Sets the pathway of the referral `id`. Its page then shows whether the hospital can treat it.
pub(super) async fn set_pathway(context: &RequestContext<'_>) -> PageResult {
    let Choice { id, pathway } = context.form()?;
    let name = Name::Referral(id).to_string();
    let no_pathway = pathway == 0;

    let changed = rpc_write!(
        context,
        Referrals.set_referral_pathway(SetReferralPathwayRequest { name, pathway, no_pathway })
    )?;
    let removed = if no_pathway { context.fields.text("was") } else { "" };
    let query = with("id", id).with("at", changed.revision).with("removed", removed);
    layout::redirect(&query.to_url("referral"))
}

/// Asks for the onset of the referral `id`, and saves it when the form is submitted.
pub(super) async fn onset_page(context: &RequestContext<'_>) -> PageResult {
    let view = ReferralView::from_id_field(context).await?;
    let item = &view.item;
    let typed = context.fields.text("onset");

    let mut error = None;
    if context.is_post() {
        match save_onset(context, item.name.clone(), typed).await {
            Ok(()) => return layout::redirect(&super::url(item.id)),
            Err(failure) if failure.is_retryable() => return Err(failure),
            Err(failure) => error = Some(failure.message(context)),
        }
    }

    let need = item.need.as_ref().required("need")?;
    let Some(rule) = pathway::fetch_rule(context, need.pathway).await? else {
        return layout::redirect(&super::url(item.id));
    };
    let field = pathway::onset_field(context, &rule)
        .value(typed)
        .error(error)
        .required()
        .autofocus(true)
        .button(Button::submit(t!(context, "pathway-onset-apply")).main());
    let form = ui::panel(ui::form("referral-onset", with("id", item.id), html! { (field) }));
    view.form_page(context, pathway::onset_label(context, &rule), form)
}

async fn save_onset(
    context: &RequestContext<'_>,
    name: String,
    text: &str,
) -> Result<(), PageError> {
    let onset_time = api::time::timestamp(pathway::parse_onset(context, text).await?);
    rpc_write!(
        context,
        Referrals.set_referral_pathway(SetReferralPathwayRequest { name, onset_time })
    )?;
    Ok(())
}
