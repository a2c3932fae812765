//! Admitted patients.

use super::cases::{self, Cases};
use super::patient::{self, Patient};
use super::{Bookings, board, record};
use crate::components::live;
use crate::components::page::Page;
use crate::components::patients::{PatientsByCase, reason_start};
use crate::referrals;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::Order as _;
use api::convert::acknowledgement::awaited;
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::labels;
use prost::bytes::Bytes;

/// The beds that this facility has requested for patients who have yet to reach them.
pub struct Transfers {
    pub referrals: Vec<v1::Referral>,
    names: PatientsByCase,
}

impl Transfers {
    /// Fetches one person's transfers, or all of them if `person` is empty.
    pub async fn fetch(context: &RequestContext<'_>, person: &Bytes) -> Result<Self, PageError> {
        let mut referrals: Vec<v1::Referral> = rpc_list!(
            context,
            Referrals
                .list_referrals(ListReferralsRequest {
                    origin: context.caller.facility.clone(),
                    person: person.clone(),
                    without_people: true,
                })
                .referrals
        );
        referrals.retain(|it| {
            let kind = it.need.as_ref().and_then(|need| need.kind);
            it.stage() < v1::ReferralStage::Arrived && matches!(kind, Some(v1::need::Kind::Bed(_)))
        });

        let names = context.fetch_patients(referrals.iter().map(|it| &it.name).collect()).await;
        Ok(Self { referrals, names })
    }

    pub fn render(&self, context: &RequestContext<'_>) -> Html {
        let rows = self.referrals.iter().map(|it| {
            let status = match awaited(it) {
                _ if it.alert != 0 => Tag::warning(context.cell_title(labels::bed_alert(it.alert))),
                Some(owed) => {
                    Tag::warning(context.cell_title(labels::acknowledgement(owed.status)))
                }
                None if it.escalate_time.is_some() => {
                    Tag::warning(t!(context, "web-ward-transfer-overdue"))
                }
                None => Tag::plain(context.cell_title(labels::referral_stage(it.stage))),
            };
            Item::link(context.patient_name(&self.names, &it.name), referrals::url(it.id))
                .meta(&[&cases::case_number(context, &it.name, 0), &status])
        });

        html! { div id="transfers" data-live { @if !self.referrals.is_empty() {
            (Card::new(t!(context, "web-ward-pending-transfers")).counted_list(rows))
        } } }
    }
}

/// Lists the admitted patients who have a booking, sorted by name.
pub async fn admitted_page(context: &RequestContext<'_>) -> PageResult {
    let cases = Box::pin(Cases::fetch(context)).await?;
    let follow_ups = referrals::worklist::render_links(context).await;
    let transfers = Box::pin(Transfers::fetch(context, &Bytes::new())).await?;
    let beds: Vec<_> = cases.beds().filter(|bed| bed.status() == Status::Arrived).collect();
    let records = beds.iter().map(|bed| (cases.referral(&bed.referral), Some(*bed))).collect();
    let patients = patient::fetch_all(context, records).await?;
    let mut all: Vec<_> = patients.into_iter().zip(beds).collect();
    all.order_by_key(|(Patient { name, .. }, bed)| {
        (name.is_none(), name.as_deref().map(input::normalize::normalize), bed.id)
    });

    // The admitted patients must be listed even while the history index is rebuilt.
    let endings = match Bookings::RecentlyEnded.fetch(context, context.read_consistency()).await {
        Ok(mut ended) => {
            ended.retain(record::is_undoable_ending);
            let names = context.fetch_patients(ended.iter().map(|bed| &bed.name).collect()).await;
            record::render_recently_ended(context, &ended, &names)
        }
        Err(_) => Notice::warning(t!(context, "web-ward-endings-unavailable")).to_html(),
    };

    let rows = all.iter().map(|(patient, bed)| {
        let page = Button::submit(t!(context, "web-patient-page"));
        let more = html! {
            (crate::patient::open_button(page, &bed.person))
            (record::mistaken_arrival_button(context, bed))
        };
        let url = with("id", bed.id).to_url("discharge");
        row(context, &cases.facility, bed, patient)
            .end(Button::link(t!(context, "web-ward-record-discharge"), url))
            .end(ui::action_menu(context, &format!("booking-{}", bed.id), more))
    });
    let empty = ui::empty_state(Icon::Bed, t!(context, "web-ward-no-admitted"), "");
    let list = Card::new(t!(context, "web-ward-patients-booking-2")).live("admitted");

    let body = html! {
        (board::render_call(context, &cases))
        (record::render_notice(context))
        (follow_ups)
        (transfers.render(context))
        (board::render_called_off(context, &cases))
        (list.counted_list(rows).part(ui::optional(all.is_empty().then_some(empty))))
        div id="endings" data-live { (endings) }
    };
    let page = Page::new(&cases.facility.display_name).wide().live("live");
    page.board().actions(live::sound_button(context)).render(context, body)
}

/// Returns the row that identifies a booking's patient by name.
pub fn row(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    bed: &v1::Commitment,
    patient: &Patient,
) -> Item {
    let name = patient.name.as_deref().unwrap_or(t!(context, "web-desk-name-unavailable"));
    let summary = patient.summary.as_ref();

    Item::new(name)
        .meta(&[
            &ui::optional(summary.map(|_| patient.headline(context))),
            &ui::optional(summary.map(|it| reason_start(&it.reason))),
            &context.service_label(facility, &bed.service),
            &cases::case_link(context, &bed.referral, bed.id),
        ])
        .detail(patient.warnings(context, facility, bed))
}
