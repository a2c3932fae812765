//! The route table: every interaction and operation that is served, with its parameters.

use crate::context::Context;
use crate::error::Result;
use crate::parameters::{PAGE, Parameter};
use crate::reply::{Page, Reply};
use crate::resources::{
    appointment, appointment_search, audit_event, bed_capacity, booking, consent, document,
    facility, find, medication, patient, service, service_request, slot, task,
};
use crate::{bulk, ids, search_options};
use futures::future::BoxFuture;
use http::Method;
use serde_json::Value;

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

/// An async function that handles a request.
pub type Action<T> = for<'a> fn(&'a Context) -> BoxFuture<'a, Result<T>>;

/// An async function that returns what an earlier create made, given the number in its outcome;
/// `None` if the request is for a new resource after all.
pub type FindCreated = for<'a> fn(&'a Context, u64) -> BoxFuture<'a, Result<Option<Value>>>;

/// The functions of a route.
#[derive(Clone, Copy)]
pub enum Handler {
    /// None, because the CapabilityStatement is made from the route table.
    Capabilities,
    /// Returns the resource.
    Read(Action<Value>),
    /// Returns a page of matches.
    Search(Action<Page>),
    /// Returns the new resource, and finds the one that `If-None-Exist` names.
    Create(Action<Value>, FindCreated),
    /// Checks `If-Match`, and returns the changed resource.
    Update(Action<Value>),
    /// Returns the whole response.
    Respond(Action<Reply>),
}

/// One interaction or operation.
pub struct Route {
    /// The resource type; empty for the server as a whole.
    pub resource_type: &'static str,
    /// What the route does.
    pub interaction: Interaction,
    /// The parameters, besides those of every search.
    pub parameters: &'static [Parameter],
    /// The handler.
    pub handler: Handler,
}

macro_rules! handler {
    (Read, $action:expr) => {
        Handler::Read($action)
    };
    (Search, $action:expr) => {
        Handler::Search($action)
    };
    (Update, $action:expr) => {
        Handler::Update($action)
    };
    ($other:ident, $action:expr) => {
        Handler::Respond($action)
    };
}

macro_rules! route {
    ($resource_type:literal, Create, $create:path, $find:path $(, $parameters:expr)?) => {
        Route {
            resource_type: $resource_type,
            interaction: Create,
            parameters: [$($parameters as &[Parameter],)? &[] as &[Parameter]][0],
            handler: Handler::Create(
                |context| Box::pin($create(context)),
                |context, number| Box::pin($find(context, number)),
            ),
        }
    };
    ($resource_type:literal, $interaction:ident, $handler:path $(, $parameters:expr)?) => {
        Route {
            resource_type: $resource_type,
            interaction: $interaction,
            parameters: [$($parameters as &[Parameter],)? &[] as &[Parameter]][0],
            handler: handler!($interaction, |context| Box::pin($handler(context))),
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
/// The operation that books, moves or cancels an appointment.
pub const BOOK: Interaction = Operation {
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

/// The search parameter that every resource type has.
pub const ID: Parameter = Parameter::new("_id", "token");

/// All routes, grouped by resource type.
pub static ROUTES: &[Route] = &[
    Route {
        resource_type: "",
        interaction: Capabilities,
        parameters: &[],
        handler: Handler::Capabilities,
    },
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
    route!("Appointment", Search, appointment_search::search, appointment_search::SEARCH),
    route!("Appointment", Update, booking::update),
    route!("Appointment", FIND, find::find, find::PARAMETERS),
    route!("Appointment", HOLD, booking::hold, booking::HOLD_PARAMETERS),
    route!("Appointment", BOOK, booking::book, booking::BOOK_PARAMETERS),
    route!("ServiceRequest", Read, service_request::read),
    route!("ServiceRequest", Search, service_request::search, service_request::SEARCH),
    route!(
        "ServiceRequest",
        Create,
        service_request::create,
        service_request::find_created,
        service_request::CREATE
    ),
    route!("ServiceRequest", Update, service_request::update),
    route!("Task", Read, task::read),
    route!("Task", Search, task::search, task::SEARCH),
    route!("Task", Update, task::update),
    route!("MedicationRequest", Read, medication::read_request),
    route!("MedicationRequest", Search, medication::search, medication::SEARCH),
    route!("MedicationRequest", Create, medication::create_request, medication::find_request),
    route!("MedicationRequest", Update, medication::update_request),
    route!("MedicationDispense", Read, medication::read_dispense),
    route!("MedicationDispense", Search, medication::search, medication::SEARCH),
    route!("MedicationDispense", Create, medication::create_dispense, medication::find_dispense),
    route!("DocumentReference", Read, document::read),
    route!("DocumentReference", Search, document::search, document::SEARCH),
    route!("DocumentReference", Create, document::create, document::find_created),
    route!("DocumentReference", Update, document::update),
    route!("Consent", Read, consent::read),
    route!("Consent", Search, consent::search, consent::SEARCH),
    route!("AuditEvent", Search, audit_event::search, audit_event::SEARCH),
    route!("MeasureReport", Read, bed_capacity::read),
    route!("MeasureReport", Search, bed_capacity::search, bed_capacity::SEARCH),
    route!("MeasureReport", Create, bed_capacity::create, bed_capacity::find_created),
];

impl Route {
    /// Returns all parameters that the route accepts.
    pub fn accepted_parameters(&self) -> Vec<Parameter> {
        let mut accepted = self.parameters.to_vec();
        if self.interaction != Search {
            return accepted;
        }
        accepted.extend([ID, Parameter::new("_sort", "string")]);
        if !search_options::includes(self.resource_type).is_empty() {
            accepted.extend(
                ["_include", "_include:iterate"].map(|it| Parameter::repeated(it, "string")),
            );
        }
        accepted.extend([Parameter::new("_count", "number"), Parameter::new(PAGE, "string")]);
        accepted
    }

    /// Returns the route's methods for a path, and the ID in the path.
    fn match_path<'a>(&self, path: &'a str) -> Option<(&'static [&'static str], &'a str)> {
        let (resource_type, rest) = match self.resource_type {
            "" => ("", path),
            _ => path.split_once('/').unwrap_or((path, "")),
        };
        let is_id = ids::is_id(rest);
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

/// Returns a resource type's name and its `read` handler.
pub fn reader(resource_type: &str) -> Option<(&'static str, Action<Value>)> {
    ROUTES.iter().find_map(|route| match route.handler {
        Handler::Read(read) if route.resource_type == resource_type => {
            Some((route.resource_type, read))
        }
        _ => None,
    })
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
