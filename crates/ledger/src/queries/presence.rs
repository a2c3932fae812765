//! Which facilities can reach the cluster. The answers use the view's own time, so a node that is
//! itself cut off does not report that every facility is.

use crate::View;
use crate::model::{Commitment, FacilityId, Moment, PresenceState, Status};

impl View {
    /// Iterates over the facilities that have reported their presence, in ID order.
    pub fn presences(&self) -> impl Iterator<Item = (FacilityId, &PresenceState)> {
        self.state().presence.iter_from(0).map(|(id, presence)| (FacilityId(id as u32), presence))
    }

    /// Whether a facility reports its presence through an agent, even if that is silent now.
    #[must_use]
    pub fn has_agent(&self, facility: FacilityId) -> bool {
        self.state().presence.get(facility.0.into()).is_some_and(|it| it.agent_heard.is_some())
    }

    /// Returns the time of a facility's last signal before an outage, if it is offline.
    #[must_use]
    pub fn offline_since(&self, facility: FacilityId) -> Option<Moment> {
        self.state().presence.get(facility.0.into())?.offline_since(self.moment())
    }

    /// Whether a hold or booking was made while its facility was silent, and it still is.
    #[must_use]
    pub fn is_unreceived(&self, commitment: &Commitment, facility: FacilityId) -> bool {
        let presence = self.state().presence.get(facility.0.into());
        matches!(commitment.status, Status::Held | Status::Booked)
            && presence.is_some_and(|it| it.has_missed(commitment.granted, self.moment()))
    }
}
