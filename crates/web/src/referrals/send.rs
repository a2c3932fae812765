//! Sends a referral from a doctor's or a ward's form, once staff have answered the gateway's
//! question about its pathway.

use crate::components::pathway;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui;
use api::v1;
use maud::{Html, html};
use prost::bytes::Bytes;
use serde::Deserialize;

/// What a form states about its patient.
pub struct Draft {
    pub person: Bytes,
    pub need: v1::Need,
    pub triage: i32,
    pub summary: v1::CaseSummary,
    /// Whether the user wants this referral as well as one that the patient already has.
    pub another: bool,
}

pub enum Attempt {
    Sent(u64),
    /// The question to show at the top of the form.
    Question(Html),
}

/// The fields that the question adds to a form.
#[derive(Deserialize)]
struct Answer {
    /// 0 declines the suggested pathways.
    pathway: Option<i32>,
    onset: Option<String>,
}

impl Draft {
    /// A yes withdraws an appointment and a routine triage level, so the gateway fills in an
    /// emergency's.
    fn answer(&mut self, pathway: i32) {
        self.need.pathway = pathway;
        self.need.no_pathway = pathway == 0;
        if pathway != 0 {
            self.need.kind.take_if(|kind| !matches!(kind, v1::need::Kind::Bed(_)));
            if self.triage > v1::Triage::Yellow.into() {
                self.triage = v1::Triage::Unspecified.into();
            }
        }
    }

    /// Creates the referral, or returns the question. `send_label` names the form's own button.
    pub async fn send(
        mut self,
        context: &RequestContext<'_>,
        send_label: &str,
    ) -> Result<Attempt, PageError> {
        let answer: Answer = context.form()?;
        let mut onset_error = None;
        if let (Some(1..), Some(text)) = (answer.pathway, &answer.onset) {
            match pathway::parse_onset(context, text).await {
                Ok(onset) => self.need.onset_time = api::time::timestamp(onset),
                Err(error) if error.is_retryable() => return Err(error),
                Err(error) => onset_error = Some(error.message(context)),
            }
        }
        if let Some(pathway) = answer.pathway.filter(|_| onset_error.is_none()) {
            self.answer(pathway);
        }

        let assessed =
            pathway::assess(context, self.need.clone(), self.triage, self.summary.clone()).await?;
        if let Some(question) =
            pathway::question_before_sending(context, &assessed.suggested_pathways)
        {
            let rule = match assessed.suggested_pathways[..] {
                [only] if assessed.needs_onset => pathway::fetch_rule(context, only).await?,
                _ => None,
            };
            let onset = rule.map(|rule| {
                let field = pathway::onset_field(context, &rule);
                field.value(context.fields.text("onset")).error(onset_error)
            });
            return Ok(Attempt::Question(html! {
                // Enter submits a form with its first button, which must not answer the question.
                button hidden { (send_label) }
                (ui::optional(onset))
                (question)
            }));
        }

        let created = rpc_write!(
            context,
            Referrals.create_referral(CreateReferralRequest {
                origin: context.caller.facility.clone(),
                person: self.person,
                need: Some(self.need),
                triage: self.triage,
                summary: context.caller.details_enabled.then_some(self.summary),
                another: self.another,
            })
        )?;
        Ok(Attempt::Sent(created.id))
    }
}
