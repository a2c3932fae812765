//! Asks a patient whether they still accept another institution's place, after their referral has
//! stopped being an emergency.

use super::referral;
use crate::components::{consent, layout};
use crate::referrals::next_step::Task;
use crate::referrals::page::ReferralView;
use crate::referrals::receiver_consent;
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button};
use api::convert::consent_term;
use api::names::NameField;
use api::v1;
use i18n::t;
use maud::html;

const PAGE: &str = "ended-emergency";

/// Returns the question, while the referral's place awaits the answer.
pub fn task(context: &RequestContext<'_>, view: &ReferralView) -> Option<Task> {
    view.item.consent_due_time?;
    let receiver = view.directory.get(&referral::accepted_offer(&view.item)?.service);
    let id = with("id", view.item.id);

    let accept = html! {
        (receiver_consent::question(context, receiver, consent_term::after_visit(context.now)))
        (ui::action_bar(Button::submit(t!(context, "web-consent-patient-consents")).main()))
    };
    let decline = Button::submit(t!(context, "web-desk-patient-declines-place"));
    let forms = html! {
        (ui::form(PAGE, id.clone(), accept)) (decline.post(PAGE, id.with("decline", 1)))
    };
    Some(Task { is_urgent: true, ..Task::new(t!("web-desk-emergency-ended"), forms) })
}

/// Records the patient's consent or, with `decline`, releases the place.
pub async fn answer(context: &RequestContext<'_>) -> PageResult {
    let item = referral::fetch_referral(context).await?;
    if item.consent_due_time.is_none() {
        return layout::redirect(&referral::url(item.id));
    }

    if context.fields.has("decline") {
        context.mark_present(&item.person);
        rpc_write!(
            context,
            Consents.decide_booking(DecideBookingRequest {
                name: item.commitment.clone(),
                disposal: v1::Disposal::Release.into(),
                given: consent::consent_statement(context),
            })
        )?;
    } else {
        let receiver = referral::accepted_offer(&item).required("offer")?.service.facility_name();
        let until = consent_term::after_visit(context.now);
        receiver_consent::grant(context, &item, receiver, until).await?;
    }
    layout::redirect(&referral::url(item.id))
}
