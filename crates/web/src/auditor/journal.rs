//! The events of one person, booking, facility or staff member.

use super::{home, view};
use crate::components::staff::login_resource;
use crate::components::{card, datetime, events, page::Page};
use crate::limits::EVENTS_SHOWN;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::ui::{self, Button, Field};
use api::names::Name;
use api::v1;
use api::v1::search_events_request::Of;
use calendar::Zone;
use i18n::t;
use input::values;

pub async fn person(context: &RequestContext<'_>) -> PageResult {
    let Some(case) = Case::from_request(context) else {
        return home::render(context, Some(t!(context, "web-auditor-privacy-link-not-identify")))
            .await;
    };
    let person = case.person();
    let hint = t!(context, "web-auditor-person-mark", mark = card::short_id(&person));
    let page_size = EVENTS_SHOWN as i32;
    let page_token = context.fields.text("from").to_owned();
    let list = rpc!(context, Audit.who_saw(WhoSawRequest { person, page_size, page_token }))?;

    let card = view::event_card(context, &list.events, case.query(), &list.next_page_token).await?;
    let page = Page::new(t!(context, "web-auditor-person-title")).subtitle(hint);
    page.layout("worklist").render(context, card)
}

pub async fn booking_page(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    let mut entries = events::booking_history(context, id).await?;
    entries.reverse();

    let card = view::event_card(context, &entries, Fields::default(), "").await?;
    Page::new(&t!(context, "web-auditor-booking-id", id)).layout("worklist").render(context, card)
}

/// Lists a referral's events.
pub async fn referral_page(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    let mut entries = events::referral_history(context, &Name::Referral(id).to_string()).await?;
    entries.reverse();

    let card = view::event_card(context, &entries, Fields::default(), "").await?;
    Page::new(&t!(context, "web-desk-referral-id", id)).layout("worklist").render(context, card)
}

/// Lists the events at the facility in the `facility` field, or those by the author in the `author`
/// field. If neither field is set, lists the consent withdrawals.
pub async fn search(context: &RequestContext<'_>) -> PageResult {
    let fields = context.fields.only(&["facility", "author"]);
    let (title, subtitle, of) = match (fields.text("facility"), fields.text("author")) {
        ("", "") => {
            (t!(context, "web-auditor-withdrawn-consents").into(), None, Of::Withdrawals(true))
        }
        ("", author) => {
            let author = values::author(author).map_err(|_| PageError::NotFound)?;
            let names = events::fetch_names(context, [Some(author)]).await;
            let name = names.get(&login_resource(&author)).map(|name| name.text.clone());
            (events::login_label(context, author), name, Of::Staff(author))
        }
        (clues, _) => {
            let facility = context.facility(&Name::Facility(clues).to_string()).await?;
            (facility.display_name, Some(clues.to_owned()), Of::Facility(facility.name))
        }
    };
    let last = last_revision(context).await?;
    let page_size = EVENTS_SHOWN as i32;
    let page_token = context.fields.text("from").to_owned();
    let list = rpc!(
        context,
        Audit.search_events(SearchEventsRequest { of: Some(of), last, page_size, page_token })
    )?;
    let card =
        view::event_card(context, &list.events, fields.clone(), &list.next_page_token).await?;

    let label = t!(context, "web-auditor-until-mexico-city-time");
    let until = Field::input("datetime-local", "until", label).value(context.fields.text("until"));
    let inputs = maud::html! { (until) (Button::submit(t!(context, "web-auditor-apply"))) };
    let export = Button::link(t!(context, "web-auditor-only-accesses"), fields.to_url("accesses"));
    let card = card.aside(ui::optional(fields.iter().next().map(|_| export.quiet())));
    let page = Page::new(&title).subtitle(ui::optional(subtitle)).layout("worklist");
    page.actions(ui::filter_form("journal", &fields, inputs)).render(context, card)
}

/// Returns the newest revision to show. If the `until` form field has a time, this is the last
/// revision up to the end of that minute, found by binary search. Otherwise it is the value of the
/// `last` form field.
async fn last_revision(context: &RequestContext<'_>) -> Result<Option<u64>, PageError> {
    if !context.fields.has("until") {
        return Ok(context.fields.parsed("last"));
    }
    let until = values::time::parse_time(&context.fields.text("until").replace('T', " "))
        .and_then(|time| time.resolve_in(Zone::MEXICO_CITY))
        .map_err(|error| context.invalid_input(&error))?;
    let mut low = 0;
    let mut high = rpc!(context, Audit.get_head(GetHeadRequest {}))?.revision;
    while low < high {
        let middle = high - (high - low) / 2;
        let time = match rpc!(context, Audit.get_head(GetHeadRequest { revision: Some(middle) })) {
            Err(error) if error.reason() == Some(v1::ErrorReason::RevisionCompacted) => None,
            response => response?.head.and_then(|head| head.time),
        };
        let is_before = time.is_none_or(|time| datetime::moment(time) < until.plus_seconds(60));
        (low, high) = if is_before { (middle, high) } else { (low, middle - 1) };
    }
    Ok(Some(low))
}
