//! Tests of parsing a care need from free text.

use super::*;
use api::v1::Specialty;

fn parse(text: &str) -> ParsedNeed {
    ParsedNeed::parse(text).expect(text)
}

#[test]
fn parses_free_text_needs() {
    let bed = |area: BedArea, age: AgeGroup, isolation, ventilator| {
        Kind::Bed(BedNeed { area: area.into(), age_group: age.into(), isolation, ventilator })
    };
    let slot = |of: Specialty| SlotNeed { specialty: of.into(), ..SlotNeed::default() };
    let any = AgeGroup::Unspecified;
    let adult = AgeGroup::Adult;
    let child = AgeGroup::Paediatric;
    let icu = BedArea::Intensive;
    let none = Triage::Unspecified;
    for (text, kind, triage) in [
        ("UCI adulto con ventilador, rojo", bed(icu, adult, false, true), Triage::Red),
        ("naranja: niña, terapia intensiva", bed(icu, child, false, false), Triage::Orange),
        ("ICU bed without ventilator", bed(icu, any, false, false), none),
        ("UCI neonatal", bed(BedArea::NeonatalIntensive, any, false, false), none),
        ("UCI recién nacido rojo", bed(BedArea::NeonatalIntensive, any, false, false), Triage::Red),
        ("cama con aislamiento", bed(BedArea::General, any, true, false), none),
        ("UCI mujer 70 años infarto rojo", bed(icu, adult, false, false), Triage::Red),
        ("UCI 8a paro cardiaco", bed(icu, child, false, false), none),
        ("UCI adulto 16 años trauma", bed(icu, adult, false, false), none),
        ("parto 16 años", bed(BedArea::Labour, any, false, false), none),
        ("cama pediatría", bed(BedArea::General, child, false, false), none),
        ("cama fiebre amarilla", bed(BedArea::General, any, false, false), none),
        ("cama motivo: esputo verde", bed(BedArea::General, any, false, false), none),
        ("cardiologia verde", Kind::Outpatient(slot(Specialty::Cardiology)), Triage::Green),
        ("cardiología niño", Kind::Outpatient(slot(Specialty::PaediatricCardiology)), none),
        ("cita de medicina general", Kind::Outpatient(slot(Specialty::GeneralPractice)), none),
        ("teleconsulta urología", Kind::Teleconsultation(slot(Specialty::Urology)), none),
    ] {
        let typed = parse(text);
        let need = typed.to_need().expect(text);
        assert_eq!((need.kind, typed.triage), (Some(kind), triage.into()), "{text}");
    }
}

#[test]
fn reads_age_sex_and_reason() {
    let female = Sex::Female;
    let male = Sex::Male;
    let none = Sex::Unspecified;
    for (text, age, sex, reason) in [
        ("UCI mujer 70 años infarto rojo", Some(70), female, "infarto"),
        ("urgencias masculino de 45a con dolor de pecho", Some(45), male, "dolor de pecho"),
        ("ICU 70-year-old woman, heart attack", Some(70), female, "heart attack"),
        ("cama 8 meses neumonía", Some(0), none, "8 meses neumonía"),
        ("cama fiebre de 3 días sin vómito", None, none, "fiebre de 3 días sin vómito"),
        ("labor embarazo 8 meses", None, none, "embarazo 8 meses"),
        ("cama apendicitis, motivo: íleo, 2 días", None, none, "apendicitis íleo, 2 días"),
        ("uci niña 8 meses convulsiones", Some(0), female, "8 meses convulsiones"),
        ("uci niño", None, none, ""),
        ("urgencias recién nacida", Some(0), female, "recién nacida"),
        ("UCI infrato", None, none, "infrato"),
    ] {
        let expected = CaseSummary { age_years: age, sex: sex.into(), reason: reason.into() };
        assert_eq!(parse(text).summary, expected, "{text}");
    }
}

#[test]
fn misspelt_words_are_corrected_and_reported() {
    for (text, meant, corrected) in [
        ("uci ventilaodr", "uci ventilador", "ventilador"),
        ("uic rojo", "uci rojo", "uci"),
        ("cardiolgia", "cardiología", "cardiología"),
        ("cama aislamineto", "cama aislamiento", "aislamiento"),
    ] {
        let typed = parse(text);
        assert_eq!(typed.to_need(), parse(meant).to_need(), "{text}");
        assert_eq!(typed.corrections[0].1, corrected);
    }
}

