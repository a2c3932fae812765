//! `cupo whoami` and `cupo access`: shows the caller's authenticated identity, and ends sessions.

use super::{Context, Failure};
use clap::Subcommand;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use output::Cell;
use output::sheet;
use output::tables;
use wire::convert::request::author_text;
use wire::v1;
use wire::v1::access_service_client::AccessServiceClient;
use wire::v1::{Author, EndLoginsRequest, GetCallerRequest, GetCallerResponse};

/// Subcommands for sessions.
#[derive(Debug, Subcommand)]
pub enum Access {
    #[command(about = say(t!("help-whoami-access-end")))]
    End {
        #[arg(value_parser = values::author, value_name = "ROLE:N",
            help = say(t!("help-whoami-end-whose")))]
        whose: Option<Author>,
    },
}

sheet! {
    /// The caller's identity as the cluster sees it.
    CALLER caller(found: &GetCallerResponse) {
        "author" t!("column-caller-author") => {
            found.author.as_ref().map_or(Cell::Nothing, |who| Cell::Text(author_text(who)))
        };
        "facility" t!("column-caller-facility") => given(&found.facility);
        "institution_code" t!("column-caller-institution-code") => given(&found.institution_code);
        "person" t!("column-caller-person") => tables::person_number(&found.person);
        "proof" t!("column-caller-proof") => proof(found.proof());
        "expire_time" t!("column-caller-expire-time") => {
            tables::moment(found.expire_time.as_ref(), tables::NO_PLACE)
        };
        "represents" t!("column-caller-represents") => {
            let all = found.represents.iter();
            Cell::List(all.map(|one| tables::person_number(&one.person)).collect())
        };
    }
}

fn given(text: &str) -> Cell {
    if text.is_empty() { Cell::Nothing } else { Cell::text(text) }
}

fn proof(proof: v1::CallerProof) -> Cell {
    let (code, names) = match proof {
        v1::CallerProof::Unspecified => return Cell::Nothing,
        v1::CallerProof::Nothing => ("nothing", t!("cli-nothing-not-signed")),
        v1::CallerProof::Word => ("word", t!("cli-word")),
        v1::CallerProof::Certificate => ("certificate", t!("cli-certificate")),
        v1::CallerProof::Token => ("token", t!("cli-login")),
    };
    Cell::Word { code, names }
}

/// Prints the caller's identity as the cluster sees it.
///
/// # Errors
/// Fails if the call fails.
pub async fn whoami(context: &Context) -> Result<Exit, Failure> {
    let found = asked!(context, read, AccessServiceClient::get_caller, GetCallerRequest {})?;
    context.thing(&CALLER, &caller(&found))?;
    Ok(Exit::Done)
}

/// Ends a user's sessions.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, about: Access) -> Result<Exit, Failure> {
    let Access::End { whose } = about;
    let (author, request_id) = context.said();
    let wanted = EndLoginsRequest { whose, author, request_id, policy_version: None };
    let changed = asked!(context, ask, AccessServiceClient::end_logins, wanted)?;
    let named = whose.or(author).as_ref().map(author_text);
    context.changed(&named.unwrap_or_default(), changed.revision)
}
