//! Staff accounts on a cluster of three nodes: invitations, sign-in, locks and revocation.

mod permissions;

use crate::callers::HOSPITAL;
use crate::tokens::token_claims;
use crate::world::{World, reason, request_id};
use api::v1::access_service_client::AccessServiceClient;
use api::v1::account::State;
use api::v1::account_service_client::AccountServiceClient;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::{self, NewAccount};
use auth::accounts::{AuthenticatorKey, StaffAccounts};
use auth::{Authenticator, BuiltInIssuer, TokenClaims};
use gateway::Settings;
use ledger::model::{Author, Clues, InstitutionCode, Revision, Role};
use replica::{Consistency, Instant};
use std::os::unix::fs::PermissionsExt;
use std::sync::Arc;
use std::time::{Duration, SystemTime};
use tonic::transport::Channel;
use tonic::{Request, Response, Status};

const NEIGHBOUR: &str = "OCIMB000020";
const PASSWORD: &str = "tres nopales bailan";

/// A response, or the reason of its error.
type Reply<T> = Result<T, String>;

fn reply<T>(response: Result<Response<T>, Status>) -> Reply<T> {
    response.map(Response::into_inner).map_err(|status| reason(&status))
}

fn with_token<T>(token: &str, message: T) -> Request<T> {
    let mut request = Request::new(message);
    let value = format!("Bearer {token}").parse().expect("a token is plain text");
    request.metadata_mut().insert("authorization", value);
    request
}

fn nurse(username: &str) -> NewAccount {
    NewAccount {
        username: username.to_owned(),
        display_name: format!("Muestra {username}"),
        role: v1::Role::Facility.into(),
        facility: format!("facilities/{HOSPITAL}"),
        manager: false,
        job: v1::Job::Nurse.into(),
    }
}

/// A registered account's holder.
struct AccountHolder {
    username: String,
    key: AuthenticatorKey,
    /// The authenticator code that the holder entered to accept the invitation.
    first_code: String,
    token: String,
}

/// Returns the code that an authenticator app shows `steps` TOTP periods from now.
fn authenticator_code(key: &AuthenticatorKey, steps: u64) -> String {
    let now = SystemTime::UNIX_EPOCH.elapsed().expect("the clock is after 1970").as_secs();
    key.code_at(now + 30 * steps)
}

struct Cluster {
    world: World,
    issuer: BuiltInIssuer,
    accounts: Arc<StaffAccounts>,
    operator: String,
}

impl Cluster {
    async fn start() -> Self {
        Self::with_settings(Settings::default()).await
    }

    async fn with_settings(settings: Settings) -> Self {
        let folder = tempfile::tempdir().expect("a temporary directory");
        let [issuer, keys] = [(); 2].map(|()| BuiltInIssuer::generate("three").expect("an issuer"));
        let [public, secret, callers] = ["a", "b", "c"].map(|name| folder.path().join(name));
        let text = format!(
            "trust_loopback = true\n[[issuer]]\nissuer = 'cupo://three'\nkeys = {public:?}\n\
             [accounts]\nkeys = {secret:?}\npassword_iterations = 10000\n"
        );
        for (file, text) in
            [(&public, &issuer.public_keys()), (&secret, &*keys.to_text()), (&callers, &text)]
        {
            std::fs::write(file, text).expect("a writable directory");
            std::fs::set_permissions(file, PermissionsExt::from_mode(0o600)).expect("our file");
        }
        let authenticator = Authenticator::open(&callers, "three").expect("a valid callers file");
        let accounts = authenticator.staff_accounts().expect("the file configures accounts");
        let authenticator = Some(Arc::new(authenticator));
        let settings = Settings { authenticator, runs_dispatcher: false, ..settings };
        let world = World::with_settings(3, settings).await;
        for clues in [HOSPITAL, NEIGHBOUR] {
            world.hospital(clues, 4).await;
        }
        let operator = issuer.issue(&token_claims(1, Role::Operator)).expect("a token");
        Self { world, issuer, accounts, operator }
    }

