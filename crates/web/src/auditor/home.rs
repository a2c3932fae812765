//! The auditor's first page: a single search box, and an overview of the last week.

use super::{filter, reports};
use crate::components::page::Page;
use crate::components::{card, events, layout};
use crate::limits::AUDIT_OVERVIEW_ROWS;
use crate::referrals::typed::CaseNumber;
use crate::request::calls::person_reference;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice};
use api::convert::request::author_text;
use i18n::t;
use input::values;
use maud::{Html, ToHtml, html};
use output::tables::accesses;

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    if !context.is_post() {
        return render(context, None).await;
    }
    match resolve_query(context, context.fields.text("what")).await {
        Ok(url) => layout::redirect(&url),
        Err(failure) => render(context, Some(&failure.message(context))).await,
    }
}

/// Renders the auditor's home page. If the search failed with `error`, the weekly overview is left
/// out, because computing it scans the journal and a typo should not cause that work.
pub async fn render(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let demo_person = card::demo_person(context).await;
    let overview = if error.is_none() { overview(context).await } else { Ok(Default::default()) };
    let [findings, week] = overview.unwrap_or_else(|failure| {
        context.report_unavailable(t!("web-unavailable-accesses"));
        [Notice::error(failure.message(context)).to_html(), html! {}]
    });

    let field = Field::text("what", t!(context, "web-auditor-person-booking-facility"))
        .hint(t!(context, "web-auditor-curp-credential-booking"))
        .value(context.fields.text("what"))
        .button(Button::submit(t!(context, "web-auditor-search")).icon(Icon::Find).main());
    let search = ui::form(HOME, Fields::default(), field.required().autofocus(true).error(error));
    let sample = Button::submit(t!(context, "web-demo-patient"));
    let sample = ui::optional(demo_person.map(|person| sample.post(HOME, with("what", person))));
    let link = |icon, label, page| Item::link(label, page).lead(ui::disc(icon));
    let lists = Card::default().list([
        link(Icon::Ambulance, t!(context, "web-auditor-emergencies-awaiting"), "owed"),
        link(Icon::Warning, t!(context, "web-auditor-disputed-consents"), "disputes"),
        link(Icon::Undo, t!(context, "web-auditor-withdrawn-consents"), "journal"),
        link(Icon::Shield, t!(context, "web-verify-receipt"), "verify"),
    ]);

    let page = Page::new(t!(context, "web-auditor-search-journal")).actions(sample);
    let body = html! { div.split { div.column { (ui::panel(search)) (findings) } (lists) } (week) };
    page.layout("worklist").render(context, body)
}

/// Returns the last week's open findings, and its summary.
async fn overview(context: &RequestContext<'_>) -> Result<[Html; 2], PageError> {
    let summary = rpc!(context, Audit.get_access_summary(GetAccessSummaryRequest {}))?;
    let found = rpc!(context, Audit.get_findings(GetFindingsRequest {}))?;
    let viewers = reports::viewer_card(context, &summary, AUDIT_OVERVIEW_ROWS).await?;
    let coverage = summary.coverage.as_ref().required("coverage")?;

    let title =
        html! { (t!(context, "web-auditor-findings")) (ui::badge(found.open_count, false)) };
    let rows = html! {
        @for it in found.findings.iter().filter(|it| it.open).take(AUDIT_OVERVIEW_ROWS) {
            @let viewer = it.viewer.as_ref().required("viewer")?;
            @let login = events::login_label(context, viewer.login.required("login")?);
            (Item::link(context.cell_title(accesses::rule(it.rule)), "findings")
                .meta(&[&viewer.display_name, &login]))
        }
        @if found.open_count == 0 { li.soft { (t!(context, "web-auditor-nothing-open")) } }
    };
    let week = html! {
        h2 { (filter::period(context, coverage).required("coverage")?) }
        (filter::coverage_warning(context, coverage))
        (reports::totals(context, &summary))
        (viewers.aside(Button::link(t!(context, "web-auditor-whole-summary"), "summary").quiet()))
    };
    Ok([Card::new(title).list([rows]).to_html(), week])
}

async fn resolve_query(context: &RequestContext<'_>, query: &str) -> Result<String, PageError> {
    let normalized = query.trim().to_lowercase();
    if let Ok(id) = values::parse_commitment_id(normalized.trim_start_matches("folio ")) {
        return Ok(crate::components::booking::url(id));
    } else if let Some(CaseNumber::Referral(id)) = CaseNumber::read(query) {
        return Ok(crate::referrals::url(id));
    } else if let Ok(clues) = values::parse_clues(query.trim()) {
        return Ok(with("facility", clues).to_url("journal"));
    } else if let Some(author) = events::parse_login(context, query) {
        return Ok(with("author", author_text(&author)).to_url("journal"));
    }
    // Five letters followed by digits is a mistyped CLUES, since no CURP starts that way.
    if let Err(error) = values::parse_clues(query.trim())
        && let Some((letters, digits)) = normalized.split_at_checked(5)
        && letters.bytes().all(|item| item.is_ascii_alphabetic())
        && (4..=7).contains(&digits.len())
        && digits.starts_with(|item: char| item.is_ascii_digit())
    {
        return Err(context.invalid_input(&error));
    }
    let unknown = |error: PageError| {
        let problem = error.message(context);
        PageError::InvalidInput(t!(context, "web-auditor-not-booking-clues-staff", problem))
    };
    let person = person_reference(card::identify(context, query).map_err(unknown)?.0);
    let person = context.fetch_person(person).await?;
    let case = Case::new(context, &person.number);
    case.save(context);
    Ok(case.query().to_url("person"))
}
