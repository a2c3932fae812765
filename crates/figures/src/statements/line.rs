//! The lines of statements, and their totals. Times are Unix seconds.

use ledger::model::{Day, InstitutionCode, Moment};
use prost::{Enumeration, Message};

pub const HOUR_SECONDS: u64 = 3_600;

/// The order of lines: hour, parties, revision and booking. It is the same on every node.
pub type LineKey = [u64; 4];

/// The two institutions of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Parties {
    /// The institution that provided the care.
    pub provider: InstitutionCode,
    /// The institution that covered the patient, if any is known.
    pub insurer: Option<InstitutionCode>,
}

impl Parties {
    /// Packs the letters of both codes into a number.
    pub(crate) fn pack(self) -> u64 {
        let insurer = self.insurer.as_ref().map_or("---", InstitutionCode::as_str);
        let letters = self.provider.as_str().bytes().chain(insurer.bytes());
        letters.fold(0, |number, letter| number * 256 + u64::from(letter))
    }

    pub(crate) fn unpack(number: u64) -> Self {
        let bytes = number.to_be_bytes();
        let code = |letters| std::str::from_utf8(letters).ok().and_then(InstitutionCode::parse);
        let provider = code(&bytes[2..5]).expect("a checksummed line has a provider");
        Self { provider, insurer: code(&bytes[5..]) }
    }
}

/// The kind of care in a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Enumeration)]
#[repr(i32)]
pub enum CareKind {
    /// A visit, however many slots it took.
    Visit = 0,
    /// A stay's first ward.
    Stay = 1,
    /// A later ward in the same hospital.
    ContinuedStay = 2,
}

/// A visit, or a patient's time in one ward.
#[derive(Clone, Copy, PartialEq, Eq, Message)]
pub struct Line {
    /// The booking's folio.
    #[prost(uint64, tag = "1")]
    pub booking: u64,
    #[prost(enumeration = "CareKind", tag = "2")]
    pub(crate) kind: i32,
    #[prost(uint64, tag = "3")]
    pub(crate) parties: u64,
    #[prost(uint64, tag = "4")]
    pub(crate) start: u64,
    #[prost(uint64, tag = "5")]
    pub(crate) end: u64,
    #[prost(uint64, tag = "6")]
    pub(crate) revision: u64,
    /// The facility's dates of the start and of the actual end. `end` is when that was recorded.
    /// Lines that an older release stored lack them.
    #[prost(uint32, optional, tag = "7")]
    pub(crate) local_start: Option<u32>,
    #[prost(uint32, optional, tag = "8")]
    pub(crate) local_end: Option<u32>,
}

impl Line {
    /// Returns its place in the order of lines.
    #[must_use]
    pub const fn key(&self) -> LineKey {
        [self.end / HOUR_SECONDS, self.parties, self.revision, self.booking]
    }

    /// Returns its institutions.
    #[must_use]
    pub fn parties(&self) -> Parties {
        Parties::unpack(self.parties)
    }

    /// Returns the day of the visit or of the arrival.
    #[must_use]
    pub fn first_day(&self) -> Day {
        stored_day(self.local_start, self.start)
    }

    /// Returns the day on which the care ended.
    #[must_use]
    pub fn last_day(&self) -> Day {
        stored_day(self.local_end, self.end)
    }

    /// Returns the midnights that the patient spent in the bed.
    #[must_use]
    pub fn nights(&self) -> u16 {
        if self.kind() == CareKind::Visit {
            return 0;
        }
        self.last_day().0.saturating_sub(self.first_day().0)
    }
}

/// Returns a line's local date or, if it has none, the date of `time` in Mexico City.
fn stored_day(local: Option<u32>, time: u64) -> Day {
    local.map_or_else(|| Day::from_moment(Moment::from_seconds(time)), |day| Day(day as u16))
}

/// The sum of some lines.
#[derive(Clone, Copy, PartialEq, Eq, Message)]
pub struct CareTotal {
    /// The visits.
    #[prost(uint64, tag = "1")]
    pub visits: u64,
    /// The stays.
    #[prost(uint64, tag = "2")]
    pub stays: u64,
    /// The nights in a bed.
    #[prost(uint64, tag = "3")]
    pub nights: u64,
    /// The lines.
    #[prost(uint64, tag = "4")]
    pub lines: u64,
}

impl CareTotal {
    pub(crate) fn add_line(&mut self, line: &Line) {
        self.visits += u64::from(line.kind() == CareKind::Visit);
        self.stays += u64::from(line.kind() == CareKind::Stay);
        self.nights += u64::from(line.nights());
        self.lines += 1;
    }

    pub(crate) const fn add_total(&mut self, other: &Self) {
        self.visits += other.visits;
        self.stays += other.stays;
        self.nights += other.nights;
        self.lines += other.lines;
    }
}
