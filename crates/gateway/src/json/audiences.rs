//! The calls that each kind of client needs. The OpenAPI document lists them first.

/// A kind of client.
pub(super) struct Audience {
    /// Its OpenAPI tag.
    pub tag: &'static str,
    /// Its heading in `proto/README.md`.
    pub title: &'static str,
    /// Its calls, in the order in which it makes them.
    pub methods: &'static [&'static str],
}

pub(super) const AUDIENCES: [Audience; 3] = [
    Audience {
        tag: "CitizenApp",
        title: "A citizen's app",
        methods: &[
            "GetCaller",
            "SendSignInCode",
            "SignIn",
            "RenewSession",
            "SearchPlaces",
            "CreateHold",
            "GetPermissions",
            "AnswerConsentRequest",
            "ConfirmHold",
            "ReleaseHold",
            "ListMyBookings",
            "TransferBooking",
            "CancelBooking",
            "ListSessions",
            "RevokeSession",
        ],
    },
    Audience {
        tag: "HospitalSystem",
        title: "A hospital's system",
        methods: &[
            "GetCaller",
            "GetFacility",
            "StreamCapacity",
            "ReportCapacity",
            "GetPatients",
            "ListOffers",
            "AnswerOffer",
            "AcknowledgeReferral",
            "RecordArrival",
            "RecordDischarge",
            "RecordNoShow",
            "CorrectBooking",
            "SuspendIntake",
            "ResumeIntake",
        ],
    },
    Audience {
        tag: "DeskSystem",
        title: "A desk's system",
        methods: &[
            "GetCaller",
            "SearchPatients",
            "RegisterPatient",
            "GetPermissions",
            "GrantConsent",
            "SearchPlaces",
            "Book",
            "TransferBooking",
            "CancelBooking",
            "CorrectBooking",
            "AssessNeed",
            "CreateReferral",
            "SetReferralPathway",
            "GetReferral",
            "AdvanceReferral",
            "CloseReferral",
            "ReopenReferral",
        ],
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn readme_lists_the_same_calls_in_the_same_order() {
        let readme = include_str!("../../../../proto/README.md");
        for Audience { title, methods, .. } in AUDIENCES {
            let section = readme.split("\n## ").find(|it| it.starts_with(title)).expect(title);
            let cells = section.lines().filter_map(|row| row.split('|').nth(3));
            let listed: Vec<_> = cells.flat_map(|it| it.split('`').skip(1).step_by(2)).collect();
            assert_eq!(listed, methods, "{title}");
        }
    }
}
