//! Fetches and displays the names and summaries of the patients on a page.

use crate::limits::LISTED_REASON_CHARACTERS_MAX;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::portal::Portal;
use crate::translation::capitalize;
use crate::ui::{self, Facts, PatientBanner, Tag};
use api::v1::{self, DeliveryStatus, Sex};
use i18n::t;
use ledger::limits::DISCLOSURES_MAX;
use maud::{Html, html};
use output::tables::schedules;
use std::collections::{BTreeMap, BTreeSet};

/// The patients that a staff user may see, keyed by the resource name of their case: a hold,
/// booking or referral.
#[derive(Default)]
pub struct PatientsByCase {
    by_case: BTreeMap<String, v1::Patient>,
    withheld: BTreeSet<String>,
    /// Whether a call failed, so that a missing name may exist.
    is_incomplete: bool,
}

impl PatientsByCase {
    /// Returns whether a call failed, so that a missing name may exist.
    pub const fn is_incomplete(&self) -> bool {
        self.is_incomplete
    }

    /// Returns the details of the patient of `case`, which names a hold, booking or referral.
    pub fn details(&self, case: &str) -> Option<&v1::PersonDetails> {
        self.by_case.get(case)?.details.as_ref()
    }

    /// Returns whether the user lacks a legal basis to see the details of the patient of `case`.
    pub fn is_withheld(&self, case: &str) -> bool {
        self.withheld.contains(case)
    }

    /// Returns the full name of the patient of `case`, which names a hold, booking or referral.
    pub fn name(&self, case: &str) -> Option<&str> {
        self.details(case).map(|details| &*details.full_name).filter(|name| !name.is_empty())
    }

    /// Returns the patient's age and sex and the reason for care in `case`, which names a hold,
    /// booking or referral.
    pub fn summary(&self, case: &str) -> Option<&v1::CaseSummary> {
        self.by_case.get(case)?.summary.as_ref()
    }

    /// Returns the age of the patient of `case`, which names a hold, booking or referral.
    pub fn age_years(&self, case: &str) -> Option<u32> {
        self.summary(case)?.age_years
    }

    /// Adds the age, sex and reason for care to a banner's facts and, at a desk, the phone.
    pub fn add_facts(&self, context: &RequestContext<'_>, facts: Facts, case: &str) -> Facts {
        self.add_facts_with(context, facts, case, whole_reason)
    }

    /// Like [`Self::add_facts`], with another way to render the reason.
    pub fn add_facts_with(
        &self,
        context: &RequestContext<'_>,
        facts: Facts,
        case: &str,
        render_reason: fn(&str) -> Html,
    ) -> Facts {
        let summary = self.summary(case);
        let contact = self.details(case).filter(|_| context.portal == Some(Portal::Desk));
        facts
            .with_some(
                t!(context, "web-patient-age-label"),
                summary.and_then(|it| age(context, it)),
            )
            .with_some(
                t!(context, "web-desk-sex"),
                summary.and_then(|it| sex(context, it.sex())).map(capitalize),
            )
            .with_some(
                t!(context, "web-patient-reason-label"),
                summary.map(|it| render_reason(&context.reason_for_care(it))),
            )
            .with_some(t!(context, "web-desk-mobile"), contact.map(|it| ui::telephone(&it.phone)))
    }
}

/// Returns the start of a reason for care on one line, for a list.
pub fn reason_start(reason: &str) -> String {
    let line = reason.split_whitespace().collect::<Vec<_>>().join(" ");
    let Some((end, _)) = line.char_indices().nth(LISTED_REASON_CHARACTERS_MAX) else { return line };

    // A word that is cut in two can read as another.
    let start = line[..end].rsplit_once(' ').map_or(&line[..end], |(words, _)| words);
    format!("{start}…")
}

/// Whether [`reason_start`] shows all of a reason.
pub fn is_short_reason(reason: &str) -> bool {
    reason.chars().count() <= LISTED_REASON_CHARACTERS_MAX && !reason.contains('\n')
}

/// Renders a reason for care whole, with its line breaks.
pub fn whole_reason(reason: &str) -> Html {
    html! { @if is_short_reason(reason) { (reason) } @else { span.typed.reason { (reason) } } }
}

