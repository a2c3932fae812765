//! Chooses between a pathway's preferred treatment and its fallback.

use crate::limits::ONWARD_SECONDS_MAX;
use crate::ranking::Ranking;
use crate::ranking::candidate::Candidate;
use crate::ranking::diversion::{Caveats, avoid_saturation, rank_with_fewest_caveats};
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::Query;
use ledger::View;
use ledger::model::TreatmentTier::{Fallback, Primary, Stabilisation};
use ledger::model::{Moment, Need, Pathway, PathwayRule, ServiceId, Treatment, TreatmentTier};

/// The searches for one query with a pathway.
pub(super) struct PathwaySearch<'a> {
    pub rule: PathwayRule,
    pub query: &'a Query,
    /// Ranks the places that have at most the given caveats, for a query without a pathway.
    pub search: &'a dyn Fn(&Query, Caveats) -> Ranking,
}

impl PathwaySearch<'_> {
    /// Ranks the wards of the best treatment that is available.
    pub fn rank(&self, now: Moment, has_fallback_on_site: impl FnOnce() -> bool) -> Ranking {
        let remaining = self.query.remaining_seconds(self.rule.limit_seconds, now);
        let timely = self.rank_primary(remaining);
        // The patient's own hospital is within reach even when no time remains.
        if !timely.candidates.is_empty() && is_within_window(&self.rule, &self.query.need, now) {
            return timely;
        }

        // A transfer for the fallback gains nothing if it is too late, or available on site.
        if is_too_late_for_fallback(&self.query.need, now) || has_fallback_on_site() {
            let onward = self.rank_primary(ONWARD_SECONDS_MAX);
            if !onward.candidates.is_empty() {
                return onward;
            }
        }

        let fallback = self.rank_tier(Fallback);
        // The fallback is only worth taking if it starts sooner.
        let seconds = fallback.candidates.first().map_or(u32::MAX, Candidate::seconds_to_treatment);
        let may_be_late = window_end(&self.rule, &self.query.need).is_none();
        let late = may_be_late.then(|| self.rank_primary(seconds));
        let found = late.into_iter().chain([fallback]).find(|it| !it.candidates.is_empty());
        found.unwrap_or_else(|| self.rank_tier(Stabilisation))
    }

    /// Ranks the wards that can start the preferred treatment within `seconds`. A patient must not
    /// forgo the fallback for a capability that is unknown.
    pub fn rank_primary(&self, seconds: u32) -> Ranking {
        let mut query = self.query_for(Primary);
        if query.max_travel_seconds == 0 || seconds < query.max_travel_seconds {
            query.max_travel_seconds = seconds.max(1);
        }
        let search = |accepted| {
            let mut ranking = (self.search)(&query, accepted);
            ranking.candidates.retain(|candidate| {
                let is_late = candidate.seconds_to_treatment() > seconds;
                ranking.excluded.add(Exclusion::TooFar, is_late.into());
                !is_late
            });
            ranking
        };
        self.label(avoid_saturation(&search, false), Primary)
    }

    /// Ranks the wards that may have a treatment's capabilities, without a time limit.
    pub fn rank_tier(&self, tier: TreatmentTier) -> Ranking {
        let query = self.query_for(tier);
        self.label(rank_with_fewest_caveats(|accepted| (self.search)(&query, accepted)), tier)
    }

    fn query_for(&self, tier: TreatmentTier) -> Query {
        let need = self.query.need.for_treatment(Some(self.rule.treatment(tier)));
        Query { need, ..self.query.clone() }
    }

    fn label(&self, ranking: Ranking, tier: TreatmentTier) -> Ranking {
        let treatment = (!ranking.candidates.is_empty()).then(|| self.rule.treatment(tier));
        Ranking { treatment, ..ranking }
    }
}

/// Whether a heart attack is known to be too old for thrombolysis.
pub(super) fn is_too_late_for_fallback(need: &Need, now: Moment) -> bool {
    let (Some(pathway), Some(onset)) = (need.pathway.0, need.onset.0) else { return false };
    pathway.is_too_late_for_fallback(now.seconds_since(onset))
}

/// Returns the time after which a stroke can no longer be thrombolysed, if its onset is known. The
/// other pathways' preferred treatments still help after their limits.
fn window_end(rule: &PathwayRule, need: &Need) -> Option<Moment> {
    let seconds = rule.onset_limit_seconds.0.filter(|_| rule.pathway == Pathway::Stroke)?;
    Some(need.onset.0?.plus_seconds(seconds.into()))
}

/// Whether the preferred treatment is still possible for a patient who arrives at this time.
pub(super) fn is_within_window(rule: &PathwayRule, need: &Need, arrival: Moment) -> bool {
    window_end(rule, need).is_none_or(|end| arrival <= end)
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
    let rule = view.pathway_rule(need)?;
    let facility = view.facility(view.service(ward)?.facility)?;
    let is_possible = is_within_window(&rule, need, now.plus_seconds(travel_seconds.into()));
    let tiers = TreatmentTier::ALL.into_iter().filter(|tier| is_possible || *tier != Primary);
    tiers.map(|tier| rule.treatment(tier)).find(|treatment| {
        let need = need.without_capabilities().for_treatment(Some(*treatment));
        Caveats::of_ward(facility, ward, &need, now, travel_seconds)
            .is_ok_and(|caveats| treatment.tier != Primary || !caveats.capability_unknown)
    })
}
