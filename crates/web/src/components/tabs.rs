//! The tabs of each portal. A ward's and a desk's depend on the user's job, and the first is their
//! start page.

use crate::request::context::RequestContext;
use crate::request::portal::Portal;
use crate::ui::{Icon, TabLink};
use api::v1::Job;
use i18n::{Message, t};

/// The URL of a portal's board for a user who starts elsewhere. Without a query, it would redirect
/// to their start page.
pub const BOARD_URL: &str = "?board=1";

/// A tab that every user of a portal has: its label, its icon and its pages. It opens the first.
type Section = (Message, Icon, &'static [&'static str]);

const CITIZEN_SECTIONS: &[Section] = &[
    (t!("web-citizen-tab-home"), Icon::Home, &["", "medicines", "line", "studies", "documents"]),
    (
        t!("web-appointments"),
        Icon::Calendar,
        &["visits", "booking", "book", "hours", "check", "waiting"],
    ),
    (t!("web-citizen-tab-credential"), Icon::Card, &["credential"]),
    (
        t!("web-citizen-menu-account"),
        Icon::User,
        &["profile", "details", "family", "permissions", "seen"],
    ),
];

const INCIDENT_PAGES: &[&str] =
    &["incidents", "incident", "incident-add", "incident-patient", "incident-cancel"];

const OPERATIONS_SECTIONS: &[Section] = &[
    (
        t!("web-workplace-operations"),
        Icon::Live,
        &["", "status", "suspend", "health", "shortages", "regulation", "regulation-board"],
    ),
    (t!("incident-all"), Icon::Ambulance, INCIDENT_PAGES),
    (t!("web-report-tab"), Icon::Chart, &["report", "compare", "statement"]),
    (t!("web-operator-services"), Icon::Bed, &["services", "service-status", "import"]),
    (t!("web-operator-holidays"), Icon::Calendar, &["holidays"]),
];

const AUDITOR_SECTIONS: &[Section] = &[
    (t!("web-auditor-search"), Icon::Find, &["", "person", "booking", "journal", "verify"]),
    (t!("web-auditor-open"), Icon::Warning, &["findings", "owed", "disputes"]),
    (t!("web-auditor-tab-summary"), Icon::Chart, &["summary"]),
    (t!("web-auditor-tab-accesses"), Icon::Shield, &["accesses"]),
];

/// The filter that all of an auditor's reports have, and that their tabs keep.
pub const AUDIT_SCOPE: &[&str] = &["first", "last_day", "role", "facility"];

/// A section of the ward's or the desk's portal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    Desk,
    Regulation,
    Incidents,
    OnCall,
    Beds,
    /// The same board as `Beds`, for staff who only answer its requests.
    Requests,
    /// Routine referrals.
    Inbox,
    Status,
    /// The admitted patients.
    Patients,
    /// The search among all of the facility's patients.
    Find,
    Duplicates,
    Referrals,
    /// A doctor's own patients of the day.
    Consultations,
    Day,
    Week,
    Calls,
    Hospital,
    /// Medicines, stock, studies and documents together.
    Care,
    Medicines,
    Stock,
    Studies,
    Documents,
    Report,
    Import,
    Menu,
}

