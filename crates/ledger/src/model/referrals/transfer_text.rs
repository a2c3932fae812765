//! The texts that tell staff and crews about a transfer.

use super::coordination::BookedBed;
use crate::model::catalogue::on_call::OnCallPhone;
use crate::model::consent::basis::Triage;
use crate::model::ids::FacilityId;
use crate::model::messages::Provider;
use crate::model::moment::{Moment, Revision};
use crate::model::numbered::numbered;
use alloc::string::String;

/// An SMS about a transfer. It is recorded before it is sent, so that no later leader repeats it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct TransferText {
    /// Its number within the referral, from 1.
    pub number: u32,
    /// What it says, and to whom.
    pub topic: TextTopic,
    /// When the leader started to send it.
    pub started: Moment,
    /// Its state.
    pub status: TextStatus,
    /// For an on-call text: whether the patient has since lost the bed that it announced.
    pub outdated: bool,
    /// The revision that started its SMS. The texts that share an SMS have the same one.
    #[added]
    pub sms: Option<Revision>,
    /// The provider that accepted it.
    #[added]
    pub route: Option<TextRoute>,
    /// Set if an earlier text with other news reached the phone after this one.
    #[added]
    pub overtaken: Option<bool>,
}

impl TransferText {
    /// Returns the number of the on-call phone; `None` for the crew.
    #[must_use]
    pub fn phone_number(&self) -> Option<&str> {
        self.topic.phone.as_ref().map(|phone| &*phone.number)
    }

    /// Whether it reached the phone, as far as its provider will ever say.
    #[must_use]
    pub fn has_arrived(&self) -> bool {
        match self.status {
            TextStatus::Delivered => true,
            TextStatus::Accepted => self.route.is_none_or(|route| !route.sends_receipts),
            TextStatus::Sending | TextStatus::Failed | TextStatus::Unknown => false,
        }
    }

    /// Returns the provider that has not delivered it, if another provider follows that one.
    #[must_use]
    pub fn provider_to_skip(&self) -> Option<Provider> {
        self.route.filter(|route| route.has_next && !self.has_arrived()).map(|route| route.provider)
    }
}

/// A provider, as the node that used it has it configured.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct TextRoute {
    /// The provider.
    pub provider: Provider,
    /// Whether it reports deliveries.
    pub sends_receipts: bool,
    /// Whether another SMS provider follows it.
    pub has_next: bool,
}

/// What a text says, and to whom.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct TextTopic {
    /// Its purpose.
    pub kind: TextKind,
    /// The bed that it announces; `None` if it says that there is none.
    pub bed: Option<BookedBed>,
    /// When the ward was asked to acknowledge, the search began, or the crew's link was issued.
    pub since: Moment,
    /// The on-call phone; `None` for the crew.
    pub phone: Option<OnCallPhone>,
    /// The triage level that an alert states.
    #[added(PersistentAlerts)]
    pub urgency: Option<Triage>,
}

/// The purpose of a text. The numbers match the public `TransferText.Kind`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum TextKind {
    /// It asks an on-call phone to acknowledge the patient.
    OnCall = 1,
    /// It tells a regulation centre that the ward has not, or that the patient has no bed.
    Regulator = 2,
    /// It gives the crew their link.
    CrewLink = 3,
    /// It gives the crew a new destination.
    CrewRedirect = 4,
    /// It tells the crew that the patient has lost their bed.
    CrewNoBed = 5,
    /// It tells the crew that the transfer was called off.
    CrewCalledOff = 6,
    /// It tells the crew that their destination may be unable to receive the patient.
    CrewInDoubt = 7,
    /// It tells the crew that the transfer goes on to the same bed after all.
    CrewResumed = 8,
    /// It tells an on-call phone that the patient is no longer coming.
    StandDown = 9,
    /// A regulation centre's alert, sent to the sender's on-call phone.
    #[level(PersistentAlerts)]
    Sender = 10,
}

numbered!(TextKind: OnCall, Regulator, CrewLink, CrewRedirect, CrewNoBed, CrewCalledOff,
    CrewInDoubt, CrewResumed, StandDown, Sender);

impl TextKind {
    /// Whether the text goes to the crew.
    #[must_use]
    pub const fn is_for_crew(self) -> bool {
        !self.is_alert() && !matches!(self, Self::StandDown)
    }

    /// Whether the text asks staff to act for a patient.
    #[must_use]
    pub const fn is_alert(self) -> bool {
        matches!(self, Self::OnCall | Self::Regulator | Self::Sender)
    }
}

/// The state of a text. The numbers match the public `TransferText.Status`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum TextStatus {
    /// The leader is sending it.
    Sending = 1,
    /// A provider accepted it.
    Accepted = 2,
    /// It reached the phone.
    Delivered = 3,
    /// It was not sent, or did not reach the phone.
    Failed = 4,
    /// No result was reported in time, so it may or may not have been sent.
    Unknown = 5,
}

numbered!(TextStatus: Sending, Accepted, Delivered, Failed, Unknown);

impl TextStatus {
    /// Whether it says more than `current`. A receipt can overtake the provider's response.
    #[must_use]
    pub const fn supersedes(self, current: Self) -> bool {
        self.certainty() > current.certainty()
    }

    const fn certainty(self) -> u8 {
        match self {
            Self::Sending => 0,
            Self::Unknown => 1,
            Self::Accepted => 2,
            Self::Failed => 3,
            Self::Delivered => 4,
        }
    }
}

/// A text that cupo owes about a referral.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OwedText {
    /// What it says, and to whom.
    pub topic: TextTopic,
    /// When to send it, unless it can join another patient's text before then.
    pub due: Moment,
}

/// What the texts about several patients must have in common to share one SMS.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TextAudience {
    pub(crate) number: String,
    pub(crate) kind: TextKind,
    pub(crate) has_bed: bool,
    /// The hospital, if the text names one.
    pub(crate) hospital: Option<FacilityId>,
}
