//! Kafka's `client.properties`, as far as it concerns the connection.

mod jaas;
mod jks;
mod security;
mod stores;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use java_properties::{LineContent, PropertiesIter};

use crate::error::ConfigError;
use crate::sasl::{Credentials, Mechanism};
use crate::tls;

const PROTOCOL: &str = "security.protocol";
const MECHANISM: &str = "sasl.mechanism";
const JAAS: &str = "sasl.jaas.config";
const TIMEOUT: &str = "request.timeout.ms";

/// Kafka's tools support these.
const OTHER_MECHANISMS: [&str; 3] = ["GSSAPI", "OAUTHBEARER", "AWS_MSK_IAM"];

/// With these, ignoring the setting would end in a misleading error.
const LIBRDKAFKA: [&str; 4] =
    ["sasl.username", "sasl.mechanisms", "ssl.ca.location", "ssl.certificate.location"];

/// How to connect. The default is `PLAINTEXT`.
#[derive(Clone)]
pub struct ClientConfig {
    pub(crate) tls: Option<Arc<rustls::ClientConfig>>,
    pub(crate) sasl: Option<Credentials>,
    /// For connecting, and for each request.
    pub(crate) timeout: Duration,
    stores: Vec<PathBuf>,
}

impl Default for ClientConfig {
    fn default() -> ClientConfig {
        ClientConfig { tls: None, sasl: None, timeout: Duration::from_secs(10), stores: Vec::new() }
    }
}

impl ClientConfig {
    /// Reads the content of a properties file, and the stores that it names.
    ///
    /// # Errors
    /// A setting is missing, invalid or not supported, or a store can't be opened.
    pub fn parse(bytes: &[u8]) -> Result<ClientConfig, ConfigError> {
        let properties = Properties::parse(bytes)?;
        let protocol = properties.get(PROTOCOL)?.unwrap_or("PLAINTEXT").to_ascii_uppercase();
        let (has_sasl, has_tls) = match protocol.as_str() {
            "PLAINTEXT" => (false, false),
            "SSL" => (false, true),
            "SASL_PLAINTEXT" => (true, false),
            "SASL_SSL" => (true, true),
            _ => {
                return Err(ConfigError::Invalid(
                    PROTOCOL,
                    "PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL",
                ));
            }
        };
        let has = |name: &str| properties.0.contains_key(name);
        let is_java =
            has(JAAS) || properties.0.keys().any(|name| name.starts_with("ssl.truststore."));
        if let Some(name) = LIBRDKAFKA.into_iter().find(|name| has(name) && !is_java) {
            return Err(ConfigError::NotJava(name));
        }
        let mut config = ClientConfig::default();
        if let Some(millis) = properties.get(TIMEOUT)? {
            let millis = millis.parse::<i32>().ok().filter(|millis| *millis > 0);
            let millis = millis.ok_or(ConfigError::Invalid(TIMEOUT, "1 – 2147483647"))?;
            config.timeout = Duration::from_millis(millis.unsigned_abs().into());
        }
        config.sasl = has_sasl.then(|| properties.credentials()).transpose()?;
        config.tls = has_tls.then(|| properties.tls()).transpose()?;
        let locations = [stores::TRUST_STORE, stores::KEY_STORE].map(|it| properties.0.get(it));
        config.stores = locations.into_iter().flatten().map(PathBuf::from).collect();
        Ok(config)
    }

    /// The truststore and the keystore that the properties name.
    #[must_use]
    pub fn stores(&self) -> &[PathBuf] {
        &self.stores
    }
}

struct Properties(BTreeMap<String, String>);

impl Properties {
    fn parse(bytes: &[u8]) -> Result<Properties, ConfigError> {
        let text = highwater_input::decode(bytes);
        let mut all = BTreeMap::new();
        for line in PropertiesIter::new_with_encoding(text.as_bytes(), encoding_rs::UTF_8) {
            let line =
                line.map_err(|error| ConfigError::Syntax(error.line_number().unwrap_or(1)))?;
            let LineContent::KVPair(name, value) = line.content() else { continue };
            // UTF-16 without a byte order mark has NULs in its names, so no setting would be found and TLS would be off.
            let is_security = name.starts_with("ssl.") || name.starts_with("sasl.");
            if name.contains('\0') || is_security && value.contains(char::REPLACEMENT_CHARACTER) {
                return Err(ConfigError::Encoding(line.line_number()));
            }
            all.insert(name.clone(), value.trim().to_owned());
        }
        Ok(Properties(all))
    }

    /// A value that is not empty.
    fn get(&self, name: &str) -> Result<Option<&str>, ConfigError> {
        match self.0.get(name).filter(|value| !value.is_empty()) {
            Some(value) if value.contains("${") && self.0.contains_key("config.providers") => {
                Err(ConfigError::Unsupported(format!("config.providers ({name})")))
            }
            value => Ok(value.map(String::as_str)),
        }
    }

