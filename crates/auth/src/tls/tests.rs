//! Tests a CA, nodes and clients over real sockets: acceptance, rejection and revocation.

use crate::tls::files;
use crate::{
    Acceptor, Authority, CertificateRejection, ClientTls, PublicCertificate, Stream, Subject, Tls,
    TlsError, TlsFiles,
};
use ledger::model::{Author, Clues, Role};
use rcgen::{CertificateParams, ExtendedKeyUsagePurpose, KeyPair, SanType, date_time_ymd};
use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

fn authority(folder: &TempDir, cluster: &str) -> Authority {
    Authority::create(&folder.path().join(cluster), cluster).expect("create the CA")
}

fn node_subject(authority: &Authority, node: u64) -> Subject {
    Subject::Node { cluster: authority.cluster().to_owned(), node }
}

fn issue(authority: &Authority, subject: Subject) -> TlsFiles {
    let issued = authority.issue(subject, &["10.0.0.1".into(), "node.example".into()], 30);
    let certificate = issued.expect("issue a certificate").file;
    TlsFiles {
        key: certificate.with_extension("key"),
        certificate,
        authorities: authority.certificate_file(),
        revoked: authority.revocation_file(),
    }
}

fn open_node_tls(authority: &Authority, number: u64) -> Tls {
    let subject = node_subject(authority, number);
    Tls::open(issue(authority, subject.clone()), subject).expect("valid files")
}

/// Starts an echo server and returns its address.
async fn start_echo_server(acceptor: Acceptor) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
    let address = listener.local_addr().expect("the listener is bound").to_string();
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let acceptor = acceptor.clone();
            tokio::spawn(async move {
                let mut stream = acceptor.accept(stream).await?;
                let mut byte = [0];
                while stream.read(&mut byte).await? > 0 {
                    stream.write_all(&byte).await?;
                    stream.flush().await?;
                }
                io::Result::Ok(())
            });
        }
    });
    address
}

async fn echo_once(stream: &mut Stream) -> io::Result<()> {
    stream.write_all(b"?").await?;
    stream.flush().await?;
    stream.read_exact(&mut [0]).await.map(drop)
}

async fn check_connection(stream: io::Result<Stream>) -> Result<(), Option<TlsError>> {
    let mut stream = stream.map_err(|error| TlsError::from_io_error(&error))?;
    echo_once(&mut stream).await.map_err(|error| TlsError::from_io_error(&error))
}

#[tokio::test]
async fn peers_verify_each_others_node_id_and_ca() {
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let three = authority(&folder, "three");
    let one = open_node_tls(&three, 1);
    let two = open_node_tls(&three, 2);
    let address = start_echo_server(two.peer_acceptor(false)).await;
    assert_eq!(check_connection(one.connect(&address, 2).await).await, Ok(()));
    let other =
        check_connection(one.connect(&address, 3).await).await.expect_err("the server is node 2");
    let message = other.expect("a TLS failure").to_string();
    assert_eq!(message, "the peer is cupo://three/node/2, not node 3");
    let foreign = open_node_tls(&authority(&folder, "four"), 1);
    let refused = check_connection(foreign.connect(&address, 2).await).await;
    assert_eq!(
        refused,
        Err(Some(TlsError::PeerCertificateRejected(CertificateRejection::UnknownAuthority)))
    );
    let mut plain = TcpStream::connect(&address).await.expect("connect to the server");
    plain.write_all(b"PRI * HTTP/2.0").await.expect("send plaintext");
    assert!(
        plain.read(&mut [0; 64]).await.is_ok_and(|read| read < 64),
        "the server sends at most an alert"
    );
}