    async fn client(&self, node: usize) -> AccountServiceClient<Channel> {
        AccountServiceClient::new(self.world.channel(node).await)
    }

    async fn invite(&self, token: &str, accounts: Vec<NewAccount>) -> Reply<Vec<v1::Account>> {
        let request_id = request_id();
        let request = v1::InviteAccountsRequest { accounts, request_id, ..Default::default() };
        Ok(reply(self.client(0).await.invite_accounts(with_token(token, request)).await)?.accounts)
    }

    async fn reinvite(&self, token: &str, username: &str) -> Reply<v1::AccountResponse> {
        let username = username.to_owned();
        let request_id = request_id();
        let request = v1::ReinviteAccountRequest { username, request_id, ..Default::default() };
        reply(self.client(0).await.reinvite_account(with_token(token, request)).await)
    }

    async fn revoke(&self, token: &str, username: &str) -> Reply<u64> {
        let username = username.to_owned();
        let request_id = request_id();
        let request = v1::RevokeAccountRequest { username, request_id, ..Default::default() };
        Ok(reply(self.client(0).await.revoke_account(with_token(token, request)).await)?.revision)
    }

    async fn set_job(&self, token: &str, username: &str, job: i32) -> Reply<u64> {
        let username = username.to_owned();
        let request_id = request_id();
        let request = v1::SetAccountJobRequest { username, job, request_id, ..Default::default() };
        Ok(reply(self.client(0).await.set_account_job(with_token(token, request)).await)?.revision)
    }

    /// Lists all pages of accounts.
    async fn list(&self, token: &str) -> Reply<Vec<v1::Account>> {
        let consistency = v1::Consistency { want: Some(v1::consistency::Want::Linearizable(true)) };
        let mut request =
            v1::ListAccountsRequest { consistency: Some(consistency), ..Default::default() };
        let mut client = self.client(1).await;
        let mut all = Vec::new();
        loop {
            let page = reply(client.list_accounts(with_token(token, request.clone())).await)?;
            all.extend(page.accounts);
            request.page_token = page.next_page_token;
            if request.page_token.is_empty() {
                return Ok(all);
            }
        }
    }

    /// Opens an account's invitation link on one node, and accepts the invitation on another.
    async fn accept(&self, account: &v1::Account, password: &str) -> Reply<AccountHolder> {
        let secret = account.invitation_link.split_once("?secret=").expect("a link").1.to_owned();
        let request = v1::GetInvitationRequest { secret: secret.clone(), ..Default::default() };
        let invitation = reply(self.client(1).await.get_invitation(request).await)?;
        let key = AuthenticatorKey::parse(&invitation.authenticator_key).expect("a valid key");
        let first_code = authenticator_code(&key, 0);
        let request = v1::AcceptInvitationRequest {
            secret,
            authenticator_key: invitation.authenticator_key,
            code: first_code.clone(),
            password: password.to_owned(),
            ..Default::default()
        };
        let token = reply(self.client(2).await.accept_invitation(request).await)?.token;
        Ok(AccountHolder { username: account.username.clone(), key, first_code, token })
    }

    async fn register(&self, account: NewAccount) -> AccountHolder {
        let invited = self.invite(&self.operator, vec![account]).await.expect("an invitation");
        self.accept(&invited[0], PASSWORD).await.expect("a registration")
    }

    async fn sign_in(&self, node: usize, typed: [&str; 3]) -> Reply<String> {
        let [username, password, code] = typed.map(str::to_owned);
        let request = v1::SignInToAccountRequest { username, password, code, ..Default::default() };
        Ok(reply(self.client(node).await.sign_in_to_account(request).await)?.token)
    }

