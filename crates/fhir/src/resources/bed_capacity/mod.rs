//! MeasureReport: the current beds of a ward or facility, in the groups of US SAFR.

mod categories;
mod groups;

use super::service;
use crate::context::{Context, linearizable, min_revision};
use crate::elements::{Elements, Form};
use crate::error::{Error, Result};
use crate::limits::PAGE_SIZE_MAX;
use crate::parameters::Parameter;
use crate::reply::Page;
use crate::terminology::{CLUES_SYSTEM, LOINC, hl7_concept, reference, reference_text, token_code};
use crate::{ids, time};
use api::names::{Name, NameField};
use api::v1::{self, ErrorReason, Freshness, service_kind::Kind};
use calendar::rfc3339;
use categories::{ALL, Category, PARTS};
use groups::{Count, Ward};
use i18n::{Texts, t};
use ledger::model::Moment;
use serde_json::{Value, json};

/// The search parameters.
pub const SEARCH: &[Parameter] = &[
    Parameter::new("subject", "reference"),
    Parameter::new("reporter", "reference"),
    Parameter::new("reporter.partof", "reference"),
    Parameter::new("reporter.address-state", "string"),
];

/// The measure that the reports follow. SAFR publishes its bed capacity measure as an example.
const MEASURE: &str = "http://hl7.org/fhir/us/safr/Measure/BedCapacityMeasureExample|1.0.0";

/// The elements of a report. The groups' codes define what is counted, whatever the `measure`.
const ELEMENTS: Elements = Elements {
    read: &[
        ("status", Form::Text),
        ("type", Form::OneOf(&["individual", "summary", "subject-list"])),
        ("measure", Form::Text),
        ("subject", Form::Object),
        ("period", Form::Object),
        ("group", Form::List),
        ("group.code", Form::Object),
        ("group.population", Form::List),
    ],
    descriptive: "identifier contained date reporter improvementNotation evaluatedResource \
        group.measureScore group.stratifier",
};

/// What a report is about: a facility, or one of its wards.
struct Subject {
    facility: v1::Facility,
    /// The ward's resource name.
    ward: Option<String>,
}

impl Subject {
    /// Fetches the subject with this Location ID.
    async fn fetch(context: &Context, id: &str) -> Result<Self> {
        let unknown = || Error::not_found("Location");
        let name = ids::facility_name(id).or_else(|| ids::service_name(id)).ok_or_else(unknown)?;
        let facility = context.facility(&name).await?;
        if !matches!(name.resource(), Some(Name::Service { .. })) {
            return Ok(Self { facility, ward: None });
        }
        let ward = service::find(&facility, &name).filter(|it| service::bed_type(it).is_some());
        Ok(Self { ward: Some(ward.ok_or_else(unknown)?.name.clone()), facility })
    }

    /// Fetches the subject that a reference or a CLUES token names.
    async fn referenced(context: &Context, field: &str, text: &str) -> Result<Self> {
        let id = token_code(text, CLUES_SYSTEM)
            .and_then(|it| context.referenced_id("Location", it))
            .filter(|id| ids::facility_name(id).or_else(|| ids::service_name(id)).is_some());
        Self::fetch(context, id.ok_or_else(|| Error::invalid(field, "Location/ID"))?).await
    }

    /// Returns the subject's wards.
    fn wards(&self) -> Vec<Ward<'_>> {
        let services = self.facility.services.iter();
        let own = services.filter(|it| self.ward.as_ref().is_none_or(|name| *name == it.name));
        let wards = own.filter_map(|it| {
            let is_open = service::is_open(&self.facility, it);
            Some(Ward { name: &it.name, bed: service::bed_type(it)?, is_open })
        });
        wards.collect()
    }

    /// Fetches the capacities of the subject's open wards.
    async fn capacities(
        &self,
        context: &Context,
        consistency: Option<v1::Consistency>,
    ) -> Result<Vec<v1::Capacity>> {
        let mut capacities = Vec::new();
        if let Some(name) = self.ward.clone() {
            let one =
                rpc!(context, Capacities.get_capacity(GetCapacityRequest { name, consistency }))?;
            capacities.extend(one.capacity);
        } else {
            let pages = rpc_pages!(Capacities.list_capacities(ListCapacitiesRequest {
                parent: self.facility.name.clone(),
                page_size: PAGE_SIZE_MAX,
                consistency,
            }));
            capacities = pages.collect(context, |page| page.capacities).await?;
        }
        let wards = self.wards();
        capacities.retain(|capacity| wards.iter().any(|it| it.is_open && it.name == capacity.name));
        Ok(capacities)
    }

    async fn report(
        &self,
        context: &Context,
        consistency: Option<v1::Consistency>,
    ) -> Result<Value> {
        let capacities = self.capacities(context, consistency).await?;
        Ok(resource(context, self.ward.as_ref().unwrap_or(&self.facility.name), &capacities))
    }
}

