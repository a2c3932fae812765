//! Submits web forms to a follower that receives the leader's messages late.

use crate::fhir::http::Caller;
use crate::support::Cluster;
use crate::support::client::request_id;
use crate::support::country::put_institution;
use crate::support::scenario::seed;
use crate::support::tokens::{claims, token, write_callers_file};
use api::v1::ListInstitutionsRequest;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use std::fs;
use std::time::Duration;

/// The longest delay of a message from the leader. Each delay is random, so the response to a write
/// often arrives before the message that lets the follower apply it.
const DELAY_MAX: Duration = Duration::from_millis(300);

/// The number of forms to submit.
const FORM_COUNT: usize = 10;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn follower_applies_the_write_of_a_form_before_it_redirects() {
    let mut cluster = Cluster::configure().await;
    cluster.slow_down_elections(4);
    let callers = write_callers_file(cluster.directory());
    for node in &cluster.nodes {
        let text = fs::read_to_string(&node.config).expect("the node's configuration exists");
        fs::write(&node.config, format!("callers = {callers:?}\n{text}"))
            .expect("the file is writable");
    }
    let proxy = cluster.bootstrap_behind_proxy(seed()).await;
    let client = cluster.client();
    put_institution(&client, "IMB").await;
    let operator = token(&cluster, &claims("operator:1"));
    let leader = cluster.leader().await;
    let follower = (leader + 1) % cluster.nodes.len();
    let mut catalogue = CatalogueServiceClient::new(client.channel(follower));
    proxy.links.change(leader, follower, |link| link.delay_max = DELAY_MAX);

    for day in 1..=FORM_COUNT {
        add_holiday(&cluster.nodes[follower].address, &operator, day);
        // Read with the default consistency, as many pages do.
        let mut listed = catalogue
            .list_institutions(ListInstitutionsRequest::default())
            .await
            .expect("the follower serves reads")
            .into_inner();
        let holidays = listed.institutions.remove(0).holidays.unwrap_or_default();
        assert_eq!(holidays.days.len(), day, "the follower lacks the holiday that it acknowledged");
    }
}

/// Submits the operator's form that adds a holiday on this day of August.
fn add_holiday(address: &str, token: &str, day: usize) {
    let request = request_id();
    let form = format!("request={request}&of=IMB&date=2030-08-{day:02}&name=Sample&source=Sample");
    let browser = Caller::new(address)
        .with("origin", &format!("http://{address}"))
        .with("cookie", &format!("cupo_login={token}"));

    let response =
        browser.send("POST", "/web/operator/holidays", "application/x-www-form-urlencoded", &form);
    assert!(response.header("location").starts_with("holidays?of=IMB"), "{response:?}");
}
