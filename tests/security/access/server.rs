//! One node with every way to sign in, a document store, and a fake SMS gateway.

use super::rpcs::CALL_TIMEOUT;
use crate::support::Cluster;
use crate::support::client::{request_id, with_deadline};
use crate::support::mail::MailServer;
use crate::support::receivers::MessageReceivers;
use crate::support::tokens::write_callers_file;
use api::v1;
use api::v1::policy_service_client::PolicyServiceClient;
use auth::BuiltInIssuer;
use std::fs::{self, File};
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use tonic::transport::Channel;

/// A rate limit would reject calls before their access check. As a proxy, the test gives each story
/// its own client address, and so its own budget of sign-ins.
const ADMISSION: &str =
    "[admission]\ncaller_commands_per_second = 5000\nproxies = [\"127.0.0.1\"]\n";

pub struct Server {
    pub cluster: Cluster,
    pub channel: Channel,
    pub receivers: MessageReceivers,
}

impl Server {
    /// Starts `program`, or else the built binary.
    pub async fn start(program: Option<PathBuf>) -> Self {
        let mut cluster = Cluster::configure_one_node().await;
        cluster.nodes[0].program = program;

        let receivers = MessageReceivers::start(MailServer::in_process(0));
        let documents = cluster.directory().join("documents");
        fs::create_dir(&documents).expect("the directory is writable");
        append(&cluster.config_file(), &receivers.settings);
        append(&cluster.config_file(), &format!("[documents]\nto = {documents:?}\n"));

        let callers = write_callers_file(cluster.directory());
        append(&callers, &write_sign_in_keys(cluster.directory()));
        append(&cluster.nodes[0].config, &format!("callers = {callers:?}\n"));
        cluster.bootstrap().await;
        allow_cases_without_person(cluster.client().channel(0)).await;

        // Only the setup may go without a token.
        cluster.nodes[0].stop().await;
        let text = fs::read_to_string(&callers).expect("the file exists");
        fs::write(&callers, text.replace("trust_loopback = true", "")).expect("it is writable");
        append(&cluster.nodes[0].config, ADMISSION);
        cluster.nodes[0].start();

        let channel = cluster.client().channel(0);
        Self { cluster, channel, receivers }
    }
}

/// Makes the only change to the default policy.
async fn allow_cases_without_person(channel: Channel) {
    let mut policies = PolicyServiceClient::new(channel);
    let current = policies.get_policy(v1::GetPolicyRequest::default()).await;
    let policy = current.expect("the policy is public").into_inner().policy;

    let request = v1::PutPolicyRequest {
        policy: policy.map(|policy| v1::Policy { person_required_time: None, ..policy }),
        policy_version: Some(1),
        author: Some(v1::Author { principal: 1, role: v1::Role::Operator.into() }),
        request_id: request_id(),
    };
    policies.put_policy(with_deadline(CALL_TIMEOUT, request)).await.expect("the policy is valid");
}

/// Writes the keys for citizens and staff accounts, and returns their part of the `callers` file.
fn write_sign_in_keys(directory: &Path) -> String {
    let generate = || BuiltInIssuer::generate("three").expect("a key can be generated");
    let citizens = directory.join("citizens.toml");
    let published = directory.join("citizens.json");
    let accounts = directory.join("accounts.toml");

    let issuer = generate();
    append(&citizens, &issuer.to_text());
    append(&published, &issuer.public_keys());
    append(&accounts, &generate().to_text());

    format!(
        "[[issuer]]\nissuer = \"cupo://three/citizens\"\nkeys = {published:?}\n\
         [citizens]\nkeys = {citizens:?}\ncodes_per_day = 10000\n\
         [accounts]\nkeys = {accounts:?}\npassword_iterations = 10000\n\
         url = \"https://citas.example\"\n"
    )
}

fn append(path: &Path, text: &str) {
    let file = File::options().create(true).append(true).mode(0o600).open(path);
    file.and_then(|mut file| file.write_all(text.as_bytes())).expect("the file is writable");
}
