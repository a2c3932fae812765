//! Moves an appointment.

use crate::components::booking::{self, BookingView};
use crate::components::{hours, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::ui::{self, Button};
use i18n::t;
use maud::html;

/// Moves the appointment in the `move` field to the chosen slot. If that makes a study's result
/// late, asks for confirmation first.
pub async fn move_to(context: &RequestContext<'_>) -> PageResult {
    let slot = hours::require_slot(context).await?;
    if !context.fields.has("late")
        && let Some(old) = Box::pin(BookingView::from_move_field(context)).await?
        && let Some(warning) =
            crate::care::move_warning(context, &old.commitment, [slot.start_time, slot.end_time])
    {
        let confirmed = context.fields.clone().with("late", 1);
        let when = context.date_time(slot.start_time.required("start_time")?, &slot.time_zone);
        let back = booking::url(old.commitment.id);
        let keep = Button::link(t!(context, "web-ward-change-nothing"), back).main();
        let confirm = Button::submit(t!(context, "web-care-move-anyway", when));
        let buttons = ui::action_bar(html! { (keep) (confirm.post(&context.page, confirmed)) });
        return context.page(&old.title(context), html! { (warning) (buttons) });
    }
    layout::redirect(&booking::move_to(context, &slot.name).await?)
}
