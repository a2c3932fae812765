//! The grounds on which staff access data. `THREATS.md` prints their doc comments.

use super::decision::Scope;
use super::resource::Resource;
use super::viewer::Viewer;
use ledger::Rejection;
use ledger::model::{
    Basis, Case, DetailField, InstitutionCode, PersonId, Purpose, Role, Status, StudyId,
};

/// A staff member's relationship to a resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ground {
    /// Any desk or facility login.
    AnyStaff,
    /// Any desk login.
    AnyDesk,
    /// The caller works at a facility that owns, wrote, sends or receives it. A login with an
    /// institution and no facility works at all of that institution's facilities.
    WorksThere,
    /// The caller created it.
    Author,
    /// The caller's institution covers the person, or none does.
    Covers,
    /// The caller's institution covers the person.
    OwnInstitution,
    /// The person has arrived at the caller's facility, and has not left.
    Admitted,
    /// The same, for an unidentified patient or a newborn.
    AdmittedUnidentified,
    /// The call names the person as present, and the caller covers them or has their signed
    /// credential or one-time code.
    Attending,
    /// The person requested the referral, and the caller is a desk that covers them.
    AskedByPatient,
    /// The caller's facility issued or supplies the line, or the person is present, and the
    /// caller's institution covers them or has a basis for prescriptions.
    PrescriptionBasis,
    /// The caller's pharmacy made the last handover, and can still undo it.
    RecentHandover,
    /// The caller's institution covers the person, or has an order, or a consent with more
    /// evidence than one staff member's statement.
    IndependentBasis,
    /// The caller may book for the person, or handles their case, even on the caller's own word.
    AnyBasis,
    /// The caller sends or receives the patient, on a basis that is not the caller's own word. An
    /// emergency counts only for the facility with the booking.
    Treating,
    /// As for treating, but with only an offer, a hold, or an emergency that has no bed yet. It
    /// opens the summary, age and sex. An offer for an unidentified patient needs no basis.
    Consulted,
    /// The caller created the case, or its only basis. It opens the summary as it was written.
    CaseAuthor,
    /// The call names the person as present, and the caller's institution covers them.
    AtOwnCounter,
    /// The caller's facility has registered the person, or had a booking of theirs.
    Registered,
    /// The same, for a record without an identifier. To merge it into a person whom the caller does
    /// not cover, it must bring no representative, affiliation or death, and no contact that the
    /// caller cannot move to their facility's copy.
    RegisteredByName,
    /// The caller's facility has registered the person, who has no details that it cannot read.
    KnowsAllDetails,
    /// The caller is a desk of the facility's institution, in its state.
    StateDesk,
    /// A consent or order permits referral documents, the note stays in an institution that covers
    /// the person, or such an institution treats them. If the referral names no person, the caller
    /// sends the patient or has their booking.
    DocumentBasis,
    /// The caller treats an emergency that still lasts, and that its sender declared.
    Emergency,
    /// The note is a question to the caller's facility, about its open referral.
    OpenQuestion,
    /// The caller's facility performs the study, and is treating, covers the person, or has a basis
    /// for referral documents.
    Performing,
    /// The caller is a regulator, and the case starts or ends in their state. It opens the summary,
    /// age and sex, unless the caller made the referral.
    Regulates,
    /// The caller is the regulator who has taken the case, or a regulator of the state that
    /// coordinates its incident. Details and notes are only for the first, and also need a legal
    /// basis of the centre's institution, or an emergency that someone else declared.
    HasCase,
    /// The caller acts for that institution, and is an operator or is listed in the policy.
    Feeder,
}

/// The consent, order or emergency behind an access; `None` if the caller needs none.
pub(super) type LegalBasis = Option<Basis>;

