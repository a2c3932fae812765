//! What each command takes and what it does: one file per noun, and one per verb that does much.
//!
//! Enter at [`Command`] and [`run`].

/// Asks one of the cluster's services under the identity, deadline and language of the command:
/// `ask` for what changes something, `read` for what does not.
macro_rules! asked {
    ($context:expr, $way:ident, $client:ident :: $call:ident, $request:expr) => {{
        let request = &$request;
        $context.session.$way(client::call!($client::$call, request)).await
    }};
}

mod affiliation;
mod audit;
mod booking;
mod certificate;
mod cluster;
mod completions;
mod config;
mod consent;
mod context;
mod credential;
mod envelope;
mod explain;
mod facility;
mod failure;
mod hold;
mod login;
pub(crate) mod options;
mod order;
mod person;
mod place;
mod policy;
mod referral;
mod remind;
mod schedule;
mod server;
mod snapshot;
mod token;
mod verify;
mod version;
mod ward;
mod watch;
mod whoami;

pub use crate::files::{replace, unrepeated};
pub use crate::people_error::PeopleError;
pub use cluster::Cluster;
pub use cluster::members::ClusterChange;
pub use context::{Common, Context};
pub use failure::Failure;
pub use options::need::{Kind, Needed};
pub use place::Place;
pub use referral::Referral;

use crate::commands::audit::Audit;
use affiliation::Affiliation;
use booking::Booking;
use certificate::Certificates;
use completions::Completions;
use config::Config;
use consent::Consent;
use credential::Credential;
use envelope::Envelope;
use explain::Explained;
use facility::Facility;
use hold::Hold;
use login::{Contextual, Login};
use order::{Justification, Order};
use person::Person;
use policy::Policy;
use schedule::Schedule;
use server::Server;
use snapshot::Snapshot;
use token::Token;
use ward::Ward;
use watch::Watch;
use whoami::Access;

use crate::messages::Notice;
use clap::Subcommand;
use client::records::now;
use configuration::UnknownVariable;
use terminal::language;
use terminal::{Exit, say};

/// What is to be done.
#[derive(Debug, Subcommand)]
pub enum Command {
    #[command(about = say([
        "Pone en marcha tres servidores con hospitales de ejemplo",
        "Start three servers with made-up hospitals",
    ]))]
    Demo(demo::Demo),
    /// Measurements.
    #[command(subcommand, about = say(bench::Help::About))]
    Bench(bench::Bench),
    #[command(subcommand, about = say(["Un servidor del clúster", "A server of the cluster"]))]
    Server(Server),
    /// What is asked of a cluster.
    #[command(flatten)]
    Online(Question),
    #[command(subcommand, about = say(["La configuración de un nodo", "A node's configuration"]))]
    Config(Config),
    #[command(about = say([
        "Inicia sesión una vez, para los comandos que siguen",
        "Sign in once, for the commands that follow",
    ]))]
    Login(Login),
    #[command(about = say(["Cierra la sesión", "Sign out"]))]
    Logout,
    #[command(subcommand, about = say([
        "Contextos: opciones que se dicen una vez, con nombre",
        "Contexts: options that are said once, under a name",
    ]))]
    Context(Contextual),
    #[command(subcommand, about = say([
        "Tokens de quien no tiene proveedor de identidad",
        "Tokens for whoever has no identity provider",
    ]))]
    Token(Token),
    #[command(subcommand, about = say([
        "Los certificados con que nodos, hospitales y programas prueban quiénes son",
        "The certificates by which nodes, hospitals and programs prove who they are",
    ]))]
    Certificate(Certificates),
    #[command(about = say([
        "Recuerda a las personas sus citas",
        "Remind people of their appointments",
    ]))]
    Remind(remind::Remind),
    #[command(about = say(["Muestra la versión", "Show the version"]))]
    Version,
    #[command(about = say([
        "Escribe las reglas de autocompletado para una consola",
        "Print completion rules for a shell",
    ]))]
    Completions(Completions),
    #[command(about = say(["Muestra la ayuda de un comando", "Show the help of a command"]))]
    Help {
        #[arg(value_name = "COMMAND",
            help = say([
                "El comando, por ejemplo: place find",
                "The command, for example: place find",
            ]))]
        words: Vec<String>,
    },
}

