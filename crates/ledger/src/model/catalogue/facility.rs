//! Health facilities.

use super::capability::{Capability, CapabilitySet, FacilityCapabilities};
use super::clues::Clues;
use super::edit::EditedFields;
use super::institution::InstitutionCode;
use super::on_call::{OnCall, RegulationCentre, StoredOnCall};
use super::service::ServiceCode;
use super::suspension::{Suspension, Suspensions};
use crate::limits::{ADDRESS_BYTES_MAX, NAME_BYTES_MAX, TELEPHONE_BYTES_MAX, ZONE_BYTES_MAX};
use crate::model::ids::ServiceId;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::people::envelope::{EnvelopeKey, EnvelopeKeys};
use crate::model::text::Text;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The descriptive part of a facility record, which a catalogue import replaces.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct FacilityProfile {
    /// The institution that owns or runs it.
    pub institution: InstitutionCode,
    /// Its name in the catalogue.
    pub name: Text<NAME_BYTES_MAX>,
    /// Its level of care.
    pub level: Level,
    /// Its geographic position.
    pub position: Position,
    /// INEGI's code of its municipality: state × 1000 + municipality, 1,001 to 32,999.
    pub municipality: u16,
    /// The IANA name of its time zone. It is validated before the command is proposed, because time
    /// zone databases may differ between binaries.
    pub zone: Text<ZONE_BYTES_MAX>,
    /// Its switchboard number, for use during network outages. An import that omits it keeps the
    /// stored value.
    #[added(Base)]
    pub telephone: Option<Text<TELEPHONE_BYTES_MAX>>,
    /// Its street address, printed on appointment slips. An import that omits it keeps the stored
    /// value.
    #[added(FacilityAddresses)]
    pub address: Option<Text<ADDRESS_BYTES_MAX>>,
    /// Its capabilities. An import that omits them keeps the stored ones.
    #[added(Diversion)]
    pub capabilities: Option<Arc<FacilityCapabilities>>,
}

impl FacilityProfile {
    /// Returns the profile after applying an import. Optional fields that the import omits keep
    /// their values.
    #[must_use]
    pub fn with_update(&self, update: &Self) -> Self {
        Self {
            telephone: update.telephone.clone().or_else(|| self.telephone.clone()),
            address: update.address.clone().or_else(|| self.address.clone()),
            capabilities: update.capabilities.clone().or_else(|| self.capabilities.clone()),
            ..update.clone()
        }
    }
}

/// A geographic position in millionths of a degree (WGS 84), a resolution of about 11 cm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Position {
    /// Degrees north × 1,000,000, from −90,000,000 to 90,000,000.
    pub latitude_e6: i32,
    /// Degrees east × 1,000,000, from −180,000,000 to 180,000,000.
    pub longitude_e6: i32,
}

impl Position {
    /// Whether latitude and longitude are in range.
    #[must_use]
    pub const fn is_valid(self) -> bool {
        self.latitude_e6.unsigned_abs() <= 90_000_000
            && self.longitude_e6.unsigned_abs() <= 180_000_000
    }

    /// Whether another position is at most this far away, in a flat projection.
    #[must_use]
    pub const fn is_within(self, other: Self, metres: u64) -> bool {
        self.squared_metres_to(other) <= metres.saturating_mul(metres)
    }

    /// Returns the square of the distance to another position. It uses a flat projection in
    /// integers, which is within 2% of the great-circle distance up to 300 km in Mexico's
    /// latitudes.
    #[inline]
    const fn squared_metres_to(self, other: Self) -> u64 {
        const MILLION: i64 = 1_000_000;
        const METRES_PER_DEGREE: i64 = 111_195;
        const MICRORADIANS_PER_DEGREE: i64 = 17_453;
        let angle = self.latitude_e6 as i64 * MICRORADIANS_PER_DEGREE / MILLION;
        let square = angle * angle / MILLION;
        let cosine = MILLION - square / 2 + square * square / MILLION / 24;
        let north = self.latitude_e6 as i64 - other.latitude_e6 as i64;
        let east = (self.longitude_e6 as i64 - other.longitude_e6 as i64) * cosine / MILLION;
        let north = north * METRES_PER_DEGREE / MILLION;
        let east = east * METRES_PER_DEGREE / MILLION;
        (north * north + east * east).unsigned_abs()
    }
}

/// Level of care (primer, segundo, tercer nivel de atención).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Level {
    /// The catalogue gives no level for the facility, or levels of care do not apply to it.
    #[default]
    NotApplicable = 0,
    /// Health centres and family medicine units.
    First = 1,
    /// General hospitals.
    Second = 2,
    /// Highly specialised hospitals.
    Third = 3,
}

