//! Completes a need for a bed, step by step.

use super::record::{PendingReferral, Record};
use super::{Assessment, Requester, Stated, suggested_pathways};
use crate::details::age::KnownPatient;
use crate::errors::ApiError;
use crate::needs;
use api::convert::{need, pathway};
use api::limits::PREGNANCY_YEARS_MIN;
use api::time;
use api::v1::{self, BedArea, Sex, need::Kind};
use calendar::Zone;
use input::values::Location;
use input::values::need::{Hints, Onset, ParsedNeed, read_onset};
use input::values::pathways::check_onset_day;
use ledger::View;
use ledger::model::{Moment, PathwayRule, Triage};

/// Returns the policy's rule for a pathway.
pub(super) fn rule(view: &View, pathway: i32) -> Option<PathwayRule> {
    view.pathway_rules().find(|rule| rule.pathway as i32 == pathway)
}

/// A need for a bed that is being completed. Its area is unspecified until something names one.
pub(super) struct Draft<'a> {
    view: &'a View,
    stated: &'a Stated<'a>,
    need: v1::Need,
    triage: i32,
    urgency: Option<Triage>,
}

impl<'a> Draft<'a> {
    pub fn new(view: &'a View, stated: &'a Stated<'a>, urgency: Option<Triage>) -> Self {
        let mut need = stated.need.cloned().unwrap_or_default();
        need.kind.get_or_insert(Kind::Bed(v1::BedNeed::default()));
        Self { view, stated, need, triage: stated.triage, urgency }
    }

    pub fn assess(mut self, record: &Record) -> Result<Assessment, ApiError> {
        self.apply_chosen_pathway();
        self.check_is_urgent_enough()?;

        self.add_patient(record.patient);
        self.add_description(record.patient);

        let hints = Hints::read(self.stated.reason());
        let suggested_pathways = self.decide_pathway(&hints, record.pending.as_ref());
        self.add_capabilities(&hints);
        let is_onset_unclear = self.add_onset(record.pending.as_ref());

        let lacks_onset = self.need.onset_time.is_none()
            && rule(self.view, self.need.pathway).is_some_and(|it| it.pathway.depends_on_onset());
        let has_kind = self.stated.need.is_some_and(|need| need.kind.is_some());
        let need = if has_kind || self.need.pathway != 0 {
            Some(v1::Need { complete: true, ..self.need })
        } else {
            self.stated.need.cloned()
        };
        Ok(Assessment {
            need,
            triage: self.triage,
            suggested_pathways,
            needs_onset: lacks_onset || is_onset_unclear,
            is_onset_unclear,
        })
    }

    fn is_minor(&self) -> bool {
        needs::is_minor(self.view, self.urgency)
    }

    /// Keeps a change only if the need is still valid. What cupo adds must not get a request
    /// rejected.
    fn try_change(&mut self, change: impl FnOnce(&mut v1::Need)) {
        let mut changed = self.need.clone();
        change(&mut changed);
        if changed == self.need {
            return;
        }

        let mut named = changed.clone();
        if let Some(bed) = bed_mut(&mut named).filter(|bed| bed.area == 0) {
            bed.set_area(BedArea::Emergency);
        }
        let parsed = need::read(&named, self.stated.time);
        if parsed.and_then(|it| need::check(self.view, &it, self.urgency)).is_ok() {
            self.need = changed;
        }
    }

    /// A pathway means an emergency bed. Staff who choose one thereby declare an emergency, which
    /// a reason alone never does, because it opens other institutions' beds.
    fn apply_chosen_pathway(&mut self) {
        if self.need.pathway == 0 || self.is_minor() {
            return;
        }
        raise_to_emergency(&mut self.need);

        let is_chosen = self.stated.requester == Requester::Staff && !self.need.pathway_assumed;
        if is_chosen && self.urgency.is_none() {
            self.triage = v1::Triage::Red.into();
            self.urgency = Some(Triage::Red);
        }
    }

    fn check_is_urgent_enough(&self) -> Result<(), ApiError> {
        let is_for_emergency = self.need.pathway != 0
            || matches!(self.need.kind, Some(Kind::Bed(bed)) if bed.area() == BedArea::Emergency);
        if is_for_emergency && self.stated.requester != Requester::Incident {
            needs::check_is_urgent(self.view, self.urgency)?;
        }
        Ok(())
    }

    /// Fills in the age and sex from the findings, the summary or else the record.
    fn add_patient(&mut self, recorded: KnownPatient) {
        let stated = self.stated;
        let sex = stated.summary.map(v1::CaseSummary::sex).filter(|it| *it != Sex::Unspecified);
        let known = KnownPatient {
            age_years: stated.age_years().or(recorded.age_years),
            is_newborn: stated.age_months.map_or(recorded.is_newborn, |months| months == 0),
            sex: sex.unwrap_or(recorded.sex),
        };
        known.complete(&mut self.need);
    }

    /// Adds what the reason says about the patient, where nothing else says it.
    fn add_description(&mut self, recorded: KnownPatient) {
        let reason = self.stated.reason();
        if self.need.complete || reason.is_empty() {
            return;
        }
        let Some(parsed) = ParsedNeed::from_reason(reason) else { return };
        let described = parsed.to_partial_need();

        if need::states_no_age(&self.need) {
            self.try_change(|need| {
                need.age_years = described.age_years;
                need.age_class = described.age_class;
            });
        } else if described.age_class() == v1::AgeClass::Newborn && recorded.age_years.is_none() {
            self.try_change(need::complete_as_newborn);
        }
        if self.need.sex == 0 {
            self.try_change(|need| need.sex = described.sex);
        }

        let is_old_enough = self.need.age_class() != v1::AgeClass::Newborn
            && self.need.age_years.is_none_or(|years| years >= PREGNANCY_YEARS_MIN);
        self.try_change(|need| need.pregnant |= described.pregnant && is_old_enough);
        self.try_change(|need| {
            if let Some(bed) = bed_mut(need) {
                bed.ventilator |= parsed.bed.ventilator;
                bed.isolation |= parsed.bed.isolation;
            }
        });
    }

