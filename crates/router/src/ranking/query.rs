//! A search: what is needed, and for whom.

use ledger::model::{
    Booker, FacilityId, InstitutionCode, Level, Moment, Need, NeedKind, Service, ServiceId,
    ServiceKind, Turn,
};
use ledger::{Seeker, View};
use std::fmt::Debug;
use std::sync::Arc;

/// When slots suit somebody, by the clocks of the place where they are.
pub trait Suits: Debug + Send + Sync {
    /// The stretches of a window in which slots of a zone may begin: a day each, in order.
    fn stretches(&self, zone: &str, earliest: Moment, latest: Moment) -> Arc<[(Moment, Moment)]>;
}

/// A search: what is needed, and for whom.
#[derive(Clone, Debug)]
pub struct Query {
    /// What is needed.
    pub need: Need,
    /// For whom, as far as the legal basis depends on it.
    pub seeker: Seeker,
    /// Whether this only shows availability. Such a search needs no person, even if the policy
    /// requires one for a booking.
    pub browsing: bool,
    /// Who would book: slots of other quotas are left out.
    pub booker: Booker,
    /// Whose turn it is, if a place is taken at once: one to which somebody was invited who goes
    /// before is full.
    pub turn: Option<Turn>,
    /// When slots suit; at any time without it.
    pub suits: Option<Arc<dyn Suits>>,
    /// Further visits that are wanted at the same facility, within the same stretch that suits.
    pub also: Vec<ServiceKind>,
    /// Maximum distance in a straight line, in metres; 0 for any.
    pub radius_metres: u32,
    /// Maximum travel time, in seconds; 0 for any.
    pub way_seconds: u32,
    /// Only facilities of these institutions; empty for all.
    pub institutions: Vec<InstitutionCode>,
    /// Where the person is already known.
    pub known_at: Option<FacilityId>,
    /// Services that have refused already, in order.
    pub passed: Vec<ServiceId>,
    /// Institutions for which the person already refused consent: they are not asked again.
    pub declined: Vec<InstitutionCode>,
    /// Whether full wards are included, as far as the policy allows.
    pub full: bool,
    /// Whether to count the reasons for services that the search skipped.
    pub survey: bool,
    /// Whether to count each candidate's free slots; else it has 1.
    pub counts: bool,
    /// How many candidates are wanted; at most [`CANDIDATES_MAX`](crate::limits::CANDIDATES_MAX)
    /// are given.
    pub limit: usize,
}

impl Query {
    /// This need, anywhere and for no particular person.
    #[must_use]
    pub fn of(need: Need, limit: usize) -> Self {
        Self {
            need,
            seeker: Seeker::default(),
            browsing: false,
            booker: Booker::default(),
            turn: None,
            suits: None,
            also: Vec::new(),
            radius_metres: 0,
            way_seconds: 0,
            institutions: Vec::new(),
            known_at: None,
            passed: Vec::new(),
            declined: Vec::new(),
            full: false,
            survey: true,
            counts: true,
            limit,
        }
    }
}

impl Query {
    /// Whether there is a maximum distance.
    pub(crate) const fn is_bounded(&self) -> bool {
        self.radius_metres > 0 || self.way_seconds > 0
    }

    /// The stretches between two moments in which a service's slots may begin, in order.
    pub(crate) fn stretches(
        &self,
        view: &View,
        service: &Service,
        [earliest, latest]: [Moment; 2],
    ) -> Arc<[(Moment, Moment)]> {
        let Some(suits) = &self.suits else { return Arc::new([(earliest, latest)]) };
        let facility = view.facility(service.facility);
        facility.map_or_else(Arc::default, |found| {
            suits.stretches(&found.profile.zone, earliest, latest)
        })
    }

    /// Whether it is for a teleconsultation.
    pub(crate) const fn is_remote(&self) -> bool {
        matches!(self.need.kind, NeedKind::Slot { remote: true, .. })
    }
}

/// Whether a facility's level of care is sufficient.
pub(crate) const fn level_fits(need: &Need, level: Level) -> bool {
    level as u8 >= need.level as u8
}
