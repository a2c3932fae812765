//! Register or update a facility.

use super::import_steps::{ImportedRecord, undo_steps};
use crate::collections::derived::Derived;
use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{
    ALIASES_PER_FACILITY_MAX, BEDS_PER_SERVICE_MAX, FACILITIES_MAX, SERVICES_PER_FACILITY_MAX,
};
use crate::model::{
    Alias, ChangeKind, Clues, Facility, FacilityId, FacilityProfile, FacilityStatus,
    InstitutionCode, Intake, Level, Moment, Position, Registered, Service, ServiceCode, ServiceId,
    ServiceKind, ServiceProfile, ServiceStatus, Text, Unreliability, Ward,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// Registers a facility or, if `clues` or one of the `aliases` is already known, updates that
/// facility. If its current code is given as an alias, the facility takes the new code and keeps
/// the old one as an alias. Services that are not listed are unchanged, and closed ones stay
/// closed. Fields that were changed with `EditFacility` keep their values.
///
/// Imported catalogues keep listing a facility's former codes with outdated data. So if `clues` is
/// a former code, the command changes nothing, unless it reinstates that code by listing the
/// facility's current code as an alias.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutFacility {
    /// The facility's current code.
    pub clues: Clues,
    /// Its other codes, each with the date on which it became an alias.
    pub aliases: Vec<Alias>,
    /// Its catalogue data.
    pub profile: FacilityProfile,
    /// The services to register or update.
    pub services: Vec<PutService>,
}

/// One service to register or update.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutService {
    /// Its code within the facility.
    pub code: ServiceCode,
    /// Its catalogue data. The kind cannot change later.
    pub profile: ServiceProfile,
    /// The service's number of beds, if the imported data gives one.
    pub beds: Option<u32>,
    /// Whether `beds` is confirmed by an operator. Otherwise the number is only proposed, and no
    /// beds can be booked until it is confirmed.
    pub confirmed: bool,
}

impl PutFacility {
    /// Creates a sample hospital with this code and these services, for examples, tests and
    /// benchmarks.
    ///
    /// # Panics
    /// If `clues` is not a valid CLUES.
    #[must_use]
    pub fn example(clues: &str, services: Vec<PutService>) -> Self {
        let clues = Clues::parse(clues).expect("the code must be a valid CLUES");
        let text = "the text is within its length limit";
        let profile = FacilityProfile {
            institution: InstitutionCode::parse(clues.institution())
                .expect("a CLUES contains a valid institution code"),
            name: Text::new("Hospital General").expect(text),
            level: Level::Second,
            position: Position { latitude_e6: 17_000_000, longitude_e6: -96_000_000 },
            municipality: 20_067,
            zone: Text::new("America/Mexico_City").expect(text),
            telephone: None,
            address: None,
            capabilities: None,
        };
        Self { clues, aliases: Vec::new(), profile, services }
    }

