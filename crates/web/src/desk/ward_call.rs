//! Whether the ward knows of an emergency patient, and the desk's call if it does not.

use super::referral;
use crate::components::{acknowledgement, layout};
use crate::referrals::next_step::Task;
use crate::referrals::page::ReferralView;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::ui::{self, Button, Icon, Notice, Tag};
use api::v1::{self, AcknowledgementStatus as Status};
use i18n::t;
use maud::html;
use output::tables::labels;

/// Whether the desk must telephone the ward now.
pub fn is_due(item: &v1::Referral) -> bool {
    item.acknowledgement.as_ref().is_some_and(|it| it.status() == Status::Overdue)
}

/// Says whether the ward knows of the patient.
pub fn tag(context: &RequestContext<'_>, current: &v1::WardAcknowledgement) -> Tag {
    let text = context.cell_title(labels::acknowledgement(current.status));
    match current.status() {
        Status::Overdue => Tag::warning(text),
        Status::Acknowledged | Status::Telephoned => Tag::good(text).icon(Icon::Ok),
        _ => Tag::pending(text),
    }
}

/// Returns the call to a ward that has not answered. It is urgent once it is due, unless the desk
/// must first decide on the destination.
pub fn task(context: &RequestContext<'_>, view: &ReferralView) -> Option<Task> {
    let item = &view.item;
    let current = api::convert::acknowledgement::awaited(item)?;
    let is_urgent = is_due(item) && item.alert == 0;
    let number = &view.directory.get(&current.ward).telephone;

    let detail = html! { p {
        @if number.is_empty() { (t!(context, "web-desk-telephone-unknown")) }
        @else { (t!(context, "web-desk-telephone-number")) " " b { (ui::telephone(number)) } "." }
        @if item.alert == 0 { " " (t!(context, "web-desk-telephone-no-delay")) }
    } };
    let button = Button::submit(t!(context, "web-desk-telephoned")).main_if(is_urgent);
    let action = button.post("telephoned", acknowledgement::fields(item, current));
    Some(Task { title: t!("web-desk-telephone-now"), detail, action, is_urgent })
}

/// Warns that a patient's destination is offline, unless it already knows of the patient.
pub fn offline_notice(context: &RequestContext<'_>, view: &ReferralView) -> Option<Notice> {
    let item = &view.item;
    let is_acknowledged = item.acknowledgement.as_ref().is_some_and(|it| it.author.is_some());
    if !view.is_due() || is_acknowledged {
        return None;
    }

    let facility = view.directory.get(view.receiver());
    let time = context.format_short_time(facility.offline_since_time?, &item.time_zone);
    let notice = Notice::warning(t!(context, "presence-destination-offline", time));
    Some(notice.action(ui::optional(Button::call(&facility.telephone))))
}

/// Records that the desk has spoken to the ward.
pub async fn record(context: &RequestContext<'_>) -> PageResult {
    let changed = acknowledgement::record(context, true).await?;
    layout::redirect(&referral::url(changed.id))
}
