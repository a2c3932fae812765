//! The measured users, and their everyday pages and calls.

use crate::generated::workplaces::{SURNAME, Workplaces};
use crate::patients::patient;
use api::v1::Job;

/// The name of a facility's own report.
pub const DIRECTOR_REPORT: &str = "director-report";

/// Who opens a page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum User {
    Public,
    Citizen,
    Desk,
    Regulator,
    /// A member of the hospital's staff.
    Staff(Job),
    ClinicReceptionist,
    Operator,
    Auditor,
}

/// A page, or a call of the JSON API.
#[derive(Clone)]
pub struct Page {
    pub name: &'static str,
    pub user: User,
    pub path: String,
    /// The form that is posted, if any.
    pub form: Option<String>,
    /// A text that the response has only if it shows its data.
    pub expected: String,
}

impl Page {
    fn new(name: &'static str, user: User, path: impl Into<String>, expected: &str) -> Self {
        Self { name, user, path: path.into(), form: None, expected: expected.to_owned() }
    }

    /// Whether it shows a state or the country, so that its answer grows with them.
    pub const fn is_regional(&self) -> bool {
        matches!(self.user, User::Regulator | User::Operator | User::Auditor)
    }
}

/// Returns the measured pages and calls.
pub fn everyday(Workplaces { hospital, date, .. }: &Workplaces) -> Vec<Page> {
    use Job::*;
    let ward = |name, job, page: &str, expected| {
        Page::new(name, User::Staff(job), format!("/web/ward/{page}"), expected)
    };
    let call = |name, user, path: String, expected| Page::new(name, user, path, expected);
    let own = format!("facilities/{hospital}");
    let nurse = User::Staff(Nurse);
    // A synthetic facility's name has the serial number of its code.
    let serial = &hospital.as_str()[5..10];

    vec![
        Page::new("front-page", User::Public, "/web/", "camas libres"),
        Page::new("emergency-rooms", User::Public, "/web/emergency?near=68000", "id=\"rooms\""),
        Page::new("citizen-home", User::Citizen, "/web/citizen/", "booking?id="),
        Page::new("citizen-visits", User::Citizen, "/web/citizen/visits", "booking?id="),
        Page::new("desk-home", User::Desk, "/web/desk/", SURNAME),
        search("desk-search", User::Desk, "/web/desk/", "card"),
        ward("nurse-board", Nurse, "", SURNAME),
        ward("nurse-patients", Nurse, "patients", SURNAME),
        ward("ward-doctor-referrals", WardDoctor, "referrals", SURNAME),
        ward("clinic-doctor-day", ClinicDoctor, &format!("day?date={date}"), SURNAME),
        ward("reception-list", Receptionist, &format!("day?date={date}&view=list"), SURNAME),
        ward("reception-week", Receptionist, &format!("week?date={date}"), "day?"),
        ward("reception-calls", Receptionist, "calls", SURNAME),
        search("reception-search", User::Staff(Receptionist), "/web/ward/find", "query"),
        ward("pharmacist-medicines", Pharmacist, "medicines", "Medicamento de ejemplo"),
        ward("laboratory-studies", Laboratory, "studies", SURNAME),
        ward("administrator-hospital", Administrator, "hospital", "bed-general-adult"),
        ward(DIRECTOR_REPORT, Director, "report", "report.csv"),
        call("api-referrals", User::Desk, format!("/v1/referrals?origin={own}"), "referrals/"),
        call("api-capacities", nurse, format!("/v1/{own}/capacities"), "bed-general-adult"),
        call("api-bookings", nurse, format!("/v1/{own}/bookings"), "bookings/"),
        Page::new("regulator-console", User::Regulator, "/web/desk/regulation", serial),
        Page::new("regulator-board", User::Regulator, "/web/desk/regulation-board", serial),
        Page::new("wall", User::Operator, "/web/operator/", "state="),
        Page::new("auditor-home", User::Auditor, "/web/auditor/", "<form"),
    ]
}

/// Returns the screens that stay open, each with the path of its stream of changes.
pub fn live_screens(workplaces: &Workplaces) -> Vec<(&'static str, Page)> {
    let stream = |page: &Page| match page.name {
        "desk-home" => Some("/web/desk/live"),
        "nurse-board" => Some("/web/ward/live"),
        "regulator-console" => Some("/web/desk/regulation-live"),
        "wall" => Some("/web/operator/live"),
        _ => None,
    };
    everyday(workplaces).into_iter().filter_map(|page| Some((stream(&page)?, page))).collect()
}

/// Returns a search among the clinic's patients.
pub fn clinic_search() -> Page {
    search("clinic-search", User::ClinicReceptionist, "/web/ward/find", "query")
}

/// Returns the reports about the whole country.
pub fn national_reports() -> [Page; 2] {
    [
        Page::new("national-report", User::Operator, "/web/operator/report", "report.csv"),
        Page::new("national-comparison", User::Operator, "/web/operator/compare", "compare.csv"),
    ]
}

/// Returns a search for a patient whom both the hospital and the clinic have.
fn search(name: &'static str, user: User, path: &str, field: &str) -> Page {
    let typed = patient(0).full_name;
    let encoded: String = typed.bytes().map(|byte| format!("%{byte:02X}")).collect();
    let form = Some(format!("pick=search&{field}={encoded}"));
    Page { form, ..Page::new(name, user, path, &format!("{typed} {SURNAME}")) }
}
