//! A spatial index of the catalogue's services.

use crate::geo::ground::{Ground, Standing};
use crate::geo::sphere::{self, Point};
use crate::geo::way::MeasuredWays;
use ledger::View;
use ledger::model::{
    Facility, FacilityId, FacilityStatus, InstitutionCode, Level, Need, Position, Revision,
    Service, ServiceClass, ServiceId, ServiceKind, ServiceStatus,
};
use std::collections::BTreeMap;
use std::sync::Arc;

/// An index of open services by class and position. It depends only on the catalogue, which rarely
/// changes; availability is read from the view.
#[derive(Debug, Default)]
pub struct Atlas {
    revision: Revision,
    classes: BTreeMap<ServiceClass, Ground<Spot>>,
    /// Every open service, by ID.
    spots: Vec<Option<Spot>>,
    /// The number of services that were closed when the index was built, by class.
    closed: BTreeMap<ServiceClass, u32>,
    measured: Arc<MeasuredWays>,
    /// The positions of facilities, to find the municipality where a journey begins; empty without
    /// measured travel times.
    towns: Ground<Town>,
}

/// A facility's position and municipality.
#[derive(Clone, Copy, Debug)]
struct Town {
    at: Point,
    municipality: u16,
}

impl Standing for Town {
    fn at(&self) -> &Point {
        &self.at
    }
}

/// An indexed service.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Spot {
    at: Point,
    pub service: ServiceId,
    pub facility: FacilityId,
    pub kind: ServiceKind,
    pub institution: InstitutionCode,
    pub level: Level,
    pub municipality: u16,
}

impl Spot {
    fn new(id: ServiceId, service: &Service, facility: &Facility) -> Self {
        Self {
            at: sphere::point(facility.profile.position),
            service: id,
            facility: service.facility,
            kind: service.profile.kind,
            institution: facility.profile.institution,
            level: facility.profile.level,
            municipality: facility.profile.municipality,
        }
    }

    /// Returns the distance from `point` in metres.
    pub fn metres_from(&self, point: &Point) -> u32 {
        sphere::metres(sphere::chord_squared(&self.at, point))
    }
}

impl Standing for Spot {
    fn at(&self) -> &Point {
        &self.at
    }
}

impl Atlas {
    /// Builds the index from a view's catalogue.
    #[must_use]
    pub fn draw(view: &View) -> Self {
        let mut classes: BTreeMap<ServiceClass, Vec<Spot>> = BTreeMap::new();
        let mut closed: BTreeMap<ServiceClass, u32> = BTreeMap::new();
        let mut spots = Vec::new();
        for (id, service) in view.services_from(ServiceId(0)) {
            let class = service.profile.kind.class();
            let facility = view.facility(service.facility);
            let open = facility.filter(|facility| {
                facility.status == FacilityStatus::Open && service.status == ServiceStatus::Open
            });
            let spot = open.map(|facility| Spot::new(id, service, facility));
            match spot {
                Some(spot) => classes.entry(class).or_default().push(spot),
                None => *closed.entry(class).or_default() += 1,
            }
            spots.resize(id.0 as usize, None);
            spots.push(spot);
        }
        let classes = classes.into_iter().map(|(class, spots)| (class, Ground::from(spots)));
        Self {
            revision: view.catalogue_revision(),
            classes: classes.collect(),
            spots,
            closed,
            measured: Arc::default(),
            towns: Ground::default(),
        }
    }

    /// Adds measured travel times to the index.
    #[must_use]
    pub fn with_measured(self, measured: Arc<MeasuredWays>) -> Self {
        if measured.is_empty() {
            return self;
        }
        let standing = self.spots.iter().flatten();
        let towns: BTreeMap<FacilityId, Town> = standing
            .map(|spot| (spot.facility, Town { at: spot.at, municipality: spot.municipality }))
            .collect();
        Self { measured, towns: Ground::from(Vec::from_iter(towns.into_values())), ..self }
    }

    /// The catalogue revision that it was built from. Rebuild the index when the view's differs.
    #[must_use]
    pub const fn revision(&self) -> Revision {
        self.revision
    }

    /// Visits the services of a class, nearest first: see [`Ground::nearest`].
    pub(crate) fn nearest<'a, F: Copy>(
        &'a self,
        class: ServiceClass,
        near: Position,
        look: impl FnMut(&'a Spot, f64) -> Option<F>,
    ) -> impl Iterator<Item = (f64, Option<F>)> {
        let spots = self.classes.get(&class).map(|spots| spots.nearest(sphere::point(near), look));
        spots.into_iter().flatten()
    }

    /// Returns the nearest facility with a service of this class, regardless of availability.
    #[must_use]
    pub fn nearest_facility(&self, class: ServiceClass, near: Position) -> Option<FacilityId> {
        let mut nearest = self.nearest(class, near, |spot, _| Some(spot.facility));
        nearest.find_map(|(_, facility)| facility)
    }

    /// Returns an indexed service, or `None` if it was closed or added later.
    pub(crate) fn spot(&self, id: ServiceId) -> Option<&Spot> {
        self.spots.get(id.0 as usize)?.as_ref()
    }

    /// Whether any open service is of the kind that a need requires, regardless of availability.
    pub(crate) fn has(&self, need: &Need) -> bool {
        self.open(need.kind.class()) > 0
            && self.spots.iter().flatten().any(|spot| need.suits_kind(spot.kind))
    }

    /// Returns the number of open services of a class.
    pub(crate) fn open(&self, class: ServiceClass) -> usize {
        self.classes.get(&class).map_or(0, Ground::len)
    }

    /// Returns the number of closed services of a class.
    pub(crate) fn closed(&self, class: ServiceClass) -> u32 {
        self.closed.get(&class).copied().unwrap_or_default()
    }

    /// Returns the measured travel times and the origin municipality, which is that of the nearest
    /// facility.
    pub(crate) fn ways_from(&self, near: Option<Position>) -> Option<(&MeasuredWays, u16)> {
        let mut towns = self.towns.nearest(sphere::point(near?), |town, _| Some(town.municipality));
        Some((&self.measured, towns.find_map(|(_, municipality)| municipality)?))
    }
}
