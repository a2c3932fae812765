//! Revoke a caller's existing tokens.

use crate::events::EventKind;
use crate::model::{Author, Role};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Revokes all tokens issued to a caller so far, and ends their renewable sessions, for example
/// after a lost phone. Callers can revoke their own tokens, and operators anyone's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct EndLogins {
    /// The caller whose tokens are revoked.
    pub author: Author,
}

impl EndLogins {
    /// Rejections, in order: [`Rejection::RoleMissing`] unless the caller is that author or an
    /// operator, [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let is_allowed = |caller: Author| caller == self.author || caller.role == Role::Operator;
        if !context.author.is_some_and(is_allowed) {
            return Err(Rejection::RoleMissing);
        }
        context.state.revocations.revoke(self.author, context.moment)?;
        context.state.device_sessions.remove_of_login(self.author);
        context.emit(None, EventKind::TokensRevoked { of: self.author });
        Ok(Done::Empty)
    }
}
