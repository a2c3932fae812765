//! The facilities that keep their own copy of the patient's details, and the removal of one.

use crate::components::layout;
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, none_if_forbidden};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Item};
use i18n::t;
use maud::{Html, html};

/// Lists those facilities, if there are any and the session may see them.
pub async fn render(context: &RequestContext<'_>) -> Result<Html, PageError> {
    let person = reference_by_id(&context.caller.person);
    let response = rpc!(context, Details.get_details_copies(GetDetailsCopiesRequest { person }));
    let Some(response) = none_if_forbidden(response)? else { return Ok(html! {}) };

    let mut rows = Vec::new();
    for name in &response.facilities {
        let remove = Button::submit(t!(context, "web-citizen-remove-copy")).danger();
        let facility = context.facility(name).await?;
        rows.push(
            Item::new(facility.display_name)
                .below(remove.post("forget-copy", with("facility", name))),
        );
    }

    let card =
        Card::new(t!(context, "web-citizen-copies")).body(t!(context, "web-citizen-copies-effect"));
    Ok(ui::optional((!rows.is_empty()).then(|| card.list(rows))))
}

pub async fn remove(context: &RequestContext<'_>) -> PageResult {
    let person = reference_by_id(&context.caller.person);
    let facility = context.required_field("facility")?;
    rpc_write!(
        context,
        Details.remove_details_copy(RemoveDetailsCopyRequest { person, facility })
    )?;
    layout::redirect("details?copy_removed=1")
}
