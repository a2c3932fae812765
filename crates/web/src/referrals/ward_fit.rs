//! What decides which wards suit a patient, and how a ward falls short of that.

use crate::request::context::RequestContext;
use crate::ui::Tag;
use api::v1::{self, AgeClass, BedArea, WardFit, service_kind::Kind};
use i18n::t;
use maud::{Html, Output, ToHtml, html};

/// A way in which a ward falls short of a need, and what the sender can do about it.
pub struct Drawback {
    pub title: &'static str,
    pub advice: &'static str,
}

impl ToHtml for Drawback {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { strong { (self.title) "." } " " (self.advice) });
    }
}

/// Explains to the sender why a ward of this `kind` is not a preferred one for `need`.
pub fn drawbacks(
    context: &RequestContext<'_>,
    need: &v1::Need,
    kind: Option<v1::ServiceKind>,
    fit: WardFit,
) -> Vec<Drawback> {
    let (Some(v1::need::Kind::Bed(needed)), Some(Kind::Bed(ward))) =
        (need.kind, kind.and_then(|it| it.kind))
    else {
        return Vec::new();
    };
    let is_other_age = ward.area() != BedArea::Labour
        && ward.age_group != 0
        && ![0, ward.age_group].contains(&needed.age_group);

    let care = match fit {
        WardFit::Unspecified | WardFit::Preferred => return Vec::new(),
        WardFit::Alternative if is_other_age => None,
        WardFit::Alternative if gives_more_care(need, kind) => Some(Drawback {
            title: t!(context, "web-decision-critical-bed"),
            advice: t!(context, "web-decision-critical-bed-advice"),
        }),
        WardFit::Alternative => Some(Drawback {
            title: t!(context, "web-decision-other-patients"),
            advice: t!(context, "web-decision-other-patients-advice"),
        }),
        WardFit::Entry => Some(Drawback {
            title: match ward.area() {
                BedArea::Labour => t!(context, "web-decision-entry-labour"),
                _ => t!(context, "web-decision-entry"),
            },
            advice: t!(context, "web-decision-entry-advice"),
        }),
        WardFit::Stabilising => Some(Drawback {
            title: t!(context, "web-decision-stabilises"),
            advice: t!(context, "web-decision-stabilises-advice"),
        }),
    };
    let age = is_other_age.then(|| Drawback {
        title: t!(context, "web-decision-other-age"),
        advice: t!(context, "web-decision-other-age-advice"),
    });
    care.into_iter().chain(age).collect()
}

/// Whether a ward is an intensive care unit, and the need is for less.
fn gives_more_care(need: &v1::Need, kind: Option<v1::ServiceKind>) -> bool {
    let is_critical = |area| matches!(area, BedArea::Intensive | BedArea::NeonatalIntensive);
    match (need.kind, kind.and_then(|it| it.kind)) {
        (Some(v1::need::Kind::Bed(needed)), Some(Kind::Bed(ward))) => {
            is_critical(ward.area()) && !is_critical(needed.area())
        }
        _ => false,
    }
}

/// Tells the receiving ward, of this `kind`, what to prepare for a patient whom it does not suit.
pub fn receiver_warning(
    context: &RequestContext<'_>,
    referral: &v1::Referral,
    kind: Option<v1::ServiceKind>,
) -> Option<&'static str> {
    let is_critical_bed = referral.need.as_ref().is_some_and(|need| gives_more_care(need, kind));
    match referral.ward_fit() {
        WardFit::Unspecified | WardFit::Preferred => None,
        WardFit::Alternative if is_critical_bed => {
            Some(t!(context, "web-decision-receiver-critical-bed"))
        }
        WardFit::Alternative => Some(t!(context, "web-decision-receiver-alternative")),
        WardFit::Entry => Some(t!(context, "web-decision-receiver-entry")),
        WardFit::Stabilising => Some(t!(context, "web-decision-receiver-stabilises")),
    }
}

/// Marks a newborn and a pregnant patient.
pub fn patient_tags(context: &RequestContext<'_>, need: Option<&v1::Need>) -> Html {
    html! { @if let Some(need) = need {
        @if need.age_class() == AgeClass::Newborn {
            (Tag::good(t!(context, "web-decision-newborn")))
        }
        @if need.pregnant { (Tag::good(t!(context, "web-decision-pregnant"))) }
    } }
}
