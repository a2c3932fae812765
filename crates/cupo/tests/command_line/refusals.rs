//! Tests of server startup errors. Each has its own message, exit code and remedy.

use super::{cupo, text};
use std::collections::BTreeSet;
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant};

/// A node's files in a temporary directory, with ports that were just free.
struct Site {
    folder: tempfile::TempDir,
    port: u16,
}

impl Site {
    fn new() -> Self {
        let folder = tempfile::tempdir().expect("the system has a temporary directory");
        let site = Self { folder, port: free_port() };
        site.cluster("name = \"site\"");
        site.node("");
        site
    }

    fn cluster(&self, toml: &str) {
        std::fs::write(self.path("cluster.toml"), toml).expect("written");
    }

    fn node(&self, more: &str) {
        let data = self.path("data").display().to_string();
        let toml = format!("listen = \"127.0.0.1:{}\"\ndata = {data:?}\n{more}", self.port);
        let toml = if more.contains("node =") { toml } else { format!("node = 1\n{toml}") };
        std::fs::write(self.path("node.toml"), toml).expect("written");
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn serve(&self) -> Server {
        let child = std::process::Command::new(assert_cmd::cargo::cargo_bin("cupo"))
            .args(["--lang", "en", "server", "run", "--config"])
            .arg(self.path("node.toml"))
            .stderr(Stdio::null())
            .stdout(Stdio::null())
            .spawn()
            .expect("the binary runs");
        let server = Server(child);
        let start = Instant::now();
        while !listens(self.port) {
            assert!(start.elapsed() < Duration::from_secs(30), "the server does not listen");
            std::thread::sleep(Duration::from_millis(20));
        }
        server
    }

    #[track_caller]
    fn refuses(&self, arguments: &[&str], code: i32, reason: &str) {
        let output = cupo()
            .args(["server", "run", "--config"])
            .arg(self.path("node.toml"))
            .args(arguments)
            .timeout(Duration::from_secs(30))
            .output()
            .expect("the binary runs");
        let said = text(&output.stderr);
        assert_eq!(output.status.code(), Some(code), "{said}");
        assert!(said.contains(&format!("razón: {reason}\n")), "{said}");
        assert!(said.contains("qué hacer: "), "{said}");
    }
}

/// Returns whether a server is listening on this port. Connecting to a free port can pick that same
/// port as the source and connect to itself, which does not count.
fn listens(port: u16) -> bool {
    TcpStream::connect(("127.0.0.1", port))
        .is_ok_and(|met| met.local_addr().ok() != met.peer_addr().ok())
}

/// Returns a free port whose peer port, 100 higher, is also free. Each is given to only one test,
/// which could otherwise mistake another test's server for its own.
fn free_port() -> u16 {
    static GIVEN: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());
    for _ in 0..100 {
        let one = TcpListener::bind("127.0.0.1:0").expect("the system has a port");
        let port = one.local_addr().expect("the listener is bound").port();
        let free = port < 55_000 && TcpListener::bind(("127.0.0.1", port + 100)).is_ok();
        let mut given = GIVEN.lock().expect("the lock is not poisoned");
        if free && !given.contains(&(port + 100)) && given.insert(port) {
            return port;
        }
    }
    panic!("no two free ports a hundred apart");
}

/// A server process that is killed on drop.
struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl Server {
    /// Stops the server gracefully and returns its exit code.
    fn stop(mut self) -> Option<i32> {
        let pid = self.0.id().to_string();
        let asked = std::process::Command::new("kill").args(["-TERM", &pid]).status();
        assert!(asked.expect("kill runs").success());
        self.0.wait().expect("the server exits").code()
    }
}

#[test]
fn invalid_configuration_is_rejected() {
    let site = Site::new();
    site.cluster("name = \"site\"\ncolour = \"red\"");
    site.refuses(&[], 2, "CONFIGURATION_KEY_UNKNOWN");
    site.cluster("name = \"Site\"");
    site.refuses(&[], 2, "CONFIGURATION_OUT_OF_BOUNDS");
    site.cluster("name = ");
    site.refuses(&[], 2, "CONFIGURATION_SYNTAX");
    std::fs::remove_file(site.path("cluster.toml")).expect("the file exists");
    site.refuses(&[], 2, "CONFIGURATION_UNREADABLE");
    site.cluster("name = \"site\"");
    site.node("worker_threads = \"many\"");
    site.refuses(&[], 2, "CONFIGURATION_TYPE");
    site.node("log = \"cupo=loudly\"");
    site.refuses(&[], 2, "CONFIGURATION_OUT_OF_BOUNDS");
}

