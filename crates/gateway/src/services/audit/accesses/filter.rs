//! Filters accesses to personal data by period, role, facility, legal basis, kind and login.

use crate::limits::ACCESS_DAYS_DEFAULT;
use api::convert::request;
use api::{FieldError, InputError, Problem, names, time, v1};
use i18n::t;
use ledger::model::{Author, Day, FacilityId, Moment, Role};
use ledger::{Event, View};
use replica::history::{Access, AccessKind, AuditTrailKey};

/// A validated filter for accesses to personal data. The role, basis and kind are protobuf enum
/// values, where 0 matches any value.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Filter {
    pub first_day: Day,
    pub last_day: Day,
    pub role: i32,
    pub facility: Option<FacilityId>,
    pub basis: i32,
    pub kind: i32,
    pub viewer: Option<Author>,
}

impl Filter {
    /// Parses a request's `filter` field.
    pub fn parse(
        view: &View,
        now: Moment,
        input: Option<&v1::AccessFilter>,
    ) -> Result<Self, InputError> {
        let input = input.cloned().unwrap_or_default();
        let day = |field, text: &str, default| match text {
            "" => Ok(default),
            text => time::parse_day(field, text),
        };
        let last_day = day("filter.last_day", &input.last_day, Day::from_moment(now))?;
        let default = Day(last_day.0.saturating_sub(ACCESS_DAYS_DEFAULT - 1));
        let first_day = day("filter.first_day", &input.first_day, default)?;
        let inconsistent = |field, texts| FieldError::new(field, Problem::Inconsistent(texts));
        if first_day > last_day {
            return Err(inconsistent("filter.first_day", t!("staff-period-reversed").into()).into());
        }
        let viewer = request::author(input.viewer.as_ref())?;
        let citizen = || t!("api-citizen-search-person").into();
        if viewer.is_some_and(|viewer| viewer.role == Role::Citizen) {
            return Err(inconsistent("filter.viewer", citizen()).into());
        } else if input.role() == v1::Role::Citizen {
            return Err(inconsistent("filter.role", citizen()).into());
        }
        let facility = Some(&input.facility).filter(|name| !name.is_empty());
        Ok(Self {
            first_day,
            last_day,
            role: check_enum_value::<v1::Role>("filter.role", input.role)?,
            facility: facility
                .map(|name| names::facility(view, "filter.facility", name))
                .transpose()?,
            basis: check_enum_value::<v1::AccessBasis>("filter.basis", input.basis)?,
            kind: check_enum_value::<v1::AccessKind>("filter.kind", input.kind)?,
            viewer,
        })
    }

    /// Returns the time just after the period.
    pub const fn end(&self) -> Moment {
        Day(self.last_day.0.saturating_add(1)).start()
    }

    /// Returns the narrowest audit trail (index of access events) that contains every matching
    /// access: the login's, else the facility's, else the whole cluster's.
    pub fn audit_trail(&self) -> AuditTrailKey {
        let of_facility = self.facility.map(AuditTrailKey::Facility);
        self.viewer.map(AuditTrailKey::Author).or(of_facility).unwrap_or(AuditTrailKey::Accesses)
    }

    /// Returns the access that `event` records, if it matches the filter. The event must come from
    /// [`Filter::audit_trail`].
    pub fn matching_access(&self, event: &Event) -> Option<Access> {
        let access = Access::from_event(event)?;
        let matches = |wanted: i32, actual: i32| wanted == 0 || wanted == actual;
        let is_at = |id| [event.facility, event.caller_facility].contains(&Some(id));
        let is_selected = event.moment < self.end()
            && matches(self.role, access.viewer.role as i32)
            && matches(self.basis, basis_number(&access))
            && matches(self.kind, access.kind as i32)
            && self.facility.is_none_or(is_at);
        is_selected.then_some(access)
    }
}

/// Returns an access's legal basis as a value of the protobuf enum `AccessBasis`.
pub(super) const fn basis_number(access: &Access) -> i32 {
    match (access.basis, access.kind) {
        (Some(basis), _) => basis as i32,
        (None, AccessKind::Rejected | AccessKind::StaffStatement) => 0,
        (None, _) => v1::AccessBasis::Duties as i32,
    }
}

fn check_enum_value<E: TryFrom<i32>>(field: &str, actual: i32) -> Result<i32, FieldError> {
    let undefined = |_| FieldError::new(field, Problem::UndefinedEnumValue { actual });
    E::try_from(actual).map(|_| actual).map_err(undefined)
}
