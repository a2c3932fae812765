//! The renewable sessions with which citizens' apps stay signed in.

use super::person::PersonId;
use crate::limits::{DEVICE_NAME_BYTES_MAX, SESSION_IDLE_SECONDS};
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::cluster::author::Author;
use crate::model::ids::SessionId;
use crate::model::moment::Moment;
use crate::model::text::Text;

/// What a sign-in proved, and the device on which it happened.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SessionGrant {
    /// The person.
    pub person: PersonId,
    /// The login. An unverified account has one of its own.
    pub login: Author,
    /// Whether the account is verified.
    pub verified: bool,
    /// The institution whose staff verified the phone.
    pub vouched_by: Option<InstitutionCode>,
    /// The phone that got the code; `None` for a sign-in through Llave MX.
    pub phone: Option<SessionPhone>,
    /// The thumbprint (RFC 7638) of the device's public key.
    pub key: [u8; 32],
    /// The name by which the person recognises the device.
    pub device: Text<DEVICE_NAME_BYTES_MAX>,
    /// The ID of the request that signed in.
    pub request: [u8; 16],
}

/// The phone with which a session began.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SessionPhone {
    /// The number of the sign-in code's record.
    pub code: u64,
    /// A hash of the phone as it was stored, which is encrypted.
    pub fingerprint: u64,
    /// The representative whose phone it is, if it is not the person's own.
    pub owner: Option<PersonId>,
}

/// A session for which the holder of a device's key can get new access tokens.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct DeviceSession {
    /// The revision at which it started. No two sessions share one, even after a restore.
    pub id: SessionId,
    /// What the sign-in proved.
    pub grant: SessionGrant,
    /// When it started.
    pub started: Moment,
    /// When it was last renewed, or else when it started.
    pub renewed: Moment,
    /// The end of its absolute lifetime, which no renewal postpones.
    pub lifetime_end: Moment,
    /// Whether it replaced the phone with which it began.
    pub changed_phone: bool,
}

impl DeviceSession {
    /// Returns when the session expires unless it is renewed.
    #[must_use]
    pub fn expiry(&self) -> Moment {
        self.lifetime_end.min(self.renewed.plus_seconds(SESSION_IDLE_SECONDS))
    }
}
