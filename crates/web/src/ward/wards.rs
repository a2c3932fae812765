//! The wards on the portal's home page. Each ward has one row, which expands to show the buttons
//! that report its beds.

use super::cases::Cases;
use super::count::{BedCounts, BedState};
use super::notice;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Notice, Tag};
use api::names::NameField;
use api::v1::{self, CommitmentStatus, Freshness};
use i18n::{Message, t};
use maud::{Html, ToHtml, html};

/// The buttons that move one bed. Each entry has the label, the state next to which the button is
/// shown, the state that the bed leaves, and the state that it enters.
pub const MOVE_BUTTONS: [(Message, BedState, BedState, BedState); 8] = [
    (t!("web-ward-admission-without-booking"), BedState::Free, BedState::Free, BedState::Occupied),
    (
        t!("web-ward-discharge-without-booking"),
        BedState::Occupied,
        BedState::Occupied,
        BedState::Dirty,
    ),
    (t!("web-ward-start-cleaning"), BedState::Dirty, BedState::Dirty, BedState::Cleaning),
    (t!("web-ward-ready"), BedState::Cleaning, BedState::Cleaning, BedState::Free),
    (t!("web-ward-no-staff-oxygen"), BedState::Blocked, BedState::Free, BedState::Blocked),
    (t!("web-ward-unblock"), BedState::Blocked, BedState::Blocked, BedState::Free),
    (t!("web-ward-out-order"), BedState::OutOfOrder, BedState::Free, BedState::OutOfOrder),
    (t!("web-ward-repaired"), BedState::OutOfOrder, BedState::OutOfOrder, BedState::Free),
];

/// The CSS class and label of each count in a ward's row, in the order of [`Ward::figures`].
const FIGURE_COLUMNS: [(&str, Message); 5] = [
    ("o5", t!("web-ward-occupied")),
    ("held", t!("web-ward-reserved")),
    ("clean", t!("web-ward-cleaning")),
    ("shut", t!("web-ward-unusable")),
    ("free", t!("web-ward-free")),
];

/// A ward and the current state of its beds.
pub struct Ward {
    /// A display name that distinguishes this ward from the facility's other wards.
    pub label: String,
    /// The cluster's record of the ward.
    pub capacity: v1::Capacity,
    /// The beds in each state. A reserved bed is still empty, so it is in [`BedState::Free`].
    pub count: BedCounts,
    /// The active holds and bookings.
    pub bookings: Vec<v1::Commitment>,
}

impl Ward {
    /// Combines a ward's last report with the facility's active bookings.
    pub fn new(label: String, capacity: v1::Capacity, bookings: &[v1::Commitment]) -> Self {
        let count = BedCounts::from_report(&capacity, bookings);
        let bookings = bookings.iter().filter(|it| it.service == capacity.name).cloned().collect();
        Self { label, capacity, count, bookings }
    }

    /// Fetches the facility's open wards.
    pub async fn fetch_all(
        context: &RequestContext<'_>,
        cases: &Cases,
    ) -> Result<Vec<Self>, PageError> {
        let capacities = rpc_list!(
            context,
            Capacities
                .list_capacities(ListCapacitiesRequest {
                    parent: cases.facility.name.clone(),
                    consistency: context.read_consistency(),
                })
                .capacities
        );
        let is_closed = |name: &str| {
            let mut services = cases.facility.services.iter();
            services.any(|it| it.name == name && it.status() == v1::ServiceStatus::Closed)
        };
        let label = |name: &str| context.service_label(&cases.facility, name);

        Ok(capacities
            .into_iter()
            .filter(|it| !is_closed(&it.name))
            .map(|it| Self::new(label(&it.name), it, &cases.bookings))
            .collect())
    }

    /// Returns whether the number of beds is confirmed. Until then, none can be booked.
    pub fn is_confirmed(&self) -> bool {
        self.capacity.registration() == v1::RegistrationStatus::Confirmed
    }

    /// Returns the number of beds that are held or booked for patients who have not arrived.
    pub fn reserved(&self) -> u32 {
        self.bookings.iter().filter(|it| it.status() != CommitmentStatus::Arrived).count() as u32
    }

    /// Renders the age of the last report, as a warning if another is due.
    pub fn report_age(&self, context: &RequestContext<'_>) -> Html {
        match self.capacity.heard_time.map(|time| context.render_age(time)) {
            Some(age) if self.capacity.freshness() == Freshness::Fresh => age,
            Some(age) => {
                Tag::warning(html! { (t!(context, "web-ward-report-due")) br; (age) }).to_html()
            }
            None => Tag::warning(t!(context, "web-never-reported")).to_html(),
        }
    }

    /// Warns that counts entered here do not last, if the hospital's system reports the ward.
    pub fn overwrite_warning(&self, context: &RequestContext<'_>) -> Html {
        let warning = Notice::warning(t!(context, "web-ward-board-overwrites"));
        html! { @if !self.capacity.board.is_empty() { (warning) } }
    }

