//! Requests for a place that got no response. The case keeps the request's ID until the clerk has
//! learned its outcome.

use super::{case, referral};
use crate::components::{booking, error_page, layout};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::ui::{Button, Notice};
use api::v1::ErrorReason;
use i18n::t;
use maud::{Html, html};

/// The case's field with the ID of the request.
pub const UNRESOLVED: &str = "unresolved";

enum Outcome {
    Applied { url: String, label: String },
    NotApplied,
    Forgotten,
}

/// Runs `take`, unless an earlier request for the patient may have taken a place already.
pub async fn track(
    context: &RequestContext<'_>,
    take: impl Future<Output = PageResult>,
) -> PageResult {
    let case = case::require_case(context)?;
    let request = context.request_id(0)?;
    for earlier in unresolved_cases(context) {
        if earlier.person() == case.person() && earlier.0.text(UNRESOLVED) != request {
            match resolve(context, &earlier).await? {
                Outcome::NotApplied => {}
                outcome => return report(context, &earlier, &outcome),
            }
        }
    }

    match take.await {
        Err(failure) if failure.is_retryable() => {
            case.with(UNRESOLVED, &request).save(context);
            Ok(error_page::page_with_action(context, &failure, &check_button(context, &case)))
        }
        result => result,
    }
}

/// Shows the outcome of the case's request, without taking a place.
pub async fn check(context: &RequestContext<'_>) -> PageResult {
    let case = case::require_case(context)?;
    if !case.0.has(UNRESOLVED) {
        return layout::redirect(&case.url());
    }
    report(context, &case, &resolve(context, &case).await?)
}

/// Renders a warning for each request whose outcome this clerk has not learned.
pub fn warnings(context: &RequestContext<'_>) -> Html {
    html! { @for case in unresolved_cases(context) {
        (Notice::error(t!(context, "web-desk-outcome-unknown", patient = case.0.text("mark")))
            .action(check_button(context, &case)))
    } }
}

fn unresolved_cases(context: &RequestContext<'_>) -> Vec<Case> {
    Case::all(context).into_iter().filter(|case| case.0.has(UNRESOLVED)).collect()
}

fn check_button(context: &RequestContext<'_>, case: &Case) -> Html {
    Button::submit(t!(context, "web-desk-outcome-check")).post("outcome", case.query())
}

async fn resolve(context: &RequestContext<'_>, case: &Case) -> Result<Outcome, PageError> {
    let id = case.0.text(UNRESOLVED).to_owned();
    let outcome = match rpc!(context, Bookings.resolve_request(ResolveRequestRequest { id })) {
        Err(failure) if failure.reason() == Some(ErrorReason::UnknownRequest) => {
            return Ok(Outcome::Forgotten);
        }
        response => response?.outcome.required("outcome")?,
    };
    Ok(match (outcome.number, outcome.commitment) {
        (Some(id), _) => Outcome::Applied {
            url: referral::url(id),
            label: t!(context, "web-desk-referral-id", id),
        },
        (None, Some(id)) => Outcome::Applied {
            url: booking::url(id),
            label: t!(context, "web-desk-booking-id", id),
        },
        (None, None) => Outcome::NotApplied,
    })
}

fn report(context: &RequestContext<'_>, case: &Case, outcome: &Outcome) -> PageResult {
    let mut case = case.with(UNRESOLVED, "");
    let back = t!(context, "web-desk-open-patient");
    let (text, url, label) = match outcome {
        Outcome::Applied { url, label } => {
            case = case.with("made", url);
            (t!("web-desk-outcome-applied"), url.clone(), label.as_str())
        }
        Outcome::NotApplied => (t!("web-desk-outcome-not-applied"), case.url(), back),
        Outcome::Forgotten => (t!("web-desk-outcome-forgotten"), case.url(), back),
    };
    case.save(context);

    let link = Button::link(label, url).main().autofocus(true);
    let body = Notice::warning(context.translate(text)).action(link);
    context.page(t!(context, "web-desk-outcome-title"), body)
}
