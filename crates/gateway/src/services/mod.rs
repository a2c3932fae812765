//! One file per service: requests become acts and reads, answers become messages.

mod access;
mod appointments;
mod audit;
mod booking;
mod bookings_list;
mod calendars;
mod capacity;
mod catalogue;
mod cluster;
mod consents;
mod counts;
mod envelopes;
mod history;
mod people;
mod policies;
mod referral_history;
mod referrals;
mod referrals_list;
mod renewal;
mod representatives;
mod schedules;
mod sign_in;
mod stranded;
mod teleconsultations;
mod verify;

pub(crate) use access::Access;
pub(crate) use audit::Audit;
pub(crate) use booking::Booking;
pub(crate) use capacity::Capacity;
pub(crate) use catalogue::Catalogue;
pub(crate) use cluster::Cluster;
pub(crate) use consents::Consents;
pub(crate) use people::People;
pub(crate) use policies::Policies;
pub(crate) use referrals::Referrals;