    /// Returns the identity that each node reports for `token`, once that node has applied
    /// `revision`.
    async fn callers(&self, token: &str, revision: u64) -> Vec<Reply<v1::GetCallerResponse>> {
        let mut callers = Vec::new();
        for (index, node) in self.world.nodes.iter().enumerate() {
            let deadline = Instant::now() + Duration::from_secs(60);
            let applied = node.replica.read(Consistency::AtLeast(Revision(revision)), deadline);
            applied.await.expect("the node catches up");
            let mut client = AccessServiceClient::new(self.world.channel(index).await);
            callers
                .push(reply(client.get_caller(with_token(token, v1::GetCallerRequest {})).await));
        }
        callers
    }

    /// Returns the kinds of the journal's events about accounts.
    async fn account_event_kinds(&self) -> Vec<String> {
        let of = Some(v1::search_events_request::Of::Facility(format!("facilities/{HOSPITAL}")));
        let request =
            with_token(&self.operator, v1::SearchEventsRequest { of, ..Default::default() });
        let mut client = AuditServiceClient::new(self.world.channel(0).await);
        let events = reply(client.search_events(request).await).expect("the events").events;
        let kinds = events.iter().filter_map(|event| match event.happening.as_ref()? {
            v1::event::Happening::Cluster(change) => {
                change.kind().as_str_name().strip_prefix("KIND_ACCOUNT_").map(str::to_owned)
            }
            _ => None,
        });
        kinds.collect()
    }
}

fn error<T>(reply: Reply<T>) -> String {
    reply.err().unwrap_or_else(|| "accepted".to_owned())
}

#[tokio::test]
async fn link_and_code_each_work_once_across_nodes() {
    let cluster = Cluster::start().await;
    let invited = cluster.invite(&cluster.operator, vec![nurse("Ana")]).await.expect("a link");
    assert_eq!(error(cluster.accept(&invited[0], "Hospital2027!").await), "INVALID_ARGUMENT");
    let ana = cluster.accept(&invited[0], PASSWORD).await.expect("a weak password uses up nothing");
    assert_eq!(error(cluster.accept(&invited[0], PASSWORD).await), "INVITATION_INVALID");

    let next = authenticator_code(&ana.key, 1);
    for typed in [
        ["ana", PASSWORD, &ana.first_code],
        ["ana", PASSWORD, &authenticator_code(&ana.key, 9)],
        ["ana", "cuatro nopales bailan", &next],
        ["nadie", PASSWORD, &next],
        ["", "", ""],
    ] {
        assert_eq!(error(cluster.sign_in(0, typed).await), "SIGN_IN_REJECTED", "{typed:?}");
    }
    let typed = [" ANA ", PASSWORD, &next];
    let racing =
        futures::future::join_all([0, 1, 2].map(|node| cluster.sign_in(node, typed))).await;
    let [token] = &Vec::from_iter(racing.into_iter().flatten())[..] else { panic!("one winner") };
    let caller = cluster.callers(token, 0).await.remove(0).expect("the token is valid");
    assert_eq!(caller.author, invited[0].login);
    assert_eq!(caller.facility, format!("facilities/{HOSPITAL}"));
    assert_eq!((&*caller.institution_code, &*caller.display_name), ("IMB", "Muestra Ana"));
    assert!(caller.accounts_enabled && !caller.manages_accounts);
}

#[tokio::test]
async fn lockout_counts_only_attempts_with_one_correct_factor() {
    let cluster = Cluster::start().await;
    let ana = cluster.register(nurse("ana")).await;
    let state = async || cluster.list(&cluster.operator).await.expect("a list")[0].state();
    for attempt in 0..6 {
        let guess = cluster
            .sign_in(attempt % 3, ["ana", "una suposición", &authenticator_code(&ana.key, 9)])
            .await;
        assert_eq!(error(guess), "SIGN_IN_REJECTED");
    }
    assert_eq!(state().await, State::Active);
    for attempt in 0..5 {
        let guess =
            cluster.sign_in(attempt % 3, ["ana", PASSWORD, &authenticator_code(&ana.key, 9)]).await;
        assert_eq!(error(guess), "SIGN_IN_REJECTED");
    }
    assert_eq!(state().await, State::Locked);
    let right = cluster.sign_in(0, ["ana", PASSWORD, &authenticator_code(&ana.key, 1)]).await;
    assert_eq!(error(right), "SIGN_IN_REJECTED");
    let callers = cluster.callers(&ana.token, 0).await;
    assert!(callers.iter().all(Result::is_ok), "a lock ends no session");
}

