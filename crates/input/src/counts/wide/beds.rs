//! Divides a hospital's overlapping groups of beds into kinds that do not overlap.
//!
//! In NHSN, the inpatient beds include the ICU beds, which include the neonatal ones, and each
//! group includes its adult and paediatric parts. In Red IRAG, the general beds are apart from
//! those with a ventilator, which may include those in the ICU.

use super::columns::{Column, Group, Row};
use crate::counts::parse_number_cell;
use crate::table::Column as _;
use crate::table::error::column_error;
use api::v1::{AgeGroup, BedArea, BedType};
use i18n::{Texts, t};

/// The value that NHSN's ICU columns have if they do not apply to the hospital.
const NOT_APPLICABLE: u32 = 9_999;

/// The counts of one group of beds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Beds {
    group: Group,
    pub total: u32,
    pub free: u32,
}

impl Beds {
    /// Returns the number of beds that are not known to be free.
    pub const fn occupied(self) -> u32 {
        self.total - self.free
    }

    /// Returns the beds outside `part`, and `part`. Together they have no more free beds than the
    /// whole, even if one of them has more patients than beds.
    fn split(self, part: Self) -> Result<(Self, Self), Texts<String>> {
        if part.total > self.total || part.occupied() > self.occupied() {
            let part = Column::Total(part.group).heading();
            let whole = Column::Total(self.group).heading();
            return Err(t!("input-part-exceeds-whole", part, whole));
        }
        let part = Self { free: part.free.min(self.free), ..part };
        let rest = Self { total: self.total - part.total, free: self.free - part.free, ..self };
        Ok((rest, part))
    }
}

/// The kinds of beds in one row.
pub(super) type Kinds = Vec<(BedType, Beds)>;

/// Returns a row's beds by kind, and adds a note for each assumption.
pub(super) fn parse_kinds(
    row: &Row<'_>,
    notes: &mut Vec<Texts<String>>,
) -> Result<Kinds, Texts<String>> {
    let mut read = |group| parse_group(row, group, notes);
    let inpatient =
        [read(Group::Inpatient)?, read(Group::InpatientAdult)?, read(Group::InpatientPaediatric)?];
    let icu = [read(Group::Icu)?, read(Group::IcuAdult)?, read(Group::IcuPaediatric)?];
    let neonatal = read(Group::IcuNeonatal)?;
    let irag = [read(Group::IragGeneral)?, read(Group::IragVentilator)?, read(Group::IragIcu)?];
    let inpatient = ByAge::new(inpatient)?;
    let icu = ByAge::new(icu)?;
    if inpatient.all.is_none() && icu.all.is_none() && neonatal.is_none() {
        return Ok(irag_kinds(irag));
    } else if irag.iter().any(Option::is_some) {
        return Err(t!("input-nhsn-and-irag").into());
    }
    let is_not_applicable = row.get(Column::Total(Group::Icu)).parse() == Ok(NOT_APPLICABLE);
    if inpatient.all.is_some() && icu.all.is_none() && !is_not_applicable {
        if row.has(Column::Total(Group::Icu)) {
            return Err(column_error(Column::Total(Group::Icu), t!("input-count-missing")));
        }
        notes.push(t!("input-no-icu-counts").into());
    }
    nhsn_kinds(inpatient, icu, neonatal)
}

/// Parses the counts of one group. Returns `None` if the row has none.
fn parse_group(
    row: &Row<'_>,
    group: Group,
    notes: &mut Vec<Texts<String>>,
) -> Result<Option<Beds>, Texts<String>> {
    let number = |column| {
        Ok::<_, Texts<String>>(parse_number_cell(row, column)?.filter(|n| *n != NOT_APPLICABLE))
    };
    let missing = |column| column_error(column, t!("input-count-missing"));
    let available = number(Column::Available(group))?;
    let (total, occupied) = match (number(Column::Total(group))?, number(Column::Occupied(group))?)
    {
        (None, None) if available.is_none() => return Ok(None),
        (Some(total), Some(occupied)) => (total, occupied),
        (Some(0), None) => (0, 0),
        (Some(total), None) => {
            let available = available.ok_or_else(|| missing(Column::Occupied(group)))?;
            let too_many = || t!("input-counts-do-not-add-up");
            (total, total.checked_sub(available).ok_or_else(too_many)?)
        }
        (None, Some(occupied)) => {
            let available = available.ok_or_else(|| missing(Column::Total(group)))?;
            (occupied.saturating_add(available), occupied)
        }
        (None, None) => return Err(missing(Column::Occupied(group))),
    };
    // NHSN's plausibility check: at most 110 % occupancy, or two patients more than beds.
    if occupied.saturating_sub(total) > (total / 10).max(2) {
        let column = Column::Occupied(group).heading();
        return Err(t!("input-implausible-occupancy", column, occupied, total));
    }
    let free = total.saturating_sub(occupied);
    if available.is_some_and(|available| available != free) {
        notes.push(t!("input-counts-do-not-add-up").into());
    }
    Ok(Some(Beds { group, total, free: free.min(available.unwrap_or(free)) }))
}

