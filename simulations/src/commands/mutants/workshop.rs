//! Builds and runs source mutants, in a copy of the source inside the target directory.
//!
//! The copy contains all mutants and is built once; each run is a process that selects one. A file
//! is rewritten only if its content changed, so that incremental builds stay valid. Compiled
//! dependencies are shared with this binary's build.

use super::planted::{Planted, planted, root};
use super::switches::{VARIABLE, with_all};
use super::{End, Row};
use crate::commands::bounds::{Bounds, processors};
use crate::commands::say;
use std::collections::BTreeSet;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// The crates that are optimised in the copy: the hottest ones. A mutant is caught within a few
/// seeds, so optimising more would cost more time than it saves.
const OPTIMIZED: [&str; 3] = ["ledger", "replica", "store"];
/// Number of seeds of the control run without a mutant, which shows that the checkers do not always
/// fail. Other commands run many more.
const CONTROL: &str = "60";
/// Timeout for one mutant. Beyond it, a run is considered hung.
const PATIENCE: Duration = Duration::from_secs(600);
/// Interval for polling the child processes.
const GLANCE: Duration = Duration::from_millis(20);

/// The binary built from the copy.
struct Workshop {
    program: PathBuf,
}

/// A running process for one mutant.
struct Search {
    child: Child,
    began: Instant,
    bug: Planted,
}

/// Runs the mutants, one per processor at a time. A control run without a mutant comes first,
/// because a checker that always fails would catch everything.
///
/// # Errors
/// Fails if the copy cannot be created or built, or if the control run finds a violation.
pub fn look_for(
    bugs: Vec<Planted>,
    bounds: &Bounds,
    mut told: impl FnMut(Row),
) -> Result<(), String> {
    let began = Instant::now();
    let workshop = Workshop::open()?;
    say!("{:<53} {:>5.1} s  built", "(all mutants in one binary)", began.elapsed().as_secs_f64());
    let began = Instant::now();
    let clean = workshop.control()?;
    say!(
        "{:<53} {:>5.1} s  {clean}",
        "(control run without a mutant)",
        began.elapsed().as_secs_f64()
    );
    let (began, mut bugs) = (Instant::now(), bugs.into_iter());
    let mut searches: Vec<Search> = Vec::new();
    loop {
        while searches.len() < processors()
            && bounds.leave_time(began)
            && let Some(bug) = bugs.next()
        {
            searches.push(workshop.search(bug)?);
        }
        if searches.is_empty() {
            return Ok(());
        }
        std::thread::sleep(GLANCE);
        for at in (0..searches.len()).rev() {
            if let Some(end) = searches[at].ended() {
                told(searches.swap_remove(at).row(end));
            }
        }
    }
}

impl Workshop {
    /// Creates the copy with all mutants and builds it.
    fn open() -> Result<Self, String> {
        let program = std::env::current_exe().map_err(|error| error.to_string())?;
        // The binary is in `target/PROFILE`, so its grandparent is the target directory.
        let parts = program.ancestors().nth(2).unwrap_or(root());
        let (source, built) = (parts.join("mutants/source"), parts.join("mutants/built"));
        plant(&source)?;
        build(&source, &built, parts)?;
        Ok(Self { program: built.join("debug/simulations") })
    }

    /// Spawns the copy's binary with the mutant of this number, or with none.
    fn start(&self, bug: Option<usize>, arguments: &[&str]) -> Result<Child, String> {
        let mut command = Command::new(&self.program);
        command.args(arguments).stdout(Stdio::piped()).stderr(Stdio::null());
        // Some mutants panic in every seed, and symbolising a backtrace takes longer than running a
        // seed.
        command.env("RUST_BACKTRACE", "0").env_remove(VARIABLE);
        command.envs(bug.map(|number| (VARIABLE, number.to_string())));
        command.spawn().map_err(|error| format!("{}: {error}", self.program.display()))
    }

    /// Runs seeds without a mutant and returns the summary lines.
    ///
    /// # Errors
    /// Returns the output if a run fails.
    fn control(&self) -> Result<String, String> {
        let run = self.start(None, &["run", "--seeds", CONTROL])?;
        let model = ["model", "--partial", "--commands", "1500", "--seeds", CONTROL];
        let mut said = Vec::new();
        for child in [run, self.start(None, &model)?] {
            let output = child.wait_with_output().map_err(|error| error.to_string())?;
            let text = String::from_utf8_lossy(&output.stdout).into_owned();
            if !output.status.success() {
                return Err(format!("the control run failed without a mutant:\n{text}"));
            }
            said.extend(text.lines().find(|line| line.contains(" seeds, ")).map(str::to_owned));
        }
        Ok(said.join("; "))
    }

    fn search(&self, bug: Planted) -> Result<Search, String> {
        let child = self.start(Some(bug.number), &["hunt", &bug.name])?;
        Ok(Search { child, began: Instant::now(), bug })
    }
}

