//! The message service.

mod deliveries;
mod probe;
mod reschedule;

use crate::messaging::{codes, links};
use crate::state::GatewayState;
use api::v1::message_service_server::MessageService;
use std::sync::Arc;

/// The message service.
pub(crate) struct MessageHandler(pub Arc<GatewayState>);

impl MessageService for MessageHandler {
    unary! {
        list_deliveries(&ListDeliveriesRequest) -> ListDeliveriesResponse = deliveries::list;
        record_call(&RecordCallRequest) -> ChangeResponse = deliveries::record_call;
        send_test_message(&SendTestMessageRequest) -> SendTestMessageResponse = probe::send;
        get_linked_booking(&GetLinkedBookingRequest) -> GetLinkedBookingResponse = links::get;
        answer_link(AnswerLinkRequest) -> ChangeResponse = links::answer;
        get_linked_times(&GetLinkedTimesRequest) -> GetLinkedTimesResponse = reschedule::list;
        move_linked_booking(MoveLinkedBookingRequest) -> MoveLinkedBookingResponse =
            reschedule::move_booking;
        send_code(&SendCodeRequest) -> SendCodeResponse = codes::send;
        confirm_phone(&ConfirmPhoneRequest) -> PersonResponse = codes::confirm_phone;
    }
}
