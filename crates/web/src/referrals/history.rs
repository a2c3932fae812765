//! A referral's progress and history, from its events.

use super::coordination;
use super::page::ReferralView;
use crate::components::events;
use crate::components::staff::{StaffNames, login_resource};
use crate::limits::{EVENTS_SHOWN, REFERRAL_HISTORY_TIMEOUT};
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, fail_on_outage};
use crate::ui::{self, Card, Step, TimelineEntry};
use api::v1::referral_change::Kind;
use api::v1::{self, CloseReason, ReferralStage as Stage};
use i18n::{Message, t};
use maud::{Html, html};
use output::tables::labels;

/// A referral's events, oldest first; empty if the history is unavailable.
#[derive(Default)]
pub struct History {
    events: Vec<v1::Event>,
    facilities: FacilityDirectory,
    staff: StaffNames,
}

const fn change_of(event: &v1::Event) -> Option<&v1::ReferralChange> {
    match &event.happening {
        Some(v1::event::Happening::Referral(change)) => Some(change),
        _ => None,
    }
}

/// Returns when an event happened, which for an arrival may be before staff recorded it.
fn time_of(event: &v1::Event) -> Option<prost_types::Timestamp> {
    change_of(event).and_then(|change| change.arrive_time).or(event.time)
}

/// Returns the stage that an event began.
fn stage_entered(event: &v1::Event) -> Option<Stage> {
    let change = change_of(event)?;
    match change.kind() {
        Kind::Requested => Some(Stage::Requested),
        Kind::Accepted => Some(Stage::Accepted),
        Kind::Advanced => Some(change.stage()),
        Kind::ReturnOwed => Some(Stage::ReturnOwed),
        Kind::Returned => Some(Stage::Returned),
        _ => None,
    }
}

/// Returns the event with which a stage last began. A repeated request, a corrected arrival time,
/// an undone arrival and the end of an alert only restate a stage.
fn stage_start(events: &[v1::Event], stage: Stage) -> Option<&v1::Event> {
    let mut current = None;
    let mut start = None;
    for (index, event) in events.iter().enumerate() {
        let entered = stage_entered(event);
        let is_restated = match change_of(event).map(v1::ReferralChange::kind) {
            Some(Kind::Requested) => current.is_some(),
            Some(Kind::Advanced) => entered == current,
            _ => false,
        };
        if entered.is_none() || is_restated {
            continue;
        }

        current = entered;
        let is_undo = change_of(event).is_some_and(|it| undoes_arrival(it, &events[..index]));
        if entered == Some(stage) && !is_undo {
            start = Some(event);
        }
    }
    start
}

/// Returns the title of a request that follows another among the `earlier` events.
fn restated_request(change: &v1::ReferralChange, earlier: &[v1::Event]) -> Option<Message> {
    if change.kind() != Kind::Requested {
        return None;
    }

    let previous = earlier.iter().filter_map(change_of).rfind(|it| it.kind() == Kind::Requested)?;
    Some(if previous.need == change.need {
        t!("web-referral-request-repeated")
    } else {
        t!("web-referral-request-corrected")
    })
}

/// Returns whether a change takes the same booking back to a stage before the patient's arrival.
fn undoes_arrival(change: &v1::ReferralChange, earlier: &[v1::Event]) -> bool {
    let previous = earlier.iter().rfind(|event| stage_entered(event).is_some()).and_then(change_of);
    let had_arrived = previous.is_some_and(|it| {
        matches!(it.stage(), Stage::Arrived | Stage::Admitted)
            && it.commitment_id == change.commitment_id
    });

    had_arrived && change.kind() == Kind::Advanced && change.stage() < Stage::Arrived
}