impl Search {
    /// Returns the outcome once the process has exited or timed out.
    fn ended(&mut self) -> Option<End> {
        match self.child.try_wait() {
            Ok(Some(_)) => Some(self.said()),
            Ok(None) if self.began.elapsed() < PATIENCE => None,
            Ok(None) => {
                let killed = self.child.kill().and_then(|()| self.child.wait());
                let end = format!("a run did not finish within {PATIENCE:?}");
                Some(End::Broken(killed.map_or_else(|error| error.to_string(), |_| end)))
            }
            Err(error) => Some(End::Broken(error.to_string())),
        }
    }

    /// Parses the output of a finished process: a number of seeds and a violation, or `nothing`.
    fn said(&mut self) -> End {
        let mut text = String::new();
        if let Some(stdout) = &mut self.child.stdout
            && let Err(error) = stdout.read_to_string(&mut text)
        {
            return End::Broken(error.to_string());
        }
        let text = text.trim();
        match text.split_once(' ').map(|(seeds, seen)| (seeds.parse(), seen)) {
            Some((Ok(seeds), seen)) => End::Caught(seeds, seen.to_owned()),
            _ if text == "nothing" => End::Missed(self.bug.breaks.clone()),
            _ => End::Broken(format!("unexpected output: {text:?}")),
        }
    }

    fn row(self, end: End) -> Row {
        let (took, room) = (self.began.elapsed(), self.bug.room().to_owned());
        Row { name: self.bug.name, room, within: self.bug.within, took, end }
    }
}

/// Updates the copy to the current source with all mutants applied.
fn plant(copy: &Path) -> Result<(), String> {
    let failed = |path: &Path, error| format!("{}: {error}", path.display());
    let changed = with_all(&planted()?)?;
    let mut known = BTreeSet::new();
    for name in sources()? {
        let from = root().join(&name);
        let text = match changed.get(&name) {
            Some(text) => text.clone().into_bytes(),
            None => match fs::read(&from) {
                Ok(text) => text,
                Err(error) if error.kind() == std::io::ErrorKind::NotFound => continue,
                Err(error) => return Err(failed(&from, error)),
            },
        };
        let to = copy.join(&name);
        known.insert(to.clone());
        if fs::read(&to).is_ok_and(|before| before == text) {
            continue;
        }
        let folder = to.parent().unwrap_or(copy);
        fs::create_dir_all(folder).map_err(|error| failed(folder, error))?;
        fs::write(&to, text).map_err(|error| failed(&to, error))?;
    }
    for path in files(copy).into_iter().filter(|path| !known.contains(path)) {
        fs::remove_file(&path).map_err(|error| failed(&path, error))?;
    }
    Ok(())
}

/// Builds the copy's `simulations` binary, reusing the dependencies compiled in `parts`.
fn build(copy: &Path, built: &Path, parts: &Path) -> Result<(), String> {
    let cargo = std::env::var("CARGO").unwrap_or_else(|_| String::from("cargo"));
    let mut command = Command::new(cargo);
    // Select the whole workspace, so that dependency features match the existing build.
    let wanted = ["--workspace", "--bin", "simulations"];
    command.current_dir(copy).args(["build", "--locked", "--quiet"]).args(wanted);
    command.env("CARGO_TARGET_DIR", built).env("CARGO_BUILD_BUILD_DIR", parts);
    // Give every crate of the copy different profile settings, or its artefacts would overwrite the
    // original's.
    let crates = fs::read_dir(copy.join("crates")).map_err(|error| format!("crates: {error}"))?;
    let crates = crates.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned());
    for name in crates.filter(|name| !name.contains('.')).chain([String::from("simulations")]) {
        let level = u8::from(OPTIMIZED.contains(&name.as_str()));
        command.args(["--config", &format!("profile.dev.package.{name}.opt-level={level}")]);
        command.args(["--config", &format!("profile.dev.package.{name}.debug=false")]);
    }
    let output = command.output().map_err(|error| format!("cargo: {error}"))?;
    if output.status.success() {
        return Ok(());
    }
    let said = String::from_utf8_lossy(&output.stderr);
    Err(format!("the mutated source in {} does not build:\n{said}", copy.display()))
}

/// Lists the project's files, except for cargo settings, which the copy inherits from its parent
/// directories.
fn sources() -> Result<Vec<PathBuf>, String> {
    let mut command = Command::new("git");
    command.current_dir(root()).args(["ls-files", "-z", "--cached", "--others"]);
    command.arg("--exclude-standard");
    let output = command.output().map_err(|error| format!("git: {error}"))?;
    if !output.status.success() {
        return Err(format!("git: {}", String::from_utf8_lossy(&output.stderr)));
    }
    let names = String::from_utf8_lossy(&output.stdout).into_owned();
    let names = names.split('\0').filter(|name| !name.is_empty() && !name.starts_with(".cargo/"));
    Ok(names.map(PathBuf::from).collect())
}

/// Lists all files under a directory. Empty if it does not exist.
fn files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() { found.extend(files(&path)) } else { found.push(path) }
    }
    found
}
