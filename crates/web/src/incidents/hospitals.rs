//! The distribution of an incident's patients, as a list of hospitals and a map.

use super::{patient, patient_url};
use crate::components::{datetime, nearby_map, places};
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::Order as _;
use api::v1::{self, IncidentPatient, Triage};
use i18n::t;
use maud::{Html, html};
use output::tables::{incidents, labels};
use std::collections::BTreeMap;

/// An incident, its patients and their hospitals.
pub(super) struct Distribution {
    pub incident: v1::Incident,
    pub patients: Vec<IncidentPatient>,
    /// The counts on which the preview of an evacuation is based.
    pub wards: Vec<v1::EvacuatedWard>,
    directory: FacilityDirectory,
}

impl Distribution {
    pub async fn load(
        context: &RequestContext<'_>,
        response: v1::IncidentResponse,
    ) -> Result<Self, PageError> {
        let v1::IncidentResponse { incident, patients, wards, .. } = response;
        let names = patients.iter().map(|it| &it.facility).collect();
        let directory = context.fetch_directory(names).await?;
        Ok(Self { incident: incident.required("incident")?, patients, wards, directory })
    }

    /// Returns each hospital with its patients, the nearest first.
    fn by_hospital(&self) -> Vec<(&v1::Facility, Vec<&IncidentPatient>)> {
        let mut groups: BTreeMap<&str, Vec<_>> = BTreeMap::new();
        for patient in self.open_patients().filter(|it| !it.facility.is_empty()) {
            groups.entry(&patient.facility).or_default().push(patient);
        }

        let mut all: Vec<_> =
            groups.into_iter().map(|(name, it)| (self.directory.get(name), it)).collect();
        all.order_by_key(|(_, patients)| distance(patients).unwrap_or(u32::MAX));
        all
    }

    fn open_patients(&self) -> impl Iterator<Item = &IncidentPatient> {
        self.patients.iter().filter(|it| it.close_reason == 0)
    }

    pub fn hospitals(&self, context: &RequestContext<'_>) -> Card {
        let mut card = Card::new(t!(context, "incident-hospitals")).live("distribution");
        let unplaced: Vec<_> = self.open_patients().filter(|it| it.facility.is_empty()).collect();
        let count = unplaced.len();
        if unplaced.iter().any(|it| it.referral.is_empty()) {
            // The patients of a preview have no page yet.
            card = card.body(Notice::warning(t!(context, "incident-unplaced", count)));
        } else if count > 0 {
            let links = html! { span.chips { @for it in unplaced {
                (Button::link(&it.wristband, patient_url(&self.incident.name, &it.referral)))
            } } };
            let notice = Notice::warning(t!(context, "incident-still-searching", count));
            card = card.body(notice.advice(links));
        }

        // Only a few rows fit on the board, so those with a warning come first.
        let mut hospitals: Vec<_> = self.by_hospital().into_iter().enumerate().collect();
        hospitals
            .order_by_key(|(_, (_, all))| all.iter().all(|it| incidents::warning(it).is_none()));
        card.counted_list(hospitals.into_iter().map(|(index, (hospital, patients))| {
            row(context, hospital, &patients).lead(html! { span.disc.rank { (index + 1) } })
        }))
    }

    pub fn map(&self, context: &RequestContext<'_>) -> Html {
        let pins: Vec<_> = self
            .by_hospital()
            .into_iter()
            .map(|(hospital, _)| v1::Candidate {
                facility_display_name: hospital.display_name.clone(),
                position: hospital.position,
                ..Default::default()
            })
            .collect();
        nearby_map::render(context, self.incident.site, &self.incident.title, &pins)
    }
}

fn distance(patients: &[&IncidentPatient]) -> Option<u32> {
    patients.iter().find_map(|it| Some(it.route.as_ref()?.distance_metres))
}

fn row(
    context: &RequestContext<'_>,
    hospital: &v1::Facility,
    patients: &[&IncidentPatient],
) -> Item {
    let mut by_level = BTreeMap::<Triage, u32>::new();
    for patient in patients {
        *by_level.entry(patient.triage()).or_default() += 1;
    }

    let longest = patients
        .iter()
        .copied()
        .filter_map(incidents::minutes_to_treatment)
        .max()
        .map(datetime::format_duration);
    let longest = ui::optional(longest.map(|time| t!(context, "incident-treated-within", time)));
    let institution = places::institution_label(&hospital.institution);
    let notice = patients.iter().find_map(|it| patient::warning(context, it)).or_else(|| {
        let receipt = patients.iter().find_map(|it| it.acknowledgement.as_ref())?;
        Some(Tag::good(context.cell_title(labels::acknowledgement(receipt.status))).icon(Icon::Ok))
    });

    Item::new(&hospital.display_name)
        .meta(&[&institution, &ui::telephone(&hospital.telephone), &longest])
        .end(html! { p.chips {
            @for (level, count) in by_level { (count_chip(context, level, count)) }
            (ui::optional(notice))
        } })
}

fn count_chip(context: &RequestContext<'_>, level: Triage, count: u32) -> Html {
    let text = match level {
        Triage::Red => t!(context, "incident-red-count", count),
        Triage::Orange => t!(context, "incident-orange-count", count),
        Triage::Yellow => t!(context, "incident-yellow-count", count),
        Triage::Green => t!(context, "incident-green-count", count),
        Triage::Blue | Triage::Unspecified => {
            return html! { (count) " " (ui::triage(context, level.into())) };
        }
    };
    ui::triage_chip(level.into(), text)
}
