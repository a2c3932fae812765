//! The demo's status screen, redrawn in place. Prints plain lines if stdout is not a terminal.

use super::counters::Snapshot;
use super::servers::{ProcessState, ServerEvent};
use i18n::{Language, Texts, t};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::{self, IsTerminal, Write};
use std::time::Duration;

/// The data shown on the screen.
#[derive(Clone, Debug, Default)]
pub struct Dashboard {
    /// The leader's node ID, if known.
    pub leader: Option<u64>,
    /// The newest revision seen.
    pub revision: u64,
    /// The ID and process state of each server.
    pub servers: Vec<(u64, ProcessState)>,
    /// The current counters.
    pub counters: Snapshot,
    /// The counters at the previous redraw.
    pub previous: Snapshot,
    /// Time between the two snapshots.
    pub interval: Duration,
    /// Free beds by institution.
    pub free_beds: BTreeMap<String, u64>,
}

impl Dashboard {
    /// Updates the leader and the revision from a server's status, if one responded. The revision
    /// never decreases, although a server that is catching up reports an older one.
    pub fn update(&mut self, status: Option<(Option<u64>, u64)>) {
        self.leader = status.and_then(|(leader, _)| leader);
        self.revision = self.revision.max(status.map_or(0, |(_, revision)| revision));
    }
}

/// Draws the status on stdout.
#[derive(Debug)]
pub struct Screen {
    language: Language,
    is_terminal: bool,
    lines_drawn: usize,
    /// The most recent event messages.
    recent_events: Vec<String>,
}

/// Number of event messages that stay on the screen.
const RECENT_EVENTS_MAX: usize = 4;

impl Screen {
    /// Creates a screen on stdout.
    #[must_use]
    pub fn new(language: Language) -> Self {
        let is_terminal = io::stdout().is_terminal();
        Self { language, is_terminal, lines_drawn: 0, recent_events: Vec::new() }
    }

    /// Prints a message that is not overwritten.
    pub fn print(&mut self, texts: Texts<String>) {
        println!("{}", texts.into_language(self.language));
    }

    /// Shows a server event.
    pub fn show_event(&mut self, event: &ServerEvent) {
        let text = describe_event(event).into_language(self.language);
        if !self.is_terminal {
            println!("{text}");
            return;
        }
        self.recent_events.push(text);
        let surplus = self.recent_events.len().saturating_sub(RECENT_EVENTS_MAX);
        self.recent_events.drain(..surplus);
    }

    /// Draws the status over the previous one.
    ///
    /// # Errors
    /// Fails if stdout cannot be written.
    pub fn draw(&mut self, dashboard: &Dashboard) -> io::Result<()> {
        let mut out = io::stdout().lock();
        if !self.is_terminal {
            writeln!(out, "{}", status_line(dashboard).into_language(self.language))?;
            return out.flush();
        }
        let mut text = String::new();
        if self.lines_drawn > 0 {
            // Move the cursor up to the first line of the previous drawing.
            let _ = write!(text, "\x1b[{}A", self.lines_drawn);
        }
        let lines = dashboard_lines(dashboard, self.language);
        let message = self.recent_events.iter().map(|message| format!("  {message}"));
        let all: Vec<String> = lines.into_iter().chain(message).collect();
        for line in &all {
            // Clear each line to its end, and then everything below the last line.
            let _ = writeln!(text, "{line}\x1b[K");
        }
        text.push_str("\x1b[J");
        self.lines_drawn = all.len();
        out.write_all(text.as_bytes())?;
        out.flush()
    }
}

/// Returns two rates per second between the last two counter snapshots: bookings, and applied items
/// from facilities' capacity streams (such as bed reports).
fn rates(dashboard: &Dashboard) -> [u64; 2] {
    let micros = u64::try_from(dashboard.interval.as_micros()).unwrap_or(u64::MAX).max(1);
    let rate = |now: u64, before: u64| {
        (now.saturating_sub(before) * 1_000_000).checked_div(micros).unwrap_or(0)
    };
    let Dashboard { counters, previous, .. } = dashboard;
    [rate(counters.booked, previous.booked), rate(counters.reported, previous.reported)]
}

fn format_millis(micros: u64) -> String {
    format!("{}.{} ms", micros / 1_000, micros % 1_000 / 100)
}

fn leader_text(dashboard: &Dashboard, language: Language) -> String {
    match dashboard.leader {
        Some(leader) => leader.to_string(),
        None => t!(language, "demo-none").to_owned(),
    }
}

