//! A busy night at the regulation centre of the demo's state.

use super::beds::{invent, open};
use super::patients::sample_phone;
use super::referrals::{self, Case, Condition, UNPLACEABLE_CONDITION};
use super::staff::{OTHER_HOSPITALS_DESK, REGULATORS};
use super::{as_staff, diversion, facility_name, report, request_id, wait_minutes};
use crate::error::DemoError;
use crate::people::OPERATOR;
use api::v1::regulation_service_client::RegulationServiceClient as Regulation;
use api::v1::transfer_service_client::TransferServiceClient as Transfers;
use api::v1::{self, BedArea, Pathway, ReferralStage as Stage, Triage};
use client::{ClientError, Session, call};
use ledger::model::Level;
use std::sync::Arc;
use std::time::Duration;
use synthetic::Establishment;

/// Each hospital's name, its level, and how far north and east of their town it lies, in
/// microdegrees.
const HOSPITALS: [(&str, Level, [i32; 2]); 7] = [
    ("Hospital de Especialidades La Cantera", Level::Third, [20_000, 0]),
    ("Hospital de Traumatología y Ortopedia Los Volcanes", Level::Third, [-40_000, 50_000]),
    ("Hospital General Los Manantiales", Level::Second, [160_000, 40_000]),
    ("Hospital Comunitario La Mixteca", Level::Second, [-170_000, 90_000]),
    ("Hospital Integral Los Ahuehuetes", Level::Second, [60_000, 190_000]),
    ("Hospital General Las Azaleas", Level::Second, [-90_000, -120_000]),
    ("Hospital Integral Los Manzanos", Level::Second, [120_000, -110_000]),
];

/// The free beds of their wards, in turn. Some are full.
const FREE_BEDS: [u32; 9] = [14, 0, 6, 11, 5, 12, 0, 3, 8];

/// The serial number of the regulation centre's CLUES. The hospitals' follow it.
const CENTRE_SERIAL: u32 = 99_980;

/// How long a case stays as it began, unless the visitor moves it on.
const WAIT_MINUTES: u64 = 12;

/// The pause between the first cases, so that they do not delay the demo's other samples.
const START_PAUSE: Duration = Duration::from_millis(500);

const SHIFT_NOTE: &str = "Ambulancia 12 en el taller. Hay niebla en la sierra: sumen 30 minutos.";

/// Who has a case when it begins.
#[derive(Clone, Copy)]
enum Holder {
    Nobody,
    Visitor,
    Colleague,
}

/// A case's condition and pathway, its first stage, and who has it.
type Plan = (Condition, Pathway, Stage, Holder);

const fn plans() -> [Plan; 16] {
    use BedArea::{Emergency, General, Intensive};
    use Holder::{Colleague, Nobody, Visitor};
    use Pathway::{HeartAttack, Stroke, Trauma, Unspecified};
    use Stage::{Accepted, Departed, Offered, Searching};
    use Triage::{Orange, Red, Yellow};
    [
        (("Dolor torácico con elevación del ST", Emergency, Red), HeartAttack, Accepted, Nobody),
        (UNPLACEABLE_CONDITION, Unspecified, Searching, Visitor),
        (("Hemiparesia súbita", Emergency, Red), Stroke, Accepted, Visitor),
        (("Atropellamiento", Emergency, Red), Trauma, Departed, Colleague),
        (("Infarto inferior", Emergency, Red), HeartAttack, Departed, Visitor),
        (("Choque séptico", Intensive, Red), Unspecified, Departed, Colleague),
        (("Neumonía grave", Intensive, Orange), Unspecified, Accepted, Nobody),
        (("Sangrado digestivo", Emergency, Orange), Unspecified, Accepted, Colleague),
        (("Cetoacidosis", Intensive, Orange), Unspecified, Departed, Nobody),
        (("Caída de altura", Emergency, Orange), Trauma, Departed, Colleague),
        (("Crisis hipertensiva", Emergency, Orange), Unspecified, Departed, Visitor),
        (("Pie diabético", General, Yellow), Unspecified, Offered, Nobody),
        (("Fractura de cadera", General, Yellow), Unspecified, Offered, Nobody),
        (("Colecistitis", General, Yellow), Unspecified, Departed, Colleague),
        (("Falla renal", General, Yellow), Unspecified, Departed, Nobody),
        (("Pielonefritis", General, Yellow), Unspecified, Departed, Nobody),
    ]
}

/// Invents the regulation centre of the state of the demo's hospital.
pub(super) fn centre(hospital: &Establishment) -> Establishment {
    let name = "Centro Regulador de Urgencias Médicas";
    let mut centre = invent(hospital, CENTRE_SERIAL, name, Level::NotApplicable, [0, 0]);
    centre.record.services.clear();
    centre
}

/// Invents hospitals around the state's town that is farthest from the demo's hospital, so that the
/// night's patients leave its beds to the visitor.
pub(crate) fn night_hospitals(hospital: &Establishment) -> Vec<Establishment> {
    let here = hospital.record.profile.position;
    let state = geography::find_state(hospital.record.clues.state());
    let towns = state.expect("a synthetic hospital is in a state").towns.iter();
    let offsets = towns.map(|town| {
        let [north, west] = [town.north_centidegrees, town.west_centidegrees].map(|it| it * 10_000);
        [north - here.latitude_e6, -west - here.longitude_e6]
    });
    let town = offsets.max_by_key(|[north, east]| north.abs() + east.abs());
    let [town_north, town_east] = town.expect("a state has a town");

    let numbered = HOSPITALS.into_iter().zip(CENTRE_SERIAL + 1..);
    numbered
        .map(|((name, level, [north, east]), serial)| {
            invent(hospital, serial, name, level, [town_north + north, town_east + east])
        })
        .collect()
}

