//! A facility's accounts, with the forms that invite and revoke staff.

use super::{invite, permissions};
use crate::components::page::Page;
use crate::components::{account_fields, layout};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Fields;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Drawer, Facts, Field, Item, Notice, Tag};
use api::Order as _;
use api::convert::request::author_text;
use api::names::Name;
use api::v1::{Account, Role, account::State};
use i18n::t;
use maud::{Html, html};
use output::tables::accounts as labels;

/// Returns the facility whose accounts are managed: the one that an operator selected, or else the
/// user's own.
pub(super) fn facility_name(context: &RequestContext<'_>) -> String {
    match context.portal {
        Some(Portal::Operations) => {
            Name::Facility(&context.fields.text("clues").trim().to_uppercase()).to_string()
        }
        _ => context.caller.facility.clone(),
    }
}

/// Returns the fields that pass the facility that an operator selected on to the next page.
pub(super) fn facility_fields(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["clues"])
}

pub(super) async fn page(context: &RequestContext<'_>) -> PageResult {
    if context.portal == Some(Portal::Operations) && !context.fields.has("clues") {
        return choose_facility(context, None);
    }
    match render(context, None).await {
        Err(failure) if context.fields.has("clues") && !failure.is_retryable() => {
            choose_facility(context, Some(&failure.message_with_label(context, "CLUES")))
        }
        result => result,
    }
}

fn choose_facility(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let field = Field::text("clues", t!(context, "web-login-facility-clues"))
        .hint(t!(context, "web-login-eleven-characters"))
        .value(context.fields.text("clues"))
        .button(Button::submit(t!(context, "web-account-show")).main());
    let form = html! { form action="accounts" { (field.required().autofocus(true).error(error)) } };
    context.page(t!(context, "web-account-title"), ui::panel(form))
}

/// Renders the page, with the error of a submitted invitation.
pub(super) async fn render(context: &RequestContext<'_>, error: Option<PageError>) -> PageResult {
    let facility = context.facility(&facility_name(context)).await?;
    let mut accounts = rpc_list!(
        context,
        Accounts
            .list_accounts(ListAccountsRequest {
                facility: facility.name.clone(),
                consistency: linearizable()
            })
            .accounts
    );
    accounts.order_by_key(|it| (it.state() == State::Revoked, it.username.clone()));

    let is_inviting = accounts.is_empty() || context.fields.has("invite");
    let mut side = invite::forms(context, is_inviting, error)?;
    let mut rows = Vec::new();
    for account in &accounts {
        let login = account.login.required("login")?;
        let is_selected = author_text(&login) == context.fields.text("account");
        if is_selected {
            side = drawer(context, account, login.role())?;
        }
        rows.push(row(context, account, &facility.time_zone)?.selected(is_selected));
    }

    let notices = [
        ("revoked", t!(context, "web-account-revoked")),
        ("saved", t!(context, "web-account-job-saved")),
        ("adjusted", t!(context, "web-account-permissions-saved")),
    ];
    let title = html! { (t!(context, "web-account-accounts")) (ui::badge(rows.len(), false)) };
    let body = html! {
        @for (flag, text) in notices { @if context.fields.has(flag) { (Notice::success(text)) } }
        (permissions::taken(context, &accounts, &facility.time_zone)?)
        div.split { (Card::new(title).list(rows)) div.column { (side) } }
    };
    let page = Page::new(t!(context, "web-account-title")).subtitle(facility.display_name);
    page.layout("worklist").render(context, body)
}

fn row(context: &RequestContext<'_>, account: &Account, zone: &str) -> Result<Item, PageError> {
    let login = account.login.required("login")?;
    let last = account.last_sign_in_time.map(|time| context.date_time(time, zone));
    let url = facility_fields(context).with("account", author_text(&login)).to_url("accounts");
    let item = Item::link(html! { bdi { (account.display_name) } }, url).meta(&[
        &account.username,
        &context.cell_title(labels::role(login.role())),
        &ui::optional((account.job != 0).then(|| context.cell_title(labels::job(account.job)))),
        &ui::optional(account.manager.then_some(t!(context, "web-account-is-manager"))),
        &ui::optional(last.map(|time| t!(context, "web-account-last-sign-in", time))),
    ]);

    let state = context.cell_title(labels::state(account.state));
    Ok(item.lead(ui::initials(&account.display_name)).status(match account.state() {
        State::Active => Tag::good(state),
        State::Locked | State::Expired => Tag::warning(state),
        _ => Tag::plain(state),
    }))
}

/// Renders the forms that change one account.
fn drawer(context: &RequestContext<'_>, account: &Account, role: Role) -> Result<Html, PageError> {
    let fields = facility_fields(context).with("username", &account.username);
    let own_role = context.caller.author.required("author")?.role();
    let button = |label, action| Button::submit(label).post(action, fields.clone());
    let content = html! {
        @if account.state() != State::Revoked {
            (account_fields::job_form(context, "accounts-job", &fields, role, account.job))
            @let inputs = permissions::inputs(context, account);
            (ui::form("accounts-permissions", fields.clone(), inputs))
            hr;
            (button(t!(context, "web-account-revoke"), "accounts-revoke"))
        }
        @if own_role == Role::Operator || own_role == role && !account.manager {
            (button(t!(context, "web-account-reinvite"), "accounts-reinvite"))
            small { (t!(context, "web-account-reinvite-hint")) }
        }
    };

    let close_url = &facility_fields(context).to_url("accounts");
    let facts = Facts::default().with(t!(context, "web-account-username"), &account.username);
    Ok(Drawer { title: &account.display_name, close_url, facts, content }.render(context))
}

pub(super) async fn set_job(context: &RequestContext<'_>) -> PageResult {
    let username = context.required_field("username")?;
    let job = context.required_field("job")?;
    rpc_write!(context, Accounts.set_account_job(SetAccountJobRequest { username, job }))?;
    layout::redirect(&facility_fields(context).with("saved", 1).to_url("accounts"))
}

pub(super) async fn revoke(context: &RequestContext<'_>) -> PageResult {
    let username = context.required_field("username")?;
    rpc_write!(context, Accounts.revoke_account(RevokeAccountRequest { username }))?;
    layout::redirect(&facility_fields(context).with("revoked", 1).to_url("accounts"))
}
