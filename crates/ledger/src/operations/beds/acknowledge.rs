//! Acknowledge that an ended commitment's bed is free again.

use crate::events::Happening;
use crate::model::ServiceId;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Frees the bed of a commitment that the ward's last report counted as taken and that has ended
/// since. A newer report makes the acknowledgement unnecessary.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Acknowledge {
    /// The bed service.
    pub service: ServiceId,
    /// The cluster incarnation in which the commitment was granted.
    pub incarnation: u64,
    /// The commitment's number in the ward.
    pub number: u64,
}

impl Acknowledge {
    /// Rejections, in order: [`Refusal::UnknownService`], [`Refusal::WrongKind`],
    /// [`Refusal::OtherIncarnation`], [`Refusal::NothingToReturn`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let service = u64::from(self.service.0);
        let known = step.state.services.get(service).ok_or(Refusal::UnknownService)?;
        let (facility, Some(ward)) = (known.facility, &known.ward) else {
            return Err(Refusal::WrongKind);
        };
        if self.incarnation != step.state.incarnation {
            return Err(Refusal::OtherIncarnation { incarnation: step.state.incarnation });
        }
        // A bed is returned only once, and only against the report that counted it as taken. A
        // newer report clears `awaiting_return`.
        let Some(sequence) = ward.statement.as_ref().map(|statement| statement.sequence) else {
            return Err(Refusal::NothingToReturn);
        };
        if !ward.awaiting_return.contains(&self.number) {
            return Err(Refusal::NothingToReturn);
        }

        let changed = step.state.services.update(service, |service| {
            let Some(ward) = &mut service.ward else {
                unreachable!("the service was checked to have a ward")
            };
            ward.awaiting_return.remove(&self.number);
            ward.returned += 1;
            (ward.available(), ward.overcommitted())
        });
        step.state.note_vacancy(self.service);
        let (available, overcommitted) = changed.unwrap_or_default();
        let (service, number) = (self.service, self.number);
        step.happened(Some(facility), Happening::Returned { service, number });
        let changed = Happening::BedsChanged { service, available, overcommitted, sequence };
        step.happened(Some(facility), changed);
        Ok(Done::Plain)
    }
}
