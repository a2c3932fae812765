//! The benchmark of pages. Two nodes each hold a country, one ten times as large as the other, with
//! the same hospital and clinic. During the morning peak, and with live screens open, they take
//! turns to serve each job's everyday pages.

mod browser;
mod list;
pub mod seed;

use crate::arguments::PagesArgs;
use crate::generated::workplaces::PATIENTS;
use crate::measurement::Measurement;
use crate::national::wait_until_ready;
use crate::refer::fetch_hospital_positions;
use crate::results::report;
use crate::test_bed::{RESTART_PAUSE, Workspace};
use crate::visitors::{SEARCHES_PER_BOOKING, Visitors};
use crate::{login, processes};
use api::v1;
use browser::Browser;
use demo::{Connections, DemoError, Layout, Logins, Servers};
use futures::future::try_join_all;
use ledger::model::Moment;
use list::Page;
use serde_json::json;
use std::cell::Cell;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// How many times as large the larger country is.
const SIZE_RATIO: u32 = 10;

/// The nation's peak is one booking per second for this many people.
const PEOPLE_PER_PEAK_BOOKING: u32 = 360_000;

/// The turns that each node gets for a page, so that a change of the machine's load affects both.
const TURNS: u32 = 4;

/// The requests for the measured page that are in flight.
const IN_FLIGHT: usize = 2;

/// The peak runs in rounds of this length.
const ROUND: Duration = Duration::from_secs(2);

/// The node of one country.
struct Country {
    people: u32,
    _layout: Layout,
    servers: Servers,
    process: u32,
    browser: Browser,
    places: Arc<[v1::Position]>,
    now: Moment,
    rounds: Cell<u64>,
}

/// Runs the benchmark.
pub async fn measure(args: PagesArgs, workspace: &Workspace) -> Result<(), DemoError> {
    let people = (args.people / SIZE_RATIO).max(PATIENTS);
    let args = PagesArgs { patients: args.patients.min(people), ..args };
    let (small, large) = tokio::try_join!(
        Country::start("small", PagesArgs { people, ..args }, workspace),
        Country::start("large", args, workspace),
    )?;
    let countries = [&small, &large];
    for country in countries {
        processes::wait_until_idle(&country.servers, ROUND / 2, processes::IDLE_TIMEOUT).await;
        country.measure_first_search(args.patients).await?;
        country.check_pages().await?;
    }

    let peaks = try_join_all(countries.map(Country::run_morning));
    tokio::select! {
        failed = peaks => failed.map(drop)?,
        measured = measure_pages(countries, args.seconds) => measured?,
    }
    large.measure_reports(args.seconds).await?;

    tokio::join!(small.servers.stop(), large.servers.stop());
    Ok(())
}

async fn measure_pages(countries: [&Country; 2], duration: Duration) -> Result<(), DemoError> {
    let [small, large] = countries;
    tokio::time::sleep(ROUND).await;
    let (small_cores, large_cores) = tokio::try_join!(
        small.background_cores(duration * 2),
        large.background_cores(duration * 2)
    )?;
    let background = [small_cores, large_cores];
    report(&json!({ "measurement": "background", "cores": background.map(round) }));

    let mut highest = (0.0, "");
    let pages = countries.map(|it| list::everyday(&it.browser.workplaces));
    for (small_page, large_page) in pages[0].iter().zip(&pages[1]) {
        let mut loads = [Measurement::new(), Measurement::new()];
        let mut cpu = [0.0; 2];
        for _ in 0..TURNS {
            for (at, page) in [small_page, large_page].into_iter().enumerate() {
                let before = countries[at].cpu_seconds()?;
                let turn = countries[at].load_for(page, IN_FLIGHT, duration / TURNS).await?;
                let other_work = background[at] * turn.elapsed.as_secs_f64();
                cpu[at] += countries[at].cpu_seconds()? - before - other_work;
                loads[at].append(&turn);
            }
        }

        let micros = [0, 1].map(|at| cpu[at] * 1e6 / loads[at].operations as f64);
        let ratio = round(micros[1] / micros[0]);
        if ratio > highest.0 && !large_page.is_regional() {
            highest = (ratio, large_page.name);
        }
        let parameters = json!({
            "server_cpu_micros": micros.map(f64::round),
            "to_smaller_cpu": ratio,
            "regional": large_page.is_regional().then_some(true),
        });
        report(&loads[1].to_json(large_page.name, &parameters));
    }

    report(&json!({ "measurement": "highest-cpu-ratio", "ratio": highest.0, "page": highest.1 }));
    Ok(())
}

impl Country {
    async fn start(name: &str, size: PagesArgs, workspace: &Workspace) -> Result<Self, DemoError> {
        let people = size.people;
        let layout = Layout::create(&workspace.directory.join(name))?;
        let logins = Logins::create(&layout)?;
        login::lift_rate_limits(&layout)?;
        let workplaces = seed::run_in_child(&layout.nodes()[0].config, size).await?;

        let servers =
            Servers::start_for_bench(&layout, None, RESTART_PAUSE, &workspace.server_events)?;
        let addresses = servers.addresses();
        let first = Connections::new(&addresses[..1], 1)?;
        wait_until_ready(&first).await?;
        Ok(Self {
            people,
            process: processes::process_id(&servers, 1)?,
            browser: Browser::new(&addresses[0], logins, workplaces, people)?,
            places: fetch_hospital_positions(&first).await?.into(),
            now: workspace.now,
            rounds: Cell::new(0),
            servers,
            _layout: layout,
        })
    }

