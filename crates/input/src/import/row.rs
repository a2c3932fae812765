//! Parses one catalogue row into a facility to register, or the reason not to.

use super::columns::Column;
use super::position::{position, state_by_number};
use super::remark::{Problem, Refusal, Skip, Warning};
use super::services::services;
use super::telephone::telephone;
use crate::plain::plain;
use crate::table;
use crate::values::state;
use calendar::zone_of_municipality;
use ledger::limits::{ADDRESS_BYTES_MAX, NAME_BYTES_MAX};
use ledger::model::{Added, Alias, Clues, FacilityProfile, InstitutionCode, Level, Moment, Text};
use ledger::operations::PutFacility;

/// INEGI's number for an unknown municipality ("no especificado").
const MUNICIPALITY_UNKNOWN: u16 = 999;

/// The result of parsing a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reading {
    /// A facility to register, with its warnings.
    Facility(Box<PutFacility>, Vec<Warning>),
    /// The facility provides no care.
    Skipped(Skip),
    /// The row cannot be imported.
    Refused(Refusal),
}

/// A row of a catalogue.
pub type Row<'a> = table::Row<'a, Column>;

/// Returns whether the file lacks facility types, as hospital lists do.
#[must_use]
pub fn is_bare(row: &Row<'_>) -> bool {
    ![Column::Level, Column::Typology, Column::Establishment].iter().any(|c| row.has(*c))
}

/// Parses one row. `since` is the time from which former codes are aliases, which the catalogue
/// does not provide.
#[must_use]
pub fn read(row: &Row<'_>, since: Moment) -> Reading {
    let row = Unit(row);
    if let Some(skip) = row.skip() {
        return Reading::Skipped(skip);
    }
    let mut warnings = Vec::new();
    match row.facility(since, &mut warnings) {
        Ok(facility) => Reading::Facility(Box::new(facility), warnings),
        Err(refusal) => Reading::Refused(refusal),
    }
}

/// A facility as described by a row.
struct Unit<'a>(&'a Row<'a>);

