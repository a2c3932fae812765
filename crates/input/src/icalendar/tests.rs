//! Tests of calendar files.

use super::*;
use proptest::prelude::*;

const TITLE: &str = "Quimioterapia";

/// Returns a calendar. `|` separates lines and `||` events; the first event starts on line 2.
fn calendar(events: &str) -> String {
    let event = |lines: &str| format!("BEGIN:VEVENT|{lines}|SUMMARY:{TITLE}|END:VEVENT|");
    let events: String = events.split("||").map(event).collect();
    format!("BEGIN:VCALENDAR|{events}END:VCALENDAR|").replace('|', "\r\n")
}

fn window(today: &str) -> Window {
    let today = LocalDate::parse(today).expect("a valid date");
    Window { zone: Zone::MEXICO_CITY, today, until: None }
}

/// Returns the absences as `MM-DD[..MM-DD][ H:MM-H:MM]`, and the warnings.
fn read_in(bytes: &[u8], window: Window) -> Result<(String, String), String> {
    let mut warnings = Warnings::default();
    let absences =
        read_absences(bytes, window, &mut warnings).map_err(|error| error.to_string())?;
    let describe = |absence: &v1::Absence| {
        let time = |minute: u32| format!("{}:{:02}", minute / 60, minute % 60);
        let mut text = absence.first_date[5..].to_owned();
        if absence.last_date != absence.first_date {
            text += &format!("..{}", &absence.last_date[5..]);
        }
        if absence.until_minute > 0 {
            text += &format!(" {}-{}", time(absence.from_minute), time(absence.until_minute));
        }
        text
    };
    Ok((absences.iter().map(describe).collect::<Vec<_>>().join(", "), warnings.to_english_text()))
}

fn read(text: &str) -> Result<(String, String), String> {
    read_in(text.as_bytes(), window("2027-03-01"))
}

#[track_caller]
fn assert_absences(cases: &[(&str, &str)]) {
    for (events, expected) in cases {
        assert_eq!(read(&calendar(events)).expect(events).0, *expected, "{events}");
    }
}

#[test]
fn single_events_become_local_absences() {
    assert_absences(&[
        ("DTSTART:20270310T090000|DTEND:20270310T113000", "03-10 9:00-11:30"),
        ("DTSTART:20270310T150000Z|DURATION:PT1H30M", "03-10 9:00-10:30"),
        ("DTSTART:20270310T090030|DURATION:PT60S", "03-10 9:00-9:02"),
        ("DTSTART:20270310T220000|DURATION:PT2H", "03-10 22:00-24:00"),
        ("DTSTART;VALUE=DATE:20270310", "03-10"),
        ("DTSTART;VALUE=DATE:20270310|DTEND;VALUE=DATE:20270313", "03-10..03-12"),
        ("DTSTART;VALUE=DATE:20270310|DURATION:P1W", "03-10..03-16"),
        ("DTSTART;VALUE=DATE:20270101|DTEND;VALUE=DATE:20270303", "02-28..03-02"),
        ("DTSTART:20270310||DTSTART:20270311||DTSTART:20270310", "03-10..03-11"),
        (
            "DTSTART:20270312T220000|DTEND:20270315T060000",
            "03-12 22:00-24:00, 03-13..03-14 0:00-24:00, 03-15 0:00-6:00",
        ),
        (
            "DTSTART;TZID=Asia/Tokyo:20270310T000000|DTEND;TZID=Asia/Tokyo:20270311T000000\
             |X-MICROSOFT-CDO-ALLDAYEVENT:TRUE",
            "03-10",
        ),
        ("DTSTART;TZID=Mexico/BajaNorte:20270310T090000|DURATION:PT1H", "03-10 11:00-12:00"),
        ("DTSTART;TZID=(UTC-05:00) Chetumal:20270310T090000|DURATION:PT1H", "03-10 8:00-9:00"),
        ("DTSTART:20270310|STATUS:CANCELLED||DTSTART:20270312|TRANSP:TRANSPARENT", ""),
        ("DTSTART:20270310|TRANSP:TRANSPARENT|X-MICROSOFT-CDO-BUSYSTATUS:OOF", "03-10"),
        ("UID:a|SEQUENCE:2|DTSTART:20270310||UID:a|SEQUENCE:1|DTSTART:20270320", "03-10"),
        ("DTSTART;TZID=Custom:20200310T090000|DURATION:PT1H", ""),
        ("DTSTART:20270310|BEGIN:VALARM|DURATION:P9D|END:VALARM", "03-10"),
    ]);
}

