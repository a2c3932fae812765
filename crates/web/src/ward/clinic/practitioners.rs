//! The names, rooms and weekly timetable of a facility's practitioners.

use super::period::Clinic;
use super::timetable;
use crate::components::layout;
use crate::components::page::Page;
use crate::components::staff::practitioner_resource;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Field, Icon, Notice};
use api::v1;
use i18n::t;
use maud::html;
use serde::Deserialize;
use std::collections::BTreeSet;

/// Returns the staff numbers of the practitioners who have a shift or an extra session.
pub fn scheduled(schedules: &[v1::Schedule]) -> BTreeSet<u32> {
    let shifts = schedules.iter().flat_map(|one| &one.shifts).map(|shift| shift.practitioner);
    let sessions = schedules
        .iter()
        .flat_map(|one| &one.exceptions)
        .filter(|entry| entry.slot_minutes > 0)
        .map(|entry| entry.practitioner);
    shifts.chain(sessions).filter(|number| *number > 0).collect()
}

/// Returns the staff numbers and names of these practitioners, for a field's list.
pub fn options(clinic: &Clinic<'_>, numbers: &BTreeSet<u32>) -> Vec<(String, String)> {
    numbers.iter().map(|number| (number.to_string(), clinic.practitioner_label(*number))).collect()
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct NameForm {
    practitioner: Option<u32>,
    text: String,
    room: String,
    /// The practitioner whose name was just saved.
    saved: Option<u32>,
}

/// Renders a form for each practitioner, and saves one. Empty fields remove the name and room.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let NameForm { practitioner, text, room, saved } = context.form()?;
    let mut failure = None;
    if let Some(number) = practitioner.filter(|_| context.is_post()) {
        let name = practitioner_resource(&context.caller.facility, number);
        let display_name = Some(v1::DisplayName {
            text: text.trim().into(),
            room: room.trim().into(),
            practitioner: None,
        });
        match rpc_write!(
            context,
            Staff.put_display_name(PutDisplayNameRequest { name, display_name })
        ) {
            Err(rejection) if !rejection.is_retryable() => failure = Some(rejection),
            response => {
                let fields = with("at", response?.revision).with("saved", number);
                return layout::redirect(&fields.to_url("practitioners"));
            }
        }
    }

    let clinic = Clinic::fetch(context).await?;
    let schedules = clinic.schedules().await?;
    let numbers = scheduled(&schedules);
    let body = html! {
        @if let Some(name) = saved.map(|number| clinic.practitioner_label(number)) {
            (Notice::success(t!(context, "web-clinic-practitioner-saved", name)))
        }
        @if numbers.is_empty() {
            (ui::empty_state(Icon::People, t!(context, "web-clinic-practitioners-empty"), ""))
        }
        div.split {
            div.column { @for number in numbers {
                (card(&clinic, number, failure.as_ref().filter(|_| practitioner == Some(number))))
            } }
            (ui::optional(timetable::card(&clinic, &schedules)))
        }
    };
    let absences = Button::link(t!(context, "web-clinic-absences"), "absences");
    let page =
        Page::new(t!(context, "web-clinic-practitioners")).layout("timetable").actions(absences);
    page.subtitle(t!(context, "web-clinic-practitioners-hint")).render(context, body)
}

fn card(clinic: &Clinic<'_>, number: u32, failure: Option<&PageError>) -> Card {
    let context = clinic.context;
    let values = match clinic.practitioner(number) {
        _ if failure.is_some() => context.fields.clone(),
        Some(stored) => with("text", &stored.text).with("room", &stored.room),
        None => Default::default(),
    };
    let is_room = failure.and_then(|it| it.rejected_field()).is_some_and(|it| it.ends_with("room"));
    let field = |name, label, is_rejected: bool| {
        let error = failure.filter(|_| is_rejected).map(|it| it.message_with_label(context, label));
        let field = Field::text(name, label).id(format!("{name}-{number}"));
        field.value(values.text(name)).autofocus(error.is_some()).error(error)
    };

    let save = Button::submit(t!(context, "web-ward-save"));
    let content = html! { div.tiles {
        (field("text", t!(context, "web-clinic-name"), !is_room))
        (field("room", t!(context, "web-clinic-room"), is_room).button(save))
    } };
    let form = ui::form("practitioners", with("practitioner", number), content);
    Card::new(t!(context, "web-clinic-practitioner-number", number)).body(form)
}
