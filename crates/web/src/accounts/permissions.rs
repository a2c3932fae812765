//! The forms with which a manager sets and ends permissions, and a staff member takes one.

use super::list::facility_fields;
use crate::components::{datetime, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::ui::{self, Button, Card, Field, Item};
use api::v1;
use i18n::t;
use ledger::limits::TAKEN_PERMISSION_SECONDS;
use ledger::model::{Permission, PermissionReason};
use maud::{Html, html};
use output::tables::accounts as labels;

fn permission_numbers() -> impl Iterator<Item = i32> {
    Permission::ALL.into_iter().map(|permission| permission as i32)
}

fn checkbox_name(permission: i32) -> String {
    format!("permission-{permission}")
}

fn redirect_to_list(context: &RequestContext<'_>) -> PageResult {
    layout::redirect(&facility_fields(context).with("adjusted", 1).to_url("accounts"))
}

/// Renders the inputs that set an account's permissions.
pub(super) fn inputs(context: &RequestContext<'_>, account: &v1::Account) -> Html {
    let boxes = html! { @for number in permission_numbers() {
        @let label = context.cell_title(labels::permission(number));
        (ui::checkbox(&checkbox_name(number), label, account.permissions.contains(&number)))
    } };
    let reset = Button::submit(t!(context, "web-account-default-permissions")).value("defaults", 1);
    html! {
        fieldset { legend { (t!(context, "web-account-permissions")) } (ui::field_grid(boxes)) }
        (ui::action_bar(Button::submit(t!(context, "web-account-save-permissions")).main()))
        (reset.quiet())
    }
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
pub(super) fn taken(
    context: &RequestContext<'_>,
    accounts: &[v1::Account],
    zone: &str,
) -> Result<Html, PageError> {
    let mut rows = Vec::new();
    for account in accounts {
        for taken in &account.taken_permissions {
            let end = taken.expire_time.required("expire_time")?;
            let item = Item::new(html! { bdi { (account.display_name) } }).meta(&[
                &account.username,
                &context.cell_title(labels::permission(taken.permission)),
                &context.cell_title(labels::permission_reason(taken.reason)),
                &t!(context, "web-account-permission-expiry", time = context.date_time(end, zone)),
            ]);
            let button = Button::submit(if context.now < datetime::moment(end) {
                t!(context, "web-account-end-permission")
            } else {
                t!(context, "web-account-acknowledge-permission")
            });

            let fields = facility_fields(context)
                .with("username", &account.username)
                .with("permission", taken.permission);
            rows.push(item.status(button.post("accounts-end-permission", fields)));
        }
    }
    let card = Card::new(t!(context, "web-account-taken-permissions")).counted_list(rows.iter());
    Ok(html! { @if !rows.is_empty() { (card) } })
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
    let options = permission_numbers().map(|it| (it, context.cell_title(labels::permission(it))));
    let inputs = html! {
        (Field::select("permission", t!(context, "web-account-permission"), options)
            .value(context.fields.text("permission")))
        p { (t!(context, "web-account-take-hint", hours = TAKEN_PERMISSION_SECONDS / 3_600)) }
        @for number in PermissionReason::ALL.map(|reason| reason as i32) {
            @let label = context.cell_title(labels::permission_reason(number));
            (Button::submit(label).value("reason", number).large())
        }
    };
    let form = ui::form("permission", context.fields.only(&["back"]), inputs);
    context.page(t!(context, "web-account-take-permission"), ui::panel(form))
}

/// Takes a permission, and returns to the page that needed it.
pub(super) async fn take(context: &RequestContext<'_>) -> PageResult {
    let permission = context.required_field("permission")?;
    let reason = context.required_field("reason")?;

    rpc_write!(context, Accounts.take_permission(TakePermissionRequest { permission, reason }))?;
    layout::redirect(&(context.home_path() + context.fields.text("back")))
}
