//! The permissions of staff accounts: defaults, adjustments, taken permissions and the policy.

use super::{Cluster, HOSPITAL, Reply, error, nurse, reply, with_token};
use crate::world::{request_id, ward};
use api::v1::account_service_client::AccountServiceClient;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::incident_service_client::IncidentServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::policy_service_client::PolicyServiceClient;
use api::v1::referral_service_client::ReferralServiceClient;
use api::v1::{self, Job, NewAccount, Permission};

const DENIED: &str = "ACCOUNT_LACKS_PERMISSION";

/// Calls a method that changes the state on the first node.
macro_rules! send {
    ($cluster:expr, $token:expr, $client:ident.$method:ident($request:ident { $($all:tt)* })) => {{
        let request = v1::$request { request_id: request_id(), $($all)*, ..Default::default() };
        let mut client = $client::new($cluster.world.channel(0).await);
        reply(client.$method(with_token($token, request)).await)
    }};
}

fn is_allowed<T>(reply: &Reply<T>) -> bool {
    !matches!(reply, Err(reason) if reason == DENIED)
}

impl Cluster {
    async fn enforcing() -> Self {
        let cluster = Self::start().await;
        cluster.put_policy(None, input::policy::default_policy().enforce_jobs).await;
        cluster
    }

    async fn put_policy(&self, policy_version: Option<u32>, enforce_jobs: Option<bool>) {
        let policy = Some(v1::Policy { enforce_jobs, ..input::policy::default_policy() });
        let put = send!(
            self,
            &self.operator,
            PolicyServiceClient.put_policy(PutPolicyRequest { policy, policy_version })
        );
        self.callers(&self.operator, put.expect("a valid policy").revision).await;
    }

    async fn hire(&self, username: &str, job: Job) -> String {
        self.register(NewAccount { job: job.into(), ..nurse(username) }).await.token
    }

    async fn set_permissions(
        &self,
        token: &str,
        username: &str,
        all: &[Permission],
    ) -> Reply<v1::AccountResponse> {
        send!(
            self,
            token,
            AccountServiceClient.set_account_permissions(SetAccountPermissionsRequest {
                username: username.to_owned(),
                permissions: all.iter().copied().map(i32::from).collect(),
                defaults: all.is_empty()
            })
        )
    }

    async fn take_deaths(&self, token: &str) -> Reply<v1::AccountResponse> {
        send!(
            self,
            token,
            AccountServiceClient.take_permission(TakePermissionRequest {
                permission: Permission::Deaths.into(),
                reason: v1::PermissionReason::Covering.into()
            })
        )
    }

    /// Returns the tasks that are not rejected for lack of a permission.
    async fn allowed_tasks(&self, token: &str) -> Vec<&'static str> {
        let name = "referrals/999".to_owned();
        let request = v1::GetReferralNotesRequest { name: name.clone(), ..Default::default() };
        let mut details = DetailsServiceClient::new(self.world.channel(0).await);
        let notes = reply(details.get_referral_notes(with_token(token, request)).await);
        let death = send!(
            self,
            token,
            PeopleServiceClient.record_death(RecordDeathRequest { person: None })
        );
        let died = send!(
            self,
            token,
            ReferralServiceClient.close_referral(CloseReferralRequest {
                name,
                reason: v1::CloseReason::Died.into(),
                death_confirmed: Some(true)
            })
        );
        let place = v1::Place { place: Some(v1::place::Place::Name(ward(HOSPITAL))) };
        let legs = vec![v1::Leg { candidates: vec![place] }];
        let bed = send!(self, token, BookingServiceClient.create_hold(CreateHoldRequest { legs }));
        let group =
            v1::PatientGroup { count: 1, triage: v1::Triage::Green.into(), ..Default::default() };
        let evacuation = send!(
            self,
            token,
            IncidentServiceClient.create_incident(CreateIncidentRequest {
                evacuated_facility: format!("facilities/{HOSPITAL}"),
                justification: v1::JustificationReason::LifeInDanger.into(),
                groups: vec![group]
            })
        );

        let tasks = [
            ("bed", is_allowed(&bed)),
            ("notes", is_allowed(&notes)),
            ("death", is_allowed(&death)),
            ("died", is_allowed(&died)),
            ("evacuation", is_allowed(&evacuation)),
        ];
        tasks.into_iter().filter(|(_, allowed)| *allowed).map(|(task, _)| task).collect()
    }
}

#[tokio::test]
async fn each_job_does_only_its_own_tasks() {
    let cluster = Cluster::enforcing().await;
    for (job, tasks) in [
        (Job::Pharmacist, ""),
        (Job::Receptionist, ""),
        (Job::Laboratory, ""),
        (Job::Administrator, ""),
        (Job::Nurse, "bed notes"),
        (Job::WardDoctor, "bed notes death died"),
        (Job::ClinicDoctor, "bed notes death died"),
        (Job::Director, "bed evacuation"),
        (Job::Unspecified, "bed notes death died evacuation"),
    ] {
        let token = cluster.hire(job.as_str_name(), job).await;
        assert_eq!(cluster.allowed_tasks(&token).await.join(" "), tasks, "{job:?}");
    }

    let clerk =
        NewAccount { role: v1::Role::Desk.into(), job: Job::Receptionist.into(), ..nurse("mesa") };
    let token = cluster.register(clerk).await.token;
    assert_eq!(cluster.allowed_tasks(&token).await, ["bed", "notes", "death", "died"]);
}

