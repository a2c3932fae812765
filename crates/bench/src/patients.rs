//! Measures how long a receptionist waits for a search among one facility's patients.

use crate::arguments::PatientArgs;
use crate::measurement::Measurement;
use crate::results::report;
use crate::test_bed::TestBed;
use api::v1;
use api::v1::details_service_client::DetailsServiceClient;
use demo::people::install_immediate_policy;
use demo::{Connections, DemoError};
use futures::{StreamExt, TryStreamExt, stream};
use serde_json::json;
use std::time::{Duration, Instant};
use synthetic::SeededRng;
use tonic::metadata::AsciiMetadataValue;
use tonic::{Request, Status};
use uuid::Uuid;

const CONCURRENT_CALLS: usize = 64;
const CALL_TIMEOUT: Duration = Duration::from_secs(60);

/// The lists are short, so that names collide more often than in a real clinic.
const GIVEN_NAMES: &str = "María José Juan Guadalupe Luis Ana Carlos Rosa Jesús Sofía Miguel \
    Verónica Pedro Leticia Jorge Patricia Raúl Elena Andrés Ximena";
const SURNAMES: &str = "Hernández García Martínez López González Pérez Rodríguez Sánchez Ramírez \
    Cruz Flores Gómez Morales Vázquez Reyes Jiménez Torres Díaz Gutiérrez Ruiz Mendoza Aguilar \
    Ortiz Moreno Castillo Romero Álvarez Méndez Chávez Rivera";

/// Returns what a receptionist types to find a patient.
type Typing = fn(&v1::PersonDetails) -> String;

const SEARCHES: [(&str, Typing); 5] = [
    ("full_name", |patient| patient.full_name.clone()),
    ("typo", |patient| format!("{}s", patient.full_name)),
    ("surname", |patient| patient.full_name.split(' ').skip(2).collect()),
    ("birth_date", |patient| patient.birth_date.clone()),
    ("phone", |patient| patient.phone.clone()),
];

impl TestBed {
    pub(super) async fn measure_patient_searches(
        &self,
        args: PatientArgs,
    ) -> Result<(), DemoError> {
        let ward = self
            .country
            .wards
            .first()
            .ok_or_else(|| Status::not_found("no facility has a ward"))?;
        let clues = ward
            .facility
            .trim_start_matches("facilities/")
            .parse()
            .map_err(|_| Status::internal("a CLUES is not ASCII"))?;
        let reception = Reception { connections: self.leader_connections().await?, clues };

        install_immediate_policy(&reception.connections).await?;
        let calls = stream::iter(0..args.people).map(|number| reception.register(number));
        calls.buffer_unordered(CONCURRENT_CALLS).try_collect::<()>().await?;

        let mut rng = SeededRng::new(0, 0);
        for (name, typing) in SEARCHES {
            // A node's first search of a field decrypts all its values.
            let first = Instant::now();
            reception.search(typing(&patient(0))).await?;
            let first_millis = first.elapsed().as_millis() as u64;

            let mut measured = Measurement::new();
            let started = Instant::now();
            while started.elapsed() < args.size.seconds {
                let query = typing(&patient(rng.below(args.people)));
                let sent = Instant::now();
                reception.search(query).await?;
                measured.record_success(sent);
            }
            measured.elapsed = started.elapsed();

            let parameters = json!({ "people": args.people, "first_millis": first_millis });
            report(&measured.to_json(name, &parameters));
        }
        Ok(())
    }
}

/// A facility's receptionist.
struct Reception {
    connections: Connections,
    clues: AsciiMetadataValue,
}

impl Reception {
    fn request<T>(&self, message: T) -> Request<T> {
        let mut request = Request::new(message);
        request.set_timeout(CALL_TIMEOUT);
        request
            .metadata_mut()
            .insert("x-cupo-author", AsciiMetadataValue::from_static("facility:1"));
        request.metadata_mut().insert("x-cupo-facility", self.clues.clone());
        request
    }

    async fn register(&self, number: u32) -> Result<(), Status> {
        let request = self.request(v1::RegisterPatientRequest {
            details: Some(patient(number)),
            consent: v1::Channel::Counter.into(),
            allow_duplicate: true,
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        });
        let mut client = DetailsServiceClient::new(self.connections.channel(number as usize));
        client.register_patient(request).await.map(drop)
    }

    async fn search(&self, query: String) -> Result<(), Status> {
        let request =
            self.request(v1::SearchPatientsRequest { query, facility_only: true, author: None });
        let mut client = DetailsServiceClient::new(self.connections.channel(0));
        if client.search_patients(request).await?.into_inner().matches.is_empty() {
            return Err(Status::not_found("a registered patient was not found"));
        }
        Ok(())
    }
}

/// Returns the same made-up patient for a number on every run.
pub fn patient(number: u32) -> v1::PersonDetails {
    let mut rng = SeededRng::new(1, number.into());
    let words = [GIVEN_NAMES, SURNAMES, SURNAMES].map(|list| {
        let names: Vec<&str> = list.split(' ').collect();
        *rng.pick(&names)
    });
    let year = rng.between(1940, 2020);

    v1::PersonDetails {
        full_name: words.join(" "),
        birth_date: format!("{year}-{:02}-{:02}", rng.between(1, 12), rng.between(1, 28)),
        phone: format!("55{number:08}"),
        ..Default::default()
    }
}
