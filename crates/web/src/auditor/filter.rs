//! The filter form of the reports on access to personal data, and the display of a report's period.

use crate::components::events;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui::{self, Button, Field, Notice, Tag};
use api::names::Name;
use api::v1::{self, Role};
use calendar::LocalDate;
use i18n::t;
use input::values;
use ledger::model::Day;
use maud::{Html, html};
use output::tables::accesses;

/// The filter fields of the access summary and the access list.
pub const FIELDS: &[&str] = &["first", "last_day", "role", "facility", "basis", "kind", "author"];

#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct Query {
    first: String,
    last_day: String,
    facility: String,
    author: String,
    role: i32,
    basis: i32,
    kind: i32,
}

/// Reads the filter from the request.
pub fn read(context: &RequestContext<'_>) -> Result<Option<v1::AccessFilter>, PageError> {
    let Query { first, last_day, facility, author, role, basis, kind } = context.form()?;
    let check = |text: &str, parse: fn(&str) -> Result<String, _>| match text.trim() {
        "" => Ok(String::new()),
        text => parse(text).map_err(|error| context.invalid_input(&error)),
    };

    let first_day = check(&first, |it| Ok(values::parse_day(it)?.to_string()))?;
    let last_day = check(&last_day, |it| Ok(values::parse_day(it)?.to_string()))?;
    let facility =
        check(&facility, |it| Ok(Name::Facility(values::parse_clues(it)?.as_str()).to_string()))?;
    let viewer = events::parse_login(context, &author);
    if viewer.is_none() && !author.trim().is_empty() {
        return Err(context.input_error(t!("web-auditor-login-invalid")));
    }
    Ok(Some(v1::AccessFilter { first_day, last_day, role, facility, basis, kind, viewer }))
}

/// Renders a summary of the filter, which opens a form with the fields in `names`. It starts open
/// if the report failed, and so has no `coverage`.
pub fn form(
    context: &RequestContext<'_>,
    names: &[&str],
    coverage: Option<&v1::AccessCoverage>,
) -> Html {
    let typed = |name| context.fields.text(name);
    let date = |name, label, covered: Option<&str>| {
        (name, Field::input("date", name, label).value(covered.unwrap_or(typed(name))), None)
    };
    let text = |name, label, value: &str| {
        (name, Field::text(name, label).value(value), (!value.is_empty()).then(|| value.to_owned()))
    };
    let select = |name, label, options: &[(i32, String)]| {
        let chosen = options.iter().find(|it| context.fields.parsed(name) == Some(it.0));
        let options = [&[(0, t!(context, "web-auditor-any").to_owned())], options].concat();
        let field = Field::select(name, label, options).value(typed(name));
        (name, field, chosen.map(|it| it.1.clone()))
    };

    let roles = [Role::Desk, Role::Facility, Role::Operator, Role::Auditor].map(|role| {
        let author = v1::Author { principal: 0, role: role.into() };
        (author.role, events::role_label(context, Some(author)).to_owned())
    });
    let bases = accesses::LEGAL_BASES.map(|it| (it, context.cell_title(accesses::basis(it))));
    let kinds = accesses::ACCESS_KINDS.map(|it| (it, context.cell_title(accesses::kind(it))));
    let login = events::parse_login(context, typed("author"))
        .map_or(typed("author").into(), |it| events::login_label(context, it));
    let mut fields = vec![
        date("first", t!(context, "web-auditor-first-day"), coverage.map(|it| &*it.first_day)),
        date("last_day", t!(context, "web-auditor-last-day"), coverage.map(|it| &*it.last_day)),
        select("role", t!(context, "web-auditor-role"), &roles),
        text("facility", t!(context, "web-auditor-facility-clues"), typed("facility")),
        select("basis", t!(context, "web-auditor-legal-basis"), &bases),
        select("kind", t!(context, "web-auditor-kind"), &kinds),
        text("author", t!(context, "web-auditor-login"), &login),
    ];
    fields.retain(|(name, ..)| names.contains(name));

    let summary = html! {
        (t!(context, "web-auditor-filters")) " "
        (ui::optional(coverage.and_then(|it| period(context, it)).map(Tag::plain)))
        @for (.., chosen) in &fields { (ui::optional(chosen.as_ref().map(Tag::good))) }
    };
    let apply = Button::submit(t!(context, "web-auditor-apply")).main_if(coverage.is_none());
    let clear = Button::link(t!(context, "web-auditor-clear"), &context.page).quiet();
    let form = html! { form.stack action=(context.page) {
        (period_links(context, names))
        (ui::field_grid(html! { @for (_, field, _) in &fields { (field) } }))
        (ui::action_bar(html! { (apply) (clear) }))
    } };
    ui::disclosure("filter", summary, coverage.is_none(), form)
}

fn period_links(context: &RequestContext<'_>, names: &[&str]) -> Html {
    let today = Day::from_moment(context.now);
    let url = |days: u16| {
        let first = LocalDate::from_day(Day(today.0.saturating_sub(days - 1)));
        context.fields.only(names).with("first", first).with("last_day", "").to_url(&context.page)
    };
    html! { p.chips {
        (Button::link(t!(context, "web-auditor-today"), url(1)))
        @for days in [7, 30] {
            (Button::link(t!(context, "web-auditor-last-days", days), url(days)))
        }
    } }
}

/// Describes the period of a report.
pub fn period(context: &RequestContext<'_>, coverage: &v1::AccessCoverage) -> Option<String> {
    let first = context.format_iso_day(&coverage.first_day)?;
    let last = context.format_iso_day(&coverage.last_day)?;
    Some(if first == last { first } else { t!(context, "web-auditor-period", first, last) })
}

/// Renders a warning if a report does not cover its whole period.
pub fn coverage_warning(context: &RequestContext<'_>, coverage: &v1::AccessCoverage) -> Html {
    let warning = accesses::incomplete_warning(Some(coverage));
    ui::optional(warning.map(|texts| Notice::warning(texts.into_language(context.language))))
}
