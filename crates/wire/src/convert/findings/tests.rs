//! Tests of parsing triage findings.

use super::*;

#[test]
fn proto_signs_match_rule_signs() {
    for number in 1..=u8::MAX {
        let published = v1::Sign::try_from(i32::from(number)).ok();
        let published = published.map(|sign| sign.as_str_name().replace('_', "").to_lowercase());
        let known = Sign::from_number(number);
        let known = known.map(|sign| format!("sign{sign:?}").to_lowercase());
        assert_eq!(published, known, "{number}");
    }
}

#[test]
fn out_of_range_numbers_name_their_field() {
    type Set = fn(&mut v1::Findings, u32);
    let fields: [(&str, Measure, Set); 8] = [
        ("age_months", Measure::AgeMonths, |found, value| found.age_months = Some(value)),
        ("respiratory_rate", Measure::RespiratoryRate, |found, value| {
            found.respiratory_rate = Some(value);
        }),
        ("oxygen_saturation", Measure::OxygenSaturation, |found, value| {
            found.oxygen_saturation = Some(value);
        }),
        ("systolic", Measure::Systolic, |found, value| found.systolic = Some(value)),
        ("diastolic", Measure::Diastolic, |found, value| found.diastolic = Some(value)),
        ("heart_rate", Measure::HeartRate, |found, value| found.heart_rate = Some(value)),
        ("temperature_tenths", Measure::TemperatureTenths, |found, value| {
            found.temperature_tenths = Some(value);
        }),
        ("pain", Measure::Pain, |found, value| found.pain = Some(value)),
    ];
    for (field, measure, set) in fields {
        let (min, max) = bounds(measure);
        let given = |value: i64| {
            let mut found = v1::Findings::default();
            set(&mut found, u32::try_from(value).expect("the test value fits in u32"));
            read(&found)
        };
        let (low, high) = (i64::from(min), i64::from(max));
        for value in [low, high] {
            let found = given(value).expect("the value is in range");
            assert_eq!(found.measured(measure).map(i64::from), Some(value), "{field}");
        }
        for value in [low - 1, high + 1, i64::from(u32::MAX)].into_iter().filter(|one| *one >= 0) {
            let problem = Problem::Range { given: value, min: low, max: high };
            assert_eq!(given(value), Err(FieldError::new(field, problem)));
        }
    }
    let nothing = read(&v1::Findings::default()).expect("empty findings are valid");
    assert_eq!(nothing, Findings::default());
}

#[test]
fn undefined_enum_values_name_their_field() {
    let nothing = v1::Findings::default;
    let wrong = [
        ("consciousness", v1::Findings { consciousness: 6, ..nothing() }),
        ("pregnancy", v1::Findings { pregnancy: 4, ..nothing() }),
        ("signs", v1::Findings { signs: vec![1, 0], ..nothing() }),
        ("signs", v1::Findings { signs: vec![-1], ..nothing() }),
        ("signs", v1::Findings { signs: vec![1; SIGNS_MAX + 1], ..nothing() }),
    ];
    for (field, found) in wrong {
        assert_eq!(read(&found).expect_err("the findings are invalid").field, field);
        let error = suggest(Some(&found)).expect_err("the findings are invalid");
        assert_eq!(error.field, format!("findings.{field}"));
    }
    assert_eq!(suggest(None), Ok(None));
    assert_eq!(suggest(Some(&nothing())), Ok(None));
}

#[test]
fn enum_values_keep_their_numbers() {
    for number in 1..=5 {
        let found = read(&v1::Findings { consciousness: number, ..Default::default() });
        let read = found.expect("defined enum value").consciousness;
        assert_eq!(read.map(|answer| answer as i32), Some(number));
    }
    for number in 1..=3 {
        let found = read(&v1::Findings { pregnancy: number, ..Default::default() });
        assert_eq!(
            found.expect("defined enum value").pregnancy.map(|one| one as i32),
            Some(number)
        );
    }
}
