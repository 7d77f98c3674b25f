//! Wrong ports, timeouts and damaged responses.

use std::io::Write;
use std::net::TcpListener;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use highwater_snapshot::{ClientConfig, take};

use crate::recording::replay;
use crate::server::{DESCRIBE_CONFIGS, METADATA, Reply};
use crate::{assert_fails, highwater};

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

/// Each run changes one byte of the responses to one kind of request.
#[test]
fn no_changed_byte_causes_a_panic() {
    let seed = Arc::new(AtomicU64::new(0));
    let current = seed.clone();
    let cluster = replay("4.4-broker-down", move |request, reply| {
        let seed = current.load(Ordering::Relaxed);
        let random = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 20;
        match reply {
            Reply::Response(mut bytes)
                if request.key == [3, 18, 32, 35, 46, 55, 60, 75][seed as usize % 8] =>
            {
                let at = (random >> 8) as usize % bytes.len();
                bytes[at] ^= random as u8 | 1;
                Reply::Response(bytes)
            }
            other => other,
        }
    });
    let (addresses, mut errors) = ([cluster.address(1).parse().unwrap()], 0);
    for run in 0..80 {
        seed.store(run, Ordering::Relaxed);
        match take(&addresses, &ClientConfig::default()) {
            Ok(snapshot) => drop(highwater_kafka_text::paste::read(&snapshot.to_json())),
            Err(_) => errors += 1,
        }
    }
    assert!((5..75).contains(&errors), "{errors}");
}