impl Tab {
    /// Returns the label and the pages, starting with the one that the tab opens.
    fn definition(self) -> (Message, &'static [&'static str]) {
        match self {
            Self::Desk => (Portal::Desk.into(), &[""]),
            Self::Regulation => (
                t!("web-regulation-tab"),
                &["regulation", "regulation-board", "regulation-redirect", "regulation-notes"],
            ),
            Self::Incidents => (t!("incident-all"), INCIDENT_PAGES),
            Self::OnCall => (t!("web-transfer-on-call"), &["on-call"]),
            Self::Beds => (
                t!("web-ward-beds"),
                &["", "refuse", "withdraw", "count", "tap", "restore", "queue", "beds"],
            ),
            Self::Requests => (t!("web-account-requests"), &["", "refuse"]),
            Self::Inbox => (t!("web-inbox-tab"), &["inbox"]),
            Self::Status => (t!("diversion-tab"), &["status", "suspend"]),
            Self::Patients => {
                (t!("web-ward-tab-admitted"), &["patients", "discharge", "transfer", "death"])
            }
            Self::Find => {
                (t!("web-ward-tab-patients"), &["find", "patient", "details", "waiting-list"])
            }
            Self::Duplicates => (
                t!("web-duplicates-tab"),
                &["duplicates", "merge", "merges", "unmerge", "identity-requests"],
            ),
            Self::Referrals => (
                t!("web-referral-all"),
                &["referrals", "referral", "referral-note", "referral-return", "referral-print"],
            ),
            Self::Consultations => (t!("web-consulting-title"), &["consultations", "consultation"]),
            Self::Day => (
                t!("web-agenda-title"),
                &["day", "check-in", "booking", "exchange", "close-day", "series-visits"],
            ),
            Self::Week => (t!("web-ward-tab-week"), &["week"]),
            Self::Calls => (t!("web-ward-tab-calls"), &["calls"]),
            Self::Hospital => (
                t!("web-hospital-tab"),
                &[
                    "hospital",
                    "hospital-beds",
                    "hospital-contact",
                    "hospital-capability",
                    "service-status",
                    "accounts",
                    "services",
                    "schedule",
                    "recompute",
                    "schedule-undo",
                    "subscription",
                    "add-service",
                    "practitioners",
                    "absences",
                    "orders",
                ],
            ),
            Self::Care => (
                t!("web-care-tab"),
                &["medicines", "line", "stock", "studies", "study", "study-search", "documents"],
            ),
            Self::Medicines => (t!("web-care-medicines"), &["medicines", "line"]),
            Self::Stock => (t!("web-ward-tab-stock"), &["stock"]),
            Self::Studies => {
                (t!("web-care-studies"), &["studies", "study", "study-search", "preparation"])
            }
            Self::Documents => (t!("web-care-documents"), &["documents"]),
            Self::Report => (t!("web-report-tab"), &["report", "compare", "statement"]),
            Self::Import => (t!("web-import-tab"), &["import", "import-undo"]),
            Self::Menu => (t!("web-account-menu"), &["menu"]),
        }
    }

    pub const fn icon(self) -> Icon {
        match self {
            Self::Desk | Self::Requests | Self::Incidents => Icon::Ambulance,
            Self::Beds => Icon::Bed,
            Self::Status | Self::Regulation => Icon::Live,
            Self::Patients | Self::Day | Self::Duplicates => Icon::People,
            Self::Referrals | Self::Inbox => Icon::Swap,
            Self::Consultations => Icon::User,
            Self::Find => Icon::Find,
            Self::Week => Icon::Calendar,
            Self::Calls | Self::OnCall => Icon::Phone,
            Self::Hospital => Icon::Pin,
            Self::Care | Self::Medicines => Icon::Pill,
            Self::Studies => Icon::Flask,
            Self::Stock | Self::Documents => Icon::Document,
            Self::Report => Icon::Chart,
            Self::Import => Icon::Save,
            Self::Menu => Icon::Home,
        }
    }

    /// Returns the page that the tab opens; empty for the portal's board.
    pub fn page(self) -> &'static str {
        self.definition().1[0]
    }

    /// Returns the tab's label and path.
    pub fn link(self, context: &RequestContext<'_>) -> (&'static str, String) {
        let page = match self.page() {
            "" if !start_page(context).is_empty() => BOARD_URL,
            page => page,
        };
        let label = match self {
            Self::Hospital if !context.has_beds => t!("web-hospital-tab-clinic"),
            _ => self.definition().0,
        };
        (context.translate(label), context.home_path() + page)
    }
}

/// Returns the job of the user's account, or else the one that they chose for this session.
pub fn current_job(context: &RequestContext<'_>) -> Job {
    let chosen = context.cookie("job").parse::<i32>().unwrap_or_default();
    match context.caller.job() {
        Job::Unspecified => Job::try_from(chosen).unwrap_or_default(),
        job => job,
    }
}

/// Returns the user's tabs; none if the portal has none or the user has not signed in.
pub fn for_user(context: &RequestContext<'_>) -> Vec<Tab> {
    let job = current_job(context);
    let is_manager = context.caller.manages_accounts;
    match context.portal {
        _ if context.caller.facility.is_empty() => Vec::new(),
        Some(Portal::Ward) => ward_tabs(job, is_manager, context.has_beds),
        Some(Portal::Desk) if context.is_regulator() => {
            let tabs = [Tab::Regulation, Tab::Incidents, Tab::OnCall, Tab::Desk];
            tabs.into_iter().chain(is_manager.then_some(Tab::Report)).collect()
        }
        Some(Portal::Desk) if job == Job::Director => vec![Tab::Report, Tab::Desk],
        Some(Portal::Desk) if is_manager => vec![Tab::Desk, Tab::Report],
        _ => Vec::new(),
    }
}

