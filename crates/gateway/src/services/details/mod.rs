//! The details service: patients' details, the summaries of their cases, and a facility's patients.

mod case_summary;
mod copies;
mod notes;

use crate::details::{read, write};
use crate::patients::{profile, register, search, update};
use crate::state::GatewayState;
use api::v1::details_service_server::DetailsService;
use std::sync::Arc;

/// The details service.
pub(crate) struct DetailsHandler(pub Arc<GatewayState>);

impl DetailsService for DetailsHandler {
    unary! {
        put_person_details(&PutPersonDetailsRequest) -> PersonResponse = write::put_details;
        get_person_details(&GetPersonDetailsRequest) -> GetPersonDetailsResponse = read::details;
        put_case_summary(&PutCaseSummaryRequest) -> ChangeResponse = case_summary::put_summary;
        add_referral_note(&AddReferralNoteRequest) -> ChangeResponse = notes::add;
        get_referral_notes(&GetReferralNotesRequest) -> GetReferralNotesResponse = notes::get;
        get_patients(&GetPatientsRequest) -> GetPatientsResponse = read::get_patients;
        search_patients(&SearchPatientsRequest) -> SearchPatientsResponse = search::search;
        register_patient(&RegisterPatientRequest) -> RegisterPatientResponse = register::register;
        update_patient(&UpdatePatientRequest) -> PersonResponse = update::update;
        get_patient_profile(&GetPatientProfileRequest) -> GetPatientProfileResponse =
            profile::profile;
        get_details_copies(&GetDetailsCopiesRequest) -> GetDetailsCopiesResponse = copies::list;
        remove_details_copy(&RemoveDetailsCopyRequest) -> ChangeResponse = copies::remove;
    }
}
