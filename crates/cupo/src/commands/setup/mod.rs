//! `cupo setup`: writes everything that a secure cluster needs into one folder.
//!
//! The folder's `operator/cluster.toml` lists the members, and each member has a `node-N` folder.
//! Every run brings the folders in line with that list, so the command can be repeated after an
//! interruption or an edit.
//!
//! Invariants: a key is written only once, and a file that the operator may edit changes only as an
//! option asks. A node ID is never reused. `operator/` alone is enough to rebuild the folder.

mod backup;
mod certificates;
mod documents;
mod edit;
mod folder;
mod machine;
mod members;
mod next_steps;
mod node_files;
mod node_settings;
mod sites;
mod templates;

use super::CommandError;
use super::certificate::{expiry_cell, parse_cluster_name};
use super::context::GlobalOptions;
use auth::Certificate;
use clap::Args;
use client::ClientError;
use configuration::Address;
use errors::{Exit, LocalError};
use folder::Folder;
use i18n::{Texts, localize, process, t};
use members::{Change, ClusterFile, Member};
use node_files::NodeFile;
use output::{Cell, sheet};
use std::path::{Path, PathBuf};

/// Arguments of `cupo setup`.
#[derive(Clone, Debug, Args)]
pub struct Setup {
    #[arg(value_name = "NAME", value_parser = parse_cluster_name,
        help = localize(t!("setup-help-name")))]
    name: String,
    #[arg(long = "machine", value_name = "HOST[:PORT]", value_delimiter = ',',
        value_parser = machine::parse, help = localize(t!("setup-help-machine")))]
    machines: Vec<Address>,
    #[command(flatten)]
    sites: sites::SiteOptions,
    #[arg(long, value_name = "DIR", help = localize(t!("setup-help-to")))]
    to: Option<PathBuf>,
    #[arg(long, value_name = "N", help = localize(t!("setup-help-remove")))]
    remove: Vec<u64>,
    #[arg(long, help = localize(t!("setup-help-renew")))]
    renew: bool,
    #[command(flatten)]
    backup: backup::BackupOptions,
    #[command(flatten)]
    documents: documents::DocumentOptions,
    #[command(flatten)]
    files: node_files::NodeFileOptions,
}

impl Setup {
    /// Returns the machines of `--machine` and `--site`, each with its site, which may be empty.
    fn placed_machines(&self) -> Vec<(&Address, &str)> {
        let mut machines: Vec<_> = self.machines.iter().map(|address| (address, "")).collect();
        for site in &self.sites.sites {
            machines.extend(site.machines.iter().map(|address| (address, site.name.as_str())));
        }
        machines
    }
}

sheet! {
    /// A table row for a node that `cupo setup` configured.
    NODE node(member: &Member, certificate: &Certificate, folder: &Path) {
        "node" t!("setup-column-node") => Cell::Number(member.node);
        "address" t!("setup-column-address") => Cell::text(member.address.to_string());
        "folder" t!("setup-column-folder") => Cell::text(folder.display().to_string());
        "certificate_until_time" t!("setup-column-certificate") =>
            expiry_cell(certificate.expires_at);
        "site" t!("member-column-site") =>
            if member.site.is_empty() { Cell::Empty } else { Cell::text(&member.site) };
    }
}

/// Runs `cupo setup`. The nodes go to stdout, and the next steps to stderr.
///
/// # Errors
/// Fails without changing anything if an argument is invalid or contradicts the folder. After any
/// other failure, run the command again to resume.
pub(super) fn run(common: &GlobalOptions, args: &Setup) -> Result<Exit, CommandError> {
    let folder = Folder::lock(args.to.clone().unwrap_or_else(|| args.name.clone().into()))?;
    let (cluster, change) = plan(&folder, args)?;
    let notices = write(&folder, args, &cluster, &change, &args.files.read()?)?;
    let mut rows = Vec::new();
    for member in &cluster.members {
        let directory = folder.node(member.node);
        let certificate = Certificate::read(&directory.join("node.pem"));
        rows.push(node(member, &certificate.map_err(ClientError::from)?, &directory));
    }
    let language = process::current();
    common.printer().print_table(&NODE, &rows)?;
    for notice in notices {
        output::print_stderr(&notice.into_language(language));
    }
    if let Some(steps) = next_steps::describe(&folder, args, &cluster, &change) {
        output::print_stderr(&steps.into_language(language));
    }
    Ok(Exit::Success)
}

/// Returns the new cluster file, and how its member list differs from the one already in the
/// folder.
fn plan(folder: &Folder, args: &Setup) -> Result<(ClusterFile, Change), CommandError> {
    let existing = folder.read_cluster_file()?;
    let is_new = existing.is_none();
    let mut cluster = match existing {
        Some(cluster) => cluster,
        None => ClusterFile::parse(templates::cluster_toml(args), &folder.cluster_file())?,
    };
    if cluster.name != args.name {
        let problem =
            t!("setup-other-cluster", folder = folder.root().display(), name = cluster.name);
        return Err(LocalError::impossible(problem).into());
    }
    args.backup.apply(&mut cluster, &folder.cluster_file())?;
    args.documents.apply(&mut cluster, &folder.cluster_file())?;
    let change = Change { is_new, ..cluster.change_members(folder, args)? };
    args.sites.apply(&mut cluster, &folder.cluster_file(), is_new)?;
    folder.check_cluster_file(&cluster)?;
    Ok((cluster, change))
}

/// Writes the files, in an order that lets a second run finish an interrupted one. Returns notices
/// about the settings of new nodes.
fn write(
    folder: &Folder,
    args: &Setup,
    cluster: &ClusterFile,
    change: &Change,
    files: &[NodeFile],
) -> Result<Vec<Texts<String>>, CommandError> {
    if change.is_new {
        folder.create_keys_and_callers(&args.name)?;
        certificates::create_authority(folder, &args.name)?;
    }
    folder.write_cluster_file(cluster)?;
    for node in &args.remove {
        certificates::revoke_node(folder, *node)?;
        folder.retire_node(*node)?;
    }
    certificates::issue(folder, &cluster.members, args.renew)?;
    folder.write_operator_files(&args.name)?;

    let notices = node_settings::create_missing(folder, &cluster.members)?;
    files.iter().try_for_each(|file| file.install(folder, &cluster.members))?;
    cluster.members.iter().try_for_each(|member| folder.write_node(member, cluster))?;
    Ok(notices)
}
