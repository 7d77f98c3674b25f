//! Brokers on loopback that answer with whatever a function returns. They only ever advertise their own ports.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;

use bytes::{Bytes, BytesMut};
use kacrab_protocol::generated::{MetadataResponseData, RequestHeaderData, ResponseHeaderData};
use kacrab_protocol::version::{request_header_version, response_header_version};
use rustls::{ServerConfig, ServerConnection, StreamOwned};

pub(crate) const METADATA: i16 = 3;
pub(crate) const SASL_HANDSHAKE: i16 = 17;
pub(crate) const API_VERSIONS: i16 = 18;
pub(crate) const DESCRIBE_CONFIGS: i16 = 32;
pub(crate) const SASL_AUTHENTICATE: i16 = 36;
pub(crate) const DESCRIBE_QUORUM: i16 = 55;

#[derive(Clone)]
pub(crate) struct Request {
    pub(crate) node: i32,
    pub(crate) key: i16,
    pub(crate) version: i16,
    pub(crate) body: Bytes,
    /// With its size and header.
    #[allow(dead_code, reason = "`examples/record.rs` forwards it")]
    pub(crate) frame: Vec<u8>,
}

pub(crate) enum Reply {
    /// What follows the correlation id.
    Response(Vec<u8>),
    /// Sent as it is, before the connection is closed.
    Raw(Vec<u8>),
    Silence,
}

/// Answers the requests of one connection.
pub(crate) type Session = Box<dyn FnMut(&Request) -> Reply + Send>;

pub(crate) struct Cluster {
    pub(crate) ports: BTreeMap<i32, u16>,
    pub(crate) requests: Arc<Mutex<Vec<Request>>>,
}

impl Cluster {
    /// Nodes 1 to 4 listen. Any other id is advertised with the port of node 0.
    pub(crate) fn start(
        tls: Option<ServerConfig>,
        session: impl Fn() -> Session + Send + Sync + 'static,
    ) -> Cluster {
        let listeners: Vec<_> =
            (0..=4).map(|node| (node, TcpListener::bind("127.0.0.1:0").unwrap())).collect();
        let ports =
            listeners.iter().map(|(node, it)| (*node, it.local_addr().unwrap().port())).collect();
        let cluster = Cluster { ports, requests: Arc::default() };
        let (session, tls) = (Arc::new(session), tls.map(Arc::new));
        for (node, listener) in listeners {
            let (session, tls, shared) = (session.clone(), tls.clone(), cluster.share());
            thread::spawn(move || {
                for tcp in listener.incoming().flatten() {
                    let (session, tls, shared) = (session(), tls.clone(), shared.share());
                    thread::spawn(move || match tls {
                        Some(config) => {
                            let stream =
                                StreamOwned::new(ServerConnection::new(config).unwrap(), tcp);
                            shared.serve(node, "localhost", stream, session)
                        }
                        None => shared.serve::<TcpStream>(node, "127.0.0.1", tcp, session),
                    });
                }
            });
        }
        cluster
    }

    pub(crate) fn address(&self, node: i32) -> String {
        format!("127.0.0.1:{}", self.ports[&node])
    }

    fn share(&self) -> Cluster {
        Cluster { ports: self.ports.clone(), requests: self.requests.clone() }
    }

    fn serve<S: Read + Write>(
        &self,
        node: i32,
        host: &str,
        mut stream: S,
        mut session: Session,
    ) -> Option<()> {
        loop {
            let frame = read_frame(&mut stream)?;
            let number = |at: usize| i16::from_be_bytes([frame[at], frame[at + 1]]);
            let (key, version, mut body) =
                (number(4), number(6), Bytes::copy_from_slice(&frame[4..]));
            let header =
                RequestHeaderData::read(&mut body, request_header_version(key, version)).ok()?;
            let request = Request { node, key, version, body, frame };
            self.requests.lock().unwrap().push(request.clone());
            match session(&request) {
                Reply::Response(rest) => {
                    let response = [&header.correlation_id.to_be_bytes()[..], &rest].concat();
                    let advertised = (key == METADATA)
                        .then(|| self.advertise(&response, version, host))
                        .flatten();
                    let response = advertised.unwrap_or(response);
                    stream
                        .write_all(
                            &[&(response.len() as u32).to_be_bytes()[..], &response].concat(),
                        )
                        .ok()?;
                }
                Reply::Raw(bytes) => return stream.write_all(&bytes).ok(),
                Reply::Silence => {}
            }
        }
    }

    fn advertise(&self, response: &[u8], version: i16, host: &str) -> Option<Vec<u8>> {
        edit_metadata(response, version, |metadata| {
            for broker in &mut metadata.brokers {
                broker.host = host.to_owned().into();
                broker.port = (*self.ports.get(&broker.node_id).unwrap_or(&self.ports[&0])).into();
            }
        })
    }
}

/// The response begins with its correlation id. `None` if the client can't decode it either.
pub(crate) fn edit_metadata(
    response: &[u8],
    version: i16,
    edit: impl FnOnce(&mut MetadataResponseData),
) -> Option<Vec<u8>> {
    let (mut rest, header_version) =
        (Bytes::copy_from_slice(response), response_header_version(METADATA, version));
    let header = ResponseHeaderData::read(&mut rest, header_version).ok()?;
    let mut metadata =
        MetadataResponseData::read(&mut rest, version).ok().filter(|_| rest.is_empty())?;
    edit(&mut metadata);
    let mut bytes = BytesMut::new();
    header.write(&mut bytes, header_version).unwrap();
    metadata.write(&mut bytes, version).unwrap();
    Some(bytes.to_vec())
}

/// With its size. Like a broker, it gives up on a size that is too large, such as the start of a TLS handshake.
pub(crate) fn read_frame(stream: &mut impl Read) -> Option<Vec<u8>> {
    let mut frame = vec![0; 4];
    stream.read_exact(&mut frame).ok()?;
    let size =
        Some(u32::from_be_bytes(frame[..].try_into().unwrap())).filter(|size| *size < 1 << 24)?;
    frame.resize(4 + size as usize, 0);
    stream.read_exact(&mut frame[4..]).ok().map(|()| frame)
}
