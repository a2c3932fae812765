//! The layout of `--help`.

use clap::Command;
use i18n::{Message, localize, t};

/// The width at which help wraps, even on a wider terminal.
pub(super) const COLUMNS_MAX: usize = 100;

/// The top-level commands, grouped by who uses them, in the order of `cupo --help`.
pub(super) const GROUPS: &[(Message, &[&str])] = &[
    (
        t!("help-group-desk"),
        &[
            "place", "hold", "booking", "referral", "incident", "study", "calendar", "message",
            "explain",
        ],
    ),
    (
        t!("help-group-facility"),
        &[
            "ward",
            "schedule",
            "medicine",
            "document",
            "envelope",
            "justification",
            "agent",
            "conformance",
            "remind",
        ],
    ),
    (t!("help-group-registrar"), &["person", "affiliation", "credential", "consent"]),
    (
        t!("help-group-operator"),
        &[
            "facility",
            "occupancy",
            "report",
            "account",
            "staff",
            "access",
            "policy",
            "change",
            "order",
        ],
    ),
    (t!("help-group-auditor"), &["audit", "watch"]),
    (
        t!("help-group-cluster"),
        &[
            "setup",
            "server",
            "cluster",
            "config",
            "settings",
            "snapshot",
            "certificate",
            "token",
            "keys",
            "debug",
            "bench",
        ],
    ),
    (
        t!("help-group-everyone"),
        &["demo", "login", "logout", "whoami", "context", "completions", "man", "version", "help"],
    ),
];

/// Lays out the help of every command. Only the root lists the global options. Without
/// `columns`, the help fits the terminal.
pub(super) fn with_layout(root: Command, columns: Option<usize>) -> Command {
    let root = with_width(with_sections(root), columns);
    let overview = render_overview(root.clone(), columns);
    // Subcommands inherit the root's options, and with them this setting.
    root.override_help(overview).mut_args(|option| option.hide(true))
}

/// Renders `cupo --help`. clap has one heading for all subcommands, so the groups replace its list.
fn render_overview(root: Command, columns: Option<usize>) -> String {
    let groups: Vec<String> = GROUPS
        .iter()
        .map(|(heading, names)| render_group(&root, *heading, names, columns))
        .collect();
    root.help_template(template(&format!("{}\n{{all-args}}", groups.join("\n"))))
        .override_usage(format!("cupo [OPTIONS] <{}>", localize(t!("help-command"))))
        .mut_subcommands(|command| command.hide(true))
        .render_help()
        .to_string()
}

fn render_group(
    root: &Command,
    heading: Message,
    names: &[&'static str],
    columns: Option<usize>,
) -> String {
    let summaries = names.iter().map(|&name| {
        let about = root.find_subcommand(name).and_then(Command::get_about);
        Command::new(name).about(about.cloned().unwrap_or_default())
    });
    with_width(Command::new("group"), columns)
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .subcommand_help_heading(localize(heading))
        .subcommands(summaries)
        .help_template("{all-args}")
        .render_help()
        .to_string()
}

/// Gives a command and its subcommands their help sections, in the process's language.
fn with_sections(command: Command) -> Command {
    let has_arguments = command.has_subcommands() || command.get_arguments().next().is_some();
    let arguments = if has_arguments { "{all-args}\n\n" } else { "" };
    let footer = localize(t!("help-see-global-options"));
    command
        .help_template(template(&format!("{arguments}{footer}")))
        .subcommand_help_heading(localize(t!("help-commands")))
        .subcommand_value_name(localize(t!("help-command")))
        .mut_args(|argument| {
            let heading = match (argument.is_positional(), argument.is_global_set()) {
                (true, _) => t!("help-arguments"),
                (false, false) => t!("help-options"),
                (false, true) => t!("help-global-options"),
            };
            argument.help_heading(localize(heading))
        })
        .mut_subcommands(with_sections)
}

fn with_width(command: Command, columns: Option<usize>) -> Command {
    match columns {
        Some(columns) => command.term_width(columns),
        None => command.max_term_width(COLUMNS_MAX),
    }
}

fn template(body: &str) -> String {
    let usage = localize(t!("help-usage"));
    format!("{{about-with-newline}}\n{usage}: {{usage}}\n\n{body}{{after-help}}")
}
