//! Revoke a caller's existing tokens.

use crate::events::Happening;
use crate::model::{Author, Role};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Revokes all tokens issued to a caller so far, for example after a lost phone. Callers can revoke
/// their own tokens, and operators anyone's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct EndLogins {
    /// The caller whose tokens are revoked.
    pub author: Author,
}

impl EndLogins {
    /// Rejections, in order: [`Refusal::RoleMissing`] unless the caller is that author or an
    /// operator, [`Refusal::CatalogueFull`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let may = |asks: Author| asks == self.author || asks.role == Role::Operator;
        if !step.author.is_some_and(may) {
            return Err(Refusal::RoleMissing);
        }
        step.state.logins.end(self.author, step.moment)?;
        step.happened(None, Happening::LoginsEnded { of: self.author });
        Ok(Done::Plain)
    }
}
