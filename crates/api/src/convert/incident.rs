//! Conversions for incidents.

use crate::convert::{commitment, need, place, referral, referral_message, request, service};
use crate::input::{FieldError, InputError, Problem};
use crate::validate::{check_max_count, check_range, parse_enum};
use crate::{free_text, names, time, v1};
use i18n::t;
use ledger::View;
use ledger::limits::INCIDENT_PATIENTS_MAX;
use ledger::model::{
    BedArea, Incident, IncidentProfile, JustificationReason, Moment, Need, NeedKind, OfferAnswer,
    Referral, ReferralId, Stage, Triage,
};
use ledger::operations::{CasualtyGroup, DeclineCasualties};
use std::collections::BTreeSet;

/// Parses the description of a new incident.
///
/// # Errors
/// Fails if a field is invalid or names an unknown facility.
pub fn parse_profile(
    view: &View,
    input: &v1::CreateIncidentRequest,
) -> Result<IncidentProfile, InputError> {
    let evacuated =
        referral::resolve_facility(view, "evacuated_facility", &input.evacuated_facility)?;
    let site = match (evacuated.and_then(|id| view.facility(id)), &input.site) {
        (Some(hospital), None) => hospital.profile.position,
        (None, Some(site)) => referral::round_position(place::position("site", site)?),
        (None, None) => return Err(FieldError::new("site", Problem::Missing).into()),
        (Some(_), Some(_)) => {
            let problem = Problem::MutuallyExclusive { other: "evacuated_facility" };
            return Err(FieldError::new("site", problem).into());
        }
    };
    if evacuated.is_some() && input.deceased_count > 0 {
        let problem = Problem::MutuallyExclusive { other: "evacuated_facility" };
        return Err(FieldError::new("deceased_count", problem).into());
    }
    let title = input.title.trim();
    if title.is_empty() && evacuated.is_none() {
        return Err(FieldError::new("title", Problem::Missing).into());
    }
    if input.justification == 0 || input.justification() == v1::JustificationReason::DeclaredInError
    {
        return Err(FieldError::inconsistent("justification", t!("incident-needs-reason")).into());
    }
    Ok(IncidentProfile {
        title: free_text::read("title", title)?,
        site,
        justification: parse_enum(
            "justification",
            input.justification,
            JustificationReason::from_number,
        )?,
        evacuated,
    })
}

/// A patient who is to be added to an incident.
#[derive(Clone, Copy, Debug)]
pub struct NewPatient {
    /// The triage level.
    pub triage: Triage,
    /// The bed that the patient needs.
    pub need: Need,
    /// Whether the patient was found dead.
    pub is_deceased: bool,
}

/// Returns the patients of a request: the most urgent first, and the dead last.
///
/// # Errors
/// Fails if a group is invalid, or if there are no patients or too many.
pub fn parse_patients(
    view: &View,
    groups: &[v1::PatientGroup],
    deceased_count: u32,
) -> Result<Vec<NewPatient>, FieldError> {
    let living: i64 = groups.iter().map(|group| i64::from(group.count)).sum();
    check_range("groups.count", living + i64::from(deceased_count), 1, INCIDENT_PATIENTS_MAX)?;

    let mut patients = Vec::new();
    for (index, group) in groups.iter().enumerate() {
        let patient =
            parse_group(view, group).map_err(|error| error.within_item("groups", index))?;
        patients.extend(std::iter::repeat_n(patient, group.count as usize));
    }
    patients.sort_by_key(|it| (it.triage, !is_perinatal(it.need.kind)));

    // A casualty who turns out to be alive needs a bed at once.
    let red = v1::PatientGroup { triage: v1::Triage::Red.into(), ..Default::default() };
    let dead = NewPatient { is_deceased: true, ..parse_group(view, &red)? };
    patients.extend(std::iter::repeat_n(dead, deceased_count as usize));
    Ok(patients)
}

/// Women in labour and newborns go first within their triage level.
const fn is_perinatal(need: NeedKind) -> bool {
    matches!(
        need,
        NeedKind::Bed { area: BedArea::Labour | BedArea::Newborn | BedArea::NeonatalIntensive, .. }
    )
}

fn default_bed() -> v1::need::Kind {
    v1::need::Kind::Bed(v1::BedNeed { area: v1::BedArea::Emergency.into(), ..Default::default() })
}

/// Builds a group's need. An age group or a pathway that is given replaces that of `bed`. The
/// unspecified pathway declines them all.
#[must_use]
pub fn group_need(bed: Option<v1::Need>, age_group: Option<i32>, pathway: Option<i32>) -> v1::Need {
    let mut need = bed.unwrap_or_default();
    if let v1::need::Kind::Bed(bed) = need.kind.get_or_insert_with(default_bed)
        && let Some(group) = age_group.filter(|group| *group != bed.age_group)
    {
        bed.age_group = group;
        need.age_class = 0;
        need.age_years = None;
    }

    if let Some(pathway) = pathway {
        need.pathway = pathway;
        need.no_pathway = pathway == 0;
    }
    need
}

