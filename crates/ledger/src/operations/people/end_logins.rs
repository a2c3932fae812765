//! End the tokens that somebody was given so far.

use crate::events::Happening;
use crate::model::{Author, Role};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// No token is worth anything from now on that was issued to an author before this moment. Who
/// lost a telephone, or leaves, ends their own; an operator ends anybody's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct EndLogins {
    /// Whose.
    pub author: Author,
}

impl EndLogins {
    /// Refusals, in order: [`Refusal::RoleMissing`] where it is neither the author's own word nor
    /// an operator's, [`Refusal::CatalogueFull`].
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
