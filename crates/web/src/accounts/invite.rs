//! Creates invitations and shows their links.

use super::list::{self, facility_fields, facility_name};
use crate::components::account_fields;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Flag;
use crate::ui::{self, Button, Card, Field, Notice};
use api::v1::{self, Role};
use errors::Explain;
use i18n::t;
use input::table::Warnings;
use maud::{Html, html};
use output::tables::accounts as labels;

#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct InvitationForm {
    name: String,
    new: String,
    role: i32,
    job: i32,
    manager: Flag,
    table: String,
}

/// Renders the forms that invite one person and several, with the error of the submitted one.
pub(super) fn forms(
    context: &RequestContext<'_>,
    is_first: bool,
    error: Option<PageError>,
) -> Result<Html, PageError> {
    let typed: InvitationForm = context.form()?;
    let own_role = context.caller.author.required("author")?.role();
    let is_table = !typed.table.is_empty();
    let (rejected, label) = match error.as_ref().and_then(PageError::rejected_field) {
        Some(field) if field.ends_with("username") => ("new", t!(context, "web-account-username")),
        Some(field) if field.ends_with("facility") => ("name", "CLUES"),
        _ => ("name", t!(context, "web-account-name")),
    };
    let rejected = if is_table { "table" } else { rejected };
    let error = error.map(|it| it.message_with_label(context, label));
    let error_at = |name| error.as_ref().filter(|_| name == rejected);

    let roles = [Role::Facility, Role::Desk]
        .map(|role| (i32::from(role), context.cell_title(labels::role(role))));
    let role = || Field::select("role", t!(context, "web-account-role"), roles.clone());
    let one = html! {
        (Field::text("name", t!(context, "web-account-name")).value(&typed.name).required()
            .error(error_at("name")))
        (Field::text("new", t!(context, "web-account-username")).value(&typed.new).required()
            .hint(t!(context, "web-account-username-example")).error(error_at("new")))
        (account_fields::job(context, own_role, typed.job)
            .hint(t!(context, "web-account-job-hint")))
        @if own_role == Role::Operator {
            (role().value(typed.role))
            (ui::checkbox("manager", t!(context, "web-account-is-manager"), typed.manager.is_set()))
        }
        (ui::action_bar(Button::submit(t!(context, "web-account-invite")).main()))
    };
    let many = html! {
        (Field::text_area("table", t!(context, "web-account-table")).value(&typed.table).required()
            .hint(t!(context, "web-account-table-hint")).error(error_at("table")))
        @if own_role == Role::Operator { (role().id("table-role").value(typed.role)) }
        (ui::action_bar(Button::submit(t!(context, "web-account-invite-all")).main()))
    };

    let form = |inputs| ui::form("accounts-invite", facility_fields(context), inputs);
    let is_one = !is_table && (is_first || error.is_some());
    Ok(html! {
        (ui::disclosure("one", t!(context, "web-account-invite-one"), is_one, form(one)))
        (ui::disclosure("many", t!(context, "web-account-invite-many"), is_table, form(many)))
    })
}

/// Invites the person in the form, or everyone in the pasted table.
pub(super) async fn invite(context: &RequestContext<'_>) -> PageResult {
    match send_invitations(context).await {
        Err(error) => list::render(context, Some(error)).await,
        links => links,
    }
}

async fn send_invitations(context: &RequestContext<'_>) -> PageResult {
    let InvitationForm { name, new: username, role, job, manager, table } = context.form()?;
    let facility = facility_name(context);
    let manager = manager.is_set();
    let typed = v1::NewAccount { username, display_name: name, role, facility, manager, job };
    let mut warnings = Warnings::default();
    let accounts = match table.as_bytes() {
        [] => vec![typed],
        table => input::accounts::read(table, &typed, &mut warnings).map_err(|error| {
            PageError::InvalidInput(error.explain().cause.into_language(context.language))
        })?,
    };

    let done = rpc_write!(context, Accounts.invite_accounts(InviteAccountsRequest { accounts }))?;
    render_links(context, &done.accounts, &warnings)
}

pub(super) async fn reinvite(context: &RequestContext<'_>) -> PageResult {
    let username = context.required_field("username")?;
    let done = rpc_write!(context, Accounts.reinvite_account(ReinviteAccountRequest { username }))?;
    render_links(context, done.account.as_slice(), &Warnings::default())
}

/// Shows the links in the response to the form, because a redirect would put them into a URL.
/// Submitting the form again shows the same links.
fn render_links(
    context: &RequestContext<'_>,
    accounts: &[v1::Account],
    warnings: &Warnings,
) -> PageResult {
    let origin = format!("{}://{}", context.scheme(), context.host());
    let back = facility_fields(context).to_url("accounts");
    let body = html! {
        @for text in warnings.texts() { (Notice::warning(text.into_language(context.language))) }
        p { (t!(context, "web-account-send-links")) }
        @for account in accounts {
            @let v1::Account { display_name: name, username, invitation_link: link, .. } = account;
            @if link.is_empty() {
                @let status = context.cell_text(labels::state(account.state));
                (Notice::warning(t!(context, "web-account-exists", name, username, status)))
            } @else {
                (Card::new(t!(context, "web-account-link-for", name, username))
                    .body(html! { code.effect { @if link.starts_with('/') { (origin) } (link) } }))
            }
        }
        (ui::action_bar(Button::link(t!(context, "web-account-back"), back)))
    };
    context.page(t!(context, "web-account-invitations"), body)
}
