//! Issue and check citizens' sign-in codes. The gateway checks the phone, which only it can
//! decrypt. The ledger makes each code single-use, and enforces the limits across all nodes.

use crate::limits::{
    CODE_GUESSES_MAX, CODE_VALID_SECONDS, SIGN_IN_CODE_INTERVAL_SECONDS, SIGN_IN_CODES_MAX,
    SIGN_IN_CODES_PER_PERSON_MAX, SIGN_IN_CODES_PER_PHONE_MAX,
};
use crate::model::{PersonId, SignInCode};
use crate::state::ApplyContext;
use crate::{Done, Limit, Rejection};

/// Records a new sign-in code for a person, which invalidates their previous one. Repeating the
/// command changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct IssueSignInCode {
    /// The person.
    pub person: PersonId,
    /// The phone number's keyed hash.
    pub phone: [u8; 16],
    /// The code's keyed hash.
    pub hash: [u8; 16],
    /// The most sign-in codes that the cluster may issue in a day.
    pub budget: u32,
}

impl IssueSignInCode {
    /// Rejections, in order: [`Rejection::CatalogueFull`] if the budget is spent,
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], [`Rejection::OutOfBounds`] if the
    /// person or the phone got too many codes. The budget comes first because anonymous callers see
    /// that rejection, so it must not depend on the person.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let now = context.moment;
        let codes = &context.state.sign_in_codes;
        if codes.of_person(self.person).any(|(_, code)| code.hash == self.hash) {
            return Ok(Done::Empty);
        }
        if codes.is_budget_spent(self.budget.min(SIGN_IN_CODES_MAX), now) {
            return Err(Rejection::CatalogueFull { bound: Limit::Codes });
        }
        let (person, _) = context.state.people.person(self.person)?;
        let count = codes.of_person(person).filter(|(_, code)| code.is_counted(now)).count();
        let is_too_soon = codes.of_person(person).last().is_some_and(|(_, code)| {
            code.used_by.is_none() && now.seconds_since(code.issued) < SIGN_IN_CODE_INTERVAL_SECONDS
        });
        if is_too_soon
            || count >= SIGN_IN_CODES_PER_PERSON_MAX
            || codes.count_for_phone(self.phone, now) >= SIGN_IN_CODES_PER_PHONE_MAX
        {
            return Err(Rejection::OutOfBounds { bound: Limit::Codes });
        }

        context.state.sign_in_codes.issue(SignInCode {
            person,
            phone: self.phone,
            hash: self.hash,
            issued: now,
            guesses: 0,
            used_by: None,
            changed_phone: None,
        });
        Ok(Done::Empty)
    }
}

/// Checks an entered code against the person's latest sign-in code. A correct one is reserved for
/// `request`, and restarts the retention period of the person's details.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct EnterSignInCode {
    /// The person.
    pub person: PersonId,
    /// The keyed hash of the entered code.
    pub hash: [u8; 16],
    /// The ID of the request that carries the code.
    pub request: [u8; 16],
}

impl EnterSignInCode {
    /// Returns the person if the code is accepted. A wrong code returns nothing instead of a
    /// rejection, which could not count the guess. Rejections: [`Rejection::UnknownPerson`],
    /// [`Rejection::PersonErased`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (person, _) = context.state.people.person(self.person)?;
        let latest = context.state.sign_in_codes.of_person(person).last();
        let Some((number, mut code)) = latest else { return Ok(Done::Empty) };
        if code.guesses >= CODE_GUESSES_MAX
            || context.moment.seconds_since(code.issued) >= CODE_VALID_SECONDS
            || code.used_by.is_some_and(|request| request != self.request)
        {
            return Ok(Done::Empty);
        }

        let done = if code.hash == self.hash {
            code.used_by = Some(self.request);
            context.state.details.touch(Some(person), context.moment);
            Done::Person(person)
        } else {
            code.guesses += 1;
            Done::Empty
        };
        context.state.sign_in_codes.insert(number, code);
        Ok(done)
    }
}
