//! A request and its response, as a still picture shows them.

use std::rc::Rc;

use highwater_engine::Node;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exchange {
    pub client: Node,
    /// `None` for a group's coordinator, which the row of the committed offset stands for.
    pub server: Option<Node>,
    pub request: Request,
    pub response: Response,
    /// Whether the response has been sent and has not arrived.
    pub is_in_flight: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Request {
    /// `after` is the record before the offset.
    Fetch {
        offset: u32,
        after: Option<Rc<str>>,
    },
    /// A fetch whose last epoch the leader checks for a divergence.
    FetchInEpoch {
        offset: u32,
        epoch: u32,
    },
    EpochEnd(u32),
    /// The follower has truncated its log to its own high watermark, and has asked nobody.
    OwnHighWatermark(u32),
    Retry {
        record: Rc<str>,
        sequence: Option<u32>,
    },
    Commit(u32),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Response {
    /// No response has been sent.
    Pending,
    /// The leader holds the fetch until it has something to return.
    WaitsForRecords,
    /// The server is down, or the link to it is cut.
    Unreachable,
    /// `names` are the first and the last record.
    Records {
        names: Option<[Rc<str>; 2]>,
        high_watermark: u32,
    },
    EpochEnd {
        epoch: u32,
        offset: u32,
    },
    UnknownEpoch,
    NoDivergence,
    /// The leader knew the sequence number, and only repeated the ack.
    Recognized,
    Appended {
        is_duplicate: bool,
    },
    Stored,
    Error(&'static str),
}

impl Response {
    pub(crate) fn is_sent(&self) -> bool {
        !matches!(self, Response::Pending | Response::WaitsForRecords | Response::Unreachable)
    }
}
