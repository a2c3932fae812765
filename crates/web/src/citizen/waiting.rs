//! The patient's waiting lists. A slot offered from a waiting list is held for the patient, and
//! appears on the home page like any other hold.

use super::{book, details, family, location};
use crate::components::booking::{self, waiting};
use crate::components::page::Page;
use crate::components::{hours, layout, places};
use crate::limits::PLACES_SHOWN;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::v1;
use i18n::t;
use maud::{Html, html};

/// Asks which list to join, and then which days and hours suit the patient.
pub async fn join_page(context: &RequestContext<'_>) -> PageResult {
    let service = context.fields.text("service");
    if service.is_empty() {
        return nearby_facilities(context).await;
    }

    let entry = waiting::fetch_entry(context, service, &context.caller.person).await?;
    let preferred = hours::preferred_hours(context.fields.parsed("part"));
    hours_form(context, &waiting::initial_values(entry, preferred), None).await
}

async fn hours_form(
    context: &RequestContext<'_>,
    values: &Fields,
    error: Option<PageError>,
) -> PageResult {
    let service: String = context.required_field("service")?;
    let facility = context.facility(&service).await?;

    let is_waiting = values.has("first_date");
    let label = if is_waiting { t!("web-ward-save") } else { t!("web-citizen-join-list") };
    let content = html! {
        (ui::optional(error.map(|it| Notice::error(it.message(context)))))
        (waiting::inputs(context, values))
        (ui::action_bar(Button::submit(context.translate(label)).main()))
    };
    Page::new(t!(context, "web-citizen-when-come"))
        .subtitle(hours::service_line(context, &facility, &service))
        .render(context, ui::form("wait", with("service", &service).with("join", 1), content))
}

/// Lists the nearest facilities of the user's institution that offer the service, whether or not
/// they have free slots.
async fn nearby_facilities(context: &RequestContext<'_>) -> PageResult {
    let need_label = context.need_label(Some(&context.form::<book::Answers>()?.need(context)?));
    let (state, all) = location::own_facilities_near(context).await?;

    let offers = |service: &&v1::Service| {
        service.status() == v1::ServiceStatus::Open
            && !service.intake.is_some_and(|intake| intake.order_required())
            && context.kind_label(service.kind) == need_label
    };
    let rows: Vec<_> = all
        .iter()
        .filter_map(|facility| {
            let service = &facility.services.iter().find(offers)?.name;
            let url = context.fields.only(&["part"]).with("service", service).to_url("wait");
            let join = Button::link(t!(context, "web-citizen-join-list"), url);
            Some(hours::facility_row(facility, false).end(join))
        })
        .take(PLACES_SHOWN as usize)
        .collect();
    let any_time = book::query(context).with("part", 0).with("before", "").to_url("book");

    let body = html! {
        @if rows.is_empty() {
            (Notice::warning(t!(context, "web-citizen-no-facility-institution",
                state = state.name)))
        } @else {
            p.soft { (t!(context, "web-citizen-when-slot-frees-up")) }
            (Card::new(&need_label).list(rows))
        }
        h2 { (t!(context, "web-citizen-other-ways")) }
        (Card::default().list([
            book::link(context, t!("web-citizen-search-near-another-town"), "near", ""),
            Item::link(t!(context, "web-citizen-search-time"), any_time),
            Item::link(t!(context, "web-citizen-book-another-appointment"), "book"),
        ]))
    };
    context.page(t!(context, "web-citizen-waiting-list-want-join"), body)
}

/// Lists the waiting lists that the user is on.
pub async fn own_lists_page(context: &RequestContext<'_>) -> PageResult {
    let mut cards = Vec::new();
    for name in super::fetch_own_permissions(context).await?.waiting_services {
        let entry = waiting::fetch_entry(context, &name, &context.caller.person).await?;
        let facility = context.facility(&name).await?;
        cards.extend(entry.map(|entry| card(context, &facility, &name, &entry)));
    }
    let details = details::fetch_own(context).await;

    let body = html! {
        @for card in &cards { (card) }
        @if cards.is_empty() {
            (ui::empty_state(Icon::Time, t!(context, "web-citizen-not-waiting-list"),
                Button::link(t!(context, "web-citizen-book-appointment-2"), "book").main()))
        } @else { (delivery_card(context, details.as_ref())) }
    };
    context.page(t!(context, "web-citizen-my-waiting-lists"), body)
}

fn card(context: &RequestContext, facility: &v1::Facility, name: &str, entry: &v1::Waiter) -> Card {
    let service = with("service", name);
    let suiting = Item::link(t!(context, "web-patient-wait-change"), service.to_url("wait"))
        .detail(waiting::describe(context, entry));
    let days = Item::link(t!(context, "web-citizen-see-free-days"), service.to_url("hours"));
    let nearby = book::nearby_search_fields(facility, name).map(|search| {
        Item::link(t!(context, "web-citizen-search-nearby-facilities"), search.to_url("book"))
    });

    Card::new(context.kind_label(places::service_kind(facility, name)))
        .aside(Tag::good(t!(context, "web-citizen-position", position = entry.position)))
        .body(html! {
            p { (facility.display_name) }
            @if let Some(hold) = &entry.offer {
                @let label = t!(context, "web-citizen-see-slot-available");
                (Button::link(label, booking::url(hold.id)).main())
            }
            @if let Some(last_date) = context.format_iso_day(&entry.last_date) {
                small { (t!(context, "web-citizen-we-offer-slots-up", last_date)) }
            }
            (call_hint(context, facility))
        })
        .list([suiting, days].into_iter().chain(nearby))
        .foot(Button::submit(t!(context, "web-citizen-leave-list")).post("wait", service))
}

/// Renders the suggestion to call a facility, if it has a telephone.
pub fn call_hint(context: &RequestContext<'_>, facility: &v1::Facility) -> Html {
    html! { @if !facility.telephone.is_empty() { small {
        (t!(context, "web-citizen-call-facility")) " " (ui::telephone(&facility.telephone))
    } } }
}

/// Tells the patient where an offered slot will be announced, or that no contact is stored.
fn delivery_card(context: &RequestContext<'_>, details: Option<&v1::PersonDetails>) -> Card {
    let has_contact = details::has_contact(details);
    Card::new(t!(context, "web-citizen-how-offer-arrives")).body(html! {
        p { (t!(context, "web-citizen-when-slot-frees-up")) }
        @if let Some(digits) = details.and_then(details::last_phone_digits) {
            p { (t!(context, "web-citizen-offer-by-phone", digits)) }
        }
        @if let Some(details) = details.filter(|details| !details.email.is_empty()) {
            p { (t!(context, "web-citizen-offer-by-email", email = details.email)) }
        }
        @if !has_contact { (Notice::warning(t!(context, "web-citizen-offer-no-contact"))) }
        @if family::is_page_available(context, "details") { a href="details" {
            @if has_contact { (t!(context, "web-citizen-change-contact")) }
            @else { (t!(context, "web-citizen-add-contact")) }
        } }
    })
}

/// Joins or leaves the waiting list of `service`.
pub async fn join_or_leave(context: &RequestContext<'_>) -> PageResult {
    match waiting::submit(context, context.caller.person.clone()).await {
        Ok(()) => layout::redirect("waiting"),
        Err(error) if error.is_retryable() || !context.fields.has("join") => Err(error),
        Err(error) => hours_form(context, &context.fields, Some(error)).await,
    }
}
