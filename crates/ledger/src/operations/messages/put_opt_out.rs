//! Stop or resume the messages to a phone.

use crate::events::EventKind;
use crate::events::details::DetailsEvent;
use crate::limits::PEOPLE_WITH_DETAILS_MAX;
use crate::model::{Encrypted, ReplyOutcome, ReplySource};
use crate::state::ApplyContext;
use crate::{Done, Limit, Rejection};
use alloc::vec::Vec;

/// Adds a phone number to the opt-out list, removes it, or replaces its encryption.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutOptOut {
    /// The entries to remove first: the number under each identity key.
    pub remove: Vec<Encrypted>,
    /// The number under the current key, if it is to be listed.
    pub add: Option<Encrypted>,
    /// The patient's text, if that is the cause.
    #[added(OrderedReplies)]
    pub reply: Option<ReplySource>,
}

impl PutOptOut {
    /// Rejections: [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Some(reply) = self.reply else { return self.put(context) };
        let put = |context: &mut ApplyContext<'_>| self.put(context).map(|_| ReplyOutcome::Applied);

        // The reply's key derives from the phone number, so it must stay out of the journal.
        if let Some(handled) = context.apply_reply(reply, None, put)? {
            context.state.replies.record(handled, context.moment);
        }
        Ok(Done::Empty)
    }

    fn put(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let limit = PEOPLE_WITH_DETAILS_MAX.at(context.state.level);
        let list = &mut context.state.opt_outs;
        let was_listed = self.remove.iter().chain(&self.add).any(|phone| list.contains(phone));
        let opted_out = self.add.is_some();
        if opted_out && !was_listed && list.count() >= limit {
            return Err(Rejection::CatalogueFull { bound: Limit::Details });
        }

        self.remove.iter().for_each(|phone| list.remove(phone));
        if let Some(phone) = &self.add {
            list.insert(phone.clone());
        }
        if opted_out != was_listed {
            context.emit(None, EventKind::Details(DetailsEvent::OptOutChanged { opted_out }));
        }
        Ok(Done::Empty)
    }
}
