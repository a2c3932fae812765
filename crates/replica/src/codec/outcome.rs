//! Encodes and decodes the results of commands.

use super::error::DecodeError;
use super::field::{many, one, put_value};
use super::limits::RESPONSES_BYTES_MAX;
use super::message::{Message, Oneof, choice_messages, choices, messages, nested};
use super::value::{Format, Value, listed};
use super::wire::{Input, next_key, read_delimited, skip_unknown_field, write_bytes};
use bytes::Bytes;
use ledger::limits::{COMMANDS_PER_ENTRY_MAX, HOLD_ITEMS_MAX};
use ledger::{Applied, Done, Granted, Limit, Outcome, Rejection};
use prost::encoding::WireType;

/// The typical size of an encoded result.
const APPLIED_BYTES_TYPICAL: usize = 24;

/// The field number of `Outcome::Rejected`. The other fields of that message are the variants of
/// `Done`.
const REJECTED_FIELD: u32 = 15;

/// Encodes the results of commands, in order.
#[must_use]
pub fn encode_applied(applied: &[Applied]) -> Bytes {
    let mut out = Vec::with_capacity(8 + APPLIED_BYTES_TYPICAL * applied.len());
    one::put(1, &Format, &mut out);
    for applied in applied {
        put_value(2, applied, &mut out);
    }
    out.into()
}

/// Decodes the results of commands.
///
/// # Errors
/// Fails if the bytes are invalid, have more results than one entry can, or were written by a newer
/// version.
pub fn decode_applied(bytes: &[u8]) -> Result<Vec<Applied>, DecodeError> {
    DecodeError::check_size("bytes", bytes.len(), RESPONSES_BYTES_MAX)
        .and_then(|()| read_results(bytes))
        .map_err(|error| error.within("answers"))
}

fn read_results(mut input: Input<'_>) -> Result<Vec<Applied>, DecodeError> {
    let mut format = None::<Format>;
    let mut applied = Vec::new();
    while let Some((number, wire)) = next_key(&mut input)? {
        match number {
            1 => one::merge(&mut format, wire, &mut input).map_err(|e| e.within("format"))?,
            2 => {
                DecodeError::check_size("applied", applied.len() + 1, COMMANDS_PER_ENTRY_MAX)?;
                many::merge(&mut applied, wire, &mut input).map_err(|e| e.within("applied"))?;
            }
            _ => skip_unknown_field(number, wire, &mut input)?,
        }
    }
    one::finish(format).map_err(|error| error.within("format"))?;
    Ok(applied)
}

messages! {
    Applied { 1 one revision, 2 one outcome }
    Granted { 1 one first, 2 one fencing, 3 one items, 4 one choices }
}

choices! {
    Done {
        1 Empty {},
        2 Facility(facility),
        3 Agenda(agenda),
        4 Granted(granted),
        5 Stale { 1 one sequence },
        6 Proposed { 1 one beds },
        7 Overcommitted { 1 one by },
        8 ClaimHeld { 1 one registered },
        9 Person(person),
        10 FeedApplied { 1 one changed, 2 one unknown },
        11 Consent(consent),
        12 Withdrawn { 1 one kept, 2 one released, 3 one undecided },
        13 Order(order),
        14 Policy(version),
        // Field number 15 is skipped, because rejections use it (`REJECTED_FIELD`).
        16 Referral { 1 one referral, 2 one stage, 3 one round, 4 maybe commitment },
        17 Series { 1 one first, 2 one booked },
        18 Recorded { 1 one id },
        400 ReferralRepeated { 1 one referral, 2 one stage, 3 one round, 4 maybe commitment },
        420 DeathUndone(death_undone),
    }
}