/// Like [`whole_reason`], in a box that scrolls, so that a card's buttons stay in view.
pub fn boxed_reason(reason: &str) -> Html {
    html! { @if is_short_reason(reason) { (reason) } @else {
        span.typed.reason.boxed tabindex="0" { (reason) }
    } }
}

impl RequestContext<'_> {
    /// Fetches the patients of these holds, bookings and referrals. The read is audited, so pass
    /// only the cases that the page shows. If a call fails, as it does without a quorum, the page
    /// is shown without those names.
    pub async fn fetch_patients(&self, cases: Vec<&String>) -> PatientsByCase {
        let cases: BTreeSet<_> = cases.into_iter().filter(|case| !case.is_empty()).collect();
        let cases: Vec<String> = cases.into_iter().cloned().collect();
        let mut patients = PatientsByCase::default();
        for names in cases.chunks(DISCLOSURES_MAX) {
            let names = names.to_vec();
            let consistency = self.read_consistency();
            let response =
                rpc!(self, Details.get_patients(GetPatientsRequest { names, consistency }));
            let Some(response) = self.optional(t!("web-unavailable-patients"), response) else {
                patients.is_incomplete = true;
                break;
            };
            patients.by_case.extend(response.patients);
            patients.withheld.extend(response.withheld);
        }
        patients
    }

    /// Returns a patient's name, or a placeholder text if no name is available.
    pub fn patient_name<'a>(&self, patients: &'a PatientsByCase, case: &str) -> &'a str {
        match patients.name(case) {
            Some(name) => name,
            None if patients.is_withheld(case) => t!(self, "web-patient-name-withheld"),
            None if patients.is_incomplete => t!(self, "web-desk-name-unavailable"),
            None => t!(self, "web-patient-no-name"),
        }
    }

    /// Returns the label of a visit's type, if it has one.
    pub fn visit_type_label(&self, visit_type: v1::VisitType) -> Option<String> {
        let is_stated = visit_type != v1::VisitType::Unspecified;
        is_stated.then(|| self.cell_title(schedules::visit_type(visit_type.into())))
    }

    /// Formats a visit's type and its reason.
    pub fn reason_for_care(&self, summary: &v1::CaseSummary) -> String {
        let reason = &summary.reason;
        match self.visit_type_label(summary.visit_type()) {
            Some(label) if reason.is_empty() => label,
            Some(label) => format!("{label}: {reason}"),
            None => reason.clone(),
        }
    }

    /// Formats an age and sex as `70 años · mujer`, omitting what is unknown.
    pub fn age_and_sex(&self, summary: &v1::CaseSummary) -> String {
        let age = age(self, summary);
        age.as_deref().into_iter().chain(sex(self, summary.sex())).collect::<Vec<_>>().join(" · ")
    }

    /// Renders the delivery status of the latest message to a patient.
    pub fn delivery_tag(&self, status: DeliveryStatus) -> Html {
        let tag = match status {
            DeliveryStatus::Unspecified => return html! {},
            DeliveryStatus::Pending => Tag::plain(t!(self, "web-patient-delivery-pending")),
            DeliveryStatus::Accepted => Tag::plain(t!(self, "web-patient-delivery-accepted")),
            DeliveryStatus::Delivered => Tag::plain(t!(self, "web-patient-delivery-delivered")),
            DeliveryStatus::Called => Tag::plain(t!(self, "web-patient-delivery-called")),
            DeliveryStatus::Failed => Tag::warning(t!(self, "web-patient-delivery-failed")),
            DeliveryStatus::NoContact => Tag::warning(t!(self, "web-patient-delivery-no-contact")),
        };
        html! { (tag) }
    }

    /// Returns a person's age today, if their details have a date of birth.
    pub fn age_years(&self, details: &v1::PersonDetails) -> Option<u32> {
        identity::Day::parse(&details.birth_date)?.age_at(self.now)
    }
}

