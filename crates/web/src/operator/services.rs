//! Lists a facility's services, and adds a ward or a service with appointments.

use crate::components::{forms, layout, places};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use client::catalogue;
use i18n::{Message, t};
use input::values;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::{Markup, html};
use output::Cell;
use output::tables::{self, labels};
use wire::v1;

/// The values of the hidden field `form`, which tells the server whether the ward form or the
/// clinic form was submitted.
const WARD: &str = "ward";
const CLINIC: &str = "clinic";

/// Renders the services of the facility in the `clues` field or, if that is missing or invalid, an
/// input for it.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    if !context.fields.has("clues") {
        return search_page(context, None);
    }
    match fetch_facility(context).await {
        Ok(facility) => services_page(context, &facility, None),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => search_page(context, Some(&failure.message(context))),
    }
}

/// Adds the service of the submitted form.
pub async fn add(context: &RequestContext<'_>) -> PageResult {
    let facility = fetch_facility(context).await?;
    match import(context, &facility).await {
        Ok(()) => {
            let fields = context.fields.only(&["clues"]).with("added", submitted_code(context));
            layout::redirect(&fields.to_url("services"))
        }
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => services_page(context, &facility, Some(&failure.message(context))),
    }
}

async fn fetch_facility(context: &RequestContext<'_>) -> Result<v1::Facility, PageError> {
    let clues = values::clues(context.fields.text("clues").trim());
    let name = format!("facilities/{}", clues.map_err(|error| context.invalid_input(&error))?);
    let response = rpc!(
        context,
        Catalogue.get_facility(GetFacilityRequest { name, consistency: linearizable() })
    )?;
    Ok(response.facility.unwrap_or_default())
}

fn submitted_code<'a>(context: &'a RequestContext<'_>) -> &'a str {
    context.fields.text("code").trim()
}

async fn import(context: &RequestContext<'_>, facility: &v1::Facility) -> Result<(), PageError> {
    let service = submitted_service(context)?;
    if let Some(conflict) =
        catalogue::service_conflict(facility, &service.code, service.beds.is_some())
    {
        return Err(PageError::InvalidInput(conflict.into_language(context.language)));
    }
    let facilities = vec![catalogue::with_service(facility, service)];
    let response =
        rpc_write!(context, Catalogue.import_facilities(ImportFacilitiesRequest { facilities }))?;
    match response.outcomes.iter().find_map(tables::rejection_text) {
        Some(rejection) => Err(PageError::InvalidInput(rejection.into_language(context.language))),
        None => Ok(()),
    }
}

fn submitted_service(context: &RequestContext<'_>) -> Result<v1::ServiceRecord, PageError> {
    let fields = &context.fields;
    if fields.text("form") == CLINIC {
        return Ok(catalogue::clinic_record(
            submitted_code(context),
            context.required_field("specialty")?,
            fields.has("remote"),
        ));
    }
    let beds = fields.parsed("beds").filter(|beds| (1..=BEDS_PER_SERVICE_MAX).contains(beds));
    let out_of_range = || {
        PageError::InvalidInput(t!(
            context,
            "web-operator-number-beds-enter",
            beds_per_service_max = BEDS_PER_SERVICE_MAX
        ))
    };
    let bed = v1::BedType {
        area: context.required_field("area")?,
        age_group: context.required_field("age")?,
        isolation: fields.has("isolation"),
        ventilator: fields.has("ventilator"),
        ..Default::default()
    };
    Ok(catalogue::ward_record(submitted_code(context), bed, beds.ok_or_else(out_of_range)?))
}

fn search_page(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let line = forms::TextInput {
        name: "clues",
        label: t!(context, "web-operator-facility-clues"),
        hint: t!(context, "web-operator-five-letters-six-digits"),
        value: context.fields.text("clues"),
        error,
        button: t!(context, "web-operator-open"),
    };
    context
        .page(t!(context, "web-operator-add-service"), html! { form action="services" { (line) } })
}

