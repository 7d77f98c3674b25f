//! A broker that was reached, and which failures of a request leave only one fact unknown.

mod cluster_state;
mod partitions;
mod settings;
mod sizes;

use std::time::Duration;

use highwater_cluster_input::snapshot::{Absence, Fact};
use kacrab_protocol::generated::ErrorCode;

use crate::connection::Connection;
use crate::error::{Cause, Error};
use crate::requests::Request;
use crate::{Address, ClientConfig};
pub(crate) use partitions::{Listed, View};
pub(crate) use settings::BrokerConfig;

pub(crate) struct Node<'a> {
    pub(crate) id: Option<u32>,
    pub(crate) address: Address,
    config: &'a ClientConfig,
    connection: Connection,
    /// After a timeout, a late response could be taken for the next one.
    must_reconnect: bool,
}

/// Why a request gave no value.
pub(crate) enum Failure {
    /// The snapshot can do without it.
    Absent(Absence),
    Fatal(Error),
}

pub(crate) type Answer<T> = Result<T, Failure>;

/// Separates the failures that end the snapshot from the others.
pub(crate) fn optional<T>(answer: Answer<T>) -> Result<Result<T, Absence>, Error> {
    match answer {
        Ok(value) => Ok(Ok(value)),
        Err(Failure::Absent(why)) => Ok(Err(why)),
        Err(Failure::Fatal(error)) => Err(error),
    }
}

/// Checks the error code of a response, or of a part of one.
fn check(code: i16) -> Answer<()> {
    Err(Failure::Absent(match ErrorCode::from(code) {
        ErrorCode::None => return Ok(()),
        ErrorCode::TopicAuthorizationFailed | ErrorCode::ClusterAuthorizationFailed => {
            Absence::Refused
        }
        ErrorCode::UnsupportedVersion => Absence::Unsupported,
        ErrorCode::RequestTimedOut => Absence::TimedOut,
        _ => Absence::Failed,
    }))
}

impl<'a> Node<'a> {
    pub(crate) fn connect(
        address: &Address,
        config: &'a ClientConfig,
        patience: Duration,
    ) -> Result<Node<'a>, Error> {
        let address = address.clone();
        match Connection::open(&address, config, patience) {
            Ok(connection) => {
                Ok(Node { id: None, address, config, connection, must_reconnect: false })
            }
            Err(cause) => Err(Error { address, cause }),
        }
    }

    /// The answer to a request `R` as a fact from this node.
    pub(crate) fn fact<R: Request, T>(
        &mut self,
        ask: impl FnOnce(&mut Self) -> Answer<T>,
    ) -> Result<Fact<T>, Error> {
        let value = optional(ask(self))?;
        Ok(Fact::new(R::NAME, self.id, value))
    }

    pub(crate) fn error(&self, cause: Cause) -> Error {
        Error { address: self.address.clone(), cause }
    }

    fn damaged<R: Request>(&self, reason: &str) -> Error {
        self.error(Cause::Damaged(R::NAME, reason.to_owned()))
    }

    fn with_connection<T>(
        &mut self,
        action: impl FnOnce(&mut Connection) -> Result<T, Cause>,
    ) -> Result<T, Error> {
        if self.must_reconnect {
            let opened = Connection::open(&self.address, self.config, self.config.timeout);
            self.connection = opened.map_err(|cause| self.error(cause))?;
        }
        let result = action(&mut self.connection);
        self.must_reconnect = !matches!(result, Ok(_) | Err(Cause::Unsupported(_)));
        result.map_err(|cause| self.error(cause))
    }

    fn ask<R: Request>(&mut self, request: &R) -> Answer<R::Response> {
        Ok(self.with_connection(|connection| connection.send(request))?)
    }

    /// Node ids and partition numbers are not negative.
    fn ids<R: Request>(&self, ids: &[i32]) -> Result<Vec<u32>, Error> {
        ids.iter().map(|id| self.id_in::<R>(*id)).collect()
    }

    fn id_in<R: Request>(&self, id: i32) -> Result<u32, Error> {
        id.try_into().map_err(|_| self.damaged::<R>("negative id"))
    }
}

impl From<Error> for Failure {
    fn from(error: Error) -> Failure {
        Failure::Absent(match error.cause {
            Cause::Damaged(..) => return Failure::Fatal(error),
            Cause::Unsupported(_) => Absence::Unsupported,
            Cause::TimedOut(..) => Absence::TimedOut,
            Cause::Closed(_) | Cause::Rejected(..) => Absence::Failed,
            _ => Absence::Unreachable,
        })
    }
}
