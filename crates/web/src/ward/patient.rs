//! What the ward's pages show of one patient.

use super::cases;
use crate::components::patients::{boxed_reason, headline};
use crate::components::{attachments, pathway, places, staff, suspensions};
use crate::incidents;
use crate::limits::{CLINICAL_PREVIEW_TIMEOUT, CLINICAL_PREVIEWS_MAX};
use crate::referrals::ward_fit;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui::{self, Button, Facts, Notice, Tag};
use api::convert::acknowledgement::awaited;
use api::convert::ward_table::ward_excludes_age;
use api::v1;
use futures::future::join_all;
use i18n::t;
use maud::{Html, html};
use prost_types::Timestamp;

/// A patient who has a bed here or asks for a place. Whatever the user may not see is absent.
#[derive(Default)]
pub struct Patient {
    pub referral: Option<v1::Referral>,
    pub name: Option<String>,
    pub summary: Option<v1::CaseSummary>,
    pub origin: Option<v1::Facility>,
    /// The staff member who sends the patient.
    pub sender: Option<String>,
    /// The newest transfer note.
    pub note: Option<v1::NoteContent>,
    files: Vec<v1::Attachment>,
}

/// A patient's referral and booking, of which at least one exists.
pub type Records<'a> = (Option<&'a v1::Referral>, Option<&'a v1::Commitment>);

/// Fetches the patient of each case, in order. The reads are audited.
pub async fn fetch_all<'a>(
    context: &RequestContext<'_>,
    cases: Vec<Records<'a>>,
) -> Result<Vec<Patient>, PageError> {
    let key = |(referral, bed): Records<'a>| bed.map(|it| &it.name).or(referral.map(|it| &it.name));
    let login = |(referral, bed): Records<'a>| {
        let author = referral.and_then(|it| it.author.as_ref());
        author.or_else(|| bed?.author.as_ref()).map(staff::login_resource)
    };
    let origin = |(referral, bed): Records<'a>| {
        referral.map(|it| &it.origin).or(bed.map(|it| &it.sender)).filter(|it| !it.is_empty())
    };

    let all = || cases.iter().copied();
    let people = context.fetch_patients(all().filter_map(key).collect()).await;
    let staff = context.fetch_staff_names(all().filter_map(login).collect()).await;
    let origins = context.fetch_directory(all().filter_map(origin).collect()).await?;

    let patients = all().map(|case| Patient {
        referral: case.0.cloned(),
        name: key(case).and_then(|key| people.name(key)).map(str::to_owned),
        summary: key(case).and_then(|key| people.summary(key)).cloned(),
        origin: origin(case).map(|name| origins.get(name).clone()),
        sender: login(case).and_then(|login| Some(staff.get(&login)?.text.clone())),
        ..Patient::default()
    });
    Ok(patients.collect())
}

/// Adds the first patients' notes and lists of files, unless that would delay the board. The
/// gateway journals repeated reads of these once, but every download, so no file is previewed.
pub async fn add_previews(context: &RequestContext<'_>, patients: &mut [Patient]) {
    let referred = patients.iter_mut().filter(|it| it.referral.is_some());
    let single = referred.filter(|it| it.incident().is_none()).take(CLINICAL_PREVIEWS_MAX);
    let reads = join_all(single.map(|patient| patient.add_preview(context)));

    if tokio::time::timeout(CLINICAL_PREVIEW_TIMEOUT, reads).await.is_err() {
        context.report_unavailable(t!("web-unavailable-notes"));
    }
}

impl Patient {
    async fn add_preview(&mut self, context: &RequestContext<'_>) -> Option<()> {
        let name = self.referral.as_ref()?.name.clone();
        let parent = name.clone();

        let notes = rpc!(context, Details.get_referral_notes(GetReferralNotesRequest { name }));
        let part = t!("web-unavailable-notes");
        let newest = context
            .optional(part, notes)?
            .notes
            .into_iter()
            .rfind(|it| it.kind() == v1::NoteKind::Transfer);
        self.note = newest.and_then(|note| note.content);

        let files = rpc!(context, Documents.get_attachments(GetAttachmentsRequest { parent }));
        self.files = context.optional(part, files)?.attachments;
        Some(())
    }

    pub fn incident(&self) -> Option<&str> {
        self.referral.as_ref().map(|it| &*it.incident).filter(|name| !name.is_empty())
    }

