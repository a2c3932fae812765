//! Compares catalogue rows with the cluster's data before they are sent, to find those that are
//! unchanged and those that an operator's decision overrides.

use super::catalogue::{Catalogue, Finding, Remark};
use super::remark::{Skip, Warning};
use client::limits::PAGE_SIZE_MAX;
use client::{ClientError, Session, call};
use ledger::model::{Alias, Clues, FacilityProfile};
use ledger::operations::PutFacility;
use std::collections::{BTreeMap, BTreeSet};
use wire::convert::catalogue::{facility_profile, service_profile};
use wire::v1::catalogue_service_client::CatalogueServiceClient;
use wire::v1::consistency::Want;
use wire::v1::{
    Consistency, ErrorReason, Facility, FacilityStatus, GetFacilityRequest, ListFacilitiesRequest,
    Service, ServiceStatus,
};

/// The cluster's facilities, indexed by every code that resolves to them.
#[derive(Clone, Debug, Default)]
pub struct Known {
    facilities: Vec<Facility>,
    codes: BTreeMap<String, usize>,
}

impl Known {
    /// Fetches all facilities from the cluster, including closed ones.
    ///
    /// # Errors
    /// Fails if a server rejects the call or none responds in time.
    pub async fn ask(session: &Session) -> Result<Self, ClientError> {
        let mut facilities = Vec::new();
        let mut request = ListFacilitiesRequest {
            page_size: PAGE_SIZE_MAX,
            show_closed: true,
            consistency: Some(Consistency { want: Some(Want::Linearizable(true)) }),
            ..ListFacilitiesRequest::default()
        };
        loop {
            let page =
                session.read(call!(CatalogueServiceClient::list_facilities, request)).await?;
            facilities.extend(page.facilities);
            if page.next_page_token.is_empty() {
                return Ok(Self::of(facilities));
            }
            request.page_token = page.next_page_token;
        }
    }

    fn of(facilities: Vec<Facility>) -> Self {
        let mut codes = BTreeMap::new();
        for (at, one) in facilities.iter().enumerate() {
            // A duplicate's codes belong to the facility that it was merged into.
            if one.status() != FacilityStatus::Merged {
                codes.insert(present(one).to_owned(), at);
                codes.extend(one.aliases.iter().map(|alias| (alias.clues.clone(), at)));
            }
        }
        Self { facilities, codes }
    }

    /// Returns the facility for the first of the row's codes that resolves.
    fn find(&self, row: &PutFacility) -> Option<&Facility> {
        let mut codes = [row.clues].into_iter().chain(row.aliases.iter().map(|alias| alias.clues));
        let at = codes.find_map(|code| self.codes.get(code.as_str()))?;
        self.facilities.get(*at)
    }
}

impl Catalogue {
    /// Compares the rows with the cluster's facilities. Removes rows that could have no effect, and
    /// adds diagnostics for them and for services that stay closed. Returns the line numbers of
    /// unchanged rows.
    pub fn hold_against(&mut self, known: &Known) -> BTreeSet<u64> {
        let (mut old, mut remarks) = (BTreeSet::new(), Vec::new());
        self.facilities.retain(|(line, row)| {
            let Some(facility) = known.find(row) else { return true };
            let mut say = |finding| {
                remarks.push(Remark { line: *line, clues: row.clues.to_string(), finding });
            };
            if let Some(skip) = skip(row, facility) {
                say(Finding::Skipped(skip));
                return false;
            }
            for service in services(row, facility).flatten() {
                if service.status() == ServiceStatus::Closed {
                    let name = service.name.clone();
                    say(Finding::Warned(Warning::ServiceClosed { name }));
                }
            }
            if says_nothing_new(row, facility) {
                old.insert(*line);
            }
            true
        });
        self.remarks.extend(remarks);
        self.remarks.sort_by_key(|remark| remark.line);
        old
    }
}

/// Returns the reason why a row cannot affect a facility, whatever its content.
fn skip(row: &PutFacility, known: &Facility) -> Option<Skip> {
    let present = present(known);
    let given_up = known.aliases.iter().any(|alias| alias.clues == row.clues.as_str())
        && row.aliases.iter().all(|alias| alias.clues.as_str() != present);
    match known.status() {
        FacilityStatus::Closed => Some(Skip::Closed),
        _ if given_up => Some(Skip::GivenUp { present: present.to_owned() }),
        _ => None,
    }
}

/// Returns the facility's existing service for each service of the row, or `None` if it is new.
fn services<'a>(
    row: &'a PutFacility,
    known: &'a Facility,
) -> impl Iterator<Item = Option<&'a Service>> {
    row.services.iter().map(move |service| {
        let end = format!("/services/{}", service.code);
        known.services.iter().find(|known| known.name.ends_with(&end))
    })
}

