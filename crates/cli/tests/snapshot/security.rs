//! TLS, stores and SASL. `stores/make.sh` makes the certificates. SCRAM has unit tests.

use std::sync::Arc;

use bytes::BytesMut;
use kacrab_protocol::generated::{SaslAuthenticateResponseData, SaslHandshakeResponseData};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::WebPkiClientVerifier;
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::version::{TLS12, TLS13};
use rustls::{RootCertStore, ServerConfig, SupportedProtocolVersion};

use super::recording::{Recording, replay};
use super::server::{API_VERSIONS, Cluster, Reply, SASL_AUTHENTICATE, SASL_HANDSHAKE};
use super::{FOLDER, assert_fails, file, highwater};

fn store(name: &str) -> String {
    format!("{FOLDER}/stores/{name}").replace('\\', "/")
}

#[allow(deprecated, reason = "ring is the only provider, as in the product")]
fn tls(needs_client_certificate: bool) -> ServerConfig {
    let certificate = |name| CertificateDer::from_pem_file(store(name)).unwrap();
    let mut roots = RootCertStore::empty();
    roots.add(certificate("ca.pem")).unwrap();
    let builder = match needs_client_certificate {
        true => ServerConfig::builder().with_client_cert_verifier(
            WebPkiClientVerifier::builder(roots.into()).build().unwrap(),
        ),
        false => ServerConfig::builder().with_no_client_auth(),
    };
    builder
        .with_single_cert(
            vec![certificate("broker.pem")],
            PrivateKeyDer::from_pem_file(store("broker-key.pem")).unwrap(),
        )
        .unwrap()
}

/// The address of a broker that presents a certificate, whether or not it has the key.
#[allow(deprecated, reason = "ring is the only provider, as in the product")]
fn presenting(certificate: &str, key: &str, version: &'static SupportedProtocolVersion) -> String {
    let key = PrivateKeyDer::from_pem_file(store(key)).unwrap();
    let key = rustls::crypto::ring::default_provider().key_provider.load_private_key(key).unwrap();
    let certified =
        CertifiedKey::new(vec![CertificateDer::from_pem_file(store(certificate)).unwrap()], key);
    let config = ServerConfig::builder_with_protocol_versions(&[version]).with_no_client_auth();
    by_name(&cluster(
        Some(config.with_cert_resolver(Arc::new(SingleCertAndKey::from(certified)))),
        None,
    ))
}

/// With a password, it requires PLAIN for the user `highwater`.
fn cluster(tls: Option<ServerConfig>, password: Option<&'static str>) -> Cluster {
    let recording = Arc::new(Recording::load("4.4-healthy"));
    Cluster::start(tls, move || {
        let (recording, mut is_authenticated) = (recording.clone(), password.is_none());
        Box::new(move |request| {
            let mut response = BytesMut::new();
            match request.key {
                SASL_HANDSHAKE => {
                    let error_code = if password.is_none() {
                        34
                    } else if request.body.ends_with(b"PLAIN") {
                        0
                    } else {
                        33
                    };
                    let body = SaslHandshakeResponseData {
                        error_code,
                        mechanisms: vec!["PLAIN".to_owned().into()],
                        ..Default::default()
                    };
                    body.write(&mut response, request.version).unwrap();
                }
                SASL_AUTHENTICATE => {
                    is_authenticated = request
                        .body
                        .ends_with(format!("\0highwater\0{}\0", password.unwrap()).as_bytes());
                    response.extend([0]);
                    let body = SaslAuthenticateResponseData {
                        error_code: if is_authenticated { 0 } else { 58 },
                        ..Default::default()
                    };
                    body.write(&mut response, request.version).unwrap();
                }
                key if key == API_VERSIONS || is_authenticated => return recording.reply(request),
                _ => return Reply::Raw(Vec::new()),
            }
            Reply::Response(response.to_vec())
        })
    })
}

fn by_name(cluster: &Cluster) -> String {
    format!("localhost:{}", cluster.ports[&1])
}

#[track_caller]
fn assert_connects(address: &str, config: &str) {
    let (code, text, errors) =
        highwater(&["snapshot", "--bootstrap-server", address, "--command-config", &file(config)]);
    assert!(
        code == 0 && !text.contains("absent\":\"unreachable") && !text.contains("secret"),
        "{config}\n{errors}{text}"
    );
}

