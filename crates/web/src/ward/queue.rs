//! The hospital's emergency queue, and the form for its rate.

use crate::components::page::Page;
use crate::components::{datetime, layout};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Field, Notice};
use api::v1;
use i18n::t;
use maud::{Html, html};

/// Renders the queue and the form.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

/// Sets the rate, or removes it if the field is empty.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let invalid = t!(context, "web-ward-queue-invalid");
    let text = context.fields.text("rate").trim();
    let emergencies_per_hour = text.parse::<u32>().ok();
    if emergencies_per_hour.is_none() && !text.is_empty() {
        return render(context, Some(invalid)).await;
    }
    let name = context.caller.facility.clone();
    let result = rpc_write!(
        context,
        Referrals.set_emergency_rate(SetEmergencyRateRequest { name, emergencies_per_hour })
    );
    match result {
        Ok(response) => {
            layout::redirect(&with("at", response.revision).with("saved", 1).to_url("queue"))
        }
        Err(failure) if failure.rejected_field().is_some_and(|it| it.ends_with("per_hour")) => {
            render(context, Some(invalid)).await
        }
        Err(failure) => Err(failure),
    }
}

async fn render(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let parent = context.caller.facility.clone();
    let consistency = context.read_consistency();
    let queue = rpc!(
        context,
        Referrals.get_emergency_queue(GetEmergencyQueueRequest { parent, consistency })
    )?;
    let rate = match error {
        Some(_) => context.fields.text("rate").to_owned(),
        None if queue.stated => queue.emergencies_per_hour.to_string(),
        None => String::new(),
    };

    let field = Field::text("rate", t!(context, "web-ward-queue-rate"))
        .value(rate)
        .input_mode("numeric")
        .hint(t!(context, "web-ward-queue-hint"))
        .error(error);
    let save = ui::action_bar(Button::submit(t!(context, "web-ward-save")).main());
    let body = html! {
        @if context.fields.has("saved") { (Notice::success(t!(context, "web-ward-queue-saved"))) }
        div id="queue" data-live { (summary(context, &queue)) }
        (ui::panel(ui::form("queue", Fields::default(), html! { (field) (save) })))
    };
    Page::new(t!(context, "web-ward-queue")).live("live").render(context, body)
}

fn summary(context: &RequestContext<'_>, queue: &v1::GetEmergencyQueueResponse) -> Html {
    let facts = ui::Facts::default()
        .with(t!(context, "web-ward-way"), queue.incoming)
        .with(t!(context, "web-ward-arrived-last-hour"), queue.arrived_last_hour);

    ui::panel(html! {
        (facts)
        @if let Some(seconds) = queue.wait_seconds {
            @let duration = datetime::format_duration(seconds.div_ceil(60));
            b { (t!(context, "web-ward-queue-wait", duration, rate = queue.emergencies_per_hour)) }
        } @else {
            p { (t!(context, "web-ward-queue-no-rate")) }
        }
        @if queue.affects_ranking { small { (t!(context, "web-ward-queue-used")) } }
        @else { small { (t!(context, "web-ward-queue-unused")) } }
        @if queue.rule_unapproved { small { (t!(context, "pathway-queues-unapproved")) } }
    })
}