#[test]
fn non_loopback_address_is_rejected() {
    let site = Site::new();
    site.refuses(&["--listen", "0.0.0.0:7401"], 8, "NOT_LOOPBACK");
}

#[test]
fn data_in_use_or_of_another_node_is_rejected() {
    let site = Site::new();
    let server = site.serve();
    site.refuses(&[], 5, "LOCKED");
    let elsewhere = site.path("elsewhere").display().to_string();
    site.refuses(&["--data", &elsewhere], 5, "ADDRESS_IN_USE");
    assert_eq!(server.stop(), Some(0));

    site.node("node = 2");
    site.refuses(&[], 5, "OTHER_NODE");
    site.node("");
    site.cluster("name = \"another\"");
    site.refuses(&[], 5, "OTHER_CLUSTER");
    site.cluster("name = \"site\"\npeer_port_offset = 101");
    site.refuses(&[], 5, "OTHER_FINGERPRINT");
}

#[test]
fn unusable_data_directory_is_rejected() {
    let site = Site::new();
    std::fs::write(site.path("data"), "a file").expect("written");
    site.refuses(&[], 1, "DATA_DIRECTORY");
}

#[test]
fn corrupt_data_is_rejected() {
    let site = Site::new();
    assert_eq!(site.serve().stop(), Some(0));
    let identity = Path::new("node").join("identity");
    std::fs::write(site.path("data").join(identity), "cupo identity\n").expect("written");
    site.refuses(&[], 1, "STORE_DAMAGED");
}

#[test]
fn key_and_credential_errors_are_in_spanish() {
    let folder = tempfile::tempdir().expect("a temporary directory is created");
    std::fs::write(folder.path().join("otro"), "{otra cosa").expect("the file is writable");
    let run = |words: &str| {
        let mut command = cupo();
        command.current_dir(folder.path()).args(["--lang", "es"]).args(words.split(' '));
        text(&command.output().expect("the binary runs").stderr)
    };
    assert_eq!(run("token keys new three --to emisor"), "");
    for (words, expected) in [
        ("token issue --keys emisor --for citizen:1", "debe identificar a la persona: --person"),
        ("token keys new three --to emisor", "ya existe"),
        ("token keys new a/b --to nuevo", "de 1 a 64 letras"),
        ("token keys publish otro", "no se entiende la línea 1"),
        ("token keys publish nada", "no existe el archivo"),
        ("credential sign otro --key otro", "el archivo de la llave lleva"),
        ("credential verify otro --keys otro", "de las llaves públicas"),
        ("credential picture otro --svg tarjeta", "comienza con CUPO1:"),
        ("envelope key publish otro", "una llave secreta lleva"),
        ("booking compare otro", "JSON no válido en la línea 1"),
    ] {
        let told = run(words);
        assert!(told.contains(expected) && !told.contains(" the "), "{words}: {told}");
    }
}

#[test]
fn configuration_errors_are_in_spanish() {
    let site = Site::new();
    let named = format!("callers = {:?}", site.path("callers.toml"));
    let issuer = |more| format!("[[issuer]]\nissuer = 'a'\n{more}");
    for (node, callers, expected) in [
        ("log = info", String::new(), "error de TOML en la línea 4, columna 7"),
        ("node = 'a'", String::new(), "el texto \"a\"\npor qué: se esperaba un número entero"),
        ("[tls]\nkey = 'k'", String::new(), "admite un archivo (PEM)"),
        (&named, "x = 1".into(), "no se conoce la clave `x`, se esperaba uno de `audience`"),
        (&named, "issuer = 1".into(), "no puede ser el número `1`, se esperaba una lista"),
        (&named, issuer(""), "emisor \"a\": indica `keys`"),
        (&named, issuer("keys = 'none'"), "none: no existe el archivo o el directorio"),
        (&named, issuer("algorithms = ['HS256']"), "HS256 no se acepta"),
        (&named, issuer("institution = 'x'"), "una institución son tres letras"),
        (&named, issuer("roles = { a = 'b' }"), "un papel es desk"),
    ] {
        site.node(node);
        std::fs::write(site.path("callers.toml"), callers).expect("written");
        let mut server = cupo();
        server.args(["--lang", "es", "server", "run", "--config"]).arg(site.path("node.toml"));
        let said = text(
            &server.timeout(Duration::from_secs(20)).output().expect("the binary runs").stderr,
        );
        assert!(said.contains(expected), "{said}");
    }
}
