//! The options of `cupo schedule publish` that say for whom slots are kept.

use clap::Args;
use terminal::say;
use wire::v1;

/// Slots of each session, in this order from its beginning on.
#[derive(Debug, Args)]
#[group(multiple = true, conflicts_with = "file")]
pub struct Quotas {
    #[arg(long, value_name = "N",
        help = say([
            "Citas del turno para fichas, que da la ventanilla al abrir",
            "Slots of the shift for walk-in tickets, given out when the counter opens",
        ]))]
    walk_in: Option<u32>,
    #[arg(long, value_name = "N",
        help = say([
            "Citas del turno para el personal y las referencias",
            "Slots of the shift for staff and referrals",
        ]))]
    desk: Option<u32>,
    #[arg(long, value_name = "N",
        help = say([
            "Citas del turno para quienes reservan por su cuenta",
            "Slots of the shift for those who book for themselves",
        ]))]
    app: Option<u32>,
    #[arg(long, value_name = "N",
        help = say([
            "Citas del turno para consultas de primera vez",
            "Slots of the shift for first visits",
        ]))]
    first_visit: Option<u32>,
    #[arg(long, value_name = "N",
        help = say([
            "Citas del turno para consultas subsecuentes",
            "Slots of the shift for follow-up visits",
        ]))]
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