/// A group of beds, and its adult and paediatric parts if they make up the whole group.
#[derive(Clone, Copy)]
struct ByAge {
    all: Option<Beds>,
    parts: Option<[Beds; 2]>,
}

impl ByAge {
    fn new([all, adult, paediatric]: [Option<Beds>; 3]) -> Result<Self, Texts<String>> {
        let Some(given) = adult.or(paediatric) else { return Ok(Self { all, parts: None }) };
        let none = Beds { total: 0, free: 0, ..given };
        let adult = adult.unwrap_or(none);
        let paediatric = paediatric.unwrap_or(none);
        let all = all.unwrap_or(Beds {
            total: adult.total.saturating_add(paediatric.total),
            free: adult.free.saturating_add(paediatric.free),
            ..given
        });
        let (rest, adult) = all.split(adult)?;
        let (rest, paediatric) = rest.split(paediatric)?;
        Ok(Self { all: Some(all), parts: (rest.total == 0).then_some([adult, paediatric]) })
    }
}

fn kind(area: BedArea, age_group: AgeGroup, ventilator: bool) -> BedType {
    BedType { area: area.into(), age_group: age_group.into(), ventilator, ..BedType::default() }
}

/// Subtracts each group from the one that includes it. Adult and paediatric beds are kept apart
/// only if both the inpatient and the ICU beds are divided by age.
fn nhsn_kinds(
    inpatient: ByAge,
    icu: ByAge,
    neonatal: Option<Beds>,
) -> Result<Kinds, Texts<String>> {
    let is_by_age =
        [inpatient, icu].iter().all(|group| group.all.is_none() || group.parts.is_some());
    let part = |group: ByAge, at: usize| group.parts.map(|parts| parts[at]);
    let nested = if is_by_age {
        vec![
            (AgeGroup::Adult, [part(inpatient, 0), part(icu, 0), None]),
            (AgeGroup::Paediatric, [part(inpatient, 1), part(icu, 1), neonatal]),
        ]
    } else {
        vec![(AgeGroup::Unspecified, [inpatient.all, icu.all, neonatal])]
    };
    let mut kinds = Kinds::new();
    for (age, groups) in nested {
        let types = [
            kind(BedArea::General, age, false),
            kind(BedArea::Intensive, age, false),
            kind(BedArea::NeonatalIntensive, AgeGroup::Unspecified, false),
        ];
        let mut outer: Option<(BedType, Beds)> = None;
        for (kind, mut beds) in types.into_iter().zip(groups).filter_map(|(k, b)| Some((k, b?))) {
            if let Some((outer_kind, whole)) = outer {
                let (rest, part) = whole.split(beds)?;
                kinds.push((outer_kind, rest));
                beds = part;
            }
            outer = Some((kind, beds));
        }
        kinds.extend(outer);
    }
    Ok(kinds)
}

/// Beds with a ventilator are intensive care beds, unless the row counts those of the ICU too. They
/// are then assumed to include the ICU's whenever the numbers allow it.
fn irag_kinds([general, ventilator, icu]: [Option<Beds>; 3]) -> Kinds {
    let (outside, inside) = match (ventilator, icu) {
        (Some(all), Some(icu)) => {
            let (outside, icu) = all.split(icu).unwrap_or((all, icu));
            (Some(outside), Some(icu))
        }
        (ventilator, icu) => (None, ventilator.or(icu)),
    };
    let kinds = [
        (BedArea::General, false, general),
        (BedArea::General, true, outside),
        (BedArea::Intensive, true, inside),
    ];
    let with_kind = |(area, ventilator, beds): (_, _, Option<Beds>)| {
        Some((kind(area, AgeGroup::Unspecified, ventilator), beds?))
    };
    kinds.into_iter().filter_map(with_kind).collect()
}