    pub fn announced_time(&self) -> Option<Timestamp> {
        self.referral.as_ref()?.announced_time
    }

    /// Returns whether the patient has an alert of their own, rather than an incident's or none.
    pub fn has_own_alert(&self) -> bool {
        self.incident().is_none() && self.referral.as_ref().and_then(awaited).is_some()
    }

    pub fn headline(&self, context: &RequestContext<'_>) -> String {
        headline(context, self.summary.as_ref())
    }

    /// Renders the triage level, the pathway and the treatment to prepare.
    pub fn chips(&self, context: &RequestContext<'_>) -> Html {
        html! { @if let Some(referral) = &self.referral {
            (ui::triage(context, referral.urgency))
            (pathway::render(context, referral.need.as_ref(), referral.treatment.as_ref()))
            (ward_fit::patient_tags(context, referral.need.as_ref()))
        } }
    }

    /// Returns the diagnosis, the reason for care and the allergies. Allergies that were not read
    /// are marked, so that they are not taken to be absent.
    pub fn condition(&self, context: &RequestContext<'_>) -> Facts {
        let diagnosis = self.note.as_ref().map(|it| &it.diagnosis);
        let reason = self.summary.as_ref().map(|it| &it.reason).filter(|it| Some(*it) != diagnosis);
        let allergies = match self.note.as_ref().map(|it| it.allergies.as_str()) {
            None => t!(context, "web-ward-allergies-unchecked"),
            Some("") => t!(context, "note-allergies-not-recorded"),
            Some(recorded) => recorded,
        };

        Facts::default()
            .with_some(t!(context, "web-ward-diagnosis"), diagnosis)
            .with_some(t!(context, "web-ward-reason"), reason.map(|it| boxed_reason(it)))
            .with(t!(context, "note-field-allergies"), allergies)
    }

    pub fn files(&self, context: &RequestContext<'_>) -> Html {
        html! { div.chips { @for file in &self.files {
            @if file.withdrawn { (Tag::warning(t!(context, "web-care-file-withdrawn"))) }
            @else { (attachments::open_link(context, file)) }
        } } }
    }

    /// Renders the name, the case's number and the wristband.
    pub fn identity(&self, context: &RequestContext<'_>, bed: &v1::Commitment) -> Html {
        let casualty = self.referral.as_ref().filter(|it| !it.wristband.is_empty());
        let wristband = html! { @if let Some(referral) = casualty {
            a href=(incidents::patient_url(&referral.incident, &referral.name)) {
                (t!(context, "incident-wristband")) " " (referral.wristband)
            }
        } };

        let number = cases::case_link(context, &bed.referral, bed.id);
        ui::meta(&[&ui::optional(self.name.as_ref()), &number, &wristband])
    }

    /// Names the facility and the staff member that send the patient.
    pub fn sent_by(&self, context: &RequestContext<'_>) -> Html {
        let origin = self
            .origin
            .iter()
            .flat_map(|it| [&it.display_name, places::institution_label(&it.institution)]);
        let sender = origin.chain(self.sender.as_deref()).collect::<Vec<_>>().join(", ");

        html! { @if !sender.is_empty() {
            small { (t!(context, "web-ward-referred")) " " (sender) }
        } }
    }

    pub fn call_button(&self) -> Html {
        ui::optional(self.origin.as_ref().and_then(|origin| Button::call(&origin.telephone)))
    }

    pub fn is_wrong_age(&self, facility: &v1::Facility, ward: &str) -> bool {
        let age_years = self.summary.as_ref().and_then(|it| it.age_years);
        ward_excludes_age(places::service_kind(facility, ward), age_years)
    }

    /// Warns if the bed does not suit the patient, or their treatment is in doubt.
    pub fn warnings(
        &self,
        context: &RequestContext<'_>,
        facility: &v1::Facility,
        bed: &v1::Commitment,
    ) -> Html {
        let is_wrong_age = self.is_wrong_age(facility, &bed.service);
        let age = is_wrong_age.then(|| t!(context, "web-ward-age-mismatch").to_owned());
        let kind = places::service_kind(facility, &bed.service);
        let fit = self
            .referral
            .as_ref()
            .and_then(|referral| ward_fit::receiver_warning(context, referral, kind))
            .map(str::to_owned);
        let suspension = suspensions::ward_warning(context, bed);

        html! { @for text in age.or(fit).into_iter().chain(suspension) {
            (Notice::warning(text).action(self.call_button()))
        } }
    }
}
