//! A page with a service's days that have free slots, and the free times of the selected day.

use super::book;
use crate::components::booking::{self, BookingView};
use crate::components::hours::{self, AFTERNOON_START_MINUTE, SlotQuery};
use crate::components::page::Page;
use crate::components::staff::practitioner_resource;
use crate::components::{datetime, places};
use crate::limits::{DAYS_SHOWN, SLOTS_FETCHED, TIMES_SHOWN};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Picker};
use api::v1;
use calendar::LocalDate;
use i18n::{Localize, t};
use maud::{Html, html};

struct FreeTimes {
    query: SlotQuery,
    facility: v1::Facility,
    /// The appointment that the user is rescheduling.
    moving: Option<BookingView>,
    days: v1::ListSlotsResponse,
    /// One slot for each start time of the selected day.
    slots: Vec<v1::Slot>,
    /// The doctors' names and staff numbers.
    doctors: Vec<(String, u32)>,
}

/// Shows the free days from `since`, and the times of `day`, which defaults to the first of them.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let mut query: SlotQuery = context.form()?;
    let facility = context.facility(&query.service).await?;
    let moving = BookingView::from_move_field(context).await?;
    if let Some(ended) = moving.as_ref().filter(|it| hours::has_ended(it)) {
        return hours::redirect_to_outcome(context, ended).await;
    }
    if places::requires_order(&facility, &query.service) && moving.is_none() {
        let body = html! {
            p { (t!(context, "web-citizen-order-how")) }
            (Card::default().list([hours::facility_row(&facility, false)]))
            (Button::link(t!(context, "web-citizen-book-another-appointment"), "book").main())
        };
        return context.page(t!(context, "web-citizen-order-required"), body);
    }

    let zone = &facility.time_zone;
    let mut days = query.fetch(context, zone, None, DAYS_SHOWN).await?;
    if next_day(&days).is_some_and(|next| query.day >= Some(next)) {
        query.since = query.day;
        days = query.fetch(context, zone, None, DAYS_SHOWN).await?;
    }
    query.day = query.day.or_else(|| LocalDate::parse(&days.days.first()?.date).ok());
    let mut slots = match query.day {
        None => Vec::new(),
        day => query.fetch(context, zone, day, SLOTS_FETCHED).await?.slots,
    };
    slots.dedup_by_key(|slot| slot.start_time);

    // A staff number means nothing to a patient, so doctors without a name are left out.
    let has_choice = days.practitioners.len() > 1 || query.by.is_some();
    let numbers = if has_choice { &days.practitioners[..] } else { &[] };
    let resource = |number: &u32| practitioner_resource(&query.service, *number);
    let names = context.fetch_staff_names(numbers.iter().map(resource).collect()).await;
    let named = |number| Some((names.get(&resource(number))?.text.clone(), *number));
    let mut doctors: Vec<_> = numbers.iter().filter_map(named).collect();
    doctors.sort();

    FreeTimes { query, facility, moving, days, slots, doctors }.render(context)
}

/// Returns the date at which the next page of days starts, if there is one.
fn next_day(page: &v1::ListSlotsResponse) -> Option<LocalDate> {
    let last = page.days.last().filter(|_| !page.next_page_token.is_empty())?;
    LocalDate::parse(&last.date).ok()?.plus_days(1)
}

