//! Applies the table of wards to messages, for the services and pages that list wards.

use super::need::{class_in_area, has_cots, read};
use super::service;
use crate::limits::PREGNANCY_YEARS_MIN;
use crate::v1;
use ledger::model::{
    AgeClass, BedType, Intake, Moment, Need, Patient, Pregnancy, ServiceKind, Sex, WardFit,
};

fn bed_type(kind: Option<v1::ServiceKind>) -> Option<BedType> {
    match service::kind("kind", kind.as_ref()).ok()? {
        ServiceKind::Bed(bed) => Some(bed),
        ServiceKind::Outpatient(_) | ServiceKind::Teleconsultation(_) => None,
    }
}

/// Returns whether a service is a ward that does not admit patients of this age.
#[must_use]
pub fn ward_excludes_age(kind: Option<v1::ServiceKind>, age_years: Option<u32>) -> bool {
    bed_type(kind).is_some_and(|ward| bed_excludes_age(ward, age_years))
}

/// Returns whether a type of bed does not admit patients of this age.
#[must_use]
pub fn bed_excludes_age(ward: BedType, age_years: Option<u32>) -> bool {
    age_years.is_some_and(|years| !class_in_area(ward.area.has_cots(), years).is_admitted_to(ward))
}

/// Returns whether a patient of this age or sex cannot need a bed in `area`.
#[must_use]
pub fn area_excludes(area: v1::BedArea, patient: &v1::CaseSummary) -> bool {
    if area == v1::BedArea::Labour {
        return patient.sex() == v1::Sex::Male
            || patient.age_years.is_some_and(|years| years < PREGNANCY_YEARS_MIN);
    }
    has_cots(area) && patient.age_years.is_some_and(|years| years > 0)
}

/// Returns whether a ward can take back a referral's patient, whatever care they need now. The
/// age and sex that are `known` override those of the need.
#[must_use]
pub fn admits_return(need: &Need, known: &v1::CaseSummary, ward: BedType, intake: Intake) -> bool {
    let mut patient = need.patient(false).unwrap_or(Patient {
        age: AgeClass::Adult,
        pregnancy: Pregnancy::None,
        care: ward.area,
        ventilator: false,
        isolation: false,
        level: need.level,
        is_emergency: false,
    });
    if let Some(years) = known.age_years {
        patient.age = class_in_area(patient.age == AgeClass::Newborn, years);
    }

    let sex = match known.sex() {
        v1::Sex::Female => Sex::Female,
        v1::Sex::Male => Sex::Male,
        _ => need.sex,
    };
    patient.can_return_to(ward) && (sex == Sex::Any || [Sex::Any, sex].contains(&intake.sex))
}

/// Returns whether `referred` says all that `searched` says about the patient's age, pregnancy and
/// treatment.
#[must_use]
pub fn describes_same_patient(referred: &v1::Need, searched: &v1::Need) -> bool {
    let is_known = |code| referred.preferred_capabilities.contains(code);
    describe_patient(referred, true) == describe_patient(searched, true)
        && searched.preferred_capabilities.iter().all(is_known)
}

fn describe_patient(need: &v1::Need, is_emergency: bool) -> Option<Patient> {
    let timeless = v1::Need { onset_time: None, ..need.clone() };
    read(&timeless, Moment::ZERO).ok()?.patient(is_emergency)
}

/// Returns how a ward suits a need's patient, whatever else its hospital has. Returns `None` if it
/// cannot receive them.
#[must_use]
pub fn ward_fit(
    need: &v1::Need,
    kind: Option<v1::ServiceKind>,
    is_emergency: bool,
) -> Option<v1::WardFit> {
    let patient = describe_patient(need, is_emergency)?;
    Some(fit_message(patient.ward_alone(bed_type(kind)?)?.fit()))
}

/// Converts a ward's fit to its message.
#[must_use]
pub const fn fit_message(fit: WardFit) -> v1::WardFit {
    match fit {
        WardFit::Preferred => v1::WardFit::Preferred,
        WardFit::Alternative => v1::WardFit::Alternative,
        WardFit::Entry => v1::WardFit::Entry,
        WardFit::Stabilising => v1::WardFit::Stabilising,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use v1::BedArea::{General, Intensive, Labour, NeonatalIntensive, Newborn};

    fn bed(area: v1::BedArea) -> BedType {
        let bed = v1::BedType { area: area.into(), ..Default::default() };
        bed_type(Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) })).unwrap()
    }

    fn need_for(area: v1::BedArea) -> Need {
        let bed = v1::BedNeed { area: area.into(), ..Default::default() };
        let need = v1::Need { kind: Some(v1::need::Kind::Bed(bed)), ..Default::default() };
        read(&need, Moment::ZERO).unwrap()
    }

    #[test]
    fn patient_returns_only_to_a_ward_that_admits_them() {
        for (referred, age_years, expected) in [
            (Intensive, Some(61), &[General][..]),
            (Intensive, None, &[General]),
            (Intensive, Some(0), &[General]),
            (Labour, Some(25), &[General, Labour]),
            (NeonatalIntensive, None, &[General, Newborn]),
            (NeonatalIntensive, Some(0), &[General, Newborn]),
            (NeonatalIntensive, Some(1), &[General]),
        ] {
            let known = v1::CaseSummary { age_years, ..Default::default() };

            let mut areas = vec![General, Labour, Newborn];
            areas.retain(|area| {
                admits_return(&need_for(referred), &known, bed(*area), Intake::default())
            });

            assert_eq!(areas, expected, "{referred:?} {age_years:?}");
        }
    }

    #[test]
    fn single_sex_ward_takes_back_nobody_of_the_other_sex() {
        use v1::Sex::{Female, Male, Unspecified};
        let women = Intake { sex: Sex::Female, ..Intake::default() };

        for (sex, expected) in [(Female, true), (Male, false), (Unspecified, true)] {
            let known = v1::CaseSummary { sex: sex.into(), ..Default::default() };
            assert_eq!(admits_return(&need_for(General), &known, bed(General), women), expected);
        }
    }

    #[test]
    fn transfer_offers_labour_and_cots_only_to_those_who_can_need_them() {
        for (age_years, sex, expected) in [
            (Some(60), v1::Sex::Male, &[General][..]),
            (Some(16), v1::Sex::Female, &[General, Labour]),
            (Some(0), v1::Sex::Female, &[General, Newborn]),
            (None, v1::Sex::Unspecified, &[General, Labour, Newborn]),
        ] {
            let patient = v1::CaseSummary { age_years, sex: sex.into(), ..Default::default() };

            let mut areas = vec![General, Labour, Newborn];
            areas.retain(|area| !area_excludes(*area, &patient));

            assert_eq!(areas, expected, "{patient:?}");
        }
    }
}