fn describe(
    context: &RequestContext<'_>,
    change: &v1::ReferralChange,
    earlier: &[v1::Event],
) -> String {
    if let Some(title) = restated_request(change, earlier) {
        return context.translate(title).to_owned();
    }
    if undoes_arrival(change, earlier) {
        return t!(context, "web-referral-arrival-undone").to_owned();
    }

    let title = context.cell_title(labels::referral_change(change.kind));
    let detail = match (change.kind(), &change.offer) {
        (Kind::Advanced, _) => return context.cell_title(labels::referral_stage(change.stage)),
        // An emergency's bed is booked unasked, so "accepted" would mislead.
        (Kind::Accepted, _) => return t!(context, "web-desk-step-booked").to_owned(),
        (Kind::CallRecorded, _) => {
            return coordination::call_summary(context, change.call_party, change.call_result);
        }
        (Kind::TextChanged, _) if let Some(text) = &change.text => {
            return coordination::text_summary(context, text);
        }
        (Kind::Closed, _) => labels::close_reason(change.close_reason),
        (Kind::Triaged, _) if change.triage != 0 => {
            // The more urgent of the chosen and the suggested level applies.
            let suggested = change.suggestion.as_ref().map_or(change.triage, |it| it.triage);
            labels::triage(change.triage.min(suggested))
        }
        (Kind::Refused, Some(offer)) => labels::offer_refusal(offer.refusal),
        _ => return title,
    };
    format!("{title}: {}", context.cell_text(detail))
}

impl History {
    /// Fetches the history. It stays empty if that fails or would hold up the page.
    pub async fn load(&mut self, context: &RequestContext<'_>, name: &str) {
        let read = tokio::time::timeout(REFERRAL_HISTORY_TIMEOUT, Self::read(context, name));
        match read.await.map(fail_on_outage) {
            Ok(Ok(Some(history))) => *self = history,
            Ok(Ok(None)) => {}
            Ok(Err(_)) | Err(_) => context.report_unavailable(t!("web-unavailable-history")),
        }
    }

    async fn read(context: &RequestContext<'_>, name: &str) -> Result<Self, PageError> {
        let mut all = events::referral_history(context, name).await?;
        let searching = [Kind::Decided, Kind::Offered, Kind::OfferEnded];
        all.retain(|event| change_of(event).is_some_and(|it| !searching.contains(&it.kind())));
        all.retain(|event| {
            let text = change_of(event).and_then(|it| it.text.as_ref());
            text.is_none_or(|it| it.status() != v1::transfer_text::Status::Sending)
        });
        // The attempts at a text during an outage would crowd out everything else.
        all.dedup_by(|one, other| {
            let text = |event: &v1::Event| change_of(event)?.text.clone();
            text(one).is_some() && text(one) == text(other)
        });
        let authors: Vec<_> = all.iter().map(|event| event.author).collect();
        let staff = events::fetch_names(context, authors).await;
        let facilities = events::fetch_facilities(context, &all).await?;
        Ok(Self { events: all, facilities, staff })
    }

    /// Renders the steps from the request to the counter-referral, with the time of each.
    pub fn render_progress(&self, context: &RequestContext<'_>, view: &ReferralView) -> Html {
        let item = &view.item;
        let reached = match item.close_reason() {
            CloseReason::Unspecified => item.stage(),
            CloseReason::Returned => Stage::Returned,
            CloseReason::Discharged | CloseReason::Unreturned => Stage::ReturnOwed,
            _ => return html! {},
        };
        let departure = item.journey.and_then(|journey| journey.depart_time);
        // A patient who has left and got another bed since is still on the way.
        let is_rerouted = departure.is_some() && reached >= Stage::Accepted;
        let reached = if is_rerouted { reached.max(Stage::Departed) } else { reached };
        let mut steps = vec![
            (Stage::Requested, t!("web-desk-step-requested")),
            (Stage::Accepted, t!("web-desk-step-booked")),
        ];
        if view.is_for_bed() {
            steps.push((Stage::Departed, t!("web-desk-step-departed")));
        }
        steps.push((Stage::Arrived, t!("web-desk-step-arrived")));
        steps.push((Stage::ReturnOwed, t!("web-referral-step-discharged")));
        if !item.origin.is_empty() && item.origin != view.receiver() {
            steps.push((Stage::Returned, t!("web-referral-step-returned")));
        }

        steps.retain(|(stage, _)| *stage <= reached || item.stage() != Stage::Closed);
        let current = steps.iter().filter(|(stage, _)| *stage <= reached).count();
        let clock = |time| context.format_short_time(time, &item.time_zone);
        let to_step = |(index, (stage, label)): (usize, (Stage, Message))| {
            let note = if let (Stage::Departed, Some(time)) = (stage, departure) {
                Some(clock(time))
            } else if stage <= reached {
                stage_start(&self.events, stage).and_then(time_of).map(clock)
            } else if let (Stage::Arrived, Some(time)) = (stage, coordination::door_time(item)) {
                Some(t!(context, "web-transfer-crew-at-door", time = clock(time)))
            } else if let (Stage::Arrived, Some(time)) = (stage, item.announced_time) {
                Some(t!(context, "web-referral-step-expected", time = clock(time)))
            } else {
                (index == current).then(|| t!(context, "web-referral-step-pending").to_owned())
            };
            Step { label: context.translate(label).to_owned(), note: ui::optional(note) }
        };
        ui::steps(&Vec::from_iter(steps.into_iter().enumerate().map(to_step)), current)
    }

