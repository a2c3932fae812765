//! Referrals that have missed their deadline. No patient is named, so reading them is not audited.

use super::selection::region_url;
use crate::components::places;
use crate::limits::ROWS_MAX;
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::v1;

/// The number of overdue referrals that fit on the national dashboard.
const DASHBOARD_ROWS_MAX: usize = 3;

/// Fetches the overdue referrals of `state`, most urgent first. An empty `state` selects the whole
/// country.
async fn fetch(context: &RequestContext<'_>, state: &str) -> Result<Vec<v1::Referral>, PageError> {
    Ok(rpc_list!(
        context,
        Referrals
            .list_referrals(ListReferralsRequest {
                state: state.to_owned(),
                escalated: true,
                without_people: true,
                consistency: allow_stale(),
            })
            .referrals
    ))
}

fn heading(context: &RequestContext<'_>, count: usize) -> Markup {
    html! {
        h2 {
            (t!(context, "web-operator-overdue-referrals")) " "
            span.tag.warn[count > 0] { (count) }
        }
    }
}

fn age(context: &RequestContext<'_>, referral: &v1::Referral) -> Markup {
    context.render_elapsed(str::to_owned, referral.request_time)
}

/// Renders the country's most urgent overdue referrals, one line each.
pub async fn summary(context: &RequestContext<'_>) -> Result<Markup, PageError> {
    let all = fetch(context, "").await?;
    let shown = &all[..all.len().min(DASHBOARD_ROWS_MAX)];
    let directory =
        context.fetch_directory(shown.iter().map(|item| &item.origin).collect()).await?;
    Ok(html! {
        div.row {
            (heading(context, all.len()))
            @if !all.is_empty() {
                a.end href={ (region_url(context, "")) "#late" } {
                    (t!(context, "web-operator-see-all"))
                }
            }
        }
        @if all.is_empty() {
            p.hint { (t!(context, "web-operator-none-overdue")) }
        } @else {
            ul { @for item in shown { li {
                (context.triage_label(item.urgency)) " "
                strong {
                    @if item.origin.is_empty() { (context.need_label(item.need.as_ref())) }
                    @else { (directory.get(&item.origin).display_name) }
                } " "
                span.hint { (context.cell_title(labels::referral_stage(item.stage))) } " "
                b { (age(context, item)) }
            } } }
        }
    })
}

/// Renders the overdue referrals of a state or the country, with the facilities to call.
pub async fn list(context: &RequestContext<'_>, state: &str) -> Result<Markup, PageError> {
    let all = fetch(context, state).await?;
    let shown = &all[..all.len().min(ROWS_MAX)];
    let names = shown.iter().flat_map(|item| [&item.origin, &item.owner_facility]).collect();
    let directory = context.fetch_directory(names).await?;
    Ok(html! {
        (heading(context, all.len()))
        @if all.is_empty() { p.hint { (t!(context, "web-operator-none-overdue")) } }
        ul.rows { @for item in shown { li { p {
            (context.triage_label(item.urgency)) " "
            strong {
                (t!(context, "web-operator-referral", id = item.id)) " · "
                (context.need_label(item.need.as_ref()))
            }
            " · " (age(context, item)) br;
            (context.cell_title(labels::referral_stage(item.stage)))
            @if item.owner != 0 {
                @let owner = context.cell_text(labels::referral_owner(item.owner));
                ". " (t!(context, "web-operator-next-step", owner))
            }
            @if !item.owner_facility.is_empty() {
                " · " (places::facility_label(directory.get(&item.owner_facility)))
            }
            @if !item.origin.is_empty() && item.origin != item.owner_facility {
                br; (t!(context, "web-operator-referred")) " "
                (places::facility_label(directory.get(&item.origin)))
            }
        } } } }
    })
}