fn status_line(dashboard: &Dashboard) -> Texts<String> {
    let [booked, reported] = rates(dashboard);
    let p50 = format_millis(dashboard.counters.p50_micros);
    let p99 = format_millis(dashboard.counters.p99_micros);
    let free: u64 = dashboard.free_beds.values().sum();
    let total = dashboard.counters.booked;
    t!(
        "demo-status-line",
        leader = Texts::from_fn(|language| leader_text(dashboard, language)),
        revision = dashboard.revision,
        booked,
        total,
        p50,
        p99,
        reported,
        free
    )
}

fn dashboard_lines(dashboard: &Dashboard, language: Language) -> Vec<String> {
    let [booked, reported] = rates(dashboard);
    let Snapshot { rejected, failed, p50_micros, p99_micros, .. } = dashboard.counters;
    let total = dashboard.counters.booked;
    let reports = t!("demo-reports").into_language(language);
    let beds = t!("demo-beds-free").into_language(language);
    let servers: Vec<String> = dashboard
        .servers
        .iter()
        .map(|(node, state)| match state.pid {
            Some(process) => format!("{node}: pid {process}"),
            None => format!("{node}: –"),
        })
        .collect();
    let free: Vec<String> = dashboard
        .free_beds
        .iter()
        .map(|(institution, beds)| format!("{institution} {beds}"))
        .collect();
    vec![
        String::new(),
        format!(
            "  {} {}   {} {}   {}",
            t!("demo-leader").into_language(language),
            leader_text(dashboard, language),
            t!("demo-revision").into_language(language),
            dashboard.revision,
            servers.join("   "),
        ),
        format!(
            "  {} {booked}   p50 {}   p99 {}   {reports} {reported}",
            t!("demo-bookings").into_language(language),
            format_millis(p50_micros),
            format_millis(p99_micros),
        ),
        format!(
            "  {} {total}   {} {rejected}   {} {failed}",
            t!("demo-created").into_language(language),
            t!("demo-no-capacity").into_language(language),
            t!("demo-no-response").into_language(language)
        ),
        format!("  {beds}: {}", free.join("   ")),
        String::new(),
    ]
}

fn describe_event(event: &ServerEvent) -> Texts<String> {
    match event {
        ServerEvent::Exited { node, status } => t!("demo-node-exited", node, how = status),
        ServerEvent::Restarted { node, process } => {
            t!("demo-node-restarted", node, process)
        }
        ServerEvent::StartFailed { node, message } => {
            t!("demo-node-start-failed", node, why = message)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shown_revision_never_decreases() {
        let mut dashboard = Dashboard::default();
        let mut shown = Vec::new();
        for status in [Some((Some(1), 10)), None, Some((Some(2), 7)), Some((None, 12))] {
            dashboard.update(status);
            shown.push((dashboard.leader, dashboard.revision));
        }
        assert_eq!(shown, [(Some(1), 10), (None, 10), (Some(2), 10), (None, 12)]);
    }

    #[test]
    fn status_is_rendered_in_both_languages() {
        let dashboard = Dashboard {
            leader: Some(2),
            revision: 4_711,
            servers: vec![
                (1, ProcessState { pid: Some(10), start_count: 1 }),
                (2, ProcessState { pid: None, start_count: 3 }),
            ],
            counters: Snapshot { booked: 300, p50_micros: 5_900, ..Snapshot::default() },
            previous: Snapshot { booked: 100, ..Snapshot::default() },
            interval: Duration::from_secs(2),
            free_beds: BTreeMap::from([("IMB".to_owned(), 12), ("IMS".to_owned(), 30)]),
        };
        let message = status_line(&dashboard);
        assert!(
            message.es.starts_with("líder 2 · revisión 4711 · 100 reservas/s"),
            "{}",
            message.es
        );
        assert!(
            message.en.contains("p50 5.9 ms") && message.en.ends_with("42 beds free"),
            "{}",
            message.en
        );
        let drawn = dashboard_lines(&dashboard, Language::En).join("\n");
        for part in ["leader 2", "1: pid 10", "2: –", "IMB 12   IMS 30", "created 300"] {
            assert!(drawn.contains(part), "{drawn}");
        }
        let leaderless = Dashboard { leader: None, ..dashboard };
        assert!(status_line(&leaderless).es.starts_with("líder ninguno"));
    }
}
