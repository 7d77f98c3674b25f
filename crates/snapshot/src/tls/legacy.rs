//! Two kinds of certificate that Java accepts and rustls rejects. Many guides for Kafka produce them.
//!
//! `openssl x509 -req` without extensions writes X.509 version 1, and `keytool` puts the host name only into the CN.

use rustls::client::danger::HandshakeSignatureValid;
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls13_signature_with_raw_key};
use rustls::pki_types::{CertificateDer, ServerName, SubjectPublicKeyInfoDer, UnixTime};
use rustls::{CertificateError, DigitallySignedStruct, Error};
use x509_parser::prelude::{FromDer, GeneralName, X509Certificate, X509Error, X509Version};
use x509_parser::public_key::PublicKey;

/// A certificate of X.509 version 1.
pub(super) struct Version1<'a>(X509Certificate<'a>);

fn parse<'a>(certificate: &'a CertificateDer<'_>) -> Option<X509Certificate<'a>> {
    X509Certificate::from_der(certificate).ok().map(|(_, parsed)| parsed)
}

impl<'a> Version1<'a> {
    pub(super) fn of(certificate: &'a CertificateDer<'_>) -> Option<Version1<'a>> {
        parse(certificate).filter(|it| it.version() == X509Version::V1).map(Version1)
    }

    /// It must be signed by a trusted certificate itself, without intermediates or name constraints.
    pub(super) fn verify(
        &self,
        trusted: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<(), CertificateError> {
        let is_issuer = |issuer: &X509Certificate<'_>| {
            issuer.subject() == self.0.issuer() && matches!(issuer.name_constraints(), Ok(None))
        };
        let issuers = trusted.iter().filter_map(parse).filter(is_issuer);
        let results =
            Vec::from_iter(issuers.map(|it| self.0.verify_signature(Some(it.public_key()))));
        let (validity, now) = (self.0.validity(), now.as_secs().cast_signed());
        if !results.contains(&Ok(())) {
            let is_unsupported = results.contains(&Err(X509Error::SignatureUnsupportedAlgorithm));
            Err(if is_unsupported {
                unsupported_algorithm()
            } else {
                CertificateError::UnknownIssuer
            })
        } else if now < validity.not_before.timestamp() {
            Err(CertificateError::NotValidYet)
        } else if now > validity.not_after.timestamp() {
            Err(CertificateError::Expired)
        } else {
            Ok(())
        }
    }

    fn key(&self) -> SubjectPublicKeyInfoDer<'_> {
        self.0.public_key().raw.into()
    }

    pub(super) fn verify_tls13_signature(
        &self,
        message: &[u8],
        signature: &DigitallySignedStruct,
        algorithms: &WebPkiSupportedAlgorithms,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature_with_raw_key(message, &self.key(), signature, algorithms)
    }

    /// In TLS 1.2, a scheme can stand for several algorithms.
    pub(super) fn verify_tls12_signature(
        &self,
        message: &[u8],
        signature: &DigitallySignedStruct,
        algorithms: &WebPkiSupportedAlgorithms,
    ) -> Result<HandshakeSignatureValid, Error> {
        let key = self.key();
        let key = webpki::RawPublicKeyEntity::try_from(&key)
            .map_err(|_| CertificateError::BadEncoding)?;
        let of_scheme = algorithms.mapping.iter().filter(|(scheme, _)| *scheme == signature.scheme);
        let mut candidates = of_scheme.flat_map(|(_, all)| *all);
        if candidates.any(|it| key.verify_signature(*it, message, signature.signature()).is_ok()) {
            Ok(HandshakeSignatureValid::assertion())
        } else {
            Err(CertificateError::BadSignature.into())
        }
    }
}

/// Java accepts a short RSA key. rustls would report its signature as wrong.
pub(super) fn check_key_size(certificate: &CertificateDer<'_>) -> Result<(), CertificateError> {
    const MIN_RSA_BYTES: usize = 2048 / 8;
    let is_short = parse(certificate).is_some_and(|it| {
        matches!(it.public_key().parsed(), Ok(PublicKey::RSA(key)) if key.modulus.len() < MIN_RSA_BYTES)
    });
    if is_short { Err(unsupported_algorithm()) } else { Ok(()) }
}

fn unsupported_algorithm() -> CertificateError {
    CertificateError::UnsupportedSignatureAlgorithmContext {
        signature_algorithm_id: Vec::new(),
        supported_algorithms: Vec::new(),
    }
}

/// Whether the CN is the host's name. As in Java, it doesn't count for an IP address, or beside alternative DNS names.
pub(super) fn has_common_name(certificate: &CertificateDer<'_>, host: &ServerName<'_>) -> bool {
    let (Some(certificate), ServerName::DnsName(host)) = (parse(certificate), host) else {
        return false;
    };
    let Ok(alternatives) = certificate.subject_alternative_name() else { return false };
    let mut alternatives = alternatives.iter().flat_map(|it| &it.value.general_names);
    let name = certificate.subject().iter_common_name().last().and_then(|it| it.as_str().ok());
    !alternatives.any(|it| matches!(it, GeneralName::DNSName(_)))
        && name.is_some_and(|name| matches_host(name, host.as_ref()))
}

fn matches_host(name: &str, host: &str) -> bool {
    match (name.strip_prefix("*."), host.split_once('.')) {
        (Some(domain), Some((_, host_domain))) => domain.eq_ignore_ascii_case(host_domain),
        _ => name.eq_ignore_ascii_case(host),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wildcard_stands_for_one_label() {
        assert!(matches_host("Kafka.test", "kafka.TEST") && matches_host("*.test", "kafka.test"));
        assert!(!matches_host("*.test", "a.kafka.test") && !matches_host("*.test", "test"));
        assert!(!matches_host("*", "kafka") && !matches_host("kafka.test", "kafka"));
    }
}
