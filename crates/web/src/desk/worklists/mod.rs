//! The desk's worklists: in full on the home page, and as counts and alerts on the other pages.

mod home;

pub use home::{home, home_with_error, render_home};

use super::ward_call;
use crate::components::datetime;
use crate::components::page::Page;
use crate::components::tabs::BOARD_URL;
use crate::referrals::coordination;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::ui::{self, Icon, Notice, TabLink};
use api::Order as _;
use api::convert::acknowledgement::awaited;
use api::names::NameField;
use api::v1::{self, ReferralStage as Stage, Triage};
use i18n::{Message, t};
use ledger::model::Moment;
use maud::{Html, html};
use prost_types::Timestamp;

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
            _ if referral.alert != 0 || coordination::refusal(referral).is_some() => Self::Alerts,
            _ if coordination::is_crew_unconfirmed(referral) => Self::Alerts,
            _ if ward_call::is_due(referral) => Self::Telephone,
            _ if referral.escalate_time.is_some() => Self::Overdue,
            _ if referral.question_open => Self::Questions,
            Stage::Requested => Self::Triage,
            Stage::Searching | Stage::Offered => Self::Searching,
            Stage::Accepted | Stage::TransportArranged | Stage::Departed => Self::Transfers,
            _ => Self::Arrived,
        }
    }

    /// A silent ward must be called, whatever else is wrong with its referral.
    fn contains(self, referral: &v1::Referral) -> bool {
        self == Self::of(referral) || self == Self::Telephone && ward_call::is_due(referral)
    }

    /// Returns the list's code, icon and title.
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

    /// Returns the URL of the home page with only this list.
    fn url(self, context: &RequestContext<'_>) -> String {
        format!("{}{BOARD_URL}&list={}", context.home_path(), self.definition().0)
    }
}

/// Returns the deadline that a referral has missed, or else its next one.
fn deadline(referral: &v1::Referral) -> Option<Timestamp> {
    let call = awaited(referral).and_then(|it| it.due_time);
    let times = [call, referral.escalate_time, referral.deadline_time];
    times.into_iter().flatten().min_by_key(|time| datetime::moment(*time))
}

/// Orders referrals by triage level, and then by deadline. One that awaits triage may be urgent, so
/// it follows the orange ones.
fn priority(referral: &v1::Referral) -> (Triage, bool, Moment, u64) {
    let is_untriaged = referral.urgency() == Triage::Unspecified;
    let level = if is_untriaged { Triage::Orange } else { referral.urgency() };
    (level, is_untriaged, deadline(referral).map_or(Moment::MAX, datetime::moment), referral.id)
}

/// The facility's open referrals, by [`priority`], and the clerk's pending justifications.
struct Worklists {
    referrals: Vec<v1::Referral>,
    /// The beds with an alert and no referral, which join [`Worklist::Alerts`].
    beds: Vec<v1::Commitment>,
    unjustified: Vec<v1::Justification>,
}

impl Worklists {
    async fn fetch(context: &RequestContext<'_>) -> Result<Self, PageError> {
        // A citizen's self-referral has no referring facility, and is shown at every desk in its
        // state.
        let facility = context.own_facility().await?.name;
        let state = facility.state_code().required("name")?;
        let mut all = rpc_list!(
            context,
            Referrals
                .list_referrals(ListReferralsRequest {
                    origin: facility.clone(),
                    include_without_origin: true,
                    state: state.to_owned(),
                    without_people: true
                })
                .referrals
        );
        all.order_by_key(priority);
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
        self.referrals.iter().filter(move |referral| list.contains(referral))
    }

    fn count(&self, list: Worklist) -> usize {
        match list {
            Worklist::Alerts => self.beds.len() + self.referrals_in(list).count(),
            Worklist::Justifications => self.unjustified.len(),
            _ => self.referrals_in(list).count(),
        }
    }

    /// Returns the size of each urgent list that is not empty, without the referral `own`.
    fn urgent_counts(&self, own: &str) -> Vec<(Worklist, usize)> {
        let count =
            |list| self.count(list) - self.referrals_in(list).filter(|it| it.name == own).count();
        let urgent = Worklist::ALL.into_iter().filter(|list| list.is_urgent());
        urgent.map(|list| (list, count(list))).filter(|(_, count)| *count > 0).collect()
    }

