//! Parses one catalogue row into a facility to register, or into the reason for skipping or
//! rejecting the row.

use super::columns::Column;
use super::diagnostic::{Problem, RowRejection, SkipReason, Warning, excerpt};
use super::position::{parse_position, state_by_number};
use super::services::default_services;
use super::telephone::format_telephone;
use crate::normalize::normalize;
use crate::table;
use crate::values::capabilities::parse_declarations;
use crate::values::state;
use api::convert::diversion::parse_declared;
use calendar::zone_of_municipality;
use ledger::limits::{ADDRESS_BYTES_MAX, NAME_BYTES_MAX};
use ledger::model::{
    Alias, Clues, FacilityCapabilities, FacilityProfile, InstitutionCode, Level, Moment, Text,
};
use ledger::operations::PutFacility;
use std::sync::Arc;

/// INEGI's number for an unknown municipality ("no especificado").
const MUNICIPALITY_UNKNOWN: u16 = 999;

/// The result of parsing a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParsedRow {
    /// A facility to register, with its warnings.
    Facility(Box<PutFacility>, Vec<Warning>),
    /// The facility provides no care.
    Skipped(SkipReason),
    /// The row cannot be imported.
    Rejected(RowRejection),
}

/// A row of a catalogue.
pub type Row<'a> = table::Row<'a, Column>;

/// Returns whether the file has no columns for the facility type or level, as is the case in plain
/// lists of hospitals.
#[must_use]
pub fn lacks_type_columns(row: &Row<'_>) -> bool {
    ![Column::Level, Column::Typology, Column::Establishment].iter().any(|c| row.has(*c))
}

/// Parses one row. Former codes become aliases as of `since`, because the catalogue does not say
/// when a code changed.
#[must_use]
pub fn read(row: &Row<'_>, since: Moment) -> ParsedRow {
    let row = FacilityRow(row);
    if let Some(skip) = row.skip_reason() {
        return ParsedRow::Skipped(skip);
    }
    let mut warnings = Vec::new();
    match row.parse_facility(since, &mut warnings) {
        Ok(facility) => ParsedRow::Facility(Box::new(facility), warnings),
        Err(rejection) => ParsedRow::Rejected(rejection),
    }
}

/// Parses only a row's current code.
pub fn read_clues(row: &Row<'_>) -> Result<Clues, RowRejection> {
    FacilityRow(row).clues(&mut Vec::new())
}

/// Returns the first CLUES among the fields, or an empty string.
pub fn first_clues<'a>(fields: impl IntoIterator<Item = &'a str>) -> String {
    let mut fields = fields.into_iter().map(|field| field.trim().trim_matches('"'));
    fields.find(|field| Clues::parse(field).is_ok()).unwrap_or_default().to_owned()
}

/// A facility as described by a row.
struct FacilityRow<'a>(&'a Row<'a>);

