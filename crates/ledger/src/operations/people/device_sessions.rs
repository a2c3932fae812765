//! Start, renew and revoke citizens' renewable sessions. The gateway checks the sign-in, the
//! device's key and the phone.

use super::EndLogins;
use crate::limits::{
    SESSION_DAYS_MAX, SESSION_PHONE_CHANGE_SECONDS, SESSIONS_MAX, SESSIONS_PER_LOGIN_MAX,
};
use crate::model::{CitizenSession, DeviceSession, Moment, PersonId, SessionGrant, SessionId};
use crate::state::ApplyContext;
use crate::{Done, Limit, Rejection};
use alloc::vec::Vec;

/// Starts a session. It replaces the login's session with the same key or, if the login has too
/// many, the least recently used one. Repeating the command changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct StartSession {
    /// What the sign-in proved.
    pub grant: SessionGrant,
    /// The session's absolute lifetime.
    pub lifetime_days: u16,
}

impl StartSession {
    /// Rejections, in order: [`Rejection::UnknownPerson`], also for a merged record,
    /// [`Rejection::PersonErased`], [`Rejection::PersonDied`], [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let grant = &self.grant;
        if context.state.people.person(grant.person)?.0 != grant.person {
            return Err(Rejection::UnknownPerson);
        }
        context.state.check_alive(Some(grant.person))?;

        let sessions = &mut context.state.device_sessions;
        let own: Vec<_> = sessions.of_login(grant.login).collect();
        let replaced = match own.iter().find(|it| it.grant.key == grant.key) {
            Some(same) if same.grant.request == grant.request => return Ok(Done::Empty),
            Some(same) => Some(same.id),
            None if own.len() < SESSIONS_PER_LOGIN_MAX => None,
            None => own.iter().min_by_key(|it| it.renewed).map(|it| it.id),
        };
        if replaced.is_none() && sessions.len() >= SESSIONS_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Sessions });
        }

        if let Some(id) = replaced {
            sessions.remove(id);
        }
        sessions.insert(DeviceSession {
            id: SessionId(context.revision.0),
            grant: grant.clone(),
            started: context.moment,
            renewed: context.moment,
            lifetime_end: lifetime_end(context.moment, self.lifetime_days),
            changed_phone: false,
        });
        Ok(Done::Empty)
    }
}

/// Records that a session is in use, which also restarts the retention period of the person's
/// details if it began with their phone or is verified.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RenewSession {
    /// The session.
    pub session: SessionId,
    /// The absolute lifetime that is allowed now. It can shorten the session or end it, but never
    /// extends it.
    pub lifetime_days: u16,
}

impl RenewSession {
    /// Rejections: [`Rejection::UnknownSession`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let now = context.moment;
        let sessions = &mut context.state.device_sessions;
        let session = sessions.get(self.session, now).ok_or(Rejection::UnknownSession)?.clone();

        let end = session.lifetime_end.min(lifetime_end(session.started, self.lifetime_days));
        if end <= now {
            sessions.remove(session.id);
            return Ok(Done::Empty);
        }

        if session.grant.verified || session.grant.phone.is_some() {
            context.state.details.touch(Some(session.grant.person), now);
        }
        sessions.insert(DeviceSession { renewed: now, lifetime_end: end, ..session });
        Ok(Done::Empty)
    }
}

/// Signs a citizen out of one device, or of all.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RevokeSessions {
    /// The caller's own person.
    pub person: PersonId,
    /// Whether the caller's account is verified. An unverified one, which may be a stranger's,
    /// reaches only the sessions of its own login.
    pub verified: bool,
    /// The session; `None` for all of them, and for all tokens of the caller's login.
    pub session: Option<SessionId>,
}

impl RevokeSessions {
    /// Rejections: [`Rejection::UnknownSession`] for one session, and those of [`EndLogins`] for
    /// all.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let login = context.author.ok_or(Rejection::RoleMissing)?;
        let is_reached = |session: &DeviceSession| {
            session.grant.person == self.person && (self.verified || session.grant.login == login)
        };

        if let Some(id) = self.session {
            let sessions = &mut context.state.device_sessions;
            if !sessions.get(id, context.moment).is_some_and(is_reached) {
                return Err(Rejection::UnknownSession);
            }
            sessions.remove(id);
        } else {
            EndLogins { author: login }.apply(context)?;
            context.state.device_sessions.remove_matching(self.person, is_reached);
        }
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Ends the sessions that began with a person's phone, which has just changed. The session that
    /// changed it lasts long enough to verify the new number.
    pub(super) fn end_sessions_of_phone(&mut self, person: PersonId) {
        let sessions = &mut self.state.device_sessions;
        let by_phone: Vec<_> = sessions
            .of_person(person)
            .filter_map(|it| Some((it.clone(), it.grant.phone?)))
            .collect();

        for (session, phone) in by_phone {
            if self.caller.session == Some(CitizenSession::ByPhone { code: phone.code }) {
                let limit = self.moment.plus_seconds(SESSION_PHONE_CHANGE_SECONDS);
                let lifetime_end = session.lifetime_end.min(limit);
                sessions.insert(DeviceSession { lifetime_end, changed_phone: true, ..session });
            } else {
                sessions.remove(session.id);
            }
        }
    }
}

fn lifetime_end(start: Moment, days: u16) -> Moment {
    start.plus_seconds(u64::from(days.min(SESSION_DAYS_MAX)) * 86_400)
}
