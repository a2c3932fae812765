//! The forms that close a referral before its patient arrives, and the confirmation of a death.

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

/// Renders a form that records a death.
pub fn death_form(context: &RequestContext<'_>, action: &str, fields: Fields) -> Markup {
    let content = html! {
        (death_confirmation(context))
        button { (t!(context, "web-desk-death-record")) }
    };
    forms::form(action, fields, content)
}

/// Renders the effects of a death, and a checkbox that the user must tick to submit the form.
pub fn death_confirmation(context: &RequestContext<'_>) -> Markup {
    html! {
        p { (t!(context, "web-desk-death-effects")) }
        p { label {
            input type="checkbox" name="checked" value="1" required;
            " " (t!(context, "web-desk-death-checked"))
        } }
    }
}
