//! The site file: one hospital's addresses, wards, fields, codes and character set.

mod facilities;
mod fields;
mod file;
mod guess;
mod wards;

pub(crate) use fields::{Field, Fields};
pub(crate) use file::{Clinic, FillerStatus, Outbound};
pub(crate) use guess::guess_service;
pub(crate) use wards::{Ward, Wards};

use crate::event::{BedStatus, Micros, Movement, SECOND, code};
use crate::limits::{CODE_BYTES_MAX, SITE_BYTES_MAX};
use calendar::Zone;
use encoding_rs::{Encoding, UTF_8};
use errors::LocalError;
use facilities::Facilities;
use file::SiteFile;
use i18n::{Texts, t};
use input::{files, values};
use ledger::model::{Clues, ServiceCode};
use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, SocketAddr};
use std::num::NonZeroU8;
use std::path::{Path, PathBuf};

/// The bed statuses of HL7 table 0116. `I` (isolated) means different things at different sites, so
/// the default is one that offers no bed.
const BED_STATUSES: [(&str, BedStatus); 6] = [
    ("U", BedStatus::Free),
    ("O", BedStatus::Occupied),
    ("K", BedStatus::Dirty),
    ("H", BedStatus::Cleaning),
    ("I", BedStatus::Blocked),
    ("C", BedStatus::Closed),
];

/// The statuses of HL7 table 0278, and the words that senders commonly use for them.
const FILLER_STATUSES: [(FillerStatus, &str); 7] = [
    (FillerStatus::Booked, "BOOKED OVERBOOK PENDING STARTED COMPLETE"),
    (FillerStatus::Booked, "SCHEDULED RESCHEDULED CONFIRMED ARRIVED COMPLETED"),
    (FillerStatus::Booked, "AGENDADA PROGRAMADA CONFIRMADA"),
    (FillerStatus::Blocked, "BLOCKED"),
    (FillerStatus::Waitlist, "WAITLIST"),
    (FillerStatus::Cancelled, "CANCELLED DC DISCONTINUED DELETED CANCELED CANCELADA"),
    (FillerStatus::NoShow, "NOSHOW NO-SHOW"),
];

/// A validated site file.
#[derive(Debug)]
pub struct Site {
    pub(crate) facility: Clues,
    pub(crate) zone: Zone,
    pub(crate) data: PathBuf,
    pub(crate) census: Option<PathBuf>,
    pub(crate) metrics: Option<SocketAddr>,
    pub(crate) listen: Option<SocketAddr>,
    /// The machines that may connect, besides this one.
    pub(crate) allow: Vec<IpAddr>,
    /// `None` to detect each message's.
    pub(crate) charset: Option<&'static Encoding>,
    pub(crate) accept_test_messages: bool,
    /// The components of a location that hold the ward, the room and the bed; 0 for none.
    pub(crate) location_components: [u8; 3],
    /// The components, such as the building, that precede the ward in its code.
    pub(crate) ward_prefix_components: Vec<NonZeroU8>,
    pub(crate) facilities: Facilities,
    /// How long a vacated bed is dirty; `None` until a message says that it is free.
    pub(crate) cleaning_time: Option<Micros>,
    pub(crate) identify_patients: bool,
    pub(crate) outbound: Option<Outbound>,
    pub(crate) fields: Fields,
    pub(crate) bed_statuses: BTreeMap<String, BedStatus>,
    /// The ADT trigger events that this site uses in its own way.
    pub(crate) events: BTreeMap<String, Movement>,
    /// The trigger events that change no bed or appointment at this site.
    pub(crate) ignored_events: BTreeSet<String>,
    pub(crate) filler_statuses: BTreeMap<String, FillerStatus>,
    pub(crate) wards: Wards,
    pub(crate) clinics: Vec<Clinic>,
}

impl Site {
    /// Reads a site file. Its paths are relative to its own folder.
    ///
    /// # Errors
    /// Fails if the file is unreadable or invalid.
    pub fn load(file: &Path) -> Result<Self, LocalError> {
        let text = files::read_text(file, SITE_BYTES_MAX)?;
        let folder = file.parent().unwrap_or(Path::new(""));
        Self::parse(&text, folder).map_err(|problem| files::invalid_file_error(file, problem))
    }

