//! The settings that restrict or replace how a connection is secured. Each is honoured or refused.
//!
//! Source: `SslConfigs`, `SaslConfigs`, `SecurityConfig`.

use rustls::version::{TLS12, TLS13};
use rustls::{ClientConfig, ConfigBuilder, SupportedProtocolVersion, WantsVerifier};

use super::Properties;
use crate::error::ConfigError;

const PROTOCOL: &str = "ssl.protocol";
const ENABLED_PROTOCOLS: &str = "ssl.enabled.protocols";
const CIPHER_SUITES: &str = "ssl.cipher.suites";

/// A setting that selects Java code, and the values that mean what Highwater does.
type Plugin = (&'static str, &'static [&'static str]);

pub(super) const TLS_PLUGINS: &[Plugin] = &[
    ("security.providers", &[]),
    ("ssl.provider", &["SunJSSE"]),
    ("ssl.engine.factory.class", &["org.apache.kafka.common.security.ssl.DefaultSslEngineFactory"]),
    ("ssl.secure.random.implementation", &["NativePRNG"]),
    ("ssl.keymanager.algorithm", &["SunX509", "NewSunX509", "PKIX"]),
    ("ssl.trustmanager.algorithm", &["SunX509", "PKIX"]),
    ("ssl.keystore.type", &["JKS", "PKCS12", "PEM"]),
    ("ssl.truststore.type", &["JKS", "PKCS12", "PEM"]),
];

pub(super) const SASL_PLUGINS: &[Plugin] = &[
    ("security.providers", &[]),
    ("sasl.client.callback.handler.class", &[]),
    ("sasl.login.callback.handler.class", &[]),
    ("sasl.login.class", &[]),
];

impl Properties {
    pub(super) fn refuse_plugins(&self, plugins: &[Plugin]) -> Result<(), ConfigError> {
        for (name, accepted) in plugins {
            let is_accepted = |value| accepted.iter().any(|it| it.eq_ignore_ascii_case(value));
            if !self.get(name)?.is_none_or(is_accepted) {
                return Err(ConfigError::Unsupported((*name).to_owned()));
            }
        }
        Ok(())
    }

    /// A configuration with only the allowed versions and cipher suites.
    pub(super) fn tls_builder(
        &self,
    ) -> Result<ConfigBuilder<ClientConfig, WantsVerifier>, ConfigError> {
        #[allow(
            deprecated,
            reason = "the other provider adds post-quantum key exchange, but also a large C library to every build"
        )]
        let mut provider = rustls::crypto::ring::default_provider();
        let (versions, suites) = (self.tls_versions()?, self.get(CIPHER_SUITES)?);
        provider.cipher_suites.retain(|suite| {
            // Java has the IANA names.
            allows(suites, &format!("{:?}", suite.suite()).replace("TLS13_", "TLS_"))
        });
        ClientConfig::builder_with_provider(provider.into())
            .with_protocol_versions(&versions)
            .map_err(|_| ConfigError::NothingAllowed(CIPHER_SUITES))
    }

    fn tls_versions(&self) -> Result<Vec<&'static SupportedProtocolVersion>, ConfigError> {
        let all = [("TLSv1.2", &TLS12), ("TLSv1.3", &TLS13)];
        let offered = match self.get(PROTOCOL)?.map(str::to_ascii_uppercase).as_deref() {
            None | Some("TLS" | "SSL" | "TLSV1.3") => &all[..],
            Some("TLSV1.2") => &all[..1],
            Some(_) => return Err(ConfigError::NothingAllowed(PROTOCOL)),
        };
        let enabled = self.get(ENABLED_PROTOCOLS)?;
        let allowed = offered.iter().filter(|(name, _)| allows(enabled, name));
        let versions: Vec<_> = allowed.map(|(_, version)| *version).collect();
        if versions.is_empty() {
            Err(ConfigError::NothingAllowed(ENABLED_PROTOCOLS))
        } else {
            Ok(versions)
        }
    }
}

/// Without a list, everything is allowed.
fn allows(list: Option<&str>, name: &str) -> bool {
    list.is_none_or(|list| list.split(',').any(|it| it.trim().eq_ignore_ascii_case(name)))
}
