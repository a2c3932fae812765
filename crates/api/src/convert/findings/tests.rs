//! Tests of parsing triage findings.

use super::*;

#[test]
fn proto_signs_match_rule_signs() {
    for number in 1..=u8::MAX {
        let proto_sign = v1::Sign::try_from(i32::from(number))
            .ok()
            .map(|sign| sign.as_str_name().replace('_', "").to_lowercase());
        let rule_sign =
            Sign::from_number(number).map(|sign| format!("sign{sign:?}").to_lowercase());
        assert_eq!(proto_sign, rule_sign, "{number}");
    }
}

#[test]
fn out_of_range_numbers_name_their_field() {
    type FieldSetter = fn(&mut v1::Findings, u32);
    let fields: [(&str, Measure, FieldSetter); 8] = [
        ("age_months", Measure::AgeMonths, |findings, value| findings.age_months = Some(value)),
        ("respiratory_rate", Measure::RespiratoryRate, |findings, value| {
            findings.respiratory_rate = Some(value);
        }),
        ("oxygen_saturation", Measure::OxygenSaturation, |findings, value| {
            findings.oxygen_saturation = Some(value);
        }),
        ("systolic", Measure::Systolic, |findings, value| findings.systolic = Some(value)),
        ("diastolic", Measure::Diastolic, |findings, value| findings.diastolic = Some(value)),
        ("heart_rate", Measure::HeartRate, |findings, value| findings.heart_rate = Some(value)),
        ("temperature_tenths", Measure::TemperatureTenths, |findings, value| {
            findings.temperature_tenths = Some(value);
        }),
        ("pain", Measure::Pain, |findings, value| findings.pain = Some(value)),
    ];
    for (field, measure, set) in fields {
        let (min, max) = bounds(measure);
        let parse_with = |value: i64| {
            let mut findings = v1::Findings::default();
            set(&mut findings, u32::try_from(value).expect("the test value fits in u32"));
            read(&findings)
        };
        let low = i64::from(min);
        let high = i64::from(max);
        for value in [low, high] {
            let findings = parse_with(value).expect("the value is in range");
            assert_eq!(findings.value_of(measure).map(i64::from), Some(value), "{field}");
        }
        for value in
            [low - 1, high + 1, i64::from(u32::MAX)].into_iter().filter(|value| *value >= 0)
        {
            let problem = Problem::OutOfRange { actual: value, min: low, max: high };
            assert_eq!(parse_with(value), Err(FieldError::new(field, problem)));
        }
    }
    let empty = read(&v1::Findings::default()).expect("empty findings are valid");
    assert_eq!(empty, Findings::default());
}

#[test]
fn undefined_enum_values_name_their_field() {
    let empty = v1::Findings::default;
    let invalid = [
        ("consciousness", v1::Findings { consciousness: 6, ..empty() }),
        ("pregnancy", v1::Findings { pregnancy: 4, ..empty() }),
        ("signs", v1::Findings { signs: vec![1, 0], ..empty() }),
        ("signs", v1::Findings { signs: vec![-1], ..empty() }),
        ("signs", v1::Findings { signs: vec![1; SIGNS_MAX + 1], ..empty() }),
    ];
    for (field, findings) in invalid {
        assert_eq!(read(&findings).expect_err("the findings are invalid").field, field);
        let error = suggest(Some(&findings)).expect_err("the findings are invalid");
        assert_eq!(error.field, format!("findings.{field}"));
    }
    assert_eq!(suggest(None), Ok(None));
    assert_eq!(suggest(Some(&empty())), Ok(None));
}

#[test]
fn enum_values_keep_their_numbers() {
    for number in 1..=5 {
        let findings = read(&v1::Findings { consciousness: number, ..Default::default() });
        let read = findings.expect("defined enum value").consciousness;
        assert_eq!(read.map(|answer| answer as i32), Some(number));
    }
    for number in 1..=3 {
        let findings = read(&v1::Findings { pregnancy: number, ..Default::default() });
        assert_eq!(
            findings.expect("defined enum value").pregnancy.map(|value| value as i32),
            Some(number)
        );
    }
}