/// Defines the encoding of `Rejection`, taking the numbers of its variants and fields from the
/// ledger's own table of rejections.
macro_rules! rejection_codec {
    (pub enum Rejection { $($(#[$_about:meta])* $number:literal $name:ident
        $({ $($(#[$_which:meta])* $key:literal $mode:ident $field:ident: $_type:ty,)* })?,
    )* }) => {
        choices! { Rejection { $($number $name { $($($key $mode $field),*)? }),* } }
    };
}
ledger::rejections!(rejection_codec);

choice_messages!(Rejection);

impl Message for Outcome {
    fn write_fields(&self, out: &mut Vec<u8>) {
        match self {
            Self::Done(done) => done.put(out),
            Self::Rejected(rejection) => put_value(REJECTED_FIELD, rejection, out),
        }
    }

    fn read_fields(mut input: Input<'_>) -> Result<Self, DecodeError> {
        let mut outcome = None;
        while let Some((number, wire)) = next_key(&mut input)? {
            if number == REJECTED_FIELD {
                let mut rejections = Vec::new();
                many::merge(&mut rejections, wire, &mut input).map_err(|e| e.within("refused"))?;
                outcome = rejections.pop().map(Self::Rejected);
            } else if let Some(done) = Done::read(number, wire, &mut input)? {
                outcome = Some(Self::Done(done));
            } else {
                return Err(DecodeError::newer(u64::from(number)));
            }
        }
        outcome.ok_or_else(DecodeError::missing)
    }
}

nested!(Outcome);

/// Maps each `Limit` variant to its number on the wire and back. The match is exhaustive, so a
/// variant without a number does not compile.
macro_rules! bounds {
    ($($number:literal $name:ident),*) => {
        listed! {
            Limit: bound => match bound { $(Self::$name => $number as u8),* },
                number => match number {
                    $($number => Some(Self::$name),)*
                    _ => None,
                };
        }
    };
}

bounds! {
    1 Institutions, 2 Facilities, 3 Services, 4 Aliases,
    5 Position, 6 Municipality, 7 Beds, 8 Exceptions,
    9 BedTotals, 10 Available, 11 Slots, 12 SlotLength,
    13 RowLength, 14 AgendaTime, 15 SlotCapacity, 16 Agendas,
    17 Legs, 18 Candidates, 19 HoldSeconds, 20 ArrivalSeconds,
    21 WardCommitments, 22 People, 23 Affiliations, 24 Links, 25 Merges, 26 FeedLines, 27 Days,
    28 Consents, 29 Purposes, 30 ScopeInstitutions, 31 ScopeTime, 32 Orders, 33 ConsentRequests,
    34 PerBasis, 35 Policies, 36 Rules, 37 Cohorts, 38 PolicySeconds, 39 CredentialDays, 40
    Generations, 41 Envelopes, 42 Weights, 43 ReferralTimes, 44 Need, 45 Referrals, 46 Decision,
    70 Representatives, 71 RepresentationDays, 140 Details, 141 DetailsDays, 160 DisplayNames,
    150 Codes, 161 Accounts,
    47 Invitations, 48 JournalDays, 49 ReportSequence, 50 LoginsEnded,
    51 Schedule, 52 Waiters, 53 WaitingTime, 54 Visits,
    170 Studies, 171 Medicines, 172 Lines, 173 LineTerms, 174 Documents, 175 DocumentRequests,
    176 Attachments, 185 Notes, 189 Sessions, 210 OnCallPhones, 211 ShiftNotes
}

/// Encodes which candidate place was chosen for each item of a hold, as one index byte per item,
/// without trailing zeros. Usually a hold has one item and gets its first candidate, so nothing is
/// written.
impl Value for [u8; HOLD_ITEMS_MAX] {
    const WIRE: WireType = WireType::LengthDelimited;

    fn is_zero(&self) -> bool {
        self.iter().all(|choice| *choice == 0)
    }

    fn write(&self, out: &mut Vec<u8>) {
        let used = self.iter().rposition(|choice| *choice != 0).map_or(0, |last| last + 1);
        write_bytes(&self[..used], out);
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        let bytes = read_delimited(input)?;
        let mut choices = [0; HOLD_ITEMS_MAX];
        let used = choices.get_mut(..bytes.len()).ok_or_else(DecodeError::out_of_bounds)?;
        used.copy_from_slice(bytes);
        Ok(choices)
    }

    fn absent() -> Result<Self, DecodeError> {
        Ok([0; HOLD_ITEMS_MAX])
    }
}