#[test]
fn series_follow_their_rules_and_exceptions() {
    let weekly = "UID:a|DTSTART:20270302T090000|DURATION:PT1H|RRULE:FREQ=WEEKLY;COUNT=3";
    let second = "UID:a|RECURRENCE-ID:20270309T150000Z";
    let first = "03-02 9:00-10:00";
    let third = "03-16 9:00-10:00";
    let without_second = format!("{first}, {third}");
    assert_absences(&[
        (weekly, &format!("{first}, 03-09 9:00-10:00, {third}")),
        (&format!("{weekly}|EXDATE:20270309T090000"), &without_second),
        (&format!("{weekly}|EXDATE;VALUE=DATE:20270302,20270309"), third),
        (&format!("{weekly}||{second}|STATUS:CANCELLED"), &without_second),
        (&format!("{weekly}||{second}|DTSTART:20270101T090000|DURATION:PT1H"), &without_second),
        (
            &format!("{second}|DTSTART:20270310T120000|DURATION:PT2H||{weekly}"),
            &format!("{first}, 03-10 12:00-14:00, {third}"),
        ),
        (&format!("{weekly}|STATUS:CANCELLED||{second}|DTSTART:20270310"), ""),
        (
            "DTSTART:20270302T090000|DURATION:PT1H|RDATE:20270304T090000\
             |RDATE;VALUE=PERIOD:20270306T080000/PT3H,20270308T140000Z/20270308T150000Z",
            "03-02 9:00-10:00, 03-04 9:00-10:00, 03-06 8:00-11:00, 03-08 8:00-9:00",
        ),
        (
            "DTSTART:20190101|RRULE:FREQ=DAILY;UNTIL=20270305|EXDATE:20270303",
            "02-28..03-02, 03-04..03-05",
        ),
        (
            "DTSTART:20270302T190000|DURATION:PT1H|RRULE:FREQ=DAILY;UNTIL=20270305T010000Z",
            "03-02..03-04 19:00-20:00",
        ),
        ("DTSTART:19950310|DTEND:19950313|RRULE:FREQ=YEARLY;UNTIL=20271231", "03-10..03-12"),
        // Clocks in Tijuana go forward on 14 March, and those in Mexico City do not.
        (
            "DTSTART;TZID=Pacific Standard Time (Mexico):20270309T090000|DURATION:PT1H\
             |RRULE:FREQ=WEEKLY;COUNT=2",
            "03-09 11:00-12:00, 03-16 10:00-11:00",
        ),
    ]);
}

#[test]
fn embedded_daylight_saving_rule_is_ignored() {
    let zone = "BEGIN:VTIMEZONE\r\nTZID:Central Standard Time (Mexico)\r\nBEGIN:DAYLIGHT\r\n\
                DTSTART:16010101T020000\r\nTZOFFSETFROM:-0600\r\nTZOFFSETTO:-0500\r\n\
                RRULE:FREQ=YEARLY;BYDAY=1SU;BYMONTH=4\r\nEND:DAYLIGHT\r\nEND:VTIMEZONE\r\n";
    let event = "DTSTART;TZID=\"Central Standard Time (Mexico)\":20270707T090000|DURATION:PT1H";
    let text = calendar(event).replace("BEGIN:VEVENT", &format!("{zone}BEGIN:VEVENT"));
    let (absences, warnings) = read(&text).expect("a valid calendar");
    assert_eq!(absences, "07-07 9:00-10:00");
    assert!(warnings.contains("is read as Mexico City time"), "{warnings}");
}

/// Reads a calendar that has `header` before its events.
fn read_with_header(header: &str, events: &str) -> Result<String, String> {
    let start = format!("{header}|BEGIN:VEVENT").replace('|', "\r\n");
    read(&calendar(events).replacen("BEGIN:VEVENT", &start, 1)).map(|(absences, _)| absences)
}

