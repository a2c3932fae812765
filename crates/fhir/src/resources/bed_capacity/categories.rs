//! The bed categories of the US SAFR bed capacity measure, and the wards that each covers.

use api::v1::{AgeGroup, BedArea, BedType};

/// A category of beds, with the LOINC codes of its two groups.
#[derive(Clone, Copy, Debug)]
pub struct Category {
    /// The code of the occupied beds.
    pub occupied: &'static str,
    /// The code of the unoccupied beds, which are staffed and not blocked.
    pub unoccupied: &'static str,
    areas: &'static [BedArea],
    /// Whether the beds are for children; `None` if the category has beds for all ages.
    is_paediatric: Option<bool>,
}

impl Category {
    /// Returns whether the category includes these beds. Beds for any age count as adult beds.
    pub fn covers(&self, bed: &BedType) -> bool {
        let is_paediatric = bed.age_group() == AgeGroup::Paediatric;
        self.areas.contains(&bed.area()) && self.is_paediatric.is_none_or(|it| it == is_paediatric)
    }
}

const fn category(
    [occupied, unoccupied]: [&'static str; 2],
    areas: &'static [BedArea],
    is_paediatric: Option<bool>,
) -> Category {
    Category { occupied, unoccupied, areas, is_paediatric }
}

use BedArea::{
    Burns, General, Intensive, Intermediate, Labour, NeonatalIntensive, Newborn, Psychiatric,
};

/// All inpatient beds. In a report about one ward, it stands for that ward's beds of any kind.
pub const ALL: Category = category(
    ["112579-8", "112578-0"],
    &[General, Intensive, Intermediate, Labour, Newborn, NeonatalIntensive, Burns, Psychiatric],
    None,
);

/// The categories that divide [`ALL`]. No two of them cover the same ward.
pub const PARTS: [Category; 10] = [
    category(["112575-6", "112574-9"], &[Intensive], Some(false)),
    category(["112572-3", "112571-5"], &[General, Intermediate], Some(false)),
    category(["112562-4", "112561-6"], &[Intensive], Some(true)),
    category(["112559-0", "112558-2"], &[General, Intermediate], Some(true)),
    category(["112547-5", "112546-7"], &[Labour], None),
    category(["112545-9", "112544-2"], &[NeonatalIntensive], None),
    category(["112535-0", "112534-3"], &[Newborn], None),
    category(["112531-9", "112530-1"], &[Psychiatric], Some(false)),
    category(["112529-3", "112528-5"], &[Psychiatric], Some(true)),
    category(["112516-0", "112515-2"], &[Burns], None),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_inpatient_bed_is_in_exactly_one_part() {
        for area in (0..).map_while(|number| BedArea::try_from(number).ok()) {
            for age_group in 0..3 {
                let bed = BedType { area: area.into(), age_group, ..Default::default() };
                let parts = PARTS.iter().filter(|part| part.covers(&bed)).count();
                assert_eq!(parts, usize::from(ALL.covers(&bed)), "{bed:?}");
            }
        }
    }
}
