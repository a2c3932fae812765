//! Operations of regulators, on-call staff and ambulance crews.

mod assign_case;
mod centres;
mod crews;
mod put_on_call;
mod record_case_call;
mod texts;

pub use assign_case::AssignCase;
pub use centres::{AddShiftNote, RemoveShiftNote, SetRegulationCentre};
pub use crews::{CrewStep, IssueCrewLink, ReportTransfer, RevokeCrewLink};
pub use put_on_call::PutOnCall;
pub use record_case_call::RecordCaseCall;
pub use texts::{RecordTextStatus, SharedText, StartText};
