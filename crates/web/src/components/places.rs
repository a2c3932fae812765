//! Display text for facilities, needs and travel.

use crate::components::datetime;
use crate::request::context::RequestContext;
use crate::ui::{self, Field, Tag};
use api::names::{NameField, last_segment};
use api::v1;
use api::v1::need::Kind as Needed;
use api::v1::service_kind::Kind;
use i18n::{Localize, t};
use maud::{Html, html};
use output::Cell;
use output::tables::{diversion, labels};

/// Returns an institution's common name, given its code or resource name.
pub fn institution_label(name: &str) -> &str {
    match last_segment(name) {
        "IMS" => "IMSS",
        "IST" => "ISSSTE",
        "IMB" => "IMSS-Bienestar",
        letters => api::institutions::display_name(letters),
    }
}

/// Returns the names of several institutions, separated by commas.
pub fn institution_labels(codes: &[String]) -> String {
    codes.iter().map(|code| institution_label(code)).collect::<Vec<_>>().join(", ")
}

/// Returns the kind of a facility's service.
pub fn service_kind(facility: &v1::Facility, service: &str) -> Option<v1::ServiceKind> {
    let code = last_segment(service);
    facility.services.iter().find(|entry| entry.name.code() == code)?.kind
}

/// Returns whether a service of this facility requires a doctor's order.
pub fn requires_order(facility: &v1::Facility, service: &str) -> bool {
    let found = facility.services.iter().find(|it| it.name == service);
    found.and_then(|it| it.intake).is_some_and(|intake| intake.order_required())
}

/// Iterates over a facility's open services that offer appointments.
pub fn clinics(facility: &v1::Facility) -> impl Iterator<Item = &v1::Service> {
    facility.services.iter().filter(|service| {
        service.status() == v1::ServiceStatus::Open
            && !matches!(service.kind.and_then(|it| it.kind), Some(Kind::Bed(_)))
    })
}

/// Returns whether a service is a teleconsultation.
pub fn is_remote(kind: Option<v1::ServiceKind>) -> bool {
    matches!(kind.and_then(|kind| kind.kind), Some(Kind::Teleconsultation(_)))
}

/// Renders a facility with its institution and phone number.
pub fn facility_label(facility: &v1::Facility) -> Html {
    html! {
        (facility.display_name) " · " (institution_label(&facility.institution))
        @if !facility.telephone.is_empty() { " · " (ui::telephone(&facility.telephone)) }
    }
}

/// Renders the `state` field, whose value is a state's CLUES prefix.
pub fn state_select(context: &RequestContext<'_>, selected: &str) -> Html {
    let states = geography::STATES.iter().map(|state| (state.clues_prefix, state.name));
    html! { (Field::select("state", t!(context, "web-operator-state"), states).value(selected)) }
}

/// Describes a type of bed as a phrase. It omits an age group that the area implies.
fn bed_label(language: &impl Localize, area: String, bed: v1::BedType) -> String {
    use v1::AgeGroup::{Adult, Paediatric, Unspecified};
    use v1::BedArea::{Labour, NeonatalIntensive, Newborn};
    let ward = match (bed.area(), bed.age_group()) {
        (_, Unspecified) | (Labour, Adult) | (Newborn | NeonatalIntensive, Paediatric) => area,
        (_, Adult) => t!(language, "web-bed-adult", area),
        (_, Paediatric) => t!(language, "web-bed-paediatric", area),
    };
    match (bed.isolation, bed.ventilator) {
        (false, false) => ward,
        (true, false) => t!(language, "web-bed-isolation", ward),
        (false, true) => t!(language, "web-bed-ventilator", ward),
        (true, true) => t!(language, "web-bed-isolation-ventilator", ward),
    }
}

