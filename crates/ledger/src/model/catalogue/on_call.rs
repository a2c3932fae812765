//! The phones that are texted about an emergency, and the centres that regulate emergencies.

use crate::limits::{
    ON_CALL_LABEL_BYTES_MAX, PHONE_BYTES_MAX, REASON_BYTES_MAX, SHIFT_NOTE_SECONDS,
};
use crate::model::cluster::author::Author;
use crate::model::ids::ServiceId;
use crate::model::moment::{Moment, Revision};
use crate::model::referrals::pathway::Pathway;
use crate::model::text::Text;
use alloc::vec::Vec;

/// A facility's on-call phones and ambulance entrance.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct OnCall {
    /// The phones, in the order in which they are texted.
    pub phones: Vec<OnCallPhone>,
    /// Where ambulances enter; may be empty.
    pub entrance: Text<REASON_BYTES_MAX>,
}

/// [`OnCall`] as a facility stores it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct StoredOnCall {
    /// The phones and the entrance.
    pub current: OnCall,
    /// The revision that last changed them.
    pub changed: Revision,
}

/// A mobile phone that is on call.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct OnCallPhone {
    /// Whose phone it is.
    pub label: Text<ON_CALL_LABEL_BYTES_MAX>,
    /// The number in E.164 form.
    pub number: Text<PHONE_BYTES_MAX>,
    /// Limits its alerts to this ward.
    pub ward: Option<ServiceId>,
    /// Limits its alerts to this pathway.
    pub pathway: Option<Pathway>,
}

impl OnCallPhone {
    /// Whether it receives the alerts for a patient with this ward and pathway, if any.
    #[must_use]
    pub fn covers(&self, ward: Option<ServiceId>, pathway: Option<Pathway>) -> bool {
        (self.ward.is_none() || self.ward == ward)
            && (self.pathway.is_none() || self.pathway == pathway)
    }
}

/// A facility's role as a Centro Regulador de Urgencias Médicas (NOM-034-SSA3-2013).
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct RegulationCentre {
    /// Its shift notes, oldest first. An expired one stays until the next change.
    pub notes: Vec<ShiftNote>,
}

impl RegulationCentre {
    /// Iterates over the notes that have not expired, oldest first.
    pub fn notes_at(&self, now: Moment) -> impl DoubleEndedIterator<Item = &ShiftNote> {
        self.notes.iter().filter(move |note| now.seconds_since(note.written) < SHIFT_NOTE_SECONDS)
    }
}

/// A regulator's note for the next shift.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ShiftNote {
    /// The revision that added it.
    pub id: Revision,
    /// Who wrote it.
    pub author: Author,
    /// When it was written.
    pub written: Moment,
    /// Its text, encrypted.
    pub text: Text<REASON_BYTES_MAX>,
}
