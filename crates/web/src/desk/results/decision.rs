//! The results for an emergency's bed: one recommendation, the other options, and the nearer
//! hospitals that the search passed over.

use super::row::Listing;
use super::{Results, passed_over, relaxed};
use crate::components::pathway::render_plan;
use crate::desk::comparison::Comparison;
use crate::desk::pathways;
use crate::request::error::PageError;
use crate::ui::{Card, NextStep, Notice};
use api::v1::WardFit;
use i18n::t;
use maud::{Html, html};

impl Results<'_> {
    /// Renders the decision. The recommended ward is the first that a form names.
    pub fn render_decision(&self) -> Result<Html, PageError> {
        let Self { context, request, ref found, .. } = *self;
        let comparison = self.comparison()?;
        let stabilising = self.remedies.stabilising.as_ref().map(|ward| &ward.service);
        let mut listed = found.candidates.iter().chain(&found.own_ward);
        let is_stabilising_listed = listed.any(|ward| Some(&ward.service) == stabilising);

        let recommended = found.candidates.first().map_or("", |best| &best.service);
        let booked = request.booked_ward().map_or("", String::as_str);

        // The clerk may be reading, so this updates only if the recommended or booked ward changes.
        Ok(html! { div.contents id="decision" data-live data-key={ (recommended) " " (booked) } {
            div data-changed hidden tabindex="-1" {
                (Notice::warning(t!(context, "web-decision-changed")))
            }
            (pathways::render_warnings(context, request, &self.directory))
            (render_plan(context, self.remedies.plan.as_ref()))
            @match found.candidates.first() {
                Some(best) => (self.recommendation(&comparison, best)?),
                None => (self.search_step()),
            }
            div.split.results {
                div.column {
                    (self.other_options(&comparison)?)
                    @if !is_stabilising_listed { (self.stabilising(&comparison)?) }
                    (self.overrides(&comparison)?)
                }
                div.column {
                    (passed_over::render(context, &found.passed_over, self.zone()))
                    @if found.candidates.is_empty() { (self.exclusions()) }
                    (pathways::render_rule(context, request)?)
                    p { (self.agreed_link()) }
                }
            }
        } })
    }

    /// Renders what to do while no ward can be recommended.
    fn search_step(&self) -> Html {
        let context = self.context;
        let title = match &self.remedies.stabilising {
            None => self.no_place_title().to_owned(),
            Some(ward) if ward.facility == self.origin.name => {
                t!(context, "web-decision-stabilise-here").to_owned()
            }
            Some(ward) => t!(context, "pathway-plan-stabilise", name = &ward.facility_display_name),
        };

        let detail = html! { (t!(context, "web-decision-keeps-searching")) };
        html! { (NextStep { turn: "", title: &title, detail, action: self.refer_form() }) }
    }

    fn other_options(&self, comparison: &Comparison<'_>) -> Result<Html, PageError> {
        let mut rows = Vec::new();
        for (index, place) in self.found.candidates.iter().enumerate().skip(1) {
            rows.push(self.row(comparison, place, Listing::Ranked(index))?);
        }
        for (place, without) in relaxed(&self.remedies) {
            rows.push(self.row(comparison, place, Listing::Relaxed(without))?);
        }
        if let Some(place) = &self.found.own_ward {
            let has_bed = place.ward_fit() == WardFit::Preferred && !place.overcapacity;
            let suffices = self.found.own_ward_is_best || has_bed && self.request.rule.is_none();
            let index = if suffices { 0 } else { rows.len() };
            rows.insert(index, self.row(comparison, place, Listing::Own)?);
        }

        let card = Card::new(t!(self.context, "web-decision-other-options")).id("places");
        Ok(html! { @if !rows.is_empty() { (card.aside(comparison.legend()).list(rows)) } })
    }
}