/// Returns the definition of a zone that is 8 hours behind UTC, and 7 in summer.
fn pacific_zone(rule_end: &str) -> String {
    format!(
        "BEGIN:VTIMEZONE|TZID:Custom\\, 1\
         |BEGIN:STANDARD|DTSTART:16010101T020000|TZOFFSETFROM:-0700|TZOFFSETTO:-0800\
         |RRULE:FREQ=YEARLY;BYDAY=1SU;BYMONTH=11{rule_end}|END:STANDARD\
         |BEGIN:DAYLIGHT|DTSTART:16010101T020000|TZOFFSETFROM:-0800|TZOFFSETTO:-0700\
         |RRULE:FREQ=YEARLY;BYDAY=2SU;BYMONTH=3{rule_end}|END:DAYLIGHT|END:VTIMEZONE"
    )
}

#[test]
fn zone_defined_in_the_file_gives_the_same_times_as_iana() {
    let daily = |zone| {
        format!("DTSTART;TZID=\"{zone}\":20270301T090000|DURATION:PT1H|RRULE:FREQ=DAILY;COUNT=999")
    };
    for (rule_end, iana) in [("", "America/Tijuana"), (";UNTIL=20221106T090000Z", "Etc/GMT+8")] {
        let expected = read(&calendar(&daily(iana))).expect(iana).0;
        assert_eq!(read_with_header(&pacific_zone(rule_end), &daily("Custom, 1")), Ok(expected));
    }
}

#[test]
fn invalid_zone_definition_is_rejected_only_if_used() {
    let valid = pacific_zone("");
    for zone in [
        valid.replace("TZOFFSETTO:-0800", "TZOFFSETTO:8"),
        valid.replace("FREQ=YEARLY", "FREQ=SECONDLY"),
        format!("{valid}|{}", valid.replace("-0800", "-0600")),
    ] {
        let event = "DTSTART;TZID=\"Custom, 1\":20270310T090000|DURATION:PT1H";
        let error = read_with_header(&zone, event).expect_err(&zone);
        assert!(error.contains("the definition of the time zone \"Custom, 1\""), "{error}");
        assert_eq!(read_with_header(&zone, "DTSTART:20270310").as_deref(), Ok("03-10"));
    }
}

#[test]
fn calendar_zone_applies_to_floating_times_and_utc_series() {
    for (event, expected) in [
        ("DTSTART:20270310T090000|DTEND:20270310T100000", "03-10 11:00-12:00"),
        ("DTSTART;TZID=America/Cancun:20270310T090000|DURATION:PT1H", "03-10 8:00-9:00"),
        ("DTSTART:20270310T150000Z|DURATION:PT1H", "03-10 9:00-10:00"),
        ("DTSTART:20270310", "03-10"),
        (
            "DTSTART:20270310T020000Z|DURATION:PT1H|RRULE:FREQ=WEEKLY;BYDAY=TU;COUNT=2",
            "03-09 20:00-21:00, 03-16 19:00-20:00",
        ),
    ] {
        let absences = read_with_header("X-WR-TIMEZONE:America/Tijuana", event);
        assert_eq!(absences.as_deref(), Ok(expected), "{event}");
    }
    let unknown = read_with_header("X-WR-TIMEZONE:Luna", "DTSTART:20270310T090000|DURATION:PT1H");
    assert!(unknown.is_err_and(|error| error.starts_with("line 2: the time zone \"Luna\"")));
    let days = "DTSTART:20270310|RRULE:FREQ=DAILY;COUNT=3|EXDATE:20270310T230000Z";
    let absences = read_with_header("X-WR-TIMEZONE:Europe/Madrid", days);
    assert_eq!(absences.as_deref(), Ok("03-10, 03-12"));
}

