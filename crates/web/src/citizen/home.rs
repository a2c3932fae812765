//! The pages that the tabs open: the home page, all appointments, and the account's menu.

use super::family::{self, Relative};
use super::pending::{self, Matter};
use super::{Paging, appointment, details};
use crate::components::booking::{self, BookingView};
use crate::components::page::Page;
use crate::components::{datetime, hours};
use crate::limits::{PENDING_VISITS_SHOWN, VISITS_SHOWN};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, none_if_forbidden};
use crate::request::portal::ROOT;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::Order as _;
use api::v1::{self, CommitmentStatus as Status};
use i18n::{Message, t};
use maud::{Html, html};
use output::tables::labels;

/// One patient's part of the home page.
struct Overview {
    matters: Vec<Matter>,
    /// The first visit that needs nothing from the patient.
    next: Option<BookingView>,
    visit_count: usize,
}

impl Overview {
    async fn load(context: &RequestContext<'_>, lacks_contact: bool) -> Result<Self, PageError> {
        let permissions = super::fetch_own_permissions(context).await?;
        let others = pending::fetch(context, &permissions, lacks_contact).await;
        let visits = visits_by_date(context, permissions.commitments).await?;

        let mut matters: Vec<_> =
            visits.iter().filter_map(|it| Matter::of_visit(context, it)).collect();
        matters.order_by_key(Matter::urgency);
        matters.truncate(PENDING_VISITS_SHOWN);
        matters.extend(others);

        let visit_count = visits.len();
        let next = visits.into_iter().find(|visit| Matter::of_visit(context, visit).is_none());
        Ok(Self { matters, next, visit_count })
    }
}

/// Sorts visits by date. Those that ended over an hour ago without an outcome come last.
async fn visits_by_date(
    context: &RequestContext<'_>,
    mut all: Vec<v1::Commitment>,
) -> Result<Vec<BookingView>, PageError> {
    all.order_by_key(|entry| {
        let late_limit = entry.slot_end_time.map(|end| datetime::moment(end).plus_seconds(3_600));
        (late_limit.is_some_and(|it| it < context.now), entry.slot_start_time.map(datetime::moment))
    });
    BookingView::group_into_visits(context, all).await
}

const fn title(context: &RequestContext<'_>) -> Message {
    match context.acting_for {
        None => t!("web-citizen-my-appointments"),
        Some(_) => t!("web-citizen-appointments"),
    }
}

/// Shows the home page of the user, or of the person whom they act for.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let is_own = context.acting_for.is_none();
    let details = if is_own { details::fetch_own(context).await } else { None };
    let own = Overview::load(context, is_own && !details::has_contact(details.as_ref())).await?;

    let mut family = Vec::new();
    for relative in Relative::fetch_all(context, &context.caller.represents).await? {
        // The representation may have ended since the user was authenticated.
        let overview = none_if_forbidden(Overview::load(&relative.context, false).await)?;
        family.extend(overview.map(|overview| (relative, overview)));
    }

    let mut referrals = rpc_list!(
        context,
        Referrals.list_referrals(ListReferralsRequest { without_people: true }).referrals
    );
    referrals.retain(|entry| entry.stage() < v1::ReferralStage::Accepted);

    let name = details.as_ref().and_then(|own| own.full_name.split_whitespace().next());
    render(context, name, &own, &family, &referrals)
}

