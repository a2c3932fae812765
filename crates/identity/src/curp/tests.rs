//! Tests with fictitious CURPs, whose check digits were computed with the official algorithm.

use super::*;
use proptest::prelude::*;

#[test]
fn curps_are_parsed_and_validated() {
    #[track_caller]
    fn assert_birth_date(text: &str, expected: Result<&str, CurpError>) {
        let result = Curp::parse(text).map(|curp| curp.birth_date().to_string());
        assert_eq!(result, expected.map(str::to_owned), "{text}");
    }
    assert_birth_date("ZZXA400101HDFBBB01", Err(CurpError::InvalidInitials));
    assert_birth_date("ZAXA400101HDFBBB03", Ok("1940-01-01"));
    assert_birth_date("zaxa400101hdfbbb03", Ok("1940-01-01"));
    assert_birth_date("PEXX260413MNEZZZA0", Ok("2026-04-13"));
    assert_birth_date("ÑUXX000229XOCRRRB7", Ok("2000-02-29"));
    assert_birth_date("ñuxx000229xocrrrb7", Ok("2000-02-29"));
    assert_birth_date("XOXÑ851130MJCÑNX70", Ok("1985-11-30"));
    // The 17th character is a digit, so the year is 1900, which had no 29 February.
    assert_birth_date("ÑUXX000229XOCRRR09", Err(CurpError::InvalidBirthDate));
    assert_birth_date("AAAA991231HASBBB94", Ok("1999-12-31"));
    assert_birth_date("", Err(CurpError::WrongLength { characters: 0 }));
    assert_birth_date("AAAA991231HASBBB9", Err(CurpError::WrongLength { characters: 17 }));
    assert_birth_date("AAAA991231HASBBB944", Err(CurpError::WrongLength { characters: 19 }));
    assert_birth_date("1AAA991231HASBBB94", Err(CurpError::InvalidInitials));
    assert_birth_date("ABAA991231HASBBB94", Err(CurpError::InvalidInitials));
    assert_birth_date("AA A991231HASBBB94", Err(CurpError::InvalidInitials));
    assert_birth_date("AAAA991331HASBBB94", Err(CurpError::InvalidBirthDate));
    assert_birth_date("AAAA9912A1HASBBB94", Err(CurpError::InvalidBirthDate));
    assert_birth_date("AAAA991231ZASBBB94", Err(CurpError::InvalidSex));
    assert_birth_date("AAAA991231HXXBBB94", Err(CurpError::InvalidState));
    assert_birth_date("AAAA991231HASBAB94", Err(CurpError::InvalidConsonants));
    assert_birth_date("AAAA991231HASBBB-4", Err(CurpError::InvalidHomonymCode));
    assert_birth_date("AAAA991231HASBBBÑ4", Err(CurpError::InvalidHomonymCode));
    assert_birth_date("AAAA991231HASBBB95", Err(CurpError::WrongCheckDigit));
    assert_birth_date("AAAA991231HASBBB9A", Err(CurpError::WrongCheckDigit));
}

#[test]
fn state_codes_are_sorted_unique_and_accepted() {
    assert!(STATES.is_sorted_by(|one, next| one < next));
    for state in STATES {
        let state = std::str::from_utf8(state).expect("two letters");
        let is_valid = |digit| Curp::parse(&format!("AAAA991231H{state}BBB9{digit}")).is_ok();
        assert_eq!((0..10).filter(|digit| is_valid(*digit)).count(), 1, "{state}");
    }
}

#[test]
fn curp_is_redacted_in_output_and_errors() {
    let curp = Curp::parse("AAAA991231HASBBB94").expect("a valid CURP");
    assert_eq!(format!("{curp:?} {curp}"), "Curp(…) …");
    for bad in ["AAAA991231HASBBB95", "AAAA991331HASBBB94", "AAAA991231HXXBBB94"] {
        let error = Curp::parse(bad).expect_err("one part is invalid");
        let output = format!("{error} {error:?}");
        assert!(!output.contains("AAAA") && !output.contains("991"), "{output}");
    }
}

/// Generates a fictitious CURP from random parts and the matching check digit.
fn curp() -> impl Strategy<Value = String> {
    let states = proptest::sample::select(&STATES[..]);
    let date = (0..100_u8, 1..13_u8, 1..29_u8);
    ("[A-ZÑ][AEIOUX][A-ZÑ]{2}", date, "[HMX]", states, "[B-DF-HJ-NP-TV-ZÑ]{3}", "[A-Z0-9]")
        .prop_map(|(initials, (year, month, day), sex, state, consonants, homonym)| {
            let state = std::str::from_utf8(state).expect("two letters");
            let body =
                format!("{initials}{year:02}{month:02}{day:02}{sex}{state}{consonants}{homonym}");
            let whole = (0..10).map(|digit| format!("{body}{digit}"));
            whole
                .into_iter()
                .find(|text| Curp::parse(text).is_ok())
                .expect("one check digit is valid")
        })
}

proptest! {
    #[test]
    fn changed_character_is_rejected_or_another_curp(
        text in curp(),
        at in 0..CURP_CHARACTERS,
        replacement in "[A-ZÑ0-9 é]",
    ) {
        let original = Curp::parse(&text).expect("the generated CURP is valid");
        let replacement = replacement.chars().next().expect("one character");
        let changed: String =
            text.chars().enumerate().map(|(i, c)| if i == at { replacement } else { c }).collect();
        let result = Curp::parse(&changed);
        prop_assert_eq!(result.is_ok_and(|other| other == original), changed == text);
    }

    #[test]
    fn arbitrary_text_does_not_panic(text: String) {
        let _ = Curp::parse(&text);
    }

    #[test]
    fn arbitrary_18_characters_do_not_panic(text in "\\PC{18}") {
        let _ = Curp::parse(&text);
    }
}
