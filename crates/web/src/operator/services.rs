//! Lists a facility's services, and adds a ward or a service with appointments.

use crate::components::{forms, frame, places};
use crate::request::calls::newest;
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use client::catalogue;
use i18n::{Message, t};
use input::values;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::{Markup, html};
use output::Cell;
use output::tables::{self, words};
use wire::v1;

/// The values of the hidden field `form`.
const WARD: &str = "ward";
const CLINIC: &str = "clinic";

/// The services of the facility `clues`; without a valid one, the field to enter it.
pub async fn page(visit: &Visit<'_>) -> Answer {
    if !visit.fields.has("clues") {
        return search(visit, None);
    }
    match facility(visit).await {
        Ok(facility) => services(visit, &facility, None),
        Err(failure) if failure.passes() => Err(failure),
        Err(failure) => search(visit, Some(&failure.told(visit))),
    }
}

/// Adds the service of the submitted form.
pub async fn add(visit: &Visit<'_>) -> Answer {
    let facility = facility(visit).await?;
    match import(visit, &facility).await {
        Ok(()) => {
            let fields = visit.fields.only(&["clues"]).with("added", code(visit));
            frame::see(&fields.to("services"))
        }
        Err(failure) if failure.passes() => Err(failure),
        Err(failure) => services(visit, &facility, Some(&failure.told(visit))),
    }
}

async fn facility(visit: &Visit<'_>) -> Result<v1::Facility, Failure> {
    let clues = values::clues(visit.fields.text("clues").trim());
    let name = format!("facilities/{}", clues.map_err(|error| visit.unread(&error))?);
    let found =
        ask!(visit, Catalogue.get_facility(GetFacilityRequest { name, consistency: newest() }))?;
    Ok(found.facility.unwrap_or_default())
}

fn code<'a>(visit: &'a Visit<'_>) -> &'a str {
    visit.fields.text("code").trim()
}

async fn import(visit: &Visit<'_>, facility: &v1::Facility) -> Result<(), Failure> {
    let service = submitted(visit)?;
    if let Some(conflict) = catalogue::conflict(facility, &service.code, service.beds.is_some()) {
        return Err(Failure::Wrong(conflict.into_language(visit.language)));
    }
    let facilities = vec![catalogue::with_service(facility, service)];
    let response =
        change!(visit, Catalogue.import_facilities(ImportFacilitiesRequest { facilities }))?;
    match response.outcomes.iter().find_map(tables::refusal) {
        Some(rejection) => Err(Failure::Wrong(rejection.into_language(visit.language))),
        None => Ok(()),
    }
}

fn submitted(visit: &Visit<'_>) -> Result<v1::ServiceRecord, Failure> {
    let fields = &visit.fields;
    if fields.text("form") == CLINIC {
        return Ok(catalogue::clinic(code(visit), visit.needs("specialty")?, fields.has("remote")));
    }
    let beds = fields.parsed("beds").filter(|beds| (1..=BEDS_PER_SERVICE_MAX).contains(beds));
    let out_of_range = || {
        Failure::Wrong(t!(
            visit,
            "web-operator-number-beds-enter",
            beds_per_service_max = BEDS_PER_SERVICE_MAX
        ))
    };
    let bed = v1::BedType {
        area: visit.needs("area")?,
        age_group: visit.needs("age")?,
        isolation: fields.has("isolation"),
        ventilator: fields.has("ventilator"),
        ..Default::default()
    };
    Ok(catalogue::ward(code(visit), bed, beds.ok_or_else(out_of_range)?))
}

fn search(visit: &Visit<'_>, wrong: Option<&str>) -> Answer {
    let line = forms::Line {
        name: "clues",
        label: t!(visit, "web-operator-facility-clues"),
        hint: t!(visit, "web-operator-five-letters-six-digits"),
        value: visit.fields.text("clues"),
        wrong,
        button: t!(visit, "web-operator-open"),
    };
    visit.page(t!(visit, "web-operator-add-service"), html! { form action="services" { (line) } })
}

fn services(visit: &Visit<'_>, facility: &v1::Facility, error: Option<&str>) -> Answer {
    let rows = facility.services.iter().map(|service| {
        html! { p {
            strong { (wire::names::code(&service.name)) } " · " (visit.kind(service.kind))
            @if service.status() == v1::ServiceStatus::Closed {
                " · " (t!(visit, "web-operator-closed"))
            }
        } }
    });
    let mut codes = facility.services.iter().map(|service| wire::names::code(&service.name));
    let added = codes.find(|code| *code == visit.fields.text("added"));
    let body = html! {
        @if let Some(error) = error { (forms::alarm(error)) }
        @if let Some(code) = added { (forms::done(&t!(visit, "web-operator-service-added", code))) }
        p { (places::named(facility)) }
        (Form { visit, name: WARD }.ward())
        (Form { visit, name: CLINIC }.clinic())
        (forms::counted(t!(visit, "web-operator-services"), rows))
    };
    visit.page(t!(visit, "web-operator-add-service"), body)
}

/// One of the two forms. After an error it keeps the submitted values.
struct Form<'a> {
    visit: &'a Visit<'a>,
    name: &'static str,
}

impl Form<'_> {
    fn ward(&self) -> Markup {
        let visit = self.visit;
        let areas = (1..).take_while(|area| v1::BedArea::try_from(*area).is_ok());
        let areas = areas.map(|area| (area.to_string(), visit.title(words::area(area))));
        let ages = (0..).take_while(|age| v1::AgeGroup::try_from(*age).is_ok()).map(|age_group| {
            let label = match words::attributes(&v1::BedType { age_group, ..Default::default() }) {
                attributes if attributes.is_empty() => t!(visit, "web-operator-all").to_owned(),
                attributes => visit.title(Cell::List(attributes)),
            };
            (age_group.to_string(), label)
        });
        let inputs = html! {
            label {
                (t!(visit, "web-operator-number-beds"))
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

    fn clinic(&self) -> Markup {
        let all = (1..).take_while(|number| v1::Specialty::try_from(*number).is_ok());
        let option = |number: i32| (number.to_string(), self.visit.title(words::specialty(number)));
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
        let visit = self.visit;
        let inside = html! {
            div.numbers {
                label {
                    (t!(visit, "web-operator-code-lower-case"))
                    input name="code" value=(self.value("code")) required autocomplete="off";
                }
                (inputs)
            }
            p { button { (visit.say(button)) } }
        };
        let hidden = visit.fields.only(&["clues"]).with("form", self.name);
        html! {
            h2 { (visit.say(title)) }
            p.hint { (visit.say(hint)) }
            (forms::form("services", hidden, inside))
        }
    }

    fn value(&self, field: &str) -> &str {
        let fields = &self.visit.fields;
        if fields.text("form") == self.name { fields.text(field) } else { "" }
    }

    /// A list of options, each a value and its text.
    fn select(&self, field: &str, label: Message, options: Vec<(String, String)>) -> Markup {
        html! { label {
            (self.visit.say(label))
            select name=(field) { @for (value, text) in &options {
                option value=(value) selected[value == self.value(field)] { (text) }
            } }
        } }
    }

    fn yes_or_no(&self, field: &str, label: Message) -> Markup {
        let options = [("", t!("web-operator-no")), ("yes", t!("web-operator-yes"))];
        let options = options.map(|(value, text)| (value.into(), self.visit.say(text).into()));
        self.select(field, label, options.into())
    }
}
