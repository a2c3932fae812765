//! A facility's accounts, with the forms that invite and revoke staff.

use super::permissions;
use crate::components::forms::{self, TextInput};
use crate::components::{account_fields, layout};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Fields;
use crate::request::portal::Portal;
use i18n::t;
use maud::{Markup, html};
use output::tables::accounts as labels;
use wire::v1;

/// Returns the facility whose accounts are managed: the one that an operator selected, or else the
/// user's own.
pub(super) fn facility_name(context: &RequestContext<'_>) -> String {
    match context.portal {
        Some(Portal::Operations) => {
            format!("facilities/{}", context.fields.text("clues").trim().to_uppercase())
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
    let label = t!(context, "web-login-facility-clues");
    let hint = t!(context, "web-login-eleven-characters");
    let value = context.fields.text("clues");
    let button = t!(context, "web-account-show");
    let line = TextInput { name: "clues", label, hint, value, error, button };
    context.page(t!(context, "web-account-title"), html! { form action="accounts" { (line) } })
}

/// Renders the page, with the error of the form that was submitted.
pub(super) async fn render(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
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
    let is_revoked = |account: &v1::Account| account.state() == v1::account::State::Revoked;
    accounts.sort_by_cached_key(|account| (is_revoked(account), account.username.clone()));
    let body = html! {
        @if let Some(error) = error { (forms::alert(error)) }
        @if context.fields.has("revoked") { (forms::success(t!(context, "web-account-revoked"))) }
        @if context.fields.has("saved") { (forms::success(t!(context, "web-account-job-saved"))) }
        @if context.fields.has("adjusted") {
            (forms::success(t!(context, "web-account-permissions-saved")))
        }
        p { (facility.display_name) }
        (permissions::render_taken(context, &accounts, &facility.time_zone))
        (render_invitation_forms(context, accounts.is_empty()))
        h2 { (t!(context, "web-account-accounts")) " " span.count { (accounts.len()) } }
        @if !accounts.is_empty() { ul.rows { @for account in &accounts {
            li { (render_account(context, account, &facility.time_zone)) }
        } } }
    };
    context.page(t!(context, "web-account-title"), body)
}

fn render_invitation_forms(context: &RequestContext<'_>, is_first: bool) -> Markup {
    let fields = &context.fields;
    let is_operator = context.portal == Some(Portal::Operations);
    let role = html! { @if is_operator { label {
        (t!(context, "web-account-role"))
        select name="role" { @for role in [v1::Role::Facility, v1::Role::Desk] {
            @let number = i32::from(role);
            option value=(number) selected[fields.parsed::<i32>("role") == Some(number)] {
                (context.cell_title(labels::role(role)))
            }
        } }
    } } };
    let own_role = context.caller.author.unwrap_or_default().role();
    let one = html! { div.narrow {
        label for="name" { (t!(context, "web-account-name")) }
        input id="name" name="name" value=(fields.text("name")) required autocomplete="off";
        label for="new" { (t!(context, "web-account-username")) }
        p.hint id="new-hint" { (t!(context, "web-account-username-example")) }
        input id="new" name="new" value=(fields.text("new")) required autocomplete="off"
            autocapitalize="none" spellcheck="false" aria-describedby="new-hint";
        (account_fields::job(context, own_role, fields.parsed("job").unwrap_or_default()))
        p.hint { (t!(context, "web-account-job-hint")) }
        (role)
        @if is_operator { label {
            (t!(context, "web-account-is-manager"))
            select name="manager" {
                option value="" { (t!(context, "web-account-no")) }
                option value="1" selected[fields.has("manager")] {
                    (t!(context, "web-account-yes"))
                }
            }
        } }
        p { button.main { (t!(context, "web-account-invite")) } }
    } };
    let many = html! { div.narrow {
        label for="table" { (t!(context, "web-account-table")) }
        p.hint id="table-hint" { (t!(context, "web-account-table-hint")) }
        textarea id="table" name="table" rows="8" required spellcheck="false"
            aria-describedby="table-hint" { (fields.text("table")) }
        (role)
        p { button.main { (t!(context, "web-account-invite-all")) } }
    } };
    html! {
        details open[fields.has("new") || is_first && !fields.has("table")] {
            summary { (t!(context, "web-account-invite-one")) }
            (forms::form("accounts-invite", facility_fields(context), one))
        }
        details open[fields.has("table")] {
            summary { (t!(context, "web-account-invite-many")) }
            (forms::form("accounts-invite", facility_fields(context), many))
        }
    }
}

fn render_account(context: &RequestContext<'_>, account: &v1::Account, zone: &str) -> Markup {
    let username = &account.username;
    let role = account.login.unwrap_or_default().role();
    let fields = facility_fields(context).with("username", username);
    let own_role = context.caller.author.unwrap_or_default().role();
    let may_reinvite = own_role == v1::Role::Operator || own_role == role && !account.manager;
    let may_revoke = account.state() != v1::account::State::Revoked;
    html! {
        p {
            strong { bdi { (account.display_name) } } " "
            span.tag.plain { (context.cell_title(labels::state(account.state))) } br;
            small {
                (username) " · " (context.cell_text(labels::role(role)))
                @if account.job != 0 { " · " (context.cell_text(labels::job(account.job))) }
                @if account.manager { " · " (t!(context, "web-account-is-manager")) }
                @if account.last_sign_in_time.is_some() {
                    @let time = context.date_time(account.last_sign_in_time, zone);
                    " · " (t!(context, "web-account-last-sign-in", time))
                }
            }
        }
        @if may_reinvite || may_revoke { details.wide {
            summary { (t!(context, "web-account-manage", username)) }
            @if may_revoke {
                (account_fields::job_form(context, "accounts-job", &fields, role, account.job))
                (permissions::form(context, account))
            }
            @if may_reinvite { p.hint { (t!(context, "web-account-reinvite-hint")) } }
            div.actions {
                @if may_reinvite {
                    @let label = t!(context, "web-account-reinvite");
                    (forms::button("accounts-reinvite", fields.clone(), label))
                }
                @if may_revoke {
                    (forms::button("accounts-revoke", fields, t!(context, "web-account-revoke")))
                }
            }
        } }
    }
}

pub(super) async fn set_job(context: &RequestContext<'_>) -> PageResult {
    let username = context.fields.text("username").to_owned();
    let job = context.required_field("job")?;
    rpc_write!(context, Accounts.set_account_job(SetAccountJobRequest { username, job }))?;
    layout::redirect(&facility_fields(context).with("saved", 1).to_url("accounts"))
}

pub(super) async fn revoke(context: &RequestContext<'_>) -> PageResult {
    let username = context.fields.text("username").to_owned();
    rpc_write!(context, Accounts.revoke_account(RevokeAccountRequest { username }))?;
    layout::redirect(&facility_fields(context).with("revoked", 1).to_url("accounts"))
}