    /// Shows the size of the most urgent list in the browser's tab.
    fn announce<'a>(&self, context: &RequestContext<'_>, page: Page<'a>) -> Page<'a> {
        match self.urgent_counts("").first() {
            Some((list, count)) => {
                page.tab_alert(&format!("({count}) {}", context.translate(list.definition().2)))
            }
            None => page,
        }
    }

    /// Renders links to the urgent lists, and the keys from which `sound.js` detects a new alert.
    /// The page of the referral `own` shows its alerts itself.
    fn render_alerts(&self, context: &RequestContext<'_>, own: &str) -> Html {
        let counts = self.urgent_counts(own);
        let link = |(list, count): &(Worklist, usize)| {
            let label = context.translate(list.definition().2);
            html! { a href=(list.url(context)) { (label) " (" (count) ")" } " " }
        };
        let links = html! { span.chips {
            @if !context.page.is_empty() { span { (t!(context, "web-desk-other-cases")) } " " }
            @for it in &counts { (link(it)) }
        } };

        let urgent = self.referrals.iter().filter(|it| Worklist::of(it).is_urgent());
        let referrals = urgent
            .map(|it| format!("{}:{}:{}", it.name, Worklist::of(it).definition().0, it.alert));
        let beds = self.beds.iter().map(|it| format!("{}:{}", it.name, it.alert));
        let keys = referrals.chain(beds).collect::<Vec<_>>().join(" ");

        html! {
            @if !counts.is_empty() { (Notice::warning(links)) }
            // Only a call can be settled at once, so no other alert repeats its sound.
            span hidden data-cases=(keys) data-alarm[self.count(Worklist::Telephone) > 0] {}
        }
    }
}

/// Renders a page under the desk's alerts, if they could be read.
fn render_page(
    context: &RequestContext<'_>,
    lists: Option<&Worklists>,
    mut page: Page<'_>,
    own: &str,
    body: Html,
) -> PageResult {
    if let Some(lists) = lists {
        page = lists.announce(context, page);
    }
    let alerts = ui::optional(lists.map(|lists| lists.render_alerts(context, own)));
    let body = html! { div.screen id="desk-alerts" data-live { (alerts) } (body) };
    page.script("sound.js").render(context, body)
}

/// Renders the size of each list, or a question mark if the lists could not be read.
fn sidebar(context: &RequestContext<'_>, lists: Option<&Worklists>) -> Html {
    let title = t!(context, "web-desk-pending-work");
    let link = |list: Worklist| {
        let (code, icon, label) = list.definition();
        let is_current = context.fields.text("list") == code;
        let link = TabLink::new(context.translate(label), list.url(context), is_current).icon(icon);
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

/// Renders a page with the desk's alerts, and a sidebar of the worklists.
pub async fn page_with_sidebar(
    context: &RequestContext<'_>,
    page: Page<'_>,
    body: Html,
) -> PageResult {
    let lists = fetch_optional(context).await;
    let body = html! { (body) (sidebar(context, lists.as_ref())) };
    render_page(context, lists.as_ref(), page, "", body)
}

/// Renders a page with the desk's alerts. `own` names the page's referral, or is empty.
pub async fn page_with_alerts(
    context: &RequestContext<'_>,
    page: Page<'_>,
    own: &str,
    body: Html,
) -> PageResult {
    render_page(context, fetch_optional(context).await.as_ref(), page, own, body)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn referrals_sort_by_triage_and_then_deadline() {
        let referral = |id, urgency: Triage, seconds: Option<i64>| v1::Referral {
            id,
            urgency: urgency.into(),
            deadline_time: seconds.map(|seconds| Timestamp { seconds, nanos: 0 }),
            ..Default::default()
        };
        let missed = Some(Timestamp { seconds: 5, nanos: 0 });
        let mut all = [
            referral(0, Triage::Green, Some(1)),
            referral(1, Triage::Unspecified, Some(1)),
            referral(2, Triage::Red, None),
            referral(3, Triage::Red, Some(20)),
            referral(4, Triage::Red, Some(10)),
            v1::Referral { escalate_time: missed, ..referral(5, Triage::Red, Some(90)) },
            referral(6, Triage::Orange, Some(90)),
        ];

        all.order_by_key(priority);
        assert_eq!(all.iter().map(|it| it.id).collect::<Vec<_>>(), [5, 4, 3, 2, 6, 1, 0]);
    }
}
