//! Who may ask for what: every act with its roles. An act without a row does not compile.
//!
//! What somebody must be to whom or what they touch is asked where that is looked up, in
//! `state/commitments.rs` and `state/belonging.rs`: whose a booking is, whose word counts.

use super::Progress;
use crate::command::Act;
use crate::words::{CalendarOwner, FeatureLevel, Role, Roles};

const OPERATORS: Roles = Roles::of(&[Role::Operator]);
/// Those who answer for the register, and those who look after them.
const REGISTER: Roles = Roles::of(&[Role::Operator, Role::Auditor]);
/// Those who answer for a facility's own.
const FACILITIES: Roles = Roles::of(&[Role::Facility, Role::Operator]);
/// Those who seek places for others, and the cluster itself.
const SEEKERS: Roles = Roles::of(&[Role::Desk, Role::Operator]).or_nobody();
/// Those who serve patients, and those who answer for the register.
const STAFF: Roles = Roles::of(&[Role::Desk, Role::Facility, Role::Operator]);
/// The same, and patients themselves.
const PATIENTS: Roles = Roles::of(&[Role::Desk, Role::Facility, Role::Citizen, Role::Operator]);
/// Whoever says who they are.
const NAMED: Roles =
    Roles::of(&[Role::Desk, Role::Facility, Role::Citizen, Role::Operator, Role::Auditor]);
const ANYBODY: Roles = Roles::ANYBODY;

/// Makes the table: each act once.
macro_rules! table {
    ($($roles:expr => $($act:ident)+;)*) => {
        const fn usual(act: &Act) -> Roles {
            match act {
                Act::Tick => ANYBODY,
                $($(Act::$act(_))|+ => $roles,)*
            }
        }
    };
}

table! {
    OPERATORS => PutPolicy RaiseLevel;
    REGISTER => HandOut;
    PATIENTS => PutCalendar;
    Roles::of(&[Role::Facility]) => ReleaseEnvelope;
    FACILITIES => SetIntake PublishEnvelopeKey AnswerOffer;
    SEEKERS => ReviewBooking MakeOffers;
    STAFF => TriageReferral ReturnReferral Correct RecordDeath Represent;
    PATIENTS => RequestReferral AdvanceReferral CloseReferral EndRepresentation;
    PATIENTS => GrantConsent RevokeConsent AnswerConsentRequest DecideBooking;
    NAMED => Justify EndLogins;
    // Policy names the officers; of a look the law judges before anybody's role does.
    ANYBODY => EnterOrder CountersignOrder EndOrder Disclose Tell ReadList;
    ANYBODY => PutInstitution PutFacility CloseFacility MergeFacility ReopenFacility;
    ANYBODY => CloseService ReopenService ConfirmCapacity;
    ANYBODY => Report CountBeds Heartbeat Acknowledge PublishAgenda BlockSlots WithdrawAgenda;
    ANYBODY => PutSchedule RollSchedule Attend LeaveWaiting OfferPlace BookSeries;
    PATIENTS => JoinWaiting;
    STAFF => SetModality;
    ANYBODY => Hold Confirm Release Extend Cancel Transfer Exchange;
    ANYBODY => Arrive Discharge Fulfil NoShow Dispute AttachEnvelope ShredEnvelope;
    ANYBODY => RegisterPerson LinkPerson UnlinkPerson MergePersons ErasePerson;
    ANYBODY => FeedAffiliations ChangeCredential;
}

impl Act {
    /// The roles in which this may be asked for while a feature level is in force.
    #[must_use]
    pub const fn roles(&self, level: FeatureLevel) -> Roles {
        let owning = level.0 >= FeatureLevel::OWNING.0;
        match self {
            Self::AdvanceReferral(act) if matches!(act.progress, Progress::Admitted) => FACILITIES,
            // A person's calendar shows their visits at every institution.
            Self::PutCalendar(act) if act.hash.is_some() => match act.owner {
                CalendarOwner::AtService { .. } => STAFF,
                CalendarOwner::OfPerson { .. } => Roles::of(&[Role::Citizen, Role::Operator]),
            },
            // What goes to machines that run by themselves.
            Self::HandOut(act) if act.extract.goes_to_machines() => REGISTER.or_nobody(),
            // Nobody takes over another's record, and nobody but they themselves has them erased.
            Self::MergePersons(_) if owning => STAFF.or_nobody(),
            Self::ErasePerson(_) if owning => Roles::of(&[Role::Citizen, Role::Operator]),
            _ => usual(self),
        }
    }
}
