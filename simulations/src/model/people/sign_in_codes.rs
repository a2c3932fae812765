//! Citizens' sign-in codes.

use crate::model::Model;
use ledger::limits::{
    CODE_GUESSES_MAX, CODE_PERIOD_SECONDS, CODE_VALID_SECONDS, SIGN_IN_CODE_INTERVAL_SECONDS,
    SIGN_IN_CODES_MAX, SIGN_IN_CODES_PER_PERSON_MAX, SIGN_IN_CODES_PER_PHONE_MAX,
};
use ledger::model::SignInCode;
use ledger::operations::{EnterSignInCode, IssueSignInCode};
use ledger::{Done, Limit, Rejection};

impl Model {
    pub(crate) fn issue_sign_in_code(
        &mut self,
        operation: &IssueSignInCode,
    ) -> Result<Done, Rejection> {
        let IssueSignInCode { person, phone, hash, budget } = *operation;
        if self.sign_in_codes.values().any(|code| code.person == person && code.hash == hash) {
            return Ok(Done::Empty);
        }
        let issued = self.moment;
        let next = self.sign_in_codes.keys().max().map_or(0, |number| number + 1);
        let (recent, old): (Vec<_>, Vec<_>) = self
            .sign_in_codes
            .clone()
            .into_iter()
            .partition(|(_, code)| issued.seconds_since(code.issued) < CODE_PERIOD_SECONDS);
        if recent
            .iter()
            .any(|(number, _)| next - number >= u64::from(budget.min(SIGN_IN_CODES_MAX)))
        {
            return Err(Rejection::CatalogueFull { bound: Limit::Codes });
        }
        let person = self.resolve_person(person)?;
        let own: Vec<_> = recent.iter().filter(|(_, code)| code.person == person).collect();
        let to_phone = recent.iter().filter(|(_, code)| code.phone == phone).count();
        let is_on_its_way = own.last().is_some_and(|(_, code)| {
            code.used_by.is_none()
                && issued < code.issued.plus_seconds(SIGN_IN_CODE_INTERVAL_SECONDS)
        });
        if is_on_its_way
            || own.len() >= SIGN_IN_CODES_PER_PERSON_MAX
            || to_phone >= SIGN_IN_CODES_PER_PHONE_MAX
        {
            return Err(Rejection::OutOfBounds { bound: Limit::Codes });
        }
        for (number, _) in old.iter().take(2) {
            self.sign_in_codes.remove(number);
        }
        let code = SignInCode {
            person,
            phone,
            hash,
            issued,
            guesses: 0,
            used_by: None,
            changed_phone: None,
        };
        self.sign_in_codes.insert(next, code);
        Ok(Done::Empty)
    }

    pub(crate) fn enter_sign_in_code(
        &mut self,
        operation: &EnterSignInCode,
    ) -> Result<Done, Rejection> {
        let person = self.resolve_person(operation.person)?;
        if let Some(code) = self.sign_in_codes.values_mut().rfind(|code| code.person == person)
            && code.guesses < CODE_GUESSES_MAX
            && self.moment < code.issued.plus_seconds(CODE_VALID_SECONDS)
            && code.used_by.is_none_or(|request| request == operation.request)
        {
            if code.hash == operation.hash {
                code.used_by = Some(operation.request);
                self.touch_details(Some(person));
                return Ok(Done::Person(person));
            }
            code.guesses += 1;
        }
        Ok(Done::Empty)
    }
}
