//! The desk's worklists: in full on the home page, and as counts beside the other pages.

use super::summary::has_age_mismatch;
use super::{case, outcome, referral, reservation, ward_call};
use crate::components::layout::Layout;
use crate::components::page::Page;
use crate::components::patients::PatientsByCase;
use crate::components::{card, datetime, forms};
use crate::limits::ROWS_MAX;
use crate::referrals;
use crate::request::calls::FacilityDirectory;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::request::portal::HOME;
use i18n::{Message, t};
use ledger::model::Moment;
use maud::{Markup, html};
use output::tables::labels;
use wire::names::last_segment;
use wire::v1::{self, ReferralStage as Stage};

/// The referral lists, with their anchors. [`worklist_index`] returns an index into them.
const REFERRAL_WORKLISTS: [(&str, Message); 8] = [
    ("alerts", t!("web-desk-check-destination")),
    ("telephone", t!("web-desk-telephone-ward")),
    ("overdue", t!("web-desk-overdue-2")),
    ("questions", t!("web-referral-questions")),
    ("triage", t!("web-desk-waiting-triage")),
    ("searching", t!("web-desk-searching-place")),
    ("transfers", t!("web-desk-awaiting-transfer-transit")),
    ("arrived", t!("web-desk-arrived")),
];

fn worklist_index(referral: &v1::Referral) -> usize {
    match referral.stage() {
        _ if referral.alert != 0 => 0,
        _ if ward_call::is_due(referral) => 1,
        _ if referral.escalate_time.is_some() => 2,
        _ if referral.question_open => 3,
        Stage::Requested => 4,
        Stage::Searching | Stage::Offered => 5,
        Stage::Accepted | Stage::TransportArranged | Stage::Departed => 6,
        _ => 7,
    }
}

/// The facility's open referrals by list, oldest first, and the clerk's pending justifications.
struct Worklists {
    referrals: [Vec<v1::Referral>; REFERRAL_WORKLISTS.len()],
    /// The beds with an alert and no referral, which join the first list.
    beds: Vec<v1::Commitment>,
    unjustified: Vec<v1::Justification>,
}

impl Worklists {
    async fn fetch(context: &RequestContext<'_>) -> Result<Self, PageError> {
        // List the referrals of the facility's whole state, because a citizen's self-referral has
        // no referring facility and is shown at every desk in its state.
        let facility = context.own_facility().await?.name;
        let state = last_segment(&facility).get(..2).unwrap_or_default();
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
        all.sort_by_key(|entry| datetime::moment(entry.request_time));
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
        let mut lists = Self { referrals: Default::default(), beds, unjustified };
        all.into_iter().for_each(|entry| lists.referrals[worklist_index(&entry)].push(entry));
        Ok(lists)
    }

    fn visible_referrals(&self) -> impl Iterator<Item = &v1::Referral> {
        self.referrals.iter().flat_map(|list| list.iter().take(ROWS_MAX))
    }

    /// Prefixes a page's title with the number of alerts, so that its tab shows them.
    fn title(&self, context: &RequestContext<'_>, title: &str) -> String {
        match self.referrals[0].len() + self.beds.len() {
            0 => title.to_owned(),
            count => format!("({count}) {} · {title}", t!(context, "web-desk-check-destination")),
        }
    }

    fn render_counts(&self, context: &RequestContext<'_>) -> Markup {
        let mut sizes = self.referrals.each_ref().map(Vec::len);
        sizes[0] += self.beds.len();
        let counts = REFERRAL_WORKLISTS.into_iter().zip(sizes);
        let unjustified = (("justify", t!("web-desk-emergencies-justify")), self.unjustified.len());
        html! { @for ((anchor, title), count) in counts.chain([unjustified]) {
            a href={ (context.home_path()) "#list-" (anchor) } {
                (context.translate(title)) " "
                @let is_urgent = ["alerts", "telephone", "overdue"].contains(&anchor);
                strong.tag.warn[is_urgent && count > 0].plain[count == 0] { (count) }
            }
        } }
    }