#[test]
fn deleted_occurrence_is_removed_however_it_is_written() {
    let weekly = "UID:a|DTSTART:20270706T190000|DURATION:PT1H|RRULE:FREQ=WEEKLY;COUNT=2";
    let in_utc = weekly.replace("20270706T190000", "20270707T010000Z");
    let moved = "UID:a|RECURRENCE-ID:20270713T190000|DTSTART:20270715T090000|DURATION:PT1H";
    let cancelled = "UID:a|RECURRENCE-ID:20270714T010000Z|STATUS:CANCELLED";
    for events in [
        format!("{weekly}|EXDATE:20270713T000000"),
        // Converted with the daylight saving time that Mexico City no longer has.
        format!("{weekly}|EXDATE:20270714T000000Z"),
        format!("{in_utc}|EXDATE;VALUE=DATE:20270713"),
        format!("{weekly}|EXDATE:20270713T190000||{moved}"),
        format!("{weekly}|EXDATE;VALUE=DATE:20270713||{moved}"),
        format!("{weekly}||{cancelled}|SEQUENCE:2||{moved}|SEQUENCE:1"),
        format!("{weekly}||{weekly}||{cancelled}"),
        format!("{}|SEQUENCE:1||{moved}", weekly.replace("COUNT=2", "COUNT=1")),
        format!("{weekly}|DTSTAMP:20270202T000000Z|EXDATE:20270713||{weekly}"),
    ] {
        assert_absences(&[(&events, "07-06 19:00-20:00")]);
    }
    let moved_later = format!("{weekly}|EXDATE:20270713T190000||{moved}|SEQUENCE:1");
    assert_absences(&[(&moved_later, "07-06 19:00-20:00, 07-15 9:00-10:00")]);
    let other_time = calendar(&format!("{weekly}|EXDATE:20270713T120000"));
    let (absences, warnings) = read(&other_time).expect("a valid calendar");
    assert_eq!(absences, "07-06 19:00-20:00, 07-13 19:00-20:00");
    assert!(warnings.contains("line 7: EXDATE"), "{warnings}");
}

#[test]
fn encodings_line_ends_and_folds_do_not_matter() {
    let text = calendar("DTSTART:202703| 10T090000|DURATION:PT1H|LOCATION:Clínica");
    let utf16 = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let latin1 = text.chars().map(|letter| letter as u8).collect();
    let texts = [
        text.replace("\r\n", "\n"),
        text.replace("\r\n", "\r"),
        text.to_lowercase(),
        format!("\u{feff}{text}\r\n{text}"),
    ];
    for bytes in texts.map(String::into_bytes).into_iter().chain([utf16, latin1]) {
        let read = read_in(&bytes, window("2027-03-01"));
        assert_eq!(read, Ok(("03-10 9:00-10:00".to_owned(), String::new())));
    }
}

#[test]
fn skipped_events_are_reported_without_their_titles() {
    let text = calendar("DTSTART:20270310|TRANSP:TRANSPARENT||DTSTART:20270310T090000||UID:a");
    let (_, warnings) = read(&text).expect("a valid calendar");
    for expected in [
        "line 2: the event is marked as free",
        "line 7: the event has no duration",
        "line 11: the event has no start",
        "no upcoming absences",
    ] {
        assert!(warnings.contains(expected) && !warnings.contains(TITLE), "{warnings}");
    }
}

#[test]
fn endless_rule_needs_a_last_day() {
    let text = calendar("DTSTART:20200107|RRULE:FREQ=WEEKLY");
    let error = read(&text).expect_err("the rule has no end");
    assert!(error.starts_with("line 4: the event repeats forever"), "{error}");
    let window = Window { until: LocalDate::parse("2027-03-15").ok(), ..window("2027-03-01") };
    assert_eq!(read_in(text.as_bytes(), window).expect("a bounded import").0, "03-02, 03-09");
}

