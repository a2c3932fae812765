//! The message service, and the sending of messages to patients.
//!
//! [`workers::messages`] decides which messages about appointments are due, and `transport` sends
//! them to the `recipient`. `notices` sends those about medicines (`pickups`) and `results`.
//! `transfers` texts on-call staff and crews. `callbacks` receives the providers' receipts and the
//! patients' `replies`.

mod callbacks;
pub(super) mod codes;
mod deliveries;
mod links;
mod notices;
mod opt_outs;
mod pickups;
mod probe;
mod recipient;
mod replies;
mod reschedule;
mod results;
pub(super) mod sign_in_codes;
mod transfers;
mod transport;

pub(crate) use callbacks::Callbacks;

use crate::state::GatewayState;
use api::v1::message_service_server::MessageService;
use std::sync::Arc;

/// The message service.
pub(crate) struct Messages(pub Arc<GatewayState>);

impl Messages {
    /// The name of the worker in logs and status.
    pub const TASK_NAME: &str = workers::messages::TASK_NAME;

    /// Sends messages whenever this node is the leader.
    pub async fn run_worker(gateway: Arc<GatewayState>) {
        tokio::join!(opt_outs::rewrap(&gateway), transport::run(Arc::clone(&gateway)));
    }
}

impl MessageService for Messages {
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
