//! The services of a facility: beds by type, outpatient specialties and teleconsultation.

use crate::collections::derived::Derived;
use crate::limits::{
    PREPARATION_BYTES_MAX, SERVICE_CODE_BYTES_MAX, UNRELIABILITY_HALF_LIFE_SECONDS,
};
use crate::model::Revision;
use crate::model::beds::availability::AvailabilitySummary;
use crate::model::beds::ward::{Registered, Ward};
use crate::model::ids::{AgendaId, FacilityId};
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::schedules::attendance::Attendance;
use crate::model::schedules::quota::Booker;
use crate::model::schedules::schedule::Timetable;
use crate::model::schedules::waiting::{WaitingEntry, WaitingList};
use crate::model::text::Text;
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use core::fmt;

/// A service's name within its facility: lower-case letters, digits and hyphens, such as
/// `bed-intensive-adult` or `cardiology-2`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
pub struct ServiceCode(Text<SERVICE_CODE_BYTES_MAX>);

impl ServiceCode {
    /// Parses a code. Returns `None` if it is empty, is too long, starts or ends with a hyphen, or
    /// contains anything but lower-case letters, digits and hyphens.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let is_allowed = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
        let has_valid_ends = !text.is_empty() && !text.starts_with('-') && !text.ends_with('-');
        if !has_valid_ends || !text.bytes().all(is_allowed) {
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

/// A coarse category of services; each search looks only at one class. Services of one class
/// provide the same kind of care, but may differ in details such as age group or isolation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub enum ServiceClass {
    /// Beds in one hospital area, such as intensive care.
    Bed(BedArea),
    /// Consultation in person.
    Outpatient(Specialty),
    /// Remote consultation.
    Teleconsultation(Specialty),
}

/// The kind of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
pub enum ServiceKind {
    /// Beds of one type.
    Bed(BedType),
    /// In-person consultation, booked by slot.
    Outpatient(Specialty),
    /// Remote consultation, booked by slot.
    Teleconsultation(Specialty),
}

impl ServiceKind {
    /// Returns the class that services of this kind belong to.
    #[must_use]
    pub const fn class(self) -> ServiceClass {
        match self {
            Self::Bed(bed) => ServiceClass::Bed(bed.area),
            Self::Outpatient(specialty) => ServiceClass::Outpatient(specialty),
            Self::Teleconsultation(specialty) => ServiceClass::Teleconsultation(specialty),
        }
    }

    /// Whether a service of this kind offers beds rather than appointment slots.
    #[must_use]
    pub const fn is_bed(self) -> bool {
        matches!(self, Self::Bed(_))
    }
}

/// The descriptive part of a service record. A catalogue import replaces it, and queries return it
/// unchanged. New fields must be marked `#[added]`.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ServiceProfile {
    /// The kind of service, which is immutable.
    pub kind: ServiceKind,
    /// How a patient prepares for an appointment. An import does not change it.
    #[added(Preparation)]
    pub preparation: Option<Text<PREPARATION_BYTES_MAX>>,
}

impl ServiceProfile {
    /// Creates a profile with only a kind.
    #[must_use]
    pub const fn new(kind: ServiceKind) -> Self {
        Self { kind, preparation: None }
    }

    /// Returns the profile after applying an import. The kind and any omitted fields keep their
    /// values.
    #[must_use]
    pub fn with_update(&self, _update: &Self) -> Self {
        Self { kind: self.kind, preparation: self.preparation.clone() }
    }

    /// Returns the preparation instructions; empty if there are none.
    #[must_use]
    pub fn preparation_text(&self) -> &str {
        self.preparation.as_deref().unwrap_or("")
    }
}

/// A type of bed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
pub struct BedType {
    /// The hospital area.
    pub area: BedArea,
    /// The age group that it is suitable for.
    pub age: AgeGroup,
    /// Whether it is an isolation bed.
    pub isolation: bool,
    /// Whether it has a mechanical ventilator.
    pub ventilator: bool,
    /// Whether the bed is managed by admissions and counted in the census (cama censable).
    /// Intensive-care, emergency, labour, recovery and newborn beds are not, so a system that
    /// tracks only censable beds misses them.
    pub censable: bool,
}

