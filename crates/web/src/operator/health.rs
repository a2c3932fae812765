//! The cluster's health: a summary for the dashboards, and a page with the details.

use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::{self, Card, Icon, Item, Notice, Tag};
use api::v1;
use i18n::t;
use maud::{Html, html};
use output::tables::health::severity;

/// This node's status, and the problems of all nodes.
pub struct Health {
    status: v1::GetStatusResponse,
    problems: Vec<v1::HealthProblem>,
}

impl Health {
    pub async fn load(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let status = rpc!(context, Cluster.get_status(GetStatusRequest {}))?;
        let problems = rpc!(context, Health.get_health(GetHealthRequest {}))?.problems;
        Ok(Self { status, problems })
    }

    /// Renders whether the cluster takes bookings, and an alarm for each failure.
    pub fn summary(&self, context: &RequestContext<'_>) -> Html {
        let Self { status, problems } = self;
        let node_id = status.node_id;
        let count = problems.iter().filter(|problem| needs_attention(problem)).count();
        // A node that is drained or has a stalled task is not ready, but still takes bookings.
        let is_drained = status.members.iter().any(|it| it.drained && it.id == node_id);
        let is_stalled = status.task_failures.iter().any(|it| it.stalled && it.node_id == node_id);

        html! { div.row.wrap id="health" data-live {
            @if status.leader_id.is_none() || !(status.ready || is_drained || is_stalled) {
                (Notice::error(t!(context, "web-operator-server-cannot-take", node_id)))
            } @else if status.ready {
                p.row.tight.soft { (Icon::Success) (t!(context, "web-operator-taking-bookings")) }
                @for id in &status.silent_member_ids {
                    (Tag::warning(t!(context, "web-operator-server-not-responding", id)))
                }
            }
            @for failure in &status.task_failures { (Tag::warning(task_failure(context, failure))) }
            a.row.tight href="health" {
                @if count > 0 { (Icon::Warning) } (t!(context, "health-link", count))
            }
        } }
    }
}

/// Renders the problems of all nodes, each with its remedy.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let Health { status, problems } = Health::load(context).await?;

    let leader = status.leader_id.filter(|_| status.ready).map(|leader| {
        let members_count = status.members.len();
        let revision = status.revision;
        t!(context, "web-operator-system-taking-bookings", leader, members_count, revision)
    });
    let mut card = Card::default().live("problems");
    if !problems.iter().any(needs_attention) {
        card = card.part(ui::empty_state(Icon::Ok, t!(context, "health-page-healthy"), ""));
    }

    let page = Page::new(t!(context, "health-page-title")).subtitle(ui::optional(leader));
    page.live("live").render(context, card.list(problems.iter().map(|it| row(context, it))))
}

fn needs_attention(problem: &v1::HealthProblem) -> bool {
    problem.severity() != v1::HealthSeverity::Notice
}

fn row(context: &RequestContext<'_>, problem: &v1::HealthProblem) -> Item {
    let level = context.cell_title(severity(problem.severity));
    let node = problem.node_id.map(|id| t!(context, "health-page-node", id));

    Item::new(&problem.cause)
        .detail(html! { p { (problem.remedy) } })
        .meta(&[&ui::optional(node), &html! { code translate="no" { (problem.condition) } }])
        .end(if needs_attention(problem) { Tag::warning(level) } else { Tag::plain(level) })
}

fn task_failure(context: &RequestContext<'_>, failure: &v1::TaskFailure) -> String {
    let v1::TaskFailure { node_id, task, item, count, .. } = failure;
    if failure.stalled {
        return t!(context, "web-operator-server-task-stalled", node_id, task);
    }
    let task = if item.is_empty() { task.clone() } else { format!("{task}, {item}") };
    t!(context, "web-operator-server-task-failed", node_id, task, count)
}
