//! `cupo order` and `cupo justification`.

use super::consent::Scope;
use super::context::Page;
use super::options::named::{Named, reference};
use super::{Context, Failure};
use clap::Subcommand;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values::choices;
use output::tables;
use wire::v1::policy_service_client::PolicyServiceClient;
use wire::v1::{
    CountersignOrderRequest, EndOrderRequest, EnterOrderRequest, JustifyRequest,
    ListJustificationsRequest, ListOrdersRequest,
};

/// Subcommands for judicial orders.
#[derive(Debug, Subcommand)]
pub enum Order {
    #[command(about = say(t!("help-order-enter")))]
    Enter {
        /// The person that the order concerns.
        #[command(flatten)]
        named: Named,
        /// The scope of the order.
        #[command(flatten)]
        scope: Scope,
        #[arg(long, value_name = "TEXT", help = say(t!("help-order-enter-issuer")))]
        issuer: String,
        #[arg(long = "case", value_name = "TEXT",
            help = say(t!("help-order-enter-case-number")))]
        case_number: String,
    },
    #[command(about = say(t!("help-order-countersign")))]
    Countersign {
        #[arg(value_name = "ORDER", help = say(t!("help-order-number")))]
        id: u64,
    },
    #[command(about = say(t!("help-order-end")))]
    End {
        #[arg(value_name = "ORDER", help = say(t!("help-order-number")))]
        id: u64,
    },
    #[command(about = say(t!("help-order-list")))]
    List(Page),
}

/// Subcommands for justifying emergencies.
#[derive(Debug, Subcommand)]
pub enum Justification {
    #[command(about = say(t!("help-order-justification-list")))]
    List(Page),
    #[command(about = say(t!("help-order-justification-give")))]
    Give {
        #[arg(value_name = "JUSTIFICATION",
            help = say(t!("help-order-give-id")))]
        id: u64,
        #[arg(long, value_parser = choices::justification, value_name = "REASON",
            help = say(t!("help-order-give-reason")))]
        reason: i32,
    },
}

/// Runs `cupo order`.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub(super) async fn run(context: &Context, about: &Order) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let policy_version = None;
    match about {
        Order::Enter { named, scope, issuer, case_number } => {
            let request = EnterOrderRequest {
                person: Some(reference(named)?),
                scope: Some(scope.message()),
                issuer: issuer.clone(),
                case_number: case_number.clone(),
                policy_version,
                author,
                request_id,
            };
            let answer = asked!(context, ask, PolicyServiceClient::enter_order, request)?;
            context.numbered(answer.id, answer.revision)
        }
        Order::Countersign { id } => {
            let request = CountersignOrderRequest { id: *id, policy_version, author, request_id };
            let answer = asked!(context, ask, PolicyServiceClient::countersign_order, request)?;
            context.numbered(*id, answer.revision)
        }
        Order::End { id } => {
            let request = EndOrderRequest { id: *id, policy_version, author, request_id };
            let answer = asked!(context, ask, PolicyServiceClient::end_order, request)?;
            context.numbered(*id, answer.revision)
        }
        Order::List(page) => {
            let (page_size, page_token) = (page.page_size, page.page_token.clone());
            let request = ListOrdersRequest { page_size, page_token, author };
            let page = asked!(context, read, PolicyServiceClient::list_orders, request)?;
            let rows: Vec<_> = page.orders.iter().map(tables::order).collect();
            context.records(&tables::ORDER, &rows)?;
            context.ends(rows.len(), page.next_page_token);
            Ok(Exit::Done)
        }
    }
}

/// Runs `cupo justification`.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub(super) async fn justification(
    context: &Context,
    about: &Justification,
) -> Result<Exit, Failure> {
    match about {
        Justification::Give { id, reason } => {
            let (author, request_id) = context.said();
            let (id, reason) = (*id, *reason);
            let request = JustifyRequest { id, reason, policy_version: None, author, request_id };
            let answer = asked!(context, ask, PolicyServiceClient::justify, request)?;
            context.numbered(id, answer.revision)
        }
        Justification::List(page) => {
            let (page_size, page_token) = (page.page_size, page.page_token.clone());
            let author = context.session.author();
            let request = ListJustificationsRequest { page_size, page_token, author };
            let page = asked!(context, read, PolicyServiceClient::list_justifications, request)?;
            let rows: Vec<_> = page.justifications.iter().map(tables::justification).collect();
            context.records(&tables::JUSTIFICATION, &rows)?;
            context.ends(rows.len(), page.next_page_token);
            Ok(Exit::Done)
        }
    }
}