fn trusting(name: &str) -> String {
    format!("security.protocol=SSL\nssl.truststore.location={}\n", store(name))
}

/// The content of a PEM file as the value of a property.
fn inline(name: &str) -> String {
    std::fs::read_to_string(store(name)).unwrap().trim().replace('\n', " \\\n  ")
}

#[test]
fn each_kind_of_trust_store_is_read() {
    let address = by_name(&cluster(Some(tls(false)), None));
    let password = "ssl.truststore.password=store-secret";
    for config in [
        trusting("ca.pem"),
        trusting("broker.pem"),
        trusting("trust.jks"),
        trusting("trust.jks") + password,
        trusting("trust.p12") + password,
        format!("security.protocol=ssl\nssl.truststore.certificates={}", inline("ca.pem")),
    ] {
        assert_connects(&address, &config);
    }
    for name in ["trust.jks", "trust.p12"] {
        assert_fails(
            &address,
            &(trusting(name) + password + "x"),
            "ssl.truststore.password is wrong",
        );
    }
    assert_fails(&address, &trusting("trust.p12"), "ssl.truststore.password is missing");
    assert_fails(&address, &trusting("make.sh"), "has no certificate");
    assert_fails(&address, &trusting("absent"), "ssl.truststore.location can't be used");
}

#[test]
fn each_kind_of_key_store_is_read() {
    let address = by_name(&cluster(Some(tls(true)), None));
    let with = |name: &str, more: &str| {
        format!("{}ssl.keystore.location={}\n{more}", trusting("ca.pem"), store(name))
    };
    for config in [
        with("client.p12", "ssl.keystore.password=store-secret"),
        with("client.jks", "ssl.keystore.password=store-secret\nssl.key.password=key-secret"),
        with(
            "korean-password.jks",
            "ssl.keystore.password=\\uC800\\uC7A5\\uC18C-secret\nssl.key.password=개인키-secret",
        ),
        with("client-encrypted.pem", "ssl.key.password=key-secret"),
        format!(
            "{}ssl.keystore.key={}\nssl.keystore.certificate.chain={}",
            trusting("ca.pem"),
            inline("broker-key.pem"),
            inline("broker.pem")
        ),
    ] {
        assert_connects(&address, &config);
    }
    assert_fails(&address, &trusting("ca.pem"), "client certificate");
    assert_fails(
        &address,
        &with("client.jks", "ssl.keystore.password=store-secret"),
        "ssl.key.password is wrong",
    );
    assert_fails(
        &address,
        &with("client-encrypted.pem", "ssl.key.password=x"),
        "ssl.key.password is wrong",
    );
    assert_fails(&address, &with("client.pem", ""), "has no private key");
}

#[test]
fn the_certificate_is_checked_even_without_the_host_name() {
    let cluster = cluster(Some(tls(false)), None);
    let any_name = "ssl.endpoint.identification.algorithm=\n";
    assert_fails(&cluster.address(1), &trusting("ca.pem"), "not valid for this host name");
    assert_connects(&cluster.address(1), &(trusting("ca.pem") + any_name));
    assert_fails(&by_name(&cluster), &trusting("other-ca.pem"), "not trusted");
    assert_fails(&by_name(&cluster), &(trusting("other-ca.pem") + any_name), "not trusted");
}

#[test]
fn old_kinds_of_certificate_are_checked_as_in_java() {
    let ca = trusting("ca.pem");
    for version in [&TLS12, &TLS13] {
        for name in ["version-1.pem", "common-name.pem"] {
            let address = presenting(name, "broker-key.pem", version);
            assert_connects(&address, &ca);
            assert_connects(&address, &trusting(name));
            assert_fails(&address, &trusting("other-ca.pem"), "not trusted");
            assert_fails(&address, &trusting("same-name-ca.pem"), "not trusted");
            assert_fails(
                &address.replace("localhost", "127.0.0.1"),
                &ca,
                "not valid for this host name",
            );
            assert_fails(&presenting(name, "other-ca-key.pem", version), &ca, "not trusted");
        }
    }
    let of = |name| presenting(name, "broker-key.pem", &TLS13);
    assert_fails(&of("version-1-expired.pem"), &ca, "has expired");
    assert_fails(&of("other-name.pem"), &ca, "not valid for this host name");
    let (key, chain) = (inline("broker-key.pem"), inline("version-1.pem"));
    assert_connects(
        &of("broker.pem"),
        &format!("{ca}ssl.keystore.key={key}\nssl.keystore.certificate.chain={chain}"),
    );
}

