//! `cupo consent show`, `countersign`, `dispute`, `disputes` and `close-dispute`.

use super::print_withdrawal;
use crate::commands::context::PageArgs;
use crate::commands::{CommandError, Context};
use api::v1::consent_service_client::ConsentServiceClient;
use api::v1::{
    CloseConsentDisputeRequest, CountersignConsentRequest, DisputeConsentRequest,
    GetConsentRequest, ListConsentDisputesRequest,
};
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::{localize, t};
use input::values::choices;
use output::tables;

/// Subcommands that show, countersign or dispute a consent.
#[derive(Debug, Subcommand)]
pub enum Review {
    #[command(about = localize(t!("help-consent-review-show")))]
    Show(ConsentIdArg),
    #[command(about = localize(t!("help-consent-review-countersign")))]
    Countersign(ConsentIdArg),
    #[command(about = localize(t!("help-consent-review-dispute")))]
    Dispute {
        /// The consent.
        #[command(flatten)]
        consent: ConsentIdArg,
        #[arg(long, value_parser = choices::disposition, value_name = "keep|release",
            help = localize(t!("help-consent-dispute-bookings")))]
        bookings: Option<i32>,
    },
    #[command(about = localize(t!("help-consent-review-disputes")))]
    Disputes(PageArgs),
    #[command(about = localize(t!("help-consent-review-close-dispute")))]
    CloseDispute(ConsentIdArg),
}

/// A consent's number.
#[derive(Clone, Copy, Debug, Args)]
pub struct ConsentIdArg {
    #[arg(value_name = "CONSENT",
        help = localize(t!("help-consent-numbered-id")))]
    id: u64,
}

/// Runs a consent review subcommand.
pub(crate) async fn run(context: &Context, review: &Review) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    match *review {
        Review::Show(ConsentIdArg { id }) => {
            let request = GetConsentRequest { id };
            let response = request!(context, read, ConsentServiceClient::get_consent, request)?;
            let consent = response.consent.unwrap_or_default();
            context.print_record(&tables::CONSENT, &tables::consent(&consent))?;
            Ok(Exit::Success)
        }
        Review::Countersign(ConsentIdArg { id }) => {
            let request = CountersignConsentRequest { id, policy_version, author, request_id };
            let response =
                request!(context, send, ConsentServiceClient::countersign_consent, request)?;
            context.print_id(id, response.revision)
        }
        Review::Dispute { consent: ConsentIdArg { id }, bookings } => {
            let bookings = bookings.unwrap_or_default();
            let request =
                DisputeConsentRequest { id, bookings, policy_version, author, request_id };
            let response = request!(context, send, ConsentServiceClient::dispute_consent, request)?;
            print_withdrawal(context, &response)
        }
        Review::Disputes(ref page) => {
            let page_size = page.page_size;
            let page_token = page.page_token.clone();
            let request = ListConsentDisputesRequest { page_size, page_token, author };
            let page =
                request!(context, read, ConsentServiceClient::list_consent_disputes, request)?;
            let rows = page.consents.iter().map(tables::consent_dispute);
            context.print_page(&tables::CONSENT_DISPUTE, rows, page.next_page_token)
        }
        Review::CloseDispute(ConsentIdArg { id }) => {
            let request = CloseConsentDisputeRequest { id, policy_version, author, request_id };
            let response =
                request!(context, send, ConsentServiceClient::close_consent_dispute, request)?;
            context.print_id(id, response.revision)
        }
    }
}