    fn credentials(&self) -> Result<Credentials, ConfigError> {
        let Some(name) = self.get(MECHANISM)? else {
            // Kafka's default is Kerberos.
            let has_password = self.get(JAAS)?.is_some_and(|jaas| jaas.contains("password"));
            return Err(match has_password {
                true => ConfigError::Missing(MECHANISM),
                false => ConfigError::Unsupported(format!("GSSAPI (default {MECHANISM})")),
            });
        };
        if let Some(name) = OTHER_MECHANISMS.iter().find(|it| it.eq_ignore_ascii_case(name)) {
            return Err(ConfigError::Unsupported(format!("{MECHANISM}={name}")));
        }
        self.refuse_plugins(security::SASL_PLUGINS)?;
        // The value is not quoted: a stray backslash can join the next line, which may hold a password.
        let mechanism = Mechanism::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(name));
        let mechanism = mechanism
            .ok_or(ConfigError::Invalid(MECHANISM, "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512"))?;
        let invalid =
            || ConfigError::Invalid(JAAS, "…LoginModule required username=\"…\" password=\"…\";");
        let mut options = jaas::options(self.get(JAAS)?.ok_or(ConfigError::Missing(JAAS))?)
            .ok_or_else(invalid)?;
        if options.get("tokenauth").is_some_and(|value| value.eq_ignore_ascii_case("true")) {
            return Err(ConfigError::Unsupported("tokenauth=true".to_owned()));
        }
        let mut option = |name| options.remove(name).ok_or_else(invalid);
        Ok(Credentials { mechanism, username: option("username")?, password: option("password")? })
    }

    fn tls(&self) -> Result<Arc<rustls::ClientConfig>, ConfigError> {
        let checks_name =
            self.0.get("ssl.endpoint.identification.algorithm").is_none_or(|it| !it.is_empty());
        self.refuse_plugins(security::TLS_PLUGINS)?;
        tls::config(self.tls_builder()?, self.trusted()?, self.identity()?, checks_name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAIN: &str = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n";

    fn error(text: &str) -> ConfigError {
        ClientConfig::parse(text.as_bytes()).err().expect(text)
    }

    #[test]
    fn a_file_is_read_however_it_is_saved() {
        let text = format!(
            "# 클라이언트\n{PLAIN}sasl.jaas.config = a.PlainLoginModule required \\\n  username='al' \\\n  password=\"p=; é\";  \n"
        );
        let utf16 = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let escaped = text.replace('é', "\\u00e9");
        let cp949 = [b"# \xbc\xad\xbf\xef\nclient.id=\xbc\xad\n", escaped.as_bytes()].concat();
        for bytes in [
            text.clone().into_bytes(),
            format!("\u{feff}{}", text.replace('\n', "\r\n")).into_bytes(),
            utf16,
            cp949,
        ] {
            let sasl = ClientConfig::parse(&bytes).unwrap().sasl.unwrap();
            assert_eq!((&*sasl.username, &*sasl.password), ("al", "p=; é"));
        }
    }

    #[test]
    fn a_setting_that_can_not_be_decoded_is_refused_with_its_line() {
        let utf16 = |bytes: fn(u16) -> [u8; 2]| {
            "security.protocol=SSL".encode_utf16().flat_map(bytes).collect()
        };
        for (bytes, line) in [
            (b"# a\nssl.key.password=caf\xe9".to_vec(), 2),
            (utf16(u16::to_le_bytes), 1),
            (utf16(u16::to_be_bytes), 1),
        ] {
            assert_eq!(ClientConfig::parse(&bytes).err(), Some(ConfigError::Encoding(line)));
        }
    }

    #[test]
    fn an_error_names_the_setting() {
        let unsupported = |what: &str| ConfigError::Unsupported(what.to_owned());
        assert!(matches!(error("security.protocol=TLS"), ConfigError::Invalid(PROTOCOL, _)));
        assert!(matches!(error("request.timeout.ms=0"), ConfigError::Invalid(TIMEOUT, _)));
        assert_eq!(error("a=b\nc=\\u12"), ConfigError::Syntax(2));
        assert_eq!(error(PLAIN), ConfigError::Missing(JAAS));
        assert_eq!(
            error(&format!("{PLAIN}sasl.username=a")),
            ConfigError::NotJava("sasl.username")
        );
        assert_eq!(
            error("security.protocol=SASL_SSL"),
            unsupported("GSSAPI (default sasl.mechanism)")
        );
        assert_eq!(
            error(&PLAIN.replace("=PLAIN", "=AWS_MSK_IAM")),
            unsupported("sasl.mechanism=AWS_MSK_IAM")
        );
        for typo in ["=PLAIN.", "=ＰＬＡＩＮ", "=SCRAM-SHA256"] {
            let accepted = ConfigError::Invalid(MECHANISM, "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512");
            assert_eq!(error(&PLAIN.replace("=PLAIN", typo)), accepted);
        }
        assert_eq!(error(&format!("{PLAIN}sasl.login.class=a.B")), unsupported("sasl.login.class"));
        let provided = format!("{PLAIN}config.providers=env\nsasl.jaas.config=${{env:JAAS}}");
        assert_eq!(error(&provided), unsupported("config.providers (sasl.jaas.config)"));
        assert!(matches!(
            error(&format!("{PLAIN}{JAAS}=M required username=a;")),
            ConfigError::Invalid(JAAS, _)
        ));
    }
}
