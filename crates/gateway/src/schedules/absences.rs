//! Edits the absences that a schedule has imported from practitioners' calendars.

use api::FieldError;
use api::Order as _;
use i18n::t;
use ledger::limits::IMPORTED_ABSENCES_MAX;
use ledger::model::{AbsenceImport, AbsenceImports, Closure, Day, Prehashed, Schedule};
use std::collections::BTreeSet;

/// Replaces a practitioner's imported absences, and keeps the previous ones for [`undo`]. If both
/// agree from `since` on, the schedule stays unchanged.
pub(super) fn replace(
    schedule: &mut Schedule,
    practitioner: u32,
    mut absences: Vec<Closure>,
    since: Day,
) -> Result<(), FieldError> {
    let mut list = schedule.absence_imports().to_vec();
    let existing = list.iter().position(|import| import.practitioner == practitioner);
    let mut replaced = existing.map_or_else(Vec::new, |at| list.remove(at).absences);
    replaced.retain(|absence| absence.last >= since);
    absences.retain(|absence| absence.last >= since);
    let remainder =
        |one: &Closure| (one.first.max(since), one.last, one.from_minute, one.until_minute);
    let remainders = |all: &[Closure]| all.iter().map(remainder).collect::<BTreeSet<_>>();
    if remainders(&absences) == remainders(&replaced) {
        return Ok(());
    }
    let mut shifts = schedule.shifts.iter().chain(&schedule.extras);
    if existing.is_none() && !shifts.any(|shift| shift.practitioner == Some(practitioner)) {
        let texts = t!("icalendar-no-shift", practitioner);
        return Err(FieldError::inconsistent("practitioner", texts));
    }
    // An absence in progress keeps its stored form, so that it does not show as changed.
    for absence in absences.iter_mut().filter(|absence| absence.first <= since) {
        let stored = replaced.iter().find(|stored| remainder(stored) == remainder(absence));
        *absence = stored.copied().unwrap_or(*absence);
    }
    list.push(AbsenceImport { practitioner, absences, can_undo: true, replaced });
    store(schedule, list);
    drop_before(schedule, since);
    match schedule.imports.as_ref().map_or(0, |imports| imports.size()) {
        0..=IMPORTED_ABSENCES_MAX => Ok(()),
        count => {
            let texts = t!("icalendar-schedule-full", count, max = IMPORTED_ABSENCES_MAX);
            Err(FieldError::inconsistent("absences", texts))
        }
    }
}

/// Restores the absences that a practitioner's last import replaced.
pub(super) fn undo(schedule: &mut Schedule, practitioner: u32) -> Result<(), FieldError> {
    let mut list = schedule.absence_imports().to_vec();
    let import =
        list.iter_mut().find(|one| one.practitioner == practitioner && one.can_undo).ok_or_else(
            || FieldError::inconsistent("undo", t!("icalendar-nothing-to-undo", practitioner)),
        )?;
    import.absences = std::mem::take(&mut import.replaced);
    import.can_undo = false;
    store(schedule, list);
    Ok(())
}

/// Drops the absences that ended before `day`.
pub(super) fn drop_before(schedule: &mut Schedule, day: Day) {
    let mut list = schedule.absence_imports().to_vec();
    for import in &mut list {
        import.absences.retain(|absence| absence.last >= day);
        import.replaced.retain(|absence| absence.last >= day);
    }
    store(schedule, list);
}

/// Stores the imports that have absences.
fn store(schedule: &mut Schedule, mut list: Vec<AbsenceImport>) {
    list.retain(|import| !import.absences.is_empty() || !import.replaced.is_empty());
    list.order_by_key(|import| import.practitioner);
    schedule.imports = (!list.is_empty()).then(|| Prehashed::new(AbsenceImports { list }));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn absence(first: u16, last: u16) -> Closure {
        let first = Day(first);
        let last = Day(last);
        let practitioner = Some(1);
        Closure { first, last, from_minute: 0, until_minute: 0, practitioner }
    }

    fn schedule_with(imports: impl IntoIterator<Item = Vec<Closure>>) -> Schedule {
        let import = |(practitioner, absences)| AbsenceImport {
            practitioner,
            absences,
            ..Default::default()
        };
        let mut schedule = Schedule::default();
        store(&mut schedule, (1..).zip(imports).map(import).collect());
        schedule
    }

    #[test]
    fn same_calendar_on_a_later_day_changes_nothing() {
        let before = schedule_with([vec![absence(10, 11), absence(12, 20)]]);
        let mut after = before.clone();
        replace(&mut after, 1, vec![absence(15, 20)], Day(15)).expect("a valid import");
        assert_eq!(after, before);
    }

    #[test]
    fn import_beyond_the_schedule_limit_is_rejected() {
        let others = vec![absence(20, 20); IMPORTED_ABSENCES_MAX - 1];
        let mut schedule = schedule_with([vec![absence(20, 20)], others]);
        let error = replace(&mut schedule, 1, vec![absence(21, 21)], Day(15));
        assert!(error.is_err_and(|error| error.to_string().contains("4096")));
    }
}
