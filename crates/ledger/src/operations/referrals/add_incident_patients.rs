//! Open an incident, or add patients to one.

use super::offering::InitialOffering;
use super::request_referral::RequestReferral;
use crate::events::referral::ReferralEvent;
use crate::limit_kind::Limit;
use crate::limits::{INCIDENT_PATIENTS_MAX, REFERRALS_MAX, SUSPENSION_SECONDS_MAX};
use crate::model::{
    Author, CloseReason, FacilityId, Incident, IncidentId, IncidentMember, IncidentProfile, Need,
    NeedKind, PersonId, PersonStatus, ReferralId, Role, Stage, SuspensionReason, SuspensionTarget,
    Triage,
};
use crate::operations::catalogue::suspend::Suspend;
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Registers and refers all the patients, or none. A new evacuation also suspends its hospital's
/// intake. A patient whose planned beds are gone is left to the referral worker.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AddIncidentPatients {
    /// The incident.
    pub target: IncidentTarget,
    /// The patients, in the order in which they get wristbands and beds.
    pub patients: Vec<IncidentPatient>,
}

/// The incident that patients are added to.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum IncidentTarget {
    /// An open incident.
    Ongoing(IncidentId),
    /// A new incident.
    Opening(IncidentProfile),
}

/// An unidentified patient.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct IncidentPatient {
    /// An unused ID for the patient's temporary record.
    pub person: PersonId,
    /// The bed that the patient needs. The incident's site replaces its position.
    pub need: Need,
    /// The triage level.
    pub triage: Triage,
    /// The planned beds.
    pub initial_offering: InitialOffering,
    /// Set if the patient was found dead. Their referral closes at once, without a bed.
    #[added(DeadCasualties)]
    pub deceased: Option<bool>,
}

impl AddIncidentPatients {
    /// Returns the first new referral; the others follow it. Rejections, in order:
    /// [`Rejection::RoleMissing`] (also for a desk's evacuation), [`Rejection::AlreadyEvacuating`],
    /// [`Rejection::UnknownIncident`], [`Rejection::NotYours`], [`Rejection::IncidentLimit`], then
    /// [`Rejection::OutOfBounds`] or [`Rejection::PersonTaken`] for the first invalid patient,
    /// [`Rejection::TooManyReferrals`], [`Rejection::CatalogueFull`], and those of [`Suspend`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        let incident = self.resolve(context, author)?;
        let earlier = context.state.incident_referrals(incident.id).count();
        self.check_patients(context, &incident, earlier)?;
        if let IncidentTarget::Opening(IncidentProfile { evacuated: Some(facility), .. }) =
            self.target
        {
            let target = SuspensionTarget::AllIntake;
            let reason = SuspensionReason::Building;
            Suspend { facility, target, reason, seconds: SUSPENSION_SECONDS_MAX }.apply(context)?;
        }

        let first = ReferralId(context.state.referrals.next);
        for (patient, number) in self.patients.iter().zip(earlier as u16 + 1..) {
            patient.refer(context, author, IncidentMember { incident: incident.clone(), number });
        }
        context.referral_result(first)
    }

    fn resolve(&self, context: &ApplyContext<'_>, author: Author) -> Result<Incident, Rejection> {
        let office = context.caller.facility;
        match &self.target {
            IncidentTarget::Ongoing(id) => {
                let incident = context.state.incident(*id).ok_or(Rejection::UnknownIncident)?;
                let facility = incident.facility.map(|id| context.state.responsible_facility(id));
                let is_colleague =
                    office.is_some() && office == facility || context.caller_regulates(incident);
                if author.role == Role::Desk && author != incident.coordinator && !is_colleague {
                    return Err(Rejection::NotYours);
                }
                Ok(incident.clone())
            }
            IncidentTarget::Opening(profile) => {
                if profile.evacuated.is_some() && author.role == Role::Desk {
                    return Err(Rejection::RoleMissing);
                }
                if profile.evacuated.is_some_and(|hospital| is_evacuating(context, hospital)) {
                    return Err(Rejection::AlreadyEvacuating);
                }
                Ok(Incident {
                    id: IncidentId(context.state.referrals.next),
                    profile: profile.clone(),
                    coordinator: author,
                    facility: profile.evacuated.or(office),
                    opened: context.moment,
                })
            }
        }
    }

    fn check_patients(
        &self,
        context: &ApplyContext<'_>,
        incident: &Incident,
        earlier: usize,
    ) -> Result<(), Rejection> {
        let count = self.patients.len();
        if count == 0
            || earlier + count > usize::from(INCIDENT_PATIENTS_MAX)
            || !incident.is_open(context.moment)
        {
            return Err(Rejection::IncidentLimit);
        }
        let mut seen = BTreeSet::new();
        for patient in &self.patients {
            let need = patient.need_at(incident);
            if !need.is_valid() || !matches!(need.kind, NeedKind::Bed { .. }) {
                return Err(Rejection::OutOfBounds { bound: Limit::Need });
            }
            if context.state.people.record(patient.person).is_some() || !seen.insert(patient.person)
            {
                return Err(Rejection::PersonTaken);
            }
        }
        if context.state.referrals.records.len() + count as u64
            > REFERRALS_MAX.at(context.state.level)
        {
            return Err(Rejection::TooManyReferrals);
        }
        context.state.people.check_room_for(count as u64)
    }
}

/// Whether a hospital has an open evacuation that was not withdrawn. A second one would book
/// another bed for each inpatient.
fn is_evacuating(context: &ApplyContext<'_>, hospital: FacilityId) -> bool {
    let open = context.state.incidents().take_while(|incident| incident.is_open(context.moment));
    open.filter(|incident| incident.profile.evacuated == Some(hospital))
        .flat_map(|incident| context.state.incident_referrals(incident.id))
        .any(|(_, referral)| referral.stage != Stage::Closed(CloseReason::Withdrawn))
}

impl IncidentPatient {
    /// Whether the patient was found dead.
    #[must_use]
    pub const fn is_deceased(&self) -> bool {
        matches!(self.deceased, Some(true))
    }

    const fn need_at(&self, incident: &Incident) -> Need {
        Need { near: Some(incident.profile.site), ..self.need }
    }

    fn refer(&self, context: &mut ApplyContext<'_>, author: Author, member: IncidentMember) {
        let registered = context.register_person(self.person, PersonStatus::Unidentified, None);
        assert!(registered.is_ok(), "the patient's ID and the registry's size were checked");
        let request = RequestReferral {
            origin: member.incident.profile.evacuated,
            person: Some(self.person),
            need: self.need_at(&member.incident),
            triage: Some(self.triage),
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        };
        let joined =
            ReferralEvent::JoinedIncident { incident: member.incident.id, number: member.number };
        let mut referral = request.build_referral(author, context.moment);
        referral.member = Some(Arc::new(member));
        let id = context.create_referral(referral);
        context.emit_referral_event(id, None, joined);
        if self.is_deceased() {
            context.close_referral_as_reported(id, CloseReason::Died);
        } else {
            context.apply_initial_offering(id, &self.initial_offering);
        }
    }
}
