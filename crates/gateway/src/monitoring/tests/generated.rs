//! Keeps the alert rules, the runbook, the metrics reference and the dashboard in step with the
//! code. With `CUPO_GENERATE=1`, the tests rewrite the generated parts.

use crate::limits::HEALTH_WINDOW;
use crate::monitoring::catalogue::{HAS_LEADER, MEMBERS, Metric, SECTIONS};
use crate::monitoring::condition::{Condition, Measure, Threshold, Unit};
use crate::monitoring::conditions::CONDITIONS;
use api::v1::HealthSeverity;
use i18n::Language;
use std::fmt::Write;
use std::path::{Path, PathBuf};

/// Restricts a metric that every program exports to cupo's nodes.
const JOB_SELECTOR: &str = r#"{job=~".*cupo.*"}"#;

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../cluster").join(name)
}

fn read(name: &str) -> String {
    std::fs::read_to_string(path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn check_generated(name: &str, expected: &str) {
    if std::env::var_os("CUPO_GENERATE").is_some() {
        std::fs::write(path(name), expected).expect("the file is writable");
    }
    let remedy = "run CUPO_GENERATE=1 cargo test -p gateway monitoring";
    assert!(read(name) == expected, "cluster/{name} is out of date: {remedy}");
}

fn alerts() -> impl Iterator<Item = &'static Condition> {
    CONDITIONS.iter().filter(|condition| condition.severity != HealthSeverity::Notice)
}

fn severity(condition: &Condition) -> String {
    format!("{:?}", condition.severity)
}

/// Returns the label of the metric that a condition measures, if it has one.
fn subject_label(condition: &Condition) -> Option<&'static str> {
    match condition.measure {
        Measure::Value(metric)
        | Measure::Ratio(metric, _)
        | Measure::TimeUntil(metric)
        | Measure::Increase(metric)
        | Measure::Mean(metric) => {
            assert!(metric.labels.len() <= 1, "{} has several labels", metric.name);
            metric.labels.first().copied()
        }
        Measure::Responds
        | Measure::AnyHasLeader
        | Measure::ClusterAbsent
        | Measure::UnscrapedMembers => None,
    }
}

/// Translates a condition to PromQL.
fn to_promql(condition: &Condition) -> String {
    let select = |Metric { name, labels, .. }: &Metric| match condition.subjects {
        [] if name.starts_with("cupo_") => (*name).to_owned(),
        [] => format!("{name}{JOB_SELECTOR}"),
        subjects => format!("{name}{{{}=~\"{}\"}}", labels[0], subjects.join("|")),
    };
    let window = format!("[{}m]", HEALTH_WINDOW.as_secs() / 60);
    let mut measure = match condition.measure {
        Measure::Value(metric) => select(metric),
        Measure::Ratio(part, whole) => format!("{} / {}", select(part), select(whole)),
        Measure::TimeUntil(metric) => format!("{} - time()", select(metric)),
        Measure::Increase(metric) => format!("increase({}{window})", select(metric)),
        Measure::Mean(Metric { name, .. }) => {
            format!("rate({name}_sum{window}) / rate({name}_count{window})")
        }
        Measure::Responds => format!("up{JOB_SELECTOR}"),
        Measure::AnyHasLeader => select(HAS_LEADER),
        // The first part finds one missing cluster among several. The second needs no history.
        Measure::ClusterAbsent => format!(
            "(group by (job) (max_over_time(up{JOB_SELECTOR}[1d])) \
             unless on (job) up{JOB_SELECTOR} == 1) \
             or on () label_replace(absent(up{JOB_SELECTOR}), \"job\", \"cupo\", \"\", \"\")"
        ),
        Measure::UnscrapedMembers => {
            format!("{} - on (job) group_left () count by (job) (up)", select(MEMBERS))
        }
    };
    if condition.is_cluster_wide {
        let labels: Vec<_> = ["job"].into_iter().chain(subject_label(condition)).collect();
        measure = format!("max by ({}) ({measure})", labels.join(", "));
    }
    match condition.threshold {
        Threshold::Above(limit) => format!("{measure} > {limit}"),
        Threshold::Below(limit) => format!("{measure} < {limit}"),
    }
}

fn pending_time(condition: &Condition) -> Option<String> {
    match condition.pending_seconds {
        0 => None,
        seconds if seconds % 60 == 0 => Some(format!("{}m", seconds / 60)),
        seconds => Some(format!("{seconds}s")),
    }
}