#[tokio::test]
async fn new_invitation_and_revocation_end_sessions_everywhere() {
    let cluster = Cluster::start().await;
    let assert_ended = async |holder: &AccountHolder, revision| {
        for caller in cluster.callers(&holder.token, revision).await {
            assert_eq!(error(caller), "LOGIN_UNPROVEN");
        }
        let typed = [&*holder.username, PASSWORD, &authenticator_code(&holder.key, 1)];
        assert_eq!(error(cluster.sign_in(1, typed).await), "SIGN_IN_REJECTED");
    };
    let lost = cluster.register(nurse("ana")).await;
    let replaced = cluster.reinvite(&cluster.operator, "ana").await.expect("a link");
    let again = cluster.reinvite(&cluster.operator, "ana").await.expect("another link");
    let first_link = cluster.accept(&replaced.account.expect("an account"), PASSWORD).await;
    assert_eq!(error(first_link), "INVITATION_INVALID");
    let ana =
        cluster.accept(&again.account.expect("an account"), PASSWORD).await.expect("a session");
    assert_ended(&lost, again.revision).await;
    assert!(cluster.callers(&ana.token, again.revision).await.iter().all(Result::is_ok));

    cluster.revoke(&cluster.operator, "ana").await.expect("a revocation");
    assert_ended(&ana, cluster.revoke(&cluster.operator, "ana").await.expect("a repeat")).await;
    let mut journal = cluster.account_event_kinds().await;
    journal.sort();
    assert_eq!(
        journal,
        ["INVITED", "REGISTERED", "REGISTERED", "REINVITED", "REINVITED", "REVOKED"]
    );
}

#[tokio::test]
async fn manager_cannot_widen_their_own_access() {
    let cluster = Cluster::start().await;
    let olga = cluster.register(NewAccount { manager: true, ..nurse("olga") }).await;
    let desk = NewAccount { role: v1::Role::Desk.into(), ..nurse("mesa") };
    let neighbour = NewAccount { facility: format!("facilities/{NEIGHBOUR}"), ..nurse("vecina") };
    let deputy = NewAccount { manager: true, ..nurse("jefa") };
    for wider in [&desk, &neighbour, &deputy] {
        let invited = cluster.invite(&olga.token, vec![wider.clone()]).await;
        assert_eq!(error(invited), "NOT_ACCOUNT_MANAGER", "{}", wider.username);
    }
    cluster.invite(&cluster.operator, vec![desk, neighbour, deputy]).await.expect("invitations");
    for (username, expected) in [
        ("mesa", "NOT_ACCOUNT_MANAGER"),
        ("jefa", "NOT_ACCOUNT_MANAGER"),
        ("vecina", "UNKNOWN_ACCOUNT"),
    ] {
        assert_eq!(error(cluster.reinvite(&olga.token, username).await), expected, "{username}");
    }
    assert_eq!(error(cluster.revoke(&olga.token, "vecina").await), "UNKNOWN_ACCOUNT");
    assert_eq!(cluster.list(&olga.token).await.map(|all| all.len()), Ok(3));
    let auditor = NewAccount { role: v1::Role::Auditor.into(), ..nurse("auditora") };
    assert_eq!(error(cluster.invite(&cluster.operator, vec![auditor]).await), "INVALID_ARGUMENT");

    let own = NewAccount { role: 0, facility: String::new(), ..nurse("ana") };
    let invited = cluster.invite(&olga.token, vec![own]).await.expect("an invitation");
    let ana = cluster.accept(&invited[0], PASSWORD).await.expect("a session");
    let daily =
        TokenClaims { facility: Clues::parse(HOSPITAL).ok(), ..token_claims(7, Role::Facility) };
    for token in [ana.token, cluster.issuer.issue(&daily).expect("a token")] {
        assert_eq!(error(cluster.invite(&token, vec![nurse("eva")]).await), "NOT_ACCOUNT_MANAGER");
        assert_eq!(error(cluster.revoke(&token, "olga").await), "NOT_ACCOUNT_MANAGER");
        assert_eq!(error(cluster.list(&token).await), "NOT_ACCOUNT_MANAGER");
    }
}

