//! SASL with PLAIN (RFC 4616) and SCRAM (RFC 5802). Like Kafka, it uses a password's UTF-8 without SASLprep.

use std::num::NonZeroU32;
use std::ops::RangeInclusive;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use kacrab_protocol::generated::ErrorCode;
use ring::rand::{SecureRandom, SystemRandom};
use ring::{digest, hmac, pbkdf2};

use crate::connection::Connection;
use crate::error::Cause;
use crate::requests::{Request, SaslAuthenticate, SaslHandshake};

/// Kafka accepts 4,096 to 16,384 (`ScramMechanism`). Fewer would make the password easier to guess, and very many would stall.
const ITERATIONS: RangeInclusive<u32> = 4_096..=1 << 17;

#[derive(Clone, Copy)]
pub(crate) enum Mechanism {
    Plain,
    ScramSha256,
    ScramSha512,
}

impl Mechanism {
    pub(crate) const ALL: [Mechanism; 3] =
        [Mechanism::Plain, Mechanism::ScramSha256, Mechanism::ScramSha512];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Mechanism::Plain => "PLAIN",
            Mechanism::ScramSha256 => "SCRAM-SHA-256",
            Mechanism::ScramSha512 => "SCRAM-SHA-512",
        }
    }
}

#[derive(Clone)]
pub(crate) struct Credentials {
    pub(crate) mechanism: Mechanism,
    pub(crate) username: String,
    pub(crate) password: String,
}

impl Credentials {
    pub(crate) fn authenticate(&self, connection: &mut Connection) -> Result<(), Cause> {
        let request = SaslHandshake {
            mechanism: self.mechanism.name().to_owned().into(),
            ..Default::default()
        };
        let response = connection.send(&request)?;
        match ErrorCode::from(response.error_code) {
            ErrorCode::None => {}
            ErrorCode::IllegalSaslState => return Err(Cause::LacksSasl),
            _ => {
                let offered: Vec<&str> = response.mechanisms.iter().map(|it| it.as_str()).collect();
                return Err(Cause::Mechanism(offered.join(", ")));
            }
        }
        let mut nonce = [0; 18];
        SystemRandom::new().fill(&mut nonce).expect("the operating system has random numbers");
        self.exchange(&BASE64.encode(nonce), |message| {
            let response = connection
                .send(&SaslAuthenticate { auth_bytes: message.into(), ..Default::default() })?;
            match response.error_code {
                0 => Ok(String::from_utf8_lossy(&response.auth_bytes).into_owned()),
                _ => Err(Cause::Authentication(
                    response.error_message.unwrap_or_default().to_string(),
                )),
            }
        })
    }

    /// `send` returns the server's answer to a message.
    fn exchange(
        &self,
        nonce: &str,
        mut send: impl FnMut(String) -> Result<String, Cause>,
    ) -> Result<(), Cause> {
        let Credentials { username, password, .. } = self;
        let (derivation, mac) = match self.mechanism {
            Mechanism::Plain => return send(format!("\0{username}\0{password}")).map(drop),
            Mechanism::ScramSha256 => (pbkdf2::PBKDF2_HMAC_SHA256, hmac::HMAC_SHA256),
            Mechanism::ScramSha512 => (pbkdf2::PBKDF2_HMAC_SHA512, hmac::HMAC_SHA512),
        };
        let client_first =
            format!("n={},r={nonce}", username.replace('=', "=3D").replace(',', "=2C"));
        let server_first = send(format!("n,,{client_first}"))?;
        let damaged =
            |what: &str| Cause::Damaged(SaslAuthenticate::NAME, format!("invalid SCRAM {what}"));
        let nonce = attribute(&server_first, "r=")
            .filter(|it| it.starts_with(nonce))
            .ok_or_else(|| damaged("nonce"))?;
        let salt = attribute(&server_first, "s=")
            .and_then(|it| BASE64.decode(it).ok())
            .ok_or_else(|| damaged("salt"))?;
        let iterations =
            attribute(&server_first, "i=").and_then(|it| it.parse::<NonZeroU32>().ok());
        let iterations = iterations
            .filter(|it| ITERATIONS.contains(&it.get()))
            .ok_or_else(|| damaged("iteration count"))?;

        let mut salted = vec![0; mac.digest_algorithm().output_len()];
        pbkdf2::derive(derivation, iterations, &salt, password.as_bytes(), &mut salted);
        let sign = |key: &[u8], text: &str| hmac::sign(&hmac::Key::new(mac, key), text.as_bytes());
        let client_key = sign(&salted, "Client Key");
        let stored_key = digest::digest(mac.digest_algorithm(), client_key.as_ref());
        let client_final = format!("c=biws,r={nonce}");
        let signed = format!("{client_first},{server_first},{client_final}");
        let signature = sign(stored_key.as_ref(), &signed);
        let proof: Vec<u8> =
            client_key.as_ref().iter().zip(signature.as_ref()).map(|(a, b)| a ^ b).collect();
        let server_final = send(format!("{client_final},p={}", BASE64.encode(proof)))?;

        let server_key = hmac::Key::new(mac, sign(&salted, "Server Key").as_ref());
        let verifier = attribute(&server_final, "v=")
            .and_then(|it| BASE64.decode(it).ok())
            .unwrap_or_default();
        hmac::verify(&server_key, signed.as_bytes(), &verifier).map_err(|_| Cause::ServerProof)
    }
}

fn attribute<'a>(message: &'a str, prefix: &str) -> Option<&'a str> {
    message.split(',').find_map(|part| part.strip_prefix(prefix))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The example in RFC 7677.
    const SERVER_FIRST: &str =
        "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096";
    const SERVER_FINAL: &str = "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=";

    fn scram(answers: [&str; 2]) -> (Result<(), Cause>, Vec<String>) {
        let credentials = Credentials {
            mechanism: Mechanism::ScramSha256,
            username: "user".into(),
            password: "pencil".into(),
        };
        let mut sent = Vec::new();
        let result = credentials.exchange("rOprNGfwEbeRWgbNEkqO", |message| {
            sent.push(message);
            Ok(answers[sent.len() - 1].to_owned())
        });
        (result, sent)
    }

    #[test]
    fn scram_gives_the_proof_of_the_rfc() {
        let (result, sent) = scram([SERVER_FIRST, SERVER_FINAL]);
        result.unwrap();
        assert!(sent[1].ends_with(",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ="), "{sent:?}");
    }

    #[test]
    fn a_server_must_know_the_credentials() {
        assert!(matches!(
            scram([SERVER_FIRST, &SERVER_FINAL.replace("6rri", "7rri")]).0,
            Err(Cause::ServerProof)
        ));
        for (from, to) in [("i=4096", "i=1"), ("i=4096", "i=4000000000"), ("r=rO", "r=xO")] {
            let (result, sent) = scram([&SERVER_FIRST.replace(from, to), SERVER_FINAL]);
            assert!(matches!(result, Err(Cause::Damaged(..))) && sent.len() == 1, "{to}");
        }
    }
}
