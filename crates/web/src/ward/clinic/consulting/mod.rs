//! A doctor's pages: their list of the day's patients, and the page of one consultation.

mod list;
mod queue;
mod refer;
mod visit;

pub use list::{choose_practitioner, page as list};
pub use visit::page as visit;

use super::agenda::visits::record_step;
use crate::components::layout;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use api::names::Name;
use api::v1::{ConsultationStep, ErrorReason};
use queue::Queue;
use serde::Deserialize;

const LIST_PAGE: &str = "consultations";

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Step {
    Next,
    Call,
    TakeOver,
    SendBack,
    Finish,
    Reopen,
}

#[derive(Deserialize)]
struct StepForm {
    step: Step,
    id: Option<u64>,
}

fn visit_url(context: &RequestContext<'_>, id: u64) -> String {
    context.fields.only(&["practitioner"]).with("visit", id).to_url("consultation")
}

/// Calls a patient in, sends them back, or finishes their visit.
pub async fn record(context: &RequestContext<'_>) -> PageResult {
    let StepForm { step, id } = context.form()?;
    let id = || id.ok_or(PageError::NotFound);
    let list = context.fields.only(&["practitioner"]);

    let url = match step {
        Step::Next => match Box::pin(call_next(context)).await? {
            Some(id) => visit_url(context, id),
            None => list.to_url(LIST_PAGE),
        },
        Step::Call => {
            set_consultation(context, id()?, ConsultationStep::Call, 0).await?;
            visit_url(context, id()?)
        }
        Step::TakeOver => {
            set_consultation(context, id()?, ConsultationStep::TakeOver, 0).await?;
            visit_url(context, id()?)
        }
        Step::SendBack => {
            set_consultation(context, id()?, ConsultationStep::SendBack, 0).await?;
            leave_case(context);
            list.to_url(LIST_PAGE)
        }
        Step::Finish => {
            record_step(context, id()?, "seen").await?;
            leave_case(context);
            list.with("finished", id()?).to_url(LIST_PAGE)
        }
        Step::Reopen => {
            record_step(context, id()?, "undo-seen").await?;
            visit_url(context, id()?)
        }
    };
    layout::redirect(&url)
}

/// Stops the patient's other pages from leading back to the consultation.
fn leave_case(context: &RequestContext<'_>) {
    if let Some(case) = Case::from_request(context) {
        case.with("visit", "").save(context);
    }
}

async fn set_consultation(
    context: &RequestContext<'_>,
    id: u64,
    step: ConsultationStep,
    index: u32,
) -> Result<(), PageError> {
    let name = Name::Booking(id).to_string();
    let request_id = context.request_id(index)?;
    rpc!(
        context,
        Clinics.set_consultation(SetConsultationRequest { name, step: step.into(), request_id })
    )?;
    Ok(())
}

/// Calls the first waiting patient whom no colleague calls first. A repeated form calls no second
/// patient.
async fn call_next(context: &RequestContext<'_>) -> Result<Option<u64>, PageError> {
    let queue = Queue::fetch(context).await?;
    if let Some(current) = queue.current() {
        return Ok(Some(current.booking.id));
    }

    for visit in queue.waiting() {
        let id = visit.booking.id;
        match set_consultation(context, id, ConsultationStep::Call, id as u32).await {
            Err(error) if error.reason() == Some(ErrorReason::AlreadyCalled) => {}
            called => return called.map(|()| Some(id)),
        }
    }
    Ok(None)
}

/// Returns the fields of a [`StepForm`] about one visit.
fn step_fields(context: &RequestContext<'_>, id: u64, step: &str) -> Fields {
    context.fields.only(&["practitioner", "case"]).with("id", id).with("step", step)
}