    /// Renders the events, newest first.
    pub fn render(&self, context: &RequestContext<'_>, view: &ReferralView) -> Card {
        let card = Card::new(t!(context, "web-referral-history")).live("history");
        if self.events.is_empty() {
            return card.body(t!(context, "web-referral-no-history"));
        }

        let entries = self.events.iter().enumerate().rev().filter_map(|(index, event)| {
            let author = event.author.and_then(|it| self.staff.get(&login_resource(&it)));
            let facility = view.party_name(context, self.facilities.get(&event.author_facility));
            Some(TimelineEntry {
                time: context.format_short_time(time_of(event)?, &view.item.time_zone),
                title: describe(context, change_of(event)?, &self.events[..index]),
                note: ui::meta(&[&ui::optional(author.map(|name| &name.text)), &facility]),
            })
        });
        card.part(ui::timeline(entries.take(EVENTS_SHOWN)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_step_back_of_the_same_booking_undoes_an_arrival() {
        let change = |stage: Stage, commitment_id: u64| v1::ReferralChange {
            kind: Kind::Advanced.into(),
            stage: stage.into(),
            commitment_id,
            ..Default::default()
        };
        let happening = v1::event::Happening::Referral(change(Stage::Arrived, 1));
        let arrived = [v1::Event { happening: Some(happening), ..Default::default() }];

        assert!(undoes_arrival(&change(Stage::Departed, 1), &arrived));
        assert!(!undoes_arrival(&change(Stage::Departed, 1), &[]));
        assert!(!undoes_arrival(&change(Stage::Accepted, 2), &arrived));
        assert!(!undoes_arrival(&change(Stage::Admitted, 1), &arrived));
    }

    #[test]
    fn undone_arrival_keeps_the_time_of_departure() {
        let event = |(stage, revision): (Stage, u64)| {
            let change = v1::ReferralChange {
                kind: Kind::Advanced.into(),
                stage: stage.into(),
                ..Default::default()
            };
            let happening = Some(v1::event::Happening::Referral(change));
            v1::Event { revision, happening, ..Default::default() }
        };
        let events = [(Stage::Departed, 1), (Stage::Arrived, 2), (Stage::Departed, 3)].map(event);

        assert_eq!(stage_start(&events, Stage::Departed).map(|event| event.revision), Some(1));
    }

    #[test]
    fn restated_stage_keeps_its_first_time() {
        let event = |(kind, revision): (Kind, u64)| {
            let change = v1::ReferralChange {
                kind: kind.into(),
                stage: Stage::Departed.into(),
                ..Default::default()
            };
            let happening = Some(v1::event::Happening::Referral(change));
            v1::Event { revision, happening, ..Default::default() }
        };
        let kinds =
            [Kind::Requested, Kind::Accepted, Kind::Advanced, Kind::Requested, Kind::Advanced];
        let events: Vec<_> = kinds.into_iter().zip(0..).map(event).collect();

        for (stage, revision) in [(Stage::Requested, 0), (Stage::Departed, 2)] {
            assert_eq!(stage_start(&events, stage).map(|event| event.revision), Some(revision));
        }
    }
}
