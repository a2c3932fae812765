//! Staff: their names, the services that they add, and reports of their accesses.

mod accesses;
mod accounts;
mod added_services;
mod incidents;
mod names;
mod reports;
mod statements;
mod suspensions;

use crate::callers::{AuthenticatedNode, Connection};
use crate::tokens::token_claims;
use auth::TokenClaims;
use ledger::model::{Clues, Role};

/// Returns a connection for a staff login at the facility `clues`, or with no facility if `clues`
/// is empty.
fn staff(node: &AuthenticatedNode, role: Role, principal: u64, clues: &str) -> Connection {
    let facility = Clues::parse(clues).ok();
    node.connect_with_claims(&TokenClaims { facility, ..token_claims(principal, role) })
}
