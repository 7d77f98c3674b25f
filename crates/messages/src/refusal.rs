//! The reasons for which a command is refused.

use highwater_engine::Refusal;
use highwater_engine::command::ProducerRefusal;
use highwater_protocol::sender::MAX_IN_FLIGHT;

use crate::Locale;
use crate::compose::text;

impl Locale {
    /// Why a command was not carried out.
    #[must_use]
    pub fn refusal(&self, refusal: &Refusal) -> String {
        match refusal {
            Refusal::NoSuchBroker(broker) => text!(self, RefusedNoSuchBroker { broker }),
            Refusal::NoSuchPartition(_) => text!(self, RefusedNoSuchPartition),
            Refusal::NotRunning(broker) => text!(self, RefusedNotRunning { broker }),
            Refusal::AlreadyRunning(broker) => text!(self, RefusedAlreadyRunning { broker }),
            Refusal::AlreadyStopping(broker) => text!(self, RefusedAlreadyStopping { broker }),
            Refusal::StillRunning(broker) => text!(self, RefusedStillRunning { broker }),
            Refusal::NotRegistered(broker) => text!(self, RefusedNotRegistered { broker }),
            Refusal::NoUnregistering => text!(self, RefusedNoUnregistering),
            Refusal::NameTaken(name) => text!(self, RefusedNameTaken { name }),
            Refusal::BadCount(most) => text!(self, RefusedBadCount { most }),
            Refusal::NoSuchLink(a, b) => text!(self, RefusedNoSuchLink { a, b }),
            Refusal::LinkUnchanged(a, b) => text!(self, RefusedLinkUnchanged { a, b }),
            Refusal::NoTransactions => text!(self, RefusedNoTransactions),
            Refusal::Unsupported(kafka) => {
                text!(self, CommandNotInVersion { kafka: &kafka.label() })
            }
            Refusal::IdempotenceConflict => text!(self, IdempotenceConflict),
            Refusal::TransactionNeedsAcksAll => text!(self, RefusedTransactionNeedsAcksAll),
            Refusal::NoOpenTransaction(name) => text!(self, RefusedNoOpenTransaction { name }),
            Refusal::BrokerExists(broker) => text!(self, RefusedBrokerExists { broker }),
            Refusal::NoRemoteStorage => text!(self, RefusedNoRemoteStorage),
            Refusal::Level(error) => {
                let code =
                    error.code().map(|code| format!(" ({})", code.name())).unwrap_or_default();
                text!(
                    self,
                    RefusedLevel {
                        reason: crate::releases::level_error(self.lang, *error) + &code
                    }
                )
            }
            Refusal::NoMirror => text!(self, RefusedNoMirror),
            Refusal::NotWithMirror => text!(self, RefusedNotWithMirror),
            Refusal::Unchanged => text!(self, RefusedUnchanged),
            Refusal::FailedOver => text!(self, RefusedFailedOver),
            Refusal::DiskTooSmall(broker) => text!(self, RefusedDiskTooSmall { broker }),
            Refusal::NotAllAcked(name) => text!(self, RefusedNotAllAcked { name }),
            Refusal::Producer(refusal) => match refusal {
                ProducerRefusal::NotRunning => text!(self, ProducerNotRunning),
                ProducerRefusal::AlreadyRunning => text!(self, ProducerAlreadyRunning),
                ProducerRefusal::BadMaxInFlight => {
                    text!(self, BadMaxInFlight { most: MAX_IN_FLIGHT as u32 })
                }
                ProducerRefusal::Fenced(name) => text!(self, ProducerFenced { name }),
                ProducerRefusal::InvalidState(name) => {
                    text!(self, TransactionInvalidState { name })
                }
                ProducerRefusal::StillOpen(name) => text!(self, TransactionStillOpen { name }),
                ProducerRefusal::NoDelayedRequest(name) => text!(self, NoDelayedRequest { name }),
            },
            Refusal::NoRoom(most) => text!(self, RefusedNoRoom { most }),
            Refusal::BadMinInsyncReplicas => text!(self, RefusedBadMinIsr),
            Refusal::NoSuchController(controller) => {
                text!(self, RefusedNoSuchController { controller })
            }
            Refusal::ControllerUnchanged(controller) => {
                text!(self, RefusedControllerUnchanged { controller })
            }
            Refusal::NoActiveController => text!(self, RefusedNoActiveController),
            Refusal::Frozen(broker) => text!(self, RefusedFrozen { broker }),
            Refusal::HostUnchanged(broker) => text!(self, RefusedHostUnchanged { broker }),
            Refusal::NoSuchLogDir(dir) => text!(self, RefusedNoSuchLogDir { dir }),
            Refusal::NeedsElr => text!(self, RefusedNeedsElr),

            Refusal::MetadataLost | Refusal::MetadataAtRisk | Refusal::FixedVoters => {
                text!(self, RefusedMetadataLost)
            }
            Refusal::NoSuchMember(member) => text!(self, RefusedNoSuchMember { member }),
            Refusal::MemberUnchanged(member) => text!(self, RefusedMemberUnchanged { member }),
            Refusal::Application(refusal) => crate::application::refusal(self.lang, *refusal),
            Refusal::NotDeletable => text!(self, RefusedNotDeletable),
            Refusal::BadRate(most) => text!(self, BadRate { most }),
            Refusal::Full => text!(self, RefusedFull),
        }
    }
}
