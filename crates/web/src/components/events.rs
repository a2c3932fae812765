//! Describes journal events: the actor, the action and the legal basis.

use crate::components::staff::{StaffNames, login_resource};
use crate::components::{places, representatives};
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use api::names::Name;
use api::v1::event::Happening;
use api::v1::{self, Role, commitment_change, person_change};
use i18n::t;
use input::normalize::normalize;
use output::Cell;
use output::tables::{self, labels};

/// Fetches the facilities of these events and of their authors.
pub async fn fetch_facilities(
    context: &RequestContext<'_>,
    events: &[v1::Event],
) -> Result<FacilityDirectory, PageError> {
    let names = events.iter().flat_map(|item| [&item.facility, &item.author_facility]).collect();
    context.fetch_directory(names).await
}

/// Fetches the display names of the staff among these authors.
pub async fn fetch_names(
    context: &RequestContext<'_>,
    authors: impl IntoIterator<Item = Option<v1::Author>>,
) -> StaffNames {
    let staff = authors.into_iter().flatten().filter(|author| author.role() != Role::Citizen);
    let logins = staff.map(|author| login_resource(&author)).collect();
    context.fetch_staff_names(logins).await
}

/// Names a login by its role and number, as in `Referral desk, account 17`.
pub fn login_label(context: &RequestContext<'_>, author: v1::Author) -> String {
    let role = role_label(context, Some(author));
    t!(context, "web-staff-account", role, number = author.principal)
}

/// Parses a login as [`login_label`] writes it, as a role and a number, or as the API's `desk:17`.
pub fn parse_login(context: &RequestContext<'_>, text: &str) -> Option<v1::Author> {
    if let Ok(author) = input::values::author(&text.trim().replace(' ', ":")) {
        return Some(author);
    }
    let typed = normalize(text);
    let principal: u64 = typed.split(' ').find_map(|word| word.parse().ok())?;
    let roles = [Role::Desk, Role::Facility, Role::Operator, Role::Auditor, Role::Citizen];
    roles.into_iter().map(|role| v1::Author { principal, role: role.into() }).find(|author| {
        let short = format!("{} {principal}", role_label(context, Some(*author)));
        typed == normalize(&short) || typed == normalize(&login_label(context, *author))
    })
}

