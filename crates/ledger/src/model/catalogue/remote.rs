//! How a teleconsultation is held.

use crate::limits::CONTACT_BYTES_MAX;
use crate::model::Text;
use crate::model::numbered::numbered;

/// How patient and specialist meet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Modality {
    /// By a video call.
    Video = 1,
    /// By telephone.
    Telephone = 2,
    /// At the specialist's facility.
    InPerson = 3,
}

numbered!(Modality: Video, Telephone, InPerson);

/// How the specialist of a service is reached.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Contact {
    /// The link of a video call, with `{room}` for each appointment's own room; empty for none.
    pub link: Text<CONTACT_BYTES_MAX>,
    /// The number to call; empty for none.
    pub telephone: Text<CONTACT_BYTES_MAX>,
    /// Random bits, so that nobody can tell another patient's room from their own.
    pub salt: u64,
}
