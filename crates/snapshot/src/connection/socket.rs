//! A TCP connection, with or without TLS, whose reads and writes share a deadline.

use std::io::{self, ErrorKind, Read, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::time::{Duration, Instant};

use rustls::pki_types::ServerName;
use rustls::{ClientConnection, StreamOwned};

use super::failure;
use crate::error::Cause;
use crate::{Address, ClientConfig, tls};

pub(super) enum Stream {
    Plain(Socket),
    Tls(Box<StreamOwned<ClientConnection, Socket>>),
}

pub(super) struct Socket {
    tcp: TcpStream,
    deadline: Instant,
}

impl Stream {
    pub(super) fn connect(
        address: &Address,
        config: &ClientConfig,
        timeout: Duration,
    ) -> Result<Stream, Cause> {
        let tcp = connect(address, timeout)?;
        let mut socket = Socket { tcp, deadline: Instant::now() + timeout };
        let Some(config) = &config.tls else { return Ok(Stream::Plain(socket)) };
        let name = ServerName::try_from(address.host.clone()).map_err(|_| Cause::UnknownHost)?;
        let mut session =
            ClientConnection::new(config.clone(), name).map_err(|error| tls::cause(&error))?;
        while session.is_handshaking() {
            // rustls returns early, without an error, when a read times out after some progress.
            session.complete_io(&mut socket).map_err(|error| {
                match failure(&error, "TLS ClientHello", timeout) {
                    Cause::Closed(_) if session.protocol_version().is_none() => Cause::LacksTls,
                    Cause::Closed(_) => Cause::ClientCertificate("connection closed".to_owned()),
                    other => other,
                }
            })?;
        }
        Ok(Stream::Tls(Box::new(StreamOwned::new(session, socket))))
    }

    pub(super) fn set_deadline(&mut self, deadline: Instant) {
        match self {
            Stream::Plain(socket) => socket.deadline = deadline,
            Stream::Tls(stream) => stream.sock.deadline = deadline,
        }
    }
}

/// Tries each address of the host.
fn connect(Address { host, port }: &Address, timeout: Duration) -> Result<TcpStream, Cause> {
    let mut cause = Cause::UnknownHost;
    for address in (host.as_str(), *port).to_socket_addrs().into_iter().flatten() {
        match TcpStream::connect_timeout(&address, timeout) {
            Ok(tcp) => return Ok(tcp),
            Err(error) => cause = Cause::NoConnection(error.kind().to_string()),
        }
    }
    Err(cause)
}

impl Socket {
    fn time_left(&self) -> io::Result<Option<Duration>> {
        let left = self.deadline.saturating_duration_since(Instant::now());
        if left.is_zero() { Err(ErrorKind::TimedOut.into()) } else { Ok(Some(left)) }
    }
}

impl Read for Socket {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.tcp.set_read_timeout(self.time_left()?)?;
        self.tcp.read(buffer)
    }
}

impl Write for Socket {
    fn write(&mut self, buffer: &[u8]) -> io::Result<usize> {
        self.tcp.set_write_timeout(self.time_left()?)?;
        self.tcp.write(buffer)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.tcp.flush()
    }
}

impl Read for Stream {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match self {
            Stream::Plain(socket) => socket.read(buffer),
            Stream::Tls(stream) => stream.read(buffer),
        }
    }
}

impl Write for Stream {
    fn write(&mut self, buffer: &[u8]) -> io::Result<usize> {
        match self {
            Stream::Plain(socket) => socket.write(buffer),
            Stream::Tls(stream) => stream.write(buffer),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        match self {
            Stream::Plain(socket) => socket.flush(),
            Stream::Tls(stream) => stream.flush(),
        }
    }
}
