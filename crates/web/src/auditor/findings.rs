//! The worklist of unusual access.

use super::reports::{self, Report};
use super::{filter, view, worklists};
use crate::components::{events, layout, tabs::AUDIT_SCOPE};
use crate::limits::FINDINGS_SHOWN;
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag, with};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice, TabLink, Tag};
use api::convert::request::author_text;
use api::v1::{self, AccessBasis, AccessKind, FindingRule::*};
use i18n::t;
use ledger::limits::REASON_BYTES_MAX;
use maud::html;
use output::tables::{NO_FACILITY, accesses};

#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct ReviewForm {
    finding: String,
    note: String,
    reopen: Flag,
    /// Whether the page lists the reviewed findings.
    reviewed: Flag,
    done: String,
}

/// Lists the findings. A POST marks one as reviewed, or reopens it.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let form: ReviewForm = context.form()?;
    let mut notice = match form.done.as_str() {
        "reviewed" => Some(Notice::success(t!(context, "web-auditor-done-reviewed"))),
        "reopened" => Some(Notice::success(t!(context, "web-auditor-done-reopened"))),
        _ => None,
    };
    if context.is_post() {
        let name = form.finding.clone();
        let note = form.note.clone();
        let reopen = form.reopen.is_set();
        let next = scope(context).with("done", if reopen { "reopened" } else { "reviewed" });
        match rpc_write!(context, Audit.review_finding(ReviewFindingRequest { name, note, reopen }))
        {
            Ok(_) => return layout::redirect(&next.to_url("findings")),
            Err(error) => notice = Some(Notice::error(error.message(context))),
        }
    }

    let report = worklist(context, &form, notice).await;
    let page = worklists::page(context, t!(context, "web-auditor-findings"));
    reports::render(context, page, AUDIT_SCOPE, report)
}

fn scope(context: &RequestContext<'_>) -> Fields {
    context.fields.only(AUDIT_SCOPE)
}

async fn worklist(
    context: &RequestContext<'_>,
    form: &ReviewForm,
    notice: Option<Notice>,
) -> Report {
    let filter = filter::read(context)?;
    let found = rpc!(context, Audit.get_findings(GetFindingsRequest { filter }))?;
    let is_open = !form.reviewed.is_set() && !form.reopen.is_set();
    let shown: Vec<_> = found
        .findings
        .iter()
        .filter(|finding| finding.open == is_open)
        .take(FINDINGS_SHOWN)
        .collect();
    let facilities = shown.iter().filter_map(|finding| Some(&finding.viewer.as_ref()?.facility));
    let directory = context.fetch_directory(facilities.collect()).await?;

    let total = |open| if open { found.open_count } else { found.reviewed_count } as usize;
    let tabs = [(t!("web-auditor-open"), true), (t!("web-auditor-reviewed"), false)];
    let tabs = tabs.map(|(label, open)| {
        let url = scope(context).with("reviewed", if open { "" } else { "1" }).to_url("findings");
        TabLink::new(context.translate(label), url, open == is_open).count(total(open), false)
    });
    let rows = html! { @for (index, it) in shown.iter().enumerate() {
        (row(context, form, it, &directory, index == 0)?)
    } };
    let card = Card::default().part(ui::tabs(t!(context, "web-auditor-findings"), tabs));
    let card = match shown.len() {
        0 if is_open => {
            card.part(ui::empty_state(Icon::Ok, t!(context, "web-auditor-nothing-open"), ""))
        }
        0 => card.part(view::no_results(context)),
        count if count == total(is_open) => card.list([rows]),
        count => card.list([rows]).foot(t!(context, "web-auditor-first-rows", count)),
    };

    let rules = rules(context, found.thresholds.required("thresholds")?);
    let content = html! { (ui::optional(notice)) div.split { (card) (rules) } };
    Ok((found.coverage.required("coverage")?, content))
}

