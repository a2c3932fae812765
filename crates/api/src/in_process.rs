//! Calls from a front end to the services of its own process, and short names for their clients.

pub use crate::v1::access_service_client::AccessServiceClient as Access;
pub use crate::v1::account_service_client::AccountServiceClient as Accounts;
pub use crate::v1::audit_service_client::AuditServiceClient as Audit;
pub use crate::v1::backup_service_client::BackupServiceClient as Backups;
pub use crate::v1::booking_service_client::BookingServiceClient as Bookings;
pub use crate::v1::capacity_service_client::CapacityServiceClient as Capacities;
pub use crate::v1::catalogue_service_client::CatalogueServiceClient as Catalogue;
pub use crate::v1::change_service_client::ChangeServiceClient as Changes;
pub use crate::v1::clinic_service_client::ClinicServiceClient as Clinics;
pub use crate::v1::cluster_service_client::ClusterServiceClient as Cluster;
pub use crate::v1::consent_service_client::ConsentServiceClient as Consents;
pub use crate::v1::details_service_client::DetailsServiceClient as Details;
pub use crate::v1::document_service_client::DocumentServiceClient as Documents;
pub use crate::v1::duplicate_service_client::DuplicateServiceClient as Duplicates;
pub use crate::v1::health_service_client::HealthServiceClient as Health;
pub use crate::v1::incident_service_client::IncidentServiceClient as Incidents;
pub use crate::v1::medicine_service_client::MedicineServiceClient as Medicines;
pub use crate::v1::message_service_client::MessageServiceClient as Messages;
pub use crate::v1::occupancy_service_client::OccupancyServiceClient as Occupancy;
pub use crate::v1::offline_service_client::OfflineServiceClient as Offline;
pub use crate::v1::people_service_client::PeopleServiceClient as People;
pub use crate::v1::policy_service_client::PolicyServiceClient as Policies;
pub use crate::v1::referral_service_client::ReferralServiceClient as Referrals;
pub use crate::v1::regulation_service_client::RegulationServiceClient as Regulation;
pub use crate::v1::report_service_client::ReportServiceClient as Reports;
pub use crate::v1::staff_service_client::StaffServiceClient as Staff;
pub use crate::v1::study_service_client::StudyServiceClient as Studies;
pub use crate::v1::transfer_service_client::TransferServiceClient as Transfers;

/// Calls an RPC through a [`Caller`](crate::Caller), and awaits its response. Omitted request
/// fields get their defaults.
#[macro_export]
macro_rules! rpc {
    ($caller:expr, $service:ident.$method:ident($($request:tt)*)) => {{
        let call = <$crate::in_process::$service<$crate::Unsent>>::$method(
            &$crate::message!($($request)*),
        );
        call.send($caller).await
    }};
}

/// Returns a [`Pager`](crate::Pager) for a list RPC, which is written as for [`rpc!`].
#[macro_export]
macro_rules! rpc_pages {
    ($service:ident.$method:ident($($request:tt)*)) => {
        $crate::Pager::new(
            <$crate::in_process::$service<$crate::Unsent>>::$method,
            $crate::message!($($request)*),
        )
    };
}

/// Builds a message. Omitted fields get their defaults.
#[macro_export]
macro_rules! message {
    ($message:ident { $($name:ident $(: $value:expr)?),* $(,)? }) => {{
        #[allow(clippy::needless_update, reason = "messages may gain fields")]
        let message = $crate::v1::$message { $($name $(: $value)?,)* ..Default::default() };
        message
    }};
}