fn services_page(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    error: Option<&str>,
) -> PageResult {
    let rows = facility.services.iter().map(|service| {
        html! { p {
            strong { (wire::names::last_segment(&service.name)) } " · "
            (context.kind_label(service.kind))
            @if service.status() == v1::ServiceStatus::Closed {
                " · " (t!(context, "web-operator-closed"))
            }
        } }
    });
    let mut codes =
        facility.services.iter().map(|service| wire::names::last_segment(&service.name));
    let added = codes.find(|code| *code == context.fields.text("added"));
    let body = html! {
        @if let Some(error) = error { (forms::alert(error)) }
        @if let Some(code) = added {
            (forms::success(&t!(context, "web-operator-service-added", code)))
        }
        p { (places::facility_label(facility)) }
        (Form { context, name: WARD }.render_ward_form())
        (Form { context, name: CLINIC }.render_clinic_form())
        (forms::counted_list(t!(context, "web-operator-services"), rows))
    };
    context.page(t!(context, "web-operator-add-service"), body)
}

/// The form that adds a ward, or the one that adds a service with appointments. After an error it
/// keeps the submitted values.
struct Form<'a> {
    context: &'a RequestContext<'a>,
    name: &'static str,
}

impl Form<'_> {
    fn render_ward_form(&self) -> Markup {
        let context = self.context;
        let areas = (1..).take_while(|area| v1::BedArea::try_from(*area).is_ok());
        let areas = areas.map(|area| (area.to_string(), context.cell_title(labels::area(area))));
        let ages = (0..).take_while(|age| v1::AgeGroup::try_from(*age).is_ok()).map(|age_group| {
            let label = match labels::attributes(&v1::BedType { age_group, ..Default::default() }) {
                attributes if attributes.is_empty() => t!(context, "web-operator-all").to_owned(),
                attributes => context.cell_title(Cell::List(attributes)),
            };
            (age_group.to_string(), label)
        });
        let inputs = html! {
            label {
                (t!(context, "web-operator-number-beds"))
                input name="beds" type="number" min="1" max=(BEDS_PER_SERVICE_MAX) required
                    value=(self.value("beds"));
            }
            (self.select("area", t!("web-operator-area"), areas.collect()))
            (self.select("age", t!("web-operator-age-group"), ages.collect()))
            (self.yes_or_no("isolation", t!("web-operator-isolation")))
            (self.yes_or_no("ventilator", t!("web-operator-ventilator")))
        };
        self.render(
            [
                t!("web-operator-new-ward"),
                t!("web-operator-beds-offered-once-ward"),
                t!("web-operator-add-ward"),
            ],
            &inputs,
        )
    }

    fn render_clinic_form(&self) -> Markup {
        let all = (1..).take_while(|number| v1::Specialty::try_from(*number).is_ok());
        let option =
            |number: i32| (number.to_string(), self.context.cell_title(labels::specialty(number)));
        let inputs = html! {
            (self.select("specialty", t!("web-operator-specialty"), all.map(option).collect()))
            (self.yes_or_no("remote", t!("web-operator-remote")))
        };
        self.render(
            [
                t!("web-operator-new-service-appointments"),
                t!("web-operator-appointments-once-facility"),
                t!("web-operator-add-service-2"),
            ],
            &inputs,
        )
    }

    fn render(&self, [title, hint, button]: [Message; 3], inputs: &Markup) -> Markup {
        let context = self.context;
        let content = html! {
            div.numbers {
                label {
                    (t!(context, "web-operator-code-lower-case"))
                    input name="code" value=(self.value("code")) required autocomplete="off";
                }
                (inputs)
            }
            p { button { (context.translate(button)) } }
        };
        let hidden = context.fields.only(&["clues"]).with("form", self.name);
        html! {
            h2 { (context.translate(title)) }
            p.hint { (context.translate(hint)) }
            (forms::form("services", hidden, content))
        }
    }

    fn value(&self, field: &str) -> &str {
        let fields = &self.context.fields;
        if fields.text("form") == self.name { fields.text(field) } else { "" }
    }

    /// Renders a drop-down list. Each option is a value and its label.
    fn select(&self, field: &str, label: Message, options: Vec<(String, String)>) -> Markup {
        html! { label {
            (self.context.translate(label))
            select name=(field) { @for (value, text) in &options {
                option value=(value) selected[value == self.value(field)] { (text) }
            } }
        } }
    }

    fn yes_or_no(&self, field: &str, label: Message) -> Markup {
        let options = [("", t!("web-operator-no")), ("yes", t!("web-operator-yes"))];
        let options =
            options.map(|(value, text)| (value.into(), self.context.translate(text).into()));
        self.select(field, label, options.into())
    }
}
