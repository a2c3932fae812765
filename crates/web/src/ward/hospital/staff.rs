//! The facility's staff, each with a link to their account's forms.

use super::Hospital;
use crate::limits::STAFF_PREVIEW_ROWS;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Table, Tag};
use api::Order as _;
use api::convert::request::author_text;
use api::v1::{self, account::State};
use i18n::t;
use ledger::model::Permission;
use maud::{Html, html};
use output::tables::accounts as labels;

pub(super) const INVITE_URL: &str = "accounts?invite=1";

/// Fetches the accounts that are not revoked, starting with those that need attention.
pub(super) async fn fetch_accounts(
    context: &RequestContext<'_>,
) -> Result<Option<Vec<v1::Account>>, PageError> {
    if !context.caller.manages_accounts {
        return Ok(None);
    }

    let facility = &context.caller.facility;
    let mut all = rpc_list!(
        context,
        Accounts.list_accounts(ListAccountsRequest { facility: facility.clone() }).accounts
    );
    all.retain(|account| account.state() != State::Revoked);
    all.order_by_key(|it| (!lacks_job(it), it.state() == State::Active, it.display_name.clone()));
    Ok(Some(all))
}

/// Whether an account needs a job. Managers and referral desks have their own pages without one.
pub(super) fn lacks_job(account: &v1::Account) -> bool {
    let is_desk = account.login.is_some_and(|login| login.role() == v1::Role::Desk);
    account.job() == v1::Job::Unspecified && !account.manager && !is_desk
}

pub(super) fn account_url(account: &v1::Account) -> Result<String, PageError> {
    Ok(with("account", author_text(&account.login.required("login")?)).to_url("accounts"))
}

pub(super) fn card(hospital: &Hospital<'_>) -> Result<Card, PageError> {
    let context = hospital.clinic.context;
    let title = t!(context, "web-account-tab");
    let Some(accounts) = &hospital.accounts else {
        let text = t!(context, "web-hospital-staff-hidden");
        return Ok(Card::new(title).part(ui::empty_state(Icon::People, text, "")));
    };

    let count = accounts.len();
    let links = html! {
        (Button::link(t!(context, "web-hospital-all-staff", count), "accounts").quiet())
        (Button::link(t!(context, "web-hospital-invite"), INVITE_URL).icon(Icon::Plus))
    };
    let headings = [
        t!(context, "web-hospital-name"),
        t!(context, "web-hospital-job"),
        t!(context, "web-account-permissions"),
    ];
    let shown = accounts.iter().take(STAFF_PREVIEW_ROWS);
    let rows = html! { @for account in shown { (row(context, account)?) } };
    Ok(Card::new(title).aside(links).part(Table::new(title, &headings, rows)))
}

fn row(context: &RequestContext<'_>, account: &v1::Account) -> Result<Html, PageError> {
    let role = account.login.required("login")?.role();
    let url = account_url(account)?;

    Ok(html! { tr {
        th scope="row" {
            a href=(url) { bdi { (account.display_name) } } " "
            @if account.state() != State::Active {
                (Tag::pending(context.cell_title(labels::state(account.state))))
            }
        }
        td {
            @if lacks_job(account) { (Tag::warning(t!(context, "web-hospital-no-job"))) }
            @else if account.job != 0 { (context.cell_title(labels::job(account.job))) }
            @else if account.manager { (t!(context, "web-account-is-manager")) }
            @else { (context.cell_title(labels::role(role))) }
        }
        td { p.chips {
            @if account.permissions.len() == Permission::ALL.len() {
                (Tag::plain(t!(context, "web-hospital-all-permissions")))
            } @else {
                @for permission in &account.permissions {
                    (Tag::plain(context.cell_title(labels::permission(*permission))))
                }
            }
        } }
    } })
}
