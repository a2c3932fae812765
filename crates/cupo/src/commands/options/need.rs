//! The arguments that describe a care need, shared by `place find` and `referral request`.

use super::fields::position;
use super::person_args::read_curp;
use crate::commands::{CommandError, Context};
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::person_reference::Person;
use api::v1::{
    AgeClass, BedArea, BedNeed, CaseSummary, Need, PersonReference, RegisterPersonRequest,
    SlotNeed, Specialty, need,
};
use bytes::Bytes;
use calendar::Zone;
use clap::{Args, ValueEnum};
use errors::LocalError;
use i18n::{localize, t};
use input::values::need::{Age, parse_age};
use input::values::time::TimeInput;
use input::values::{self, Location, ValueError, choices, time};
use ledger::model::{Capability, Clues, Moment};
use std::path::PathBuf;
use uuid::Uuid;

/// The kind of place needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Kind {
    /// A bed.
    #[value(alias = "cama")]
    Bed,
    /// An outpatient appointment.
    #[value(aliases = ["consulta", "cita", "visita", "visit"])]
    Outpatient,
    /// A teleconsultation.
    #[value(alias = "teleconsulta")]
    Teleconsultation,
}

/// The care need, and the origin from which travel time is measured.
#[derive(Clone, Debug, Args)]
pub struct NeedArgs {
    #[arg(long, value_enum, ignore_case = true, hide_possible_values = true,
        help = localize(t!("help-kind-of-care")),
        value_name = "bed|outpatient|teleconsultation")]
    pub kind: Kind,
    #[arg(long, value_name = "general|intensive|emergency|…", value_parser = values::parse_bed_area,
        help = localize(t!("help-need-needed-area")))]
    pub area: Option<i32>,
    #[arg(long, value_name = "YEARS|adult|paediatric", value_parser = parse_age,
        help = localize(t!("help-need-needed-age")))]
    pub age: Option<Age>,
    #[arg(long, help = localize(t!("help-need-needed-newborn")))]
    pub newborn: bool,
    #[arg(long, conflicts_with = "newborn", help = localize(t!("help-need-needed-pregnant")))]
    pub pregnant: bool,
    #[arg(long, help = localize(t!("help-need-needed-isolation")))]
    pub isolation: bool,
    #[arg(long, help = localize(t!("help-need-needed-ventilator")))]
    pub ventilator: bool,
    #[arg(long, value_name = "ct|catheterisation|…", value_delimiter = ',',
        value_parser = values::capabilities::parse_capability,
        help = localize(t!("diversion-help-required")))]
    pub capability: Vec<Capability>,
    #[arg(long, value_name = "heart-attack|stroke|…",
        value_parser = values::pathways::parse_pathway, help = localize(t!("pathway-help")))]
    pub pathway: Option<i32>,
    #[arg(long, conflicts_with = "pathway", help = localize(t!("pathway-help-decline")))]
    pub no_pathway: bool,
    #[arg(long, value_name = "TEXT", help = localize(t!("pathway-help-reason")))]
    pub reason: Option<String>,
    #[arg(long, value_name = "neurosurgery|…", value_delimiter = ',', requires = "pathway",
        value_parser = values::capabilities::parse_capability,
        help = localize(t!("help-need-needed-prefer")))]
    pub prefer: Vec<Capability>,
    #[arg(long, value_name = "TIME", value_parser = time::parse_past_time, requires = "pathway",
        help = localize(t!("pathway-onset-help")))]
    pub onset: Option<TimeInput>,
    #[arg(long, value_name = "general-practice|cardiology|8|…", value_parser = values::specialty,
        help = localize(t!("help-need-needed-specialty")))]
    pub specialty: Option<i32>,
    #[arg(long, value_name = "LOCATION", value_parser = input::location::parse_location,
        help = localize(t!("help-need-needed-near")), allow_hyphen_values = true)]
    pub near: Option<Location>,
    #[arg(long, value_name = "TIME", value_parser = time::parse_range_start,
        help = localize(t!("help-need-needed-from")))]
    pub from: Option<TimeInput>,
    #[arg(long, value_name = "TIME", value_parser = time::parse_range_end,
        help = localize(t!("help-need-needed-until")))]
    pub until: Option<TimeInput>,
    #[arg(long, value_parser = choices::level, value_name = "first|second|third",
        help = localize(t!("help-need-needed-level")))]
    pub level: Option<i32>,
    #[arg(long, value_parser = choices::sex, value_name = "female|male",
        help = localize(t!("help-need-needed-sex")))]
    pub sex: Option<i32>,
    #[arg(long, value_name = "FILE|-", group = "patient",
        help = localize(t!("help-named-curp-with-age")))]
    pub curp: Option<PathBuf>,
}