/// What is asked of a cluster.
#[derive(Debug, Subcommand)]
pub enum Question {
    #[command(about = say([
        "Muestra por quién te toma el clúster, y hasta cuándo",
        "Show who the cluster takes you for, and until when",
    ]))]
    Whoami,
    #[command(subcommand, about = say(["Sesiones de quienes llaman", "Logins of those who call"]))]
    Access(Access),
    #[command(subcommand, about = say([
        "Los servidores del clúster",
        "The servers of the cluster",
    ]))]
    Cluster(Cluster),
    #[command(subcommand, about = say(["Los establecimientos", "The facilities"]))]
    Facility(Facility),
    #[command(subcommand, about = say([
        "Las camas que reporta un hospital",
        "The beds that a hospital reports",
    ]))]
    Ward(Ward),
    #[command(subcommand, about = say(["Lugares libres", "Free places"]))]
    Place(Place),
    #[command(subcommand, about = say([
        "Los horarios de un servicio con citas",
        "The hours of a service with appointments",
    ]))]
    Schedule(Schedule),
    #[command(subcommand,
        about = say([
            "Apartados: lugares reservados por poco tiempo",
            "Holds: places kept for a short time",
        ]))]
    Hold(Hold),
    #[command(subcommand, about = say(["Reservas", "Bookings"]))]
    Booking(Booking),
    #[command(subcommand, about = say([
        "Calendarios a los que se suscribe un teléfono",
        "Calendars that a telephone subscribes to",
    ]))]
    Calendar(schedule::subscription::Calendar),
    #[command(subcommand,
        about = say([
            "Referencias, de la solicitud a la contrarreferencia",
            "Referrals, from the request to the patient's return",
        ]))]
    Referral(Referral),
    #[command(about = say([
        "Explica por qué un paciente fue a ese lugar, y repite el cálculo",
        "Explain why a patient went where they did, and repeat the calculation",
    ]))]
    Explain {
        #[arg(value_parser = explain::explained, value_name = "REFERRAL|bookings/N",
            help = say([
                "Una referencia, o la reserva que se hizo para ella",
                "A referral, or the booking that was made for it",
            ]))]
        of: Explained,
    },
    #[command(subcommand, about = say(["El padrón de personas", "The register of people"]))]
    Person(Person),
    #[command(subcommand, about = say([
        "Afiliaciones: qué institución cubre a quién",
        "Affiliations: which institution covers whom",
    ]))]
    Affiliation(Affiliation),
    #[command(subcommand, about = say(["Credenciales", "Credentials"]))]
    Credential(Credential),
    #[command(subcommand,
        about = say(["Consentimiento de las personas", "People's consent"]))]
    Consent(Consent),
    #[command(subcommand,
        about = say([
            "La política: qué fundamento legal permite qué, y desde cuándo",
            "The policy: what legal basis allows what, and from when",
        ]))]
    Policy(Policy),
    #[command(subcommand, about = say(["Órdenes judiciales", "Judicial orders"]))]
    Order(Order),
    #[command(subcommand,
        about = say(["Justificación de urgencias", "Justification of emergencies"]))]
    Justification(Justification),
    #[command(subcommand,
        about = say([
            "Documentos del paciente, cifrados para un establecimiento",
            "A patient's documents, encrypted for one facility",
        ]))]
    Envelope(Envelope),
    #[command(about = say([
        "Muestra todo lo que pasa, en orden",
        "Show everything that happens, in order",
    ]))]
    Watch(Watch),
    #[command(subcommand, about = say(["Respaldos", "Backups"]))]
    Snapshot(Snapshot),
    #[command(subcommand,
        about = say([
            "La bitácora: quién hizo qué, con prueba",
            "The journal: who did what, with proof",
        ]))]
    Audit(Audit),
}

/// Does what the command line says.
///
/// # Errors
/// Why it was not done.
pub fn run(common: &Common, command: Command, grammar: clap::Command) -> Result<Exit, Failure> {
    if !matches!(command, Command::Server(_) | Command::Config(_)) {
        // A node that is not what its operator meant it to be does harm: those two refuse it.
        for UnknownVariable { name, nearest } in configuration::unknown_here() {
            Notice::UnknownVariable { name, nearest }.tell(language::spoken());
        }
    }
    match command {
        Command::Demo(wanted) => {
            let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
            let ended = demo::run(&wanted, language::spoken(), now());
            Ok(runtime.block_on(ended)?)
        }
        Command::Bench(wanted) => {
            let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
            Ok(runtime.block_on(bench::run(&wanted, now()))?)
        }
        Command::Server(Server::Run(files)) => Ok(node::run(&config::read(&files)?)?),
        Command::Config(Config::Check(files)) => config::run(common, &files),
        Command::Config(Config::Adopt(files)) => config::adopt(&files),
        Command::Login(wanted) => login::login(common, &wanted),
        Command::Logout => login::logout(common),
        Command::Context(about) => login::contexts(common, &about),
        Command::Token(about) => token::run(common, &about),
        Command::Certificate(about) => certificate::run(common, about),
        Command::Remind(wanted) => remind::run(common, &wanted),
        Command::Version => version::run(common),
        Command::Completions(wanted) => completions::run(wanted, grammar),
        // The reader of the command line answers it.
        Command::Help { .. } => Ok(Exit::Done),
        Command::Online(question) => {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
            runtime.block_on(async { ask(&Context::new(common)?, question).await })
        }
    }
}

/// Asks a cluster.
async fn ask(context: &Context, question: Question) -> Result<Exit, Failure> {
    match question {
        Question::Whoami => whoami::whoami(context).await,
        Question::Access(about) => whoami::run(context, about).await,
        Question::Cluster(about) => cluster::run(context, about).await,
        Question::Facility(about) => facility::run(context, about).await,
        Question::Ward(about) => ward::run(context, about).await,
        Question::Place(about) => place::run(context, about).await,
        Question::Schedule(about) => schedule::run(context, &about).await,
        Question::Hold(about) => hold::run(context, about).await,
        Question::Booking(about) => booking::run(context, about).await,
        Question::Calendar(about) => schedule::subscription::run(context, &about).await,
        Question::Referral(about) => referral::run(context, &about).await,
        Question::Explain { of } => explain::run(context, of).await,
        Question::Person(about) => person::run(context, &about).await,
        Question::Affiliation(about) => affiliation::run(context, &about).await,
        Question::Credential(about) => credential::run(context, &about).await,
        Question::Consent(about) => consent::run(context, &about).await,
        Question::Policy(about) => policy::run(context, &about).await,
        Question::Order(about) => order::run(context, &about).await,
        Question::Justification(about) => order::justification(context, &about).await,
        Question::Envelope(about) => envelope::run(context, &about).await,
        Question::Watch(wanted) => watch::everything(context, &wanted).await,
        Question::Snapshot(wanted) => snapshot::run(context, wanted).await,
        Question::Audit(wanted) => crate::commands::audit::run(context, wanted).await,
    }
}