impl BedType {
    /// Returns the default bed type of an area: counted in the hospital census (`censable`), for
    /// any age, and without isolation or ventilator.
    #[must_use]
    pub const fn standard(area: BedArea) -> Self {
        Self { area, age: AgeGroup::Any, isolation: false, ventilator: false, censable: true }
    }
}

/// The hospital area of a bed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum BedArea {
    /// General inpatient ward (hospitalización).
    General = 1,
    /// Intensive care (cuidados intensivos, UCI).
    Intensive = 2,
    /// Intermediate care (cuidados intermedios).
    Intermediate = 3,
    /// Emergency department (urgencias).
    Emergency = 4,
    /// Labour and delivery (labor y toco-cirugía).
    Labour = 5,
    /// Recovery room (recuperación).
    Recovery = 6,
    /// Newborn nursery (cunero).
    Newborn = 7,
    /// Neonatal intensive care (cuidados intensivos neonatales, UCIN).
    NeonatalIntensive = 8,
    /// Burn unit (quemados).
    Burns = 9,
    /// Mental health (salud mental).
    Psychiatric = 10,
}

impl BedArea {
    /// Whether the area's wards admit by age. Labour and newborn wards do not.
    #[must_use]
    pub const fn admits_by_age(self) -> bool {
        !matches!(self, Self::Labour) && !self.has_cots()
    }

    /// Whether the area's beds are only for newborns.
    #[must_use]
    pub const fn has_cots(self) -> bool {
        matches!(self, Self::Newborn | Self::NeonatalIntensive)
    }

    /// Whether this is intensive care, which also gives the lesser care of `other`.
    #[must_use]
    pub const fn includes_care_of(self, other: Self) -> bool {
        match other {
            Self::Emergency | Self::General | Self::Intermediate => {
                matches!(self, Self::Intensive | Self::NeonatalIntensive)
            }
            Self::Newborn => matches!(self, Self::NeonatalIntensive),
            _ => false,
        }
    }
}

numbered!(BedArea:
    General, Intensive, Intermediate, Emergency, Labour, Recovery, Newborn, NeonatalIntensive,
    Burns, Psychiatric,
);

/// The age group that a bed is suitable for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum AgeGroup {
    /// Any age.
    Any = 0,
    /// Adults.
    Adult = 1,
    /// Children.
    Paediatric = 2,
}

numbered!(AgeGroup: Any, Adult, Paediatric);

/// A patient's sex, used to match single-sex wards. Female and male are the two values in the
/// patient register of the Mexican standard NOM-024-SSA3-2012.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel,
)]
#[repr(u8)]
pub enum Sex {
    /// Unspecified for a patient; unrestricted for a service.
    #[default]
    Any = 0,
    /// Women.
    Female = 1,
    /// Men.
    Male = 2,
}

numbered!(Sex: Any, Female, Male);

/// A service's admission rules.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Intake {
    /// The sex to which the service is restricted, if any.
    pub sex: Sex,
    /// The number of beds reserved for patients who are covered by the facility's own institution.
    /// Other patients get these last free beds only in an emergency or by judicial order.
    pub reserved: u16,
    /// Whether the service accepts referral offers automatically, or staff answer each one.
    pub accepts: Acceptance,
    /// Whether an appointment needs a doctor's order, for which the staff who book it vouch.
    #[added(DoctorsOrders)]
    pub order_required: Option<bool>,
}

impl Intake {
    /// Whether an appointment needs a doctor's order.
    #[must_use]
    pub const fn requires_order(self) -> bool {
        matches!(self.order_required, Some(true))
    }

    /// Whether `booker` cannot book the service for lack of a doctor's order.
    #[must_use]
    pub const fn needs_order_from(self, booker: Booker) -> bool {
        self.requires_order() && booker.is_public && !booker.has_order
    }
}

/// Whether a service's referral offers are answered by staff or accepted automatically.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Acceptance {
    /// Staff answer each offer.
    #[default]
    Manual = 0,
    /// Every suitable offer is accepted immediately.
    Automatic = 1,
}

numbered!(Acceptance: Manual, Automatic);

/// A service's unreliability count: offers that it declined or ignored despite reporting free
/// capacity. The count halves for each week without a new incident.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Unreliability {
    /// The count at the time of the last incident.
    pub count: u16,
    /// When the service last declined or ignored an offer despite reporting free capacity.
    pub since: Moment,
}