#[tokio::test]
async fn new_job_reaches_a_running_session_on_every_node() {
    let cluster = Cluster::start().await;
    let olga = cluster.register(NewAccount { manager: true, ..nurse("olga") }).await;
    let ana = cluster.register(nurse("ana")).await;
    let listed = cluster.list(&olga.token).await.expect("the accounts");
    assert_eq!(listed.iter().map(v1::Account::job).collect::<Vec<_>>(), [v1::Job::Nurse; 2]);
    assert_eq!(error(cluster.set_job(&ana.token, "ana", 0).await), "NOT_ACCOUNT_MANAGER");
    assert_eq!(error(cluster.set_job(&olga.token, "ana", 99).await), "INVALID_ARGUMENT");
    for job in [v1::Job::Director, v1::Job::Unspecified] {
        let revision = cluster.set_job(&olga.token, "ana", job.into()).await.expect("a change");
        for caller in cluster.callers(&ana.token, revision).await {
            assert_eq!(caller.map(|caller| caller.job()), Ok(job));
        }
    }
}

#[tokio::test]
async fn inviting_200_accounts_is_atomic_and_idempotent() {
    let cluster = Cluster::start().await;
    let staff: Vec<_> = (0..200).map(|number| nurse(&format!("user{number}"))).collect();
    for last in [nurse("a b"), nurse("USER7")] {
        let invited = cluster.invite(&cluster.operator, [&staff[..], &[last]].concat()).await;
        assert_eq!(error(invited), "INVALID_ARGUMENT");
    }
    assert_eq!(cluster.list(&cluster.operator).await, Ok(Vec::new()));

    let first = cluster.invite(&cluster.operator, staff.clone()).await.expect("invitations");
    cluster.accept(&first[0], PASSWORD).await.expect("a session");
    let second = cluster.invite(&cluster.operator, staff.clone()).await.expect("a repeat");
    assert_eq!((second[0].state(), &*second[0].invitation_link), (State::Active, ""));
    assert_eq!(second[1..], first[1..], "links that were already sent stay valid");
    let colleague = cluster.issuer.issue(&token_claims(2, Role::Operator)).expect("a token");
    let theirs = cluster.invite(&colleague, staff).await.expect("a repeat");
    let listed = cluster.list(&cluster.operator).await.expect("a list");
    assert_eq!(listed.len(), 200);
    assert!(theirs.iter().chain(&listed).all(|account| account.invitation_link.is_empty()));
    let namesake = NewAccount { display_name: "Otra Muestra".to_owned(), ..nurse("user1") };
    assert_eq!(error(cluster.invite(&cluster.operator, vec![namesake]).await), "USERNAME_TAKEN");
}

#[tokio::test]
async fn token_is_rejected_if_its_account_was_lost_in_a_restore() {
    let cluster = Cluster::start().await;
    let login = Author { principal: (1 << 52) - 1, role: Role::Facility };
    let clues = Clues::parse(HOSPITAL).expect("a valid CLUES");
    let institution = InstitutionCode::parse("IMB").expect("a valid code");
    let (token, _) =
        cluster.accounts.issue_token(login, (clues, institution), None).expect("a token");
    for caller in cluster.callers(&token, 1).await {
        assert_eq!(caller.err().as_deref(), Some("LOGIN_UNPROVEN"));
    }
}
