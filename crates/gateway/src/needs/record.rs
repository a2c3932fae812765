//! What the cluster knows of a request's patient.

use crate::admission::CallContext;
use crate::details::age::KnownPatient;
use crate::details::{age, repeated};
use crate::errors::ApiError;
use crate::needs;
use crate::referrals::is_visible;
use crate::state::GatewayState;
use api::convert::{need, request};
use api::v1;
use ledger::View;
use ledger::model::{Case, PathwayAnswer, PersonId, ReferralId, Triage};

/// A patient's record, as far as the caller may use it.
#[derive(Clone)]
pub(crate) struct Record {
    pub patient: KnownPatient,
    pub pending: Option<PendingReferral>,
}

/// A referral for a bed that the caller may read, until its patient arrives.
#[derive(Clone)]
pub(crate) struct PendingReferral {
    pub id: ReferralId,
    pub need: v1::Need,
    /// The reason for which staff declined a pathway; otherwise empty.
    pub declined_reason: String,
}

impl Record {
    pub const UNKNOWN: Self = Self { patient: KnownPatient::UNKNOWN, pending: None };

    /// Reads the parts of a person's record that can add to a stated need.
    pub fn read(
        gateway: &GatewayState,
        call: &CallContext,
        view: &View,
        author: Option<&v1::Author>,
        person: &[u8],
        stated: &needs::Stated<'_>,
    ) -> Result<Self, ApiError> {
        let is_for_appointment = stated
            .need
            .and_then(|it| it.kind)
            .is_some_and(|it| !matches!(it, v1::need::Kind::Bed(_)));
        let id = request::parse_person_id("person", person)?.filter(|_| !is_for_appointment);
        let Some(id) = id else { return Ok(Self::UNKNOWN) };

        let mut patient = KnownPatient::UNKNOWN;
        if stated.need.is_none_or(|it| it.kind.is_none() || need::lacks_age_or_sex(it)) {
            let triage = request::parse_triage("triage", stated.triage)?;
            // Staff who choose a pathway without a triage level declare a red patient.
            let has_pathway = stated.need.is_some_and(|it| it.pathway != 0 && !it.pathway_assumed);
            let triage = triage.or(has_pathway.then_some(Triage::Red));
            if let Some(known) =
                age::stored_age_and_sex(gateway, call, view, author, person, triage)
            {
                patient = known;
            }
        }
        Ok(Self { patient, pending: PendingReferral::find(gateway, call, view, id) })
    }
}

impl PendingReferral {
    fn find(
        gateway: &GatewayState,
        call: &CallContext,
        view: &View,
        person: PersonId,
    ) -> Option<Self> {
        // Staff may search for any patient, but may read only their own referrals.
        let reader = || call.with_caller(call.caller.restricted());
        let (id, referral) = view
            .referrals_of(person)
            .filter(|(_, it)| it.awaits_bed() && is_visible(gateway, &reader(), view, it))
            .max_by_key(|(id, it)| (it.need.pathway.is_some(), *id))?;

        let mut declined_reason = String::new();
        if referral.need.pathway_answer() == Some(PathwayAnswer::Declined)
            && let Some(summary) =
                repeated::stored_summary(gateway, view, Case::OfReferral { referral: id })
        {
            declined_reason = summary.reason;
        }
        Some(Self { id, need: need::message(&referral.need), declined_reason })
    }
}
