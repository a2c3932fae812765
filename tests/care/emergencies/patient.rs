//! A row of `patients.tsv`, and the requests that describe it.

use api::v1::{self, need::Kind};
use serde_json::{Value, json};

pub struct Patient {
    /// What a desk types.
    pub typed: &'static str,
    /// The stated fields, as options of the CLI.
    pub options: &'static str,
    pub reason: &'static str,
    /// The pathway that the referral must have.
    pub pathway: Option<&'static str>,
    /// `hospital/ward`, or the reason for the rejection.
    pub expected: &'static str,
}

/// Returns the name of an enum's value, such as `BED_AREA_NEONATAL_INTENSIVE`.
pub fn value_name(prefix: &str, code: &str) -> String {
    format!("{prefix}_{}", code.to_uppercase().replace('-', "_"))
}

impl Patient {
    pub fn all() -> impl Iterator<Item = Self> {
        include_str!("patients.tsv").lines().filter(|row| !row.starts_with('#')).map(|row| {
            let [typed, options, reason, pathway, expected] =
                row.split('\t').collect::<Vec<_>>().try_into().expect(row);
            let pathway = Some(pathway).filter(|it| *it != "-");
            Self { typed, options, reason, pathway, expected }
        })
    }

    pub fn option(&self, name: &str) -> Option<&'static str> {
        self.options.split(' ').find_map(|it| it.strip_prefix(name)?.strip_prefix('='))
    }

    pub fn has(&self, flag: &str) -> bool {
        self.options.split(' ').any(|it| it == flag)
    }

    pub fn age_years(&self) -> Option<u32> {
        self.option("age").map(|years| years.parse().expect(years))
    }

    pub fn is_child(&self) -> bool {
        self.has("newborn") || self.age_years().is_some_and(|years| years < 18)
    }

    pub fn gets_bed(&self) -> bool {
        self.expected.contains('/')
    }

    /// Returns the patient's ward as a casualty. Without a pathway, an incident prefers the most
    /// capable hospital that has such a ward.
    pub fn expected_in_incident(&self) -> &'static str {
        match (self.pathway, self.expected) {
            (None, "rural/emergency") => "trauma/emergency",
            (None, "general/icu") => "trauma/icu",
            (_, ward) => ward,
        }
    }

    /// Whether only the reason suggests a pathway, so that a page must ask about it.
    pub fn raises_question(&self) -> bool {
        self.has("no-pathway") || (self.pathway.is_some() && self.option("pathway").is_none())
    }

    pub fn triage(&self) -> v1::Triage {
        let name = value_name("TRIAGE", self.option("triage").unwrap_or("unspecified"));
        v1::Triage::from_str_name(&name).expect(self.typed)
    }

    pub fn need(&self) -> v1::Need {
        let kind = match (self.option("area"), self.option("specialty")) {
            (Some(area), _) => Kind::Bed(v1::BedNeed {
                area: v1::BedArea::from_str_name(&value_name("BED_AREA", area)).expect(area).into(),
                ventilator: self.has("ventilator"),
                ..Default::default()
            }),
            (None, specialty) => {
                let name = value_name("SPECIALTY", specialty.expect(self.typed));
                let specialty = v1::Specialty::from_str_name(&name).expect(&name).into();
                Kind::Outpatient(v1::SlotNeed { specialty, ..Default::default() })
            }
        };
        let pathway = value_name("PATHWAY", self.option("pathway").unwrap_or("unspecified"));
        let class =
            if self.has("newborn") { v1::AgeClass::Newborn } else { v1::AgeClass::Unspecified };

        v1::Need {
            kind: Some(kind),
            age_years: self.age_years(),
            age_class: class.into(),
            pregnant: self.has("pregnant"),
            pathway: v1::Pathway::from_str_name(&pathway).expect(&pathway).into(),
            no_pathway: self.has("no-pathway"),
            ..Default::default()
        }
    }

    /// Returns the need without the age and the pregnancy, which the record and the reason give.
    pub fn need_in_json(&self) -> Value {
        let need = self.need();
        let mut body = json!({
            "pathway": need.pathway().as_str_name(), "noPathway": need.no_pathway,
        });
        match need.kind.expect("the need has a kind") {
            Kind::Bed(bed) => {
                body["bed"] =
                    json!({ "area": bed.area().as_str_name(), "ventilator": bed.ventilator });
            }
            Kind::Outpatient(slot) | Kind::Teleconsultation(slot) => {
                body["outpatient"] = json!({ "specialty": slot.specialty().as_str_name() });
            }
        }
        body
    }
}