#[tokio::test]
async fn receptionist_does_not_read_a_referrals_reason() {
    let cluster = Cluster::with_settings(crate::people::registry::keys(1)).await;
    let policy = Some(v1::Policy { person_required_time: None, ..input::policy::default_policy() });
    send!(cluster, &cluster.operator, PolicyServiceClient.put_policy(PutPolicyRequest { policy }))
        .expect("a valid policy");
    let doctor = cluster.hire("ana", Job::ClinicDoctor).await;
    let receptionist = cluster.hire("eva", Job::Receptionist).await;

    let origin = format!("facilities/{HOSPITAL}");
    let need = crate::referrals::create().need;
    let summary =
        Some(v1::CaseSummary { reason: "VIH".into(), age_years: Some(40), ..Default::default() });
    let created = send!(
        cluster,
        &doctor,
        ReferralServiceClient.create_referral(CreateReferralRequest { origin, need, summary })
    )
    .expect("create the referral");
    cluster.callers(&doctor, created.revision).await;

    let mut details = DetailsServiceClient::new(cluster.world.channel(0).await);
    for (token, reason) in [(&doctor, "VIH"), (&receptionist, "")] {
        let request =
            v1::GetPatientsRequest { names: vec![created.name.clone()], ..Default::default() };
        let found = reply(details.get_patients(with_token(token, request)).await).expect("a read");
        let summary = found.patients[&created.name].summary.as_ref().expect("a summary");
        assert_eq!((summary.reason.as_str(), summary.age_years), (reason, Some(40)));
    }
}

#[tokio::test]
async fn policy_without_the_switch_keeps_its_value() {
    let cluster = Cluster::start().await;
    let ana = cluster.hire("ana", Job::Pharmacist).await;
    for (replaces, switch, is_enforced) in [
        (None, None, false),
        (Some(1), Some(true), true),
        (Some(2), None, true),
        (Some(3), Some(false), false),
    ] {
        cluster.put_policy(replaces, switch).await;
        assert_eq!(cluster.allowed_tasks(&ana).await.is_empty(), is_enforced, "{replaces:?}");
    }
}

#[tokio::test]
async fn manager_sees_a_taken_permission_and_ends_it() {
    let cluster = Cluster::enforcing().await;
    let olga = cluster.register(NewAccount { manager: true, ..nurse("olga") }).await.token;
    let ana = cluster.hire("ana", Job::Pharmacist).await;
    let has_notice = async |revision| {
        cluster.callers(&olga, revision).await.remove(0).expect("a caller").permissions_to_review
    };
    let end = async |token: &str| {
        send!(
            cluster,
            token,
            AccountServiceClient.end_taken_permission(EndTakenPermissionRequest {
                username: "ana".to_owned(),
                permission: Permission::Deaths.into()
            })
        )
    };

    let taken = cluster.take_deaths(&ana).await.expect("a permission");
    assert_eq!(cluster.allowed_tasks(&ana).await, ["death"]);
    assert!(has_notice(taken.revision).await);
    assert_eq!(error(end(&ana).await), "NOT_ACCOUNT_MANAGER");

    let ended = end(&olga).await.expect("a change");
    assert!(!has_notice(ended.revision).await);
    assert!(cluster.allowed_tasks(&ana).await.is_empty());
    assert_eq!(error(cluster.take_deaths(&ana).await), "TAKEN_PERMISSION_ENDED");
    let kinds = cluster.account_event_kinds().await;
    assert_eq!(kinds[..2], ["PERMISSION_ENDED", "PERMISSION_TAKEN"], "newest first");

    cluster.set_permissions(&olga, "ana", &[Permission::Deaths]).await.expect("a grant");
    assert_eq!(cluster.allowed_tasks(&ana).await, ["death"]);
    cluster.set_job(&olga, "ana", Job::Receptionist.into()).await.expect("a new job");
    assert!(cluster.allowed_tasks(&ana).await.is_empty());
}

#[tokio::test]
async fn manager_gives_only_the_permissions_that_they_were_granted() {
    let cluster = Cluster::enforcing().await;
    let olga = cluster.register(NewAccount { manager: true, ..nurse("olga") }).await.token;
    cluster.hire("ana", Job::Nurse).await;
    let reduced = cluster.set_permissions(&cluster.operator, "olga", &[Permission::Booking]);
    reduced.await.expect("a change");
    cluster.set_job(&olga, "olga", 0).await.expect("a change of pages");
    assert!(cluster.allowed_tasks(&olga).await.is_empty());

    cluster.take_deaths(&olga).await.expect("a permission");
    let eva = |job: Job| vec![NewAccount { job: job.into(), ..nurse("eva") }];
    cluster.invite(&olga, eva(Job::Receptionist)).await.expect("an invitation");
    let errors = [
        error(cluster.set_permissions(&olga, "olga", &[]).await),
        error(cluster.set_permissions(&olga, "eva", &[Permission::Deaths]).await),
        error(cluster.set_job(&olga, "eva", 0).await),
        error(cluster.invite(&olga, eva(Job::Nurse)).await),
        error(cluster.invite(&olga, vec![NewAccount { job: 0, ..nurse("luz") }]).await),
        error(cluster.reinvite(&olga, "ana").await),
    ];
    assert_eq!(errors, ["NOT_ACCOUNT_MANAGER"; 6]);
    cluster.set_permissions(&olga, "ana", &[Permission::Beds]).await.expect("a reduction");
}
