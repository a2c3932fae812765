//! Tables and labels for reports on which staff members accessed personal data.

use super::audit::{ACCESS, access};
use super::labels::{self, enum_labels};
use super::{bookings, consents, times};
use crate::formats::{Cell, Rows};
use crate::sheet;
use api::convert::request::author_text;
use api::names::last_segment;
use api::v1::event::Happening;
use api::v1::{self, AccessBasis, AccessKind};
use i18n::{Texts, t};

/// The kinds of access that a filter can select.
pub const ACCESS_KINDS: [i32; 6] = [
    AccessKind::Read as i32,
    AccessKind::ListRead as i32,
    AccessKind::Booking as i32,
    AccessKind::Rejected as i32,
    AccessKind::StaffStatement as i32,
    AccessKind::Bulk as i32,
];

/// The legal bases that a filter can select.
pub const LEGAL_BASES: [i32; 6] = [
    AccessBasis::Duties as i32,
    AccessBasis::Consent as i32,
    AccessBasis::Emergency as i32,
    AccessBasis::JudicialOrder as i32,
    AccessBasis::ConsentRequest as i32,
    AccessBasis::Kept as i32,
];

enum_labels! {
    /// Returns the label of a kind of access.
    kind(AccessKind) {
        Unspecified: "any", t!("staff-kind-any");
        Read: "read", t!("staff-kind-read");
        ListRead: "list-read", t!("staff-kind-list-read");
        Booking: "booking", t!("staff-kind-booking");
        Rejected: "rejected", t!("staff-kind-rejected");
        StaffStatement: "staff-statement", t!("staff-kind-staff-statement");
        Bulk: "bulk", t!("staff-kind-bulk");
    }

    /// Returns the label of a rule that detects unusual access.
    rule(v1::FindingRule) {
        Unspecified: "unspecified", t!("staff-rule-unspecified");
        ManyPeople: "many-people", t!("staff-rule-many-people");
        Rejections: "rejections", t!("staff-rule-rejections");
        Emergencies: "emergencies", t!("staff-rule-emergencies");
        StaffStatements: "staff-statements", t!("staff-rule-staff-statements");
        Night: "night", t!("staff-rule-night");
    }
}

/// Returns the label of an access's legal basis.
#[must_use]
pub fn basis(number: i32) -> Cell {
    match AccessBasis::try_from(number) {
        Ok(AccessBasis::Duties) => Cell::Label { code: "duties", names: t!("staff-basis-duties") },
        _ => labels::basis_kind(number),
    }
}

/// Returns the person that an event concerns; empty if there is none.
#[must_use]
pub fn event_person_id(event: &v1::Event) -> &[u8] {
    match &event.happening {
        Some(Happening::Commitment(change)) => &change.person,
        Some(Happening::Person(change)) => &change.person,
        Some(Happening::Agenda(change)) => &change.person,
        Some(Happening::Referral(change)) => &change.person,
        Some(Happening::Care(change)) => &change.person,
        _ => &[],
    }
}

/// Returns a warning if a report does not cover its whole period.
#[must_use]
pub fn incomplete_warning(coverage: Option<&v1::AccessCoverage>) -> Option<Texts<String>> {
    let until = times::moment(Some(coverage?.incomplete_until_time.as_ref()?), times::NO_FACILITY);
    Some(Texts::from_fn(|language| {
        t!(language, "staff-report-incomplete", until = until.to_display_text(language))
    }))
}

sheet! {
    /// A login with its display name and workplace.
    VIEWER viewer(viewer: &v1::Viewer) {
        "author" t!("column-event-author") => consents::author(viewer.login.as_ref());
        "display_name" t!("staff-column-display-name") => Cell::text(&viewer.display_name);
        "works_at" t!("column-event-works-at") => Cell::text(last_segment(&viewer.facility));
    }
}

sheet! {
    /// A table row with the totals of one staff login's accesses to personal data.
    TOTALS totals(row: &v1::ViewerSummary) {
        "people" t!("staff-column-people") => Cell::Count(row.people.into());
        "accesses" t!("staff-column-accesses") => Cell::Count(row.accesses.into());
        "reads" t!("staff-column-reads") => Cell::Count(row.reads.into());
        "rejected" t!("staff-column-rejected") => Cell::Count(row.rejected.into());
        "bases" t!("column-seen-basis") =>
            Cell::List(row.bases.iter().map(|entry| basis(entry.basis)).collect());
        "last_time" t!("staff-column-last-time") =>
            times::moment(row.last_time.as_ref(), times::NO_FACILITY);
    }
}

sheet! {
    /// A table row that summarises one staff login's accesses to personal data in a period.
    SUMMARY summary(row: &v1::ViewerSummary) = {
        VIEWER row.viewer.as_ref().map(viewer);
        TOTALS totals(row);
    }
}

sheet! {
    /// The columns for the staff member who accessed the data, and the person whose data it was.
    PARTIES parties(event: &v1::Event, display_name: &str) {
        "display_name" t!("staff-column-display-name") => Cell::text(display_name);
        "person" t!("column-event-person") => bookings::person(event_person_id(event));
    }
}

sheet! {
    /// A table row for one access to personal data, with the staff member's name and the person
    /// whose data it was.
    NAMED_ACCESS named_access(event: &v1::Event, display_name: &str) = {
        ACCESS access(event);
        PARTIES parties(event, display_name);
    }
}

sheet! {
    /// A table row for a detected case of unusual access to personal data, with an auditor's latest
    /// review of it.
    pub FINDING finding(finding: &v1::Finding) {
        let viewer = finding.viewer.clone().unwrap_or_default();
        let review = finding.reviews.first().cloned().unwrap_or_default();
        "name" t!("staff-column-finding") => Cell::text(&finding.name);
        "display_name" t!("staff-column-display-name") => Cell::text(viewer.display_name);
        "rule" t!("staff-column-rule") => rule(finding.rule);
        "count" t!("staff-column-count") => Cell::Count(finding.count.into());
        "threshold" t!("staff-column-threshold") => Cell::Count(finding.threshold.into());
        "open" t!("staff-column-open") => Cell::Flag(finding.open);
        "auditor" t!("staff-column-auditor") =>
            consents::author(review.auditor.and_then(|auditor| auditor.login).as_ref());
        "note" t!("staff-column-note") => Cell::text(review.note);
    }
}

/// Returns the rows of an access summary, one per staff login.
#[must_use]
pub fn summary_rows(response: &v1::GetAccessSummaryResponse) -> Rows {
    SUMMARY.with_rows(response.viewers.iter().map(summary))
}

/// Returns the table of a page of accesses.
#[must_use]
pub fn access_rows(response: &v1::ListAccessesResponse) -> Rows {
    NAMED_ACCESS.with_rows(response.events.iter().map(|event| {
        let login = event.author.as_ref().map(author_text).unwrap_or_default();
        named_access(event, response.display_names.get(&login).map_or("", String::as_str))
    }))
}
