//! What may differ from node to node.

use super::cluster::bounded;
use super::error::ConfigurationError;
use super::origin::{Located, Origin, Override, layered};
use super::rates::LoopbackRates;
use crate::limits;
use audit::Jurisdiction;
use i18n::{Texts, t};
use serde::{Deserialize, Serialize};
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use tracing_subscriber::EnvFilter;

/// What is a node's own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Node {
    /// Its number in the cluster, from 1; never used again by another disk.
    pub node: u64,
    /// Where it listens for callers; peers reach it on this port plus the cluster's offset.
    pub listen: SocketAddr,
    /// Where its data are, seen from the directory it is started in.
    pub data: PathBuf,
    /// The file with the keys that turn identifiers of people into tokens, seen from the directory
    /// it is started in; the same keys on every node, readable by its user alone. Empty for none:
    /// then people are named by number.
    pub identity_keys: PathBuf,
    /// The file that says whose tokens are taken, seen from the directory it is started in. Empty
    /// for none: then callers are taken at their word, and only on this machine.
    pub callers: PathBuf,
    /// The file with measured ways between municipalities, seen from the directory it is started
    /// in: CSV with a first line, INEGI's codes of two municipalities and the seconds by day. Empty
    /// for none: then ways are reckoned. Every node that may lead has the same one.
    pub measured_ways: PathBuf,
    /// Under whose law its data lie: two letters of ISO 3166-1; one of those that cluster.toml
    /// allows.
    pub jurisdiction: String,
    /// The file with its signing key, 64 hexadecimal digits; unsaid, the node makes one in the
    /// directory of its data.
    pub signing_key: PathBuf,
    /// Threads that serve calls; half the machine's unless said, at least one: the log, the
    /// journal and the history have threads of their own.
    pub worker_threads: u64,
    /// How long a planned stop may take before it is cut short.
    pub stop_seconds: u64,
    /// What is logged, in the words of `tracing`'s filters (`info`, `replica=debug,warn`).
    pub log: String,
    /// The sites whose pages may call from a browser, as browsers name them and separated by
    /// commas: `https://citas.example.mx`. Programs need none.
    pub origins: String,
    /// The file with the name, colour and ways of signing in of its own pages, seen from the
    /// directory it is started in. Empty for cupo's own look, and signing in by token.
    pub pages: PathBuf,
    /// How its connections are secured.
    pub tls: Tls,
    /// How much is let in.
    pub admission: Admission,
    /// When a checkpoint is taken.
    pub checkpoints: Checkpoints,
}

/// How much a node lets in before it says that it is too much.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Admission {
    /// Commands per second, of everybody together.
    pub commands_per_second: u64,
    /// Commands per second of one desk. If set, also the default of the next four.
    pub caller_commands_per_second: u64,
    /// Commands per second of one address, for callers without a login.
    pub anonymous_commands_per_second: u64,
    /// Commands per second of one citizen.
    pub citizen_commands_per_second: u64,
    /// Commands per second of one facility login.
    pub facility_commands_per_second: u64,
    /// Commands per second of one operator or auditor.
    pub operator_commands_per_second: u64,
    /// Commands per second of all callers of one institution.
    pub institution_commands_per_second: u64,
    /// Places that a citizen may have held or booked by themself at a time.
    pub citizen_places: u64,
    /// Places that a desk or a facility may hold at a time.
    pub caller_holds: u64,
    /// Addresses of proxies that are believed when they say who called them, by `x-forwarded-for`
    /// or `forwarded`.
    pub proxies: Vec<IpAddr>,
    /// Calls that are being answered at once.
    pub in_flight: u64,
    /// The limits of unauthenticated loopback callers, derived from those above.
    #[serde(skip)]
    pub loopback: LoopbackRates,
}

