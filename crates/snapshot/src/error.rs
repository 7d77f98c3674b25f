//! Why there is no snapshot. No message contains a password or a key.

use std::time::Duration;

use highwater_cluster_input::paste::{MAX_BROKERS, MAX_PARTITIONS};
use highwater_messages::{Lang, grouped, snapshot as text};

use crate::Address;

/// A broker did not give what a snapshot needs.
#[derive(Debug)]
pub struct Error {
    pub(crate) address: Address,
    pub(crate) cause: Cause,
}

#[derive(Debug)]
pub(crate) enum Cause {
    UnknownHost,
    /// The operating system's reason.
    NoConnection(String),
    TimedOut(&'static str, Duration),
    /// The peer closed the connection instead of answering this request.
    Closed(&'static str),
    ClosedAtFirstRequest,
    ClosedWithoutSasl,
    NotKafka,
    ExpectsTls,
    LacksTls,
    Untrusted,
    WrongHostName,
    Expired,
    NotValidYet,
    /// A certificate has a signature or a key that rustls can't verify.
    CertificateAlgorithm,
    /// The broker's certificate has `CA:TRUE`.
    CaAsBroker,
    /// The two sides share no version, cipher suite or signature scheme.
    NoCommonTls,
    ClientCertificate(String),
    Tls(String),
    LacksSasl,
    /// The mechanisms that the broker offers.
    Mechanism(String),
    Authentication(String),
    /// The server did not prove that it knows the SCRAM credentials.
    ServerProof,
    Unsupported(&'static str),
    ControllerListener,
    TooOld,
    TooLarge,
    /// The user sees no topic, and the cluster is not known to have none.
    SeesNoTopic,
    /// A request, and what is wrong with its response.
    Damaged(&'static str, String),
    /// A request, and the error in its response.
    Rejected(&'static str, String),
}

impl Error {
    /// Whether Kafka's own tools may connect with the same settings.
    #[must_use]
    pub fn is_unsupported(&self) -> bool {
        use Cause::{CaAsBroker, CertificateAlgorithm, NoCommonTls, Tls};
        matches!(self.cause, CertificateAlgorithm | CaAsBroker | NoCommonTls | Tls(_))
    }

    /// The address and the cause.
    #[must_use]
    pub fn say(&self, lang: Lang) -> String {
        let cause = match &self.cause {
            Cause::UnknownHost => text::unknown_host(lang),
            Cause::NoConnection(reason) => text::no_connection(lang, reason),
            Cause::TimedOut(request, limit) => text::timed_out(lang, request, limit.as_millis()),
            Cause::Closed(request) => text::closed(lang, request),
            Cause::ClosedAtFirstRequest => text::closed_at_first(lang),
            Cause::ClosedWithoutSasl => text::closed_without_sasl(lang),
            Cause::NotKafka => text::not_kafka(lang),
            Cause::ExpectsTls => text::expects_tls(lang),
            Cause::LacksTls => text::lacks_tls(lang),
            Cause::Untrusted => text::untrusted(lang),
            Cause::WrongHostName => text::wrong_host_name(lang),
            Cause::ClientCertificate(alert) => text::client_certificate(lang, alert),
            Cause::Expired => text::expired(lang),
            Cause::NotValidYet => text::not_valid_yet(lang),
            Cause::CertificateAlgorithm => text::certificate_algorithm(lang),
            Cause::CaAsBroker => text::ca_as_broker(lang),
            Cause::NoCommonTls => text::no_common_tls(lang),
            Cause::Tls(reason) => text::tls(lang, reason),
            Cause::LacksSasl => text::lacks_sasl(lang),
            Cause::Mechanism(offered) => text::mechanism(lang, offered),
            Cause::Authentication(message) => text::authentication(lang, message),
            Cause::ServerProof => text::server_proof(lang),
            Cause::Unsupported(request) => text::unsupported(lang, request),
            Cause::ControllerListener => text::controller_listener(lang),
            Cause::TooOld => text::too_old(lang),
            Cause::TooLarge => {
                text::too_large(lang, grouped(MAX_PARTITIONS as u64), grouped(MAX_BROKERS as u64))
            }
            Cause::SeesNoTopic => text::sees_no_topic(lang),
            Cause::Damaged(request, reason) => text::damaged(lang, request, reason),
            Cause::Rejected(request, error) => text::rejected(lang, request, error),
        };
        format!("{}: {cause}", self.address)
    }
}

/// What is wrong with `client.properties`, or with a file that it names.
#[derive(Debug, PartialEq)]
pub enum ConfigError {
    /// The number of the line.
    Syntax(usize),
    /// The number of a line that can't be decoded.
    Encoding(usize),
    Missing(&'static str),
    /// A setting, and the values that it can have.
    Invalid(&'static str, &'static str),
    /// A setting that Kafka's own tools support.
    Unsupported(String),
    /// A setting that leaves no supported TLS version or cipher suite.
    NothingAllowed(&'static str),
    /// The setting of a private key that can't be used for signing.
    UnsupportedKey(&'static str),
    /// A setting of librdkafka.
    NotJava(&'static str),
    /// A setting, and why its file or text can't be used.
    Store(&'static str, String),
    /// The setting, and the path that it names.
    Damaged(&'static str, String),
    WrongPassword(&'static str),
    NoCertificate(&'static str),
    NoKey(&'static str),
}

impl ConfigError {
    /// Whether Kafka's own tools may accept the file.
    #[must_use]
    pub fn is_unsupported(&self) -> bool {
        matches!(self, Self::Unsupported(_) | Self::NothingAllowed(_) | Self::UnsupportedKey(_))
    }

    /// The setting and the cause.
    #[must_use]
    pub fn say(&self, lang: Lang) -> String {
        match self {
            ConfigError::Syntax(line) => text::config_syntax(lang, line),
            ConfigError::Encoding(line) => text::config_encoding(lang, line),
            ConfigError::Missing(name) => text::config_missing(lang, name),
            ConfigError::Invalid(name, values) => text::config_invalid(lang, name, values),
            ConfigError::Unsupported(what) => text::config_unsupported(lang, what),
            ConfigError::NothingAllowed(name) => text::config_nothing_allowed(lang, name),
            ConfigError::UnsupportedKey(name) => text::config_unsupported_key(lang, name),
            ConfigError::NotJava(name) => text::config_not_java(lang, name),
            ConfigError::Store(name, reason) => text::config_store(lang, name, reason),
            ConfigError::Damaged(name, path) => text::config_damaged(lang, name, path),
            ConfigError::WrongPassword(name) => text::config_password(lang, name),
            ConfigError::NoCertificate(name) => text::config_no_certificate(lang, name),
            ConfigError::NoKey(name) => text::config_no_key(lang, name),
        }
    }
}
