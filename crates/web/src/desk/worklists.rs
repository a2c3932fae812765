//! The desk's worklists: in full on the home page, and as counts beside the other pages.

use super::summary::has_age_mismatch;
use super::{case, outcome, referral, reservation, ward_call};
use crate::components::page::Page;
use crate::components::patients::PatientsByCase;
use crate::components::recovery::{self, Part};
use crate::components::tabs::BOARD_URL;
use crate::components::{booking, card};
use crate::limits::ROWS_MAX;
use crate::patient::duplicates;
use crate::referrals;
use crate::request::calls::FacilityDirectory;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Icon, Item, NextStep, Notice, TabLink, Tag};
use api::Order as _;
use api::names::NameField;
use api::v1::{self, ReferralStage as Stage};
use i18n::{Message, t};
use ledger::model::Moment;
use maud::{Markup, Render, html};
use output::tables::labels;

/// A list of a desk's pending work, in order of urgency.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Worklist {
    Alerts,
    Telephone,
    Overdue,
    Questions,
    Triage,
    Searching,
    Transfers,
    Arrived,
    Justifications,
}

impl Worklist {
    const ALL: [Self; 9] = [
        Self::Alerts,
        Self::Telephone,
        Self::Overdue,
        Self::Questions,
        Self::Triage,
        Self::Searching,
        Self::Transfers,
        Self::Arrived,
        Self::Justifications,
    ];

    fn of(referral: &v1::Referral) -> Self {
        match referral.stage() {
            _ if referral.alert != 0 => Self::Alerts,
            _ if ward_call::is_due(referral) => Self::Telephone,
            _ if referral.escalate_time.is_some() => Self::Overdue,
            _ if referral.question_open => Self::Questions,
            Stage::Requested => Self::Triage,
            Stage::Searching | Stage::Offered => Self::Searching,
            Stage::Accepted | Stage::TransportArranged | Stage::Departed => Self::Transfers,
            _ => Self::Arrived,
        }
    }

    /// Returns the list's anchor, icon and title.
    fn definition(self) -> (&'static str, Icon, Message) {
        match self {
            Self::Alerts => ("alerts", Icon::Warning, t!("web-desk-check-destination")),
            Self::Telephone => ("telephone", Icon::Phone, t!("web-desk-telephone-ward")),
            Self::Overdue => ("overdue", Icon::Time, t!("web-desk-overdue-2")),
            Self::Questions => ("questions", Icon::Document, t!("web-referral-questions")),
            Self::Triage => ("triage", Icon::People, t!("web-desk-waiting-triage")),
            Self::Searching => ("searching", Icon::Find, t!("web-desk-searching-place")),
            Self::Transfers => {
                ("transfers", Icon::Ambulance, t!("web-desk-awaiting-transfer-transit"))
            }
            Self::Arrived => ("arrived", Icon::Ok, t!("web-desk-arrived")),
            Self::Justifications => ("justify", Icon::Shield, t!("web-desk-emergencies-justify")),
        }
    }

    const fn is_urgent(self) -> bool {
        matches!(self, Self::Alerts | Self::Telephone | Self::Overdue)
    }
}

/// The facility's open referrals, oldest first, and the clerk's pending justifications.
struct Worklists {
    referrals: Vec<v1::Referral>,
    /// The beds with an alert and no referral, which join [`Worklist::Alerts`].
    beds: Vec<v1::Commitment>,
    unjustified: Vec<v1::Justification>,
}

impl Worklists {
    async fn fetch(context: &RequestContext<'_>) -> Result<Self, PageError> {
        // List the referrals of the facility's whole state, because a citizen's self-referral has
        // no referring facility and is shown at every desk in its state.
        let facility = context.own_facility().await?.name;
        let state = facility.state_code().required("name")?;
        let mut all = rpc_list!(
            context,
            Referrals
                .list_referrals(ListReferralsRequest {
                    state: state.to_owned(),
                    without_people: true
                })
                .referrals
        );
        all.retain(|entry| entry.origin.is_empty() || entry.origin == facility);
        all.order_by_key(|entry| entry.request_time.map(|time| (time.seconds, time.nanos)));
        let unjustified = rpc_list!(
            context,
            Policies.list_justifications(ListJustificationsRequest {}).justifications
        );
        let beds = rpc_list!(
            context,
            Bookings
                .list_bookings(ListBookingsRequest {
                    parent: facility.clone(),
                    outgoing_alerts: true
                })
                .commitments
        );
        Ok(Self { referrals: all, beds, unjustified })
    }

