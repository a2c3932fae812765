//! Writes and audited reads of a referral's clinical notes.

use crate::access::{CareParties, Resource, Viewer};
use crate::admission::CallContext;
use crate::details::write::apply;
use crate::errors::ApiError;
use crate::referrals::referral_not_found;
use crate::state::GatewayState;
use api::convert::care::note::validate;
use api::convert::{findings, referral, request};
use api::v1::ErrorReason;
use api::validate::parse_enum;
use api::{FieldError, Problem, names, time, v1};
use i18n::t;
use identity::Binding;
use identity::Keys;
use ledger::model::{FacilityId, NoteKind, ReferralId, ReferralNote};
use ledger::operations::AddReferralNote;
use ledger::{Operation, View};
use prost::Message;

pub(super) async fn add(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AddReferralNoteRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let id = names::referral("name", &input.name)?;
    let kind = parse_enum("kind", input.kind, NoteKind::from_number)?;
    let missing = |field: &str| FieldError::new(field, Problem::Missing);
    let content = input.content.as_ref().ok_or_else(|| missing("content"))?;
    validate(input.kind(), content).map_err(|error| error.within("content"))?;
    let view = gateway.view_for_access_check(call, None).await?;
    let named = referral::resolve_facility(&view, "facility", &input.facility)?;
    let facility =
        named.or_else(|| own_facility(call, &view)).ok_or_else(|| missing("facility"))?;
    let too_large = || FieldError::inconsistent("content", t!("note-problem-large"));
    let encrypted =
        gateway.details_keys()?.encrypt_long(Binding::Note(id), &content.encode_to_vec());
    let content = encrypted.ok_or_else(too_large)?;
    let note = AddReferralNote { referral: id, kind, facility, content };
    let revision = apply(gateway, call, input, Operation::AddReferralNote(note)).await?;
    Ok(v1::ChangeResponse { revision, ..Default::default() })
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetReferralNotesRequest,
) -> Result<v1::GetReferralNotesResponse, ApiError> {
    let id = names::referral("name", &input.name)?;
    let mut view = gateway.view_for_access_check(call, None).await?;
    loop {
        let record = view.referral(id).ok_or_else(|| referral_not_found(&view, id, &input.name))?;
        let parties = CareParties::for_referral(&view, record)
            .with_readers(&view, Some(record))
            .with_regulator(&view, Some(record));
        gateway.check_access(call, &view, &Resource::CareParties(parties))?;
        let mut response =
            v1::GetReferralNotesResponse { revision: view.revision().0, ..Default::default() };
        if !view.stores_details() {
            return Ok(response);
        }
        let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
        let access =
            |note: &ReferralNote| viewer.decide(&Resource::Note(id, note.kind, note.facility)).ok();
        let grants: Vec<_> = record.notes().iter().map(access).collect();
        let reads: Vec<_> = grants.iter().flatten().copied().collect();
        // Without a person there is no access log, so the read counts as one of the sender's list.
        if record.person.is_none() && !reads.is_empty() {
            gateway.record_list_read(call, record.notes()[0].facility);
        }
        if let Some(newer) = gateway.record_details_reads(call, &viewer, reads).await? {
            view = newer;
            continue;
        }

        let keys = gateway.details_keys()?;
        for (note, grant) in record.notes().iter().zip(grants) {
            let content = grant.map(|_| decrypt(&keys, id, note)).transpose()?;
            response.notes.push(message(&view, note, content));
        }
        if let Some(facility) = own_facility(call, &view) {
            let kinds = NoteKind::ALL.into_iter();
            let writable = kinds.filter(|kind| view.may_write_note(id, *kind, facility));
            response.writable_kinds = writable.map(|kind| kind as i32).collect();
        }
        return Ok(response);
    }
}

fn own_facility(call: &CallContext, view: &View) -> Option<FacilityId> {
    view.resolve_clues(&call.caller.facility?)
}

fn decrypt(keys: &Keys, id: ReferralId, note: &ReferralNote) -> Result<v1::NoteContent, ApiError> {
    let plaintext = keys.decrypt_long(Binding::Note(id), &note.content);
    let content = plaintext.and_then(|bytes| v1::NoteContent::decode(&*bytes).ok());
    Ok(content.ok_or(ErrorReason::DetailsKeyMissing)?)
}

fn message(view: &View, note: &ReferralNote, content: Option<v1::NoteContent>) -> v1::ReferralNote {
    let signs = content.as_ref().and_then(|content| content.findings.as_ref());
    v1::ReferralNote {
        kind: note.kind as i32,
        facility: names::facility_name(view, note.facility),
        author: Some(request::author_message(note.author)),
        create_time: time::timestamp(note.written),
        suggestion: findings::suggest(signs).ok().flatten().map(findings::detailed_message),
        content,
    }
}
