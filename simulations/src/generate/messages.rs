//! Generates operations on messages to patients, the web links in those messages, and one-time
//! codes.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::model::{
    Encrypted, Feature, Medium, Moment, PatientMessage, Place, Provider, ReceiptStatus, ReplyKey,
    ReplySource, Topic,
};
use ledger::operations::{
    AnswerLink, CancelVisit, EnterCode, IssueCode, PutOptOut, QueueMessage, RecordCall,
    RecordDelivery, RecordReceipt,
};

impl CommandDraft<'_> {
    /// Generates a text that is often a repetition, late, or from a clock that is ahead.
    fn reply_source(&mut self, subject: u64) -> Option<ReplySource> {
        if !self.model.level.supports(Feature::OrderedReplies) || self.rng.once_in(3) {
            return None;
        }

        let key = ReplyKey { subject, id: self.rng.one_of([1, 2, 3, 4]) };
        let ahead = self.model.moment.seconds() + 60;
        let age = self.rng.one_of([None, Some(0), Some(70), Some(7_200), Some(900_000)]);
        let written = age.map(|age| Moment::from_seconds(ahead.saturating_sub(age)));
        Some(ReplySource { key, written })
    }

    /// Generates a random operation on patient messages, their links or one-time codes. Sequence
    /// numbers and hashes come from small ranges, so that they often match those of an earlier
    /// operation.
    pub fn message_operation(&mut self) -> Operation {
        let commitment = self.pick_commitment(|item| {
            item.extras.cancelled_visit.is_some()
                || (item.status.is_live() && matches!(item.place, Place::Slot(_)))
        });
        let sequence = self.rng.between(1, 2);
        let flag = self.rng.once_in(2);
        let person = self.random_person();
        let hash = [self.rng.below(3) as u8; 16];
        match self.rng.below(8) {
            0 => {
                let topic = self.rng.one_of(Topic::ALL);
                let media = self.rng.below(4) as u8;
                let links_revoked = flag.then_some(self.model.moment);
                let message = PatientMessage {
                    sequence,
                    topic,
                    facts_hash: 7,
                    lead_hours: 48,
                    media,
                    links_revoked,
                };
                Operation::QueueMessage(QueueMessage { commitment, message })
            }
            1 => {
                let commitment = self.pick_commitment(|item| item.extras.delivery.is_some());
                let medium = self.rng.one_of(Medium::ALL);
                let accepted = flag;
                Operation::RecordDelivery(RecordDelivery { commitment, sequence, medium, accepted })
            }
            2 if sequence == 1 && hash[0] == 0 && flag => {
                Operation::SettleRecoveryItem(ledger::operations::SettleRecoveryItem {
                    subject: ledger::model::RecoverySubject::AboutBooking { commitment },
                    action: ledger::model::RecoveryAction::Enter,
                })
            }
            2 if sequence == 1 && hash[0] == 0 => {
                Operation::ReportLostBooking(ledger::operations::ReportLostBooking {
                    commitment,
                    service: ledger::model::ServiceId(0),
                    start: None,
                    practitioner: None,
                    ended: false,
                })
            }
            2 => Operation::RecordCall(RecordCall { commitment, reached: flag }),
            3 if !flag && sequence == 1 => Operation::CancelVisit(CancelVisit { commitment }),
            3 => Operation::AnswerLink(AnswerLink {
                commitment,
                confirms: flag,
                reply: self.reply_source(commitment.0),
            }),
            4 => Operation::IssueCode(IssueCode { person, hash }),
            5 => {
                let commitment = self.pick_commitment(|item| item.extras.delivery.is_some());
                let provider = self.rng.one_of([Provider::Smtp, Provider::Kannel]);
                let status = self.rng.one_of(ReceiptStatus::ALL);
                Operation::RecordReceipt(RecordReceipt { commitment, sequence, provider, status })
            }
            6 => {
                let phone = |version| Encrypted::new(&[version, hash[0]]);
                let remove = [1, 2].into_iter().filter_map(phone).collect();
                let add = if flag { phone(sequence as u8) } else { None };
                Operation::PutOptOut(PutOptOut {
                    remove,
                    add,
                    reply: self.reply_source(hash[0].into()),
                })
            }
            _ => Operation::EnterCode(EnterCode { person, hash, request: [sequence as u8; 16] }),
        }
    }
}