#[test]
fn a_tls_mismatch_is_named() {
    assert_fails(&by_name(&cluster(Some(tls(false)), None)), "", "needs TLS");
    assert_fails(
        &by_name(&replay("4.4-healthy", |_, reply| reply)),
        &trusting("ca.pem"),
        "did not answer the TLS handshake",
    );
}

#[test]
fn sasl_works_as_in_the_manual() {
    let manual = include_str!("../../../../docs/snapshot.md");
    let example = manual.split_once("```properties\n").unwrap().1.split_once("```").unwrap().0;
    let config = example.replace("/etc/kafka/truststore.jks", &store("trust.jks"));
    let address = by_name(&cluster(Some(tls(false)), Some("my-secret")));
    assert_connects(&address, &config);
    assert_fails(&address, &config.replace("my-secret", "old-secret"), "authentication failed");
    assert_fails(
        &address,
        &config.replace("mechanism=PLAIN", "mechanism=SCRAM-SHA-512"),
        "It offers: PLAIN",
    );
    assert_fails(&address, &trusting("ca.pem"), "probably needs SASL");
    assert_fails(&by_name(&cluster(Some(tls(false)), None)), &config, "does not use SASL");
    let command = format!("kafka-topics.sh --bootstrap-server '{address}' --command-config");
    assert_fails(&address, &config.replace("mechanism=PLAIN", "mechanism=OAUTHBEARER"), &command);
}

#[test]
fn an_unsupported_certificate_or_key_gets_its_cause_and_kafkas_commands() {
    let (key, chain) = (inline("p521-key.pem"), inline("p521.pem"));
    let identity = format!("ssl.keystore.key={key}\nssl.keystore.certificate.chain={chain}");
    for (certificate, config, cause) in [
        ("sha1.pem", trusting("other-ca.pem"), "uses an algorithm"),
        ("by-p521.pem", trusting("p521.pem"), "uses an algorithm"),
        ("rsa1024.pem", trusting("rsa1024.pem"), "uses an algorithm"),
        ("marked-as-ca.pem", trusting("other-ca.pem"), "marked as a CA"),
        ("broker.pem", trusting("ca.pem") + &identity, "private key in ssl.keystore.key"),
    ] {
        let address = presenting(certificate, "broker-key.pem", &TLS13);
        assert_fails(&address, &config, cause);
        assert_fails(&address, &config, "kafka-topics.sh --bootstrap-server");
    }
}

#[test]
fn a_tls_setting_is_honoured_or_refused() {
    let [old, new] = [&TLS12, &TLS13].map(|it| presenting("broker.pem", "broker-key.pem", it));
    for (setting, allowed, other) in [
        ("ssl.enabled.protocols=TLSv1.3", &new, &old),
        ("ssl.enabled.protocols=TLSv1.1, TLSv1.2", &old, &new),
        ("ssl.protocol=TLSv1.2", &old, &new),
        ("ssl.cipher.suites=TLS_AES_256_GCM_SHA384", &new, &old),
        ("ssl.cipher.suites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", &old, &new),
    ] {
        assert_connects(allowed, &(trusting("ca.pem") + setting));
        assert_fails(other, &(trusting("ca.pem") + setting), "accepts none of the offered");
    }
    for (name, value) in [
        ("ssl.enabled.protocols", "TLSv1.1"),
        ("ssl.cipher.suites", "TLS_RSA_WITH_AES_128_CBC_SHA"),
        ("ssl.engine.factory.class", "a.B"),
        ("ssl.keystore.type", "PKCS11"),
    ] {
        for expected in [name, "kafka-topics.sh"] {
            assert_fails(&new, &format!("{}{name}={value}", trusting("ca.pem")), expected);
        }
    }
}
