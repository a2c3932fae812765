//! Consents at the desk: recording one that opens the patient's records, countersigning a
//! colleague's, and withdrawing one.

use crate::components::forms::{self, Line};
use crate::components::when::DAY_SECONDS;
use crate::components::{consent, frame, places};
use crate::request::calls::numbered;
use crate::request::cases::Case;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use i18n::t;
use maud::{Markup, html};
use uuid::Uuid;
use wire::v1::{self, Purpose};

/// The validity of a consent recorded here, in days.
const DAYS: u64 = 30;

/// Renders the form that records a consent for the patient in `case`.
pub async fn page(visit: &Visit<'_>) -> Answer {
    form(visit, &super::case::remembered(visit)?, None)
}

/// Renders the consent form, with an optional message above it.
pub fn form(visit: &Visit<'_>, case: &Case, reason: Option<&str>) -> Answer {
    let institution = places::institution(&visit.caller.institution_code);
    let fields = html! {
        label for="code" { (t!(visit, "web-desk-code-credential")) }
        p.hint id="code-hint" { (t!(visit, "web-desk-scan-even-scanned-when")) }
        input id="code" name="code" autocomplete="off" aria-describedby="code-hint";
        div.actions { button.main { (t!(visit, "web-desk-say-yes")) } }
    };
    let body = html! {
        p { strong { (case.0.text("mark")) } }
        @if let Some(reason) = reason { (forms::alarm(reason)) }
        (super::case::earlier(visit, case))
        p { (t!(visit, "web-desk-ask-permit-book", institution, days = DAYS)) }
        (forms::form("consent", case.name(), fields))
        (back(visit, case))
    };
    visit.page(t!(visit, "web-desk-record-permission"), body)
}

fn back(visit: &Visit<'_>, case: &Case) -> Markup {
    html! {
        p {
            a href=(case.0.only(&["case", "need"]).to("case")) { (t!(visit,
                "web-desk-back-person")) }
        }
    }
}

/// Records a consent for this desk's institution.
pub async fn record(visit: &Visit<'_>) -> Answer {
    let case = super::case::remembered(visit)?;
    let purposes = [
        Purpose::Availability,
        Purpose::Booking,
        Purpose::Teleconsultation,
        Purpose::ReferralDocuments,
    ];
    // Round to whole days, so that a resubmitted form is the same request.
    let until = ledger::model::Day::of(visit.now).begins().plus_seconds((DAYS + 1) * DAY_SECONDS);
    let scope = v1::Scope {
        purposes: purposes.map(Into::into).to_vec(),
        institution_codes: vec![visit.caller.institution_code.clone()],
        from_time: None,
        until_time: wire::time::timestamp(until),
    };
    let granted = change!(
        visit,
        Consents.grant_consent(GrantConsentRequest {
            person: numbered(&case.person()),
            scope: Some(scope),
            given: consent::given(visit),
            credential_code: visit.fields.text("code").trim().to_owned(),
        })
    );
    match granted {
        Ok(granted) => {
            case.with("permitted", "1").keep(visit);
            frame::see(&address(granted.id))
        }
        Err(failure) if failure.passes() => Err(failure),
        Err(failure) => form(visit, &case, Some(&failure.told(visit))),
    }
}

/// Returns the URL of a consent's page.
fn address(id: u64) -> String {
    with("id", id).to("permit")
}

/// A link to a consent's page.
pub fn link(visit: &Visit<'_>, id: u64) -> Markup {
    html! { a href=(address(id)) { (t!(visit, "web-desk-permission-id", id)) } }
}

async fn named(visit: &Visit<'_>) -> Result<v1::Consent, Failure> {
    let id = visit.fields.text("id").trim().parse();
    let id = id.map_err(|_| Failure::Wrong(t!(visit, "web-desk-enter-number-alone").to_owned()))?;
    Ok(ask!(visit, Consents.get_consent(GetConsentRequest { id }))?.consent.unwrap_or_default())
}

/// Renders the consent in the `id` field, or an input for its number.
pub async fn show(visit: &Visit<'_>) -> Answer {
    if !visit.fields.has("id") {
        return find(visit, None);
    }
    let found = match named(visit).await {
        Ok(found) => found,
        Err(failure) => return find(visit, Some(&failure.told(visit))),
    };
    let directory = visit.directory(vec![&found.recorded_at]).await?;
    let principal = |author: Option<v1::Author>| author.map(|author| author.principal);
    let is_mine = principal(found.recorded_by) == principal(visit.caller.author);
    let case = Case::all(visit).into_iter().find(|case| case.person() == found.person);
    let id = with("id", found.id);
    let body = html! {
        (super::kept::whose(visit, &found.person))
        div.card { (consent::summary(visit, &found, &directory)) }
        @if consent::is_in_force(visit, &found) {
            @if consent::is_lone_statement(&found) && is_mine {
                p { (t!(visit, "web-desk-open-bookings-documents", id = found.id)) }
            } @else if consent::is_lone_statement(&found) {
                p { (t!(visit, "web-desk-countersign-only-also-know")) }
                (forms::main_button("countersign", id.clone(), t!(visit, "web-desk-countersign")))
            }
            (forms::button("withdraw", id.clone(), t!(visit, "web-desk-person-withdraws")))
        }
        @if found.dispute_time.is_none()
            && case.as_ref().is_some_and(|case| case.0.has("covered")) {
            (forms::button("dispute", id, t!(visit, "web-desk-person-not-give")))
        }
        @if let Some(case) = case { (back(visit, &case)) }
    };
    visit.page(&t!(visit, "web-desk-permission-id", id = found.id), body)
}

fn find(visit: &Visit<'_>, wrong: Option<&str>) -> Answer {
    let [label, hint, button] =
        [t!("web-desk-permission-number"), t!("web-desk-colleague-recorded"), t!("web-desk-open")]
            .map(|it| visit.say(it));
    let line = Line { name: "id", label, hint, value: visit.fields.text("id"), wrong, button };
    visit
        .page(t!(visit, "web-desk-countersign-withdraw"), html! { form action="permit" { (line) } })
}

/// Marks the patient of the consent `id` as present in later calls, and returns the consent's ID.
async fn with_its_person(visit: &Visit<'_>) -> Result<u64, Failure> {
    let found = named(visit).await?;
    visit.present.get_or_init(|| Uuid::from_slice(&found.person).unwrap_or_default());
    Ok(found.id)
}

/// Countersigns the consent `id`.
pub async fn countersign(visit: &Visit<'_>) -> Answer {
    let id = with_its_person(visit).await?;
    change!(visit, Consents.countersign_consent(CountersignConsentRequest { id }))?;
    frame::see(&address(id))
}

/// Withdraws the consent `id` on its patient's behalf.
pub async fn withdraw(visit: &Visit<'_>) -> Answer {
    let (id, given) = (with_its_person(visit).await?, consent::given(visit));
    change!(visit, Consents.revoke_consent(RevokeConsentRequest { id, given }))?;
    frame::see(&address(id))
}

/// Reports that a patient covered by this institution did not give the consent `id`.
pub async fn dispute(visit: &Visit<'_>) -> Answer {
    let id = with_its_person(visit).await?;
    change!(visit, Consents.dispute_consent(DisputeConsentRequest { id }))?;
    frame::see(&address(id))
}
