//! The desk's home page: one list of its open referrals, the most urgent first.

use super::{Worklist, Worklists, deadline, render_page, sidebar};
use crate::components::page::Page;
use crate::components::patients::{PatientsByCase, reason_start};
use crate::components::recovery::{self, Part};
use crate::components::tabs::BOARD_URL;
use crate::components::{booking, card, live};
use crate::desk::summary::has_age_mismatch;
use crate::desk::{case, outcome, referral, reservation};
use crate::limits::ROWS_MAX;
use crate::patient::duplicates;
use crate::referrals;
use crate::request::calls::FacilityDirectory;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Icon, Item, NextStep, Notice, Tag};
use api::names::NameField;
use api::v1::{self, ReferralStage as Stage};
use i18n::t;
use ledger::model::Moment;
use maud::{Html, ToHtml, html};
use output::tables::labels;

/// Renders the home page.
pub async fn home(context: &RequestContext<'_>) -> PageResult {
    render_home(context, Html::default()).await
}

/// Renders the home page with the reason why a patient or case was not opened.
pub async fn home_with_error(context: &RequestContext<'_>, failure: &PageError) -> PageResult {
    render_home(context, Notice::error(failure.message(context)).to_html()).await
}

/// Renders the home page: the search results in `found`, followed by the worklists.
pub async fn render_home(context: &RequestContext<'_>, found: Html) -> PageResult {
    let facility = context.own_facility().await?;
    let lists = Box::pin(Worklists::fetch(context)).await?;
    let follow_ups = referrals::worklist::render_links(context).await;
    let demo_person = card::demo_person(context).await;
    let (restored, _) = Box::pin(recovery::render(context, Part::Referrals)).await;
    let requests = Box::pin(duplicates::requests::render_alert(context)).await;
    let cases = Case::all(context);
    let filter =
        Worklist::ALL.into_iter().find(|it| it.definition().0 == context.fields.text("list"));
    let [pending, arrived] = select(&lists, filter);
    let shown = || pending.iter().take(ROWS_MAX).chain(arrived.iter().take(ROWS_MAX));
    let owners = shown().map(|entry| &entry.owner_facility);
    let wards = shown().filter_map(|it| Some(&it.acknowledgement.as_ref()?.ward));
    let directory = context.fetch_directory(owners.chain(wards).collect()).await?;
    let made: Vec<_> = cases.iter().filter_map(created_item_name).collect();
    let items = shown().map(|entry| &entry.name).chain(&made);
    let patients = context.fetch_patients(items.collect()).await;
    let home = Home { lists, filter, cases, patients, directory, zone: facility.time_zone };

    let need = context.fields.only(&["need"]);
    let start = NextStep {
        turn: "",
        title: t!(context, "web-desk-new-patient"),
        detail: html! { (t!(context, "web-desk-identify-hint")) },
        action: html! {
            (Button::submit(t!(context, "web-desk-unidentified-patient")).icon(Icon::Plus)
                .main_if(ui::is_empty(&found)).post(HOME, need.clone().with("unknown", 1)))
            @if let Some(person) = demo_person {
                (Button::submit(t!(context, "web-demo-patient"))
                    .post(HOME, need.with("card", person)))
            }
        },
    };
    let body = html! {
        (found) (outcome::warnings(context)) (start) (restored) (follow_ups) (requests)
        (home.render(context)) (sidebar(context, Some(&home.lists)))
    };
    // Only this page stays live in a hidden tab: a clerk may have more cases open than a browser
    // has connections.
    let sound = html! { div data-background { (live::sound_button(context)) } };
    let page = Page::new(&facility.display_name).wide().live("live").actions(sound);
    render_page(context, Some(&home.lists), page.header(card::search_box(context, true)), "", body)
}

/// Returns the referrals of the chosen list, or of all: those that are pending, and those whose
/// patients have arrived.
fn select(lists: &Worklists, filter: Option<Worklist>) -> [Vec<&v1::Referral>; 2] {
    let all = lists.referrals.iter().filter(|it| filter.is_none_or(|list| list.contains(it)));
    all.partition(|it| Worklist::of(it) != Worklist::Arrived).into()
}

struct Home {
    lists: Worklists,
    /// The only list to show, if the clerk chose one.
    filter: Option<Worklist>,
    /// The patients that this clerk attended in this browser.
    cases: Vec<Case>,
    patients: PatientsByCase,
    directory: FacilityDirectory,
    zone: String,
}

impl Home {
    fn render(&self, context: &RequestContext<'_>) -> Html {
        let tools = [
            (t!(context, "incident-all"), "incidents", Icon::Warning),
            (t!(context, "web-care-all"), "medicines", Icon::Pill),
            (t!(context, "web-desk-countersign-withdraw"), "permit", Icon::Shield),
            (t!(context, "web-downtime-sheet"), "downtime", Icon::Offline),
        ]
        .map(|(label, page, icon)| Item::link(label, page).lead(icon));
        let recent = self.cases.iter().map(|case| self.case_row(context, case));

        html! { div.split {
            div.column id="lists" data-live { (self.render_lists(context)) }
            div.column {
                (Card::default().list(tools))
                (list_card("recent", t!(context, "web-desk-served-computer"), recent))
            }
        } }
    }

