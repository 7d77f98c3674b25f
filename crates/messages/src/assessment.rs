//! The assessment of a run, and the comparison of two runs.

use highwater_engine::capacity::Amount;

use crate::Lang;
use crate::compose::text;
pub use crate::messages::assessment::*;

/// `1 write`, `3 writes` or `15 MB`
#[must_use]
pub fn writes(lang: Lang, amount: Amount) -> String {
    match amount {
        Amount::Records(1) => text!(lang, AssessOneWrite),
        Amount::Records(count) => text!(lang, AssessManyWrites { count }),
        Amount::Bytes(bytes) => crate::capacity::size(bytes),
    }
}

/// The clauses of one line.
#[must_use]
pub fn join(lang: Lang, clauses: impl IntoIterator<Item = String>) -> String {
    Vec::from_iter(clauses).join(lang.pick(". ", "; "))
}
