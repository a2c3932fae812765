//! User-facing explanations of configuration errors.

use crate::ConfigurationError;
use errors::{Exit, Explain, Explanation};
use i18n::{Message, Texts, t};

impl Explain for ConfigurationError {
    fn explain(&self) -> Explanation {
        match self {
            Self::Unreadable { file, error } => Explanation::new(
                Exit::Usage,
                "CONFIGURATION_UNREADABLE",
                t!("config-cannot-read", file),
                i18n::io_error(error),
                t!("config-cannot-read-remedy"),
            ),
            Self::InvalidSyntax { file, problem } => Explanation::new(
                Exit::Usage,
                "CONFIGURATION_SYNTAX",
                t!("config-syntax-error", file),
                problem.clone(),
                t!("config-syntax-error-remedy"),
            ),
            Self::UnknownKey { key, origin, nearest } => explain_unknown_name(
                "CONFIGURATION_KEY_UNKNOWN",
                t!("config-unknown-key", key, origin),
                nearest,
            ),
            Self::UnknownVariable { name, nearest } => explain_unknown_name(
                "VARIABLE_UNKNOWN",
                t!("config-unknown-variable", name),
                nearest,
            ),
            Self::WrongType { key, origin, found, expected } => Explanation::new(
                Exit::Usage,
                "CONFIGURATION_TYPE",
                t!("config-invalid-value", key, origin, found = **found),
                t!("config-expected", expected = **expected),
                FIX_VALUE_HINT,
            ),
            Self::OutOfRange { key, value, range } => Explanation::new(
                Exit::Usage,
                "CONFIGURATION_OUT_OF_BOUNDS",
                t!("config-value-not-allowed", key, value),
                t!("config-allowed-values", bound = range),
                FIX_VALUE_HINT,
            ),
            Self::SharedAddress { first, second, address } => {
                explain_shared_address(*first, *second, address)
            }
            Self::ListenMismatch { node, listen, member } => {
                explain_listen_mismatch(*node, listen, member)
            }
            Self::OutsideJurisdiction { node_jurisdiction, allowed } => {
                explain_jurisdiction(node_jurisdiction, allowed)
            }
            Self::NotLoopback { address, missing } => explain_not_loopback(address, missing),
        }
    }
}

fn explain_unknown_name(reason: &str, summary: Texts<String>, nearest: &str) -> Explanation {
    Explanation::new(
        Exit::Usage,
        reason,
        summary,
        t!("config-rejected-because-misspelt"),
        t!("config-mean-nearest", nearest),
    )
}

fn explain_jurisdiction(here: &str, allowed: &str) -> Explanation {
    Explanation::new(
        Exit::Denied,
        "JURISDICTION_REFUSED",
        t!("config-jurisdiction-forbidden", here),
        t!("config-allowed-jurisdictions", allowed),
        t!("config-jurisdiction-remedy"),
    )
}

fn explain_shared_address(first: u64, second: u64, address: &str) -> Explanation {
    Explanation::new(
        Exit::Usage,
        "MEMBERS_SHARE_ADDRESS",
        t!("config-address-conflict", one = first, other = second, address),
        t!("config-address-conflict-cause"),
        t!("config-address-conflict-remedy"),
    )
}

fn explain_listen_mismatch(node: u64, listen: &str, member: &str) -> Explanation {
    Explanation::new(
        Exit::Usage,
        "LISTEN_IS_NOT_MEMBER",
        t!("config-listen-mismatch", node, listen, member),
        t!("config-listen-mismatch-cause"),
        t!("config-listen-mismatch-remedy"),
    )
}

fn explain_not_loopback(address: &str, missing: &str) -> Explanation {
    Explanation::new(
        Exit::Denied,
        "NOT_LOOPBACK",
        t!("config-not-loopback-address", address),
        t!("config-unprotected-listener", missing),
        t!("config-set-node-file-cluster", missing),
    )
}

const FIX_VALUE_HINT: Message = t!("config-invalid-value-remedy");