    /// Returns whether the ward has a report that is recent enough for its beds to be booked.
    pub fn is_reporting(&self) -> bool {
        matches!(self.capacity.freshness(), Freshness::Fresh | Freshness::Aged)
    }

    /// Returns the number of beds that can be booked, which excludes the reserved ones.
    pub fn free(&self) -> u32 {
        if self.is_reporting() { self.capacity.available } else { 0 }
    }

    /// Like [`Self::free`], but includes the empty beds that a suspension withholds.
    fn vacant(&self) -> u32 {
        let empty = self.count.by_state[BedState::Free as usize];
        empty.saturating_sub(self.reserved()).max(self.free())
    }

    /// Returns the beds that are occupied, reserved, awaiting cleaning, unusable and free.
    fn figures(&self) -> [u32; 5] {
        let [_, occupied, dirty, cleaning, ..] = self.count.by_state;
        let known = occupied + self.reserved() + dirty + cleaning + self.free();
        let unusable = self.count.total().saturating_sub(known);
        [occupied, self.reserved(), dirty + cleaning, unusable, self.free()]
    }
}

/// Returns the percentage of beds that are not free.
fn percent_taken(free: u32, total: u32) -> Option<u32> {
    ui::percent(total.saturating_sub(free), total)
}

/// Renders the free beds and the occupancy of the wards that are reporting.
pub fn render_totals(context: &RequestContext<'_>, wards: &[Ward]) -> Html {
    let reporting = wards.iter().filter(|ward| ward.is_reporting());
    let vacant = reporting.clone().map(Ward::vacant).sum();
    let (free, total) = reporting
        .fold((0, 0), |(free, total), ward| (free + ward.free(), total + ward.count.total()));
    let percent = percent_taken(vacant, total);

    html! { div.row id="occupancy" data-live { @if let Some(percent) = percent {
        p { span.big.own { (free) } " " (t!(context, "web-ward-free-among", free, total)) }
        p.stat { span.big { (percent) " %" } " " (t!(context, "web-ward-of-occupancy")) }
    } } }
}

/// Renders all wards of the facility.
pub fn render_all(context: &RequestContext<'_>, wards: &[Ward]) -> Card {
    let facility = &context.caller.facility;
    let same = Button::submit(t!(context, "web-ward-all-unchanged")).icon(Icon::Ok);
    let aside = html! {
        small { (t!(context, "web-ward-report-often")) }
        @if wards.iter().any(|ward| ward.capacity.beds.is_some()) {
            (same.post("same", with("ward", facility)))
        }
    };

    Card::new(t!(context, "web-ward-beds-by-ward")).aside(aside).part(html! {
        @if context.fields.text("open") == facility.clues() {
            div.body { (notice::render(context, t!(context, "web-ward-done-same"), "")) }
        }
        (ui::fill_patterns())
        // Each row repeats these labels for screen readers.
        div.census aria-hidden="true" {
            small { (t!(context, "web-ward-service")) }
            small { (t!(context, "web-ward-occupancy")) }
            @for (class, label) in FIGURE_COLUMNS {
                (ui::legend_entry(class, context.translate(label)))
            }
            small { (t!(context, "web-ward-last-report")) }
        }
        @for ward in wards { (render_row(context, ward)) }
    })
}

fn render_row(context: &RequestContext<'_>, ward: &Ward) -> Html {
    let columns = || FIGURE_COLUMNS.into_iter().zip(ward.figures());
    let parts: Vec<_> = columns().map(|((class, _), beds)| (class, beds)).collect();
    let percent = percent_taken(ward.vacant(), ward.count.total()).filter(|_| ward.is_reporting());
    let code = ward.capacity.name.code();
    let is_open = context.fields.text("open") == code;

    html! { div id=(code) {
        details id={ "report-" (code) } open[is_open] {
            summary.census {
                b { (ward.label) } " "
                span.meter {
                    (ui::stacked_bar(&parts))
                    b.fig { @if let Some(percent) = percent { (percent) " %" } }
                } " "
                @for ((class, label), beds) in columns() {
                    span.n.(class) { small { (context.translate(label)) } " " (beds) } " "
                }
                span.soft { (ward.report_age(context)) } " "
                span.btn { (t!(context, "web-ward-report")) }
            }
            div.body.stack {
                @if is_open { (render_notice(context, ward)) }
                (render_controls(context, ward))
            }
        }
        div.remarks { (render_remarks(context, ward)) }
    } }
}

