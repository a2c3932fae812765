//! Authentication. A session is a token in a cookie, which every server validates like any other
//! token.

pub(crate) mod providers;
pub(crate) mod session;

use crate::components::forms::{self, Line};
use crate::components::frame;
use crate::login::session::{enter, works_in};
use crate::request::caller::{caller, trial_token};
use crate::request::failure::{Answer, Failure};
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use crate::request::workplace::{HOME, ROOT, Workplace};
use http::{HeaderValue, Response};
use i18n::t;
use maud::html;
use tonic::Code;
use tonic::body::Body;

/// Renders the front page, with the five portals.
pub async fn front(visit: &Visit<'_>) -> Answer {
    let is_trial = trial_token(visit, Workplace::Citizen).await.is_some();
    let body = html! {
        p {
            (t!(visit, "web-login-beds-appointments-teleconsultations"))
            @if is_trial { " " (t!(visit, "web-login-demo-come-role")) }
        }
        @if is_trial {
            ul.choices { @for one in Workplace::ALL {
                li { (forms::button(&(one.path() + "sign-in"), with("trial", 1), visit.say(*one))) }
            } }
        } @else {
            (forms::choices(Workplace::ALL.iter().map(|one| (visit.say(*one), one.path()))))
        }
    };
    visit.page(t!(visit, "web-login-room"), body)
}

/// Authenticates the user. Returns a response, such as the sign-in page, if the request must not
/// continue to its page.
pub async fn admit(
    visit: &mut Visit<'_>,
    workplace: Workplace,
) -> Result<Option<Response<Body>>, Failure> {
    match (visit.posts(), visit.page.as_str()) {
        (false, "sign-in") => return page(visit, workplace, None).await.map(Some),
        (true, "sign-in") => return by_form(visit, workplace).await.map(Some),
        (false, "provider") => return providers::leave(visit, workplace).await.map(Some),
        (true, "sign-out") => return sign_out(visit, workplace).await.map(Some),
        _ => {}
    }
    let mut token = visit.cookie("login").to_owned();
    let mut known = caller(visit, &token).await;
    if let Err(failure) = &known
        && let Some(renewed) = providers::renew(visit, failure).await
    {
        (known, token) = (caller(visit, &renewed).await, renewed);
    }
    let known = match known {
        Err(Failure::Refused(status)) if status.code() == Code::Unauthenticated => None,
        known => Some(known?).filter(|known| works_in(known, workplace)),
    };
    let Some(known) = known else {
        let asked =
            with("next", visit.back()).with("ended", if token.is_empty() { "" } else { "1" });
        return frame::see(&asked.to(&(visit.home() + "sign-in"))).map(Some);
    };
    (visit.token, visit.caller) = (token, known);
    if matches!(workplace, Workplace::Desk | Workplace::Ward) && visit.caller.facility.is_empty() {
        visit.caller.facility = visit.cookie("facility").to_owned();
        if visit.caller.facility.is_empty() {
            return choose_facility(visit).await.map(Some);
        }
    }
    Ok(None)
}

async fn page(visit: &Visit<'_>, workplace: Workplace, wrong: Option<&str>) -> Answer {
    let next = visit.fields.only(&["next"]);
    let is_trial = trial_token(visit, workplace).await.is_some();
    let offered = providers::offered(visit, workplace).await;
    let (label, hint) =
        (t!(visit, "web-login-access-token"), t!(visit, "web-login-paste-service-operator"));
    let button = t!(visit, "web-login-sign");
    let token = Line { name: "token", label, hint, value: "", wrong, button };
    let body = html! {
        @if visit.fields.has("ended") { (forms::alarm(t!(visit, "web-login-login-ended"))) }
        @if is_trial {
            (forms::main_button("sign-in", next.clone().with("trial", 1),
                t!(visit, "web-login-enter-demo")))
        }
        // Use links, because the content security policy forbids forms that lead to another site.
        @for (number, name) in &offered {
            @let to = next.clone().with("number", number).to("provider");
            p { a.button.main href=(to) { (t!(visit, "web-login-sign-name", name)) } }
        }
        details open[wrong.is_some() || offered.is_empty() && !is_trial] {
            summary { (t!(visit, "web-login-sign-name", name = label.to_lowercase())) }
            (forms::form("sign-in", next, html! { (token) }))
        }
        @if workplace == Workplace::Citizen { p { (t!(visit, "web-login-no-account")) } }
    };
    visit.page(button, body)
}

async fn by_form(visit: &Visit<'_>, workplace: Workplace) -> Answer {
    let token = match visit.fields.has("trial") {
        true => trial_token(visit, workplace).await.ok_or(Failure::NoPage)?,
        false => visit.fields.text("token").to_owned(),
    };
    match enter(visit, workplace, token.trim(), visit.fields.text("next")).await {
        Err(failure) => page(visit, workplace, Some(&failure.told(visit))).await,
        entered => entered,
    }
}

async fn sign_out(visit: &Visit<'_>, workplace: Workplace) -> Answer {
    providers::forget(visit).await;
    for name in ["login", "renewal", "facility", "cases"] {
        visit.keep(&workplace.path(), name, "");
    }
    let mut answer = frame::see(ROOT)?;
    answer.headers_mut().insert("clear-site-data", HeaderValue::from_static("\"storage\""));
    Ok(answer)
}

/// Asks a user whose account covers a whole institution which facility they are at.
async fn choose_facility(visit: &Visit<'_>) -> Answer {
    let (value, mut wrong) = (visit.fields.text("clues"), None);
    if visit.posts() && !value.is_empty() {
        let parent = format!("facilities/{}", value.trim().to_uppercase());
        // This call is rejected unless the facility belongs to the user's institution.
        match ask!(visit, Referrals.list_offers(ListOffersRequest { parent: parent.clone() })) {
            Ok(_) => {
                visit.keep(&visit.home(), "facility", visit.facility(&parent).await?.name);
                return frame::see(HOME);
            }
            Err(failure) => wrong = Some(failure.told(visit)),
        }
    }
    let (label, hint) =
        (t!(visit, "web-login-facility-clues"), t!(visit, "web-login-eleven-characters"));
    let (wrong, button) = (wrong.as_deref(), t!(visit, "web-login-sign"));
    let line = Line { name: "clues", label, hint, value, wrong, button };
    visit.page(
        t!(visit, "web-login-where-work-today"),
        forms::form(HOME, Fields::default(), html! { (line) }),
    )
}
