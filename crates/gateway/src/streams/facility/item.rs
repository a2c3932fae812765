//! Converts one item of a facility's stream to a command.

use super::StreamClient;
use api::convert::{agenda, booking, capacity};
use api::{FieldError, InputError, Problem, names, v1};
use ledger::model::{
    AgendaId, CallerContext, CommitmentId, FacilityId, Moment, RequestId, ServiceId,
};
use ledger::operations::{
    Arrive, Discharge, Dispute, Fulfil, Heartbeat, NoShow, PublishAgenda, WithdrawAgenda,
};
use ledger::{Command, Operation, View};
use v1::capacity_item::Item;

impl StreamClient {
    /// Converts a stream item to a command. Items that are naturally idempotent (a report has its
    /// own sequence number, an arrival names its commitment) need no request ID and can be resent
    /// at any time. Other items are deduplicated by their position in the stream, for as long as
    /// the ledger remembers the stream.
    pub(super) fn build_command(
        &self,
        view: &View,
        item: &v1::CapacityItem,
        not_after: Moment,
    ) -> Result<Command, InputError> {
        let content =
            item.item.as_ref().ok_or_else(|| FieldError::new("item", Problem::Missing))?;
        let operation = self.build_operation(view, content)?;
        let request = match content {
            Item::Report(_)
            | Item::Heartbeat(_)
            | Item::Acknowledgement(_)
            | Item::Arrived(_)
            | Item::Discharged(_)
            | Item::Fulfilled(_)
            | Item::NoShow(_)
            | Item::Dispute(_) => RequestId::Natural,
            Item::Publication(_) | Item::Block(_) | Item::WithdrawnAgenda(_) => {
                RequestId::Stream { stream: self.stream_id, sequence: item.sequence }
            }
        };
        let caller = CallerContext { facility: self.facility, ..CallerContext::NONE };
        let Self { author, policy, .. } = *self;
        Ok(Command { request, not_after, author, caller, policy, operation })
    }

    fn build_operation(&self, view: &View, content: &Item) -> Result<Operation, InputError> {
        Ok(match content {
            Item::Report(report) => {
                let report = capacity::parse_report(view, report)?;
                self.check_service(view, "report.service", report.service)?;
                Operation::Report(report)
            }
            Item::Heartbeat(heartbeat) => {
                Operation::Heartbeat(self.parse_heartbeat(view, heartbeat)?)
            }
            Item::Acknowledgement(content) => {
                let acknowledge = capacity::parse_acknowledgement(view, content)?;
                self.check_service(view, "acknowledgement.service", acknowledge.service)?;
                Operation::Acknowledge(acknowledge)
            }
            Item::Arrived(id) => {
                Operation::Arrive(Arrive::now(self.checked_commitment(view, "arrived", *id)?))
            }
            Item::Discharged(id) => Operation::Discharge(Discharge::now(self.checked_commitment(
                view,
                "discharged",
                *id,
            )?)),
            Item::Fulfilled(id) => Operation::Fulfil(Fulfil {
                commitment: self.checked_commitment(view, "fulfilled", *id)?,
            }),
            Item::NoShow(id) => Operation::NoShow(NoShow {
                commitment: self.checked_commitment(view, "no_show", *id)?,
            }),
            Item::Dispute(dispute) => Operation::Dispute(Dispute {
                commitment: self.checked_commitment(
                    view,
                    "dispute.commitment",
                    dispute.commitment,
                )?,
                reason: booking::parse_reason("dispute.reason", &dispute.reason)?,
            }),
            Item::Publication(publication) => {
                let field = "publication.service";
                let service = names::service(view, field, &publication.service)?;
                self.check_service(view, field, service)?;
                let shape = agenda::parse_shape("publication.shape", publication.shape.as_ref())?;
                Operation::PublishAgenda(PublishAgenda { service, shape })
            }
            Item::Block(block) => {
                self.checked_agenda(view, "block.agenda", block.agenda)?;
                Operation::BlockSlots(agenda::parse_slot_block("block", Some(block))?)
            }
            Item::WithdrawnAgenda(agenda) => {
                let agenda = self.checked_agenda(view, "withdrawn_agenda", *agenda)?;
                Operation::WithdrawAgenda(WithdrawAgenda { agenda })
            }
        })
    }

    fn parse_heartbeat(&self, view: &View, input: &v1::Heartbeat) -> Result<Heartbeat, InputError> {
        const FACILITY_FIELD: &str = "heartbeat.facility";
        let facility = match self.facility {
            Some(facility) if input.facility.is_empty() => facility,
            _ => names::facility(view, FACILITY_FIELD, &input.facility)?,
        };
        self.check_facility(FACILITY_FIELD, facility)?;
        Ok(Heartbeat { facility, incarnation: input.incarnation })
    }

    /// If the stream is for a single facility, rejects a resource that belongs to another facility.
    /// Resources that this node does not know yet are not checked here, but are left to the ledger.
    fn check_facility(&self, field: &str, facility: FacilityId) -> Result<(), FieldError> {
        if self.facility.is_none_or(|own| own == facility) {
            return Ok(());
        }
        Err(FieldError::new(field, Problem::OtherFacility))
    }

    fn check_service(&self, view: &View, field: &str, id: ServiceId) -> Result<(), FieldError> {
        let facility = view.service(id).map(|service| service.facility);
        facility.map_or(Ok(()), |facility| self.check_facility(field, facility))
    }

    fn checked_agenda(
        &self,
        view: &View,
        field: &str,
        number: u32,
    ) -> Result<AgendaId, FieldError> {
        let id = AgendaId(number);
        let service = view.agenda(id).map(|agenda| agenda.service);
        service.map_or(Ok(()), |service| self.check_service(view, field, service))?;
        Ok(id)
    }

    fn checked_commitment(
        &self,
        view: &View,
        field: &str,
        number: u64,
    ) -> Result<CommitmentId, FieldError> {
        let id = CommitmentId(number);
        let place = view.commitment(id).map(|commitment| commitment.place);
        let service = place.and_then(|place| view.service_of(place));
        service.map_or(Ok(()), |(service, _)| self.check_service(view, field, service))?;
        Ok(id)
    }
}