/// Returns the sex and age as `Hombre, 67 años`, as far as they are known.
pub fn headline(context: &RequestContext<'_>, summary: Option<&v1::CaseSummary>) -> String {
    let person = capitalize(match summary.map(v1::CaseSummary::sex) {
        Some(Sex::Female) => t!(context, "web-patient-female"),
        Some(Sex::Male) => t!(context, "web-patient-male"),
        _ => t!(context, "web-ward-patient"),
    });

    match summary.and_then(|it| it.age_years) {
        Some(0) => format!("{person}, {}", t!(context, "web-patient-age-infant")),
        Some(years) => t!(context, "web-ward-person-aged", person, years),
        None => person,
    }
}

fn stored_name(patient: &v1::PatientMatch) -> Option<&str> {
    patient.details.as_ref().map(|it| it.full_name.as_str()).filter(|name| !name.is_empty())
}

/// Returns a patient's name, or a placeholder.
pub fn name<'a>(context: &RequestContext<'_>, patient: &'a v1::PatientMatch) -> &'a str {
    stored_name(patient).unwrap_or(t!(context, "web-patient-no-name"))
}

/// Formats a date of birth as `12 abr 1968`.
pub fn birth_date(context: &RequestContext<'_>, details: &v1::PersonDetails) -> Option<String> {
    let (year, month, day) = identity::Day::parse(&details.birth_date)?.year_month_day();
    let mut months = t!(context, "web-january-february-march").split(' ');
    let month: String = months.nth(usize::from(month) - 1)?.chars().take(3).collect();
    Some(format!("{day} {month} {year}"))
}

/// Formats a patient's phone as it is read aloud, `222 000 0141`, or says that they have none.
pub fn phone(context: &RequestContext<'_>, patient: &v1::PatientMatch) -> String {
    let number = patient.details.as_ref().map_or("", |it| &it.phone);
    match number {
        "" => t!(context, "web-clinic-no-phone").to_owned(),
        number => ui::format_phone(number),
    }
}

/// Formats a patient's chart numbers as `Exp. 19-0441`, if they have any.
pub fn chart(context: &RequestContext<'_>, details: &v1::PersonDetails) -> Option<String> {
    let numbers = Some(details.chart_numbers.join(", ")).filter(|it| !it.is_empty())?;
    Some(t!(context, "web-patient-chart-short", numbers))
}

pub fn death_tag(context: &RequestContext<'_>, patient: &v1::PatientMatch) -> Html {
    ui::optional(patient.deceased.then(|| Tag::warning(t!(context, "web-patient-deceased"))))
}

/// Returns a banner that names a case's patient, as far as the user may see them.
pub fn banner<'a>(
    context: &RequestContext<'_>,
    case: &'a Case,
    patient: Option<&'a v1::PatientMatch>,
) -> PatientBanner<'a> {
    let mark = Some(case.0.text("mark")).filter(|mark| !mark.is_empty());
    PatientBanner {
        name: patient.and_then(stored_name).or(mark).unwrap_or(t!(context, "web-patient-no-name")),
        chips: ui::optional(patient.map(|it| death_tag(context, it))),
        facts: Facts::default(),
        end: html! {},
    }
}

/// Returns a patient's age, sex and date of birth.
pub fn facts(context: &RequestContext<'_>, patient: &v1::PatientMatch) -> Facts {
    let Some(details) = &patient.details else { return Facts::default() };
    let age_years = patient.age_years.filter(|_| !patient.deceased);
    let summary = v1::CaseSummary { age_years, sex: details.sex, ..Default::default() };

    Facts::default()
        .with_some(t!(context, "web-patient-age-label"), age(context, &summary))
        .with_some(t!(context, "web-desk-sex"), sex(context, summary.sex()).map(capitalize))
        .with_some(t!(context, "web-patient-birth"), birth_date(context, details))
}

fn age(context: &RequestContext<'_>, summary: &v1::CaseSummary) -> Option<String> {
    summary.age_years.map(|years| match years {
        0 => t!(context, "web-patient-age-infant").to_owned(),
        1 => t!(context, "web-patient-age-one").to_owned(),
        _ => t!(context, "web-patient-age", years),
    })
}

pub fn sex(context: &RequestContext<'_>, sex: Sex) -> Option<&'static str> {
    match sex {
        Sex::Female => Some(t!(context, "web-patient-female")),
        Sex::Male => Some(t!(context, "web-patient-male")),
        Sex::Unspecified => None,
    }
}