impl Unit<'_> {
    fn of(&self, column: Column) -> &str {
        self.0.of(column)
    }

    fn facility(&self, since: Moment, warnings: &mut Vec<Warning>) -> Result<PutFacility, Refusal> {
        let clues = self.clues(warnings)?;
        let aliases = self.former_codes(clues, since, warnings);
        let state = self.state(clues, warnings)?;
        let municipality = state * 1_000 + self.municipality(state, warnings)?;
        let unknown = || Problem::UnknownState { text: state.to_string() };
        let refused = || Refusal::at(Column::State, unknown());
        let place = state_by_number(state).ok_or_else(refused)?;
        let zone = zone_of_municipality(municipality).ok_or_else(refused)?;
        let (latitude, longitude) = (self.of(Column::Latitude), self.of(Column::Longitude));
        let (position, mended) = position(latitude, longitude, place, municipality)?;
        warnings.extend(mended);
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
            telephone: Added(telephone(
                self.of(Column::Telephone),
                self.of(Column::Extension),
                warnings,
            )),
            address: Added(self.address(warnings)),
        };
        let services = services(self.0, level, warnings);
        Ok(PutFacility { clues, aliases, profile, services })
    }

    fn clues(&self, warnings: &mut Vec<Warning>) -> Result<Clues, Refusal> {
        let column = match self.of(Column::CluesNow) {
            "" => Column::Clues,
            _ => Column::CluesNow,
        };
        let text = self.of(column);
        if text.is_empty() {
            return Err(Refusal::at(column, Problem::Missing));
        }
        let clues =
            Clues::parse(text).map_err(|error| Refusal::at(column, Problem::BadClues(error)))?;
        if !clues.check_digit_holds() {
            warnings.push(Warning::CheckDigit { expected: clues.check_digit() });
        }
        Ok(clues)
    }

    /// Returns the aliases: the former code and, if another column has the current code, the plain
    /// CLUES.
    fn former_codes(
        &self,
        present: Clues,
        since: Moment,
        warnings: &mut Vec<Warning>,
    ) -> Vec<Alias> {
        let mut aliases: Vec<Alias> = Vec::new();
        for text in [self.of(Column::CluesFormer), self.of(Column::Clues)] {
            match Clues::parse(text) {
                Ok(clues) => {
                    if clues == present || aliases.iter().any(|alias| alias.clues == clues) {
                        continue;
                    }
                    if !clues.check_digit_holds() {
                        warnings.push(Warning::FormerCheckDigit { code: clues.to_string() });
                    }
                    aliases.push(Alias { clues, since });
                }
                Err(_) if text.is_empty() => {}
                Err(_) => {
                    let text = text.chars().take(32).collect();
                    warnings.push(Warning::FormerMalformed { text });
                }
            }
        }
        aliases
    }

    /// Returns INEGI's number of the state, from the column or else from the code's letters.
    fn state(&self, clues: Clues, warnings: &mut Vec<Warning>) -> Result<u16, Refusal> {
        let by_letters = state::number(clues.state()).ok();
        let text = self.of(Column::State);
        if text.is_empty() {
            let text = clues.state().to_owned();
            return by_letters.ok_or(Refusal::at(Column::State, Problem::UnknownState { text }));
        }
        let unknown = || {
            let text = text.chars().take(32).collect();
            Refusal::at(Column::State, Problem::UnknownState { text })
        };
        let number = state::number(text).map_err(|_| unknown())?;
        if by_letters != Some(number) {
            warnings.push(Warning::StateDiffers);
        }
        Ok(number)
    }

    /// Returns INEGI's number of the municipality within its state. Some files prefix it with the
    /// state's number.
    fn municipality(&self, state: u16, warnings: &mut Vec<Warning>) -> Result<u16, Refusal> {
        let text = self.of(Column::Municipality);
        if text.is_empty() {
            warnings.push(Warning::MunicipalityMissing);
            return Ok(MUNICIPALITY_UNKNOWN);
        }
        let shown = || text.chars().take(32).collect();
        let problem = match text.parse::<u16>().map(|number| (number / 1_000, number % 1_000)) {
            Ok((before, number)) if number > 0 && (before == 0 || before == state) => {
                return Ok(number);
            }
            Ok((_, 1..)) => Problem::OtherState { text: shown(), state },
            _ => Problem::NotANumber { text: shown() },
        };
        Err(Refusal::at(Column::Municipality, problem))
    }

    fn name(&self) -> Result<Text<NAME_BYTES_MAX>, Refusal> {
        let column = match self.of(Column::Name) {
            "" => Column::CommercialName,
            _ => Column::Name,
        };
        let text = self.of(column);
        if text.is_empty() {
            return Err(Refusal::at(Column::Name, Problem::Missing));
        }
        Text::new(text).map_err(|error| Refusal::at(column, Problem::BadText(error)))
    }

    /// Returns the street address, whole or assembled from its parts; `None` without a street.
    fn address(&self, warnings: &mut Vec<Warning>) -> Option<Text<ADDRESS_BYTES_MAX>> {
        use Column::{Address, Number, Postcode, Settlement, Street, StreetKind, Town};
        let said = |column: &Column| {
            let text = self.of(*column);
            let is_blank = ["", "0", "NINGUNO", "NO ESPECIFICADO"].contains(&plain(text).as_str());
            (!is_blank).then_some(text)
        };
        let lines: &[&[Column]] = match said(&Address) {
            Some(_) => &[&[Address]],
            None if said(&Street).is_none() => return None,
            None => &[&[StreetKind, Street, Number], &[Settlement], &[Postcode, Town]],
        };
        let words = |line: &&[Column]| {
            line.iter()
                .filter_map(said)
                .flat_map(str::split_whitespace)
                .collect::<Vec<_>>()
                .join(" ")
        };
        let lines: Vec<_> = lines.iter().map(words).filter(|line| !line.is_empty()).collect();
        Text::new(&lines.join(", ")).map_err(|_| warnings.push(Warning::AddressUnreadable)).ok()
    }

    fn level(&self, warnings: &mut Vec<Warning>) -> Level {
        let text = self.of(Column::Level);
        match plain(text).as_str() {
            "PRIMER NIVEL" | "PRIMERO" | "1" => Level::First,
            "SEGUNDO NIVEL" | "SEGUNDO" | "2" => Level::Second,
            "TERCER NIVEL" | "TERCERO" | "3" => Level::Third,
            "" | "NO APLICA" | "NO ESPECIFICADO" | "0" => Level::NotApplicable,
            _ => {
                let text = text.chars().take(32).collect();
                warnings.push(Warning::LevelUnknown { text });
                Level::NotApplicable
            }
        }
    }

    fn check_status(&self, warnings: &mut Vec<Warning>) {
        let text = self.of(Column::Status);
        if !text.is_empty() && !plain(text).starts_with("EN OPERACION") {
            let text = text.chars().take(32).collect();
            warnings.push(Warning::StatusUnknown { text });
        }
    }

    /// Returns the reason to skip a facility that provides no care. The catalogue also lists
    /// support facilities, and courts and prosecutors' offices with their own physician.
    fn skip(&self) -> Option<Skip> {
        const STATUS_OVER: [&str; 3] = ["FUERA DE OPERACION", "BAJA", "CERRAD"];
        const STATUS_AHEAD: [&str; 3] = ["EN PROCESO", "PENDIENTE", "EN CONSTRUCCION"];
        const TYPES: [&str; 7] = [
            "DE APOYO",
            "ESTABLECIMIENTO DE APOYO",
            "ESTABLECIMIENTOS DE APOYO",
            "OTROS ESTABLECIMIENTOS DE APOYO",
            "OFICINA",
            "ALMACEN",
            "LABORATORIO",
        ];
        const NAMES: [&str; 11] = [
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
        let status = plain(self.of(Column::Status));
        if STATUS_OVER.iter().any(|word| status.starts_with(word)) {
            return Some(Skip::OutOfOperation);
        }
        if STATUS_AHEAD.iter().any(|word| status.starts_with(word)) {
            return Some(Skip::NotYetOpen);
        }
        let typed = |column| {
            let text = plain(self.of(column));
            TYPES.iter().any(|word| text.starts_with(word)).then(|| self.of(column))
        };
        let named = || {
            let text = plain(self.of(Column::Name));
            NAMES.iter().any(|word| text.starts_with(word)).then(|| self.of(Column::Name))
        };
        let what =
            typed(Column::Typology).or_else(|| typed(Column::Establishment)).or_else(named)?;
        Some(Skip::NotCare { what: what.chars().take(80).collect() })
    }
}
