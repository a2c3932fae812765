//! The slot quota options of `cupo schedule publish`.

use api::v1;
use clap::Args;
use i18n::{localize, t};

/// The number of slots per session reserved for each use. The quotas are allocated from the start
/// of the session, in the order of these fields.
#[derive(Debug, Args)]
#[group(multiple = true, conflicts_with = "file")]
pub struct Quotas {
    #[arg(long, value_name = "N",
        help = localize(t!("help-schedule-quotas-walk-in")))]
    walk_in: Option<u32>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-schedule-quotas-desk")))]
    desk: Option<u32>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-schedule-quotas-app")))]
    app: Option<u32>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-schedule-quotas-first-visit")))]
    first_visit: Option<u32>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-schedule-quotas-follow-up")))]
    follow_up: Option<u32>,
}

impl Quotas {
    /// Converts to the API message.
    pub fn to_message(&self) -> v1::Quotas {
        v1::Quotas {
            walk_in: self.walk_in.unwrap_or_default(),
            desk: self.desk.unwrap_or_default(),
            app: self.app.unwrap_or_default(),
            first_visit: self.first_visit.unwrap_or_default(),
            follow_up: self.follow_up.unwrap_or_default(),
        }
    }
}