    fn referrals_in(&self, list: Worklist) -> impl Iterator<Item = &v1::Referral> {
        self.referrals.iter().filter(move |referral| Worklist::of(referral) == list)
    }

    fn visible_referrals(&self) -> impl Iterator<Item = &v1::Referral> {
        Worklist::ALL.into_iter().flat_map(|list| self.referrals_in(list).take(ROWS_MAX))
    }

    fn count(&self, list: Worklist) -> usize {
        match list {
            Worklist::Alerts => self.beds.len() + self.referrals_in(list).count(),
            Worklist::Justifications => self.unjustified.len(),
            _ => self.referrals_in(list).count(),
        }
    }

    /// Shows the number of destinations to check in the browser's tab.
    fn alert<'a>(&self, context: &RequestContext<'_>, page: Page<'a>) -> Page<'a> {
        let text = t!(context, "web-desk-check-destination");
        match self.count(Worklist::Alerts) {
            0 => page,
            count => page.tab_alert(&format!("({count}) {text}")),
        }
    }
}

/// Renders the size of each list, or a question mark if the lists could not be read.
fn sidebar(context: &RequestContext<'_>, lists: Option<&Worklists>) -> Markup {
    let title = t!(context, "web-desk-pending-work");
    let link = |list: Worklist| {
        let (anchor, icon, label) = list.definition();
        let url = format!("{}{BOARD_URL}#list-{anchor}", context.home_path());
        let link = TabLink::new(context.translate(label), url, false).icon(icon);
        match lists.map(|lists| lists.count(list)) {
            Some(count) => link.count(count, count > 0 && list.is_urgent()),
            None => link.count("?", list.is_urgent()),
        }
    };

    html! { nav.card.side.screen id="counts" data-live aria-label=(title) {
        small { (title) }
        @for list in Worklist::ALL { (link(list)) }
    } }
}

async fn fetch_optional(context: &RequestContext<'_>) -> Option<Worklists> {
    context.optional(t!("web-unavailable-worklists"), Box::pin(Worklists::fetch(context)).await)
}

/// Renders a page with a sidebar of the worklists.
pub async fn page_with_sidebar(
    context: &RequestContext<'_>,
    mut page: Page<'_>,
    body: Markup,
) -> PageResult {
    let lists = fetch_optional(context).await;
    if let Some(lists) = &lists {
        page = lists.alert(context, page);
    }
    page.render(context, html! { (body) (sidebar(context, lists.as_ref())) })
}

/// Adds the worklists' alerts to the tab of a page that has no sidebar.
pub async fn with_tab_alert<'a>(context: &RequestContext<'_>, page: Page<'a>) -> Page<'a> {
    match fetch_optional(context).await {
        Some(lists) => lists.alert(context, page),
        None => page,
    }
}

/// Renders the home page.
pub async fn home(context: &RequestContext<'_>) -> PageResult {
    render_home(context, Markup::default()).await
}

/// Renders the home page with the reason why a patient or case was not opened.
pub async fn home_with_error(context: &RequestContext<'_>, failure: &PageError) -> PageResult {
    render_home(context, Notice::error(failure.message(context)).render()).await
}

