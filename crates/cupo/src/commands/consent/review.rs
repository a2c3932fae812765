//! `cupo consent show`, `countersign`, `dispute`, `disputes` and `close-dispute`.

use super::withdrawn;
use crate::commands::context::Page;
use crate::commands::{Context, Failure};
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values::choices;
use output::tables;
use wire::v1::consent_service_client::ConsentServiceClient;
use wire::v1::{
    CloseConsentDisputeRequest, CountersignConsentRequest, DisputeConsentRequest,
    GetConsentRequest, ListConsentDisputesRequest,
};

/// Commands that review a consent.
#[derive(Debug, Subcommand)]
pub enum Review {
    #[command(about = say(t!("help-consent-review-show")))]
    Show(Numbered),
    #[command(about = say(t!("help-consent-review-countersign")))]
    Countersign(Numbered),
    #[command(about = say(t!("help-consent-review-dispute")))]
    Dispute {
        /// The consent.
        #[command(flatten)]
        consent: Numbered,
        #[arg(long, value_parser = choices::disposal, value_name = "keep|release",
            help = say(t!("help-consent-dispute-bookings")))]
        bookings: Option<i32>,
    },
    #[command(about = say(t!("help-consent-review-disputes")))]
    Disputes(Page),
    #[command(about = say(t!("help-consent-review-close-dispute")))]
    CloseDispute(Numbered),
}

/// A consent's number.
#[derive(Clone, Copy, Debug, Args)]
pub struct Numbered {
    #[arg(value_name = "CONSENT",
        help = say(t!("help-consent-numbered-id")))]
    id: u64,
}

/// Runs a consent review subcommand.
pub(crate) async fn run(context: &Context, review: &Review) -> Result<Exit, Failure> {
    let ((author, request_id), policy_version) = (context.said(), None);
    match *review {
        Review::Show(Numbered { id }) => {
            let request = GetConsentRequest { id };
            let response = asked!(context, read, ConsentServiceClient::get_consent, request)?;
            let consent = response.consent.unwrap_or_default();
            context.thing(&tables::CONSENT, &tables::consent(&consent))?;
            Ok(Exit::Done)
        }
        Review::Countersign(Numbered { id }) => {
            let request = CountersignConsentRequest { id, policy_version, author, request_id };
            let done = asked!(context, ask, ConsentServiceClient::countersign_consent, request)?;
            context.numbered(id, done.revision)
        }
        Review::Dispute { consent: Numbered { id }, bookings } => {
            let bookings = bookings.unwrap_or_default();
            let request =
                DisputeConsentRequest { id, bookings, policy_version, author, request_id };
            let done = asked!(context, ask, ConsentServiceClient::dispute_consent, request)?;
            withdrawn(context, &done)
        }
        Review::Disputes(ref page) => {
            let (page_size, page_token) = (page.page_size, page.page_token.clone());
            let request = ListConsentDisputesRequest { page_size, page_token, author };
            let page = asked!(context, read, ConsentServiceClient::list_consent_disputes, request)?;
            let rows: Vec<_> = page.consents.iter().map(tables::consent_dispute).collect();
            context.records(&tables::CONSENT_DISPUTE, &rows)?;
            context.ends(rows.len(), page.next_page_token);
            Ok(Exit::Done)
        }
        Review::CloseDispute(Numbered { id }) => {
            let request = CloseConsentDisputeRequest { id, policy_version, author, request_id };
            let done = asked!(context, ask, ConsentServiceClient::close_consent_dispute, request)?;
            context.numbered(id, done.revision)
        }
    }
}
