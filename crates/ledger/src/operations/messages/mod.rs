//! Operations on messages to patients, their links and one-time codes.

pub(crate) mod answer_link;
pub(crate) mod codes;
pub(crate) mod deliveries;
pub(crate) mod put_opt_out;
pub(crate) mod record_call;
pub(crate) mod record_line_call;
pub(crate) mod record_receipt;
pub(crate) mod record_result_call;
pub(crate) mod record_result_notice;

pub use answer_link::AnswerLink;
pub use codes::{EnterCode, IssueCode};
pub use deliveries::{QueueMessage, RecordDelivery};
pub use put_opt_out::PutOptOut;
pub use record_call::RecordCall;
pub use record_line_call::RecordLineCall;
pub use record_receipt::RecordReceipt;
pub use record_result_call::RecordResultCall;
pub use record_result_notice::RecordResultNotice;