    fn render_lists(&self, context: &RequestContext<'_>) -> Html {
        let Self { lists, filter, .. } = self;
        let is_shown = |list| filter.is_none_or(|chosen| chosen == list);
        let title = |list: Worklist| context.translate(list.definition().2);
        let row = |item: &v1::Referral| self.referral_row(context, item);

        let [pending, arrived] = select(lists, *filter);
        let beds = lists.beds.iter().filter(|_| is_shown(Worklist::Alerts));
        let pending = beds.map(|bed| bed_row(context, bed)).chain(pending.into_iter().map(row));
        let unjustified = lists.unjustified.iter().filter(|_| is_shown(Worklist::Justifications));
        let cards = html! {
            (list_card("pending", filter.map_or(t!(context, "web-desk-open-referrals"), title),
                pending))
            (list_card("justify", title(Worklist::Justifications),
                unjustified.map(|it| self.justification_row(context, it))))
            (list_card("arrived", title(Worklist::Arrived), arrived.into_iter().map(row)))
        };

        let all = Button::link(t!(context, "web-desk-all-pending"), format!("{HOME}{BOARD_URL}"));
        let empty = match filter {
            Some(_) => t!(context, "web-desk-list-empty"),
            None => t!(context, "web-desk-no-referrals"),
        };
        html! {
            (cards)
            @if ui::is_empty(&cards) { (ui::panel(ui::empty_state(Icon::Ok, empty, ""))) }
            @if filter.is_some() { p { (all) } }
        }
    }

    fn justification_row(&self, context: &RequestContext<'_>, entry: &v1::Justification) -> Html {
        let booking = Some(entry.commitment_id);
        let item = self.lists.referrals.iter().find(|it| it.commitment.number() == booking);
        let referral = item.map_or("", |item| &item.name);
        reservation::justification_row(context, entry, referral, &self.zone).to_html()
    }

    fn referral_row(&self, context: &RequestContext<'_>, item: &v1::Referral) -> Item {
        let url = referral::url(item.id);
        let case = self.cases.iter().find(|case| case.0.text("made") == url);
        let name = self
            .patients
            .name(&item.name)
            .or(case.map(|case| case.0.text("mark")))
            .map(|name| format!("{name}, "));
        let ward = item.acknowledgement.as_ref().map(|it| self.directory.get(&it.ward));
        // The status names the facility that must act next, unless it is the desk's own.
        let is_own_turn = item.owner_facility == context.caller.facility;
        let ward = ward.filter(|it| is_own_turn || it.name != item.owner_facility);
        let summary = self.patients.summary(&item.name);
        let age = ui::optional(summary.map(|it| context.age_and_sex(it)));
        let reason = ui::optional(summary.map(|it| reason_start(&it.reason)));
        let waited = ui::optional(item.request_time.map(|time| context.render_age(time)));
        let due = deadline(item).filter(|_| item.stage() < Stage::Arrived && item.alert == 0);
        let due = due.map(|time| context.deadline(time, &item.time_zone).clock);

        let status = html! { p.chips {
            (ui::triage(context, item.urgency))
            (referral::status(context, item, &self.directory))
            @if Worklist::of(item) == Worklist::Overdue {
                (Tag::warning(t!(context, "web-desk-overdue-2")))
            }
            @if item.question_open { (Tag::pending(t!(context, "web-referral-questions"))) }
            @if let Some(time) = item.announced_time.filter(|_| item.stage() < Stage::Arrived) {
                @let time = context.format_short_time(time, &item.time_zone);
                (Tag::plain(t!(context, "web-desk-expected-arrival", time)))
            }
            @if let Some(ward) = ward {
                (ui::meta(&[&ward.display_name, &ui::telephone(&ward.telephone)]))
            }
            @if has_age_mismatch(item, &self.patients, &self.directory) {
                (Tag::warning(t!(context, "web-desk-age-mismatch-request")))
            }
        } };
        Item::new(html! { a href=(url) { (ui::optional(name)) (referral::number(context, item)) } })
            .meta(&[&context.need_label(item.need.as_ref()), &age, &reason])
            .detail(status)
            .status(
                html! { p.end.right { small.b { (ui::optional(due)) } " " small { (waited) } } },
            )
    }

    fn case_row(&self, context: &RequestContext<'_>, case: &Case) -> Item {
        let opened = case.0.parsed("opened").map(Moment::from_seconds);
        let age = opened.and_then(api::time::timestamp).map(|time| context.render_age(time));
        let name = created_item_name(case).and_then(|item| self.patients.name(&item));
        let url = case::created_item_url(case).unwrap_or_else(|| case.url());

        Item::link(name.unwrap_or(case.0.text("mark")), url)
            .meta(&[&ui::optional(age), &case.0.text("need")])
    }
}

/// Renders a list, unless it is empty.
fn list_card(anchor: &str, title: &str, rows: impl IntoIterator<Item = impl ToHtml>) -> Html {
    let rows: Vec<_> = rows.into_iter().collect();
    let card = Card::new(title).id(&format!("list-{anchor}"));

    html! { @if !rows.is_empty() { (card.counted_list(rows.iter())) } }
}

fn bed_row(context: &RequestContext<'_>, bed: &v1::Commitment) -> Item {
    Item::link(t!(context, "web-desk-booking-id", id = bed.id), booking::url(bed.id))
        .end(Tag::warning(context.cell_title(labels::bed_alert(bed.alert))))
}

/// Returns the name of the booking or referral that a case created.
fn created_item_name(case: &Case) -> Option<String> {
    case::created_item(case).map(|name| name.to_string())
}
