//! One authenticated connection: the only place that sends a request.

mod socket;

use std::io::{self, ErrorKind, Read, Write};
use std::time::{Duration, Instant};

use bytes::{Bytes, BytesMut};
use kacrab_protocol::generated::{
    ApiVersionsResponseData, ErrorCode, RequestHeaderData, ResponseHeaderData,
};
use kacrab_protocol::version::{request_header_version, response_header_version};
use kacrab_protocol::{KafkaString, frame};

use crate::error::Cause;
use crate::requests::{ApiVersions, Request};
use crate::{Address, ClientConfig, tls};
use socket::Stream;

const CLIENT: KafkaString = KafkaString::from_static("highwater");

/// The Metadata response for 500,000 partitions has about 25 MB.
const MAX_RESPONSE_BYTES: u32 = 100 << 20;

pub(crate) struct Connection {
    stream: Stream,
    timeout: Duration,
    correlation_id: i32,
    pub(crate) versions: ApiVersionsResponseData,
}

impl Connection {
    /// `patience` limits each step until the connection is ready for requests.
    pub(crate) fn open(
        address: &Address,
        config: &ClientConfig,
        patience: Duration,
    ) -> Result<Connection, Cause> {
        let stream = Stream::connect(address, config, patience)?;
        let mut connection = Connection {
            stream,
            timeout: patience,
            correlation_id: 0,
            versions: Default::default(),
        };
        connection.read_versions().map_err(|cause| match cause {
            Cause::Closed(_) if config.tls.is_none() => Cause::ClosedAtFirstRequest,
            // With TLS 1.3 the server checks the client's certificate after the client's handshake has ended.
            Cause::Closed(_) => Cause::ClientCertificate("connection closed".to_owned()),
            other => other,
        })?;
        if let Some(credentials) = &config.sasl {
            credentials.authenticate(&mut connection)?;
        }
        connection.timeout = config.timeout;
        Ok(connection)
    }

    /// Asks for the versions and the features.
    pub(crate) fn read_versions(&mut self) -> Result<(), Cause> {
        let request = ApiVersions {
            client_software_name: CLIENT,
            client_software_version: KafkaString::from_static(env!("CARGO_PKG_VERSION")),
            ..Default::default()
        };
        let mut version = *ApiVersions::VERSIONS.end();
        let mut body = self.exchange(&request, version)?;
        // A broker before 2.4 rejects this version, in the format of version 0.
        if body.starts_with(&ErrorCode::UnsupportedVersion.code().to_be_bytes()) {
            version = 0;
            body = self.exchange(&ApiVersions::default(), version)?;
        }
        self.versions = decode::<ApiVersions>(body, version)?;
        match ErrorCode::from(self.versions.error_code) {
            ErrorCode::None => Ok(()),
            error => Err(Cause::Rejected(ApiVersions::NAME, format!("{error:?}"))),
        }
    }

    /// The highest version that the broker offers for an API key.
    pub(crate) fn highest_version(&self, key: i16) -> Option<i16> {
        self.versions.api_keys.iter().find(|api| api.api_key == key).map(|api| api.max_version)
    }

    /// Sends a request in the highest version that both sides have.
    pub(crate) fn send<R: Request>(&mut self, request: &R) -> Result<R::Response, Cause> {
        let offered = self.versions.api_keys.iter().find(|api| api.api_key == R::KEY);
        let version = offered.and_then(|api| {
            R::VERSIONS.rev().find(|it| (api.min_version..=api.max_version).contains(it))
        });
        let version = version.ok_or(Cause::Unsupported(R::NAME))?;
        decode::<R>(self.exchange(request, version)?, version)
    }

    /// Returns the body of the response.
    fn exchange<R: Request>(&mut self, request: &R, version: i16) -> Result<Bytes, Cause> {
        self.correlation_id += 1;
        let header = RequestHeaderData {
            request_api_key: R::KEY,
            request_api_version: version,
            correlation_id: self.correlation_id,
            client_id: Some(CLIENT),
            ..Default::default()
        };
        let (mut head, mut body) = (BytesMut::new(), BytesMut::new());
        let framed = (header.write(&mut head, request_header_version(R::KEY, version)))
            .and_then(|()| request.encode(&mut body, version))
            .and_then(|()| Ok(frame::encode_request(&head, &body)?))
            // Only names from an earlier response can be too long.
            .map_err(|error| Cause::Damaged(R::NAME, error.to_string()))?;
        self.stream.set_deadline(Instant::now() + self.timeout);
        let sent = self.stream.write_all(&framed).and_then(|()| self.stream.flush());
        sent.map_err(|error| failure(&error, R::NAME, self.timeout))?;
        let mut response = self.read_frame(R::NAME)?;
        ResponseHeaderData::read(&mut response, response_header_version(R::KEY, version))
            .map_err(|error| Cause::Damaged(R::NAME, error.to_string()))?;
        Ok(response)
    }

    /// The size and the correlation id are checked before the rest is awaited, so another protocol fails at once.
    fn read_frame(&mut self, request: &'static str) -> Result<Bytes, Cause> {
        let is_first = self.correlation_id == 1;
        let damaged = |reason: &str| {
            if is_first { Cause::NotKafka } else { Cause::Damaged(request, reason.to_owned()) }
        };
        let mut size = [0; 4];
        self.stream
            .read_exact(&mut size)
            .map_err(|error| failure(&error, request, self.timeout))?;
        // The start of a TLS alert.
        if is_first && size.starts_with(&[0x15, 0x03]) {
            return Err(Cause::ExpectsTls);
        }
        let size = u32::from_be_bytes(size);
        if !(4..=MAX_RESPONSE_BYTES).contains(&size) {
            return Err(damaged("invalid size"));
        }
        let mut frame = Vec::new();
        self.read_more(&mut frame, 4, request)?;
        if frame != self.correlation_id.to_be_bytes() {
            return Err(damaged("wrong correlation id"));
        }
        self.read_more(&mut frame, size - 4, request)?;
        Ok(frame.into())
    }

    fn read_more(
        &mut self,
        frame: &mut Vec<u8>,
        length: u32,
        request: &'static str,
    ) -> Result<(), Cause> {
        let read = (&mut self.stream).take(length.into()).read_to_end(frame);
        match read.map_err(|error| failure(&error, request, self.timeout)) {
            Ok(read) if read == length as usize => Ok(()),
            Ok(_) | Err(Cause::Closed(_)) => {
                Err(Cause::Damaged(request, "it ends early".to_owned()))
            }
            Err(cause) => Err(cause),
        }
    }
}

fn decode<R: Request>(mut body: Bytes, version: i16) -> Result<R::Response, Cause> {
    let response = R::decode(&mut body, version)
        .map_err(|error| Cause::Damaged(R::NAME, error.to_string()))?;
    // A damaged length can hide the rest of a list.
    if body.is_empty() {
        Ok(response)
    } else {
        Err(Cause::Damaged(R::NAME, "bytes after its end".to_owned()))
    }
}

fn failure(error: &io::Error, step: &'static str, timeout: Duration) -> Cause {
    match (error.get_ref().and_then(|inner| inner.downcast_ref()), error.kind()) {
        (Some(error), _) => tls::cause(error),
        (None, ErrorKind::TimedOut | ErrorKind::WouldBlock) => Cause::TimedOut(step, timeout),
        (None, _) => Cause::Closed(step),
    }
}
