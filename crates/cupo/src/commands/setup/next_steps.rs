//! The commands that the operator runs after `cupo setup`.

use super::Setup;
use super::backup::CREDENTIALS_FILE;
use super::folder::Folder;
use super::members::{Change, ClusterFile, Member};
use super::templates::quote;
use i18n::{Texts, t};

/// The fewest nodes that survive the loss of one.
const FAULT_TOLERANT_NODES_MIN: usize = 3;

/// Returns the next steps, or `None` if the run only refreshed the copies.
pub(super) fn describe(
    folder: &Folder,
    args: &Setup,
    cluster: &ClusterFile,
    change: &Change,
) -> Option<Texts<String>> {
    if args.machines.is_empty()
        && args.remove.is_empty()
        && !args.renew
        && args.backup.backup_to.is_none()
    {
        return None;
    }
    let path = |name: &str| quote(&folder.root().join(name).to_string_lossy());
    // The folder does not show whether the cluster was bootstrapped. Assume that it was not if the
    // command names every member and changes none.
    let is_repeat = change.added.is_empty() && args.remove.is_empty() && !args.renew;
    let is_first = change.is_new || (is_repeat && change.named.len() == cluster.members.len());
    let is_starting = |member: &&Member| match change.added.is_empty() {
        true => change.named.contains(&member.node) && !args.renew,
        false => change.added.contains(&member.node),
    };
    let starting: Vec<&Member> = cluster.members.iter().filter(is_starting).collect();
    let mut commands = Vec::new();
    if cluster.members.iter().all(|member| member.address.is_loopback()) {
        commands.extend(starting.iter().map(|member| {
            let directory = path(&format!("node-{}", member.node));
            format!("env -C {directory} cupo server run --config node.toml &")
        }));
    } else {
        commands.push(path("deploy"));
    }
    commands.push(format!(". {}", path("operator/env")));
    if is_first {
        commands.push("cupo cluster init".to_owned());
        commands.push("cupo facility template hospitals.xlsx".to_owned());
        commands.push("cupo facility import hospitals.xlsx".to_owned());
    } else {
        commands.extend(membership_commands(&starting, &args.remove));
        commands.push("cupo cluster status".to_owned());
    }
    let mut paragraphs = vec![t!("setup-next-steps").into()];
    paragraphs.push(Texts::untranslated(format!("  {}", commands.join("\n  "))));
    if is_first {
        paragraphs.push(t!("setup-keep-a-copy", folder = path("operator")));
    }
    paragraphs.extend(backup_advice(folder, args, cluster, is_first));
    if cluster.members.len() < FAULT_TOLERANT_NODES_MIN {
        paragraphs.push(t!("setup-no-fault-tolerance", least = FAULT_TOLERANT_NODES_MIN));
    }
    Some(Texts::from_fn(|language| {
        String::from_iter(paragraphs.iter().map(|text| format!("\n{}\n", text.get(language))))
    }))
}

/// Returns what is left to do before backups run.
fn backup_advice(
    folder: &Folder,
    args: &Setup,
    cluster: &ClusterFile,
    is_first: bool,
) -> Vec<Texts<String>> {
    let (to, credentials) =
        (cluster.backup_destination(), folder.operator().join(CREDENTIALS_FILE));
    let mut advice = Vec::new();
    if args.backup.backup_to.is_none() {
        advice.extend((is_first && to.is_empty()).then(|| t!("setup-backup-off").into()));
        return advice;
    }
    if to.starts_with('/') {
        advice.push(t!("setup-backup-mount", folder = to));
    } else if !credentials.exists() {
        advice.push(t!("setup-backup-credentials", file = credentials.display()));
    }
    advice.extend((!is_first).then(|| t!("setup-backup-restart").into()));
    advice
}

/// Pairs each new node with a removed one that it replaces. The others join or leave.
fn membership_commands(joining: &[&Member], removed: &[u64]) -> Vec<String> {
    let mut removed = removed.iter();
    let joins = joining.iter().map(|Member { node, address }| {
        let verb =
            removed.next().map_or("join".to_owned(), |dead| format!("replace --dead {dead}"));
        format!("cupo cluster {verb} --node {node} --address {}", quote(&address.to_string()))
    });
    let mut commands: Vec<String> = joins.collect();
    commands.extend(removed.map(|node| format!("cupo cluster remove --node {node}")));
    commands
}
