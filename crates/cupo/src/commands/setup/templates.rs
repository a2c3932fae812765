//! The contents of the files that `cupo setup` writes.

use super::Setup;
use super::members::{ClusterFile, Member};
use crate::commands::options::shell::quote;
use configuration::Configuration;
use i18n::{process, t};
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;
use zeroize::Zeroizing;

/// The systemd unit, which the Debian package also installs.
pub(super) const SYSTEMD_UNIT: &str = include_str!("../../../package/cupo@.service");

/// The offset from a node's client port to its metrics port. Its peer port lies in between.
const METRICS_PORT_OFFSET: u16 = 200;

/// Returns a `cluster.toml` without members.
pub(super) fn cluster_toml(args: &Setup) -> String {
    let name = &args.name;
    format!(
        r#"# The settings that all nodes share. Edit operator/cluster.toml, not a node's copy.
# `cupo config check` shows every value, including the defaults.
name = "{name}"

# Raise this only when you restore the cluster.
incarnation = 1
"#
    )
}

pub(super) fn callers_toml(cluster: &str) -> String {
    format!(
        r#"# The trusted token issuers. Edit operator/callers.toml, not a node's copy.

# If true, requests from the node's own machine need no credentials and can claim any identity.
trust_loopback = false

# The tokens of `cupo token issue --keys operator/issuer.toml`.
[[issuer]]
issuer = "cupo://{cluster}"
keys = "callers-keys.json"

# Staff who sign in with an account of this cluster.
[accounts]
keys = "accounts.toml"
"#
    )
}

pub(super) fn identity_keys(secret: &str) -> Zeroizing<String> {
    Zeroizing::new(format!("current = 1\n\n[[key]]\nversion = 1\nsecret = \"{secret}\"\n"))
}

/// Returns the address that a member binds. If its address is a host name, it listens on all
/// interfaces (or on loopback for a loopback name), because the name may resolve to any of them.
pub(super) fn listen_address(Member { address, .. }: &Member) -> SocketAddr {
    let unnamed = if address.is_loopback() { Ipv4Addr::LOCALHOST } else { Ipv4Addr::UNSPECIFIED };
    SocketAddr::new(address.ip().unwrap_or(unnamed.into()), address.port())
}

pub(super) fn node(member: &Member) -> String {
    let node = member.node;
    let listen = listen_address(member);
    let metrics = SocketAddr::new(listen.ip(), listen.port().saturating_add(METRICS_PORT_OFFSET));
    let log = configuration::Node::default().log;
    format!(
        r#"# This node's own settings. Paths are relative to this folder, in which the node runs.
node = {node}
listen = "{listen}"
# Serves metrics and probes without credentials. Admit only your monitoring system to this port.
metrics_listen = "{metrics}"
data = "data"
callers = "callers.toml"
identity_keys = "identity.toml"
log = "{log}"

[tls]
certificate = "node.pem"
key = "node.key"
authorities = "authority.pem"
revoked = "revoked.pem"
"#
    )
}

/// Returns the shell commands that connect `cupo` to the cluster, given the operator's folder.
pub(super) fn env_script(operator: &Path) -> String {
    let path = |name: &str| quote(&operator.join(name).to_string_lossy());
    format!(
        "# Written by `cupo setup`. Run it again after you move this folder.\n\
         export CUPO_CLUSTER={}\n\
         export CUPO_AUTHORITY={}\n\
         export CUPO_CERTIFICATE={}\n\
         export CUPO_AUTHOR=operator:1\n",
        path("cluster.toml"),
        path("certificates/authority.pem"),
        path("certificates/operator-1.pem"),
    )
}

pub(super) fn deploy_script(cluster: &str) -> String {
    let language = process::current();
    let variables = [
        ("cluster", cluster),
        ("text_usage", t!(language, "setup-script-deploy-usage")),
        ("text_failed", t!(language, "setup-script-deploy-failed")),
    ];
    fill_script_template(include_str!("scripts/deploy.sh"), &variables)
}

pub(super) fn run_on_node_script() -> String {
    let usage = t!(process::current(), "setup-script-on-usage");
    fill_script_template(include_str!("scripts/on.sh"), &[("text_usage", usage)])
}

pub(super) fn install_script(config: &Configuration, cluster: &ClusterFile) -> String {
    let language = process::current();
    let listen = config.node.listen;
    let variables: [(&str, &str); _] = [
        ("node", &config.node.node.to_string()),
        ("cluster", &config.cluster.name),
        ("backup_to", cluster.backup_destination()),
        ("documents_to", cluster.documents.as_ref().map_or("", |store| store.to.as_str())),
        ("socket", &format!("{}/{}", listen.ip(), listen.port())),
        ("language", language.code()),
        ("text_usage", t!(language, "setup-script-install-usage")),
        ("text_no_binary", t!(language, "setup-script-no-binary")),
        ("text_other_cluster", t!(language, "setup-script-other-cluster")),
        ("text_not_a_file", t!(language, "setup-script-not-a-file")),
        ("text_conflict", t!(language, "setup-script-conflict")),
        ("text_key_missing", t!(language, "setup-script-key-missing")),
        ("text_preserved", t!(language, "setup-script-preserved")),
        ("text_unwritable", t!(language, "setup-script-unwritable")),
        ("text_started", t!(language, "setup-script-started")),
        ("text_reloaded", t!(language, "setup-script-reloaded")),
        ("text_stopped", t!(language, "setup-script-stopped")),
        ("text_not_started", t!(language, "setup-script-not-started")),
    ];
    fill_script_template(include_str!("scripts/install.sh"), &variables)
}

/// Replaces a script's `# VARIABLES` line with these assignments.
fn fill_script_template(template: &str, variables: &[(&str, &str)]) -> String {
    let lines = variables.iter().map(|(name, value)| format!("{name}={}\n", quote(value)));
    template.replace("# VARIABLES\n", &String::from_iter(lines))
}
