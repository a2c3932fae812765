//! A token issuer for a test cluster.

use super::Cluster;
use api::convert::request::parse_person_id;
use auth::{BuiltInIssuer, TokenClaims};
use ledger::model::{Author, Clues};
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;
use uuid::Uuid;

/// The name of the file with the issuer's secret key.
pub const ISSUER_FILE: &str = "issuer.toml";

/// Creates a token issuer, and a `callers` file that trusts it and localhost.
pub fn write_callers_file(directory: &Path) -> PathBuf {
    let write = |name: &str, text: &str| {
        let path = directory.join(name);
        fs::write(&path, text).expect("the directory is writable");
        fs::set_permissions(&path, fs::Permissions::from_mode(0o600)).expect("the file exists");
        path
    };

    let issuer = BuiltInIssuer::generate("three").expect("a key can be generated");
    write(ISSUER_FILE, &issuer.to_text());

    let name = issuer.name();
    let keys = write("keys.json", &issuer.public_keys());
    let text = format!("trust_loopback = true\n[[issuer]]\nissuer = {name:?}\nkeys = {keys:?}\n");
    write("callers.toml", &text)
}

/// Returns a token from the cluster's issuer.
pub fn token(cluster: &Cluster, claims: &TokenClaims) -> String {
    let keys = fs::read_to_string(cluster.directory().join(ISSUER_FILE));
    let issuer = BuiltInIssuer::parse(&keys.expect("the cluster has an issuer"));
    issuer.expect("the keys are valid").issue(claims).expect("the claims are valid")
}

/// Returns the claims of a login such as `operator:1`.
pub fn claims(login: &str) -> TokenClaims {
    TokenClaims {
        author: Author::parse(login).expect("a login is ROLE:NUMBER"),
        facility: None,
        institution: None,
        person: None,
        verified: true,
        lifetime: Duration::from_secs(8 * 3_600),
        bound_to: None,
    }
}

/// Returns the claims of a member of a facility's staff.
pub fn staff_claims(login: &str, clues: &str) -> TokenClaims {
    let facility = Clues::parse(clues).expect("the CLUES is valid");
    TokenClaims { facility: Some(facility), ..claims(login) }
}

/// Returns the claims of the citizen with this person ID.
pub fn citizen_claims(number: usize, person: &str) -> TokenClaims {
    let person = Uuid::parse_str(person).expect("a person ID is a UUID");
    let person = parse_person_id("person", person.as_bytes()).expect("the ID is not zero");
    TokenClaims { person, ..claims(&format!("citizen:{number}")) }
}
