//! Prescription lines that a patient is owed.

use crate::limits::{FOLIO_BYTES_MAX, LINE_RETENTION_SECONDS};
use crate::model::catalogue::facility::Position;
use crate::model::consent::basis::Basis;
use crate::model::ids::{FacilityId, MedicineId};
use crate::model::messages::Audience;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::people::person::PersonId;
use crate::model::text::Text;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// One medicine of a prescription that the patient's own pharmacy could not supply.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct PrescriptionLine {
    /// The patient.
    pub person: PersonId,
    /// The medicine. It can reveal a diagnosis, so no event carries it.
    pub medicine: MedicineId,
    /// The packs that were owed when the line was entered.
    pub packs: u16,
    /// The prescription's folio.
    pub folio: Text<FOLIO_BYTES_MAX>,
    /// The facility that entered the line.
    pub issuer: FacilityId,
    /// The issuer's position, near which stock is sought.
    pub near: Position,
    /// INEGI's number of the issuer's state.
    pub state: u8,
    /// The time at which it was entered.
    pub entered: Moment,
    /// The time at which the prescription expires.
    pub expires: Moment,
    /// Whether packs are still owed, and if not, why.
    pub status: LineStatus,
    /// The packs that wait for the patient.
    pub reservation: Option<Arc<Reservation>>,
    /// The packs that were handed over, oldest first.
    pub supplies: Vec<PackHandover>,
    /// The time before which the line gets no new stock automatically.
    pub paused_until: Moment,
    /// The delivery of the message about its reservation.
    pub notice: Notice,
    /// The number of messages that were queued, which identifies the latest.
    pub notices: u16,
    /// The recipient of the latest message.
    #[added]
    pub audience: Option<Audience>,
    /// What the call list needs to know about the latest message.
    #[added]
    pub follow_up: Option<NoticeFollowUp>,
}

impl PrescriptionLine {
    /// Returns the packs that were handed over.
    #[must_use]
    pub fn supplied(&self) -> u16 {
        self.supplies.iter().map(|supply| supply.packs).sum()
    }

    /// Returns the packs that have not been handed over, including reserved ones.
    #[must_use]
    pub fn owed(&self) -> u16 {
        self.packs.saturating_sub(self.supplied())
    }

    /// Whether packs can still be reserved or handed over.
    #[must_use]
    pub fn is_open(&self, now: Moment) -> bool {
        self.status == LineStatus::Open && now < self.expires
    }

    /// Whether it is open and has no reservation.
    #[must_use]
    pub fn is_waiting(&self) -> bool {
        self.status == LineStatus::Open && self.reservation.is_none()
    }

    /// Whether its latest message is not known to have reached the patient.
    #[must_use]
    pub fn has_undelivered_message(&self) -> bool {
        match self.notice {
            Notice::None => false,
            Notice::Pending | Notice::Failed => true,
            Notice::Delivered => self.follow_up().awaits_receipt,
        }
    }

    /// Returns the follow-up of its latest message. One from before feature level 11 counts as
    /// queued when the line was entered.
    #[must_use]
    pub fn follow_up(&self) -> NoticeFollowUp {
        self.follow_up.unwrap_or_else(|| NoticeFollowUp::new(self.entered))
    }

    /// Returns the time at which its reservation lapses, it expires or it is evicted.
    #[must_use]
    pub fn deadline(&self) -> Moment {
        match (&self.reservation, self.status) {
            (Some(reservation), _) => reservation.deadline,
            (None, LineStatus::Open) => self.expires,
            (None, _) => self.expires.plus_seconds(LINE_RETENTION_SECONDS),
        }
    }
}

/// The status of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum LineStatus {
    /// Packs are owed.
    Open = 1,
    /// All packs were handed over.
    Supplied = 2,
    /// Staff cancelled it, or the patient died.
    Cancelled = 3,
    /// The prescription expired while packs were owed.
    Expired = 4,
}

numbered!(LineStatus: Open, Supplied, Cancelled, Expired);

/// Packs that a pharmacy sets aside for a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Reservation {
    /// The pharmacy.
    pub pharmacy: FacilityId,
    /// The number of packs.
    pub packs: u16,
    /// The time at which it lapses.
    pub deadline: Moment,
    /// The legal basis, if the pharmacy's institution does not cover the patient.
    pub basis: Option<Basis>,
}

/// Packs of a line that were handed over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct PackHandover {
    /// The pharmacy.
    pub pharmacy: FacilityId,
    /// The dispensing's sequence number at that pharmacy.
    pub number: u64,
    /// The number of packs.
    pub packs: u16,
    /// The time of the handover.
    pub at: Moment,
}

/// The delivery of a message to a line's patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Notice {
    /// There is nothing to tell the patient.
    None = 0,
    /// The message has yet to be sent.
    Pending = 1,
    /// A channel accepted the message.
    Delivered = 2,
    /// The patient has no address, or every channel rejected the message.
    Failed = 3,
}

numbered!(Notice: None, Pending, Delivered, Failed);

/// The facts that decide whether staff must telephone a line's patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct NoticeFollowUp {
    /// When the message was queued.
    pub queued: Moment,
    /// Whether the channel that accepted it has yet to report that it reached the phone.
    pub awaits_receipt: bool,
    /// When staff told the patient by telephone.
    pub called: Option<Moment>,
}

impl NoticeFollowUp {
    /// Creates the follow-up of an unsent message.
    #[must_use]
    pub const fn new(queued: Moment) -> Self {
        Self { queued, awaits_receipt: false, called: None }
    }
}
