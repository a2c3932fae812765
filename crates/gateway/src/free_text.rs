//! Encrypts the free text of commands before they reach the log. Responses read it through
//! [`api::free_text::reveal`].

use crate::errors::ApiError;
use crate::key_ring::KeyRing;
use identity::Keys;
use ledger::model::{CommitmentId, PersonId, ReferralId, Text};
use ledger::operations::{AnswerOffer, Hold, OfferReply, RecordDeath};
use ledger::{Command, Operation, View};
use replica::{Consistency, Instant, Replica};
use std::sync::Arc;

/// Whose erasure hides a text.
#[derive(Clone, Copy)]
enum Subject {
    Nobody,
    Person(PersonId),
    Booking(CommitmentId),
    Referral(ReferralId),
}

impl Subject {
    fn is_in(self, view: &View) -> bool {
        match self {
            Self::Nobody | Self::Person(_) => true,
            Self::Booking(id) => view.commitment(id).is_some(),
            Self::Referral(id) => view.referral(id).is_some(),
        }
    }

    fn person(self, view: &View) -> Option<PersonId> {
        match self {
            Self::Nobody => None,
            Self::Person(id) => Some(id),
            Self::Booking(id) => view.commitment(id)?.person,
            Self::Referral(id) => view.referral(id)?.person,
        }
    }
}

/// A text field with any length limit.
trait Field {
    fn encrypt(&mut self, keys: &Keys, version: u8, person: Option<PersonId>);
}

impl<const MAX: usize> Field for Text<MAX> {
    fn encrypt(&mut self, keys: &Keys, version: u8, person: Option<PersonId>) {
        // The ledger must recognise an empty text, which withdraws a dispute or is rejected.
        if !self.is_empty() {
            *self = keys.encrypt_text(version, person, self).expect("a validated text fits");
        }
    }
}

/// Returns an operation's free text, if it has any. `tests/lint/stored_text.rs` fails until a new
/// string is declared to be either listed here or harmless.
fn fields(operation: &mut Operation) -> Option<(Subject, Vec<&mut dyn Field>)> {
    Some(match operation {
        Operation::Hold(Hold { person, overcapacity: Some(reason), .. }) => {
            (person.map_or(Subject::Nobody, Subject::Person), vec![reason])
        }
        Operation::AnswerOffer(AnswerOffer {
            referral,
            answer: OfferReply::Overcapacity(reason),
            ..
        }) => (Subject::Referral(*referral), vec![reason]),
        Operation::RecordDeath(RecordDeath { person, mistake: Some(reason) }) => {
            (Subject::Person(*person), vec![reason])
        }
        Operation::UndoReferralDeath(it) => (Subject::Referral(it.referral), vec![&mut it.mistake]),
        Operation::BookStudy(it) => {
            let order = Arc::make_mut(it.order.as_mut()?);
            (Subject::Person(it.person), vec![&mut order.examination, &mut order.reason])
        }
        Operation::Correct(it) => (Subject::Booking(it.commitment), vec![&mut it.reason]),
        Operation::Dispute(it) => (Subject::Booking(it.commitment), vec![&mut it.reason]),
        // An order in force outlives an erasure. The ledger removes its text when it has ended.
        Operation::EnterOrder(it) => (Subject::Nobody, vec![&mut it.issuer, &mut it.case]),
        // A finding is about a staff member, but the note may mention their patients.
        Operation::ReviewFinding(it) => (Subject::Nobody, vec![&mut it.note]),
        // The note describes a walk-in who matches no record.
        Operation::RecordOfflineEntry(it) => (Subject::Nobody, vec![&mut it.note]),
        Operation::AddShiftNote(it) => (Subject::Nobody, vec![&mut it.text]),
        // The crew's own number is needed only for this transfer, and the log outlives that.
        Operation::IssueCrewLink(it) => (Subject::Nobody, vec![&mut it.phone]),
        // People name their phones after themselves.
        Operation::StartSession(it) => {
            (Subject::Person(it.grant.person), vec![&mut it.grant.device])
        }
        _ => return None,
    })
}

/// Encrypts the commands' free text, if the cluster has identity keys.
pub(crate) async fn encrypt(
    replica: &Replica,
    keys: &KeyRing,
    commands: &mut [Command],
    deadline: Instant,
) -> Result<(), ApiError> {
    let with_subject = commands.iter_mut().filter_map(|command| {
        let (subject, _) = fields(&mut command.operation)?;
        Some((subject, command))
    });
    let pending: Vec<_> = with_subject.collect();
    if pending.is_empty() {
        return Ok(());
    }
    let Some(keys) = keys.get() else { return Ok(()) };

    // Wait only if this node may be behind, because a stream's next message could overtake.
    let mut view = replica.view();
    if !pending.iter().all(|(subject, _)| subject.is_in(&view)) {
        view = replica.read(Consistency::Linearizable, deadline).await?;
    }

    for (subject, command) in pending {
        let person = subject.person(&view);
        *command = first_attempt(&view, &keys, person, command)
            .unwrap_or_else(|| encrypted(command, &keys, keys.current_version(), person));
    }
    Ok(())
}

/// If a command is a retry, returns the form in which it was applied. The current key or
/// the patient's ID may have changed since.
fn first_attempt(
    view: &View,
    keys: &Keys,
    person: Option<PersonId>,
    command: &Command,
) -> Option<Command> {
    let fingerprint = view.cached_outcome(&command.request)?.fingerprint;
    let merged = person.into_iter().flat_map(|id| view.ids_of(id)).map(Some);

    let forms = merged.chain([person]).flat_map(|person| {
        keys.versions().into_iter().map(move |version| encrypted(command, keys, version, person))
    });
    forms.chain([command.clone()]).find(|form| form.fingerprint() == fingerprint)
}

fn encrypted(command: &Command, keys: &Keys, version: u8, person: Option<PersonId>) -> Command {
    let mut command = command.clone();
    for field in fields(&mut command.operation).into_iter().flat_map(|(_, fields)| fields) {
        field.encrypt(keys, version, person);
    }
    command
}
