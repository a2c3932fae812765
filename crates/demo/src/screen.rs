//! The demo's status screen, redrawn in place. Prints plain lines if stdout is not a terminal.

use super::figures::Snapshot;
use super::servers::{Happening, Life};
use i18n::t;
use i18n::{Language, Texts};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::{self, IsTerminal, Write};
use std::time::Duration;

/// The data shown on the screen.
#[derive(Clone, Debug, Default)]
pub struct Picture {
    /// The leader's node ID, if known.
    pub leader: Option<u64>,
    /// The newest revision seen.
    pub revision: u64,
    /// The ID and process state of each server.
    pub servers: Vec<(u64, Life)>,
    /// The current counters.
    pub figures: Snapshot,
    /// The counters at the previous redraw.
    pub before: Snapshot,
    /// Time between the two snapshots.
    pub between: Duration,
    /// Free beds by institution.
    pub free: BTreeMap<String, u64>,
}

impl Picture {
    /// Updates the leader and the revision from a server's status, if one responded. The revision
    /// never decreases, although a server that is catching up reports an older one.
    pub fn saw(&mut self, said: Option<(Option<u64>, u64)>) {
        self.leader = said.and_then(|(leader, _)| leader);
        self.revision = self.revision.max(said.map_or(0, |(_, revision)| revision));
    }
}

/// Draws the status on stdout.
#[derive(Debug)]
pub struct Screen {
    language: Language,
    terminal: bool,
    lines: usize,
    /// The most recent event messages.
    told: Vec<String>,
}

/// Number of event messages that stay on the screen.
const TOLD_MAX: usize = 4;

impl Screen {
    /// Creates a screen on stdout.
    #[must_use]
    pub fn new(language: Language) -> Self {
        let terminal = io::stdout().is_terminal();
        Self { language, terminal, lines: 0, told: Vec::new() }
    }

    /// Prints a message that is not overwritten.
    pub fn say(&mut self, texts: Texts<String>) {
        println!("{}", texts.into_language(self.language));
    }

    /// Shows a server event.
    pub fn tell(&mut self, happening: &Happening) {
        let text = happened(happening).into_language(self.language);
        if !self.terminal {
            println!("{text}");
            return;
        }
        self.told.push(text);
        let surplus = self.told.len().saturating_sub(TOLD_MAX);
        self.told.drain(..surplus);
    }

    /// Draws the status over the previous one.
    ///
    /// # Errors
    /// Fails if stdout cannot be written.
    pub fn draw(&mut self, picture: &Picture) -> io::Result<()> {
        let mut out = io::stdout().lock();
        if !self.terminal {
            writeln!(out, "{}", line(picture).into_language(self.language))?;
            return out.flush();
        }
        let mut text = String::new();
        if self.lines > 0 {
            // Move the cursor up to the first line of the previous drawing.
            let _ = write!(text, "\x1b[{}A", self.lines);
        }
        let lines = lines(picture, self.language);
        let told = self.told.iter().map(|told| format!("  {told}"));
        let all: Vec<String> = lines.into_iter().chain(told).collect();
        for line in &all {
            // Clear each line to its end, and then everything below the last line.
            let _ = writeln!(text, "{line}\x1b[K");
        }
        text.push_str("\x1b[J");
        self.lines = all.len();
        out.write_all(text.as_bytes())?;
        out.flush()
    }
}

/// Returns the bookings and facility items per second between the two snapshots.
fn rates(picture: &Picture) -> [u64; 2] {
    let micros = u64::try_from(picture.between.as_micros()).unwrap_or(u64::MAX).max(1);
    let rate = |now: u64, before: u64| {
        (now.saturating_sub(before) * 1_000_000).checked_div(micros).unwrap_or(0)
    };
    let Picture { figures, before, .. } = picture;
    [rate(figures.booked, before.booked), rate(figures.reported, before.reported)]
}

fn millis(micros: u64) -> String {
    format!("{}.{} ms", micros / 1_000, micros % 1_000 / 100)
}

fn leader(picture: &Picture, language: Language) -> String {
    match picture.leader {
        Some(leader) => leader.to_string(),
        None => t!(language, "demo-none").to_owned(),
    }
}

