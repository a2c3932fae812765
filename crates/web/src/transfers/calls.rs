//! The page that records a telephone or radio call about a case.

use super::{fetch_crew_link, redirect_to_case};
use crate::referrals::coordination;
use crate::referrals::page::ReferralView;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Notice};
use api::names::Name;
use api::v1::{CallParty, CallResult};
use i18n::t;
use maud::html;
use output::tables::labels;
use serde::Deserialize;

#[derive(Deserialize)]
struct Call {
    id: u64,
    party: i32,
    result: i32,
    /// The bed and the triage level that the page showed.
    #[serde(default)]
    booking: String,
    urgency: i32,
}

/// Lists whom the user can call, each with one button for each result.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

/// Records a call.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let Call { id, party, result, booking, urgency } = context.form()?;
    let name = Name::Referral(id).to_string();
    let recorded = rpc_write!(
        context,
        Regulation.record_case_call(RecordCaseCallRequest {
            name,
            party,
            result,
            booking,
            urgency
        })
    );

    match recorded {
        Ok(_) => redirect_to_case(context, id),
        Err(error) if error.is_retryable() => Err(error),
        Err(error) => render(context, Some(&error)).await,
    }
}

async fn render(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let view = ReferralView::from_id_field(context).await?;
    let item = &view.item;
    let crew = coordination::crew(item);
    let crew_number = match crew {
        Some(_) => fetch_crew_link(context, &item.name).await?.number,
        None => String::new(),
    };

    let card = |party: CallParty, title: String, number: &str, question: Option<String>| {
        let booking = question.as_ref().map(|_| &item.commitment);
        let fields = with("id", item.id)
            .with("party", party as i32)
            .with("urgency", item.urgency)
            .with_some("booking", booking);
        let decisions = question.iter().flat_map(|_| [CallResult::Confirmed, CallResult::Unable]);
        let results = decisions.chain([CallResult::NoAnswer, CallResult::Spoke]).map(i32::from);
        let answers = results.map(|it| (it, context.cell_title(labels::call_result(it))));

        Card::new(title).id(party.as_str_name()).aside(ui::optional(Button::call(number))).body(
            html! {
                @if let Some(question) = &question { p { (question) } }
                (ui::answer_form("transfer-call", fields, "result", answers))
            },
        )
    };
    let destination = view.directory.get(view.receiver());
    let origin = view.directory.get(&item.origin);
    let name = &destination.display_name;

    let body = html! {
        @if let Some(error) = failure { (Notice::error(error.message(context))) }
        @if view.is_due() {
            @let title = t!(context, "web-transfer-call-destination", name);
            @let question = t!(context, "web-transfer-ask-destination").to_owned();
            (card(CallParty::Destination, title, &destination.telephone, Some(question)))

            @let title = match crew {
                Some(crew) => coordination::crew_name(context, crew),
                None => t!(context, "web-transfer-crew").to_owned(),
            };
            @let question = t!(context, "web-transfer-ask-crew", name);
            (card(CallParty::Crew, title, &crew_number, Some(question)))
        }
        @if item.origin != context.caller.facility {
            @let title = match origin.display_name.as_str() {
                "" => t!(context, "web-transfer-origin").to_owned(),
                name => t!(context, "web-transfer-call-origin", name),
            };
            (card(CallParty::Origin, title, &origin.telephone, None))
        }
    };
    view.form_page(context, t!(context, "web-transfer-record-call"), body)
}
