//! The field numbers of incidents.

use super::message::{choice_messages, choices, messages};
use ledger::model::{Incident, IncidentMember, IncidentProfile};
use ledger::operations::{
    AddIncidentPatients, CasualtyGroup, DeclineCasualties, IdentifyPatient, IncidentPatient,
    IncidentTarget, PatientIdentity, UndoIdentification, UndoReferralDeath,
};

messages! {
    IncidentProfile { 1 one title, 2 one site, 3 one justification, 4 maybe evacuated }
    Incident { 1 one id, 2 one profile, 3 one coordinator, 4 maybe facility, 5 one opened }
    IncidentMember { 1 one incident, 2 one number }
    IncidentPatient {
        1 one person, 2 one need, 3 one triage, 4 one initial_offering, 10 maybe deceased
    }
    AddIncidentPatients { 1 one target, 2 many patients }
    IdentifyPatient { 1 one referral, 2 one identity, 10 maybe register_as, 11 maybe age }
    DeclineCasualties { 1 one incident, 2 one facility, 3 many groups, 4 one suspend }
    CasualtyGroup { 1 many referrals, 2 one kept }
    UndoIdentification { 1 one referral }
    UndoReferralDeath { 1 one referral, 2 one mistake }
}

choices! {
    IncidentTarget { 1 Ongoing(id), 2 Opening(profile) }
    PatientIdentity { 1 Known(person), 2 Unregistered(link) }
}

choice_messages!(IncidentTarget);
choice_messages!(PatientIdentity);