#[test]
fn unknown_or_contradictory_word_is_rejected() {
    let long = "cama ".repeat(25);
    for (text, expected) in [
        ("", "indica un tipo de cama"),
        ("rojo", "indica un tipo de cama"),
        ("dolor abdominal", "indica un tipo de cama"),
        ("uci Juan Pérez", "«Juan Pérez»"),
        ("uci 患者", "«患者»"),
        ("uci urgente", "con su color"),
        ("uci rjo", "«rjo» se parece a rojo"),
        ("uci rojo verde", "un solo color"),
        ("uci niño 70 años", "menores de 18"),
        ("cama pediatría 40 años", "menores de 18"),
        ("cama adulto 11 años rojo", "desde los 12 años"),
        ("uci 7 años 70 años", "una edad"),
        ("labor hombre", "corrige el sexo"),
        ("uci 700 años", "130"),
        ("uci no rojo", "«no»"),
        ("cardiología rojo", "pide una cama"),
        ("cardiología naranja", "pide una cama"),
        ("niño 8", "«8»"),
        ("cardiología con ventilador", "cardiología"),
        ("cirugía", "cirugía general o"),
        (&long, "120"),
    ] {
        let result = ParsedNeed::parse(text).and_then(|typed| typed.to_need());
        let message = result.expect_err(text).texts().es;
        assert!(message.contains(expected), "{text}: {message}");
    }
}

#[test]
fn setting_triage_overrides_a_misspelt_level() {
    let mut typed = parse("uci narnja");
    assert_eq!(typed.triage, 0);
    typed.set_triage(Triage::Red);
    assert_eq!(typed.to_text(Language::Es), "UCI rojo");
    assert!(typed.to_need().is_ok());
}

#[test]
fn every_need_is_read_back_from_its_text() {
    let base = parse("mujer 70 años amarillo infarto");
    let areas = (1..).map_while(|number| BedArea::try_from(number).ok());
    let beds = areas.map(|area| BedNeed { area: area.into(), ventilator: true, ..base.bed });
    let specialties = (1..).take_while(|number| Specialty::try_from(*number).is_ok());
    let all = beds.map(|bed| ParsedNeed { bed, ..base.clone() }).chain(
        specialties.map(|specialty| ParsedNeed { specialty, ..base.without_personal_data() }),
    );
    for need in all {
        for language in [Language::Es, Language::En] {
            let text = need.to_text(language);
            let read = parse(&text);
            assert_eq!((read.to_need(), read.triage), (need.to_need(), need.triage), "{text}");
            assert_eq!(read.summary, need.summary, "{text}");
        }
    }
}

#[test]
fn age_is_whole_years_or_an_age_group() {
    assert_eq!(parse_age("1"), Ok(Age::Years(1)));
    assert_eq!(parse_age("130"), Ok(Age::Years(130)));
    assert_eq!(parse_age("adult"), Ok(Age::Group(AgeGroup::Adult.into())));
    for text in ["131", "8.5", "old"] {
        assert!(parse_age(text).expect_err(text).texts().es.contains("de 0 a 130"));
    }
}

#[test]
fn text_without_summary_has_no_personal_data() {
    let typed = parse("UCI mujer 70 años infarto rojo");
    assert_eq!(typed.without_personal_data().to_text(Language::Es), "UCI adulto rojo");
}

#[test]
fn contradiction_with_stored_details_is_detected() {
    let stored = parse("hombre 86 años").summary;
    for (text, expected) in [
        ("uci", false),
        ("uci hombre 85 años", false),
        ("uci mujer", true),
        ("uci 70 años", true),
        ("uci niño", true),
    ] {
        assert_eq!(parse(text).contradicts(&stored), expected, "{text}");
        assert!(!parse(text).contradicts(&CaseSummary::default()), "{text}");
    }
}

#[test]
fn only_a_plus_sign_requires_a_capability() {
    let text = "UCI diálisis +TAC +cirugía-de-trauma +ventilador motivo: +sangre";
    let typed = ParsedNeed::parse(text).unwrap();
    assert_eq!(typed.to_need().unwrap().capabilities, ["ct", "trauma-surgery"]);
    assert!(typed.bed.ventilator);
    let texts = Texts::from_fn(|language| typed.to_text(language));
    for text in [texts.es, texts.en] {
        assert_eq!(ParsedNeed::parse(&text).unwrap().capabilities, typed.capabilities);
    }
}
