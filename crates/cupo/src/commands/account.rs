//! `cupo account`: invite, list and revoke staff accounts.

use super::context::PageArgs;
use super::options::fields::facility_name_or_empty;
use super::table_files::{read_table, with_file_name};
use super::{CommandError, Context};
use api::Order as _;
use api::v1::account_service_client::AccountServiceClient;
use api::v1::{self, Job, NewAccount, Role};
use clap::{Args, Subcommand};
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use input::accounts::{parse_job, parse_role};
use input::values;
use input::values::choices::{parse_permission, parse_permission_reason};
use ledger::model::Clues;
use output::tables::accounts::{ACCOUNT, INVITATION, account, invitation};
use std::path::PathBuf;

/// Subcommands for staff accounts.
#[derive(Debug, Subcommand)]
pub enum AccountCommand {
    #[command(about = localize(t!("account-help-invite")))]
    Invite {
        #[arg(value_name = "USERNAME", help = localize(t!("account-help-username")))]
        username: String,
        #[arg(long, value_name = "NAME", help = localize(t!("account-help-name")))]
        name: String,
        /// The account's role and facility.
        #[command(flatten)]
        workplace: WorkplaceArgs,
        #[arg(long, help = localize(t!("account-help-manager")))]
        manager: bool,
        #[arg(long, value_parser = parse_job, value_name = "JOB",
            help = localize(t!("account-help-job")))]
        job: Option<Job>,
    },
    #[command(about = localize(t!("account-help-import")))]
    Import {
        #[arg(value_name = "FILE|-", help = localize(t!("account-help-file")))]
        file: PathBuf,
        /// The role and facility of the rows that have none.
        #[command(flatten)]
        workplace: WorkplaceArgs,
    },
    #[command(about = localize(t!("account-help-list")))]
    List {
        #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("account-help-list-facility")))]
        facility: Option<Clues>,
        /// The page to list.
        #[command(flatten)]
        page: PageArgs,
    },
    #[command(about = localize(t!("account-help-reinvite")))]
    Reinvite {
        #[arg(value_name = "USERNAME", help = localize(t!("account-help-username")))]
        username: String,
        #[arg(long, value_parser = parse_role, value_name = "desk|facility",
            help = localize(t!("account-help-new-role")))]
        role: Option<Role>,
        #[arg(long, value_name = "true|false", hide_possible_values = true,
            help = localize(t!("account-help-new-manager")))]
        manager: Option<bool>,
    },
    #[command(about = localize(t!("account-help-set-job")))]
    SetJob {
        #[arg(value_name = "USERNAME", help = localize(t!("account-help-username")))]
        username: String,
        #[arg(value_parser = parse_job, value_name = "JOB",
            help = localize(t!("account-help-job")))]
        job: Job,
    },
    #[command(about = localize(t!("account-help-set-permissions")))]
    SetPermissions {
        #[arg(value_name = "USERNAME", help = localize(t!("account-help-username")))]
        username: String,
        #[arg(value_parser = parse_permission, value_name = "PERMISSION", value_delimiter = ',',
            required_unless_present = "defaults", help = localize(t!("account-help-permission")))]
        permissions: Vec<i32>,
        #[arg(long, conflicts_with = "permissions", help = localize(t!("account-help-defaults")))]
        defaults: bool,
    },
    #[command(about = localize(t!("account-help-take-permission")))]
    TakePermission {
        #[arg(value_parser = parse_permission, value_name = "PERMISSION",
            help = localize(t!("account-help-permission")))]
        permission: i32,
        #[arg(long, value_parser = parse_permission_reason, value_name = "REASON",
            help = localize(t!("account-help-permission-reason")))]
        reason: i32,
    },
    #[command(about = localize(t!("account-help-end-permission")))]
    EndPermission {
        #[arg(value_name = "USERNAME", help = localize(t!("account-help-username")))]
        username: String,
        #[arg(value_parser = parse_permission, value_name = "PERMISSION",
            help = localize(t!("account-help-permission")))]
        permission: i32,
    },
    #[command(about = localize(t!("account-help-revoke")))]
    Revoke {
        #[arg(value_name = "USERNAME", help = localize(t!("account-help-username")))]
        username: String,
    },
}

/// The role and facility of new accounts; by default, the caller's.
#[derive(Debug, Args)]
pub struct WorkplaceArgs {
    #[arg(long, value_parser = parse_role, value_name = "desk|facility",
        help = localize(t!("account-help-role")))]
    role: Option<Role>,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("account-help-facility")))]
    facility: Option<Clues>,
}

