//! Facilities: the establishments that have places.

use super::clues::Clues;
use super::institution::InstitutionCode;
use super::service::ServiceCode;
use crate::limits::{ADDRESS_BYTES_MAX, NAME_BYTES_MAX, TELEPHONE_BYTES_MAX, ZONE_BYTES_MAX};
use crate::model::added::Added;
use crate::model::ids::ServiceId;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::people::envelope::{EnvelopeKey, EnvelopeKeys};
use crate::model::text::Text;
use alloc::vec::Vec;

/// What a facility's record says of it: the part that a catalogue import replaces.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct FacilityProfile {
    /// The institution that owns or runs it.
    pub institution: InstitutionCode,
    /// Its name in the catalogue.
    pub name: Text<NAME_BYTES_MAX>,
    /// Its level of care.
    pub level: Level,
    /// Where it stands.
    pub position: Position,
    /// INEGI's code of its municipality: state × 1000 + municipality, 1,001 to 32,999.
    pub municipality: u16,
    /// The IANA name of its time zone. Whether such a zone exists is judged before proposing:
    /// the tables of zones may differ between two versions of the program.
    pub zone: Text<ZONE_BYTES_MAX>,
    /// The number of its switchboard, for the hour without a network. A catalogue that gives none
    /// leaves the one that is known.
    pub telephone: Added<Text<TELEPHONE_BYTES_MAX>>,
    /// Its street address, for a patient's slip. A catalogue that gives none leaves the known one.
    pub address: Added<Text<ADDRESS_BYTES_MAX>>,
}

impl FacilityProfile {
    /// What is known once an import has said this: what it leaves out stays.
    #[must_use]
    pub fn updated(&self, said: &Self) -> Self {
        Self {
            telephone: said.telephone.clone().or(&self.telephone),
            address: said.address.clone().or(&self.address),
            ..said.clone()
        }
    }
}

/// A place on earth in millionths of a degree (WGS 84), about 11 cm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Position {
    /// Degrees north × 1,000,000, from −90,000,000 to 90,000,000.
    pub latitude_e6: i32,
    /// Degrees east × 1,000,000, from −180,000,000 to 180,000,000.
    pub longitude_e6: i32,
}

impl Position {
    /// Whether both numbers are on the globe.
    #[must_use]
    pub const fn is_on_earth(self) -> bool {
        self.latitude_e6.unsigned_abs() <= 90_000_000
            && self.longitude_e6.unsigned_abs() <= 180_000_000
    }
}

/// Level of care (primer, segundo, tercer nivel de atención).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Level {
    /// The catalogue gives none, or none applies.
    #[default]
    NotApplicable = 0,
    /// Health centres and family medicine units.
    First = 1,
    /// General hospitals.
    Second = 2,
    /// High specialty.
    Third = 3,
}

numbered!(Level: NotApplicable, First, Second, Third);

/// Whether a facility takes part.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum FacilityStatus {
    /// It operates.
    #[default]
    Open = 0,
    /// It was closed; it keeps its codes and its history.
    Closed = 1,
    /// It was found to be another facility's duplicate, to which its codes now lead.
    Merged = 2,
}

numbered!(FacilityStatus: Open, Closed, Merged);

/// A former or second code of a facility and the day from which it is one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Alias {
    /// The code that leads here.
    pub clues: Clues,
    /// Since when; [`Moment::ZERO`] when nobody said.
    pub since: Moment,
}

/// A facility as the ledger keeps it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Facility {
    /// The code by which it is named now.
    pub clues: Clues,
    /// What the catalogue says of it.
    pub profile: FacilityProfile,
    /// Whether it takes part.
    pub status: FacilityStatus,
    /// Its other codes, oldest first.
    pub aliases: Vec<Alias>,
    /// Its services, ordered by code.
    pub services: Vec<(ServiceCode, ServiceId)>,
    /// To which keys envelopes for it are sealed.
    pub envelope_keys: Added<EnvelopeKeys>,
}

impl Facility {
    /// The keys it published, the newest last.
    #[must_use]
    pub fn envelope_keys(&self) -> &[EnvelopeKey] {
        self.envelope_keys.0.as_ref().map_or(&[], |published| &published.keys)
    }

    /// The service that has this code here.
    #[must_use]
    pub fn service(&self, code: &ServiceCode) -> Option<ServiceId> {
        let at = self.services.binary_search_by(|(c, _)| c.cmp(code)).ok()?;
        Some(self.services[at].1)
    }
}
