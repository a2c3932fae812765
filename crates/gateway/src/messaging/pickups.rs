//! Tells patients that their medicine is reserved, or no longer is. The message does not name the
//! medicine, because that can reveal an illness.

use super::notices::{Attempt, LatestNotice, Source, undelivered};
use crate::state::GatewayState;
use api::convert::care::facility_summary;
use api::v1::MessageKind;
use api::{FieldError, Problem, names, time, v1};
use ledger::limits::RESERVATION_SECONDS;
use ledger::model::{Audience, LineId, Moment, Notice, PrescriptionLine};
use ledger::operations::{RecordLineCall, RecordLineNotice};
use ledger::{Operation, View};
use notifications::OutgoingMessage;
use notifications::timing::parse_zone_or_default;
use notifications::wording::{Pickup, Reservation, Wording, Writer};

/// The messages about prescription lines.
pub(super) struct Pickups;

impl Source for Pickups {
    const KIND: &str = OutgoingMessage::PICKUP;
    const ID_PREFIX: &str = "line-";

    fn ids_from(view: &View, from: u64) -> impl Iterator<Item = u64> {
        view.lines().iter_from(LineId(from)).map(|(id, _)| id.0)
    }

    fn unsent_from(view: &View, from: u64) -> impl Iterator<Item = u64> {
        view.unsent_lines_from(LineId(from)).map(|(id, _)| id.0)
    }

    fn latest(view: &View, id: u64, now: Moment) -> Option<LatestNotice> {
        let line = view.lines().get(LineId(id))?;
        let is_current = match line.notice {
            Notice::Pending => true,
            Notice::None if line.reservation.is_none() => false,
            _ => now < line.expires,
        };
        // A patient whose line was just entered is still at the counter, whatever the hour.
        let has_left = now.seconds_since(line.entered) >= 3_600;

        is_current.then(|| LatestNotice {
            id,
            number: line.notices,
            person: line.person,
            status: line.notice,
            audience: line.audience,
            revoked: view.pickup_code_revoked(line, now),
            quiet_at: has_left.then_some(line.issuer),
        })
    }

    fn write(gateway: &GatewayState, view: &View, id: u64, writer: Writer<'_>) -> Option<Wording> {
        let id = LineId(id);
        let line = view.lines().get(id)?;
        let keys = gateway.settings.identity_keys.get()?;
        let revoked = view.pickup_code_revoked(line, gateway.now(view));
        let reserved =
            line.reservation.as_ref().and_then(|it| Some((it, view.facility(it.pharmacy)?)));
        let code = keys.pickup_code(id, line.person, revoked);

        let pickup = match reserved {
            Some((reservation, pharmacy)) => Pickup::Reserved(Reservation {
                place: (&pharmacy.profile).into(),
                telephone: pharmacy.profile.telephone.as_deref().unwrap_or_default(),
                zone: parse_zone_or_default(&pharmacy.profile.zone),
                deadline: reservation.deadline,
                packs: reservation.packs,
                code: &code,
            }),
            None if line.is_waiting() => Pickup::Released,
            None => Pickup::Closed,
        };
        Some(writer.pickup(id.0, pickup))
    }

    fn record(notice: LatestNotice, attempt: Attempt, audience: Audience) -> Operation {
        Operation::RecordLineNotice(RecordLineNotice {
            line: LineId(notice.id),
            number: notice.number,
            delivered: attempt.is_sent(),
            audience: Some(audience),
            awaits_receipt: Some(attempt == Attempt::Accepted),
        })
    }
}

/// Returns the status of a line's undelivered message, and whether staff should telephone its
/// patient. Returns `None` if the patient has died, or can no longer expect any packs.
pub(crate) fn delivery_status(
    gateway: &GatewayState,
    view: &View,
    id: LineId,
    line: &PrescriptionLine,
) -> Option<(v1::Delivery, bool)> {
    let follow_up = line.follow_up();
    let reservation = line.reservation.as_deref();
    let is_recent = gateway.now(view).seconds_since(follow_up.queued) < RESERVATION_SECONDS;
    let is_listed = line.has_undelivered_message() && (reservation.is_some() || is_recent);
    if !is_listed || view.person(line.person).ok()?.1.has_died() {
        return None;
    }

    let kind = match reservation {
        Some(_) => MessageKind::MedicineReserved,
        None => MessageKind::MedicineReleased,
    };
    let (delivery, needs_call) = undelivered(gateway, view, line.person, line.notice, follow_up);
    let delivery = v1::Delivery {
        name: names::numbered_name(id),
        kind: kind.into(),
        sequence: Some(line.notices.into()),
        pharmacy: reservation.and_then(|it| facility_summary(view, it.pharmacy)),
        expire_time: reservation.and_then(|it| time::timestamp(it.deadline)),
        ..delivery
    };
    Some((delivery, needs_call))
}

/// Returns the operation that records a call about a line.
pub(crate) fn record_call(input: &v1::RecordCallRequest) -> Result<Operation, FieldError> {
    let parse = |sequence: u32| {
        let problem = Problem::OutOfRange { actual: sequence.into(), min: 0, max: u16::MAX.into() };
        u16::try_from(sequence).map_err(|_| FieldError::new("sequence", problem))
    };
    Ok(Operation::RecordLineCall(RecordLineCall {
        line: names::numbered("name", &input.name)?,
        number: input.sequence.map(parse).transpose()?,
        reached: input.reached,
    }))
}
