//! Builds and runs source mutants, in a copy of the source inside the target directory.
//!
//! The copy contains all mutants and is built once; each run is a process that selects one. A file
//! is rewritten only if its content changed, so that incremental builds stay valid. Compiled
//! dependencies are shared with this binary's build.

use super::source::{SourceMutant, load_mutants, workspace_root};
use super::switches::{MUTANT_ENV_VAR, apply_all};
use super::{MutantOutcome, MutantResult};
use crate::commands::limits::{Limits, processor_count};
use crate::commands::outln;
use std::collections::BTreeSet;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

/// Number of seeds in the control run, which has no mutant and shows that the checkers pass on
/// correct code. A few suffice, because other commands run many more seeds without a mutant.
const CONTROL_RUN_SEED_COUNT: &str = "60";
/// Timeout for one mutant. Beyond it, a run is considered hung.
const MUTANT_TIMEOUT: Duration = Duration::from_secs(600);
/// Interval for polling the child processes.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The `simulations` binary built from the copy of the source that contains all mutants.
struct MutantBuild {
    program: PathBuf,
}

/// A running process for one mutant.
struct MutantRun {
    child: Child,
    started: Instant,
    mutant: SourceMutant,
}

/// Runs the mutants, one per processor at a time. A control run without a mutant comes first,
/// because a checker that always fails would catch everything.
///
/// # Errors
/// Fails if the copy cannot be created or built, or if the control run finds a violation.
pub fn run_mutants(
    mutants: Vec<SourceMutant>,
    limits: &Limits,
    mut on_result: impl FnMut(MutantResult),
) -> Result<(), String> {
    let started = Instant::now();
    let build = MutantBuild::open()?;
    outln!(
        "{:<53} {:>5.1} s  built",
        "(all mutants in one binary)",
        started.elapsed().as_secs_f64()
    );
    let started = Instant::now();
    let clean = build.run_control()?;
    outln!(
        "{:<53} {:>5.1} s  {clean}",
        "(control run without a mutant)",
        started.elapsed().as_secs_f64()
    );
    let started = Instant::now();
    let mut mutants = mutants.into_iter();
    let mut runs: Vec<MutantRun> = Vec::new();
    loop {
        while runs.len() < processor_count()
            && limits.has_time_left(started)
            && let Some(mutant) = mutants.next()
        {
            runs.push(build.spawn_mutant(mutant)?);
        }
        if runs.is_empty() {
            return Ok(());
        }
        std::thread::sleep(POLL_INTERVAL);
        for at in (0..runs.len()).rev() {
            if let Some(outcome) = runs[at].poll() {
                on_result(runs.swap_remove(at).into_result(outcome));
            }
        }
    }
}

impl MutantBuild {
    /// Copies the source, adds all mutants to the copy, and builds it.
    fn open() -> Result<Self, String> {
        let program = std::env::current_exe().map_err(|error| error.to_string())?;
        // The binary is in `target/PROFILE`, so its grandparent is the target directory.
        let target_dir = program.ancestors().nth(2).unwrap_or(workspace_root());
        let source = target_dir.join("mutants/source");
        let built = target_dir.join("mutants/built");
        sync_copy(&source)?;
        build(&source, &built, target_dir)?;
        Ok(Self { program: built.join("debug/simulations") })
    }

    /// Spawns the mutated binary with these arguments, and with the mutant of this number switched
    /// on, if any.
    fn start(&self, mutant: Option<usize>, arguments: &[&str]) -> Result<Child, String> {
        let mut command = Command::new(&self.program);
        command.args(arguments).stdout(Stdio::piped()).stderr(Stdio::null());
        // Some mutants panic in every seed, and symbolising a backtrace takes longer than running a
        // seed.
        command.env("RUST_BACKTRACE", "0").env_remove(MUTANT_ENV_VAR);
        command.envs(mutant.map(|number| (MUTANT_ENV_VAR, number.to_string())));
        command.spawn().map_err(|error| format!("{}: {error}", self.program.display()))
    }

    /// Runs seeds without a mutant and returns the summary lines.
    ///
    /// # Errors
    /// Returns the output if a run fails.
    fn run_control(&self) -> Result<String, String> {
        let run = self.start(None, &["run", "--seeds", CONTROL_RUN_SEED_COUNT])?;
        let model = ["model", "--partial", "--commands", "1500", "--seeds", CONTROL_RUN_SEED_COUNT];
        let mut summaries = Vec::new();
        for child in [run, self.start(None, &model)?] {
            let output = child.wait_with_output().map_err(|error| error.to_string())?;
            let text = String::from_utf8_lossy(&output.stdout).into_owned();
            if !output.status.success() {
                return Err(format!("the control run failed without a mutant:\n{text}"));
            }
            summaries
                .extend(text.lines().find(|line| line.contains(" seeds, ")).map(str::to_owned));
        }
        Ok(summaries.join("; "))
    }

    fn spawn_mutant(&self, mutant: SourceMutant) -> Result<MutantRun, String> {
        let child = self.start(Some(mutant.number), &["hunt", &mutant.name])?;
        Ok(MutantRun { child, started: Instant::now(), mutant })
    }
}

