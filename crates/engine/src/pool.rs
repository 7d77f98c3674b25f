//! Buffers for fetch requests and responses, which are most of a run's messages. Reusing them saves three allocations in
//! each round trip.

use std::hash::{Hash, Hasher};

use crate::network::{FetchAnswerPart, FetchPart};

/// The buffers that no message uses at the moment.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct FetchBuffers {
    pub(crate) requests: Pool<FetchPart>,
    pub(crate) responses: Pool<FetchAnswerPart>,
}

/// Empty vectors with their capacity. A pool is no part of a cluster's state: all are equal, and a clone is empty.
#[derive(Debug)]
pub(crate) struct Pool<T>(Vec<Vec<T>>);

impl<T> Pool<T> {
    /// An empty vector.
    pub(crate) fn take(&mut self) -> Vec<T> {
        self.0.pop().unwrap_or_default()
    }

    /// Empties a vector and keeps it for a later `take`.
    pub(crate) fn release(&mut self, mut buffer: Vec<T>) {
        buffer.clear();
        self.0.push(buffer);
    }
}

impl<T> Default for Pool<T> {
    fn default() -> Pool<T> {
        Pool(Vec::new())
    }
}

impl<T> Clone for Pool<T> {
    fn clone(&self) -> Pool<T> {
        Pool::default()
    }
}

impl<T> PartialEq for Pool<T> {
    fn eq(&self, _: &Pool<T>) -> bool {
        true
    }
}

impl<T> Eq for Pool<T> {}

impl<T> Hash for Pool<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
