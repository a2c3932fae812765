//! Finds the days for which the journal may lack provided care.

use ledger::model::{Day, Ending, Feature, Place};
use ledger::{Event, EventKind};
use prost::Message;
use std::collections::BTreeMap;

#[derive(Message)]
pub struct Gaps {
    /// The first and last day of each gap.
    #[prost(btree_map = "uint32, uint32", tag = "1")]
    days: BTreeMap<u32, u32>,
    /// The day from which a restore lost events, until the first event after that restore.
    #[prost(uint32, optional, tag = "2")]
    lost_since: Option<u32>,
    /// Whether the journal has shown that the cluster's feature level records provided care.
    #[prost(bool, tag = "3")]
    is_recording: bool,
    /// The last day on which care may have ended before that.
    #[prost(uint32, optional, tag = "4")]
    last_care: Option<u32>,
}

impl Gaps {
    /// Notes that a restore lost the events that followed the last one of `day`.
    pub fn record_loss(&mut self, day: Day) {
        self.lost_since.get_or_insert(day.0.into());
    }

    pub fn apply(&mut self, day: Day, event: &Event) {
        let day = u32::from(day.0);
        if let Some(first) = self.lost_since.take() {
            self.days.insert(first, day);
        }
        if self.is_recording {
            return;
        }

        match event.kind {
            EventKind::LevelRaised { level } if level.supports(Feature::Statements) => {
                self.days.extend(self.last_care.map(|last| (0, last)));
                self.is_recording = true;
            }
            EventKind::Ended { ref provided, .. } if provided.is_some() => self.is_recording = true,
            EventKind::Ended { ending: Ending::Fulfilled | Ending::Unreported, .. }
            | EventKind::Ended { ending: Ending::Transferred, place: Place::Bed(_), .. }
            | EventKind::Exchanged { .. } => self.last_care = Some(day),
            _ => {}
        }
    }

    pub fn contains(&self, day: Day) -> bool {
        let day = u32::from(day.0);
        self.lost_since.is_some_and(|first| first <= day)
            || self.days.range(..=day).any(|(_, last)| day <= *last)
    }
}