/// Returns the user's start page; empty for the portal's board.
pub fn start_page(context: &RequestContext<'_>) -> &'static str {
    for_user(context).first().map_or("", |tab| tab.page())
}

fn ward_tabs(job: Job, is_manager: bool, has_beds: bool) -> Vec<Tab> {
    use Tab::*;
    let mut tabs = match job {
        Job::Unspecified | Job::Regulator => {
            vec![Beds, Status, Patients, Day, Week, Calls, Hospital, Care, Inbox, Find]
        }
        Job::Nurse => vec![Beds, Patients, Status, Day],
        Job::WardDoctor => vec![Beds, Patients, Referrals, Status, Studies, Documents],
        Job::ClinicDoctor => {
            vec![Consultations, Day, Find, Inbox, Week, Requests, Referrals, Studies, Documents]
        }
        Job::Receptionist => vec![Day, Find, Week, Calls, Requests, Duplicates],
        Job::Pharmacist => vec![Medicines, Stock],
        Job::Laboratory => vec![Studies, Day, Documents, Find],
        Job::Administrator => vec![Hospital, Week, Status, Import],
        Job::Director => vec![Report, Beds, Status, Hospital, Week],
    };
    if is_manager && tabs[0] != Hospital {
        tabs.retain(|tab| *tab != Hospital);
        tabs.insert(1, Hospital);
    }
    for tab in [Report, Import] {
        if is_manager && !tabs.contains(&tab) {
            tabs.push(tab);
        }
    }
    tabs.push(Menu);
    if has_beds { tabs } else { without_beds(tabs) }
}

/// Returns every section of the ward's portal.
pub fn ward_sections(has_beds: bool) -> Vec<Tab> {
    use Tab::*;
    let tabs = vec![
        Beds,
        Patients,
        Referrals,
        Inbox,
        Status,
        Consultations,
        Day,
        Find,
        Duplicates,
        Week,
        Calls,
        Hospital,
        OnCall,
        Medicines,
        Stock,
        Studies,
        Documents,
        Report,
        Import,
    ];
    if has_beds { tabs } else { without_beds(tabs) }
}

fn without_beds(mut tabs: Vec<Tab>) -> Vec<Tab> {
    if tabs[0] != Tab::Beds {
        tabs.retain(|tab| *tab != Tab::Beds);
        return tabs;
    }
    tabs.retain(|tab| !matches!(tab, Tab::Beds | Tab::Patients | Tab::Day | Tab::OnCall));
    [vec![Tab::Day, Tab::Requests], tabs].concat()
}

/// Returns the links to the user's sections; none before they have signed in.
pub fn links(context: &RequestContext<'_>) -> Vec<TabLink> {
    let here = context.page.as_str();
    let sections = match context.portal {
        _ if context.caller.author.is_none() => return Vec::new(),
        Some(Portal::Citizen) if context.acting_for.is_some() => return relative_links(context),
        Some(Portal::Citizen) => CITIZEN_SECTIONS,
        Some(Portal::Operations) => OPERATIONS_SECTIONS,
        Some(Portal::Auditor) => AUDITOR_SECTIONS,
        _ => {
            let to_link = |tab: Tab| {
                let (label, path) = tab.link(context);
                let link = TabLink::new(label, path, tab.definition().1.contains(&here));
                link.icon(tab.icon()).index(tab == Tab::Menu)
            };
            return for_user(context).into_iter().map(to_link).collect();
        }
    };

    let kept = if context.portal == Some(Portal::Auditor) { AUDIT_SCOPE } else { &[] };
    let to_link = |(label, icon, pages): &Section| {
        let path = context.home_path() + &context.fields.only(kept).to_url(pages[0]);
        TabLink::new(context.translate(*label), path, pages.contains(&here)).icon(*icon)
    };
    sections.iter().map(to_link).collect()
}

/// Returns the tabs of a citizen who acts for a relative. They stay with that relative, except for
/// the last, which leads back to the user's own pages.
fn relative_links(context: &RequestContext<'_>) -> Vec<TabLink> {
    let allowed = CITIZEN_SECTIONS.iter().filter(|(.., pages)| match pages[0] {
        "credential" => false,
        "profile" => context.caller.verified,
        _ => true,
    });
    let links = allowed.map(|(label, icon, pages)| {
        let is_current = pages.contains(&context.page.as_str());
        TabLink::new(context.translate(*label), format!("./{}", pages[0]), is_current).icon(*icon)
    });

    let own = TabLink::new(t!(context, "web-citizen-tab-own"), context.home_path(), false);
    links.chain([own.icon(Icon::Undo)]).collect()
}

/// Names the user's job, or their portal if they have none.
pub fn job_label(context: &RequestContext<'_>) -> String {
    let job = if context.is_regulator() { Job::Regulator } else { current_job(context) };
    match (job, context.portal) {
        (Job::Unspecified, Some(portal)) => context.translate(portal).to_owned(),
        (job, _) => context.cell_title(output::tables::accounts::job(job.into())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use output::tables::accounts::all_jobs;

    #[test]
    fn facility_without_beds_never_shows_or_starts_on_them() {
        for job in all_jobs() {
            let tabs = ward_tabs(job, false, false);
            assert_ne!(tabs[0].page(), "", "{job:?}");
            assert!(!tabs.contains(&Tab::Beds) && !tabs.contains(&Tab::Patients), "{job:?}");
        }
        assert_eq!(ward_tabs(Job::Nurse, false, false)[..2], [Tab::Day, Tab::Requests]);
    }

    #[test]
    fn manager_has_each_tab_once_and_the_menu_has_them_all() {
        for (job, has_beds) in all_jobs().flat_map(|job| [(job, true), (job, false)]) {
            let mut tabs = ward_tabs(job, true, has_beds);
            assert_eq!(tabs.pop(), Some(Tab::Menu));
            assert!(tabs.contains(&Tab::Report) && tabs.contains(&Tab::Import), "{job:?}");
            for (index, tab) in tabs.iter().enumerate() {
                assert!(!tabs[..index].contains(tab), "{job:?}: {tab:?}");
                assert!(ward_sections(has_beds).iter().any(|it| it.page() == tab.page()));
            }
        }
    }
}
