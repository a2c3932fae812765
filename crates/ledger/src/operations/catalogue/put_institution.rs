//! Register an institution or rename it.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{HOLIDAYS_MAX, INSTITUTIONS_MAX};
use crate::model::{
    ChangeKind, ExpectedRevision, Institution, InstitutionCode, UndoAction, UndoSubject,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::sync::Arc;

/// Registers an institution, or changes the one that has this code.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutInstitution {
    /// Its code.
    pub code: InstitutionCode,
    /// Its name and holidays.
    pub institution: Institution,
    /// The revision that the edit is based on.
    #[added(ExpectedRevisions)]
    pub expected: Option<ExpectedRevision>,
}

impl PutInstitution {
    /// Rejections, in order: [`Rejection::OutOfBounds`], [`Rejection::EditConflict`],
    /// [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let code = self.code;
        let mut institution = self.institution.clone();
        if institution.holidays().len() > HOLIDAYS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Schedule });
        }
        let existing = context.state.institutions.get(&code);
        institution.changed = existing.and_then(|existing| existing.changed);
        context.check_unchanged(self.expected, institution.changed)?;
        if let Some(existing) = existing {
            institution.holidays = institution.holidays.or_else(|| existing.holidays.clone());
        }
        if existing == Some(&institution) {
            return Ok(Done::Empty);
        }
        if existing.is_none() && context.state.institutions.len() >= INSTITUTIONS_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Institutions });
        }

        if let Some(before) = existing.cloned().map(Arc::new) {
            let subject = UndoSubject::InstitutionRecord { institution: code };
            let after = context.value_after(Arc::new(institution.clone()));
            let steps = [(subject, UndoAction::RestoreInstitution { before, after })].into();
            context.record_change(ChangeKind::InstitutionEdited { institution: code }, steps);
        }
        context.write_institution(code, institution);
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Stores a valid institution.
    pub(crate) fn write_institution(
        &mut self,
        code: InstitutionCode,
        mut institution: Institution,
    ) {
        institution.changed = self.change_revision();
        self.state.institutions.insert(code, institution.clone());
        self.state.catalogue_revision = self.revision;
        self.emit(None, EventKind::InstitutionPut { code, institution });
    }
}