impl MutantRun {
    /// Returns the outcome once the process has exited or timed out.
    fn poll(&mut self) -> Option<MutantOutcome> {
        match self.child.try_wait() {
            Ok(Some(_)) => Some(self.parse_output()),
            Ok(None) if self.started.elapsed() < MUTANT_TIMEOUT => None,
            Ok(None) => {
                let killed = self.child.kill().and_then(|()| self.child.wait());
                let outcome = format!("a run did not finish within {MUTANT_TIMEOUT:?}");
                Some(MutantOutcome::Failed(
                    killed.map_or_else(|error| error.to_string(), |_| outcome),
                ))
            }
            Err(error) => Some(MutantOutcome::Failed(error.to_string())),
        }
    }

    /// Parses the output of a finished process: a number of seeds and a violation, or `nothing`.
    fn parse_output(&mut self) -> MutantOutcome {
        let mut text = String::new();
        if let Some(stdout) = &mut self.child.stdout
            && let Err(error) = stdout.read_to_string(&mut text)
        {
            return MutantOutcome::Failed(error.to_string());
        }
        let text = text.trim();
        match text.split_once(' ').map(|(seeds, violation)| (seeds.parse(), violation)) {
            Some((Ok(seeds), violation)) => MutantOutcome::Caught(seeds, violation.to_owned()),
            _ if text == "nothing" => MutantOutcome::Missed(self.mutant.description.clone()),
            _ => MutantOutcome::Failed(format!("unexpected output: {text:?}")),
        }
    }

    fn into_result(self, outcome: MutantOutcome) -> MutantResult {
        let took = self.started.elapsed();
        let crate_name = self.mutant.crate_name().to_owned();
        MutantResult {
            name: self.mutant.name,
            crate_name,
            seed_limit: self.mutant.seed_limit,
            took,
            outcome,
        }
    }
}

/// Updates the directory `copy` to the project's current source with all mutants added. Unchanged
/// files are not rewritten.
fn sync_copy(copy: &Path) -> Result<(), String> {
    let failed = |path: &Path, error| format!("{}: {error}", path.display());
    let changed = apply_all(&load_mutants()?)?;
    let mut expected = BTreeSet::new();
    for name in sources()? {
        let from = workspace_root().join(&name);
        let text = match changed.get(&name) {
            Some(text) => text.clone().into_bytes(),
            None => match fs::read(&from) {
                Ok(text) => text,
                Err(error) if error.kind() == std::io::ErrorKind::NotFound => continue,
                Err(error) => return Err(failed(&from, error)),
            },
        };
        let to = copy.join(&name);
        expected.insert(to.clone());
        if fs::read(&to).is_ok_and(|before| before == text) {
            continue;
        }
        let folder = to.parent().unwrap_or(copy);
        fs::create_dir_all(folder).map_err(|error| failed(folder, error))?;
        fs::write(&to, text).map_err(|error| failed(&to, error))?;
    }
    for path in list_files(copy).into_iter().filter(|path| !expected.contains(path)) {
        fs::remove_file(&path).map_err(|error| failed(&path, error))?;
    }
    Ok(())
}

/// Builds the copy's `simulations` binary, reusing the dependencies compiled in `target_dir`.
fn build(copy: &Path, built: &Path, target_dir: &Path) -> Result<(), String> {
    let cargo = std::env::var("CARGO").unwrap_or_else(|_| String::from("cargo"));
    let mut command = Command::new(cargo);
    // Select the whole workspace, so that dependency features match the existing build.
    let wanted = ["--workspace", "--bin", "simulations"];
    command.current_dir(copy).args(["build", "--locked", "--quiet"]).args(wanted);
    command.env("CARGO_TARGET_DIR", built).env("CARGO_BUILD_BUILD_DIR", target_dir);
    // The copy shares a build directory with the original, and would overwrite the artefacts of any
    // crate that has the same profile in both. The original never sets `codegen-units` to 16, so
    // that setting makes every profile differ.
    let crates = fs::read_dir(copy.join("crates"))
        .map_err(|error| format!("crates: {error}"))?
        .flatten()
        .map(|entry| entry.file_name().to_string_lossy().into_owned());
    for name in crates.filter(|name| !name.contains('.')).chain([String::from("simulations")]) {
        for setting in ["opt-level=2", "debug=false", "codegen-units=16"] {
            command.args(["--config", &format!("profile.dev.package.{name}.{setting}")]);
        }
    }
    let output = command.output().map_err(|error| format!("cargo: {error}"))?;
    if output.status.success() {
        return Ok(());
    }
    let stderr = String::from_utf8_lossy(&output.stderr);
    Err(format!("the mutated source in {} does not build:\n{stderr}", copy.display()))
}

/// Lists the project's files to copy. `.cargo/` is left out, because the copy is inside the target
/// directory and inherits cargo's settings from its parent directories.
fn sources() -> Result<Vec<PathBuf>, String> {
    let mut command = Command::new("git");
    command.current_dir(workspace_root()).args(["ls-files", "-z", "--cached", "--others"]);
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
fn list_files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() { found.extend(list_files(&path)) } else { found.push(path) }
    }
    found
}
