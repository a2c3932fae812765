//! Converts between patients in the API and in the `matching` crate.

use api::v1;
use api::v1::patient_comparison::{Agreement, Reason, Verdict};
use identity::Day;
use ledger::View;
use ledger::model::{Person, PersonId};
use matching::{Comparison, Name, Patient, Sex, normalize_chart_number};

/// Describes a patient without their CURP.
pub(super) fn from_details(details: &v1::PersonDetails) -> Patient {
    let text = |value: &String| Some(value.clone()).filter(|value| !value.is_empty());
    Patient {
        name: Name::new(&details.full_name),
        birth_date: Day::parse(&details.birth_date),
        sex: match details.sex() {
            v1::Sex::Female => Some(Sex::Female),
            v1::Sex::Male => Some(Sex::Male),
            _ => None,
        },
        phone: text(&details.phone),
        chart_numbers: details.chart_numbers.iter().map(|it| normalize_chart_number(it)).collect(),
        nss: text(&details.nss),
        curp: None,
    }
}

/// Describes a stored patient. Their ID stands for their CURP, which cupo does not keep.
pub(crate) fn describe(view: &View, person: PersonId, details: &v1::PersonDetails) -> Patient {
    let holder = view.person(person).ok().filter(|(_, record)| has_curp(record));
    Patient { curp: holder.map(|(id, _)| id.key()), ..from_details(details) }
}

pub(crate) const fn has_curp(record: &Person) -> bool {
    record.link.is_some() && !record.status.is_temporary()
}

pub(crate) fn message(comparison: &Comparison) -> v1::PatientComparison {
    let verdict = match comparison.verdict {
        matching::Verdict::Different => Verdict::Different,
        matching::Verdict::Ask => Verdict::Ask,
        matching::Verdict::Same => Verdict::Same,
    };
    let reason = match comparison.reason {
        _ if verdict == Verdict::Different => Reason::Unspecified,
        matching::Reason::PossibleTwins => Reason::PossibleTwins,
        matching::Reason::PossibleRelative => Reason::PossibleRelative,
        matching::Reason::Namesakes => Reason::Namesakes,
        matching::Reason::SameChartNumber => Reason::SameChartNumber,
        matching::Reason::SameNss => Reason::SameNss,
        matching::Reason::SimilarBirthDate => Reason::SimilarBirthDate,
        matching::Reason::ReorderedName => Reason::ReorderedName,
        matching::Reason::ShorterName => Reason::ShorterName,
        matching::Reason::SimilarName => Reason::SimilarName,
        matching::Reason::SameName => Reason::SameName,
    };

    v1::PatientComparison {
        verdict: verdict.into(),
        reason: reason.into(),
        full_name: agreement(comparison.name),
        birth_date: agreement(comparison.birth_date),
        sex: agreement(comparison.sex),
        phone: agreement(comparison.phone),
        chart_number: agreement(comparison.chart_number),
        nss: agreement(comparison.nss),
        curp: agreement(comparison.curp),
    }
}

fn agreement(agreement: matching::Agreement) -> i32 {
    i32::from(match agreement {
        matching::Agreement::Unknown => Agreement::Unspecified,
        matching::Agreement::Equal => Agreement::Equal,
        matching::Agreement::Shortened | matching::Agreement::Similar => Agreement::Similar,
        matching::Agreement::Different => Agreement::Different,
    })
}
