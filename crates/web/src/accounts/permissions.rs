//! The forms with which a manager sets and ends permissions, and a staff member takes one.

use crate::components::{datetime, forms, layout};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Fields;
use i18n::t;
use ledger::limits::TAKEN_PERMISSION_SECONDS;
use ledger::model::{Permission, PermissionReason};
use maud::{Markup, html};
use output::tables::accounts as labels;
use wire::v1;

fn permission_numbers() -> impl Iterator<Item = i32> {
    Permission::ALL.into_iter().map(|permission| permission as i32)
}

fn checkbox_name(permission: i32) -> String {
    format!("permission-{permission}")
}

fn account_fields(context: &RequestContext<'_>, account: &v1::Account) -> Fields {
    super::list::facility_fields(context).with("username", &account.username)
}

fn redirect_to_list(context: &RequestContext<'_>) -> PageResult {
    layout::redirect(&super::list::facility_fields(context).with("adjusted", 1).to_url("accounts"))
}

/// Renders the form that sets an account's permissions.
pub(super) fn form(context: &RequestContext<'_>, account: &v1::Account) -> Markup {
    let inputs = html! {
        fieldset {
            legend { (t!(context, "web-account-permissions")) }
            @for number in permission_numbers() { label {
                input type="checkbox" name=(checkbox_name(number)) value="1"
                    checked[account.permissions.contains(&number)];
                " " (context.cell_title(labels::permission(number)))
            } }
        }
        div.actions {
            button { (t!(context, "web-account-save-permissions")) }
            button name="defaults" value="1" { (t!(context, "web-account-default-permissions")) }
        }
    };
    forms::form("accounts-permissions", account_fields(context, account), inputs)
}

pub(super) async fn set(context: &RequestContext<'_>) -> PageResult {
    let username = context.required_field("username")?;
    let defaults = context.fields.has("defaults");
    let is_chosen = |number: &i32| !defaults && context.fields.has(&checkbox_name(*number));
    let permissions = permission_numbers().filter(is_chosen).collect();

    rpc_write!(
        context,
        Accounts.set_account_permissions(SetAccountPermissionsRequest {
            username,
            permissions,
            defaults
        })
    )?;
    redirect_to_list(context)
}

/// Renders the permissions that staff took, if there are any.
pub(super) fn render_taken(
    context: &RequestContext<'_>,
    accounts: &[v1::Account],
    zone: &str,
) -> Markup {
    let rows = accounts.iter().flat_map(|account| {
        account.taken_permissions.iter().map(move |taken| taken_row(context, account, taken, zone))
    });
    let rows: Vec<_> = rows.collect();
    html! { @if !rows.is_empty() {
        (forms::list_with_count(t!(context, "web-account-taken-permissions"), rows.into_iter()))
    } }
}

fn taken_row(
    context: &RequestContext<'_>,
    account: &v1::Account,
    taken: &v1::TakenPermission,
    zone: &str,
) -> Markup {
    let time = context.date_time(taken.expire_time, zone);
    let fields = account_fields(context, account).with("permission", taken.permission);
    let label = if context.now < datetime::moment(taken.expire_time) {
        t!(context, "web-account-end-permission")
    } else {
        t!(context, "web-account-acknowledge-permission")
    };
    html! {
        p {
            strong { bdi { (account.display_name) } } " · " (account.username) br;
            (context.cell_title(labels::permission(taken.permission))) " · "
            (context.cell_text(labels::permission_reason(taken.reason))) " · "
            (t!(context, "web-account-permission-expiry", time))
        }
        (forms::button("accounts-end-permission", fields, label))
    }
}

pub(super) async fn end(context: &RequestContext<'_>) -> PageResult {
    let username = context.required_field("username")?;
    let permission = context.required_field("permission")?;

    rpc_write!(
        context,
        Accounts.end_taken_permission(EndTakenPermissionRequest { username, permission })
    )?;
    redirect_to_list(context)
}

/// Renders the form that takes a permission. Each reason is a button.
pub(super) async fn take_page(context: &RequestContext<'_>) -> PageResult {
    let selected = context.fields.parsed::<i32>("permission");
    let hours = TAKEN_PERMISSION_SECONDS / 3_600;
    let inputs = html! {
        div.narrow { label {
            (t!(context, "web-account-permission"))
            select name="permission" { @for number in permission_numbers() {
                option value=(number) selected[selected == Some(number)] {
                    (context.cell_title(labels::permission(number)))
                }
            } }
        } }
        p { (t!(context, "web-account-take-hint", hours)) }
        div.actions { @for number in PermissionReason::ALL.map(|reason| reason as i32) {
            button name="reason" value=(number) {
                (context.cell_title(labels::permission_reason(number)))
            }
        } }
    };
    let form = forms::form("permission", context.fields.only(&["back"]), inputs);
    context.page(t!(context, "web-account-take-permission"), form)
}

/// Takes a permission, and returns to the page that needed it.
pub(super) async fn take(context: &RequestContext<'_>) -> PageResult {
    let permission = context.required_field("permission")?;
    let reason = context.required_field("reason")?;

    rpc_write!(context, Accounts.take_permission(TakePermissionRequest { permission, reason }))?;
    layout::redirect(&(context.home_path() + context.fields.text("back")))
}
