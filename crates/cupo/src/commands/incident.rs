//! `cupo incident`.

use super::options::death::DeathArgs;
use super::options::fields::position;
use super::options::person_args::{PersonArgs, person_reference};
use crate::commands::{CommandError, Context};
use api::convert::incident::group_need;
use api::names::{Name, NameField};
use api::v1::incident_service_client::IncidentServiceClient as Incidents;
use api::v1::{self, Triage};
use clap::{Args, Subcommand};
use client::LATEST;
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::values::wristband::Wristband;
use input::values::{self, Location, choices};
use ledger::model::{Clues, IncidentId};
use output::tables::incidents;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Subcommand)]
pub enum IncidentCommand {
    #[command(about = localize(t!("incident-help-open")))]
    Open {
        #[arg(value_name = "TEXT", help = localize(t!("incident-title")))]
        title: String,
        #[arg(long, value_name = "LOCATION", value_parser = input::location::parse_location,
            help = localize(t!("incident-site")), allow_hyphen_values = true)]
        near: Location,
        #[command(flatten)]
        opening: OpeningArgs,
    },
    #[command(about = localize(t!("incident-help-evacuate")))]
    Evacuate {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[command(flatten)]
        opening: OpeningArgs,
    },
    #[command(about = localize(t!("incident-help-add")))]
    Add {
        #[command(flatten)]
        incident: IncidentArg,
        #[command(flatten)]
        patients: PatientArgs,
    },
    #[command(about = localize(t!("incident-help-show")))]
    Show(IncidentArg),
    #[command(about = localize(t!("incident-help-list")))]
    List,
    #[command(about = localize(t!("incident-help-identify")))]
    Identify {
        #[arg(value_parser = Wristband::parse, value_name = "WRISTBAND",
            help = localize(t!("incident-help-wristband")))]
        wristband: Wristband,
        #[command(flatten)]
        person: PersonArgs,
        #[command(flatten)]
        death: DeathArgs,
    },
    #[command(about = localize(t!("incident-help-unidentify")))]
    Unidentify {
        #[arg(value_parser = Wristband::parse, value_name = "WRISTBAND",
            help = localize(t!("incident-help-wristband")))]
        wristband: Wristband,
    },
    #[command(about = localize(t!("incident-help-cancel")))]
    Cancel(IncidentArg),
    #[command(about = localize(t!("incident-help-decline")))]
    Decline(DeclineArgs),
}

#[derive(Clone, Debug, Args)]
pub struct DeclineArgs {
    #[command(flatten)]
    incident: IncidentArg,
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    clues: Clues,
    #[arg(value_parser = values::parse_referral_id, value_name = "REFERRAL", required = true,
        help = localize(t!("incident-help-decline-referrals")))]
    referrals: Vec<u64>,
    #[arg(long, value_name = "N", help = localize(t!("incident-help-keep")))]
    keep: u32,
    #[arg(long, help = localize(t!("incident-help-no-suspend")))]
    no_suspend: bool,
}

#[derive(Clone, Debug, Args)]
pub struct IncidentArg {
    #[arg(value_parser = values::parse_numbered::<IncidentId>, value_name = "INCIDENT",
        help = localize(t!("incident-help-number")))]
    name: String,
}

#[derive(Clone, Debug, Args)]
pub struct OpeningArgs {
    #[arg(long, value_parser = choices::justification,
        value_name = "life-in-danger|unable-to-consent|…", help = localize(t!("incident-reason")))]
    reason: i32,
    #[command(flatten)]
    patients: PatientArgs,
}

