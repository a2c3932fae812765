//! The options of `cupo schedule publish` that say for whom slots are kept.

use clap::Args;
use i18n::say;
use i18n::t;
use wire::v1;

/// Slots of each session, in this order from its beginning on.
#[derive(Debug, Args)]
#[group(multiple = true, conflicts_with = "file")]
pub struct Quotas {
    #[arg(long, value_name = "N",
        help = say(t!("help-schedule-quotas-walk-in")))]
    walk_in: Option<u32>,
    #[arg(long, value_name = "N",
        help = say(t!("help-schedule-quotas-desk")))]
    desk: Option<u32>,
    #[arg(long, value_name = "N",
        help = say(t!("help-schedule-quotas-app")))]
    app: Option<u32>,
    #[arg(long, value_name = "N",
        help = say(t!("help-schedule-quotas-first-visit")))]
    first_visit: Option<u32>,
    #[arg(long, value_name = "N",
        help = say(t!("help-schedule-quotas-follow-up")))]
    follow_up: Option<u32>,
}

impl Quotas {
    /// As messages have them.
    pub fn message(&self) -> v1::Quotas {
        v1::Quotas {
            walk_in: self.walk_in.unwrap_or_default(),
            desk: self.desk.unwrap_or_default(),
            app: self.app.unwrap_or_default(),
            first_visit: self.first_visit.unwrap_or_default(),
            follow_up: self.follow_up.unwrap_or_default(),
        }
    }
}
