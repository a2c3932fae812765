//! Shows a caller the need that a request describes.

use super::record::Record;
use super::{Requester, Stated, assess};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::{need, referral, request};
use api::v1::{self, need::Kind};

pub(crate) async fn preview(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AssessNeedRequest,
) -> Result<v1::AssessNeedResponse, ApiError> {
    let view = gateway.read(call, None).await?;
    let author = input.author.as_ref();
    let requester = Requester::of(call, author)?;
    let stated = Stated {
        summary: input.summary.as_ref(),
        origin: referral::resolve_facility(&view, "origin", &input.origin)?,
        ..Stated::new(input.need.as_ref(), input.triage, requester, gateway.now(&view))
    };
    if !input.person.is_empty() {
        gateway.authorize_search(call, &view, &input.person)?;
    }
    let record = Record::read(gateway, call, &view, author, &input.person, &stated)?;
    let mut assessment = assess(&view, &stated, &record)?;

    if let Some(assessed) = assessment.need.as_mut().filter(|it| names_place(it)) {
        let parsed = need::read(assessed, stated.time).map_err(|error| error.within("need"))?;
        need::check(&view, &parsed, request::parse_triage("triage", assessment.triage)?)?;
    }
    let is_age_stated =
        stated.age_years().is_some() || stated.need.is_some_and(|it| it.age_years.is_some());
    if let Some(assessed) = &mut assessment.need
        && record.patient.age_years.is_some()
        && !is_age_stated
    {
        keep_only_age_class(assessed);
    }

    Ok(v1::AssessNeedResponse {
        need: assessment.need,
        triage: assessment.triage,
        suggested_pathways: assessment.suggested_pathways.into_iter().map(i32::from).collect(),
        needs_onset: assessment.needs_onset,
        onset_unclear: assessment.is_onset_unclear,
    })
}

/// Whether a need names a specialty or a type of bed.
const fn names_place(need: &v1::Need) -> bool {
    !matches!(need.kind, None | Some(Kind::Bed(v1::BedNeed { area: 0, .. })))
}

/// Reveals no more of a recorded age than the choice of a ward does.
fn keep_only_age_class(need: &mut v1::Need) {
    let has_cots = matches!(need.kind, Some(Kind::Bed(bed)) if need::has_cots(bed.area()));
    if let Some(years) = need.age_years.take()
        && need.age_class == 0
    {
        need.age_class = need::class_in_area(has_cots, years) as i32;
    }
}
