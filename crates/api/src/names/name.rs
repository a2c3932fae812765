//! A resource name as a value, for code that has messages but no view of the ledger.

use super::parse_digits;
use std::fmt;

/// A parsed resource name. Its codes are not validated, because only the server knows them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the module's table describes each name")]
pub enum Name<'a> {
    Institution(&'a str),
    Facility(&'a str),
    Service { clues: &'a str, code: &'a str },
    Slot { clues: &'a str, id: &'a str },
    Practitioner { clues: &'a str, number: u32 },
    Hold(u64),
    Booking(u64),
    Referral(u64),
    Incident(u64),
    Study(u64),
    Line(u64),
    Document(u64),
    DocumentRequest(u64),
    Attachment(u64),
}

impl<'a> Name<'a> {
    /// Parses a name. Returns `None` if it is empty or malformed.
    #[must_use]
    pub fn parse(name: &'a str) -> Option<Self> {
        let mut segments = name.split('/');
        let collection = segments.next()?;
        let id = segments.next().filter(|id| !id.is_empty())?;

        match (collection, segments.next(), segments.next(), segments.next()) {
            ("facilities", Some(child), Some(part), None) if !part.is_empty() => match child {
                "services" => Some(Self::Service { clues: id, code: part }),
                "slots" => Some(Self::Slot { clues: id, id: part }),
                "practitioners" => {
                    Some(Self::Practitioner { clues: id, number: parse_digits(part)? })
                }
                _ => None,
            },
            (_, Some(_), ..) => None,
            ("facilities", ..) => Some(Self::Facility(id)),
            ("institutions", ..) => Some(Self::Institution(id)),
            _ => Self::numbered(collection, parse_digits(id)?),
        }
    }

    fn numbered(collection: &str, number: u64) -> Option<Self> {
        Some(match collection {
            "holds" => Self::Hold(number),
            "bookings" => Self::Booking(number),
            "referrals" => Self::Referral(number),
            "incidents" => Self::Incident(number),
            "studies" => Self::Study(number),
            "lines" => Self::Line(number),
            "documents" => Self::Document(number),
            "documentRequests" => Self::DocumentRequest(number),
            "attachments" => Self::Attachment(number),
            _ => return None,
        })
    }

    /// Returns the CLUES of a facility, or of the facility that has the resource.
    #[must_use]
    pub const fn clues(self) -> Option<&'a str> {
        match self {
            Self::Facility(clues)
            | Self::Service { clues, .. }
            | Self::Slot { clues, .. }
            | Self::Practitioner { clues, .. } => Some(clues),
            _ => None,
        }
    }

    /// Returns the number of a resource that has one, such as a booking.
    #[must_use]
    pub const fn number(self) -> Option<u64> {
        match self {
            Self::Hold(number)
            | Self::Booking(number)
            | Self::Referral(number)
            | Self::Incident(number)
            | Self::Study(number)
            | Self::Line(number)
            | Self::Document(number)
            | Self::DocumentRequest(number)
            | Self::Attachment(number) => Some(number),
            Self::Institution(_)
            | Self::Facility(_)
            | Self::Service { .. }
            | Self::Slot { .. }
            | Self::Practitioner { .. } => None,
        }
    }
}

impl fmt::Display for Name<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Institution(code) => write!(f, "institutions/{code}"),
            Self::Facility(clues) => write!(f, "facilities/{clues}"),
            Self::Service { clues, code } => write!(f, "facilities/{clues}/services/{code}"),
            Self::Slot { clues, id } => write!(f, "facilities/{clues}/slots/{id}"),
            Self::Practitioner { clues, number } => {
                write!(f, "facilities/{clues}/practitioners/{number}")
            }
            Self::Hold(number) => write!(f, "holds/{number}"),
            Self::Booking(number) => write!(f, "bookings/{number}"),
            Self::Referral(number) => write!(f, "referrals/{number}"),
            Self::Incident(number) => write!(f, "incidents/{number}"),
            Self::Study(number) => write!(f, "studies/{number}"),
            Self::Line(number) => write!(f, "lines/{number}"),
            Self::Document(number) => write!(f, "documents/{number}"),
            Self::DocumentRequest(number) => write!(f, "documentRequests/{number}"),
            Self::Attachment(number) => write!(f, "attachments/{number}"),
        }
    }
}

/// Reads the parts of a message's name field. A part is empty, like an unset field, if the name is
/// unset or of a kind that lacks it.
pub trait NameField {
    /// Parses the name.
    fn resource(&self) -> Option<Name<'_>>;

    /// Returns the CLUES of a facility, or of the facility that has the resource.
    fn clues(&self) -> &str;

    /// Returns the name of that facility.
    fn facility_name(&self) -> &str;

    /// Returns the letters of that facility's state, such as `OC`.
    fn state_code(&self) -> Option<&str>;

    /// Returns the code of a service or an institution.
    fn code(&self) -> &str;

    /// Returns the number of a resource that has one, such as a booking.
    fn number(&self) -> Option<u64>;

    /// Returns that number, or a slot's ID, as text for a label or a URL.
    fn id(&self) -> &str;
}

impl NameField for str {
    fn resource(&self) -> Option<Name<'_>> {
        Name::parse(self)
    }

    fn clues(&self) -> &str {
        self.resource().and_then(Name::clues).unwrap_or("")
    }

    fn facility_name(&self) -> &str {
        match self.clues() {
            "" => "",
            clues => &self[.."facilities/".len() + clues.len()],
        }
    }

    fn state_code(&self) -> Option<&str> {
        self.clues().get(..2)
    }

    fn code(&self) -> &str {
        match self.resource() {
            Some(Name::Service { code, .. } | Name::Institution(code)) => code,
            _ => "",
        }
    }

    fn number(&self) -> Option<u64> {
        self.resource()?.number()
    }

    fn id(&self) -> &str {
        match self.resource() {
            Some(Name::Slot { id, .. }) => id,
            Some(name) if name.number().is_some() => super::last_segment(self),
            _ => "",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_of_name_is_formatted_as_it_was_parsed() {
        let names = "institutions/IMS facilities/OCIMB000012 facilities/OCIMB000012/services/uci \
            facilities/OCIMB000012/slots/3-14 facilities/OCIMB000012/practitioners/7 holds/1 \
            bookings/2 referrals/3 incidents/4 studies/5 lines/6 documents/7 documentRequests/8 \
            attachments/9";
        for name in names.split(' ') {
            assert_eq!(Name::parse(name).expect(name).to_string(), name);
        }
    }

    #[test]
    fn malformed_names_have_no_parts() {
        let names = " bookings bookings/ bookings/+1 bookings/1/ bookings/1/services/a wards/1 \
            facilities/ facilities/A/services facilities/A/services/ facilities/A/services/b/c \
            bookings/18446744073709551616";
        for name in names.split(' ') {
            assert_eq!(Name::parse(name), None, "{name}");
            assert_eq!([name.clues(), name.facility_name(), name.code(), name.id()], [""; 4]);
        }
    }

    #[test]
    fn name_has_only_the_parts_of_its_kind() {
        let ward = "facilities/OCIMB000012/services/12";
        assert_eq!((ward.clues(), ward.code(), ward.number()), ("OCIMB000012", "12", None));
        assert_eq!(
            (ward.facility_name(), ward.state_code()),
            ("facilities/OCIMB000012", Some("OC"))
        );

        let hold = "holds/12";
        assert_eq!((hold.number(), hold.id(), hold.clues(), hold.code()), (Some(12), "12", "", ""));
    }
}