/// Gives each facility two on-call phones and an entrance. Their texts reach the demo's phone.
pub(super) async fn list_on_call_phones(
    session: &Session,
    facilities: &[&Establishment],
) -> Result<(), ClientError> {
    for facility in facilities {
        let labels = if facility.record.services.is_empty() {
            ["Regulador de guardia", "Jefatura del CRUM"]
        } else {
            ["Urgenciólogo de guardia", "Jefatura de guardia"]
        };
        let phones = labels.into_iter().zip(2..).map(|(label, number)| v1::OnCallPhone {
            label: label.to_owned(),
            number: sample_phone(number + 2 * u32::from(facility.record.services.is_empty())),
            ..Default::default()
        });

        let name = facility_name(facility);
        let entrance = "Rampa de urgencias, calle de la Muestra".to_owned();
        let on_call = Some(v1::OnCall { phones: phones.collect(), entrance });
        send!(session, OPERATOR, Transfers::put_on_call, PutOnCallRequest { name, on_call })?;
    }
    Ok(())
}

/// Opens the centre, and keeps its cases coming. `regulators` become the sessions of its staff.
pub(crate) async fn run_night(
    session: Arc<Session>,
    regulators: [Session; 2],
    hospital: Establishment,
) {
    let centre = centre(&hospital);
    let hospitals = night_hospitals(&hospital);
    let [visitor, colleague] = regulators;
    let night = Night {
        session: &session,
        visitor: as_staff(visitor, REGULATORS[0].0, &centre),
        colleague: as_staff(colleague, REGULATORS[1].0, &centre),
    };
    report("facility regulate", night.open(&centre, &hospitals).await);

    let senders = hospitals.iter().filter(|it| it.record.profile.level == Level::Second).cycle();
    let cases = plans().into_iter().zip(senders).zip(0..).map(async |((plan, origin), nth)| {
        tokio::time::sleep(START_PAUSE * nth).await;
        loop {
            // Errors are expected: a ward may fill, or a visitor may end a case.
            drop(night.run_case(plan, origin).await);
            wait_minutes(1).await;
        }
    });
    futures::future::join_all(cases).await;
}

struct Night<'a> {
    session: &'a Session,
    visitor: Session,
    colleague: Session,
}

impl Night<'_> {
    async fn open(
        &self,
        centre: &Establishment,
        hospitals: &[Establishment],
    ) -> Result<(), DemoError> {
        let session = self.session;
        open(session, std::slice::from_ref(centre), &[]).await?;
        open(session, hospitals, &FREE_BEDS).await?;
        list_on_call_phones(session, &[centre, &hospitals[0], &hospitals[1]]).await?;
        diversion::suspend_scanner(session, &hospitals[2]).await?;

        let (name, enabled) = (facility_name(centre), true);
        send!(
            session,
            OPERATOR,
            Regulation::set_regulation_centre,
            SetRegulationCentreRequest { name, enabled }
        )?;

        let request = v1::GetRegulationCentreRequest {
            consistency: Some(v1::Consistency {
                want: Some(v1::consistency::Want::Linearizable(true)),
            }),
        };
        let stored = self.colleague.read(call!(Regulation::get_regulation_centre, request)).await?;
        if stored.notes.is_empty() {
            let change = Some(v1::change_shift_notes_request::Change::Add(SHIFT_NOTE.to_owned()));
            let author = REGULATORS[1].0;
            send!(
                self.colleague,
                author,
                Regulation::change_shift_notes,
                ChangeShiftNotesRequest { change }
            )?;
        }
        Ok(())
    }

    async fn run_case(&self, plan: Plan, origin: &Establishment) -> Result<(), ClientError> {
        let (condition, pathway, stage, holder) = plan;
        let author = OTHER_HOSPITALS_DESK;
        let case = Case { origin, near: origin, author, condition, pathway, stage };
        let referral = referrals::create(self.session, case).await?;

        let regulator = match holder {
            Holder::Nobody => None,
            Holder::Visitor => Some((&self.visitor, REGULATORS[0].0)),
            Holder::Colleague => Some((&self.colleague, REGULATORS[1].0)),
        };
        if let Some((session, login)) = regulator {
            let (name, regulator) = (referral.clone(), Some(login));
            send!(session, login, Regulation::assign_case, AssignCaseRequest { name, regulator })?;
        }

        let created = referrals::fetch(self.session, referral.clone()).await?;
        if created.stage() == Stage::Accepted {
            let (name, unit) = (referral.clone(), format!("Ambulancia {:02}", created.id % 30 + 1));
            send!(self.session, author, Transfers::put_crew, PutCrewRequest { name, unit })?;
        }
        if stage == Stage::Accepted {
            wait_minutes(WAIT_MINUTES).await;
        }
        referrals::follow(self.session, referral, case).await
    }
}
