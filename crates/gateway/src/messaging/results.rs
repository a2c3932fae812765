//! Tells patients that a study's result was released to them, corrected or retracted, and lists
//! those whom staff must telephone instead.

use super::notices::{Attempt, LatestNotice, Source, undelivered};
use crate::limits::{RESULT_CALL_SECONDS, RESULT_NOTICE_SECONDS};
use crate::state::GatewayState;
use api::v1::MessageKind;
use api::{FieldError, names, v1};
use ledger::model::{
    Attachment, AttachmentId, Audience, Moment, Notice, NoticeFollowUp, ResultNotice,
};
use ledger::operations::{RecordResultCall, RecordResultNotice};
use ledger::{Operation, View};
use notifications::OutgoingMessage;
use notifications::wording::{ResultNews, Wording, Writer};

/// The number of a result's first message.
const RELEASE: u16 = 1;
/// The number of its second and last message.
const WITHDRAWAL: u16 = 2;

/// The messages about results.
pub(super) struct Results;

impl Source for Results {
    const KIND: &str = OutgoingMessage::RESULT;
    const ID_PREFIX: &str = "result-";

    fn ids_from(view: &View, from: u64) -> impl Iterator<Item = u64> {
        view.attachments().iter_from(AttachmentId(from)).map(|(id, _)| id.0)
    }

    fn unsent_from(view: &View, from: u64) -> impl Iterator<Item = u64> {
        view.unsent_results_from(AttachmentId(from)).map(|id| id.0)
    }

    fn latest(view: &View, id: u64, now: Moment) -> Option<LatestNotice> {
        let result = view.attachments().get(AttachmentId(id))?;
        let notice =
            result.notice.filter(|it| it.status == Notice::Pending || is_recent(it, now))?;
        Some(LatestNotice {
            id,
            number: if result.file.is_some() { RELEASE } else { WITHDRAWAL },
            person: result.person,
            status: notice.status,
            audience: notice.audience,
            revoked: view.links_revoked(result.person, now).filter(|at| *at >= notice.queued),
            quiet_at: Some(result.custodian),
        })
    }

    fn write(gateway: &GatewayState, view: &View, id: u64, writer: Writer<'_>) -> Option<Wording> {
        let result = view.attachments().get(AttachmentId(id))?;
        if !is_recent(&result.notice?, gateway.now(view)) {
            return None;
        }

        let news = news(view, AttachmentId(id), result)?;
        let messenger = gateway.settings.messenger.borrow().clone()?;
        Some(writer.result(news, &messenger.page_link("citizen/documents", writer.language)))
    }

    fn record(notice: LatestNotice, attempt: Attempt, audience: Audience) -> Operation {
        Operation::RecordResultNotice(RecordResultNotice {
            attachment: AttachmentId(notice.id),
            withdrawn: notice.number == WITHDRAWAL,
            delivered: attempt.is_sent(),
            awaits_receipt: attempt == Attempt::Accepted,
            audience,
        })
    }
}

/// Returns what a result's latest message says; `None` if another message says it.
fn news(view: &View, id: AttachmentId, result: &Attachment) -> Option<ResultNews> {
    let all = view.rows_of(view.attachments(), result.person);
    let has_other_version =
        all.iter().any(|(other, it)| *other != id && it.parent == result.parent && it.released);
    match (result.file.is_some(), has_other_version) {
        (true, false) => Some(ResultNews::Released),
        (true, true) => Some(ResultNews::Corrected),
        (false, false) => Some(ResultNews::Withdrawn),
        // The correction's own message warns against this version.
        (false, true) => None,
    }
}

/// Returns the status of a result's undelivered message, and whether staff should telephone its
/// patient. Returns `None` if the message is old or replaced, or the patient has died.
pub(crate) fn delivery_status(
    gateway: &GatewayState,
    view: &View,
    id: AttachmentId,
    result: &Attachment,
) -> Option<(v1::Delivery, bool)> {
    let now = gateway.now(view);
    let notice = result.notice?;
    let age = now.seconds_since(notice.queued);
    if age >= RESULT_CALL_SECONDS || view.person(result.person).ok()?.1.has_died() {
        return None;
    }

    let kind = match news(view, id, result)? {
        ResultNews::Released => MessageKind::ResultReleased,
        ResultNews::Corrected => MessageKind::ResultCorrected,
        ResultNews::Withdrawn => MessageKind::ResultWithdrawn,
    };
    let ResultNotice { status, queued, awaits_receipt, called, .. } = notice;
    let follow_up = NoticeFollowUp { queued, awaits_receipt, called };
    let (delivery, needs_call) = undelivered(gateway, view, result.person, status, follow_up);

    let delivery = v1::Delivery { name: names::numbered_name(id), kind: kind.into(), ..delivery };
    Some((delivery, needs_call))
}

/// Returns the operation that records a call about a result.
pub(crate) fn record_call(
    view: &View,
    input: &v1::RecordCallRequest,
) -> Result<Operation, FieldError> {
    let attachment = names::numbered("name", &input.name)?;
    let withdrawn = match input.kind() {
        MessageKind::Unspecified => {
            view.attachments().get(attachment).is_some_and(|result| result.file.is_none())
        }
        kind => kind == MessageKind::ResultWithdrawn,
    };
    Ok(Operation::RecordResultCall(RecordResultCall {
        attachment,
        withdrawn,
        reached: input.reached,
    }))
}

const fn is_recent(notice: &ResultNotice, now: Moment) -> bool {
    now.seconds_since(notice.queued) < RESULT_NOTICE_SECONDS
}
