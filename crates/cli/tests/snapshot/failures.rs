//! Wrong ports, timeouts and damaged responses.

use highwater_test_support::sample;
use std::io::Write;
use std::net::TcpListener;

use super::any_response::Damaged;
use super::recording::replay;
use super::server::{DESCRIBE_CONFIGS, METADATA, Reply};
use super::{FOLDER, any_config, assert_fails, file, highwater};

/// A server that sends this at once, and keeps the connection open.
fn greeting(bytes: &'static [u8]) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    std::thread::spawn(move || {
        Vec::from_iter(listener.incoming().flatten().inspect(|mut tcp| drop(tcp.write_all(bytes))))
    });
    address
}

#[test]
fn there_is_no_default_address() {
    for arguments in [&["snapshot"][..], &["before"], &["snapshot", "--bootstrap-server", "kafka"]]
    {
        assert_eq!(highwater(arguments).0, 2);
    }
}

#[test]
fn a_wrong_port_is_named() {
    assert_fails(
        &greeting(b"HTTP/1.1 400 Bad Request\r\n"),
        "",
        "does not speak the Kafka protocol",
    );
    assert_fails(&greeting(b"\0\0\x10\0\0\0\0\x07"), "", "does not speak the Kafka protocol");
    assert_fails(
        &greeting(b""),
        "request.timeout.ms=200",
        "no response to ApiVersions within 200 ms",
    );
    assert_fails(
        &replay("4.4-healthy", |_, _| Reply::Raw(Vec::new())).address(1),
        "",
        "closed without a response",
    );
}

#[test]
fn the_next_bootstrap_server_is_tried() {
    let both =
        format!("{},{}", greeting(b"SSH-2.0"), replay("4.4-healthy", |_, reply| reply).address(1));
    assert_eq!(highwater(&["snapshot", "--bootstrap-server", &both]).0, 0);
}

#[test]
fn a_damaged_response_is_an_error() {
    let damages: [fn(Vec<u8>) -> Reply; 5] = [
        |bytes| Reply::Response(bytes[..bytes.len() - 3].to_vec()),
        |bytes| Reply::Response([bytes, vec![0]].concat()),
        // An array of 2,147,483,646 elements.
        |bytes| Reply::Response([&bytes[..5], &[0xff, 0xff, 0xff, 0xff, 0x07]].concat()),
        |_| Reply::Raw(vec![0x7f, 0xff, 0xff, 0xff]),
        |_| Reply::Raw(vec![0, 0, 1, 0, 0, 0]),
    ];
    for (key, name) in [(METADATA, "Metadata"), (DESCRIBE_CONFIGS, "DescribeConfigs")] {
        for damage in damages {
            let cluster = replay("4.4-healthy", move |request, reply| match reply {
                Reply::Response(bytes) if request.key == key => damage(bytes),
                other => other,
            });
            assert_fails(&cluster.address(1), "", &format!("the response to {name} is damaged"));
        }
    }
}

#[test]
fn a_store_that_is_cut_short_is_an_error() {
    let copy = std::path::PathBuf::from(file(""));
    for (name, is_key_store) in
        [("trust.jks", false), ("trust.p12", false), ("client.jks", true), ("client.p12", true)]
    {
        let bytes = std::fs::read(format!("{FOLDER}/stores/{name}")).unwrap();
        assert_eq!(any_config::any(&bytes, &copy)[1..], [true, is_key_store], "{name}");
        for length in (0..bytes.len()).step_by(41) {
            assert_eq!(
                any_config::any(&bytes[..length], &copy)[1..],
                [false; 2],
                "{name} {length}"
            );
        }
    }
}

#[test]
fn a_damaged_length_in_a_jks_store_is_an_error() {
    let copy = std::path::PathBuf::from(file(""));
    let bytes = std::fs::read(format!("{FOLDER}/stores/client.jks")).unwrap();
    let damaged = |at: usize| [&bytes[..at], &[!bytes[at]], &bytes[at + 1..]].concat();
    for at in sample(4..bytes.len()) {
        assert_eq!(any_config::any(&damaged(at), &copy)[1..], [false; 2], "{at}");
    }
    // The number of certificates is before the first one's type. Without a password, no digest is checked.
    let count = bytes.windows(5).position(|it| it == b"X.509").unwrap() - 6;
    std::fs::write(&copy, damaged(count)).unwrap();
    let path = copy.display().to_string().replace('\\', "/");
    let config = format!("security.protocol=SSL\nssl.truststore.location={path}");
    assert_fails(&greeting(b""), &config, "is truncated or damaged");
}

#[test]
fn the_output_replaces_neither_the_properties_nor_a_store() {
    let cluster = replay("4.4-healthy", |_, reply| reply);
    let store = file("a store");
    let properties = format!("ssl.truststore.location={store}\n");
    let config = file(&properties);
    for (out, content) in [(&config, &*properties), (&store, "a store")] {
        let address = cluster.address(1);
        let (code, _, errors) = highwater(&[
            "snapshot",
            "--bootstrap-server",
            &address,
            "--command-config",
            &config,
            "-o",
            out,
        ]);
        assert!(code == 2 && errors.contains("would overwrite it"), "{errors}");
        assert_eq!(std::fs::read_to_string(out).unwrap(), content);
    }
}

mod large {
    use super::*;

    /// Each run changes one byte of the responses to one kind of request.
    #[test]
    fn no_changed_byte_causes_a_panic() {
        let clusters = Damaged::start();
        let fails = |seed: &u8| {
            let [.., high, low, kind, value] =
                (u64::from(*seed).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 20).to_be_bytes();
            !clusters.any(&[*seed, high, low, kind, value])
        };
        let errors = (0..80).filter(fails).count();
        assert!((5..75).contains(&errors), "{errors}");
    }
}