impl Ground {
    /// Returns the legal basis of the access, if this ground holds.
    pub fn basis(self, viewer: &Viewer<'_>, resource: &Resource) -> Option<LegalBasis> {
        let person = resource.person(viewer.view);
        let is_desk = viewer.author.role == Role::Desk;
        let works_there = || resource.facilities().iter().any(|at| viewer.works_at(*at));

        let holds = match (self, resource) {
            (Self::AnyStaff, _) => true,
            (Self::AnyDesk, _) => is_desk,
            (Self::WorksThere, _) => works_there(),
            (Self::Author, _) => resource.author() == Some(viewer.author),
            (Self::Covers, _) => viewer.covers(person?),
            (Self::OwnInstitution, _) => viewer.independent_basis(person?) == Ok(None),
            (Self::Admitted, _) => viewer.has_admitted(person?),
            (Self::AdmittedUnidentified, _) => {
                viewer.is_provisional(person?) && viewer.has_admitted(person?)
            }
            (Self::Attending, _) => {
                viewer.names(person?)
                    && (viewer.caller.credential_presented || viewer.covers(person?))
            }
            (Self::AskedByPatient, Resource::CareParties(care)) => {
                care.requested_by_patient && is_desk && person.is_none_or(|it| viewer.covers(it))
            }
            (Self::RecentHandover, &Resource::LineRead(_, _, pharmacy)) => {
                viewer.works_at(pharmacy?)
            }
            (Self::AnyBasis, _) => viewer.treats_patient(person?),
            (Self::AtOwnCounter, _) => {
                viewer.names(person?) && viewer.independent_basis(person?) == Ok(None)
            }
            (Self::Registered, _) => viewer.has_registered(person?),
            (Self::RegisteredByName, &Resource::FirstCurp(patient, holder)) => {
                viewer.has_registered(patient) && viewer.may_add_first_curp(patient, holder)
            }
            (Self::KnowsAllDetails, _) => {
                let has_none =
                    viewer.view.details_record(person?).is_some_and(|it| !it.has_fields());
                viewer.has_registered(person?)
                    && (has_none || viewer.independent_basis(person?) == Ok(None))
            }
            (Self::StateDesk, &Resource::IdentityRequests(facility)) => {
                let own = viewer.view.facility(viewer.facility().filter(|_| is_desk)?)?;
                let other = viewer.view.facility(facility)?;
                viewer.institution == Some(other.profile.institution)
                    && own.clues.state() == other.clues.state()
            }
            (Self::Regulates, &Resource::Regulation(id)) => viewer.regulates(id),
            (Self::Regulates, &Resource::Case(case)) => viewer.regulates_for_sender(case),
            (Self::HasCase, Resource::CareParties(care)) => {
                care.regulator == Some(viewer.author)
                    || care.incident.is_some_and(|id| viewer.regulates_incident(id))
            }
            (Self::Feeder, &Resource::Feed(institution)) => viewer.may_feed(institution),

            (Self::PrescriptionBasis, _) if works_there() || viewer.names(person?) => {
                return viewer.disclosure_basis(person?, Purpose::Prescription).ok();
            }
            (Self::IndependentBasis, _) => return viewer.independent_basis(person?).ok(),
            (Self::Treating, &Resource::Case(case)) => return viewer.treating_basis(case),
            (Self::Treating, _) => {
                return viewer.active_cases(person?).find_map(|case| viewer.treating_basis(case));
            }
            (Self::Consulted, &Resource::Case(case)) => return viewer.consulted_basis(case),
            (Self::CaseAuthor, &Resource::Case(case)) => return viewer.case_author_basis(case),
            (Self::DocumentBasis, &Resource::Note(id, _, writer)) => {
                return viewer.note_basis(id, writer);
            }
            (Self::Emergency, &Resource::Note(id, ..)) => return viewer.emergency_note_basis(id),
            (Self::OpenQuestion, &Resource::Note(id, kind, _)) => {
                return viewer.question_basis(id, kind);
            }
            (Self::HasCase, &Resource::Case(Case::OfReferral { referral })) => {
                return viewer.regulator_basis(referral);
            }
            (Self::HasCase, &Resource::Note(id, _, writer)) => {
                return viewer.regulator_note_basis(id, writer);
            }
            (Self::Performing, &Resource::StudyOrder(id, _)) => return viewer.study_basis(id),
            _ => false,
        };
        holds.then_some(None)
    }

    /// Returns how much of a case this ground opens.
    pub const fn scope(self) -> Scope {
        match self {
            Self::Consulted | Self::Regulates => Scope::Summary,
            Self::CaseAuthor => Scope::StoredSummary,
            _ => Scope::Details,
        }
    }
}

impl Viewer<'_> {
    /// An erased person has no affiliations, but their past bookings must not open to everyone. A
    /// cluster without a policy books people who are not registered.
    fn covers(&self, person: PersonId) -> bool {
        match self.view.covering_institutions(person, self.now) {
            Ok(all) => {
                all.is_empty() || all.iter().any(|(code, _)| Some(*code) == self.institution)
            }
            Err(rejection) => rejection == Rejection::UnknownPerson,
        }
    }

    fn study_basis(&self, id: StudyId) -> Option<LegalBasis> {
        let study = self.view.studies().get(id).filter(|it| self.works_at(it.performer))?;
        let treating = self.treating_basis(Case::OfCommitment { commitment: study.booking });
        treating.or_else(|| self.disclosure_basis(study.person, Purpose::ReferralDocuments).ok())
    }

    fn has_admitted(&self, person: PersonId) -> bool {
        let ids = self.view.live_commitments_of_person(person);
        let mut stays = ids.filter_map(|id| self.view.commitment(id));
        stays.any(|stay| stay.status == Status::Arrived && self.hosts(stay))
    }

    fn has_registered(&self, person: PersonId) -> bool {
        self.facility().is_some_and(|at| self.view.registrations_at(person, at).next().is_some())
    }

    fn may_add_first_curp(&self, patient: PersonId, holder: Option<PersonId>) -> bool {
        let Ok((_, record)) = self.view.person(patient) else { return false };
        let has = |field| self.view.has_detail(patient, field);
        let is_bare = (self.covers(patient) || !DetailField::CONTACTS.into_iter().any(has))
            && self.view.representatives(patient, self.now).is_empty()
            && record.affiliation.is_none()
            && !record.has_died();

        record.link.is_none()
            && !record.status.is_temporary()
            && (is_bare || self.covers(patient) && holder.is_none_or(|it| self.covers(it)))
    }

    fn is_provisional(&self, person: PersonId) -> bool {
        self.view.person(person).is_ok_and(|(_, record)| record.status.is_provisional())
    }

    /// Feeds are restricted because listing a person gives the institution access to their record.
    fn may_feed(&self, institution: InstitutionCode) -> bool {
        let Self { view, author, .. } = *self;
        let is_listed = view.policy().is_some_and(|(_, it)| it.feed_senders().contains(&author));

        self.caller.acting_institution(view, Some(institution)).is_ok()
            && (author.role == Role::Operator || is_listed)
    }
}
