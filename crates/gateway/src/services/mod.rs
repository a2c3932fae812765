//! The gRPC services, one handler each: they convert requests to operations and reads, and results
//! to messages.
//!
//! No handler imports another. What several need is in a module of the crate that is named for its
//! subject, such as `patients` or `needs`.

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
mod accounts;
mod audit;
mod backups;
mod bookings;
mod capacity;
mod catalogue;
mod changes;
mod clinics;
mod cluster;
mod consents;
mod debug;
mod details;
mod documents;
mod duplicates;
mod health;
mod incidents;
mod medicines;
mod messages;
mod occupancy;
mod offline;
mod people;
mod policies;
mod referrals;
mod regulation;
mod reports;
mod settings;
mod staff;
mod studies;
mod transfers;

pub(crate) use access::AccessHandler;
pub(crate) use accounts::AccountHandler;
pub(crate) use audit::AuditHandler;
pub(crate) use backups::BackupHandler;
pub(crate) use bookings::BookingHandler;
pub(crate) use capacity::CapacityHandler;
pub(crate) use catalogue::CatalogueHandler;
pub(crate) use changes::ChangeHandler;
pub(crate) use clinics::ClinicHandler;
pub(crate) use cluster::ClusterHandler;
pub(crate) use consents::ConsentHandler;
pub(crate) use debug::DebugHandler;
pub(crate) use details::DetailsHandler;
pub(crate) use documents::DocumentHandler;
pub(crate) use duplicates::DuplicateHandler;
pub(crate) use health::HealthHandler;
pub(crate) use incidents::IncidentHandler;
pub(crate) use medicines::MedicineHandler;
pub(crate) use messages::MessageHandler;
pub(crate) use occupancy::OccupancyHandler;
pub(crate) use offline::OfflineHandler;
pub(crate) use people::PeopleHandler;
pub(crate) use policies::PolicyHandler;
pub(crate) use referrals::ReferralHandler;
pub(crate) use regulation::RegulationHandler;
pub(crate) use reports::ReportHandler;
pub(crate) use settings::SettingsHandler;
pub(crate) use staff::StaffHandler;
pub(crate) use studies::StudyHandler;
pub(crate) use transfers::TransferHandler;
