//! Set the patient summary of a referral, hold or booking.

use crate::events::EventKind;
use crate::events::details::DetailsEvent;
use crate::model::{
    AgeGroup, Case, CaseSummary, Encrypted, FacilityId, InitialSummary, ReasonStub, Sealed,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::collections::BTreeSet;
use alloc::sync::Arc;

/// Replaces or removes the patient summary of a case (a referral, hold or booking). The summary is
/// destroyed when the ledger evicts the ended case.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutSummary {
    /// The referral, hold or booking that is summarised.
    pub case: Case,
    /// The summary; `None` removes it.
    pub value: Option<Encrypted>,
    /// The age group that the summary's age requires, which the case's bed must suit.
    #[added(AgeCorrections)]
    pub age: Option<AgeGroup>,
    /// The summary with the whole of a long reason, of which `value` has only the start.
    #[added(LongReasons)]
    pub whole: Option<Sealed>,
}

impl PutSummary {
    /// Rejections, in order: [`Rejection::DetailsDisabled`]; [`Rejection::UnknownCommitment`],
    /// [`Rejection::UnknownReferral`] or [`Rejection::Forgotten`]; [`Rejection::UnknownPerson`],
    /// [`Rejection::PersonErased`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let done = self.store(context, None)?;
        if let Some(age) = self.age {
            context.correct_age_of_case(self.case, age);
        }
        Ok(done)
    }

    fn store(
        &self,
        context: &mut ApplyContext<'_>,
        request: Option<u128>,
    ) -> Result<Done, Rejection> {
        context.state.details_retention()?;
        let case = self.case;
        let patient = context.state.patient_of_case(self.case)?;
        let person =
            patient.map(|id| context.state.people.person(id)).transpose()?.map(|(id, _)| id);

        let whole = self.whole.as_ref().filter(|_| self.value.is_some());
        let stub = whole.map(|value| ReasonStub::new(context.moment, value));
        let summary = self.value.clone().map(|value| CaseSummary {
            person,
            written_for: case,
            value,
            request,
            whole: stub,
        });
        context.state.details.put_summary(case, summary);
        if let Some((stub, value)) = stub.zip(whole) {
            context.state.details.values.put_reason(stub, value.clone());
        }

        let event = EventKind::Details(DetailsEvent::SummaryChanged { case });
        let facilities = self.receiving_facilities(context);
        if facilities.is_empty() {
            context.emit(None, event.clone());
        }
        for facility in facilities {
            context.emit(Some(facility), event.clone());
        }
        Ok(Done::Empty)
    }

    /// Returns the facilities that may receive the patient: the one where the case holds or has
    /// booked a place, and those with an open offer for the case.
    fn receiving_facilities(&self, context: &ApplyContext<'_>) -> BTreeSet<FacilityId> {
        let (commitment, referral) = match self.case {
            Case::OfCommitment { commitment } => (Some(commitment), None),
            Case::OfReferral { referral } => {
                let record = context.state.referrals.find(referral).ok();
                (record.and_then(|record| record.commitment), record)
            }
        };
        let offers = referral.into_iter().flat_map(|record| record.open_offers());
        let offered = offers.filter_map(|offer| context.facility_of_service(offer.service));
        offered.chain(commitment.and_then(|id| context.facility_of(id))).collect()
    }
}

impl ApplyContext<'_> {
    /// Stores the summary of the case that this command has created. If the policy no longer allows
    /// summaries, the patient keeps the place without one.
    #[inline]
    pub(crate) fn put_initial_summary(
        &mut self,
        case: Case,
        summary: &Option<Arc<InitialSummary>>,
    ) {
        if let Some(summary) = &summary {
            let put = PutSummary {
                case,
                value: Some(summary.value.clone()),
                age: None,
                whole: summary.whole.clone(),
            };
            put.store(self, Some(summary.request)).ok();
        }
    }
}