impl NeedArgs {
    /// Returns the summary for `--reason`, with the age and sex of the other options.
    pub(crate) fn summary(&self) -> Option<CaseSummary> {
        let age_years = if let Some(Age::Years(years)) = self.age { Some(years) } else { None };
        let sex = self.sex.unwrap_or(api::v1::Sex::Unspecified.into());
        Some(CaseSummary { age_years, sex, reason: self.reason.clone()?, ..Default::default() })
    }

    /// Registers the CURP of `--curp`, if any, and gives a request its person, age and sex.
    pub(crate) async fn apply_curp(
        &self,
        context: &Context,
        person: &mut Bytes,
        need: Option<&mut Need>,
    ) -> Result<(), CommandError> {
        let (Some(file), Some(need)) = (&self.curp, need) else { return Ok(()) };
        let curp = Some(Person::Curp(read_curp(file)?));
        let request = RegisterPersonRequest {
            person: Some(PersonReference { person: curp, ..Default::default() }),
            author: context.session.author(),
            // The session's request ID belongs to the command's own change.
            request_id: Uuid::now_v7().to_string(),
            policy_version: None,
        };
        let registered = request!(context, send, PeopleServiceClient::register_person, request)?;

        api::convert::need::complete(need, registered.age_years, registered.sex());
        *person = registered.number;
        Ok(())
    }

    /// Gives a need the time of `--onset`. A local time is that of `--near`, or else of `origin`.
    pub(crate) async fn apply_onset(
        &self,
        context: &Context,
        origin: Option<Clues>,
        need: Option<&mut Need>,
    ) -> Result<(), CommandError> {
        let (Some(typed), Some(need)) = (self.onset, need) else { return Ok(()) };
        let zone = match (self.near, origin) {
            (None, Some(origin)) => {
                Zone::parse(&context.get_facility(origin).await?.time_zone).ok()
            }
            _ => None,
        };

        let onset = zone
            .map_or_else(|| typed.resolve_near(self.near), |it| typed.resolve_in(it))
            .and_then(|onset| {
                values::pathways::check_onset_day(typed, onset, output::tables::now())
            })
            .map_err(|error| LocalError::impossible(error.texts()))?;
        need.onset_time = api::time::timestamp(onset);
        Ok(())
    }

    /// Resolves `--from` and `--until` in the patient's local time.
    ///
    /// # Errors
    /// Fails if a time is ambiguous or its time zone is unknown.
    pub fn time_range(&self) -> Result<[Option<Moment>; 2], ValueError> {
        let moment =
            |time: Option<TimeInput>| time.map(|time| time.resolve_near(self.near)).transpose();
        Ok([moment(self.from)?, moment(self.until)?])
    }
}

/// Converts the arguments to a `Need`, without the radius and the institutions.
pub fn to_need_message(args: &NeedArgs) -> Need {
    // Argument validation has already rejected an invalid range.
    let [from, until] = args.time_range().unwrap_or_default();
    let slot = || SlotNeed {
        specialty: args.specialty.unwrap_or(Specialty::GeneralPractice.into()),
        earliest_time: from.and_then(api::time::timestamp),
        latest_time: until.and_then(api::time::timestamp),
    };
    let (age_group, age_years) = match args.age {
        Some(Age::Group(group)) => (group, None),
        Some(Age::Years(years)) => (0, Some(years)),
        None => (0, None),
    };
    let kind = match args.kind {
        Kind::Bed => need::Kind::Bed(BedNeed {
            area: args.area.unwrap_or(BedArea::General.into()),
            age_group,
            isolation: args.isolation,
            ventilator: args.ventilator,
        }),
        Kind::Outpatient => need::Kind::Outpatient(slot()),
        Kind::Teleconsultation => need::Kind::Teleconsultation(slot()),
    };
    Need {
        kind: Some(kind),
        near: args.near.map(position),
        level: args.level.unwrap_or_default(),
        sex: args.sex.unwrap_or_default(),
        age_years,
        age_class: if args.newborn { AgeClass::Newborn } else { AgeClass::Unspecified }.into(),
        pregnant: args.pregnant,
        preferred_capabilities: args.prefer.iter().map(ToString::to_string).collect(),
        capabilities: args.capability.iter().map(ToString::to_string).collect(),
        pathway: args.pathway.unwrap_or_default(),
        no_pathway: args.no_pathway,
        ..Need::default()
    }
}