/// Renders the home page: the search results in `found`, followed by the worklists.
pub async fn render_home(context: &RequestContext<'_>, found: Markup) -> PageResult {
    let facility = context.own_facility().await?;
    let lists = Box::pin(Worklists::fetch(context)).await?;
    let follow_ups = referrals::worklist::render_links(context).await;
    let demo_person = card::demo_person(context).await;
    let (restored, _) = Box::pin(recovery::render(context, Part::Referrals)).await;
    let requests = Box::pin(duplicates::requests::render_alert(context)).await;
    let cases = Case::all(context);
    let owners = lists.visible_referrals().map(|entry| &entry.owner_facility);
    let wards = lists.visible_referrals().filter_map(|it| Some(&it.acknowledgement.as_ref()?.ward));
    let directory = context.fetch_directory(owners.chain(wards).collect()).await?;
    let made: Vec<_> = cases.iter().filter_map(created_item_name).collect();
    let items = lists.visible_referrals().map(|entry| &entry.name).chain(&made);
    let patients = context.fetch_patients(items.collect()).await;
    let home = Home { lists, cases, patients, directory, zone: facility.time_zone };

    let need = context.fields.only(&["need"]);
    let start = NextStep {
        turn: "",
        title: t!(context, "web-desk-new-patient"),
        detail: html! { (t!(context, "web-desk-identify-hint")) },
        action: html! {
            (Button::submit(t!(context, "web-desk-unidentified-patient")).icon(Icon::Plus)
                .main_if(found.0.is_empty()).post(HOME, need.clone().with("unknown", 1)))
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
    let page = Page::new(&facility.display_name).wide().live("live");
    home.lists.alert(context, page.header(card::search_box(context, true))).render(context, body)
}

struct Home {
    lists: Worklists,
    /// The patients that this clerk attended in this browser.
    cases: Vec<Case>,
    patients: PatientsByCase,
    directory: FacilityDirectory,
    zone: String,
}

impl Home {
    fn render(&self, context: &RequestContext<'_>) -> Markup {
        let lists = &self.lists;
        let tools = [
            (t!(context, "incident-all"), "incidents", Icon::Warning),
            (t!(context, "web-care-all"), "medicines", Icon::Pill),
            (t!(context, "web-desk-countersign-withdraw"), "permit", Icon::Shield),
            (t!(context, "web-downtime-sheet"), "downtime", Icon::Offline),
        ]
        .map(|(label, page, icon)| Item::link(label, page).lead(icon));
        let recent = self.cases.iter().map(|case| self.case_row(context, case));

        html! { div.split {
            div.column id="lists" data-live {
                @for list in Worklist::ALL {
                    @let (anchor, _, title) = list.definition();
                    (list_card(anchor, context.translate(title), self.rows(context, list)))
                }
                @if lists.visible_referrals().next().is_none() {
                    (ui::panel(ui::empty_state(Icon::Ok, t!(context, "web-desk-no-referrals"), "")))
                }
            }
            div.column {
                (Card::default().list(tools))
                (list_card("recent", t!(context, "web-desk-served-computer"), recent))
            }
        } }
    }

    fn rows(&self, context: &RequestContext<'_>, list: Worklist) -> Vec<Markup> {
        let lists = &self.lists;
        let referrals = lists.referrals_in(list).map(|it| self.referral_row(context, it).render());
        match list {
            Worklist::Alerts => lists
                .beds
                .iter()
                .map(|bed| bed_row(context, bed).render())
                .chain(referrals)
                .collect(),
            Worklist::Justifications => {
                lists.unjustified.iter().map(|it| self.justification_row(context, it)).collect()
            }
            _ => referrals.collect(),
        }
    }

    fn justification_row(&self, context: &RequestContext<'_>, entry: &v1::Justification) -> Markup {
        let booking = Some(entry.commitment_id);
        let item = self.lists.visible_referrals().find(|it| it.commitment.number() == booking);
        let referral = item.map_or("", |item| &item.name);
        reservation::justification_row(context, entry, referral, &self.zone).render()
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
        let reason = ui::optional(summary.map(|it| &it.reason));
        let waited = ui::optional(item.request_time.map(|time| context.render_age(time)));

        let status = html! { p.chips {
            (ui::triage(context, item.urgency))
            (referral::status(context, item, &self.directory))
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
            .end(html! { small { (waited) } })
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
fn list_card(anchor: &str, title: &str, rows: impl IntoIterator<Item = impl Render>) -> Markup {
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
