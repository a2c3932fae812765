//! Set a service's admission rules.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::BEDS_PER_SERVICE_MAX;
use crate::model::{ExpectedRevision, Intake, ServiceId};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Sets a service's admission rules: a sex restriction, the number of beds reserved for its
/// institution's own affiliates, whether it accepts offers automatically, and whether it requires
/// a doctor's order.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetIntake {
    /// The service.
    pub service: ServiceId,
    /// The new rules. An absent `order_required` keeps its current value.
    pub intake: Intake,
    /// The revision that the edit is based on.
    #[added(ExpectedRevisions)]
    pub expected: Option<ExpectedRevision>,
}

impl SetIntake {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownService`],
    /// [`Rejection::FacilityClosed`], [`Rejection::ServiceClosed`], [`Rejection::WrongKind`] for
    /// reserving beds in a service without any or requiring an order for a ward,
    /// [`Rejection::OutOfBounds`], [`Rejection::EditConflict`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = context.state.require_open_service(self.service)?;
        let facility = service.facility;
        let before = service.intake;
        if self.intake.reserved > 0 && service.ward.is_none() {
            return Err(Rejection::WrongKind);
        }
        if self.intake.requires_order() && service.ward.is_some() {
            return Err(Rejection::WrongKind);
        }
        if u32::from(self.intake.reserved) > BEDS_PER_SERVICE_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }
        context.check_unchanged(self.expected, service.intake_changed)?;

        let service = self.service;
        let order_required = self.intake.order_required.or(before.order_required);
        let intake = Intake { order_required, ..self.intake };
        if before != intake {
            let changed = context.change_revision();
            context.state.services.update(u64::from(service.0), |service| {
                service.intake = intake;
                service.intake_changed = changed;
            });
            context.state.catalogue_revision = context.revision;
            context.emit(Some(facility), EventKind::IntakeSet { service, intake });
            context.on_facility_changed(facility);
        }
        Ok(Done::Empty)
    }
}
