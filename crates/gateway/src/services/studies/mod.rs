//! The study service.

mod orders;
mod records;
mod search;

use crate::state::GatewayState;
use api::v1::study_service_server::StudyService;
use std::sync::Arc;

/// The study service.
pub(crate) struct StudyHandler(pub Arc<GatewayState>);

impl StudyService for StudyHandler {
    unary! {
        search_study_slots(&SearchStudySlotsRequest) -> SearchStudySlotsResponse =
            search::search;
        book_study(&BookStudyRequest) -> StudyResponse = records::book;
        cancel_study(&CancelStudyRequest) -> ChangeResponse = records::cancel;
        get_study(&GetStudyRequest) -> StudyResponse = records::get;
        list_studies(&ListStudiesRequest) -> ListStudiesResponse = records::list;
    }
}
