//! The search for another destination, and the redirect to it.

use crate::components::{datetime, layout, pathway};
use crate::limits::ROWS_MAX;
use crate::referrals::assignment::case_url;
use crate::referrals::page::ReferralView;
use crate::referrals::{self, ward_fit};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::v1;
use i18n::t;
use maud::html;

/// Lists the wards that could take the patient now.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render_or_show_case(context, None).await
}

/// Books the chosen ward in place of the current one.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    let ward: String = context.required_field("ward")?;

    match referrals::redirect(context, id, &ward).await {
        Ok(_) => layout::redirect(&case_url(id)),
        Err(error) if error.is_retryable() => Err(error),
        Err(error) => render_or_show_case(context, Some(&error)).await,
    }
}

/// If a colleague has taken the case over, opens it on the console, which names them.
async fn render_or_show_case(
    context: &RequestContext<'_>,
    failure: Option<&PageError>,
) -> PageResult {
    match Box::pin(render(context, failure)).await {
        Err(error) if error.reason() == Some(v1::ErrorReason::NotYours) => {
            layout::redirect(&case_url(context.required_field("id")?))
        }
        page => page,
    }
}

async fn render(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let view = ReferralView::from_id_field(context).await?;
    let name = view.item.name.clone();
    let found = rpc!(context, Regulation.search_destinations(SearchDestinationsRequest { name }))?;
    let rows = found.destinations.iter().take(ROWS_MAX).enumerate();
    let rows = rows.map(|(index, it)| row(context, &view.item, it, index == 0));

    let title = t!(context, "web-regulation-redirect");
    let again = with("id", view.item.id).to_url("regulation-redirect");
    let again = Button::link(t!(context, "web-regulation-search-again"), again).icon(Icon::Find);
    let mut card = Card::new(title).aside(again.quiet());
    if view.is_due() {
        let name = &view.directory.get(view.receiver()).display_name;
        let is_at_door =
            view.item.journey.is_some_and(|it| it.state() == v1::journey::State::AtDoor);
        card = card.body(html! {
            @if is_at_door { (Notice::error(t!(context, "web-regulation-redirect-at-door", name))) }
            p { (t!(context, "web-regulation-redirect-effect", name)) }
        });
    }
    card = card.list(rows.collect::<Result<Vec<_>, _>>()?);
    if found.destinations.is_empty() {
        let advice = t!(context, "web-regulation-no-destinations-advice");
        card = card.part(ui::empty_state(
            Icon::Bed,
            t!(context, "web-regulation-no-destinations"),
            advice,
        ));
    }

    let body = html! {
        @if failure.and_then(PageError::reason) == Some(v1::ErrorReason::ReferralMoved) {
            (referrals::changed_notice(context))
        } @else if let Some(error) = failure {
            (Notice::error(error.message(context)))
        }
        (card)
    };
    view.form_page(context, title, body)
}

fn row(
    context: &RequestContext<'_>,
    referral: &v1::Referral,
    destination: &v1::Destination,
    is_first: bool,
) -> Result<Item, PageError> {
    let facility = destination.facility.as_ref().required("facility")?;
    let need = referral.need.as_ref().required("need")?;
    let warnings = [
        (destination.over_capacity, t!("web-regulation-warning-over-capacity")),
        (destination.declined, t!("web-regulation-warning-declined")),
        (destination.saturated, t!("web-regulation-warning-saturated")),
        (destination.capability_unknown, t!("web-regulation-warning-capability")),
        (destination.outdated, t!("web-regulation-warning-outdated")),
    ];
    let chips = html! { div.chips {
        @if let Some(treatment) = &destination.treatment {
            (pathway::treatment_tag(context, treatment))
        }
        @for (_, text) in warnings.into_iter().filter(|(applies, _)| *applies) {
            (Tag::warning(context.translate(text)))
        }
        @for text in ward_fit::drawbacks(context, need, destination.kind, destination.fit()) {
            (Tag::warning(text))
        }
    } };

    let duration = datetime::format_duration(destination.travel_seconds.div_ceil(60));
    let fields = referrals::redirect_fields(referral, &destination.ward)
        .with_some("tier", destination.treatment.as_ref().map(|it| it.tier))
        .with_some("overcapacity", destination.over_capacity.then_some(1));
    let label = html! {
        (t!(context, "web-regulation-send-here")) span.sr { " " (facility.display_name) }
    };

    Ok(Item::new(&facility.display_name)
        .selected(is_first)
        .meta(&[
            &t!(context, "web-regulation-from-origin", duration),
            &context.kind_label(destination.kind),
            &t!(context, "web-operator-free-count", count = destination.free_beds),
            &ui::telephone(&facility.telephone),
        ])
        .detail(chips)
        .end(Button::submit(label).main_if(is_first).post("regulation-redirect", fields)))
}