#[derive(Clone, Debug, Args)]
pub struct PatientArgs {
    #[arg(long, value_name = "N", help = localize(t!("incident-help-count")))]
    red: Option<u32>,
    #[arg(long, value_name = "N", help = localize(t!("incident-help-count")))]
    orange: Option<u32>,
    #[arg(long, value_name = "N", help = localize(t!("incident-help-count")))]
    yellow: Option<u32>,
    #[arg(long, value_name = "N", help = localize(t!("incident-help-count")))]
    green: Option<u32>,
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true,
        help = localize(t!("incident-help-deceased")))]
    deceased: u32,
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true,
        help = localize(t!("incident-need")))]
    bed: String,
    #[arg(long, value_name = "adult|paediatric", value_parser = values::age_group,
        help = localize(t!("incident-help-age")))]
    age: Option<i32>,
    #[arg(long, value_name = "trauma|obstetric|…",
        value_parser = values::pathways::parse_pathway, help = localize(t!("pathway-help")))]
    pathway: Option<i32>,
    #[arg(long, conflicts_with = "pathway", help = localize(t!("pathway-help-decline")))]
    no_pathway: bool,
    #[arg(long, help = localize(t!("incident-help-dry-run")))]
    dry_run: bool,
}

impl PatientArgs {
    fn groups(&self) -> Vec<v1::PatientGroup> {
        let counts = [
            (Triage::Red, self.red),
            (Triage::Orange, self.orange),
            (Triage::Yellow, self.yellow),
            (Triage::Green, self.green),
        ];
        let declined = self.no_pathway.then_some(v1::Pathway::Unspecified.into());
        let need = group_need(None, self.age, self.pathway.or(declined));
        let groups = counts.into_iter().filter_map(|(triage, count)| {
            Some(v1::PatientGroup {
                count: count?,
                triage: triage.into(),
                need: Some(need.clone()),
                description: self.bed.clone(),
            })
        });
        groups.collect()
    }
}

/// Runs a subcommand of `cupo incident`.
pub async fn run(context: &Context, command: IncidentCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let blank =
        v1::CreateIncidentRequest { author, request_id: request_id.clone(), ..Default::default() };
    let policy_version = None;
    let is_adding = !matches!(command, IncidentCommand::Show(_) | IncidentCommand::Cancel(_));
    let response = match command {
        IncidentCommand::Open { title, near, opening } => {
            let site = Some(position(near));
            open(context, &opening, v1::CreateIncidentRequest { title, site, ..blank }).await?
        }
        IncidentCommand::Evacuate { clues, opening } => {
            let evacuated_facility = Name::Facility(clues.as_str()).to_string();
            open(context, &opening, v1::CreateIncidentRequest { evacuated_facility, ..blank })
                .await?
        }
        IncidentCommand::Add { incident, patients } => {
            let request = v1::AddIncidentPatientsRequest {
                name: incident.name,
                groups: patients.groups(),
                deceased_count: patients.deceased,
                preview: patients.dry_run,
                policy_version,
                author,
                request_id,
            };
            request!(context, send, Incidents::add_incident_patients, request)?
        }
        IncidentCommand::Show(IncidentArg { name }) => {
            let request =
                v1::GetIncidentRequest { name, consistency: LATEST, ..Default::default() };
            request!(context, read, Incidents::get_incident, request)?
        }
        IncidentCommand::Cancel(IncidentArg { name }) => {
            let request = v1::CancelIncidentRequest { name, policy_version, author, request_id };
            request!(context, send, Incidents::cancel_incident, request)?
        }
        IncidentCommand::Identify { wristband, person, death } => {
            let person = Some(person_reference(&person)?);
            let name = find_referral(context, wristband).await?;
            let request = v1::IdentifyPatientRequest {
                name,
                person,
                death_confirmed: death.confirmed(),
                policy_version,
                author,
                request_id,
            };
            let response = request!(context, send, Incidents::identify_patient, request)?;
            return context.print_changed(&request.name, response.revision);
        }
        IncidentCommand::Unidentify { wristband } => {
            let name = find_referral(context, wristband).await?;
            let request =
                v1::UndoIdentificationRequest { name, policy_version, author, request_id };
            let response = request!(context, send, Incidents::undo_identification, request)?;
            return context.print_undone(&request.name, &response);
        }
        IncidentCommand::Decline(args) => return decline(context, args).await,
        IncidentCommand::List => return list(context).await,
    };
    context.print_all(&incidents::PATIENT, &response.patients, incidents::patient)?;
    print_notices(context, &response);
    if is_adding {
        let mut needs = response.patients.iter().filter_map(|it| it.need.as_ref());
        super::place::find::print_assumed_pathway(context, needs.find(|it| it.pathway_assumed));
    }
    Ok(Exit::Success)
}

