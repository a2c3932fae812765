//! The route table: every interaction and operation that is served, with its parameters.

use crate::bulk;
use crate::context::Context;
use crate::error::Result;
use crate::parameters::{PAGE, Parameter};
use crate::reply::Reply;
use crate::resources::{
    appointment, audit_event, bed_capacity, booking, consent, document, facility, find, medication,
    patient, service, service_request, slot, task,
};
use futures::future::BoxFuture;
use http::Method;

/// What a route does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interaction {
    /// `GET metadata`.
    Capabilities,
    /// `GET Type/id`.
    Read,
    /// `GET Type` or `POST Type/_search`.
    Search,
    /// `POST Type`.
    Create,
    /// `PUT Type/id`.
    Update,
    /// `Type/$name`, or `$name` for a route without a resource type.
    Operation {
        /// The name, without the dollar sign.
        name: &'static str,
        /// The URL of the OperationDefinition.
        definition: &'static str,
        /// The HTTP methods.
        methods: &'static [&'static str],
    },
    /// `GET bulk/name`, a file that `$bulk-publish` lists.
    File,
}

type Handler = for<'a> fn(&'a Context) -> BoxFuture<'a, Result<Reply>>;

/// One interaction or operation.
pub struct Route {
    /// The resource type; empty for the server as a whole.
    pub resource_type: &'static str,
    /// What the route does.
    pub interaction: Interaction,
    /// The parameters, besides those for paging.
    pub parameters: &'static [Parameter],
    /// The handler; `None` for the CapabilityStatement, which is made from this table.
    pub handler: Option<Handler>,
}

macro_rules! route {
    ($resource_type:literal, $interaction:expr, $handler:path $(, $parameters:expr)?) => {
        Route {
            resource_type: $resource_type,
            interaction: $interaction,
            parameters: [$($parameters as &[Parameter],)? &[] as &[Parameter]][0],
            handler: Some(|context| Box::pin($handler(context))),
        }
    };
}

use Interaction::{Capabilities, Create, File, Operation, Read, Search, Update};

const FIND: Interaction = Operation {
    name: "find",
    definition: "https://profiles.ihe.net/ITI/Scheduling/OperationDefinition/appointment-find",
    methods: &["GET", "POST"],
};
const HOLD: Interaction = Operation {
    name: "hold",
    definition: "https://profiles.ihe.net/ITI/Scheduling/OperationDefinition/appointment-hold",
    methods: &["POST"],
};
const BOOK: Interaction = Operation {
    name: "book",
    definition: "https://profiles.ihe.net/ITI/Scheduling/OperationDefinition/appointment-book",
    methods: &["POST"],
};
/// The operation that lists the published files.
pub const BULK_PUBLISH: Interaction = Operation {
    name: "bulk-publish",
    definition: "http://hl7.org/fhir/uv/bulkdata/OperationDefinition/bulk-publish",
    methods: &["GET"],
};

