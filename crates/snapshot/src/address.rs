//! A broker's `HOST:PORT`.

use std::fmt;
use std::str::FromStr;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Address {
    /// A name, or an IP address without brackets.
    pub(crate) host: String,
    pub(crate) port: u16,
}

impl FromStr for Address {
    type Err = &'static str;

    /// Like Kafka's tools, it ignores a scheme such as `PLAINTEXT://`.
    fn from_str(text: &str) -> Result<Address, &'static str> {
        const EXPECTED: &str = "expected HOST:PORT, such as kafka-1:9092";
        let text = text.split_once("://").map_or(text, |(_, rest)| rest).trim();
        let (host, port) = text.rsplit_once(':').ok_or(EXPECTED)?;
        let host = host.strip_prefix('[').and_then(|it| it.strip_suffix(']')).unwrap_or(host);
        let is_host = !host.is_empty()
            && host.chars().all(|c| c.is_ascii_alphanumeric() || "._-:%".contains(c));
        let port = port.parse().ok().filter(|port| *port > 0 && is_host).ok_or(EXPECTED)?;
        Ok(Address { host: host.to_owned(), port })
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Address { host, port } = self;
        if host.contains(':') { write!(f, "[{host}]:{port}") } else { write!(f, "{host}:{port}") }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_has_a_host_and_a_port() {
        let parsed = |text: &str| text.parse::<Address>().ok().map(|it| it.to_string());
        assert_eq!(parsed(" SSL://kafka-1:9093").as_deref(), Some("kafka-1:9093"));
        assert_eq!(parsed("[::1]:9092").as_deref(), Some("[::1]:9092"));
        for text in
            ["", "kafka", ":9092", "kafka:", "kafka:0", "kafka:65536", "a b:1", "me@kafka:1"]
        {
            assert_eq!(parsed(text), None, "{text}");
        }
    }
}
