//! Tests of importing whole catalogue files, valid and invalid.

use super::catalogue::{Catalogue, Diagnostic, DiagnosticKind};
use super::columns::Column;
use super::diagnostic::{Problem, RowRejection, SkipReason, Warning};
use crate::table::{RowError, TableError};
use errors::Explain;
use ledger::model::{Level, Moment, TextError};
use proptest::prelude::*;
use std::fmt::Write;
use std::path::PathBuf;
use synthetic::{Establishment, SyntheticCountry};

const ALIASES_VALID_SINCE: Moment = Moment::from_seconds(1_790_000_000);

const HEADING: &str = "clues_imb,clues_ssa_y_sme,clave_de_la_entidad,clave_del_municipio,\
    nombre_de_la_unidad,estatus_de_operacion,nivel_atencion,nombre_de_tipologia,latitud,longitud,\
    camas_min,camas_max";

/// Builds a valid row with some columns replaced.
fn row(changes: &[(usize, &str)]) -> String {
    let mut fields = [
        "OCIMB000123",
        "OCSSA000120",
        "20",
        "067",
        "Centro de Salud",
        "EN OPERACION",
        "PRIMER NIVEL",
        "URBANO DE 01 NÚCLEOS BÁSICOS",
        "17.061234",
        "-96.725678",
        "",
        "",
    ];
    for (index, value) in changes {
        fields[*index] = value;
    }
    fields.join(",")
}

fn read(rows: &[String]) -> Catalogue {
    let text = format!("{HEADING}\n{}\n", rows.join("\n"));
    Catalogue::read(text.as_bytes(), ALIASES_VALID_SINCE).expect("valid heading")
}

fn diagnostic_kinds(catalogue: &Catalogue) -> Vec<DiagnosticKind> {
    catalogue.diagnostics.iter().map(|diagnostic| diagnostic.kind.clone()).collect()
}

#[test]
fn line_numbers_match_spreadsheet_rows() {
    let rows = [row(&[]), String::new(), row(&[(0, "wrong")]), row(&[(0, "OCIMB0001")])];
    for end in ["\n", "\r\n"] {
        let text = [HEADING.to_owned()]
            .iter()
            .chain(&rows)
            .fold(String::new(), |text, line| text + line + end);
        let catalogue =
            Catalogue::read(text.as_bytes(), ALIASES_VALID_SINCE).expect("valid heading");
        let lines: Vec<u64> =
            catalogue.diagnostics.iter().map(|diagnostic| diagnostic.line).collect();
        assert_eq!(catalogue.facilities[0].0, 2, "{end:?}");
        assert_eq!(lines[lines.len() - 2..], [4, 5], "{end:?}");
    }
    // A field may contain a line break.
    let text = format!("{HEADING}\r\n{}\r\nwrong\r\n", row(&[(4, "\"Centro\r\nde Salud\"")]));
    let catalogue = Catalogue::read(text.as_bytes(), ALIASES_VALID_SINCE).expect("valid heading");
    assert_eq!(catalogue.diagnostics.last().map(|diagnostic| diagnostic.line), Some(3));
    assert_eq!(&*catalogue.facilities[0].1.profile.name, "Centro de Salud");
}

#[test]
fn unclosed_quote_reports_every_lost_row() {
    let codes = ["OCIMB000011", "OCIMB000022", "OCIMB000033", "OCIMB000044"];
    let mut rows = codes.map(|code| row(&[(0, code)]));
    rows[1] = row(&[(0, codes[1]), (4, "\"El Centro 9")]);
    let catalogue = read(&rows);
    assert_eq!((catalogue.row_count, catalogue.accepted_count()), (4, 1));
    let lost = |diagnostic: &&Diagnostic| matches!(&diagnostic.kind, DiagnosticKind::Rejected(_));
    let lost: Vec<_> = catalogue.diagnostics.iter().filter(lost).collect();
    assert_eq!(
        lost.iter().map(|diagnostic| diagnostic.clues.as_str()).collect::<Vec<_>>(),
        codes[1..]
    );
    let problem = Problem::MalformedLine(RowError::UnclosedQuote { line: 3 });
    assert_eq!(lost[2].kind, DiagnosticKind::Rejected(RowRejection { column: None, problem }));
    assert_eq!(lost[2].line, 5);
}

