//! TLS with the checks of Kafka's Java client.

mod legacy;

use std::sync::Arc;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{
    CryptoProvider, WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature,
};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{
    AlertDescription, CertificateError, ClientConfig, ConfigBuilder, DigitallySignedStruct, Error,
    RootCertStore, SignatureScheme, WantsVerifier,
};

use crate::error::{Cause, ConfigError};
use legacy::Version1;

/// What the client presents in mutual TLS.
pub(crate) struct Identity {
    /// The setting that it comes from.
    pub(crate) setting: &'static str,
    pub(crate) chain: Vec<CertificateDer<'static>>,
    pub(crate) key: PrivateKeyDer<'static>,
}

impl Identity {
    fn load(self, provider: &CryptoProvider) -> Result<SingleCertAndKey, ConfigError> {
        let Identity { setting, chain, key } = self;
        // rustls can't compare such a certificate with its key. The broker still does.
        let certified = if chain.first().and_then(Version1::of).is_some() {
            provider.key_provider.load_private_key(key).map(|key| CertifiedKey::new(chain, key))
        } else {
            CertifiedKey::from_der(chain, key, provider)
        };
        certified.map(Into::into).map_err(|error| match error {
            Error::General(_) => ConfigError::UnsupportedKey(setting),
            other => ConfigError::Store(setting, other.to_string()),
        })
    }
}

pub(crate) fn config(
    builder: ConfigBuilder<ClientConfig, WantsVerifier>,
    trusted: Vec<CertificateDer<'static>>,
    identity: Option<Identity>,
    checks_name: bool,
) -> Result<Arc<ClientConfig>, ConfigError> {
    let provider = builder.crypto_provider();
    let identity = identity.map(|identity| identity.load(provider)).transpose()?;
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(trusted.iter().cloned());
    let verifier = Verifier {
        trusted,
        roots,
        checks_name,
        algorithms: provider.signature_verification_algorithms,
    };
    let builder = builder.dangerous().with_custom_certificate_verifier(Arc::new(verifier));
    Ok(Arc::new(match identity {
        Some(identity) => builder.with_client_cert_resolver(Arc::new(identity)),
        None => builder.with_no_client_auth(),
    }))
}

/// What a TLS error means to an operator.
pub(crate) fn cause(error: &Error) -> Cause {
    use AlertDescription::{
        BadCertificate, CertificateRequired, CertificateUnknown, HandshakeFailure,
        InsufficientSecurity, ProtocolVersion, UnknownCA,
    };
    match error {
        Error::AlertReceived(
            alert @ (BadCertificate | CertificateRequired | CertificateUnknown | UnknownCA),
        ) => Cause::ClientCertificate(format!("{alert:?}")),
        Error::InvalidCertificate(error) => certificate_cause(error),
        Error::AlertReceived(HandshakeFailure | InsufficientSecurity | ProtocolVersion)
        | Error::PeerIncompatible(_) => Cause::NoCommonTls,
        Error::InvalidMessage(_) => Cause::LacksTls,
        other => Cause::Tls(other.to_string()),
    }
}

fn certificate_cause(error: &CertificateError) -> Cause {
    use CertificateError as E;
    match error {
        E::UnknownIssuer | E::BadSignature => Cause::Untrusted,
        E::NotValidForName | E::NotValidForNameContext { .. } => Cause::WrongHostName,
        E::Expired | E::ExpiredContext { .. } => Cause::Expired,
        E::NotValidYet | E::NotValidYetContext { .. } => Cause::NotValidYet,
        E::UnsupportedSignatureAlgorithmContext { .. }
        | E::UnsupportedSignatureAlgorithmForPublicKeyContext { .. } => Cause::CertificateAlgorithm,
        E::Other(other) => match other.0.downcast_ref() {
            Some(webpki::Error::CaUsedAsEndEntity) => Cause::CaAsBroker,
            _ => Cause::Tls(other.to_string()),
        },
        other => Cause::Tls(other.to_string()),
    }
}

/// It differs from that of rustls: a broker's own certificate can be in the trust store, the check of the host name can
/// be turned off, and those of [`legacy`] are accepted. The certificate must always be trusted.
#[derive(Debug)]
struct Verifier {
    trusted: Vec<CertificateDer<'static>>,
    roots: RootCertStore,
    checks_name: bool,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        server_name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let is_trusted = self.trusted.iter().any(|trusted| trusted.as_ref() == end_entity.as_ref());
        legacy::check_key_size(end_entity)?;
        let checks_name = self.checks_name && !legacy::has_common_name(end_entity, server_name);
        if let Some(certificate) = Version1::of(end_entity) {
            if !is_trusted {
                certificate.verify(&self.trusted, now)?;
            }
            if checks_name {
                return Err(CertificateError::NotValidForName.into());
            }
        } else {
            let certificate = ParsedCertificate::try_from(end_entity)?;
            if !is_trusted {
                let (roots, algorithms) = (&self.roots, self.algorithms.all);
                verify_server_cert_signed_by_trust_anchor(
                    &certificate,
                    roots,
                    intermediates,
                    now,
                    algorithms,
                )?;
            }
            if checks_name {
                verify_server_name(&certificate, server_name)?;
            }
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        match Version1::of(certificate) {
            Some(certificate) => {
                certificate.verify_tls12_signature(message, signature, &self.algorithms)
            }
            None => verify_tls12_signature(message, certificate, signature, &self.algorithms),
        }
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        match Version1::of(certificate) {
            Some(certificate) => {
                certificate.verify_tls13_signature(message, signature, &self.algorithms)
            }
            None => verify_tls13_signature(message, certificate, signature, &self.algorithms),
        }
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