    /// Parses the text of a site file whose paths are relative to `folder`.
    ///
    /// # Errors
    /// Returns the first problem and its remedy.
    pub fn parse(text: &str, folder: &Path) -> Result<Self, Texts<String>> {
        let file: SiteFile = i18n::from_toml(text, &[])?;
        let listen =
            file.hl7.listen.as_deref().map(|text| parse_address("hl7.listen", text)).transpose()?;
        let allow = file
            .hl7
            .allow
            .iter()
            .map(|text| text.parse())
            .collect::<Result<Vec<_>, _>>()
            .map_err(|_| t!("agent-site-bad-allow"))?;
        if listen.is_some_and(|address| !address.ip().is_loopback()) && allow.is_empty() {
            return Err(t!("agent-site-allow-needed").into());
        }
        if let Some(outbound) = &file.outbound {
            let port = outbound.address.rsplit_once(':').map(|(_, port)| port.parse::<u16>());
            let valid = port.and_then(Result::ok);
            valid.ok_or_else(|| t!("agent-site-bad-address", key = "outbound.address"))?;
        }
        let location_components = file.hl7.location_components.unwrap_or([1, 2, 3]);
        if location_components[0] == 0 || location_components[1..] == [0, 0] {
            return Err(t!("agent-site-bad-components").into());
        }
        check_clinics(&file.clinic)?;
        let statuses = BED_STATUSES
            .map(|(text, status)| (text.to_owned(), status))
            .into_iter()
            .chain(file.bed_status);
        let filler_statuses = FILLER_STATUSES
            .into_iter()
            .flat_map(|(status, words)| words.split(' ').map(move |word| (word.to_owned(), status)))
            .chain(file.appointment_status);
        let facility = values::parse_clues(&file.facility)
            .map_err(|error| t!("agent-site-key", key = "facility", problem = error.texts()))?;
        Ok(Self {
            facility,
            facilities: Facilities::new(
                facility,
                &file.hl7.own_facilities,
                &file.hl7.other_facilities,
            )?,
            zone: Zone::parse(&file.time_zone).map_err(|_| t!("agent-site-bad-zone"))?,
            data: folder.join(file.data.unwrap_or_else(|| "data".into())),
            census: file.census.map(|census| folder.join(census)),
            metrics: file.metrics.map(|text| parse_address("metrics", &text)).transpose()?,
            listen,
            allow,
            charset: file.hl7.charset.as_deref().map(parse_charset).transpose()?,
            accept_test_messages: file.hl7.accept_test_messages,
            location_components,
            cleaning_time: file.hl7.cleaning_minutes.map(|time| u64::from(time) * 60 * SECOND),
            identify_patients: file.hl7.identify_patients,
            outbound: file.outbound,
            fields: Fields::new(&file.fields)?,
            bed_statuses: statuses.map(|(text, status)| (code(&text), status)).collect(),
            events: file.events.into_iter().map(|(text, event)| (code(&text), event)).collect(),
            ignored_events: file.hl7.ignored_events.iter().map(|text| code(text)).collect(),
            filler_statuses: filler_statuses.map(|(text, status)| (code(&text), status)).collect(),
            ward_prefix_components: file.hl7.ward_prefix_components,
            wards: Wards::new(&file.ward)?,
            clinics: file.clinic,
        })
    }

    /// Returns a site with the standard fields and no wards, for a replay before a site file
    /// exists.
    #[must_use]
    pub fn unmapped() -> Self {
        let text = "facility = 'DFSSA000000'\ntime_zone = 'America/Mexico_City'";
        Self::parse(text, Path::new("")).expect("the text is a valid site file")
    }

    pub(crate) fn facility_name(&self) -> String {
        format!("facilities/{}", self.facility)
    }

    pub(crate) fn service_name(&self, service: &str) -> String {
        format!("facilities/{}/services/{service}", self.facility)
    }

    /// Returns the first clinic of the site file that is among an appointment's resources.
    pub(crate) fn clinic_for(&self, resources: &[String]) -> Option<&Clinic> {
        self.clinics.iter().find(|clinic| resources.contains(&code(&clinic.code)))
    }

    /// Returns the clinic of a slot: its practitioner's if there is one, otherwise its service's.
    pub(crate) fn clinic_of(&self, service: &str, practitioner: u32) -> Option<&Clinic> {
        let clinics = || self.clinics.iter().filter(|clinic| clinic.service == service);
        let find = |wanted| clinics().find(|clinic| clinic.practitioner == wanted);
        find(Some(practitioner)).or_else(|| find(None))
    }
}

fn parse_address(key: &str, text: &str) -> Result<SocketAddr, Texts<String>> {
    text.parse().map_err(|_| t!("agent-site-bad-address", key))
}

/// Parses the name of a character set, as HL7 (`8859/1`) or the web (`latin1`) spells it.
fn parse_charset(name: &str) -> Result<&'static Encoding, Texts<String>> {
    let label = name.to_lowercase().replace("8859/", "iso-8859-").replace("unicode ", "");
    let is_supported = |charset: &&'static Encoding| *charset == UTF_8 || charset.is_single_byte();
    let charset = Encoding::for_label(label.as_bytes()).filter(is_supported);
    charset.ok_or_else(|| t!("agent-site-bad-charset").into())
}

fn check_clinics(clinics: &[Clinic]) -> Result<(), Texts<String>> {
    let mut seen = BTreeSet::new();
    for clinic in clinics {
        check_codes("clinic", &clinic.code, &clinic.service)?;
        if !seen.insert(code(&clinic.code)) {
            return Err(t!("agent-site-clinic-twice", code = clinic.code));
        }
    }
    Ok(())
}

/// Checks the `code` and the `service` of a `[[ward]]` or `[[clinic]]` table.
fn check_codes(table: &str, text: &str, service: &str) -> Result<(), Texts<String>> {
    if code(text).is_empty() || text.len() > CODE_BYTES_MAX {
        return Err(t!("agent-site-bad-code", table, max = CODE_BYTES_MAX));
    }
    let valid = ServiceCode::parse(service);
    valid.map(drop).ok_or_else(|| t!("agent-site-bad-service", table, code = text))
}