    /// Rejections, in order: [`Rejection::OutOfBounds`], [`Rejection::UnknownInstitution`],
    /// [`Rejection::CodesDisagree`], [`Rejection::FacilityClosed`], [`Rejection::KindFixed`],
    /// [`Rejection::CatalogueFull`]. If `clues` is a retired code, the facility's ID is returned
    /// without any change, before the last two checks.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        self.check_limits()?;
        if !context.state.institutions.contains_key(&self.profile.institution) {
            return Err(Rejection::UnknownInstitution);
        }
        let existing = self.find_existing(context.state)?;
        let facility = match existing {
            Some(id) => {
                let facility = context.state.require_open_facility(id)?;
                if self.is_retired_code(facility) {
                    return Ok(Done::Facility(id));
                }
                facility.clone()
            }
            None => self.initial_record(),
        };
        self.check_services(context.state, &facility)?;
        if existing.is_none() && context.state.facilities.len() >= FACILITIES_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Facilities });
        }
        let renamed = self.updated_record(&facility, context.moment);
        if renamed.aliases.len() > ALIASES_PER_FACILITY_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Aliases });
        }

        let id = existing.unwrap_or_else(|| next_facility_id(context.state));
        let before = existing.map(|_| ImportedRecord::read(context.state, facility, self));
        self.write(context, id, existing.is_none(), renamed);
        let steps = undo_steps(context.state, id, before, self);
        context.record_change(ChangeKind::CatalogueImported, steps);
        Ok(Done::Facility(id))
    }

    fn check_limits(&self) -> Result<(), Rejection> {
        let bound = if !self.profile.position.is_valid() {
            Limit::Position
        } else if !(1_001..=32_999).contains(&self.profile.municipality) {
            Limit::Municipality
        } else if self.aliases.len() > ALIASES_PER_FACILITY_MAX {
            Limit::Aliases
        } else if self.services.len() > SERVICES_PER_FACILITY_MAX {
            Limit::Services
        } else if self.services.iter().any(|s| !s.has_valid_beds()) {
            Limit::Beds
        } else {
            return Ok(());
        };
        Err(Rejection::OutOfBounds { bound })
    }

    /// Returns the existing facility that has `clues` or one of the `aliases`, if any. Rejects if
    /// these codes belong to different facilities.
    fn find_existing(&self, state: &State) -> Result<Option<FacilityId>, Rejection> {
        let mut found: Option<(Clues, FacilityId)> = None;
        let codes = [self.clues].into_iter().chain(self.aliases.iter().map(|a| a.clues));
        for clues in codes {
            let Some(id) = state.directory.get(&clues).copied() else { continue };
            match found {
                Some((one, other)) if other != id => {
                    return Err(Rejection::CodesDisagree { one, other: clues });
                }
                _ => found = Some((clues, id)),
            }
        }
        Ok(found.map(|(_, id)| id))
    }

    /// Whether `self.clues` is a former code of the facility, and the command does not make it
    /// current again by listing the facility's current code as an alias.
    fn is_retired_code(&self, facility: &Facility) -> bool {
        facility.aliases.iter().any(|alias| alias.clues == self.clues)
            && self.aliases.iter().all(|alias| alias.clues != facility.clues)
    }

    fn initial_record(&self) -> Facility {
        Facility {
            clues: self.clues,
            profile: self.profile.clone(),
            status: FacilityStatus::Open,
            aliases: Vec::new(),
            services: Vec::new(),
            envelope_keys: None,
            suspensions: None,
            emergency_rate: None,
            on_call: None,
            regulation: None,
            edited: None,
        }
    }

    fn check_services(&self, state: &State, facility: &Facility) -> Result<(), Rejection> {
        // Remember the kind of each new service code, so that a code listed twice in one command
        // counts as one service.
        let mut new: BTreeMap<&ServiceCode, ServiceKind> = BTreeMap::new();
        for put in &self.services {
            let existing =
                facility.service(&put.code).and_then(|id| state.services.get(u64::from(id.0)));
            let requested = put.profile.kind;
            let kind = existing.map(|service| service.profile.kind);
            if kind.unwrap_or_else(|| *new.entry(&put.code).or_insert(requested)) != requested {
                return Err(Rejection::KindFixed);
            }
        }
        if facility.services.len() + new.len() > SERVICES_PER_FACILITY_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Services });
        }
        Ok(())
    }

    /// Returns the updated record. If the code changes, the old one becomes an alias.
    fn updated_record(&self, facility: &Facility, now: Moment) -> Facility {
        let mut renamed = facility.clone();
        renamed.profile = facility.imported_profile(self.profile.clone());
        if renamed.clues != self.clues {
            renamed.aliases.retain(|alias| alias.clues != self.clues);
            renamed.aliases.push(Alias { clues: facility.clues, since: now });
            renamed.clues = self.clues;
        }
        for alias in &self.aliases {
            let existing =
                renamed.aliases.iter_mut().find(|existing| existing.clues == alias.clues);
            match existing {
                Some(existing) => existing.since = earlier_alias_date(existing.since, alias.since),
                None if alias.clues == renamed.clues => {}
                None => renamed.aliases.push(*alias),
            }
        }
        renamed
    }

    fn write(&self, context: &mut ApplyContext<'_>, id: FacilityId, new: bool, record: Facility) {
        for clues in record.aliases.iter().map(|alias| alias.clues).chain([record.clues]) {
            context.state.directory.insert(clues, id);
        }
        let services: Vec<_> = record.services.iter().map(|(_, service)| *service).collect();
        if new {
            context.state.facilities.insert(u64::from(id.0), record);
        } else {
            context.state.facilities.update(u64::from(id.0), |existing| *existing = record);
        }
        context.state.catalogue_revision = context.revision;
        context.emit(Some(id), EventKind::FacilityPut { clues: self.clues });
        for put in &self.services {
            put.write(context, id);
        }
        // The facility may have moved.
        services.into_iter().for_each(|service| context.state.list_service(service));
        context.on_facility_changed(id);
    }
}

