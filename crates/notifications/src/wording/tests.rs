//! The length, alphabet and content of every message.

use super::{Announcement, Patient, Pickup, Reservation, ResultNews, Wording, Writer};
use crate::text::{Place, is_gsm7, segment_count, to_gsm7};
use crate::visit::AttendanceMode::{AtSpecialist, Clinic, Telephone, Video, VideoAtUnit};
use calendar::{Zone, rfc3339};
use characters::folded_words;
use i18n::{Language, Message};
use ledger::model::{Medium, Topic};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const LINK: &str = "https://citas.example.mx/web/m/1121-0123456789abcdef01234567";

const WRITER: Writer<'static> = Writer {
    sender: "Salud",
    language: Language::Es,
    medium: Medium::Phone,
    accepts_replies: true,
    patient: Patient::Reader,
};

const fn named(name: &str) -> Place<'_> {
    Place { name, address: "", municipality: 0, position: None }
}

fn announcement(topic: Topic) -> Announcement<'static> {
    let start = rfc3339::parse("2027-02-12T09:00:00-06:00").expect("a time");
    Announcement {
        topic,
        number: 1121,
        start,
        mode: Clinic,
        zone: Zone::MEXICO_CITY,
        place: named("Hospital General de Juchitán"),
        telephone: "951 555 0100",
        deadline: start,
        previous: None,
        is_elsewhere: false,
        needs_preparation: false,
        cancelled_series: None,
        link: LINK,
    }
}

/// Writes every message but the codes, from the longest values.
fn longest_messages(language: Language, patient: Patient<'_>) -> Vec<Wording> {
    let long = "Á".repeat(300);
    let sender = "Í".repeat(20);
    let telephone = "5".repeat(ledger::limits::TELEPHONE_BYTES_MAX);
    let link = format!("{}/web/m/{}-{}?lang=en", "h".repeat(60), u64::MAX, "f".repeat(24));
    let writer = Writer { sender: &sender, language, patient, ..WRITER };
    let Announcement { start, zone, .. } = announcement(Topic::Booked);
    let mut all = Vec::new();
    for topic in Topic::ALL {
        for mode in [Clinic, Video, VideoAtUnit, Telephone, AtSpecialist] {
            for is_variant in [false, true] {
                let is_series = is_variant && topic == Topic::Cancelled;
                let wording = writer.appointment(&Announcement {
                    number: u64::MAX,
                    mode,
                    place: named(&long),
                    telephone: &telephone,
                    previous: Some((start.plus_seconds(3_600), zone)),
                    is_elsewhere: is_variant,
                    cancelled_series: is_series.then_some((start, 64)),
                    link: &link,
                    ..announcement(topic)
                });
                let is_over = matches!(topic, Topic::Cancelled | Topic::OfferWithdrawn);
                assert_eq!(wording.text.ends_with(&link), !is_over, "{}", wording.text);
                let must_go = !is_over && topic != Topic::Closed && !mode.is_from_home();
                assert_eq!(wording.text.contains("AAAA"), must_go, "{}", wording.text);
                all.push(wording);
            }
        }
    }
    for place in [named("CAPASITS"), named(&long)] {
        let reservation = Reservation {
            place,
            telephone: &telephone,
            zone,
            deadline: start,
            packs: 99,
            code: "123456",
        };
        all.push(writer.pickup(u64::MAX, Pickup::Reserved(reservation)));
    }
    all.extend([Pickup::Released, Pickup::Closed].map(|state| writer.pickup(u64::MAX, state)));
    let news = [ResultNews::Released, ResultNews::Corrected, ResultNews::Withdrawn];
    all.extend(news.map(|news| writer.result(news, &link)));
    all
}

#[test]
fn longest_sms_fits_in_three_gsm7_segments() {
    let name = "Ó".repeat(60);
    for language in [Language::Es, Language::En] {
        for patient in [Patient::Reader, Patient::Relative(""), Patient::Relative(&name)] {
            for Wording { text, .. } in longest_messages(language, patient) {
                assert!(is_gsm7(&text) && segment_count(&text) <= 3, "{text}");
            }
        }
    }
}

#[test]
fn every_code_fits_in_one_gsm7_segment() {
    let catalogue = include_str!("../../../i18n/locales/es/message.ftl");
    let ids: Vec<_> = catalogue
        .lines()
        .filter_map(|line| line.split(' ').next())
        .filter(|id| id.starts_with("message-text-code-"))
        .collect();
    assert!(!ids.is_empty());
    for language in [Language::Es, Language::En] {
        let writer = Writer { language, ..WRITER };
        let mut all = vec![writer.consent_code("123456", Some(&"Á".repeat(100)))];
        for id in &ids {
            let message = Message::find(id).expect("the message is embedded");
            let texts =
                message.with(&[("code", &"123456"), ("minutes", &10), ("institution", &"IMSS")]);
            all.push(writer.code("123456", &texts.into_language(language)));
        }
        for Wording { text, .. } in all {
            assert!(text.starts_with("123456 "), "{text}");
            assert!(is_gsm7(&text) && segment_count(&text) == 1, "{text}");
        }
    }
}

#[test]
fn confirmation_names_the_sender_the_place_and_the_answers() {
    assert_eq!(
        WRITER.appointment(&announcement(Topic::Booked)).text,
        format!(
            "Salud: Tienes una cita nueva el 12/02/2027 a las 09:00 (folio 1121). Lugar: Hospital \
             General de Juchitan. Responde SI 1121 o CANCELAR 1121. Dudas: llama al 951 555 0100. \
             Confirma, cambia o cancela: {LINK}"
        )
    );
    let mail = Writer { medium: Medium::Mail, ..WRITER }.appointment(&announcement(Topic::Booked));
    assert!(mail.text.contains("Juchitán. Dudas"), "{}", mail.text);
}