impl FacilityRow<'_> {
    fn cell(&self, column: Column) -> &str {
        self.0.get(column)
    }

    fn parse_facility(
        &self,
        since: Moment,
        warnings: &mut Vec<Warning>,
    ) -> Result<PutFacility, RowRejection> {
        let clues = self.clues(warnings)?;
        let aliases = self.former_codes(clues, since, warnings);
        let state = self.state_number(clues, warnings)?;
        let municipality = state * 1_000 + self.municipality_number(state, warnings)?;
        let unknown = || Problem::UnknownState { text: state.to_string() };
        let rejected = || RowRejection::in_column(Column::State, unknown());
        let state_info = state_by_number(state).ok_or_else(rejected)?;
        let zone = zone_of_municipality(municipality).ok_or_else(rejected)?;
        let latitude = self.cell(Column::Latitude);
        let longitude = self.cell(Column::Longitude);
        let (position, correction) = parse_position(latitude, longitude, state_info, municipality)?;
        warnings.extend(correction);
        self.check_status(warnings);
        let level = self.level(warnings);
        let profile = FacilityProfile {
            institution: InstitutionCode::parse(clues.institution())
                .expect("a code's third to fifth characters are letters"),
            name: self.name()?,
            level,
            position,
            municipality,
            zone: Text::new(zone.name()).expect("Mexican time zone names fit the limit"),
            telephone: format_telephone(
                self.cell(Column::Telephone),
                self.cell(Column::Extension),
                warnings,
            ),
            address: self.address(warnings),
            capabilities: self.capabilities()?,
        };
        let services = default_services(self.0, level, warnings);
        Ok(PutFacility { clues, aliases, profile, services })
    }

    fn clues(&self, warnings: &mut Vec<Warning>) -> Result<Clues, RowRejection> {
        let column = match self.cell(Column::CluesCurrent) {
            "" => Column::Clues,
            _ => Column::CluesCurrent,
        };
        let text = self.cell(column);
        if text.is_empty() {
            return Err(RowRejection::in_column(column, Problem::MissingValue));
        }
        let clues = Clues::parse(text)
            .map_err(|error| RowRejection::in_column(column, Problem::BadClues(error)))?;
        if !clues.has_valid_check_digit() {
            warnings.push(Warning::CheckDigit { expected: clues.check_digit() });
        }
        Ok(clues)
    }

    /// Returns the facility's former codes as aliases: the codes in the `CluesFormer` and `Clues`
    /// columns that differ from `current`.
    fn former_codes(
        &self,
        current: Clues,
        since: Moment,
        warnings: &mut Vec<Warning>,
    ) -> Vec<Alias> {
        let mut aliases: Vec<Alias> = Vec::new();
        for text in [self.cell(Column::CluesFormer), self.cell(Column::Clues)] {
            match Clues::parse(text) {
                Ok(clues) => {
                    if clues == current || aliases.iter().any(|alias| alias.clues == clues) {
                        continue;
                    }
                    if !clues.has_valid_check_digit() {
                        warnings.push(Warning::FormerCheckDigit { code: clues.to_string() });
                    }
                    aliases.push(Alias { clues, since });
                }
                Err(_) if text.is_empty() => {}
                Err(_) => warnings.push(Warning::FormerMalformed { text: excerpt(text) }),
            }
        }
        aliases
    }

    /// Returns the state's INEGI number, from the state column or, if that is empty, from the first
    /// two letters of `clues`.
    fn state_number(&self, clues: Clues, warnings: &mut Vec<Warning>) -> Result<u16, RowRejection> {
        let by_letters = state::parse_number(clues.state()).ok();
        let text = self.cell(Column::State);
        if text.is_empty() {
            let text = clues.state().to_owned();
            return by_letters
                .ok_or(RowRejection::in_column(Column::State, Problem::UnknownState { text }));
        }
        let unknown = || {
            RowRejection::in_column(Column::State, Problem::UnknownState { text: excerpt(text) })
        };
        let number = state::parse_number(text).map_err(|_| unknown())?;
        if by_letters != Some(number) {
            warnings.push(Warning::StateDiffers);
        }
        Ok(number)
    }

    /// Returns INEGI's number of the municipality within its state. Some files prefix it with the
    /// state's number.
    fn municipality_number(
        &self,
        state: u16,
        warnings: &mut Vec<Warning>,
    ) -> Result<u16, RowRejection> {
        let text = self.cell(Column::Municipality);
        if text.is_empty() {
            warnings.push(Warning::MunicipalityMissing);
            return Ok(MUNICIPALITY_UNKNOWN);
        }
        let problem = match text.parse::<u16>().map(|number| (number / 1_000, number % 1_000)) {
            Ok((state_prefix, number))
                if number > 0 && (state_prefix == 0 || state_prefix == state) =>
            {
                return Ok(number);
            }
            Ok((_, 1..)) => Problem::OtherState { text: excerpt(text), state },
            _ => Problem::NotANumber { text: excerpt(text) },
        };
        Err(RowRejection::in_column(Column::Municipality, problem))
    }

    fn name(&self) -> Result<Text<NAME_BYTES_MAX>, RowRejection> {
        let column = match self.cell(Column::Name) {
            "" => Column::CommercialName,
            _ => Column::Name,
        };
        let text = self.cell(column);
        if text.is_empty() {
            return Err(RowRejection::in_column(Column::Name, Problem::MissingValue));
        }
        Text::new(text).map_err(|error| RowRejection::in_column(column, Problem::BadText(error)))
    }

    fn capabilities(&self) -> Result<Option<Arc<FacilityCapabilities>>, RowRejection> {
        let reject =
            |texts| RowRejection::in_column(Column::Capabilities, Problem::InvalidValue(texts));
        let declared = parse_declarations(self.cell(Column::Capabilities))
            .map_err(|error| reject(error.texts()))?;
        parse_declared(&declared).map_err(|error| reject(error.problem.texts()))
    }

    /// Returns the street address, whole or assembled from its parts; `None` without a street.
    fn address(&self, warnings: &mut Vec<Warning>) -> Option<Text<ADDRESS_BYTES_MAX>> {
        use Column::{Address, Number, Postcode, Settlement, Street, StreetKind, Town};
        let non_blank = |column: &Column| {
            let text = self.cell(*column);
            let is_blank =
                ["", "0", "NINGUNO", "NO ESPECIFICADO"].contains(&normalize(text).as_str());
            (!is_blank).then_some(text)
        };
        let lines: &[&[Column]] = match non_blank(&Address) {
            Some(_) => &[&[Address]],
            None if non_blank(&Street).is_none() => return None,
            None => &[&[StreetKind, Street, Number], &[Settlement], &[Postcode, Town]],
        };
        let words = |line: &&[Column]| {
            line.iter()
                .filter_map(non_blank)
                .flat_map(str::split_whitespace)
                .collect::<Vec<_>>()
                .join(" ")
        };
        let lines: Vec<_> = lines.iter().map(words).filter(|line| !line.is_empty()).collect();
        Text::new(&lines.join(", ")).map_err(|_| warnings.push(Warning::AddressUnreadable)).ok()
    }

    fn level(&self, warnings: &mut Vec<Warning>) -> Level {
        let text = self.cell(Column::Level);
        match normalize(text).as_str() {
            "PRIMER NIVEL" | "PRIMERO" | "FIRST" | "1" => Level::First,
            "SEGUNDO NIVEL" | "SEGUNDO" | "SECOND" | "2" => Level::Second,
            "TERCER NIVEL" | "TERCERO" | "THIRD" | "3" => Level::Third,
            "" | "NO APLICA" | "NO ESPECIFICADO" | "0" => Level::NotApplicable,
            _ => {
                warnings.push(Warning::LevelUnknown { text: excerpt(text) });
                Level::NotApplicable
            }
        }
    }

    fn check_status(&self, warnings: &mut Vec<Warning>) {
        let text = self.cell(Column::Status);
        if !text.is_empty() && !normalize(text).starts_with("EN OPERACION") {
            warnings.push(Warning::StatusUnknown { text: excerpt(text) });
        }
    }

    /// Returns the reason to skip the row if its facility is not operating or provides no care.
    /// Besides care facilities, the catalogue lists support facilities, and courts and prosecutors'
    /// offices that have their own physician.
    fn skip_reason(&self) -> Option<SkipReason> {
        const STATUS_CLOSED: [&str; 3] = ["FUERA DE OPERACION", "BAJA", "CERRAD"];
        const STATUS_NOT_YET_OPEN: [&str; 3] = ["EN PROCESO", "PENDIENTE", "EN CONSTRUCCION"];
        const NON_CARE_TYPES: [&str; 7] = [
            "DE APOYO",
            "ESTABLECIMIENTO DE APOYO",
            "ESTABLECIMIENTOS DE APOYO",
            "OTROS ESTABLECIMIENTOS DE APOYO",
            "OFICINA",
            "ALMACEN",
            "LABORATORIO",
        ];
        const NON_CARE_NAME_WORDS: [&str; 11] = [
            "JUZGADO",
            "TRIBUNAL",
            "FISCALIA",
            "PROCURADURIA",
            "AGENCIA DEL MINISTERIO PUBLICO",
            "MINISTERIO PUBLICO",
            "OFICINA",
            "ALMACEN",
            "JURISDICCION SANITARIA",
            "DIRECCION GENERAL",
            "TRANSPORTE",
        ];
        let starting_with = |column, words: &[&str]| {
            let text = normalize(self.cell(column));
            words.iter().any(|word| text.starts_with(word)).then(|| self.cell(column))
        };
        if starting_with(Column::Status, &STATUS_CLOSED).is_some() {
            return Some(SkipReason::OutOfOperation);
        }
        if starting_with(Column::Status, &STATUS_NOT_YET_OPEN).is_some() {
            return Some(SkipReason::NotYetOpen);
        }
        let what = starting_with(Column::Typology, &NON_CARE_TYPES)
            .or_else(|| starting_with(Column::Establishment, &NON_CARE_TYPES))
            .or_else(|| starting_with(Column::Name, &NON_CARE_NAME_WORDS))?;
        Some(SkipReason::NotCareFacility { what: what.chars().take(80).collect() })
    }
}
