//! The results of a search. A triaged patient gets a bed only through a referral: an emergency goes
//! to the hospital that the clerk chooses, and any other patient to one that accepts.

mod decision;
mod list;
mod passed_over;
mod recommendation;
mod row;

use super::comparison::Comparison;
use super::need::{self, CaseWithNeed};
use super::{duplicates, onset};
use crate::limits::PLACES_SHOWN;
use crate::request::calls::{FacilityDirectory, allow_stale};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::ui::{self, Button, Card, Item, Notice};
use api::v1::{self, BasisKind, service_kind::Kind};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;
use row::Listing;
use std::collections::BTreeMap;

/// The places that a search found.
pub struct Results<'a> {
    context: &'a RequestContext<'a>,
    request: &'a CaseWithNeed,
    origin: v1::Facility,
    found: v1::SearchPlacesResponse,
    remedies: v1::Remedies,
    directory: FacilityDirectory,
    /// The beds in service, by ward.
    open_beds: BTreeMap<String, u32>,
    duplicate: Option<Notice>,
}

impl<'a> Results<'a> {
    /// Searches for places.
    pub async fn fetch(
        context: &'a RequestContext<'a>,
        request: &'a CaseWithNeed,
    ) -> Result<Self, PageError> {
        let origin = context.own_facility().await?;
        let near = request.need.near.or(origin.position);
        let origin_if = |applies: bool| if applies { origin.name.clone() } else { String::new() };
        let mut found = rpc!(
            context,
            Bookings.search_places(SearchPlacesRequest {
                need: Some(v1::Need { near, ..request.need.clone() }),
                person: request.case.person(),
                triage: request.triage,
                ask: true,
                // A clinic without wards may also give a pathway's fallback before the transfer.
                known_at: origin_if(request.need.pathway != 0),
                origin: origin_if(request.is_emergency_bed()),
                limit: PLACES_SHOWN,
            })
        )?;
        let remedies = found.remedies.take().required("remedies")?;
        let duplicate = Box::pin(duplicates::warning(context, request)).await;

        let others = relaxed(&remedies)
            .map(|(place, _)| place)
            .chain(&remedies.stabilising)
            .chain(&found.own_ward)
            .chain(&remedies.overrides);
        let all: Vec<_> = others.chain(&found.candidates).collect();
        let names = all.iter().map(|it| &it.facility).chain(request.booked_ward());
        let directory = context.fetch_directory(names.collect()).await?;
        let mut open_beds = BTreeMap::new();
        for place in all {
            let open = fetch_open_beds(context, place).await;
            open_beds.extend(open.map(|open| (place.service.clone(), open)));
        }

        Ok(Self { context, request, origin, found, remedies, directory, open_beds, duplicate })
    }

    /// Returns the time zone of the desk's facility.
    pub fn zone(&self) -> &str {
        &self.origin.time_zone
    }

    /// Whether the clerk must give the patient's age before any ward is offered.
    pub const fn needs_age(&self) -> bool {
        self.found.age_decides
    }

    /// Whether the wards are for an adult only because the patient's age is unknown.
    pub const fn assumes_adult(&self) -> bool {
        self.found.adult_assumed
    }

    /// Whether the usual next step may have the filled button and the focus.
    fn has_default(&self) -> bool {
        self.duplicate.is_none() && !self.request.needs_review()
    }

    /// Whether the clerk may book a place without waiting for its facility or for consent.
    fn can_send(&self, place: &v1::Candidate) -> bool {
        self.request.is_emergency && place.basis() != BasisKind::ConsentRequest
    }

    fn comparison(&self) -> Result<Comparison<'_>, PageError> {
        let Self { context, request, ref remedies, .. } = *self;
        let ranked = &self.found.candidates;
        let rule = request.rule.as_ref();
        let mut comparison = Comparison {
            context,
            preferred: rule.map_or(&[], |rule| &rule.capabilities),
            elapsed_seconds: rule.map(|_| onset::elapsed_seconds(context, request.need.onset_time)),
            scale_seconds: 0,
            has_preparation: false,
            zone: self.zone(),
        };

