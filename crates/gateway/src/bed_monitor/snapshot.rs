//! The beds of every open ward at one revision.

use super::locations::Locations;
use api::convert::capacity::freshness;
use api::v1::{Freshness, GetOccupancyResponse};
use ledger::View;
use ledger::model::{
    AgeGroup, Clues, FacilityId, FacilityStatus, InstitutionCode, Moment, NeedKind, Referral,
    ReferralId, Registered, Revision, ServiceKind, ServiceStatus, Stage, Ward,
};
use occupancy::{Beds, Region};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::AddAssign;
use std::sync::{Mutex, PoisonError};

/// The totals of a group of wards.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Totals {
    /// The wards' combined bed counts.
    pub beds: Beds,
    /// Free beds that have a ventilator.
    pub free_ventilators: u32,
    /// Free beds that only children can use.
    pub free_paediatric: u32,
    /// Wards whose report is late or missing.
    pub late_wards: u32,
    /// The number of holds and bookings in excess of their ward's beds.
    pub overcommitted: u32,
    /// Wards that have not reported being out of service.
    pub wards_in_service: u32,
}

impl Totals {
    fn from_ward(ward: &Ward, freshness: Freshness, has_ventilators: bool, age: AgeGroup) -> Self {
        let beds = match (ward.registered, freshness) {
            (Registered::Confirmed(reporting), Freshness::Fresh | Freshness::Aged) => {
                Beds { reporting, free: ward.available().min(reporting), stale: 0 }
            }
            (Registered::Confirmed(stale) | Registered::Proposed(stale), _) => {
                Beds { stale, ..Beds::default() }
            }
            (Registered::Unknown, _) => Beds::default(),
        };
        Self {
            beds,
            free_ventilators: if has_ventilators { beds.free } else { 0 },
            free_paediatric: if age == AgeGroup::Paediatric { beds.free } else { 0 },
            late_wards: (freshness != Freshness::Fresh).into(),
            overcommitted: ward.overcommitted_beds(),
            wards_in_service: (!ward.is_out_of_service()).into(),
        }
    }

    /// Returns the totals of a ward whose empty beds no sender can book.
    const fn without_free_beds(self) -> Self {
        Self {
            beds: Beds { free: 0, ..self.beds },
            free_ventilators: 0,
            free_paediatric: 0,
            ..self
        }
    }
}

impl AddAssign for Totals {
    fn add_assign(&mut self, other: Self) {
        self.beds += other.beds;
        self.free_ventilators = self.free_ventilators.saturating_add(other.free_ventilators);
        self.free_paediatric = self.free_paediatric.saturating_add(other.free_paediatric);
        self.late_wards += other.late_wards;
        self.overcommitted += other.overcommitted;
        self.wards_in_service += other.wards_in_service;
    }
}

/// The bed counts of one ward, with the attributes by which wards are grouped.
pub(crate) struct WardRow {
    /// The ward's facility.
    pub facility: FacilityId,
    /// The facility's CLUES code (its national identifier).
    pub clues: Clues,
    /// The institution that the facility belongs to.
    pub institution: InstitutionCode,
    /// The numeric value of the ward's `BedArea` (type of ward).
    pub area: u8,
    /// The ward's bed counts.
    pub totals: Totals,
    /// Whether the ward has stopped reporting, so that its beds are not offered.
    pub is_silent: bool,
}

/// The bed counts of all open wards in the country, at one ledger revision.
pub(crate) struct Snapshot {
    /// The revision that was read.
    pub revision: Revision,
    /// The timestamp of that revision's log entry. Every change that the snapshot lacks is later.
    pub revision_time: Moment,
    /// When the snapshot was taken.
    pub time: Moment,
    /// The open wards of open facilities, by facility.
    pub wards: Vec<WardRow>,
    /// Where their facilities are.
    pub locations: Locations,
    /// Those of their facilities that have a suspension.
    pub suspended: Vec<FacilityId>,
    /// The number of facilities that have published appointment slots.
    pub clinics: u32,
    /// The number of referrals still searching for a bed, by bed area. Key 0 holds the total.
    pub searching: BTreeMap<u8, u32>,
    /// The number of bed referrals whose patient has yet to arrive, by bed area. Key 0 holds the
    /// total.
    pub travelling: BTreeMap<u8, u32>,
    /// The referrals whose ward has yet to acknowledge the patient.
    pub unacknowledged: BTreeSet<ReferralId>,
    /// The parts of responses that add up a region's wards, by region and bed area.
    summaries: Mutex<BTreeMap<(Region, u8), GetOccupancyResponse>>,
}

impl Snapshot {
    /// Returns one facility's wards.
    pub fn wards_of(&self, facility: FacilityId) -> &[WardRow] {
        let start = self.wards.partition_point(|ward| ward.facility < facility);
        let count = self.wards[start..].iter().take_while(|ward| ward.facility == facility).count();
        &self.wards[start..start + count]
    }

