//! The message service.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use std::sync::Arc;
use wire::v1::message_service_server::MessageService;

/// The message service.
pub(crate) struct Messages(pub Arc<GatewayState>);

impl MessageService for Messages {
    unary! {
        list_deliveries(&ListDeliveriesRequest) -> ListDeliveriesResponse = scaffold;
        record_call(&RecordCallRequest) -> ChangeResponse = scaffold;
        get_linked_booking(&GetLinkedBookingRequest) -> GetLinkedBookingResponse = scaffold;
        answer_link(&AnswerLinkRequest) -> ChangeResponse = scaffold;
        send_code(&SendCodeRequest) -> SendCodeResponse = scaffold;
        confirm_phone(&ConfirmPhoneRequest) -> PersonResponse = scaffold;
    }
}

async fn scaffold<I, O: Default>(_: &GatewayState, _: &CallContext, _: &I) -> Result<O, ApiError> {
    Ok(O::default())
}