fn rule(condition: &Condition) -> String {
    let value = match condition.unit {
        Unit::Count => r#"{{ $value | printf "%.0f" }}"#,
        Unit::Seconds => "{{ $value | humanizeDuration }}",
        Unit::Bytes => "{{ $value | humanize1024 }}B",
        Unit::Fraction => "{{ $value | humanizePercentage }}",
    };
    let subject = format!("{{{{ $labels.{} }}}}", subject_label(condition).unwrap_or_default());
    let source = if condition.is_cluster_wide { "job" } else { "instance" };
    let cause = (condition.cause)(&subject, value).en.replace('\'', "''");
    let remedy = condition.remedy.into_language(Language::En).replace('\'', "''");
    let pending = pending_time(condition).map(|time| format!("\n        for: {time}"));
    format!(
        "
      - alert: {}
        expr: {}{}
        labels:
          severity: {}
        annotations:
          summary: '{{{{ $labels.{source} }}}}: {cause}'
          description: '{remedy}'
          runbook: cluster/docs/runbook.md#{}
",
        condition.name,
        to_promql(condition),
        pending.unwrap_or_default(),
        severity(condition).to_lowercase(),
        condition.name.to_lowercase(),
    )
}

#[test]
fn alert_rules_match_the_conditions() {
    let header = "# Generated from crates/gateway/src/monitoring/conditions.rs.\n\
                  groups:\n  - name: cupo\n    rules:";
    check_generated("monitoring/alerts.yml", &alerts().map(rule).fold(header.into(), append));
}

fn append(text: String, part: String) -> String {
    text + &part
}

#[test]
fn every_alert_has_a_rule_test() {
    let tests = read("monitoring/alerts.test.yml");
    for Condition { name, .. } in alerts() {
        assert!(tests.contains(&format!("alertname=\"{name}\"")), "no test expects {name}");
    }
}

/// An entry is a heading, a generated line that states the rule, and the steps to take.
#[test]
fn runbook_has_an_entry_for_each_condition() {
    let runbook = read("docs/runbook.md");
    let mut entries = runbook.split("\n### ");
    let mut expected = entries.next().unwrap_or_default().to_owned();
    for condition in CONDITIONS {
        let entry = entries.next().unwrap_or_default();
        let [heading, _, steps] = entry.splitn(3, "\n\n").collect::<Vec<_>>()[..] else {
            panic!("{} needs a heading, a rule and steps", condition.name);
        };
        assert_eq!(heading, condition.name, "the entries follow the order of the conditions");
        let pending = pending_time(condition).map(|time| format!(" for {time}"));
        let severity = severity(condition);
        let expression = to_promql(condition);
        let rule = format!("**{severity}** when `{expression}`{}.", pending.unwrap_or_default());
        write!(expected, "\n### {heading}\n\n{rule}\n\n{steps}").expect("a String accepts text");
    }
    assert_eq!(entries.next(), None, "an entry has no condition");
    check_generated("docs/runbook.md", &expected);
}

#[test]
fn metrics_reference_matches_the_catalogue() {
    let mut text = String::from(
        "# Metrics reference\n\n\
         Generated from `crates/gateway/src/monitoring/catalogue.rs`. \
         [Monitoring](monitoring.md#prometheus) explains how to\ncollect these metrics.\n",
    );
    for (section, metrics) in SECTIONS {
        text +=
            &format!("\n## {section}\n\n| Metric | Type | Labels | Meaning |\n|---|---|---|---|\n");
        for Metric { name, kind, labels, help } in *metrics {
            let labels: Vec<_> = labels.iter().map(|label| format!("`{label}`")).collect();
            text += &format!("| `{name}` | {} | {} | {help} |\n", kind.as_str(), labels.join(", "));
        }
    }
    check_generated("docs/metrics.md", &text);
}

#[test]
fn dashboard_uses_only_metrics_that_exist() {
    let dashboard = read("monitoring/dashboard.json");
    let words = dashboard.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
    let used: Vec<_> =
        words.filter(|word| word.starts_with("cupo_") || word.starts_with("process_")).collect();
    assert!(used.len() > 20, "{used:?}");
    for name in used {
        let mut metrics = SECTIONS.iter().flat_map(|(_, metrics)| metrics.iter());
        assert!(metrics.any(|metric| metric.name == name.trim_end_matches("_bucket")), "{name}");
    }
}