#[test]
fn valid_row_becomes_a_facility() {
    let catalogue = read(&[row(&[(0, "BCIMB000010"), (1, "BCSSA000015"), (2, "02")])]);
    assert_eq!(diagnostic_kinds(&catalogue), [DiagnosticKind::Warned(Warning::PositionFar)]);
    let (line, facility) = &catalogue.facilities[0];
    assert_eq!(*line, 2);
    assert_eq!(facility.clues.as_str(), "BCIMB000010");
    assert_eq!(facility.aliases[0].clues.as_str(), "BCSSA000015");
    assert_eq!(facility.aliases[0].since, ALIASES_VALID_SINCE);
    assert_eq!(facility.profile.level, Level::First);
    assert_eq!(facility.profile.municipality, 2_067);
    assert_eq!(&*facility.profile.zone, "America/Tijuana");
    assert_eq!(facility.services[0].code.as_str(), "general-practice");
}

#[test]
fn row_problems_give_expected_diagnostics() {
    #[track_caller]
    fn assert_row_diagnostic(changes: &[(usize, &str)], expected: DiagnosticKind) {
        let clean = [(1, "")];
        let all: Vec<_> = clean.iter().chain(changes).copied().collect();
        let actual = diagnostic_kinds(&read(&[row(&all)]));
        assert_eq!(actual, [expected], "{changes:?}");
    }
    let rejected =
        |column, problem| DiagnosticKind::Rejected(RowRejection::in_column(column, problem));
    let not_care =
        |what: &str| DiagnosticKind::Skipped(SkipReason::NotCareFacility { what: what.to_owned() });
    let text = |text: &str| text.to_owned();

    assert_row_diagnostic(
        &[(0, "OCIMB000122")],
        DiagnosticKind::Warned(Warning::CheckDigit { expected: 3 }),
    );
    let former = Warning::FormerCheckDigit { code: text("OCSSA000120") };
    assert_row_diagnostic(&[(1, "OCSSA000120")], DiagnosticKind::Warned(former));
    assert_row_diagnostic(
        &[(1, "s/d")],
        DiagnosticKind::Warned(Warning::FormerMalformed { text: text("s/d") }),
    );
    assert_row_diagnostic(&[(2, "21"), (3, "019")], DiagnosticKind::Warned(Warning::StateDiffers));
    assert_row_diagnostic(&[(3, "")], DiagnosticKind::Warned(Warning::MunicipalityMissing));
    assert_row_diagnostic(
        &[(6, "CUARTO")],
        DiagnosticKind::Warned(Warning::LevelUnknown { text: text("CUARTO") }),
    );
    assert_row_diagnostic(
        &[(5, "QUIÉN SABE")],
        DiagnosticKind::Warned(Warning::StatusUnknown { text: text("QUIÉN SABE") }),
    );
    assert_row_diagnostic(
        &[(8, "-96.7"), (9, "17.06")],
        DiagnosticKind::Warned(Warning::PositionSwapped),
    );
    assert_row_diagnostic(&[(9, "96.7")], DiagnosticKind::Warned(Warning::PositionSign));
    let guessed = Warning::PositionMissing { town: "Oaxaca" };
    assert_row_diagnostic(&[(8, ""), (9, "")], DiagnosticKind::Warned(guessed));
    let beds = Warning::BedsUnreadable { text: text("muchas") };
    assert_row_diagnostic(&[(7, "HOSPITAL GENERAL"), (11, "muchas")], DiagnosticKind::Warned(beds));

    assert_row_diagnostic(
        &[(5, "FUERA DE OPERACIÓN")],
        DiagnosticKind::Skipped(SkipReason::OutOfOperation),
    );
    assert_row_diagnostic(
        &[(5, "PENDIENTE DE ENTRAR EN OPERACION")],
        DiagnosticKind::Skipped(SkipReason::NotYetOpen),
    );
    assert_row_diagnostic(
        &[(5, "EN PROCESO DE CONSTRUCCION")],
        DiagnosticKind::Skipped(SkipReason::NotYetOpen),
    );
    assert_row_diagnostic(&[(7, "OFICINAS ADMINISTRATIVAS")], not_care("OFICINAS ADMINISTRATIVAS"));
    assert_row_diagnostic(&[(4, "JUZGADO CÍVICO 3")], not_care("JUZGADO CÍVICO 3"));
    assert_row_diagnostic(&[(4, "Fiscalía Regional")], not_care("Fiscalía Regional"));

    assert_row_diagnostic(&[(0, "")], rejected(Column::Clues, Problem::MissingValue));
    let short = ledger::model::CluesError::Length { bytes: 10 };
    assert_row_diagnostic(
        &[(0, "OCIMB00012")],
        rejected(Column::CluesCurrent, Problem::BadClues(short)),
    );
    let state = Problem::UnknownState { text: text("33") };
    assert_row_diagnostic(&[(2, "33")], rejected(Column::State, state));
    let municipality = Problem::NotANumber { text: text("0") };
    assert_row_diagnostic(&[(3, "0")], rejected(Column::Municipality, municipality));
    let other = Problem::OtherState { text: text("21067"), state: 20 };
    assert_row_diagnostic(&[(3, "21067")], rejected(Column::Municipality, other));
    assert_row_diagnostic(
        &[(2, "20.0"), (3, "20067"), (0, "OCIMB000122")],
        DiagnosticKind::Warned(Warning::CheckDigit { expected: 3 }),
    );
    assert_row_diagnostic(&[(4, "")], rejected(Column::Name, Problem::MissingValue));
    let latitude = Problem::NotANumber { text: text("norte") };
    assert_row_diagnostic(&[(8, "norte")], rejected(Column::Latitude, latitude));
    assert_row_diagnostic(
        &[(8, "40.41"), (9, "-3.70")],
        rejected(Column::Latitude, Problem::OutsideMexico),
    );
    let long = "x".repeat(201);
    let problem = Problem::BadText(TextError::TooLong { bytes: 201, bytes_max: 200 });
    assert_row_diagnostic(&[(4, &long)], rejected(Column::Name, problem));
    assert_row_diagnostic(
        &[(4, "a,b")],
        DiagnosticKind::Rejected(RowRejection {
            column: None,
            problem: Problem::MalformedLine(RowError::WrongFieldCount { expected: 12, found: 13 }),
        }),
    );
}