#[test]
fn relative_is_named_by_first_name_in_every_message() {
    for Wording { text, template } in
        longest_messages(Language::Es, Patient::Relative("Sofía Ruiz"))
    {
        assert!(text.contains("Sofia") && !text.contains("Ruiz"), "{text}");
        assert!(!text.contains("Tu ") && !text.contains("Tienes"), "{text}");
        assert_eq!(template.parameters[1], "Sofía");
    }
}

#[test]
fn name_that_could_be_a_link_or_a_number_is_never_sent() {
    let written = |name| {
        let messages = longest_messages(Language::Es, Patient::Relative(name)).into_iter();
        messages.map(|it| (it.text, it.template.parameters)).collect::<Vec<_>>()
    };
    let unnamed = written("");

    for name in ["cita.example Ruiz", "cita．example", "http://cita", "a@cita", "Tel5500001234"] {
        assert_eq!(written(name), unnamed, "{name}");
    }
    for name in ["Ma.", "Ana-Luz", "K'in", "Jose\u{301}"] {
        assert_eq!(written(name)[0].1[1], name);
    }
}

#[test]
fn crowded_sms_keeps_the_directions_and_drops_the_telephone() {
    let moved = announcement(Topic::Moved);
    let place = named("Hospital General de Zona con Medicina Familiar 2 Salina Cruz");
    let previous = Some((moved.start.plus_seconds(3_600), moved.zone));
    let text = WRITER.appointment(&Announcement { place, previous, ..moved }).text;
    assert!(text.contains("Salina Cruz. Ya no es el 12/02/2027 a las 10:00. Responde"), "{text}");
    assert!(!text.contains("Dudas"), "{text}");
}

#[test]
fn shipped_whatsapp_templates_match_the_messages() {
    let shipped: Vec<Value> =
        serde_json::from_str(include_str!("../../whatsapp-templates.json")).expect("valid JSON");
    for (language, tag) in [(Language::Es, "es_MX"), (Language::En, "en")] {
        let mut messages = longest_messages(language, Patient::Reader);
        messages.push(WRITER.code("123456", "123456"));
        let mut used = BTreeSet::new();
        for Wording { template, .. } in messages {
            assert!(template.parameters.iter().all(|text| !text.is_empty()), "{template:?}");
            used.insert((template.name, template.parameters.len()));
        }
        let mut defined = BTreeSet::new();
        for template in shipped.iter().filter(|template| template["language"] == tag) {
            let name = template["name"].as_str().expect("a name");
            let longest = match name {
                "cupo_code" => ledger::limits::CODE_VALID_SECONDS,
                "cupo_offer" => ledger::limits::WAITING_HOLD_SECONDS.into(),
                _ => 12 * 3_600,
            };
            let time_to_live = template["message_send_ttl_seconds"].as_u64().expect(name);
            assert!((30..=longest).contains(&time_to_live), "{name}");
            if template["category"] == "AUTHENTICATION" {
                defined.insert((name, 1));
                continue;
            }
            // WhatsApp rejects parameters that are adjacent, out of order or at either end.
            let text = template["components"][0]["text"].as_str().expect("a text");
            assert!(!text.starts_with("{{"), "{text}");
            for (index, part) in text.split("{{").enumerate().skip(1) {
                assert!(part.starts_with(&format!("{index}}}}}")), "{text}");
                assert!(part.contains(char::is_alphabetic), "{text}");
            }
            defined.insert((name, text.matches("{{").count()));
        }
        assert_eq!(used, defined);
    }
}

#[test]
#[ignore = "suite: published-data"]
fn every_published_facility_gets_a_discreet_place() {
    let folder = std::env::var("TEST_SHARED_DATA").expect("TEST_SHARED_DATA names the data folder");
    let file = format!("{folder}/clues_imss_bienestar.csv.gz");
    let csv = std::process::Command::new("zcat").arg(file).output().expect("zcat runs").stdout;
    let start = announcement(Topic::Booked).start;
    let catalogue = input::import::Catalogue::read(&csv, start).expect("a valid catalogue");
    let csv = String::from_utf8(csv).expect("UTF-8");
    let rows: BTreeMap<_, _> = csv.lines().filter_map(|line| line.split_once(',')).collect();
    let writer = Writer { patient: Patient::Relative("Maximiliano"), ..WRITER };
    assert!(catalogue.facilities.len() > 10_300);

    let mut concealed = 0;
    for (_, facility) in &catalogue.facilities {
        let place = Place::from(&facility.profile);
        let row = rows[facility.clues.to_string().as_str()];
        // The row also has the facility's type, which the label cannot use.
        let kinds = ["PSIQUI", "CAPASITS", "ADICCIONES", "SALUD MENTAL", "ONCOL", "HEMODI"];
        assert!(!place.is_identified() || !kinds.iter().any(|kind| row.contains(kind)), "{row}");

        concealed += usize::from(!place.is_identified());
        let town = geography::municipality_name(facility.profile.municipality);
        let expected = if place.is_identified() { place.name } else { town.expect(row) };
        let last_word = folded_words(&to_gsm7(expected)).pop().expect(row);
        for topic in [Topic::Booked, Topic::Offer, Topic::Moved] {
            let text = writer.appointment(&Announcement { place, ..announcement(topic) }).text;
            let (_, directions) = text.split_once("Lugar: ").expect(&text);
            assert!(folded_words(directions).contains(&last_word), "{expected}: {text}");
            assert!(place.is_identified() || directions.contains("GPS "), "{text}");
            assert!(segment_count(&text) <= 2, "{text}");
        }
    }
    assert!(concealed < 550, "{concealed} facilities are not named");
}