numbered!(Level: NotApplicable, First, Second, Third);

/// The operating status of a facility.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum FacilityStatus {
    /// The facility is operating.
    #[default]
    Open = 0,
    /// The facility was closed. It keeps its codes and its history.
    Closed = 1,
    /// The record was a duplicate, and its codes now resolve to the facility that it was merged
    /// into.
    Merged = 2,
}

numbered!(FacilityStatus: Open, Closed, Merged);

/// A former or alternative code of a facility.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Alias {
    /// The code that resolves to the facility.
    pub clues: Clues,
    /// The time from which the code is an alias; [`Moment::ZERO`] if unspecified.
    pub since: Moment,
}

/// A health facility.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Facility {
    /// Its current code.
    pub clues: Clues,
    /// Its catalogue data.
    pub profile: FacilityProfile,
    /// Its operating status.
    pub status: FacilityStatus,
    /// The facility's former or alternative CLUES codes, oldest first.
    pub aliases: Vec<Alias>,
    /// Its services, ordered by code.
    pub services: Vec<(ServiceCode, ServiceId)>,
    /// The public keys that others use to encrypt envelopes (patient identity data) for this
    /// facility.
    #[added]
    pub envelope_keys: Option<EnvelopeKeys>,
    /// Its suspensions; unset if it has none.
    #[added]
    pub suspensions: Option<Arc<Suspensions>>,
    /// The number of emergencies that it can start treating per hour, if it has stated one.
    #[added]
    pub emergency_rate: Option<u8>,
    /// The fields of its profile that were edited; unset if there are none.
    #[added]
    pub edited: Option<Arc<EditedFields>>,
    /// Its on-call phones and ambulance entrance; unset if it never had any.
    #[added]
    pub on_call: Option<Arc<StoredOnCall>>,
    /// Set if it is a regulation centre.
    #[added]
    pub regulation: Option<Arc<RegulationCentre>>,
}

impl Facility {
    /// Returns the fields of its profile that were edited.
    #[must_use]
    pub fn edited_fields(&self) -> EditedFields {
        self.edited.as_deref().copied().unwrap_or(EditedFields::NONE)
    }

    /// Returns its profile after an import, in which edited fields keep their values.
    pub(crate) fn imported_profile(&self, mut update: FacilityProfile) -> FacilityProfile {
        let edited = self.edited_fields();
        update.telephone.take_if(|_| edited.telephone.is_some());
        update.address.take_if(|_| edited.address.is_some());
        update.capabilities.take_if(|_| edited.capabilities.is_some());
        self.profile.with_update(&update)
    }

    /// Returns its on-call phones and ambulance entrance.
    #[must_use]
    pub fn on_call(&self) -> Option<&OnCall> {
        self.on_call.as_ref().map(|stored| &stored.current)
    }

    /// Returns the suspensions whose timers have not fired, oldest first.
    #[inline]
    #[must_use]
    pub fn suspensions(&self) -> &[Suspension] {
        self.suspensions.as_ref().map_or(&[], |all| &all.current)
    }

    /// Iterates over the suspensions that are in force at a time.
    #[inline]
    pub fn suspensions_at(&self, now: Moment) -> impl Iterator<Item = &Suspension> {
        self.suspensions().iter().filter(move |suspension| now < suspension.until)
    }

    /// Whether an absolute suspension closes one of its wards to every patient.
    #[must_use]
    pub fn is_ward_suspended(&self, ward: ServiceId) -> bool {
        let closes =
            |it: &Suspension| it.is_absolute() && it.affects(ward, CapabilitySet::default());
        self.suspensions().iter().any(closes)
    }

    /// Returns the time at which the first of its suspensions ends.
    pub(crate) fn next_resumption(&self) -> Option<Moment> {
        self.suspensions().iter().map(|suspension| suspension.until).min()
    }

    /// Whether it has declared that it has a capability at this time.
    #[must_use]
    pub fn has_capability(&self, capability: Capability, at: Moment) -> bool {
        let Some(all) = &self.profile.capabilities else { return false };
        all.get(capability).is_some_and(|it| !it.is_absent && all.is_within_hours(it, at))
    }

    /// Returns the envelope encryption keys that the facility published, oldest first.
    #[must_use]
    pub fn envelope_keys(&self) -> &[EnvelopeKey] {
        self.envelope_keys.as_ref().map_or(&[], |published| &published.keys)
    }

    /// Returns the facility's service with this code.
    #[must_use]
    pub fn service(&self, code: &ServiceCode) -> Option<ServiceId> {
        let at = self.services.binary_search_by(|(c, _)| c.cmp(code)).ok()?;
        Some(self.services[at].1)
    }
}