fn line(picture: &Picture) -> Texts<String> {
    let [booked, reported] = rates(picture);
    let (p50, p99) = (millis(picture.figures.p50_micros), millis(picture.figures.p99_micros));
    let free: u64 = picture.free.values().sum();
    let total = picture.figures.booked;
    t!(
        "demo-leader-revision-bookings",
        leader = Texts::each(|language| leader(picture, language)),
        revision = picture.revision,
        booked,
        total,
        p50,
        p99,
        reported,
        free
    )
}

fn lines(picture: &Picture, language: Language) -> Vec<String> {
    let [booked, reported] = rates(picture);
    let Snapshot { refused, failed, p50_micros, p99_micros, .. } = picture.figures;
    let total = picture.figures.booked;
    let words = [
        t!("demo-leader"),
        t!("demo-revision"),
        t!("demo-bookings"),
        t!("demo-made"),
        t!("demo-no-room"),
        t!("demo-no-answer"),
    ]
    .map(|word| word.into_language(language));
    let [reports, beds] =
        [t!("demo-reports"), t!("demo-beds-free")].map(|word| word.into_language(language));
    let servers: Vec<String> = picture
        .servers
        .iter()
        .map(|(node, life)| match life.process {
            Some(process) => format!("{node}: pid {process}"),
            None => format!("{node}: –"),
        })
        .collect();
    let free: Vec<String> =
        picture.free.iter().map(|(institution, beds)| format!("{institution} {beds}")).collect();
    vec![
        String::new(),
        format!(
            "  {} {}   {} {}   {}",
            words[0],
            leader(picture, language),
            words[1],
            picture.revision,
            servers.join("   "),
        ),
        format!(
            "  {} {booked}   p50 {}   p99 {}   {reports} {reported}",
            words[2],
            millis(p50_micros),
            millis(p99_micros),
        ),
        format!("  {} {total}   {} {refused}   {} {failed}", words[3], words[4], words[5]),
        format!("  {beds}: {}", free.join("   ")),
        String::new(),
    ]
}

fn happened(happening: &Happening) -> Texts<String> {
    match happening {
        Happening::Died { node, how } => t!("demo-node-ended", node, how),
        Happening::Restarted { node, process } => t!("demo-node-started-again-pid", node, process),
        Happening::Unstartable { node, why } => t!("demo-node-not-start", node, why),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shown_revision_never_decreases() {
        let mut picture = Picture::default();
        let mut shown = Vec::new();
        for said in [Some((Some(1), 10)), None, Some((Some(2), 7)), Some((None, 12))] {
            picture.saw(said);
            shown.push((picture.leader, picture.revision));
        }
        assert_eq!(shown, [(Some(1), 10), (None, 10), (Some(2), 10), (None, 12)]);
    }

    #[test]
    fn status_is_rendered_in_both_languages() {
        let picture = Picture {
            leader: Some(2),
            revision: 4_711,
            servers: vec![
                (1, Life { process: Some(10), starts: 1 }),
                (2, Life { process: None, starts: 3 }),
            ],
            figures: Snapshot { booked: 300, p50_micros: 5_900, ..Snapshot::default() },
            before: Snapshot { booked: 100, ..Snapshot::default() },
            between: Duration::from_secs(2),
            free: BTreeMap::from([("IMB".to_owned(), 12), ("IMS".to_owned(), 30)]),
        };
        let told = line(&picture);
        assert!(told.es.starts_with("líder 2 · revisión 4711 · 100 reservas/s"), "{}", told.es);
        assert!(told.en.contains("p50 5.9 ms") && told.en.ends_with("42 beds free"), "{}", told.en);
        let drawn = lines(&picture, Language::En).join("\n");
        for part in ["leader 2", "1: pid 10", "2: –", "IMB 12   IMS 30", "made 300"] {
            assert!(drawn.contains(part), "{drawn}");
        }
        let nobody = Picture { leader: None, ..picture };
        assert!(line(&nobody).es.starts_with("líder ninguno"));
    }
}
