//! `cupo order` and `cupo justification`.

use super::consent::Scope;
use super::context::PageArgs;
use super::options::person_args::{PersonArgs, person_reference};
use super::{CommandError, Context};
use api::v1::policy_service_client::PolicyServiceClient;
use api::v1::{
    CountersignOrderRequest, EndOrderRequest, EnterOrderRequest, JustifyRequest,
    ListJustificationsRequest, ListOrdersRequest,
};
use clap::Subcommand;
use errors::Exit;
use i18n::{localize, t};
use input::values::{choices, time};
use ledger::model::Moment;
use output::tables;

/// Subcommands for judicial orders.
#[derive(Debug, Subcommand)]
pub enum OrderCommand {
    #[command(about = localize(t!("help-order-enter")))]
    Enter {
        /// The person that the order concerns.
        #[command(flatten)]
        named: PersonArgs,
        /// The scope of the order.
        #[command(flatten)]
        scope: Scope,
        #[arg(long, value_parser = time::parse_end_mexico_city, value_name = "TIME",
            help = localize(t!("help-consent-scope-until")))]
        until: Moment,
        #[arg(long, value_name = "TEXT", help = localize(t!("help-order-enter-issuer")))]
        issuer: String,
        #[arg(long = "case", value_name = "TEXT",
            help = localize(t!("help-order-enter-case-number")))]
        case_number: String,
    },
    #[command(about = localize(t!("help-order-countersign")))]
    Countersign {
        #[arg(value_name = "ORDER", help = localize(t!("help-order-number")))]
        id: u64,
    },
    #[command(about = localize(t!("help-order-end")))]
    End {
        #[arg(value_name = "ORDER", help = localize(t!("help-order-number")))]
        id: u64,
    },
    #[command(about = localize(t!("help-order-list")))]
    List(PageArgs),
}

/// Subcommands for justifying emergencies.
#[derive(Debug, Subcommand)]
pub enum JustificationCommand {
    #[command(about = localize(t!("help-order-justification-list")))]
    List(PageArgs),
    #[command(about = localize(t!("help-order-justification-give")))]
    Give {
        #[arg(value_name = "JUSTIFICATION",
            help = localize(t!("help-order-give-id")))]
        id: u64,
        #[arg(long, value_parser = choices::justification, value_name = "REASON",
            help = localize(t!("help-order-give-reason")))]
        reason: i32,
    },
}

/// Runs `cupo order`.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub(super) async fn run(context: &Context, command: &OrderCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    match command {
        OrderCommand::Enter { named, scope, until, issuer, case_number } => {
            let request = EnterOrderRequest {
                person: Some(person_reference(named)?),
                scope: Some(scope.to_message(Some(*until))),
                issuer: issuer.clone(),
                case_number: case_number.clone(),
                policy_version,
                author,
                request_id,
            };
            let response = request!(context, send, PolicyServiceClient::enter_order, request)?;
            context.print_id(response.id, response.revision)
        }
        OrderCommand::Countersign { id } => {
            let request = CountersignOrderRequest { id: *id, policy_version, author, request_id };
            let response =
                request!(context, send, PolicyServiceClient::countersign_order, request)?;
            context.print_id(*id, response.revision)
        }
        OrderCommand::End { id } => {
            let request = EndOrderRequest { id: *id, policy_version, author, request_id };
            let response = request!(context, send, PolicyServiceClient::end_order, request)?;
            context.print_id(*id, response.revision)
        }
        OrderCommand::List(page) => {
            let page_size = page.page_size;
            let page_token = page.page_token.clone();
            let request = ListOrdersRequest { page_size, page_token, author };
            let page = request!(context, read, PolicyServiceClient::list_orders, request)?;
            let rows = page.orders.iter().map(tables::order);
            context.print_page(&tables::ORDER, rows, page.next_page_token)
        }
    }
}

/// Runs `cupo justification`.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub(super) async fn run_justification(
    context: &Context,
    command: &JustificationCommand,
) -> Result<Exit, CommandError> {
    match command {
        JustificationCommand::Give { id, reason } => {
            let (author, request_id) = context.author_and_request_id();
            let id = *id;
            let reason = *reason;
            let request = JustifyRequest { id, reason, policy_version: None, author, request_id };
            let response = request!(context, send, PolicyServiceClient::justify, request)?;
            context.print_id(id, response.revision)
        }
        JustificationCommand::List(page) => {
            let page_size = page.page_size;
            let page_token = page.page_token.clone();
            let author = context.session.author();
            let request = ListJustificationsRequest { page_size, page_token, author };
            let page = request!(context, read, PolicyServiceClient::list_justifications, request)?;
            let rows = page.justifications.iter().map(tables::justification);
            context.print_page(&tables::JUSTIFICATION, rows, page.next_page_token)
        }
    }
}
