//! Register an institution or rename it.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{HOLIDAYS_MAX, INSTITUTIONS_MAX};
use crate::model::{Institution, InstitutionCode};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Registers an institution, or changes the one that has this code.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct PutInstitution {
    /// Its code.
    pub code: InstitutionCode,
    /// Its name and holidays.
    pub institution: Institution,
}

impl PutInstitution {
    /// Rejections, in order: [`Refusal::OutOfBounds`], [`Refusal::CatalogueFull`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (code, mut institution) = (self.code, self.institution.clone());
        if institution.holidays().len() > HOLIDAYS_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Schedule });
        }
        let known = step.state.institutions.get(&code);
        if let Some(known) = known {
            institution.holidays = institution.holidays.or(&known.holidays);
        }
        if known == Some(&institution) {
            return Ok(Done::Plain);
        }
        if known.is_none() && step.state.institutions.len() >= INSTITUTIONS_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Institutions });
        }

        step.state.institutions.insert(code, institution.clone());
        step.state.catalogue_revision = step.revision;
        step.happened(None, Happening::InstitutionPut { code, institution });
        Ok(Done::Plain)
    }
}