#[tokio::test]
async fn single_machine_cluster_migrates_to_tls_node_by_node() {
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let one = open_node_tls(&authority(&folder, "three"), 1);
    let old = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
    let address = old.local_addr().expect("the listener is bound").to_string();
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = old.accept().await {
            let mut first = [0];
            let read = stream.read_exact(&mut first).await;
            if read.is_ok() && first == *b"?" {
                stream.write_all(b"!").await.expect("write the reply");
                let _ = stream.read_exact(&mut first).await;
            }
        }
    });
    assert_eq!(
        check_connection(one.connect(&address, 2).await).await,
        Ok(()),
        "a plaintext node is called without TLS"
    );
    let address = start_echo_server(one.peer_acceptor(true)).await;
    let plain = TcpStream::connect(&address).await.map(Stream::from);
    assert_eq!(check_connection(plain).await, Ok(()), "a plaintext node may connect");
}

#[tokio::test]
async fn client_certificates_are_optional_and_revocable() {
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let three = authority(&folder, "three");
    let address = start_echo_server(open_node_tls(&three, 1).caller_acceptor()).await;
    let call = async |files: Option<&TlsFiles>, authority: &Path| {
        let own = files.map(|files| (files.certificate.as_path(), files.key.as_path()));
        let client = ClientTls::new(Some(authority), own).expect("valid files");
        check_connection(client.connect(&address).await).await
    };
    let clues = Clues::parse("OCIMB000011").expect("a valid CLUES code");
    let facility = Subject::Facility { cluster: "three".into(), clues };
    let ward = issue(&three, facility.clone());
    let author = Author { principal: 1, role: Role::Operator };
    let operator = issue(&three, Subject::Author { cluster: "three".into(), author });
    assert_eq!(call(None, &three.certificate_file()).await, Ok(()));
    assert_eq!(call(Some(&ward), &three.certificate_file()).await, Ok(()));
    assert_eq!(call(Some(&operator), &three.certificate_file()).await, Ok(()));
    let four = authority(&folder, "four");
    let unknown =
        Err(Some(TlsError::PeerCertificateRejected(CertificateRejection::UnknownAuthority)));
    assert_eq!(call(None, &four.certificate_file()).await, unknown);
    let stolen = TlsFiles { key: folder.path().join("kept.key"), ..ward };
    std::fs::copy(stolen.certificate.with_extension("key"), &stolen.key)
        .expect("copy the key before it is revoked");
    assert_eq!(three.revoke(&facility).expect("revoke the certificate"), 1);
    let start = Instant::now();
    while call(Some(&stolen), &three.certificate_file()).await.is_ok() {
        assert!(start.elapsed() < Duration::from_secs(60), "the revocation was not loaded");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    assert_eq!(
        call(Some(&stolen), &three.certificate_file()).await,
        Err(Some(TlsError::OwnCertificateRejected(CertificateRejection::Revoked)))
    );
    assert_eq!(call(Some(&operator), &three.certificate_file()).await, Ok(()));
    let again = issue(&three, facility);
    assert_eq!(
        call(Some(&again), &three.certificate_file()).await,
        Ok(()),
        "a newly issued certificate is accepted"
    );
}

#[tokio::test]
async fn revocation_closes_connections_but_renewal_does_not() {
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let three = authority(&folder, "three");
    let one = open_node_tls(&three, 1);
    let two = open_node_tls(&three, 2);
    let third = open_node_tls(&three, 3);
    let address = start_echo_server(two.peer_acceptor(false)).await;
    let mut good = one.connect(&address, 2).await.expect("node 1 connects");
    let mut bad = third.connect(&address, 2).await.expect("node 3 connects");
    issue(&three, node_subject(&three, 1));
    issue(&three, node_subject(&three, 2));
    assert_eq!(three.revoke(&node_subject(&three, 3)).expect("revoke the certificate"), 1);
    let start = Instant::now();
    while echo_once(&mut bad).await.is_ok() {
        assert!(
            start.elapsed() < Duration::from_secs(10),
            "the revoked node's connection is still open"
        );
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    echo_once(&mut good).await.expect("the renewed node's connection stays open");
    assert_eq!(check_connection(one.connect(&address, 2).await).await, Ok(()));
    // Corrupt the CA file: the nodes must ignore it and keep using the files that they loaded
    // before.
    std::fs::write(three.certificate_file(), "nothing").expect("overwrite the CA file");
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(check_connection(one.connect(&address, 2).await).await, Ok(()));
}

#[test]
fn invalid_tls_file_error_names_the_problem() {
    let folder = tempfile::tempdir().expect("create a temporary directory");
    let three = authority(&folder, "three");
    let good = issue(&three, node_subject(&three, 1));
    let checked = Tls::check(&good, &node_subject(&three, 1), None).expect("valid files");
    assert_eq!(checked.subject, node_subject(&three, 1));
    let refused = |files: &TlsFiles, number, expected: &str| {
        let error =
            Tls::check(files, &node_subject(&three, number), None).expect_err(expected).to_string();
        assert!(error.contains(expected), "{error}");
    };
    refused(&good, 2, "issued to cupo://three/node/1, not to cupo://three/node/2");
    let two = issue(&three, node_subject(&three, 2));
    refused(&TlsFiles { key: two.key, ..good.clone() }, 1, "node-2.key: the key does not match");
    let four = authority(&folder, "four");
    refused(
        &TlsFiles { authorities: four.certificate_file(), ..good.clone() },
        1,
        "an unknown authority",
    );
    refused(
        &TlsFiles { revoked: good.key.clone(), ..good.clone() },
        1,
        "does not have the expected PEM content",
    );
    refused(&TlsFiles { certificate: "nowhere.pem".into(), ..good.clone() }, 1, "nowhere.pem");
    three.revoke(&node_subject(&three, 1)).expect("revoke the certificate");
    assert!(!good.key.exists(), "a revoked key is deleted");
    let again = Authority::open(&folder.path().join("three")).expect("reopen the CA");
    let states: Vec<bool> = again
        .list_issued()
        .expect("list the issued certificates")
        .iter()
        .map(|one| one.is_revoked)
        .collect();
    assert_eq!(states, [true, false]);
    assert!(
        Authority::create(&folder.path().join("three"), "three").is_err(),
        "the CA already exists"
    );
    for days in [0, 6, 366] {
        assert!(again.issue(node_subject(&again, 1), &[], days).is_err(), "{days}");
    }
}

/// Writes a self-signed certificate for `localhost` and its key, and returns both paths.
fn write_self_signed(
    folder: &TempDir,
    name: &str,
    change: impl FnOnce(&mut CertificateParams),
) -> (PathBuf, PathBuf) {
    let mut params = CertificateParams::new(["localhost".to_owned()]).expect("a host name");
    change(&mut params);
    let pair = KeyPair::generate().expect("randomness");
    let pem = params.self_signed(&pair).expect("valid parameters").pem();
    let [certificate, key] = ["pem", "key"].map(|end| folder.path().join(format!("{name}.{end}")));
    files::write(&certificate, pem.as_bytes(), 0o644).expect("a writable directory");
    files::write(&key, pair.serialize_pem().as_bytes(), 0o440).expect("a writable directory");
    (certificate, key)
}

#[tokio::test]
async fn public_certificate_is_chosen_by_host_name_and_reloaded() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let three = authority(&folder, "three");
    let (certificate, key) = write_self_signed(&folder, "public", |_| {});
    let public = PublicCertificate::open(&certificate, &key).expect("valid files");
    let by_address = start_echo_server(
        open_node_tls(&three, 1).caller_acceptor().with_public_certificate(Some(public)),
    )
    .await;
    let by_name = by_address.replace("127.0.0.1", "localhost");
    let trusting = |file: &Path| ClientTls::new(Some(file), None).expect("a valid file");
    let browser = trusting(&certificate);
    let command_line = trusting(&three.certificate_file());
    assert_eq!(check_connection(browser.connect(&by_name).await).await, Ok(()));
    assert_eq!(check_connection(command_line.connect(&by_address).await).await, Ok(()));

    let author = Author { principal: 1, role: Role::Operator };
    let own = issue(&three, Subject::Author { cluster: "three".into(), author });
    let operator = ClientTls::new(Some(&certificate), Some((&own.certificate, &own.key)))
        .expect("valid files");
    assert_eq!(
        check_connection(operator.connect(&by_name).await).await,
        Ok(()),
        "with a client certificate"
    );

    // A renewal replaces the certificate file and then the key file. Until both are replaced, the
    // old pair stays in use.
    let (renewed, renewed_key) = write_self_signed(&folder, "renewed", |_| {});
    std::fs::rename(&renewed, &certificate).expect("a writable directory");
    tokio::time::sleep(Duration::from_secs(3)).await;
    assert_eq!(check_connection(browser.connect(&by_name).await).await, Ok(()));
    std::fs::rename(&renewed_key, &key).expect("a writable directory");
    let browser = trusting(&certificate);
    let reloaded = async {
        while check_connection(browser.connect(&by_name).await).await.is_err() {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(120), reloaded).await.expect("it is reloaded");
}

#[tokio::test]
async fn unusable_public_certificates_are_reported() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let good = write_self_signed(&folder, "good", |_| {});
    PublicCertificate::check(&good.0, &good.1).expect("valid files");
    let expired =
        write_self_signed(&folder, "old", |old| old.not_after = date_time_ymd(2001, 1, 1));
    PublicCertificate::open(&expired.0, &expired.1).expect("the node still starts");
    let for_clients = |params: &mut CertificateParams| {
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
    };
    for ((certificate, key), expected) in [
        ((good.0, expired.1.clone()), "old.key: the key does not match the certificate"),
        (expired, "old.pem: it has expired"),
        (
            write_self_signed(&folder, "bare", |bare| bare.subject_alt_names.clear()),
            "has no DNS name",
        ),
        (write_self_signed(&folder, "client", for_clients), "not valid for this use"),
    ] {
        let error = PublicCertificate::check(&certificate, &key).expect_err(expected).to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn check_reports_node_certificates_that_fail_on_connection() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let three = authority(&folder, "three");
    let name = node_subject(&three, 1);
    let good = issue(&three, node_subject(&three, 1));
    Tls::check(&good, &name, Some("10.0.0.1")).expect("the address is certified");
    let error =
        Tls::check(&good, &name, Some("10.0.0.2")).expect_err("the address is not certified");
    assert!(error.to_string().ends_with("issue it with --address 10.0.0.2"), "{error}");

    let (certificate, key) = write_self_signed(&folder, "server", |params| {
        params.subject_alt_names = vec![SanType::URI(name.to_string().parse().expect("ASCII"))];
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    });
    let authorities = certificate.clone();
    let files = TlsFiles { certificate, key, authorities, revoked: PathBuf::new() };
    let error = Tls::check(&files, &name, None).expect_err("peers would reject it");
    assert!(error.to_string().ends_with("serverAuth and clientAuth"), "{error}");
}

#[test]
fn expired_node_certificate_error_names_the_renewal_command() {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let three = authority(&folder, "three");
    let name = node_subject(&three, 1);
    let (certificate, key) =
        write_self_signed(&folder, "old", |old| old.not_after = date_time_ymd(2001, 1, 1));
    let files = TlsFiles { certificate, key, ..issue(&three, name.clone()) };
    let on_check = Tls::check(&files, &name, None).expect_err("it has expired");
    let on_start = Tls::open(files, name).expect_err("it has expired");
    for error in [on_check, on_start] {
        let texts = error.problem.texts();
        assert!(texts.en.contains("cupo setup NAME --renew"), "{error}");
        assert!(texts.es.contains("cupo setup NOMBRE --renew"), "{error}");
    }
}