impl FreeTimes {
    fn render(&self, context: &RequestContext<'_>) -> PageResult {
        let Self { query, facility, .. } = self;
        let kept = query.choice(context).with_some("part", query.part);
        let these_days = kept.clone().with_some("since", query.since);
        let chosen = self.doctors.iter().find(|(_, number)| query.by == Some(*number));
        let doctors = self
            .doctors
            .iter()
            .map(|(name, by)| Button::submit(name).value("by", by))
            .chain([Button::submit(t!(context, "web-citizen-any-doctor"))]);

        let body = html! {
            (query.notices(context))
            (hours::day_picker(context, &these_days, &self.days.days, query.day)?)
            p.row {
                @if query.since.is_some() {
                    a href=(kept.to_url("hours")) { (t!(context, "web-citizen-first-days")) }
                }
                @if let Some(next) = next_day(&self.days) {
                    @let url = kept.clone().with("since", next).to_url("hours");
                    a.end href=(url) { (t!(context, "web-citizen-more-days")) }
                }
            }
            @if !self.doctors.is_empty() || query.by.is_some() {
                @let label = chosen.map_or(t!(context, "web-citizen-choose-doctor"), |it| &it.0);
                (ui::disclosure("doctors", label, false,
                    Picker::Names.form("hours", &kept.clone().with("by", ""), doctors)))
            }
            @if let Some(day) = query.day { (self.times(context, day, these_days)?) }
            @else { (Notice::warning(t!(context, "web-no-slots-left"))) }
            (self.alternatives(context))
        };
        let back = query.moves.map_or_else(|| "book".to_owned(), booking::url);
        Page::new(t!(context, "web-citizen-choose-day-time"))
            .subtitle(hours::service_line(context, facility, &query.service))
            .back(back)
            .render(context, body)
    }

    fn times(
        &self,
        context: &RequestContext<'_>,
        day: LocalDate,
        these_days: Fields,
    ) -> Result<Html, PageError> {
        let unit = self.moving.as_ref().and_then(BookingView::home_facility);
        let zone = &unit.unwrap_or(&self.facility).time_zone;
        let start = |slot: &v1::Slot| slot.start_time.map(datetime::moment).required("start_time");

        let mut parts =
            [t!("web-citizen-morning"), t!("web-citizen-afternoon")].map(|it| (it, vec![]));
        for slot in self.slots.iter().take(TIMES_SHOWN) {
            let start = start(slot)?;
            let minute = datetime::zone(zone).to_local(start).time.second_of_day() / 60;
            let button = Button::submit(hours::slot_label(context, slot, zone)?);
            let (_, buttons) = &mut parts[usize::from(minute >= AFTERNOON_START_MINUTE)];
            buttons.push(button.value("start", start.micros()));
        }

        Ok(html! {
            h2 { (capitalize(&context.format_day(day))) " " small { (context.zone_label(zone)) } }
            @if self.slots.is_empty() { (Notice::warning(t!(context, "web-citizen-day-full"))) }
            @for (title, buttons) in parts { @if !buttons.is_empty() {
                h3.soft { (context.translate(title)) }
                (Picker::Hours.form("check", &self.query.choice(context), buttons))
            } }
            @if let Some(next) = self.slots.get(TIMES_SHOWN) {
                @let later = these_days.with("day", day).with("after", start(next)?.seconds());
                (Button::link(t!(context, "web-later"), later.to_url("hours")))
            }
        })
    }

    /// Renders what else a patient can do when no time suits them.
    fn alternatives(&self, context: &RequestContext<'_>) -> Html {
        let Self { query, facility, .. } = self;
        let mut links = Vec::new();
        let mut add = |icon: Icon, text, url| {
            links.push(Item::link(context.localize(text), url).lead(ui::disc(icon)));
        };

        if hours::preferred_hours(query.part).is_some() {
            add(Icon::Time, t!("web-citizen-search-time"), query.choice(context).to_url("hours"));
        }
        // Offer no search when moving a series, because a search can move only one appointment.
        let search = book::nearby_search_fields(facility, &query.service);
        if let Some(search) = search.filter(|_| !query.following.is_set()) {
            let search = search.with_some("move", query.moves);
            add(Icon::Pin, t!("web-citizen-search-nearby-facilities"), search.to_url("book"));
            if !search.has("remote") && query.moves.is_none() {
                let url = search.with("remote", 1).to_url("book");
                add(Icon::Video, t!("web-citizen-i-prefer-remote"), url);
            }
        }

        html! {
            h2 { (t!(context, "web-citizen-none-work")) }
            (Card::default().list(links))
            @if !query.ask.is_set() && !places::requires_order(facility, &query.service) {
                (Button::link(t!(context, "web-citizen-join-this-waiting-list"),
                    context.fields.only(&["service", "part"]).to_url("wait")))
            }
            (super::waiting::call_hint(context, facility))
        }
    }
}
