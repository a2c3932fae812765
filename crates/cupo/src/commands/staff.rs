//! `cupo staff`: the display names of logins and practitioners.

use super::{CommandError, Context};
use api::Order as _;
use api::convert::request::author_text;
use api::convert::staff::login_name;
use api::names::Name;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::staff_service_client::StaffServiceClient;
use api::v1::{self, Author, DisplayName};
use clap::{Args, Subcommand};
use client::{ClientError, LATEST};
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;
use output::{Cell, sheet};

/// Subcommands for display names.
#[derive(Debug, Subcommand)]
pub enum StaffCommand {
    #[command(about = localize(t!("staff-help-name")))]
    Name {
        #[arg(value_name = "NAME", value_parser = clap::builder::NonEmptyStringValueParser::new(),
            help = localize(t!("staff-help-text")))]
        text: String,
        /// Whose name to set.
        #[command(flatten)]
        member: StaffSelector,
        #[arg(long, value_name = "TEXT", requires = "practitioner",
            help = localize(t!("staff-help-room")))]
        room: Option<String>,
    },
    #[command(about = localize(t!("staff-help-unname")))]
    Unname(StaffSelector),
    #[command(about = localize(t!("staff-help-list")))]
    List {
        #[arg(value_parser = values::author, value_name = "ROLE:N",
            required_unless_present = "facility", help = localize(t!("staff-help-logins")))]
        logins: Vec<Author>,
        #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("staff-help-facility")))]
        facility: Option<Clues>,
    },
}

/// A login or a practitioner; by default, the caller's login.
#[derive(Debug, Args)]
pub struct StaffSelector {
    #[arg(long, value_parser = values::author, value_name = "ROLE:N", conflicts_with = "facility",
        help = localize(t!("staff-help-login")))]
    login: Option<Author>,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES", requires = "practitioner",
        help = localize(t!("staff-help-facility")))]
    facility: Option<Clues>,
    #[arg(long, value_name = "N", requires = "facility",
        help = localize(t!("staff-help-practitioner")))]
    practitioner: Option<u32>,
}

sheet! {
    /// The display name of a login or practitioner.
    NAMED named(name: &str, shown: &DisplayName) {
        "name" t!("staff-column-member") => Cell::text(name);
        "display_name" t!("staff-column-display-name") => Cell::text(&shown.text);
        "room" t!("staff-column-room") => Cell::text(&shown.room);
    }
}

impl StaffSelector {
    /// Returns the resource name of the selected login or practitioner, or else of the caller's
    /// login. Returns `None` if nothing is selected and the caller has no login.
    async fn resolve(&self, context: &Context) -> Result<Option<String>, ClientError> {
        if let Some((clues, number)) = self.facility.zip(self.practitioner) {
            return Ok(Some(Name::Practitioner { clues: clues.as_str(), number }.to_string()));
        }
        let request = v1::GetCallerRequest {};
        let login = match self.login.or(context.session.author()) {
            None => request!(context, read, AccessServiceClient::get_caller, request)?.author,
            login => login,
        };
        Ok(login.map(|login| login_name(author_text(&login))))
    }
}

/// Runs `cupo staff`.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub async fn run(context: &Context, command: StaffCommand) -> Result<Exit, CommandError> {
    match command {
        StaffCommand::Name { text, member, room } => put(context, &member, Some(text), room).await,
        StaffCommand::Unname(member) => put(context, &member, None, None).await,
        StaffCommand::List { logins, facility } => {
            let logins = logins.iter().map(|login| login_name(author_text(login)));
            let names =
                logins.chain(facility.map(|clues| Name::Facility(clues.as_str()).to_string()));
            let mut found = get(context, names.collect()).await?;
            // Sorting by length first puts practitioner 9 before practitioner 10.
            found.order_by_key(|(name, _)| (name.len(), name.clone()));
            let rows = found.iter().map(|(name, shown)| named(name, shown));
            context.print_page(&NAMED, rows, String::new())
        }
    }
}

async fn get(
    context: &Context,
    names: Vec<String>,
) -> Result<Vec<(String, DisplayName)>, ClientError> {
    let request = v1::GetDisplayNamesRequest { names, consistency: LATEST };
    let response = request!(context, read, StaffServiceClient::get_display_names, request)?;
    Ok(response.display_names.into_iter().collect())
}

/// Sets or removes a name. A renamed practitioner keeps their room unless another is given.
async fn put(
    context: &Context,
    member: &StaffSelector,
    text: Option<String>,
    mut room: Option<String>,
) -> Result<Exit, CommandError> {
    let Some(name) = member.resolve(context).await? else {
        context.print_notice(t!("staff-specify-member").into());
        return Ok(Exit::Usage);
    };
    if text.is_some() && room.is_none() && member.practitioner.is_some() {
        room = get(context, vec![name.clone()]).await?.pop().map(|(_, current)| current.room);
    }
    let display_name =
        text.map(|text| DisplayName { text, room: room.unwrap_or_default(), practitioner: None });
    let (author, request_id) = context.author_and_request_id();
    let request =
        v1::PutDisplayNameRequest { name, display_name, author, request_id, policy_version: None };
    let response = request!(context, send, StaffServiceClient::put_display_name, request)?;
    context.print_changed(&request.name, response.revision)
}
