//! The duplicate service: comparing and merging the records of one patient.

mod identity_requests;
mod merges;
mod pairs;

use crate::state::GatewayState;
use api::v1::duplicate_service_server::DuplicateService;
use std::sync::Arc;

/// The duplicate service.
pub(crate) struct DuplicateHandler(pub Arc<GatewayState>);

impl DuplicateService for DuplicateHandler {
    unary! {
        list_duplicates(&ListDuplicatesRequest) -> ListDuplicatesResponse = pairs::list;
        compare_patients(&ComparePatientsRequest) -> PatientPair = pairs::compare_patients;
        merge_patients(&MergePatientsRequest) -> PersonResponse = pairs::merge;
        mark_different(&MarkDifferentRequest) -> ChangeResponse = pairs::mark_different;
        list_merges(&ListMergesRequest) -> ListMergesResponse = merges::list;
        get_merge(&GetMergeRequest) -> PatientMerge = merges::get;
        undo_merge(&UndoMergeRequest) -> PersonResponse = merges::undo;
        list_identity_requests(&ListIdentityRequestsRequest) -> ListIdentityRequestsResponse =
            identity_requests::list;
        answer_identity_request(&AnswerIdentityRequestRequest) -> PersonResponse =
            identity_requests::answer;
    }
}
