//! The beds that no simulated ward reports, including those of two heart centres.

use super::{facility_name, request_id, wait_minutes};
use crate::bootstrap::{check_outcomes, sample_capabilities};
use crate::error::DemoError;
use crate::people::OPERATOR;
use api::v1;
use api::v1::capacity_service_client::CapacityServiceClient as Capacities;
use client::import::import_batch;
use client::{ClientError, Session, call};
use ledger::model::{Clues, Level, Text};
use synthetic::Establishment;

/// Each heart centre's serial number, its name, and how far north and east of the demo's hospital
/// it lies, in microdegrees.
const HEART_CENTRES: [(u32, &str, [i32; 2]); 2] = [
    (99_991, "Hospital Regional de Alta Especialidad Los Sauces", [60_000, 70_000]),
    (99_992, "Centro Médico y de Cardiología Las Palomas", [-130_000, -60_000]),
];

const CENTRE_WARDS: [&str; 3] = ["bed-emergency", "bed-intensive-adult", "bed-general-adult"];
const CENTRE_WARD_BEDS: u32 = 40;

/// A ward that has been silent for this long is counted again, well before it becomes stale.
const RECOUNT_MINUTES: u64 = 8;

/// Invents hospitals with catheterisation near the demo's, because a synthetic country may have
/// none that a heart attack can reach in time.
pub(crate) fn heart_centres(hospital: &Establishment) -> [Establishment; 2] {
    HEART_CENTRES.map(|(serial, name, offset)| invent(hospital, serial, name, Level::Third, offset))
}

/// Invents a hospital of the same state and institution, at an offset from `hospital`.
pub(super) fn invent(
    hospital: &Establishment,
    serial: u32,
    name: &str,
    level: Level,
    [north, east]: [i32; 2],
) -> Establishment {
    let mut record = hospital.record.clone();
    let prefix = &hospital.record.clues.as_str()[..5];
    let clues = |digit| Clues::parse(&format!("{prefix}{serial}{digit}")).expect("well-formed");
    record.clues = clues(clues(0).check_digit());
    record.aliases.clear();
    record.services.retain(|service| CENTRE_WARDS.contains(&service.code.as_str()));
    record.services.iter_mut().for_each(|ward| ward.beds = Some(CENTRE_WARD_BEDS));

    let profile = &mut record.profile;
    profile.name = Text::new(name).expect("a short name");
    profile.level = level;
    profile.position.latitude_e6 += north;
    profile.position.longitude_e6 += east;
    profile.telephone = Text::new(&format!("000 {serial:07}")).ok();
    profile.address = Text::new(&format!("Calle del Ejemplo {serial}")).ok();
    profile.capabilities = sample_capabilities(level);
    Establishment { record, patterns: Vec::new(), zone: hospital.zone }
}

/// Registers invented facilities, and gives their wards these numbers of free beds in turn.
pub(super) async fn open(
    session: &Session,
    centres: &[Establishment],
    free_beds: &[u32],
) -> Result<(), DemoError> {
    let records: Vec<_> = centres.iter().map(|centre| &centre.record).collect();
    check_outcomes(&import_batch(session, &records, false).await?, &[])?;

    let wards = centres.iter().flat_map(|centre| {
        let wards = centre.record.services.iter();
        wards.map(|ward| format!("{}/services/{}", facility_name(centre), ward.code))
    });
    let counts = wards.zip(free_beds.iter().copied().cycle()).map(|(name, free)| {
        let beds = v1::BedCount { free, occupied: CENTRE_WARD_BEDS - free, ..Default::default() };
        v1::WardCount { name, beds: Some(beds), ..Default::default() }
    });
    Ok(report(session, counts.collect()).await?)
}

/// Keeps repeating the last count of each silent ward, which also returns discharged patients'
/// beds. A visitor's own numbers stay as they are.
pub(super) async fn keep_counts_fresh(session: &Session) {
    loop {
        wait_minutes(RECOUNT_MINUTES).await;
        // After an error, the wards are still silent in the next round.
        drop(recount(session).await);
    }
}

async fn recount(session: &Session) -> Result<(), ClientError> {
    let silent_since = (output::tables::now().seconds() - 60 * RECOUNT_MINUTES) as i64;
    let request = v1::ListCapacitiesRequest {
        parent: "facilities/-".to_owned(),
        page_size: client::limits::PAGE_SIZE_MAX,
        ..Default::default()
    };

    let mut pages = client::pages!(Capacities::list_capacities, request);
    while let Some(mut page) = pages.next(session).await? {
        page.capacities.retain(|ward| ward.heard_time.is_some_and(|it| it.seconds <= silent_since));
        let counts = page.capacities.into_iter().map(|ward| v1::WardCount {
            name: ward.name,
            beds: ward.beds,
            available: ward.reported_available,
            ..Default::default()
        });
        report(session, counts.collect()).await?;
    }
    Ok(())
}

async fn report(session: &Session, counts: Vec<v1::WardCount>) -> Result<(), ClientError> {
    if counts.is_empty() {
        return Ok(());
    }
    send!(session, OPERATOR, Capacities::report_capacity, ReportCapacityRequest { counts })
        .map(drop)
}