/// All routes, grouped by resource type.
pub static ROUTES: &[Route] = &[
    Route { resource_type: "", interaction: Capabilities, parameters: &[], handler: None },
    route!("", BULK_PUBLISH, bulk::manifest, bulk::PARAMETERS),
    route!("", File, bulk::file),
    route!("Organization", Read, facility::read_organization),
    route!("Organization", Search, facility::search_organizations, facility::ORGANIZATION_SEARCH),
    route!("Location", Read, facility::read_location),
    route!("Location", Search, facility::search_locations, facility::LOCATION_SEARCH),
    route!("HealthcareService", Read, service::read_service),
    route!("HealthcareService", Search, service::search_services, service::SERVICE_SEARCH),
    route!("Schedule", Read, service::read_schedule),
    route!("Schedule", Search, service::search_schedules, service::SCHEDULE_SEARCH),
    route!("Slot", Read, slot::read),
    route!("Slot", Search, slot::search, slot::SEARCH),
    route!("Patient", Read, patient::read),
    route!("Patient", Search, patient::search, patient::SEARCH),
    route!("Appointment", Read, appointment::read),
    route!("Appointment", Search, appointment::search, appointment::SEARCH),
    route!("Appointment", Update, booking::update),
    route!("Appointment", FIND, find::find, find::PARAMETERS),
    route!("Appointment", HOLD, booking::hold, booking::HOLD_PARAMETERS),
    route!("Appointment", BOOK, booking::book, booking::BOOK_PARAMETERS),
    route!("ServiceRequest", Read, service_request::read),
    route!("ServiceRequest", Search, service_request::search, service_request::SEARCH),
    route!("ServiceRequest", Create, service_request::create),
    route!("ServiceRequest", Update, service_request::update),
    route!("Task", Read, task::read),
    route!("Task", Search, task::search, task::SEARCH),
    route!("Task", Update, task::update),
    route!("MedicationRequest", Read, medication::read_request),
    route!("MedicationRequest", Search, medication::search, medication::SEARCH),
    route!("MedicationRequest", Create, medication::create_request),
    route!("MedicationRequest", Update, medication::update_request),
    route!("MedicationDispense", Read, medication::read_dispense),
    route!("MedicationDispense", Search, medication::search, medication::SEARCH),
    route!("MedicationDispense", Create, medication::create_dispense),
    route!("DocumentReference", Read, document::read),
    route!("DocumentReference", Search, document::search, document::SEARCH),
    route!("DocumentReference", Create, document::create),
    route!("DocumentReference", Update, document::update),
    route!("Consent", Read, consent::read),
    route!("Consent", Search, consent::search, consent::SEARCH),
    route!("AuditEvent", Search, audit_event::search, audit_event::SEARCH),
    route!("MeasureReport", Read, bed_capacity::read),
    route!("MeasureReport", Search, bed_capacity::search, bed_capacity::SEARCH),
    route!("MeasureReport", Create, bed_capacity::create),
];

impl Route {
    /// Returns all parameters that the route accepts.
    pub fn accepted_parameters(&self) -> Vec<Parameter> {
        let paging = [Parameter::new("_count", "number"), Parameter::new(PAGE, "string")];
        let paging = paging.into_iter().filter(|_| self.interaction == Search);
        self.parameters.iter().copied().chain(paging).collect()
    }

    /// Returns the route's methods for a path, and the ID in the path.
    fn match_path<'a>(&self, path: &'a str) -> Option<(&'static [&'static str], &'a str)> {
        let (resource_type, rest) = match self.resource_type {
            "" => ("", path),
            _ => path.split_once('/').unwrap_or((path, "")),
        };
        let is_id = !rest.is_empty()
            && rest.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.".contains(&byte));
        match self.interaction {
            _ if resource_type != self.resource_type => None,
            Capabilities if rest == "metadata" => Some((&["GET"], "")),
            Read if is_id => Some((&["GET"], rest)),
            Update if is_id => Some((&["PUT"], rest)),
            Search if rest.is_empty() => Some((&["GET"], "")),
            Search if rest == "_search" => Some((&["POST"], "")),
            Create if rest.is_empty() => Some((&["POST"], "")),
            Operation { name, methods, .. } if rest.strip_prefix('$') == Some(name) => {
                Some((methods, ""))
            }
            File => rest.strip_prefix("bulk/").map(|name| (&["GET"][..], name)),
            _ => None,
        }
    }
}

/// Returns the route and the ID for a path below the root, or else the methods that the path has.
pub fn find<'a>(
    method: &Method,
    path: &'a str,
) -> std::result::Result<(&'static Route, &'a str), Vec<&'static str>> {
    let mut allowed = Vec::new();
    for route in ROUTES {
        match route.match_path(path) {
            Some((methods, id)) if methods.contains(&method.as_str()) => return Ok((route, id)),
            Some((methods, _)) => allowed.extend(methods),
            None => {}
        }
    }
    Err(allowed)
}
