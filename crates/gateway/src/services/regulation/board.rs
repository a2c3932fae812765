//! What each of a state's hospitals can receive now.

use super::parse_state;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::pagination::Page;
use crate::state::GatewayState;
use api::convert::capacity::freshness;
use api::convert::coordination::facility_contact;
use api::convert::diversion::suspension_message;
use api::v1::intake_status::State;
use api::v1::{Freshness, IntakeStatus};
use api::{time, v1};
use ledger::View;
use ledger::model::{
    AgeGroup, BedArea, BedType, Capability, CapabilitySet, Facility, FacilityId, FacilityStatus,
    Moment, Registered, ServiceId, ServiceKind, ServiceStatus, SuspensionTarget, Ward,
};

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListHospitalStatusesRequest,
) -> Result<v1::ListHospitalStatusesResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let state = parse_state(&input.state)?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let now = gateway.now(&view);

    let hospitals = view
        .facilities_in_state(state)
        .filter(|(_, facility)| facility.status == FacilityStatus::Open)
        .map(|(id, facility)| Hospital::new(&view, id, facility, now))
        .filter(|hospital| !hospital.wards.is_empty())
        .map(|hospital| (hospital.sort_key(), hospital));
    let page = Page::cut(hospitals.collect(), &input.page_token, 0, size, view.revision())?;

    Ok(v1::ListHospitalStatusesResponse {
        hospitals: page.entries.iter().map(Hospital::message).collect(),
        next_page_token: page.next_token,
        revision: view.revision().0,
    })
}

struct Hospital<'a> {
    view: &'a View,
    now: Moment,
    id: FacilityId,
    facility: &'a Facility,
    /// Its open wards.
    wards: Vec<(ServiceId, BedType, &'a Ward)>,
}

fn status(state: State) -> IntakeStatus {
    IntakeStatus { state: state.into(), ..Default::default() }
}

fn suspended(until: Moment) -> IntakeStatus {
    IntakeStatus { until_time: time::timestamp(until), ..status(State::Suspended) }
}

const fn confirmed_beds(ward: &Ward) -> u32 {
    match ward.registered {
        Registered::Confirmed(beds) => beds,
        Registered::Unknown | Registered::Proposed(_) => 0,
    }
}

impl<'a> Hospital<'a> {
    fn new(view: &'a View, id: FacilityId, facility: &'a Facility, now: Moment) -> Self {
        let wards = facility.services.iter().filter_map(|(_, id)| {
            let service = view.service(*id).filter(|it| it.status == ServiceStatus::Open)?;
            let ServiceKind::Bed(bed) = service.profile.kind else { return None };
            Some((*id, bed, service.ward.as_ref()?))
        });
        Self { view, now, id, facility, wards: wards.collect() }
    }

    /// Puts the highest level first, and then the largest. Neither changes during a night, so a
    /// hospital keeps its row.
    fn sort_key(&self) -> [u64; 3] {
        let beds: u32 = self.wards.iter().map(|(.., ward)| confirmed_beds(ward)).sum();
        let level = self.facility.profile.level as u8;
        [(u8::MAX - level).into(), (u32::MAX - beds).into(), self.id.0.into()]
    }

    fn message(&self) -> v1::HospitalStatus {
        let intensive = |excluded: AgeGroup| {
            self.beds(|bed| bed.area == BedArea::Intensive && bed.age != excluded)
        };
        let emergency = self.beds(|bed| bed.area == BedArea::Emergency);
        let suspensions = self.facility.suspensions_at(self.now);
        let capabilities =
            Capability::standard().map(|it| (it.to_string(), self.capability(it, emergency)));
        let last_report = self.wards.iter().map(|(.., ward)| ward.last_heard).max();

        v1::HospitalStatus {
            facility: facility_contact(self.view, self.id),
            report_time: last_report.and_then(time::timestamp),
            offline_since_time: self.view.offline_since(self.id).and_then(time::timestamp),
            suspensions: suspensions.map(|it| suspension_message(self.view, self.id, it)).collect(),
            capabilities: capabilities.collect(),
            emergency: Some(emergency),
            adult_intensive: Some(intensive(AgeGroup::Paediatric)),
            paediatric_intensive: Some(intensive(AgeGroup::Adult)),
            neonatal_intensive: Some(self.beds(|bed| bed.area == BedArea::NeonatalIntensive)),
        }
    }

    /// Returns when the last suspension of a ward ends.
    fn suspended_until(&self, ward: ServiceId) -> Option<Moment> {
        let suspensions = self.facility.suspensions_at(self.now);
        suspensions.filter(|it| it.affects(ward, CapabilitySet::default())).map(|it| it.until).max()
    }

    /// Returns the best state among the wards of a kind.
    fn beds(&self, is_wanted: impl Fn(BedType) -> bool) -> IntakeStatus {
        let mut wards: Vec<_> = self.wards.iter().filter(|(_, bed, _)| is_wanted(*bed)).collect();
        if wards.is_empty() {
            return status(State::Absent);
        }
        let total_beds = wards.iter().map(|(.., ward)| confirmed_beds(ward)).sum();

        let first_resumption = wards.iter().map(|(id, ..)| self.suspended_until(*id)).min();
        if let Some(until) = first_resumption.flatten() {
            return suspended(until);
        }
        if self.view.offline_since(self.id).is_some() {
            return status(State::Offline);
        }

        wards.retain(|(id, _, ward)| {
            self.suspended_until(*id).is_none()
                && ward.current_report().is_some()
                && freshness(ward, self.now) != Freshness::Silent
        });
        let free_beds = wards.iter().map(|(.., ward)| ward.available()).sum();
        let takes_more = |(id, bed, ward): &&(ServiceId, BedType, &Ward)| {
            bed.area == BedArea::Emergency
                && !ward.is_out_of_service()
                && self.view.overcapacity_left(*id).is_some_and(|left| left > 0)
        };
        let state = if wards.is_empty() {
            State::Unreported
        } else if wards.iter().all(|(.., ward)| ward.is_out_of_service()) {
            State::OutOfService
        } else if free_beds > 0 {
            State::Open
        } else if wards.iter().any(takes_more) {
            State::OverCapacity
        } else {
            State::Full
        };
        IntakeStatus { free_beds, total_beds, ..status(state) }
    }

    /// Returns a capability's state. Its patients enter through the `emergency` wards.
    fn capability(&self, capability: Capability, emergency: IntakeStatus) -> IntakeStatus {
        let all = self.facility.profile.capabilities.as_deref();
        match all.and_then(|all| all.get(capability)) {
            Some(declared) if declared.is_absent => return status(State::Absent),
            Some(_) => {}
            None => return status(State::Undeclared),
        }

        let targets = [SuspensionTarget::AllIntake, SuspensionTarget::Capability(capability)];
        let suspensions = self.facility.suspensions_at(self.now);
        let until = suspensions.filter(|it| targets.contains(&it.target)).map(|it| it.until).max();
        match (until, emergency.state()) {
            (Some(until), _) => suspended(until),
            _ if !self.facility.has_capability(capability, self.now) => status(State::OutsideHours),
            _ if self.view.offline_since(self.id).is_some() => status(State::Offline),
            (None, State::Absent) => status(State::Open),
            (None, state) => IntakeStatus { until_time: emergency.until_time, ..status(state) },
        }
    }
}
