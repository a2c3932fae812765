//! Writes log lines to stderr, and keeps the recent ones in memory for support bundles.

use crate::limits::{RECENT_LOG_BYTES_MAX, RECENT_LOG_LINE_BYTES_MAX};
use std::collections::VecDeque;
use std::io::{self, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};
use tracing::{Level, Metadata};
use tracing_subscriber::fmt::MakeWriter;

/// The recent lines of the info level and above.
static RECENT_INFO_LINES: Mutex<RecentLines> = Mutex::new(RecentLines::new());

/// The recent debug and trace lines. They have their own buffer, so that they cannot evict lines of
/// higher levels.
static RECENT_DEBUG_LINES: Mutex<RecentLines> = Mutex::new(RecentLines::new());

/// Returns the recent lines of the buffer that holds this level, oldest first.
pub(crate) fn recent_lines(level: Level) -> String {
    buffer_for(level).lines.iter().map(String::as_str).collect()
}

/// Adds a line, which ends with a line break, to the recent ones.
pub(super) fn push_recent_line(level: Level, line: &str) {
    buffer_for(level).push(line);
}

fn buffer_for(level: Level) -> MutexGuard<'static, RecentLines> {
    let buffer = if level > Level::INFO { &RECENT_DEBUG_LINES } else { &RECENT_INFO_LINES };
    buffer.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The destination of formatted lines. The formatter writes each line in one call.
pub(super) struct LogWriter(Level);

impl Default for LogWriter {
    fn default() -> Self {
        Self(Level::INFO)
    }
}

impl MakeWriter<'_> for LogWriter {
    type Writer = Self;

    fn make_writer(&self) -> Self {
        Self::default()
    }

    fn make_writer_for(&self, metadata: &Metadata<'_>) -> Self {
        Self(*metadata.level())
    }
}

impl Write for LogWriter {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        push_recent_line(self.0, &String::from_utf8_lossy(line));
        io::stderr().write_all(line).map(|()| line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stderr().flush()
    }
}

/// The newest lines that fit in `RECENT_LOG_BYTES_MAX`.
struct RecentLines {
    lines: VecDeque<String>,
    bytes: usize,
}

impl RecentLines {
    const fn new() -> Self {
        Self { lines: VecDeque::new(), bytes: 0 }
    }

    fn push(&mut self, line: &str) {
        let mut line = without_colours(line);
        if line.len() > RECENT_LOG_LINE_BYTES_MAX {
            line = format!("{}…\n", &line[..line.floor_char_boundary(RECENT_LOG_LINE_BYTES_MAX)]);
        }
        self.bytes += line.len();
        self.lines.push_back(line);
        while self.bytes > RECENT_LOG_BYTES_MAX
            && let Some(oldest) = self.lines.pop_front()
        {
            self.bytes -= oldest.len();
        }
    }
}

/// Removes the escape sequences that colour a line on a terminal.
fn without_colours(line: &str) -> String {
    let mut parts = line.split("\x1b[");
    let first = parts.next();
    first.into_iter().chain(parts.filter_map(|part| Some(part.split_once('m')?.1))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buffer_keeps_the_newest_lines_within_its_limit() {
        let mut recent = RecentLines::new();
        let long = "ñ".repeat(RECENT_LOG_LINE_BYTES_MAX);
        (0..1_000).for_each(|number| recent.push(&format!("{number} {long}\n")));
        recent.push("\x1b[33m WARN\x1b[0m quorum lost\n");
        assert_eq!(recent.lines.iter().map(String::len).sum::<usize>(), recent.bytes);
        assert!((RECENT_LOG_BYTES_MAX / 2..=RECENT_LOG_BYTES_MAX).contains(&recent.bytes));
        assert_eq!(recent.lines.pop_back().as_deref(), Some(" WARN quorum lost\n"));
        let truncated = recent.lines.pop_back().unwrap();
        assert!(truncated.starts_with("999 ñ") && truncated.ends_with("ñ…\n"), "{truncated}");
    }
}
