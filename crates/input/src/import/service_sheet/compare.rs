//! Decides what each row of a service sheet means for an existing facility.

use api::names::NameField;
use api::v1::service_kind::Kind;
use api::v1::{
    BedType, Capacity, Facility, RegistrationStatus, Service, ServiceKind, ServiceRecord,
    ServiceStatus,
};
use i18n::{Texts, t};
use ledger::limits::SERVICES_PER_FACILITY_MAX;
use std::collections::BTreeMap;

/// Confirmed numbers of beds, by the ward's resource name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConfirmedBeds(pub BTreeMap<String, u32>);

impl ConfirmedBeds {
    /// Returns the confirmed numbers among these wards.
    #[must_use]
    pub fn of(wards: &[Capacity]) -> Self {
        let confirmed =
            wards.iter().filter(|it| it.registration() == RegistrationStatus::Confirmed);
        Self(confirmed.map(|ward| (ward.name.clone(), ward.registered)).collect())
    }
}

/// What an import does with a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It adds the service.
    New {
        /// The code of an open service of the same kind that has no row, and may be the same one.
        similar: Option<String>,
    },
    /// It sets the ward's number of beds.
    Beds {
        /// The confirmed number that it replaces, if there is one.
        confirmed: Option<u32>,
    },
    /// The service already matches the row.
    Unchanged,
    /// It skips the row, because the service is closed.
    Closed,
    /// The row prevents the import, for this reason.
    Conflict(Texts<String>),
}

/// Returns the verdict on each row, in order.
#[must_use]
pub fn compare(rows: &[ServiceRecord], facility: &Facility, beds: &ConfirmedBeds) -> Vec<Verdict> {
    let omitted = omitted_services(rows, facility);
    let mut total = facility.services.len();

    let judge = |row: &ServiceRecord| {
        let Some(stored) = stored_service(row, facility) else {
            total += 1;
            if total > SERVICES_PER_FACILITY_MAX {
                return Verdict::Conflict(too_many_services());
            }
            let similar = omitted.iter().find(|it| stated_kind(it.kind) == stated_kind(row.kind));
            return Verdict::New { similar: similar.map(|it| it.name.code().to_owned()) };
        };

        let confirmed = beds.0.get(&stored.name).copied();
        if stored.status() != ServiceStatus::Open {
            Verdict::Closed
        } else if stated_kind(stored.kind) != stated_kind(row.kind) {
            Verdict::Conflict(t!("setup-sheet-kind-fixed", code = row.code))
        } else if row.beds.is_some() && row.beds != confirmed {
            Verdict::Beds { confirmed }
        } else {
            Verdict::Unchanged
        }
    };
    rows.iter().map(judge).collect()
}

pub(super) fn stored_service<'a>(
    row: &ServiceRecord,
    facility: &'a Facility,
) -> Option<&'a Service> {
    facility.services.iter().find(|service| service.name.code() == row.code)
}

/// Returns the facility's open services that have no row.
pub(super) fn omitted_services<'a>(
    rows: &[ServiceRecord],
    facility: &'a Facility,
) -> Vec<&'a Service> {
    let has_row = |service: &Service| rows.iter().any(|row| service.name.code() == row.code);
    let open = facility.services.iter().filter(|service| service.status() == ServiceStatus::Open);
    open.filter(|service| !has_row(service)).collect()
}

pub(super) fn too_many_services() -> Texts<String> {
    t!("setup-sheet-too-many-services", most = SERVICES_PER_FACILITY_MAX)
}

/// Returns a kind without `censable`, for which the sheet has no column.
fn stated_kind(kind: Option<ServiceKind>) -> Option<Kind> {
    Some(match kind?.kind? {
        Kind::Bed(bed) => Kind::Bed(BedType { censable: false, ..bed }),
        other => other,
    })
}