fn row(
    context: &RequestContext<'_>,
    form: &ReviewForm,
    finding: &v1::Finding,
    directory: &FacilityDirectory,
    is_first: bool,
) -> Result<Item, PageError> {
    let viewer = finding.viewer.as_ref().required("viewer")?;
    let login = viewer.login.required("login")?;
    let author = with("author", author_text(&login));
    let evidence = accesses_filter(finding, author.clone()).to_url("accesses");
    let has_grown = finding.open && finding.reviews.first().is_some_and(|review| !review.reopened);

    let fields = scope(context).with("finding", &finding.name);
    let (fields, label, action) = if finding.open {
        (fields, t!("web-auditor-note"), t!("web-auditor-mark-reviewed"))
    } else {
        (fields.with("reopen", 1), t!("web-auditor-reopen-note"), t!("web-auditor-reopen"))
    };
    let note = Field::text("note", context.translate(label)).id(&finding.name);
    let note = if finding.open { note.required() } else { note }.max_length(REASON_BYTES_MAX);
    let submit = Button::submit(context.translate(action)).main_if(is_first && finding.open);
    let content = html! {
        p { (view::staff_link(context, login, &viewer.display_name, &author.to_url("journal"))) }
        p {
            (explanation(context, finding)) " "
            a href=(evidence) { (t!(context, "web-auditor-see-accesses")) }
        }
        @for review in &finding.reviews { p.effect {
            @let auditor = review.auditor.as_ref().required("auditor")?;
            @let account = events::login_label(context, auditor.login.required("login")?);
            small {
                @if review.reopened { (t!(context, "web-auditor-reopened-by")) }
                @else { (t!(context, "web-auditor-reviewed-by")) }
                " " bdi { (auditor.display_name) } " (" (account) "), "
                (context.date_time(review.time.required("time")?, NO_FACILITY))
            }
            (review.note)
        } }
        (note.value(if form.finding == finding.name { &form.note } else { "" }))
        (ui::action_bar(submit))
    };

    let day = context.format_iso_day(&finding.day).required("day")?;
    Ok(Item::new(context.cell_title(accesses::rule(finding.rule)))
        .meta(&[&day, &directory.get(&viewer.facility).display_name])
        .end(ui::optional(has_grown.then(|| Tag::warning(t!(context, "web-auditor-grew")))))
        .below(ui::form("findings", fields, content)))
}

/// Returns the filter that lists the accesses behind a finding.
fn accesses_filter(finding: &v1::Finding, login: Fields) -> Fields {
    let fields = login.with("first", &finding.day).with("last_day", &finding.day);
    match finding.rule() {
        Emergencies => fields.with("basis", AccessBasis::Emergency as i32),
        Rejections => fields.with("kind", AccessKind::Rejected as i32),
        StaffStatements => fields.with("kind", AccessKind::StaffStatement as i32),
        ManyPeople | Night => fields.with("kind", AccessKind::Read as i32),
        Unspecified => fields,
    }
}

fn explanation(context: &RequestContext<'_>, finding: &v1::Finding) -> String {
    let count = finding.count;
    let fact = match (finding.rule(), finding.peer_median) {
        (ManyPeople, Some(median)) => {
            t!(context, "web-auditor-found-many-people", count, median)
        }
        (ManyPeople, None) => t!(context, "web-auditor-found-no-peers", count),
        (Rejections, _) => t!(context, "web-auditor-found-rejections", count),
        (Emergencies, _) => t!(context, "web-auditor-found-emergencies", count),
        (StaffStatements, _) => t!(context, "web-auditor-found-statements", count),
        (Night, _) => t!(context, "web-auditor-found-night", count),
        (Unspecified, _) => count.to_string(),
    };
    t!(context, "web-auditor-found-threshold", fact, threshold = finding.threshold)
}

fn rules(context: &RequestContext<'_>, limits: v1::FindingThresholds) -> Card {
    let v1::FindingThresholds { peer_factor: factor, night_end_hour: hour, .. } = limits;
    let rows = [
        (ManyPeople, t!(context, "web-auditor-rule-many-people", count = limits.people, factor)),
        (Rejections, t!(context, "web-auditor-rule-rejections", count = limits.rejections)),
        (Emergencies, t!(context, "web-auditor-rule-people", count = limits.emergencies)),
        (StaffStatements, t!(context, "web-auditor-rule-people", count = limits.staff_statements)),
        (Night, t!(context, "web-auditor-rule-night", count = limits.night_people, hour)),
    ];
    let name = |rule: i32| context.cell_title(accesses::rule(rule));
    let rows = rows.map(|(rule, text)| Item::new(name(rule.into())).meta(&[&text]));

    let hint = t!(context, "web-auditor-rules-hint");
    Card::new(t!(context, "web-auditor-rules")).body(hint).list(rows)
}
