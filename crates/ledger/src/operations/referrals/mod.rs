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