/// Returns whether the cluster already has the row's profile, aliases and services.
fn says_nothing_new(row: &PutFacility, known: &Facility) -> bool {
    let alias = |alias: &Alias| {
        let code = alias.clues.to_string();
        known.aliases.iter().any(|known| known.clues == code)
    };
    present(known) == row.clues.as_str()
        && facility_profile(known).is_ok_and(|known| known.updated(&row.profile) == known)
        && row.aliases.iter().all(alias)
        && row.services.iter().zip(services(row, known)).all(|(row, known)| {
            let known = known.and_then(|known| service_profile(known).ok());
            known.is_some_and(|known| known.updated(&row.profile) == known)
        })
}

/// Returns a facility's current code.
fn present(facility: &Facility) -> &str {
    facility.name.strip_prefix("facilities/").unwrap_or(&facility.name)
}

/// Fetches a facility's profile, or `None` if the code is unknown.
///
/// # Errors
/// Fails if a server rejects the call or none responds in time.
pub async fn known_profile(
    session: &Session,
    clues: Clues,
) -> Result<Option<FacilityProfile>, ClientError> {
    let name = format!("facilities/{clues}");
    // The read must include a facility that was just imported.
    let consistency = Some(Consistency { want: Some(Want::Linearizable(true)) });
    let request = GetFacilityRequest { name, consistency };
    let answer = session.read(call!(CatalogueServiceClient::get_facility, request)).await;
    match answer {
        Ok(answer) => Ok(answer.facility.and_then(|told| facility_profile(&told).ok())),
        Err(error) if error.reason() == Some(ErrorReason::UnknownFacility) => Ok(None),
        Err(error) => Err(error),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use synthetic::Nation;
    use wire::convert::catalogue::facility_record;

    fn told(row: &PutFacility) -> Facility {
        let record = facility_record(row);
        let service = |service: &wire::v1::ServiceRecord| Service {
            name: format!("facilities/{}/services/{}", row.clues, service.code),
            kind: service.kind,
            status: ServiceStatus::Open.into(),
            ..Default::default()
        };
        Facility {
            name: format!("facilities/{}", row.clues),
            institution: wire::names::institution_name(row.profile.institution),
            display_name: record.display_name,
            level: record.level,
            position: record.position,
            municipality: record.municipality,
            time_zone: record.time_zone,
            status: FacilityStatus::Open.into(),
            aliases: record.aliases,
            services: record.services.iter().map(service).collect(),
            ..Facility::default()
        }
    }

    /// Compares a row with these facilities. Returns the diagnostics, the number of rows left, and
    /// how many of them are unchanged.
    fn held(row: &PutFacility, known: &[Facility]) -> (Vec<Finding>, usize, usize) {
        let facilities = vec![(2, row.clone())];
        let mut catalogue = Catalogue { facilities, ..Catalogue::default() };
        let old = catalogue.hold_against(&Known::of(known.to_vec()));
        let findings = catalogue.remarks.into_iter().map(|remark| remark.finding).collect();
        (findings, catalogue.facilities.len(), old.len())
    }

    #[test]
    fn reimported_rows_are_detected_as_unchanged() {
        let nation = Nation { seed: 3, facilities: 100 };
        for establishment in nation.establishments() {
            let row = establishment.record;
            let mut known = told(&row);
            assert_eq!(facility_profile(&known).as_ref(), Ok(&row.profile));
            assert_eq!(held(&row, &[known.clone()]), (vec![], 1, 1));
            if known.services.pop().is_some() {
                assert_eq!(held(&row, &[known.clone()]), (vec![], 1, 0), "a service is new");
            }
            assert!(facility_profile(&Facility { position: None, ..known }).is_err());
        }
    }

    #[test]
    fn closed_and_merged_facilities_are_reported() {
        let nation = Nation { seed: 3, facilities: 100 };
        let mut rows = nation.establishments().map(|one| one.record);
        let row = rows.find(|row| !row.services.is_empty()).expect("a facility with a service");
        let other = rows.next().expect("a second facility");
        let mut known = told(&row);
        known.services[0].status = ServiceStatus::Closed.into();
        let name = known.services[0].name.clone();
        let warned = Finding::Warned(Warning::ServiceClosed { name });
        assert_eq!(held(&row, &[known.clone()]), (vec![warned], 1, 1));

        known.status = FacilityStatus::Closed.into();
        let skipped = Finding::Skipped(Skip::Closed);
        assert_eq!(held(&row, &[known]), (vec![skipped], 0, 0));

        // The facility was merged into another, which now has its code as an alias.
        let duplicate = Facility { status: FacilityStatus::Merged.into(), ..told(&row) };
        let mut survivor = told(&other);
        survivor.aliases = vec![wire::v1::Alias { clues: row.clues.to_string(), since_time: None }];
        let present = other.clues.to_string();
        let skipped = Finding::Skipped(Skip::GivenUp { present });
        let known = [survivor, duplicate];
        assert_eq!(held(&row, &known), (vec![skipped], 0, 0));
        // The catalogue declares it to be the current code.
        let since = ledger::model::Moment::ZERO;
        let again = PutFacility { aliases: vec![Alias { clues: other.clues, since }], ..row };
        assert_eq!(held(&again, &known), (vec![], 1, 0));
    }
}
