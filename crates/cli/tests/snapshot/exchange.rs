//! One line of a recording.

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde::{Deserialize, Serialize};

use super::server::{API_VERSIONS, Request};

#[derive(Serialize, Deserialize)]
pub(crate) struct Exchange {
    pub(crate) node: i32,
    pub(crate) key: i16,
    pub(crate) version: i16,
    pub(crate) request: String,
    pub(crate) response: String,
}

/// The body of ApiVersions has the version of Highwater.
pub(crate) fn body(request: &Request) -> String {
    BASE64.encode(if request.key == API_VERSIONS { &[][..] } else { &request.body })
}
