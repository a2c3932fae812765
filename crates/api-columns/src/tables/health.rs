//! The table of a cluster's problems.

use super::labels::enum_labels;
use crate::formats::Cell;
use crate::sheet;
use api::v1;
use i18n::t;

enum_labels! {
    /// Returns the label of a problem's severity.
    severity(v1::HealthSeverity) {
        Unspecified: "unspecified", t!("health-severity-unspecified");
        Notice: "notice", t!("health-severity-notice");
        Warning: "warning", t!("health-severity-warning");
        Critical: "critical", t!("health-severity-critical");
    }
}

sheet! {
    /// A problem, with its cause and its remedy.
    pub PROBLEM problem(problem: &v1::HealthProblem) {
        "severity" t!("health-column-severity") => severity(problem.severity);
        "node" t!("health-column-node") => problem.node_id.map_or(Cell::Empty, Cell::Number);
        "condition" t!("health-column-condition") => Cell::text(&problem.condition);
        "subject" t!("health-column-subject") => Cell::text(&problem.subject);
        "cause" t!("health-column-cause") => Cell::text(&problem.cause);
        "remedy" t!("health-column-remedy") => Cell::text(&problem.remedy);
    }
}
