//! Finds the best treatment of a pathway that a hospital can give a patient.

use super::caveats::Arrival;
use crate::ranking::query::Query;
use ledger::View;
use ledger::model::TreatmentTier::{Fallback, Primary, Stabilisation};
use ledger::model::{CapabilitySet, Moment, Need, Pathway, PathwayRule, ServiceId, Treatment};

/// What a hospital can do for a pathway's patient, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Ability {
    /// The preferred treatment, with all that this patient should have.
    Complete,
    /// The preferred treatment, without the patient's preferred capabilities.
    Primary,
    /// A fallback that needs capabilities.
    Fallback,
    /// Nothing that any other hospital cannot do.
    Stabilisation,
}

/// A pathway's rule, applied to one patient at one time.
#[derive(Clone, Copy)]
pub(crate) struct PatientPathway {
    pub rule: PathwayRule,
    preferred: CapabilitySet,
    /// The time since the onset or, if that is unknown, the request.
    elapsed_seconds: u32,
    has_onset: bool,
}

impl PatientPathway {
    /// Returns `None` unless the query has a pathway that the policy defines.
    pub fn of(view: &View, query: &Query, now: Moment) -> Option<Self> {
        Self::new(view, &query.need, query.elapsed_seconds, now)
    }

    fn new(view: &View, need: &Need, since_request: u32, now: Moment) -> Option<Self> {
        let since = |onset| u32::try_from(now.seconds_since(onset)).unwrap_or(u32::MAX);
        Some(Self {
            rule: view.pathway_rule(need)?,
            preferred: need.traits().preferred,
            elapsed_seconds: need.onset.map_or(since_request, since),
            has_onset: need.onset.is_some(),
        })
    }

    /// Returns the time from the start of the limit to the preferred treatment, for a patient whose
    /// turn comes in `seconds`.
    fn treated_after(&self, seconds: u32) -> u32 {
        let door = self.rule.door_seconds.unwrap_or(0);
        self.elapsed_seconds.saturating_add(seconds).saturating_add(door)
    }

    /// Whether the preferred treatment starts within the limit, if the turn comes in `seconds`.
    pub fn is_in_time(&self, seconds: u32) -> bool {
        self.treated_after(seconds) <= self.rule.limit_seconds
    }

    /// Whether the preferred treatment is still possible then. A stroke cannot be thrombolysed
    /// after its window. All other treatments still help after their limits.
    pub fn is_possible(&self, seconds: u32) -> bool {
        let is_ischaemic = self.rule.pathway == Pathway::Stroke && !self.is_brain_haemorrhage();
        let window = self.rule.onset_limit_seconds.filter(|_| is_ischaemic);
        window.is_none_or(|window| self.treated_after(seconds) <= window)
    }

    pub fn is_brain_haemorrhage(&self) -> bool {
        self.rule.pathway.is_brain_haemorrhage(self.preferred)
    }

    /// Whether a heart attack is known to be too old for thrombolysis.
    pub fn is_too_late_for_fallback(&self) -> bool {
        self.has_onset && self.rule.pathway.is_too_late_for_fallback(self.elapsed_seconds.into())
    }

    /// Returns the best treatment that a ward can give, even if late. A patient must not forgo the
    /// fallback for a capability that is unknown, so the preferred treatment must be declared.
    pub fn treatment_at(&self, arrival: &Arrival<'_>, wait_seconds: u32) -> (Ability, Treatment) {
        let primary = self.rule.treatment(Primary);
        let turn = arrival.travel_seconds.saturating_add(wait_seconds);
        if self.is_possible(turn) && arrival.provides(primary.capabilities) {
            if !arrival.provides(self.preferred) {
                return (Ability::Primary, primary);
            }
            let capabilities = primary.capabilities.union(self.preferred);
            return (Ability::Complete, Treatment { capabilities, ..primary });
        }

        let fallback = self.rule.treatment(Fallback);
        if fallback.capabilities.is_empty() {
            (Ability::Stabilisation, fallback)
        } else if arrival.caveats(fallback.capabilities).is_ok() {
            (Ability::Fallback, fallback)
        } else {
            (Ability::Stabilisation, self.rule.treatment(Stabilisation))
        }
    }

    /// Whether a facility has declared the fallback, but not the preferred treatment, for this
    /// hour. It needs no ward for that.
    ///
    /// Only a heart attack's fallback treats the cause, and so allows a long transfer. A scan or a
    /// transfusion does not.
    pub fn gives_fallback_first(&self, here: &Arrival<'_>) -> bool {
        self.rule.pathway == Pathway::HeartAttack
            && !self.rule.fallback.is_empty()
            && here.provides(self.rule.fallback)
            && !here.provides(self.rule.primary)
    }
}

/// Returns the best treatment of the need's pathway that a ward can still give, even if late.
#[must_use]
pub fn treatment_at(
    view: &View,
    need: &Need,
    ward: ServiceId,
    travel_seconds: u32,
    now: Moment,
) -> Option<Treatment> {
    let pathway = PatientPathway::new(view, need, 0, now)?;
    let facility = view.facility(view.service(ward)?.facility)?;
    let arrival = Arrival { facility, ward, now, travel_seconds };
    Some(pathway.treatment_at(&arrival, 0).1)
}
