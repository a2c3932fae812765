//! Creates a referral for the need that its request describes.

use super::{ReferralHandler, request_time, state_response};
use crate::admission::CallContext;
use crate::details::age::KnownPatient;
use crate::errors::ApiError;
use crate::needs::{Assessment, Record, Requester, Stated};
use crate::{needs, referrals};
use api::convert::{need, referral, request};
use api::limits::{ADOLESCENT_YEARS, ADULT_YEARS};
use api::names;
use api::v1::{self, ErrorReason, Sex};
use ledger::View;
use ledger::model::{NeedKind, RequestId, Stage};
use replica::Consistency;

impl ReferralHandler {
    pub(super) async fn assess_and_create(
        &self,
        call: &CallContext,
        input: &v1::CreateReferralRequest,
    ) -> Result<v1::ReferralChangeResponse, ApiError> {
        let author = input.author.as_ref();
        let findings = input.findings.as_ref();
        let suggestion = referral::resolve_suggestion(input.suggestion.as_ref(), findings)?;
        let requester = Requester::of(call, author)?;
        let mut stated = Stated {
            suggested_triage: suggestion.map(|it| it.triage),
            summary: input.summary.as_ref(),
            age_months: findings.and_then(|it| it.age_months),
            ..Stated::new(input.need.as_ref(), input.triage, requester, request_time(input)?)
        };

        // The details or the origin may have just been stored through another node. Of the details,
        // only the age is worth a round trip: an unknown sex never selects a wrong ward.
        let mut view = self.0.replica.view();
        let lacks_origin = referral::resolve_facility(&view, "origin", &input.origin).is_err();
        if lacks_origin || (!input.person.is_empty() && may_need_recorded_age(&stated)) {
            view = self.0.replica.read(Consistency::Linearizable, call.deadline).await?;
        }
        stated.origin = referral::resolve_facility(&view, "origin", &input.origin)?;
        let record = Record::read(&self.0, call, &view, author, &input.person, &stated)?;

        // The record, or the caller's access to it, may have changed since a first attempt. The
        // ledger returns that attempt's outcome only for an identical operation.
        let is_reused = |error: &ApiError| error.reason() == ErrorReason::RequestReused;
        let mut result = self.attempt(call, input, &view, &stated, &record).await;
        for earlier in earlier_records(&record) {
            if !result.as_ref().is_err_and(is_reused) {
                break;
            }
            match self.attempt(call, input, &view, &stated, &earlier).await {
                // The first attempt was valid, so it cannot have had this record.
                Err(error) if error.reason() == ErrorReason::InvalidArgument => {}
                other => result = other,
            }
        }
        result
    }

    async fn attempt(
        &self,
        call: &CallContext,
        input: &v1::CreateReferralRequest,
        view: &View,
        stated: &Stated<'_>,
        record: &Record,
    ) -> Result<v1::ReferralChangeResponse, ApiError> {
        let Assessment { mut need, triage, suggested_pathways, needs_onset, .. } =
            needs::assess(view, stated, record)?;
        let adult_assumed = need.as_ref().is_some_and(need::lacks_age);
        let assumed_pathway = need.as_ref().filter(|it| it.pathway_assumed).map(|it| it.pathway);
        if let Some(need) = need.as_mut().filter(|_| stated.need.is_some_and(need::lacks_age)) {
            omit_adult_age(need);
        }

        let assessed = v1::CreateReferralRequest { need, triage, ..input.clone() };
        self.check_not_referred(call, view, &assessed, stated)?;
        Ok(v1::ReferralChangeResponse {
            adult_assumed,
            assumed_pathway: assumed_pathway.unwrap_or(v1::Pathway::Unspecified.into()),
            suggested_pathways: suggested_pathways.into_iter().map(i32::from).collect(),
            needs_onset,
            ..state_response(&self.create(call, &assessed).await?)?
        })
    }

    /// Rejects a second open referral from one origin to a specialty, which a colleague may have
    /// sent. The ledger itself recognises a repeated emergency.
    fn check_not_referred(
        &self,
        call: &CallContext,
        view: &View,
        input: &v1::CreateReferralRequest,
        stated: &Stated<'_>,
    ) -> Result<(), ApiError> {
        let Some(v1::need::Kind::Outpatient(slot)) = stated.need.and_then(|it| it.kind) else {
            return Ok(());
        };
        let Some(person) = request::parse_person_id("person", &input.person)? else {
            return Ok(());
        };
        let request = RequestId::Unique(request::parse_uuid("request_id", &input.request_id)?);
        if input.another || view.cached_outcome(&request).is_some() {
            return Ok(());
        }

        // The caller must not learn of a referral that they may not read.
        let reader = || call.with_caller(call.caller.restricted());
        let open = view.referrals_of(person).find(|(_, it)| {
            matches!(it.need.kind, NeedKind::Slot { specialty, remote: false, .. }
                if i32::from(specialty.0) == slot.specialty)
                && it.origin == stated.origin
                && it.stage < Stage::Arrived
                && referrals::is_visible(&self.0, &reader(), view, it)
        });
        let Some((id, _)) = open else { return Ok(()) };
        let name = names::referral_name(id);
        Err(ApiError::with_metadata(ErrorReason::AlreadyReferred, &[("referral", &name)]))
    }
}

fn may_need_recorded_age(stated: &Stated<'_>) -> bool {
    stated.age_years().is_none_or(|years| years == 0)
        && stated.need.is_none_or(|it| it.kind.is_none() || need::may_be_newborn(it))
}

/// A need without an age already selects adult beds, so an adult's age need not be stored.
fn omit_adult_age(need: &mut v1::Need) {
    need.age_years.take_if(|years| *years >= ADULT_YEARS);
    if need.age_class() == v1::AgeClass::Adult {
        need.set_age_class(v1::AgeClass::Unspecified);
    }
}

/// Returns the records that can give a request another need than `current` does.
fn earlier_records(current: &Record) -> impl Iterator<Item = Record> {
    const AGES: [(Option<u32>, bool); 5] = [
        (None, false),
        (Some(0), false),
        (Some(0), true),
        (Some(ADOLESCENT_YEARS), false),
        (Some(ADULT_YEARS), false),
    ];
    let patients = || {
        [Sex::Unspecified, Sex::Female, Sex::Male].into_iter().flat_map(|sex| {
            AGES.map(|(age_years, is_newborn)| KnownPatient { age_years, is_newborn, sex })
        })
    };

    let referrals = current.pending.iter().map(Some).chain([None]);
    referrals.flat_map(move |pending| {
        patients().map(move |patient| Record { patient, pending: pending.cloned() })
    })
}
