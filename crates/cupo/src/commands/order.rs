//! `cupo order` and `cupo justification`.

use super::consent::Scope;
use super::context::Page;
use super::options::named::{Named, reference};
use super::{Context, Failure};
use crate::messages::Help;
use clap::Subcommand;
use client::records;
use terminal::{Exit, say};
use wire::v1::policy_service_client::PolicyServiceClient;
use wire::v1::{
    CountersignOrderRequest, EndOrderRequest, EnterOrderRequest, JustifyRequest,
    ListJustificationsRequest, ListOrdersRequest,
};
use written::values::choices;

/// Judicial orders.
#[derive(Debug, Subcommand)]
pub enum Order {
    #[command(about = say([
        "Registra una orden judicial; no permite nada hasta que se refrenda",
        "Enter a judicial order; it allows nothing until it is countersigned",
    ]))]
    Enter {
        /// About whom.
        #[command(flatten)]
        named: Named,
        /// What it covers.
        #[command(flatten)]
        scope: Scope,
        #[arg(long, value_name = "TEXT", help = say(["El juzgado", "The court"]))]
        issuer: String,
        #[arg(long = "case", value_name = "TEXT",
            help = say([
                "Número de expediente del juzgado, sin nombres",
                "The court's case number, without names",
            ]))]
        case_number: String,
    },
    #[command(about = say([
        "Refrenda una orden; debe hacerlo otra persona",
        "Countersign an order; it must be another officer",
    ]))]
    Countersign {
        #[arg(value_name = "ORDER", help = say(Help::OrderId))]
        id: u64,
    },
    #[command(about = say(["Termina una orden antes de tiempo", "End an order before its time"]))]
    End {
        #[arg(value_name = "ORDER", help = say(Help::OrderId))]
        id: u64,
    },
    #[command(about = say(["Lista las órdenes judiciales", "List the judicial orders"]))]
    List(Page),
}

/// Emergencies that must be justified.
#[derive(Debug, Subcommand)]
pub enum Justification {
    #[command(about = say([
        "Lista las pendientes, la más antigua primero",
        "List those still missing, oldest first",
    ]))]
    List(Page),
    #[command(about = say([
        "Registra por qué no hubo tiempo de preguntar",
        "Record why there was no time to ask",
    ]))]
    Give {
        #[arg(value_name = "JUSTIFICATION",
            help = say([
                "Número de la justificación",
                "The justification's number",
            ]))]
        id: u64,
        #[arg(long, value_parser = choices::justification, value_name = "REASON",
            help = say([
                "Por qué: life-in-danger, unable-to-consent, none-nearer, own-institution-full o \
                 declared-in-error",
                "Why: life-in-danger, unable-to-consent, none-nearer, own-institution-full or \
                 declared-in-error",
            ]))]
        reason: i32,
    },
}

/// Answers a question about judicial orders.
///
/// # Errors
/// Why it was not done.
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
            let rows: Vec<_> = page.orders.iter().map(records::order).collect();
            context.records(&records::ORDER, &rows)?;
            context.ends(rows.len(), page.next_page_token);
            Ok(Exit::Done)
        }
    }
}

/// Answers a question about emergencies that must be justified.
///
/// # Errors
/// Why it was not done.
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
            let rows: Vec<_> = page.justifications.iter().map(records::justification).collect();
            context.records(&records::JUSTIFICATION, &rows)?;
            context.ends(rows.len(), page.next_page_token);
            Ok(Exit::Done)
        }
    }
}