/// The files, in PEM, with which a node proves who it is and knows whom to believe, seen from the
/// directory it is started in. They are read again whenever they change. All empty for none: then
/// the node serves its own machine alone.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Tls {
    /// Its certificate.
    pub certificate: PathBuf,
    /// The certificate's key, readable only by its owner and its group.
    pub key: PathBuf,
    /// The certificates of the authorities that it believes.
    pub authorities: PathBuf,
    /// What those revoked; empty for nothing.
    pub revoked: PathBuf,
    /// A publicly trusted certificate chain, presented to callers that request its host name.
    pub public_certificate: PathBuf,
    /// The key of that certificate.
    pub public_key: PathBuf,
}

/// When a checkpoint is taken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Checkpoints {
    /// After this many bytes of log.
    pub log_mebibytes: u64,
}

fn half_the_machine() -> u64 {
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    u64::try_from(cores / 2).unwrap_or(1).clamp(1, limits::WORKER_THREADS_MAX)
}

impl Default for Node {
    fn default() -> Self {
        Self {
            node: 0,
            listen: SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), 7401),
            data: PathBuf::new(),
            identity_keys: PathBuf::new(),
            callers: PathBuf::new(),
            measured_ways: PathBuf::new(),
            jurisdiction: Jurisdiction::MEXICO.to_string(),
            signing_key: PathBuf::new(),
            worker_threads: half_the_machine(),
            stop_seconds: 10,
            log: "info,openraft=error".to_owned(),
            origins: String::new(),
            pages: PathBuf::new(),
            tls: Tls::default(),
            admission: Admission::default(),
            checkpoints: Checkpoints::default(),
        }
    }
}

impl Default for Admission {
    fn default() -> Self {
        Self {
            commands_per_second: 20_000,
            caller_commands_per_second: 100,
            anonymous_commands_per_second: 100,
            citizen_commands_per_second: 20,
            facility_commands_per_second: 1_000,
            operator_commands_per_second: 2_000,
            institution_commands_per_second: 5_000,
            citizen_places: 16,
            caller_holds: 1_000,
            proxies: Vec::new(),
            in_flight: 4_096,
            loopback: LoopbackRates::default(),
        }
    }
}

impl Default for Checkpoints {
    fn default() -> Self {
        Self { log_mebibytes: 64 }
    }
}

/// What the command line may say of a node.
#[derive(Clone, Debug, Default)]
pub struct NodeFlags {
    /// `--listen`.
    pub listen: Option<SocketAddr>,
    /// `--data`.
    pub data: Option<PathBuf>,
}

/// Environment variables of a node begin with this; `__` stands for a dot.
pub const VARIABLE_PREFIX: &str = "CUPO_NODE_";

/// Reads and checks the file, the environment and the flags.
pub(super) fn read(
    file: &Path,
    flags: &NodeFlags,
    environment: impl Iterator<Item = (String, String)>,
) -> Result<(Node, Vec<Located>), ConfigurationError> {
    let mut variables: Vec<(String, String)> =
        environment.filter(|(name, _)| name.starts_with(VARIABLE_PREFIX)).collect();
    variables.sort_unstable();
    let mut overrides: Vec<Override> = variables
        .into_iter()
        .map(|(name, value)| Override {
            key: name[VARIABLE_PREFIX.len()..].to_ascii_lowercase().replace("__", "."),
            value,
            origin: Origin::Environment(name),
        })
        .collect();
    let said = [
        ("listen", flags.listen.map(|address| address.to_string())),
        ("data", flags.data.as_ref().map(|path| path.display().to_string())),
    ];
    overrides.extend(said.into_iter().filter_map(|(key, value)| {
        Some(Override { key: key.into(), value: value?, origin: Origin::Flag(key.into()) })
    }));
    let (mut node, mut values): (Node, _) = layered(file, overrides)?;
    node.admission.resolve_rates(!node.callers.as_os_str().is_empty(), &mut values);
    node.check()?;
    Ok((node, values))
}

impl Node {
    /// Where it is.
    #[must_use]
    pub fn residence(&self) -> Jurisdiction {
        self.jurisdiction.parse().unwrap_or(Jurisdiction::MEXICO)
    }

    /// The sites whose pages may call from a browser.
    pub fn sites(&self) -> impl Iterator<Item = &str> {
        self.origins.split(',').map(str::trim).filter(|site| !site.is_empty())
    }

