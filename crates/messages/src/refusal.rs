//! Kind sentences for wishes that can't be granted.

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
            Refusal::NoSuchBroker(broker) => text!(self, WishNoSuchBroker { broker }),
            Refusal::NoSuchPartition(_) => text!(self, WishNoSuchPartition),
            Refusal::NotRunning(broker) => text!(self, WishNotRunning { broker }),
            Refusal::AlreadyRunning(broker) => text!(self, WishAlreadyRunning { broker }),
            Refusal::AlreadyStopping(broker) => text!(self, WishAlreadyStopping { broker }),
            Refusal::StillRunning(broker) => text!(self, WishStillRunning { broker }),
            Refusal::NotRegistered(broker) => text!(self, WishNotRegistered { broker }),
            Refusal::NoUnregistering => text!(self, WishNoUnregistering),
            Refusal::NameTaken(name) => text!(self, WishNameTaken { name }),
            Refusal::BadCount(most) => text!(self, WishBadCount { most }),
            Refusal::NoSuchLink(a, b) => text!(self, WishNoSuchLink { a, b }),
            Refusal::LinkUnchanged(a, b) => text!(self, WishLinkUnchanged { a, b }),
            Refusal::NoTransactions => text!(self, WishNoTransactions),
            Refusal::Unsupported(kafka) => {
                text!(self, CommandNotInVersion { kafka: &kafka.label() })
            }
            Refusal::IdempotenceConflict => text!(self, IdempotenceConflict),
            Refusal::TransactionNeedsAcksAll => text!(self, WishTransactionNeedsAcksAll),
            Refusal::NoOpenTransaction(name) => text!(self, WishNoOpenTransaction { name }),
            Refusal::BrokerExists(broker) => text!(self, WishBrokerExists { broker }),
            Refusal::NoRemoteStorage => text!(self, WishNoRemoteStorage),
            Refusal::Level(error) => {
                let code =
                    error.code().map(|code| format!(" ({})", code.name())).unwrap_or_default();
                text!(
                    self,
                    WishLevel { reason: crate::releases::level_error(self.lang, *error) + &code }
                )
            }
            Refusal::NoMirror => text!(self, WishNoMirror),
            Refusal::NotWithMirror => text!(self, WishNotWithMirror),
            Refusal::Unchanged => text!(self, WishUnchanged),
            Refusal::FailedOver => text!(self, WishFailedOver),
            Refusal::DiskTooSmall(broker) => text!(self, WishDiskTooSmall { broker }),
            Refusal::NotAllAcked(name) => text!(self, WishNotAllAcked { name }),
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
            Refusal::NoRoom(most) => text!(self, WishNoRoom { most }),
            Refusal::BadMinInsyncReplicas => text!(self, WishBadMinIsr),
            Refusal::NoSuchController(controller) => {
                text!(self, WishNoSuchController { controller })
            }
            Refusal::ControllerUnchanged(controller) => {
                text!(self, WishControllerUnchanged { controller })
            }
            Refusal::NoActiveController => text!(self, WishNoActiveController),
            Refusal::Frozen(broker) => text!(self, RefusedFrozen { broker }),
            Refusal::HostUnchanged(broker) => text!(self, RefusedHostUnchanged { broker }),
            Refusal::NoSuchLogDir(dir) => text!(self, RefusedNoSuchLogDir { dir }),
            Refusal::NeedsElr => text!(self, RefusedNeedsElr),

            Refusal::MetadataLost | Refusal::MetadataAtRisk | Refusal::FixedVoters => {
                text!(self, RefusedMetadataLost)
            }
            Refusal::NoSuchMember(member) => text!(self, WishNoSuchMember { member }),
            Refusal::MemberUnchanged(member) => text!(self, WishMemberUnchanged { member }),
            Refusal::Application(refusal) => crate::application::refusal(self.lang, *refusal),
            Refusal::NotDeletable => text!(self, WishNotDeletable),
            Refusal::BadRate(most) => text!(self, BadRate { most }),
            Refusal::Full => text!(self, WishFull),
        }
    }
}
