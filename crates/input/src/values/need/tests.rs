//! Tests of parsing a care need from free text.

use super::*;
use api::v1::Specialty;
use i18n::{Language, Texts};
use ledger::model::Moment;

const NOTES: &str = include_str!("notes.tsv");
const SENTENCES: &str = include_str!("sentences.tsv");

/// Returns each sentence of the table, and its expected columns.
fn sentences() -> impl Iterator<Item = (&'static str, &'static str)> {
    SENTENCES.lines().skip(2).map(|line| line.split_once('\t').expect(line))
}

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
        ("zumbido UCI 患者 rojo (TA 80/40) sat 85%", None, none, "zumbido 患者 (TA 80/40) sat 85%"),
        ("infarto agudo al miocardio 45 F rojo", Some(45), female, "infarto agudo al miocardio F"),
        ("urgencias M 45", Some(45), none, "M"),
        ("urgencias 22 M", None, none, "22 M"),
        ("UCI 70 años de edad G2P1 Glasgow 7", Some(70), none, "G2P1 Glasgow 7"),
    ] {
        let expected = CaseSummary {
            age_years: age,
            sex: sex.into(),
            reason: reason.into(),
            ..Default::default()
        };
        assert_eq!(parse(text).summary, expected, "{text}");
    }
}

#[test]
fn what_a_hospital_lacks_is_needed_and_stays_in_the_reason() {
    for (text, reason) in [
        ("UCI neumonía, sin ventilador disponible, rojo", "neumonía, sin ventilador disponible"),
        ("no tenemos ventilador, 50 años, SIRA, rojo", "no tenemos ventilador, SIRA"),
        ("intubado rojo no hay cama de UCI", "no hay cama de UCI"),
    ] {
        let typed = parse(text);

        assert_eq!((typed.bed.area(), typed.bed.ventilator), (BedArea::Intensive, true), "{text}");
        assert_eq!(typed.summary.reason, reason);
    }
}

#[test]
fn misspelt_words_are_corrected_and_reported() {
    for (text, meant, corrected) in [
        ("uci ventilaodr", "uci ventilador", "ventilador"),
        ("uci bentilador", "uci ventilador", "ventilador"),
        ("uci inutbado", "uci ventilador", "intubado"),
        ("uci motivo: intuvada", "uci ventilador", "intubada"),
        ("cardiolgia", "cardiología", "cardiología"),
        ("cama aislamineto", "cama aislamiento", "aislamiento"),
    ] {
        let typed = parse(text);
        assert_eq!(typed.to_need(), parse(meant).to_need(), "{text}");
        assert_eq!(typed.corrections[0].1, corrected);
    }
}