        // A hospital that is hours past the limit would shrink the other bars to nothing.
        let scaled = ranked.iter().take(if rule.is_some() { 2 } else { ranked.len() });
        let others = relaxed(remedies).map(|(place, _)| place).chain(&remedies.stabilising);
        for place in scaled.chain(others).chain(&self.found.own_ward) {
            comparison.fit(&self.hospital(place, Listing::Override)?);
        }
        Ok(comparison)
    }

    /// Returns the button that lets the cluster search and ask hospitals.
    fn refer_button(&self) -> Button {
        Button::submit(t!(self.context, "web-desk-refer-system-searches"))
    }

    /// Renders that button as the page's main action.
    fn refer_form(&self) -> Html {
        let is_main = self.has_default();
        let button = self.refer_button().large().main_if(is_main).autofocus(is_main);
        button.post("refer", need::query(self.context))
    }

    /// Says that the search found no place.
    fn no_place_title(&self) -> &'static str {
        if self.remedies.nowhere && self.remedies.stabilising.is_none() {
            t!(self.context, "web-desk-no-facility-country-offers")
        } else {
            t!(self.context, "web-desk-no-place-type-available")
        }
    }

    /// Renders the nearest ward that can stabilise the patient.
    fn stabilising(&self, comparison: &Comparison<'_>) -> Result<Html, PageError> {
        let context = self.context;
        let Some(place) = &self.remedies.stabilising else {
            let warning = Notice::warning(t!(context, "pathway-stabilising-none"));
            return Ok(ui::optional(self.request.rule.as_ref().map(|_| warning)));
        };

        let number = &self.directory.get(&place.facility).telephone;
        let call = html! { @if place.facility != self.origin.name && !number.is_empty() {
            p { (t!(context, "pathway-call-first")) " " (ui::telephone(number)) }
        } };
        let card = Card::new(t!(context, "pathway-stabilising-title")).id("stabilising");
        Ok(html! { (card.aside(call).list([self.row(comparison, place, Listing::Stabilising)?])) })
    }

    /// Renders the wards that give other care than the first, or that no road leads to.
    fn overrides(&self, comparison: &Comparison<'_>) -> Result<Html, PageError> {
        let title = t!(self.context, "pathway-overrides-title");
        let rows = html! { ul.list { @for place in &self.remedies.overrides {
            (self.row(comparison, place, Listing::Override)?)
        } } };

        Ok(html! { @if !self.remedies.overrides.is_empty() {
            (ui::disclosure("overrides", title, self.found.candidates.is_empty(), rows))
        } })
    }

    /// Renders how many services the search excluded, by reason.
    fn exclusions(&self) -> Html {
        let context = self.context;
        let rows = html! { ul.list { @for entry in &self.found.exclusions {
            (Item::new(context.cell_title(labels::exclusion_reason(entry.reason))).end(entry.count))
        } } };

        html! { @if !self.found.exclusions.is_empty() {
            (ui::disclosure("excluded", t!(context, "web-desk-excluded-places"), false, rows))
        } }
    }

    fn agreed_link(&self) -> Button {
        let url = need::query(self.context).to_url("agreed");
        Button::link(t!(self.context, "web-desk-agreed"), url).quiet()
    }
}

fn bed_type(place: &v1::Candidate) -> Option<v1::BedType> {
    if let Kind::Bed(bed) = place.kind?.kind? { Some(bed) } else { None }
}

async fn fetch_open_beds(context: &RequestContext<'_>, place: &v1::Candidate) -> Option<u32> {
    bed_type(place)?;
    let name = place.service.clone();
    let consistency = allow_stale();
    let response = rpc!(context, Capacities.get_capacity(GetCapacityRequest { name, consistency }));
    Some(context.optional(t!("web-unavailable-beds"), response)?.capacity?.beds?.open)
}

/// Returns the best places of the relaxed searches, each with the requirement that it drops.
fn relaxed(remedies: &v1::Remedies) -> impl Iterator<Item = (&v1::Candidate, &'static str)> {
    let all = [
        (&remedies.without_isolation, "isolation"),
        (&remedies.without_ventilator, "ventilator"),
        (&remedies.without_both, "both"),
        (&remedies.later, ""),
    ];
    all.into_iter().filter_map(|(place, without)| Some((place.as_ref()?, without)))
}