#[test]
fn imported_beds_are_proposed_not_confirmed() {
    #[track_caller]
    fn assert_proposed_beds([min, max]: [&str; 2], expected: Option<u32>) {
        let changes = [(7, "HOSPITAL GENERAL"), (10, min), (11, max)];
        let catalogue = read(&[row(&changes)]);
        let service = &catalogue.facilities[0].1.services[0];
        assert_eq!((service.code.as_str(), service.beds), ("bed-general", expected));
        assert!(!service.confirmed);
    }
    assert_proposed_beds(["100", "149"], Some(149));
    assert_proposed_beds(["150", ""], Some(150));
    assert_proposed_beds(["150.0", ""], Some(150));
    assert_proposed_beds(["", ""], None);
    assert_proposed_beds(["0", "0"], None);
    assert_proposed_beds(["20000", ""], None);
}

#[test]
fn duplicate_codes_are_resolved() {
    let rows = [
        row(&[(1, "OCSSA000121")]),
        row(&[(1, "")]),
        row(&[(0, "OCIMB000135"), (1, "OCSSA000121")]),
        row(&[(0, "OCIMB000140"), (1, "OCIMB000135")]),
    ];
    let catalogue = read(&rows);
    assert_eq!((catalogue.row_count, catalogue.accepted_count()), (4, 3));
    let twice =
        catalogue.diagnostics.iter().find(|diagnostic| diagnostic.line == 3).expect("remarked");
    let problem = Problem::Duplicate { line: 2 };
    assert_eq!(twice.kind, DiagnosticKind::Rejected(RowRejection { column: None, problem }));
    let taken = |line: u64| {
        catalogue.diagnostics.iter().find_map(|diagnostic| match &diagnostic.kind {
            DiagnosticKind::Warned(Warning::FormerCodeInUse { line: owner, .. })
                if diagnostic.line == line =>
            {
                Some(*owner)
            }
            _ => None,
        })
    };
    assert_eq!((taken(4), taken(5)), (Some(2), Some(4)));
    assert!(catalogue.facilities[1].1.aliases.is_empty());
}