    fn render(
        &self,
        context: &RequestContext<'_>,
        patients: &PatientsByCase,
        directory: &FacilityDirectory,
        zone: &str,
    ) -> Markup {
        let cases = Case::all(context);
        let justification = |entry: &v1::Justification| {
            let booking = entry.commitment_id.to_string();
            let referral =
                self.visible_referrals().find(|item| last_segment(&item.commitment) == booking);
            let referral = referral.map_or("", |referral| &referral.name);
            reservation::justification_row(context, entry, referral, zone)
        };
        html! {
            @for ((anchor, title), list) in REFERRAL_WORKLISTS.into_iter().zip(&self.referrals) {
                @let rows = list.iter().map(|item| row(context, item, patients, directory, &cases));
                @let beds = if anchor == "alerts" { &self.beds[..] } else { &[] };
                @let rows = beds.iter().map(|bed| bed_row(context, bed)).chain(rows);
                @let rows = rows.collect::<Vec<_>>();
                section id={ "list-" (anchor) } hidden[rows.is_empty()] {
                    (forms::list_with_count(context.translate(title), rows.into_iter()))
                }
            }
            @if self.visible_referrals().next().is_none() {
                p.card { (t!(context, "web-desk-no-referrals")) }
            }
            section id="list-justify" hidden[self.unjustified.is_empty()] {
                (forms::list_with_count(t!(context, "web-desk-emergencies-justify"),
                    self.unjustified.iter().map(justification)))
            }
        }
    }
}

fn bed_row(context: &RequestContext<'_>, bed: &v1::Commitment) -> Markup {
    html! { p {
        a href={ "booking?id=" (bed.id) } {
            strong { (t!(context, "web-desk-booking-id", id = bed.id)) }
        }
        br; span.late { (context.cell_title(labels::bed_alert(bed.alert))) }
    } }
}

fn row(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    patients: &PatientsByCase,
    directory: &FacilityDirectory,
    cases: &[Case],
) -> Markup {
    let to = referral::url(item.id);
    let case = cases.iter().find(|case| case.0.text("made") == to);
    let name = patients.name(&item.name).or(case.map(|case| case.0.text("mark")));
    let summary = patients.summary(&item.name).cloned().unwrap_or_default();
    let facts = [context.age_and_sex(&summary), summary.reason];
    html! {
        p {
            a href=(to) {
                strong { (name.unwrap_or(t!(context, "web-desk-name-unavailable"))) } " · "
                (referral::number(context, item))
            }
            " " (context.triage_label(item.urgency))
            br; (context.need_label(item.need.as_ref()))
            @for fact in facts.iter().filter(|fact| !fact.is_empty()) { " · " (fact) }
            br; small { (referral::status(context, item, directory)) }
            @if has_age_mismatch(item, patients, directory) {
                br; span.late { (t!(context, "web-desk-age-mismatch-request")) }
            }
        }
        div.when {
            @if item.announced_time.is_some() && item.stage() < Stage::Arrived {
                strong {
                    (t!(context, "web-desk-expected-arrival",
                        time = context.format_short_time(item.announced_time, &item.time_zone)))
                } br;
            }
            small {
                (context.render_elapsed(|age| t!(context, "web-desk-age", age), item.request_time))
            }
        }
    }
}

/// Renders a page with a sidebar that shows the size of each worklist. The sidebar is omitted if
/// the worklists cannot be read.
pub async fn page_with_counts(
    context: &RequestContext<'_>,
    title: &str,
    layout: Layout<'_>,
    body: Markup,
) -> PageResult {
    let lists = Box::pin(Worklists::fetch(context)).await;
    let title =
        lists.as_ref().map_or_else(|_| title.to_owned(), |lists| lists.title(context, title));
    let counts = lists.map(|lists| lists.render_counts(context)).unwrap_or_default();
    Ok(context.render_layout(
        &title,
        &sidebar_layout(layout),
        &add_counts_sidebar(context, &counts, &body),
    ))
}

