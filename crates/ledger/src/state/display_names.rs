//! The display names of staff logins and practitioners.

use crate::digest::{Digest, record_hash};
use crate::limits::{DISPLAY_NAMES_MAX, PRACTITIONER_NAMES_PER_FACILITY_MAX};
use crate::model::{DisplayName, FacilityId, StaffMember};
use imbl::OrdMap;

/// Distinguishes the hashes of these records from those of other tables.
const HASH_KEY: u64 = 160;

/// Display names by login or practitioner.
#[derive(Clone, Debug, Default)]
pub(crate) struct DisplayNames {
    by_member: OrdMap<StaffMember, DisplayName>,
    /// The sum of the record hashes. Derived from `by_member`.
    digest: Digest,
}

impl DisplayNames {
    pub fn get(&self, member: StaffMember) -> Option<&DisplayName> {
        self.by_member.get(&member)
    }

    pub fn iter(&self) -> impl Iterator<Item = (StaffMember, &DisplayName)> {
        self.by_member.iter().map(|(member, name)| (*member, name))
    }

    /// Iterates over the named practitioners of a facility, by staff number.
    pub fn practitioners(
        &self,
        facility: FacilityId,
    ) -> impl Iterator<Item = (StaffMember, &DisplayName)> {
        let member = |number| StaffMember::Practitioner { facility, number };
        self.by_member.range(member(0)..=member(u32::MAX)).map(|(member, name)| (*member, name))
    }

    /// Whether a name for `member` fits. Replacing a name always does.
    pub fn has_room_for(&self, member: StaffMember) -> bool {
        let fits_facility =
            |facility| self.practitioners(facility).count() < PRACTITIONER_NAMES_PER_FACILITY_MAX;
        self.by_member.contains_key(&member)
            || self.by_member.len() < DISPLAY_NAMES_MAX
                && member.facility().is_none_or(fits_facility)
    }

    /// Replaces a name, or removes it.
    pub fn put(&mut self, member: StaffMember, name: Option<DisplayName>) {
        if let Some(former) = self.by_member.remove(&member) {
            self.digest = self.digest.minus(record_hash(HASH_KEY, &(member, &former)));
        }
        if let Some(name) = name {
            self.digest = self.digest.plus(record_hash(HASH_KEY, &(member, &name)));
            self.by_member.insert(member, name);
        }
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter().fold(Digest::default(), |sum, entry| sum.plus(record_hash(HASH_KEY, &entry)))
    }
}