/// Describes the bed report that the user has just made, with an undo button as long as no newer
/// report exists.
fn render_notice(context: &RequestContext<'_>, ward: &Ward) -> Html {
    let fields = &context.fields;
    let tapped = fields.parsed("tap").and_then(|tap: usize| MOVE_BUTTONS.get(tap));
    let text = match (fields.text("beds"), tapped) {
        ("moved", Some((label, ..))) => {
            t!(context, "web-ward-done-moved", action = context.translate(*label))
        }
        ("counted", _) => t!(context, "web-ward-done-counted").to_owned(),
        ("restored", _) => t!(context, "web-ward-done-restored").to_owned(),
        ("same", _) => t!(context, "web-ward-done-same").to_owned(),
        _ => return html! {},
    };
    let remedy = html! {
        @if fields.has("was") && fields.text("seen") == ward.count.version_token() {
            @let undo = fields.only(&["was", "seen"]).with("ward", &ward.capacity.name);
            (notice::undo_button(context, "restore", undo))
        } @else if matches!(fields.text("beds"), "moved" | "counted") {
            span { (t!(context, "web-ward-recount-to-correct")) }
        }
    };
    notice::render(context, &text, remedy)
}

/// Renders what is wrong with a ward's count, and the link to its beds by number.
fn render_remarks(context: &RequestContext<'_>, ward: &Ward) -> Html {
    let v1::Capacity { overcommitted, registered, claimed_beds, .. } = ward.capacity;
    let unplaced = ward.count.unplaced_arrivals;
    let reports_no_beds = ward.is_reporting() && ward.count.total() == 0;
    let problems = [
        (!ward.is_confirmed()).then(|| t!(context, "web-ward-unconfirmed").to_owned()),
        reports_no_beds.then(|| t!(context, "web-ward-count-without-beds").to_owned()),
        (unplaced > 0).then(|| t!(context, "web-ward-arrived-without-free-bed", unplaced)),
        (overcommitted > 0).then(|| t!(context, "web-ward-bookings-without-bed", overcommitted)),
        claimed_beds
            .map(|claimed| t!(context, "web-ward-counted-but-registered", claimed, registered)),
    ];

    html! {
        @for problem in problems.iter().flatten() { (Notice::warning(problem)) }
        @if !ward.capacity.board.is_empty() {
            @let url = with("ward", &ward.capacity.name).to_url("beds");
            (Button::link(t!(context, "web-ward-board-link", ward = ward.label), url).quiet())
        }
    }
}

/// Renders a ward's beds by state, with the buttons that move, recount or confirm them.
pub fn render_controls(context: &RequestContext<'_>, ward: &Ward) -> Html {
    let Ward { capacity, count, .. } = ward;
    let fields = with("ward", &capacity.name);
    let by_state = html! { div.bed-states { @for &state in BedState::ALL { div.effect.stack.tight {
        @let (beds, label) = match state {
            BedState::Free => (ward.free(), t!("web-ward-free")),
            _ => (count.by_state[state as usize], state.into()),
        };
        p { small { (context.translate(label)) } " " span.big { (beds) } }
        @for (number, (text, shown_at, from, to)) in MOVE_BUTTONS.into_iter().enumerate() {
            @if shown_at == state && count.with_bed_moved(from, to).is_some() {
                (Button::submit(context.translate(text)).value("tap", number))
            }
        }
    } } } };
    let all = count.total();
    let aside = count.not_offered;
    let registered = capacity.registered;
    let has_empty_bed = count.by_state[BedState::Free as usize] > 0;

    html! {
        (ward.overwrite_warning(context))
        @if !ward.is_reporting() {
            (Notice::warning(t!(context, "web-ward-not-bookable")))
        } @else if ward.reserved() > 0 && ward.free() == 0 && has_empty_bed {
            (Notice::warning(t!(context, "web-ward-only-reserved-left")))
        }
        (ui::form("tap", fields.clone().with("seen", count.version_token()), by_state))
        div.chips {
            (Button::link(t!(context, "web-ward-count-again"), fields.to_url("count")))
            @if capacity.beds.is_some() {
                (Button::submit(t!(context, "web-ward-unchanged")).post("same", fields))
            }
            @if all < registered {
                (Tag::plain(t!(context, "web-ward-counted-registered", all, registered)))
            }
            @if aside > 0 { (Tag::plain(t!(context, "web-ward-empty-but-not-available", aside))) }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reserved_and_expired_beds_are_not_shown_as_free() {
        let free = 3;
        let occupied = 4;
        let dirty = 1;
        let open = 8;
        let beds = Some(v1::BedCount { free, occupied, dirty, open, ..Default::default() });
        let bookings = [CommitmentStatus::Held, CommitmentStatus::Booked]
            .map(|status| v1::Commitment { status: status.into(), ..Default::default() });
        for (freshness, figures) in
            [(Freshness::Aged, [4, 2, 1, 0, 1]), (Freshness::Silent, [4, 2, 1, 1, 0])]
        {
            let capacity = v1::Capacity {
                beds,
                reported_available: Some(3),
                available: 1,
                freshness: freshness.into(),
                ..Default::default()
            };
            assert_eq!(Ward::new(String::new(), capacity, &bookings).figures(), figures);
        }
    }
}