#[test]
fn encodings_and_delimiters_are_detected() {
    #[track_caller]
    fn assert_facility_name(bytes: &[u8], expected: &str) {
        let catalogue = Catalogue::read(bytes, ALIASES_VALID_SINCE).expect("readable");
        assert_eq!(&*catalogue.facilities[0].1.profile.name, expected);
        assert_eq!(
            (catalogue.row_count, catalogue.accepted_count()),
            (1, 1),
            "{:?}",
            catalogue.diagnostics
        );
    }
    let utf8 = "\u{feff}CLUES,UNIDAD,LATITUD,LONGITUD\r\n\
        ocims000124,\"Clínica \"\"La Ñ\"\", anexo\",\"17,06\",\"-96,72\"\r\n\r\n";
    assert_facility_name(utf8.as_bytes(), "Clínica \"La Ñ\", anexo");
    let latin = b"CLUES;NOMBRE DE LA UNIDAD;CLAVE DE LA ENTIDAD\nOCIMS000124;Cl\xednica;20\n";
    assert_facility_name(latin, "Clínica");
    assert_facility_name(b"cve_mun\tnombre comercial\tclues\n067\tUno\tOCIMS000124", "Uno");
    // `cupo facility list -o csv` escapes a name that looks like a formula.
    let listed = b"clues,display_name,service_count\nOCIMS000124,'=1+1,1\nOCIMS000136,HGZ 2,1\n";
    let listed = Catalogue::read(listed, ALIASES_VALID_SINCE).expect("readable").facilities;
    assert_eq!(&*listed[0].1.profile.name, "=1+1");
    assert!(listed[1].1.services.is_empty(), "the list does not name its services");
}

