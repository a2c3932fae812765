//! Give back the beds of the casualties whom a hospital cannot receive.

use crate::limits::{DECLINE_SUSPENSION_SECONDS, INCIDENT_PATIENTS_MAX};
use crate::model::{
    BedArea, BookedBed, FacilityId, IncidentId, Referral, ReferralId, ServiceId, ServiceKind,
    SuspensionReason, SuspensionTarget,
};
use crate::operations::{Cancel, Suspend};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// Cancels the beds of an incident's patients beyond the number that a hospital can receive. Their
/// referrals search again. A patient who has left keeps their bed, because only the coordinator can
/// turn an ambulance.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct DeclineCasualties {
    /// The incident.
    pub incident: IncidentId,
    /// The hospital.
    pub facility: FacilityId,
    /// The patients that its staff saw.
    pub groups: Vec<CasualtyGroup>,
    /// Whether to suspend its wards for casualties too. Otherwise the search may choose them again.
    pub suspend: bool,
}

/// Patients of whom a hospital can receive only some.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CasualtyGroup {
    /// Their referrals. Those who have left are kept first, and then the others in this order.
    pub referrals: Vec<ReferralId>,
    /// How many of them it can receive.
    pub kept: u32,
}

impl DeclineCasualties {
    /// Rejections, in order: [`Rejection::UnknownIncident`], [`Rejection::UnknownFacility`],
    /// [`Rejection::FacilityClosed`], [`Rejection::IncidentLimit`], and those of [`Suspend`] and
    /// [`Cancel`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        state.incident(self.incident).ok_or(Rejection::UnknownIncident)?;
        let facility = state.require_open_facility(self.facility)?;
        let count: usize = self.groups.iter().map(|group| group.referrals.len()).sum();
        if count > usize::from(INCIDENT_PATIENTS_MAX) {
            return Err(Rejection::IncidentLimit);
        }

        let declined: Vec<_> =
            self.groups.iter().flat_map(|group| self.excess(state, group)).collect();
        let mut wards = BTreeSet::new();
        if self.suspend {
            let services = facility.services.iter().map(|(_, service)| *service);
            wards.extend(services.filter(|service| takes_casualties(state, *service)));
            wards.extend(declined.iter().map(|bed| bed.ward));
        }
        let bookings: BTreeSet<_> = declined.iter().map(|bed| bed.booking).collect();

        context.atomically(|context| {
            for ward in wards {
                self.suspend_ward(context, ward)?;
            }
            for commitment in bookings {
                Cancel { commitment }.apply(context)?;
            }
            Ok(Done::Empty)
        })
    }

    /// Returns the beds here that a group has beyond its number, and whose patients have not left.
    fn excess(&self, state: &State, group: &CasualtyGroup) -> Vec<BookedBed> {
        let is_coming = |referral: &&Referral| {
            referral.incident().is_some_and(|incident| incident.id == self.incident)
                && referral.stage.is_open()
                && referral
                    .acceptance()
                    .and_then(|offer| state.facility_of_ward(offer.service))
                    .is_some_and(|(hospital, _)| hospital == self.facility)
        };
        let (left, on_site): (Vec<_>, Vec<_>) = group
            .referrals
            .iter()
            .filter_map(|id| state.referrals.records.get(id.0))
            .filter(is_coming)
            .partition(|referral: &&Referral| referral.has_left());

        let room = (group.kept as usize).saturating_sub(left.len());
        on_site.into_iter().skip(room).filter_map(Referral::expected_bed).collect()
    }

    /// Suspends a ward, unless it is already suspended for another reason or for longer.
    fn suspend_ward(
        &self,
        context: &mut ApplyContext<'_>,
        ward: ServiceId,
    ) -> Result<(), Rejection> {
        let suspend = Suspend {
            facility: self.facility,
            target: SuspensionTarget::Ward(ward),
            reason: SuspensionReason::Full,
            seconds: DECLINE_SUSPENSION_SECONDS,
        };
        match suspend.apply(context) {
            Ok(_) | Err(Rejection::AlreadySuspended) => Ok(()),
            Err(rejection) => Err(rejection),
        }
    }
}

/// Whether a service is an open ward in which the search may place a casualty.
fn takes_casualties(state: &State, id: ServiceId) -> bool {
    use BedArea::{Burns, Emergency, General, Intensive, Intermediate};

    state.require_open_service(id).is_ok_and(|service| match service.profile.kind {
        ServiceKind::Bed(bed) => {
            matches!(bed.area, Emergency | Intensive | Intermediate | General | Burns)
        }
        _ => false,
    })
}