fn render(
    context: &RequestContext<'_>,
    name: Option<&str>,
    own: &Overview,
    family: &[(Relative<'_>, Overview)],
    referrals: &[v1::Referral],
) -> PageResult {
    let mut matters: Vec<_> = own.matters.iter().map(|matter| (matter, None)).collect();
    for (relative, overview) in family {
        matters.extend(overview.matters.iter().map(|matter| (matter, Some(relative))));
    }
    matters.order_by_key(|(matter, _)| matter.urgency());

    let rows = matters.iter().map(|(matter, relative)| matter.row(context, *relative));
    let searches = referrals.iter().map(|entry| {
        let stage = context.cell_title(labels::referral_stage(entry.stage));
        Item::new(t!(context, "web-citizen-we-looking-place"))
            .meta(&[&context.need_label(entry.need.as_ref()), &stage])
    });
    let relatives = family.iter().map(|(relative, overview)| relative_row(relative, overview));
    let add = Button::link(t!(context, "web-citizen-add-relative"), "family").quiet();
    let care = [
        (Icon::Pill, t!("web-care-medicines"), "medicines"),
        (Icon::Flask, t!("web-care-studies"), "studies"),
        (Icon::Document, t!("web-care-documents"), "documents"),
    ];

    // The name stays out of the title, which browsers keep in their history.
    let title = context.translate(title(context));
    let body = html! {
        h1 { (name.map_or(title.into(), |name| t!(context, "web-citizen-hello", name))) }
        (limited_account_notice(context))
        @if !matters.is_empty() || !referrals.is_empty() {
            (Card::new(t!(context, "web-citizen-pending")).id("pending").list(rows.chain(searches)))
        }
        @if let Some(visit) = &own.next { (next_visit(context, visit)) }
        (book_button(context, own.visit_count))
        @if own.visit_count > 1 {
            a.n href="visits" { (t!(context, "web-citizen-all-visits", count = own.visit_count)) }
        }
        @if !family.is_empty() {
            (Card::new(t!(context, "web-citizen-my-family")).id("family").aside(add)
                .list(relatives))
        }
        (Button::link(t!(context, "web-citizen-emergency-rooms"), format!("{ROOT}emergency"))
            .icon(Icon::Pin))
        (menu(context, &care))
    };
    Page::new(title).own_heading().render(context, body)
}

fn limited_account_notice(context: &RequestContext<'_>) -> Html {
    let advice =
        context.caller.code_sign_in_enabled.then(|| t!(context, "web-citizen-phone-limited"));
    html! { @if !context.caller.verified && context.acting_for.is_none() {
        (Notice::warning(t!(context, "web-citizen-account-limited")).advice(ui::optional(advice)))
    } }
}

fn book_button(context: &RequestContext<'_>, visit_count: usize) -> Html {
    let button = Button::link(t!(context, "web-citizen-book-appointment-2"), "book");
    let empty = ui::empty_state(Icon::Calendar, t!(context, "web-citizen-no-appointments"), "");
    html! {
        @if visit_count == 0 { (Card::default().part(empty)) }
        (ui::action_bar(button.icon(Icon::Plus).main()))
    }
}

fn next_visit(context: &RequestContext<'_>, visit: &BookingView) -> Card {
    let entry = &visit.commitment;
    let zone = visit.zone();
    let Some(start) = entry.slot_start_time.filter(|_| entry.status() != Status::Held) else {
        return Card::default().list([visit_row(context, visit)]);
    };

    let date = hours::local_date(start, zone);
    let today = datetime::zone(zone).to_local(context.now).date;
    let wait = date.day_number().0.checked_sub(today.day_number().0).map(|days| match days {
        0 => Tag::good(t!(context, "web-citizen-today")),
        1 => Tag::good(t!(context, "web-citizen-tomorrow")),
        _ => Tag::good(t!(context, "web-citizen-in-days", days)),
    });

    let card = Card::new(t!(context, "web-citizen-next-visit")).id("next");
    card.aside(ui::optional(wait.map(|tag| tag.icon(Icon::Time)))).body(html! {
        div.row {
            (ui::optional(hours::date_tile(context, date)))
            div.grow {
                p.big { (datetime::format_hour(start, zone)) }
                @if visit.is_from_home() { small { (capitalize(&context.zone_label(zone))) } }
                b { (context.kind_label(visit.kind())) }
                small { (visit.destination().display_name) }
                @if let Some(practitioner) = &visit.practitioner { small { (practitioner.text) } }
            }
        }
        div.cols {
            (Button::link(t!(context, "web-booking-view-appointment"), booking::url(entry.id)))
            @if entry.status() == Status::Booked { (appointment::change_button(context, entry)) }
        }
    })
}

fn visit_label(context: &RequestContext<'_>, visit: &BookingView) -> String {
    match visit.commitment.slot_start_time {
        Some(start) => capitalize(&context.date_time(start, visit.zone())),
        None => visit.title(context),
    }
}

fn visit_row(context: &RequestContext<'_>, visit: &BookingView) -> Item {
    if let Some(matter) = Matter::of_visit(context, visit) {
        return matter.row(context, None);
    }

    Item::link(visit_label(context, visit), booking::url(visit.commitment.id)).detail(html! {
        @if visit.is_from_home() { small { (capitalize(&context.zone_label(visit.zone()))) } }
        p { (context.kind_label(visit.kind())) }
        small { (visit.destination().display_name) }
        @if visit.commitment.status() == Status::Held {
            (Tag::pending(t!(context, "web-booking-hospital-yet-accept")))
        }
    })
}

fn relative_row(relative: &Relative<'_>, overview: &Overview) -> Item {
    let context = &relative.context;
    let next = overview.next.as_ref().map(|visit| visit_label(context, visit));
    let book = html! { (t!(context, "web-citizen-book")) span.sr { ": " (relative.label()) } };

    Item::new(html! { a href=(relative.url("")) { (relative.label()) } })
        .lead(relative.name.as_deref().map_or_else(|| ui::disc(Icon::User), ui::initials))
        .detail(html! { small { (relative.description()) } small { (ui::optional(next)) } })
        .end(Button::link(book, relative.url("book")).quiet())
}

/// Lists all of the patient's appointments.
pub async fn visits(context: &RequestContext<'_>) -> PageResult {
    let commitments = super::fetch_own_permissions(context).await?.commitments;
    let all = visits_by_date(context, commitments).await?;
    let (shown, more) = context.form::<Paging>()?.split(context, &all, VISITS_SHOWN);

    let links = [
        (Icon::Time, t!("web-citizen-my-waiting-lists"), "waiting"),
        (Icon::Calendar, t!("web-appointments-calendar"), "subscription"),
    ];
    let body = html! {
        (limited_account_notice(context))
        (Card::default().id("visits").list(shown.iter().map(|visit| visit_row(context, visit))))
        (more)
        (book_button(context, all.len()))
        (menu(context, &links))
    };
    context.page(context.translate(title(context)), body)
}

/// Lists the pages about the patient's details and privacy.
pub async fn account(context: &RequestContext<'_>) -> PageResult {
    let links = [
        (Icon::User, details::title(context), "details"),
        (Icon::People, t!("web-citizen-my-family"), "family"),
        (Icon::Shield, t!("web-citizen-consents"), "permissions"),
        (Icon::Find, t!("web-citizen-accessed-data"), "seen"),
        (Icon::Phone, t!("web-citizen-devices"), "devices"),
        (Icon::Document, t!("web-verify-receipt"), "verify"),
    ];
    let body = html! { (limited_account_notice(context)) (menu(context, &links)) };
    context.page(t!(context, "web-citizen-menu-account"), body)
}

fn menu(context: &RequestContext<'_>, links: &[(Icon, Message, &str)]) -> Card {
    let available = links.iter().filter(|(.., page)| family::is_page_available(context, page));
    Card::default().list(available.map(|&(icon, label, page)| {
        Item::link(context.translate(label), page).lead(ui::disc(icon))
    }))
}