/// Reads the current report of a facility or ward, which has the ID of its Location.
pub async fn read(context: &Context) -> Result<Value> {
    Subject::fetch(context, &context.id).await?.report(context, None).await
}

/// Finds the report of one subject, or lists one report for each ward.
pub async fn search(context: &Context) -> Result<Page> {
    let (page_size, page_token) = context.parameters.page()?;
    if let Some(text) = context.parameters.get("subject") {
        let others = ["reporter", "reporter.partof", "reporter.address-state"];
        context.parameters.exclude("subject", &others)?;
        let report =
            Subject::referenced(context, "subject", text).await?.report(context, None).await?;
        return Ok(Page::new([report], String::new()));
    }
    let facility = context.facility_parameter("reporter", "Organization")?;
    let page = rpc!(
        context,
        Capacities.list_capacities(ListCapacitiesRequest {
            parent: if facility.is_empty() { "facilities/-".to_owned() } else { facility },
            institution_code: context.institution_parameter("reporter.partof")?,
            state: context.state_parameter("reporter.address-state")?,
            page_size,
            page_token,
        })
    )?;
    let reports = page.capacities.chunks(1).map(|ward| resource(context, &ward[0].name, ward));
    Ok(Page::new(reports, page.next_page_token))
}

/// Records a report as bed counts, and returns the subject's resulting report.
pub async fn create(context: &Context) -> Result<Value> {
    let body = &context.body;
    context.require_values(&[("status", "complete")])?;
    ELEMENTS.check(context, body)?;
    // The beds were counted at some time in the period. Its start is the safe choice, because
    // patients who arrived after the count are subtracted from the free beds.
    let counted = body["period"]["start"]
        .as_str()
        .and_then(|text| rfc3339::parse(text).ok())
        .filter(|counted| *counted > Moment::ZERO)
        .ok_or_else(|| Error::invalid("MeasureReport.period.start", "2027-03-01T09:00:00-06:00"))?;
    let text = reference_text(&body["subject"]).unwrap_or_default();
    let subject = Subject::referenced(context, "MeasureReport.subject", &text).await?;
    let counts = match (&subject.ward, &subject.wards()[..]) {
        (Some(_), [ward]) => vec![(ward.name, groups::for_ward(body, &ward.bed)?)],
        (_, wards) => groups::for_facility(body, wards)?,
    };
    if groups::has_unrecorded(body, counts.len()) {
        context.warn(t!("fhir-count-partial"));
    }
    check_not_outdated(&subject.capacities(context, linearizable()).await?, &counts, counted)?;
    let counts = counts
        .into_iter()
        .map(|(name, Count { occupied, unoccupied })| v1::WardCount {
            name: name.to_owned(),
            beds: Some(v1::BedCount { free: unoccupied, occupied, ..Default::default() }),
            counted_time: api::time::timestamp(counted),
            ..Default::default()
        })
        .collect();
    let request_id = context.request_id().await?;
    let response =
        rpc!(context, Capacities.report_capacity(ReportCapacityRequest { counts, request_id }))?;
    let revision = check_recorded(&response.wards)?;
    let report = subject.report(context, min_revision(revision)).await;
    report.map_err(|_| Error::applied_but_not_read("MeasureReport"))
}

/// Returns the subject's current report, after an earlier create recorded its counts.
pub async fn find_created(context: &Context, _number: u64) -> Result<Option<Value>> {
    let text = reference_text(&context.body["subject"]).unwrap_or_default();
    let subject = Subject::referenced(context, "MeasureReport.subject", &text).await?;
    subject.report(context, linearizable()).await.map(Some)
}