fn parse_group(view: &View, group: &v1::PatientGroup) -> Result<NewPatient, FieldError> {
    let triage = request::parse_triage("triage", group.triage)?
        .ok_or_else(|| FieldError::new("triage", Problem::Missing))?;
    let mut input = group.need.clone().unwrap_or_default();
    input.kind.get_or_insert_with(default_bed);
    let need = need::read(&input, view.moment()).map_err(|error| error.within("need"))?;
    let limits_area =
        need.near.is_some() || input.radius_metres > 0 || !input.institutions.is_empty();
    if limits_area || !matches!(need.kind, NeedKind::Bed { .. }) {
        return Err(FieldError::inconsistent("need", t!("incident-needs-bed")));
    }
    need::check(view, &need, Some(triage))?;
    Ok(NewPatient { triage, need: need::storable(view, need), is_deceased: false })
}

/// Parses a hospital's request to decline casualties.
///
/// # Errors
/// Fails if a field is invalid, names an unknown facility, or lists a referral twice.
pub fn parse_decline(
    view: &View,
    input: &v1::DeclineCasualtiesRequest,
) -> Result<DeclineCasualties, InputError> {
    let count: usize = input.groups.iter().map(|group| group.referrals.len()).sum();
    check_max_count("groups", input.groups.len(), INCIDENT_PATIENTS_MAX.into())?;
    check_max_count("groups.referrals", count, INCIDENT_PATIENTS_MAX.into())?;

    let mut seen = BTreeSet::new();
    let mut groups = Vec::new();
    for (index, group) in input.groups.iter().enumerate() {
        let field = format!("groups[{index}].referrals");
        let referrals: Vec<_> = group
            .referrals
            .iter()
            .map(|name| names::referral(&field, name))
            .collect::<Result<_, _>>()?;
        if !referrals.iter().all(|id| seen.insert(*id)) {
            return Err(FieldError::inconsistent(&field, t!("incident-repeated-referral")).into());
        }
        groups.push(CasualtyGroup { referrals, kept: group.keep_count });
    }

    Ok(DeclineCasualties {
        incident: names::numbered("name", &input.name)?,
        facility: names::facility(view, "facility", &input.facility)?,
        groups,
        suspend: input.suspend,
    })
}

/// Converts an incident, counting only the `visible` referrals.
#[must_use]
pub fn message(
    view: &View,
    incident: &Incident,
    visible: &[(ReferralId, &Referral)],
    complete: bool,
    now: Moment,
) -> v1::Incident {
    let profile = &incident.profile;
    let title = match profile.evacuated.and_then(|id| view.facility(id)) {
        Some(hospital) if profile.title.is_empty() => hospital.profile.name.to_string(),
        _ => profile.title.to_string(),
    };
    let receiver =
        || visible.iter().find_map(|(_, it)| referral_message::receiving_facility(view, it));
    v1::Incident {
        name: names::numbered_name(incident.id),
        title,
        site: Some(place::position_message(profile.site)),
        evacuated_facility: profile
            .evacuated
            .map(|id| names::facility_name(view, id))
            .unwrap_or_default(),
        open_time: time::timestamp(incident.opened),
        time_zone: commitment::time_zone_name(view, incident.facility.or_else(receiver)),
        accepts_patients: incident.is_open(now),
        complete,
        patient_count: visible.len() as u32,
        pending_count: visible.iter().filter(|(_, it)| it.awaits_bed()).count() as u32,
        justification: profile.justification as i32,
    }
}

/// Converts a referral to a row of its incident's board.
#[must_use]
pub fn patient_message(view: &View, id: ReferralId, referral: &Referral) -> v1::IncidentPatient {
    let summary = referral_message::summary_message(view, id, referral);
    let accepted = referral.offers.iter().rfind(|offer| offer.answer == OfferAnswer::Accepted);
    let ward = if referral.stage < Stage::Accepted { None } else { accepted.map(|it| it.service) };
    let facility = ward.and_then(|id| view.service(id)).map(|service| service.facility);
    let mut rows = referral.decision.iter().flat_map(|decision| &decision.rows);
    let route = rows.find(|row| Some(row.service) == ward);
    let record = facility.and_then(|id| view.facility(id));
    v1::IncidentPatient {
        wristband: summary.wristband,
        referral: summary.name,
        triage: summary.urgency,
        need: summary.need,
        stage: summary.stage,
        close_reason: summary.close_reason,
        facility: facility.map(|id| names::facility_name(view, id)).unwrap_or_default(),
        facility_display_name: record.map(|it| it.profile.name.to_string()).unwrap_or_default(),
        route: route.map(|row| referral_message::decision_row(view, row)),
        announced_time: summary.announced_time,
        acknowledgement: summary.acknowledgement,
        alert: summary.alert,
        identified: !view.is_wristband_patient(referral),
        reopen_deadline_time: summary.reopen_deadline_time,
        ward_kind: ward
            .and_then(|id| view.service(id))
            .map(|it| service::kind_message(it.profile.kind)),
        journey: summary.journey,
        etag: summary.etag,
    }
}
