//! Staff accounts: the invitation page, and the pages on which operators and a facility's managers
//! invite and revoke staff.

pub(crate) mod invitation;
mod invite;
mod list;
mod permissions;

use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::portal::Portal;

routes! {
    GET "accounts" => list::page;
    POST "accounts-invite" => invite::invite;
    POST "accounts-reinvite" => invite::reinvite;
    POST "accounts-job" => list::set_job;
    POST "accounts-revoke" => list::revoke;
    POST "accounts-permissions" => permissions::set;
    POST "accounts-end-permission" => permissions::end;
    GET "permission" => permissions::take_page;
    POST "permission" => permissions::take;
}

/// Whether a signed-in user's request is for one of this module's pages.
pub fn handles(context: &RequestContext<'_>) -> bool {
    match context.page.as_str() {
        "permission" => matches!(context.portal, Some(Portal::Desk | Portal::Ward)),
        page => page.starts_with("accounts") && context.caller.manages_accounts,
    }
}
