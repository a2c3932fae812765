//! Tests of the catalogue's and the pharmacies' tables.

use super::{read_catalogue, read_stock};
use crate::table::Warnings;
use api::v1::{Alias, Facility};
use calendar::rfc3339;

/// Reads a table, in which `@` stands for a key, on 10 March 2027. Returns that key's packs and the
/// warnings, or the error.
fn stock(text: &str) -> Result<(u32, String), String> {
    let pharmacy = Facility {
        name: "facilities/OCIMB000905".into(),
        aliases: vec![Alias { clues: "OCSSA000905".into(), since_time: None }],
        ..Default::default()
    };
    let now = rfc3339::parse("2027-03-10T18:00:00Z").expect("a valid time");
    let text = text.replace('@', "010.000.9001.00");
    let mut warnings = Warnings::default();
    let counts = read_stock(text.as_bytes(), &pharmacy, now, &mut warnings)
        .map_err(|error| error.texts().en)?;
    assert_eq!(counts.len(), 1);
    Ok((counts[0].packs, warnings.to_english_text()))
}

#[test]
fn only_own_usable_lots_are_added_up() {
    for (text, expected, warning) in [
        ("Clave;Lote;Existencia\n@;A;1,200\n10000900100;B;5.00", 1_205, "Lote"),
        ("clave,packs,caducidad\n@,1,2026-03-10\n@,2,2028-01-01", 2, "before 2027-03-19: 1"),
        ("clave,packs,Fecha de vencimiento del lote\n@,1,2026-03-10", 0, "expire"),
        ("clave,packs,caducidad\n@,1,01/06/2027\n@,2,31/01/2027", 1, "expire"),
        ("clave,packs,caducidad\n@,1,", 1, "without an expiry date"),
        ("clave,packs,estatus\n@,1,En cuarentena\n@,2,Disponible", 2, "their status"),
        ("clave,packs,estatus\n@,1,X", 1, "unknown status"),
        ("CLUES destino,clave,packs\nOCIMB000905,@,1\nOCIMS000894,x,x", 1, "other facilities"),
        ("unidad,clave,packs\nOCSSA000905,@,1\nOCIMS000894,@,2", 1, "other facilities"),
        ("hospital,clave,packs\nNorte,@,1\n,@,2", 3, "another name"),
        ("unidad,clave,piezas\nEnvase,@,1\nCaja,@,2", 3, "whole packs"),
    ] {
        let (packs, warnings) = stock(text).expect(text);
        assert_eq!(packs, expected, "{text}");
        assert!(warnings.contains(warning), "{text}: {warnings}");
    }
}

#[test]
fn lot_must_outlast_the_report_and_a_reservation() {
    let packs = |date| stock(&format!("clave,packs,caducidad\n@,1,{date}")).expect(date).0;
    for date in ["2027-03-19", "03/2027", "2027-03", "MAR-27", "mayo de 2027", "01/02/2028"] {
        assert_eq!(packs(date), 1, "{date}");
    }
    for date in ["2027-03-18", "02/2027", "feb 27", "12/26", "01/02/2027"] {
        assert_eq!(packs(date), 0, "{date}");
    }
}

#[test]
fn invalid_or_ambiguous_stock_is_rejected() {
    for (text, expected) in [
        ("clave,packs\n104,1", "twelve digits"),
        ("clave,packs\n@,-3", "whole number"),
        ("clave,packs\n@,", "whole number"),
        ("clave,packs,caducidad\n@,1,pronto", "caducidad:"),
        ("clave,packs,caducidad\n@,1,01/06/2027", "ambiguous"),
        ("clave,existencia,cantidad\n@,1,30", "could both be packs"),
        ("clave,packs,unidad\n@,30,Tabletas", "tablets"),
        ("clues,clave,packs\nOCIMS000894,@,1", "no row of OCIMB000905"),
        ("clues,clave,packs\nOCIMB000905,@,1\n,@,2", "line 3: clues"),
        ("unidad,clave,packs\nNorte,@,1\nSur,@,2", "several facilities"),
    ] {
        let error = stock(text).expect_err(text);
        assert!(error.contains(expected), "{text}: {error}");
    }
}

#[test]
fn catalogue_joins_the_name_and_reads_roman_groups() {
    let text = "CLAVE,Nombre genérico,Descripción,Fracción\n040.000.9002.00,Muestra,10 mg,II\n";
    let all = read_catalogue(text.as_bytes(), &mut Warnings::default()).expect("a valid table");
    assert_eq!((&all[0].description[..], all[0].group), ("Muestra 10 mg", 2));
}

#[test]
fn therapeutic_group_does_not_lift_a_control() {
    let mut warnings = Warnings::default();
    let mut group = |headings: &str, cells: &str| {
        let text = format!("clave,nombre,{headings}\n040.000.9002.00,Muestra,{cells}\n");
        read_catalogue(text.as_bytes(), &mut warnings).ok().map(|all| all[0].group)
    };
    assert_eq!(group("Grupo", "4"), None);
    assert_eq!(group("Grupo,Fracción", "4,2"), Some(2));
    assert_eq!(group("Grupo", "II"), Some(2));
    assert!(warnings.to_english_text().contains("article 226"));
}
