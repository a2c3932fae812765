//! The field numbers of messages to patients and of one-time codes.

use super::message::messages;
use super::value::enum_values;
use ledger::model::{
    Audience, CancelledVisit, Delivery, HandledReply, Medium, OneTimeCode, PatientMessage,
    Provider, ReceiptStatus, Receipts, ReplyKey, ReplyOutcome, ReplySource, ResultNotice, Topic,
};
use ledger::operations::{
    AnswerLink, EnterCode, IssueCode, PutOptOut, QueueMessage, RecordCall, RecordDelivery,
    RecordReceipt, RecordResultCall, RecordResultNotice,
};

messages! {
    PatientMessage {
        1 one sequence, 2 one topic, 3 one facts_hash, 4 one lead_hours, 5 one media,
        10 maybe links_revoked
    }
    Audience { 1 maybe revoked, 2 one media }
    CancelledVisit { 1 one service, 2 one start, 3 one retained }
    Delivery {
        1 one message, 2 one pending, 3 one accepted, 4 one queued, 5 one updated, 20 maybe receipts
    }
    Receipts { 1 one accepted, 2 one undelivered, 3 one delivered, 10 maybe faulty }
    RecordReceipt { 1 one commitment, 2 one sequence, 3 one provider, 4 one status }
    PutOptOut { 1 many remove, 2 maybe add, 10 maybe reply }
    ResultNotice {
        1 one queued, 2 one status, 3 maybe audience, 4 maybe called, 5 one awaits_receipt
    }
    RecordResultCall { 1 one attachment, 2 one withdrawn, 3 one reached }
    RecordResultNotice {
        1 one attachment, 2 one withdrawn, 3 one delivered, 4 one audience, 5 one awaits_receipt
    }
    QueueMessage { 1 one commitment, 2 one message }
    RecordDelivery { 1 one commitment, 2 one sequence, 3 one medium, 4 one accepted }
    RecordCall { 1 one commitment, 2 one reached }
    AnswerLink { 1 one commitment, 2 one confirms, 10 maybe reply }
    ReplyKey { 1 one subject, 2 one id }
    ReplySource { 1 one key, 2 maybe written }
    HandledReply { 1 one key, 2 one written, 3 one outcome }
    OneTimeCode {
        1 one hash, 2 one issued, 3 one guesses, 4 maybe used_by, 5 one counted_since, 6 one count
    }
    IssueCode { 1 one person, 2 one hash }
    EnterCode { 1 one person, 2 one hash, 3 one request }
}

enum_values!(Topic, Medium, Provider, ReceiptStatus, ReplyOutcome);