impl WorkplaceArgs {
    fn to_message(&self) -> NewAccount {
        let role = self.role.unwrap_or_default().into();
        let facility = facility_name_or_empty(self.facility);
        NewAccount { role, facility, ..NewAccount::default() }
    }
}

/// Runs `cupo account`.
///
/// # Errors
/// Fails if a file is invalid, or a call fails or is rejected.
pub async fn run(context: &Context, command: AccountCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    match command {
        AccountCommand::Invite { username, name, workplace, manager, job } => {
            let job = job.unwrap_or_default().into();
            let new =
                NewAccount { username, display_name: name, manager, job, ..workplace.to_message() };
            invite(context, vec![new]).await?;
        }
        AccountCommand::Import { file, workplace } => {
            let accounts = context.with_warnings(|warnings| {
                input::accounts::read(&read_table(&file)?, &workplace.to_message(), warnings)
            });
            invite(context, accounts.map_err(|error| with_file_name(&file, error))?).await?;
        }
        AccountCommand::List { facility, page: PageArgs { page_size, page_token } } => {
            let facility = facility_name_or_empty(facility);
            let request =
                v1::ListAccountsRequest { page_size, page_token, facility, consistency: LATEST };
            let mut page = request!(context, read, AccountServiceClient::list_accounts, request)?;
            page.accounts.order_by_key(|it| (it.facility.clone(), it.username.clone()));
            context.print_rows(&ACCOUNT.with_rows(page.accounts.iter().map(account)))?;
            context.print_list_footer(page.accounts.len(), page.next_page_token);
        }
        AccountCommand::Reinvite { username, role, manager } => {
            let role = role.unwrap_or_default().into();
            let request = v1::ReinviteAccountRequest {
                username,
                role,
                manager,
                policy_version,
                author,
                request_id,
            };
            let done = request!(context, send, AccountServiceClient::reinvite_account, request)?;
            print_invitations(context, Vec::from_iter(done.account))?;
        }
        AccountCommand::SetJob { username, job } => {
            let job = job.into();
            let request =
                v1::SetAccountJobRequest { username, job, policy_version, author, request_id };
            let done = request!(context, send, AccountServiceClient::set_account_job, request)?;
            print_account(context, &done)?;
        }
        AccountCommand::SetPermissions { username, permissions, defaults } => {
            let request = v1::SetAccountPermissionsRequest {
                username,
                permissions,
                defaults,
                policy_version,
                author,
                request_id,
            };
            let done =
                request!(context, send, AccountServiceClient::set_account_permissions, request)?;
            print_account(context, &done)?;
        }
        AccountCommand::TakePermission { permission, reason } => {
            let request = v1::TakePermissionRequest {
                permission,
                reason,
                policy_version,
                author,
                request_id,
            };
            let done = request!(context, send, AccountServiceClient::take_permission, request)?;
            print_account(context, &done)?;
        }
        AccountCommand::EndPermission { username, permission } => {
            let request = v1::EndTakenPermissionRequest {
                username,
                permission,
                policy_version,
                author,
                request_id,
            };
            let done =
                request!(context, send, AccountServiceClient::end_taken_permission, request)?;
            print_account(context, &done)?;
        }
        AccountCommand::Revoke { username } => {
            let request = v1::RevokeAccountRequest { username, policy_version, author, request_id };
            let done = request!(context, send, AccountServiceClient::revoke_account, request)?;
            print_account(context, &done)?;
        }
    }
    Ok(Exit::Success)
}

fn print_account(context: &Context, response: &v1::AccountResponse) -> Result<(), CommandError> {
    if let Some(changed) = &response.account {
        context.print_record(&ACCOUNT, &account(changed))?;
    }
    Ok(())
}

async fn invite(context: &Context, accounts: Vec<NewAccount>) -> Result<(), CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = v1::InviteAccountsRequest { accounts, policy_version: None, author, request_id };
    let response = request!(context, send, AccountServiceClient::invite_accounts, request)?;
    print_invitations(context, response.accounts)
}

fn print_invitations(
    context: &Context,
    mut accounts: Vec<v1::Account>,
) -> Result<(), CommandError> {
    for link in accounts.iter_mut().map(|account| &mut account.invitation_link) {
        if link.starts_with('/') {
            link.insert_str(0, &context.session.server_url());
        }
    }
    // Print without a width limit, because a truncated invitation link would not work.
    let rows = INVITATION.with_rows(accounts.iter().map(invitation));
    context.printer().with_max_width(None).print_rows(&rows)?;
    let count = accounts.iter().filter(|account| account.invitation_link.is_empty()).count();
    if count < accounts.len() {
        context.print_notice(t!("account-notice-send-links").into());
    }
    if count > 0 {
        context.print_notice(t!("account-notice-no-link", count));
    }
    Ok(())
}
