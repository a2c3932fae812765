//! `cupo policy`.

use super::change::{Preview, print_policy_differences, print_undo_hint, to_toml};
use super::{CommandError, Context};
use api::v1;
use api::v1::policy_service_client::PolicyServiceClient;
use api::v1::preview_change_request::Change;
use api::v1::{GetPolicyRequest, GetPolicyResponse, PutPolicyRequest, PutPolicyResponse};
use clap::Subcommand;
use client::LATEST;
use client::import::put_institutions;
use errors::Exit;
use i18n::{localize, t};
use input::{files, policy};
use ledger::model::InstitutionCode;
use output::{Cell, Format, sheet};
use std::io::Write;
use std::path::{Path, PathBuf};

/// Subcommands for the policy.
#[derive(Debug, Subcommand)]
pub enum PolicyCommand {
    #[command(about = localize(t!("help-policy-show")))]
    Show {
        #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
            help = localize(t!("help-policy-show-version")))]
        version: u32,
    },
    #[command(about = localize(t!("help-policy-put")))]
    Put {
        #[arg(value_name = "FILE.toml|-",
            help = localize(t!("help-policy-put-file")))]
        file: Option<PathBuf>,
        #[arg(long, value_name = "N",
            help = localize(t!("help-policy-put-replaces")))]
        replaces: Option<u32>,
        #[arg(long, help = localize(t!("change-help-dry-run")))]
        dry_run: bool,
    },
    #[command(about = localize(t!("help-policy-sample")))]
    Sample {
        #[arg(long, help = localize(t!("pathway-help-sample")))]
        pathways: bool,
    },
}

/// Maximum size of a policy file, in bytes. A policy with the maximum number of rules and enrolment
/// cohorts needs a tenth of this.
const POLICY_FILE_BYTES_MAX: usize = 256 << 10;

sheet! {
    /// A policy version and its TOML text.
    POLICY policy_row(version: u32, policy: String, revision: u64) {
        "version" t!("column-shown-version") => Cell::Number(version.into());
        "policy" t!("column-shown-policy") => Cell::text(policy);
        "revision" t!("column-shown-revision") => Cell::Number(revision);
    }
}

sheet! {
    /// The version of a newly applied policy.
    APPLIED applied_row(response: &PutPolicyResponse) {
        "version" t!("column-in-force-version") => Cell::Number(response.version.into());
        "revision" t!("column-in-force-revision") => Cell::Number(response.revision);
    }
}

/// Runs `cupo policy`.
///
/// # Errors
/// Fails if the file is invalid, or a call fails or is rejected.
pub(super) async fn run(context: &Context, command: &PolicyCommand) -> Result<Exit, CommandError> {
    match command {
        PolicyCommand::Sample { pathways } => {
            std::io::stdout().write_all(policy::DEFAULT_TOML.as_bytes())?;
            if *pathways {
                std::io::stdout().write_all(policy::example_pathways_toml().as_bytes())?;
            }
            Ok(Exit::Success)
        }
        PolicyCommand::Show { version } => show(context, *version).await,
        PolicyCommand::Put { file, replaces, dry_run } => {
            replace(context, file.as_deref(), *replaces, *dry_run).await
        }
    }
}

/// Shows how a policy differs from the active one and what it destroys, and then installs it.
async fn replace(
    context: &Context,
    file: Option<&Path>,
    replaces: Option<u32>,
    dry_run: bool,
) -> Result<Exit, CommandError> {
    let mut policy = match file {
        Some(file) => policy::read(&files::read_text(file, POLICY_FILE_BYTES_MAX)?)?,
        None => policy::default_policy(),
    };
    let active = get_active(context).await?;
    if let Some(old) = active.policy.as_ref().filter(|_| file.is_none()) {
        keep_clinical_rules(&mut policy, old);
        context.print_notice(t!("change-policy-keeps-pathways").into());
    }

    let request = put_request(context, policy.clone(), replaces.unwrap_or(active.version));
    let mut preview = Preview::new(dry_run);
    preview.add(context, Change::PutPolicy(request.clone())).await?;
    if let Some(old) = &active.policy {
        // The cluster adds the settings that the file inherits or leaves to their defaults.
        print_policy_differences(context, old, preview.policy.as_ref().unwrap_or(&policy))?;
    }
    preview.print(context);
    if !dry_run {
        let response = request!(context, send, PolicyServiceClient::put_policy, request)?;
        context.print_record(&APPLIED, &applied_row(&response))?;
        print_undo_hint(context, Some(response.revision)).await;
    }
    Ok(Exit::Success)
}

/// Copies the rules that a physician approves, and the capabilities that they may require.
fn keep_clinical_rules(policy: &mut v1::Policy, active: &v1::Policy) {
    policy.pathways.clone_from(&active.pathways);
    policy.disabled_pathways.clone_from(&active.disabled_pathways);
    policy.capabilities.clone_from(&active.capabilities);
    if let (Some(routing), Some(active)) = (&mut policy.routing, &active.routing) {
        routing.queues = active.queues;
    }
}

/// Installs the default policy in a cluster that has none, and returns its version. Also registers
/// the institution that covers unaffiliated people.
///
/// # Errors
/// Fails if a call fails. Completed steps persist, and retrying is safe.
pub(crate) async fn install_default(context: &Context) -> Result<u32, CommandError> {
    let policy = policy::default_policy();
    let institution = InstitutionCode::parse(&policy.unaffiliated_institution_code);
    put_institutions(&context.session, &institution.into_iter().collect()).await?;
    let request = put_request(context, policy, 0);
    Ok(request!(context, send, PolicyServiceClient::put_policy, request)?.version)
}

/// Builds the request that replaces version `replaced`, which is 0 if there is no policy yet.
fn put_request(context: &Context, mut policy: v1::Policy, replaced: u32) -> PutPolicyRequest {
    api::convert::policy::zero_omitted_limits(&mut policy);

    let policy_version = Some(replaced).filter(|version| *version > 0);
    let (author, request_id) = context.author_and_request_id();
    PutPolicyRequest { policy: Some(policy), policy_version, author, request_id }
}

/// Prints the policy as TOML that `cupo policy put` accepts. Machine-readable formats get that TOML
/// as one text field.
async fn show(context: &Context, version: u32) -> Result<Exit, CommandError> {
    let response = get(context, version).await?;
    let Some(policy) = &response.policy else {
        context.print_notice(t!("notice-no-results").into());
        return Ok(Exit::NotFound);
    };
    let text = to_toml(policy)?;
    if context.format == Format::Table {
        write!(std::io::stdout(), "# version {}\n{text}", response.version)?;
    } else {
        context.print_record(&POLICY, &policy_row(response.version, text, response.revision))?;
    }
    Ok(Exit::Success)
}

/// Fetches the active policy. Its version is 0 if there is none.
///
/// # Errors
/// Fails if the server rejects the call or it times out.
pub(crate) async fn get_active(context: &Context) -> Result<GetPolicyResponse, CommandError> {
    get(context, 0).await
}

async fn get(context: &Context, version: u32) -> Result<GetPolicyResponse, CommandError> {
    let request = GetPolicyRequest { version, consistency: LATEST };
    Ok(request!(context, read, PolicyServiceClient::get_policy, request)?)
}