#[test]
fn bad_files_are_rejected_with_line_and_limit() {
    let valid = calendar("DTSTART:20270310");
    let rule = |rule: &str| calendar(&format!("DTSTART:20270310|RRULE:{rule}"));
    for (text, expected) in [
        (String::new(), "line 1: BEGIN:VCALENDAR is expected"),
        (format!("{TITLE},2027-03-10"), "line 1: BEGIN:VCALENDAR is expected"),
        ("PK\u{3}\u{4}".to_owned(), "the file is compressed"),
        (" ".repeat(CALENDAR_BYTES_MAX + 1), "larger than 4 MiB"),
        (valid.replace("END:VCALENDAR", ""), "line 1: this BEGIN has no matching END"),
        (valid.replace("END:VEVENT", ""), "line 2: this BEGIN has no matching END"),
        (valid.replace("BEGIN:VEVENT", "METHOD:CANCEL\r\nBEGIN:VEVENT"), "line 2: the file is a"),
        (calendar(&["BEGIN:X"; 9].join("|")), "line 9: components are nested more than 8"),
        (valid.replace("VEVENT", "VFREEBUSY"), "line 2: VFREEBUSY is not supported"),
        (calendar(TITLE), "line 3: the line does not have the form"),
        (calendar("DTSTART:20270230"), "line 3: DTSTART has an invalid date"),
        (calendar("DTSTART:20270310|DTSTART:20270311"), "line 4: the event has DTSTART twice"),
        (calendar("DTSTART:20270310|DTEND:20200309"), "line 4: the event ends before it starts"),
        (calendar("DTSTART:20270310|DURATION:-P1D"), "line 4: the duration is invalid"),
        (calendar("DTSTART:20270310|DURATION:P1M"), "line 4: the duration is invalid"),
        (calendar("DTSTART;TZID=Luna:20270310T090000"), "line 3: the time zone \"Luna\" is"),
        (calendar("DTSTART:20270310|EXRULE:FREQ=DAILY"), "line 4: EXRULE is not supported"),
        (
            calendar("UID:a|DTSTART:20270310||UID:a|RECURRENCE-ID;RANGE=THISANDFUTURE:20270310"),
            "line 9: RANGE=THISANDFUTURE is not supported",
        ),
        (rule("FREQ=WEEKLY;BYDAY=LU;COUNT=2"), "line 4: the recurrence rule has no valid BYDAY"),
        (rule("FREQ=SECONDLY;COUNT=2"), "line 4: the event repeats by the hour"),
        (rule("FREQ=WEEKLY;COUNT=513"), "line 2: this event gives 513 of the calendar's 513"),
        (rule("FREQ=DAILY;COUNT=10001"), "line 2: with this event, the calendar has more than"),
        (rule("FREQ=DAILY;BYHOUR=1,2,3,4;UNTIL=99991231"), "line 4: the recurrence rules cover"),
    ] {
        let error = read(&text).expect_err(expected);
        assert!(error.contains(expected) && !error.contains(TITLE), "{expected}: {error}");
    }
}

proptest! {
    /// Whatever the dates and rules, an accepted calendar gives absences that the server accepts.
    #[test]
    fn accepted_absences_are_valid_messages(
        start in "(1970|2027|2179|9999)(01|06|12)(01|05|31)(T(00|02|23)0000Z?)?",
        zone in "(;TZID=(America/Tijuana|Pacific/Kiritimati))?",
        end in "(DURATION:P(0|1|65535)D(T[0-9]{1,6}H)?|DTEND:(2027|9999)1231(T235959Z)?|UID:a)",
        rule in "(RRULE:FREQ=(DAILY|WEEKLY|YEARLY);INTERVAL=[1-9][0-9]{0,9};COUNT=3|STATUS:X)",
    ) {
        let text = calendar(&format!("DTSTART{zone}:{start}|{end}|{rule}"));
        let read = read_absences(text.as_bytes(), window("2027-03-01"), &mut Warnings::default());
        let absences = read.unwrap_or_default();
        let request = v1::ImportAbsencesRequest { practitioner: 1, absences, ..Default::default() };
        prop_assert_eq!(api::convert::schedule::parse_absences(&request).err(), None);
    }
}

#[test]
#[ignore = "suite: published-data"]
fn published_examples_are_read_in_their_zones() {
    let folder = std::env::var_os("TEST_SHARED_DATA").expect("TEST_SHARED_DATA is set");
    let read = |name: &str, today| {
        let file = std::path::Path::new(&folder).join("exchange").join(name);
        read_in(&std::fs::read(file).expect("the example is readable"), window(today)).expect(name)
    };
    assert_eq!(read("ics-windows-zone.ics", "2024-10-01").0, "10-28 15:00-16:00");
    let (absences, warnings) = read("ics-mexico-general.ics", "2014-08-01");
    assert_eq!(absences, "08-29 7:00-10:00, 09-13 4:00-6:00");
    assert!(warnings.contains("\"Mexico/General\" is read as Mexico City time"), "{warnings}");
}
