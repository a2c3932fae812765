//! The field numbers of display names, accounts, facilities' edits and reviews of findings.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::StaffEvent;
use ledger::model::{
    Account, AccountChange, AccountProfile, DisplayName, EditedFields, FacilityEdit, FindingId,
    FindingRule, Job, Permission, PermissionReason, StaffMember, StatedBeds, TakenPermission,
    TakenPermissions,
};
use ledger::operations::{
    AcceptInvitation, AddService, EditFacility, EndTakenPermission, InviteAccount, PutDisplayName,
    RecordSignInFailure, ReinviteAccount, ReviewFinding, RevokeAccount, SetAccountJob,
    SetAccountPermissions, SetBeds, SignIn, TakePermission,
};

messages! {
    DisplayName { 1 one text, 2 one room, 10 maybe practitioner }
    FindingId { 1 one day, 2 one login, 3 one rule }
    PutDisplayName { 1 one member, 2 maybe name, 3 one keep_existing }
    AddService { 1 one facility, 2 one service }
    EditFacility { 1 one facility, 2 one edit, 3 maybe expected }
    FacilityEdit {
        1 maybe telephone, 2 maybe address, 3 maybe capabilities, 4 one follow_catalogue
    }
    EditedFields { 1 maybe telephone, 2 maybe address, 3 maybe capabilities }
    SetBeds { 1 one service, 2 one beds, 3 maybe expected }
    StatedBeds { 1 one beds, 2 one approved }
    ReviewFinding { 1 one finding, 2 one note, 3 one reopen }
    AccountProfile { 1 one username, 2 one role, 3 one facility, 4 one manager, 10 maybe job }
    Account {
        1 one profile, 2 many inviters, 3 one invitation, 4 one invitation_expires, 5 maybe secrets,
        6 one sessions_ended, 7 one revoked, 8 one last_step, 9 one last_sign_in, 10 one failures,
        11 one locked_until, 12 maybe permissions, 13 maybe taken
    }
    InviteAccount { 1 one account, 2 one profile, 3 one name }
    ReinviteAccount { 1 one username, 2 maybe role, 3 maybe manager }
    RevokeAccount { 1 one username }
    SetAccountJob { 1 one username, 2 maybe job }
    TakenPermission { 1 one permission, 2 one reason, 3 one until, 4 one ended }
    TakenPermissions { 1 many all }
    SetAccountPermissions { 1 one username, 2 maybe permissions }
    TakePermission { 1 one permission, 2 one reason }
    EndTakenPermission { 1 one username, 2 one permission }
    AcceptInvitation { 1 one account, 2 one invitation, 3 one secrets, 4 one step }
    SignIn { 1 one account, 2 one invitation, 3 one step, 4 maybe secrets }
    RecordSignInFailure { 1 one account, 2 one invitation }
}

choices! {
    StaffMember {
        1 Login { 1 one author },
        2 Practitioner { 1 one facility, 2 one number },
    }
    StaffEvent {
        1 NamePut { 1 one member, 2 maybe name },
        2 ServiceAdded { 1 one facility, 2 one service, 3 one code, 4 one profile },
        3 FindingReviewed { 1 one finding, 2 one note, 3 one reopened },
        4 AccountChanged { 1 one account, 2 one profile, 3 one change },
        5 PermissionsSet { 1 one login, 2 maybe permissions },
        6 PermissionTaken { 1 one login, 2 one permission, 3 one reason },
        7 PermissionEnded { 1 one login, 2 one permission },
        8 FacilityEdited { 1 one facility, 2 one edit },
        9 BedsStated { 1 one service, 2 one beds, 3 one is_plausible },
        320 OfflineDevicePut { 1 one facility, 2 one device, 3 maybe name },
        321 OfflineEntryPut { 1 one entry, 2 maybe problem, 3 one is_open },
        800 RegulationCentreSet { 1 one facility, 2 one enabled },
        801 ShiftNotesChanged { 1 one facility },
        802 OnCallPut { 1 one facility, 2 one on_call },
    }
}

choice_messages!(StaffMember, StaffEvent);
enum_values!(AccountChange, FindingRule, Job, Permission, PermissionReason);
