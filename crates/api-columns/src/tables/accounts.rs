//! The tables of staff accounts, for the CLI and the web UI.

use super::cells::{list, optional_label};
use super::consents::author;
use super::labels::enum_labels;
use super::times::{NO_FACILITY, moment};
use crate::formats::Cell;
use crate::sheet;
use api::names::last_segment;
use api::v1;
use i18n::t;

enum_labels! {
    /// Returns the label of an account's status.
    state(v1::account::State) {
        Unspecified: "unspecified", t!("account-state-unspecified");
        Invited: "invited", t!("account-state-invited");
        Expired: "expired", t!("account-state-expired");
        Active: "active", t!("account-state-active");
        Locked: "locked", t!("account-state-locked");
        Revoked: "revoked", t!("account-state-revoked");
    }

    /// Returns the label of a job.
    job(v1::Job) {
        Unspecified: "none", t!("account-job-none");
        Nurse: "nurse", t!("account-job-nurse");
        WardDoctor: "ward_doctor", t!("account-job-ward-doctor");
        ClinicDoctor: "clinic_doctor", t!("account-job-clinic-doctor");
        Receptionist: "receptionist", t!("account-job-receptionist");
        Pharmacist: "pharmacist", t!("account-job-pharmacist");
        Laboratory: "laboratory", t!("account-job-laboratory");
        Administrator: "administrator", t!("account-job-administrator");
        Director: "director", t!("account-job-director");
        Regulator: "regulator", t!("regulation-job");
    }

    /// Returns the label of a permission.
    permission(v1::Permission) {
        Unspecified: "unspecified", t!("account-state-unspecified");
        Booking: "booking", t!("account-permission-booking");
        Beds: "beds", t!("account-permission-beds");
        Clinical: "clinical", t!("account-permission-clinical");
        Referring: "referring", t!("account-permission-referring");
        Dispensing: "dispensing", t!("account-permission-dispensing");
        Deaths: "deaths", t!("account-permission-deaths");
        Evacuation: "evacuation", t!("account-permission-evacuation");
        Administration: "administration", t!("account-permission-administration");
    }

    /// Returns the label of a reason for taking a permission.
    permission_reason(v1::PermissionReason) {
        Unspecified: "unspecified", t!("account-state-unspecified");
        Emergency: "emergency", t!("account-permission-reason-emergency");
        Covering: "covering", t!("account-permission-reason-covering");
        NewDuty: "new_duty", t!("account-permission-reason-new-duty");
    }
}

/// Iterates over all jobs, starting with the unspecified one.
pub fn all_jobs() -> impl Iterator<Item = v1::Job> {
    (0_i32..).map_while(|number| v1::Job::try_from(number).ok())
}

/// Returns the label of an account's role.
#[must_use]
pub const fn role(role: v1::Role) -> Cell {
    match role {
        v1::Role::Desk => Cell::Label { code: "desk", names: t!("account-role-desk") },
        v1::Role::Facility => Cell::Label { code: "facility", names: t!("account-role-facility") },
        _ => Cell::Empty,
    }
}

sheet! {
    /// An account.
    pub ACCOUNT account(account: &v1::Account) {
        "username" t!("account-column-username") => Cell::text(&account.username);
        "name" t!("account-column-name") => Cell::text(&account.display_name);
        "role" t!("account-column-role") => role(account.login.unwrap_or_default().role());
        "clues" t!("account-column-clues") => Cell::text(last_segment(&account.facility));
        "manager" t!("account-column-manager") => Cell::Flag(account.manager);
        "status" t!("account-column-status") => state(account.state);
        "login" t!("account-column-login") => author(account.login.as_ref());
        "inviter" t!("account-column-inviter") => author(account.inviter.as_ref());
        "last_sign_in_time" t!("account-column-last-sign-in") =>
            moment(account.last_sign_in_time.as_ref(), NO_FACILITY);
        "job" t!("account-column-job") => optional_label(account.job, job);
        "permissions" t!("account-column-permissions") =>
            list(account.permissions.iter().copied().map(permission).collect());
        "taken_permissions" t!("account-column-taken-permissions") =>
            list(account.taken_permissions.iter().map(|it| permission(it.permission)).collect());
    }
}

sheet! {
    /// An account with its invitation link.
    pub INVITATION invitation(account: &v1::Account) {
        "username" t!("account-column-username") => Cell::text(&account.username);
        "name" t!("account-column-name") => Cell::text(&account.display_name);
        "status" t!("account-column-status") => state(account.state);
        "expire_time" t!("account-column-expires") =>
            moment(account.invitation_expire_time.as_ref(), NO_FACILITY);
        "link" t!("account-column-link") => Cell::text(&account.invitation_link);
    }
}