    /// Gives a need without an answer the pathway of the patient's pending referral, or else the
    /// first that the reason suggests. Returns the suggestions that staff have yet to answer.
    fn decide_pathway(
        &mut self,
        hints: &Hints,
        pending: Option<&PendingReferral>,
    ) -> Vec<v1::Pathway> {
        let mut suggested = suggested_pathways(self.view, hints, &self.need);
        let is_open = |need: &v1::Need| need.pathway == 0 && !need.no_pathway;

        if let Some(pending) = pending.filter(|_| is_open(&self.need) && !self.is_minor()) {
            self.continue_referral(pending, &mut suggested);
        }
        if let Some(first) = suggested.first().filter(|_| is_open(&self.need) && !self.is_minor()) {
            self.try_change(|need| {
                need.set_pathway(*first);
                need.pathway_assumed = true;
                raise_to_emergency(need);
            });
        }

        if !is_open(&self.need) && !self.need.pathway_assumed {
            suggested.clear();
        }
        suggested
    }

    /// Keeps the answer of a pending referral. A refusal covers only what its own reason suggested,
    /// and an assumed pathway yields to a reason that suggests only others.
    fn continue_referral(&mut self, pending: &PendingReferral, suggested: &mut Vec<v1::Pathway>) {
        let earlier = &pending.need;
        if earlier.no_pathway {
            let hints = Hints::read(&pending.declined_reason);
            let declined = suggested_pathways(self.view, &hints, earlier);
            suggested.retain(|pathway| !declined.contains(pathway));
            self.need.no_pathway = suggested.is_empty();
            return;
        }

        let is_outdated = earlier.pathway_assumed
            && !suggested.is_empty()
            && !suggested.contains(&earlier.pathway());
        if earlier.pathway != 0 && !is_outdated {
            self.try_change(|need| {
                need.pathway = earlier.pathway;
                need.pathway_assumed = earlier.pathway_assumed;
                need.preferred_capabilities.clone_from(&earlier.preferred_capabilities);
                raise_to_emergency(need);
            });
        }
    }

    /// With a pathway, the reason refines its treatment. Without one, it can require a capability
    /// of an emergency's hospital.
    fn add_capabilities(&mut self, hints: &Hints) {
        let pathway = self.need.pathway();
        for (_, capability) in hints.preferred.iter().filter(|(it, _)| *it == pathway) {
            self.try_change(|need| add_code(&mut need.preferred_capabilities, capability));
        }

        let is_urgent =
            self.urgency.is_some_and(|it| need::is_too_urgent_for_appointment(self.view, it));
        if is_urgent && self.need.pathway == 0 {
            for capability in &hints.required {
                self.try_change(|need| add_code(&mut need.capabilities, capability));
            }
        }
    }

    /// Takes a missing onset from the reason or the pending referral. The earlier one applies, so
    /// that repeating `hace 2 horas` does not restart the clock. Returns whether the need still has
    /// none, although the reason mentions a time.
    fn add_onset(&mut self, pending: Option<&PendingReferral>) -> bool {
        let rule = rule(self.view, self.need.pathway).filter(|_| self.need.onset_time.is_none());
        let Some(rule) = rule else { return false };

        let mentioned = read_onset(self.stated.reason(), &rule);
        let referred = pending
            .filter(|it| it.need.pathway == self.need.pathway)
            .and_then(|it| time::moment("onset_time", &it.need.onset_time?).ok());
        let onset = mentioned.and_then(|it| self.resolve(it)).into_iter().chain(referred).min();

        self.try_change(|need| need.onset_time = onset.and_then(time::timestamp));
        mentioned.is_some() && self.need.onset_time.is_none()
    }

    /// Returns the moment that a reason means, unless staff must be asked.
    fn resolve(&self, onset: Onset) -> Option<Moment> {
        let now = self.stated.time;
        let typed = onset.time(now)?;
        let resolved = match self.stated.origin.and_then(|id| self.view.facility(id)) {
            Some(origin) => typed.resolve_in(Zone::parse(&origin.profile.zone.to_string()).ok()?),
            None => typed.resolve_near(
                self.need
                    .near
                    .map(|it| Location { latitude: it.latitude, longitude: it.longitude }),
            ),
        };

        let moment = check_onset_day(typed, resolved.ok()?, now).ok()?;
        pathway::check_onset(moment, now).is_ok().then_some(moment)
    }
}

const fn bed_mut(need: &mut v1::Need) -> Option<&mut v1::BedNeed> {
    match &mut need.kind {
        Some(Kind::Bed(bed)) => Some(bed),
        _ => None,
    }
}

/// Gives a need an emergency bed, unless it names one with more specialised care.
fn raise_to_emergency(need: &mut v1::Need) {
    let lower = [BedArea::Unspecified, BedArea::General].map(i32::from);
    if let Some(bed) = bed_mut(need).filter(|bed| lower.contains(&bed.area)) {
        bed.set_area(BedArea::Emergency);
    }
}

fn add_code(codes: &mut Vec<String>, capability: &impl ToString) {
    let code = capability.to_string();
    if !codes.contains(&code) {
        codes.push(code);
    }
}
