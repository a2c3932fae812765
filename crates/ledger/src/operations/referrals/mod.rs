//! Operations on referrals and their offers.

pub(crate) mod acknowledge_referral;
pub(crate) mod add_incident_patients;
pub(crate) mod add_referral_note;
pub(crate) mod advance_referral;
pub(crate) mod answer_offer;
pub(crate) mod close_referral;
pub(crate) mod identify_patient;
pub(crate) mod make_offers;
pub(crate) mod offering;
pub(crate) mod redirect_referral;
pub(crate) mod referral_holds;
mod renew_offer;
pub(crate) mod request_referral;
mod rerank;
pub(crate) mod return_referral;
pub(crate) mod set_pathway;
pub(crate) mod triage_referral;
pub(crate) mod undo_identification;
pub(crate) mod undo_referral_death;

pub use acknowledge_referral::AcknowledgeReferral;
pub use add_incident_patients::{AddIncidentPatients, IncidentPatient, IncidentTarget};
pub use add_referral_note::AddReferralNote;
pub use advance_referral::{AdvanceReferral, Progress};
pub use answer_offer::{AnswerOffer, OfferReply};
pub use close_referral::{CloseReferral, EarlyCloseReason};
pub use identify_patient::{IdentifyPatient, PatientIdentity};
pub use make_offers::MakeOffers;
pub use offering::{AnswerDeadlines, InitialOffering, OfferMode, Offering};
pub use redirect_referral::RedirectReferral;
pub use request_referral::RequestReferral;
pub use return_referral::{Return, ReturnReferral};
pub use set_pathway::SetPathway;
pub use triage_referral::TriageReferral;
pub use undo_identification::UndoIdentification;
pub use undo_referral_death::UndoReferralDeath;
