//! What a facility offers: beds by type, outpatient specialties, teleconsultation.

use crate::collections::derived::Derived;
use crate::limits::{SERVICE_CODE_BYTES_MAX, TRUST_HALVES_SECONDS};
use crate::model::added::Added;
use crate::model::beds::vacancy::Vacancy;
use crate::model::beds::ward::{Registered, Ward};
use crate::model::ids::{AgendaId, FacilityId};
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::schedules::attendance::Attendance;
use crate::model::schedules::schedule::Timetable;
use crate::model::schedules::waiting::{Waiter, WaitingList};
use crate::model::text::Text;
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use core::fmt;

/// A service's name within its facility: lower-case letters, digits and hyphens, such as
/// `bed-intensive-adult` or `cardiology-2`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct ServiceCode(Text<SERVICE_CODE_BYTES_MAX>);

impl ServiceCode {
    /// The code in this text; `None` when it is empty, too long, begins or ends with a hyphen, or
    /// holds anything but lower-case letters, digits and hyphens.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let fits = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
        let framed = !text.is_empty() && !text.starts_with('-') && !text.ends_with('-');
        if !framed || !text.bytes().all(fits) {
            return None;
        }
        Text::new(text).ok().map(Self)
    }

    /// The code as text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for ServiceCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// What a search is divided by: every service of a class may meet the same needs, but for its
/// details.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub enum ServiceClass {
    /// Beds of an area.
    Bed(BedArea),
    /// Consultation in person.
    Outpatient(Specialty),
    /// Consultation at a distance.
    Teleconsultation(Specialty),
}

/// What kind of service it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub enum ServiceKind {
    /// Beds of one type.
    Bed(BedType),
    /// Consultation in person, by agenda.
    Outpatient(Specialty),
    /// Consultation at a distance, by agenda.
    Teleconsultation(Specialty),
}

impl ServiceKind {
    /// The class it belongs to.
    #[must_use]
    pub const fn class(self) -> ServiceClass {
        match self {
            Self::Bed(bed) => ServiceClass::Bed(bed.area),
            Self::Outpatient(specialty) => ServiceClass::Outpatient(specialty),
            Self::Teleconsultation(specialty) => ServiceClass::Teleconsultation(specialty),
        }
    }

    /// Whether its places are beds; otherwise they are slots.
    #[must_use]
    pub const fn is_bed(self) -> bool {
        matches!(self, Self::Bed(_))
    }
}

/// What a service's record says of it: the part that a catalogue import replaces, and that is
/// carried whole from there to whoever asks. What comes to it later is [`Added`].
///
/// [`Added`]: super::Added
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ServiceProfile {
    /// What it is; it cannot change later.
    pub kind: ServiceKind,
}

impl ServiceProfile {
    /// A profile that says what kind it is, and nothing else.
    #[must_use]
    pub const fn new(kind: ServiceKind) -> Self {
        Self { kind }
    }

    /// What is known once an import has said this: its kind stays, and what the import leaves out.
    #[must_use]
    pub fn updated(&self, _said: &Self) -> Self {
        Self { kind: self.kind }
    }
}

/// A type of bed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct BedType {
    /// The area it stands in.
    pub area: BedArea,
    /// For whom it is fit.
    pub age: AgeGroup,
    /// Whether it is in isolation.
    pub isolation: bool,
    /// Whether it has a mechanical ventilator.
    pub ventilator: bool,
    /// Whether admissions runs it and statistics count it (cama censable). Intensive-care,
    /// emergency, labour, recovery and newborn beds are not; a system that counts only censable
    /// beds misses every one of them.
    pub censable: bool,
}

impl BedType {
    /// The usual bed of an area: censable, for whoever comes, without isolation or ventilator.
    #[must_use]
    pub const fn usual(area: BedArea) -> Self {
        Self { area, age: AgeGroup::Any, isolation: false, ventilator: false, censable: true }
    }
}

/// The area of a hospital in which a bed stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum BedArea {
    /// Hospitalización.
    General = 1,
    /// Cuidados intensivos (UCI).
    Intensive = 2,
    /// Cuidados intermedios.
    Intermediate = 3,
    /// Urgencias.
    Emergency = 4,
    /// Labor y toco-cirugía.
    Labour = 5,
    /// Recuperación.
    Recovery = 6,
    /// Cunero.
    Newborn = 7,
    /// Cuidados intensivos neonatales (UCIN).
    NeonatalIntensive = 8,
    /// Quemados.
    Burns = 9,
    /// Salud mental.
    Psychiatric = 10,
}

