//! The details service: patients' names and contact details, and the summaries of their cases.

mod age;
mod contact_source;
mod copies;
mod copy_encryption;
mod encryption;
mod notes;
mod past_visits;
pub(super) mod patients;
mod phone_attestation;
mod read;
mod registration;
mod repeated;
mod returning;
mod sources;
mod summary;
mod write;

pub(super) use age::{KnownPatient, stored_age_and_sex};
pub(crate) use encryption::stored_details;
pub(super) use encryption::{
    DetailValues, age_years, details_for_messages, phone_owner, rewrap_operations,
};
pub(super) use read::details as get_details;
pub(super) use registration::{facility_copy, known_patient};
pub(super) use repeated::{completed_summary, stored_summary};
pub(super) use returning::{check_return_wards, return_wards};
pub(super) use sources::{apply_curp, store_from_account, store_from_feed};
pub(super) use summary::is_summary_omitted;
pub(crate) use write::mark_phone_verified;
pub(super) use write::{check_enabled, initial_summary, tag_contacts_of_representatives};

use crate::state::GatewayState;
use api::v1::details_service_server::DetailsService;
use api::v1::duplicate_service_server::DuplicateService;
use patients::{duplicates, identity_requests, merges};
use std::sync::Arc;

/// The details service.
pub(crate) struct DetailsHandler(pub Arc<GatewayState>);

impl DetailsService for DetailsHandler {
    unary! {
        put_person_details(&PutPersonDetailsRequest) -> PersonResponse = write::put_details;
        get_person_details(&GetPersonDetailsRequest) -> GetPersonDetailsResponse = read::details;
        put_case_summary(&PutCaseSummaryRequest) -> ChangeResponse = write::put_summary;
        add_referral_note(&AddReferralNoteRequest) -> ChangeResponse = notes::add;
        get_referral_notes(&GetReferralNotesRequest) -> GetReferralNotesResponse = notes::get;
        get_patients(&GetPatientsRequest) -> GetPatientsResponse = read::get_patients;
        search_patients(&SearchPatientsRequest) -> SearchPatientsResponse = patients::search;
        register_patient(&RegisterPatientRequest) -> RegisterPatientResponse = patients::register;
        update_patient(&UpdatePatientRequest) -> PersonResponse = patients::update;
        get_patient_profile(&GetPatientProfileRequest) -> GetPatientProfileResponse =
            patients::profile;
        get_details_copies(&GetDetailsCopiesRequest) -> GetDetailsCopiesResponse = copies::list;
        remove_details_copy(&RemoveDetailsCopyRequest) -> ChangeResponse = copies::remove;
    }
}

/// The duplicate service.
pub(crate) struct DuplicateHandler(pub Arc<GatewayState>);

impl DuplicateService for DuplicateHandler {
    unary! {
        list_duplicates(&ListDuplicatesRequest) -> ListDuplicatesResponse = duplicates::list;
        compare_patients(&ComparePatientsRequest) -> PatientPair = duplicates::compare_patients;
        merge_patients(&MergePatientsRequest) -> PersonResponse = duplicates::merge;
        mark_different(&MarkDifferentRequest) -> ChangeResponse = duplicates::mark_different;
        list_merges(&ListMergesRequest) -> ListMergesResponse = merges::list;
        get_merge(&GetMergeRequest) -> PatientMerge = merges::get;
        undo_merge(&UndoMergeRequest) -> PersonResponse = merges::undo;
        list_identity_requests(&ListIdentityRequestsRequest) -> ListIdentityRequestsResponse =
            identity_requests::list;
        answer_identity_request(&AnswerIdentityRequestRequest) -> PersonResponse =
            identity_requests::answer;
    }
}
