//! The gRPC services, one module each: they convert requests to operations and reads, and results
//! to messages.

/// Defines unary methods that delegate to a function of the gateway state, the call context and the
/// request (by value or reference).
macro_rules! unary {
    ($($method:ident($($request:tt)+) -> $response:ident = $answer:path;)*) => {
        $(unary!(@one $method, $response, $answer, $($request)+);)*
    };
    (@one $method:ident, $response:ident, $answer:path, & $request:ident) => {
        unary!(@fn $method, $response, $answer, $request, &);
    };
    (@one $method:ident, $response:ident, $answer:path, $request:ident) => {
        unary!(@fn $method, $response, $answer, $request,);
    };
    (@fn $method:ident, $response:ident, $answer:path, $request:ident, $($lent:tt)?) => {
        async fn $method(
            &self,
            request: tonic::Request<api::v1::$request>,
        ) -> Result<tonic::Response<api::v1::$response>, tonic::Status> {
            let (call, asked) = self.0.begin(request)?;
            call.respond($answer(&self.0, &call, $($lent)? asked).await)
        }
    };
}

mod access;
mod accesses;
mod accounts;
mod appointments;
mod audit;
mod backups;
mod booking;
mod calendars;
mod capacity;
mod care;
mod catalogue;
mod changes;
mod cluster;
mod consents;
mod counts;
mod deaths;
mod debug;
mod details;
mod diversion;
mod envelopes;
mod health;
mod incidents;
mod key_rotation;
mod locations;
mod messages;
mod needs;
mod node_settings;
mod occupancy;
mod offline;
mod patient_zone;
mod people;
mod policies;
mod recovery;
mod referrals;
mod regulation;
mod reports;
mod representatives;
mod schedules;
mod sessions;
mod sign_in;
mod staff;
pub(crate) mod store_probes;
mod teleconsultations;
mod transfers;
mod verify;

pub(crate) use access::AccessHandler;
pub(crate) use accounts::AccountHandler;
pub(crate) use audit::AuditHandler;
pub(crate) use backups::BackupHandler;
pub(crate) use booking::BookingHandler;
pub(crate) use booking::clinic::ClinicHandler;
pub(crate) use capacity::CapacityHandler;
pub(crate) use care::CareHandler;
pub(crate) use catalogue::CatalogueHandler;
pub(crate) use changes::ChangeHandler;
pub(crate) use cluster::ClusterHandler;
pub(crate) use consents::ConsentHandler;
pub(crate) use debug::DebugHandler;
pub(crate) use details::{DetailsHandler, DuplicateHandler};
pub(crate) use health::HealthHandler;
pub(crate) use incidents::IncidentHandler;
pub(crate) use messages::{Callbacks, Messages};
pub(crate) use node_settings::SettingsHandler;
pub(crate) use occupancy::OccupancyHandler;
pub(crate) use offline::OfflineHandler;
pub(crate) use people::PeopleHandler;
pub(crate) use policies::PolicyHandler;
pub(crate) use referrals::ReferralHandler;
pub(crate) use regulation::RegulationHandler;
pub(crate) use reports::ReportHandler;
pub(crate) use staff::StaffHandler;
pub(crate) use transfers::TransferHandler;
