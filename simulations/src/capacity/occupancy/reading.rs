//! Reads the data files: CSV with a header, plain or gzipped.

use super::BedCategory;
use super::series::OccupancySeries;
use crate::capacity::scenario::parent_institution;
use calendar::LocalDate;
use flate2::read::GzDecoder;
use ledger::model::InstitutionCode;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::fs::File;
use std::io;
use std::path::Path;

/// The source of the files, for the error message when they are missing.
const DATA_SOURCE: &str = "the daily Red IRAG files in the GitHub repository \
     RodrigoZepeda/CapacidadHospitalariaMX, joined to the IMSS-Bienestar catalogue";

/// The contents of the data files.
pub struct OccupancyData {
    /// The hospitals of IMSS, ISSSTE and IMSS-Bienestar that reported enough data.
    pub hospitals: Vec<ReportedHospital>,
    /// The reasons for excluding other hospitals, each with a count.
    pub excluded: Vec<(&'static str, usize)>,
}

/// A hospital in the data files, with the daily occupancy that it reported.
pub struct ReportedHospital {
    pub clues: String,
    pub name: String,
    pub institution: InstitutionCode,
    pub state: u8,
    /// Latitude and longitude in degrees, where the catalogue has them.
    pub position: Option<(f64, f64)>,
    /// The minimum and maximum number of beds of its published size range.
    pub bed_range: Option<(u32, Option<u32>)>,
    pub series: OccupancySeries,
}

#[derive(Deserialize)]
struct HospitalRow {
    clues: String,
    unidad: String,
    institucion: String,
    cve_ent: u8,
    latitud: Option<f64>,
    longitud: Option<f64>,
    clues_imb: String,
}

#[derive(Deserialize)]
struct OccupancyRow {
    date: String,
    clues: String,
    pct_hosp: Option<i32>,
    pct_uci: Option<i32>,
    pct_vent: Option<i32>,
}

#[derive(Deserialize)]
struct FacilityRow {
    clues_imb: String,
    camas_min: Option<u32>,
    camas_max: Option<u32>,
}

/// Reads the facility catalogue, the hospital list and the daily occupancy from the directory
/// `data`. Keeps the occupancy of this kind of `beds` for `days` days, starting at day `first`
/// (counted from 1970).
pub fn read(
    data: &Path,
    beds: BedCategory,
    first: u64,
    days: u32,
) -> Result<OccupancyData, String> {
    let units: Vec<FacilityRow> = read_rows(data, "clues_imss_bienestar.csv")?;
    let bands: BTreeMap<String, (u32, Option<u32>)> = units
        .into_iter()
        .filter_map(|unit| Some((unit.clues_imb, (unit.camas_min?, unit.camas_max))))
        .collect();
    let mut series: BTreeMap<String, OccupancySeries> = BTreeMap::new();
    for row in read_rows::<OccupancyRow>(data, "red_irag_occupancy_by_hospital.csv")? {
        let date = LocalDate::parse(&row.date).map_err(|error| format!("{}: {error}", row.date))?;
        let Some(day) = super::day_number(date)
            .checked_sub(first)
            .and_then(|day| u32::try_from(day).ok())
            .filter(|day| *day < days)
        else {
            continue;
        };
        let percent = match beds {
            BedCategory::Ventilator => row.pct_vent,
            BedCategory::Intensive => row.pct_uci,
            BedCategory::General => row.pct_hosp,
        };
        if let Some(percent) = percent {
            series.entry(row.clues).or_insert_with(|| OccupancySeries::new(days)).put(day, percent);
        }
    }
    let mut hospitals = Vec::new();
    let mut others = 0;
    let mut sparse = 0;
    for row in read_rows::<HospitalRow>(data, "red_irag_hospitals.csv")? {
        let Some(institution) = institution_of(&row.institucion) else {
            others += 1;
            continue;
        };
        let Some(series) = series.remove(&row.clues).filter(OccupancySeries::has_enough_data)
        else {
            sparse += 1;
            continue;
        };
        hospitals.push(ReportedHospital {
            name: row.unidad,
            institution,
            state: row.cve_ent,
            position: row.latitud.zip(row.longitud),
            bed_range: bands.get(&row.clues_imb).copied(),
            series,
            clues: row.clues,
        });
    }
    hospitals.sort_by(|left, right| left.clues.cmp(&right.clues));
    let excluded = vec![
        ("of the armed forces, Pemex, universities and the private sector", others),
        ("with too little data", sparse),
    ];
    Ok(OccupancyData { hospitals, excluded })
}

/// Maps an institution name in the Red IRAG data (the national network that reported beds for
/// severe respiratory infections) to one of the three institutions in the exchange.
fn institution_of(institution: &str) -> Option<InstitutionCode> {
    parent_institution(match institution {
        "IMSS" => "IMS",
        "ISSSTE" => "IST",
        "IMSS-BIENESTAR" => "IMO",
        "SSA" | "SSA/CC" => "SSA",
        name => name,
    })
}

/// Reads the rows of a plain or gzipped file.
fn read_rows<T: DeserializeOwned>(data: &Path, name: &str) -> Result<Vec<T>, String> {
    let plain = data.join(name);
    let zipped = data.join(format!("{name}.gz"));
    let file = match (File::open(&zipped), File::open(&plain)) {
        (Ok(file), _) => Box::new(GzDecoder::new(file)) as Box<dyn io::Read>,
        (_, Ok(file)) => Box::new(file),
        (Err(error), _) => {
            return Err(format!(
                "{}: {error}. The replay needs {name} or {name}.gz, from {DATA_SOURCE}: pass their \
                 directory with --data",
                zipped.display()
            ));
        }
    };
    let mut reader = csv::ReaderBuilder::new().trim(csv::Trim::All).from_reader(file);
    let rows = reader.deserialize();
    rows.map(|row| row.map_err(|error| format!("{name}: {error}"))).collect()
}
