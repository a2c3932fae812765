//! `cupo whoami` and `cupo access`: shows the caller's authenticated identity, and ends sessions.

use super::{CommandError, Context};
use api::convert::request::author_text;
use api::v1;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::{Author, EndLoginsRequest, GetCallerRequest, GetCallerResponse};
use clap::Subcommand;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use output::{Cell, sheet, tables};

/// Subcommands for sessions.
#[derive(Debug, Subcommand)]
pub enum AccessCommand {
    #[command(about = localize(t!("help-whoami-access-end")))]
    End {
        #[arg(value_parser = values::author, value_name = "ROLE:N",
            help = localize(t!("help-whoami-end-whose")))]
        whose: Option<Author>,
    },
}

sheet! {
    /// The caller's identity as the cluster sees it.
    CALLER caller(response: &GetCallerResponse) {
        "author" t!("column-caller-author") => {
            response.author.as_ref().map_or(Cell::Empty, |author| Cell::Text(author_text(author)))
        };
        "facility" t!("column-caller-facility") => Cell::text(&response.facility);
        "institution_code" t!("column-caller-institution-code") =>
            Cell::text(&response.institution_code);
        "person" t!("column-caller-person") => tables::person_number(&response.person);
        "proof" t!("column-caller-proof") => proof_cell(response.proof());
        "expire_time" t!("column-caller-expire-time") => {
            tables::moment(response.expire_time.as_ref(), tables::NO_FACILITY)
        };
        "represents" t!("column-caller-represents") => {
            let all = response.represents.iter();
            Cell::List(all.map(|entry| tables::person_number(&entry.person)).collect())
        };
        "display_name" t!("staff-column-display-name") => Cell::text(&response.display_name);
    }
}

fn proof_cell(proof: v1::CallerProof) -> Cell {
    let (code, names) = match proof {
        v1::CallerProof::Unspecified => return Cell::Empty,
        v1::CallerProof::Nothing => ("nothing", t!("cli-not-signed-in")),
        v1::CallerProof::Word => ("word", t!("cli-identity-unverified")),
        v1::CallerProof::Certificate => ("certificate", t!("cli-certificate")),
        v1::CallerProof::Token => ("token", t!("cli-session")),
    };
    Cell::Label { code, names }
}

/// Prints the caller's identity as the cluster sees it.
///
/// # Errors
/// Fails if the call fails.
pub async fn whoami(context: &Context) -> Result<Exit, CommandError> {
    let response = request!(context, read, AccessServiceClient::get_caller, GetCallerRequest {})?;
    context.print_record(&CALLER, &caller(&response))?;
    Ok(Exit::Success)
}

/// Ends a user's sessions.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, command: AccessCommand) -> Result<Exit, CommandError> {
    let AccessCommand::End { whose } = command;
    let (author, request_id) = context.author_and_request_id();
    let request = EndLoginsRequest { whose, author, request_id, policy_version: None };
    let response = request!(context, send, AccessServiceClient::end_logins, request)?;
    let name = whose.or(author).as_ref().map(author_text);
    context.print_changed(&name.unwrap_or_default(), response.revision)
}
