//! The forms that add a ward, or a service with appointments, to a facility.

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::{Fields, Flag};
use crate::ui::{self, Button, Field};
use api::v1;
use i18n::t;
use input::catalogue;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::{Html, html};
use output::Cell;
use output::tables::labels;
use serde::Deserialize;

#[derive(Deserialize)]
struct ClinicForm {
    specialty: i32,
    remote: Flag,
}

#[derive(Deserialize)]
struct WardForm {
    beds: String,
    area: i32,
    age: i32,
    isolation: Flag,
    ventilator: Flag,
}

/// Returns the submitted code or, without one, a code made of the labels of the service's kind.
fn submitted_code(context: &RequestContext<'_>, prefix: &str, kind: &[Cell]) -> String {
    let words: Vec<_> = kind.iter().map(|label| label.to_csv_field().replace('_', "-")).collect();
    match context.fields.text("code").trim() {
        "" => format!("{prefix}{}", words.join("-")),
        code => code.to_owned(),
    }
}

/// Parses the submitted form, which its field `form` names.
pub fn submitted_service(context: &RequestContext<'_>) -> Result<v1::ServiceRecord, PageError> {
    if context.fields.text("form") == "clinic" {
        let ClinicForm { specialty, remote } = context.form()?;
        let prefix = if remote.is_set() { "tele-" } else { "" };
        let code = submitted_code(context, prefix, &[labels::specialty(specialty)]);
        return Ok(catalogue::clinic_record(&code, specialty, remote.is_set()));
    }

    let form: WardForm = context.form()?;
    let Ok(beds @ 1..=BEDS_PER_SERVICE_MAX) = form.beds.trim().parse() else {
        let beds_per_service_max = BEDS_PER_SERVICE_MAX;
        let message = t!(context, "web-operator-number-beds-enter", beds_per_service_max);
        return Err(PageError::InvalidInput(message));
    };
    let bed = v1::BedType {
        area: form.area,
        age_group: form.age,
        isolation: form.isolation.is_set(),
        ventilator: form.ventilator.is_set(),
        ..Default::default()
    };
    let mut kind = vec![labels::area(bed.area)];
    kind.extend(labels::attributes(&bed));
    Ok(catalogue::ward_record(&submitted_code(context, "bed-", &kind), bed, beds))
}

/// What a form adds.
#[derive(Clone, Copy)]
pub enum Kind {
    Clinic,
    Ward,
}

impl Kind {
    /// Returns the value of the field `form`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Clinic => "clinic",
            Self::Ward => "ward",
        }
    }

    pub fn title(self, context: &RequestContext<'_>) -> &'static str {
        match self {
            Self::Clinic => t!(context, "web-operator-new-service-appointments"),
            Self::Ward => t!(context, "web-operator-new-ward"),
        }
    }

    /// Renders the form, which posts the `hidden` fields to `action`.
    pub fn form(self, context: &RequestContext<'_>, action: &str, hidden: &Fields) -> Html {
        let name = self.name();
        let is_submitted = context.fields.text("form") == name;
        let code = Field::text("code", t!(context, "web-operator-code-lower-case"))
            .id(format!("{name}-code"))
            .hint(t!(context, "web-hospital-code-hint"))
            .value(if is_submitted { context.fields.text("code") } else { "" });

        let inputs = match self {
            Self::Clinic => clinic_inputs(context, &code),
            Self::Ward => ward_inputs(context, &code),
        };
        ui::form(action, hidden.clone().with("form", name), inputs)
    }
}

fn ward_inputs(context: &RequestContext<'_>, code: &Field) -> Html {
    let form = &context.fields;
    let areas = (1..)
        .take_while(|area| v1::BedArea::try_from(*area).is_ok())
        .map(|area| (area, context.cell_title(labels::area(area))));
    let ages = (0..).take_while(|age| v1::AgeGroup::try_from(*age).is_ok()).map(|age_group| {
        match labels::attributes(&v1::BedType { age_group, ..Default::default() }) {
            none if none.is_empty() => (age_group, t!(context, "web-operator-all").to_owned()),
            attributes => (age_group, context.cell_title(Cell::List(attributes))),
        }
    });

    html! {
        (Field::input("number", "beds", t!(context, "web-operator-number-beds"))
            .min(1).max(BEDS_PER_SERVICE_MAX).required().value(form.text("beds")))
        (Field::select("area", t!(context, "web-operator-area"), areas).value(form.text("area")))
        (Field::select("age", t!(context, "web-operator-age-group"), ages).value(form.text("age")))
        (ui::checkbox("isolation", t!(context, "web-operator-isolation"), form.has("isolation")))
        (ui::checkbox("ventilator", t!(context, "web-operator-ventilator"), form.has("ventilator")))
        (code)
        p.soft { (t!(context, "web-operator-beds-offered-once-ward")) }
        (ui::action_bar(Button::submit(t!(context, "web-operator-add-ward")).main()))
    }
}

fn clinic_inputs(context: &RequestContext<'_>, code: &Field) -> Html {
    let all = (1..).take_while(|number| v1::Specialty::try_from(*number).is_ok());
    let specialties = all.map(|number| (number, context.cell_title(labels::specialty(number))));

    html! {
        (Field::select("specialty", t!(context, "web-operator-specialty"), specialties)
            .value(context.fields.text("specialty")))
        (ui::checkbox("remote", t!(context, "web-operator-remote"), context.fields.has("remote")))
        (code)
        p.soft { (t!(context, "web-operator-appointments-once-facility")) }
        (ui::action_bar(Button::submit(t!(context, "web-operator-add-service-2")).main()))
    }
}