#[test]
fn unread_columns_warn_and_formula_errors_keep_row() {
    let text = format!("{HEADING},telefono,camas_totales\n{},#N/A,12\n", row(&[]));
    let catalogue =
        Catalogue::read(text.as_bytes(), ALIASES_VALID_SINCE).expect("a valid catalogue");
    assert_eq!(catalogue.accepted_count(), 1);
    assert!(catalogue.warnings.to_english_text().contains(r#""camas_totales""#), "{catalogue:?}");
}

#[test]
fn non_catalogue_files_are_rejected() {
    let none = Catalogue::read(b"nombre,edad\nAna,3\n", ALIASES_VALID_SINCE);
    assert!(matches!(none, Err(TableError::ColumnMissing { column: "CLUES", .. })), "{none:?}");
    let none = Catalogue::read(b"clues,latitud\n", ALIASES_VALID_SINCE);
    let name = "NOMBRE DE LA UNIDAD";
    assert!(matches!(none, Err(TableError::ColumnMissing { column, .. }) if column == name));
    assert!(matches!(Catalogue::read(b"", ALIASES_VALID_SINCE), Err(TableError::Empty)));
    let error = Catalogue::read(&[0x1f, 0x8b, 0], ALIASES_VALID_SINCE).expect_err("compressed");
    let hint = error.explain().hint;
    assert!(hint.es.contains("zcat ARCHIVO"), "{hint:?}");
}

proptest! {
    #[test]
    #[ignore = "suite: stress"]
    fn arbitrary_files_never_panic(bytes in proptest::collection::vec(any::<u8>(), 0..400)) {
        let _ = Catalogue::read(&bytes, ALIASES_VALID_SINCE);
        let mut rows = HEADING.as_bytes().to_vec();
        rows.push(b'\n');
        rows.extend(bytes);
        let _ = Catalogue::read(&rows, ALIASES_VALID_SINCE);
    }

    #[test]
    fn arbitrary_rows_never_panic(fields in proptest::collection::vec("[-0-9.,A-ZÑ ]{0,12}", 12)) {
        let quoted: Vec<String> = fields.iter().map(|field| format!("\"{field}\"")).collect();
        let catalogue = read(&[quoted.join(",")]);
        prop_assert!(catalogue.row_count <= 1);
    }
}

/// Renders the synthetic country in the format of the IMSS-Bienestar list.
fn render_catalogue(country: SyntheticCountry) -> String {
    let mut text = format!("{HEADING}\n");
    for Establishment { record, .. } in country.establishments() {
        let profile = &record.profile;
        let former = record.aliases.first().map(|alias| alias.clues.to_string());
        let north = profile.position.latitude_e6;
        let east = profile.position.longitude_e6;
        let beds: u32 = record.services.iter().filter_map(|service| service.beds).sum();
        let level = ["NO APLICA", "PRIMER NIVEL", "SEGUNDO NIVEL", "TERCER NIVEL"];
        let typology = if beds > 0 { "HOSPITAL GENERAL" } else { "RURAL DE 01 NÚCLEO BÁSICO" };
        writeln!(
            text,
            "{},{},{:02},{:03},\"{}\",EN OPERACION,{},{typology},{}.{:06},-{}.{:06},,{}",
            record.clues,
            former.unwrap_or_default(),
            profile.municipality / 1_000,
            profile.municipality % 1_000,
            &*profile.name,
            level[profile.level as usize],
            north / 1_000_000,
            north % 1_000_000,
            -east / 1_000_000,
            -east % 1_000_000,
            if beds > 0 { beds.to_string() } else { String::new() },
        )
        .expect("writing to a string cannot fail");
    }
    text
}

#[test]
fn synthetic_country_round_trips() {
    let country = SyntheticCountry { seed: 7, facilities: 3_000 };
    let catalogue =
        Catalogue::read(render_catalogue(country).as_bytes(), ALIASES_VALID_SINCE).expect("good");
    assert_eq!(catalogue.diagnostics, []);
    assert_eq!(catalogue.accepted_count(), 3_000);
    for ((_, read), generated) in catalogue.facilities.iter().zip(country.establishments()) {
        assert_eq!(
            (read.clues, &read.profile),
            (generated.record.clues, &generated.record.profile)
        );
        let codes = |facility: &ledger::operations::PutFacility| -> Vec<_> {
            facility.aliases.iter().map(|alias| alias.clues).collect()
        };
        assert_eq!(codes(read), codes(&generated.record));
    }
}

/// Ignored by default, because the repository does not contain the published IMSS-Bienestar list.
#[test]
#[ignore = "suite: published-data"]
fn published_list_is_imported() {
    let folder = std::env::var_os("TEST_SHARED_DATA")
        .expect("TEST_SHARED_DATA must point to the data directory");
    let file = PathBuf::from(folder).join("clues_imss_bienestar.csv.gz");
    let unpacked = std::process::Command::new("zcat").arg(&file).output().expect("zcat");
    let catalogue = Catalogue::read(&unpacked.stdout, ALIASES_VALID_SINCE).expect("good");
    let count = |wanted: fn(&DiagnosticKind) -> bool| {
        catalogue.diagnostics.iter().filter(|diagnostic| wanted(&diagnostic.kind)).count()
    };
    assert_eq!(catalogue.row_count, 10_573);
    assert_eq!(count(|f| matches!(f, DiagnosticKind::Rejected(_))), 0);
    assert_eq!(count(|f| matches!(f, DiagnosticKind::Skipped(SkipReason::OutOfOperation))), 200);
    assert_eq!(count(|f| matches!(f, DiagnosticKind::Skipped(SkipReason::NotYetOpen))), 7);
    assert_eq!(count(|f| matches!(f, DiagnosticKind::Warned(Warning::CheckDigit { .. }))), 0);
    assert_eq!(count(|f| matches!(f, DiagnosticKind::Warned(Warning::PositionFar))), 0);
    let beds = |(_, f): &&(u64, ledger::operations::PutFacility)| {
        f.services.iter().any(|service| service.beds.is_some())
    };
    assert!(catalogue.facilities.iter().filter(beds).count() > 300);
    assert!(catalogue.accepted_count() > 10_300, "{}", catalogue.accepted_count());
}

#[test]
fn address_is_read_whole_or_from_parts() {
    let address = |heading: &str, cells: &str| {
        let text = format!("{HEADING},{heading}\n{},{cells}\n", row(&[]));
        let read = Catalogue::read(text.as_bytes(), ALIASES_VALID_SINCE).expect("valid heading");
        read.facilities[0].1.profile.address.as_ref().map(ToString::to_string)
    };
    let parts = "TIPO DE VIALIDAD,VIALIDAD,NUMERO EXTERIOR,ASENTAMIENTO,CODIGO POSTAL,MUNICIPIO";
    let whole = address(parts, "CALLE,DEL  EJEMPLO,12,NINGUNO,68000,OAXACA");
    assert_eq!(whole.as_deref(), Some("CALLE DEL EJEMPLO 12, 68000 OAXACA"));
    assert_eq!(address(parts, ",,,CENTRO,68000,OAXACA"), None);
    assert_eq!(address("domicilio", "Ejemplo 1").as_deref(), Some("Ejemplo 1"));
    assert_eq!(address("domicilio", &"x".repeat(301)), None);
}

#[test]
fn line_break_separates_capabilities() {
    let diagnostics = |cell: &str| {
        let text = format!("{HEADING},capacidades\n{},\"{cell}\"\n", row(&[]));
        diagnostic_kinds(&Catalogue::read(text.as_bytes(), ALIASES_VALID_SINCE).expect("a table"))
    };
    assert_eq!(diagnostics("tomografía\r\nhemodinamia"), diagnostics("tomografía; hemodinamia"));
    assert_ne!(diagnostics("tomografía\nhemodinamia"), diagnostics("tomografía hemodinamia"));
}

#[test]
fn state_filter_ignores_invalid_rows_of_other_states_only() {
    let states = ["OC", "JC"].map(String::from);
    // Each case has a row, the number of rows left out, and whether the row is rejected.
    for (second, excluded, is_rejected) in [
        (row(&[(0, "PLIMB000123"), (2, "21")]), 1, false),
        (row(&[(0, "plimb000123"), (4, "")]), 1, false),
        (row(&[(0, "PLIMB1"), (2, "")]), 1, false),
        (row(&[(0, ""), (2, "21")]), 1, false),
        (row(&[(0, "PLIMB000123"), (11, "1,2,3")]), 1, false),
        (row(&[(0, "OCIMB000135"), (4, "")]), 0, true),
        (row(&[(0, "PLIMB1")]), 0, true),
        (row(&[(0, "Ñ"), (2, "")]), 0, true),
    ] {
        let text = format!("{HEADING}\n{}\n{second}\n", row(&[]));
        let catalogue = Catalogue::read_states(text.as_bytes(), ALIASES_VALID_SINCE, &states)
            .expect("valid heading");
        assert_eq!(catalogue.accepted_count(), 1, "{second}");
        assert_eq!(catalogue.states.excluded_count, excluded, "{second}");
        assert_eq!(catalogue.has_rejections(), is_rejected, "{second}");
        assert_eq!(catalogue.states.unmatched(), ["JC"]);
    }
}

#[test]
fn state_filter_applies_to_a_service_sheet() {
    let sheet = b"CLUES,Facility name,Bed type,Beds\nPLIMB000123,Other,hammock,4\n\
        OCIMB000123,Hospital,general,40\nOCIMB000123,,intensive,6\n";
    let catalogue = Catalogue::read_states(sheet, ALIASES_VALID_SINCE, &["OC".to_owned()])
        .expect("valid heading");
    assert!(!catalogue.has_rejections(), "{:?}", catalogue.diagnostics);
    assert_eq!(catalogue.states.excluded_count, 1);
    assert_eq!(catalogue.facilities[0].1.services.len(), 2);
}
