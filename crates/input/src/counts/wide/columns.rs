//! The columns of NHSN and Red IRAG tables.

use crate::table;

/// A group of beds that a table counts. Groups overlap: see [`super::beds`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Group {
    Inpatient,
    InpatientAdult,
    InpatientPaediatric,
    Icu,
    IcuAdult,
    IcuPaediatric,
    IcuNeonatal,
    IragGeneral,
    IragVentilator,
    IragIcu,
}

/// A column of a table with one row per hospital and day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Clues,
    /// NHSN's number for a hospital.
    Organisation,
    Service,
    Date,
    /// The Saturday that ends the week of a weekly NHSN report.
    WeekEnd,
    Time,
    Total(Group),
    Occupied(Group),
    Available(Group),
    /// The occupancy in Red IRAG's public downloads, which have no numbers of beds.
    Percentage,
}

use Column::{Available, Occupied, Total};
use Group::{
    Icu, IcuAdult, IcuNeonatal, IcuPaediatric, Inpatient, InpatientAdult, InpatientPaediatric,
    IragGeneral, IragIcu, IragVentilator,
};

impl table::Column for Column {
    #[rustfmt::skip]
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Clues, &["clues"]),
        (Self::Organisation, &["orgID", "NHSN Org ID"]),
        (Self::Service, &["service", "servicio", "especialidad", "área", "sala", "ward"]),
        (Self::Date, &[
            "date", "collectionDate", "reportingForDate", "fecha y hora de corte", "fecha y hora",
            "fecha de corte", "fecha",
        ]),
        (Self::WeekEnd, &["weekEndingDate"]),
        (Self::Time, &["time", "hora de corte", "hora"]),
        (Total(Inpatient), &["numInPtBeds", "numBeds"]),
        (Occupied(Inpatient), &["numInPtBedsOcc", "numBedsOcc"]),
        (Total(InpatientAdult), &["numInPtBedsAdult"]),
        (Occupied(InpatientAdult), &["numInPtBedsOccAdult"]),
        (Total(InpatientPaediatric), &["numInPtBedsPed"]),
        (Occupied(InpatientPaediatric), &["numInPtBedsOccPed"]),
        (Total(Icu), &["numICUBeds"]),
        (Occupied(Icu), &["numICUBedsOcc"]),
        (Total(IcuAdult), &["numICUBedsAdult"]),
        (Occupied(IcuAdult), &["numICUBedsOccAdult"]),
        (Total(IcuPaediatric), &["numICUBedsPed"]),
        (Occupied(IcuPaediatric), &["numICUBedsOccPed"]),
        (Total(IcuNeonatal), &["numNICUBeds"]),
        (Occupied(IcuNeonatal), &["numNICUBedsOcc"]),
        (Total(IragGeneral), &["IRAG_GEN_Total", "total_irag_gen", "total generales"]),
        (Occupied(IragGeneral), &["IRAG_GEN_Ocupadas", "generales ocupadas"]),
        (Available(IragGeneral), &["IRAG_GEN_Disponibles", "generales disponibles"]),
        (Total(IragVentilator), &["IRAG_VENT_Total", "total_irag_vent", "total con ventilador"]),
        (Occupied(IragVentilator), &["IRAG_VENT_Ocupadas", "con ventilador ocupadas"]),
        (Available(IragVentilator), &[
            "IRAG_VENT_Disponibles", "irag_vent_disp", "con ventilador disponibles",
        ]),
        (Total(IragIcu), &["IRAG_UCI_Total", "total con ventilador en UCI"]),
        (Occupied(IragIcu), &["IRAG_UCI_Ocupadas", "con ventilador en UCI ocupadas"]),
        (Available(IragIcu), &["IRAG_UCI_Disponibles", "con ventilador en UCI disponibles"]),
        (Self::Percentage, &["% ocupación"]),
    ];
    #[rustfmt::skip]
    const REQUIRED: &'static [&'static [Self]] = &[&[
        Total(Inpatient), Total(InpatientAdult), Total(InpatientPaediatric), Total(Icu),
        Total(IcuAdult), Total(IcuPaediatric), Total(IcuNeonatal), Total(IragGeneral),
        Total(IragVentilator), Total(IragIcu), Available(IragGeneral), Available(IragVentilator),
        Available(IragIcu), Self::Percentage,
    ]];
    const READS_FIRST_SHEET: bool = true;
    const RANKED: &'static [Self] = &[Self::Service, Self::Date, Self::Time];
    const HEADING_STOP_WORDS: &'static [&'static str] = &["CAMAS", "DE"];
    const IGNORES_HEADING_SPACES: bool = true;
}

/// A row of such a table.
pub(super) type Row<'a> = table::Row<'a, Column>;