/// Rejects a report whose count is older than a ward's last one, before any ward is recorded.
fn check_not_outdated(
    current: &[v1::Capacity],
    counts: &[(&str, Count)],
    counted: Moment,
) -> Result<()> {
    for capacity in current.iter().filter(|it| counts.iter().any(|(name, _)| *name == it.name)) {
        if let Some(last) = count_time(capacity).filter(|last| counted < *last) {
            let ward = ids::service_id(&capacity.name);
            let time = rfc3339::format(last);
            let text = t!("fhir-count-outdated", ward, time);
            return Err(Error::new(http::StatusCode::CONFLICT, "conflict", text)
                .at("MeasureReport.period.start"));
        }
    }
    Ok(())
}

/// Returns the revision of the last count, or the first rejection.
fn check_recorded(wards: &[v1::CountedWard]) -> Result<u64> {
    let outcomes = || wards.iter().filter_map(|ward| Some((ward, ward.outcome.as_ref()?)));
    let rejected =
        || outcomes().filter(|(_, outcome)| outcome.reason() != ErrorReason::Unspecified);
    let Some((ward, outcome)) = rejected().next() else {
        return Ok(outcomes().map(|(_, outcome)| outcome.revision).max().unwrap_or_default());
    };
    let entry = api::reason::catalogue_entry(outcome.reason());
    let problem = Texts::from_fn(|language| entry.message(&outcome.metadata, language));
    let ward = ids::service_id(&ward.name);
    let total = wards.len();
    let text =
        t!("fhir-count-rejected", ward, recorded = total - rejected().count(), total, problem);
    Err(Error::rejected(outcome.reason(), text))
}

fn count_time(capacity: &v1::Capacity) -> Option<Moment> {
    time::moment(capacity.counted_time.or(capacity.heard_time))
}

/// Returns the report about the facility or ward `name`. Wards without a recent count are left out,
/// which makes the report `pending`.
fn resource(context: &Context, name: &str, capacities: &[v1::Capacity]) -> Value {
    let is_ward = matches!(name.resource(), Some(Name::Service { .. }));
    let id = if is_ward { ids::service_id(name) } else { name.clues().to_owned() };
    let is_recent =
        |it: &&v1::Capacity| matches!(it.freshness(), Freshness::Fresh | Freshness::Aged);
    let recent: Vec<&v1::Capacity> = capacities.iter().filter(is_recent).collect();
    let groups = |category: &Category| {
        let covered = recent.iter().filter(|it| match it.kind.and_then(|kind| kind.kind) {
            Some(Kind::Bed(bed)) => {
                category.covers(&bed) || (is_ward && category.occupied == ALL.occupied)
            }
            _ => false,
        });
        let counts = covered.map(|it| [it.beds.unwrap_or_default().occupied, it.available]);
        let sums = counts.reduce(|sum, next| [sum[0] + next[0], sum[1] + next[1]]);
        let codes = [category.occupied, category.unoccupied];
        sums.into_iter().flatten().zip(codes).map(|(count, code)| group(code, count))
    };
    let times = || recent.iter().filter_map(|capacity| time::moment(capacity.heard_time));
    let start = rfc3339::format(times().min().unwrap_or(context.now));
    let end = rfc3339::format(times().max().unwrap_or(context.now));
    json!({
        "resourceType": "MeasureReport",
        "id": id,
        "status": if recent.len() == capacities.len() { "complete" } else { "pending" },
        "type": "individual",
        "measure": MEASURE,
        "subject": reference("Location", &id),
        "date": rfc3339::format(context.now),
        "reporter": reference("Organization", name.clues()),
        "period": { "start": start, "end": end },
        "group": std::iter::once(&ALL).chain(&PARTS).flat_map(groups).collect::<Vec<_>>(),
    })
}

fn group(code: &str, count: u32) -> Value {
    json!({
        "code": { "coding": [{ "system": LOINC, "code": code }] },
        "population": [{
            "code": hl7_concept("measure-population", "initial-population"),
            "count": count,
        }],
    })
}
