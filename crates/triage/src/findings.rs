//! Clinical findings for a patient: coded answers and integer measurements, all optional.

use crate::limits::ADULT_AGE_MONTHS;

/// A numeric measurement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Measure {
    /// Completed months since birth.
    AgeMonths,
    /// Breaths per minute.
    RespiratoryRate,
    /// Oxygen saturation of the blood by pulse oximetry, in per cent.
    OxygenSaturation,
    /// Systolic blood pressure, in mmHg.
    Systolic,
    /// Diastolic blood pressure, in mmHg.
    Diastolic,
    /// Heartbeats per minute.
    HeartRate,
    /// Temperature, in tenths of a degree Celsius.
    TemperatureTenths,
    /// Self-reported pain, from 0 to 10.
    Pain,
}

impl Measure {
    /// Every measure.
    pub const ALL: [Self; 8] = [
        Self::AgeMonths,
        Self::RespiratoryRate,
        Self::OxygenSaturation,
        Self::Systolic,
        Self::Diastolic,
        Self::HeartRate,
        Self::TemperatureTenths,
        Self::Pain,
    ];
}

/// Level of consciousness on the ACVPU scale (alert, confused, voice, pain, unresponsive). The
/// discriminants are part of the public API.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum Consciousness {
    /// Alert.
    Alert = 1,
    /// New confusion.
    Confused = 2,
    /// Responds to voice.
    Voice = 3,
    /// Responds to pain.
    Pain = 4,
    /// Does not respond.
    Unresponsive = 5,
}

/// Pregnancy status. The discriminants are part of the public API.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum Pregnancy {
    /// Neither pregnant nor postpartum.
    No = 1,
    /// Pregnant.
    Pregnant = 2,
    /// Within 42 days of the end of a pregnancy.
    Postpartum = 3,
}