impl Unreliability {
    /// Returns the count at `now`, after halving it for each week since the last incident.
    #[must_use]
    pub const fn count_at(&self, now: Moment) -> u16 {
        let weeks = now.seconds_since(self.since) / UNRELIABILITY_HALF_LIFE_SECONDS;
        if weeks >= 16 { 0 } else { self.count >> weeks }
    }

    /// Counts one more offer that the service declined or ignored despite reporting free capacity.
    pub const fn record_incident(&mut self, now: Moment) {
        self.count = self.count_at(now).saturating_add(1);
        self.since = now;
    }
}

/// A medical specialty or a kind of study, by its number in the published list (`Specialty` in the
/// public messages).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
pub struct Specialty(pub u16);

/// Whether a service takes new commitments.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum ServiceStatus {
    /// The service accepts new commitments.
    #[default]
    Open = 0,
    /// The service is closed.
    Closed = 1,
}

/// A service of a facility.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Service {
    /// The facility that offers it.
    pub facility: FacilityId,
    /// Its code within the facility.
    pub code: ServiceCode,
    /// Its catalogue data.
    pub profile: ServiceProfile,
    /// Whether it takes new commitments.
    pub status: ServiceStatus,
    /// Its admission rules.
    pub intake: Intake,
    /// The count of offers that the service declined or ignored despite reporting free capacity.
    pub unreliability: Unreliability,
    /// The service's beds, reports and bed commitments; `None` for an appointment service.
    pub ward: Option<Ward>,
    /// Its schedule, if it has one.
    #[added]
    pub timetable: Option<Arc<Timetable>>,
    /// Its waiting list, if not empty.
    #[added]
    pub waiting: Option<Arc<WaitingList>>,
    /// Its attendance statistics, if any were recorded.
    #[added]
    pub attendance: Option<Attendance>,
    /// The revision at which its admission rules last changed.
    #[added]
    pub intake_changed: Option<Revision>,
    /// Its published agendas that have not ended, if it is an appointment service.
    pub agendas: Derived<Arc<BTreeSet<AgendaId>>>,
}

impl Service {
    /// Whether it is an open ward whose staff have set a number of beds that needs an operator.
    #[must_use]
    pub fn awaits_bed_confirmation(&self) -> bool {
        self.status == ServiceStatus::Open
            && self.ward.as_ref().is_some_and(|ward| ward.requested_beds().is_some())
    }

    /// Returns the waiting-list entries, oldest first.
    #[must_use]
    pub fn waiting_entries(&self) -> &[WaitingEntry] {
        self.waiting.as_ref().map_or(&[], |list| &list.entries)
    }

    /// Returns the time from which the service needs the clinic worker: at once if patients are
    /// waiting, or else when its schedule is due to be extended.
    pub(crate) fn clinic_work_due(&self) -> Option<Moment> {
        let extension = || Some(self.timetable.as_ref()?.horizon.next);
        self.waiting.as_ref().map(|_| Moment::ZERO).or_else(extension)
    }

    /// Returns a compact summary of the service's availability.
    #[must_use]
    pub fn availability(&self) -> AvailabilitySummary {
        if self.status != ServiceStatus::Open {
            return AvailabilitySummary::Unavailable;
        }
        match &self.ward {
            None if self.agendas.is_empty() => AvailabilitySummary::Unavailable,
            None => AvailabilitySummary::Available { load_twelfths: 0 },
            Some(ward) => match (ward.registered, ward.current_report()) {
                (Registered::Unknown | Registered::Proposed(_), _) => {
                    AvailabilitySummary::Unavailable
                }
                (Registered::Confirmed(_), None) => AvailabilitySummary::Unreported,
                (Registered::Confirmed(_), Some(_)) if ward.available() == 0 => {
                    if ward.is_out_of_service() {
                        AvailabilitySummary::OutOfService
                    } else {
                        AvailabilitySummary::Full
                    }
                }
                (Registered::Confirmed(_), Some(_)) => {
                    let twelfths = u32::from(ward.load_permille()) * 12 / 1_000;
                    AvailabilitySummary::Available { load_twelfths: twelfths.min(11) as u8 }
                }
            },
        }
    }
}
