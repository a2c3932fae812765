//! The changes that a facility's staff make to its catalogue data.

use super::capability::FacilityCapabilities;
use crate::limits::{ADDRESS_BYTES_MAX, TELEPHONE_BYTES_MAX};
use crate::model::moment::Revision;
use crate::model::text::Text;
use alloc::sync::Arc;

/// An edit of a facility. An absent field stays unchanged, and an empty one is removed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct FacilityEdit {
    /// Its switchboard number.
    pub telephone: Option<Text<TELEPHONE_BYTES_MAX>>,
    /// Its street address.
    pub address: Option<Text<ADDRESS_BYTES_MAX>>,
    /// All its capabilities.
    pub capabilities: Option<Arc<FacilityCapabilities>>,
    /// Whether imports may again overwrite the fields that were edited earlier.
    pub follow_catalogue: bool,
}

/// The revision at which each field was last edited. Imports keep the fields that have one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct EditedFields {
    /// The last edit of the telephone.
    pub telephone: Option<Revision>,
    /// The last edit of the address.
    pub address: Option<Revision>,
    /// The last edit of the capabilities.
    pub capabilities: Option<Revision>,
}

impl EditedFields {
    /// No field has been edited.
    pub const NONE: Self = Self { telephone: None, address: None, capabilities: None };
}
