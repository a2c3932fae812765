//! Admitted patients.

use super::cases::{self, Cases};
use super::patient::{self, Patient};
use super::{Bookings, board, record};
use crate::components::page::Page;
use crate::referrals;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Item, Notice};
use i18n::t;
use maud::{Render, html};
use wire::v1::{self, CommitmentStatus as Status};

/// Lists the admitted patients who have a booking, sorted by name.
pub async fn admitted_page(context: &RequestContext<'_>) -> PageResult {
    let cases = Box::pin(Cases::fetch(context)).await?;
    let follow_ups = referrals::worklist::render_links(context).await;
    let beds: Vec<_> = cases.beds().filter(|bed| bed.status() == Status::Arrived).collect();
    let records = beds.iter().map(|bed| (cases.referral(&bed.referral), Some(*bed))).collect();
    let patients = patient::fetch_all(context, records).await?;
    let mut all: Vec<_> = patients.into_iter().zip(beds).collect();
    all.sort_by_cached_key(|(Patient { name, .. }, bed)| {
        (name.is_none(), name.as_deref().map(input::normalize::normalize), bed.id)
    });

    // The admitted patients must be listed even while the history index is rebuilt.
    let endings = match Bookings::RecentlyEnded.fetch(context, context.read_consistency()).await {
        Ok(mut ended) => {
            ended.retain(record::is_undoable_ending);
            let names = context.fetch_patients(ended.iter().map(|bed| &bed.name).collect()).await;
            record::render_recently_ended(context, &ended, &names)
        }
        Err(_) => Notice::warning(t!(context, "web-ward-endings-unavailable")).render(),
    };

    let rows = all.iter().map(|(patient, bed)| {
        let mistake = record::mistaken_arrival_button(context, bed);
        let url = with("id", bed.id).to_url("discharge");
        row(context, &cases.facility, bed, patient)
            .end(Button::link(t!(context, "web-ward-record-discharge"), url))
            .end(ui::action_menu(context, &format!("booking-{}", bed.id), mistake))
    });
    let empty = ui::empty_state(Icon::Bed, t!(context, "web-ward-no-admitted"), "");
    let list = Card::new(t!(context, "web-ward-patients-booking-2")).live("admitted");

    let body = html! {
        (board::render_call(context, &cases))
        (record::render_notice(context))
        (follow_ups)
        (board::render_called_off(context, &cases))
        (list.counted_list(rows).part(ui::optional(all.is_empty().then_some(empty))))
        div id="endings" data-live { (endings) }
    };
    let page = Page::new(&cases.facility.display_name).wide().live("live");
    page.actions(board::sound_button(context)).render(context, body)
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
            &ui::optional(summary.map(|it| &it.reason)),
            &context.service_label(facility, &bed.service),
            &cases::case_link(context, &bed.referral, bed.id),
        ])
        .detail(patient.warnings(context, facility, bed))
}