/// Renders a page with a sidebar that shows the size of each worklist.
pub async fn page_with_sidebar(
    context: &RequestContext<'_>,
    page: Page<'_>,
    body: Markup,
) -> PageResult {
    page.render(context, body)
}

fn sidebar_layout(layout: Layout<'_>) -> Layout<'_> {
    Layout { class: "framed", hides_title: true, ..layout }
}

fn add_counts_sidebar(context: &RequestContext<'_>, counts: &Markup, body: &Markup) -> Markup {
    let title = t!(context, "web-desk-pending-work");
    html! { div.frame {
        div { (body) }
        nav.screen id="counts" data-live aria-label=(title) { small { (title) } (counts) }
    } }
}

/// Renders the home page.
pub async fn home(context: &RequestContext<'_>) -> PageResult {
    render_home(context, Markup::default()).await
}

/// Renders the home page: the search results in `found`, followed by the worklists.
pub async fn render_home(context: &RequestContext<'_>, found: Markup) -> PageResult {
    let facility = context.own_facility().await?;
    let lists = Box::pin(Worklists::fetch(context)).await?;
    let follow_ups = referrals::worklist::render_links(context).await;
    let cases = Case::all(context);
    let directory = context
        .fetch_directory(lists.visible_referrals().map(|entry| &entry.owner_facility).collect())
        .await?;
    let made: Vec<_> = cases.iter().map(created_item_name).collect();
    let items = lists.visible_referrals().map(|entry| &entry.name).chain(&made);
    let patients = context.fetch_patients(items.collect()).await;
    let need = context.fields.only(&["need"]);
    let zone = &facility.time_zone;
    let recent = cases.iter().map(|case| render_recent_case(context, case, &patients, zone));
    let body = html! {
        div.card.patient {
            div {
                h2 { (facility.display_name) }
                p.hint {
                    strong { (t!(context, "web-desk-credential-curp")) ": " }
                    (t!(context, "web-desk-scan-type-press-enter"))
                }
            }
            div.row.end {
                (forms::button(HOME, need.clone().with("unknown", 1),
                    t!(context, "web-desk-unidentified-patient")))
                @if let Some(person) = card::demo_person(context).await {
                    (forms::button(HOME, need.with("card", person),
                        t!(context, "web-demo-patient")))
                }
            }
        }
        (found)
        (outcome::warnings(context))
        (follow_ups)
        div.home {
            div id="lists" data-live { (lists.render(context, &patients, &directory, zone)) }
            div {
                (forms::list_with_count(t!(context, "web-desk-served-computer"), recent))
                p { a href="permit" { (t!(context, "web-desk-countersign-withdraw")) } }
                p { a href="medicines" { (t!(context, "web-care-all")) } }
                p { a href="incidents" { (t!(context, "incident-all")) } }
                p { a href="downtime" { (t!(context, "web-downtime-sheet")) } }
            }
        }
    };
    let header = card::search_box(context, true);
    let layout = sidebar_layout(Layout { stream: Some("live"), header, ..Layout::default() });
    let body = add_counts_sidebar(context, &lists.render_counts(context), &body);
    Ok(context.render_layout(&lists.title(context, &facility.display_name), &layout, &body))
}

/// Returns the name of the booking or referral that a case created, or an empty string.
fn created_item_name(case: &Case) -> String {
    let Some((page, query)) = case.0.text("made").split_once('?') else { return String::new() };
    format!("{page}s/{}", Fields::read(query.as_bytes()).text("id"))
}

fn render_recent_case(
    context: &RequestContext<'_>,
    case: &Case,
    patients: &PatientsByCase,
    zone: &str,
) -> Markup {
    let opened = case.0.parsed("opened").map(Moment::from_seconds).and_then(wire::time::timestamp);
    let need = match case.0.text("need") {
        "" => t!(context, "web-desk-no-need-entered-yet"),
        need => need,
    };
    let name = patients.name(&created_item_name(case)).unwrap_or(case.0.text("mark"));
    html! { a href=(case::created_item_url(case).unwrap_or_else(|| case.url())) {
        (name) br; small { (context.format_short_time(opened, zone)) " · " (need) }
    } }
}