    /// Whether its connections are secured.
    #[must_use]
    pub fn has_tls(&self) -> bool {
        !self.tls.certificate.as_os_str().is_empty()
    }

    /// Refuses an address that other machines may reach until what protects it is set.
    pub(super) fn check_reach(&self, address: SocketAddr) -> Result<(), ConfigurationError> {
        let needed = [("tls.certificate", &self.tls.certificate), ("callers", &self.callers)];
        let missing = needed.into_iter().find(|(_, file)| file.as_os_str().is_empty());
        match missing {
            Some((missing, _)) if !address.ip().is_loopback() => {
                Err(ConfigurationError::NotLoopback { address: address.to_string(), missing })
            }
            _ => Ok(()),
        }
    }

    fn check_tls(&self) -> Result<(), ConfigurationError> {
        let Tls { certificate, key, authorities, revoked, public_certificate, public_key } =
            &self.tls;
        let mut needed = vec![
            ("tls.certificate", certificate),
            ("tls.key", key),
            ("tls.authorities", authorities),
        ];
        let is_set = |file: &PathBuf| !file.as_os_str().is_empty();
        if is_set(public_certificate) || is_set(public_key) {
            needed.push(("tls.public_certificate", public_certificate));
            needed.push(("tls.public_key", public_key));
        }
        let any = is_set(revoked) || needed.iter().any(|(_, file)| is_set(file));
        match needed.into_iter().find(|(_, file)| any && !is_set(file)) {
            Some((key, _)) => Err(ConfigurationError::OutOfBounds {
                key,
                value: "\"\"".to_owned(),
                bound: t!("config-file-pem").into(),
            }),
            None => Ok(()),
        }
    }

    fn check(&self) -> Result<(), ConfigurationError> {
        bounded("node", self.node, 1, u64::MAX, "")?;
        if self.data.as_os_str().is_empty() {
            return Err(ConfigurationError::OutOfBounds {
                key: "data",
                value: "\"\"".to_owned(),
                bound: t!("config-directory").into(),
            });
        }
        if self.jurisdiction.parse::<Jurisdiction>().is_err() {
            return Err(ConfigurationError::OutOfBounds {
                key: "jurisdiction",
                value: format!("{:?}", self.jurisdiction),
                bound: Texts::same("MX …: ISO 3166-1"),
            });
        }
        self.check_tls()?;
        self.check_reach(self.listen)?;
        bounded("listen", self.listen.port().into(), 1, 55_535, "(TCP)")?;
        bounded("worker_threads", self.worker_threads, 1, limits::WORKER_THREADS_MAX, "")?;
        if EnvFilter::try_new(&self.log).is_err() {
            return Err(ConfigurationError::OutOfBounds {
                key: "log",
                value: format!("{:?}", self.log),
                bound: Texts::same("info, replica=debug,warn …"),
            });
        }
        // With a path or a slash behind it, no browser would ever name it so.
        let is_site = |site: &str| site.split_once("://").is_some_and(|(_, at)| !at.contains('/'));
        if let Some(wrong) = self.sites().find(|site| !is_site(site)) {
            return Err(ConfigurationError::OutOfBounds {
                key: "origins",
                value: format!("{wrong:?}"),
                bound: Texts::same("https://citas.example.mx, http://localhost:3000 …"),
            });
        }
        bounded("stop_seconds", self.stop_seconds, 1, 300, "s")?;
        self.admission.check_rates()?;
        let Admission { citizen_places, caller_holds, in_flight, .. } = self.admission;
        bounded("admission.citizen_places", citizen_places, 1, limits::SHARE_PLACES_MAX, "")?;
        bounded("admission.caller_holds", caller_holds, 1, limits::SHARE_PLACES_MAX, "")?;
        bounded("admission.in_flight", in_flight, 1, limits::IN_FLIGHT_MAX, "")?;
        bounded("checkpoints.log_mebibytes", self.checkpoints.log_mebibytes, 8, 65_536, "MiB")
    }
}
