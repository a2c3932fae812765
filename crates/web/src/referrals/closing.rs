//! The forms that close a referral before its patient arrives.

use crate::components::forms;
use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::v1::CloseReason::{Died, Improved, TakenElsewhere, Withdrawn};

/// Renders the reasons for closing, which are posted to `action` in the field `close`. A death
/// also cancels the patient's other bookings, so it needs a confirmation.
pub fn render(context: &RequestContext<'_>, action: &str, fields: Fields) -> Markup {
    let reasons = [Withdrawn, Improved, TakenElsewhere].map(i32::from);
    let reasons = reasons.map(|reason| (reason, context.cell_title(labels::close_reason(reason))));
    html! {
        (forms::button_per_value(action, fields.clone(), "close", reasons))
        details id="death" {
            summary { (context.cell_title(labels::close_reason(Died.into()))) }
            (death_form(context, action, fields.with("close", i32::from(Died))))
        }
    }
}

/// Renders the effects of recording a death, and a form that the user must confirm.
pub fn death_form(context: &RequestContext<'_>, action: &str, fields: Fields) -> Markup {
    html! {
        p { (t!(context, "web-desk-death-effects")) }
        (forms::form(action, fields, html! {
            label {
                input type="checkbox" name="checked" value="1" required;
                " " (t!(context, "web-desk-death-checked"))
            }
            button { (t!(context, "web-desk-death-record")) }
        }))
    }
}
