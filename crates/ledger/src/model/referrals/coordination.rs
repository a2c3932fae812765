//! What the regulator, the on-call staff and the ambulance crew have done about a transfer.
//!
//! None of it describes the patient, so a merge or an erasure leaves it alone. It ends with its
//! referral.

use super::journey::Journey;
use super::transfer_text::TransferText;
use crate::limits::{CREW_UNIT_BYTES_MAX, PHONE_BYTES_MAX};
use crate::model::cluster::author::Author;
use crate::model::ids::{CommitmentId, FacilityId, ServiceId};
use crate::model::moment::{Moment, Revision};
use crate::model::numbered::numbered;
use crate::model::text::Text;
use alloc::vec::Vec;

/// The people who work on a referral for a bed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Coordination {
    /// The regulator who has the case.
    pub assignment: Option<CaseAssignment>,
    /// The latest calls, oldest first.
    pub calls: Vec<CaseCall>,
    /// The latest texts, oldest first.
    pub texts: Vec<TransferText>,
    /// The crew that has a link.
    pub crew: Option<Crew>,
    /// Whether the bed changed after the patient left, and the crew is not known to have heard.
    pub rerouted: bool,
    /// Where the patient is, once they have left.
    #[added]
    pub journey: Option<Journey>,
}

/// A regulator's charge of a case.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct CaseAssignment {
    /// The regulator.
    pub regulator: Author,
    /// Their regulation centre.
    pub centre: FacilityId,
    /// When they took the case, or it was handed to them.
    pub since: Moment,
    /// Whether they have taken it. A colleague may hand a case to someone who has gone home.
    pub accepted: bool,
}

/// A telephone or radio call about a case.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct CaseCall {
    /// Who called.
    pub author: Author,
    /// When it was recorded.
    pub recorded: Moment,
    /// Who was called.
    pub party: CallParty,
    /// The result.
    pub result: CallResult,
    /// The bed that it was about; `None` for a call to the origin.
    pub bed: Option<BookedBed>,
}

/// A referral's bed at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct BookedBed {
    /// The booking. Every redirect makes a new one, even back to an earlier ward.
    pub booking: CommitmentId,
    /// Its ward.
    pub ward: ServiceId,
}

/// Who was called. The numbers match the public `CallParty`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum CallParty {
    /// The referring facility.
    Origin = 1,
    /// The hospital that has the patient's bed.
    Destination = 2,
    /// The ambulance crew.
    Crew = 3,
}

numbered!(CallParty: Origin, Destination, Crew);

/// The result of a call. The numbers match the public `CallResult`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum CallResult {
    /// Nobody answered.
    NoAnswer = 1,
    /// Someone answered, and nothing was decided.
    Spoke = 2,
    /// The ward expects the patient, or the crew is going there.
    Confirmed = 3,
    /// The ward cannot receive the patient, or the crew cannot go there.
    Unable = 4,
}

numbered!(CallResult: NoAnswer, Spoke, Confirmed, Unable);

/// An ambulance crew that has a link to the transfer.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Crew {
    /// The revision that issued the link. The link's signature covers it.
    pub link: Revision,
    /// When the link was issued.
    pub issued: Moment,
    /// The ambulance's name; may be empty.
    pub unit: Text<CREW_UNIT_BYTES_MAX>,
    /// The crew's number, encrypted; empty for none.
    pub phone: Text<PHONE_BYTES_MAX>,
    /// The bed for which the link was issued, or that the crew last confirmed.
    pub known: BookedBed,
    /// When the crew last confirmed a new bed.
    pub confirmed: Option<Moment>,
    /// When the crew reported their departure, below level 13. The journey has it since.
    pub departed: Option<Moment>,
    /// Whether they reported a delay on the way to the known bed.
    pub delayed: bool,
    /// When they reached the door of the known bed's hospital, also below level 13.
    pub at_door: Option<Moment>,
    /// Whether the referral was closed before the arrival.
    pub called_off: bool,
    /// Whether that close was undone, and the crew has not confirmed it.
    pub resumed: bool,
}

/// A change to a crew. Departures are stages of the referral, and have their own event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum CrewChange {
    /// Staff issued a link.
    Issued = 1,
    /// Staff revoked the link.
    Revoked = 2,
    /// The crew confirmed a new destination.
    Confirmed = 3,
    /// The crew reported a delay.
    Delayed = 4,
    /// The crew is at the door.
    AtDoor = 5,
    /// The crew took that back.
    NotAtDoor = 6,
    /// The crew took their departure back.
    NotDeparted = 7,
}

numbered!(CrewChange: Issued, Revoked, Confirmed, Delayed, AtDoor, NotAtDoor, NotDeparted);