    /// Returns a region's summary, which only the first caller has to `build`.
    pub fn summary(
        &self,
        region: &Region,
        area: u8,
        build: impl FnOnce() -> GetOccupancyResponse,
    ) -> GetOccupancyResponse {
        let mut summaries = self.summaries.lock().unwrap_or_else(PoisonError::into_inner);
        summaries.entry((region.clone(), area)).or_insert_with(build).clone()
    }

    /// Builds a snapshot by scanning the ledger view.
    pub fn take(view: &View, now: Moment) -> Self {
        let mut wards = Vec::new();
        let mut clinics = 0;
        let mut positions = Vec::new();
        let mut suspended = Vec::new();
        let facilities = view.facilities_from(FacilityId(0));
        for (id, facility) in facilities.filter(|(_, item)| item.status == FacilityStatus::Open) {
            let ids = facility.services.iter().map(|(_, id)| *id);
            // Most services have agendas. They are not wards, so their records need not be read.
            let others = ids.clone().filter(|id| !view.has_agendas(*id));
            let services = others.filter_map(|id| Some((id, view.service(id)?)));
            for (ward_id, service) in services.filter(|(_, it)| it.status == ServiceStatus::Open) {
                if let (ServiceKind::Bed(bed), Some(ward)) = (service.profile.kind, &service.ward) {
                    let freshness = freshness(ward, now);
                    let mut totals = Totals::from_ward(ward, freshness, bed.ventilator, bed.age);
                    if facility.is_ward_suspended(ward_id) {
                        totals = totals.without_free_beds();
                    }
                    wards.push(WardRow {
                        facility: id,
                        clues: facility.clues,
                        institution: facility.profile.institution,
                        area: bed.area as u8,
                        totals,
                        is_silent: freshness == Freshness::Silent,
                    });
                }
            }

            if wards.last().is_some_and(|ward| ward.facility == id) {
                positions.push((facility.profile.position, id));
                suspended.extend((!facility.suspensions().is_empty()).then_some(id));
            }
            clinics += u32::from(ids.clone().any(|id| view.has_agendas(id)));
        }

        let (searching, on_the_way): (Vec<_>, Vec<_>) =
            view.referrals_awaiting_bed().partition(|(_, it)| it.stage < Stage::Accepted);
        let unacknowledged = on_the_way.iter().filter(|(_, it)| it.awaits_acknowledgement());

        Self {
            revision: view.revision(),
            revision_time: view.moment(),
            time: now,
            wards,
            locations: Locations::new(positions),
            suspended,
            clinics,
            searching: count_referrals(searching.into_iter()),
            travelling: count_referrals(on_the_way.iter().copied()),
            unacknowledged: unacknowledged.map(|(id, _)| *id).collect(),
            summaries: Mutex::default(),
        }
    }
}

fn count_referrals<'a>(all: impl Iterator<Item = (ReferralId, &'a Referral)>) -> BTreeMap<u8, u32> {
    let mut counts = BTreeMap::new();
    for (_, referral) in all {
        if let NeedKind::Bed { area, .. } = referral.need.kind {
            *counts.entry(area as u8).or_default() += 1;
            *counts.entry(0).or_default() += 1;
        }
    }
    counts
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::{BedCount, WardReport};

    #[test]
    fn beds_of_a_silent_or_unconfirmed_ward_are_not_free() {
        let report = WardReport {
            sequence: 1,
            beds: BedCount { free: 3, occupied: 7, ..BedCount::default() },
            available: 3,
            accounted_through: 0,
            exceptions: [].into(),
            reported_through: None,
        };
        let counted = Beds { reporting: 10, free: 3, stale: 0 };
        let stale = Beds { stale: 10, ..Beds::default() };
        for (registered, freshness, beds, late_wards) in [
            (Registered::Confirmed(10), Freshness::Fresh, counted, 0),
            (Registered::Confirmed(10), Freshness::Aged, counted, 1),
            (Registered::Confirmed(10), Freshness::Silent, stale, 1),
            (Registered::Proposed(10), Freshness::Fresh, stale, 0),
        ] {
            let report = Some(report.clone());
            let last_heard = Moment::from_seconds(1);
            let ward = Ward { registered, report, last_heard, ..Ward::default() };
            let totals = Totals {
                beds,
                late_wards,
                free_ventilators: beds.free,
                wards_in_service: 1,
                free_paediatric: beds.free,
                overcommitted: 0,
            };
            assert_eq!(
                Totals::from_ward(&ward, freshness, true, AgeGroup::Paediatric),
                totals,
                "{freshness:?}"
            );
            assert_eq!(Totals::from_ward(&ward, freshness, true, AgeGroup::Any).free_paediatric, 0);
        }
    }
}
