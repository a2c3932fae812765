//! Checks a ward that the caller names against the patient's age, which the ledger cannot read.

use crate::admission::CallContext;
use crate::details::age::stored_age_and_sex;
use crate::details::returning::check_return_wards;
use crate::state::GatewayState;
use api::convert::request;
use api::convert::ward_table::bed_excludes_age;
use api::limits::{ADOLESCENT_YEARS, ADULT_YEARS};
use api::{FieldError, MutatingRequest, v1};
use i18n::t;
use ledger::model::{
    AgeClass, BedType, PersonId, Place, RequestId, Role, ServiceKind, Stage, Triage,
};
use ledger::operations::{Hold, Transfer};
use ledger::{Command, Operation, View};

/// A request that names wards. A ward may take a patient of any age into its own beds.
pub(super) struct WardChoice<'a> {
    gateway: &'a GatewayState,
    call: &'a CallContext,
    view: &'a View,
    author: Option<v1::Author>,
    request: RequestId,
}

/// Checks the wards of a bulk operation.
pub(super) fn check_streamed(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    command: &Command,
) -> Result<(), FieldError> {
    let author = command.author.map(request::author_message);
    let choice = WardChoice { gateway, call, view, author, request: command.request };
    match &command.operation {
        Operation::Hold(hold) if hold.person.is_some() => choice.check_hold(hold, None),
        Operation::Transfer(transfer) => choice.check_transfer(transfer),
        _ => Ok(()),
    }
}

impl<'a> WardChoice<'a> {
    pub fn new(
        gateway: &'a GatewayState,
        call: &'a CallContext,
        view: &'a View,
        input: &dyn MutatingRequest,
    ) -> Result<Self, FieldError> {
        let request = RequestId::Unique(request::parse_uuid("request_id", input.request_id())?);
        Ok(Self { gateway, call, view, author: input.author().copied(), request })
    }

    /// Rejects a hold or booking that lists a ward for another age, unless the ward has agreed.
    pub fn check_hold(
        &self,
        hold: &Hold,
        summary: Option<&v1::CaseSummary>,
    ) -> Result<(), FieldError> {
        if hold.agreed.is_some() {
            return Ok(());
        }

        let stated_age = summary.and_then(|it| it.age_years);
        let age_years = || stated_age.or_else(|| self.stored_age(hold.person, hold.triage));
        for (leg, item) in hold.items.iter().enumerate() {
            if let Some(index) = self.first_excluded(&item.candidates, age_years) {
                return self.reject(&format!("legs[{leg}].candidates[{index}]"));
            }
        }
        Ok(())
    }

    /// Rejects a transfer that lists a ward for another age. A referral's bed gets an alert,
    /// unless it is the patient's return.
    pub fn check_transfer(&self, transfer: &Transfer) -> Result<(), FieldError> {
        let Some(booking) = self.view.commitment(transfer.commitment) else { return Ok(()) };
        if let Some(id) = booking.referral() {
            let Self { gateway, call, view, .. } = *self;
            let is_return = view.referral(id).is_some_and(|it| it.stage == Stage::Returned);
            if !is_return || view.cached_outcome(&self.request).is_some() {
                return Ok(());
            }
            let operation = Operation::Transfer(transfer.clone());
            return check_return_wards(gateway, call, view, &operation, id, &transfer.candidates);
        }

        let age_years = || self.stored_age(booking.person, None);
        match self.first_excluded(&transfer.candidates, age_years) {
            Some(index) => self.reject(&format!("candidates[{index}]")),
            None => Ok(()),
        }
    }

    /// Reads the age only if a ward restricts it, because that needs decryption.
    fn first_excluded(
        &self,
        places: &[Place],
        age_years: impl FnOnce() -> Option<u32>,
    ) -> Option<usize> {
        places.iter().find_map(|place| self.restricted_ward(*place))?;
        let age_years = age_years();
        places.iter().position(|place| {
            self.restricted_ward(*place).is_some_and(|ward| bed_excludes_age(ward, age_years))
        })
    }

    fn stored_age(&self, person: Option<PersonId>, triage: Option<Triage>) -> Option<u32> {
        let person = request::person_bytes(person);
        let author = self.author.as_ref();
        stored_age_and_sex(self.gateway, self.call, self.view, author, &person, triage)?.age_years
    }

    /// Returns the type of a ward that admits only some ages, unless it is the caller's own.
    fn restricted_ward(&self, place: Place) -> Option<BedType> {
        let Place::Bed(id) = place else { return None };
        let ward = self.view.service(id)?;
        let ServiceKind::Bed(bed) = ward.profile.kind else { return None };
        if AgeClass::ALL.into_iter().all(|class| class.is_admitted_to(bed)) {
            return None;
        }

        let caller = &self.call.caller;
        let author = caller.resolve_author(self.author.as_ref()).ok().flatten();
        let is_own = author.is_some_and(|author| author.role == Role::Facility)
            && caller.works_at(self.view, ward.facility);
        (!is_own).then_some(bed)
    }

    /// Fails, except for a retry, which gets its first outcome even if the age was corrected since.
    fn reject(&self, field: &str) -> Result<(), FieldError> {
        if self.view.cached_outcome(&self.request).is_some() {
            return Ok(());
        }

        let texts = t!("api-ward-excludes-age", min = ADOLESCENT_YEARS, adult = ADULT_YEARS);
        Err(FieldError::inconsistent(field, texts))
    }
}
