//! Trust stores and key stores. The format is chosen by the content: Java also opens PKCS12 as `JKS`, Kafka's default type.

use std::fs::File;
use std::io::Read;

use p12_keystore::Pkcs12Archive;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};

use super::{Properties, jks};
use crate::error::ConfigError;
use crate::tls::Identity;

pub(super) const TRUST_STORE: &str = "ssl.truststore.location";
const TRUST_STORE_PASSWORD: &str = "ssl.truststore.password";
const TRUSTED: &str = "ssl.truststore.certificates";
pub(super) const KEY_STORE: &str = "ssl.keystore.location";
const KEY_STORE_PASSWORD: &str = "ssl.keystore.password";
const KEY: &str = "ssl.keystore.key";
const KEY_PASSWORD: &str = "ssl.key.password";
const CHAIN: &str = "ssl.keystore.certificate.chain";

/// Java's own `cacerts` has about 0.2 MiB.
const MAX_BYTES: u64 = 16 << 20;

enum Store {
    Pem(Vec<pem::Pem>),
    Pkcs12(Pkcs12Archive),
    Jks(Vec<jks::Entry>),
}

impl Properties {
    /// The certificates to trust; without a trust store, those of the operating system.
    pub(super) fn trusted(&self) -> Result<Vec<CertificateDer<'static>>, ConfigError> {
        let (name, certificates) = match (self.get(TRUSTED)?, self.get(TRUST_STORE)?) {
            (Some(text), _) => (TRUSTED, Store::pem(TRUSTED, text.as_bytes())?.certificates()),
            (None, Some(path)) => {
                (TRUST_STORE, self.open(TRUST_STORE, path, TRUST_STORE_PASSWORD)?.certificates())
            }
            (None, None) => (TRUST_STORE, rustls_native_certs::load_native_certs().certs),
        };
        if certificates.is_empty() {
            Err(ConfigError::NoCertificate(name))
        } else {
            Ok(certificates)
        }
    }

    /// The client's certificates and key, for mutual TLS.
    pub(super) fn identity(&self) -> Result<Option<Identity>, ConfigError> {
        let (name, store) = match (self.get(KEY)?, self.get(KEY_STORE)?) {
            (Some(key), _) => {
                let chain = self.get(CHAIN)?.ok_or(ConfigError::Missing(CHAIN))?;
                (KEY, Store::pem(KEY, format!("{key}\n{chain}").as_bytes())?)
            }
            (None, Some(path)) => (KEY_STORE, self.open(KEY_STORE, path, KEY_STORE_PASSWORD)?),
            (None, None) => return Ok(None),
        };
        let password =
            self.get(KEY_PASSWORD)?.or(self.get(KEY_STORE_PASSWORD)?).unwrap_or_default();
        let (key, chain) = store.key_and_chain(name, password)?;
        let key = PrivateKeyDer::try_from(key)
            .map_err(|reason| ConfigError::Store(name, reason.to_owned()))?;
        if chain.is_empty() {
            return Err(ConfigError::NoCertificate(name));
        }
        Ok(Some(Identity { setting: name, chain, key }))
    }

    fn open(
        &self,
        name: &'static str,
        path: &str,
        password_name: &'static str,
    ) -> Result<Store, ConfigError> {
        let invalid =
            |reason: &dyn std::fmt::Display| ConfigError::Store(name, format!("{path}: {reason}"));
        let mut bytes = Vec::new();
        File::open(path)
            .and_then(|file| file.take(MAX_BYTES).read_to_end(&mut bytes))
            .map_err(|it| invalid(&it))?;
        let password = self.get(password_name)?;
        let wrong_password = || match password {
            Some(_) => ConfigError::WrongPassword(password_name),
            None => ConfigError::Missing(password_name),
        };
        match bytes[..] {
            [0xfe, 0xed, 0xfe, 0xed, ..] => {
                let file = jks::File::parse(&bytes)
                    .ok_or_else(|| ConfigError::Damaged(name, path.to_owned()))?;
                // Like Java, it skips the integrity check of a trust store without a password.
                let is_checked = password.is_some() || name != TRUST_STORE;
                if is_checked && !file.has_password(password.unwrap_or_default()) {
                    return Err(wrong_password());
                }
                Ok(Store::Jks(file.entries))
            }
            [0xce, 0xce, 0xce, 0xce, ..] => {
                Err(ConfigError::Unsupported(format!("JCEKS ({name})")))
            }
            // An ASN.1 sequence of over 127 bytes.
            [0x30, 0x80..=0x84, ..] => {
                match Pkcs12Archive::from_pkcs12(&bytes, password.unwrap_or_default()) {
                    Err(p12_keystore::error::Error::MacError(_)) => Err(wrong_password()),
                    archive => {
                        archive.map(Store::Pkcs12).map_err(|it| invalid(&format!("PKCS12: {it}")))
                    }
                }
            }
            _ => Store::pem(name, highwater_input::decode(&bytes).as_bytes()),
        }
    }
}

