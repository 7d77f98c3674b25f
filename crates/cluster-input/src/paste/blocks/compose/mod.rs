//! Reads the services of a Docker Compose file. Strimzi's pods and `server.properties` are given the same form.

mod finder;
mod image;
mod service;

use super::error::{Parsed, Problem};
use crate::yaml::Yaml;
use finder::Document;
pub(crate) use finder::{Finder, has_keys};
pub use image::{BaseConfig, Image, Vendor};
pub use service::{CreatedTopic, RF, Service, Value};

pub const MAX_SERVICES: usize = 200;

/// What defines a cluster.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Format {
    Compose,
    Strimzi,
    Properties,
}

pub struct File {
    pub format: Format,
    /// Whether the cluster has no other brokers.
    pub has_all_nodes: bool,
    pub first_line: usize,
    pub services: Vec<Service>,
    /// Whether its indentation was missing, and was inferred from the keys.
    pub was_flat: bool,
    /// Whether it includes other files.
    pub has_include: bool,
}

impl File {
    pub(crate) fn new(format: Format, first_line: usize, services: Vec<Service>) -> File {
        let has_all_nodes = format != Format::Properties;
        File { format, has_all_nodes, first_line, services, was_flat: false, has_include: false }
    }

    pub(crate) fn read(document: &Document) -> Parsed<File> {
        let Document { first_line, was_flat, .. } = *document;
        let root = Yaml::load(&document.yaml, first_line).map_err(|error| {
            let line = error.marker().line().min(document.yaml.lines().count()).saturating_sub(1);
            Problem::InvalidYaml(error.info().to_owned()).at(first_line + line)
        })?;
        let all = root.get("services").unwrap_or(&root);
        let top_level =
            root.entries.iter().filter(|(key, _)| !key.starts_with("x-") && *key != "services");
        let stray = top_level.filter_map(|(_, node)| node.get("image")).next();
        if let Some(image) = stray.filter(|_| root.get("services").is_some()) {
            return Err(Problem::StrayService.at(image.line));
        }
        if all.entries.len() > MAX_SERVICES {
            return Err(Problem::TooManyServices.at(first_line));
        }
        let services = all.entries.keys().map(|name| Service::read(name, all));
        let services = services.collect::<Parsed<_>>()?;
        let has_include = root.get("include").is_some();
        Ok(File { was_flat, has_include, ..File::new(Format::Compose, first_line, services) })
    }
}