    fn cpu_seconds(&self) -> io::Result<f64> {
        processes::cpu_seconds_of(Path::new(&format!("/proc/{}", self.process)))
            .ok_or_else(|| io::Error::other("the node's CPU time is not in /proc"))
    }

    /// Returns the cores that the node uses while no page is measured.
    async fn background_cores(&self, duration: Duration) -> io::Result<f64> {
        let before = self.cpu_seconds()?;
        tokio::time::sleep(duration).await;
        Ok((self.cpu_seconds()? - before) / duration.as_secs_f64())
    }

    async fn measure_first_search(&self, patients: u32) -> io::Result<()> {
        let page = list::clinic_search();
        // This opens the connection, and reads nobody.
        self.browser
            .load(&Page { form: None, expected: "<form".to_owned(), ..page.clone() })
            .await?;

        let mut millis = [0; 2];
        for millis in &mut millis {
            let started = Instant::now();
            self.browser.load(&page).await?;
            *millis = started.elapsed().as_millis() as u64;
        }
        report(&json!({
            "measurement": page.name, "people": self.people, "patients": patients,
            "first_millis": millis[0], "second_millis": millis[1],
        }));
        Ok(())
    }

    /// Loads each page once, and fails with all the pages that are wrong.
    async fn check_pages(&self) -> io::Result<()> {
        let mut problems = Vec::new();
        for page in list::everyday(&self.browser.workplaces).iter().chain(&list::national_reports())
        {
            problems.extend(self.browser.load(page).await.err().map(|error| error.to_string()));
        }
        if problems.is_empty() { Ok(()) } else { Err(io::Error::other(problems.join("\n"))) }
    }

    /// Loads a page repeatedly, and at least once.
    async fn load_for(
        &self,
        page: &Page,
        in_flight: usize,
        duration: Duration,
    ) -> Result<Measurement, DemoError> {
        let started = Instant::now();
        let user = async |_| {
            let mut measured = Measurement::new();
            while measured.operations == 0 || started.elapsed() < duration {
                let sent = Instant::now();
                self.browser.load(page).await?;
                measured.record_success(sent);
            }
            Ok::<_, DemoError>(measured)
        };

        let mut total = Measurement::new();
        try_join_all((0..in_flight).map(user)).await?.iter().for_each(|it| total.merge(it));
        total.elapsed = started.elapsed();
        Ok(total)
    }

    /// Sends this country's share of the morning peak, and keeps its live screens open. It returns
    /// only an error.
    async fn run_morning(&self) -> Result<(), DemoError> {
        let screens = list::live_screens(&self.browser.workplaces);
        let watch = screens.iter().map(|(stream, page)| self.browser.watch(stream, page));
        let peak = async {
            loop {
                self.run_peak(ROUND).await?;
            }
        };

        tokio::select! {
            failed = try_join_all(watch) => Ok(failed.map(drop)?),
            failed = peak => failed,
        }
    }

    /// Sends this country's share of the morning peak, and returns its bookings.
    async fn run_peak(&self, duration: Duration) -> Result<Measurement, DemoError> {
        let rate = (self.people / PEOPLE_PER_PEAK_BOOKING).max(1) * SEARCHES_PER_BOOKING;
        let round = self.rounds.replace(self.rounds.get() + 1);
        let visitors = Visitors::new(&self.places, self.now, round).with_population(self.people);
        let addresses = self.servers.addresses();

        let [searches, bookings] = visitors.run_open_loop(&addresses[..1], rate, duration).await?;
        if searches.failed + bookings.failed > 0 {
            let results = [searches, bookings].map(|it| it.to_json("peak", &json!({})));
            return Err(io::Error::other(format!("calls failed: {}", json!(results))).into());
        }
        Ok(bookings)
    }

    /// Measures bookings and a director's report, alone and beside each national report.
    async fn measure_reports(&self, duration: Duration) -> Result<(), DemoError> {
        let duration = duration * 2;
        let pages = list::everyday(&self.browser.workplaces);
        let own = pages.iter().find(|page| page.name == list::DIRECTOR_REPORT);
        let own = own.ok_or_else(|| io::Error::other("the director's report is not listed"))?;
        let measure_others = async |suffix: &str| {
            let (bookings, reports) =
                tokio::try_join!(self.run_peak(duration), self.load_for(own, 1, duration))?;
            report(&bookings.to_json(&format!("booking-{suffix}"), &json!({})));
            report(&reports.to_json(&format!("{}-{suffix}", own.name), &json!({})));
            Ok(())
        };

        measure_others("alone").await?;
        for page in list::national_reports() {
            let suffix = format!("beside-{}", page.name);
            let (national, ()) =
                tokio::try_join!(self.load_for(&page, 1, duration), measure_others(&suffix))?;
            report(&national.to_json(page.name, &json!({})));
        }
        Ok(())
    }
}

fn round(number: f64) -> f64 {
    (number * 100.0).round() / 100.0
}
