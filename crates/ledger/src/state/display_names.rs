//! The display names of staff logins and practitioners.

use crate::digest::{Digest, record_hash};
use crate::limits::{DISPLAY_NAMES_MAX, PRACTITIONER_NAMES_PER_FACILITY_MAX};
use crate::model::{DisplayName, FacilityId, StaffMember};
use imbl::OrdMap;

/// The key that is hashed with each display name, so that these records hash differently from those
/// of other tables in the state digest.
const DIGEST_TABLE_KEY: u64 = 160;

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

    /// Iterates over the display names of a facility's practitioners, ordered by staff number.
    pub fn practitioners(
        &self,
        facility: FacilityId,
    ) -> impl Iterator<Item = (StaffMember, &DisplayName)> {
        let member = |number| StaffMember::Practitioner { facility, number };
        self.by_member.range(member(0)..=member(u32::MAX)).map(|(member, name)| (*member, name))
    }

    /// Whether the limits on display names allow storing one for `member`. Replacing an existing
    /// name is always allowed.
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
            self.digest = self.digest.minus(record_hash(DIGEST_TABLE_KEY, &(member, &former)));
        }
        if let Some(name) = name {
            self.digest = self.digest.plus(record_hash(DIGEST_TABLE_KEY, &(member, &name)));
            self.by_member.insert(member, name);
        }
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter()
            .fold(Digest::default(), |sum, entry| sum.plus(record_hash(DIGEST_TABLE_KEY, &entry)))
    }
}