impl Store {
    fn pem(name: &'static str, text: &[u8]) -> Result<Store, ConfigError> {
        // The parser's message can quote a part of the key.
        pem::parse_many(text)
            .map(Store::Pem)
            .map_err(|_| ConfigError::Invalid(name, "PEM, PKCS12, JKS"))
    }

    fn certificates(&self) -> Vec<CertificateDer<'static>> {
        let all: Vec<Vec<u8>> = match self {
            Store::Pem(blocks) => blocks
                .iter()
                .filter(|it| it.tag() == "CERTIFICATE")
                .map(|it| it.contents().to_vec())
                .collect(),
            Store::Pkcs12(archive) => {
                archive.certs.iter().map(|bag| bag.cert.as_der().to_vec()).collect()
            }
            // Java also trusts the certificate of each key in a trust store.
            Store::Jks(entries) => {
                entries.iter().filter_map(|it| it.certificates.first().cloned()).collect()
            }
        };
        all.into_iter().map(CertificateDer::from).collect()
    }

    /// The first key, and its certificates with its own first.
    fn key_and_chain(
        &self,
        name: &'static str,
        password: &str,
    ) -> Result<(Vec<u8>, Vec<CertificateDer<'static>>), ConfigError> {
        let (no_key, wrong_password) =
            (ConfigError::NoKey(name), ConfigError::WrongPassword(KEY_PASSWORD));
        match self {
            Store::Pem(blocks) => {
                let block =
                    blocks.iter().find(|it| it.tag().ends_with("PRIVATE KEY")).ok_or(no_key)?;
                if block.tag() != "ENCRYPTED PRIVATE KEY" {
                    return Ok((block.contents().to_vec(), self.certificates()));
                }
                let encrypted = pkcs8::EncryptedPrivateKeyInfoRef::try_from(block.contents())
                    .map_err(|_| ConfigError::Unsupported(format!("PBES1 ({name})")))?;
                let key = encrypted.decrypt(password).map_err(|_| wrong_password)?;
                Ok((key.as_bytes().to_vec(), self.certificates()))
            }
            Store::Pkcs12(archive) => {
                let key = archive.keys.first().ok_or(no_key)?;
                let id = key.local_key_id.as_ref().map(|id| &id.0);
                let own = archive.certs.iter().find(|bag| bag.local_key_id.as_ref() == id);
                let chain = std::iter::successors(own.map(|bag| &bag.cert), |child| {
                    let mut all = archive.certs.iter().map(|bag| &bag.cert);
                    all.find(|it| it.subject() == child.issuer() && it.subject() != child.subject())
                });
                let chain = chain.take(archive.certs.len()).map(|it| it.as_der().to_vec().into());
                Ok((key.key.as_der().to_vec(), chain.collect()))
            }
            Store::Jks(entries) => {
                let keys = entries.iter().filter(|it| it.encrypted_key.is_some());
                let entry = keys.min_by_key(|it| &it.alias).ok_or(no_key)?;
                let key = entry.key(password).ok_or(wrong_password)?;
                Ok((key, entry.certificates.iter().cloned().map(Into::into).collect()))
            }
        }
    }
}