/// Returns the label of an author's role.
pub fn role_label(context: &RequestContext<'_>, author: Option<v1::Author>) -> &'static str {
    context.translate(match author.map_or(Role::Unspecified, |it| it.role()) {
        Role::Unspecified => t!("web-system"),
        Role::Desk => t!("web-referral-desk"),
        Role::Facility => t!("web-hospital-staff"),
        Role::Citizen => t!("web-patient-representative"),
        Role::Operator => t!("web-service-operator"),
        Role::Auditor => t!("web-auditor"),
    })
}

/// Formats a list of purposes.
pub fn format_purposes(context: &RequestContext<'_>, all: &[i32]) -> String {
    let word = |item: &i32| match v1::Purpose::try_from(*item) {
        Ok(v1::Purpose::Booking) => Cell::text(t!(context, "web-booking-booking-care")),
        _ => labels::purpose(*item),
    };
    context.cell_text(Cell::List(all.iter().map(word).collect()))
}

/// Describes an event in a sentence without a full stop. The messages select it by the API's name
/// for the kind. Events about no patient keep the CLI's words.
pub fn describe(context: &RequestContext<'_>, event: &v1::Event) -> String {
    let [kind, status] = tables::kind_and_status(event);
    let label = context.cell_title(kind);
    let status = context.cell_text(status);

    match &event.happening {
        Some(Happening::Commitment(change)) => {
            use commitment_change::Kind::{Corrected, Ended, Granted};
            let kind = match change.kind() {
                Granted | Ended => change.status().as_str_name(),
                Corrected if change.undone_status() == v1::CommitmentStatus::Cancelled => {
                    "RESTORED"
                }
                kind => kind.as_str_name(),
            };
            t!(context, "web-event-booking", kind, label, status)
        }
        Some(Happening::Referral(change)) => {
            let text = t!(context, "web-event-referral", kind = change.kind().as_str_name(), label);
            let has_status = change.stage != 0 || change.offer.iter().any(|it| it.refusal != 0);
            if has_status { format!("{text} ({status})") } else { text }
        }
        Some(Happening::Care(change)) => {
            let kind = change.kind().as_str_name().trim_start_matches("CARE_CHANGE_");
            t!(context, "web-event-care", kind, label)
        }
        Some(Happening::Person(change)) => describe_person_change(context, &label, change),
        Some(Happening::Cluster(change)) => describe_cluster_change(context, label, change),
        _ => label,
    }
}

fn describe_person_change(
    context: &RequestContext<'_>,
    label: &str,
    change: &v1::PersonChange,
) -> String {
    let mut text = match change.kind() {
        person_change::Kind::Disclosed => t!(context, "web-viewed-data").to_owned(),
        person_change::Kind::Denied => t!(context, "web-denied-access").to_owned(),
        kind => t!(context, "web-event-person", kind = kind.as_str_name(), label),
    };
    if let Some(item) = &change.representation {
        text = format!("{text}: {}", representatives::representative_label(context, item));
    }

    // A read on behalf of no institution needs no legal basis, and so no purpose.
    let institution = &change.institution_code;
    let needs_purpose = change.kind() != person_change::Kind::Disclosed || !institution.is_empty();
    if needs_purpose && !change.purposes.is_empty() {
        let purposes = format_purposes(context, &change.purposes);
        text = t!(context, "web-text-purposes", text, purposes);
    }
    if !institution.is_empty() {
        text = format!("{text} ({})", places::institution_label(institution));
    }
    text
}

/// Appends to `summary` the login that was renamed, if any, and its new display name or the
/// auditor's note.
fn describe_cluster_change(
    context: &RequestContext<'_>,
    summary: String,
    change: &v1::ClusterChange,
) -> String {
    let login = change.name.strip_prefix("staff/").map(|code| {
        parse_login(context, code).map_or_else(|| code.to_owned(), |it| login_label(context, it))
    });
    match (login, change.text.as_str()) {
        (None, "") => summary,
        (None, text) => format!("{summary}: {text}"),
        (Some(login), "") => format!("{summary} ({login})"),
        (Some(login), text) => format!("{summary} ({login}): {text}"),
    }
}

/// States an event's legal basis in a sentence, or returns `None` if none is recorded or needed.
pub fn legal_basis(context: &RequestContext<'_>, event: &v1::Event) -> Option<String> {
    let (basis, default_basis) = match event.happening.as_ref()? {
        Happening::Commitment(change) => {
            let is_grant = change.kind() == commitment_change::Kind::Granted;
            let is_policy_checked = event.policy_version.is_some() && !change.person.is_empty();
            (
                change.basis,
                (is_grant && is_policy_checked).then_some(t!("web-patient-own-institution")),
            )
        }
        Happening::Person(change) => {
            let is_own = event.author.is_some_and(|author| author.role() == Role::Citizen);
            let fallback =
                if is_own { t!("web-own-data-person-represent") } else { t!("web-duties") };
            (change.basis, (change.kind() == person_change::Kind::Disclosed).then_some(fallback))
        }
        Happening::Referral(change) => (change.basis, None),
        Happening::Care(change) => (change.basis, None),
        _ => return None,
    };

    let recorded = basis.map(|it| t!(context, "web-event-basis", kind = it.kind().as_str_name()));
    recorded.or(default_basis.map(|text| context.translate(text).to_owned()))
}

/// Fetches a booking's events, oldest first.
pub async fn booking_history(
    context: &RequestContext<'_>,
    id: u64,
) -> Result<Vec<v1::Event>, PageError> {
    let by = Some(v1::list_booking_history_request::By::Name(Name::Booking(id).to_string()));
    let page_size = client::limits::HISTORY_PAGE_MAX;
    let response =
        rpc!(context, Bookings.list_booking_history(ListBookingHistoryRequest { by, page_size }))?;
    Ok(response.histories.into_iter().flat_map(|history| history.events).collect())
}

/// Fetches a referral's events, oldest first.
pub async fn referral_history(
    context: &RequestContext<'_>,
    name: &str,
) -> Result<Vec<v1::Event>, PageError> {
    Ok(rpc_list!(
        context,
        Referrals
            .list_referral_history(ListReferralHistoryRequest { name: name.to_owned() })
            .events
    ))
}
