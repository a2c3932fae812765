//! Labels for emergency pathways and their treatments.

use super::labels::enum_labels;
use crate::formats::Cell;
use api::v1;
use i18n::{Texts, t};

enum_labels! {
    /// Returns the label of a pathway.
    pathway(v1::Pathway) {
        Unspecified: "unspecified", t!("pathway-none");
        HeartAttack: "heart-attack", t!("pathway-heart-attack");
        Stroke: "stroke", t!("pathway-stroke");
        Obstetric: "obstetric", t!("pathway-obstetric");
        Trauma: "trauma", t!("pathway-trauma");
    }
    /// Returns the label of a treatment's tier.
    tier(v1::TreatmentTier) {
        Unspecified: "unspecified", t!("pathway-none");
        Primary: "primary", t!("pathway-tier-primary");
        Fallback: "fallback", t!("pathway-tier-fallback");
        Stabilisation: "stabilisation", t!("pathway-tier-stabilisation");
    }
}

pub(super) fn treatment(treatment: Option<&v1::Treatment>) -> Cell {
    treatment.map_or(Cell::Empty, |treatment| tier(treatment.tier))
}

/// Describes a plan's two steps as instructions for staff.
#[must_use]
pub fn plan_steps(plan: &v1::TreatmentPlan) -> [Texts<String>; 2] {
    let codes = plan.first_treatment.iter().flat_map(|it| &it.capabilities);
    let treatment = Texts::from_fn(|language| {
        let names =
            codes.clone().map(|it| super::diversion::capability(it).to_display_text(language));
        names.collect::<Vec<_>>().join(" + ")
    });
    let name = &plan.first_display_name;
    let first = if plan.before_departure {
        t!("pathway-plan-here", treatment, name)
    } else if codes.count() == 0 {
        t!("pathway-plan-stabilise", name)
    } else {
        t!("pathway-plan-first", treatment, name)
    };

    let name = &plan.onward_display_name;
    let onward = if plan.onward_ward.is_empty() {
        t!("pathway-plan-no-onward").into()
    } else {
        t!("pathway-plan-onward", name, minutes = plan.onward_seconds.div_ceil(60))
    };
    [first, onward]
}
