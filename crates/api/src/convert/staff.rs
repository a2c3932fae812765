//! Conversions for staff display names and for findings of unusual access to personal data.

use super::account::{permission_name, reason_name};
use crate::free_text::{Decryptor, reveal};
use crate::input::{FieldError, InputError, Problem};
use crate::{free_text, names, time, v1};
use i18n::t;
use ledger::model::{
    AccountChange, Author, Day, DisplayName, FindingId, FindingRule, Role, StaffMember, Text,
};
use ledger::{StaffEvent, View};
use v1::cluster_change::Kind;

const MEMBER_PATTERN: &str = "staff/{role}:{number} | facilities/{clues}/practitioners/{number}";
const FINDING_PATTERN: &str = "findings/{date}/{role}:{number}/{rule}";

/// Returns the resource name of a login, such as `staff/desk:17`.
#[must_use]
pub fn login_name(author: impl std::fmt::Display) -> String {
    format!("staff/{author}")
}

/// Returns the resource name of a login or practitioner.
#[must_use]
pub fn member_name(view: &View, member: StaffMember) -> String {
    match member {
        StaffMember::Login { author } => login_name(author),
        StaffMember::Practitioner { facility, number } => {
            format!("{}/practitioners/{number}", names::facility_name(view, facility))
        }
    }
}

/// Resolves the resource name of a login or practitioner.
///
/// # Errors
/// Fails if the name is malformed, or its facility does not exist.
pub fn parse_member(view: &View, field: &str, name: &str) -> Result<StaffMember, InputError> {
    let malformed = || FieldError::new(field, Problem::MalformedName { pattern: MEMBER_PATTERN });
    if let Some(login) = name.strip_prefix("staff/") {
        return Ok(StaffMember::Login { author: Author::parse(login).ok_or_else(malformed)? });
    }
    let (facility, number) = name.split_once("/practitioners/").ok_or_else(malformed)?;
    let number = number.parse().map_err(|_| malformed())?;
    Ok(StaffMember::Practitioner { facility: names::facility(view, field, facility)?, number })
}

/// Parses the display name of `member`; `None` if it is empty.
///
/// # Errors
/// Fails if a text is invalid, if a field does not suit the member, or if the login is a citizen's.
pub fn display_name(
    member: StaffMember,
    input: &v1::DisplayName,
) -> Result<Option<DisplayName>, FieldError> {
    let text = parse_visible_text("display_name.text", &input.text)?;
    let room = parse_visible_text("display_name.room", &input.room)?;
    let practitioner = input.practitioner.filter(|number| *number > 0);
    let inconsistent = |field, texts| Err(FieldError::new(field, Problem::Inconsistent(texts)));
    match member {
        StaffMember::Login { author } if author.role == Role::Citizen => {
            inconsistent("name", t!("staff-citizen-has-no-name").into())
        }
        StaffMember::Login { .. } if !room.is_empty() => {
            inconsistent("display_name.room", t!("staff-login-has-no-room").into())
        }
        StaffMember::Practitioner { .. } if practitioner.is_some() => {
            inconsistent("display_name.practitioner", t!("staff-practitioner-needs-login").into())
        }
        _ if text.is_empty() && practitioner.is_some() => {
            Err(FieldError::new("display_name.text", Problem::Missing))
        }
        _ if text.is_empty() && room.is_empty() => Ok(None),
        _ => Ok(Some(DisplayName { text, room, practitioner })),
    }
}

/// Parses and trims text, disallowing invisible characters. They could make a name look blank, or
/// visually reorder the login that is displayed next to it.
///
/// # Errors
/// Fails if the text is too long or has such a character.
pub fn parse_visible_text<const MAX: usize>(
    field: &str,
    input: &str,
) -> Result<Text<MAX>, FieldError> {
    let is_invisible = |letter| {
        matches!(letter,
            '\u{61c}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}' | '\u{feff}')
    };
    if input.chars().any(is_invisible) {
        let problem = Problem::MalformedValue(t!("staff-invisible-character").into());
        return Err(FieldError::new(field, problem));
    }
    free_text::read(field, input.trim())
}

/// Converts a display name to a message.
#[must_use]
pub fn display_name_message(name: &DisplayName) -> v1::DisplayName {
    v1::DisplayName {
        text: name.text.to_string(),
        room: name.room.to_string(),
        practitioner: name.practitioner,
    }
}

const fn rule_code(rule: FindingRule) -> &'static str {
    match rule {
        FindingRule::ManyPeople => "many-people",
        FindingRule::Rejections => "rejections",
        FindingRule::Emergencies => "emergencies",
        FindingRule::StaffStatements => "staff-statements",
        FindingRule::Night => "night",
    }
}

/// Returns the resource name of a finding, such as `findings/2027-01-05/desk:17/night`.
#[must_use]
pub fn finding_name(FindingId { day, login, rule }: FindingId) -> String {
    format!("findings/{}/{login}/{}", time::day_text(day), rule_code(rule))
}

