//! Tells patients that their medicine is reserved, or no longer is. The message does not name the
//! medicine, because that can reveal an illness.

use super::notices::{Attempt, LatestNotice, Source};
use crate::state::GatewayState;
use ledger::model::{AddedField, Audience, Feature, LineId, Moment, Notice};
use ledger::operations::RecordLineNotice;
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
            audience: line.audience.0,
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
                telephone: pharmacy.profile.telephone.0.as_deref().unwrap_or_default(),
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

    fn record(
        view: &View,
        notice: LatestNotice,
        attempt: Attempt,
        audience: Audience,
    ) -> Operation {
        let is_recorded = view.level().supports(Feature::LinkRevocation);
        Operation::RecordLineNotice(RecordLineNotice {
            line: LineId(notice.id),
            number: notice.number,
            delivered: attempt.is_sent(),
            audience: AddedField(is_recorded.then_some(audience)),
        })
    }
}
