//! Turns on the messages of an import's appointments afterwards.

use crate::components::layout;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::ui::Button;
use api::v1;
use i18n::t;
use maud::Html;

/// Renders the button that turns an import's messages on, or off again.
pub(super) fn button(context: &RequestContext<'_>, import: &v1::AppointmentImport) -> Html {
    let label =
        if import.notify { t!("web-messages-turn-off") } else { t!("web-messages-turn-on") };
    let fields =
        with("number", import.import_number).with_some("enabled", (!import.notify).then_some(1));
    Button::submit(context.translate(label)).quiet().post("import-messages", fields)
}

pub(super) async fn submit(context: &RequestContext<'_>) -> PageResult {
    rpc_write!(
        context,
        Clinics.set_visit_messages(SetVisitMessagesRequest {
            parent: context.caller.facility.clone(),
            import_number: context.required_field("number")?,
            enabled: Some(context.fields.has("enabled")),
        })
    )?;
    layout::redirect("import?sheet=appointments")
}
