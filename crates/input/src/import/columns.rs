//! Which column of a published catalogue is which.
//!
//! Three forms are known: the national catalogue of DGIS in its 68 columns (and the older one that
//! still had beds), the list of IMSS-Bienestar, and what `cupo facility list` prints. A column is
//! known by any of its headings.

use crate::table;
use output::tables::FACILITY;

/// A column that the import reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Column {
    /// The code.
    Clues,
    /// The code since IMSS-Bienestar took the unit over; where it stands it is the present one.
    CluesNow,
    /// The code before.
    CluesFormer,
    /// INEGI's number of the state.
    State,
    /// INEGI's number of the municipality within the state.
    Municipality,
    /// The establishment's name.
    Name,
    /// The name on its sign.
    CommercialName,
    /// Whether it operates.
    Status,
    /// Level of care.
    Level,
    /// Type of establishment.
    Establishment,
    /// Typology, a finer type.
    Typology,
    /// Degrees north.
    Latitude,
    /// Degrees east.
    Longitude,
    /// The switchboard's number.
    Telephone,
    /// The extension behind it.
    Extension,
    /// The whole street address.
    Address,
    /// The kind of its street: `CALLE`, `AVENIDA`.
    StreetKind,
    /// Its street.
    Street,
    /// Its number in that street.
    Number,
    /// Its neighbourhood.
    Settlement,
    /// Its postal code.
    Postcode,
    /// Its municipality's name.
    Town,
    /// Beds there are, in catalogues that still count them.
    Beds,
    /// Beds there are at least.
    BedsLeast,
    /// Beds there are at most.
    BedsMost,
    /// How many services there are, where a cluster listed them without saying which.
    Services,
}

impl table::Column for Column {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Clues, &["CLUES", "CLAVE CLUES"]),
        (Self::CluesNow, &["CLUES IMB", "CLUES ACTUAL"]),
        (Self::CluesFormer, &["CLUES SSA Y SME", "CLUES SSA", "CLUES ANTERIOR"]),
        (Self::State, &["CLAVE DE LA ENTIDAD", "CLAVE ENTIDAD", "CVE ENT"]),
        (Self::Municipality, &["CLAVE DEL MUNICIPIO", "CLAVE MUNICIPIO", "CVE MUN"]),
        (Self::Name, &["NOMBRE DE LA UNIDAD", "NOMBRE UNIDAD", "UNIDAD", "DISPLAY NAME"]),
        (Self::CommercialName, &["NOMBRE COMERCIAL"]),
        (Self::Status, &["ESTATUS DE OPERACION", "ESTATUS OPERACION", "ESTATUS"]),
        (Self::Level, &["NIVEL ATENCION", "NIVEL DE ATENCION"]),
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
        (Self::StreetKind, &["TIPO DE VIALIDAD"]),
        (Self::Street, &["VIALIDAD", "CALLE"]),
        (Self::Number, &["NUMERO EXTERIOR"]),
        (Self::Settlement, &["ASENTAMIENTO", "COLONIA"]),
        (Self::Postcode, &["CODIGO POSTAL"]),
        (Self::Town, &["MUNICIPIO", "NOMBRE DEL MUNICIPIO"]),
        (Self::Beds, &["TOTAL DE CAMAS", "TOTAL CAMAS"]),
        (Self::BedsLeast, &["CAMAS MIN"]),
        (Self::BedsMost, &["CAMAS MAX"]),
        (Self::Services, &["SERVICE COUNT"]),
    ];
    const NEEDED: &'static [&'static [Self]] =
        &[&[Self::Clues, Self::CluesNow], &[Self::Name, Self::CommercialName]];
    // A failed lookup of a telephone must not keep a facility out. A missing code, name or
    // position is still reported.
    const IGNORES_FORMULA_ERRORS: bool = true;

    fn printed() -> Vec<&'static str> {
        FACILITY.columns().iter().map(|column| column.key).collect()
    }
}
