//! `cupo whoami` and `cupo access`: who the cluster takes somebody for, and ending logins.

use super::{Context, Failure};
use clap::Subcommand;
use client::records;
use terminal::language::Texts;
use terminal::output::Cell;
use terminal::{Exit, say, sheet};
use wire::convert::request::author_text;
use wire::v1;
use wire::v1::access_service_client::AccessServiceClient;
use wire::v1::{Author, EndLoginsRequest, GetCallerRequest, GetCallerResponse};
use written::values;

/// Logins.
#[derive(Debug, Subcommand)]
pub enum Access {
    #[command(about = say([
        "Cierra las sesiones de alguien: sus tokens de antes ya no valen",
        "End somebody's logins: their tokens from before no longer count",
    ]))]
    End {
        #[arg(value_parser = values::author, value_name = "ROLE:N",
            help = say([
                "De quién, como desk:17 [si falta: las propias]",
                "Whose, like desk:17 [default: your own]",
            ]))]
        whose: Option<Author>,
    },
}

sheet! {
    /// For whom the cluster takes a caller.
    CALLER caller(found: &GetCallerResponse) {
        "author" "autor" | "author" => {
            found.author.as_ref().map_or(Cell::Nothing, |who| Cell::Text(author_text(who)))
        };
        "facility" "establecimiento" | "facility" => given(&found.facility);
        "institution_code" "institución" | "institution" => given(&found.institution_code);
        "person" "persona" | "person" => records::person_number(&found.person);
        "proof" "se sabe por" | "known by" => proof(found.proof());
        "expire_time" "hasta" | "until" => {
            records::moment(found.expire_time.as_ref(), records::NO_PLACE)
        };
        "represents" "representa a" | "represents" => {
            let all = found.represents.iter();
            Cell::List(all.map(|one| records::person_number(&one.person)).collect())
        };
    }
}

fn given(text: &str) -> Cell {
    if text.is_empty() { Cell::Nothing } else { Cell::text(text) }
}

fn proof(proof: v1::CallerProof) -> Cell {
    let (code, es, en) = match proof {
        v1::CallerProof::Unspecified => return Cell::Nothing,
        v1::CallerProof::Nothing => ("nothing", "nada: sin sesión", "nothing: not signed in"),
        v1::CallerProof::Word => ("word", "su palabra", "their word"),
        v1::CallerProof::Certificate => ("certificate", "un certificado", "a certificate"),
        v1::CallerProof::Token => ("token", "una sesión", "a login"),
    };
    Cell::Word { code, names: Texts { es, en } }
}

/// Shows for whom the cluster takes whoever asks.
///
/// # Errors
/// Why it was not done.
pub async fn whoami(context: &Context) -> Result<Exit, Failure> {
    let found = asked!(context, read, AccessServiceClient::get_caller, GetCallerRequest {})?;
    context.thing(&CALLER, &caller(&found))?;
    Ok(Exit::Done)
}

/// Ends logins.
///
/// # Errors
/// Why it was not done.
pub async fn run(context: &Context, about: Access) -> Result<Exit, Failure> {
    let Access::End { whose } = about;
    let (author, request_id) = context.said();
    let wanted = EndLoginsRequest { whose, author, request_id, policy_version: None };
    let changed = asked!(context, ask, AccessServiceClient::end_logins, wanted)?;
    let named = whose.or(author).as_ref().map(author_text);
    context.changed(&named.unwrap_or_default(), changed.revision)
}