numbered!(BedArea:
    General, Intensive, Intermediate, Emergency, Labour, Recovery, Newborn, NeonatalIntensive,
    Burns, Psychiatric,
);

/// For whom a bed is fit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum AgeGroup {
    /// Whoever comes.
    Any = 0,
    /// Adults.
    Adult = 1,
    /// Children.
    Paediatric = 2,
}

numbered!(AgeGroup: Any, Adult, Paediatric);

/// A person's sex as far as a ward is for one only (NOM-024-SSA3-2012's register has these two).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum Sex {
    /// Not said; of a service, whoever comes.
    #[default]
    Any = 0,
    /// Women.
    Female = 1,
    /// Men.
    Male = 2,
}

numbered!(Sex: Any, Female, Male);

/// Whom a service takes in, beside what it has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Intake {
    /// For one sex only.
    pub sex: Sex,
    /// Places kept for the institution's own people: nobody else is given the last ones of a ward,
    /// but in an emergency or by a court's order.
    pub reserved: u16,
    /// Whether an offer is accepted as soon as it is made.
    pub accepts: Acceptance,
}

/// How a service answers an offer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Acceptance {
    /// Somebody there is asked.
    #[default]
    Asked = 0,
    /// Whatever fits is accepted at once.
    Automatic = 1,
}

numbered!(Acceptance: Asked, Automatic);

/// How far a service's word has held: offers it refused, or left unanswered, although its numbers
/// said that there was room. Every week without another halves the count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Trust {
    /// How often, at the moment of the last.
    pub broken: u16,
    /// When it last happened.
    pub since: Moment,
}

impl Trust {
    /// How often, as far as it still counts at this moment.
    #[must_use]
    pub const fn broken_at(&self, now: Moment) -> u16 {
        let weeks = now.seconds_since(self.since) / TRUST_HALVES_SECONDS;
        if weeks >= 16 { 0 } else { self.broken >> weeks }
    }

    /// It happened once more.
    pub const fn break_at(&mut self, now: Moment) {
        self.broken = self.broken_at(now).saturating_add(1);
        self.since = now;
    }
}

/// A medical specialty, by its number in the published list (`Specialty` in the public messages);
/// the ledger only compares it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct Specialty(pub u16);

/// Whether a service takes new commitments.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum ServiceStatus {
    /// It does.
    #[default]
    Open = 0,
    /// It was closed.
    Closed = 1,
}

/// A service as the ledger keeps it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Service {
    /// The facility that offers it.
    pub facility: FacilityId,
    /// Its name there.
    pub code: ServiceCode,
    /// What the catalogue says of it.
    pub profile: ServiceProfile,
    /// Whether it takes new commitments.
    pub status: ServiceStatus,
    /// Whom it takes in.
    pub intake: Intake,
    /// How far its word has held.
    pub trust: Trust,
    /// Its beds, when it is a service of beds.
    pub ward: Option<Ward>,
    /// Its hours, where it has said them.
    pub timetable: Added<Arc<Timetable>>,
    /// Who waits for an appointment, where anybody does.
    pub waiting: Added<Arc<WaitingList>>,
    /// How many came to their appointments, where that was recorded.
    pub attendance: Added<Attendance>,
    /// Its published agendas that are not over yet, when it is a service by agenda.
    pub agendas: Derived<Arc<BTreeSet<AgendaId>>>,
}

impl Service {
    /// Who waits for an appointment, in the order in which they came.
    #[must_use]
    pub fn waiters(&self) -> &[Waiter] {
        self.waiting.0.as_ref().map_or(&[], |list| &list.waiters)
    }

    /// What there is to be had at a glance.
    #[must_use]
    pub fn vacancy(&self) -> Vacancy {
        if self.status != ServiceStatus::Open {
            return Vacancy::Nothing;
        }
        match &self.ward {
            None if self.agendas.is_empty() => Vacancy::Nothing,
            None => Vacancy::Room { twelfths: 0 },
            Some(ward) => match (ward.registered, ward.word()) {
                (Registered::Unknown | Registered::Proposed(_), _) => Vacancy::Nothing,
                (Registered::Confirmed(_), None) => Vacancy::Unheard,
                (Registered::Confirmed(_), Some(_)) if ward.available() == 0 => Vacancy::Full,
                (Registered::Confirmed(_), Some(_)) => {
                    let twelfths = u32::from(ward.load_permille()) * 12 / 1_000;
                    Vacancy::Room { twelfths: twelfths.min(11) as u8 }
                }
            },
        }
    }
}
