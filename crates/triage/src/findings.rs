//! What was found of a patient: coded answers and whole numbers, all of them optional.

use crate::limits::ADULT_MONTHS;

/// A number that is measured or counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Measure {
    /// Completed months since birth.
    AgeMonths,
    /// Breaths a minute.
    RespiratoryRate,
    /// Oxygen saturation of the blood by pulse oximetry, in per cent.
    OxygenSaturation,
    /// Systolic blood pressure, in mmHg.
    Systolic,
    /// Diastolic blood pressure, in mmHg.
    Diastolic,
    /// Heart beats a minute.
    HeartRate,
    /// Temperature, in tenths of a degree Celsius.
    TemperatureTenths,
    /// Pain, as the patient says it, from 0 to 10.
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

/// How awake a patient is (ACVPU). Each has its published number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum Consciousness {
    /// Alert.
    Alert = 1,
    /// Confused, newly so.
    Confused = 2,
    /// Responds to voice.
    Voice = 3,
    /// Responds to pain.
    Pain = 4,
    /// Does not respond.
    Unresponsive = 5,
}

/// Whether a patient is pregnant. Each has its published number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum Pregnancy {
    /// Neither of the following.
    No = 1,
    /// Pregnant.
    Pregnant = 2,
    /// Within 42 days of the end of a pregnancy.
    Postpartum = 3,
}

/// Declares signs once: their numbers, what they are, and the way back from a number.
macro_rules! signs {
    ($($(#[$about:meta])* $sign:ident = $number:literal,)*) => {
        /// A presenting problem or danger sign. Each has its published number.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[repr(u8)]
        pub enum Sign { $($(#[$about])* $sign = $number,)* }

        impl Sign {
            /// Every sign.
            pub const ALL: &[Self] = &[$(Self::$sign,)*];

            /// The sign with this number.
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
    /// Bleeding that does not stop.
    MajorBleeding = 7,
    /// Anaphylaxis.
    Anaphylaxis = 8,
    /// Chest pain that may come from the heart.
    ChestPain = 9,
    /// A sudden weakness of face or limb, or trouble with speech.
    StrokeSigns = 10,
    /// An injury of great energy, or to head, chest or abdomen.
    MajorTrauma = 11,
    /// Poisoning, or the bite of a poisonous animal.
    Poisoning = 12,
    /// A large burn, or one of face or airway.
    MajorBurn = 13,
    /// A limb without pulse.
    LimbIschaemia = 14,
    /// Sudden loss of sight.
    SightLoss = 15,
    /// A danger of killing themself, or somebody else.
    SelfHarm = 16,
    /// Rape.
    SexualViolence = 17,
    /// A broken bone, open or out of its place.
    Fracture = 18,
    /// A child that cannot drink or suck.
    UnableToDrink = 32,
    /// A child that vomits everything.
    VomitsEverything = 33,
    /// A child that has convulsed in this illness.
    Convulsed = 34,
    /// A child that is lethargic.
    Lethargic = 35,
    /// A child with diarrhoea and two signs of severe dehydration.
    SevereDehydration = 36,
    /// Stridor in a calm child.
    Stridor = 37,
    /// A child whose lower chest wall goes in with each breath.
    ChestIndrawing = 38,
    /// A child that is severely wasted, or has oedema of both feet.
    SevereMalnutrition = 39,
    /// A child with severe pallor.
    SeverePallor = 40,
    /// A child that does not stop being irritable.
    Irritable = 41,
    /// A child with a stiff neck or a bulging fontanelle.
    StiffNeck = 42,
    /// A young infant that moves only when touched, or not at all.
    BarelyMoves = 43,
    /// Heavy vaginal bleeding, in pregnancy or after.
    HeavyVaginalBleeding = 64,
    /// Vaginal bleeding that is not heavy, in pregnancy.
    VaginalBleeding = 65,
    /// Severe headache, lights, ringing ears, or pain below the breastbone.
    PreeclampsiaSymptoms = 66,
    /// The cord or a limb is seen.
    CordProlapse = 67,
    /// The child is being born.
    BirthImminent = 68,
    /// The child within has stopped moving, or moves less.
    FewerMovements = 69,
    /// The waters have broken.
    WatersBroken = 70,
}

/// What was found. Whatever is not said is missing, and nothing is concluded from that.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Findings {
    /// Completed months since birth.
    pub age_months: Option<i16>,
    /// Breaths a minute.
    pub respiratory_rate: Option<i16>,
    /// Oxygen saturation, in per cent.
    pub oxygen_saturation: Option<i16>,
    /// Whether oxygen is given.
    pub supplemental_oxygen: Option<bool>,
    /// Whether a clinician has set a saturation of 88 to 92 % as the aim, for a respiratory failure
    /// with hypercapnia.
    pub hypercapnia: bool,
    /// Systolic blood pressure, in mmHg.
    pub systolic: Option<i16>,
    /// Diastolic blood pressure, in mmHg.
    pub diastolic: Option<i16>,
    /// Heart beats a minute.
    pub heart_rate: Option<i16>,
    /// How awake.
    pub consciousness: Option<Consciousness>,
    /// Temperature, in tenths of a degree Celsius.
    pub temperature_tenths: Option<i16>,
    /// Pain, from 0 to 10.
    pub pain: Option<i16>,
    /// Whether pregnant.
    pub pregnancy: Option<Pregnancy>,
    /// Presenting problems and danger signs, in any order.
    pub signs: Vec<Sign>,
}

impl Findings {
    /// A measure, where it was taken.
    #[must_use]
    pub const fn measured(&self, measure: Measure) -> Option<i16> {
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

    /// Whether the early warning score holds: said to be 16 or older, and not said to be pregnant.
    #[must_use]
    pub fn is_adult(&self) -> bool {
        let is_pregnant = self.pregnancy == Some(Pregnancy::Pregnant);
        self.age_months.is_some_and(|months| months >= ADULT_MONTHS) && !is_pregnant
    }
}

/// The smallest and the largest value of a measure, in its unit.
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

const _: () = assert!(ADULT_MONTHS < bounds(Measure::AgeMonths).1);
