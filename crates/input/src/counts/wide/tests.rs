//! Tests of NHSN and Red IRAG tables.

use super::*;
use crate::counts::{facilities_needing_zone, match_wards, read_counts};
use api::v1::{AgeGroup, ServiceKind};
use proptest::prelude::*;

const HOSPITAL: &str = "OCIMS000894";
const NHSN: &str = "numBeds,numBedsOcc,numICUBeds,numICUBedsOcc";
const BY_AGE: &str = "numInPtBedsAdult,numInPtBedsOccAdult,numInPtBedsPed,numInPtBedsOccPed,\
                      numICUBedsAdult,numICUBedsOccAdult,numICUBedsPed,numICUBedsOccPed";

fn read_table(text: &str) -> Result<(Vec<ParsedWardCount>, String), String> {
    let mut warnings = Warnings::default();
    let counts = read_counts(text.as_bytes(), Clues::parse(HOSPITAL).ok(), &mut warnings);
    Ok((counts.map_err(|error| error.to_string())?, warnings.to_english_text()))
}

/// Formats counts as `code free/occupied`.
fn summary(counts: &[ParsedWardCount]) -> String {
    let describe = |count: &ParsedWardCount| {
        let beds = count.message.beds.expect("the count has numbers");
        let code = api::names::last_segment(&count.message.name);
        format!("{} {}/{}", code.trim_start_matches("bed-"), beds.free, beds.occupied)
    };
    counts.iter().map(describe).collect::<Vec<_>>().join(", ")
}

#[test]
fn each_bed_is_counted_in_one_kind() {
    let neonatal = format!("{NHSN},numNICUBeds,numNICUBedsOcc");
    let with_totals = format!("{NHSN},{BY_AGE}");
    let irag = "IRAG_GEN_Ocupadas,IRAG_GEN_Disponibles,IRAG_VENT_Ocupadas,IRAG_VENT_Total";
    let labels = "Camas con ventilador ocupadas,Camas con ventilador disponibles,\
                  Camas con ventilador en UCI ocupadas,Total de camas con ventilador en UCI";
    for (heading, row, expected) in [
        (NHSN, "60,40,10,7", "general 17/33, intensive 3/7"),
        (NHSN, "60,40,9999,9999", "general 20/40"),
        (NHSN, "60,40,10,12", "general 20/30, intensive 0/10"),
        (NHSN, "60,59,10,5", "general 0/50, intensive 1/9"),
        (NHSN, "60,66,10,9", "general 0/50, intensive 0/10"),
        (&neonatal, "60,40,10,7,3,1", "general 17/33, intensive 1/6, neonatal-intensive 2/1"),
        (
            BY_AGE,
            "50,35,10,5,8,6,2,1",
            "general-adult 13/29, intensive-adult 2/6, general-paediatric 4/4, \
             intensive-paediatric 1/1",
        ),
        (&with_totals, "64,40,10,7,50,35,10,5,8,6,2,1", "general 21/33, intensive 3/7"),
        (irag, "9,4,2,5", "general 4/9, intensive-ventilator 3/2"),
        (labels, "5,4,3,4", "general-ventilator 3/2, intensive-ventilator 1/3"),
        (labels, "1,1,3,4", "general-ventilator 1/1, intensive-ventilator 1/3"),
        ("IRAG_GEN_Ocupadas,IRAG_GEN_Disponibles,IRAG_GEN_Total", "9,4,11", "general 2/9"),
        ("Num In Pt Beds,num_in_pt_beds_occ", "12,9", "general 3/9"),
        ("servicio,numBeds,numBedsOcc", "Cirugía,12,9", "cirugia 3/9"),
    ] {
        let (counts, _) = read_table(&format!("{heading}\n{row}\n")).expect(row);
        assert_eq!(summary(&counts), expected, "{row}");
    }
}

#[test]
fn unsafe_tables_are_rejected_with_their_line() {
    for (text, expected) in [
        (format!("{NHSN}\n60,,10,7"), "line 2: numInPtBedsOcc: is missing"),
        (format!("{NHSN}\n60,40,,"), "line 2: numICUBeds: is missing"),
        (format!("{NHSN}\n60,40,61,7"), "line 2: numICUBeds has more beds"),
        (format!("{NHSN}\n60,5,10,7"), "line 2: numICUBeds has more beds or more occupied"),
        (format!("{NHSN}\n60,67,10,7"), "line 2: numInPtBedsOcc is 67 for 60 beds"),
        (format!("{NHSN}\n60,40,10,7\n60,41,10,7"), "line 3: line 2 has the same hospital"),
        (format!("orgid,{NHSN}\n1,60,40,10,7\n2,60,40,10,7"), "line 3: orgID: names a second"),
        (format!("clues,{NHSN}\n,60,40,10,7"), "line 2: clues:"),
        (format!("fecha,{NHSN}\n05/06/2020,60,40,10,7"), "2020-06-05"),
        (format!("fecha,{NHSN}\n,60,40,10,7"), "line 2: date:"),
        (format!("sala,{NHSN}\nA,60,40,10,7"), "line 2: service: names one ward"),
        (format!("CLUES,% de Ocupación\n{HOSPITAL},40"), "line 2: the table has only percentages"),
        ("servicio,total,% de ocupación\nicu,10,40".to_owned(), "no column `occupied`"),
    ] {
        let error = read_table(&text).expect_err(&text);
        assert!(error.contains(expected), "{text}: {error}");
    }
}