impl RequestContext<'_> {
    /// Returns the `state` field, or else the CLUES prefix of the user's facility.
    pub fn chosen_state(&self) -> &str {
        match self.fields.text("state") {
            "" if let Some(own) = self.caller.facility.state_code() => own,
            state => state,
        }
    }

    /// Describes a kind of service.
    pub fn kind_label(&self, kind: Option<v1::ServiceKind>) -> String {
        match kind.and_then(|kind| kind.kind) {
            None => String::new(),
            Some(Kind::Outpatient(specialty)) => self.cell_title(labels::specialty(specialty)),
            Some(Kind::Teleconsultation(specialty)) => {
                t!(self, "web-title-remote", title = self.cell_title(labels::specialty(specialty)))
            }
            Some(Kind::Bed(bed)) => bed_label(self, self.cell_title(labels::area(bed.area)), bed),
        }
    }

    /// Describes a facility's service by its kind, and adds its code if others have the same kind.
    pub fn service_label(&self, facility: &v1::Facility, service: &str) -> String {
        let kind = service_kind(facility, service);
        let label = self.kind_label(kind);
        let is_alike = |other: &&v1::Service| self.kind_label(other.kind) == label;
        match facility.services.iter().filter(is_alike).count() {
            0 | 1 => label,
            _ => format!("{label} ({})", last_segment(service)),
        }
    }

    /// Describes a care need.
    pub fn need_label(&self, need: Option<&v1::Need>) -> String {
        let kind = need.and_then(|need| need.kind).map(|kind| match kind {
            Needed::Outpatient(slot) => Kind::Outpatient(slot.specialty),
            Needed::Teleconsultation(slot) => Kind::Teleconsultation(slot.specialty),
            Needed::Bed(v1::BedNeed { area, age_group, isolation, ventilator }) => {
                Kind::Bed(v1::BedType { area, age_group, isolation, ventilator, censable: false })
            }
        });
        let mut parts = vec![self.kind_label(Some(v1::ServiceKind { kind }))];
        let required = need.into_iter().flat_map(|need| &need.capabilities);
        parts.extend(required.map(|code| self.cell_text(diversion::capability(code))));
        parts.join(" + ")
    }

    /// Formats a travel time, and marks it if it is an estimate.
    pub fn travel_time(&self, seconds: u32, is_measured: bool) -> String {
        let time = datetime::format_duration(seconds.div_ceil(60));
        if is_measured { time } else { t!(self, "web-time-approximate", time) }
    }

    /// Describes the travel time and distance to a place.
    pub fn travel_label(&self, place: &v1::Candidate) -> String {
        if is_remote(place.kind) {
            return t!(self, "web-no-travel").to_owned();
        }
        // A search without a start has no distances.
        let Some((cost, metres)) = place.cost.zip(place.distance_metres) else {
            return String::new();
        };

        let time = self.travel_time(cost.way_seconds, place.travel_measured);
        let distance = self.cell_text(Cell::Distance { metres: metres.into() });
        t!(self, "web-time-away-distance", time, distance)
    }

    /// Renders an emergency's estimated wait at a hospital, if there is one.
    pub fn wait_on_arrival(&self, seconds: u32) -> Html {
        html! { @if seconds > 0 {
            @let duration = datetime::format_duration(seconds.div_ceil(60));
            small { (t!(self, "web-desk-wait-on-arrival", duration)) }
        } }
    }

    /// Renders the age of a ward's last report, highlighted if it is late.
    pub fn report_age(
        &self,
        time: Option<prost_types::Timestamp>,
        freshness: v1::Freshness,
    ) -> Html {
        let Some(time) = time else {
            return html! { (Tag::warning(t!(self, "web-never-reported"))) };
        };

        html! {
            (self.render_elapsed(|age| t!(self, "web-reported-ago", age), time))
            @if freshness != v1::Freshness::Fresh {
                " " (Tag::warning(self.cell_text(labels::freshness(freshness.into()))))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use i18n::Language;

    #[test]
    fn bed_label_omits_only_an_implied_age_group() {
        use v1::AgeGroup::{Adult, Paediatric};
        use v1::BedArea::{Intensive, Labour, Newborn};
        for (area, age_group, ventilator, expected) in [
            (Newborn, Paediatric, false, "Sala"),
            (Labour, Adult, false, "Sala"),
            (Labour, Paediatric, false, "Sala de pediatría"),
            (Intensive, Adult, true, "Sala de adultos, con ventilador"),
        ] {
            let mut bed = v1::BedType { ventilator, ..Default::default() };
            bed.set_area(area);
            bed.set_age_group(age_group);
            assert_eq!(bed_label(&Language::Es, "Sala".to_owned(), bed), expected);
        }
    }
}
