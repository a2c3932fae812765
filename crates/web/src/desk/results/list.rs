//! The results as a ranked list with a map: for appointments, and for beds without an emergency.

use super::row::Listing;
use super::{Results, relaxed};
use crate::components::pathway::render_plan;
use crate::components::{near, nearby_map};
use crate::desk::comparison::Comparison;
use crate::desk::{need, pathways};
use crate::request::error::PageError;
use crate::ui::{self, Card, NextStep, Notice};
use i18n::t;
use maud::{Html, html};

impl Results<'_> {
    /// Renders the warnings, the places and their map.
    pub fn render_list(&self) -> Result<Html, PageError> {
        let Self { context, request, .. } = *self;
        let comparison = self.comparison()?;
        let start = request.need.near.or(self.origin.position);
        let start_name = near::name(context).unwrap_or_else(|| self.origin.display_name.clone());

        Ok(html! {
            (ui::optional(self.duplicate.as_ref()))
            (pathways::render_warnings(context, request, &self.directory))
            (render_plan(context, self.remedies.plan.as_ref()))
            div.split.results {
                div.column {
                    @if self.must_refer() { (self.referral_step()) }
                    (self.places(&comparison)?)
                    (self.stabilising(&comparison)?)
                    (self.overrides(&comparison)?)
                }
                div.column {
                    (nearby_map::render(context, start, &start_name, &self.found.candidates))
                    (self.side_notes()?)
                    (self.exclusions())
                }
            }
        })
    }

    /// Whether the main action is to let the cluster ask hospitals.
    pub(super) fn must_refer(&self) -> bool {
        let best = self.found.candidates.first();
        best.is_none_or(|best| self.request.is_bed() && !self.can_send(best))
    }

    fn referral_step(&self) -> NextStep<'static> {
        let context = self.context;
        let title = if self.found.candidates.is_empty() {
            self.no_place_title()
        } else {
            t!(context, "web-desk-acceptance-needed")
        };

        let detail = html! { (t!(context, "web-desk-referral-explained")) };
        NextStep { turn: "", title, detail, action: self.refer_form() }
    }

    /// Renders the ranked places or, without any, the best ones that meet fewer requirements.
    fn places(&self, comparison: &Comparison<'_>) -> Result<Html, PageError> {
        let context = self.context;
        let mut rows = Vec::new();
        for (index, place) in self.found.candidates.iter().enumerate() {
            rows.push(self.row(comparison, place, Listing::Ranked(index))?);
        }

        let count = rows.len();
        let in_time = self.found.candidates.iter().filter(|place| place.in_time).count();
        let is_late = self.is_none_in_time();
        // A plan is already a warning, and a second one would push a phone's button out of view.
        let has_plan = count > 0 && self.remedies.plan.is_some();
        let title = if count == 0 {
            for (place, without) in relaxed(&self.remedies) {
                rows.push(self.row(comparison, place, Listing::Relaxed(without))?);
            }
            t!(context, "web-desk-closest-matches").to_owned()
        } else if !self.request.is_bed() {
            t!(context, "web-desk-appointments-found", count)
        } else if in_time > 0 {
            t!(context, "pathway-options-in-time", count = in_time)
        } else if is_late && has_plan {
            t!(context, "pathway-none-in-time").to_owned()
        } else {
            t!(context, "web-desk-beds-found", count)
        };

        let legend = ui::optional(self.request.is_bed().then(|| comparison.legend()));
        let card = Card::new(title).id("places").aside(legend);
        Ok(html! {
            @if is_late && !has_plan { (Notice::warning(t!(context, "pathway-none-in-time"))) }
            @if !rows.is_empty() { (card.list(rows)) }
        })
    }

    /// Whether a pathway's patient needs a bed, and no ward gives the preferred treatment in time.
    pub(super) fn is_none_in_time(&self) -> bool {
        let wards = self.found.candidates.iter().chain(&self.remedies.overrides);
        self.request.rule.is_some()
            && !pathways::has_preferred_bed(self.request)
            && !wards.chain(&self.found.own_ward).any(|ward| ward.in_time)
    }

    /// Renders how the places were chosen, and the other ways to get one.
    fn side_notes(&self) -> Result<Html, PageError> {
        let context = self.context;

        Ok(ui::panel(html! {
            (pathways::render_rule(context, self.request)?)
            @if !self.must_refer() {
                small {
                    (t!(context, "web-desk-ordered-by-cost")) ". "
                    span.scripted { (t!(context, "web-desk-use-choose-enter-take")) }
                }
                (self.refer_button().post("refer", need::query(context)))
            }
            @if self.request.is_bed() { (self.agreed_link()) }
        }))
    }
}
