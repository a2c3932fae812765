//! An operator who makes changes through the services, and undoes them.

use crate::people::consent::{OPERATOR, Scenario, policy, scenario};
use crate::world::{book, request_id};
use api::v1;
use calendar::{LocalDate, Zone};
use ledger::View;
use ledger::model::ServiceId;
use std::sync::Arc;
use tonic::Status;
use tonic::transport::Channel;
use v1::change_service_client::ChangeServiceClient;
use v1::preview_change_request::Change;

pub struct Operator {
    pub scenario: Scenario,
    changes: ChangeServiceClient<Channel>,
    today: LocalDate,
    feed_sequence: u64,
}

pub fn room(clues: &str) -> String {
    format!("facilities/{clues}/services/room")
}

impl Operator {
    pub async fn start() -> Self {
        crate::world::clock::use_fixed_start();
        let scenario = scenario().await;
        let changes = ChangeServiceClient::new(scenario.world.channel(0).await);
        let now = scenario.world.nodes[0].replica.view().moment();
        Self { scenario, changes, today: Zone::MEXICO_CITY.to_local(now).date, feed_sequence: 0 }
    }

    pub fn view(&self) -> Arc<View> {
        self.scenario.world.nodes[0].replica.view()
    }

    pub fn date(&self, days_ahead: u16) -> String {
        self.today.plus_days(days_ahead).expect("a day").to_string()
    }

    /// Makes the next import a change of its own.
    pub async fn start_change(&mut self) {
        let request = v1::StartChangeRequest {
            author: Some(OPERATOR),
            request_id: request_id(),
            policy_version: None,
        };
        self.changes.start_change(request).await.expect("start a change");
    }

    /// Imports rows as one change, and returns its ID.
    pub async fn import(&mut self, facilities: Vec<v1::FacilityRecord>) -> u64 {
        self.start_change().await;
        let request = v1::ImportFacilitiesRequest {
            facilities,
            author: Some(OPERATOR),
            request_id: request_id(),
            ..Default::default()
        };
        let response = self.scenario.world.catalogue().await.import_facilities(request).await;
        response.expect("import the facilities").into_inner().outcomes[0].revision
    }

    /// Publishes hourly slots between two hours, from three to six days ahead.
    pub async fn publish(&mut self, clues: &str, hours: [u32; 2]) -> Result<u64, Status> {
        self.start_change().await;
        let shift = v1::Shift {
            weekdays: (1..=7).collect(),
            from_minute: hours[0] * 60,
            until_minute: hours[1] * 60,
            slot_minutes: 60,
            first_date: self.date(3),
            last_date: self.date(6),
            ..Default::default()
        };
        let request = v1::PublishScheduleRequest {
            service: room(clues),
            shifts: vec![shift],
            horizon_days: Some(14),
            strand: true,
            author: Some(OPERATOR),
            request_id: request_id(),
            ..Default::default()
        };
        let response = self.scenario.world.capacity().await.publish_schedule(request).await?;
        Ok(response.into_inner().revision)
    }

    /// Books a clinic's first free slot, if it has one.
    pub async fn book_first_slot(&self, clues: &str) -> Option<()> {
        let world = &self.scenario.world;
        let request = v1::ListSlotsRequest { parent: room(clues), ..Default::default() };
        let slots = world.capacity().await.list_slots(request).await.ok()?.into_inner().slots;
        for slot in slots {
            if world.booking().await.book(book(&slot.name)).await.is_ok() {
                return Some(());
            }
        }
        None
    }

    /// Names the hospitals' institution, and gives it a holiday this many days ahead, or none.
    pub async fn put_institution(&self, name: &str, holiday: Option<u16>) -> u64 {
        let days = holiday.map(|days_ahead| v1::Holiday {
            date: self.date(days_ahead),
            display_name: "Aniversario".into(),
            source: "Circular 1".into(),
        });
        let institution = v1::Institution {
            name: "institutions/IMB".into(),
            display_name: name.into(),
            holidays: Some(v1::Holidays { days: days.into_iter().collect() }),
        };
        let request = v1::PutInstitutionRequest {
            institution: Some(institution),
            author: Some(OPERATOR),
            request_id: request_id(),
            ..Default::default()
        };
        let response = self.scenario.world.catalogue().await.put_institution(request).await;
        response.expect("put the institution").into_inner().revision
    }

    pub async fn recompute_all(&self) {
        let view = self.view();
        for (id, _) in view.services_from(ServiceId(0)).filter(|it| it.1.timetable.is_some()) {
            let request = v1::RecomputeScheduleRequest {
                service: api::names::service_name(&view, id),
                strand: true,
                request_id: request_id(),
                ..Default::default()
            };
            let mut capacity = self.scenario.world.capacity().await;
            capacity.recompute_schedule(request).await.expect("recompute the slots");
        }
    }

    pub async fn put_policy(&self, pathways: Vec<v1::PathwayRule>) -> u64 {
        self.replace_policy(v1::Policy { pathways, ..policy() }).await
    }

    pub async fn replace_policy(&self, policy: v1::Policy) -> u64 {
        let request = v1::PutPolicyRequest {
            policy: Some(policy),
            policy_version: self.view().policy().map(|(version, _)| version.0),
            author: Some(OPERATOR),
            request_id: request_id(),
        };
        let response = self.scenario.world.policies().await.put_policy(request).await;
        response.expect("put the policy").into_inner().revision
    }

    pub async fn feed(&mut self, coverage: v1::Coverage) -> u64 {
        self.start_change().await;
        self.feed_sequence += 1;
        let line = v1::AffiliationLine {
            person: self.scenario.by_person_id(),
            coverage: coverage.into(),
            from_date: "2020-01-01".into(),
            ..Default::default()
        };
        let request = v1::FeedAffiliationsRequest {
            institution_code: "IMB".into(),
            sequence: self.feed_sequence,
            lines: vec![line],
            author: Some(OPERATOR),
            request_id: request_id(),
            ..Default::default()
        };
        let response = self.scenario.world.people().await.feed_affiliations(request).await;
        response.expect("apply the feed").into_inner().revision
    }

    pub async fn list(&mut self) -> Vec<v1::RecentChange> {
        let author = Some(OPERATOR);
        let request = v1::ListChangesRequest { page_size: 1_000, author, ..Default::default() };
        self.changes.list_changes(request).await.expect("list the changes").into_inner().changes
    }

    pub async fn preview(&mut self, id: u64, strand: bool) -> v1::PreviewChangeResponse {
        let undo = v1::UndoChangeRequest { id, strand, ..Default::default() };
        let change = Some(Change::UndoChange(undo));
        let request = v1::PreviewChangeRequest { change, author: Some(OPERATOR) };
        self.changes.preview_change(request).await.expect("preview the undo").into_inner()
    }

    /// Undoes a change to its end. Each request is sent twice, as a retry would.
    pub async fn undo(&mut self, id: u64, strand: bool) -> v1::UndoChangeResponse {
        loop {
            let request = v1::UndoChangeRequest {
                id,
                strand,
                author: Some(OPERATOR),
                request_id: request_id(),
                policy_version: None,
            };
            let first = self.changes.undo_change(request.clone()).await.expect("undo").into_inner();
            let retry = self.changes.undo_change(request).await.expect("retry").into_inner();
            assert_eq!(retry, first);
            if first.change.as_ref().is_some_and(|change| !change.undoing) {
                return first;
            }
        }
    }
}