impl PutService {
    /// Creates a service without a number of beds.
    ///
    /// # Panics
    /// If `code` is invalid. It is meant for hard-coded values.
    #[must_use]
    pub fn new(code: &str, kind: ServiceKind) -> Self {
        let code = ServiceCode::parse(code)
            .expect("the service code must be lower-case letters, digits and hyphens");
        Self { code, profile: ServiceProfile::new(kind), beds: None, confirmed: false }
    }

    /// Sets a confirmed number of beds.
    #[must_use]
    pub fn with_beds(self, beds: u32) -> Self {
        Self { beds: Some(beds), confirmed: true, ..self }
    }

    pub(super) fn has_valid_beds(&self) -> bool {
        match (self.profile.kind.is_bed(), self.beds) {
            (true, beds) => beds.is_none_or(|n| n > 0 && n <= BEDS_PER_SERVICE_MAX),
            (false, beds) => beds.is_none(),
        }
    }

    pub(super) fn write(&self, context: &mut ApplyContext<'_>, facility: FacilityId) {
        let existing =
            context.state.facilities.get(u64::from(facility.0)).and_then(|f| f.service(&self.code));
        let id = existing.unwrap_or_else(|| self.insert(context.state, facility));
        let confirmed = self.confirmed;
        let proposed = context.state.services.update(u64::from(id.0), |service| {
            service.profile = service.profile.with_update(&self.profile);
            let ward = service.ward.as_mut()?;
            let beds = self.beds?;
            // An import never overrides a number that an operator confirmed.
            match (ward.registered, confirmed) {
                (Registered::Confirmed(_), _) => None,
                (_, true) => {
                    ward.confirm_capacity(beds);
                    Some(beds)
                }
                (previous, false) => {
                    ward.registered = Registered::Proposed(beds);
                    (previous != ward.registered).then_some(beds)
                }
            }
        });
        context.state.refresh_availability(id);
        if let Some(beds) = proposed.flatten() {
            let kind = if confirmed {
                EventKind::CapacityConfirmed { service: id, beds }
            } else {
                EventKind::CapacityProposed { service: id, beds }
            };
            context.emit(Some(facility), kind);
        }
    }

    pub(super) fn insert(&self, state: &mut State, facility: FacilityId) -> ServiceId {
        let number = state.services.len();
        let id = ServiceId(u32::try_from(number).unwrap_or(u32::MAX));
        state.services.insert(
            number,
            Service {
                facility,
                code: self.code.clone(),
                profile: self.profile.clone(),
                status: ServiceStatus::Open,
                intake: Intake::default(),
                unreliability: Unreliability::default(),
                intake_changed: None,
                ward: self.profile.kind.is_bed().then(Ward::default),
                timetable: Default::default(),
                waiting: Default::default(),
                attendance: Default::default(),
                agendas: Derived::default(),
            },
        );
        state.facilities.update(u64::from(facility.0), |facility| {
            let at = facility.services.partition_point(|(code, _)| code < &self.code);
            facility.services.insert(at, (self.code.clone(), id));
        });
        id
    }
}

/// Returns the earlier of two dates on which a code became an alias, ignoring [`Moment::ZERO`]
/// (unspecified). Each monthly import gives its own date, which must not replace the earlier date
/// already stored.
fn earlier_alias_date(one: Moment, other: Moment) -> Moment {
    if one.min(other) == Moment::ZERO { one.max(other) } else { one.min(other) }
}

fn next_facility_id(state: &State) -> FacilityId {
    FacilityId(u32::try_from(state.facilities.len()).unwrap_or(u32::MAX))
}
