//! The patients who have a bed and have not arrived yet.

use super::cases::Cases;
use super::patient::{self, Patient};
use super::record::{self, BookingAction};
use crate::components::{acknowledgement, datetime};
use crate::referrals::coordination;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::with;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Countdown, Icon, Item, Tag};
use api::Order as _;
use api::convert::acknowledgement::awaited;
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::labels;

/// An expected patient and their bed.
pub struct Incoming<'a> {
    pub bed: &'a v1::Commitment,
    pub patient: Patient,
}

/// Fetches the patients: first the unacknowledged ones, then the other emergencies, each by triage
/// level, and then by announced arrival time.
pub async fn fetch<'a>(
    context: &RequestContext<'_>,
    cases: &'a Cases,
) -> Result<Vec<Incoming<'a>>, PageError> {
    let mut beds: Vec<_> = cases.incoming_bookings().collect();
    beds.order_by_key(|bed| {
        let referral = cases.referral(&bed.referral);
        let emergency = referral.filter(|it| it.acknowledgement.is_some());
        let urgency = emergency.map_or(i32::MAX, |referral| referral.urgency);
        let announced = referral.and_then(|it| it.announced_time).map(datetime::moment);
        (referral.and_then(awaited).is_none(), urgency, announced.is_none(), announced, bed.id)
    });

    let records = beds.iter().map(|bed| (cases.referral(&bed.referral), Some(*bed))).collect();
    let mut patients = patient::fetch_all(context, records).await?;
    patient::add_previews(context, &mut patients).await;

    Ok(beds.into_iter().zip(patients).map(|(bed, patient)| Incoming { bed, patient }).collect())
}

/// Lists the patients who have no alert of their own.
pub fn render(context: &RequestContext<'_>, facility: &v1::Facility, all: &[Incoming<'_>]) -> Html {
    let listed = all.iter().filter(|it| !it.patient.has_own_alert());
    let rows: Vec<_> = listed.map(|it| it.row(context, facility)).collect();

    // An empty list would contradict the alerts above it.
    html! { div.column id="coming" data-live { @if all.is_empty() || !rows.is_empty() {
        h2 { (t!(context, "web-ward-way")) (ui::badge(rows.len(), false)) }
        @if rows.is_empty() { (ui::panel(t!(context, "web-ward-no-incoming"))) }
        @else { (Card::default().list(rows)) }
    } } }
}

/// Renders the button that acknowledges a patient, while the sender waits for it.
pub fn acknowledge_button(context: &RequestContext<'_>, referral: &v1::Referral) -> Html {
    let Some(owed) = awaited(referral) else { return html! {} };
    let button = Button::submit(t!(context, "web-ward-acknowledge")).icon(Icon::Ok).main().giant();
    let waited = |age: &str| t!(context, "web-ward-sender-waits", age);

    html! { div.stack.tight.n {
        (button.post("acknowledge", acknowledgement::fields(referral, owed)))
        @if let Some(time) = owed.request_time { small { (context.render_elapsed(waited, time)) } }
    } }
}

impl Incoming<'_> {
    fn row(&self, context: &RequestContext<'_>, facility: &v1::Facility) -> Item {
        let Self { bed, patient } = self;
        let receipt = patient
            .referral
            .as_ref()
            .and_then(|it| it.acknowledgement.as_ref())
            .map(|it| context.cell_title(labels::acknowledgement(it.status)));
        let is_emergency = bed.basis.is_some_and(|it| it.kind() == v1::BasisKind::Emergency);

        let details = html! {
            " " (patient.chips(context))
            @if is_emergency && patient.referral.is_none() {
                (Tag::warning(t!(context, "web-ward-emergency")))
            }
            (patient.condition(context))
            (patient.files(context))
            (patient.identity(context, bed))
            (ui::meta(&[&context.service_label(facility, &bed.service), &ui::optional(receipt)]))
            (patient.sent_by(context))
        };
        let actions = self.actions(context, &patient.call_button());

        Item::new(patient.headline(context))
            .detail(details)
            .end(html! { div.arrival { (self.arrival(context)) div.chips { (actions) } } })
            .end(patient.warnings(context, facility, bed))
    }

    /// Renders the button that records the arrival, and a menu that starts with `more`.
    pub fn actions(&self, context: &RequestContext<'_>, more: &Html) -> Html {
        let bed = self.bed;
        let is_booked = bed.status() != Status::Held;
        let withdraw = match &self.patient.referral {
            _ if is_booked => Some(with("id", bed.id).to_url("withdraw")),
            referral => referral.as_ref().map(|it| with("id", it.id).to_url("refuse")),
        };

        let menu = html! {
            (more)
            @if bed.overdue { (record::button(context, bed, BookingAction::NoShow)) }
            @if let Some(url) = withdraw {
                (Button::link(t!(context, "web-ward-cannot-receive"), url).icon(Icon::Close))
            }
            @if let Some(deadline) = bed.deadline_time.filter(|_| is_booked && !bed.overdue) {
                @let time = context.format_short_time(deadline, &bed.time_zone);
                small.pad { (capitalize(&t!(context, "web-ward-expected-time", time))) }
            }
        };
        html! {
            @if is_booked { (record::button(context, bed, BookingAction::Arrival)) }
            (ui::action_menu(context, &format!("booking-{}", bed.id), menu))
        }
    }

    /// Renders the countdown to the arrival time that the sender announced.
    pub fn arrival(&self, context: &RequestContext<'_>) -> Html {
        if let Some(time) = self.patient.referral.as_ref().and_then(coordination::door_time) {
            return Countdown {
                label: t!(context, "web-transfer-ambulance-at-door"),
                duration: context.render_elapsed(str::to_owned, time),
                clock: datetime::format_hour(time, &self.bed.time_zone),
                is_late: true,
            }
            .to_html();
        }

        if self.bed.status() == Status::Held {
            return Tag::pending(t!(context, "web-ward-not-confirmed-yet")).to_html();
        } else if self.bed.overdue {
            return Tag::warning(t!(context, "web-ward-overdue")).to_html();
        }
        let Some(time) = self.patient.announced_time() else {
            return Tag::plain(t!(context, "web-ward-arrival-not-announced")).to_html();
        };

        let left = context.deadline(time, &self.bed.time_zone);
        let label = if left.is_late { t!("web-ward-late-by") } else { t!("web-ward-arrives-in") };
        let clock = datetime::format_hour(time, &self.bed.time_zone);
        Countdown { label: context.translate(label), clock, ..left }.to_html()
    }
}
