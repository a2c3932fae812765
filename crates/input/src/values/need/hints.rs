//! Finds what a reason for care says about emergency pathways and capabilities.

use super::vocabulary::{AgeWord, Role, Vocabulary};
use super::words::{self, Phrase};
use api::v1::{AgeClass, BedArea, Need, Pathway, Sex, need::Kind};
use ledger::model::Capability;

/// What a reason for care affirms about the patient's treatment. The gateway decides what follows
/// from it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hints {
    /// The pathways that it suggests, in the order in which it first mentions them.
    pathways: Vec<Pathway>,
    /// Whether it describes what, in a pregnancy, is an obstetric emergency.
    has_warning_sign: bool,
    /// For a pathway, each capability that its treatment should also have.
    pub preferred: Vec<(Pathway, Capability)>,
    /// The capabilities that it asks for, as in `requiere diálisis`.
    pub required: Vec<Capability>,
}

impl Hints {
    /// Reads a reason with the installed vocabulary.
    #[must_use]
    pub fn read(reason: &str) -> Self {
        let vocabulary = Vocabulary::current();
        let phrases = words::scan(reason, &vocabulary);
        let terms = || phrases.iter().filter(|it| it.is_affirmed()).map(|it| it.term);
        let is_baby = describes_baby_and_mother(&phrases);
        let is_own = |pathway: &Pathway| *pathway != Pathway::Obstetric || !is_baby;

        Self {
            pathways: distinct(terms().filter_map(|it| it.pathway).filter(is_own)),
            has_warning_sign: has_warning_sign(phrases.iter()),
            preferred: distinct(terms().flat_map(|it| &it.prefers).copied()),
            required: distinct(terms().filter_map(|it| it.requires)),
        }
    }

    /// Returns the pathways that the reason suggests for the patient of a need.
    #[must_use]
    pub fn pathways_for(&self, need: &Need) -> Vec<Pathway> {
        let is_in_labour =
            matches!(need.kind, Some(Kind::Bed(bed)) if bed.area() == BedArea::Labour);
        let is_obstetric = (need.pregnant || is_in_labour) && self.has_warning_sign;
        let can_be_pregnant = need.age_class() != AgeClass::Newborn && need.sex() != Sex::Male;

        let all = self.pathways.iter().copied().chain(is_obstetric.then_some(Pathway::Obstetric));
        distinct(all.filter(|pathway| *pathway != Pathway::Obstetric || can_be_pregnant))
    }
}

fn distinct<T: PartialEq>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut kept = Vec::new();
    for item in items {
        if !kept.contains(&item) {
            kept.push(item);
        }
    }
    kept
}

/// In `RN de madre con eclampsia`, the obstetric emergency is not the patient's.
fn describes_baby_and_mother(phrases: &[Phrase<'_>]) -> bool {
    let is_baby =
        |it: &Phrase<'_>| matches!(it.term.age, Some(AgeWord::Newborn | AgeWord::Preterm));
    let mother = phrases.iter().position(|it| it.is(Role::Relative));
    mother.is_some_and(|mother| phrases[..=mother].iter().any(is_baby))
}

/// Returns whether the phrases describe what, in a pregnancy, is an obstetric emergency.
pub(super) fn has_warning_sign<'p, 'a: 'p>(phrases: impl Iterator<Item = &'p Phrase<'a>>) -> bool {
    let terms: Vec<_> = phrases.filter(|it| it.is_affirmed()).map(|it| it.term).collect();
    terms.iter().any(|term| term.role == Role::WarningSign)
        && terms.iter().all(|term| term.pathway != Some(Pathway::Trauma))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reason_suggests_pathways_in_its_own_order() {
        for (reason, expected) in [
            ("infarto", vec![Pathway::HeartAttack]),
            ("código mater", vec![Pathway::Obstetric]),
            ("infarto cerebral", vec![Pathway::Stroke]),
            ("derrame cerebral", vec![Pathway::Stroke]),
            ("síndrome coronario agudo", vec![Pathway::HeartAttack]),
            ("herida por arma de fuego", vec![Pathway::Trauma]),
            ("TCE y eclampsia, TCE severo", vec![Pathway::Trauma, Pathway::Obstetric]),
            ("RN de madre con eclampsia", vec![]),
            ("derrame pleural", vec![]),
            ("sin infarto", vec![]),
        ] {
            assert_eq!(Hints::read(reason).pathways, expected, "{reason}");
        }
    }

    #[test]
    fn reason_names_required_and_preferred_capabilities() {
        for (reason, required, preferred) in [
            ("tumor cerebral requiere neurocirugía", "neurosurgery", None),
            ("hiperkalemia requiere hemodiálisis", "dialysis", None),
            ("no requiere diálisis", "", None),
            ("ERC en diálisis, neumonía", "", None),
            ("postoperado de neurocirugía", "", None),
            ("inestabilidad hemodinámica", "", None),
            ("TCE", "", Some(Pathway::Trauma)),
            ("EVC hemorrágico", "", Some(Pathway::Stroke)),
            ("EVC isquémico", "", None),
            ("EVC isquémico vs hemorrágico", "", None),
            ("HPAF choque hemorrágico sin TCE", "", None),
        ] {
            let hints = Hints::read(reason);

            let codes: Vec<_> = hints.required.iter().map(ToString::to_string).collect();
            assert_eq!(codes.concat(), required, "{reason}");
            let own = hints.preferred.iter().find(|(it, _)| hints.pathways.first() == Some(it));
            assert_eq!(
                own,
                preferred.map(|it| (it, Capability::NEUROSURGERY)).as_ref(),
                "{reason}"
            );
        }
    }
}
