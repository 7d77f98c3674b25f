//! Puts the readers' errors into words.

use highwater_cluster_input::paste::MAX_SKIPPED;
use highwater_cluster_input::paste::blocks::checkpoint::{MAX_EPOCHS, MAX_FILES};
use highwater_cluster_input::paste::blocks::compose::MAX_SERVICES;
use highwater_cluster_input::paste::blocks::{Expected, FileError, MAX_BYTES, Problem};
use highwater_messages::{Lang, before, files as text, grouped};

use super::view::Error;
use crate::objection::expectation;

pub(crate) fn describe(error: &FileError, lang: Lang) -> Error {
    let message = match &error.problem {
        Problem::Expected(what, found) => expectation(expected(*what, lang), found, lang),
        Problem::WrongCount { announced, found } => text::wrong_count(lang, announced, found),
        Problem::TooManyCheckpoints => {
            let [files, epochs] = [MAX_FILES, MAX_EPOCHS].map(|limit| grouped(limit as u64));
            text::too_many_checkpoints(lang, files, epochs)
        }
        Problem::NoRows => text::no_rows(lang),
        Problem::InvalidYaml(cause) => text::bad_yaml(lang, cause),
        Problem::StrayService => text::stray_service(lang),
        Problem::TooManyServices => text::too_many_services(lang, MAX_SERVICES),
        Problem::InvalidVariable => text::bad_variable(lang),
        Problem::TooLarge => text::too_large(lang, MAX_BYTES >> 20),
        Problem::TooManySkipped => before::too_many_skipped(lang, grouped(MAX_SKIPPED as u64)),
        Problem::Compressed => text::compressed(lang),
        Problem::Empty => text::empty(lang),
        Problem::NoByteOrderMark => text::no_byte_order_mark(lang),
        Problem::RackNotUtf8 => text::rack_not_utf8(lang),
        Problem::Truncated => text::truncated(lang),
        Problem::Unreadable(cause) => cause.clone(),
    };
    Error::new(error.line, message)
}

fn expected(what: Expected, lang: Lang) -> String {
    match what {
        Expected::Header => text::expect_header(lang),
        Expected::Entry => text::expect_entry(lang),
        Expected::IncreasingEpoch => text::expect_increasing(lang),
        Expected::PartitionOnce => text::expect_once(lang),
        Expected::Row => text::expect_row(lang),
        Expected::Columns => text::expect_columns(lang),
    }
}