#[test]
fn latest_row_is_read_and_keeps_its_age() {
    let day = |text| LocalDate::parse(text).ok().map(TimeInput::Day);
    let rows = "7,3/2/2027,60,40,10,7\n7,2/27/2027,60,,,\n7,3/1/2027,60,10,10,1";
    let (counts, warnings) =
        read_table(&format!("orgid,collectionDate,{NHSN}\n{rows}")).expect("a valid table");
    assert_eq!(summary(&counts), "general 17/33, intensive 3/7");
    assert_eq!(counts[0].counted_at, day("2027-03-02"));
    assert_eq!(facilities_needing_zone(&counts).len(), 1);
    assert!(warnings.contains("skipped: 2") && warnings.contains("read as 00:00"), "{warnings}");
    for (heading, cells, expected) in [
        ("weekEndingDate", "2027-03-06", day("2027-03-03")),
        ("Fecha,Hora de corte", "13/01/2027,7 hrs", time::parse_time("2027-01-13 7:00").ok()),
        ("Fecha", "2027-01-13 7:00", time::parse_time("2027-01-13 7:00").ok()),
    ] {
        let (counts, _) = read_table(&format!("{heading},{NHSN}\n{cells},9,4,0,0")).expect(cells);
        assert_eq!(counts[0].counted_at, expected, "{cells}");
    }
}

#[test]
fn kinds_go_to_the_only_ward_that_fits() {
    use AgeGroup::{Adult, Paediatric, Unspecified};
    use BedArea::{General, Intensive};
    let assign = |text: &str, wards: &[(&str, BedArea, AgeGroup)]| {
        let ward = |(code, area, age): &(&str, BedArea, AgeGroup)| {
            let bed = BedType { area: (*area).into(), age_group: (*age).into(), ..<_>::default() };
            let kind = Some(ServiceKind { kind: Some(Kind::Bed(bed)) });
            (format!("facilities/{HOSPITAL}/services/{code}"), Capacity { kind, ..<_>::default() })
        };
        let mut warnings = Warnings::default();
        let counts = read_table(text).expect(text).0;
        let wards = wards.iter().map(ward).collect();
        let counts = match_wards(counts, &wards, &mut warnings).ok()?;
        Some((summary(&counts), warnings.texts().len()))
    };
    let by_age = format!("{BY_AGE}\n50,35,10,5,8,6,0,0");
    let all = format!("{NHSN}\n60,40,10,7");
    let ward = ("piso", General, Unspecified);
    let icu = ("uti", Intensive, Adult);
    let divided = [("a", General, Adult), ("b", General, Paediatric), icu];
    assert_eq!(assign(&by_age, &[ward, icu]), Some(("piso 18/34, uti 2/6".into(), 0)));
    assert_eq!(assign(&by_age, &divided), Some(("a 13/29, uti 2/6, b 5/5".into(), 0)));
    assert_eq!(assign(&all, &[ward]), Some(("piso 17/33".into(), 1)));
    assert_eq!(assign(&all, &divided), Some(("uti 3/7".into(), 1)));
    assert_eq!(assign(&all, &[]), None);
}

proptest! {
    #[test]
    fn kinds_add_up_to_the_inpatient_beds(
        [general, icu, neonatal] in [0..40_u32, 0..9, 0..4],
        [in_general, in_icu, in_neonatal] in [0..42_u32, 0..9, 0..4],
    ) {
        let total = general + icu + neonatal;
        let occupied = in_general + in_icu + in_neonatal;
        let text = format!(
            "{NHSN},numNICUBeds,numNICUBedsOcc\n{total},{occupied},{},{},{neonatal},{in_neonatal}",
            icu + neonatal,
            in_icu + in_neonatal,
        );
        let is_plain = in_general <= general && in_icu <= icu && in_neonatal <= neonatal;
        let Ok((counts, _)) = read_table(&text) else {
            prop_assert!(!is_plain);
            return Ok(());
        };
        let beds = || counts.iter().filter_map(|count| count.message.beds);
        prop_assert_eq!(beds().map(|beds| beds.free + beds.occupied).sum::<u32>(), total);
        prop_assert_eq!(beds().map(|beds| beds.free).sum::<u32>(), total.saturating_sub(occupied));
    }
}

#[test]
#[ignore = "suite: published-data"]
fn published_nhsn_example_gives_the_difference() {
    let folder = std::env::var_os("TEST_SHARED_DATA").expect("TEST_SHARED_DATA is set");
    let file = std::path::Path::new(&folder).join("exchange/nhsn-style-beds.csv");
    let text = std::fs::read_to_string(file).expect("the example is readable");
    let (counts, _) = read_table(&text).expect("a valid table");
    assert_eq!(summary(&counts), "general 20/85, intensive 2/14, neonatal-intensive 3/1");
    assert_eq!(counts[0].counted_at, LocalDate::parse("2020-06-01").ok().map(TimeInput::Day));
}
