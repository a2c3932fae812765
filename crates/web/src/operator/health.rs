//! The cluster's health, as an operator needs it at a glance.

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use i18n::t;
use maud::{Markup, html};
use wire::v1;

/// Renders whether the cluster takes bookings, and an alarm for each failure.
pub async fn render(context: &RequestContext<'_>) -> Result<Markup, PageError> {
    let status = rpc!(context, Cluster.get_status(GetStatusRequest {}))?;
    // A node with a stalled background task is not ready but still takes bookings, so omit the
    // "cannot take bookings" alarm. The task's own alarm is shown below.
    let stalled =
        status.task_failures.iter().any(|item| item.stalled && item.node_id == status.node_id);
    let cluster = match status.leader_id.filter(|_| status.ready) {
        None if stalled && status.leader_id.is_some() => html! {},
        None => {
            html! {
                p.alarm {
                    (t!(context, "web-operator-server-cannot-take", node_id = status.node_id))
                }
            }
        }
        Some(leader) => html! {
            p {
                (t!(context, "web-operator-system-taking-bookings", leader,
                    members_count = status.members.len(), revision = status.revision))
                @for id in &status.silent_member_ids {
                    " " span.late { (t!(context, "web-operator-server-not-responding", id)) }
                }
            }
        },
    };
    Ok(html! {
        (cluster)
        @for failure in &status.task_failures { p.alarm { (task_failure(context, failure)) } }
    })
}

fn task_failure(context: &RequestContext<'_>, failure: &v1::TaskFailure) -> String {
    let v1::TaskFailure { node_id, task, item, count, .. } = failure;
    if failure.stalled {
        return t!(context, "web-operator-server-task-stalled", node_id, task);
    }
    let task = if item.is_empty() { task.clone() } else { format!("{task}, {item}") };
    t!(context, "web-operator-server-task-failed", node_id, task, count)
}
