//! Maps the headings of a published catalogue to columns.
//!
//! Four formats are supported: the national DGIS catalogue with 68 columns (and its older version
//! with beds), the IMSS-Bienestar list, the output of `cupo facility list`, and the service sheet
//! that `cupo facility template` writes. A column is recognised by any of its headings.

use crate::table;
use api_columns::tables::FACILITY;

/// A column that the import reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Column {
    /// The facility's CLUES.
    Clues,
    /// The facility's new code (CLUES), if the institution IMSS-Bienestar has taken it over. If
    /// this cell is filled in, it is the current code.
    CluesCurrent,
    /// The former CLUES.
    CluesFormer,
    /// The state's number, as assigned by INEGI, Mexico's statistics institute.
    State,
    /// The municipality's number within the state, as assigned by INEGI, Mexico's statistics
    /// institute.
    Municipality,
    /// The facility's name.
    Name,
    /// The trade name.
    CommercialName,
    /// The operating status.
    Status,
    /// Level of care.
    Level,
    /// The type of facility.
    Establishment,
    /// The typology, a finer classification.
    Typology,
    /// Degrees north.
    Latitude,
    /// Degrees east.
    Longitude,
    /// The main telephone number.
    Telephone,
    /// The telephone extension.
    Extension,
    /// The whole street address.
    Address,
    /// The list of capabilities.
    Capabilities,
    /// The street type, such as `CALLE` or `AVENIDA`.
    StreetKind,
    /// The street name.
    Street,
    /// The street number.
    Number,
    /// The neighbourhood.
    Settlement,
    /// The postal code.
    Postcode,
    /// The municipality's name.
    Town,
    /// The number of beds, in older catalogues that include it.
    Beds,
    /// The lower end of the range, in catalogues that give the number of beds as a range.
    BedsMin,
    /// The upper end of the range, in catalogues that give the number of beds as a range.
    BedsMax,
    /// The number of services. This column appears in the output of `cupo facility list`, which
    /// counts a facility's services without naming them.
    Services,
    /// A service's name, in a service sheet.
    Service,
    /// A ward's area, such as intensive care.
    BedArea,
    /// A ward's number of beds.
    WardBeds,
    /// The age group that a ward admits.
    AgeGroup,
    /// Whether a ward's beds are in isolation.
    Isolation,
    /// Whether a ward's beds have a ventilator.
    Ventilator,
    /// The specialty of a service with appointments.
    Specialty,
    /// Whether a service's appointments are remote.
    Teleconsultation,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Clues, &["CLUES", "CLAVE CLUES"]),
        (Self::CluesCurrent, &["CLUES IMB", "CLUES ACTUAL"]),
        (Self::CluesFormer, &["CLUES SSA Y SME", "CLUES SSA", "CLUES ANTERIOR"]),
        (Self::State, &["CLAVE DE LA ENTIDAD", "CLAVE ENTIDAD", "CVE ENT"]),
        (
            Self::Municipality,
            &["CLAVE DEL MUNICIPIO", "CLAVE MUNICIPIO", "CVE MUN", "MUNICIPALITY CODE"],
        ),
        (
            Self::Name,
            &["NOMBRE DE LA UNIDAD", "NOMBRE UNIDAD", "UNIDAD", "DISPLAY NAME", "FACILITY NAME"],
        ),
        (Self::CommercialName, &["NOMBRE COMERCIAL"]),
        (Self::Status, &["ESTATUS DE OPERACION", "ESTATUS OPERACION", "ESTATUS"]),
        (Self::Level, &["NIVEL ATENCION", "NIVEL DE ATENCION", "LEVEL OF CARE"]),
        (
            Self::Establishment,
            &["NOMBRE TIPO ESTABLECIMIENTO", "NOMBRE DEL TIPO DE ESTABLECIMIENTO"],
        ),
        (Self::Typology, &["NOMBRE DE TIPOLOGIA", "NOMBRE TIPOLOGIA", "TIPOLOGIA"]),
        (Self::Latitude, &["LATITUD", "LAT", "LATITUDE"]),
        (Self::Longitude, &["LONGITUD", "LON", "LONG", "LONGITUDE"]),
        (
            Self::Telephone,
            &["TELEFONO 1 DEL ESTABLECIMIENTO", "TELEFONO 1", "TELEFONO", "TELEPHONE"],
        ),
        (Self::Extension, &["EXTENSION TELEFONICA 1 DEL ESTABLECIMIENTO"]),
        (Self::Address, &["DOMICILIO", "DIRECCION", "ADDRESS"]),
        (Self::Capabilities, &["CAPACIDADES", "CAPABILITIES"]),
        (Self::StreetKind, &["TIPO DE VIALIDAD"]),
        (Self::Street, &["VIALIDAD", "CALLE"]),
        (Self::Number, &["NUMERO EXTERIOR"]),
        (Self::Settlement, &["ASENTAMIENTO", "COLONIA"]),
        (Self::Postcode, &["CODIGO POSTAL"]),
        (Self::Town, &["MUNICIPIO", "NOMBRE DEL MUNICIPIO"]),
        (Self::Beds, &["TOTAL DE CAMAS", "TOTAL CAMAS"]),
        (Self::BedsMin, &["CAMAS MIN"]),
        (Self::BedsMax, &["CAMAS MAX"]),
        (Self::Services, &["SERVICE COUNT"]),
        (Self::Service, &["SERVICIO", "NOMBRE DEL SERVICIO", "SERVICE", "SERVICE NAME"]),
        (Self::BedArea, &["TIPO DE CAMA", "TIPO DE CAMAS", "TIPO CAMA", "BED TYPE"]),
        (Self::WardBeds, &["CAMAS", "NUMERO DE CAMAS", "BEDS", "NUMBER OF BEDS"]),
        (Self::AgeGroup, &["GRUPO DE EDAD", "AGE GROUP"]),
        (Self::Isolation, &["AISLAMIENTO", "ISOLATION"]),
        (Self::Ventilator, &["VENTILADOR", "VENTILATOR"]),
        (Self::Specialty, &["ESPECIALIDAD", "SPECIALTY", "SPECIALITY"]),
        (Self::Teleconsultation, &["TELECONSULTA", "TELECONSULTATION"]),
    ];
    const RANKED: &'static [Self] = &[Self::Name, Self::Status, Self::Typology, Self::Telephone];
    const REQUIRED: &'static [&'static [Self]] =
        &[&[Self::Clues, Self::CluesCurrent], &[Self::Name, Self::CommercialName]];
    const MULTILINE: &'static [Self] = &[Self::Capabilities];
    // Read a formula error as an empty cell, so that one failed formula, such as a telephone
    // lookup, does not exclude the facility. A missing code, name or position is still reported.
    const IGNORES_FORMULA_ERRORS: bool = true;

    fn output_columns() -> Vec<&'static str> {
        FACILITY.columns().iter().map(|column| column.key).collect()
    }
}
