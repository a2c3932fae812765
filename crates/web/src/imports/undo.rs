//! Lists the imports of appointments, and undoes one.

use crate::components::layout;
use crate::components::page::Page;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Confirmation, Icon, Item};
use api::v1;
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;

const LIST_URL: &str = "import?sheet=appointments";

#[derive(Deserialize)]
struct UndoForm {
    number: u32,
}

async fn fetch(context: &RequestContext<'_>) -> Result<Vec<v1::AppointmentImport>, PageError> {
    let parent = context.caller.facility.clone();
    let consistency = linearizable();
    let response = rpc!(
        context,
        Bookings.get_appointment_imports(GetAppointmentImportsRequest { parent, consistency })
    )?;
    Ok(response.imports)
}

/// Renders the imports that can be undone, if there are any.
pub(super) async fn card(context: &RequestContext<'_>) -> Result<Html, PageError> {
    let mut items = Vec::new();
    for import in fetch(context).await? {
        let time = import.create_time.required("create_time")?;
        let url = with("number", import.import_number).to_url("import-undo");
        let item = Item::new(context.date_time(time, &import.time_zone)).line(t!(
            context,
            "web-import-pending",
            count = import.appointments
        ));
        let item = item.end(super::messages::button(context, &import));
        items.push(item.status(Button::link(t!(context, "web-import-undo"), url).icon(Icon::Undo)));
    }

    Ok(html! {
        @if !items.is_empty() { (Card::new(t!(context, "web-import-earlier")).list(items)) }
    })
}

pub(super) async fn confirm(context: &RequestContext<'_>) -> PageResult {
    let UndoForm { number } = context.form()?;
    let imports = fetch(context).await?;
    let Some(import) = imports.iter().find(|it| it.import_number == number) else {
        return layout::redirect(LIST_URL);
    };

    let when = context.date_time(import.create_time.required("create_time")?, &import.time_zone);
    let question = t!(context, "web-import-undo-question", when);
    let cancels = t!(context, "web-import-undo-cancels", count = import.appointments);
    let messages = if import.notify {
        t!(context, "web-import-undo-notifies")
    } else {
        t!(context, "web-import-undo-silent")
    };
    let keeps = t!(context, "web-import-undo-keeps");
    let confirmation = Confirmation {
        question: &question,
        consequences: &[&cancels, &messages, &keeps],
        confirm: Button::submit(t!(context, "web-import-undo")),
        keep: Button::link(t!(context, "web-ward-change-nothing"), LIST_URL),
    };
    let form = ui::form("import-undo", with("number", number), confirmation.render());
    Page::new(t!(context, "web-import-undo")).own_heading().render(context, form)
}

pub(super) async fn apply(context: &RequestContext<'_>) -> PageResult {
    let UndoForm { number: import_number } = context.form()?;
    let parent = context.caller.facility.clone();
    rpc_write!(
        context,
        Bookings.undo_appointment_import(UndoAppointmentImportRequest { parent, import_number })
    )?;
    layout::redirect(&format!("{LIST_URL}&undone=1"))
}