#[test]
fn incomplete_or_contradictory_text_is_rejected() {
    let long = "tos ".repeat(626);
    for (text, expected) in [
        ("", "indica un tipo de cama"),
        ("amarillo zumbido", "indica un tipo de cama"),
        ("dolor abdominal", "indica un tipo de cama"),
        ("uci RN 70 años", "una edad"),
        ("uci hombre embarazada", "quita el embarazo"),
        ("uci urgente", "con su color"),
        ("uci rjo", "«rjo» se parece a rojo"),
        ("uci rojo verde", "rojo y verde. ¿Cuál es el triage?"),
        ("uci niño 70 años", "menores de 18"),
        ("cama pediatría 40 años", "menores de 18"),
        ("cama adulto 11 años rojo", "desde los 12 años"),
        ("uci 7 años 70 años", "una edad"),
        ("labor hombre", "corrige el sexo"),
        ("uci 700 años", "130"),
        ("uci no rojo", "con su color"),
        ("cirugía", "cirugía general o"),
        (&long, "500 caracteres"),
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
        ("uci adolescente", true),
        ("uci embarazada", true),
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

#[test]
fn sentences_from_desks_are_understood() {
    let name = |name: &str, prefix: &str| name.trim_start_matches(prefix).to_lowercase();
    let yes_or_no = |is_true| if is_true { "yes" } else { "no" }.to_owned();
    let describe = |text| {
        let typed = ParsedNeed::parse(text)?;
        let need = typed.to_need()?;
        let mut suggested = Hints::read(&typed.summary.reason).pathways_for(&need);
        suggested.retain(|_| typed.specialty == 0);
        suggested.sort();
        let pathways: Vec<_> =
            suggested.iter().map(|it| name(it.as_str_name(), "PATHWAY_")).collect();
        let columns = [
            name(typed.bed.area().as_str_name(), "BED_AREA_"),
            yes_or_no(typed.bed.ventilator),
            name(need.age_class().as_str_name(), "AGE_CLASS_"),
            yes_or_no(need.pregnant),
            if pathways.is_empty() { "none".to_owned() } else { pathways.join(" ") },
        ];
        Ok::<_, ValueError>(columns.join("\t"))
    };

    let wrong: Vec<_> = sentences()
        .map(|(text, expected)| (text, describe(text), expected))
        .filter(|(_, found, expected)| found.as_deref() != Ok(expected))
        .map(|(text, found, _)| format!("{text}: {found:?}"))
        .collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Returns the needs that one press of a chip can make of `typed`.
fn edits(typed: &ParsedNeed) -> Vec<ParsedNeed> {
    let edit = |change: &dyn Fn(&mut ParsedNeed)| {
        let mut edited = typed.clone();
        change(&mut edited);
        edited
    };
    let classes = (0..).map_while(|number| AgeClass::try_from(number).ok());
    let areas = [BedArea::General, BedArea::Intensive, BedArea::Emergency, BedArea::Newborn];

    let mut all = vec![
        typed.clone(),
        typed.without_personal_data(),
        edit(&|it| it.is_pregnant ^= true),
        edit(&|it| it.bed.ventilator ^= true),
        edit(&|it| it.bed.isolation ^= true),
        edit(&|it| it.set_triage(Triage::Green)),
        edit(&|it| it.summary.set_sex(Sex::Female)),
    ];
    all.extend(classes.map(|class| edit(&|it| it.set_age_class(class))));
    all.extend(areas.map(|area| edit(&|it| it.set_area(area))));
    all
}

#[test]
#[ignore = "suite: stress"]
fn every_edit_is_read_back_and_accepted_by_the_api() {
    let state = |it: &ParsedNeed| (it.to_need(), it.triage, it.summary.reason.clone());
    let mut wrong = Vec::new();

    for edited in sentences().flat_map(|(text, _)| edits(&parse(text))) {
        let need = edited.to_need().unwrap();
        assert!(api::convert::need::read(&need, Moment::ZERO).is_ok(), "{edited:?}");

        for language in [Language::Es, Language::En] {
            let text = edited.to_text(language);
            if ParsedNeed::parse(&text).map(|read| state(&read)) != Ok(state(&edited)) {
                wrong.push(format!("{text} {:?}", edited.age_class));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn age_class_moves_the_bed_between_cots_and_wards() {
    for (text, class, expected) in [
        ("UCI RN rojo", AgeClass::Adult, "UCI adulto rojo motivo: RN"),
        ("UCI RN rojo", AgeClass::Child, "UCI niño 0 años no neonato rojo motivo: RN"),
        ("cunero", AgeClass::Adolescent, "cama adolescente"),
        ("cama embarazada", AgeClass::Newborn, "cunero neonato"),
    ] {
        let mut typed = parse(text);
        typed.set_age_class(class);
        assert_eq!(typed.to_text(Language::Es), expected);
    }
}

#[test]
fn age_from_the_record_refines_but_never_overrides_the_text() {
    for (text, years, expected) in [
        ("UCI", 40, (AgeClass::Adult, Some(40))),
        ("UCI niño", 14, (AgeClass::Adolescent, Some(14))),
        ("UCI adulto", 16, (AgeClass::Adolescent, Some(16))),
        ("UCI adulto", 5, (AgeClass::Adult, None)),
        ("UCI neonato", 30, (AgeClass::Newborn, None)),
    ] {
        let mut typed = parse(text);
        typed.summary.age_years = Some(years);

        let need = typed.to_need().unwrap();
        assert_eq!((need.age_class(), need.age_years), expected, "{text} {years}");
        assert!(api::convert::need::read(&need, Moment::ZERO).is_ok(), "{text} {years}");
    }
}

#[test]
fn ordinary_words_are_not_corrected() {
    let short = ["tto", "uic", "roto", "cara", "coma", "hombro", "ITU", "peso", "paro"];
    for word in short.into_iter().chain(["ventricular", "extubado", "incubado"]) {
        let typed = parse(&format!("UCI {word}"));
        assert_eq!((typed.to_need(), &*typed.summary.reason), (parse("UCI").to_need(), word));
        assert_eq!(typed.corrections, [], "{word}");
    }
}

/// Returns a need's age and its other facts, as `notes.tsv` writes them.
fn facts(typed: &ParsedNeed) -> String {
    let name = |name: &str, prefix: &str| name.trim_start_matches(prefix).to_lowercase();
    let age = match (typed.age_class, typed.summary.age_years) {
        (AgeClass::Unspecified, None) => "-".to_owned(),
        (class @ AgeClass::Newborn, _) | (class, None) => name(class.as_str_name(), "AGE_CLASS_"),
        (_, Some(years)) => years.to_string(),
    };

    let flags = [
        (typed.bed.ventilator, "ventilator"),
        (typed.bed.isolation, "isolation"),
        (typed.is_pregnant, "pregnant"),
    ];
    let mut others: Vec<_> = flags.iter().filter(|it| it.0).map(|it| it.1.to_owned()).collect();
    let reason = &typed.summary.reason;
    let mut pathways = Hints::read(reason).pathways_for(&typed.to_partial_need());
    pathways.sort();
    others.extend(pathways.iter().map(|it| name(it.as_str_name(), "PATHWAY_")));
    others.extend(typed.capabilities.iter().cloned());
    format!("{age}\t{}", if others.is_empty() { "-".to_owned() } else { others.join(" ") })
}

#[test]
fn pasted_note_is_kept_whole_and_gives_only_clear_facts() {
    let mut wrong = Vec::new();
    for line in NOTES.lines().skip(3) {
        let (expected, note) = line.rsplit_once('\t').expect(line);
        let typed = parse(&format!("urgencias naranja {note}"));
        let again = parse(&typed.to_text(Language::Es));

        let asked = (typed.bed.area(), typed.triage, typed.summary.reason.as_str());
        if facts(&typed) != expected
            || asked != (BedArea::Emergency, Triage::Orange as i32, note)
            || (again.to_need(), &again.summary) != (typed.to_need(), &typed.summary)
        {
            wrong.push(format!("{note}: {} {asked:?}", facts(&typed)));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn short_sentences_are_kept_whole_and_get_the_ward_that_they_ask_for() {
    for (text, area) in [
        (
            "Hombre de 60 años, salió de UCI ayer, fiebre. Solicito hospitalización, amarillo",
            BedArea::General,
        ),
        (
            "Mujer de 30 años valorada en urgencias por colecistitis. \
             Solicito hospitalización. Triage amarillo",
            BedArea::General,
        ),
        (
            "Paciente de 70 años sin mejoría con oxígeno, necesita intubación y UCI, rojo",
            BedArea::Intensive,
        ),
    ] {
        let typed = parse(text);

        assert_eq!((typed.bed.area(), typed.summary.reason.as_str()), (area, text));
    }
}

#[test]
fn answer_negates_its_question_and_not_the_next_line() {
    for (note, expected) in [
        ("Pancreatitis. Ventilador: no. Aislamiento: no.", "-\t-"),
        ("Embarazo: negativo. Apendicitis", "-\t-"),
        ("Neumonía. Ventilador: sí", "-\tventilator"),
        ("Diabetes: no Alergias: no IAMCEST anterior", "-\theart_attack"),
    ] {
        assert_eq!(facts(&ParsedNeed::from_reason(note).expect(note)), expected, "{note}");
    }
}

#[test]
fn record_wins_over_a_note_but_not_over_staff() {
    let recorded = CaseSummary { age_years: Some(8), sex: Sex::Male.into(), ..Default::default() };
    let note = "Paciente femenino de 59 años con fiebre alta, tos productiva y disnea progresiva";

    for (request, age, sex) in
        [("urgencias naranja", 8, Sex::Male), ("mujer 40 años urgencias naranja", 40, Sex::Female)]
    {
        let typed = parse(&format!("{request} {note}"));
        // A pressed chip writes the text again.
        for mut need in [parse(&typed.to_text(Language::Es)), typed] {
            need.prefer_record(&recorded);

            let need = need.to_need().expect(request);
            assert_eq!((need.age_years, need.sex()), (Some(age), sex), "{request}");
        }
    }
}

#[test]
fn note_without_a_request_is_never_rejected() {
    for line in NOTES.lines().skip(3).filter(|it| !it.contains("70 años") && !it.contains("700")) {
        let (_, note) = line.rsplit_once('\t').expect(line);
        assert_eq!(parse(note).triage, 0, "{note}");
    }
}

#[test]
fn request_can_follow_or_be_part_of_a_note() {
    let note = "Paciente de 59 años, diabética, con fiebre alta, tos productiva, disnea progresiva \
        y mal estado general, sin respuesta a ceftriaxona";
    for (ending, kept, area, triage) in [
        (". UCI rojo", ".", BedArea::Intensive, Triage::Red),
        (", naranja", "", BedArea::Emergency, Triage::Orange),
        (". Piso amarillo", ".", BedArea::General, Triage::Yellow),
        (". Requiere UCI. Rojo", ". Requiere UCI.", BedArea::Intensive, Triage::Red),
        (". Triage rojo, sin acceso", ". Triage rojo, sin acceso", BedArea::Emergency, Triage::Red),
        (", con esputo verde", ", con esputo verde", BedArea::Unspecified, Triage::Unspecified),
    ] {
        let typed = parse(&format!("{note}{ending}"));

        assert_eq!((typed.bed.area(), typed.triage), (area, triage as i32), "{ending}");
        assert_eq!(typed.summary.reason, format!("{note}{kept}"));
        assert_eq!(typed.summary.age_years, Some(59));
    }

    let visit = parse(&format!("{note}. Solicito valoración por neumología. Verde"));
    assert_eq!(
        (visit.specialty, visit.triage),
        (Specialty::Pulmonology as i32, Triage::Green as i32)
    );
    let chosen = parse(&format!("urgencias naranja {note}. Quizá requiere UCI"));
    assert_eq!(chosen.bed.area(), BedArea::Emergency);
}

#[test]
fn relative_does_not_describe_the_patient() {
    let note = "Niño de 4 años, lo trae su mamá de 22 años embarazada, crisis convulsiva. Rojo";
    let typed = parse(note);

    assert_eq!(facts(&typed), "4\t-");
    assert_eq!((typed.bed.area(), typed.triage), (BedArea::Emergency, Triage::Red as i32));
    assert_eq!(typed.summary.reason, note);
}

#[test]
fn two_possible_colours_are_a_question_that_a_choice_answers() {
    for text in ["UCI rojo verde", "urgencias naranja dolor torácico rojo", "rojo sepsis amarillo"]
    {
        let mut typed = parse(text);
        assert!(typed.triage_error().expect(text).texts().es.contains("¿Cuál"), "{text}");

        typed.set_triage(Triage::Orange);
        assert_eq!(parse(&typed.to_text(Language::Es)).triage, Triage::Orange as i32, "{text}");
    }

    let typed = parse("lactante con labios de color azul rojo");
    assert_eq!(
        (typed.triage, &*typed.summary.reason),
        (Triage::Red as i32, "labios de color azul")
    );
}

#[test]
fn reason_holds_2500_characters_on_several_lines() {
    let note = format!("Señora de 60 años.\n\n{}", "ñ".repeat(2_480));
    let typed = parse(&format!("urgencias naranja {}", note.replace('\n', "\r\n")));
    assert_eq!(typed.summary.reason, note);
    assert_eq!(parse(&typed.to_text(Language::En)).summary, typed.summary);

    let error = ParsedNeed::parse(&format!("urgencias naranja {note}ñ")).unwrap_err();
    assert!(error.texts().en.contains("500 characters"), "{error:?}");
}

#[test]
#[ignore = "suite: stress"]
fn time_grows_in_proportion_to_the_text() {
    let vocabulary = Vocabulary::current();
    for word in
        ["un ", "sin UCI ", "quemadura 5% ", "madre hace 2 años ", "antecedente ", "+TAC x "]
    {
        let fastest = |count: usize| {
            let text = word.repeat(count);
            let times = (0..3).map(|_| {
                let start = std::time::Instant::now();
                drop(parser::parse(&format!("rojo {text}"), &vocabulary));
                start.elapsed()
            });
            times.min().unwrap()
        };

        // Quadratic work would take 1,024 times as long.
        assert!(fastest(6_400) < fastest(200) * 250, "{word}");
    }
}

#[test]
fn operator_adds_words() {
    let file = br#"
        [[terms]]
        role = "keyword"
        area = "intensive"
        words = "torre norte, UMC"
    "#;
    let vocabulary = Vocabulary::with_additions(file).unwrap();
    let typed = parser::parse("Torre Norte intubado sepsis", &vocabulary).unwrap();
    assert_eq!(typed, parse("UCI intubado sepsis"));
}

#[test]
fn invalid_addition_names_the_entry_and_the_remedy() {
    let large = format!("words = 'x' #{}", " ".repeat(VOCABULARY_BYTES_MAX));
    for (entry, expected) in [
        ("words = 'UMC'\narea = 'torre'", "entry 1 (“UMC”): “torre” is not an area; use general"),
        ("words = 'UMC'\npathway = 'sepsis'", "use heart-attack"),
        ("words = 'UMC'\nward = 'x'", "correct line 3: unknown field `ward`"),
        ("words = 'UMC, rojo'", "“rojo” already has another meaning"),
        ("words = 'grave'\ntriage = 'red'", "never inferred"),
        ("words = 'de noche'", "neither start nor end"),
        ("words = ' , '", "at least one word"),
        (&large, "exceeds 256 KiB"),
    ] {
        let error = Vocabulary::with_additions(format!("[[terms]]\n{entry}").as_bytes()).err();
        let message = error.expect(expected).texts().en;
        assert!(message.contains(expected), "{message}");
    }
}

const ANY_TEXT: &str = concat!(
    r"(\PC{0,3}|[0-9./ ]{1,12}|[ab.]{4}|",
    r" (a|de|sin|RN|m|UCI|rojo|motivo|madre|hace|2019|años|\+TAC) ){0,30}"
);

proptest::proptest! {
    #[test]
    fn any_text_is_parsed_without_a_panic(text in ANY_TEXT) {
        if let Ok(typed) = ParsedNeed::parse(&text) {
            let _ = (typed.to_need(), typed.to_text(Language::Es));
        }
    }
}
