//! One act, one file: what is asked, the checks in order of precedence, the writes.

mod acknowledge;
mod advance_referral;
mod answer_consent_request;
mod answer_offer;
mod arrive;
mod attach_envelope;
mod attend;
mod block_slots;
mod book_series;
mod cancel;
mod change_credential;
mod close_facility;
mod close_referral;
mod close_service;
mod confirm;
mod confirm_capacity;
mod correct;
mod count_beds;
mod countersign_order;
mod decide_booking;
mod discharge;
mod disclose;
mod dispute;
mod end_logins;
mod end_order;
mod enter_order;
mod erase_person;
mod exchange;
mod extend;
mod feed_affiliations;
mod fitting;
mod fulfil;
mod grant_consent;
mod hand_out;
mod heartbeat;
mod hold;
mod join_waiting;
mod justify;
mod leave_waiting;
mod levels;
mod link_person;
mod make_offers;
mod merge_facility;
mod merge_persons;
mod no_show;
mod offer_place;
mod offering;
mod placing;
mod publish_agenda;
mod publish_envelope_key;
mod put_calendar;
mod put_facility;
mod put_institution;
mod put_policy;
mod put_schedule;
mod raise_level;
mod read_list;
mod record_death;
mod register_person;
mod release;
mod release_envelope;
mod reopen_facility;
mod reopen_service;
mod report;
mod represent;
mod request_referral;
mod return_referral;
mod review_booking;
mod revoke_consent;
mod rights;
mod roll_schedule;
mod set_intake;
mod set_modality;
mod shred_envelope;
mod tell;
mod transfer;
mod triage_referral;
mod unlink_person;
mod withdraw_agenda;

use crate::command::Act;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

pub use acknowledge::Acknowledge;
pub use advance_referral::{AdvanceReferral, Progress};
pub use answer_consent_request::{Answer, AnswerConsentRequest};
pub use answer_offer::{AnswerOffer, OfferReply};
pub use arrive::Arrive;
pub use attach_envelope::AttachEnvelope;
pub use attend::Attend;
pub use block_slots::BlockSlots;
pub use book_series::BookSeries;
pub use cancel::Cancel;
pub use change_credential::{ChangeCredential, CredentialChange};
pub use close_facility::CloseFacility;
pub use close_referral::{CloseReferral, Exit};
pub use close_service::CloseService;
pub use confirm::Confirm;
pub use confirm_capacity::ConfirmCapacity;
pub use correct::Correct;
pub(crate) use correct::status_before;
pub use count_beds::CountBeds;
pub use countersign_order::CountersignOrder;
pub use decide_booking::DecideBooking;
pub use discharge::Discharge;
pub use disclose::Disclose;
pub use dispute::Dispute;
pub use end_logins::EndLogins;
pub use end_order::EndOrder;
pub use enter_order::EnterOrder;
pub use erase_person::ErasePerson;
pub use exchange::Exchange;
pub use extend::Extend;
pub use feed_affiliations::{AffiliationLine, FeedAffiliations};
pub use fulfil::Fulfil;
pub use grant_consent::GrantConsent;
pub use hand_out::HandOut;
pub use heartbeat::Heartbeat;
pub use hold::{Hold, Leg, Terms};
pub use join_waiting::JoinWaiting;
pub use justify::Justify;
pub use leave_waiting::LeaveWaiting;
pub use link_person::LinkPerson;
pub use make_offers::MakeOffers;
pub use merge_facility::MergeFacility;
pub use merge_persons::MergePersons;
pub use no_show::NoShow;
pub use offer_place::OfferPlace;
pub use offering::{Advice, OfferMode, Offering};
pub use publish_agenda::PublishAgenda;
pub use publish_envelope_key::PublishEnvelopeKey;
pub use put_calendar::PutCalendar;
pub use put_facility::{PutFacility, PutService};
pub use put_institution::PutInstitution;
pub use put_policy::PutPolicy;
pub use put_schedule::PutSchedule;
pub use raise_level::RaiseLevel;
pub use read_list::ReadList;
pub use record_death::RecordDeath;
pub use register_person::RegisterPerson;
pub use release::Release;
pub use release_envelope::ReleaseEnvelope;
pub use reopen_facility::ReopenFacility;
pub use reopen_service::ReopenService;
pub use report::Report;
pub use represent::EndRepresentation;
pub use request_referral::RequestReferral;
pub use return_referral::{Return, ReturnReferral};
pub use review_booking::ReviewBooking;
pub use revoke_consent::RevokeConsent;
pub use roll_schedule::RollSchedule;
pub use set_intake::SetIntake;
pub use set_modality::SetModality;
pub use shred_envelope::ShredEnvelope;
pub use tell::Tell;
pub use transfer::Transfer;
pub use triage_referral::TriageReferral;
pub use unlink_person::UnlinkPerson;
pub use withdraw_agenda::WithdrawAgenda;

/// Makes the match over all acts. One that is left out does not compile.
macro_rules! applied {
    ($($act:ident)*) => {
        impl Act {
            /// Asks the act: its checks, then its writes.
            pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
                match self {
                    Self::Tick => Ok(Done::Plain),
                    $(Self::$act(act) => act.apply(step),)*
                }
            }
        }
    };
}

applied! {
    PutInstitution PutFacility CloseFacility MergeFacility CloseService ReopenFacility ReopenService
    ConfirmCapacity Report Heartbeat Acknowledge CountBeds PublishAgenda BlockSlots WithdrawAgenda
    Hold Confirm Release Extend Cancel Arrive Discharge Fulfil NoShow Transfer Dispute Correct
    Exchange RegisterPerson LinkPerson UnlinkPerson RecordDeath MergePersons ErasePerson
    Represent EndRepresentation
    FeedAffiliations ChangeCredential GrantConsent RevokeConsent AnswerConsentRequest DecideBooking
    ReviewBooking EnterOrder CountersignOrder EndOrder Justify PutPolicy RaiseLevel EndLogins
    AttachEnvelope ReleaseEnvelope ShredEnvelope Disclose HandOut Tell SetIntake PublishEnvelopeKey
    ReadList PutCalendar
    RequestReferral TriageReferral MakeOffers AnswerOffer AdvanceReferral CloseReferral
    ReturnReferral
    PutSchedule RollSchedule Attend JoinWaiting LeaveWaiting OfferPlace BookSeries SetModality
}