async fn open(
    context: &Context,
    args: &OpeningArgs,
    mut request: v1::CreateIncidentRequest,
) -> Result<v1::IncidentResponse, CommandError> {
    request.justification = args.reason;
    request.groups = args.patients.groups();
    request.deceased_count = args.patients.deceased;
    request.preview = args.patients.dry_run;
    let response = request!(context, send, Incidents::create_incident, request)?;
    if let Some(incident) = response.incident.as_ref().filter(|it| !it.name.is_empty()) {
        context.print_notice(t!("incident-opened-notice", id = incident.name.id()));
    }
    Ok(response)
}

async fn decline(context: &Context, args: DeclineArgs) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let referrals = args.referrals.iter().map(|id| Name::Referral(*id).to_string()).collect();
    let request = v1::DeclineCasualtiesRequest {
        name: args.incident.name,
        facility: Name::Facility(args.clues.as_str()).to_string(),
        groups: vec![v1::CasualtyGroup { referrals, keep_count: args.keep }],
        suspend: !args.no_suspend,
        policy_version: None,
        author,
        request_id,
    };
    let response = request!(context, send, Incidents::decline_casualties, request)?;

    context.print_notice(t!("incident-declined", count = response.declined_count));
    if response.excess_count > 0 {
        context.print_notice(t!("incident-already-left", count = response.excess_count));
    }
    context.print_changed(&request.name, response.revision)
}

/// Returns the resource name of a wristband's referral.
async fn find_referral(context: &Context, wristband: Wristband) -> Result<String, CommandError> {
    let Wristband { incident: name, label } = wristband;
    let request = v1::GetIncidentRequest { name, consistency: LATEST, ..Default::default() };
    let board = request!(context, read, Incidents::get_incident, request)?;
    let patient = board.patients.into_iter().find(|it| it.wristband == label);
    let missing = || LocalError::impossible(t!("incident-no-such-wristband", wristband = label));
    Ok(patient.ok_or_else(missing)?.referral)
}

async fn list(context: &Context) -> Result<Exit, CommandError> {
    let request = v1::ListIncidentsRequest { consistency: LATEST, ..Default::default() };
    let pages = client::pages!(Incidents::list_incidents, request);
    let all = pages.collect(&context.session, |page| page.incidents).await?;

    context.print_all(&incidents::INCIDENT, &all, incidents::incident)?;
    Ok(Exit::Success)
}

/// Counts the patients with an open referral, by their hospital's name and CLUES.
fn hospital_totals(patients: &[v1::IncidentPatient]) -> BTreeMap<(&str, &str), usize> {
    let mut totals = BTreeMap::new();
    for patient in patients.iter().filter(|it| !it.facility.is_empty() && it.close_reason == 0) {
        let hospital = (patient.facility_display_name.as_str(), patient.facility.clues());
        *totals.entry(hospital).or_insert(0) += 1;
    }
    totals
}

fn print_notices(context: &Context, response: &v1::IncidentResponse) {
    for uncounted in response.wards.iter().filter(|ward| ward.occupied.is_none()) {
        context.print_notice(t!("incident-uncounted", ward = uncounted.ward));
    }
    let patients = &response.patients;
    for ((name, clues), count) in hospital_totals(patients) {
        context.print_notice(t!("incident-hospital-total", name, clues, count));
    }
    let count = patients.iter().filter(|it| it.facility.is_empty() && it.close_reason == 0).count();
    if count > 0 {
        context.print_notice(t!("incident-unplaced", count));
    }
    if response.incident.as_ref().is_some_and(|it| !it.evacuated_facility.is_empty()) {
        context.print_notice(t!("incident-stays-closed").into());
    }
    if patients.iter().any(|it| it.referral.is_empty()) {
        context.print_notice(t!("incident-preview-only").into());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn totals_count_placed_patients_by_hospital() {
        let patients = ["facilities/A", "facilities/B", "", "facilities/A"]
            .map(|name| v1::IncidentPatient { facility: name.into(), ..Default::default() });
        assert_eq!(hospital_totals(&patients), BTreeMap::from([(("", "A"), 2), (("", "B"), 1)]));
    }
}