/// Parses the resource name of a finding.
///
/// # Errors
/// Fails if the name is malformed.
pub fn parse_finding(field: &str, name: &str) -> Result<FindingId, FieldError> {
    let parse = || {
        let (day, rest) = name.strip_prefix("findings/")?.split_once('/')?;
        let (login, rule) = rest.split_once('/')?;
        Some(FindingId {
            day: time::parse_day(field, day).ok().filter(|day| *day != Day::MAX)?,
            login: Author::parse(login).filter(|login| login.role != Role::Citizen)?,
            rule: FindingRule::ALL.into_iter().find(|known| rule_code(*known) == rule)?,
        })
    };
    parse()
        .ok_or_else(|| FieldError::new(field, Problem::MalformedName { pattern: FINDING_PATTERN }))
}

/// Converts an event about a display name, an account or a finding to a message.
pub(super) fn cluster_change(
    decryptor: &dyn Decryptor,
    view: &View,
    event: &StaffEvent,
) -> Option<v1::ClusterChange> {
    let (kind, name, text) = match event {
        StaffEvent::NamePut { member, name: Some(DisplayName { text, room, practitioner }) } => {
            let number = practitioner.map(|number| format!("practitioners/{number}"));
            let parts = [&**text, &**room].into_iter().chain(number.as_deref());
            let parts = parts.filter(|part| !part.is_empty());
            (Kind::DisplayNamePut, member_name(view, *member), Vec::from_iter(parts).join(", "))
        }
        StaffEvent::NamePut { member, name: None } => {
            (Kind::DisplayNameRemoved, member_name(view, *member), String::new())
        }
        StaffEvent::FindingReviewed { finding, note, reopened } => {
            let kind = if *reopened { Kind::FindingReopened } else { Kind::FindingReviewed };
            (kind, finding_name(*finding), reveal(decryptor, view, None, note))
        }
        StaffEvent::AccountChanged { account, profile, change } => {
            let kind = match change {
                AccountChange::Invited => Kind::AccountInvited,
                AccountChange::Reinvited => Kind::AccountReinvited,
                AccountChange::Registered => Kind::AccountRegistered,
                AccountChange::SignedIn => Kind::AccountSignedIn,
                AccountChange::Locked => Kind::AccountLocked,
                AccountChange::Revoked => Kind::AccountRevoked,
                AccountChange::JobSet => Kind::AccountJobSet,
            };
            let facility = names::facility_name(view, profile.facility);
            let manager = if profile.manager { ", manager" } else { "" };
            let text = format!("{}, {}{manager}", profile.username, names::last_segment(&facility));
            (kind, login_name(profile.login(*account)), text)
        }
        StaffEvent::PermissionsSet { login, permissions } => {
            let text = match permissions {
                Some(set) => Vec::from_iter(set.iter().map(permission_name)).join(", "),
                None => "DEFAULTS".to_owned(),
            };
            (Kind::AccountPermissionsSet, login_name(*login), text)
        }
        StaffEvent::PermissionTaken { login, permission, reason } => {
            let text = format!("{}, {}", permission_name(*permission), reason_name(*reason));
            (Kind::AccountPermissionTaken, login_name(*login), text)
        }
        StaffEvent::PermissionEnded { login, permission } => {
            let text = permission_name(*permission).to_owned();
            (Kind::AccountPermissionEnded, login_name(*login), text)
        }
        StaffEvent::OfflineDevicePut { facility, name: Some(name), .. } => {
            (Kind::OfflineDeviceEnabled, names::facility_name(view, *facility), name.to_string())
        }
        StaffEvent::OfflineDevicePut { facility, device, name: None } => {
            (Kind::OfflineDeviceDisabled, names::facility_name(view, *facility), device.to_string())
        }
        StaffEvent::OfflineEntryPut { entry, problem, is_open } => {
            let kind = match problem {
                None => Kind::OfflineEntryApplied,
                Some(_) if *is_open => Kind::OfflineConflictOpened,
                Some(_) => Kind::OfflineConflictSettled,
            };
            let text = format!("{}, {:?}, {}", entry.id, entry.kind, time::text(entry.time));
            (kind, names::facility_name(view, entry.facility), text)
        }
        StaffEvent::RegulationCentreSet { facility, enabled } => {
            let kind = if *enabled {
                Kind::RegulationCentreEnabled
            } else {
                Kind::RegulationCentreDisabled
            };
            (kind, names::facility_name(view, *facility), String::new())
        }
        StaffEvent::ShiftNotesChanged { facility } => {
            (Kind::ShiftNotesChanged, names::facility_name(view, *facility), String::new())
        }
        StaffEvent::OnCallPut { facility, on_call } => {
            let labels = Vec::from_iter(on_call.phones.iter().map(|phone| &*phone.label));
            (Kind::OnCallPut, names::facility_name(view, *facility), labels.join(", "))
        }
        StaffEvent::ServiceAdded { .. }
        | StaffEvent::FacilityEdited { .. }
        | StaffEvent::BedsStated { .. } => return None,
    };
    Some(v1::ClusterChange { kind: kind.into(), name, text, ..Default::default() })
}