/// Declares the `Sign` enum from a list of `Name = number` entries, along with `Sign::ALL` and
/// `Sign::from_number`.
macro_rules! signs {
    ($($(#[$about:meta])* $sign:ident = $number:literal,)*) => {
        /// A presenting problem or danger sign. The discriminants are part of the public API.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[repr(u8)]
        pub enum Sign { $($(#[$about])* $sign = $number,)* }

        impl Sign {
            /// Every sign.
            pub const ALL: &[Self] = &[$(Self::$sign,)*];

            /// Returns the sign with this number.
            #[must_use]
            pub const fn from_number(number: u8) -> Option<Self> {
                Some(match number { $($number => Self::$sign,)* _ => return None })
            }
        }
    };
}

signs! {
    /// No pulse, or no breathing.
    Arrest = 1,
    /// The airway is obstructed.
    AirwayObstructed = 2,
    /// Severe respiratory distress.
    RespiratoryDistress = 3,
    /// Central cyanosis.
    Cyanosis = 4,
    /// Cold skin with a slow capillary refill or a weak, fast pulse.
    Shock = 5,
    /// Convulsing now.
    Convulsing = 6,
    /// Uncontrolled bleeding.
    MajorBleeding = 7,
    /// Anaphylaxis.
    Anaphylaxis = 8,
    /// Chest pain of possible cardiac origin.
    ChestPain = 9,
    /// Sudden weakness of the face or a limb, or difficulty speaking.
    StrokeSigns = 10,
    /// High-energy trauma, or an injury to the head, chest or abdomen.
    MajorTrauma = 11,
    /// Poisoning, or a venomous bite.
    Poisoning = 12,
    /// An extensive burn, or a burn to the face or airway.
    MajorBurn = 13,
    /// A pulseless limb.
    LimbIschaemia = 14,
    /// Sudden loss of sight.
    SightLoss = 15,
    /// Risk of suicide or homicide.
    SelfHarm = 16,
    /// Rape.
    SexualViolence = 17,
    /// An open or displaced fracture.
    Fracture = 18,
    /// A child who is unable to drink or breastfeed.
    UnableToDrink = 32,
    /// A child who vomits everything.
    VomitsEverything = 33,
    /// A child who has had convulsions during this illness.
    Convulsed = 34,
    /// A lethargic child.
    Lethargic = 35,
    /// A child with diarrhoea and two signs of severe dehydration.
    SevereDehydration = 36,
    /// Stridor in a calm child.
    Stridor = 37,
    /// A child with lower chest wall indrawing.
    ChestIndrawing = 38,
    /// A child with severe wasting, or oedema of both feet.
    SevereMalnutrition = 39,
    /// A child with severe pallor.
    SeverePallor = 40,
    /// A continuously irritable child.
    Irritable = 41,
    /// A child with a stiff neck or a bulging fontanelle.
    StiffNeck = 42,
    /// A young infant who moves only when stimulated, or not at all.
    BarelyMoves = 43,
    /// Heavy vaginal bleeding during pregnancy or postpartum.
    HeavyVaginalBleeding = 64,
    /// Light or moderate vaginal bleeding during pregnancy.
    VaginalBleeding = 65,
    /// Severe headache, flashing lights, tinnitus or epigastric pain.
    PreeclampsiaSymptoms = 66,
    /// Prolapse of the umbilical cord or a limb.
    CordProlapse = 67,
    /// Birth is imminent.
    BirthImminent = 68,
    /// Fetal movements are reduced or absent.
    FewerMovements = 69,
    /// Ruptured membranes.
    WatersBroken = 70,
}

/// A patient's findings. An unset field is unknown, and nothing is inferred from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Findings {
    /// Completed months since birth.
    pub age_months: Option<i16>,
    /// Breaths per minute.
    pub respiratory_rate: Option<i16>,
    /// Oxygen saturation, in per cent.
    pub oxygen_saturation: Option<i16>,
    /// Whether the patient is on supplemental oxygen.
    pub supplemental_oxygen: Option<bool>,
    /// Whether a clinician has set a target saturation of 88 to 92 % because of hypercapnic
    /// respiratory failure.
    pub hypercapnia: bool,
    /// Systolic blood pressure, in mmHg.
    pub systolic: Option<i16>,
    /// Diastolic blood pressure, in mmHg.
    pub diastolic: Option<i16>,
    /// Heartbeats per minute.
    pub heart_rate: Option<i16>,
    /// Level of consciousness.
    pub consciousness: Option<Consciousness>,
    /// Temperature, in tenths of a degree Celsius.
    pub temperature_tenths: Option<i16>,
    /// Pain, from 0 to 10.
    pub pain: Option<i16>,
    /// Pregnancy status.
    pub pregnancy: Option<Pregnancy>,
    /// Presenting problems and danger signs, in any order.
    pub signs: Vec<Sign>,
}

impl Findings {
    /// Returns the value of a measure, if it was recorded.
    #[must_use]
    pub const fn value_of(&self, measure: Measure) -> Option<i16> {
        match measure {
            Measure::AgeMonths => self.age_months,
            Measure::RespiratoryRate => self.respiratory_rate,
            Measure::OxygenSaturation => self.oxygen_saturation,
            Measure::Systolic => self.systolic,
            Measure::Diastolic => self.diastolic,
            Measure::HeartRate => self.heart_rate,
            Measure::TemperatureTenths => self.temperature_tenths,
            Measure::Pain => self.pain,
        }
    }

    /// Returns whether the early warning score applies: the patient's recorded age is 16 or more,
    /// and no pregnancy is recorded.
    #[must_use]
    pub fn is_adult(&self) -> bool {
        let is_pregnant = self.pregnancy == Some(Pregnancy::Pregnant);
        self.age_months.is_some_and(|months| months >= ADULT_AGE_MONTHS) && !is_pregnant
    }
}

/// Returns the minimum and maximum value of a measure, in its unit.
#[must_use]
pub const fn bounds(measure: Measure) -> (i16, i16) {
    match measure {
        Measure::AgeMonths => (0, 1_560),
        Measure::RespiratoryRate => (0, 150),
        Measure::OxygenSaturation => (0, 100),
        Measure::Systolic => (0, 320),
        Measure::Diastolic => (0, 240),
        Measure::HeartRate => (0, 350),
        Measure::TemperatureTenths => (100, 480),
        Measure::Pain => (0, 10),
    }
}

const _: () = assert!(ADULT_AGE_MONTHS < bounds(Measure::AgeMonths).1);
